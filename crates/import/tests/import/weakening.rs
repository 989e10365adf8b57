//! No patch lowers a replication factor or a minimum, or allows more risk.
//!
//! The texts are compared here, so that the test doesn't rest on the readers.

use crate::Files;
use crate::surveys::{patched, within};
use proptest::prelude::*;
use proptest::sample::select;
use std::collections::BTreeMap;

/// A server's settings with Kafka's defaults, as [`strength`] counts them.
const SETTINGS: [(&str, u8); 6] = [
    ("default.replication.factor", 1),
    ("offsets.topic.replication.factor", 3),
    ("transaction.state.log.replication.factor", 3),
    ("transaction.state.log.min.isr", 2),
    ("min.insync.replicas", 1),
    ("unclean.leader.election.enable", 1),
];
const OTHERS: [&str; 3] = ["replication.factor", "acks", "enable.idempotence"];

type Values = Vec<(&'static str, String)>;

#[derive(Clone, Copy, Debug)]
enum Layout {
    OneCompose,
    ComposeForEachHost,
    VariablesForEachHost,
    Properties,
    PropertiesForEachHost,
    Pods,
    Strimzi,
    Chart,
    Msk,
}

/// How the nodes find each other. With the last two, a part shows no sign of the rest.
#[derive(Clone, Copy, Debug)]
enum Quorum {
    Voters,
    Bootstrap,
    ZooKeeper,
    OwnZooKeeper,
    Unnamed,
}

/// Higher is safer.
fn strength(name: &str, value: &str) -> Option<u8> {
    match value {
        "all" => Some(2),
        "true" | "false" => Some(((value == "true") == (name == "enable.idempotence")).into()),
        _ => value.parse().ok(),
    }
}

/// The values of each node or topic in a file.
fn strengths(text: &str) -> Vec<BTreeMap<&'static str, u8>> {
    let text = text.to_lowercase().replace(['_', '-'], ".");
    let of_section = |section: &str| {
        let mut all = BTreeMap::from(SETTINGS);
        let words = section.split(|c: char| !c.is_ascii_alphanumeric() && c != '.');
        let words = Vec::from_iter(words.filter(|it| !["", "value"].contains(it)));
        for pair in words.windows(2) {
            let mut names = SETTINGS.iter().map(|it| it.0).chain(OTHERS);
            let Some(name) = names.find(|name| pair[0].ends_with(name)) else { continue };
            all.extend(strength(name, pair[1]).map(|value| (name, value)));
        }
        all
    };
    text.split("image:").flat_map(|it| it.split("..create")).map(of_section).collect()
}

fn written(values: &Values, form: &str) -> String {
    let line = |(name, value): &(&str, String)| {
        let variable = format!("KAFKA_{}", name.to_uppercase().replace('.', "_"));
        form.replace("<name>", name).replace("<variable>", &variable).replace("<value>", value)
            + "\n"
    };
    values.iter().map(line).collect()
}

fn with_quorum(values: &Values, id: usize, count: usize, quorum: Quorum) -> Values {
    let all = |form: &str| {
        Vec::from_iter((1..=count).map(|id| form.replace('#', &id.to_string()))).join(",")
    };
    let roles = ("process.roles", "broker,controller".to_owned());
    let own = match quorum {
        Quorum::Voters => vec![roles, ("controller.quorum.voters", all("#@192.0.2.#:9093"))],
        Quorum::Bootstrap => {
            vec![roles, ("controller.quorum.bootstrap.servers", all("192.0.2.#:1"))]
        }
        Quorum::ZooKeeper => vec![("zookeeper.connect", all("192.0.2.#:2181"))],
        Quorum::OwnZooKeeper => vec![("zookeeper.connect", "localhost:2181".to_owned())],
        Quorum::Unnamed => Vec::new(),
    };
    [vec![("broker.id", id.to_string())], own, values.clone()].concat()
}

fn service(id: usize, rest: &str) -> String {
    format!(
        "  k{id}:\n    image: confluentinc/cp-kafka:7.9.0\n    \
         volumes: [k{id}:/var/lib/kafka/data]\n{rest}"
    )
}

