//! Full disks (R8.14). A write without room fails its log directory like any other error, but the
//! logs stay, and a process that starts with room has them again.

use super::storage::StoredLog;
use super::{Broker, BrokerInfo, Storage};
use crate::event::Event;
use crate::hint::likely;
use crate::io::Outbox;
use crate::log::Segments;
use crate::metadata::ConfigKey;
use crate::partition::Partition;
use crate::time::{Micros, Time};
use crate::types::{PartitionId, RecordBatch};

/// The room on the disk of one log directory.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Space {
    /// Other files take all the room.
    pub is_filled: bool,
    /// The logs have reached `disk.size`.
    pub is_used_up: bool,
    /// `disk.size` no longer applies.
    pub is_enlarged: bool,
    /// The most bytes that the logs have taken of `disk.size`.
    pub peak: u64,
}

/// Segments that are renamed to `.deleted`, and take room for `file.delete.delay.ms` (R8.13). A
/// start removes them.
#[derive(Clone, Debug, Default)]
pub(super) struct DeletedFiles(Vec<DeletedFile>);

#[derive(Clone, Copy, Debug)]
struct DeletedFile {
    partition: PartitionId,
    dir: u8,
    since: Time,
    bytes: u64,
}

impl DeletedFiles {
    /// Notes the segments that a partition had `before`, and no longer has.
    pub(crate) fn note(&mut self, partition: &Partition, before: &Segments, now: Time) {
        let bytes = before.bytes_not_in(&partition.log.segments);
        if bytes > 0 {
            self.0.push(DeletedFile {
                partition: partition.id,
                dir: partition.dir,
                since: now,
                bytes,
            });
        }
    }
}

impl BrokerInfo {
    fn is_on_disk(&self, file: &DeletedFile, now: Time) -> bool {
        let topic = self.image.partition(file.partition).map(|state| state.topic);
        let set = topic.and_then(|it| self.setting(it, ConfigKey::FileDeleteDelayMs));
        let delay =
            set.map_or(self.config.log_segment_delete_delay_ms, |it| Micros(it.unsigned_abs()));
        now < file.since + delay
    }
}

impl Space {
    pub fn is_full(self) -> bool {
        self.is_filled || self.is_used_up
    }

    pub fn fill(&mut self) {
        self.is_filled = true;
    }

    /// Deletes the other files. If there are none, or that isn't enough, the disk gets larger.
    pub fn free(&mut self) {
        let is_enlarged = self.is_enlarged || self.is_used_up || !self.is_filled;
        *self = Space { is_enlarged, peak: self.peak, ..Space::default() };
    }
}

impl Storage {
    /// The room in a directory, and the bytes of its logs.
    pub fn space(&self, dir: u8) -> Option<(Space, u64)> {
        Some((self.dirs.get(usize::from(dir))?.space, self.bytes_in(dir)))
    }

    pub fn space_mut(&mut self, dir: u8) -> &mut Space {
        &mut self.dirs[usize::from(dir)].space
    }

    fn bytes_in(&self, dir: u8) -> u64 {
        self.logs.iter().filter(|own| own.dir == dir).map(|own| own.log.segments.bytes()).sum()
    }
}

impl Broker {
    /// The room in a directory, and the bytes of its logs and their deleted files.
    pub fn space(&self, dir: u8, now: Time) -> Option<(Space, u64)> {
        let hosted = self.partitions.iter().filter(|own| own.dir == dir);
        let deleted =
            self.deleted.0.iter().filter(|it| it.dir == dir && self.known.is_on_disk(it, now));
        let bytes: u64 =
            hosted.map(|own| own.log.segments.bytes()).chain(deleted.map(|it| it.bytes)).sum();
        Some((self.dirs.get(usize::from(dir))?.space, bytes + self.stranded.bytes_in(dir)))
    }

    pub fn space_mut(&mut self, dir: u8) -> &mut Space {
        &mut self.dirs[usize::from(dir)].space
    }

    /// The logs in directories that went offline for lack of room.
    pub fn stranded(&self) -> &Storage {
        &self.stranded
    }

    /// The room on the disk of a stranded log.
    pub fn space_of_stranded(&self, id: PartitionId) -> Option<Space> {
        Some(self.dirs[usize::from(self.stranded.logs.get(id)?.dir)].space)
    }

    /// Drops the stranded logs whose disk has failed since, and returns their partitions.
    pub fn drop_stranded(&mut self) -> Vec<PartitionId> {
        self.stranded.dirs.clone_from(&self.dirs);
        self.stranded.drop_failed()
    }

    /// Whether these batches would take the logs of a directory beyond `disk.size`.
    #[inline]
    pub(super) fn lacks_room(
        &mut self,
        id: PartitionId,
        batches: &[RecordBatch],
        now: Time,
    ) -> bool {
        let size = self.known.config.disk_size;
        if likely(size == 0) {
            return false;
        }
        let Some(dir) = self.partition(id).map(|own| own.dir) else { return false };
        let Some((space, used)) = self.space(dir, now).filter(|it| !it.0.is_enlarged) else {
            return false;
        };
        let needed = used + batches.iter().map(RecordBatch::bytes).sum::<u64>();
        self.space_mut(dir).peak = space.peak.max(needed);
        needed > size
    }

    pub(super) fn remove_deleted_files(&mut self, now: Time) {
        self.deleted.0.retain(|file| self.known.is_on_disk(file, now));
    }

    /// A write to a log has failed, which takes its directory offline.
    pub(super) fn fail_write(&mut self, id: PartitionId, out: &mut Outbox) {
        let dir = self.partition(id).expect("hosted").dir;
        if self.dirs[usize::from(dir)].takes_writes() {
            self.space_mut(dir).is_used_up = true;
        }
        self.write_to(dir, out);
    }

    pub(super) fn strand(&mut self, Partition { id, dir, log, .. }: Partition, out: &mut Outbox) {
        self.stranded.logs.insert(id, StoredLog { dir, log });
        out.emit(Event::ReplicaStranded { partition: id });
    }

    /// Loading a log writes to its directory, so a start fails each one that is still full.
    pub(super) fn leave_out_full_dirs(&mut self, out: &mut Outbox) {
        for index in 0..self.dirs.len() {
            if self.dirs[index].works() && self.dirs[index].space.is_full() {
                self.take_offline(index as u8, out);
            }
        }
    }
}
