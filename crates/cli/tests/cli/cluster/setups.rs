//! A user's setup as the cluster.

use super::{Cluster, REQUEST, produce};
use crate::folder::Folder;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicU16, Ordering};

const ZOOKEEPER: &str = "KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181";

/// A Compose file with one broker of Kafka 3.6.
fn compose(ports: &str, variables: &[&str]) -> String {
    let variables = [&["KAFKA_BROKER_ID=7", ZOOKEEPER], variables].concat();
    let image = "confluentinc/cp-kafka:7.6.1";
    format!(
        "services:\n  kafka: {{ image: '{image}', ports: [{ports}], environment: {variables:?} }}\n"
    )
}

/// Below the ports that the system gives out, so no other test gets it by chance.
fn free_port() -> u16 {
    static NEXT: AtomicU16 = AtomicU16::new(0);
    let first = 20_000 + (std::process::id() % 200) as u16 * 40;
    let mut ports = std::iter::repeat_with(|| first + NEXT.fetch_add(1, Ordering::Relaxed));
    ports.find(|port| TcpListener::bind(("127.0.0.1", *port)).is_ok()).expect("one is free")
}

/// The script that runs with these arguments, as its journal has it.
fn script(folder: &Folder, arguments: &[&str]) -> String {
    let cluster = Cluster::start(folder, &[arguments, &["--journal", "a.journal"]].concat());
    assert!(cluster.responds(1, REQUEST));
    cluster.end();
    folder.text("a.journal")
}

#[test]
fn a_broker_listens_where_the_host_expects_it() {
    for (ports, variable) in [
        ("'1:1', 'PORT:9094'", "KAFKA_ADVERTISED_LISTENERS=IN://kafka:1,OUT://localhost:PORT"),
        ("'127.0.0.1:PORT:9092/tcp'", "KAFKA_ADVERTISED_HOST_NAME=kafka"),
        ("'PORT-PORT:9092-9092'", "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://${HOST}:9092"),
        ("{ published: '${OWN}', target: 9092 }", "KAFKA_LISTENERS=PLAINTEXT://:9092"),
        ("", "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://127.0.0.1:${OWN}"),
        ("'1:1', 'PORT:PORT'", "KAFKA_LISTENERS=SASL_SSL://:1,PLAINTEXT://:PORT"),
    ] {
        let port = free_port().to_string();
        let folder =
            Folder::with("compose.yml", compose(ports, &[variable]).replace("PORT", &port));
        folder.put(".env", format!("OWN={port}\n"));
        let cluster = Cluster::start(&folder, &["compose.yml"]);
        assert_eq!(cluster.servers, [format!("127.0.0.1:{port}")], "{ports} {variable}");
        let (_, told) = cluster.end();
        assert_eq!(told.contains("TLS or SASL"), variable.contains("SASL"), "{told}");
    }
}

#[test]
fn no_program_starts_while_a_port_of_the_setup_is_taken() {
    let other = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let port = other.local_addr().expect("it is bound").port();
    let folder = Folder::with("compose.yml", compose(&format!("'{port}:9092'"), &[]));
    let refused = folder.call(&["cluster", ".", "--", "echo", "started"], 2);
    assert!(refused.stdout.is_empty() && refused.stderr.contains(&format!("{port} isn't free")));
    let cluster = Cluster::start(&folder, &[".", "--port", &free_port().to_string()]);
    assert!(cluster.responds(1, REQUEST));
    cluster.end();
}

#[test]
fn other_rules_are_in_the_verdict_and_its_replay() {
    let folder = Folder::with("compose.yml", compose("", &[INSIDE]));
    let cluster = Cluster::start(&folder, &[".", "--report", "a.json", "--journal", "a.journal"]);
    assert!(cluster.responds(1, REQUEST));
    let ((_, told), words) = (cluster.end(), "in place of ZooKeeper");
    let replayed = folder.call(&["cluster", "--replay", "a.journal"], 2).stderr;
    assert_eq!(told.matches(words).count(), 2, "{told}");
    assert!(folder.text("a.json").contains(words) && replayed.contains(words), "{replayed}");
}

const INSIDE: &str = "KAFKA_ADVERTISED_HOST_NAME=kafka";

#[test]
fn every_command_reads_the_variables_beside_a_compose_file() {
    let variables = [INSIDE, "KAFKA_NUM_PARTITIONS=${PARTITIONS:-1}"];
    let folder = Folder::with("compose.yml", compose("", &variables));
    folder.put(".env", "PARTITIONS=2\n");
    assert!(folder.call(&["run", "compose.yml"], 0).stdout.contains("events/1"));
    assert!(script(&folder, &["compose.yml"]).contains("num.partitions=2"));
}

