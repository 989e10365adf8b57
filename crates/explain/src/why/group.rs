//! What can be explained about consumer groups. `records` has the reasons for skips and repeats,
//! and builds on what `members` finds.
//!
//! Each list of reasons begins with those that the reason in short is made of.

mod members;
mod reason;
mod records;

use super::{Detail, Harmed};
use highwater_protocol::Offset;
use highwater_sim::ledger::{Offsets, harms::Kind};
pub use reason::InGroup;

use super::{Because, InTransaction, Reason, Subject, What, Why};
use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_sim::history::{GroupHistory, GroupPartition, Interval};
use highwater_sim::ledger::harms::{GroupHealth, owner_at};
use highwater_sim::ledger::{DELAY, GroupLedger, total};
use highwater_sim::waits::{Outage, Waiter};

impl From<InGroup> for Reason {
    fn from(reason: InGroup) -> Reason {
        Reason::new(Because::Group(reason))
    }
}

/// Only the faults: other reasons would seem to be about the subject's partition.
fn only_faults(reasons: Vec<Reason>) -> impl Iterator<Item = Reason> {
    reasons.into_iter().filter(|reason| matches!(reason.because, Because::Fault(_)))
}

/// One group in one partition.
#[derive(Clone, Copy)]
struct Scope<'a> {
    why: &'a Why<'a>,
    group: GroupId,
    ledger: &'a GroupLedger,
    health: &'a GroupHealth,
    history: &'a GroupHistory,
    read: &'a GroupPartition,
}

impl Why<'_> {
    fn scope(&self, group: GroupId, partition: PartitionId) -> Option<Scope<'_>> {
        let history = self.run.history().groups.get(usize::from(group.0))?;
        let ledger = &self.ledger.groups[usize::from(group.0)];
        let health = &self.assessment.harms.groups[usize::from(group.0)];
        Some(Scope {
            why: self,
            group,
            ledger,
            health,
            history,
            read: history.partition(partition)?,
        })
    }

    /// The group of a consumer, if it has one.
    pub(crate) fn group_of(&self, consumer: NodeId) -> Option<GroupId> {
        self.run.schedule().consumers[self.run.consumer_index(consumer)?].group()
    }

    pub(super) fn troubles_of_groups(&self) -> Vec<Subject> {
        let mut subjects = Vec::new();
        for ((group, _), history) in self.run.schedule().groups().zip(&self.run.history().groups) {
            let scopes = history.partitions.iter().filter_map(|it| self.scope(group, it.partition));
            match self.assessment.harms.groups[usize::from(group.0)].never_read {
                Some(time) => {
                    let until = Some(self.run.now());
                    let harmed = Harmed::new(Kind::NeverRead, self.run.now().since(time).0);
                    let what = What::Harm(Harmed { group: Some(group), ..harmed });
                    subjects.push(Subject { time, until, fact: None, partition: None, what });
                }
                None => subjects.extend(scopes.flat_map(|it| [it.records(), it.waits()].concat())),
            }
        }
        subjects
    }

    pub(super) fn group_reasons(&self, subject: &Subject, harmed: Harmed) -> Vec<Reason> {
        let scope = subject.what.group().and_then(|group| {
            let first = || self.run.history().groups[usize::from(group.0)].partitions.first();
            self.scope(group, subject.partition.or_else(|| Some(first()?.partition))?)
        });
        let Some(scope) = scope else { return Vec::new() };
        let time = subject.time;
        let mut reasons = match (harmed.kind, harmed.detail) {
            (Kind::Skipped, Detail::Offsets(first, end)) => scope.skip(time, (first, end)),
            (Kind::Repeated, Detail::Offsets(first, end)) => scope.repeat(time, (first, end)),
            (Kind::ProcessedAndGone, Detail::Offsets(first, _)) => scope.gone(first),
            (Kind::OffsetBeyondEnd, Detail::Fall { low: Some(end), .. }) => scope.gone(end),
            (Kind::OffsetWentBack, _) => scope.commits_lost((time, time)),
            _ => {
                // The records may have been waiting for so long already.
                let waited = scope.ledger.waits.delays.of_slow_periods.longest;
                scope.slow_member((Time(time.0.saturating_sub(waited.0)), subject.interval().1))
            }
        };
        let (_, end) = subject.interval();
        reasons
            .retain(|reason| !matches!(reason.because, Because::Fault(fault) if fault.time > end));
        reasons
    }

    /// Why a member that still had records to process had lost their partition, if one had.
    pub(super) fn former_owner(&self, group: GroupId, subject: &Subject) -> Vec<Reason> {
        let Some(scope) = subject.partition.and_then(|id| self.scope(group, id)) else {
            return Vec::new();
        };
        let members = self.run.schedule().members(group).map(|(member, _)| scope.node(member));
        let others = members.filter(|member| scope.owner(subject.time) != Some(*member));
        let mut each = others.map(|member| scope.removal(member, (Time::ZERO, subject.time)));
        each.find(|reasons| !reasons.is_empty()).unwrap_or_default()
    }

    /// Why a member found no committed offset, and failed.
    pub(super) fn no_committed_offset(&self, member: NodeId, subject: &Subject) -> Vec<Reason> {
        let scope = self.group_of(member).zip(subject.partition);
        let scope = scope.and_then(|(group, partition)| self.scope(group, partition));
        scope.map(|scope| scope.without_commit(member, None, subject.time)).unwrap_or_default()
    }
}