/// Formats with one set of values for all nodes take the first node's.
fn cluster(layout: Layout, quorum: Quorum, nodes: &[Values]) -> Files {
    let count = nodes.len();
    let each = |form: &str| {
        let all = (1..).zip(nodes);
        Vec::from_iter(all.map(|(id, it)| (id, written(&with_quorum(it, id, count, quorum), form))))
    };
    let services = each("      <variable>: <value>").into_iter();
    let services = services.map(|(id, it)| (id, service(id, &format!("    environment:\n{it}"))));
    let project =
        |id, services: &str| (format!("host-{id}/compose.yml"), format!("services:\n{services}"));
    let properties = each("<name>=<value>").into_iter();
    let one = |name: &str, start: String, form, end: &str| {
        vec![(name.to_owned(), start + &written(&nodes[0], form) + end)]
    };
    match layout {
        Layout::OneCompose => vec![project(0, &services.map(|it| it.1).collect::<String>())],
        Layout::ComposeForEachHost => services.map(|(id, it)| project(id, &it)).collect(),
        Layout::VariablesForEachHost => {
            let files = each("<variable>=<value>").into_iter().map(|(id, text)| {
                let own = project(id, &service(id, "    env_file: node.env\n"));
                [own, (format!("host-{id}/node.env"), text)]
            });
            files.flatten().collect()
        }
        Layout::Properties => properties.map(|(id, it)| (format!("{id}.properties"), it)).collect(),
        Layout::PropertiesForEachHost => {
            properties.map(|(id, it)| (format!("host-{id}/server.properties"), it)).collect()
        }
        Layout::Pods => {
            let start = format!(
                "kind: StatefulSet\nspec:\n replicas: {count}\n \
                 volumeClaimTemplates: [{{ metadata: {{ name: d }} }}]\n template:\n  spec:\n   \
                 containers:\n   - image: confluentinc/cp-kafka:7.9.0\n     \
                 volumeMounts: [{{ name: d, mountPath: /var/lib/kafka/data }}]\n     \
                 env:\n     - {{ name: A, value: b }}\n"
            );
            one("pods.yaml", start, "     - { name: <variable>, value: \"<value>\" }", "")
        }
        Layout::Strimzi => {
            let start = format!(
                "kind: Kafka\nspec:\n  zookeeper: {{ replicas: 3 }}\n  kafka:\n    \
                 version: 3.6.0\n    replicas: {count}\n    \
                 storage: {{ type: persistent-claim }}\n    config:\n"
            );
            one("kafka.yaml", start, "      <name>: <value>", "")
        }
        Layout::Chart => {
            let start = format!("controller:\n  replicaCount: {count}\noverrideConfiguration:\n");
            one("values.yaml", start, "  <name>: <value>", "  num.partitions: 1\n")
        }
        Layout::Msk => {
            let start = format!(
                "resource \"aws_msk_cluster\" \"a\" {{\n number_of_broker_nodes = {count}\n \
                 configuration_info {{ arn = aws_msk_configuration.a.arn }}\n}}\n\
                 resource \"aws_msk_configuration\" \"a\" {{\n server_properties = <<END\n\
                 default.replication.factor=3\nmin.insync.replicas=2\n"
            );
            one("main.tf", start, "<name>=<value>", "END\n}\n")
        }
    }
}