#[test]
fn a_variable_that_compose_would_take_from_the_shell_is_named() {
    let variables = [INSIDE, "KAFKA_NUM_PARTITIONS=${PARTITIONS:-1}", "A=$$INNER", "B=$HOME/b$"];
    let folder = Folder::with("compose.yml", compose("", &variables));
    for name in ["PARTITIONS", "PARTITION", "INNER", "HOME"] {
        let mut command = folder.command(&["cluster", "compose.yml"]);
        command.env(name, "12345");
        let cluster = Cluster::of(command);
        assert!(cluster.responds(1, REQUEST));
        let told = cluster.end().1;
        let times = if name == "PARTITIONS" { 2 } else { 0 };
        assert_eq!(told.matches(&format!("{name} from your shell")).count(), times, "{told}");
    }
}

#[test]
fn the_cluster_has_only_what_the_files_create_and_a_script_overrides_it() {
    let variables = [
        INSIDE,
        "KAFKA_AUTO_CREATE_TOPICS_ENABLE=false",
        "KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS=0",
        "KAFKA_NUM_PARTITIONS=4",
    ];
    let folder = Folder::with("compose.yml", compose("", &variables));
    assert!(!script(&folder, &["."]).contains("topic events"));

    let create = |name| format!("kafka-topics --create --topic {name} --partitions 5\n");
    folder.put("topics.sh", ["orders", "$OTHER"].map(create).concat());
    folder.put(
        "application.properties",
        "spring.kafka.template.default-topic=named\nspring.kafka.producer.acks=many\n",
    );
    let plain = script(&folder, &["."]);
    for line in ["topics.enable=false", "delay.ms=0", "num.partitions=4", "orders partitions=5"] {
        assert!(plain.contains(line), "{line}: {plain}");
    }
    for line in [
        "topic named",
        "topic-of-line",
        "producer app",
        "crash",
        "was left out",
        "insync.replicas=1",
    ] {
        assert!(!plain.contains(line), "{line}: {plain}");
    }

    folder.put("faults.hw", "kafka 4.1\ncluster num.partitions=6\ntopic orders");
    let changed = script(&folder, &[".", "faults.hw"]);
    for line in ["kafka 3.6", "num.partitions=4", "partitions=5"] {
        assert!(plain.contains(line) && !changed.contains(line), "{line}: {changed}");
    }
}

#[test]
fn messages_name_the_lines_of_the_users_script() {
    let folder = Folder::with("compose.yml", compose("", &[INSIDE]));
    for (text, message) in [
        ("\nat 1s crsh broker 7", "faults.hw:2:7: error"),
        ("\nat 1s crash broker 1", "faults.hw:2: the setup has no broker 1. Its brokers are 7"),
        ("brokers 7..8", "faults.hw:1: the setup has no broker 8"),
    ] {
        folder.put("faults.hw", text);
        let told = folder.call(&["cluster", "compose.yml", "faults.hw", "--", "true"], 2).stderr;
        assert!(told.contains(message), "{told}");
    }
    folder.put("faults.hw", "topic orders\nexpect records acknowledged = 9\n");
    let cluster = Cluster::start(&folder, &["faults.hw", "compose.yml"]);
    assert!(cluster.responds(1, &produce(1, 3)));
    let (status, told) = cluster.end();
    assert!(
        status == 1 && told.contains("line 2: records acknowledged = 9, but it was 3"),
        "{told}"
    );
}

#[test]
fn bounds_of_timestamps_are_kept_and_forbidden_deletion_is_named() {
    for allows in [true, false] {
        let deletion = format!("KAFKA_DELETE_TOPIC_ENABLE={allows}");
        let text = compose("", &[INSIDE, &deletion, "KAFKA_LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS=7"]);
        let journal = script(&Folder::with("compose.yml", text), &["."]);
        assert!(journal.contains("log.message.timestamp.before.max.ms=7"), "{journal}");
        assert_eq!(journal.contains("Topics can be deleted here"), !allows, "{journal}");
    }
}

