//! A replica that returns: the records that leave its log, and its way back into the ISR.

use super::{Bracket, Instant, Log, Note, Rank};
use crate::claims::{OfReplica, Removal};
use crate::look::Tone;
use crate::picture::parts::Part;
use highwater_protocol::{NodeId, Offset, Time};
use highwater_sim::ledger::DELAY;
use highwater_sim::{Action, Process};

impl Instant<'_> {
    /// What has happened since then is still named.
    fn lately(&self) -> Time {
        self.ago(DELAY * 2 + self.usual_delay())
    }

    /// When a log became shorter, to which offset, and by how many records: for a while, and for
    /// as long as it hasn't grown again.
    pub(super) fn last_removal(&self, id: NodeId) -> Option<(Time, Offset, u32)> {
        let own = self.history().replica(id)?;
        let last = own.truncations.iter().rfind(|it| it.0 <= self.now.time && it.2 > 0)?;
        let has_grown = own.log_end_offset.at(self.now.time) > Some(last.1);
        (last.0 >= self.lately() || !has_grown).then_some(*last)
    }

    /// Why it did. Only a truncation has offsets.
    pub(super) fn removal(&self, id: NodeId) -> Option<Bracket> {
        let (own, (time, from, records)) = (self.history().replica(id)?, self.last_removal(id)?);
        let state = own.states.iter().rfind(|it| it.0 <= time)?.1;
        let is_unflushed = self.actions().any(|(at, action)| match action {
            Action::PowerLoss(node) | Action::LoseTail { node, .. } => (at, *node) == (time, id),
            _ => false,
        });
        let is_to_mark = !self.run.schedule().features.leader_epoch_cache
            && own.high_watermark.at(Time(time.0.saturating_sub(1))) == Some(from);
        // A follower that starts anew at the leader's log start drops records from other offsets.
        let starts_anew = own.log_end_offset.at(Time(time.0.saturating_sub(1))) <= Some(from);
        let how = match () {
            _ if is_unflushed => Removal::Unflushed,
            _ if state.process == Process::Down || state.offline => Removal::GoneFromDisk,
            _ if starts_anew => return None,
            _ if is_to_mark => Removal::TruncatedToHighWatermark,
            _ => Removal::Truncated,
        };
        let value = OfReplica::Removed { time, from, records, how };
        let note = self.note(Rank::Cause, Tone::Warn, value.of(id));
        Some(match how {
            Removal::Unflushed | Removal::GoneFromDisk => Bracket { offsets: 0..0, note },
            _ => Bracket { offsets: from..from + Offset::from(records), note: note.of(Part::Lost) },
        })
    }

    /// Truncated records leave their outlines, until other records take their offsets.
    pub(super) fn mark_truncations(&self, log: &mut Log) {
        for row in &mut log.rows {
            let removal = self.removal(row.broker).filter(|own| !own.offsets.is_empty());
            let Some(Bracket { offsets, .. }) = removal else { continue };
            if offsets.contains(&row.end) {
                (row.former_end, row.behind) = (offsets.end, None);
            }
            if offsets.end <= row.former_end {
                log.focus.get_or_insert(offsets);
            }
        }
    }

    pub(super) fn rejoin_note(&self, id: NodeId) -> Option<Note> {
        let changes = self.history().changes_until(self.now.time);
        let out = changes.iter().rposition(|own| !own.2.registration.isr.contains(&id))?;
        let is_back = changes.get(out + 1)?.0 >= self.lately()
            && changes[..out].iter().any(|own| own.2.registration.isr.contains(&id));
        (is_back && self.serves(id) && self.now.leader != Some(id))
            .then(|| self.figure(Tone::Accent, OfReplica::BackInIsr.of(id)).of(Part::Isr))
    }
}
