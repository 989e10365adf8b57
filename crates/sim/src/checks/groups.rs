//! What groups can rely on: I26, I27.

use super::context::Scene;
use super::logs::record;
use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Event, NodeId, Offset, PartitionId};

#[derive(Clone, Debug, Default)]
pub(super) struct Groups {
    /// For each partition of `__consumer_offsets`, the offset and the identity of the last record
    /// whose commit was acknowledged. A log that has it has all earlier ones (I4).
    acknowledged: SortedMap<PartitionId, (Offset, (i32, NodeId, u64))>,
    /// How far each group has come in a partition without leaving anything out.
    reached: SortedMap<(GroupId, PartitionId), Offset>,
    /// Members that were told that there is no committed offset, and may start anywhere.
    uncommitted: Vec<(NodeId, PartitionId)>,
}

impl Groups {
    pub(super) fn read_event(&mut self, scene: &mut Scene, event: &Event) {
        let own = scene.node;
        match *event {
            Event::CommitAcknowledged { partition, end } => {
                let run = scene.log(own, partition).and_then(|log| log.records().run_at(end - 1));
                let last = self.acknowledged.get(&partition).map_or(-1, |(offset, _)| *offset);
                if let Some(run) = run.filter(|_| end > last) {
                    self.acknowledged.insert(partition, (end - 1, record(run, end - 1)));
                }
            }
            Event::OffsetFetched { partition, offset, .. } => {
                self.uncommitted.retain(|other| *other != (own, partition));
                self.uncommitted.extend((offset < 0).then_some((own, partition)));
            }
            Event::Resumed { partition, offset } => self.go_on(scene, partition, (offset, offset)),
            Event::Processed { partition, first, count, .. }
            | Event::PassedOver { partition, first, count } => {
                let first = Offset::from(first);
                self.go_on(scene, partition, (first, first + Offset::from(count)));
            }
            Event::PositionReset { partition, to } => {
                let is_free =
                    self.uncommitted.contains(&(own, partition)) || scene.layout.has_retention;
                self.uncommitted.retain(|other| *other != (own, partition));
                self.go_on(scene, partition, (if is_free { 0 } else { to }, to));
            }
            _ => {}
        }
    }

    /// I27: a member goes on at `from`, and gets to `to`. Nothing before that was left out.
    fn go_on(&mut self, scene: &mut Scene, partition: PartitionId, (from, to): (Offset, Offset)) {
        let layout = scene.layout;
        let Some(group) = layout.process(scene.node).and_then(|it| layout.group_of(it)) else {
            return;
        };
        let reached = self.reached.entry((group, partition)).or_insert(0);
        let before = std::mem::replace(reached, to.max(*reached));
        if from > before && commits_last(scene, group) && scene.is_trusted(partition) {
            scene.report("I27", partition, format!("goes on at {from}, processed up to {before}"));
        }
    }

    /// I26: whoever the controller lets lead has every commit that was acknowledged.
    pub(super) fn check_leader(&self, scene: &mut Scene, partition: PartitionId, leader: NodeId) {
        let Some((offset, wanted)) = self.acknowledged.get(&partition) else { return };
        if !scene.is_trusted(partition) || scene.has_lost_leader(leader, partition) {
            return;
        }
        let Some(log) = scene.log(leader, partition) else { return };
        if log.records().run_at(*offset).map(|run| record(run, *offset)) != Some(*wanted) {
            scene.node = leader;
            scene.report("I26", partition, format!("the commit acknowledged at {offset} is gone"));
        }
    }
}

/// Whether every member commits only what it has processed.
fn commits_last(scene: &Scene, group: GroupId) -> bool {
    scene.layout.schedule.members(group).all(|(_, spec)| match spec.config.commit {
        CommitMode::Before => false,
        CommitMode::After | CommitMode::Never | CommitMode::Transaction => true,
        CommitMode::Automatic => {
            let config = &spec.config;
            !config.commits_in_background
                || config.stores_at_next_poll
                || !config.enable_auto_offset_store
        }
    })
}
