//! The lessons of `docs/lessons`.

use crate::i18n::{self, Lang};
use highwater_lesson::{Fault, Inline, Markdown};

pub(crate) use highwater_lesson::{Bet, Block, Lesson, Step, Style, bets, is_lesson};

/// Reads the lessons of a language.
pub(crate) fn lessons(all: &[Markdown]) -> Vec<Lesson> {
    all.iter().filter_map(|markdown| markdown.lesson().ok()).collect()
}

/// Reads and plays an author's lesson. It begins with its errors, if it has any.
pub(crate) fn authors_lesson(markdown: &Markdown, lang: Lang) -> Lesson {
    let title = || i18n::texts(lang).lesson_faults.to_owned();
    let (lesson, faults) = markdown.play();
    let empty = || Step { title: title(), ..Step::default() };
    let mut lesson = lesson.unwrap_or_else(|| Lesson { title: title(), steps: vec![empty()] });
    if !faults.is_empty() {
        let faults = faults.iter().map(|fault| vec![plain(told(fault, lang))]);
        let errors = [Block::Paragraph(vec![plain(title())]), Block::List(faults.collect())];
        lesson.steps[0].text.splice(..0, errors);
    }
    lesson
}

fn told(fault: &Fault, lang: Lang) -> String {
    let x = i18n::texts(lang);
    let problem = x.lesson_fault(&fault.line.to_string(), &fault.problem.message(lang));
    match fault.problem.help(lang) {
        Some(help) => format!("{problem} {}", x.lesson_fault_help(&help)),
        None => problem,
    }
}

fn plain(text: String) -> Inline {
    Inline { text, style: Style::Plain, link: None }
}
