//! Fetch, without sessions. A broker may decline one, and then each request names all partitions.

use crate::Sighting;
use crate::batch::set_append_time;
use crate::call::{Answers, Call, HOST, Later, State, broker_id, code, millis, next};
use crate::topics::Slot;
use bytes::BytesMut;
use highwater_protocol::message::{self as ours, FetchPartitionResponse, IsolationLevel, Message};
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::{BatchKind, ErrorCode, Offset, RecordBatch};
use highwater_sim::journal::Request;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::fetch_request::{FetchPartition, FetchTopic};
use kafka_protocol::messages::fetch_response::{
    AbortedTransaction, EpochEndOffset, FetchableTopicResponse, LeaderIdAndEpoch, NodeEndpoint,
    PartitionData,
};
use kafka_protocol::messages::{FetchRequest, FetchResponse, ProducerId};
use std::collections::BTreeSet;

/// The broker's `fetch.max.bytes`.
const BYTES_MAX: i32 = 55 << 20;

type Asked = Vec<(FetchableTopicResponse, Vec<Slot>)>;

pub(super) fn fetch(call: &mut Call, request: FetchRequest) -> impl Later<FetchResponse> + use<> {
    let (version, topics) = (call.version, &call.state.topics);
    let (mut partitions, mut seen) = (Vec::new(), BTreeSet::new());
    let mut take = |topic: &FetchTopic, own: &FetchPartition| {
        let id = topics.once((&topic.topic, topic.topic_id), own.partition, &mut seen)?;
        partitions.push(ours::FetchPartition {
            partition: topics.with_bytes(id)?,
            fetch_offset: own.fetch_offset,
            log_start_offset: -1,
            current_leader_epoch: own.current_leader_epoch.max(-1),
            last_fetched_epoch: own.last_fetched_epoch.max(-1),
            max_bytes: own.partition_max_bytes.max(0).unsigned_abs(),
        });
        Ok(id)
    };
    let topic = |topic: &FetchTopic| {
        let slots = topic.partitions.iter().map(|own| (own.partition, take(topic, own)));
        let named = FetchableTopicResponse::default().with_topic(topic.topic.clone());
        (named.with_topic_id(topic.topic_id), slots.collect())
    };
    let continues_session = request.session_epoch > 0;
    let asked: Asked = request.topics.iter().filter(|_| !continues_session).map(topic).collect();
    let reads_committed = request.isolation_level == 1;
    let is_asked = !partitions.is_empty();
    let offsets = Vec::from_iter(partitions.iter().map(|own| own.fetch_offset));
    let asks_stable = is_asked && (reads_committed || call.state.names.has_transactions());
    if is_asked {
        let ids = partitions.iter().map(|own| own.partition).collect();
        let mut racks = call.state.run.schedule().racks();
        let rack = racks.find(|(_, rack)| rack.name == *request.rack_id).map(|(index, _)| index);
        drop(racks);
        call.ask(Request::Fetch(ours::FetchRequest {
            replica: None,
            max_wait: millis(request.max_wait_ms),
            min_bytes: request.min_bytes.clamp(0, BYTES_MAX).unsigned_abs(),
            max_bytes: request.max_bytes.clamp(0, BYTES_MAX).unsigned_abs(),
            isolation: match reads_committed {
                true => IsolationLevel::ReadCommitted,
                false => IsolationLevel::ReadUncommitted,
            },
            rack: if version < 11 {
                Some(ours::FetchRequest::WITHOUT_CLIENT_METADATA)
            } else {
                rack
            },
            partitions: partitions.into(),
        }));
        if asks_stable {
            call.query(Query::LastStableOffsets(ids));
        }
    }
    move |state: &mut State, answers: &mut Answers| {
        if continues_session {
            let error = ResponseError::FetchSessionIdNotFound.code();
            return FetchResponse::default().with_error_code(error);
        }
        let own = is_asked.then(|| next!(answers, Message::FetchResponse(it) => it.partitions));
        let stable = match asks_stable.then(|| answers.query()) {
            Some(QueryAnswer::LastStableOffsets(offsets)) => offsets,
            _ => Vec::new(),
        };
        let own = own.unwrap_or_default();
        for (answer, from) in own.iter().zip(offsets).filter(|(it, _)| it.error.is_none()) {
            let offsets = from..answer.records.last().map_or(from, RecordBatch::next_offset);
            state.sight(Sighting::Fetched { partition: answer.partition, offsets });
        }
        finish(state, asked, (&own, stable), (version, reads_committed))
    }
}

