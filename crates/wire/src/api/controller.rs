//! Elections, reassignments and the quorum. A broker forwards these requests to the controller.

use super::by_topic::{Named, Selection, grouped, ids, named};
use crate::call::{Answers, Call, Later, State, broker_id, broker_ids, code};
use crate::topics::Slot;
use highwater_protocol::message::ElectionType;
use highwater_protocol::operations::{
    ControllerAnswer, ControllerQuery, Progress, QuorumDescription,
};
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::{ErrorCode, NodeId, PartitionId};
use highwater_sim::schedule::CombinedNode;
use kafka_protocol::messages::alter_partition_reassignments_response::{
    ReassignablePartitionResponse, ReassignableTopicResponse,
};
use kafka_protocol::messages::describe_quorum_response::{PartitionData, ReplicaState, TopicData};
use kafka_protocol::messages::elect_leaders_response::{PartitionResult, ReplicaElectionResult};
use kafka_protocol::messages::list_partition_reassignments_response::{
    OngoingPartitionReassignment, OngoingTopicReassignment,
};
use kafka_protocol::messages::{
    AlterPartitionReassignmentsRequest, AlterPartitionReassignmentsResponse, BrokerId,
    DescribeQuorumRequest, DescribeQuorumResponse, ElectLeadersRequest, ElectLeadersResponse,
    ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse, TopicName,
};

const METADATA_TOPIC: &str = "__cluster_metadata";

/// The controller's answer, or why the broker has none.
fn answer(answers: &mut Answers) -> Result<ControllerAnswer, ErrorCode> {
    match answers.query() {
        QueryAnswer::Controller(_, answer) => Ok(answer),
        QueryAnswer::Admin(_, error) => Err(error),
        _ => unreachable!("the controller was asked"),
    }
}

type Results = Result<Vec<(PartitionId, ErrorCode)>, ErrorCode>;

fn results(answers: &mut Answers) -> Results {
    let ControllerAnswer::Results(all) = answer(answers)? else {
        unreachable!("changes were asked for")
    };
    Ok(all)
}

fn failure(results: &Results) -> i16 {
    results.as_ref().err().copied().map_or(0, code)
}

/// Makes an `entry` of the number and the error of each partition that a request has named.
fn in_order<E>(
    asked: Vec<Named>,
    results: &Results,
    entry: impl Fn(i32, i16) -> E,
) -> Vec<(TopicName, Vec<E>)> {
    let mut errors = results.iter().flatten().map(|it| code(it.1));
    let mut partition = |(number, id): Slot| {
        entry(number, id.err().or_else(|| errors.next()).unwrap_or(failure(results)))
    };
    let topic = |(name, slots): Named| (name, slots.into_iter().map(&mut partition).collect());
    asked.into_iter().map(topic).collect()
}

pub(super) fn elect(
    call: &mut Call,
    request: ElectLeadersRequest,
) -> impl Later<ElectLeadersResponse> + use<> {
    let kind = match request.election_type {
        0 => Ok(ElectionType::Preferred),
        1 => Ok(ElectionType::Unclean),
        _ => Err(ErrorCode::InvalidRequest),
    };
    let asked: Option<Vec<Named>> = request
        .topic_partitions
        .map(|all| all.into_iter().map(|it| named(call.state, &it.topic, it.partitions)).collect());
    if let Ok(kind) = kind {
        let partitions = asked.as_ref().map(|all| ids(all).collect());
        call.query(Query::Controller(ControllerQuery::Elect(kind, partitions)));
    }
    let version = call.version;
    move |state: &mut State, answers: &mut Answers| {
        let results = kind.and_then(|_| results(answers));
        let partition = |number, error| {
            let own = PartitionResult::default().with_partition_id(number);
            own.with_error_code(error).with_error_message(None)
        };
        let errors = results.iter().flatten().map(|&(id, error)| (id, code(error)));
        let topics = match asked {
            Some(asked) => in_order(asked, &results, partition),
            None => grouped(state, errors, partition).collect(),
        };
        let topic = |(name, all)| {
            ReplicaElectionResult::default().with_topic(name).with_partition_result(all)
        };
        ElectLeadersResponse::default()
            .with_error_code(if version > 0 { failure(&results) } else { 0 })
            .with_replica_election_results(topics.into_iter().map(topic).collect())
    }
}

