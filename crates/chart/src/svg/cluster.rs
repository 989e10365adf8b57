//! The cluster at one instant as a document that stands alone.

use super::Theme;
use super::style::properties;
use crate::cover::fitted;
use crate::look::LARGE;
use crate::options::Options;
use crate::palette::colours;
use crate::picture::sketch::Pen;
use crate::picture::{Flow, Motion};
use highwater_protocol::Time;
use highwater_sim::Run;

/// The rules of `picture/style.css`, with the colours of a theme.
pub(crate) fn rules(theme: Theme) -> String {
    let rules = include_str!("../picture/style.css").split_once('\n').unwrap_or_default().1;
    if theme == Theme::Auto {
        return rules.replace("var(--hw-", "var(--c-");
    }
    let put = |rules: String, (name, colour): &(&str, &str)| {
        rules.replace(&format!("var(--hw-{name})"), colour)
    };
    colours(theme == Theme::Dark).iter().fold(rules.to_owned(), put)
}

/// Internal: the cluster in the width and language of `options`, as high as it needs to be.
#[doc(hidden)]
pub fn cluster((flow, run): (&Flow, &Run), time: Time, options: &Options, theme: Theme) -> String {
    let width = options.width.clamp(Options::WIDTH_MIN, Options::WIDTH_MAX);
    let size = (width, flow.captioned_height(run, width));
    let picture = flow.picture(run, time, size, &Motion::Paused, false);
    let (root, body) = picture.split_once('\n').unwrap_or_default();
    let id = if options.id.is_empty() { "hw-cluster" } else { &options.id };
    document((root, body), id, options, theme)
}

/// Internal: the same for one or more runs, each below its heading. They stand side by side where
/// the width is enough.
#[doc(hidden)]
pub fn figure(panes: &[(String, Flow, Run)], time: Time, options: &Options) -> String {
    const HEADING: u32 = 24;
    let width = options.width.clamp(Options::WIDTH_MIN, Options::WIDTH_MAX);
    let share = width / panes.len().max(1) as u32;
    let (own, is_row) = if share >= 330 { (share, true) } else { (width, false) };
    let (mut body, mut x, mut y, mut height) = (String::new(), 0, 0, 0);
    for (heading, flow, run) in panes {
        let top = y + if heading.is_empty() { 0 } else { HEADING };
        if top > y {
            let pen = Pen::new("f-ink").bold(LARGE);
            body += &fitted(pen, (f64::from(x + 4), f64::from(top - 5)), own.into(), heading);
        }
        let size = (own, flow.captioned_height(run, own));
        let picture = flow.picture(run, time.min(run.now()), size, &Motion::Paused, false);
        body += &format!("<g transform=\"translate({x} {top})\">{picture}</g>\n");
        height = height.max(top + size.1);
        (x, y) = if is_row { (x + own, y) } else { (x, height) };
    }
    let size = format!("width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\"");
    let root = format!("<svg class=\"hwf\" {size}>");
    document((&root, &(body + "</svg>")), "hw-figure", options, Theme::Auto)
}

/// A picture with its styles. `root` is its first tag, and `body` all the rest.
fn document((root, body): (&str, &str), id: &str, options: &Options, theme: Theme) -> String {
    let declared = match theme {
        Theme::Auto => properties(id, colours),
        Theme::Light | Theme::Dark => String::new(),
    };
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" id=\"{id}\" lang=\"{}\"{}\n\
         <style>\n{declared}{}</style>\n\
         <rect class=\"f-ground\" width=\"100%\" height=\"100%\"/>{body}\n",
        options.language.tag(),
        root.trim_start_matches("<svg"),
        rules(theme),
    )
}
