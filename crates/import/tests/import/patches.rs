//! Which edits a patch makes, and which become steps with their risk.

use crate::Files;
use crate::surveys::{patched, within};

/// No risk: the patch makes the edit.
const MADE: &str = "";
const VOLUME: &str = "no persistent volume";
const MSK: &str = "existing `aws_msk_topic`";
const PROVIDER: &str = "`Mongey/kafka` 0.3";
const UNKNOWN: &str = "can't tell what your deployment does";
const WEAKER: &str = "so no patch does it";
const ACKS: &str = "refuses `acks=all`";

/// Checks that the patch writes `new`, or that a step has `risk` and no patch ever writes `new`.
#[track_caller]
fn check(files: &[(&str, &str)], new: &str, risk: &str) {
    let files: Files = files.iter().map(|it| (it.0.to_owned(), it.1.to_owned())).collect();
    let (patch, after) = patched(&within("repo", &files));
    let (diff, steps) = (patch.brief(), &patch.steps);
    let is_made = diff.lines().any(|line| line.starts_with('+') && line.contains(new));
    assert_eq!(is_made, risk == MADE, "{files:#?}\n{diff}{steps:#?}");
    assert!(is_made || steps.iter().any(|it| it.0.contains(risk)), "{files:#?}\n{steps:#?}");
    assert_eq!(patched(&after).0.brief(), "", "a second patch of {files:#?}");
}

/// Three nodes that share `variables`. In `keys`, `#` stands for a node's id.
fn compose(image: &str, variables: &str, keys: &str) -> String {
    let node = |id: u8| {
        let keys = keys.replace('#', &id.to_string());
        format!(
            "  n{id}:\n    image: {image}\n    {keys}\n    \
             environment: {{ <<: *node, KAFKA_BROKER_ID: {id} }}\n"
        )
    };
    let nodes = [1, 2, 3].map(node).concat();
    format!("x-node: &node\n  KAFKA_ZOOKEEPER_CONNECT: zk:2181\n  {variables}\nservices:\n{nodes}")
}

const IMAGE: &str = "confluentinc/cp-kafka:7.6.0";
const KEPT: &str = "volumes: [n#:/var/lib/kafka/data]";

#[test]
fn a_container_is_replaced_only_if_its_data_is_known_to_last() {
    let in_memory = "volumes:\n  n2: { driver_opts: { type: tmpfs, device: tmpfs } }\n";
    let removes = format!(
        "{KEPT}\n    command: sh -c 'rm -rf /var/lib/kafka/data/*; /etc/confluent/docker/run'"
    );
    for (image, keys, rest, risk) in [
        (IMAGE, KEPT, "", MADE),
        (IMAGE, "volumes: [./disk-#:/var/lib/kafka]", "", MADE),
        (IMAGE, "", "", VOLUME),
        (IMAGE, "volumes: [/var/lib/kafka/data]", "", VOLUME),
        (IMAGE, "volumes: [./keys:/etc/kafka/secrets]", "", VOLUME),
        (IMAGE, "volumes: [/dev/shm/n#:/var/lib/kafka/data]", "", VOLUME),
        (IMAGE, "tmpfs: /var/lib/kafka/data", "", VOLUME),
        (IMAGE, "volumes: [n#:/var/lib]\n    tmpfs: /var/lib/kafka/data", "", VOLUME),
        (IMAGE, KEPT, in_memory, VOLUME),
        (IMAGE, &removes, "", VOLUME),
        ("apache/kafka:3.9.0", "", "", VOLUME),
        ("apache/kafka:3.9.0", KEPT, "", VOLUME),
        ("wurstmeister/kafka", "volumes: [n#:/kafka]", "", VOLUME),
    ] {
        let text = compose(image, "KAFKA_DEFAULT_REPLICATION_FACTOR: 1", keys) + rest;
        check(&[("compose.yml", &text)], "FACTOR", risk);
    }
}

#[test]
fn no_other_edit_replaces_a_container_without_a_volume() {
    let safe = "KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n  KAFKA_MIN_INSYNC_REPLICAS: 2";
    let listed = format!("{safe}\n  KAFKA_LOG_DIRS: /data\n  KAFKA_CREATE_TOPICS: bills:1:1");
    let connect = "  cdc: { image: confluentinc/cp-kafka-connect, env_file: all.env }\n";
    let shared = ("all.env", "CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR=1\n");
    for (keys, risk) in [("volumes: [n#:/data]", MADE), ("", VOLUME)] {
        check(&[("compose.yml", &compose("wurstmeister/kafka", &listed, keys))], "1:3", risk);
    }
    for (keys, risk) in [("", MADE), ("env_file: all.env", VOLUME)] {
        check(&[("compose.yml", &(compose(IMAGE, safe, keys) + connect)), shared], "=3", risk);
    }
    let zookeeper = "  zk: { image: zookeeper, environment: *node }\n";
    let text = compose(IMAGE, "KAFKA_DEFAULT_REPLICATION_FACTOR: 1", KEPT) + zookeeper;
    check(&[("compose.yml", &text)], "FACTOR", VOLUME);
    let long = "volumes: [{ type: tmpfs, target: /var/lib/kafka/data }]";
    for keys in ["tmpfs: /var/lib/kafka/data", long, "volumes: !reset []"] {
        let (kept, other) = (compose(IMAGE, "", KEPT), format!("services:\n  n1:\n    {keys}\n"));
        check(&[("compose.yml", &kept), ("compose.ci.yml", &other)], "FACTOR", VOLUME);
    }
}

