//! CreateTopics, CreatePartitions, and topics that are created on demand.

use super::configs;
use super::refusals::{Refusal, Wanted, distinct, illegal_name, plain, refuse};
use crate::Notice;
use crate::call::{Answers, Call, Later, State, code};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{AdminRequest, Assignment};
use highwater_protocol::program::Query;
use highwater_protocol::topic::{Creation, Growth, PARTITION_IDS, TOPIC_IDS, TopicKey};
use highwater_protocol::{ErrorCode, NodeId};
use highwater_scenario::is_legal_topic;
use kafka_protocol::messages::create_partitions_request::CreatePartitionsTopic;
use kafka_protocol::messages::create_partitions_response::CreatePartitionsTopicResult;
use kafka_protocol::messages::create_topics_request::CreatableTopic;
use kafka_protocol::messages::create_topics_response::CreatableTopicResult;
use kafka_protocol::messages::{
    BrokerId, CreatePartitionsRequest, CreatePartitionsResponse, CreateTopicsRequest,
    CreateTopicsResponse, TopicName,
};

const DUPLICATE: &str = "Duplicate topic name.";

pub(super) fn create(
    call: &mut Call,
    request: CreateTopicsRequest,
) -> impl Later<CreateTopicsResponse> + use<> {
    let at = call.socket.broker;
    let ask = |(topic, is_repeated): (CreatableTopic, bool)| {
        let asked = match is_repeated {
            true => refuse(ErrorCode::InvalidRequest, DUPLICATE),
            false => read(call.state, &topic, request.validate_only),
        };
        if let Ok(creation) = &asked {
            call.admin(AdminRequest::CreateTopic(Box::new(creation.clone())));
        }
        (topic.name, asked)
    };
    let topics = distinct(request.topics, |topic| topic.name.clone());
    let asked: Vec<_> = topics.into_iter().map(ask).collect();
    move |state: &mut State, answers: &mut Answers| {
        let refused = |(error, why): Refusal| {
            let own = CreatableTopicResult::default().with_error_code(error);
            own.with_error_message(Some(why.into()))
        };
        let results = asked.into_iter().map(|(name, asked)| {
            let answered = asked.and_then(|asked| created(state, (asked, at), answers.admin()));
            answered.unwrap_or_else(refused).with_name(name)
        });
        CreateTopicsResponse::default().with_topics(results.collect())
    }
}

/// Translates the controller's answer.
fn created(
    state: &mut State,
    (creation, at): (Creation, NodeId),
    error: ErrorCode,
) -> Result<CreatableTopicResult, Refusal> {
    let default = state.run.schedule().controller_config.default_replication_factor;
    let (name, count) = (&creation.name, creation.partitions);
    let (factor, replicas) = match &creation.assignment {
        Assignment::Manual(lists) => (lists[0].len(), &lists[..]),
        Assignment::Automatic { replication_factor: 0 } => (default.into(), &[][..]),
        Assignment::Automatic { replication_factor } => ((*replication_factor).into(), &[][..]),
    };
    match error {
        ErrorCode::None => {}
        ErrorCode::TopicAlreadyExists => {
            return refuse(error, &format!("Topic '{name}' already exists."));
        }
        ErrorCode::InvalidTopicException => {
            let other = state.run.metadata().colliding_topic(name).map_or("", |it| &it.name);
            return refuse(error, &format!("Topic '{name}' collides with existing topic: {other}"));
        }
        _ => return Err(Wanted { first: 0, count, factor, replicas }.refusal(state, error)),
    }
    let mut own = CreatableTopicResult::default().with_error_message(None);
    if let Some(topic) = state.topics.named(name).filter(|_| !creation.only_validates) {
        own.topic_id = topic.uuid;
        let notices = creation.configs.iter().filter_map(|own| configs::notice(Some(name), *own));
        state.notices.extend(notices);
    }
    own.configs = Some(configs::created(state, at, &creation.configs));
    Ok(own.with_num_partitions(count.into()).with_replication_factor(factor as i16))
}

/// The client hears that the topic is unknown, and asks again. It never gets the controller's
/// answer, so only a notice can report the simulator's limits.
pub(super) fn create_if_missing(call: &mut Call, name: &TopicName) {
    let is_allowed = call.state.run.schedule().program().is_some_and(|it| it.creates_topics);
    if !is_allowed || call.state.topics.named(name).is_some() {
        return;
    }
    let topic = CreatableTopic::default().with_name(name.clone());
    let topic = topic.with_num_partitions(-1).with_replication_factor(-1);
    let Ok(creation) = read(call.state, &topic, false) else { return };
    let image = call.state.run.metadata();
    let ids = image.partitions.len() + usize::from(creation.partitions);
    if !image.has_room(creation.partitions) {
        call.notice(Notice::NoRoomForPartitions(image.room()));
    } else if image.next_topic.0 >= TOPIC_IDS || ids > usize::from(PARTITION_IDS) {
        call.notice(Notice::NoIdsForPartitions);
    }
    call.query(Query::Unawaited(AdminRequest::CreateTopic(Box::new(creation))));
}

