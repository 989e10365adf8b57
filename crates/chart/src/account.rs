//! What pictures show of a run's ledger, sorted by partition once, so that drawing is quick.

pub(crate) mod groups;
pub(crate) mod health;
mod leaders;
mod outages;
mod point;

use crate::harm::Point;
use crate::observed::Observed;
use groups::GroupAccount;
use health::Groups;
use highwater_explain::Analysis;
use highwater_explain::diagnosis::{Diagnosis, OutagePhase};
use highwater_protocol::{NodeId, Offset, PartitionId, Time, order};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{DELAY, Interval, RecordRun, TransactionFate};
use highwater_sim::{History, Run};
pub(crate) use outages::{Outage, Outages, bands};

/// The lost records, the records at risk, the outages and the health of a run's partitions, as its
/// ledger has them.
///
/// The default has nothing to mark: it suits a run that has no ledger yet.
#[derive(Clone, Debug, Default)]
pub(crate) struct Account {
    /// By id.
    pub(crate) partitions: Vec<PartitionAccount>,
    pub(crate) groups: Groups,
    pub(crate) point: Option<Point>,
    /// This and the next are empty without a diagnosis.
    phases: Vec<OutagePhase>,
    /// By their place in the schedule; ascending.
    harmful_actions: Vec<u32>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct PartitionAccount {
    /// Ascending by `until`, as are those at risk.
    pub lost: Vec<Records>,
    pub at_risk: Vec<Records>,
    /// Records whose producers gave up, from the first such answer to the last.
    pub failed: Vec<Records>,
    /// The copies beyond the first.
    pub duplicated: Vec<Records>,
    /// Records that a consumer without a group went past.
    pub missed: Vec<Records>,
    /// Those with the verdict's harm.
    pub point: Vec<Records>,
    /// Records that are in the log after later ones.
    pub reordered: Vec<Records>,
    /// Records in the log, by what became of their transaction.
    pub aborted: Vec<Records>,
    pub hanging: Vec<Records>,
    pub exposed: Vec<Records>,
    pub no_writes: Outages,
    pub no_reads: Outages,
    /// When writes were slow, each time with the producer.
    pub slow: Vec<(Interval, usize)>,
    /// It had fewer in sync than the minimum, and a producer with acks=all writes to its topic.
    pub refusing: Vec<Interval>,
    /// The consumer groups that read it, the one that fared worst first.
    pub groups: Vec<GroupAccount>,
    /// There was no leader, or its process didn't serve.
    pub no_leader: Vec<Interval>,
    /// Nothing could be committed. It includes `no_leader`.
    pub stuck: Vec<Interval>,
    /// When a broker still took itself for the leader.
    pub deposed: Vec<(NodeId, Interval)>,
    /// Whether a producer sent records to it.
    pub is_written: bool,
}

/// Records that went into a log one after the other, and share a fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Records {
    pub count: u64,
    /// From the first to behind the last; `None` if they never reached a log.
    pub offsets: Option<(Offset, Offset)>,
    /// The broker that wrote the first of them.
    pub leader: Option<NodeId>,
    /// When the first and the last were written; or skipped, or processed again.
    pub written: Interval,
    /// When they were lost or truncated; the run's end if they are at risk.
    pub until: Time,
}

impl Account {
    /// Adds the phases of the outages, and which faults did the harm.
    pub(crate) fn with_diagnosis(self, diagnosis: &Diagnosis) -> Account {
        Account {
            phases: diagnosis.phases.clone(),
            harmful_actions: diagnosis.harmful_actions(),
            ..self
        }
    }

    pub(crate) fn phases(&self) -> &[OutagePhase] {
        &self.phases
    }

    pub(crate) fn is_harmful(&self, action: u32) -> bool {
        self.harmful_actions.binary_search(&action).is_ok()
    }

