//! CreateTopics, and topics that are created on demand. This only gives out the ids: the controller
//! decides.

use super::configs;
use crate::Notice;
use crate::call::{Answers, Call, Later, State, code};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::{Assignment, NewTopic};
use highwater_protocol::program::{Creation, Query};
use highwater_protocol::{ErrorCode, NodeId, PartitionId, TopicId};
use highwater_scenario::{PARTITIONS_MAX, is_legal_topic};
use highwater_sim::journal::Outside;
use highwater_sim::schedule::TopicSpec;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::create_topics_request::CreatableTopic;
use kafka_protocol::messages::create_topics_response::CreatableTopicResult;
use kafka_protocol::messages::{CreateTopicsRequest, CreateTopicsResponse, TopicName};

/// An error with its message.
type Refusal = (i16, String);

#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Create,
    Validate,
    OnDemand,
}

pub(super) fn create(
    call: &mut Call,
    request: CreateTopicsRequest,
) -> impl Later<CreateTopicsResponse> + use<> {
    let purpose = if request.validate_only { Purpose::Validate } else { Purpose::Create };
    let one = |topic: CreatableTopic| (ask(call, &topic, purpose), topic.name);
    let asked: Vec<_> = request.topics.into_iter().map(one).collect();
    move |state: &mut State, answers: &mut Answers| {
        let result = |(asked, name): (Result<(TopicId, TopicSpec), Refusal>, TopicName)| {
            let answered = asked.and_then(|asked| match answers.admin() {
                ErrorCode::None => Ok(asked),
                error => Err(refusal(error, &name)),
            });
            let mut own = CreatableTopicResult::default().with_name(name).with_error_message(None);
            let (id, spec) = match answered {
                Ok(created) => created,
                Err((error, why)) => {
                    return own.with_error_code(error).with_error_message(Some(why.into()));
                }
            };
            if purpose == Purpose::Create {
                state.topics.confirm(id);
                own.topic_id = state.topics.all[usize::from(id.0)].uuid;
            }
            let default = state.run.schedule().controller_config.default_replication_factor;
            let factor = Some(spec.replication_factor()).filter(|it| *it > 0).unwrap_or(default);
            own.with_num_partitions(spec.partitions.into()).with_replication_factor(factor as i16)
        };
        CreateTopicsResponse::default().with_topics(asked.into_iter().map(result).collect())
    }
}

/// The client hears that the topic is unknown, and asks again.
pub(super) fn create_if_missing(call: &mut Call, name: &TopicName) {
    let is_allowed = call.state.run.schedule().program().is_some_and(|it| it.creates_topics);
    if is_allowed && call.state.topics.named(name).is_none_or(|topic| !topic.exists) {
        let topic = CreatableTopic::default().with_name(name.clone());
        let topic = topic.with_num_partitions(-1).with_replication_factor(-1);
        drop(ask(call, &topic, Purpose::OnDemand));
    }
}

fn refusal(error: ErrorCode, topic: &str) -> Refusal {
    let why = match error {
        ErrorCode::TopicAlreadyExists => format!("Topic '{topic}' already exists."),
        ErrorCode::InvalidReplicationFactor => {
            "The replication factor must be from 1 to the number of brokers.".to_owned()
        }
        ErrorCode::InvalidPartitions => "The number of partitions must be at least 1.".to_owned(),
        other => format!("Topic '{topic}' can't be created: {other}."),
    };
    (code(error), why)
}

