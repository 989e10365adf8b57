//! What became of the records: which are listed, and going to one.

use super::State;
use crate::msg::{Effect, Overlay, Tab};
use crate::view::{Fate, Place};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Records {
    pub open: bool,
    pub fate: Fate,
    /// How often the reader has asked for more rows.
    pub more: usize,
}

impl State {
    pub(super) fn show_records(&mut self, open: bool) {
        self.records.open = open;
        if open {
            self.tab = Tab::Records;
            self.effects.push(Effect::Reveal("records".to_owned()));
        }
    }

    pub(super) fn list_records(&mut self, fate: Fate) {
        self.records = Records { open: self.records.open, fate, more: 0 };
    }

    /// Goes to the worst that came of the run, and asks why.
    pub(super) fn ask_why_worst(&mut self) {
        if let Some(place) = self.done.as_ref().and_then(|done| done.worst()) {
            self.go_to_records(place);
        }
    }

    /// Goes to where the fate of some records was decided, and asks why.
    pub(super) fn go_to_records(&mut self, place: Place) {
        if let Some(partition) = place.partition {
            self.partition = partition;
        }
        self.seek(place.time);
        self.asked = place.asked.map(|asked| (self.time, asked));
        self.tab = Tab::Events;
        if self.embed {
            self.overlay = Some(Overlay::Why);
        }
        self.effects.push(Effect::Reveal("why".to_owned()));
    }
}
