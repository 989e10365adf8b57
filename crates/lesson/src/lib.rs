//! Lessons: Markdown files with a script to start from, questions, a goal, hints and a solution.
//!
//! [`parse`] reads a lesson, [`check`] plays it. `docs/writing-lessons.md` describes the format.

mod check;
mod choices;
mod goal;
mod judge;
mod kept;
mod markdown;
mod problem;
mod reader;
pub mod sandbox;

pub use check::{check, play};
pub use choices::{Bet, bets};
pub use judge::Goal;
pub use markdown::LESSON_MAX;
pub use markdown::Markdown;
pub use problem::{Fault, Problem};

use highwater_protocol::Time;
use highwater_scenario::presets::fingerprint;
use highwater_scenario::{is_fence, text};
use markdown::FENCES;
use reader::is_question;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Lesson {
    pub title: String,
    pub steps: Vec<Step>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Step {
    /// Its heading; the lesson's title for the first step if that has none.
    pub title: String,
    /// The instant that it is about: that of a heading such as `4.5 s: Broker 2 crashes`.
    pub time: Option<Time>,
    pub text: Vec<Block>,
    /// What the reader starts from, with its `ask` lines.
    pub script: Code,
    /// Whether the script is that of the step before, since this one has none of its own.
    pub continues: bool,
    /// What the reader chooses from for the script's last question, as written after `=`. If empty,
    /// there are answers that the lesson makes up.
    pub answers: Vec<String>,
    /// `expect` and `keep` lines for the reader's script; empty if there is only something to see.
    pub goal: Code,
    pub hints: Vec<Line>,
    pub solution: Code,
    /// The explanation, for when the reader has guessed, or has reached the goal.
    pub after: Vec<Block>,
}

impl Step {
    /// The script to start from, with the goal's `expect` lines.
    pub fn start(&self) -> String {
        self.with_goal(&self.script)
    }

    /// The solution, with the same lines.
    pub fn solved(&self) -> String {
        self.with_goal(&self.solution)
    }

    /// Changes with its title, its script and its goal. Readers' progress is stored under it.
    pub fn fingerprint(&self) -> u32 {
        let goal = String::from_iter(self.goal.text.lines().flat_map(|line| [line, "\n"]));
        fingerprint(&format!("{}\n{}{goal}", self.title, self.script.without_questions()))
    }

    /// Whether its script has questions.
    fn asks(&self) -> bool {
        self.script.text.lines().any(is_question)
    }

    fn with_goal(&self, script: &Code) -> String {
        let expected = self.goal.text.lines().filter(|line| kept::named(line).is_none());
        script.without_questions() + &String::from_iter(expected.flat_map(|line| [line, "\n"]))
    }
}

/// Whether a text is a lesson: it has a block of code. A single block with nothing above it is a
/// script that was copied with its fence.
pub fn is_lesson(text: &str) -> bool {
    let lines = || text::lines(text).map(|line| line.text).filter(|line| !line.trim().is_empty());
    let is_copied =
        lines().next().is_some_and(is_fence) && lines().filter(|l| is_fence(l)).count() <= 2;
    !is_copied && lines().any(|line| FENCES.iter().any(|fence| line.starts_with(fence)))
}

/// A block of the lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Code {
    pub text: String,
    /// The number of lines of the lesson before its first.
    pub lines_before: u32,
}

impl Code {
    pub fn is_empty(&self) -> bool {
        self.text.trim().is_empty()
    }

    /// The script as a reader gets it. An `ask` line would give its answer away.
    pub fn without_questions(&self) -> String {
        let lines = self.text.lines().filter(|line| !is_question(line));
        lines.flat_map(|line| [line, "\n"]).collect()
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Block {
    Paragraph(Line),
    List(Vec<Line>),
}

pub type Line = Vec<Inline>;

/// A stretch of text in one style.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Inline {
    pub text: String,
    pub style: Style,
    pub link: Option<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Style {
    #[default]
    Plain,
    Emphasis,
    Strong,
    Code,
}
