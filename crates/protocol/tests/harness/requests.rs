//! What the scripts of several worlds ask for and set up.

use super::{Command, amount, nodes, number};
use highwater_protocol::config::Features;
use highwater_protocol::message::{AdminRequest, Assignment, ElectionType, NewTopic};
use highwater_protocol::metadata::{BrokerRegistration, ConfigKey, ConfigResource, MetadataImage};
use highwater_protocol::{Acks, NodeId, PartitionId, RecordBatch, TopicId};

/// `all`, or a number of replicas.
pub(crate) fn acks(text: &str) -> Acks {
    if text == "all" { Acks::All } else { Acks::replicas(number(text)) }
}

/// What an administrator asks for:
///
/// - `elect preferred p0`, `elect unclean p0`
/// - `reassign p0 1,2,4`, `reassign p0 cancel`
/// - `config topic 0 KEY=VALUE`, `config cluster KEY=`, `config broker 1 KEY=VALUE`: no value
///   deletes
pub(crate) fn administer(command: &Command) -> AdminRequest {
    match command.name.as_str() {
        "elect" => AdminRequest::ElectLeaders {
            election_type: match command.word(0) {
                "preferred" => ElectionType::Preferred,
                "unclean" => ElectionType::Unclean,
                other => panic!("no such election: {other}"),
            },
            partitions: vec![command.partition(1)],
            all: false,
        },
        "reassign" => AdminRequest::AlterPartitionReassignments {
            partition: command.partition(0),
            replicas: Some(command.word(1)).filter(|word| *word != "cancel").map(nodes),
        },
        "config" => {
            let resource = match command.word(0) {
                "topic" => ConfigResource::Topic(TopicId(number(command.word(1)))),
                "cluster" => ConfigResource::Cluster,
                "broker" => ConfigResource::Broker(command.node(1)),
                other => panic!("no such resource: {other}"),
            };
            let (key, value) = &command.options[0];
            let value = Some(value.as_str()).filter(|value| !value.is_empty());
            let (key, value) = (config_key(key), value.map(|value| amount(value) as i64));
            AdminRequest::IncrementalAlterConfigs { resource, key, value }
        }
        other => panic!("{other}: no such command"),
    }
}

/// Asks for another topic: `replicas=1,2,3/2,3,1`, a list a partition, or `partitions=6
/// replication-factor=3`; `topic.KEY=VALUE` are its settings.
pub(crate) fn create_topic(command: &Command, known: &MetadataImage) -> NewTopic {
    let topics = known.partitions.iter().flatten().map(|partition| partition.topic.0 + 1);
    let partitions = (known.partitions.len() as u16..).map(PartitionId);
    let lists = command.option("replicas").map(|lists| lists.split('/').map(nodes).collect());
    let replication_factor = command.value("replication-factor").unwrap_or(0);
    let count = lists.as_ref().map_or_else(
        || command.value("partitions").expect("partitions=N"),
        |lists: &Vec<_>| lists.len(),
    );
    let config = |(key, value): &(String, String)| {
        Some((config_key(key.strip_prefix("topic.")?), amount(value) as i64))
    };
    NewTopic {
        topic: TopicId(topics.max().unwrap_or(0)),
        partitions: partitions.take(count).collect(),
        assignment: lists.map_or(Assignment::Automatic { replication_factor }, Assignment::Manual),
        configs: command.options.iter().filter_map(config).collect(),
    }
}

fn config_key(name: &str) -> ConfigKey {
    use ConfigKey::{FlushMessages, FlushMs, MinInsyncReplicas, UncleanLeaderElectionEnable};
    let keys = [MinInsyncReplicas, UncleanLeaderElectionEnable, FlushMessages, FlushMs];
    let found = keys.into_iter().find(|key| key.name() == name);
    found.unwrap_or_else(|| panic!("no such setting: {name}"))
}

/// Switches some of `features` on or off, as `with=a,b without=c` says.
pub(crate) fn switch(features: &mut Features, command: &Command) {
    for (key, names) in &command.options {
        if key == "with" || key == "without" {
            for name in names.split(',') {
                let switch = features.switch(name);
                *switch.unwrap_or_else(|| panic!("{name}: no such feature")) = key == "with";
            }
        }
    }
}

/// A broker that runs, with directories of these identities.
pub(crate) fn registration(
    broker: NodeId,
    directories: impl IntoIterator<Item = u32>,
) -> BrokerRegistration {
    BrokerRegistration {
        broker,
        directories: directories.into_iter().collect(),
        ..Default::default()
    }
}

/// Records as a client sends them, without idempotence.
pub(crate) fn batch(first_value: u64, count: u32) -> RecordBatch {
    RecordBatch {
        base_offset: -1,
        first_value,
        count,
        leader_epoch: -1,
        base_sequence: -1,
        record_size: 100,
        producer: NodeId(1000),
        producer_epoch: -1,
        ..RecordBatch::default()
    }
}