fn finish(
    state: &State,
    asked: Asked,
    (answers, stable): (&[FetchPartitionResponse], Vec<Option<Offset>>),
    (version, reads_committed): (i16, bool),
) -> FetchResponse {
    let hints = answers.iter().filter_map(|answer| answer.current_leader?.leader);
    let leaders: BTreeSet<_> = hints.filter(|_| version >= 16).collect();
    let (mut answers, mut stable) = (answers.iter(), stable.into_iter());
    let mut partition = |(index, slot): Slot| {
        let own = match slot {
            Err(error) => PartitionData::default().with_error_code(error).with_high_watermark(-1),
            Ok(_) => {
                let answer = answers.next().expect("each partition has an answer");
                let aborted = reads_committed.then(|| aborted(&answer.records));
                let own = data(state, answer, stable.next().flatten(), version);
                own.with_aborted_transactions(aborted)
            }
        };
        own.with_partition_index(index)
    };
    let topic = |(topic, slots): (FetchableTopicResponse, Vec<Slot>)| {
        topic.with_partitions(slots.into_iter().map(&mut partition).collect())
    };
    let endpoint = |id| {
        let own = NodeEndpoint::default().with_node_id(broker_id(id)).with_host(HOST);
        own.with_port(state.port(id)).with_rack(state.rack(id))
    };
    FetchResponse::default()
        .with_responses(asked.into_iter().map(topic).collect())
        .with_node_endpoints(leaders.into_iter().map(endpoint).collect())
}

fn data(
    state: &State,
    answer: &FetchPartitionResponse,
    stable: Option<Offset>,
    version: i16,
) -> PartitionData {
    let mut records = BytesMut::new();
    for (batch, time) in answer.records.iter().zip(answer.contents.append_times(&answer.records)) {
        let start = records.len();
        state.write_batch(batch, &mut records);
        if let Some(time) = time {
            set_append_time(&mut records[start..], time);
        }
    }
    let error = match answer.error {
        ErrorCode::KafkaStorageError if version < 6 => ErrorCode::NotLeaderOrFollower,
        error => error,
    };
    let mut own = PartitionData::default()
        .with_error_code(code(error))
        .with_high_watermark(answer.high_watermark)
        .with_last_stable_offset(stable.unwrap_or(Offset::MAX).min(answer.high_watermark))
        .with_log_start_offset(answer.log_start_offset)
        .with_preferred_read_replica(broker_id(answer.preferred_read_replica))
        .with_records(Some(records.freeze()));
    if !error.is_none() {
        (own.high_watermark, own.last_stable_offset, own.log_start_offset) = (-1, -1, -1);
    }
    if let Some(end) = answer.diverging_epoch {
        own.diverging_epoch =
            EpochEndOffset::default().with_epoch(end.leader_epoch).with_end_offset(end.end_offset);
    }
    if let Some(hint) = answer.current_leader.filter(|_| version >= 16) {
        let leader = LeaderIdAndEpoch::default().with_leader_id(broker_id(hint.leader));
        own.current_leader = leader.with_leader_epoch(hint.leader_epoch);
    }
    own
}

/// The aborted transactions among some batches, each from its first batch there on. A consumer
/// skips that producer's records up to its next marker.
fn aborted(batches: &[RecordBatch]) -> Vec<AbortedTransaction> {
    let (mut open, mut all) = (BTreeSet::new(), Vec::new());
    for batch in batches {
        match batch.kind {
            BatchKind::Aborted if open.insert(batch.producer_id) => {
                let own = AbortedTransaction::default().with_first_offset(batch.base_offset);
                all.push(own.with_producer_id(ProducerId(batch.producer_id.0.into())));
            }
            BatchKind::Marker(_) => drop(open.remove(&batch.producer_id)),
            _ => {}
        }
    }
    all
}
