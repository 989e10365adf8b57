//! The messages of what guides a reader: lessons, narrated runs, and the way to safe settings.

use crate::sweep::{Answer, Question};
use highwater_lesson::Markdown;
use highwater_protocol::NodeId;
use serde::{Deserialize, Serialize};

/// What can happen in lessons.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Learn {
    /// Open the lesson of this index, or the next unfinished one.
    Open(Option<usize>),
    /// All lessons of a language.
    Loaded(Vec<Markdown>),
    NotLoaded,
    /// The answer to [`Effect::ParseLesson`] with this text. `None` if the parser didn't load.
    Parsed(String, Option<Markdown>),
    /// Answer the question of this index with this choice.
    Guess(usize, usize),
    /// Show another hint.
    Hint,
    /// Start the step again.
    Reset,
    /// Show the solution.
    Solve,
    Next,
    Close,
    /// Another page of this browser has stored this progress.
    Stored(String),
}

/// What the reader of a narrated run can do.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TourMove {
    /// Play from the start, play on to the next stop, or pause.
    Go,
    /// Go to the stop before.
    Back,
    /// Leave the receiver's screen for the playground.
    Leave,
    /// The same, with the editor in view.
    Change,
    /// Fill the screen, for an audience.
    Present,
    /// While presenting: crash this broker, or start it if it is down.
    Toggle(NodeId),
    /// Drop those crashes, and go back to where the first one happened.
    Return,
    /// The same if there are any. Otherwise stop presenting.
    Escape,
    Stop,
}

/// A step on the way to settings that lose nothing.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Harden {
    /// Open the next failure that loses records.
    Next,
    /// Write the setting that prevents that loss.
    Fix,
    /// Open this script of the checklist.
    Watch(String),
    /// What came of [`Effect::Ask`](super::Effect::Ask). `None` if its program didn't load.
    Answered(Question, Option<Answer>),
}
