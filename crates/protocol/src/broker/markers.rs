//! A coordinator sends the markers of decided transactions to the leaders of their partitions
//! (class `TransactionMarkerChannelManager`; R11.5).

use super::transactions::Entry;
use super::{Broker, RECONNECT_BACKOFF};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::internal;
use crate::io::Outbox;
use crate::message::{Envelope, Message, ProducePartition, ProduceRequest};
use crate::time::Time;
use crate::transaction::{TransactionState, TransactionalId};
use crate::types::{Acks, LeaderEpoch, NodeId, PartitionId};

/// A partition that lacks its marker.
#[derive(Clone, Copy, Debug)]
pub(super) struct Unmarked {
    pub partition: PartitionId,
    /// [`Time::NEVER`] while the marker is on its way, or if a leader has refused it for good.
    pub not_before: Time,
}

impl Unmarked {
    pub(crate) fn new(partition: PartitionId) -> Unmarked {
        Unmarked { partition, not_before: Time::ZERO }
    }
}

/// A marker on its way.
#[derive(Clone, Copy, Debug)]
pub(super) struct Marker {
    id: TransactionalId,
    pub partition: PartitionId,
    coordinator_epoch: LeaderEpoch,
}

impl Broker {
    /// Drops the markers that are due for partitions without a leader (KAFKA-20734, R11.10), and
    /// those for deleted partitions (R6.54).
    pub(super) fn skip_leaderless(&self, entry: &mut Entry, out: &mut Outbox) {
        entry.unmarked.retain(|&Unmarked { partition, not_before }| {
            let is_skipped = self.known.features.leaderless_markers_are_skipped
                && not_before <= out.now()
                && self.known.image.partition(partition).is_some_and(|it| it.leader.is_none());
            if is_skipped {
                out.emit(Event::MarkerSkipped { partition, id: entry.stored.id });
            }
            !is_skipped && !self.known.image.has_deleted(partition)
        });
    }

    /// Sends each leader that is free all of its markers in one request.
    pub(super) fn send_markers(&mut self, out: &mut Outbox) {
        while let Some(markers) = self.transactions().markers.overdue(out) {
            self.markers_lost(&markers, out);
        }
        let (now, timeout) = (out.now(), self.known.config.request_timeout_ms);
        let Some(mut own) = self.transactions.take() else { return };
        let mut due: Vec<(NodeId, Marker, ProducePartition)> = Vec::new();
        for shard in own.coordinator.shards.iter_mut().filter(|shard| shard.loaded_at <= now) {
            let coordinator_epoch = shard.state.coordinator_epoch;
            for entry in &mut shard.state.entries {
                let TransactionState::Prepare(decision) = entry.stored.state else { continue };
                for unmarked in entry.unmarked.iter_mut().filter(|it| it.not_before <= now) {
                    let (id, partition) = (entry.stored.id, unmarked.partition);
                    let leader = self.live_leader(Some(partition));
                    let Some(leader) = leader.filter(|it| own.markers.is_ready(*it, now)) else {
                        continue;
                    };
                    unmarked.not_before = Time::NEVER;
                    let batch = internal::marker(decision, entry.stored.marker, coordinator_epoch);
                    due.push((
                        leader,
                        Marker { id, partition, coordinator_epoch },
                        ProducePartition { partition, batch },
                    ));
                }
            }
        }
        while let Some(&(leader, ..)) = due.first() {
            let (markers, batches): (Vec<_>, Vec<_>) =
                due.extract_if(.., |it| it.0 == leader).map(|it| (it.1, it.2)).unzip();
            let partitions = batches.into_iter().collect();
            let request =
                ProduceRequest { acks: Acks::All, timeout, partitions, transaction: None };
            own.markers.send((leader, timeout), Box::new(request).into(), markers, out);
        }
        self.transactions = Some(own);
    }

    pub(super) fn markers_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        let Message::WriteTxnMarkersResponse(response) = &envelope.message else { return };
        let markers = self.transactions().markers.answered(envelope).unwrap_or_default();
        for (marker, outcome) in markers.iter().zip(&response.partitions) {
            self.marker_ended(marker, outcome.error, out.now());
        }
    }

    pub(super) fn markers_lost(&mut self, markers: &[Marker], out: &Outbox) {
        for marker in markers {
            self.marker_ended(marker, ErrorCode::NetworkException, out.now());
        }
    }

    fn marker_ended(&mut self, marker: &Marker, error: ErrorCode, now: Time) {
        let shards = self.transactions().coordinator.shards.iter_mut();
        let mut same = shards.filter(|it| it.state.coordinator_epoch == marker.coordinator_epoch);
        let Some(entry) = same.find_map(|shard| shard.state.entry(marker.id)) else { return };
        let Some(index) = entry.unmarked.iter().position(|it| it.partition == marker.partition)
        else {
            return;
        };
        match error {
            ErrorCode::None => drop(entry.unmarked.remove(index)),
            // Another coordinator has gone on with this id.
            ErrorCode::InvalidProducerEpoch | ErrorCode::TransactionCoordinatorFenced => {}
            _ => entry.unmarked[index].not_before = now + RECONNECT_BACKOFF,
        }
    }
}
