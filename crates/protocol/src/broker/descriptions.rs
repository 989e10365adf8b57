//! What a broker tells an operator's tools about its disks, producers and transactions.

use super::Broker;
use crate::error_code::ErrorCode;
use crate::log::UnifiedLog;
use crate::operations::{LogDirDescription, ProducerDescription};
use crate::time::Time;
use crate::transaction::{Transaction, TransactionKey};
use crate::types::PartitionId;

impl Broker {
    /// In the order of `log.dirs`; `None` for one that is offline (R8.10).
    pub(super) fn describe_log_dirs(&self, now: Time) -> Vec<Option<LogDirDescription>> {
        let bytes = |log: &UnifiedLog| {
            log.records().bytes_between(log.log_start_offset(), log.log_end_offset(), u64::MAX)
        };
        let describe = |dir: u8| {
            let is_online = self.dirs[usize::from(dir)].is_online();
            let (space, used) = self.space(dir, now).filter(|_| is_online)?;
            let size = self.known.config.disk_size;
            let total_bytes = (size > 0 && !space.is_enlarged).then_some(size);
            let left = total_bytes.map(|total| total.saturating_sub(used));
            let hosted = self.partitions.iter().filter(|own| own.dir == dir);
            Some(LogDirDescription {
                logs: hosted.map(|own| (own.id, bytes(&own.log))).collect(),
                total_bytes,
                usable_bytes: if space.is_full() { Some(0) } else { left },
            })
        };
        (0..self.known.config.log_dirs).map(describe).collect()
    }

    /// Any replica answers (R11.15).
    pub(super) fn describe_producers(
        &self,
        id: PartitionId,
    ) -> Result<Vec<ProducerDescription>, ErrorCode> {
        let log = &self.partition(id).ok_or_else(|| self.unknown_partition(id))?.log;
        let last_batch = |producer| {
            let mut runs = log.records().iter();
            let end =
                runs.rfind(|it| it.producer_id == producer && it.kind.is_data())?.next_offset();
            let is_kept = end > log.log_start_offset();
            is_kept.then(|| log.read(end - 1, end, u64::MAX))?.first().copied()
        };
        Ok(log.producers().describe(last_batch))
    }

    /// The committed state of one transactional id, or else of all that are coordinated here
    /// (R11.15).
    pub(super) fn describe_transactions(
        &self,
        key: Option<TransactionKey>,
        now: Time,
    ) -> Result<Vec<Transaction>, ErrorCode> {
        let shards = self.transactions.iter().flat_map(|own| &own.coordinator.shards);
        let asked = shards.filter(|it| key.is_none_or(|key| key.partition == Some(it.partition)));
        let mut shards = asked.filter(|it| self.coordinates(it)).peekable();
        if key.is_some() && shards.peek().is_none() {
            return Err(ErrorCode::NotCoordinator);
        }
        let mut all = Vec::new();
        for shard in shards {
            shard.check_loaded(now)?;
            let entries = shard.state.entries.iter();
            for entry in entries.filter(|it| key.is_none_or(|key| key.id == it.stored.id)) {
                let mut own = entry.stored.clone();
                if !entry.unmarked.is_empty() {
                    own.partitions = entry.unmarked.iter().map(|it| it.partition).collect();
                }
                all.push(own);
            }
        }
        Ok(all)
    }
}
