//! A run as its sender tells it.

use highwater_protocol::Time;
use serde::{Deserialize, Serialize};

pub use highwater_scenario::notes::NOTE_MAX;
pub use highwater_scenario::title::TITLE_MAX;

/// The notes near the instant shown, or else the steps of the run's story.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Tour {
    pub stops: Vec<TourStop>,
    /// Whether they are the author's notes.
    pub has_notes: bool,
    /// The index of the stop at the instant shown.
    pub shown: Option<usize>,
    /// What stands in its place.
    pub hint: String,
    /// The words of the button that plays.
    pub go: String,
    pub is_playing: bool,
    pub can_go_back: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct TourStop {
    pub time: Time,
    pub label: String,
    pub text: String,
}

/// What the menu "Share" begins with.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Sharing {
    /// Empty if the sender has given none.
    pub title: String,
    /// The instant shown, and its note; `None` without a run.
    pub note: Option<(String, String)>,
}

/// The words around the picture and the chart of a presentation.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Slide {
    pub heading: String,
    /// What the heading is, as a class: `note`, `caption`, or the tone of the verdict.
    pub kind: String,
    /// The verdict's reason; empty before the end.
    pub reason: String,
    pub footer: String,
    /// Such as `6 of 7`.
    pub place: String,
    pub is_improvised: bool,
}