#[test]
fn a_pod_is_replaced_only_if_its_data_is_on_a_claim() {
    let pods = |kind: &str, volume: &str| {
        format!(
            "kind: {kind}\nspec:\n  replicas: 3\n  template:\n    spec:\n      \
             volumes: [{{ name: data, {volume} }}]\n      containers:\n        \
             - image: {IMAGE}\n          \
             volumeMounts: [{{ name: data, mountPath: /var/lib/kafka/data }}]\n          \
             env: [{{ name: KAFKA_ZOOKEEPER_CONNECT, value: zk }}]\n"
        )
    };
    for (kind, volume, risk) in [
        ("StatefulSet", "persistentVolumeClaim: { claimName: data }", MADE),
        ("StatefulSet", "emptyDir: {}", VOLUME),
        ("StatefulSet", "ephemeral: { volumeClaimTemplate: {} }", VOLUME),
        ("StatefulSet", "hostPath: { path: /data }", VOLUME),
        ("Deployment", "persistentVolumeClaim: { claimName: data }", UNKNOWN),
    ] {
        check(&[("pods.yaml", &pods(kind, volume))], "FACTOR", risk);
    }
    for (storage, risk) in [
        ("{ type: persistent-claim }", MADE),
        ("{ type: jbod, volumes: [{ type: persistent-claim }] }", MADE),
        ("{ type: jbod, volumes: [{ type: persistent-claim }, { type: ephemeral }] }", VOLUME),
        ("{ type: ephemeral }", VOLUME),
        ("{ type: $STORAGE }", VOLUME),
    ] {
        let kafka = format!(
            "kind: Kafka\nspec:\n  zookeeper: {{ replicas: 3 }}\n  kafka:\n    version: 3.6.0\n    \
             replicas: 3\n    storage: {storage}\n"
        );
        check(&[("kafka.yaml", &kafka)], "factor", risk);
    }
    for (values, risk) in [
        (
            "controller: { persistence: { enabled: true }, logPersistence: { enabled: false } }",
            MADE,
        ),
        ("controller: { persistence: { enabled: false } }", VOLUME),
        ("broker: { replicaCount: 3, persistence: { enabled: False } }", VOLUME),
        ("persistence: { enabled: false }", VOLUME),
        ("controller: { overrideConfiguration: { log.dirs: /tmp/logs } }", VOLUME),
    ] {
        check(&[("values.yaml", &format!("kraftVersion: 1\n{values}\n"))], "factor", risk);
    }
}

/// A patch never recreates a topic. It replaces a node only if that node's data is known to be on
/// persistent storage.
#[test]
fn no_topic_is_replaced() {
    let cluster = |version: &str| {
        format!(
            "resource \"aws_msk_cluster\" \"bus\" {{\n  kafka_version = \"{version}\"\n  \
             number_of_broker_nodes = 3\n}}\nvariable \"copies\" {{\n  default = 2\n}}\n"
        )
    };
    let provider = |source: &str, version: &str| {
        format!(
            "terraform {{\n  required_providers {{\n    \
             kafka = {{ source = \"{source}/kafka\", version = \"{version}\" }}\n  }}\n}}\n"
        )
    };
    let topic = |kind: &str| {
        format!("resource \"{kind}\" \"of_{kind}\" {{\n  replication_factor = var.copies\n}}\n")
    };
    let (own, new) = (topic("kafka_topic"), provider("Mongey", "~> 0.7"));
    for (kafka, rest, risk) in [
        ("3.6.0", own.clone() + &new, MADE),
        ("2.2.1", own.clone() + &new, PROVIDER),
        ("3.6.0", own.clone(), PROVIDER),
        ("3.6.0", own.clone() + &provider("Mongey", "0.2.12"), PROVIDER),
        ("3.6.0", own.clone() + &provider("other", "1.0.0"), PROVIDER),
        ("3.6.0", topic("aws_msk_topic"), MSK),
        ("3.6.0", own.clone() + &new + &topic("aws_msk_topic"), MSK),
        ("3.6.0", own.clone() + &new + &topic("google_managed_kafka_topic"), UNKNOWN),
    ] {
        check(&[("main.tf", &(cluster(kafka) + &rest))], "= 3", risk);
    }
    let module = "module \"bus\" {\n  source = \"terraform-aws-modules/msk-kafka-cluster/aws\"\n  \
                  number_of_broker_nodes = 3\n  \
                  topics = { bills = { replication_factor = 2 } }\n}\n";
    check(&[("main.tf", module)], "= 3", MSK);
    let create = "kafka-topics.sh --create --topic bills --replication-factor 1\n";
    check(&[("topics.sh", create)], "factor 3", MADE);
    let anew = format!("kafka-topics.sh --delete --topic bills\n{create}");
    check(&[("topics.sh", &anew)], "factor 3", UNKNOWN);
}

