//! Notes on a program's requests, and on the responses that reached it.

use super::ProgramLedger;
use super::reads::Reads;
use super::writes::Writes;
use crate::journal::Socket;
use crate::ledger::Sources;
use crate::ledger::locations::Locations;
use crate::recording::history::ProgramHistory;
use crate::recording::series::Series;
use highwater_protocol::group::GroupId;
use highwater_protocol::message::{Connection, Envelope, Message, TransactionCall};
use highwater_protocol::program::Handle;
use highwater_protocol::transaction::{Decision, Identity};
use highwater_protocol::{
    Acks, BatchKind, ErrorCode, FactId, Input, NodeId, Offset, PartitionId, RecordBatch, Time,
};
use std::collections::BTreeMap;
use std::fmt::Debug;

/// The recorder's view of [`ProgramNotes`]. Only a journal's first entry makes one, so a build
/// without journals, such as the page, links none of its code.
pub(crate) trait Witness: Debug {
    fn note_client(&mut self, socket: Socket, id: Handle);

    /// Notes what the program's stand-in sends or gets.
    fn note(&mut self, time: Time, input: &Input, history: &mut ProgramHistory);

    fn note_commit(&mut self, group: GroupId, partition: PartitionId, offset: Offset);

    /// Joins the program's neighbours among batches that logs have just lost. They differ in their
    /// sizes and producer ids, which no longer matter.
    fn join(&self, removed: &mut Vec<(FactId, PartitionId, RecordBatch)>);

    /// Notes the new entries at the end of all runs that were deleted on purpose.
    fn note_expired(&mut self, all: &[(PartitionId, RecordBatch)]);

    fn ledger(&self, sources: &Sources, locations: &Locations) -> ProgramLedger;

    fn copy(&self) -> Box<dyn Witness>;
}

impl Clone for Box<dyn Witness> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ProgramNotes {
    node: NodeId,
    writes: Writes,
    reads: Reads,
    refusals: BTreeMap<ErrorCode, u64>,
    /// Requests without a response, by connection and correlation id.
    asked: BTreeMap<(Connection, u32), Asked>,
    /// How many deleted runs were noted.
    expired: usize,
}

/// Lists are in the order of the request, which is that of the response.
#[derive(Clone, Debug)]
enum Asked {
    /// The first value of each batch.
    Produce(Vec<u64>),
    /// The stretch and the offset of each partition.
    Fetch(Vec<(usize, Offset)>),
    /// With the transaction's last batch.
    End(Identity, u64, Decision),
}

impl Witness for ProgramNotes {
    fn note_client(&mut self, socket: Socket, id: Handle) {
        self.reads.note_client(socket.serial, id);
    }

    fn note(&mut self, time: Time, input: &Input, history: &mut ProgramHistory) {
        match input {
            Input::Message(envelope) => {
                let id = (envelope.connection, envelope.correlation);
                if let Some(asked) = self.asked.remove(&id) {
                    self.note_response(time, asked, envelope, history);
                } else if let Some(asked) = self.note_request(time, envelope, history) {
                    self.asked.insert(id, asked);
                }
            }
            Input::Disconnected(closed) => {
                self.asked.retain(|(own, _), _| own != closed);
                self.reads.note_closed(closed.generation);
            }
            Input::Start | Input::Timeout | Input::Command(_) => {}
        }
    }

    fn note_commit(&mut self, group: GroupId, partition: PartitionId, offset: Offset) {
        self.reads.note_commit(group, partition, offset);
    }

    fn join(&self, removed: &mut Vec<(FactId, PartitionId, RecordBatch)>) {
        removed.dedup_by(|(fact, id, next), (last_fact, last_id, last)| {
            let kind = |it: &RecordBatch| (it.producer, it.kind, it.leader_epoch);
            let end = (last.next_offset(), last.first_value + u64::from(last.count));
            let follows = (*fact, *id, kind(next)) == (*last_fact, *last_id, kind(last))
                && (last.producer, last.kind) == (self.node, BatchKind::Data)
                && end == (next.base_offset, next.first_value);
            if follows {
                last.count += next.count;
            }
            follows
        });
    }