/// A topic in the simulator's terms.
fn read(state: &State, topic: &CreatableTopic, only_validates: bool) -> Result<Creation, Refusal> {
    let name = topic.name.to_string();
    if !is_legal_topic(&name) {
        return refuse(ErrorCode::InvalidTopicException, &illegal_name(&name));
    }
    let is_reserved = TopicRole::of_name(&name).is_some() && state.topics.named(&name).is_none();
    if is_reserved || name == "__cluster_metadata" {
        let why = format!("Creation of internal topic {name} is prohibited.");
        return refuse(ErrorCode::InvalidRequest, &why);
    }
    let configs = configs::read(state, &topic.configs)?;
    let default = state.run.schedule().program().map_or(1, |program| program.default_partitions);
    let (count, assignment) = match (topic.num_partitions, topic.replication_factor) {
        _ if !topic.assignments.is_empty() => (topic.assignments.len() as i32, manual(topic)?),
        (_, ..=-2 | 0) => {
            let why = "Replication factor must be larger than 0, or -1 to use the default value.";
            return refuse(ErrorCode::InvalidReplicationFactor, why);
        }
        (..=-2 | 0, _) => {
            let why = "Number of partitions was set to an invalid non-positive value.";
            return refuse(ErrorCode::InvalidPartitions, why);
        }
        (count, factor) => (
            if count < 0 { default.into() } else { count },
            Assignment::Automatic { replication_factor: factor.max(0).unsigned_abs() },
        ),
    };
    let partitions = count.try_into().unwrap_or(u16::MAX);
    Ok(Creation { name, partitions, assignment, configs, only_validates })
}

fn manual(topic: &CreatableTopic) -> Result<Assignment, Refusal> {
    if (topic.replication_factor, topic.num_partitions) != (-1, -1) {
        let set =
            if topic.replication_factor == -1 { "numPartitions" } else { "replication factor" };
        let why =
            format!("A manual partition assignment was specified, but {set} was not set to -1.");
        return refuse(ErrorCode::InvalidRequest, &why);
    }
    let mut lists: Vec<_> = topic.assignments.iter().collect();
    lists.sort_by_key(|list| list.partition_index);
    if !lists.iter().map(|list| list.partition_index).eq(0..lists.len() as i32) {
        let why = "partitions should be a consecutive 0-based integer sequence";
        return refuse(ErrorCode::InvalidReplicaAssignment, why);
    }
    Ok(Assignment::Manual(lists.iter().map(|list| nodes(&list.broker_ids)).collect()))
}

fn nodes(brokers: &[BrokerId]) -> Vec<NodeId> {
    brokers.iter().map(|id| NodeId(id.0.try_into().unwrap_or(u16::MAX))).collect()
}

pub(super) fn grow(
    call: &mut Call,
    request: CreatePartitionsRequest,
) -> impl Later<CreatePartitionsResponse> + use<> {
    let ask = |(topic, is_repeated): (CreatePartitionsTopic, bool)| {
        let lists = topic.assignments.as_ref();
        let growth = (!is_repeated).then(|| Growth {
            topic: TopicKey::Name(topic.name.to_string()),
            count: topic.count.max(0).try_into().unwrap_or(u16::MAX),
            replicas: lists.map(|all| all.iter().map(|list| nodes(&list.broker_ids)).collect()),
            only_validates: request.validate_only,
        });
        if let Some(growth) = &growth {
            call.admin(AdminRequest::CreatePartitions(Box::new(growth.clone())));
        }
        (topic, growth)
    };
    let topics = distinct(request.topics, |topic| topic.name.clone());
    let asked: Vec<_> = topics.into_iter().map(ask).collect();
    move |state: &mut State, answers: &mut Answers| {
        let results = asked.into_iter().map(|(topic, growth)| {
            let own = CreatePartitionsTopicResult::default().with_name(topic.name.clone());
            let (error, why) = match growth.map(|growth| (growth, answers.admin())) {
                Some((_, ErrorCode::None)) => return own,
                Some((growth, error)) => not_grown(state, &topic, &growth, error),
                None => (code(ErrorCode::InvalidRequest), DUPLICATE.to_owned()),
            };
            own.with_error_code(error).with_error_message(Some(why.into()))
        });
        CreatePartitionsResponse::default().with_results(results.collect())
    }
}

fn not_grown(
    state: &mut State,
    asked: &CreatePartitionsTopic,
    growth: &Growth,
    error: ErrorCode,
) -> Refusal {
    let (name, image) = (asked.name.as_str(), state.run.metadata());
    let Some(topic) = image.topic_named(name).filter(|_| TopicRole::of_name(name).is_none()) else {
        return plain(error);
    };
    let first = topic.partitions.len();
    let factor = image.partition(topic.partitions[0]).map_or(0, |it| it.replicas.len());
    let count = growth.count.saturating_sub(first as u16);
    let replicas = growth.replicas.as_deref().unwrap_or_default();
    let why = match error {
        ErrorCode::InvalidPartitions if usize::from(growth.count) == first => {
            format!("Topic already has {first} partition(s).")
        }
        ErrorCode::InvalidPartitions => format!(
            "The topic {name} currently has {first} partition(s); {} would not be an increase.",
            asked.count
        ),
        ErrorCode::InvalidReplicaAssignment if replicas.len() != usize::from(count) => format!(
            "Attempted to add {count} additional partition(s), but only {} assignment(s) were \
             specified.",
            replicas.len()
        ),
        _ => return Wanted { first, count, factor, replicas }.refusal(state, error),
    };
    (code(error), why)
}
