//! What became of the records: which are listed, and going to one.

use super::State;
use crate::msg::Tab;
use crate::view::{Fate, Place};

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Records {
    pub fate: Fate,
    /// How often the reader has asked for more rows.
    pub more: usize,
}

impl State {
    pub(super) fn list_records(&mut self, fate: Fate) {
        self.records = Records { fate, more: 0 };
    }

    /// Goes to the worst that came of the run, and asks why. A frame has no room for the steps.
    pub(super) fn ask_why_worst(&mut self) {
        self.story = !self.embed;
        match self.done.as_ref().and_then(|done| done.worst()) {
            Some(place) => self.go_to_records(place),
            None => self.go_to_tab(Tab::Why),
        }
    }

    /// Goes to where the fate of some records was decided, and asks why.
    pub(super) fn go_to_records(&mut self, place: Place) {
        if let Some(partition) = place.partition {
            (self.partition, self.is_partition_chosen) = (partition, true);
        }
        self.seek(place.time);
        self.asked = place.asked.map(|asked| (self.time, asked));
        self.go_to_tab(Tab::Why);
    }

    /// Moves the clock to what the reason is about, and zooms to it and to the faults behind it.
    pub(super) fn go_to_reason(&mut self) {
        let Some(done) = self.done.clone() else { return };
        let Some(moment) = done.moment(self.time, self.partition, self.asked()) else { return };
        let (from, to) = moment.stretch;
        // Of a record, the reader has chosen the instant.
        let is_chosen = self.asked().is_some() && (moment.time..=to).contains(&self.time);
        self.playing = None;
        if !is_chosen {
            self.ask_why(moment.time, moment.asked);
        }
        self.zoom_to((from, to));
        self.remember_soon();
    }
}
