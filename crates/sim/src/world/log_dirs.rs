//! What happens to log directories (R8.10): disks that fail, and new ones in their place.

use crate::recording::trace::WorldEvent;
use crate::schedule::BrokerSpec;
use crate::world::World;
use crate::world::layout::Layout;

use highwater_protocol::broker::{METADATA_DIRECTORY, ReplicaView};
use highwater_protocol::metadata::Directories;
use highwater_protocol::{FactId, NodeId, PartitionId};

/// The id of the log directory at index `dir`. It differs each time a disk of the broker is
/// replaced.
fn directory(broker: NodeId, dir: u8, wipes: u32) -> u32 {
    u32::from(broker.0) << 16 | u32::from(dir) << 12 | (wipes + 1) & 0xfff
}

pub(crate) fn directories(spec: &BrokerSpec, wipes: u32) -> Directories {
    (0..spec.config.log_dirs).map(|dir| directory(spec.id, dir, wipes)).collect()
}

/// The ids of all of a broker's directories, including a separate one for the metadata log.
pub(crate) fn all_directories(spec: &BrokerSpec, wipes: u32) -> impl Iterator<Item = u32> {
    let own = spec.config.metadata_log_dir == spec.config.log_dirs;
    let logs: Vec<u32> = directories(spec, wipes).iter().collect();
    logs.into_iter().chain(own.then_some(METADATA_DIRECTORY))
}

/// The index in `log.dirs` of the directory with this id.
pub fn log_dir_of(directory: u32) -> u8 {
    (directory >> 12 & 0xf) as u8
}

impl World {
    /// Whether the disk of a directory has failed and was not replaced; `None` if there is no such
    /// directory.
    pub(crate) fn log_dir_has_failed(&self, layout: &Layout, at: usize, dir: u8) -> Option<bool> {
        let config = &layout.broker_spec(at)?.config;
        if dir >= config.log_dirs.max(config.metadata_log_dir + 1) {
            return None;
        }
        match self.processes[at].broker() {
            Some(broker) => Some(broker.has_failed_log_dir(dir)),
            None => Some(self.storage(at)?.has_failed(dir)),
        }
    }

    /// The disk of a directory fails. A process notices by itself.
    pub(crate) fn fail_log_dir(&mut self, layout: &Layout, at: usize, dir: u8, cause: FactId) {
        self.lossy.insert(layout.host(at));
        let held = self.replicas(at);
        if let Some(broker) = self.processes[at].broker_mut() {
            broker.fail_log_dir(dir);
            let lost = broker.drop_stranded();
            self.emit_lost(layout, at, &held, &lost, cause);
        } else if let Some(disk) = self.storage_mut(at) {
            let lost = disk.fail_log_dir(dir);
            self.emit_lost(layout, at, &held, &lost, cause);
        }
    }

    /// A new, empty disk for a directory. A process that runs does not look at it.
    pub(crate) fn replace_log_dir(&mut self, layout: &Layout, at: usize, dir: u8, cause: FactId) {
        self.lossy.insert(layout.host(at));
        let held = self.replicas(at);
        let host = self.host_of_mut(at);
        host.wipes += 1;
        let id = directory(layout.node(at), dir, host.wipes);
        if let Some(broker) = self.processes[at].broker_mut() {
            broker.replace_log_dir(dir, id);
        } else if let Some(disk) = self.storage_mut(at) {
            let lost = disk.replace_log_dir(dir, id);
            self.emit_lost(layout, at, &held, &lost, cause);
        }
    }

    /// Drops the replicas on failed disks after their process has ended. It `held` them only in
    /// memory.
    pub(crate) fn drop_failed(
        &mut self,
        layout: &Layout,
        at: usize,
        held: &[ReplicaView],
        cause: FactId,
    ) {
        if let Some(disk) = self.storage_mut(at) {
            let lost = disk.drop_failed();
            self.emit_lost(layout, at, held, &lost, cause);
        }
    }

    fn emit_lost(
        &mut self,
        layout: &Layout,
        at: usize,
        held: &[ReplicaView],
        lost: &[PartitionId],
        cause: FactId,
    ) {
        for held in held.iter().filter(|held| lost.contains(&held.partition)) {
            let removed = held.log_end_offset - held.log_start_offset;
            let removed = u32::try_from(removed).unwrap_or(u32::MAX);
            let partition = held.partition;
            let fact = self.emit(layout, at, cause, WorldEvent::LogLost { partition, removed });
            self.note_removed(fact, held, held.log_start_offset);
        }
    }
}
