//! Which of a program's records can still reach a reader, so that their bytes must be kept.

use super::{Outside, Request};
use crate::recording::value_runs::ValueRuns;
use crate::run::Run;
use highwater_protocol::message::Message;
use highwater_protocol::program::QueryAnswer;
use highwater_protocol::{PartitionId, RecordBatch};
use std::ops::Range;

impl Run {
    /// Gives a test whether any of some values of the program's records is in a log, on the disk of
    /// a stopped broker, in a message or in one of the `arrived` responses. It is valid only for
    /// the records of the partitions that are meant.
    pub fn held_values<'a>(
        &'a self,
        is_meant: &dyn Fn(PartitionId) -> bool,
        arrived: &[&'a Message],
    ) -> impl Fn(Range<u64>) -> bool + use<> {
        let (layout, world) = (&self.layout, &self.world);
        let logs = layout.brokers().flat_map(|process| world.logs(process));
        let logs = logs.filter(|(id, _)| is_meant(*id));
        let mut batches = Vec::from_iter(logs.flat_map(|(_, log)| log.records().iter()));

        let brokers = world.processes.iter().filter_map(|process| process.broker());
        batches.extend(brokers.clone().flat_map(|broker| broker.unsent_records()));
        let sent = world.outbox.messages.iter().map(|(_, posted)| &posted.envelope);
        let envelopes = sent.chain(brokers.flat_map(|broker| broker.backlog()));
        let messages = envelopes.map(|envelope| &envelope.message).chain(arrived.iter().copied());
        batches.extend(messages.flat_map(batches_of));
        for entry in &layout.journal[world.next_input - layout.forgotten..] {
            if let Outside::Request(_, _, Request::Produce(request)) = &entry.input {
                batches.extend(request.partitions.iter().map(|part| &part.batch));
            }
        }

        let (program, mut held) = (self.program_node(), ValueRuns::default());
        batches.retain(|batch| Some(batch.producer) == program);
        batches.sort_by_key(|batch| batch.first_value);
        batches.iter().for_each(|batch| held.insert(batch.first_value, batch.count.into()));
        move |values| held.has_any(values)
    }
}

fn batches_of(message: &Message) -> Vec<&RecordBatch> {
    match message {
        Message::ProduceRequest(it) => it.partitions.iter().map(|part| &part.batch).collect(),
        Message::FetchResponse(it) => it.partitions.iter().flat_map(|part| &part.records).collect(),
        Message::QueryAnswer(answer) => match &**answer {
            QueryAnswer::Batches(_, batches, _) => batches.iter().collect(),
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}