    pub(crate) fn new(analysis: &Analysis) -> Account {
        let Analysis { run, ledger, assessment, .. } = analysis;
        let harms = assessment.harms();
        let (history, schedule) = (run.history(), run.schedule());
        let mut partitions = vec![PartitionAccount::default(); history.partitions.len()];
        let mut writers = vec![Vec::new(); partitions.len()];
        for (index, runs) in ledger.writers().enumerate() {
            // Records that were sent to no known partition count for their topic's first.
            let topic = schedule.producers.get(index).map(|spec| spec.topic);
            let first = history.partitions.iter().find(|p| Some(p.topic.0) == topic);
            for records in runs {
                let id = records.place.map(|place| place.partition).or(records.partition);
                let Some(id) = id.or(first.map(|p| p.partition)) else { continue };
                let id = usize::from(id.0);
                if topic.is_some() && writers[id].last() != Some(&index) {
                    writers[id].push(index);
                }
                partitions[id].enter(records, history.now);
            }
        }
        let mut readers = vec![Vec::new(); partitions.len()];
        let consumers = history.consumers.iter().zip(&schedule.consumers).enumerate();
        for (index, (consumer, _)) in consumers.filter(|(_, (_, spec))| spec.group().is_none()) {
            consumer.positions.iter().for_each(|(id, _)| readers[usize::from(id.0)].push(index));
            for (id, count) in &ledger.consumers[index].missed {
                partitions[usize::from(id.0)].missed.extend(missed(run, index, *id, *count));
            }
        }
        for of in &ledger.partitions {
            let own = &mut partitions[usize::from(of.partition.0)];
            (own.no_leader, own.stuck) = (of.no_working_leader.clone(), of.stuck.clone());
        }
        for part in harms.get(Kind::Slow).iter().flat_map(|harm| &harm.parts) {
            let own = part.partition.map(|id| &mut partitions[usize::from(id.0)]);
            own.into_iter().for_each(|own| own.slow.push((part.when, part.of.into())));
        }
        leaders::enter(run, &mut partitions);
        groups::enter(history, ledger, &mut partitions);
        let of_reader = |index: usize| match index.checked_sub(ledger.consumers.len()) {
            Some(group) => &ledger.groups[group].outages,
            None => &ledger.consumers[index].outages,
        };
        for (index, own) in partitions.iter_mut().enumerate() {
            let id = PartitionId(index as u16);
            [
                &mut own.lost,
                &mut own.at_risk,
                &mut own.failed,
                &mut own.duplicated,
                &mut own.missed,
            ]
            .into_iter()
            .chain([&mut own.reordered, &mut own.aborted, &mut own.hanging, &mut own.exposed])
            .for_each(join);
            own.is_written = !writers[index].is_empty();
            own.refusing = outages::below_minimum(run, &history.partitions[index]);
            own.no_writes = Outages::new(id, &writers[index], &|i| &ledger.producers[i].outages);
            readers[index].extend(own.groups.iter().map(|it| ledger.consumers.len() + it.group));
            own.no_reads = Outages::new(id, &readers[index], &of_reader);
        }
        let point = Point::of(run, ledger, harms);
        point.iter().for_each(|point| point::enter(point, run, ledger, &mut partitions));
        Account {
            groups: Groups::new(run, ledger, &partitions, harms, point.as_ref()),
            partitions,
            point,
            ..Account::default()
        }
    }

    /// That of a real cluster, of whose records nothing is known.
    pub(crate) fn observed(history: &History, observed: &Observed, window: Interval) -> Account {
        let partitions = vec![PartitionAccount::default(); history.partitions.len()];
        Account {
            groups: Groups::observed(history, observed, window),
            partitions,
            ..Account::default()
        }
    }

    pub(crate) fn partition(&self, id: PartitionId) -> Option<&PartitionAccount> {
        self.partitions.get(usize::from(id.0))
    }
}

