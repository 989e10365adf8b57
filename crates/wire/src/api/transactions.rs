//! The ids of producers, and their transactions.

use crate::call::{Answers, Call, Later, State, code, millis};
use crate::topics::Slot;
use highwater_protocol::message::{TransactionCall, TransactionRequest};
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::transaction::{Decision, Identity, TransactionKey};
use highwater_protocol::{self as ours, ErrorCode};
use highwater_sim::journal::Request;
use kafka_protocol::messages::add_partitions_to_txn_response::{
    AddPartitionsToTxnPartitionResult, AddPartitionsToTxnTopicResult,
};
use kafka_protocol::messages::{
    AddOffsetsToTxnRequest, AddOffsetsToTxnResponse, AddPartitionsToTxnRequest,
    AddPartitionsToTxnResponse, EndTxnRequest, EndTxnResponse, InitProducerIdRequest,
    InitProducerIdResponse, ProducerId, TopicName,
};
use std::collections::BTreeSet;
use uuid::Uuid;

/// An id that was never given out becomes 0, which no coordinator knows.
pub(super) fn identity(id: ProducerId, epoch: i16) -> Identity {
    Identity { id: ours::ProducerId(id.0.try_into().unwrap_or(0)), epoch }
}

pub(super) fn ask(
    call: &mut Call,
    key: TransactionKey,
    producer: Option<Identity>,
    what: TransactionCall,
) {
    call.ask(Request::Transaction(Box::new(TransactionRequest { key, producer, call: what })));
}

/// The coordinator's error, and the producer's next identity. Older versions don't know
/// `PRODUCER_FENCED`.
fn answer(answers: &mut Answers, knows_fencing: bool) -> (i16, ProducerId, i16) {
    let response = answers.transaction();
    let error = match response.error {
        ErrorCode::ProducerFenced if !knows_fencing => ErrorCode::InvalidProducerEpoch,
        error => error,
    };
    let producer = response.producer.filter(|_| error.is_none());
    let (id, epoch) = producer.map_or((-1, -1), |it| (it.id.0.into(), it.epoch));
    (code(error), ProducerId(id), epoch)
}

pub(super) fn init(
    call: &mut Call,
    request: InitProducerIdRequest,
) -> impl Later<InitProducerIdResponse> + use<> {
    let asked = match &request.transactional_id {
        None => {
            call.state.names.producers += 1;
            call.query(Query::ProducerId);
            Ok(false)
        }
        Some(name) if name.is_empty() => Err(ErrorCode::InvalidRequest),
        Some(_) if request.transaction_timeout_ms <= 0 => Err(ErrorCode::InvalidTransactionTimeout),
        Some(name) => {
            call.state.add_transactional_id(name);
            let own = identity(request.producer_id, request.producer_epoch);
            let own = (request.producer_id.0 >= 0).then_some(own);
            let init = TransactionCall::InitProducerId(millis(request.transaction_timeout_ms));
            ask(call, call.state.transaction(name, false), own, init);
            Ok(true)
        }
    };
    let version = call.version;
    move |_: &mut State, answers: &mut Answers| {
        let (error, id, epoch) = match asked {
            Err(error) => (code(error), ProducerId(-1), -1),
            Ok(true) => answer(answers, version >= 4),
            Ok(false) => match answers.query() {
                QueryAnswer::ProducerId(id) => (0, ProducerId(id.0.into()), 0),
                _ => unreachable!("an id was asked for"),
            },
        };
        let own = InitProducerIdResponse::default().with_error_code(error);
        own.with_producer_id(id).with_producer_epoch(epoch)
    }
}

pub(super) fn add_partitions(
    call: &mut Call,
    request: AddPartitionsToTxnRequest,
) -> impl Later<AddPartitionsToTxnResponse> + use<> {
    let (topics, version) = (&call.state.topics, call.version);
    let asked = request.v3_and_below_topics.into_iter().map(|topic| {
        let id = |it| topics.with_bytes(topics.partition((&topic.name, Uuid::nil()), it)?);
        let slots = topic.partitions.iter().map(|number| (*number, id(*number))).collect();
        (topic.name, slots)
    });
    let asked: Vec<(TopicName, Vec<Slot>)> = asked.collect();
    let ids: Result<BTreeSet<_>, i16> = asked.iter().flat_map(|it| &it.1).map(|it| it.1).collect();
    let is_asked = ids.is_ok();
    if let Ok(ids) = ids {
        let key = call.state.transaction(&request.v3_and_below_transactional_id, false);
        let own = identity(request.v3_and_below_producer_id, request.v3_and_below_producer_epoch);
        ask(call, key, Some(own), TransactionCall::AddPartitions(ids.into_iter().collect()));
    }
    move |_: &mut State, answers: &mut Answers| {
        let error = match is_asked {
            true => answer(answers, version >= 2).0,
            false => code(ErrorCode::OperationNotAttempted),
        };
        let partition = |(number, slot): Slot| {
            let own = AddPartitionsToTxnPartitionResult::default().with_partition_index(number);
            own.with_partition_error_code(slot.err().unwrap_or(error))
        };
        let topic = |(name, slots): (TopicName, Vec<Slot>)| {
            let own = AddPartitionsToTxnTopicResult::default().with_name(name);
            own.with_results_by_partition(slots.into_iter().map(partition).collect())
        };
        let topics = asked.into_iter().map(topic).collect();
        AddPartitionsToTxnResponse::default().with_results_by_topic_v3_and_below(topics)
    }
}

pub(super) fn add_offsets(
    call: &mut Call,
    request: AddOffsetsToTxnRequest,
) -> impl Later<AddOffsetsToTxnResponse> + use<> {
    let (holder, version) = (call.state.group(&request.group_id).partition, call.version);
    if let Some(partition) = holder {
        let key = call.state.transaction(&request.transactional_id, false);
        let own = identity(request.producer_id, request.producer_epoch);
        ask(call, key, Some(own), TransactionCall::AddOffsets(partition));
    }
    move |_: &mut State, answers: &mut Answers| {
        let error = holder.map(|_| answer(answers, version >= 2).0);
        let error = error.unwrap_or(code(ErrorCode::CoordinatorNotAvailable));
        AddOffsetsToTxnResponse::default().with_error_code(error)
    }
}

pub(super) fn end(call: &mut Call, request: EndTxnRequest) -> impl Later<EndTxnResponse> + use<> {
    let version = call.version;
    let key = call.state.transaction(&request.transactional_id, version >= 5);
    let decision = if request.committed { Decision::Commit } else { Decision::Abort };
    let own = identity(request.producer_id, request.producer_epoch);
    ask(call, key, Some(own), TransactionCall::End(decision));
    move |_: &mut State, answers: &mut Answers| {
        let (error, id, epoch) = answer(answers, version >= 2);
        let own = EndTxnResponse::default().with_error_code(error);
        own.with_producer_id(id).with_producer_epoch(epoch)
    }
}
