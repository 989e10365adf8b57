//! Short remarks: names, figures, causes, and timers that run out.

use crate::look::Tone;
use crate::picture::parts::Part;
use crate::terms::Term;
use highwater_words::Wordings;

/// What a note is about, the most urgent first. Where room is short, the last ones are left out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Rank {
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
pub(crate) struct Note {
    pub rank: Rank,
    pub part: Part,
    pub tone: Tone,
    pub wordings: Wordings,
    /// What explains it.
    pub term: Term,
    /// How much of a countdown is left, from 0 to 1.
    pub left: Option<f64>,
}

impl Note {
    /// A name or a heading. Any other note is a claim, which an [`Instant`](super::Instant) makes.
    pub(crate) fn name(term: Term, tone: Tone, wordings: impl Into<Wordings>) -> Note {
        let wordings = wordings.into();
        Note { rank: Rank::Figure, part: Part::Brokers, tone, wordings, term, left: None }
    }

    /// The same, for a picture that has this part.
    pub(crate) fn of(self, part: Part) -> Note {
        Note { part, ..self }
    }

    pub(crate) fn longest(&self) -> &str {
        self.wordings.longest()
    }

    /// The same with each wording changed.
    pub(crate) fn reworded(&self, change: &dyn Fn(&str) -> String) -> Note {
        Note { wordings: self.wordings.reworded(change), ..*self }
    }

    /// The same with shorter wordings to fall back on.
    pub(crate) fn or(self, shorter: impl Into<Wordings>) -> Note {
        Note { wordings: self.wordings.or(shorter), ..self }
    }
}