impl PartitionAccount {
    pub(crate) fn by_kind(&self) -> [(Kind, &[Records]); 9] {
        [
            (Kind::Lost, &self.lost),
            (Kind::Exposed, &self.exposed),
            (Kind::AtRisk, &self.at_risk),
            (Kind::Hanging, &self.hanging),
            (Kind::Duplicated, &self.duplicated),
            (Kind::Reordered, &self.reordered),
            (Kind::Missed, &self.missed),
            (Kind::Failed, &self.failed),
            (Kind::Aborted, &self.aborted),
        ]
    }

    fn enter(&mut self, records: &RecordRun, now: Time) {
        for place in records.copies.iter().map(|copy| copy.place) {
            let (count, written) = (records.count, place.appended.unwrap_or(records.produced));
            let offsets = Some((place.offset, place.offset + count as Offset));
            self.duplicated.push(Records { written, ..Records::at(written.1, count, offsets) });
        }
        let in_transaction = match records.transaction.filter(|_| records.presence.is_kept()) {
            Some(TransactionFate::Hanging) => Some(&mut self.hanging),
            Some(TransactionFate::Exposed) => Some(&mut self.exposed),
            Some(fate) if fate.is_aborted() => Some(&mut self.aborted),
            _ => None,
        };
        if let Some(all) = in_transaction {
            let has_marker = records.transaction != Some(TransactionFate::Hanging);
            all.push(Records::of(records, records.stable.filter(|_| has_marker).or(Some(now))));
        } else if records.is_lost() {
            self.lost.push(Records::of(records, records.lost_at()));
        } else if records.risk.is_some() {
            self.at_risk.push(Records::of(records, Some(now)));
        } else if records.answer.is_failure() {
            self.failed.push(Records::failed(records));
        } else if records.out_of_order {
            self.reordered.push(Records::of(records, None));
        }
    }
}

impl Records {
    /// Records to which something happened at one instant.
    pub(crate) fn at(time: Time, count: u64, offsets: Option<(Offset, Offset)>) -> Records {
        Records { count, offsets, leader: None, written: (time, time), until: time }
    }

    fn of(run: &RecordRun, until: Option<Time>) -> Records {
        let appended = run.place.and_then(|place| place.appended);
        let written = appended.or(run.answered).unwrap_or(run.produced);
        let offsets = run.place.map(|place| (place.offset, place.offset + run.count as Offset));
        let until = until.unwrap_or(written.1).max(written.1);
        let leader = run.place.and_then(|place| place.leader);
        Records { count: run.count, offsets, leader, written, until }
    }

    fn failed(run: &RecordRun) -> Records {
        let written = run.answered.unwrap_or(run.produced);
        Records { count: run.count, offsets: None, leader: None, written, until: written.1 }
    }

    pub(crate) fn add(&mut self, other: &Records) {
        self.count += other.count;
        self.offsets = match (self.offsets, other.offsets) {
            (Some(own), Some(other)) => Some((own.0.min(other.0), own.1.max(other.1))),
            (own, other) => own.or(other),
        };
        self.written = (self.written.0.min(other.written.0), self.written.1.max(other.written.1));
        self.until = self.until.max(other.until);
    }
}

/// Where a consumer went past `count` records. Markers of transactions have offsets there too.
fn missed(run: &Run, consumer: usize, id: PartitionId, mut count: u64) -> Vec<Records> {
    let each = run.missed_offsets(consumer, id).into_iter().map(|(time, from, to)| {
        let records = to.abs_diff(from).min(count);
        count -= records;
        Records::at(time, records, Some((from, to)))
    });
    each.filter(|records| records.count > 0).collect()
}

/// Puts together what one failure took: the ledger may list it batch by batch.
fn join(all: &mut Vec<Records>) {
    order::sort_by_key(all, |records| records.until);
    all.dedup_by(|next, kept| {
        let is_same = next.until.since(kept.until) <= DELAY;
        if is_same {
            kept.add(next);
        }
        is_same
    });
}
