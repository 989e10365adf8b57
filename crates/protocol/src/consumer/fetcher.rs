//! Reading (classes `AbstractFetch`, `FetchCollector`; R9.1 to R9.4, R9.7 to R9.9).

use super::position::FetchState;
use super::{Consumer, Timer};
use crate::client::{BrokerIndex, LostRequest};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    FetchPartition, FetchPartitionResponse, FetchRequest, FetchResponse, ListOffsetsTimestamp,
};
use crate::time::Time;
use crate::types::{BatchKind, Offset, RecordBatch, UNKNOWN_EPOCH, UNKNOWN_OFFSET};
use crate::wait::{Wait, WaitKind};

/// The fetch in flight to one broker: at most one, for all partitions read there.
#[derive(Clone, Debug, Default)]
pub(super) struct PendingFetch {
    correlation: Option<u32>,
    /// Places of its partitions, and the offsets asked for.
    partitions: Vec<(u16, Offset)>,
}

impl Consumer {
    pub(super) fn is_fetching(&self) -> bool {
        self.fetches.iter().any(|fetch| fetch.correlation.is_some())
    }

    /// Sends a fetch to every broker that is free and has something to be read.
    pub(super) fn send_fetches(&mut self, out: &mut Outbox) {
        self.fetches.resize_with(self.network.brokers().len(), PendingFetch::default);
        self.partitions.update_index(out.now());
        for index in 0..self.partitions.unsteady.len() {
            let place = usize::from(self.partitions.unsteady[index]);
            if let Some(broker) = self.fetch_from(out.now(), place) {
                let fetch = &mut self.fetches[broker.position()];
                if fetch.correlation.is_none() {
                    let offset = self.partitions[place].position.offset;
                    fetch.partitions.push((place as u16, offset));
                }
            }
        }
        for broker in self.network.brokers() {
            let fetch = &mut self.fetches[broker.position()];
            if fetch.correlation.is_some() {
                continue;
            }
            let is_mixed = !fetch.partitions.is_empty();
            fetch.partitions.extend(self.partitions.steady(broker).iter().filter_map(|place| {
                let own = &self.partitions[usize::from(*place)];
                own.buffer.is_empty().then_some((*place, own.position.offset))
            }));
            if is_mixed {
                crate::order::sort(&mut fetch.partitions);
            } else if fetch.partitions.is_empty() {
                continue;
            }
            if self.network.ready(broker, out) {
                let request = self.fetch_request(broker);
                let correlation = self.network.send(broker, request.into(), out);
                self.fetches[broker.position()].correlation = Some(correlation);
            } else {
                fetch.partitions.clear();
            }
        }
    }

    /// From whom to read a partition now: the preferred replica while it is known to live, else
    /// the leader (`selectReadReplica`).
    fn fetch_from(&mut self, now: Time, place: usize) -> Option<BrokerIndex> {
        let partition = &mut self.partitions.progress_mut()[place];
        if partition.state != FetchState::Fetching || !partition.buffer.is_empty() {
            return None;
        }
        if now < partition.retry_at {
            self.timers.set_earliest(Timer::Retry as usize, partition.retry_at);
            return None;
        }
        let Some(leader) = partition.position.leader else {
            self.network.metadata.requested = true;
            return None;
        };
        let Some((replica, until)) = partition.preferred else { return Some(leader) };
        if until < now {
            partition.preferred = None;
            return Some(leader);
        }
        if !self.network.metadata.brokers.contains(&replica) {
            partition.preferred = None;
            self.network.metadata.requested = true;
            return Some(leader);
        }
        Some(replica)
    }

    fn fetch_request(&self, broker: BrokerIndex) -> FetchRequest {
        let pending = &self.fetches[broker.position()].partitions;
        let partitions = pending.iter().map(|(place, offset)| {
            let partition = &self.partitions[usize::from(*place)];
            FetchPartition {
                partition: partition.id,
                fetch_offset: *offset,
                log_start_offset: UNKNOWN_OFFSET,
                current_leader_epoch: self.features.request_epoch(partition.position.leader_epoch),
                // Consumers never send it (R9.1).
                last_fetched_epoch: UNKNOWN_EPOCH,
                max_bytes: self.config.max_partition_fetch_bytes,
            }
        });
        FetchRequest {
            replica: None,
            max_wait: self.config.fetch_max_wait_ms,
            min_bytes: self.config.fetch_min_bytes,
            max_bytes: self.config.fetch_max_bytes,
            isolation: self.config.isolation_level,
            rack: self.config.client_rack,
            partitions: partitions.collect(),
        }
    }

    /// A fetch will not be answered: whoever was preferred is not any more.
    pub(super) fn lose_fetch(&mut self, now: Time, lost: LostRequest) {
        let Some(fetch) = self.fetches.get_mut(lost.broker.position()) else { return };
        if fetch.correlation != Some(lost.correlation) {
            return;
        }
        fetch.correlation = None;
        for (place, _) in fetch.partitions.drain(..) {
            let partition = &mut self.partitions[usize::from(place)];
            partition.preferred = None;
            if self.config.pauses_after_failed_fetch {
                partition.retry_at = now + self.config.retry_backoff_ms;
            }
        }
    }

