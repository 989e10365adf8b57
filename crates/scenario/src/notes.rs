//! What an author says at instants of a run.

use crate::ast::{Line, Statement};
use crate::edit::{insert_action, remove_line};
use crate::secrets::mask;
use crate::span::Spanned;
use crate::text::is_invisible;
use crate::{Plan, Script, parse};
use highwater_protocol::{Time, order};

/// The most characters of a note.
pub const NOTE_MAX: usize = 200;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Note {
    pub time: Time,
    /// Plain text on one line, with its passwords masked.
    pub text: String,
}

/// The notes that fall into the run of a script, in order of time.
pub fn of(text: &str, plan: &Plan) -> Vec<Note> {
    let script = parse(&mask(text)).0;
    let all =
        in_release(&script, plan).map(|(_, time, own)| Note { time, text: plain(&own.value) });
    let mut notes = Vec::from_iter(all.filter(|note| note.time <= plan.schedule.end));
    order::sort_by_key(&mut notes, |note| note.time.0);
    notes
}

/// The note at an instant, as it is written.
pub fn written_at(text: &str, plan: &Plan, time: Time) -> Option<String> {
    let script = parse(text).0;
    in_release(&script, plan).find(|own| own.1 == time).map(|own| own.2.value.clone())
}

/// The script with these words as its note at an instant. Without words, it has no note there.
pub fn set(text: &str, plan: &Plan, time: Time, words: &str) -> String {
    let (script, words) = (parse(text).0, quotable(words));
    match in_release(&script, plan).find(|own| own.1 == time) {
        None if words.is_empty() => text.to_owned(),
        None => insert_action(text, time, &format!("note \"{words}\"")).0,
        Some((line, ..)) if words.is_empty() => remove_line(text, line.number),
        Some((.., old)) => {
            let old = old.span.range();
            format!("{}\"{words}\"{}", &text[..old.start], &text[old.end..])
        }
    }
}

/// The script without its notes.
pub fn removed(text: &str) -> String {
    let script = parse(text).0;
    let notes = script.statements().filter(|(_, own)| matches!(own, Statement::Note { .. }));
    let numbers = Vec::from_iter(notes.map(|(line, _)| line.number));
    let kept =
        (1..).zip(crate::text::lines(text)).filter(|(own, _)| numbers.binary_search(own).is_err());
    kept.flat_map(|(_, line)| [line.text, line.end]).collect()
}

fn in_release<'a>(
    script: &'a Script,
    plan: &Plan,
) -> impl Iterator<Item = (&'a Line, Time, &'a Spanned<String>)> {
    let version = plan.generation.version();
    script.statements().filter_map(move |(line, statement)| match statement {
        Statement::Note { time, text } if line.era.is_none_or(|era| era.covers(version)) => {
            Some((line, Time(time.value.micros), text))
        }
        _ => None,
    })
}

/// One line, without characters that could hide or reorder the text around them.
pub(crate) fn plain(words: &str) -> String {
    let visible =
        words.replace(|own| is_invisible(own) || own == '\u{ffff}' || own == '\u{fffe}', "");
    Vec::from_iter(visible.split_whitespace()).join(" ")
}

/// The language can't escape a straight quote, so each becomes a curly one.
fn quotable(words: &str) -> String {
    let mut is_open = false;
    let curled = |own| match own {
        '"' => {
            is_open = !is_open;
            if is_open { '“' } else { '”' }
        }
        other => other,
    };
    plain(words).chars().map(curled).take(NOTE_MAX).collect()
}