#[test]
fn a_topics_own_bounds_are_kept_and_so_is_the_lack_of_a_bound() {
    let never = "KAFKA_LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS=9223372036854775807";
    let folder = Folder::with("compose.yml", compose("", &[INSIDE, never]));
    let bounds = ["before.max.ms=7", "after.max.ms=8"].map(|it| format!("message.timestamp.{it}"));
    let configs = bounds.join(" --config ");
    folder.put("topics.sh", format!("kafka-topics --create --topic orders --config {configs}\n"));
    let journal = script(&folder, &["."]);
    for setting in [&bounds[0], &bounds[1], "after.max.ms=9223372036854775807"] {
        assert!(journal.contains(setting), "{setting}: {journal}");
    }
    assert!(!journal.contains("doesn't simulate"), "{journal}");
}

/// Before 4.0, the default is no bound.
#[test]
fn a_bound_of_one_hour_is_kept() {
    let text = compose("", &[INSIDE, "KAFKA_LOG_MESSAGE_TIMESTAMP_AFTER_MAX_MS=3600000"]);
    let journal = script(&Folder::with("compose.yml", text), &["."]);
    assert!(journal.contains("log.message.timestamp.after.max.ms=3600000"), "{journal}");
}

#[test]
fn settings_that_are_not_simulated_are_in_the_verdict_and_its_replay() {
    let with = |variable| ("compose.yml", compose("", &[INSIDE, variable]));
    for ((name, text), named) in [
        (with("KAFKA_COMPRESSION_TYPE=lz4"), Some("compression.type")),
        (with("KAFKA_COMPRESSION_TYPE=producer"), None),
        (with("KAFKA_LOG_CLEANUP_POLICY=compact"), Some("log.cleanup.policy")),
        (("a.hw", "brokers 1\ncluster group.max.size=2\n".into()), Some("group.max.size")),
        (("a.hw", "brokers 1\ncluster num.io.threads=2\n".into()), None),
    ] {
        let folder = Folder::with(name, text);
        let cluster = Cluster::start(&folder, &[name, "--journal", "a.journal"]);
        assert!(cluster.responds(1, REQUEST));
        let told = cluster.end().1;
        for told in [told, folder.call(&["cluster", "--replay", "a.journal"], 2).stderr] {
            let (_, verdict) = told.split_once("Can't tell.").expect("it has a verdict");
            let key = verdict.split_once("doesn't simulate ").and_then(|it| it.1.split_once(':'));
            assert_eq!(key.map(|(key, _)| key), named, "{told}");
        }
    }
}

#[test]
fn only_an_unknown_image_is_taken_to_fit_its_single_broker() {
    for (image, fits) in [("confluentinc/cp-kafka", false), ("our/kafka-kraft", true)] {
        let text = compose("", &[INSIDE]).replace("confluentinc/cp-kafka", image);
        let text = text.replace("  kafka:", "  broker:").replace(ZOOKEEPER, "A=1");
        let script = script(&Folder::with("compose.yml", text), &["."]);
        assert_eq!(script.contains("offsets.topic.replication.factor=1"), fits, "{script}");
    }
}

#[test]
fn a_folder_with_several_setups_gets_a_question() {
    let folder = Folder::with("a/compose.yml", compose("", &[INSIDE]));
    folder.put("b/compose.yml", compose("", &[INSIDE, "KAFKA_NUM_PARTITIONS=4"]));
    let told = folder.call(&["cluster", ".", "--", "true"], 2).stderr;
    assert!(told.ends_with("--setup a/compose.yml\n    --setup b/compose.yml\n"), "{told}");
    assert!(script(&folder, &[".", "--setup", "b/compose.yml"]).contains("num.partitions=4"));
}

/// Since 3.7, Kafka asks for no more replicas in sync than a topic has.
#[test]
fn an_old_release_keeps_its_rule_for_the_minimum() {
    const NOT_ENOUGH_REPLICAS: u8 = 19;
    for (release, error, caveat) in [
        ("kafka 2.8", NOT_ENOUGH_REPLICAS, "in place of ZooKeeper"),
        ("kafka 3.6\ncluster zookeeper.connect=a", NOT_ENOUGH_REPLICAS, "which 3.6 would refuse"),
        ("kafka 3.9\nzookeeper", 0, "in place of ZooKeeper"),
    ] {
        let text = format!("{release}\ntopic orders replicas=[1] min.insync.replicas=2\n");
        let folder = Folder::with("a.hw", text);
        let (cluster, mut response) = (Cluster::start(&folder, &["a.hw"]), [0; 30]);
        let mut stream = TcpStream::connect(&cluster.servers[0]).expect("it listens");
        stream
            .write_all(&produce(-1, 3))
            .and(stream.read_exact(&mut response))
            .expect("it responds");
        let (_, told) = cluster.end();
        assert!(response[29] == error && told.contains(caveat), "{release}: {told}");
    }
}
