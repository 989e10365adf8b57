//! What no reader applies is refused, with the command that renders it. Harmless files still pass.

use crate::accounting::{OPEN, PASS, SAFE, check, compose, repository};
use crate::cases;
use crate::surveys::report;
use highwater_import::drill::DrillResult::{CannotTell, Findings, Passed};

const OLD: &str = "controller:\n  replicaCount: 3\nextraConfig: default.replication.factor=3\n";
const NEW: &str =
    "controller:\n  replicaCount: 3\noverrideConfiguration: { default.replication.factor: 3 }\n";

/// The only line about what is missing.
#[track_caller]
fn missing(files: &[(&str, &str)]) -> String {
    let [only] = <[String; 1]>::try_from(report(&repository(files), None).cannot_tell).unwrap();
    only
}

fn strimzi(name: &str, nodes: u8) -> String {
    format!(
        "kind: Kafka\nmetadata: {{ name: {name} }}\n\
         spec: {{ kafka: {{ config: {{ default.replication.factor: 3 }} }} }}\n---\n{}",
        pool(name, nodes)
    )
}

fn pool(cluster: &str, nodes: u8) -> String {
    format!(
        "kind: KafkaNodePool\n\
         metadata: {{ name: a, labels: {{ strimzi.io/cluster: {cluster} }} }}\n\
         spec: {{ replicas: {nodes}, roles: [broker, controller] }}\n"
    )
}

fn topic(cluster: &str, replicas: u8) -> String {
    format!(
        "kind: KafkaTopic\nmetadata: {{ name: t, labels: {{ strimzi.io/cluster: {cluster} }} }}\n\
         spec: {{ replicas: {replicas} }}\n"
    )
}

/// The cases have their whole output in their file. This is what must stay true of it.
#[test]
fn each_known_misread_has_its_answer() {
    let expected = [
        (CannotTell, "`helm template kafka repo --dependency-update -f repo/values.yaml | "),
        (CannotTell, "`helm template kafka bitnami/kafka -f repo/values.yaml | "),
        (CannotTell, "repo -f repo/compose.yml -f repo/compose.override.yml config | "),
        (CannotTell, "a variable that repo/compose.yml:40 sets"),
        (Passed, "Code can create other topics"),
        (Findings, "1 finding."),
        (Findings, "don't say which cluster has these topics"),
        (Passed, "3 brokers"),
        (CannotTell, "`strimzi.io/cluster: shop-old` names no `Kafka`"),
        (Findings, "This matters only if a program uses transactions."),
        (CannotTell, "`helm template repo --dependency-update | "),
    ];
    let all = cases::in_file("surveys/refusals.txt");
    assert_eq!(all.len(), expected.len());
    for (case, (result, said)) in all.into_iter().zip(expected) {
        let report = report(&case.files, None);
        let json = serde_json::to_string(&report).unwrap();
        assert!(report.result == result && json.contains(said), "{}: {json}", case.title);
        assert!(report.cannot_tell.len() <= 1, "{}: {json}", case.title);
        assert_eq!(report.covers.is_empty(), result != Passed, "{}", case.title);
        for wrong in ["CHART", "describe no cluster", "replicas: 1", "postgres"] {
            assert!(!json.contains(wrong), "{}: {json}", case.title);
        }
    }
}

#[test]
fn values_pass_only_in_the_version_that_is_installed() {
    for (values, version, expected) in [
        (OLD, "31.5.0", PASS),
        (OLD, "26.x.x", PASS),
        (OLD, "32.0.0", OPEN),
        (OLD, "'*'", OPEN),
        (NEW, "~32.4", PASS),
        (NEW, "31.5.0", OPEN),
        (NEW, "'>=26'", OPEN),
    ] {
        let chart = format!("dependencies:\n- name: kafka\n  version: {version}\n");
        let nested = format!("kafka:\n  {}", values.replace('\n', "\n  "));
        check(&[("Chart.yaml", &chart), ("values.yaml", &nested)], expected);
    }
    for (values, before, options, expected) in [
        (OLD, "", "--version 31.5.0", PASS),
        (OLD, "V=31.5.0", "--version $V", PASS),
        (NEW, "V ?= 32.4.3", "--version $(V)", PASS),
        (NEW, "", "", PASS),
        (NEW, "", "--version $V", OPEN),
        (NEW, "V=31.5.0", "--version $V", "OneReplica"),
    ] {
        let script = format!("{before}\nhelm install a bitnami/kafka -f values.yaml {options}\n");
        check(&[("up.sh", &script), ("values.yaml", values)], expected);
    }
    check(&[("kafka-values.yaml", OLD)], OPEN);
    for (name, text, expected) in [
        ("up.sh", "helm install a kafka --repo https://example.org --version 31", OPEN),
        ("up.sh", "helm install a redis --repo https://example.org -n kafka", PASS),
        ("main.tf", "resource \"helm_release\" \"a\" {\n  chart = \"kafka\"\n}\n", OPEN),
    ] {
        check(&[(name, text), ("values.yaml", NEW)], expected);
    }
}

