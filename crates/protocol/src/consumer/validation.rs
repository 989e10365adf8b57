//! Checking a position against the leader's log, and setting it anew (classes `OffsetFetcher`,
//! `OffsetFetcherUtils`, `SubscriptionState`; KIP-320, R9.5 to R9.7).

use super::position::{FetchPosition, FetchState};
use super::{Consumer, Timer};
use crate::client::BrokerIndex;
use crate::config::AutoOffsetReset;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    IsolationLevel, ListOffsetsRequest, ListOffsetsResponse, ListOffsetsTimestamp, Message,
    OffsetsForLeaderEpochRequest, OffsetsForLeaderEpochResponse,
};
use crate::time::{Micros, Time};
use crate::types::UNKNOWN_EPOCH;

/// How far franz-go goes back from the last record that it has read (`RewindOffset`).
const REWIND: Micros = Micros::from_secs(60);

impl Consumer {
    /// Asks for what positions need before they can be read from.
    pub(super) fn fix_positions(&mut self, out: &mut Outbox) {
        self.partitions.update_index(out.now());
        for index in 0..self.partitions.unsteady.len() {
            let place = usize::from(self.partitions.unsteady[index]);
            let partition = &self.partitions[place];
            let asks =
                matches!(partition.state, FetchState::AwaitValidation | FetchState::AwaitReset(_));
            if !asks || partition.request.is_some() {
                continue;
            }
            match partition.retry_at <= out.now() {
                true => self.ask(place, out),
                false => self.timers.set_earliest(Timer::Retry as usize, partition.retry_at),
            }
        }
    }

    fn ask(&mut self, place: usize, out: &mut Outbox) {
        let partition = &self.partitions[place];
        let position = partition.position;
        let metadata = &self.network.metadata;
        let (leader, message) = match partition.state {
            // A committed offset can be of a leader that the metadata don't know yet.
            FetchState::AwaitValidation
                if partition.resumes && position.offset_epoch > position.leader_epoch =>
            {
                self.network.metadata.requested = true;
                return;
            }
            FetchState::AwaitValidation => {
                let request = OffsetsForLeaderEpochRequest {
                    partition: partition.id,
                    current_leader_epoch: self.features.request_epoch(position.leader_epoch),
                    leader_epoch: position.offset_epoch,
                };
                (position.leader, Message::from(request))
            }
            FetchState::AwaitReset(mut timestamp) => {
                if (timestamp, self.config.isolation_level)
                    == (ListOffsetsTimestamp::Latest, IsolationLevel::ReadCommitted)
                {
                    timestamp = ListOffsetsTimestamp::LastStable;
                }
                let request = ListOffsetsRequest {
                    from_replica: false,
                    partition: partition.id,
                    current_leader_epoch: self.features.request_epoch(metadata.leader_epoch(place)),
                    timestamp,
                };
                (metadata.leader(place), request.into())
            }
            _ => unreachable!("nothing to ask"),
        };
        let Some(leader) = leader else {
            self.network.metadata.requested = true;
            return;
        };
        if self.network.ready(leader, out) {
            let correlation = self.network.send(leader, message, out);
            self.partitions[place].request = Some((leader, correlation, position));
        }
    }

    /// The place of the partition that waits for the answer `correlation` of `broker`, and the
    /// position that was asked about. None if it does not wait any more.
    pub(super) fn asker(
        &self,
        broker: BrokerIndex,
        correlation: u32,
    ) -> Option<(usize, FetchPosition)> {
        self.partitions.iter().enumerate().find_map(|(place, partition)| {
            let (b, c, position) = partition.request?;
            (b == broker && c == correlation).then_some((place, position))
        })
    }

