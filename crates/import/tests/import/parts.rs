//! Files that show only a part of a cluster don't pass, and whole clusters still do.

use crate::Files;
use crate::accounting::{OPEN, PASS, SAFE, check, compose, repository};
use crate::surveys::{patched, report};
use highwater_import::drill::{DrillCause, DrillResult};

const VOTERS: &str = "1@192.0.2.1:9093,2@192.0.2.2:9093,3@192.0.2.3:9093";
const CONTROLLERS: &str = "192.0.2.1:9093,192.0.2.2:9093,192.0.2.3:9093";
const ZOOKEEPERS: &str = "192.0.2.1:2181,192.0.2.2:2181,192.0.2.3:2181";
const SOUND: &str = "default.replication.factor=3\nmin.insync.replicas=2\n";
const LISTING: &str = "Topic: t\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n";

fn variables(settings: &str, write: impl Fn(&str, &str) -> String) -> String {
    let name = |key: &str| format!("KAFKA_{}", key.to_uppercase().replace('.', "_"));
    let pairs = settings.lines().filter_map(|line| line.split_once('='));
    pairs.map(|(key, value)| write(&name(key), value)).collect()
}

fn service(name: &str, settings: &str) -> String {
    format!(
        "  {name}:\n    image: confluentinc/cp-kafka:7.9.0\n    network_mode: host\n    \
         volumes: [./{name}:/var/lib/kafka/data]\n    environment:\n{}",
        variables(settings, |name, value| format!("      {name}: {value}\n"))
    )
}

fn pods(name: &str, replicas: u8, settings: &str) -> String {
    format!(
        "---\nkind: StatefulSet\nmetadata: {{ name: {name} }}\nspec:\n replicas: {replicas}\n \
         serviceName: all\n template:\n  spec:\n   containers:\n   \
         - image: apache/kafka:3.9.0\n     env:\n{}",
        variables(settings, |name, value| format!("     - {{ name: {name}, value: '{value}' }}\n"))
    )
}

fn zookeeper_pods(replicas: u8) -> String {
    format!(
        "---\nkind: StatefulSet\nmetadata: {{ name: zk }}\nspec:\n replicas: {replicas}\n \
         serviceName: keepers\n template:\n  spec:\n   containers:\n   - image: zookeeper\n     \
         command: [start-zookeeper, --servers={replicas}]\n"
    )
}

fn combined(quorum: &str) -> String {
    format!("process.roles=broker,controller\ncontroller.quorum.{quorum}\n")
}

/// The files of one of three hosts, in each layout. `#` stands for the host's number.
fn layouts(settings: &str) -> Vec<Vec<(&'static str, String)>> {
    let voters = format!("controller.quorum.voters={VOTERS}\n");
    let node = format!("node.id=#\n{}{settings}", combined(&format!("voters={VOTERS}")));
    let joins =
        |to: &str| format!("node.id=#\n{}{settings}", combined(&format!("bootstrap.servers={to}")));
    let broker = format!("node.id=1#\nprocess.roles=broker\n{voters}{settings}");
    let controller = service("voter", &format!("node.id=#\nprocess.roles=controller\n{voters}"));
    let old = |servers: &str| format!("broker.id=#\nzookeeper.connect={servers}\n{settings}");
    let ensemble = "server.1=192.0.2.1:2888:3888;2181 server.2=192.0.2.2:2888:3888;2181 \
                    server.3=192.0.2.3:2888:3888;2181";
    let zookeeper =
        format!("  zk: {{ image: zookeeper, environment: [ZOO_SERVERS={ensemble}] }}\n");
    let project = |settings: &str, others: &str| {
        vec![("compose.yml", format!("services:\n{}{others}", service("kafka", settings)))]
    };
    let with_file = "services:\n  kafka: { image: apache/kafka:3.9.0, env_file: node.env }\n";
    vec![
        project(&node, ""),
        project(&joins(CONTROLLERS), ""),
        project(&joins("quorum.example:9093"), ""),
        project(&broker, &controller),
        project(&broker, ""),
        project(&old(ZOOKEEPERS), ""),
        project(&old(ZOOKEEPERS), &zookeeper),
        project(&old("zk:2181"), &zookeeper),
        vec![
            ("compose.yml", with_file.to_owned()),
            ("node.env", variables(&node, |name, value| format!("{name}={value}\n"))),
        ],
        vec![("pods.yaml", pods("kafka", 1, &node))],
        vec![("pods.yaml", pods("kafka", 1, &old(ZOOKEEPERS)))],
    ]
}

