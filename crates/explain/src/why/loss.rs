//! The way of acknowledged records that are gone, and of records that came twice.

use super::fates::{Held, Records};
use super::look::Change;
use super::{Because, Eligibility, Fault, FaultKind, Reason, Subject, Why};
use crate::settings::{Setting, Value};
use highwater_protocol::Micros;
use highwater_protocol::{Acks, Event, FactId, NodeId, Offset, PartitionId, Time};
use highwater_sim::history::Interval;
use highwater_sim::ledger::{Election, LogPosition, Presence, RecordRun, Span};
use highwater_sim::waits::{Outage, Waiter};
use highwater_sim::{Divergence, Fact, TraceEvent};

impl Why<'_> {
    /// The way of records that were lost, or that came twice.
    pub(super) fn way_of_records(&self, subject: &Subject) -> Vec<Reason> {
        match subject.what.numbered().zip(self.records(subject)) {
            Some((numbered, records)) if subject.what.loss().is_some() => {
                self.loss(records, numbered.producer)
            }
            Some((numbered, records)) => self.duplication(records, numbered.producer),
            None => Vec::new(),
        }
    }

    pub(super) fn acks(&self, producer: NodeId) -> Option<Setting> {
        Setting::of_producer(self.run, producer, "acks", |config| {
            config.acks.count().map_or(Value::Word("all"), |count| Value::Number(count as u64))
        })
    }

    /// When the records were acknowledged, and with which `acks`.
    pub(super) fn acknowledgement(&self, records: &Records, producer: NodeId) -> Option<Reason> {
        let (time, until) = records.answered()?;
        let acks = self.run.schedule().producers[records.producer].config.acks;
        // A leader that is cut off goes on acknowledging after it has left the ISR.
        let place = records.runs.iter().find_map(|run| run.place).filter(|_| acks == Acks::Leader);
        let first = place.and_then(|place| self.registration(place.partition, time));
        let isr = first.map_or(&records.held.isr, |then| &then.isr).clone();
        let because = Because::AcknowledgedBy { acks, time, until, isr };
        Some(Reason::new(because).when(time).by(self.acks(producer)))
    }

    fn loss(&self, records: &Records, producer: NodeId) -> Vec<Reason> {
        let acks = self.run.schedule().producers[records.producer].config.acks;
        let Some(place) = records.runs.iter().find_map(|run| run.place) else {
            return self.never_appended(records, producer, self.acks(producer));
        };
        let partition = place.partition;
        let mut reasons: Vec<Reason> = appended(&records.runs).into_iter().collect();
        if let Some((leader, time)) = records.appended_by()
            && let Some(election) = records.election().filter(|election| election.time < time)
        {
            let since = election.time;
            reasons.push(Reason::new(Because::Deposed { leader, since }).at(since, election.fact));
        }
        if let Some((time, until)) = records.answered() {
            reasons.extend(self.acknowledgement(records, producer));
            if acks == Acks::All {
                reasons.extend(self.why_enough(place, (time, until), &records.held));
            }
            let gone = self.last_moment(records).filter(|gone| *gone > until);
            let time = gone.unwrap_or(until);
            if let Some(last) = records.last() {
                // The fault itself can have taken some.
                let before = gone.map_or(until, |gone| Time(gone.0 - 1));
                let (replicas, missing) = self.copies(last, before);
                if !replicas.is_empty() {
                    reasons
                        .push(Reason::new(Because::HadBy { time, replicas, missing }).when(time));
                }
            }
        }
        reasons.extend(self.kept_from(records));
        reasons.extend(self.how_lost(records, partition));
        reasons
    }

    /// Until when a follower could still have copied the records: until the leader that appended
    /// them was gone, or another one was elected.
    pub(super) fn last_moment(&self, records: &Records) -> Option<Time> {
        let won = records.election()?;
        let place = records.runs.first()?.place?;
        let from = place.appended.map_or(won.time, |(first, _)| first);
        let gone = self.stopped_serving(place.leader?, won.time);
        Some(gone.map_or(won.time, |fault| fault.time.max(from)))
    }

    /// What kept those that never had the records from having them.
    pub(super) fn kept_from(&self, records: &Records) -> Vec<Reason> {
        let (Some((leader, from)), Some(until), Some(last)) =
            (records.appended_by(), self.last_moment(records), records.last())
        else {
            return Vec::new();
        };
        let (_, missing) = self.copies(last, until);
        let when = (from, Time(until.0.saturating_sub(1)));
        let all = missing.into_iter().filter_map(|replica| self.kept_back(replica, leader, when));
        all.filter(|reason| !reason.is_slight(until.since(from))).collect()
    }

    /// Why acks=all did not wait for those who lacked the records: they were not in the ISR, and
    /// the minimum asks for no more; or the leader did not count a member (before KIP-497, R1.10).
    fn why_enough(&self, place: LogPosition, (time, until): Interval, held: &Held) -> Vec<Reason> {
        let LogPosition { partition: id, leader, .. } = place;
        let mut reasons = Vec::new();
        let count = self.registration(id, until).map_or(0, |state| state.replicas.len());
        if held.isr.len() < count && !held.missing.is_empty() {
            reasons.extend(match self.minimum_raised(id, held.isr.len(), time).zip(leader) {
                Some((raised, leader)) => self.old_minimum(leader, raised, time),
                None => {
                    let enough = Because::SmallIsrIsEnough { isr: held.isr.clone() };
                    // The ISR or the minimum can change while the response is on its way.
                    let minimum = self.min_isr(id, time);
                    let is_met = minimum.is_none_or(|it| it.number() <= held.isr.len() as u64);
                    Vec::from_iter(is_met.then(|| Reason::new(enough).when(time).by(minimum)))
                }
            });
            reasons.extend(self.shrunk_since(id, &held.isr, time));
        }
        for replica in held.missing.iter().copied().filter(|missing| held.isr.contains(missing)) {
            if self.features().maximal_isr {
                reasons.extend(self.forgotten(id, replica, until));
            } else if let Some(joined) = self.last_change(id, time, |it| it.lets_join(replica))
                && let Some(leader) = joined.after.leader
            {
                let since = joined.time;
                let late = self.fault_between(leader, self.session_keeper(since), (since, until));
                let because = Because::NotCounted { replica, leader, since };
                reasons.extend(joined.reason(because).then(late));
            }
        }
        reasons
    }

    /// That a leader had not applied a higher minimum by a time, and what kept the news from it.
    fn old_minimum(&self, leader: NodeId, raised: Reason, time: Time) -> Vec<Reason> {
        let since = raised.time.unwrap_or(time);
        // A write to the metadata log can still hang after the disk has recovered.
        let hangs = |fault: &&Fault| {
            matches!(fault.kind, FaultKind::SlowDisk(node, latency) if node == leader
                && fault.time <= time
                && fault.until.is_none_or(|until| until + latency >= time))
        };
        let disk = || self.faults.all.iter().find(hangs).copied().map(Reason::from);
        let late = self.fault_between(leader, self.session_keeper(since), (since, time));
        let unaware = Reason::new(Because::OldMinimum { leader }).when(time);
        unaware.then([raised].into_iter().chain(late.or_else(disk)))
    }

    /// Late metadata had made the leader forget that it had proposed this member (R1.10), and what
    /// made them late.
    fn forgotten(&self, partition: PartitionId, replica: NodeId, until: Time) -> Vec<Reason> {
        let mut before = self.facts().iter().rev().skip_while(|(_, fact)| fact.time > until);
        let found = before.find_map(|(id, fact)| match fact.event {
            TraceEvent::Node(Event::IsrExpandForgotten {
                partition: p,
                replica: r,
                partition_epoch,
            }) if (p, r) == (partition, replica) => Some((*id, fact, partition_epoch)),
            _ => None,
        });
        let Some((id, fact, partition_epoch)) = found else { return Vec::new() };
        let (leader, since) = (fact.node, fact.time);
        let because = Because::ProposalForgotten { replica, leader, since, partition_epoch };
        let late = self.fault_between(leader, self.session_keeper(since), (since, since));
        Reason::new(because).at(since, id).then(late)
    }

    /// Who was in sync and who had the last of these records when it was acknowledged; with
    /// acks=0, which waits for nobody, when it was appended.
    pub(super) fn held_by(&self, run: &RecordRun) -> Held {
        let (Some(place), Some((_, answered))) = (run.place, run.answered) else {
            return Held::default();
        };
        let time = place.appended.map_or(answered, |(_, last)| last.max(answered));
        let isr = self.registration(place.partition, time).map(|state| state.isr.clone());
        let (had, missing) = self.copies(run, time);
        Held { isr: isr.unwrap_or_default(), had, missing }
    }

    pub(super) fn copies(&self, run: &RecordRun, time: Time) -> (Vec<NodeId>, Vec<NodeId>) {
        let Some(place) = run.place else { return Default::default() };
        let last = place.offset + run.count as Offset - 1;
        let since = place.appended.map_or(Time::ZERO, |(first, _)| first);
        let had = |replica: &NodeId| {
            let copied = self.copied(place.partition, *replica, last, time);
            copied.is_some_and(|copied| copied >= since)
        };
        let state = self.registration(place.partition, time);
        state.into_iter().flat_map(|state| &state.replicas).copied().partition(had)
    }

    /// Where they were cut away before that, who was elected without them, why, and where they were
    /// cut away then.
    fn how_lost(&self, records: &Records, partition: PartitionId) -> Vec<Reason> {
        let losses = || records.runs.iter().filter_map(|run| run.loss.as_ref());
        let cuts = || losses().flat_map(|loss| &loss.cuts).copied();
        let election = records.election();
        let early = |cut: &FactId| election.is_some_and(|election| *cut < election.fact);
        let mut reasons = Vec::new();
        // The explanation of the election covers what the new leader itself lost.
        let leader = election.map(|election| election.leader);
        let own = |cut: &FactId| self.run.fact(*cut).map(|fact| fact.node) == leader;
        for cut in cuts().filter(|cut| early(cut) && !own(cut)) {
            reasons.extend(self.cut_at(cut));
            reasons.extend(self.rule_of_cut(cut));
            reasons.extend(self.unflushed_at(partition, cut));
        }
        reasons.extend(election.into_iter().flat_map(|won| self.elected(records, partition, won)));
        for cut in cuts().filter(|cut| !early(cut)) {
            reasons.extend(self.cut_at(cut));
            if election.is_none()
                && let (Some(rule), Some(entry)) = (self.rule_of_cut(cut), self.run.fact(cut))
            {
                reasons.push(rule);
                reasons.extend(self.heard_late(partition, entry.node, entry.time));
            }
        }
        let now = self.registration(partition, self.run.now());
        let has_diverged = |replica: NodeId| {
            let is_it =
                |it: &Divergence| it.partition == partition && it.replicas.contains(&replica);
            now.is_some_and(|now| now.isr.contains(&replica))
                && self.run.divergences().iter().any(is_it)
        };
        for &replica in losses().flat_map(|loss| &loss.stranded) {
            reasons.push(Reason::new(match has_diverged(replica) {
                true => Because::DivergedCopy { replica },
                false => Because::StillAt { replica },
            }));
        }
        reasons
    }

    /// The election of a leader without the records: how it lacked them, and why nobody else led.
    fn elected(&self, records: &Records, partition: PartitionId, won: Election) -> Vec<Reason> {
        let Election { fact, time, leader, leader_epoch, .. } = won;
        let end = self.log_end(partition, leader, time);
        let without = Because::ElectedWithout { leader, time, epoch: leader_epoch, end };
        let mut reasons = vec![Reason::new(without).at(time, fact)];
        let place = records.runs.first().and_then(|run| run.place);
        let lost = place.and_then(|place| {
            self.had_once(partition, leader, time, (place.offset, place.leader_epoch))
        });
        reasons.extend(lost.into_iter().flatten());
        let Some(change) = self.change(partition, fact) else { return reasons };
        reasons.extend(self.removed_before(&change, leader));
        reasons.push(self.candidates(&change));
        reasons.extend(match change.is_unclean() {
            true => self.unclean_behind(&change),
            false => self.joined_without(&change, leader),
        });
        // Somebody who had them was alive, but not in sync.
        let out =
            |id: &NodeId| *id != leader && self.eligibility(*id, &change) == Eligibility::OutOfSync;
        if records.held.had.iter().any(out) {
            reasons.extend(self.shrunk_since(partition, &change.before.isr, time));
        }
        if records.held.had.iter().any(|node| !change.before.isr.contains(node)) {
            reasons.extend(self.without_elr(&change));
        }
        reasons.extend(self.faults_behind(&change));
        reasons
    }

    /// That an ELR would have had others to elect: below the minimum it keeps who leaves the ISR.
    fn without_elr(&self, change: &Change) -> Option<Reason> {
        let features = self.features();
        let minimum = self.min_isr(change.partition, change.time)?.number();
        let below = (change.before.isr.len() as u64) < minimum;
        let lacks_elr = features.kraft && !features.eligible_leader_replicas;
        (lacks_elr && below).then(|| Reason::new(Because::NoElr).by(Setting::elr_version(false)))
    }

    /// How a leader that lacks committed records came into the ISR, if only an older rule let it.
    fn joined_without(&self, elected: &Change, leader: NodeId) -> Vec<Reason> {
        let mut before =
            self.changes(elected.partition).rev().skip_while(|it| it.fact >= elected.fact);
        let Some(joined) = before.find(|change| change.lets_join(leader)) else {
            return Vec::new();
        };
        let mut reasons = self.wrongly_joined(&joined);
        if !reasons.is_empty() {
            let because = Because::JoinedIsr { replica: leader, time: joined.time };
            reasons.insert(0, joined.reason(because));
        }
        reasons
    }

    fn cut_at(&self, cut: FactId) -> Option<Reason> {
        let fact = self.run.fact(cut)?;
        match fact.event {
            TraceEvent::Node(Event::Truncated { to, .. }) => {
                let because = Because::CutAt { replica: fact.node, time: fact.time, to };
                Some(Reason::new(because).at(fact.time, cut))
            }
            TraceEvent::World(_) => self.lost_on_disk(fact.node, fact.time).map(Reason::from),
            // A broker notices a failed disk only when it next uses it.
            TraceEvent::Node(Event::ReplicaOffline { .. }) => {
                self.faults.disk_of(fact.node, (Time::ZERO, fact.time)).map(Reason::from)
            }
            TraceEvent::Node(_) => None,
        }
    }

    /// With acks=0 a record counts as acknowledged once it is sent (R2.6).
    fn never_appended(&self, of: &Records, producer: NodeId, acks: Option<Setting>) -> Vec<Reason> {
        debug_assert!(of.runs.iter().all(|run| run.presence == Presence::NeverAppended));
        let sent = of.runs.iter().map(|run| run.produced).reduce(both);
        let partition = of.runs.first().and_then(|run| run.partition);
        let when = sent.into_iter().chain(of.answered()).reduce(both);
        let behind = partition.zip(when).map(|(id, when)| self.undelivered(of.producer, id, when));
        let because = Because::NeverAppended { producer };
        Reason::new(because).by(acks).then(behind.into_iter().flatten())
    }

    /// What was in the way of records that were sent in an interval.
    fn undelivered(
        &self,
        producer: usize,
        partition: PartitionId,
        (from, to): Interval,
    ) -> Vec<Reason> {
        self.obstacles(Outage {
            waiter: Waiter::Producer(producer as u16),
            partition,
            when: (from, (to + Micros(1)).min(self.run.now())),
        })
    }

    fn duplication(&self, records: &Records, producer: NodeId) -> Vec<Reason> {
        let Some(first) = records.runs.first() else { return Vec::new() };
        let places = first.place.iter().chain(first.copies.iter().map(|copy| &copy.place));
        let times = places.filter_map(|place| Some((place.appended?.0, place.offset))).collect();
        let written = first.place.and_then(|place| place.appended).unwrap_or(first.produced);
        let mut reasons = vec![Reason::new(Because::AppendedTwice { times }).when(written.0)];
        let retry = first.copies.first().and_then(|copy| copy.retry);
        if let (Some(retry), Some(partition)) = (retry, first.partition)
            && let Some(Fact { time, .. }) = self.run.fact(retry)
        {
            reasons.extend(self.undelivered(records.producer, partition, (first.produced.0, time)));
        }
        let idempotent = Setting::of_producer(self.run, producer, "enable.idempotence", |config| {
            Value::Flag(config.enable_idempotence)
        });
        if let Some(setting) = idempotent.filter(|setting| setting.value == Value::Flag(false)) {
            reasons.push(Reason::new(Because::NotIdempotent { producer }).by(setting));
        }
        reasons
    }
}

/// The time from the first of both to the last.
pub(crate) fn both(a: Span, b: Span) -> Span {
    (a.0.min(b.0), a.1.max(b.1))
}

/// Who appended records, when and where; where several leaders did there is no single sentence.
pub(super) fn appended(runs: &[RecordRun]) -> Option<Reason> {
    let places = || runs.iter().filter_map(|run| Some((run.place.as_ref()?, run.count)));
    let (place, _) = places().next()?;
    let (time, until) = places().filter_map(|(place, _)| place.appended).reduce(both)?;
    let first = places().map(|(place, _)| place.offset).min()?;
    let last = places().map(|(place, count)| place.offset + count as Offset - 1).max()?;
    let same = |(other, _): (&LogPosition, u64)| {
        (other.leader, other.leader_epoch) == (place.leader, place.leader_epoch)
    };
    let leader = place.leader.filter(|_| places().all(same))?;
    let (epoch, offsets) = (place.leader_epoch, (first, last));
    let because = Because::AppendedBy { leader, epoch, offsets, time, until };
    Some(Reason::new(because).when(time))
}