/// Asks for one topic. An attempt with as many partitions as the last one has the same ids.
fn ask(
    call: &mut Call,
    topic: &CreatableTopic,
    purpose: Purpose,
) -> Result<(TopicId, TopicSpec), Refusal> {
    let (state, name) = (&mut *call.state, topic.name.as_str());
    let (spec, other_settings) = read(state, topic)?;
    let earlier = state.topics.named(name);
    if earlier.is_some_and(|earlier| earlier.is_scripted) {
        return Err(refusal(ErrorCode::TopicAlreadyExists, name));
    }
    let fits =
        earlier.filter(|it| it.exists || it.partitions.len() == usize::from(spec.partitions));
    let used = state.topics.all.last().map_or(0, |last| last.partitions.end);
    if fits.is_none() && usize::from(used) + usize::from(spec.partitions) > PARTITIONS_MAX {
        let why = format!("Highwater simulates at most {PARTITIONS_MAX} partitions.");
        return Err((ResponseError::PolicyViolation.code(), why));
    }
    let (id, ids) = match fits {
        Some(earlier) => (earlier.id, earlier.partitions.clone()),
        None if purpose == Purpose::Validate => (TopicId(u16::MAX), 0..spec.partitions),
        None => {
            state.append(Outside::Topic(spec.clone()));
            let new = state.topics.add(&state.run, name);
            (new.id, new.partitions.clone())
        }
    };
    let namesakes = state.topics.all.iter().filter(|it| it.name == topic.name).map(|it| it.id);
    let namesakes = namesakes.collect();
    if let Some(own) = state.topics.all.get_mut(usize::from(id.0))
        && purpose == Purpose::Create
        && !own.exists
    {
        let notice =
            |key: &String| Notice::NotSimulated { topic: name.to_owned(), key: key.clone() };
        let felt = other_settings.iter().filter(|(key, value)| configs::is_felt(key, value));
        state.notices.extend(felt.map(|(key, _)| notice(key)));
        own.other_settings = other_settings;
    }
    let (assignment, configs) = (spec.assignment.clone(), spec.configs.clone());
    call.query(Query::CreateTopic(Creation {
        topic: NewTopic {
            topic: id,
            partitions: ids.map(PartitionId).collect(),
            assignment,
            configs,
        },
        namesakes,
        only_validates: purpose == Purpose::Validate,
        is_automatic: purpose == Purpose::OnDemand,
    }));
    Ok((id, spec))
}

/// A topic in the simulator's terms, and its settings that aren't simulated.
fn read(state: &State, topic: &CreatableTopic) -> Result<(TopicSpec, configs::Others), Refusal> {
    let name = topic.name.to_string();
    if !is_legal_topic(&name) || TopicRole::of_name(&name).is_some() {
        let why = "This isn't a legal name for a new topic.".to_owned();
        return Err((ResponseError::InvalidTopicException.code(), why));
    }
    let default = state.run.schedule().program().map_or(1, |program| program.default_partitions);
    let (count, assignment) = match (topic.num_partitions, topic.replication_factor) {
        (-1, -1) if !topic.assignments.is_empty() => {
            let mut lists = topic.assignments.clone();
            lists.sort_by_key(|list| list.partition_index);
            if !lists.iter().map(|list| list.partition_index).eq(0..lists.len() as i32) {
                return Err(refusal(ErrorCode::InvalidReplicaAssignment, &name));
            }
            let node = |id: i32| NodeId(id.try_into().unwrap_or(u16::MAX));
            let nodes =
                lists.iter().map(|list| list.broker_ids.iter().map(|id| node(id.0)).collect());
            (lists.len() as i32, Assignment::Manual(nodes.collect()))
        }
        _ if !topic.assignments.is_empty() => {
            return Err(refusal(ErrorCode::InvalidRequest, &name));
        }
        (..=-2 | 0, _) => return Err(refusal(ErrorCode::InvalidPartitions, &name)),
        (_, ..=-2 | 0) => return Err(refusal(ErrorCode::InvalidReplicationFactor, &name)),
        (count, factor) => {
            let replication_factor = factor.max(0).unsigned_abs();
            (
                if count < 0 { default.into() } else { count },
                Assignment::Automatic { replication_factor },
            )
        }
    };
    let invalid = |key| (code(ErrorCode::InvalidConfig), format!("Invalid value for {key}."));
    let (configs, others) = configs::read(&topic.configs).map_err(invalid)?;
    let partitions = count.try_into().unwrap_or(u16::MAX);
    Ok((TopicSpec { name, partitions, assignment, configs }, others))
}
