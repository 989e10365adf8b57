//! The cluster at one instant as a document that stands alone.

use super::Theme;
use super::style::properties;
use crate::options::Options;
use crate::palette::colours;
use crate::picture::{ClusterPicture, Motion};
use highwater_protocol::Time;
use highwater_sim::Run;
use highwater_words::Lang;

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

/// The cluster in the width and language of `options`, as high as it needs to be.
pub fn cluster(
    (flow, run): (&ClusterPicture, &Run),
    time: Time,
    options: &Options,
    theme: Theme,
) -> String {
    let width = options.width.clamp(Options::WIDTH_MIN, Options::WIDTH_MAX);
    let size = (width, flow.captioned_height(run, width));
    let picture = flow.picture(run, time, size, &Motion::Paused, false);
    let id = if options.id.is_empty() { "hw-cluster" } else { &options.id };
    styled(&picture, id, options.language, theme)
}

/// A picture with its styles. A line break follows its first tag.
pub fn styled(picture: &str, id: &str, language: Lang, theme: Theme) -> String {
    // The label of the first tag can have line breaks, but no `>`.
    let (root, body) = picture.split_once(">\n").unwrap_or_default();
    let declared = match theme {
        Theme::Auto => properties(id, colours),
        Theme::Light | Theme::Dark => String::new(),
    };
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" id=\"{id}\" lang=\"{}\"{}>\n\
         <style>\n{declared}{}</style>\n\
         <rect class=\"f-ground\" width=\"100%\" height=\"100%\"/>{body}\n",
        language.tag(),
        root.trim_start_matches("<svg"),
        rules(theme),
    )
}
