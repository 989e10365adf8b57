//! Why a run did no harm: what absorbed each of its faults.

use std::mem::discriminant;

use highwater_protocol::transaction::Ending;
use highwater_protocol::{Micros, NodeId, Time, order};
use highwater_sim::PartitionHistory;
use highwater_sim::ledger::{DELAY, Interval};
use highwater_sim::schedule::Endpoint;

use super::blame::SEQUEL;
use crate::why::{Change, Fault, FaultKind, What, Why};

/// Faults of one kind that were absorbed in the same way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Absorption {
    pub faults: Vec<Fault>,
    pub by: Absorber,
    /// The fewest replicas that were in sync meanwhile, in the partitions that it touched.
    pub in_sync: usize,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Absorber {
    /// The broker had no replica of the script's topics.
    NoReplica,
    /// The broker led nothing.
    Follower,
    /// A broker that stopped gave its partitions to others first.
    Handover,
    /// The same, but only after this long.
    LateHandover(Micros),
    /// Another replica became leader.
    Replaced,
    /// These followers left the ISR.
    Dropped(Vec<NodeId>),
    /// The broker fetched its lost records again.
    Copied,
    /// Writes went on although no controller could act.
    NoControllerNeeded,
    /// The other controllers had a majority.
    Majority,
    /// It was over before a session expired.
    TooShort,
    /// No leader and no ISR changed.
    NoChange,
    /// It hit a client, and nobody waited for that.
    NobodyWaited,
    /// A transactional producer failed between two transactions.
    NoOpenTransaction,
    /// A client was stopped on purpose.
    Planned,
    /// A slow consumer read on. Records may have waited for it.
    ReadOn,
}

