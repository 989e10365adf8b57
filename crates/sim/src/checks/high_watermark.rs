//! How high watermarks may move: I7, I18.

use super::context::Scene;
use super::per_partition::PerPartition;
use highwater_protocol::{Event, NodeId, Offset, PartitionId};

/// The high watermark of each replica that leads, or believes so.
#[derive(Clone, Debug, Default)]
pub(super) struct HighWatermarks {
    leading: PerPartition<Vec<(NodeId, Offset)>>,
}

impl HighWatermarks {
    pub(super) fn read_event(&mut self, scene: &mut Scene, event: &Event) {
        let node = scene.node;
        match *event {
            Event::BecameLeader { partition, .. } => {
                // A leader that is elected again leads on: what it had still binds it, unless its
                // disk is another one, of which nothing was loaded.
                match self.last(partition, node) {
                    None => self.leading.of(partition).push((node, 0)),
                    Some(known) if scene.is_lossy(node) => *known = 0,
                    Some(_) => {}
                }
            }
            Event::BecameFollower { partition, .. }
            | Event::ReplicaDeleted { partition }
            | Event::ReplicaOffline { partition }
            | Event::ReplicaStranded { partition }
            | Event::LogLoaded { partition, .. } => {
                self.leading.of(partition).retain(|(own, _)| *own != node);
            }
            _ => {}
        }
    }

    pub(super) fn moved(&mut self, scene: &mut Scene, partition: PartitionId, to: Offset) {
        let Some(last) = self.last(partition, scene.node) else { return };
        let before = core::mem::replace(last, to);
        if to < before {
            scene.report("I7", partition, format!("a leader's went from {before} to {to}"));
        }
        if to > before {
            check_min_isr(scene, partition, to);
        }
    }

    fn last(&mut self, partition: PartitionId, broker: NodeId) -> Option<&mut Offset> {
        let mut leaders = self.leading.of(partition).iter_mut();
        leaders.find(|(own, _)| *own == broker).map(|(_, last)| last)
    }
}

/// The leader hears of an ISR with the answer to its proposal or with the metadata, before or after
/// others do, and takes up settings after its role; what counts is what it has heard (R4.2).
fn check_min_isr(scene: &mut Scene, partition: PartitionId, high_watermark: Offset) {
    let Some(hosted) = scene.hosted(scene.node, partition) else { return };
    let (members, least) = hosted.isr_when_risen;
    if members < least {
        let what = format!("advanced to {high_watermark} with {members} in the ISR");
        scene.report("I18", partition, what);
    }
}
