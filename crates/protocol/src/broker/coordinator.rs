//! What the coordinators of groups and of transactions share: the leader of a partition of an
//! internal topic loads its log, keeps the state in memory, and appends each change (R10.1, R10.5).

use super::Broker;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::internal::{self, Content};
use crate::io::Outbox;
use crate::log::Records;
use crate::time::{Micros, Time};
use crate::transaction::Identity;
use crate::types::{Acks, BatchKind, NodeId, Offset, PartitionId};
use std::ops::Range;

/// How long a new coordinator reads its partition. A small one takes some milliseconds.
const LOAD_TIME: Micros = Micros::from_millis(10);

/// A broker's part in one internal topic.
#[derive(Clone, Debug)]
pub(super) struct Coordinator<S> {
    /// The ids of the topic's partitions.
    partitions: Range<u16>,
    /// One for each of them that this broker leads.
    pub shards: Vec<Shard<S>>,
}

#[derive(Clone, Debug)]
pub(super) struct Shard<S> {
    pub partition: PartitionId,
    pub loaded_at: Time,
    pub state: S,
}

impl<S> Coordinator<S> {
    pub(crate) fn new(partitions: Range<u16>) -> Coordinator<S> {
        Coordinator { partitions, shards: Vec::new() }
    }

    pub(crate) fn is_about(&self, id: PartitionId) -> bool {
        self.partitions.contains(&id.0)
    }

    /// Takes a shard out to work on it. Meanwhile its own appends don't call back into it.
    pub(crate) fn take(&mut self, id: PartitionId) -> Option<Shard<S>> {
        let index = self.shards.iter().position(|shard| shard.partition == id)?;
        Some(self.shards.swap_remove(index))
    }
}

impl<S> Shard<S> {
    /// A shard whose `state` is being read from `log`.
    pub(crate) fn loading(partition: PartitionId, log: &Records, state: S, now: Time) -> Shard<S> {
        let loaded_at = if log.contents.is_empty() { now } else { now + LOAD_TIME };
        Shard { partition, loaded_at, state }
    }

    pub(crate) fn check_loaded(&self, now: Time) -> Result<(), ErrorCode> {
        if now < self.loaded_at { Err(ErrorCode::CoordinatorLoadInProgress) } else { Ok(()) }
    }
}

impl Broker {
    /// The leader of a partition, if it is alive as far as this broker knows.
    pub(super) fn live_leader(&self, partition: Option<PartitionId>) -> Option<NodeId> {
        let image = &self.known.image;
        let leader = image.partition(partition?)?.leader?;
        image.broker(leader).is_some_and(|broker| !broker.fenced).then_some(leader)
    }

    /// This broker has become the leader of a partition, which may be an internal one.
    pub(super) fn load_coordinators(&mut self, id: PartitionId, out: &mut Outbox) {
        // Until it has registered, a new process sees the leaderships of its predecessor.
        let registered = self.known.image.broker(self.known.id).map(|own| own.incarnation);
        if self.zookeeper.is_some() || registered == Some(self.lifecycle.incarnation) {
            let cause = out.cause();
            self.load_groups(id, out);
            self.load_transactions(id, out);
            out.resume(cause);
        }
    }

    /// Appends one batch to a partition that this broker leads, as part of a producer's transaction
    /// or not. Returns the new log end offset.
    pub(super) fn write_state(
        &mut self,
        id: PartitionId,
        (content, producer): (Content, Option<Identity>),
        acks: Acks,
        out: &mut Outbox,
    ) -> Result<Offset, ErrorCode> {
        let partition = self.partition(id).ok_or(ErrorCode::NotCoordinator)?;
        if partition.check_append(acks, &self.known.features).is_err() {
            return Err(ErrorCode::CoordinatorNotAvailable);
        }
        if !self.write_to_log(id, out) {
            return Err(ErrorCode::NotCoordinator);
        }
        let count = match &content {
            Content::Group(_, record) => record.count(),
            Content::Transaction(_) => 1,
        };
        let kind =
            if producer.is_some() { BatchKind::TransactionalState } else { BatchKind::State };
        // The number of a fact tells this batch from any other at the same offset.
        let batch = internal::batch(kind, count, out.next_fact().0.into(), producer);
        let partition = self.partitions.get_mut(id).expect("hosted");
        let end = partition.append_as_leader(batch, acks, &self.known.features)?.required_offset;
        partition.log.contents_mut().write(end - 1, content);
        partition.note_flush(out.now());
        out.emit(Event::Appended { partition: id, end, count });
        self.advance(id, out);
        Ok(end)
    }
}
