//! Settings in requests: their resources, and their values with Kafka's messages for wrong ones.

mod alter;
mod brokers;
mod describe;
mod sources;

pub(super) use alter::{alter, alter_incrementally};
pub(super) use describe::{created, describe, list};

use super::refusals::{Refusal, illegal_name, refuse};
use crate::Notice;
use crate::call::{State, code};
use highwater_protocol::metadata::{ConfigKey, ConfigResource, Policy, ValueKind, conflict};
use highwater_protocol::{ErrorCode, NodeId};
use highwater_scenario::is_legal_topic;
use highwater_sim::schedule::ProgramSpec;
use kafka_protocol::messages::create_topics_request::CreatableTopicConfig;

/// Kafka's numbers for kinds of resources.
const TOPIC: i8 = 2;
const BROKER: i8 = 4;
const GROUP: i8 = 32;

/// The smallest `segment.bytes` before Kafka 4.0.
const OLD_SEGMENT_BYTES_MIN: i32 = 14;

fn invalid_config(why: String) -> Refusal {
    (code(ErrorCode::InvalidConfig), why)
}

fn invalid_request(why: impl Into<String>) -> Refusal {
    (code(ErrorCode::InvalidRequest), why.into())
}

fn unknown_topic(name: &str) -> Refusal {
    (code(ErrorCode::UnknownTopicOrPartition), format!("The topic '{name}' does not exist."))
}

fn program(state: &State) -> &ProgramSpec {
    state.run.schedule().program().expect("the run is live")
}

/// What a request to the broker `at` names.
fn resource(state: &State, at: NodeId, kind: i8, name: &str) -> Result<ConfigResource, Refusal> {
    match kind {
        TOPIC if !is_legal_topic(name) => {
            refuse(ErrorCode::InvalidTopicException, &illegal_name(name))
        }
        TOPIC => match state.topics.named(name) {
            Some(topic) => Ok(ConfigResource::Topic(topic.id)),
            None => Err(unknown_topic(name)),
        },
        BROKER if name.is_empty() => Ok(ConfigResource::Cluster),
        BROKER if name.parse() == Ok(at.0) => Ok(ConfigResource::Broker(at)),
        BROKER => Err(invalid_request(format!("Unexpected broker id, expected {at}."))),
        GROUP if name.is_empty() => {
            Err(invalid_request("Default group resources are not allowed."))
        }
        GROUP => Ok(ConfigResource::Group(state.group(name).id)),
        _ => Err(invalid_request("Highwater has settings only for topics, brokers and groups.")),
    }
}

fn topic_key(name: &str) -> Result<ConfigKey, Refusal> {
    let unknown = || invalid_config(format!("Unknown topic config name: {name:.250}"));
    ConfigKey::of_topic(name).ok_or_else(unknown)
}

/// The numbers that the controller keeps for a setting, or why it takes none.
fn values(state: &State, key: ConfigKey, (name, text): (&str, &str)) -> Result<Vec<i64>, String> {
    let kind = match key {
        ConfigKey::SegmentBytes if program(state).release < (4, 0) => {
            ValueKind::Int(OLD_SEGMENT_BYTES_MIN, i32::MAX)
        }
        _ => key.kind(),
    };
    let values = kind.read(text).filter(|all| all.iter().all(|value| key.accepts(*value)));
    let why = || wanted(key, kind, text.trim());
    values.ok_or_else(|| format!("Invalid value {text:.250} for configuration {name}: {}", why()))
}

fn wanted(key: ConfigKey, kind: ValueKind, text: &str) -> String {
    use ValueKind::*;
    match (kind, text.parse::<i32>()) {
        (Bool, _) => "Expected value to be either true or false".to_owned(),
        (Int(..), Err(_)) => "Not a number of type INT".to_owned(),
        _ if key == ConfigKey::GzipLevel => "Value must be between 1 and 9 or equal to -1".into(),
        (Int(_, max), Ok(number)) if number > max => format!("Value must be no more than {max}"),
        (Int(min, _) | Long(min) | Millis(min), _) if text.parse::<i64>().is_ok() => {
            format!("Value must be at least {min}")
        }
        (Int(..) | Long(_) | Millis(_) | Limit, _) => "Not a number of type LONG".to_owned(),
        (Ratio, _) => "Value must be a number from 0 to 1".to_owned(),
        (Choice(words), _) => format!("String must be one of: {}", words.join(", ")),
        (Policies, _) => "String must be one of: compact, delete".to_owned(),
        (Replicas, _) => "It must be '*', or a list of [partitionId]:[brokerId]".to_owned(),
    }
}

/// Why the controller may refuse a setting whose value is in its range.
fn condition(key: ConfigKey) -> Option<&'static str> {
    Some(match key {
        ConfigKey::RemoteStorageEnable => "Tiered Storage functionality is disabled in the broker.",
        ConfigKey::MinCompactionLagMs | ConfigKey::MaxCompactionLagMs => {
            "min.compaction.lag.ms must not be above max.compaction.lag.ms."
        }
        ConfigKey::MinInsyncReplicas => {
            "While ELR is enabled, min.insync.replicas cannot be altered for one broker, or \
             deleted for the cluster."
        }
        _ if key.kind() == ValueKind::Replicas => "A list of replicas with '*' has no other entry.",
        _ => return None,
    })
}

/// The settings of a new topic. If a name comes twice, its last value counts.
pub(super) fn read(
    state: &State,
    all: &[CreatableTopicConfig],
) -> Result<Vec<(ConfigKey, i64)>, Refusal> {
    let mut settings: Vec<(ConfigKey, i64)> = Vec::new();
    for CreatableTopicConfig { name, value, .. } in all {
        let (key, name) = (topic_key(name)?, name.as_str());
        let null = || invalid_config(format!("Null value not supported for topic configs: {name}"));
        let values = values(state, key, (name, value.as_ref().ok_or_else(null)?));
        settings.retain(|(earlier, _)| *earlier != key);
        settings.extend(values.map_err(invalid_config)?.into_iter().map(|value| (key, value)));
    }
    let why = conflict(&settings).and_then(condition);
    why.map_or(Ok(settings), |why| Err(invalid_config(why.to_owned())))
}

/// What the user should hear of a value that does less here than in Kafka. It is a topic's, or
/// with `None` that of brokers.
pub(super) fn notice(topic: Option<&str>, (key, value): (ConfigKey, i64)) -> Option<Notice> {
    let written = key.kind().write(value);
    let is_simulated = match key {
        ConfigKey::CleanupPolicy => !Policy::Compact.is_in(Some(value)),
        ConfigKey::CompressionType => false,
        _ => key.is_simulated(),
    };
    if is_simulated || key.topic_default() == Some(&written) {
        return None;
    }
    Some(match topic {
        Some(topic) => Notice::NotSimulated { topic: topic.to_owned(), key: key.name().to_owned() },
        None => Notice::BrokerSetting(key.broker_names().next()?),
    })
}
