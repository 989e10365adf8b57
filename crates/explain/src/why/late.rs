//! Records that were acknowledged late, or not until the run ended, and what they waited for.

use super::gather::TOGETHER;
use super::loss::both;
use super::setting::{Setting, Value};
use super::{Because, Reason, Subject, What, Why};
use highwater_protocol::{Acks, Micros, NodeId, Offset, PartitionId, Time};
use highwater_sim::Run;
use highwater_sim::ledger::{Answer, DELAY, LateRecord, Ledger, RecordRun, Span};

/// Requests that have waited on a connection are handled within this time once it is free.
const CATCH_UP: Micros = Micros::from_millis(50);

/// Late records of one producer in one partition, acknowledged one soon after the other; or those
/// that still waited when the run ended.
#[derive(Clone, Debug)]
pub(super) struct LateRun {
    producer: usize,
    partition: PartitionId,
    /// Ascending by value.
    runs: Vec<RecordRun>,
    sent: Span,
    /// The end of the run, for those that still waited then.
    answered: Span,
    pending: bool,
    slowest: Option<LateRecord>,
}

pub(super) fn intervals(run: &Run, ledger: &Ledger) -> Vec<LateRun> {
    let now = run.now();
    let mut all: Vec<LateRun> = Vec::new();
    for (producer, entry) in ledger.producers.iter().enumerate() {
        let own = all.len();
        for records in &entry.runs {
            let pending = records.answer == Answer::Pending;
            let late = records.late.is_some();
            let answered = if pending { Some((now, now)) } else { records.answered };
            let (Some(answered), true) = (answered, pending || late) else { continue };
            let Some(partition) = records.partition else { continue };
            let is_near = |last: &&mut LateRun| {
                (last.partition, last.pending) == (partition, pending)
                    && answered.0 <= last.answered.1 + TOGETHER
            };
            match all[own..].iter_mut().rev().find(is_near) {
                Some(last) => last.add(records, answered),
                None => all.push(LateRun {
                    producer,
                    partition,
                    runs: vec![records.clone()],
                    sent: records.produced,
                    answered,
                    pending,
                    slowest: records.late,
                }),
            }
        }
    }
    all.retain(|interval| !interval.pending || now.since(interval.sent.0) > DELAY);
    all
}

impl LateRun {
    fn add(&mut self, run: &RecordRun, answered: Span) {
        self.sent = both(self.sent, run.produced);
        self.answered = both(self.answered, answered);
        self.slowest = LateRecord::slower(self.slowest, run.late);
        self.runs.push(run.clone());
    }

    pub(super) fn subject(&self, run: &Run) -> Subject {
        let producer = run.producer_node(self.producer);
        let mut values: Vec<(u64, u64)> = Vec::new();
        for run in &self.runs {
            match values.last_mut() {
                Some((first, count)) if *first + *count == run.first => *count += run.count,
                _ => values.push((run.first, run.count)),
            }
        }
        let longest = self.slowest.map_or(Micros::ZERO, |record| record.latency());
        let (time, what) = match self.pending {
            true => (self.sent.0, What::Pending { producer, values }),
            false => (self.answered.0, What::Late { producer, values, longest }),
        };
        let (until, partition) = (Some(self.answered.1), Some(self.partition));
        Subject { time, until, fact: None, partition, what }
    }

    /// Whether all of them were in the log at a time, below this high watermark.
    fn is_committed(&self, time: Time, high_watermark: Offset) -> bool {
        self.runs.iter().all(|run| {
            run.place.is_some_and(|place| {
                place.appended.is_some_and(|(_, last)| last <= time)
                    && place.offset + run.count as Offset <= high_watermark
            })
        })
    }

    fn appended(&self) -> Option<Reason> {
        if self.pending && self.runs.iter().any(|run| run.place.is_none()) {
            return None;
        }
        super::loss::appended(&self.runs)
    }
}

