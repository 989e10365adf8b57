//! How the partitions of a fetch share the limit of its response (`ReplicaManager.readFromLog`,
//! `FetchSession`; R3.2, KIP-74).

use super::Broker;
use super::fetch::size;
use crate::message::{Connection, FetchPartition, FetchPartitionResponse, FetchRequest};
use crate::order;
use crate::time::Time;
use crate::types::{Offset, PartitionId};

/// The room that is left in a response.
#[derive(Clone, Copy, Debug)]
pub(super) struct Room {
    pub bytes: u64,
    /// No partition has given records yet, so the next batch comes whatever its size
    /// (`minOneMessage`).
    is_first: bool,
}

impl Room {
    pub(crate) fn of(request: &FetchRequest) -> Room {
        Room { bytes: request.max_bytes.into(), is_first: true }
    }

    /// Whether a partition may give these records. A log reads one batch in any case.
    pub(crate) fn admits(self, fetch: &FetchPartition, answer: &FetchPartitionResponse) -> bool {
        self.is_first || size(answer) <= self.bytes.min(fetch.max_bytes.into())
    }

    /// A partition with more records before `end` fills its limit with the start of the next batch.
    pub(crate) fn take(
        &mut self,
        fetch: &FetchPartition,
        answer: &FetchPartitionResponse,
        end: Offset,
    ) {
        if let Some(last) = answer.records.last() {
            let filled = if last.next_offset() < end { fetch.max_bytes.into() } else { 0 };
            let bytes = self.bytes.saturating_sub(size(answer).max(filled));
            *self = Room { bytes, is_first: false };
        }
    }
}

/// For each fetcher that lacked room last time, the partitions that it has got records of since the
/// shortage began, the latest last. Kafka reads them after the others, so that none starves.
#[derive(Clone, Debug, Default)]
pub(super) struct Turns(Vec<(Connection, Vec<PartitionId>)>);

impl Turns {
    fn of(&self, connection: &Connection) -> Option<&[PartitionId]> {
        self.0.iter().find(|(own, _)| own.is_like(connection)).map(|(_, served)| &served[..])
    }

    /// Notes a response that is sent. `is_short` says that a partition had no room in it.
    #[inline]
    pub(crate) fn note(
        &mut self,
        to: Connection,
        answers: &[FetchPartitionResponse],
        is_short: bool,
    ) {
        let mut given = answers.iter().filter(|it| !it.records.is_empty()).map(|it| it.partition);
        if !is_short && self.0.is_empty() {
            return;
        }
        let Some(first) = given.next() else { return };
        let mut served = self.of(&to).unwrap_or_default().to_vec();
        self.0.retain(|(own, _)| !own.is_like(&to));
        if is_short {
            let given = order::distinct(given.chain([first]));
            let is_given = |id: &PartitionId| given.binary_search(id).is_ok();
            let new: Vec<_> = given.iter().copied().filter(|id| !served.contains(id)).collect();
            let again: Vec<_> = served.iter().copied().filter(is_given).collect();
            served.retain(|id| !is_given(id));
            served.extend(new.into_iter().chain(again));
            self.0.push((to, served));
        }
    }
}

impl Broker {
    /// The room for each partition of a request, if they aren't read in its order.
    pub(super) fn rooms_by_turn(
        &self,
        to: &Connection,
        request: &FetchRequest,
        now: Time,
    ) -> Option<Vec<Room>> {
        let served = self.turns.of(to)?;
        let turn = |fetch: &FetchPartition| served.iter().position(|id| *id == fetch.partition);
        let mut places: Vec<_> = request.partitions.iter().map(turn).zip(0_usize..).collect();
        order::sort(&mut places);
        let mut room = Room::of(request);
        let mut rooms = vec![room; places.len()];
        for (_, place) in places {
            let fetch = &request.partitions[place];
            let answer = self.read_partition(request, fetch, room.bytes);
            rooms[place] = room;
            let end = self.readable_end(request, fetch.partition, now);
            let is_given = fetch.fetch_offset < end
                && room.admits(fetch, &answer)
                && self.preferred_read_replica(request, fetch, answer.error).is_none();
            if is_given {
                room.take(fetch, &answer, end);
            }
        }
        Some(rooms)
    }
}
