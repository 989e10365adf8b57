//! The requests with which an operator finds a hanging transaction, and aborts it (KIP-664).

use super::by_topic::{Named, grouped, ids, named};
use super::patterns::compile;
use super::transactions::identity;
use crate::call::{Answers, Call, Later, State, code, next};
use crate::topics::Slot;
use highwater_protocol::message::{Message, ProducePartition, ProduceRequest};
use highwater_protocol::operations::ProducerDescription;
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::transaction::{Decision, Transaction};
use highwater_protocol::{Acks, ErrorCode, internal};
use highwater_sim::journal::Request;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::describe_producers_response::{
    PartitionResponse, ProducerState, TopicResponse,
};
use kafka_protocol::messages::describe_transactions_response::{
    TopicData, TransactionState as Described,
};
use kafka_protocol::messages::list_transactions_response::TransactionState as Listed;
use kafka_protocol::messages::write_txn_markers_request::WritableTxnMarker;
use kafka_protocol::messages::write_txn_markers_response::{
    WritableTxnMarkerPartitionResult, WritableTxnMarkerResult, WritableTxnMarkerTopicResult,
};
use kafka_protocol::messages::{
    DescribeProducersRequest, DescribeProducersResponse, DescribeTransactionsRequest,
    DescribeTransactionsResponse, ListTransactionsRequest, ListTransactionsResponse, ProducerId,
    TransactionalId, WriteTxnMarkersRequest, WriteTxnMarkersResponse,
};

/// The states that a filter may name. No transaction is ever listed in the last two.
const STATES: [&str; 8] = [
    "Empty",
    "Ongoing",
    "PrepareCommit",
    "PrepareAbort",
    "CompleteCommit",
    "CompleteAbort",
    "Dead",
    "PrepareEpochFence",
];

pub(super) fn producers(
    call: &mut Call,
    request: DescribeProducersRequest,
) -> impl Later<DescribeProducersResponse> + use<> {
    let topics = request.topics.into_iter();
    let asked = Vec::from_iter(topics.map(|it| named(call.state, &it.name, it.partition_indexes)));
    ids(&asked).for_each(|id| call.query(Query::Producers(id)));
    move |state: &mut State, answers: &mut Answers| {
        let producer = |own: ProducerDescription| {
            ProducerState::default()
                .with_producer_id(ProducerId(own.producer.id.0.into()))
                .with_producer_epoch(own.producer.epoch.into())
                .with_last_sequence(own.last_sequence)
                .with_last_timestamp(own.last_batch.map_or(-1, |it| state.max_timestamp(&it)))
                .with_coordinator_epoch(own.coordinator_epoch)
                .with_current_txn_start_offset(own.open.unwrap_or(-1))
        };
        let mut partition = |(number, id): Slot| {
            let found = id.and_then(|_| match answers.query() {
                QueryAnswer::Producers(all) => all.map_err(code),
                _ => unreachable!("producers were asked for"),
            });
            let own = PartitionResponse::default().with_partition_index(number);
            match found {
                Ok(all) => own.with_active_producers(all.into_iter().map(producer).collect()),
                Err(error) => own.with_error_code(error),
            }
        };
        let topic = |(name, slots): Named| {
            let own = TopicResponse::default().with_name(name);
            own.with_partitions(slots.into_iter().map(&mut partition).collect())
        };
        DescribeProducersResponse::default().with_topics(asked.into_iter().map(topic).collect())
    }
}

fn transactions(answers: &mut Answers) -> Result<Vec<Transaction>, i16> {
    match answers.query() {
        QueryAnswer::Transactions(all) => all.map_err(code),
        _ => unreachable!("transactions were asked for"),
    }
}

pub(super) fn describe(
    call: &mut Call,
    request: DescribeTransactionsRequest,
) -> impl Later<DescribeTransactionsResponse> + use<> {
    for name in request.transactional_ids.iter().filter(|name| !name.is_empty()) {
        call.query(Query::Transactions(Some(call.state.transaction(name, false))));
    }
    move |state: &mut State, answers: &mut Answers| {
        let one = |name: TransactionalId| {
            let found = match name.is_empty() {
                true => Err(code(ErrorCode::InvalidRequest)),
                false => transactions(answers),
            };
            let described = Described::default().with_transactional_id(name);
            let unknown = ResponseError::TransactionalIdNotFound.code();
            let own = match found.and_then(|mut all| all.pop().ok_or(unknown)) {
                Ok(own) => own,
                Err(error) => return described.with_error_code(error),
            };
            let topics = grouped(state, own.partitions.iter().map(|id| (*id, ())), |it, ()| it);
            let topic = |(name, all)| TopicData::default().with_topic(name).with_partitions(all);
            described
                .with_transaction_state(own.state.name().into())
                .with_transaction_timeout_ms((own.timeout.0 / 1_000) as i32)
                .with_transaction_start_time_ms(start_time(state, &own))
                .with_producer_id(ProducerId(own.producer.id.0.into()))
                .with_producer_epoch(own.producer.epoch)
                .with_topics(topics.map(topic).collect())
        };
        let all = request.transactional_ids.into_iter().map(one).collect();
        DescribeTransactionsResponse::default().with_transaction_states(all)
    }
}

