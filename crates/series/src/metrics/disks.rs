//! Log directories and replicas that are out of reach since a disk failed (KIP-112).

use super::timeline::Steps;
use crate::GraphKind;
use highwater_protocol::sorted::{SortedMap, SortedSet};
use highwater_protocol::{Event, NodeId};
use highwater_sim::schedule::Action;
use highwater_sim::{Run, TraceEvent, WorldEvent};

/// Directories of a broker, by their places.
type Dirs = SortedSet<u8>;

/// Metrics of a broker's log directories. One that holds only the metadata log doesn't count
/// (`LogManager.offlineLogDirs`). A process that starts without a directory has never had the
/// replicas in it, and counts the directory only.
pub(super) fn of_disks(run: &Run, steps: &mut Steps) {
    let mut dead: SortedMap<NodeId, Dirs> = SortedMap::new();
    let mut reported: SortedMap<(GraphKind, NodeId), i64> = SortedMap::new();
    for (_, fact) in &run.trace().facts {
        let node = fact.node;
        let last = |what| reported.get(&(what, node)).copied().unwrap_or(0);
        let now: &[(GraphKind, i64)] = match fact.event {
            TraceEvent::World(WorldEvent::Action(index)) => {
                note(&run.schedule().actions[index as usize].action, node, &mut dead);
                &[]
            }
            TraceEvent::World(WorldEvent::ProcessUp) => {
                let spec = run.schedule().broker(node);
                let places = spec.map_or(0, |broker| broker.config.log_dirs);
                let missing = dead.entry(node).or_default().partition_point(|dir| *dir < places);
                &[(GraphKind::OfflineDirs, missing as i64)]
            }
            TraceEvent::World(WorldEvent::ProcessDown) => {
                &[(GraphKind::OfflineDirs, 0), (GraphKind::OfflineReplicas, 0)]
            }
            TraceEvent::Node(Event::LogDirFailed { .. }) => {
                &[(GraphKind::OfflineDirs, last(GraphKind::OfflineDirs) + 1)]
            }
            TraceEvent::Node(Event::ReplicaOffline { .. } | Event::ReplicaStranded { .. }) => {
                &[(GraphKind::OfflineReplicas, last(GraphKind::OfflineReplicas) + 1)]
            }
            _ => &[],
        };
        for (what, value) in now {
            let by = value - reported.insert((*what, node), *value).unwrap_or(0);
            if by != 0 {
                steps.entry((*what, node)).or_default().push((fact.time, by));
            }
        }
    }
}

/// Which disks are dead, for the process that starts next.
fn note(action: &Action, node: NodeId, dead: &mut SortedMap<NodeId, Dirs>) {
    let dirs = dead.entry(node).or_default();
    match action {
        Action::FailLogDir { dir, .. } => {
            dirs.insert(*dir);
        }
        Action::ReplaceLogDir { dir, .. } => {
            dirs.remove(dir);
        }
        Action::Wipe(_) => *dirs = Dirs::default(),
        _ => {}
    }
}
