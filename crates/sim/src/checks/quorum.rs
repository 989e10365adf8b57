//! What Raft guarantees of the controllers: I25.

use super::context::Scene;
use highwater_protocol::controller::{Controller, VoterView};
use highwater_protocol::raft::{Batch, RaftEpoch, RaftRole};
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{NodeId, PartitionId};
use std::rc::Rc;

struct Voter<'a> {
    view: VoterView,
    log: &'a [Batch],
}

impl Voter<'_> {
    fn of(controller: &Controller) -> Option<Voter<'_>> {
        let log = controller.replicated_log()?.batches();
        Some(Voter { view: controller.voter_view()?, log })
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct Quorum {
    /// The voters as they were looked at last.
    seen: Vec<VoterView>,
    /// The leader of each epoch.
    leaders: SortedMap<RaftEpoch, Option<NodeId>>,
}

impl Quorum {
    pub(super) fn inspect(&mut self, scene: &mut Scene) {
        let voters = scene.world.controllers().filter_map(|(_, controller)| Voter::of(controller));
        let voters: Vec<Voter> = voters.collect();
        if voters.iter().map(|voter| &voter.view).eq(&self.seen) {
            return;
        }
        self.seen = voters.iter().map(|voter| voter.view).collect();
        let is_second = |view: &VoterView| {
            view.role == RaftRole::Leader
                && *self.leaders.entry(view.epoch).or_insert(view.leader) != view.leader
        };
        let what = match self.seen.iter().any(is_second) {
            true => Some("two controllers led in one epoch"),
            false => violated(&voters, scene.world.metadata().offset),
        };
        if let Some(what) = what {
            scene.report("I25", PartitionId(0), what.to_owned());
        }
    }
}

fn violated(voters: &[Voter], committed: i64) -> Option<&'static str> {
    let pairs =
        || voters.iter().enumerate().flat_map(|(i, a)| voters[..i].iter().map(move |b| (a, b)));
    let newest = voters.iter().map(|voter| voter.view.epoch).max();
    let lacks = |view: &VoterView| Some(view.epoch) == newest && view.end_offset < committed;
    if pairs().any(|(a, b)| !do_match(a.log, b.log)) {
        Some("the logs of two controllers differ before a place where their epochs agree")
    } else if voters.iter().any(|voter| voter.view.is_active && lacks(&voter.view)) {
        Some("the active controller lacks committed metadata")
    } else {
        None
    }
}

/// Whether two logs are the same up to the last place where they have the same epoch.
fn do_match(a: &[Batch], b: &[Batch]) -> bool {
    let last = a.iter().zip(b).rposition(|(a, b)| a.epoch == b.epoch);
    let same = |a: &Batch, b: &Batch| {
        a.base_offset == b.base_offset && (Rc::ptr_eq(&a.records, &b.records) || a == b)
    };
    last.is_none_or(|last| a[..=last].iter().zip(b).all(|(a, b)| same(a, b)))
}
