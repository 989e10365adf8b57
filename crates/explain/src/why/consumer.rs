//! Why consumers went to another position, stopped, got nothing, or missed records.

use super::gather::TOGETHER;
use super::look::Change;
use super::setting::{Setting, Value};
use super::{Because, Reason, Subject, What, Why};
use highwater_protocol::{Event, FactId, NodeId, Offset, PartitionId, Time};
use highwater_sim::{Fact, Ledger, TraceEvent};

impl Why<'_> {
    /// Why a consumer's position changed other than by reading.
    pub(super) fn position(&self, subject: &Subject) -> Vec<Reason> {
        let Some(partition) = subject.partition else { return Vec::new() };
        let (consumer, from, to) = match subject.what {
            What::PositionReset { consumer, from, to } => (consumer, from, Some(to)),
            What::ConsumerFailed { consumer, .. } => {
                (consumer, self.position_before(consumer, partition, subject.time), None)
            }
            _ => return Vec::new(),
        };
        let policy = Setting::reset_policy(self.run, consumer);
        let cut = self.cut_below(partition, from, subject.time);
        let because = match to {
            None => Because::NoResetPolicy,
            Some(to) => {
                let parted = cut.is_some() && self.features().consumers_check_positions;
                Because::GoesOnAt { to, parted }
            }
        };
        let is_it = |policy: &Setting| to.is_none() == (policy.value == Value::Word("none"));
        let out_of_range = || vec![Reason::new(Because::OutOfRange { position: from })];
        let mut reasons = cut.unwrap_or_else(out_of_range);
        reasons.insert(1, Reason::new(because).by(policy.filter(is_it)));
        reasons
    }

    /// Each outage of a consumer in a partition, and the records that it missed there.
    pub(super) fn consumers_troubles(&self, ledger: &Ledger) -> Vec<Subject> {
        let mut subjects = Vec::new();
        for (index, own) in ledger.consumers.iter().enumerate() {
            let consumer = self.run.consumer_node(index);
            let mut add = |partition: PartitionId, time, until, what| {
                subjects.push(Subject {
                    time,
                    until,
                    fact: None,
                    partition: Some(partition),
                    what,
                });
            };
            for (partition, outages) in &own.outages.partitions {
                for (from, to) in outages {
                    add(*partition, *from, Some(*to), What::ReadsStopped { consumer });
                }
            }
            for (partition, records) in &own.missed {
                let passed = self.elected_below(consumer, *partition);
                let time = passed.map_or(self.run.now(), |(change, _)| change.time);
                add(*partition, time, None, What::Missed { consumer, records: *records });
            }
        }
        subjects
    }

    /// Why a consumer got nothing for a while.
    pub(super) fn unread(&self, consumer: NodeId, subject: &Subject) -> Vec<Reason> {
        let (Some(partition), when @ (from, to)) = (subject.partition, subject.interval()) else {
            return Vec::new();
        };
        let position = self.position_before(consumer, partition, to).unwrap_or(0);
        let committed = self.partition(partition).and_then(|own| own.high_watermark.at(from));
        let because = Because::Unread { position, high_watermark: committed.unwrap_or(0) };
        let mut reasons = Reason::new(because).when(from).then(self.absences(partition, when));
        reasons.extend(self.cut_off_from_leader(consumer, partition, when));
        let has_failed = |it: &&Subject| {
            matches!(it.what, What::ConsumerFailed { consumer: of, .. } if of == consumer)
                && (it.partition == Some(partition) && it.time <= to)
        };
        if let Some(failed) = self.subjects().iter().find(has_failed) {
            reasons.extend(self.position(failed));
        }
        reasons.extend(self.fetch_unanswered(consumer, partition, when).unwrap_or_default());
        if reasons.len() == 1 {
            let leader = self.registration(partition, from).and_then(|then| then.leader);
            reasons.extend(leader.and_then(|leader| self.fault_between(consumer, leader, when)));
            reasons.extend(self.deposed_within(partition, when));
        }
        reasons
    }

    /// That the outage lasted until a request to a former leader timed out, and the fault behind
    /// that. A host without power closes no connection.
    fn fetch_unanswered(
        &self,
        consumer: NodeId,
        partition: PartitionId,
        (from, to): (Time, Time),
    ) -> Option<Vec<Reason>> {
        let facts = &self.run.trace().facts;
        let until_end = &facts[..facts.partition_point(|(_, fact)| fact.time <= to)];
        let near =
            |(_, fact): &&(FactId, Fact)| fact.time > from && to.since(fact.time) <= TOGETHER;
        let (id, at, broker) =
            until_end.iter().rev().take_while(near).find_map(|(id, fact)| match fact.event {
                TraceEvent::Node(Event::RequestTimedOut { peer }) if fact.node == consumer => {
                    Some((*id, fact.time, peer))
                }
                _ => None,
            })?;
        let timeout = Setting::consumer_timeout(self.run, consumer)?;
        let sent = Time(at.0.saturating_sub(timeout.number()));
        let led = |time| self.registration(partition, time).and_then(|then| then.leader);
        let fault = self.fault_between(consumer, broker, (sent, at))?;
        let reason = Reason::new(Because::Unanswered { broker }).by(timeout).at(at, id);
        (led(sent) == Some(broker) && led(at) != Some(broker)).then(|| vec![reason, fault])
    }

    /// That the leader changed within an interval, or shortly before it.
    fn deposed_within(&self, partition: PartitionId, (from, to): (Time, Time)) -> Vec<Reason> {
        let moved = self.last_change(partition, to, Change::moves_leader);
        let is_near = moved.is_some_and(|moved| from.since(moved.time) <= TOGETHER);
        if is_near { self.leader_moved(partition, to) } else { Vec::new() }
    }

    /// Why a consumer went past records.
    pub(super) fn passed_over(&self, consumer: NodeId, subject: &Subject) -> Vec<Reason> {
        let Some(partition) = subject.partition else { return Vec::new() };
        let mut resets = self.subjects().iter().filter(|it| {
            matches!(it.what, What::PositionReset { consumer: of, .. } if of == consumer)
                && it.partition == Some(partition)
        });
        let Some((change, position)) = self.elected_below(consumer, partition) else {
            return resets.next_back().map(|reset| self.position(reset)).unwrap_or_default();
        };
        if let Some(reset) = resets.find(|reset| reset.time >= change.time) {
            return self.position(reset);
        }
        let cut = self.cut_below(partition, Some(position), change.time);
        Reason::new(Because::PositionKept { position }).then(cut.unwrap_or_default())
    }

    /// The last election of a leader whose log ended below a consumer's position, and that
    /// position.
    fn elected_below(&self, consumer: NodeId, id: PartitionId) -> Option<(Change<'_>, Offset)> {
        self.changes(id).rev().filter(Change::moves_leader).find_map(|change| {
            let end = self.log_end(id, change.after.leader?, change.time);
            let position = self.position_before(consumer, id, change.time)?;
            (end < position).then_some((change, position))
        })
    }

    /// A consumer's position just before a time.
    pub(super) fn position_before(
        &self,
        consumer: NodeId,
        partition: PartitionId,
        time: Time,
    ) -> Option<Offset> {
        let consumers = &self.run.history().consumers;
        let own = &consumers[self.run.consumer_index(consumer)?].positions;
        let (_, positions) = own.iter().find(|(id, _)| *id == partition)?;
        positions.at(Time(time.0.saturating_sub(1)))
    }

    /// The leader's log ended below the position: who was elected without those records.
    fn cut_below(&self, id: PartitionId, from: Option<Offset>, until: Time) -> Option<Vec<Reason>> {
        let position = from?;
        let end = |change: &Change| Some(self.log_end(id, change.after.leader?, change.time));
        let is_below = |change: &Change| end(change).is_some_and(|end| end < position);
        let change = self.last_change(id, until, is_below)?;
        let because = Because::CutBelowPosition { position, end: end(&change)? };
        let mut reasons = Reason::new(because).then(self.elected_without(&change));
        reasons.extend(self.faults_behind(&change));
        Some(reasons)
    }
}
