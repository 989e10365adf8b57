//! IncrementalAlterConfigs and AlterConfigs (class `ConfigAdminManager`).

use super::brokers::{self, Type};
use super::sources::{Sources, type_of};
use super::{BROKER, GROUP, Refusal, TOPIC, invalid_config, invalid_request};
use crate::call::{Answers, Call, Later, State, code};
use highwater_protocol::ErrorCode;
use highwater_protocol::message::AdminRequest;
use highwater_protocol::metadata::{Alteration, ConfigKey, Operation};
use kafka_protocol::messages::{
    AlterConfigsRequest, AlterConfigsResponse, IncrementalAlterConfigsRequest,
    IncrementalAlterConfigsResponse, alter_configs_response as whole,
    incremental_alter_configs_response as incremental,
};
use kafka_protocol::protocol::StrBytes;
use std::collections::{BTreeMap, BTreeSet};

/// Kafka's numbers for the operations.
const SET: i8 = 0;
const DELETE: i8 = 1;
const APPEND: i8 = 2;
const SUBTRACT: i8 = 3;

/// The kind and the name of a resource.
type Resource = (i8, StrBytes);
/// A setting's name, an operation and a value.
type Written = (StrBytes, i8, Option<StrBytes>);
type Change = (ConfigKey, Operation, Vec<i64>);
/// With an error and its message.
type Outcome = (Resource, i16, Option<StrBytes>);

pub(crate) fn alter_incrementally(
    call: &mut Call,
    request: IncrementalAlterConfigsRequest,
) -> impl Later<IncrementalAlterConfigsResponse> + use<> {
    let asked = request.resources.into_iter().map(|own| {
        let all = own.configs.into_iter().map(|it| (it.name, it.config_operation, it.value));
        ((own.resource_type, own.resource_name), all.collect())
    });
    let outcomes = ask(call, asked.collect(), (false, request.validate_only));
    move |state: &mut State, answers: &mut Answers| {
        let response = |((kind, name), error, why): Outcome| {
            let own = incremental::AlterConfigsResourceResponse::default().with_resource_type(kind);
            own.with_resource_name(name).with_error_code(error).with_error_message(why)
        };
        let responses = outcomes(state, answers).into_iter().map(response).collect();
        IncrementalAlterConfigsResponse::default().with_responses(responses)
    }
}

pub(crate) fn alter(
    call: &mut Call,
    request: AlterConfigsRequest,
) -> impl Later<AlterConfigsResponse> + use<> {
    let asked = request.resources.into_iter().map(|own| {
        let all = own.configs.into_iter().map(|it| (it.name, SET, it.value));
        ((own.resource_type, own.resource_name), all.collect())
    });
    let outcomes = ask(call, asked.collect(), (true, request.validate_only));
    move |state: &mut State, answers: &mut Answers| {
        let response = |((kind, name), error, why): Outcome| {
            let own = whole::AlterConfigsResourceResponse::default().with_resource_type(kind);
            own.with_resource_name(name).with_error_code(error).with_error_message(why)
        };
        let responses = outcomes(state, answers).into_iter().map(response).collect();
        AlterConfigsResponse::default().with_responses(responses)
    }
}

fn ask(
    call: &mut Call,
    asked: Vec<(Resource, Vec<Written>)>,
    (replaces, only_validates): (bool, bool),
) -> impl Later<Vec<Outcome>> + use<> {
    let mut counts = BTreeMap::<&Resource, usize>::new();
    asked.iter().for_each(|(resource, _)| *counts.entry(resource).or_default() += 1);
    let mut send = |named @ (kind, name): &Resource, written: &[Written]| {
        if counts[named] > 1 {
            return Err(invalid_request("Each resource must appear at most once."));
        }
        if *kind == GROUP && !name.is_empty() && call.own_group(name).is_none() {
            return Err(invalid_request("This group belongs to the script's consumers."));
        }
        let (state, at) = (&*call.state, call.socket.broker);
        let resource = super::resource(state, at, *kind, name)?;
        let changes = changes(state, *kind, written)?;
        if *kind == GROUP {
            let sources = Sources { state, image: state.run.metadata(), at };
            changes.iter().try_for_each(|change| check_bounds(&sources, change))?;
        }
        let own = Alteration { resource, changes: changes.clone(), replaces, only_validates };
        call.admin(AdminRequest::AlterConfigs(own));
        Ok(changes)
    };
    let sent: Vec<_> = asked.iter().map(|(own, all)| (own.clone(), send(own, all))).collect();
    move |state: &mut State, answers: &mut Answers| {
        let outcome = |(resource, sent): (Resource, Result<Vec<Change>, Refusal>)| {
            let changes = match sent.and_then(|all| answered(answers.admin(), &resource.1, all)) {
                Ok(changes) => changes,
                Err((error, why)) => return (resource, error, Some(why.into())),
            };
            let topic = (resource.0 == TOPIC).then_some(resource.1.as_str());
            let made = changes.iter().filter(|it| !only_validates && it.1 != Operation::Subtract);
            let notices = made.filter_map(|it| super::notice(topic, (it.0, *it.2.first()?)));
            state.notices.extend(notices);
            (resource, 0, None)
        };
        sent.into_iter().map(outcome).collect::<Vec<Outcome>>()
    }
}

