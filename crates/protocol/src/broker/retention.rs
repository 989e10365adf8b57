//! Deleting old records (`LogManager.cleanupLogs`; R8.13).

use super::{Broker, DeletedFiles, Timer};
use crate::event::Event;
use crate::io::Outbox;
use crate::partition::Partition;
use crate::types::{Offset, PartitionId};

impl Broker {
    /// Makes it keep track of segments and delete old ones. In most runs nothing gets that old.
    #[must_use]
    pub fn with_retention(mut self) -> Broker {
        self.known.deletes_segments = true;
        self
    }

    /// Every replica deletes by itself, leader or not.
    pub(super) fn delete_old_segments(&mut self, out: &mut Outbox) {
        let (now, cause) = (out.now(), out.cause());
        self.set(Timer::Retention, now + self.known.config.log_retention_check_interval_ms);
        self.remove_deleted_files(now);
        let expired = |partition: &Partition| {
            Some((partition.id, partition.log.expired(now, &partition.settings.retention?)?))
        };
        let due: Vec<(PartitionId, Offset)> = self.partitions.iter().filter_map(expired).collect();
        self.fetchers.iter_mut().for_each(|fetcher| fetcher.next_request.clear());
        for (id, start) in due {
            out.resume(cause);
            if self.partition(id).is_some() && self.write_to_log(id, out) {
                let partition = self.partitions.get_mut(id).expect("hosted");
                move_log_start(partition, &mut self.deleted, start, out);
            }
        }
    }
}

/// Deletes the records before `start` as far as they are committed, and reports them.
pub(super) fn move_log_start(
    partition: &mut Partition,
    files: &mut DeletedFiles,
    start: Offset,
    out: &mut Outbox,
) {
    let (id, log) = (partition.id, &mut partition.log);
    let (before, start) = (log.log_start_offset(), start.min(log.high_watermark()));
    if start > before {
        let removed = (start - before) as u32;
        let fact = out.emit(Event::LogStartMoved { partition: id, start, removed });
        let deleted = log.records().since(before).take_while(|run| run.base_offset < start);
        out.removed.extend(
            deleted.map(|run| (fact, id, run.slice(run.base_offset, run.next_offset().min(start)))),
        );
        let segments = log.segments.clone();
        log.delete_before(start);
        files.note(partition, &segments, out.now());
    }
}
