//! The changes of leaders and ISRs, with those of several partitions at one time as one.

use highwater_protocol::{ChangeCause, Micros, NodeId, PartitionId, Time, order};

use super::{Because, Fault, Why};

/// Followers that catch up in several partitions rejoin them within this time.
const TOGETHER: Micros = Micros::from_millis(1_000);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum TurnKind {
    Left,
    Leaderless,
    ElectedUnclean,
    Elected,
    Joined,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Turn {
    pub kind: TurnKind,
    pub time: Time,
    pub nodes: Vec<NodeId>,
    pub partitions: Vec<PartitionId>,
    /// Afterwards, in the last of the partitions.
    pub isr: Vec<NodeId>,
    pub faults: Vec<Fault>,
}

impl Why<'_> {
    /// In order of time.
    pub(crate) fn turns(&self, partitions: &[PartitionId]) -> Vec<Turn> {
        let changes = partitions.iter().flat_map(|id| self.changes(*id));
        let mut changes: Vec<_> = changes.filter(|it| !self.is_first_step(it)).collect();
        order::sort_by_key(&mut changes, |change| change.fact);
        let mut all: Vec<Turn> = Vec::new();
        for change in changes {
            let without = |all: &[NodeId], some: &[NodeId]| -> Vec<NodeId> {
                all.iter().filter(|node| !some.contains(node)).copied().collect()
            };
            let [before, after] =
                &[change.before, change.after].map(|own| order::distinct(own.isr.iter().copied()));
            let (kind, nodes) = match change.after.leader {
                None if change.cause == ChangeCause::TopicDeleted => continue,
                None if change.moves_leader() => (TurnKind::Leaderless, Vec::new()),
                Some(leader) if change.is_unclean() && change.before.last_known_elr != [leader] => {
                    (TurnKind::ElectedUnclean, vec![leader])
                }
                Some(leader) if change.moves_leader() => (TurnKind::Elected, vec![leader]),
                Some(_) if !without(after, before).is_empty() => {
                    (TurnKind::Joined, without(after, before))
                }
                Some(_) if after.len() < before.len() => (TurnKind::Left, without(before, after)),
                _ => continue,
            };
            let is_then = |known: &&mut Turn| change.time.since(known.time) <= TOGETHER;
            let mut recent = all.iter_mut().rev().take_while(is_then);
            // A partition's second leader within that time is news of its own.
            let is_same = |known: &&mut Turn| {
                known.kind == kind
                    && (matches!(kind, TurnKind::Left | TurnKind::Joined)
                        || !known.partitions.contains(&change.partition))
            };
            if let Some(known) = recent.find(is_same) {
                known.nodes = order::distinct(known.nodes.iter().copied().chain(nodes));
                known.partitions.retain(|id| *id != change.partition);
                known.partitions.push(change.partition);
                known.isr.clone_from(after);
                continue;
            }
            let behind = (kind != TurnKind::Joined).then(|| self.faults_behind(&change));
            let faults = behind.into_iter().flatten().filter_map(|reason| match reason.because {
                Because::Fault(fault) => Some(fault),
                _ => None,
            });
            all.push(Turn {
                kind,
                time: change.time,
                nodes,
                partitions: vec![change.partition],
                isr: after.clone(),
                faults: faults.collect(),
            });
        }
        all
    }
}
