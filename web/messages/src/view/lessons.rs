//! The lesson that the reader is in.

use crate::AttrValue;
pub use highwater_lesson::{Bet, Block, Goal, Inline, Line, Style};
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Lesson {
    /// The titles of all lessons, and whether each is finished.
    pub all: Vec<(AttrValue, bool)>,
    /// The index of this one.
    pub number: usize,
    /// The number of the step, and how many there are.
    pub step: (usize, usize),
    /// The heading of the step.
    pub title: AttrValue,
    pub text: Vec<Block>,
    /// The questions, each with the index of the reader's answer.
    pub bets: Vec<(Bet, Option<usize>)>,
    /// Whether the script is another one than the questions are about.
    pub asks_about_other: bool,
    /// Whether a link brought the script, and the reader hasn't changed it.
    pub is_linked: bool,
    pub goals: Vec<Goal>,
    /// The hints that the reader has asked for.
    pub hints: Vec<Line>,
    pub has_more_hints: bool,
    pub finished: bool,
    /// The explanation. Empty until the reader has guessed or finished.
    pub after: Vec<Block>,
    /// Whether the reader can go on, and whether that leads to another lesson.
    pub next: Option<bool>,
}
