//! Records that have taken the offsets of others. Without a mark, the lost ones would seem to be
//! still there.

use super::records::first;
use super::{Bracket, Instant, Log, Rank, Replaced, State};
use crate::claims::OfLog;
use crate::look::Tone;
use crate::picture::parts::Part;
use crate::readout::election;
use highwater_protocol::{NodeId, Offset, RecordBatch, Time};
use std::ops::Range;

impl Instant<'_> {
    pub(super) fn mark_replaced(&self, log: &mut Log) -> Option<()> {
        let leader = self.now.leader?;
        // Logs that differ for good have their own mark.
        let has_diverged = |id| self.facts.diverged.iter().any(|own| own.0.contains(&id));
        let others = log.rows.iter().map(|row| row.broker);
        let others = others.filter(|id| *id != leader && !has_diverged(*id));
        let all = Vec::from_iter(others.filter_map(|id| {
            Some((id, self.differing(id, leader).or_else(|| self.just_truncated(id, leader))?))
        }));
        let (in_log_of, offsets) = all.iter().max_by_key(|own| own.1.end - own.1.start)?.clone();
        let (record, mut newer) = (self.record(leader, offsets.start)?, Vec::new());
        for row in &mut log.rows {
            if self.record(row.broker, offsets.start).is_some_and(|own| is_same(own, record)) {
                row.paint(std::slice::from_ref(&offsets), State::Newer);
                newer.push(row.broker);
            }
        }
        let other = self.record(in_log_of, offsets.start).filter(|_| !newer.contains(&in_log_of));
        let is_newer = match other {
            Some(other) => other.leader_epoch < record.leader_epoch,
            None => self.leaders_end_when_elected() <= Some(offsets.start),
        };
        let value = OfLog::Replaced { offsets: offsets.clone(), in_log_of, is_newer };
        let note = self.note(Rank::Harm, Tone::Ink, value).of(Part::Lost);
        let older = all.iter().map(|own| own.0).filter(|id| !newer.contains(id)).collect();
        log.look_at(&offsets, Rank::Harm);
        log.replaced = Some(Replaced { bracket: Bracket { offsets, note }, older, newer });
        Some(())
    }

    fn record(&self, broker: NodeId, offset: Offset) -> Option<RecordBatch> {
        self.probe.record(broker, self.facts.partition, offset)
    }

    fn leaders_end_when_elected(&self) -> Option<Offset> {
        let (leader, elected) = election(self.history(), self.now.time)?;
        self.history().replica(leader)?.log_end_offset.at(elected)
    }

    /// Where two logs end with different records. A retry can put the same one at its old offset.
    fn differing(&self, one: NodeId, other: NodeId) -> Option<Range<Offset>> {
        let logs = [one, other].map(|id| self.probe.log(id, self.facts.partition));
        let (own, theirs) = logs[0].zip(logs[1])?;
        let shared = own.start().max(theirs.start())..own.end().min(theirs.end());
        let differs = |offset| {
            let both = self.record(one, offset).zip(self.record(other, offset));
            both.is_some_and(|(own, theirs)| !is_same(own, theirs))
        };
        differs(shared.end - 1).then(|| first(shared.clone(), &differs)..shared.end)
    }

    /// The offsets of the lost records that a follower's note on its truncation is about, as far
    /// as the leader has filled them again.
    fn just_truncated(&self, id: NodeId, leader: NodeId) -> Option<Range<Offset>> {
        let time = self.last_removal(id)?.0;
        let lost = self.facts.losses.held_by(id, Time(time.0.checked_sub(1)?));
        let start = lost.iter().map(|own| own.start).min()?;
        let end = lost.iter().map(|own| own.end).max()?;
        let filled = self.probe.log(leader, self.facts.partition)?.end();
        let has_them = !self.lost_in(id).is_empty() || !self.lost_in(leader).is_empty();
        Some(start..end.min(filled)).filter(|own| !own.is_empty() && !has_them)
    }
}

fn is_same(one: RecordBatch, other: RecordBatch) -> bool {
    (one.producer, one.first_value, one.kind) == (other.producer, other.first_value, other.kind)
}