/// The folder of all hosts, and one host's files by themselves.
fn whole_and_alone(layout: &[(&str, String)]) -> [Files; 2] {
    let of_host = |folder: &str, id: &str| {
        let file =
            |(name, text): &(&str, String)| (format!("{folder}{name}"), text.replace('#', id));
        Vec::from_iter(layout.iter().map(file))
    };
    [["1", "2", "3"].map(|id| of_host(&format!("host-{id}/"), id)).concat(), of_host("", "2")]
}

#[track_caller]
fn assert_is_part(files: &Files) {
    let (report, (patch, _)) = (report(files, None), patched(files));
    assert_eq!(report.result, DrillResult::CannotTell, "{files:#?}\n{report:#?}");
    assert!(
        report.setups.iter().all(|it| it.setup.ends_with("a part of a cluster")),
        "{report:#?}"
    );
    assert!(report.cannot_tell.iter().all(|it| it.contains("kafka-topics --describe")));
    assert!(report.outcomes.is_empty() && report.broken.is_empty() && !report.development);
    assert!(patch.files.is_empty() && patch.steps.is_empty(), "{files:#?}\n{:#?}", patch.steps);
}

#[test]
fn one_file_for_each_host_gets_no_answer_and_no_patch() {
    layouts(SOUND)
        .iter()
        .flat_map(|layout| whole_and_alone(layout))
        .for_each(|it| assert_is_part(&it));
}

#[test]
fn the_listing_that_a_part_asks_for_gives_an_answer() {
    for layout in layouts(SOUND) {
        let [_, mut files] = whole_and_alone(&layout);
        let has_own_ids = files[0].1.contains("ID: 12");
        let listing = LISTING.replace("1\t", "11\t").replace("1,2,3", "11,12,13");
        files.push(("cluster.txt".into(), if has_own_ids { listing } else { LISTING.into() }));
        let report = report(&files, None);
        assert_eq!(report.result, DrillResult::Passed, "{files:#?}\n{report:#?}");
    }
}

#[test]
fn a_part_keeps_the_findings_that_are_certain() {
    for (settings, cause) in [
        ("default.replication.factor=1\n", DrillCause::OneReplica),
        ("", DrillCause::OneReplica),
        ("default.replication.factor=3\nmin.insync.replicas=3\n", DrillCause::HighMinimum),
    ] {
        for files in layouts(settings).iter().flat_map(|layout| whole_and_alone(layout)) {
            let report = report(&files, None);
            assert_eq!(report.result, DrillResult::Findings, "{files:#?}");
            assert!(report.findings.iter().all(|it| it.cause == cause), "{report:#?}");
            assert!(report.warnings.iter().any(|it| it.contains("a part of a cluster")));
            assert_eq!(patched(&files).0.brief(), "", "{files:#?}");
        }
    }
    let two = format!("node.id=1\n{}{SOUND}", combined("voters=1@a:1,2@b:1"));
    check(&[("server.properties", &two)], "NoMajority");
    let [_, mut files] = whole_and_alone(&layouts(SOUND)[0]);
    files.push(("producer.properties".into(), "acks=1".into()));
    assert_eq!(report(&files, None).findings[0].cause, DrillCause::WeakAcks);
}