fn answered(error: ErrorCode, name: &str, changes: Vec<Change>) -> Result<Vec<Change>, Refusal> {
    match error {
        ErrorCode::None => Ok(changes),
        ErrorCode::UnknownTopicOrPartition => Err(super::unknown_topic(name)),
        ErrorCode::InvalidConfig => {
            // AlterConfigs deletes `min.insync.replicas` by leaving it out.
            let minimum = ConfigKey::MinInsyncReplicas;
            let keys = changes.iter().map(|change| change.0).filter(|key| *key != minimum);
            let why = keys.chain([minimum]).find_map(super::condition);
            Err(invalid_config(why.unwrap_or_default().to_owned()))
        }
        _ => Err((code(error), format!("The controller hasn't confirmed the change: {error}."))),
    }
}

fn changes(state: &State, kind: i8, all: &[Written]) -> Result<Vec<Change>, Refusal> {
    let (mut changes, mut seen) = (Vec::new(), BTreeSet::new());
    for (name, operation, value) in all {
        let name = name.as_str();
        if !seen.insert(name) {
            return Err(invalid_request("Error due to duplicate config keys"));
        }
        let key = match kind {
            TOPIC => super::topic_key(name),
            GROUP => group_key(name),
            _ => broker_key(name),
        };
        let (operation, value) = match (*operation, value) {
            (DELETE, _) => {
                changes.extend(key.map(|key| (key, Operation::Set, Vec::new())));
                continue;
            }
            (_, None) => {
                return Err(invalid_request(format!("Null value not supported for : {name:.250}")));
            }
            (SET, Some(value)) => (Operation::Set, value),
            (APPEND, Some(value)) => (Operation::Append, value),
            (SUBTRACT, Some(value)) => (Operation::Subtract, value),
            (other, _) => return Err(invalid_request(format!("Unknown operations type {other}"))),
        };
        let key = key?;
        if operation != Operation::Set && type_of(key) != Type::List {
            let verb = format!("{operation:?}").to_uppercase();
            let why = format!("Can't {verb} to key {name} because its type is not LIST.");
            return Err(invalid_config(why));
        }
        let refuse = |why| if kind == BROKER { invalid_request(why) } else { invalid_config(why) };
        changes.push((key, operation, super::values(state, key, (name, value)).map_err(refuse)?));
    }
    Ok(changes)
}

fn broker_key(name: &str) -> Result<ConfigKey, Refusal> {
    ConfigKey::of_broker(name).ok_or_else(|| {
        invalid_request(match brokers::find(name) {
            Some(own) if !own.is_dynamic => {
                format!("Cannot update these configs dynamically: [{name}]")
            }
            _ => format!("Highwater can't change {name:.250} of a broker."),
        })
    })
}

fn group_key(name: &str) -> Result<ConfigKey, Refusal> {
    ConfigKey::OF_GROUPS.into_iter().find(|key| key.name() == name).ok_or_else(|| {
        let known = ConfigKey::OF_GROUPS.map(ConfigKey::name).join(" and ");
        invalid_config(format!("Highwater's groups have only {known}, not {name:.250}."))
    })
}

/// The range of a group's setting is in the broker's file.
fn check_bounds(sources: &Sources, (key, _, values): &Change) -> Result<(), Refusal> {
    let name = key.name();
    let [min, max] =
        ["min", "max"].map(|it| name.replace("consumer", &format!("group.consumer.{it}")));
    let bound = |name: &str| sources.in_force(name)?.parse::<i64>().ok();
    let range = bound(&min).unwrap_or(1)..=bound(&max).unwrap_or(i64::MAX);
    match values.iter().all(|value| range.contains(value)) {
        true => Ok(()),
        false => Err(invalid_config(format!("{name} must be from {min} to {max}."))),
    }
}
