//! How a run ends, whatever its clients have met so far: the faults that are still in force, the
//! copies of each partition, and the records that a group can never get.

use std::ops::Range;

use highwater_protocol::group::GroupId;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{NodeId, Offset, PartitionId, Time, order};
use highwater_sim::history::GroupPartition;
use highwater_sim::ledger::{Answer, Ledger};
use highwater_sim::schedule::LinkSpec;
use highwater_sim::{Action, PartitionHistory, Run};

use crate::faults::{FaultKind, Faults};
use crate::names::Roster;
use crate::settings::{ConfigChanges, Setting};
use crate::unfinished::not_undone;

/// Empty for a run that has not reached its end.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct LastState {
    pub faults: OpenFaults,
    /// Of the partitions that lack copies, those that fare worst.
    pub copies: Option<Copies>,
    /// The ISR, in place of `copies`, if one partition lacks only replicas that are down.
    pub isr: Option<Vec<NodeId>>,
    /// Of the group that lacks most.
    pub unread: Option<Unread>,
    /// The names for its line. `None` if all is well.
    pub roster: Option<Box<Roster>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct OpenFaults {
    pub down: Vec<NodeId>,
    pub paused: Vec<NodeId>,
    /// Brokers that are slow, or whose disks are.
    pub slow: Vec<NodeId>,
    /// Brokers with a disk that has failed, is full or is offline.
    pub bad_disks: Vec<NodeId>,
    pub cut: Vec<LinkSpec>,
    pub slow_links: Vec<LinkSpec>,
}

/// The worst first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Shortage {
    NoLeader,
    /// A reassignment has taken all replicas but one.
    OneReplica,
    OneInSync,
    /// Several replicas are in sync, but not all.
    OutOfSync,
}

/// Partitions with the same shortage, and the same numbers of replicas.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Copies {
    pub shortage: Shortage,
    pub partitions: Vec<PartitionId>,
    /// The members of the ISR that are not down.
    pub in_sync: usize,
    /// For [`Shortage::OneReplica`], how many there were at first.
    pub replicas: usize,
    /// The replicas that are not among those in sync.
    pub missing: Vec<NodeId>,
    /// `min.insync.replicas`, if fewer are in sync.
    pub minimum: Option<u64>,
    /// The committed records that only the leader has.
    pub single_records: u64,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Unread {
    pub group: GroupId,
    pub records: u64,
    /// Whether retention has deleted them. If not, the group began to read behind them.
    pub is_deleted: bool,
}

impl LastState {
    pub(super) fn of(run: &Run, ledger: &Ledger) -> LastState {
        if run.now() < run.schedule().end {
            return LastState::default();
        }
        let repairs = run.repairs();
        let mut state = LastState {
            faults: OpenFaults::of(run, &repairs),
            copies: Copies::worst(run, ledger, &repairs),
            isr: None,
            unread: Unread::worst(run, ledger),
            roster: None,
        };
        if state != LastState::default() {
            state.roster = Some(Box::new(Roster::new(run)));
        }
        state
    }

    /// Beside a harm, it goes without saying that a broker which is down is not in sync.
    pub(super) fn without_the_obvious(mut self, run: &Run) -> LastState {
        let is_obvious = |copies: &mut Copies| {
            !copies.is_grave() && copies.missing.iter().all(|it| self.faults.down.contains(it))
        };
        let history = run.history();
        let mut partitions =
            history.partitions.iter().filter(|it| !history.is_internal(it.partition));
        let only = partitions.next().filter(|_| partitions.next().is_none());
        let isr = only.and_then(|it| Some(&it.changes.last()?.2.registration.isr));
        let isr = isr.filter(|isr| isr.iter().all(|node| !self.faults.down.contains(node)));
        self.isr = self.copies.take_if(is_obvious).and(isr).map(|isr| order::distinct(isr.clone()));
        self
    }

    pub(crate) fn is_well(&self) -> bool {
        self.roster.is_none()
    }

    /// Whether one more failure can take records, or records are gone that somebody wanted.
    pub(crate) fn is_grave(&self) -> bool {
        self.copies.as_ref().is_some_and(Copies::is_grave)
            || self.unread.is_some_and(|it| it.is_deleted)
    }
}