#[test]
fn no_edit_may_trigger_a_topics_replacement() {
    let file = |lifecycle: &str| {
        format!(
            "resource \"aws_msk_cluster\" \"bus\" {{\n  number_of_broker_nodes = 3\n  \
             configuration_info {{ arn = aws_msk_configuration.bus.arn }}\n}}\n\
             resource \"aws_msk_configuration\" \"bus\" {{\n  \
             server_properties = \"unclean.leader.election.enable=true\"\n}}\n\
             resource \"aws_msk_topic\" \"bills\" {{\n  replication_factor = 3\n  \
             lifecycle {{ {lifecycle} }}\n}}\n"
        )
    };
    let trigger = "replace_triggered_by = [aws_msk_configuration.bus]";
    for (lifecycle, risk) in [("prevent_destroy = true", MADE), (trigger, UNKNOWN)] {
        check(&[("main.tf", &file(lifecycle))], "enable=false", risk);
    }
}

#[test]
fn a_topics_own_setting_is_altered_in_place() {
    for (name, old, new, risk) in [
        ("unclean.leader.election.enable", "true", "false", MADE),
        ("min.insync.replicas", "3", "2", WEAKER),
    ] {
        let terraform = format!(
            "resource \"kafka_topic\" \"bills\" {{\n  replication_factor = 3\n  \
             config = {{ \"{name}\" = \"{old}\" }}\n}}\n"
        );
        let strimzi = format!(
            "kind: KafkaTopic\nmetadata: {{ name: bills }}\nspec:\n  replicas: 3\n  \
             config: {{ {name}: {old} }}\n"
        );
        check(&[("main.tf", &terraform)], &format!("\"{new}\""), risk);
        check(&[("bills.yaml", &strimzi)], &format!("{name}: {new}"), risk);
    }
}

#[test]
fn acks_waits_for_a_listing_in_every_format() {
    let safe = "KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n  KAFKA_MIN_INSYNC_REPLICAS: 2";
    let nodes = compose(IMAGE, safe, KEPT);
    let listed = |topic: &str, replicas: &str, isr: &str| {
        format!("Topic: {topic}\tPartition: 0\tLeader: 1\tReplicas: {replicas}\tIsr: {isr}\n")
    };
    let [bills, offsets] = ["bills", "__consumer_offsets"].map(|it| listed(it, "1,2,3", "1,2,3"));
    let heading = "Topic: bills\tPartitionCount: 2\tReplicationFactor: 3\tConfigs:\n";
    let with_app =
        nodes.clone() + "  app: { image: a, environment: [SPRING_KAFKA_PRODUCER_ACKS=1] }\n";
    for producer in [
        ("application.yml", "spring:\n  kafka:\n    producer:\n      acks: 1\n"),
        ("application.properties", "spring.kafka.producer.acks=0\n"),
        ("application.properties", "mp.messaging.outgoing.bills.connector=smallrye-kafka\n"),
        ("application.yml", "spring.cloud.stream.kafka.binder:\n  required-acks: 1\n"),
        ("producer.properties", "bootstrap.servers=n1:9092\nacks=1\n"),
        ("send.sh", "kcat -P -t bills -X acks=1\n"),
        ("compose.yml", &with_app),
    ] {
        let mut files = vec![producer];
        files.extend((producer.0 != "compose.yml").then_some(("compose.yml", &*nodes)));
        check(&files, "all", ACKS);
        for (listing, risk) in [
            (bills.clone() + &offsets, MADE),
            (bills.clone(), ACKS),
            (offsets.clone(), ACKS),
            (listed("bills", "1", "1") + &offsets, ACKS),
            (listed("bills", "1,2,3", "1,2") + &offsets, ACKS),
            (format!("{heading}{bills}{offsets}"), ACKS),
        ] {
            check(&[&files[..], &[("topics.txt", &listing)]].concat(), "all", risk);
        }
    }
    // The listing may be older than a topic that the files create.
    let files = [
        ("compose.yml", &*nodes),
        ("producer.properties", "bootstrap.servers=n1:9092\nacks=1\n"),
        ("topics.sh", "kafka-topics.sh --create --topic new --replication-factor 1\n"),
        ("topics.txt", &(bills + &offsets)),
    ];
    check(&files, "all", ACKS);
}