    fn note_expired(&mut self, all: &[(PartitionId, RecordBatch)]) {
        let new = &all[std::mem::replace(&mut self.expired, all.len())..];
        for own in new.chunk_by(|a, b| a.0 == b.0 && a.1.next_offset() <= b.1.base_offset) {
            let runs = Vec::from_iter(own.iter().map(|(_, run)| *run));
            self.reads.note_expired(own[0].0, &runs);
            for run in runs.iter().filter(|run| run.producer == self.node) {
                self.writes.note_expired(run);
            }
        }
    }

    fn ledger(&self, sources: &Sources, locations: &Locations) -> ProgramLedger {
        let (fetched, sent) = (self.reads.fetched(), &sources.history.program.fetched);
        let (unfetched, skipped, reset_past) = self.reads.missed(sources);
        ProgramLedger {
            refusals: self.refusals.iter().map(|(error, count)| (*error, *count)).collect(),
            fetched,
            fetched_again: sent.last().unwrap_or(0).unsigned_abs() - fetched,
            unfetched,
            skipped,
            reset_past,
            fetched_after_commit: self.reads.fetched_after_commit(),
            read_under_one_id: self.reads.read_under_one_id(),
            ..self.writes.ledger(sources, locations)
        }
    }

    fn copy(&self) -> Box<dyn Witness> {
        Box::new(self.clone())
    }
}

impl ProgramNotes {
    pub(crate) fn new(node: NodeId) -> ProgramNotes {
        let (writes, reads, refusals, asked) = Default::default();
        ProgramNotes { node, writes, reads, refusals, asked, expired: 0 }
    }

    fn note_request(
        &mut self,
        time: Time,
        request: &Envelope,
        history: &mut ProgramHistory,
    ) -> Option<Asked> {
        let connection = request.connection.generation;
        match &request.message {
            Message::ProduceRequest(request) => {
                history.written.extend(request.partitions.iter().map(|it| it.partition));
                request.partitions.iter().for_each(|it| self.writes.note_sent(it, request.acks));
                let batches = request.partitions.iter().map(|it| it.batch.first_value);
                if request.acks != Acks::None {
                    return Some(Asked::Produce(batches.collect()));
                }
                let new = batches.map(|first| self.writes.acknowledge(first, time, None));
                add(&mut history.acknowledged, time, new.sum());
                None
            }
            Message::SessionlessFetchRequest(request) => {
                history.read.extend(request.partitions.iter().map(|it| it.partition));
                let each = request.partitions.iter().map(|it| {
                    let offset = it.fetch_offset;
                    (self.reads.note_fetch(connection, it.partition, offset), offset)
                });
                Some(Asked::Fetch(each.collect()))
            }
            Message::GroupRequest(request) => {
                self.reads.note_group_request(connection, request);
                None
            }
            Message::TransactionRequest(request) => {
                let TransactionCall::End(decision) = request.call else { return None };
                let producer = request.producer?;
                Some(Asked::End(producer, self.writes.last_open(producer)?, decision))
            }
            _ => None,
        }
    }

    fn note_response(
        &mut self,
        time: Time,
        asked: Asked,
        response: &Envelope,
        history: &mut ProgramHistory,
    ) {
        let connection = response.connection.generation;
        match (asked, &response.message) {
            (Asked::Produce(batches), Message::ProduceResponse(response)) => {
                for (first, answer) in batches.into_iter().zip(&response.partitions) {
                    match answer.error {
                        ErrorCode::None => {
                            let new =
                                self.writes.acknowledge(first, time, Some(answer.base_offset));
                            add(&mut history.acknowledged, time, new);
                        }
                        error => *self.refusals.entry(error).or_default() += 1,
                    }
                }
            }
            (Asked::Fetch(fetches), Message::FetchResponse(response)) => {
                let answers = fetches.into_iter().zip(&response.partitions);
                let counts = answers.filter(|(_, answer)| !answer.is_urgent()).filter_map(
                    |(fetch, answer)| self.reads.note_answer(connection, fetch, answer),
                );
                add(&mut history.fetched, time, counts.sum());
            }
            (Asked::End(producer, last, decision), Message::TransactionResponse(response))
                if response.error.is_none() =>
            {
                self.writes.end_transaction(producer, last, decision);
            }
            _ => {}
        }
    }
}

fn add(series: &mut Series, time: Time, more: u64) {
    if more > 0 {
        series.push(time, series.last().unwrap_or(0) + more as i64);
    }
}
