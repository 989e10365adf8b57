//! What a script is called: after its first comment, its example, or its cluster.

use crate::ast::{Action, Content, Line, ProcessVerb, Setting, Statement};
use crate::presets::{Preset, all as presets, fingerprint};
use crate::secrets::mask;
use crate::{edit, eras, notes, parse, print};
use highwater_protocol::order;
use highwater_protocol::sorted::SortedMap;
use highwater_words::Lang;
use std::cell::RefCell;

pub const TITLE_MAX: usize = 60;
/// A picture has room for more than a menu.
const TITLE_FOR_OTHERS_MAX: usize = 150;

/// The title of a script by its text alone. A changed example keeps the example's title.
pub fn of(text: &str, lang: Lang) -> String {
    match preset_of(text).or_else(|| example_changed(text)) {
        Some(example) => example.title.get(lang).to_owned(),
        None => heading(text).unwrap_or_else(|| shortened(&cluster(text, lang))),
    }
}

/// The same for a reader who hasn't seen the example. An example's title can state its result, so
/// that of a changed one says so. Notes are no change.
pub fn for_others(text: &str, lang: Lang) -> String {
    let text = notes::removed(text);
    let is_crash = |(_, statement): (&Line, &Statement)| match statement {
        Statement::At { action, .. } => {
            matches!(action.bare(), Action::Process { verb: ProcessVerb::Crash, .. })
        }
        _ => false,
    };
    match preset_of(&text).or_else(|| example_changed(&text)) {
        // The first example's title is an invitation to crash a broker.
        Some(example) if *example == presets()[0] => {
            match parse(&text).0.statements().any(is_crash) {
                true => example.title.get(lang).to_owned(),
                false => shortened(&cluster(&text, lang)),
            }
        }
        Some(example) if !is_example_as_published(&text) => {
            highwater_words::page(lang).edited(example.title.get(lang))
        }
        Some(example) => example.title.get(lang).to_owned(),
        None => heading_within(&text, TITLE_FOR_OTHERS_MAX).unwrap_or_else(|| of(&text, lang)),
    }
}

/// Whether a text is an example in the example's own release, and so has its result.
pub fn is_example_as_published(text: &str) -> bool {
    let release = |text: &str| eras::release(&parse(text).0);
    preset_of(text).is_some_and(|example| release(example.script()) == release(text))
}

/// The title that a text gives itself: its first comment, if that stands above the cluster.
pub fn heading(text: &str) -> Option<String> {
    heading_within(text, TITLE_MAX)
}

fn heading_within(text: &str, most: usize) -> Option<String> {
    let lines = parse(&mask(text)).0.lines;
    let first = lines[heading_at(&lines)?].comment.as_deref()?;
    Some(cut(first.trim_end_matches('.'), most))
}

/// The index of that comment.
fn heading_at(lines: &[Line]) -> Option<usize> {
    let mut head = lines.iter().take_while(|line| {
        let Content::Statement(statement) = &line.content else { return true };
        matches!(statement, Statement::Highwater(_) | Statement::Kafka(_) | Statement::Seed(_))
    });
    head.position(is_prose)
}

/// Whether a line is a comment alone, with words in it.
fn is_prose(line: &Line) -> bool {
    let has_words = |comment: &String| comment.chars().any(char::is_alphanumeric);
    line.content == Content::Blank && line.comment.as_ref().is_some_and(has_words)
}

/// The heading of a text, if that is a whole title: a short comment that doesn't go on in the next
/// line, and isn't an example's.
pub fn own(text: &str) -> Option<String> {
    let lines = parse(text).0.lines;
    let at = heading_at(&lines)?;
    let is_whole = lines[at].comment.as_ref()?.chars().count() <= TITLE_MAX
        && !lines.get(at + 1).is_some_and(is_prose);
    heading(text).filter(|_| is_whole && example_changed(text).is_none())
}

/// The text with this title, or without one if it is empty. Only a whole title is replaced. Any
/// other comment stays, below the new title.
pub fn set(text: &str, title: &str) -> String {
    let (lines, title) = (parse(text).0.lines, notes::plain(title));
    match heading_at(&lines).filter(|_| own(text).is_some()).map(|at| &lines[at]) {
        None if title.is_empty() => text.to_owned(),
        None if lines.first().is_some_and(is_prose) => format!("# {title}\n\n{text}"),
        None => format!("# {title}\n{text}"),
        Some(old) if title.is_empty() => {
            edit::remove_line(text, old.number).trim_start_matches('\n').to_owned()
        }
        Some(old) => {
            let old = old.span.range();
            format!("{}# {title}{}", &text[..old.start], &text[old.end..])
        }
    }
}

