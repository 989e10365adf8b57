//! A replica that returns: the records that leave its log, and its way back into the ISR.

use super::{Bracket, Instant, Log, Note, Rank};
use crate::look::Tone;
use crate::picture::parts::Part;
use highwater_protocol::{NodeId, Offset, Time};
use highwater_sim::ledger::DELAY;
use highwater_sim::{Action, Process};
use highwater_words::count;

impl Instant<'_> {
    /// What has happened since then is still named.
    fn lately(&self) -> Time {
        self.ago(DELAY * 2 + self.usual_delay())
    }

    /// Why a log has become shorter: for a while, and for as long as it hasn't grown again. Only
    /// a truncation has offsets.
    pub(super) fn removal(&self, id: NodeId) -> Option<Bracket> {
        let (words, own) = (self.words(), self.history().replica(id)?);
        let &(time, to, removed) =
            own.truncations.iter().rfind(|it| it.0 <= self.now.time && it.2 > 0)?;
        if time < self.lately() && own.log_end_offset.at(self.now.time) > Some(to) {
            return None;
        }
        let (state, figure) = (own.states.iter().rfind(|it| it.0 <= time)?.1, count(removed));
        let is_unflushed = self.actions().any(|(at, action)| match action {
            Action::PowerLoss(node) | Action::LoseTail { node, .. } => (at, *node) == (time, id),
            _ => false,
        });
        let note = |text| Note::new(Rank::Cause, Tone::Warn, text);
        if is_unflushed || state.process == Process::Down || state.offline {
            let text =
                if is_unflushed { words.unflushed(&figure) } else { words.not_on_disk(&figure) };
            return Some(Bracket { offsets: 0..0, note: note(text) });
        }
        let is_to_mark = !self.run.schedule().features.leader_epoch_cache
            && own.high_watermark.at(Time(time.0.saturating_sub(1))) == Some(to);
        let offsets = to..to + Offset::from(removed);
        let (first, last) = (count(to), count(offsets.end - 1));
        let text = match removed {
            _ if is_to_mark => words.cut_to_mark(&figure),
            1 => words.cut_one(&first),
            2 => words.cut_two(&first, &last),
            _ => words.cut_many(&first, &last),
        };
        let note = note(text).or(&self.names().words.truncated(&figure)).of(Part::Lost);
        Some(Bracket { offsets, note })
    }

    /// Truncated records leave their outlines, until other records take their offsets.
    pub(super) fn mark_truncations(&self, log: &mut Log) {
        for row in &mut log.rows {
            let removal = self.removal(row.broker).filter(|own| !own.offsets.is_empty());
            let Some(Bracket { offsets, .. }) = removal else { continue };
            if row.fetch.is_none() && offsets.contains(&row.end) {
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
            .then(|| Note::plain(Tone::Accent, self.words().back_in_isr).of(Part::Isr))
    }
}
