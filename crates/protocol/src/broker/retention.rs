//! Deleting old records (`LogManager.cleanupLogs`; R8.13).

use super::{Broker, BrokerInfo, DeletedFiles, Timer};
use crate::event::Event;
use crate::io::Outbox;
use crate::log::Retention;
use crate::metadata::ConfigKey;
use crate::partition::Partition;
use crate::time::Micros;
use crate::types::{Offset, PartitionId, TopicId};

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

impl BrokerInfo {
    pub(super) fn retention_of(&self, topic: TopicId) -> Option<Retention> {
        let set = |key| self.image.topic_config(topic, key).map(i64::unsigned_abs);
        let config = &self.config;
        let needs_sizes = config.disk_size > 0 || config.log_recovery_rate > 0;
        (self.deletes_segments || needs_sizes).then(|| Retention {
            time: set(ConfigKey::RetentionMs).map_or(config.log_retention_ms, Micros),
            bytes: set(ConfigKey::RetentionBytes).unwrap_or(config.log_retention_bytes),
            segment_time: set(ConfigKey::SegmentMs).map_or(config.log_roll_ms, Micros),
            segment_bytes: set(ConfigKey::SegmentBytes).unwrap_or(config.log_segment_bytes),
        })
    }
}