    pub(super) fn handle_fetch(
        &mut self,
        broker: BrokerIndex,
        correlation: u32,
        response: &FetchResponse,
        out: &mut Outbox,
    ) {
        let fetch = &mut self.fetches[broker.position()];
        assert_eq!(fetch.correlation, Some(correlation), "one fetch in flight a broker");
        fetch.correlation = None;
        let mut asked = core::mem::take(&mut fetch.partitions);
        let mut outcomes = response.partitions.iter().peekable();
        for (place, offset) in asked.drain(..) {
            let place = usize::from(place);
            let own = &self.partitions[place];
            let outcome = match outcomes.next_if(|outcome| outcome.partition == own.id) {
                Some(outcome) => outcome,
                // R3.4: a partition that is left out has no error, so its offset is accepted.
                None if own.resumes => &FetchPartitionResponse::refused(own.id, ErrorCode::None),
                None => continue,
            };
            // What comes while the application does not read is read again later.
            if !self.consuming || self.partitions[place].state != FetchState::Fetching {
                continue;
            }
            let cause = out.cause();
            if outcome.error.is_none() {
                self.consume(place, offset, outcome, out);
            } else {
                self.handle_fetch_error(place, offset, outcome, out);
            }
            out.resume(cause);
        }
        // The list keeps its memory for the next fetch.
        self.fetches[broker.position()].partitions = asked;
    }

    fn consume(
        &mut self,
        place: usize,
        offset: Offset,
        outcome: &FetchPartitionResponse,
        out: &mut Outbox,
    ) {
        if let Some(replica) = outcome.preferred_read_replica {
            let replica = self.network.index_of(replica);
            let partition = &mut self.partitions[place];
            if partition.preferred.is_none_or(|(present, _)| present != replica) {
                partition.preferred = Some((replica, out.now() + self.config.metadata_max_age_ms));
            }
        }
        let partition = &mut self.partitions.progress_mut()[place];
        if partition.position.offset != offset || !partition.buffer.is_empty() {
            // It has been set anew meanwhile.
            return;
        }
        if std::mem::take(&mut partition.resumes) {
            out.emit(Event::Resumed { partition: partition.id, offset });
        }
        let Some(last) = outcome.records.last() else { return };
        debug_assert!(last.next_offset() <= outcome.high_watermark, "only committed data (I14)");
        partition.last_read = Some(out.now());
        let filters = self.config.filters_transactions;
        let kind = |batch: &RecordBatch| if filters { batch.kind } else { BatchKind::Data };
        if self.member.is_some() {
            let fresh = outcome.records.iter().filter(|batch| batch.next_offset() > offset);
            let from = |batch: &RecordBatch| RecordBatch {
                kind: kind(batch),
                ..batch.slice(batch.base_offset.max(offset), batch.next_offset())
            };
            partition.buffer.extend(fresh.map(from));
            return self.fetched.push_back(place as u16);
        }
        let position = &mut partition.position;
        let fresh = outcome.records.iter().filter(|batch| kind(batch).is_data()).map(|batch| {
            let first = batch.base_offset.max(offset);
            (batch.next_offset() - first).max(0) as u32
        });
        let count = fresh.sum();
        position.offset = last.next_offset();
        position.offset_epoch = last.leader_epoch;
        debug_assert!(position.offset >= offset);
        out.emit(Event::Consumed { partition: partition.id, position: position.offset, count });
    }

    /// R9.9. Kafka fetches again at once; here the partition waits for
    /// `retry.backoff.ms` or for news of its leader, whichever comes first, so that a refusal is
    /// not repeated a thousand times a second.
    fn handle_fetch_error(
        &mut self,
        place: usize,
        offset: Offset,
        outcome: &FetchPartitionResponse,
        out: &mut Outbox,
    ) {
        let retry_at = out.now() + self.config.retry_backoff_ms;
        let partition = &mut self.partitions[place];
        let preferred = partition.preferred.is_some();
        match outcome.error {
            ErrorCode::OffsetOutOfRange if preferred => {
                // The follower is behind or ahead of the leader: ask the leader.
                partition.preferred = None;
            }
            ErrorCode::OffsetOutOfRange if self.config.waits_for_offset => {
                match partition.position.offset < outcome.log_start_offset {
                    true => partition.await_reset(ListOffsetsTimestamp::Earliest),
                    false => partition.retry_at = retry_at,
                }
            }
            ErrorCode::OffsetOutOfRange => {
                if partition.position.offset == offset {
                    partition.last_read.take_if(|_| offset < outcome.log_start_offset);
                    self.reset(place, out);
                }
            }
            ErrorCode::UnknownLeaderEpoch => partition.retry_at = retry_at,
            _ => {
                partition.retry_at = retry_at;
                partition.preferred = None;
                self.network.metadata.requested = true;
            }
        }
        if matches!(outcome.error, ErrorCode::NotLeaderOrFollower | ErrorCode::FencedLeaderEpoch) {
            self.network.take_hint(place, outcome.current_leader);
        }
    }

    /// The request that a partition's next records wait for.
    pub(super) fn fetch_wait(&self, place: usize, now: Time) -> Wait {
        let own = &self.partitions[place];
        let broker = match own.state {
            FetchState::Fetching => {
                own.preferred.map(|(replica, _)| replica).or(own.position.leader)
            }
            _ => own.request.map(|(broker, ..)| broker).or(self.network.metadata.leader(place)),
        };
        let wait = self
            .network
            .wait_for(broker, now)
            .about(own.id)
            .with(own.position.offset.unsigned_abs());
        if own.preferred.is_some() { Wait { kind: WaitKind::ReadReplica, ..wait } } else { wait }
    }
}
