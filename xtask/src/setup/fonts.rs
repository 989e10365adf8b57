//! A font with Arial's widths, for which pictures and charts are laid out. A bare Debian has none.

use super::{unless_failed_lately, unpack};
use crate::context::Context;
use crate::workshop::Workshop;
use anyhow::Result;
use std::fs;

/// The system's fonts, ours, and those that came with an unpacked Chromium.
const CONFIGURATION: &str = r#"<fontconfig>
  <include ignore_missing="yes">/etc/fonts/fonts.conf</include>
  <dir prefix="relative">usr/share/fonts</dir>
  <dir prefix="relative">../browsers/debian/usr/share/fonts</dir>
  <cachedir prefix="xdg">fontconfig</cachedir>
</fontconfig>
"#;

/// Unpacks Liberation into the cache, and tells browsers where it is.
pub(crate) fn set_up(context: &Context, workshop: &mut Workshop) -> Result<bool> {
    let folder = context.cache.join("fonts");
    let configuration = folder.join("fonts.conf");
    let there = configuration.is_file();
    if !there {
        let download = || unpack::packages(&folder, &["fonts-liberation"]);
        unless_failed_lately(context, "fonts", download)?;
        fs::write(&configuration, CONFIGURATION)?;
    }
    workshop.set("FONTCONFIG_FILE", configuration);
    Ok(there)
}
