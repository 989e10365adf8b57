//! What a script is called as long as nobody has named it.

use super::presets::{Preset, preset_of};
use crate::i18n::{self, Lang};
use highwater_lesson::is_lesson;
use highwater_scenario::title::{cluster, earlier_example, has_heading_of, heading, shortened};

pub(crate) use highwater_scenario::title::example_changed;

/// A text that gives itself this name.
pub(crate) fn named(text: &str, name: &str) -> String {
    match heading(text) {
        Some(heading) if heading == shortened(name) => text.to_owned(),
        _ => format!("# {}\n{text}", shortened(name)),
    }
}

/// What a script is called; `example` is the one that it is, or began as.
pub(crate) fn name(text: &str, example: Option<&'static Preset>, lang: Lang) -> String {
    let x = i18n::texts(lang);
    match example {
        _ if text.trim().is_empty() => x.new_script.to_owned(),
        Some(preset) if preset_of(text).or_else(|| earlier_example(text)) == example => {
            preset.title.get(lang).to_owned()
        }
        Some(preset) if has_heading_of(text, preset) => x.edited(preset.title.get(lang)),
        _ => title(text, lang),
    }
}

/// The title of a text: its own, or else what it is about, as in "orders, 3 brokers, acks=1".
fn title(text: &str, lang: Lang) -> String {
    heading(text).unwrap_or_else(|| shortened(&gist(text, lang)))
}

/// What kind of text it is, or its topics, how many brokers, and what its producers wait for.
pub(crate) fn gist(text: &str, lang: Lang) -> String {
    if is_lesson(text) { i18n::texts(lang).lesson.to_owned() } else { cluster(text, lang) }
}

/// What happens in a script: `at 5s crash broker 1 · run 30s`.
pub(crate) fn plot(text: &str) -> String {
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim());
    let happens = lines.filter(|line| line.starts_with("at ") || line.starts_with("run "));
    let happens = happens.filter(|line| line.split_whitespace().nth(2) != Some("note"));
    shortened(&happens.collect::<Vec<_>>().join(" · "))
}