/// Its topics, how many brokers, and what its producers wait for: `orders, 3 brokers, acks=1`.
pub fn cluster(text: &str, lang: Lang) -> String {
    let (x, text) = (highwater_words::page(lang), &*mask(text));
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

/// At most [`TITLE_MAX`] characters, and none that could disturb a line of text.
pub fn shortened(title: &str) -> String {
    cut(title, TITLE_MAX)
}

fn cut(title: &str, most: usize) -> String {
    let plain = title.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut short: String = plain.chars().filter(|c| !c.is_control()).take(most).collect();
    if short.chars().count() < plain.chars().count() {
        // Whole words, where there are spaces between them.
        if let Some((whole, _)) = short.rsplit_once(' ') {
            short.truncate(whole.len());
        }
        short.push('…');
    }
    short
}

/// The example that a text is a changed form of, so that it is called as where it was changed.
pub fn example_changed(text: &str) -> Option<&'static Preset> {
    earlier_example(text).or_else(|| {
        let own = without_comments(text).0;
        let there = statements(&own);
        presets().iter().find(|it| has_half_of(&there, it) && has_heading_of(text, it))
    })
}

/// The example that had this script in an earlier release.
pub fn earlier_example(text: &str) -> Option<&'static Preset> {
    let own = Some(fingerprint(text));
    // Where only the release has changed, it is still today's example.
    let mut changed = presets().iter().filter(|it| it.earlier != Some(it.fingerprint));
    changed.find(|preset| preset.earlier == own && has_heading_of(text, preset))
}

/// Whether a text begins like an example, in any language.
pub fn has_heading_of(text: &str, preset: &Preset) -> bool {
    // Earlier releases broke the comment into lines at other places.
    // They also had other figures in it.
    let letters = |text: &str| letters(text).replace(|c: char| c.is_ascii_digit(), "");
    let begins_so = |own: Option<String>| match (heading(text), own) {
        (Some(found), Some(own)) => {
            let (found, own) = (letters(&found), letters(&own));
            // Longer figures left less room in the line.
            found.starts_with(&own) || own.starts_with(&found) && found.len() * 4 >= own.len() * 3
        }
        (found, own) => found == own,
    };
    Lang::ALL.iter().any(|(lang, _)| begins_so(heading(&preset.script_in(*lang))))
}

/// Whether `text` may be a changed form of an example: half of its lines are still there.
pub fn is_origin_of(preset: &Preset, text: &str) -> bool {
    preset.earlier == Some(fingerprint(text))
        || has_half_of(&statements(&without_comments(text).0), preset)
}

fn has_half_of(there: &[&str], preset: &Preset) -> bool {
    thread_local! {
        /// The examples without their comments, by id. Each text is compared with all of them.
        static FORMATTED: RefCell<SortedMap<&'static str, String>> = RefCell::default();
    }
    FORMATTED.with_borrow_mut(|all| {
        let own = all.entry(preset.id).or_insert_with(|| without_comments(preset.script()).0);
        let lines = statements(own);
        lines.iter().filter(|line| there.contains(line)).count() * 2 >= lines.len()
    })
}

fn statements(formatted: &str) -> Vec<&str> {
    formatted.lines().filter(|line| !line.is_empty()).collect()
}

/// The example that says just what `text` says, spaces aside; and the release, if the example
/// compares some. Its comments may be in any language.
pub fn preset_of(text: &str) -> Option<&'static Preset> {
    let (text, comments) = without_comments(text);
    let is_it = |preset: &&Preset| {
        let script = without_comments(preset.script()).0;
        // An example with lines for some releases alone stays the same in every release.
        let is_same = match eras::releases(&parse(preset.script()).0).is_empty() {
            true => script == text,
            false => without_release(&script) == without_release(&text),
        };
        let has_comments = |lang| without_comments(&preset.script_in(lang)).1 == comments;
        is_same && Lang::ALL.into_iter().map(|(lang, _)| lang).any(has_comments)
    };
    // Parsing every example would take longer than the first run.
    let own = fingerprint(&text);
    presets().iter().filter(|preset| preset.fingerprint == own).find(is_it)
}

/// A formatted script without its comment lines, and the [`letters`] of its comments.
fn without_comments(text: &str) -> (String, String) {
    let (mut script, mut comments) = (parse(text).0, String::new());
    script.lines.retain_mut(|line| {
        let comment = line.comment.take();
        comments.extend(comment.as_deref().map(letters));
        comment.is_none() || line.content != Content::Blank
    });
    (print(&script), comments)
}

/// What is left of a text however it is broken into lines and sentences.
fn letters(text: &str) -> String {
    text.chars().filter(|c| c.is_alphanumeric()).map(|c| c.to_ascii_lowercase()).collect()
}

fn without_release(text: &str) -> String {
    edit::set_release(text, "")
}