#[test]
fn a_command_has_the_real_files_and_no_password() {
    let script = "helm upgrade a bitnami/kafka -f 'my values.yaml' \
                  --set 'sasl.client.passwords[0]=Zq7,broker.replicaCount=3'";
    let said = missing(&[("up.sh", script), ("my values.yaml", OLD)]);
    let options = "-f 'repo/my values.yaml' --set 'broker.replicaCount=3' | highwater drill -`";
    assert!(said.ends_with(options), "{said}");
    let template = ("bus/templates/a.yaml", "kind: Kafka\nspec: {{ .Values.spec }}\n");
    let said = missing(&[template, ("bus/values-live.yaml", "spec: {}")]);
    assert!(said.contains("repo/bus --dependency-update -f repo/bus/values-live.yaml |"), "{said}");
    let nodes = compose(&SAFE.replace('3', "${N:-3}"), "");
    let script = ("up.sh", "docker compose --env-file env/live up");
    let said = missing(&[("compose.yml", &nodes), (".env", "N=3"), script, ("env/live", "N=2")]);
    assert!(said.contains("-f repo/compose.yml --env-file repo/env/live config |"), "{said}");
    // `docker compose config` would lack this value.
    assert!(
        !missing(&[("compose.yml", &nodes), (".env", "N=3"), ("up.sh", "N=2 docker compose up")])
            .contains("config")
    );
    let other = "resource \"other_kafka_topic\" \"a\" {\n  replication_factor = 1\n}\n";
    assert!(!missing(&[("main.tf", other)]).contains("helm"));
}

#[test]
fn an_unread_override_counts_if_it_changes_a_node() {
    let project = compose(SAFE, "") + "  app: { build: . }\n";
    for (service, expected) in [
        ("n3: { scale: 0 }", OPEN),
        ("n3: { entrypoint: [sleep, infinity] }", OPEN),
        ("n3: { networks: [other] }", OPEN),
        ("n3: { volumes: ['./own:/mnt/shared/config'] }", OPEN),
        ("n3: { ports: ['1:1'], mem_limit: 1g, volumes: ['./keys:/etc/kafka/secrets'] }", PASS),
        ("app: { command: ./make-topics }", OPEN),
        ("app: { volumes: ['./other.sh:/init.sh'] }", OPEN),
        ("app: { scale: 2, command: run, volumes: ['./data:/data'] }", PASS),
    ] {
        let text = format!("services:\n  {service}\n");
        check(&[("compose.yml", &project), ("compose.override.yml", &text)], expected);
    }
    for (service, expected) in [("n3", OPEN), ("app", PASS)] {
        let script = format!("docker compose up --scale {service}=0");
        check(&[("compose.yml", &project), ("up.sh", &script)], expected);
    }
}

#[test]
fn an_override_replaces_the_command_that_creates_a_topic() {
    let create = |factor| format!("kafka-topics --create --topic t --replication-factor {factor}");
    let init = format!("  init: {{ image: apache/kafka:4.0.0, command: {} }}\n", create(3));
    let project = compose(SAFE, "") + &init;
    for (factor, expected) in [(1, "OneReplica"), (3, PASS)] {
        let text = format!("services:\n  init: {{ command: {} }}\n", create(factor));
        check(&[("compose.yml", &project), ("compose.override.yml", &text)], expected);
    }
}

#[test]
fn a_placeholder_is_doubted_if_a_file_can_weaken_it() {
    let spring = "spring.kafka.producer.acks=${app.wait}\napp.wait=${WAIT:all}\n";
    let pod = |rest: &str| format!("kind: Pod\nenv:\n- name: WAIT\n  {rest}\n");
    for (name, text, expected) in [
        ("app.env", "WAIT=1", OPEN),
        ("app.env", "WAIT=all\nWAITS=1", PASS),
        ("app.env", "WAIT=-1", PASS),
        ("app.env", "APP_WAIT=0", OPEN),
        ("app.env", "WAIT=${OTHER:-all}\nOTHER=0", OPEN),
        ("app.env", "WAIT=${OTHER}\nOTHER=all", PASS),
        (".env.example", "WAIT=1", PASS),
        ("Dockerfile", "ENV WAIT=0", OPEN),
        ("run.sh", "java -Dapp.wait=1 -jar a.jar", OPEN),
        ("pod.yaml", &pod("value: '1'"), OPEN),
        ("pod.yaml", &pod("value: all"), PASS),
        ("pod.yaml", &pod("valueFrom:\n    secretKeyRef: {}"), OPEN),
    ] {
        let sound = compose(SAFE, "");
        check(
            &[("compose.yml", &sound), ("application.properties", spring), (name, text)],
            expected,
        );
    }
}

