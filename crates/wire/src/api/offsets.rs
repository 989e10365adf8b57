//! ListOffsets and OffsetForLeaderEpoch. The brokers take one partition at a time.

use crate::batch::first_from;
use crate::call::{Answers, Call, Later, State, code, next};
use crate::topics::Slot;
use bytes::BytesMut;
use highwater_protocol::message::{self as ours, ListOffsetsTimestamp, Message};
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::{ErrorCode, LeaderEpoch, Offset, RecordBatch};
use highwater_sim::journal::Request;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::list_offsets_response::{
    ListOffsetsPartitionResponse, ListOffsetsTopicResponse,
};
use kafka_protocol::messages::offset_for_leader_epoch_response::{
    EpochEndOffset, OffsetForLeaderTopicResult,
};
use kafka_protocol::messages::{
    ListOffsetsRequest, ListOffsetsResponse, OffsetForLeaderEpochRequest,
    OffsetForLeaderEpochResponse, TopicName,
};
use std::collections::BTreeSet;
use uuid::Uuid;

/// Timestamps with a meaning of their own.
const LATEST: i64 = -1;
const EARLIEST: i64 = -2;
const MAX_TIMESTAMP: i64 = -3;
const EARLIEST_LOCAL: i64 = -4;
const LATEST_TIERED: i64 = -5;

/// The first version of the request that knows a timestamp.
fn first_version(timestamp: i64) -> i16 {
    match timestamp {
        EARLIEST.. => 0,
        MAX_TIMESTAMP => 7,
        EARLIEST_LOCAL => 8,
        LATEST_TIERED => 9,
        _ => i16::MAX,
    }
}

pub(super) fn list(
    call: &mut Call,
    request: ListOffsetsRequest,
) -> impl Later<ListOffsetsResponse> + use<> {
    let (mut asked, mut seen) = (Vec::<(TopicName, Vec<Slot<i64>>)>::new(), BTreeSet::new());
    for topic in request.topics {
        let mut slots = Vec::new();
        for own in topic.partitions {
            let id =
                call.state.topics.once((&topic.name, Uuid::nil()), own.partition_index, &mut seen);
            let is_known = call.version >= first_version(own.timestamp);
            let id = if is_known { id } else { Err(ResponseError::UnsupportedVersion.code()) };
            slots.push((own.partition_index, id.map(|_| own.timestamp)));
            let Ok(partition) = id else { continue };
            let timestamp = match own.timestamp {
                EARLIEST | EARLIEST_LOCAL => ListOffsetsTimestamp::Earliest,
                _ if request.isolation_level == 1 => ListOffsetsTimestamp::LastStable,
                _ => ListOffsetsTimestamp::Latest,
            };
            let current_leader_epoch = own.current_leader_epoch.max(-1);
            let one = ours::ListOffsetsRequest {
                from_replica: false,
                partition,
                current_leader_epoch,
                timestamp,
            };
            match own.timestamp {
                0.. | MAX_TIMESTAMP => call.query(Query::Batches(one)),
                _ => call.ask(Request::ListOffsets(one)),
            }
        }
        asked.push((topic.name, slots));
    }
    let version = call.version;
    move |state: &mut State, answers: &mut Answers| {
        let mut partition = |(index, slot): Slot<i64>| {
            let own = ListOffsetsPartitionResponse::default().with_partition_index(index);
            match slot.and_then(|time| listed(state, time, answers).map_err(code)) {
                Err(error) if error == code(ErrorCode::OffsetNotAvailable) && version < 5 => {
                    own.with_error_code(code(ErrorCode::LeaderNotAvailable))
                }
                Err(error) => own.with_error_code(error),
                Ok(None) => own,
                Ok(Some((offset, timestamp, epoch))) => own
                    .with_offset(offset)
                    .with_timestamp(timestamp)
                    .with_leader_epoch(if version >= 4 { epoch } else { -1 }),
            }
        };
        let topic = |(name, slots): (TopicName, Vec<Slot<i64>>)| {
            let partitions = slots.into_iter().map(&mut partition).collect();
            ListOffsetsTopicResponse::default().with_name(name).with_partitions(partitions)
        };
        ListOffsetsResponse::default().with_topics(asked.into_iter().map(topic).collect())
    }
}

/// The offset for a time, with its timestamp and its epoch.
fn listed(
    state: &State,
    time: i64,
    answers: &mut Answers,
) -> Result<Option<(Offset, i64, LeaderEpoch)>, ErrorCode> {
    let (end, batches) = match time {
        0.. | MAX_TIMESTAMP => match answers.query() {
            QueryAnswer::Batches(end, batches, contents) => {
                let times = contents.append_times(&batches);
                (end, batches.into_iter().zip(times).collect())
            }
            _ => unreachable!("batches were asked for"),
        },
        _ => (next!(answers, Message::ListOffsetsResponse(it) => it), Vec::new()),
    };
    let latest = |(batch, appended): &(RecordBatch, Option<i64>)| {
        appended.unwrap_or_else(|| state.max_timestamp(batch))
    };
    let time = match time {
        _ if !end.error.is_none() => return Err(end.error),
        LATEST | EARLIEST | EARLIEST_LOCAL => return Ok(Some((end.offset, -1, end.leader_epoch))),
        MAX_TIMESTAMP => batches.iter().map(latest).max().unwrap_or(0),
        time => time,
    };
    let place = |(batch, appended): &(RecordBatch, Option<i64>)| {
        let (offset, timestamp) = appended.map(|own| (batch.base_offset, own)).or_else(|| {
            let mut bytes = BytesMut::new();
            state.write_batch(batch, &mut bytes);
            first_from(&bytes, (batch.base_offset, time))
        })?;
        Some((offset, timestamp, batch.leader_epoch))
    };
    Ok(batches.iter().filter(|own| latest(own) >= time).find_map(place))
}

pub(super) fn for_leader_epoch(
    call: &mut Call,
    request: OffsetForLeaderEpochRequest,
) -> impl Later<OffsetForLeaderEpochResponse> + use<> {
    let (mut asked, mut seen) = (Vec::<(TopicName, Vec<Slot>)>::new(), BTreeSet::new());
    for topic in request.topics {
        let mut slots = Vec::new();
        for own in topic.partitions {
            let id = call.state.topics.once((&topic.topic, Uuid::nil()), own.partition, &mut seen);
            slots.push((own.partition, id));
            let Ok(partition) = id else { continue };
            call.ask(Request::OffsetsForLeaderEpoch(ours::OffsetsForLeaderEpochRequest {
                partition,
                current_leader_epoch: own.current_leader_epoch.max(-1),
                leader_epoch: own.leader_epoch.max(-1),
            }));
        }
        asked.push((topic.topic, slots));
    }
    move |_: &mut State, answers: &mut Answers| {
        let mut partition = |(index, slot): Slot| {
            let own = EpochEndOffset::default().with_partition(index);
            if let Err(error) = slot {
                return own.with_error_code(error);
            }
            let answer = next!(answers, Message::OffsetsForLeaderEpochResponse(it) => it);
            own.with_error_code(code(answer.error))
                .with_leader_epoch(answer.end.leader_epoch)
                .with_end_offset(answer.end.end_offset)
        };
        let topic = |(name, slots): (TopicName, Vec<Slot>)| {
            let partitions = slots.into_iter().map(&mut partition).collect();
            OffsetForLeaderTopicResult::default().with_topic(name).with_partitions(partitions)
        };
        OffsetForLeaderEpochResponse::default().with_topics(asked.into_iter().map(topic).collect())
    }
}