#[test]
fn other_parts_get_no_answer() {
    let voters = format!("controller.quorum.voters={VOTERS}\n");
    let node = |id| {
        format!("node.id={id}\nbroker.rack=a\n{}{SOUND}", combined(&format!("voters={VOTERS}")))
    };
    let old = |id, servers| format!("broker.id={id}\nzookeeper.connect={servers}\n{SOUND}");
    let controller = service("voter", &format!("node.id=1\nprocess.roles=controller\n{voters}"));
    let chart = "overrideConfiguration:\n  default.replication.factor: 3\n  \
                 min.insync.replicas: 2\ncontroller:\n";
    let other_set = combined("voters=0@east-0.all:1,1@west-0.all:1,2@south-0.all:1");
    let namesakes = combined("voters=0@a-0.all.east:1,1@a-0.all.west:1,2@a-0.all.south:1");
    for files in [
        vec![("server.properties", node(1))],
        vec![("1.properties", node(1)), ("2.properties", node(2))],
        vec![("1.properties", old(1, ZOOKEEPERS)), ("2.properties", old(2, ZOOKEEPERS))],
        vec![
            ("1.properties", old(1, "z")),
            ("2.properties", old(2, "z")),
            ("3.properties", old(3, "z")),
        ],
        vec![("compose.yml", format!("services:\n{controller}"))],
        vec![("compose.yml", compose(SAFE, "").replace("3@n3:9093", "3@n3:9093,4@a:1,5@b:1"))],
        vec![("pods.yaml", pods("data", 3, &format!("process.roles=broker\n{voters}{SOUND}")))],
        vec![("pods.yaml", pods("east", 1, &(other_set + SOUND)))],
        vec![("pods.yaml", pods("a", 1, &(namesakes + SOUND)))],
        vec![(
            "values.yaml",
            format!("{chart}  replicaCount: 1\n  quorumBootstrapServers: {CONTROLLERS}"),
        )],
    ] {
        assert_is_part(&repository(&Vec::from_iter(files.iter().map(|it| (it.0, &*it.1)))));
    }
    let install = ("up.sh", "helm install a bitnami/kafka --version 21.4.6 -f values.yaml");
    let values = "replicaCount: 1\ndefaultReplicationFactor: 3\noffsetsTopicReplicationFactor: 3\n\
                  transactionStateLogReplicationFactor: 3\ntransactionStateLogMinIsr: 2\n\
                  extraEnvVars: [{ name: KAFKA_CFG_MIN_INSYNC_REPLICAS, value: 2 }]\n\
                  zookeeper: { enabled: false }\nexternalZookeeper: { servers: [a, b, c] }\n";
    assert_is_part(&repository(&[install, ("values.yaml", values)]));
    let pool = "kind: Kafka\nspec: { kafka: { config: { default.replication.factor: 3 } } }\n---\n\
                kind: KafkaNodePool\nspec: { replicas: 3, roles: [broker] }\n";
    check(&[("kafka.yaml", pool)], OPEN);
}

