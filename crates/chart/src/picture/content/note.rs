//! Short remarks: names, figures, causes, and timers that run out.

use crate::look::Tone;
use crate::picture::parts::Part;

/// What a note is about, the most urgent first. Where room is short, the last ones are left out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rank {
    /// The verdict's harm.
    Point,
    Harm,
    Timer,
    Cause,
    Cost,
    Figure,
    /// Only in the tooltip and the description.
    Detail,
}

#[derive(Clone, Debug)]
pub struct Note {
    pub rank: Rank,
    pub part: Part,
    pub tone: Tone,
    /// Its wordings with `|` between them, the longest first.
    pub texts: String,
    /// How much of a countdown is left, from 0 to 1.
    pub left: Option<f64>,
}

impl Note {
    pub fn new(rank: Rank, tone: Tone, texts: impl Into<String>) -> Note {
        Note { rank, part: Part::Details, tone, texts: texts.into(), left: None }
    }

    /// A name or a figure that every picture may have.
    pub fn plain(tone: Tone, texts: impl Into<String>) -> Note {
        Note::new(Rank::Figure, tone, texts).of(Part::Brokers)
    }

    /// The same, for a picture that has this part.
    pub fn of(self, part: Part) -> Note {
        Note { part, ..self }
    }

    pub fn longest(&self) -> &str {
        self.texts.split('|').next().unwrap_or_default()
    }

    /// The same with each wording changed.
    pub fn reworded(&self, change: &dyn Fn(&str) -> String) -> Note {
        let texts: Vec<String> = self.texts.split('|').map(change).collect();
        Note { texts: texts.join("|"), ..*self }
    }

    /// The same with shorter wordings to fall back on.
    pub fn or(self, texts: &str) -> Note {
        Note { texts: format!("{}|{texts}", self.texts), ..self }
    }
}

/// Tenths of a second as `0.8 s` or `3.0 s`. The decimal stays, so a running figure doesn't jump.
pub fn seconds(tenths: u64) -> String {
    format!("{}.{} s", tenths / 10, tenths % 10)
}