#[test]
fn shared_variables_make_no_node() {
    let shared = format!("{SAFE}\n  KAFKA_LISTENERS: A://:9092");
    let with = |service: &str| format!("{}  {service}\n", compose(&shared, ""));
    check(&[("compose.yml", &with("db: { image: postgres, environment: *all }"))], PASS);
    let tool = with("ui: { image: own/ui, environment: *all, profiles: [tools] }");
    assert_eq!(report(&repository(&[("compose.yml", &tool)]), None).setups.len(), 1);
    let own = "n4: { image: own/bus, environment: { <<: *all, KAFKA_NODE_ID: 4 } }";
    check(&[("compose.yml", &with(own))], OPEN);
}

#[test]
fn topics_are_paired_only_if_the_pairing_decides_nothing() {
    let (three, six) = (strimzi("a", 3), strimzi("a", 6));
    for (first, second, expected) in
        [(3, 3, PASS), (3, 1, OPEN), (4, 4, OPEN), (1, 1, "OneReplica")]
    {
        let topics = [topic("a", first), topic("a", second)];
        let files = [
            ("k1.yaml", &*three),
            ("k2.yaml", &six),
            ("t1.yaml", &topics[0]),
            ("t2.yaml", &topics[1]),
        ];
        check(&files, expected);
    }
    check(
        &[("k.yaml", &three), ("t1.yaml", &topic("a", 3)), ("t2.yaml", &topic("a", 1))],
        "OneReplica",
    );
    assert!(missing(&[("k.yaml", &three), ("p.yaml", &pool("a", 1))]).contains("defined twice"));
}

#[test]
fn a_label_without_its_kafka_is_named() {
    check(&[("k.yaml", &format!("{}---\n{}", strimzi("a", 3), topic("b", 1)))], OPEN);
    check(
        &[("a.yaml", &strimzi("a", 3)), ("b.yaml", &strimzi("b", 3)), ("t.yaml", &topic("b", 3))],
        PASS,
    );
}

#[test]
fn only_kafkas_values_are_a_layer() {
    let few = "controller:\n  replicaCount: 1\n";
    for (name, text, expected) in [
        ("nginx-values.yaml", few, PASS),
        ("ingress-nginx/values.yaml", few, PASS),
        ("app.yaml", "api:\n  replicaCount: 1\nkafka:\n  topic: a\n", PASS),
        ("envs/live.yaml", few, OPEN),
        ("values-live.yaml", few, "TooFewBrokers"),
    ] {
        check(&[("values.yaml", NEW), (name, text)], expected);
    }
    for (chart, expected) in [("acme/gate", PASS), ("./own", OPEN), ("$CHART", OPEN)] {
        let script = format!("helm install a {chart} -f gate.yaml");
        check(&[("values.yaml", NEW), ("gate.yaml", few), ("up.sh", &script)], expected);
    }
}

#[test]
fn one_cause_has_one_line() {
    let names = Vec::from_iter((0..25).map(|n| format!("roles/r{n}/server.properties.j2")));
    let template = "default.replication.factor={{ kafka_copies }}\n";
    let files = Vec::from_iter(names.iter().map(|name| (&**name, template)));
    assert!(missing(&files).contains("Likewise: repo/roles/r1/"));
    assert_eq!(report(&repository(&files), None).doubts.len(), 25, "a baseline has each");
    let keys = ["num.partitions", "log.retention.hours", "log.segment.bytes", "num.io.threads"];
    let text = keys.map(|key| format!("{key}={{{{ value }}}}\n")).concat();
    let warnings = report(&repository(&[("server.properties", &text)]), None).warnings;
    assert_eq!(warnings.iter().filter(|it| it.contains("variable")).count(), 1, "{warnings:?}");
}

const LOG: &str = "kind: StatefulSet\nmetadata: { name: log }\nspec:\n replicas: 3\n template:\n  \
    spec:\n   containers:\n   - image: apache/kafka:3.8.0\n     env:\n     \
    - { name: KAFKA_PROCESS_ROLES, value: 'broker,controller' }\n     \
    - { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: '3' }\n";