    /// Takes the answer where the position's epoch ends (`maybeCompleteValidation`).
    pub(super) fn handle_epoch_end(
        &mut self,
        broker: BrokerIndex,
        correlation: u32,
        response: OffsetsForLeaderEpochResponse,
        out: &mut Outbox,
    ) {
        let Some((place, asked)) = self.asker(broker, correlation) else { return };
        let backoff = self.config.retry_backoff_ms;
        let partition = &mut self.partitions[place];
        debug_assert_eq!(partition.id, response.partition);
        if !response.error.is_none() {
            partition.refused(out.now(), backoff);
            self.network.metadata.requested = true;
            return;
        }
        partition.request = None;
        debug_assert_eq!(partition.state, FetchState::AwaitValidation);
        debug_assert_eq!(partition.position, asked, "a new position drops the request");
        let end = response.end;
        if end.end_offset < 0 || end.leader_epoch < 0 {
            // The leader knows nothing of the epoch: truncation to an unknown point.
            match self.config.auto_offset_reset {
                AutoOffsetReset::None => self.tell_truncation(place, out),
                _ => self.reset(place, out),
            }
        } else if end.end_offset < asked.offset {
            self.truncated(place, end.end_offset, end.leader_epoch, out);
        } else {
            partition.seek(asked);
        }
    }

    /// The log was truncated below the position. With any reset policy, the consumer silently goes
    /// back to where the logs diverge. Without one, the application gets an error.
    fn truncated(&mut self, place: usize, offset: i64, offset_epoch: i32, out: &mut Outbox) {
        let partition = &mut self.partitions[place];
        let id = partition.id;
        if self.config.auto_offset_reset == AutoOffsetReset::None {
            return self.tell_truncation(place, out);
        }
        partition.seek(FetchPosition { offset, offset_epoch, ..partition.position });
        partition.forget_progress();
        out.emit(Event::PositionReset { partition: id, to: offset });
    }

    /// The application gets an error and must seek (case u1).
    fn tell_truncation(&mut self, place: usize, out: &mut Outbox) {
        let partition = &mut self.partitions[place];
        partition.fail();
        let error = ErrorCode::LogTruncation;
        out.emit(Event::ConsumerFailed { partition: partition.id, error });
    }

    /// The position is not valid: does what `auto.offset.reset` says (R9.7).
    pub(super) fn reset(&mut self, place: usize, out: &mut Outbox) {
        let partition = &mut self.partitions[place];
        match self.config.auto_offset_reset {
            AutoOffsetReset::Earliest => {
                let last_read = partition.last_read.filter(|_| self.config.goes_back_a_minute);
                let since = last_read.and_then(|time| time.0.checked_sub(REWIND.0)).map(Time);
                partition.await_reset(
                    since.map_or(ListOffsetsTimestamp::Earliest, ListOffsetsTimestamp::Since),
                );
            }
            AutoOffsetReset::Latest => partition.await_reset(ListOffsetsTimestamp::Latest),
            AutoOffsetReset::None => {
                partition.fail();
                let error = ErrorCode::OffsetOutOfRange;
                out.emit(Event::ConsumerFailed { partition: partition.id, error });
            }
        }
    }

    /// Takes the answer to the question for the log's start or end (R9.5).
    pub(super) fn handle_offset(
        &mut self,
        broker: BrokerIndex,
        correlation: u32,
        response: ListOffsetsResponse,
        out: &mut Outbox,
    ) {
        let Some((place, _)) = self.asker(broker, correlation) else { return };
        let backoff = self.config.retry_backoff_ms;
        let metadata = &self.network.metadata;
        let (leader, leader_epoch) = (metadata.leader(place), metadata.leader_epoch(place));
        let partition = &mut self.partitions[place];
        debug_assert!(matches!(partition.state, FetchState::AwaitReset(_)));
        if !response.error.is_none() {
            partition.refused(out.now(), backoff);
            let (partition, error) = (partition.id, response.error);
            out.emit(Event::OffsetRefused { partition, error });
            self.network.metadata.requested = true;
            return;
        }
        // Without an epoch of its own the position is not validated.
        let offset_epoch = UNKNOWN_EPOCH;
        let offset = match partition.state {
            FetchState::AwaitReset(ListOffsetsTimestamp::Since(_)) => {
                response.offset.min(partition.position.offset)
            }
            _ => response.offset,
        };
        partition.seek(FetchPosition { offset, offset_epoch, leader, leader_epoch });
        out.emit(Event::PositionReset { partition: partition.id, to: offset });
        self.as_member(|member, consumer| member.position_was_reset(consumer, place));
        if response.leader_epoch > leader_epoch {
            // Somebody has led since whom the metadata do not know.
            self.network.metadata.requested = true;
        }
    }
}