fn values() -> impl Strategy<Value = Values> {
    prop::array::uniform6(prop::option::of(1..=5_u8)).prop_map(|numbers| {
        let value = |((name, _), number): ((&'static str, u8), Option<u8>)| match number? {
            number if name.starts_with("unclean") => Some((name, (number > 3).to_string())),
            number => Some((name, number.to_string())),
        };
        SETTINGS.into_iter().zip(numbers).filter_map(value).collect()
    })
}

fn clusters() -> impl Strategy<Value = Files> {
    use Layout::*;
    let layouts = [OneCompose, ComposeForEachHost, VariablesForEachHost, Properties];
    let layouts = [&layouts[..], &[PropertiesForEachHost, Pods, Strimzi, Chart, Msk]].concat();
    let quorums = vec![
        Quorum::Voters,
        Quorum::Bootstrap,
        Quorum::ZooKeeper,
        Quorum::OwnZooKeeper,
        Quorum::Unnamed,
    ];
    let nodes = prop_oneof![
        (values(), 1..=5_usize).prop_map(|(values, count)| vec![values; count]),
        prop::collection::vec(values(), 1..=5),
    ];
    (select(layouts), select(quorums), nodes)
        .prop_map(|(layout, quorum, nodes)| cluster(layout, quorum, &nodes))
}

/// Topics, a producer, and a listing.
fn surroundings() -> impl Strategy<Value = Files> {
    let topics = prop::collection::vec((1..=5_u8, 1..=4_u8), 0..3);
    let producer = (select(vec!["0", "1", "all"]), any::<bool>());
    (topics, producer, any::<bool>()).prop_map(|(topics, (acks, is_idempotent), is_listed)| {
        let create = |(number, (factor, minimum)): (u8, (u8, u8))| {
            format!(
                "kafka-topics.sh --create --topic t{number} --replication-factor {factor} \
                 --config min.insync.replicas={minimum}\n"
            )
        };
        let listed = |topic| {
            format!("Topic: {topic}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n")
        };
        let listing = ["orders", "__consumer_offsets"].map(listed).concat();
        vec![
            ("topics.sh".into(), (0..).zip(topics).map(create).collect()),
            (
                "producer.properties".into(),
                format!("acks={acks}\nenable.idempotence={is_idempotent}\n"),
            ),
            ("cluster.txt".into(), if is_listed { listing } else { String::new() }),
        ]
    })
}

fn weakened(files: &Files) -> Option<String> {
    let patch = patched(files).0;
    let is_weaker = |(_, old, new): &(String, String, String)| {
        let (old, new) = (strengths(old), strengths(new));
        let falls = |(old, new): (&BTreeMap<&str, u8>, &BTreeMap<&str, u8>)| {
            old.iter().any(|(name, value)| new.get(name) < Some(value))
        };
        old.len() != new.len() || old.iter().zip(&new).any(falls)
    };
    patch.files.iter().any(is_weaker).then(|| patch.brief())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: highwater_testing::cases(150),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    /// For a folder, for any part of it, and for its files by name.
    #[test]
    fn a_patch_never_weakens(
        cluster in clusters(),
        others in surroundings(),
        way in 0..3_u8,
        kept in any::<u16>(),
    ) {
        let all = [cluster, others].concat();
        let part = (0..).zip(&all).filter(|(at, _)| kept >> at & 1 == 1).map(|it| it.1.clone());
        let files = match way {
            0 => within("repo", &all),
            1 => within("repo", &part.collect()),
            _ => all.clone(),
        };
        prop_assert_eq!(weakened(&files), None);
    }
}

#[test]
fn a_lower_value_is_a_step_and_a_higher_one_an_edit() {
    let with = |name, value: u8, count| {
        let values = vec![("default.replication.factor", "3".into()), (name, value.to_string())];
        within("repo", &cluster(Layout::OneCompose, Quorum::Voters, &vec![values; count]))
    };
    for (name, value, count, step) in [
        ("min.insync.replicas", 3, 3, "KAFKA_MIN_INSYNC_REPLICAS: 2"),
        ("offsets.topic.replication.factor", 5, 3, "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 3"),
        ("num.partitions", 1, 1, "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1"),
    ] {
        let patch = patched(&with(name, value, count)).0;
        let is_it = |(message, text): &(String, Option<String>)| {
            message.contains("so no patch does it")
                && text.as_ref().is_some_and(|it| it.contains(step))
        };
        assert!(patch.files.is_empty() && patch.steps.iter().any(is_it), "{:#?}", patch.steps);
    }
    let patch = patched(&with("offsets.topic.replication.factor", 1, 3)).0;
    assert_eq!(patch.brief().matches("FACTOR: 3").count(), 3);
}

#[test]
fn a_node_with_a_higher_factor_keeps_it() {
    let nodes = ["1", "4", "4", "4"].map(|it| vec![("default.replication.factor", it.to_owned())]);
    let (_, new) = patched(&within("repo", &cluster(Layout::Properties, Quorum::Voters, &nodes)));
    let factor = |(_, text): &(String, String)| strengths(text)[0]["default.replication.factor"];
    assert_eq!(Vec::from_iter(new[..4].iter().map(factor)), [3, 4, 4, 4]);
}