impl<'a> Why<'a> {
    pub(crate) fn user_partitions(&self) -> impl Iterator<Item = &'a PartitionHistory> + Clone {
        let history = self.run().history();
        history.partitions.iter().filter(|partition| !history.is_internal(partition.partition))
    }

    /// In the order of their first faults.
    pub(super) fn absorptions(&self) -> Vec<Absorption> {
        let mut all: Vec<Absorption> = Vec::new();
        for next in self.faults().in_order().into_iter().map(|fault| self.absorption(fault)) {
            let is_alike = |known: &&mut Absorption| {
                let is_same_fault =
                    discriminant(&known.faults[0].kind) == discriminant(&next.faults[0].kind);
                discriminant(&known.by) == discriminant(&next.by)
                    && (is_same_fault
                        || matches!(next.by, Absorber::Follower | Absorber::NoReplica))
            };
            let Some(known) = all.iter_mut().find(is_alike) else {
                all.push(next);
                continue;
            };
            known.faults.extend(next.faults);
            known.in_sync = known.in_sync.min(next.in_sync);
            match (&mut known.by, next.by) {
                (Absorber::LateHandover(most), Absorber::LateHandover(length)) => {
                    *most = length.max(*most);
                }
                (Absorber::Dropped(nodes), Absorber::Dropped(more)) => {
                    *nodes = order::distinct(nodes.iter().copied().chain(more));
                }
                _ => {}
            }
        }
        all
    }

    fn absorption(&self, fault: Fault) -> Absorption {
        let run = self.run();
        let node = fault.kind.node();
        let broker = node.filter(|node| run.schedule().broker(*node).is_some());
        // A disk's loss has no length, but its effect shows within a moment.
        let end = fault.until.map_or(run.now(), |until| until.max(fault.time + DELAY));
        let when = (fault.time, end);
        let before = Time(fault.time.0.saturating_sub(1));
        let states = self.user_partitions().filter_map(|partition| {
            let state = self.registration(partition.partition, before)?;
            let is_touched = broker.is_none_or(|broker| state.replicas.contains(&broker));
            is_touched.then_some((partition.partition, state))
        });
        let changes = states.clone().flat_map(|(id, _)| self.changes(id));
        let changes: Vec<Change> =
            changes.filter(|it| (when.0..=when.1).contains(&it.time)).collect();
        let is_down = broker.is_some() && fault.kind.stops_process();
        let isrs = states.clone().map(|(_, state)| state).chain(changes.iter().map(|it| it.after));
        let others =
            |isr: &[NodeId]| isr.iter().filter(|it| !is_down || Some(**it) != broker).count();
        let by = match node {
            _ if matches!(fault.kind, FaultKind::SlowConsumer(..)) => Absorber::ReadOn,
            Some(node) if run.producer_index(node).or(run.consumer_index(node)).is_some() => {
                if fault.kind.is_planned() {
                    Absorber::Planned
                } else if self.has_only_ended_transactions(node) {
                    Absorber::NoOpenTransaction
                } else {
                    Absorber::NobodyWaited
                }
            }
            Some(_) if broker.is_some() && states.clone().next().is_none() => Absorber::NoReplica,
            _ if changes.is_empty() && self.is_shorter_than_session(fault) => Absorber::TooShort,
            Some(_) if is_down && matches!(fault.kind, FaultKind::Restarted(_)) => self
                .of_leader(fault, &changes)
                .filter(|by| *by != Absorber::NoChange)
                .unwrap_or(Absorber::Handover),
            Some(_) if is_down && states.clone().all(|(_, state)| state.leader != broker) => {
                // It may have been a coordinator.
                let partitions = run.history().partitions.iter();
                let all = partitions.flat_map(|partition| self.changes(partition.partition));
                let all = Vec::from_iter(all.filter(|it| (when.0..=when.1).contains(&it.time)));
                self.of_leader(fault, &all).unwrap_or(Absorber::Follower)
            }
            Some(_) if is_down => self.of_leader(fault, &changes).unwrap_or(Absorber::NoChange),
            Some(node) if fault.kind.takes_records() && self.is_in_all_isrs(node) => {
                Absorber::Copied
            }
            _ if broker.is_none() && self.went_without_controller(fault, when) => {
                Absorber::NoControllerNeeded
            }
            Some(_)
                if broker.is_none()
                    && run.schedule().controller_ids().len() > 1
                    && !self.lacked_majority(when) =>
            {
                Absorber::Majority
            }
            _ => self.of_changes(fault, &changes),
        };
        let in_sync = isrs.map(|state| others(&state.isr)).min().unwrap_or(0);
        Absorption { faults: vec![fault], by, in_sync }
    }

    /// `None` if the broker gave up no partition.
    fn of_leader(&self, fault: Fault, changes: &[Change]) -> Option<Absorber> {
        let moves =
            changes.iter().filter(|it| it.moves_leader() && it.before.leader == fault.kind.node());
        let length = moves.map(|change| change.time).max()?.since(fault.time);
        Some(match fault.kind.is_planned() {
            true if length > SEQUEL => Absorber::LateHandover(length),
            true => Absorber::Handover,
            false => Absorber::Replaced,
        })
    }

    /// For a link, a slowdown or a disk. Brokers with faults of their own don't count.
    fn of_changes(&self, fault: Fault, changes: &[Change]) -> Absorber {
        let is_its = |node: NodeId, change: &Change| {
            let other = self.faults().at(node, (change.time, change.time));
            fault.kind.node().is_none_or(|failed| failed == node)
                && other.is_none_or(|it| it == fault)
        };
        let left = |change: &Change| -> Vec<NodeId> {
            let gone = change.before.isr.iter().filter(|node| !change.after.isr.contains(node));
            let replicas = gone.filter(|node| change.after.replicas.contains(node));
            replicas.copied().filter(|node| is_its(*node, change)).collect()
        };
        let is_replaced =
            |it: &Change| it.before.leader.is_some_and(|node| left(it).contains(&node));
        let dropped = order::distinct(changes.iter().flat_map(left));
        match () {
            () if changes.iter().any(is_replaced) => Absorber::Replaced,
            () if !dropped.is_empty() => Absorber::Dropped(dropped),
            () if changes.is_empty() => Absorber::NoChange,
            () => Absorber::NobodyWaited,
        }
    }

    /// Whether it kept heartbeats away for less than a session lasts.
    fn is_shorter_than_session(&self, fault: Fault) -> bool {
        let schedule = self.run().schedule();
        let is_silence = match fault.kind {
            FaultKind::Paused(node) => schedule.broker(node).is_some(),
            FaultKind::Cut(link) => {
                [link.from, link.to].contains(&Endpoint::Node(schedule.controller))
            }
            _ => false,
        };
        let session = crate::headline::failover(schedule) - crate::headline::FAILOVER_REST;
        is_silence && fault.until.is_some_and(|until| until.since(fault.time) < session)
    }

    fn has_only_ended_transactions(&self, client: NodeId) -> bool {
        let Some(index) = self.run().producer_index(client) else { return false };
        let transactions = &self.run().history().producers[index].transactions;
        !transactions.is_empty()
            && transactions
                .iter()
                .all(|it| matches!(it.ended, Some((_, Ending::Committed | Ending::Aborted))))
    }

    fn is_in_all_isrs(&self, broker: NodeId) -> bool {
        let mut states =
            self.user_partitions().filter_map(|it| Some(&it.changes.last()?.2.registration));
        self.faults().at(broker, (self.run().now(), self.run().now())).is_none()
            && states.all(|state| state.isr.contains(&broker) || !state.replicas.contains(&broker))
    }

    fn lacked_majority(&self, (from, to): Interval) -> bool {
        let mut gaps =
            self.subjects().iter().filter(|it| matches!(it.what, What::NoController { .. }));
        gaps.any(|gap| gap.time < to && from < gap.interval().1)
    }

    /// Whether a fault took the controllers or ZooKeeper away, and writes succeeded meanwhile.
    fn went_without_controller(&self, fault: Fault, (from, to): Interval) -> bool {
        let controller = Endpoint::Node(self.run().schedule().controller);
        let is_away = match fault.kind {
            FaultKind::Cut(link) => {
                [link.from, link.to].contains(&controller)
                    && [link.from, link.to].contains(&Endpoint::Everyone)
            }
            kind => kind.node().is_some() && self.lacked_majority((from, to)),
        };
        let mut producers = self.run().history().producers.iter();
        is_away && producers.any(|it| it.acknowledged.at(to) > it.acknowledged.at(from + DELAY))
    }
}
