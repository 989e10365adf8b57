//! A broker's disk that fills up, its recovery, and the throttle of its replica.

use super::draw::Drawer;
use super::note::{Note, Rank};
use crate::scene::Rect;
use highwater_protocol::NodeId;
use highwater_sim::probe::Countdown;
use highwater_words::{bytes, count};

/// From so many per cent on, a disk is nearly full.
const NEARLY_FULL: u64 = 80;

impl Drawer<'_> {
    pub(super) fn disk_note(&self, id: NodeId) -> Option<Note> {
        let used = self.probe.disk_use(id)?;
        let text = self.flow.words().disk_use(&count(used));
        Some(match used {
            100 => Note::new(Rank::Harm, "f-bad", self.names().words.disk_full),
            NEARLY_FULL.. => Note::new(Rank::Cause, "f-warn", text),
            _ => Note::new(Rank::Figure, "f-muted", text),
        })
    }

    /// A recovery burns down like a timer.
    pub(super) fn recovery_note(&mut self, id: NodeId, rect: Rect) -> Option<Note> {
        let own = self.probe.recovery(id)?;
        let left = self.fuse(rect, Countdown { since: own.since, length: own.length })?;
        Some(Note::new(Rank::Timer, "f-warn", self.flow.words().recovery(&bytes(own.bytes), &left)))
    }

    pub(super) fn throttle_note(&self, id: NodeId) -> Option<Note> {
        let rate = self.probe.throttle(id, self.flow.partition)?.number;
        Some(Note::new(Rank::Timer, "f-warn", self.names().words.throttled(&bytes(rate))))
    }
}
