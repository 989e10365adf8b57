//! What can be wrong with a lesson.

use crate::LESSON_MAX;
use highwater_scenario::{Diagnostic, Lang};
use highwater_words::texts;

/// Something wrong with a lesson, and where.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    /// The line of the lesson, from 1.
    pub line: u32,
    pub problem: Problem,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Problem {
    NoTitle,
    SecondTitle,
    /// Something of Markdown that lessons can't show.
    Markup,
    /// A block of code with another purpose than those of lessons.
    UnknownBlock(String),
    SecondBlock(String),
    /// A block of code without an end.
    OpenBlock,
    /// A line that begins like a heading, and is none.
    Heading,
    NoScript,
    NoGoal,
    NoSolution,
    /// The goal has another line than `expect` and `keep`.
    NotExpect,
    /// A `keep` line names these words, which are no setting and begin no line of the script.
    NothingToKeep(String),
    /// The solution changes what a `keep` line names.
    NotKept,
    /// The script that the reader starts from meets the goal.
    GoalMetAtStart,
    /// The solution doesn't meet this line of the goal; what the run gives.
    GoalMissed(String),
    /// An `ask` line without a measure, so that no run can answer it.
    NoMeasure,
    /// An `ask` line that more than one answer fits.
    SeveralAnswers,
    /// The run gives another answer to an `ask` line.
    WrongAnswer(String),
    /// The author's answers don't have the right one, or have it twice.
    NotListed(String),
    /// The run reaches a limit.
    TooLong,
    /// The lesson is larger than [`LESSON_MAX`].
    TooLarge,
    /// Something wrong with a script. Its place is given in lines of the lesson.
    Script(Diagnostic),
}

impl Problem {
    /// A sentence without full stop.
    pub fn message(&self, lang: Lang) -> String {
        match self {
            Problem::Script(diagnostic) => diagnostic.message(lang),
            _ => self.texts(lang).0,
        }
    }

    /// What to do about it.
    pub fn help(&self, lang: Lang) -> Option<String> {
        match self {
            Problem::Script(diagnostic) => diagnostic.help(lang),
            _ => Some(self.texts(lang).1.to_owned()),
        }
    }

    /// What is wrong, and what to do about it.
    fn texts(&self, lang: Lang) -> (String, &'static str) {
        let x = texts(lang).lesson;
        match self {
            Problem::NoTitle => (x.no_title.to_owned(), x.no_title_help),
            Problem::SecondTitle => (x.second_title.to_owned(), x.second_help),
            Problem::Markup => (x.markup.to_owned(), x.markup_help),
            Problem::UnknownBlock(info) => (x.unknown_block(info), x.block_help),
            Problem::SecondBlock(info) => (x.second_block(info), x.second_help),
            Problem::OpenBlock => (x.open_block.to_owned(), x.open_block_help),
            Problem::Heading => (x.heading.to_owned(), x.heading_help),
            Problem::NoScript => (x.no_script.to_owned(), x.block_help),
            Problem::NoGoal => (x.no_goal.to_owned(), x.no_goal_help),
            Problem::NoSolution => (x.no_solution.to_owned(), x.no_solution_help),
            Problem::NotExpect => (x.not_expect.to_owned(), x.not_expect_help),
            Problem::NothingToKeep(words) => (x.nothing_to_keep(words), x.nothing_to_keep_help),
            Problem::NotKept => (x.not_kept.to_owned(), x.missed_help),
            Problem::GoalMetAtStart => (x.met_at_start.to_owned(), x.met_at_start_help),
            Problem::GoalMissed(found) => (x.missed(found), x.missed_help),
            Problem::NoMeasure => (x.no_measure.to_owned(), x.no_measure_help),
            Problem::SeveralAnswers => (x.several_answers.to_owned(), x.several_answers_help),
            Problem::WrongAnswer(found) => (x.wrong_answer(found), x.wrong_answer_help),
            Problem::NotListed(value) => (x.not_listed(value), x.not_listed_help),
            Problem::TooLong => (x.too_long.to_owned(), x.too_long_help),
            Problem::TooLarge => (x.too_large(&LESSON_MAX.to_string()), x.too_large_help),
            Problem::Script(_) => (String::new(), ""),
        }
    }
}
