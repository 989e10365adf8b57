//! Notes on a program's requests, and on the responses that reached it.

use crate::ledger::groups::key;
use crate::recording::history::ProgramHistory;
use crate::recording::series::Series;
use crate::recording::value_runs::ValueRuns;
use highwater_protocol::message::{
    Connection, FetchPartitionResponse, Message, ProduceRequest, TransactionCall,
};
use highwater_protocol::transaction::{Decision, Ending, Identity};
use highwater_protocol::{
    Acks, BatchKind, ErrorCode, Input, Offset, PartitionId, ProducerId, Time,
};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default)]
pub(crate) struct ProgramNotes {
    /// Ascending by value, without gaps. A retry adds none.
    pub(super) batches: Vec<Batch>,
    pub(super) refusals: BTreeMap<ErrorCode, u64>,
    pub(super) reads: BTreeMap<PartitionId, Reads>,
    /// Requests without a response, by connection and correlation id.
    asked: BTreeMap<(Connection, u32), Asked>,
    /// The batches of transactions that haven't ended, by the producer's id and epoch.
    open: BTreeMap<(ProducerId, i16), Vec<usize>>,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Batch {
    pub first: u64,
    pub count: u32,
    pub partition: PartitionId,
    pub acks: Acks,
    /// With acks=0, when it was sent, and no offset.
    pub acknowledged: Option<(Time, Option<Offset>)>,
    /// What a coordinator has confirmed. A batch outside a transaction counts as committed.
    pub ending: Ending,
}

impl Batch {
    pub fn end(&self) -> u64 {
        self.first + u64::from(self.count)
    }
}

/// The program's fetches of one partition.
#[derive(Clone, Debug)]
pub(super) struct Reads {
    /// By leader epoch and offset; see [`key`].
    pub fetched: ValueRuns,
    /// The lowest and the latest offset that it has fetched from.
    pub lowest: Offset,
    pub position: Offset,
}

/// Lists are in the order of the request, which is that of the response.
#[derive(Clone, Debug)]
enum Asked {
    Produce(Vec<usize>),
    Fetch(Vec<Offset>),
    /// With the number of batches until then.
    End(Identity, Decision, usize),
}

impl ProgramNotes {
    pub(crate) fn note(&mut self, time: Time, input: &Input, history: &mut ProgramHistory) {
        match input {
            Input::Message(envelope) => {
                let id = (envelope.connection, envelope.correlation);
                if let Some(asked) = self.asked.remove(&id) {
                    self.note_response(time, asked, &envelope.message, history);
                } else if let Some(asked) = self.note_request(time, &envelope.message, history) {
                    self.asked.insert(id, asked);
                }
            }
            Input::Disconnected(closed) => self.asked.retain(|(own, _), _| own != closed),
            Input::Start | Input::Timeout | Input::Command(_) => {}
        }
    }

    fn note_request(
        &mut self,
        time: Time,
        request: &Message,
        history: &mut ProgramHistory,
    ) -> Option<Asked> {
        match request {
            Message::ProduceRequest(request) => {
                history.written.extend(request.partitions.iter().map(|it| it.partition));
                let batches = self.note_batches(request);
                if request.acks != Acks::None {
                    return Some(Asked::Produce(batches));
                }
                batches.into_iter().for_each(|it| self.acknowledge(it, (time, None), history));
                None
            }
            Message::FetchRequest(request) => {
                history.read.extend(request.partitions.iter().map(|it| it.partition));
                Some(Asked::Fetch(request.partitions.iter().map(|it| it.fetch_offset).collect()))
            }
            Message::TransactionRequest(request) => {
                let TransactionCall::End(decision) = request.call else { return None };
                Some(Asked::End(request.producer?, decision, self.batches.len()))
            }
            _ => None,
        }
    }

    /// The index of each batch of a request.
    fn note_batches(&mut self, request: &ProduceRequest) -> Vec<usize> {
        let mut indices = Vec::new();
        for part in &request.partitions {
            let (first, count) = (part.batch.first_value, part.batch.count);
            let index = self.batches.partition_point(|batch| batch.first < first);
            if index == self.batches.len() {
                let (partition, acks) = (part.partition, request.acks);
                let mut ending = Ending::Committed;
                if part.batch.kind.is_transactional() {
                    let producer = (part.batch.producer_id, part.batch.producer_epoch);
                    self.open.entry(producer).or_default().push(index);
                    ending = Ending::Unknown;
                }
                self.batches.push(Batch {
                    first,
                    count,
                    partition,
                    acks,
                    acknowledged: None,
                    ending,
                });
            }
            indices.push(index);
        }
        indices
    }

    fn note_response(
        &mut self,
        time: Time,
        asked: Asked,
        response: &Message,
        history: &mut ProgramHistory,
    ) {
        match (asked, response) {
            (Asked::Produce(batches), Message::ProduceResponse(response)) => {
                for (index, answer) in batches.into_iter().zip(&response.partitions) {
                    match answer.error {
                        ErrorCode::None => {
                            self.acknowledge(index, (time, Some(answer.base_offset)), history);
                        }
                        error => *self.refusals.entry(error).or_default() += 1,
                    }
                }
            }
            (Asked::Fetch(offsets), Message::FetchResponse(response)) => {
                let answers = offsets.into_iter().zip(&response.partitions);
                for (offset, answer) in answers.filter(|(_, answer)| !answer.is_urgent()) {
                    add(&mut history.fetched, time, self.note_read(offset, answer));
                }
            }
            (Asked::End(producer, decision, until), Message::TransactionResponse(response))
                if response.error.is_none() =>
            {
                let ending = match decision {
                    Decision::Commit => Ending::Committed,
                    Decision::Abort => Ending::Aborted,
                };
                let open = self.open.get_mut(&(producer.id, producer.epoch)).into_iter();
                let ended = open.flat_map(|open| open.extract_if(.., |index| *index < until));
                ended.for_each(|index| self.batches[index].ending = ending);
            }
            _ => {}
        }
    }

    fn acknowledge(
        &mut self,
        index: usize,
        how: (Time, Option<Offset>),
        history: &mut ProgramHistory,
    ) {
        let batch = &mut self.batches[index];
        if batch.acknowledged.replace(how).is_none() {
            add(&mut history.acknowledged, how.0, batch.count.into());
        }
    }

    /// Returns how many records the answer has from `offset` on.
    fn note_read(&mut self, offset: Offset, answer: &FetchPartitionResponse) -> u64 {
        let new = || Reads { fetched: ValueRuns::default(), lowest: offset, position: offset };
        let reads = self.reads.entry(answer.partition).or_insert_with(new);
        (reads.lowest, reads.position) = (reads.lowest.min(offset), offset);
        let mut sum = 0;
        for batch in answer.records.iter().filter(|it| !matches!(it.kind, BatchKind::Marker(_))) {
            let first = batch.base_offset.max(offset);
            let count = (batch.next_offset() - first).unsigned_abs();
            reads.fetched.insert(key(batch.leader_epoch, first), count);
            sum += count;
        }
        sum
    }

    pub(crate) fn bytes(&self) -> u64 {
        (self.batches.len() * size_of::<Batch>()) as u64
    }
}

fn add(series: &mut Series, time: Time, more: u64) {
    if more > 0 {
        series.push(time, series.last().unwrap_or(0) + more as i64);
    }
}