impl OpenFaults {
    /// `repairs` has the servers' own state. Only the script knows that of clients and links.
    fn of(run: &Run, repairs: &[Action]) -> OpenFaults {
        let faults = Faults::of(run);
        let is_client = |node| run.producer_index(node).or(run.consumer_index(node)).is_some();
        let is_retired = |node: NodeId| {
            let last_fault = faults.last_at(node, run.now()).map(|fault| fault.kind);
            let mut partitions = run.history().partitions.iter();
            last_fault == Some(FaultKind::Stopped(node))
                && run.schedule().broker(node).is_some()
                && !partitions.any(|partition| replicas_of(partition).contains(&node))
        };
        let mut open = OpenFaults::default();
        let new_disks = not_undone(run, |undo| matches!(undo, Action::ReplaceLogDir { .. }));
        for repair in repairs.iter().chain(&new_disks) {
            match *repair {
                Action::Start(node) if !is_retired(node) => open.down.push(node),
                Action::Resume(node) => open.paused.push(node),
                Action::FreeDisk { node, .. }
                | Action::Restart { node, .. }
                | Action::ReplaceLogDir { node, .. } => open.bad_disks.push(node),
                _ => {}
            }
        }
        let has_bad_link = repairs.contains(&Action::HealAll);
        for fault in faults.all.iter().filter(|fault| fault.until.is_none()) {
            match fault.kind {
                FaultKind::Crashed(node) if is_client(node) => open.down.push(node),
                FaultKind::Paused(node) if is_client(node) => open.paused.push(node),
                FaultKind::SlowDisk(node, _)
                | FaultKind::SlowBroker(node, _)
                | FaultKind::SlowConsumer(node, _) => {
                    open.slow.push(node);
                }
                FaultKind::Cut(link) if has_bad_link => open.cut.push(link),
                FaultKind::Slowed(link, _) if has_bad_link => open.slow_links.push(link),
                _ => {}
            }
        }
        for nodes in [&mut open.down, &mut open.paused, &mut open.slow, &mut open.bad_disks] {
            *nodes = order::distinct(nodes.drain(..));
        }
        let has_stopped = |node: NodeId| {
            let last = faults.last_at(node, run.now());
            last.is_some_and(|it| it.kind == FaultKind::Stopped(node) && it.until.is_none())
        };
        open.slow.retain(|node| !open.down.contains(node) && !has_stopped(*node));
        open
    }
}

fn replicas_of(partition: &PartitionHistory) -> &[NodeId] {
    partition.changes.last().map_or(&[], |(.., change)| &change.registration.replicas)
}

/// An offset at which a broker has a record that the leader hasn't.
type Stray = (PartitionId, NodeId, Offset);

fn strays(ledger: &Ledger) -> Vec<Stray> {
    let all = ledger.producers.iter().flat_map(|producer| &producer.runs);
    let lost = all.filter_map(|records| Some((records.place?, &records.loss.as_ref()?.stranded)));
    lost.flat_map(|(at, nodes)| nodes.iter().map(move |it| (at.partition, *it, at.offset)))
        .collect()
}

impl Copies {
    fn is_grave(&self) -> bool {
        self.shortage != Shortage::OutOfSync || self.minimum.is_some()
    }

    fn worst(run: &Run, ledger: &Ledger, repairs: &[Action]) -> Option<Copies> {
        let history = run.history();
        let (changes, strays) = (ConfigChanges::of(run), strays(ledger));
        let partitions = history.partitions.iter().filter(|it| !history.is_internal(it.partition));
        let all: Vec<Copies> =
            partitions.filter_map(|it| Copies::of(run, it, repairs, &changes, &strays)).collect();
        let key = |it: &Copies| (it.shortage, it.minimum.is_none(), it.in_sync, it.replicas);
        let worst = all.iter().map(key).min()?;
        all.into_iter().filter(|copies| key(copies) == worst).reduce(|mut sum, next| {
            sum.partitions.extend(next.partitions);
            sum.missing = order::distinct(sum.missing.into_iter().chain(next.missing));
            sum.single_records += next.single_records;
            sum
        })
    }