impl Scope<'_> {
    fn subject(&self, time: Time, harmed: Harmed) -> Subject {
        let what = What::Harm(Harmed { group: Some(self.group), ..harmed });
        Subject { time, until: None, fact: None, partition: Some(self.read.partition), what }
    }

    fn node(&self, consumer: u16) -> NodeId {
        self.why.run.consumer_node(consumer.into())
    }

    /// What happened to records and to the committed offset.
    fn records(&self) -> Vec<Subject> {
        let Scope { ledger, health, .. } = *self;
        let id = self.read.partition;
        let now = self.why.run.now();
        let of_records = |kind, records: &Offsets, consumer| {
            let (first, end) = records.bounds();
            let detail = Detail::Offsets(first, end);
            Harmed {
                client: Some(self.node(consumer)),
                detail,
                ..Harmed::new(kind, records.count())
            }
        };
        let of_fall = |kind, high: Offset, low: Option<Offset>| {
            let distance = high.abs_diff(low.unwrap_or(0));
            Harmed { detail: Detail::Fall { high, low }, ..Harmed::new(kind, distance) }
        };
        let mut all = Vec::new();
        for skip in ledger.skipped.iter().filter(|skip| skip.offsets.partition == id) {
            all.push(
                self.subject(
                    skip.time,
                    of_records(Kind::Skipped, &skip.offsets, skip.start.consumer),
                ),
            );
        }
        for repeat in
            ledger.harmful_repeats().iter().filter(|repeat| repeat.offsets.partition == id)
        {
            let harmed = of_records(Kind::Repeated, &repeat.offsets, repeat.start.consumer);
            all.push(self.subject(repeat.times.0, harmed));
        }
        let gone = ledger.gone.iter().filter(|records| records.partition == id);
        for &(first, end) in gone.flat_map(|records| &records.ranges) {
            let harmed = Harmed::new(Kind::ProcessedAndGone, end.abs_diff(first));
            let time = self.elected_below(first, now).map_or(now, |change| change.time);
            all.push(self.subject(time, Harmed { detail: Detail::Offsets(first, end), ..harmed }));
        }
        for rewind in health.rewinds.iter().filter(|rewind| rewind.partition == id) {
            let harmed = of_fall(Kind::OffsetWentBack, rewind.from, rewind.to);
            all.push(Subject { fact: Some(rewind.fact), ..self.subject(rewind.time, harmed) });
        }
        for &(_, committed, end) in health.beyond.iter().filter(|(partition, ..)| *partition == id)
        {
            all.push(self.subject(now, of_fall(Kind::OffsetBeyondEnd, committed, Some(end))));
        }
        all
    }

    /// When it didn't get on. Outages with hardly a record between them are one subject.
    fn waits(&self) -> Vec<Subject> {
        let follows = |one: &Interval, next: &Interval| next.0.since(one.1) <= DELAY;
        let subject = |series: &[Interval]| {
            let (from, _) = series[0];
            let harmed = Harmed {
                client: self.last_owner(from).map(|(_, member)| member),
                detail: Detail::Outages(series.len() as u64),
                ..Harmed::new(Kind::Idle, total(series).0)
            };
            Subject { until: series.last().map(|(_, to)| *to), ..self.subject(from, harmed) }
        };
        self.outages().chunk_by(follows).map(subject).collect()
    }

    fn outages(&self) -> &[Interval] {
        self.ledger.outages.of_partition(self.read.partition)
    }

    fn owner(&self, time: Time) -> Option<NodeId> {
        owner_at(self.read, time).map(|consumer| self.node(consumer))
    }

    /// Each member that was given the partition up to a time, and when; the last one first.
    fn owners(&self, until: Time) -> impl Iterator<Item = (Time, NodeId)> {
        let given = self.read.owners.iter().rev().filter(move |(time, _)| *time <= until);
        given.filter_map(|(time, owner)| Some((*time, self.node((*owner)?))))
    }

    fn last_owner(&self, until: Time) -> Option<(Time, NodeId)> {
        self.owners(until).next()
    }

    fn waited(&self, waiter: fn(GroupId) -> Waiter, when: Interval) -> Vec<Reason> {
        self.why.obstacles(Outage {
            waiter: waiter(self.group),
            partition: self.read.partition,
            when,
        })
    }

    /// Why the partition's slowest member of a time took long for its records, if it did.
    fn slow_member(&self, when: Interval) -> Vec<Reason> {
        let later = self.owners(when.1).take_while(|(since, _)| *since > when.0);
        let paces = self.last_owner(when.0).into_iter().chain(later).map(|(_, member)| {
            let fault = self.why.faults.slowing(member, when);
            let slowed = fault.and_then(|fault| fault.kind.latency());
            (slowed.unwrap_or(self.config(member).process_time), member, fault)
        });
        let Some((each, member, fault)) = paces.max_by_key(|it| it.0) else { return Vec::new() };
        let config = self.config(member);
        if each > Micros::ZERO {
            let slow = InGroup::SlowProcessing { member, each }.into();
            return [slow].into_iter().chain(fault.map(Reason::from)).collect();
        }
        let per_poll = InTransaction::TransactionPerPoll { records: config.max_poll_records };
        Vec::from_iter((config.commit == CommitMode::Transaction).then(|| per_poll.into()))
    }
}
