//! What a script is called as long as nobody has named it.

use super::presets::{Preset, is_origin_of, preset_of, presets};
use crate::i18n::{self, Lang};
use highwater_lesson::is_lesson;
use highwater_protocol::order;
use highwater_scenario::ast::{Content, Setting, Statement};
use highwater_scenario::parse;

const TITLE_MAX: usize = 60;

/// The title that a text gives itself: its first comment, if that stands above the cluster.
fn heading(text: &str) -> Option<String> {
    let lines = parse(text).0.lines;
    let head = lines.iter().take_while(|line| {
        let Content::Statement(statement) = &line.content else { return true };
        matches!(statement, Statement::Highwater(_) | Statement::Kafka(_) | Statement::Seed(_))
    });
    let alone = head.filter(|line| line.content == Content::Blank);
    let mut comments = alone.filter_map(|line| line.comment.as_deref());
    let first = comments.find(|comment| comment.chars().any(char::is_alphanumeric))?;
    Some(shortened(first.trim_end_matches('.')))
}

/// A text that gives itself this name.
pub fn named(text: &str, name: &str) -> String {
    match heading(text) {
        Some(heading) if heading == shortened(name) => text.to_owned(),
        _ => format!("# {}\n{text}", shortened(name)),
    }
}

/// What a script is called; `example` is the one that it is, or began as.
pub fn name(text: &str, example: Option<&'static Preset>, lang: Lang) -> String {
    let x = i18n::texts(lang);
    match example {
        _ if text.trim().is_empty() => x.new_script.to_owned(),
        Some(preset) if preset_of(text) == example => preset.title.get(lang).to_owned(),
        Some(preset) if has_heading_of(text, preset) => x.edited(preset.title.get(lang)),
        _ => title(text, lang),
    }
}

/// The example that a text is a changed form of, so that it is called as where it was changed.
pub fn example_changed(text: &str) -> Option<&'static Preset> {
    presets().iter().find(|preset| is_origin_of(preset, text) && has_heading_of(text, preset))
}

/// Whether a text begins like an example, in any language.
fn has_heading_of(text: &str, preset: &Preset) -> bool {
    let heading_of = heading(text);
    i18n::LANGS.iter().any(|lang| heading(&preset.script_in(*lang)) == heading_of)
}

/// The title of a text: its own, or else what it is about, as in "orders, 3 brokers, acks=1".
fn title(text: &str, lang: Lang) -> String {
    heading(text).unwrap_or_else(|| shortened(&gist(text, lang)))
}

/// What kind of text it is, or its topics, how many brokers, and what its producers wait for.
pub fn gist(text: &str, lang: Lang) -> String {
    let x = i18n::texts(lang);
    if is_lesson(text) {
        return x.lesson.to_owned();
    }
    let (mut topics, mut brokers, mut acks) = (Vec::new(), Vec::new(), Vec::new());
    for line in parse(text).0.lines {
        match line.content {
            Content::Statement(Statement::Brokers { ids, .. }) => brokers.extend(ids.value.iter()),
            Content::Statement(Statement::Topic(topic)) => {
                let replicas = Setting::find(&topic.settings, "replicas");
                let ids = replicas.into_iter().flat_map(|it| it.value.value.lists()).flatten();
                brokers.extend(ids.filter_map(|id| id.value.word()?.parse::<u16>().ok()));
                topics.push(topic.name.value);
            }
            Content::Statement(Statement::Producer(producer)) => {
                let value = Setting::find(&producer.settings, "acks");
                let value = value.and_then(|it| it.value.value.word());
                let value = value.filter(|acks| !acks.is_empty());
                acks.extend(value.map(|acks| format!("acks={acks}")));
            }
            _ => {}
        }
    }
    order::sort(&mut brokers);
    brokers.dedup();
    order::sort(&mut acks);
    acks.dedup();
    let mut parts = topics;
    if !brokers.is_empty() {
        parts.push(x.broker_count(&brokers.len().to_string()));
    }
    parts.extend(acks);
    match parts.is_empty() {
        true => text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default().to_owned(),
        false => parts.join(x.list_separator),
    }
}

/// What happens in a script: `at 5s crash broker 1 · run 30s`.
pub fn plot(text: &str) -> String {
    let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default().trim());
    let happens = lines.filter(|line| line.starts_with("at ") || line.starts_with("run "));
    shortened(&happens.collect::<Vec<_>>().join(" · "))
}

/// At most [`TITLE_MAX`] characters, and none that could disturb a line of text.
fn shortened(title: &str) -> String {
    let plain = title.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut short: String = plain.chars().filter(|c| !c.is_control()).take(TITLE_MAX).collect();
    if short.chars().count() < plain.chars().count() {
        // Whole words, where there are spaces between them.
        if let Some((whole, _)) = short.rsplit_once(' ') {
            short.truncate(whole.len());
        }
        short.push('…');
    }
    short
}
