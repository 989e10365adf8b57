//! The examples, and how lessons are found.

use super::{Block, Lesson, Style};
use crate::i18n::{self, Lang};
use highwater_scenario::presets::source_url;

pub(crate) use highwater_scenario::presets::search::{
    has_words as matches, search as find_presets,
};
pub(crate) use highwater_scenario::presets::{Preset, all as presets, find as preset};
pub(crate) use highwater_scenario::title::{is_origin_of, preset_of};

/// Where to read on about an example: names and addresses.
pub(crate) fn pages(preset: &Preset) -> impl Iterator<Item = (&'static str, String)> {
    preset.sources.iter().filter_map(|name| Some((*name, source_url(name)?)))
}

/// The numbers of the lessons that have all of these words in their titles or explain them: terms
/// stand in bold there.
pub(crate) fn find_lessons(words: &str, lessons: &[Lesson], lang: Lang) -> Vec<usize> {
    let is_it = |lesson: &Lesson| {
        let blocks = lesson.steps.iter().flat_map(|step| step.text.iter().chain(&step.after));
        let lines = blocks.flat_map(|block| match block {
            Block::Paragraph(line) => std::slice::from_ref(line),
            Block::List(lines) => lines,
        });
        let terms = lines.flatten().filter(|part| part.style == Style::Strong);
        let texts = [i18n::texts(lang).lessons, &lesson.title].into_iter();
        let texts: Vec<&str> = texts.chain(terms.map(|part| part.text.as_str())).collect();
        matches(words, &searched(&texts.join("\n"), lang))
    };
    (0..).zip(lessons).filter(|(_, lesson)| is_it(lesson)).map(|(number, _)| number).collect()
}

/// A text with the other words that people use for what it says.
fn searched(text: &str, lang: Lang) -> String {
    let synonyms = i18n::texts(lang).synonyms.split(" | ").filter_map(|it| it.split_once(" = "));
    let others = synonyms.filter(|(word, _)| text.contains(word)).map(|(_, others)| others);
    [text].into_iter().chain(others).collect::<Vec<_>>().join("\n")
}

/// The example that a new reader sees.
pub(crate) fn first_preset() -> &'static Preset {
    &presets()[0]
}
