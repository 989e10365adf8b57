//! What can be wrong with a lesson.

use crate::LESSON_MAX;
use highwater_scenario::{Diagnostic, Lang};
use highwater_words::{fill, texts};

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
    /// The goal has another line than `expect`.
    NotExpect,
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
        let (problem, _, found) = match self {
            Problem::Script(diagnostic) => return diagnostic.message(lang),
            Problem::TooLarge => return fill(self.texts(lang).0, &[&LESSON_MAX.to_string()]),
            _ => self.texts(lang),
        };
        fill(problem, &[found])
    }

    /// What to do about it.
    pub fn help(&self, lang: Lang) -> Option<String> {
        match self {
            Problem::Script(diagnostic) => diagnostic.help(lang),
            _ => Some(self.texts(lang).1.to_owned()),
        }
    }

    /// What is wrong, what to do about it, and what was found in the lesson or the run.
    fn texts(&self, lang: Lang) -> (&'static str, &'static str, &str) {
        let x = texts(lang).lesson;
        match self {
            Problem::NoTitle => (x.no_title, x.no_title_help, ""),
            Problem::SecondTitle => (x.second_title, x.second_help, ""),
            Problem::Markup => (x.markup, x.markup_help, ""),
            Problem::UnknownBlock(info) => (x.unknown_block, x.block_help, info),
            Problem::SecondBlock(info) => (x.second_block, x.second_help, info),
            Problem::OpenBlock => (x.open_block, x.open_block_help, ""),
            Problem::Heading => (x.heading, x.heading_help, ""),
            Problem::NoScript => (x.no_script, x.block_help, ""),
            Problem::NoGoal => (x.no_goal, x.no_goal_help, ""),
            Problem::NoSolution => (x.no_solution, x.no_solution_help, ""),
            Problem::NotExpect => (x.not_expect, x.not_expect_help, ""),
            Problem::GoalMetAtStart => (x.met_at_start, x.met_at_start_help, ""),
            Problem::GoalMissed(found) => (x.missed, x.missed_help, found),
            Problem::NoMeasure => (x.no_measure, x.no_measure_help, ""),
            Problem::SeveralAnswers => (x.several_answers, x.several_answers_help, ""),
            Problem::WrongAnswer(found) => (x.wrong_answer, x.wrong_answer_help, found),
            Problem::NotListed(value) => (x.not_listed, x.not_listed_help, value),
            Problem::TooLong => (x.too_long, x.too_long_help, ""),
            Problem::TooLarge => (x.too_large, x.too_large_help, ""),
            Problem::Script(_) => ("", "", ""),
        }
    }
}