#[test]
fn a_whole_cluster_passes_by_any_names() {
    for (keys, host) in [
        ("", "n#"),
        ("container_name: own-#", "own-#"),
        ("hostname: bus#.example", "bus#.example"),
        ("networks: { a: { aliases: [other#] } }", "other#"),
        ("networks: { a: { ipv4_address: 192.0.2.# } }", "192.0.2.#"),
        ("network_mode: host", "localhost"),
        ("", "host.docker.internal"),
    ] {
        let hosts = ["1", "2", "3"].map(|id| (id, host.replace('#', id)));
        let voters = hosts.clone().map(|(id, host)| format!("{id}@{host}:909{id}")).join(",");
        let addresses = hosts.map(|(id, host)| format!("{host}:909{id}")).join(",");
        let with = |quorum: &str| {
            compose(SAFE, keys).replace("VOTERS: 1@n1:9093,2@n2:9093,3@n3:9093", quorum)
        };
        check(&[("compose.yml", &with(&format!("VOTERS: {voters}")))], PASS);
        check(&[("compose.yml", &with(&format!("BOOTSTRAP_SERVERS: {addresses}")))], PASS);
        let settings = |id| format!("broker.id={id}\nzookeeper.connect={addresses}/bus\n{SOUND}");
        let brokers = [1, 2, 3].map(|id| service(&format!("k{id}"), &settings(id))).concat();
        let list = addresses.replace(',', ":1,") + ":1";
        let server = format!(
            "  n#:\n    image: zookeeper\n    {keys}\n    environment:\n      ZOO_SERVERS: {list}\n"
        );
        let zookeeper = |id| server.replace('#', id);
        let zookeepers = ["1", "2", "3"].map(zookeeper).concat();
        check(&[("compose.yml", &format!("services:\n{brokers}{zookeepers}"))], PASS);
        let [a, b, c] = [1, 2, 3].map(settings);
        let line = |(id, address)| format!("server.{id}={address}\n");
        let own: String = (1..).zip(list.split(',')).map(line).collect();
        check(
            &[("1.properties", &a), ("2.properties", &b), ("3.properties", &c), ("zoo.cfg", &own)],
            PASS,
        );
    }
    let settings = |id| format!("broker.id={id}\nzookeeper.connect=z1,z2,z3\n{SOUND}");
    let server = "{ build: z, environment: [ZOO_SERVERS=z1:1:2 z2:1:2 z3:1:2] }";
    let own_image =
        |id| service(&format!("k{id}"), &settings(id)) + &format!("  z{id}: {server}\n");
    check(&[("compose.yml", &format!("services:\n{}", [1, 2, 3].map(own_image).concat()))], PASS);
    check(&[("server.properties", &(combined(&format!("voters={VOTERS}")) + SOUND))], PASS);
}

#[test]
fn a_whole_cluster_of_pods_passes_by_any_names() {
    let voters = [0, 1, 2].map(|id| format!("{id}@c-{id}.all.bus.svc.cluster.local:1")).join(",");
    for quorum in [format!("voters={voters}"), "bootstrap.servers=quorum.bus.svc:1".to_owned()] {
        check(&[("pods.yaml", &pods("c", 3, &(combined(&quorum) + SOUND)))], PASS);
        let of = |role| format!("process.roles={role}\ncontroller.quorum.{quorum}\n{SOUND}");
        check(
            &[("pods.yaml", &(pods("b", 3, &of("broker")) + &pods("c", 3, &of("controller"))))],
            PASS,
        );
    }
    let service = ("zk/service.yaml", "kind: Service\nmetadata:\n  name: clients\n");
    for servers in ["clients:2181", "keepers.bus.svc", "zk-0.keepers,zk-1.keepers,zk-2.keepers"] {
        let brokers = pods("b", 3, &format!("zookeeper.connect={servers}\n{SOUND}"));
        for (replicas, expected) in [(3, PASS), (1, "NoMajority")] {
            let zookeeper = zookeeper_pods(replicas);
            check(&[("pods.yaml", &(brokers.clone() + &zookeeper))], expected);
            check(
                &[("kafka/pods.yaml", &brokers), ("zk/pods.yaml", &zookeeper), service],
                expected,
            );
        }
    }
    let brokers = pods("b", 3, &format!("zookeeper.connect=other:2181\n{SOUND}"));
    check(&[("kafka/pods.yaml", &brokers), ("zk/pods.yaml", &zookeeper_pods(3))], OPEN);
}

#[test]
fn a_small_cluster_is_no_part() {
    let voters = combined("voters=0@a-0.all:1,1@a-1.all:1,2@a-2.all:1");
    check(&[("pods.yaml", &pods("a", 1, &(voters + SOUND)))], "NoMajority");
    let stopped = compose(SAFE, "").replace(" n3:\n", " n3:\n    scale: 0\n");
    check(&[("compose.yml", &stopped)], "TooFewBrokers");
    check(&[("compose.yml", &stopped.replace("scale: 0", "profiles: [all]"))], "TooFewBrokers");
    for quorum in ["voters=1@192.0.2.1:1", "bootstrap.servers=localhost:1", "bootstrap.servers=a:1"]
    {
        let settings =
            format!("node.id=1\noffsets.topic.replication.factor=1\n{}", combined(quorum));
        check(&[("compose.yml", &format!("services:\n{}", service("a", &settings)))], "OnlyBroker");
    }
}