impl Why<'_> {
    /// What late records had to wait for: on their way into the leader's log, and from there.
    pub(super) fn delay(&self, subject: &Subject) -> Vec<Reason> {
        let (What::Late { producer, values, .. } | What::Pending { producer, values }) =
            &subject.what
        else {
            return Vec::new();
        };
        let first = values.first().map(|(first, _)| *first);
        let selected = |interval: &&LateRun| {
            self.run.producer_node(interval.producer) == *producer
                && interval.runs.first().map(|run| run.first) == first
        };
        let Some(interval) = self.reading.late.iter().find(selected) else { return Vec::new() };
        let acks = self.run.schedule().producers[interval.producer].config.acks;
        let when @ (from, _) = (interval.sent.0, interval.answered.1);
        let mut reasons = Vec::new();
        reasons.extend(interval.appended());
        match interval.pending {
            true if reasons.is_empty() => {
                let missing = interval.runs.iter().filter(|run| run.place.is_none());
                let records = missing.map(|run| run.count).sum();
                reasons.push(Reason::new(Because::NotAppendedYet { records }));
            }
            true => {}
            false => reasons.extend(self.parts(interval, acks, *producer)),
        }
        let entry = reasons.len();
        reasons.extend(self.attempts(*producer, interval.partition, when));
        reasons.extend(self.absences(interval.partition, when));
        let last = Time(when.1.0.saturating_sub(1));
        reasons.extend(self.too_few_for_acks(*producer, interval.partition, (from, last)));
        reasons.extend(self.unaware_leader(interval.partition, when));
        if self.waits_for_followers(*producer) {
            reasons.extend(self.standstills(interval.partition, when, |since, at| {
                !interval.is_committed(since, at)
            }));
        }
        if reasons.len() == entry {
            reasons.extend(self.queued(interval).unwrap_or_default());
        }
        // A fault can't be the reason why a record was late before it.
        let faults = reasons.iter().filter(|reason| matches!(reason.because, Because::Fault(_)));
        let is_later =
            faults.filter_map(|fault| fault.time).min().is_some_and(|at| at > from + DELAY);
        let is_nothing = reasons.len() == entry;
        if is_nothing || is_later {
            let first = if is_later { from + DELAY } else { interval.answered.0 };
            reasons.extend(self.slowed(*producer, interval.partition, acks, (from, first)));
        }
        if is_nothing {
            reasons.extend(self.heard_of_late(interval));
        }
        if reasons.len() == entry {
            reasons.extend(self.slowed(*producer, interval.partition, acks, when));
        }
        reasons
    }

    /// A leader that was replaced when a wait began, and that went on leading without knowing it.
    pub(super) fn unaware_leader(&self, partition: PartitionId, (from, to): Span) -> Vec<Reason> {
        let soon = (from + DELAY).min(to);
        let lost =
            self.last_change(partition, soon, |it| it.moves_leader() && it.before.leader.is_some());
        let Some(former) = lost.and_then(|lost| lost.before.leader) else { return Vec::new() };
        let role = self.last_role((partition, former), |role| role.time <= soon);
        let is_cut_off = self.cut_off(former, soon).is_some_and(|it| it.kind.node().is_none());
        match is_cut_off && role.is_none_or(|role| role.leads()) {
            true => self.deposed(partition, former, soon),
            false => Vec::new(),
        }
    }

    /// What made writes slow in an interval: on the way to the leader, from there to the ISR, or
    /// from there to ZooKeeper, since a leader appends nothing while it writes an ISR there.
    fn slowed(
        &self,
        producer: NodeId,
        partition: PartitionId,
        acks: Acks,
        when: Span,
    ) -> Vec<Reason> {
        let registration = self.registration(partition, when.1);
        let Some((leader, isr)) = registration.and_then(|it| Some((it.leader?, &it.isr))) else {
            return Vec::new();
        };
        let fault = self.fault_between(producer, leader, when);
        let to_leader = fault.or_else(|| self.slow_link(producer, leader));
        let members = isr.iter().filter(|member| acks == Acks::All && **member != leader);
        let mut reasons: Vec<Reason> =
            members.filter_map(|member| self.kept_back(*member, leader, when)).collect();
        let has_worse = reasons.iter().any(|reason| !reason.is_slight(DELAY));
        let matters = |reason: &Reason| !has_worse || !reason.is_slight(DELAY);
        reasons.retain(matters);
        if let Some(reason) = to_leader.filter(matters) {
            return vec![reason];
        }
        if reasons.is_empty() && !self.features().alter_partition {
            reasons.extend(self.fault_between(leader, self.session_keeper(when.1), when));
        }
        reasons
    }

    /// How long the slowest record took to reach the log, and to be acknowledged from there. With
    /// acks=0 a record counts as acknowledged once it is sent.
    fn parts(&self, interval: &LateRun, acks: Acks, producer: NodeId) -> Option<Reason> {
        if acks == Acks::None {
            let (time, until) = interval.answered;
            let isr = self.registration(interval.partition, until).map(|state| state.isr.clone());
            let isr = isr.unwrap_or_default();
            let entry = Because::AcknowledgedBy { acks, time, until, isr };
            let setting = Setting::of_producer(self.run, producer, "acks", |_| Value::Number(0))?;
            return Some(Reason::new(entry).by(setting));
        }
        let LateRecord { produced, appended, acknowledged } = interval.slowest?;
        let appended = appended.filter(|time| (produced..=acknowledged).contains(time))?;
        let (before, after) = (appended.since(produced), acknowledged.since(appended));
        Some(Reason::new(Because::Waited { before, after }))
    }

    /// The leader, if the slowest record waited on its connection to it, behind a write to the
    /// other partition whose high watermark was stuck: it was appended as soon as that advanced.
    fn queued_at(&self, interval: &LateRun, stall: &Subject) -> Option<NodeId> {
        let What::HighWatermarkHeld { leader, .. } = stall.what else { return None };
        let spec = &self.run.schedule().producers[interval.producer];
        let (stuck, (from, until)) = (self.partition(stall.partition?)?, stall.interval());
        let shares = spec.topic == stuck.topic.0 && spec.partition.is_none();
        if !shares || spec.config.acks != Acks::All || stuck.partition == interval.partition {
            return None;
        }
        let LateRecord { produced, appended, .. } = interval.slowest?;
        let appended = appended.filter(|time| (until..until + CATCH_UP).contains(time))?;
        let is_led = self.registration(interval.partition, produced)?.leader == Some(leader);
        (is_led && from.max(produced) + DELAY < appended).then_some(leader)
    }

    /// The write that late records waited behind, and the faults that held it up.
    fn queued(&self, interval: &LateRun) -> Option<Vec<Reason>> {
        let mut stalls = self.subjects().iter();
        let (stall, leader) = stalls.find_map(|it| Some((it, self.queued_at(interval, it)?)))?;
        let because = Because::QueuedBehind { partition: stall.partition?, leader };
        let mut reasons = self.held(stall);
        reasons.retain(|reason| matches!(reason.because, Because::Fault(_)));
        reasons.push(Reason::new(because).when(interval.sent.0.max(stall.time)));
        Some(reasons)
    }

    /// That writes to the leader's other partitions waited behind this stuck high watermark.
    pub(super) fn others_waited(&self, stall: &Subject, leader: NodeId) -> Option<Reason> {
        let mut late = self.reading.late.iter();
        let waited = late.any(|interval| self.queued_at(interval, stall).is_some());
        waited.then(|| Reason::new(Because::OthersWaited { leader }))
    }

    /// That the leader had changed, if the producer had no answer from the new one until then.
    fn heard_of_late(&self, interval: &LateRun) -> Vec<Reason> {
        let moved = self.last_change(interval.partition, interval.answered.0, |change| {
            change.after.leader.is_some() && change.moves_leader()
        });
        let Some(moved) = moved else { return Vec::new() };
        let acknowledged = &self.run.history().producers[interval.producer].acknowledged;
        let just_before = Time(interval.answered.0.0.saturating_sub(1));
        match acknowledged.at(moved.time) == acknowledged.at(just_before) {
            true => self.leader_moved(interval.partition, interval.answered.0),
            false => Vec::new(),
        }
    }

    /// The retries of a producer within an interval, and why they were needed.
    pub(super) fn attempts(
        &self,
        producer: NodeId,
        partition: PartitionId,
        (from, to): Span,
    ) -> Vec<Reason> {
        let mut reasons = Vec::new();
        for subject in self.subjects() {
            let What::Retried { producer: of, error, batches } = subject.what else { continue };
            let is_own = of == producer && subject.partition == Some(partition);
            let (begun, over) = subject.interval();
            if !is_own || begun > to || over < from {
                continue;
            }
            let again = Because::TriedAgain { producer, error, batches };
            let mut again = Reason::new(again).when(subject.time);
            again.fact = subject.fact;
            reasons.push(again);
            reasons.extend(self.failed_produce(subject));
        }
        reasons
    }
}