fn start_time(state: &State, transaction: &Transaction) -> i64 {
    transaction.start().map_or(-1, |time| state.timestamp(time))
}

pub(super) fn list(
    call: &mut Call,
    request: ListTransactionsRequest,
) -> impl Later<ListTransactionsResponse> + use<> {
    call.query(Query::Transactions(None));
    move |state: &mut State, answers: &mut Answers| {
        let pattern = request.transactional_id_pattern.as_deref().filter(|it| !it.is_empty());
        let pattern = pattern.map(compile).transpose().map_err(|(error, _)| error.code());
        let (all, pattern) = match transactions(answers).and_then(|all| Ok((all, pattern?))) {
            Ok(found) => found,
            Err(error) => return ListTransactionsResponse::default().with_error_code(error),
        };
        let (states, producers) = (&request.state_filters, &request.producer_id_filters);
        let now = state.timestamp(state.run.now());
        let listed = |own: &Transaction| {
            let (name, producer) = (own.state.name().into(), ProducerId(own.producer.id.0.into()));
            let id = state.names.transactional_id(own.id);
            let is_wanted = pattern.as_ref().is_none_or(|it| it.is_match(&id))
                && (states.is_empty() || states.contains(&name))
                && (producers.is_empty() || producers.contains(&producer))
                && now - start_time(state, own) > request.duration_filter;
            is_wanted.then(|| {
                Listed::default()
                    .with_transactional_id(TransactionalId(id))
                    .with_producer_id(producer)
                    .with_transaction_state(name)
            })
        };
        let unknown = states.iter().filter(|name| !STATES.contains(&name.as_str()));
        ListTransactionsResponse::default()
            .with_unknown_state_filters(unknown.cloned().collect())
            .with_transaction_states(all.iter().filter_map(listed).collect())
    }
}

pub(super) fn write_markers(
    call: &mut Call,
    request: WriteTxnMarkersRequest,
) -> impl Later<WriteTxnMarkersResponse> + use<> {
    let markers = request.markers.into_iter();
    let asked = Vec::from_iter(markers.map(|it| (it.producer_id, send_marker(call, it))));
    move |_: &mut State, answers: &mut Answers| {
        let mut partition = |(number, id): Slot| {
            let written =
                || next!(answers, Message::ProduceResponse(it) => code(it.partitions[0].error));
            let own = WritableTxnMarkerPartitionResult::default().with_partition_index(number);
            own.with_error_code(id.err().unwrap_or_else(written))
        };
        let mut topic = |(name, slots): Named| {
            let own = WritableTxnMarkerTopicResult::default().with_name(name);
            own.with_partitions(slots.into_iter().map(&mut partition).collect())
        };
        let marker = |(producer, topics): (ProducerId, Vec<Named>)| {
            let own = WritableTxnMarkerResult::default().with_producer_id(producer);
            own.with_topics(topics.into_iter().map(&mut topic).collect())
        };
        WriteTxnMarkersResponse::default().with_markers(asked.into_iter().map(marker).collect())
    }
}

fn send_marker(call: &mut Call, marker: WritableTxnMarker) -> Vec<Named> {
    let topics = marker.topics.into_iter();
    let mut asked =
        Vec::from_iter(topics.map(|it| named(call.state, &it.name, it.partition_indexes)));
    let producer = identity(marker.producer_id, marker.producer_epoch);
    if producer.id.0 == 0 || producer.epoch < 0 {
        let refusal = Err(code(ErrorCode::InvalidProducerEpoch));
        asked.iter_mut().flat_map(|it| &mut it.1).for_each(|slot| slot.1 = refusal);
    }
    let decision = if marker.transaction_result { Decision::Commit } else { Decision::Abort };
    let batch = internal::marker(decision, producer, marker.coordinator_epoch.max(0));
    let broker = call.state.run.schedule().broker(call.socket.broker).expect("it has a socket");
    let timeout = broker.config.request_timeout_ms;
    for partition in ids(&asked) {
        let partitions = vec![ProducePartition { partition, batch }].into();
        let request = ProduceRequest { acks: Acks::All, timeout, partitions, transaction: None };
        call.ask(Request::Markers(Box::new(request)));
    }
    asked
}