    /// `None` if the partition has all its copies, or was deleted.
    fn of(
        run: &Run,
        partition: &PartitionHistory,
        repairs: &[Action],
        changes: &ConfigChanges,
        strays: &[Stray],
    ) -> Option<Copies> {
        let state = &partition.changes.last()?.2.registration;
        let at_first = partition.changes.first()?.2.registration.replicas.len();
        let is_in_sync =
            |node: &NodeId| state.isr.contains(node) && !repairs.contains(&Action::Start(*node));
        // A replica that a reassignment is still adding is not missing.
        let replicas = state.replicas.iter().copied();
        let replicas = replicas.filter(|it| !state.adding_replicas.contains(it) || is_in_sync(it));
        let (in_sync, missing): (Vec<NodeId>, Vec<NodeId>) = replicas.partition(is_in_sync);
        let leader = state.leader.filter(is_in_sync);
        let shortage = match (in_sync.len(), missing.len()) {
            (0, 0) => return None,
            _ if leader.is_none() => Shortage::NoLeader,
            (1, 0) if at_first > 1 => Shortage::OneReplica,
            (_, 0) => return None,
            (1, _) => Shortage::OneInSync,
            _ => Shortage::OutOfSync,
        };
        let key = ConfigKey::MinInsyncReplicas;
        let minimum = Setting::of_topic(run, changes, partition.partition, key, run.now());
        let copied = missing.iter().filter_map(|node| {
            let own = strays.iter().filter(|it| (it.0, it.1) == (partition.partition, *node));
            let end = partition.replica(*node)?.log_end_offset.last()?;
            Some(own.map(|it| it.2).fold(end, Offset::min))
        });
        let single = partition.high_watermark.last().unwrap_or(0) - copied.fold(0, Offset::max);
        let replicas = match shortage {
            Shortage::NoLeader => 0,
            Shortage::OneReplica => at_first,
            Shortage::OneInSync | Shortage::OutOfSync => in_sync.len() + missing.len(),
        };
        let in_sync = if leader.is_some() { in_sync.len() } else { 0 };
        Some(Copies {
            shortage,
            partitions: vec![partition.partition],
            in_sync,
            replicas,
            missing,
            minimum: minimum.map(|it| it.number()).filter(|it| in_sync > 0 && *it > in_sync as u64),
            single_records: u64::try_from(single).unwrap_or(0),
        })
    }
}

impl Unread {
    fn worst(run: &Run, ledger: &Ledger) -> Option<Unread> {
        let groups = (0..).map(GroupId).zip(&run.history().groups);
        let each = groups.flat_map(|(group, history)| {
            let start = run.schedule().members(group).map(|(_, member)| member.start).min();
            // A group that starts with the run misses only what is written while it first joins.
            let is_late = start > Some(Time::ZERO);
            let count = |is_deleted: bool| {
                let gaps = history.partitions.iter().flat_map(|partition| {
                    let offsets = out_of_reach(run, partition, is_deleted).into_iter();
                    offsets.filter(|it| !it.is_empty()).map(|it| (partition.partition, it))
                });
                Unread {
                    group,
                    records: acknowledged_in(ledger, &Vec::from_iter(gaps)),
                    is_deleted,
                }
            };
            is_late.then(|| count(false)).into_iter().chain([count(true)])
        });
        each.filter(|it| it.records > 0).max_by_key(|it| (it.is_deleted, it.records))
    }
}

/// The offsets that a group has never reached and retention has deleted, or else those that were
/// in the log when the group began to read behind them. What it skipped on its way is a harm.
fn out_of_reach(run: &Run, group: &GroupPartition, is_deleted: bool) -> [Range<Offset>; 2] {
    let starts = run.history().log_start(group.partition);
    let log_start = |time: Time| starts.and_then(|starts| starts.at(time)).unwrap_or(0);
    let Some((began, first)) = group.position.first_point() else { return [0..0, 0..0] };
    let lowest = match first {
        0 => 0,
        _ => group.position.iter().map(|(_, offset)| offset).fold(first, Offset::min),
    };
    let deleted_before = log_start(began).min(lowest);
    match is_deleted {
        true => [0..deleted_before, group.position.highest()..log_start(run.now())],
        false => [deleted_before..lowest, 0..0],
    }
}

/// How many acknowledged records lie at some offsets. `gaps` is ascending by partition.
fn acknowledged_in(ledger: &Ledger, gaps: &[(PartitionId, Range<Offset>)]) -> u64 {
    let producers = ledger.producers.iter().filter(|_| !gaps.is_empty());
    let acknowledged = producers.flat_map(|producer| &producer.runs).filter(|records| {
        records.answer == Answer::Acknowledged && !records.is_lost() && !records.is_aborted()
    });
    let mut sum = 0;
    for (place, count) in acknowledged.filter_map(|it| Some((it.place?, it.count))) {
        let later = &gaps[gaps.partition_point(|(id, _)| *id < place.partition)..];
        for (_, gap) in later.iter().take_while(|(id, _)| *id == place.partition) {
            let end = gap.end.min(place.offset + count as Offset);
            sum += u64::try_from(end - gap.start.max(place.offset)).unwrap_or(0);
        }
    }
    sum
}