#[test]
fn an_overlay_is_known_by_its_target() {
    let patch = |target: &str| {
        format!(
            "patches:\n- target: {target}\n  patch: '[{{op: add, path: /spec/replicas, value: 2}}]'"
        )
    };
    for (change, expected) in [
        ("replicas: [{ name: log, count: 2 }]".to_owned(), OPEN),
        ("replicas: [{ name: log-viewer, count: 2 }]".to_owned(), PASS),
        (patch("{ kind: StatefulSet, name: log }"), OPEN),
        (patch("{ kind: StatefulSet }"), OPEN),
        (patch("{ labelSelector: tier=data }"), OPEN),
        (patch("{ kind: StatefulSet, name: db }"), PASS),
        (patch("{ kind: Deployment }"), PASS),
    ] {
        let overlay = format!("resources: [../base]\n{change}\n");
        check(&[("base/log.yaml", LOG), ("live/kustomization.yaml", &overlay)], expected);
    }
}

#[test]
fn an_observer_of_zookeeper_is_no_voter() {
    let broker = |id: u8| {
        format!(
            "broker.id={id}\nzookeeper.connect=a:2181,b:2181,c:2181\ndefault.replication.factor=3\n"
        )
    };
    let brokers = [1, 2, 3].map(|id| (format!("{id}/server.properties"), broker(id)));
    for (role, expected) in [(":participant", PASS), ("", PASS), (":observer", "NoMajority")] {
        let list =
            format!("server.1=a:2888:3888\nserver.2=b:2888:3888\nserver.3=c:2888:3888{role}\n");
        let mut files = Vec::from_iter(brokers.iter().map(|(name, text)| (&**name, &**text)));
        files.push(("1/zoo.cfg", &list));
        check(&files, expected);

        let server = |name: &str| {
            let list = list.replace('\n', " ");
            format!("  {name}: {{ image: zookeeper, environment: {{ ZOO_SERVERS: '{list}' }} }}\n")
        };
        let node = |id: u8| {
            format!(
                "  n{id}:\n    image: confluentinc/cp-kafka:7.4.0\n    environment:\n      \
                 KAFKA_BROKER_ID: {id}\n      KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n      \
                 KAFKA_ZOOKEEPER_CONNECT: a:2181,b:2181,c:2181\n"
            )
        };
        let services = ["a", "b", "c"].map(server).concat() + &[1, 2, 3].map(node).concat();
        let result =
            report(&repository(&[("compose.yml", &format!("services:\n{services}"))]), None);
        assert_eq!(result.result, if expected == PASS { Passed } else { Findings }, "{role}");
    }
}

#[test]
fn what_changes_a_cluster_after_its_files_is_refused() {
    let patches = |name: &str| {
        format!("{{ patches: [{{ target: {{ name: {name} }}, patch: 'path: /spec/replicas' }}] }}")
    };
    let flux = |name| {
        format!(
            "apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: {}",
            patches(name)
        )
    };
    let argo = |name| {
        let spec = format!("{{ source: {{ kustomize: {} }} }}", patches(name));
        format!("apiVersion: argoproj.io/v1alpha1\nkind: Application\nspec: {spec}")
    };
    let scaler = |name: &str, least: u8| {
        let spec = format!("{{ scaleTargetRef: {{ name: {name} }}, minReplicas: {least} }}");
        format!("kind: HorizontalPodAutoscaler\nspec: {spec}")
    };
    let unit =
        |more: &str| format!("[Service]\nExecStart=kafka-server-start.sh a.properties {more}");
    let connector =
        |factor: u8| format!("{{\n\"topic.creation.default.replication.factor\": \"{factor}\"\n}}");
    for (name, text, expected) in [
        ("flux.yaml", flux("log"), OPEN),
        ("flux.yaml", flux("shop"), PASS),
        ("argo.yaml", argo("log"), OPEN),
        ("argo.yaml", argo("shop"), PASS),
        ("hpa.yaml", scaler("log", 1), OPEN),
        ("hpa.yaml", scaler("log", 3), PASS),
        ("hpa.yaml", scaler("shop", 1), PASS),
        ("up.sh", "kubectl scale sts/log --replicas=2".into(), OPEN),
        ("up.sh", "kubectl scale sts/log --replicas=0".into(), PASS),
        ("up.sh", "kubectl scale deploy/shop --replicas=2".into(), PASS),
        ("up.sh", "kubectl set env sts/log KAFKA_NUM_REPLICA_FETCHERS=$N".into(), OPEN),
        ("up.sh", "kubectl rollout status sts/log".into(), PASS),
        ("kafka.service", unit("--override default.replication.factor=1"), OPEN),
        ("kafka.service", unit(""), PASS),
        ("pg.json", connector(1), OPEN),
        ("pg.json", connector(3), PASS),
    ] {
        check(&[("log.yaml", LOG), (name, &text)], expected);
    }
}
