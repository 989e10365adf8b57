//! What the editor asks of the language. Offsets are UTF-16 code units, as editors in browsers
//! count; the language counts bytes.

use super::Script;
use crate::i18n::{self, Lang};
use crate::view::{Completions, Hover, Section};
use highwater_scenario::editor::{self, CompletionKind};
use highwater_scenario::span::{byte_offset, utf16_offset};

/// What may stand at a place. At the end of a line, a word comes with the space that leads on.
pub(crate) fn complete(text: &str, at: u32, lang: Lang) -> Option<Completions> {
    let options = editor::complete(text, byte_offset(text, at as usize), lang);
    let range = options.first()?.range.clone();
    let is_last = text[range.end..].chars().next().is_none_or(|next| next == '\n');
    let gap = if text[..range.start].ends_with(['>', ']', '"']) { " " } else { "" };
    let are_names = options[0].kind == CompletionKind::Name;
    let options = options.into_iter().map(|option| {
        let space = if is_last && !option.insert.ends_with('=') { " " } else { "" };
        [option.label, format!("{gap}{}{space}", option.insert), option.detail]
    });
    let from = utf16_offset(text, range.start) as u32;
    Some(Completions { from, options: options.collect(), are_names })
}

/// The help on the word at a place.
pub(crate) fn hover(text: &str, at: u32, lang: Lang) -> Option<Hover> {
    let found = editor::hover(text, byte_offset(text, at as usize), lang)?;
    let place = |byte| utf16_offset(text, byte) as u32;
    let place = (place(found.range.start), place(found.range.end));
    Some(Hover { place, words: words(&found) })
}

/// What there is to say of a setting, or of the first word of a statement, wherever it stands.
pub(crate) fn explain(script: &Script, word: &str, lang: Lang) -> String {
    editor::explain(word, script.lines_read(), lang).as_ref().map_or_else(String::new, words)
}

/// The entries of the language's reference that have all of these words, their own one first.
pub(crate) fn reference(script: &Script, words: &str, lang: Lang) -> Vec<Section> {
    let x = i18n::texts(lang);
    let section = |(before, mut entries): (&str, Vec<[String; 3]>)| {
        entries.retain(|entry| super::matches(words, &format!("{before} {}", entry.join(" "))));
        if let Some(place) = entries.iter().position(|entry| entry[0] == words) {
            entries.swap(0, place);
        }
        let title = match before {
            "" => x.reference_statements.to_owned(),
            _ => x.reference_after(before),
        };
        (!entries.is_empty()).then_some(Section { title, entries })
    };
    let all = editor::reference(script.lines_read(), lang).into_iter().filter_map(section);
    let (mut named, others): (Vec<_>, _) = all.partition(|it| it.entries[0][0] == words);
    // A setting, which has values, comes before the measure of the same name.
    highwater_protocol::order::sort_by_key(&mut named, |it| it.entries[0][2].is_empty());
    named.extend(others);
    named
}

fn words(found: &editor::Hover) -> String {
    let lines = [&found.title, &found.text].into_iter().chain(&found.detail);
    lines.map(String::as_str).collect::<Vec<_>>().join("\n")
}
