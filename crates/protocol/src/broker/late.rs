//! Answers to fetches that are sent some time after they were handled. What a broker sends of its
//! log is read from the file only then (KAFKA-18723, S16).

use super::hosted::SessionId;
use super::{Broker, Timer};
use crate::io::Outbox;
use crate::message::{FetchPartitionResponse, FetchResponse, RequestId};
use crate::one_or_many::OneOrMany;
use crate::partition::Partition;
use crate::time::{Micros, Time};
use crate::types::{BatchKind, Offset, RecordBatch};

#[derive(Clone, Debug)]
pub(super) struct LateFetch {
    due: Time,
    pub to: RequestId,
    partitions: OneOrMany<FetchPartitionResponse>,
}

impl Broker {
    /// Answers a fetch, now or after `fetch_send_time`.
    pub(super) fn answer_fetch(
        &mut self,
        to: RequestId,
        session: Option<SessionId>,
        partitions: OneOrMany<FetchPartitionResponse>,
        out: &mut Outbox,
    ) {
        if let Some(id) = session {
            self.partitions.answered(id, &partitions);
        }
        let wait = self.known.config.fetch_send_time;
        if wait == Micros::ZERO {
            return self.respond(to, FetchResponse { partitions }, out);
        }
        let due = out.now() + wait;
        self.timers.set_earliest(Timer::Sending as usize, due);
        self.sending.push(LateFetch { due, to, partitions });
    }

    /// Sends what is due, with the records that the log has by now: the range of the file was
    /// settled when the fetch was handled, its content is not.
    pub(super) fn send_late(&mut self, out: &mut Outbox) {
        let now = out.now();
        while let Some(i) = self.sending.iter().position(|late| late.due <= now) {
            let LateFetch { to, mut partitions, .. } = self.sending.remove(i);
            partitions.iter_mut().for_each(|answer| self.read_again(answer));
            self.respond(to, FetchResponse { partitions }, out);
        }
        let next = self.sending.iter().map(|late| late.due).min().unwrap_or(Time::NEVER);
        self.set(Timer::Sending, next);
    }

    /// The records of the answers that wait to be sent.
    pub fn unsent_records(&self) -> impl Iterator<Item = &RecordBatch> {
        self.sending.iter().flat_map(|late| &late.partitions).flat_map(|answer| &answer.records)
    }

    fn read_again(&self, answer: &mut FetchPartitionResponse) {
        let range: Option<(Offset, Offset)> = {
            let first = answer.records.iter().next().map(|batch| batch.base_offset);
            let last = answer.records.iter().last().map(|batch| batch.next_offset());
            first.zip(last)
        };
        let Some((from, end)) = range else { return };
        let partition = self.partition(answer.partition);
        let read = |partition: &Partition| partition.log.read(from, end, u64::MAX);
        let aborted = answer.records.iter().any(|batch| batch.kind == BatchKind::Aborted);
        // A consumer already knows which transactions of this range to leave out.
        if !aborted {
            answer.records = partition.map(read).unwrap_or_default();
        }
        answer.contents = partition.map(|it| it.log.records().contents.clone()).unwrap_or_default();
    }
}
