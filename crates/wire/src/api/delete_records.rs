//! DeleteRecords.

use crate::call::{Answers, Call, Later, State, code, millis};
use crate::topics::Slot;
use highwater_protocol::program::{Query, QueryAnswer};
use kafka_protocol::messages::delete_records_response::{
    DeleteRecordsPartitionResult, DeleteRecordsTopicResult,
};
use kafka_protocol::messages::{DeleteRecordsRequest, DeleteRecordsResponse, TopicName};
use std::collections::BTreeSet;
use uuid::Uuid;

pub(super) fn delete(
    call: &mut Call,
    request: DeleteRecordsRequest,
) -> impl Later<DeleteRecordsResponse> + use<> {
    let (mut asked, mut starts, mut seen) = (Vec::new(), Vec::new(), BTreeSet::new());
    for topic in request.topics {
        let (topics, mut slots) = (&call.state.topics, Vec::new());
        for own in topic.partitions {
            let id = topics.once((&topic.name, Uuid::nil()), own.partition_index, &mut seen);
            let id = id.and_then(|id| topics.with_bytes(id));
            starts.extend(id.map(|id| (id, own.offset)));
            slots.push((own.partition_index, id));
        }
        asked.push((topic.name, slots));
    }
    call.query(Query::DeleteRecords(starts, millis(request.timeout_ms)));
    move |_: &mut State, answers: &mut Answers| {
        let QueryAnswer::DeleteRecords(results) = answers.query() else {
            unreachable!("it was asked for")
        };
        let mut results = results.into_iter().map(|(error, low)| (code(error), low));
        let mut partition = |(index, slot): Slot| {
            let (error, low) = match slot {
                Ok(_) => results.next().expect("each partition has an answer"),
                Err(error) => (error, -1),
            };
            let own = DeleteRecordsPartitionResult::default().with_partition_index(index);
            own.with_error_code(error).with_low_watermark(low)
        };
        let topic = |(name, slots): (TopicName, Vec<Slot>)| {
            let partitions = slots.into_iter().map(&mut partition).collect();
            DeleteRecordsTopicResult::default().with_name(name).with_partitions(partitions)
        };
        DeleteRecordsResponse::default().with_topics(asked.into_iter().map(topic).collect())
    }
}