pub(super) fn reassign(
    call: &mut Call,
    request: AlterPartitionReassignmentsRequest,
) -> impl Later<AlterPartitionReassignmentsResponse> + use<> {
    let (mut asked, mut targets) = (Vec::new(), Vec::new());
    let node = |id: BrokerId| NodeId(id.0.try_into().unwrap_or(u16::MAX));
    for topic in request.topics {
        let own =
            named(call.state, &topic.name, topic.partitions.iter().map(|it| it.partition_index));
        for ((_, id), wanted) in own.1.iter().zip(topic.partitions) {
            let target = wanted.replicas.map(|all| all.into_iter().map(node).collect());
            targets.extend(id.ok().map(|id| (id, target)));
        }
        asked.push(own);
    }
    let keeps_replication_factor = !request.allow_replication_factor_change;
    call.query(Query::Controller(ControllerQuery::Reassign { targets, keeps_replication_factor }));
    move |_: &mut State, answers: &mut Answers| {
        let results = results(answers);
        let partition = |number, error| {
            let why = (error == code(ErrorCode::InvalidReplicationFactor))
                .then(|| "The replication factor would change, which the request forbids.".into());
            let own = ReassignablePartitionResponse::default().with_partition_index(number);
            own.with_error_code(error).with_error_message(why)
        };
        let topic =
            |(name, all)| ReassignableTopicResponse::default().with_name(name).with_partitions(all);
        AlterPartitionReassignmentsResponse::default()
            .with_allow_replication_factor_change(!keeps_replication_factor)
            .with_error_code(failure(&results))
            .with_error_message(None)
            .with_responses(in_order(asked, &results, partition).into_iter().map(topic).collect())
    }
}

pub(super) fn reassignments(
    call: &mut Call,
    request: ListPartitionReassignmentsRequest,
) -> impl Later<ListPartitionReassignmentsResponse> + use<> {
    call.query(Query::Controller(ControllerQuery::Reassignments));
    let (state, topics) = (&*call.state, request.topics.map(Vec::into_iter));
    let wanted = Selection::new(
        topics.map(|all| all.map(|it| named(state, &it.name, it.partition_indexes))),
    );
    move |state: &mut State, answers: &mut Answers| {
        let response = ListPartitionReassignmentsResponse::default().with_error_message(None);
        let moving = match answer(answers) {
            Ok(ControllerAnswer::Reassignments(all)) => all,
            Ok(_) => unreachable!("reassignments were asked for"),
            Err(error) => return response.with_error_code(code(error)),
        };
        let topics =
            grouped(state, moving.into_iter().filter(|it| wanted.has(it.0)), |number, own| {
                OngoingPartitionReassignment::default()
                    .with_partition_index(number)
                    .with_replicas(broker_ids(&own.replicas))
                    .with_adding_replicas(broker_ids(&own.adding_replicas))
                    .with_removing_replicas(broker_ids(&own.removing_replicas))
            });
        let topic =
            |(name, all)| OngoingTopicReassignment::default().with_name(name).with_partitions(all);
        response.with_topics(topics.map(topic).collect())
    }
}

/// Controllers have no port, so the response lists no endpoints.
pub(super) fn quorum(
    call: &mut Call,
    request: DescribeQuorumRequest,
) -> impl Later<DescribeQuorumResponse> + use<> {
    call.query(Query::Controller(ControllerQuery::Quorum));
    move |state: &mut State, answers: &mut Answers| {
        let mut response = DescribeQuorumResponse::default().with_error_message(None);
        let quorum = match answer(answers) {
            Ok(ControllerAnswer::Quorum(quorum)) => quorum,
            Ok(_) => unreachable!("the quorum was asked for"),
            Err(error) => return response.with_error_code(code(error)),
        };
        for topic in request.topics {
            let partition = |number| match (topic.topic_name.as_str(), number) {
                (METADATA_TOPIC, 0) => metadata_log(state, &quorum),
                _ => PartitionData::default()
                    .with_partition_index(number)
                    .with_error_code(code(ErrorCode::UnknownTopicOrPartition)),
            };
            let all = topic.partitions.iter().map(|it| partition(it.partition_index)).collect();
            let own = TopicData::default().with_topic_name(topic.topic_name);
            response.topics.push(own.with_partitions(all));
        }
        response
    }
}

fn metadata_log(state: &State, quorum: &QuorumDescription) -> PartitionData {
    let combined = &state.run.schedule().environment.combined;
    let id = |node| broker_id(CombinedNode::node_id(combined, node));
    let replica = |own: &Progress| {
        ReplicaState::default()
            .with_replica_id(id(own.id))
            .with_log_end_offset(own.end.unwrap_or(-1))
            .with_last_fetch_timestamp(own.fetched.map_or(-1, |it| state.timestamp(it)))
            .with_last_caught_up_timestamp(own.caught_up.map_or(-1, |it| state.timestamp(it)))
    };
    // A node with both roles has one copy of the log.
    let only_observes = |own: &&Progress| quorum.voters.iter().all(|it| id(it.id) != id(own.id));
    PartitionData::default()
        .with_leader_id(id(quorum.leader))
        .with_leader_epoch(quorum.epoch)
        .with_high_watermark(quorum.high_watermark)
        .with_current_voters(quorum.voters.iter().map(replica).collect())
        .with_observers(quorum.observers.iter().filter(only_observes).map(replica).collect())
}
