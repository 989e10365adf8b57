//! Whatever lies on the way to a deciding value is followed, or keeps the setup from passing.

use crate::Files;
use crate::surveys::{patched, report, within};
use highwater_import::drill::DrillResult;
use highwater_import::{Input, survey};

pub(crate) const PASS: &str = "pass";
pub(crate) const OPEN: &str = "can't tell";
pub(crate) const SAFE: &str = "KAFKA_DEFAULT_REPLICATION_FACTOR: 3\n  KAFKA_MIN_INSYNC_REPLICAS: 2";
const QUORUM: &str = "controller.quorum.voters=1@n1:9093,2@n2:9093,3@n3:9093";

pub(crate) fn repository(files: &[(&str, &str)]) -> Files {
    within("repo", &files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect())
}

/// `expected` is [`PASS`], [`OPEN`], or the cause of the first finding.
#[track_caller]
pub(crate) fn check(files: &[(&str, &str)], expected: &str) {
    let report = report(&repository(files), None);
    let answer = match report.result {
        DrillResult::Passed => PASS.to_owned(),
        DrillResult::CannotTell => OPEN.to_owned(),
        DrillResult::Findings => format!("{:?}", report.findings[0].cause),
    };
    assert!(!report.setups.is_empty());
    assert_eq!(answer, expected, "{files:?}\n{:#?}", (report.cannot_tell, report.warnings));
}

/// Three combined nodes. `#` in `keys` stands for a node's id.
pub(crate) fn compose(variables: &str, keys: &str) -> String {
    let node = format!(
        "  n#:\n    image: apache/kafka:4.0.0\n    {keys}\n    \
         environment: {{ <<: *all, KAFKA_NODE_ID: # }}\n"
    );
    format!(
        "x-all: &all\n  KAFKA_PROCESS_ROLES: broker,controller\n  {variables}\n  \
         KAFKA_CONTROLLER_QUORUM_VOTERS: 1@n1:9093,2@n2:9093,3@n3:9093\nservices:\n{}",
        ["1", "2", "3"].map(|id| node.replace('#', id)).concat()
    )
}

fn pods(variables: &str, keys: &str) -> String {
    format!(
        "kind: StatefulSet\nmetadata: {{ name: bus, namespace: north }}\nspec:\n replicas: 3\n \
         serviceName: all\n template:\n  spec:\n   containers:\n   \
         - image: apache/kafka:3.8.0\n     \
         {keys}\n     \
         env: [{{ name: KAFKA_PROCESS_ROLES, value: 'broker,controller' }}, {variables}]\n"
    )
}

pub(crate) fn msk(brokers: &str, settings: &str) -> String {
    format!(
        "resource \"aws_msk_cluster\" \"bus\" {{\n number_of_broker_nodes = {brokers}\n \
         configuration_info {{ arn = aws_msk_configuration.own.arn }}\n}}\n\
         resource \"aws_msk_configuration\" \"own\" {{\n server_properties = \"{settings}\"\n}}\n"
    )
}

pub(crate) fn topic(arguments: &str) -> String {
    format!("resource \"kafka_topic\" \"it\" {{\n{arguments}\n}}\n")
}

#[test]
fn a_command_decides_what_kafka_gets() {
    let direct = format!("kafka-server-start.sh config/server.properties --override {QUORUM}");
    let direct = direct + " --override node.id=#";
    let factors = ["default", "offsets.topic", "transaction.state.log"];
    let all = factors.map(|it| format!(" --override {it}.replication.factor=3")).concat();
    let with = |command: &str| compose(SAFE, &format!("command: {command}"));
    for (command, expected) in [
        (&*direct, "OneReplica"),
        (&format!("{direct}{all}"), PASS),
        (&format!("{direct}{all} $$MORE"), OPEN),
        ("kafka-server-start.sh /own/node.properties", OPEN),
        ("/own/run.sh", OPEN),
        ("sh -c '. /own/variables; /etc/kafka/docker/run'", OPEN),
        ("sh -c 'unset KAFKA_DEFAULT_REPLICATION_FACTOR; /etc/kafka/docker/run'", OPEN),
        (
            "(kafka-topics --create --replication-factor 1 --topic a)& /etc/kafka/docker/run",
            "OneReplica",
        ),
        ("sh -c 'sleep 5; /etc/kafka/docker/run'", PASS),
    ] {
        check(&[("compose.yml", &with(command))], expected);
    }
    assert!(patched(&repository(&[("compose.yml", &with(&direct))])).0.files.is_empty());
    let mounts = with("/up.sh\n    volumes: ['./up.sh:/up.sh']");
    let script = "export KAFKA_MIN_INSYNC_REPLICAS=3\nexec /etc/kafka/docker/run\n";
    check(&[("compose.yml", &mounts), ("up.sh", script)], "HighMinimum");
}

#[test]
fn an_assumed_cluster_does_not_pass() {
    check(&[("make.sh", "kafka-topics.sh --create --topic sales")], OPEN);
    check(&[("server.properties", "broker.id=1\ndefault.replication.factor=3")], OPEN);
    let (sound, client) = (compose(SAFE, ""), ("app/producer.properties", "acks=all"));
    check(&[("a/compose.yml", &sound), ("b/compose.yml", &sound), client], PASS);
}

#[test]
fn every_call_of_a_module_counts() {
    let call = |name, copies| format!("module \"{name}\" {{\nsource = \"./t\"\nn = {copies}\n}}\n");
    let module = topic("replication_factor = var.n");
    for (copies, expected) in [([3, 1], "OneReplica"), ([1, 3], "OneReplica"), ([3, 3], PASS)] {
        let main = msk("3", "") + &call("a", copies[0]) + &call("b", copies[1]);
        check(&[("main.tf", &main), ("t/main.tf", &module)], expected);
    }
    let each = "for_each = { a = { n = 2 }, b = { n = 3 } }\nreplication_factor = each.value.n";
    check(&[("main.tf", &(msk("3", "") + &topic(each)))], "HighMinimum");
    for (topics, expected) in [("{ a = { replication_factor = 2 } }", "HighMinimum"), ("f()", OPEN)]
    {
        let source = "source = \"terraform-aws-modules/msk-kafka-cluster/aws\"";
        let keys = format!("{source}\nnumber_of_broker_nodes = 3\ntopics = {topics}");
        check(&[("main.tf", &format!("module \"m\" {{\n{keys}\n}}\n"))], expected);
    }
}

#[test]
fn terraforms_variables_have_their_order() {
    let main = msk("3", "min.insync.replicas=${var.least}");
    for (other, expected) in [
        (("a.auto.tfvars", "least = 3"), "HighMinimum"),
        (("live.tfvars", "least = 3"), "HighMinimum"),
        (("apply.sh", "terraform apply -var least=3"), OPEN),
        (("override.tf", "variable \"least\" {}"), OPEN),
        (("notes.tf", &"# why? (\n".repeat(400)), PASS),
    ] {
        check(&[("main.tf", &main), other, ("terraform.tfvars", "least = 2")], expected);
    }
    let object = "locals { size = { nodes = 3 } }\n";
    check(&[("main.tf", &(msk("local.size.nodes", "") + object + &"# ?\n".repeat(400)))], PASS);
}

#[test]
fn only_an_attached_configuration_counts() {
    let main = msk("3", "min.insync.replicas=1") + &topic("replication_factor = 2");
    check(&[("main.tf", &main)], PASS);
    check(&[("main.tf", &main.replace("configuration_info", "#"))], "HighMinimum");
    check(&[("main.tf", &main.replace("aws_msk_configuration.own.arn", "var.arn"))], OPEN);
    let loads = main.replace("\"min.insync.replicas=1\"", "file(\"${path.module}/own.conf\")");
    check(&[("main.tf", &loads)], OPEN);
    check(&[("main.tf", &loads), ("own.conf", "min.insync.replicas=1")], PASS);
    for (value, source) in [
        ("data.local_file.a.content", r#"data "local_file" "a" { filename = "own.conf" }"#),
        (
            r#"join("\n", [for k, v in local.a : "${k}=${v}"])"#,
            r#"locals { a = { "min.insync.replicas" = 2 } }"#,
        ),
    ] {
        let main = main.replace("\"min.insync.replicas=1\"", value) + source;
        let own =
            ("own.conf", if value.starts_with("data") { "min.insync.replicas=2" } else { "" });
        check(&[("main.tf", &main), own], "HighMinimum");
    }
}

#[test]
fn a_pod_gets_the_variables_of_its_own_maps() {
    let map = "---\nkind: ConfigMap\nmetadata: { name: own, namespace: north }\n\
               data: { DEFAULT_REPLICATION_FACTOR: '3' }\n";
    let north = pods("", "envFrom: [{ prefix: KAFKA_, configMapRef: { name: own } }]") + map;
    let south = north.replace("north", "south").replace("DEFAULT_REPLICATION", "OTHER");
    let setups = report(&repository(&[("n.yaml", &north), ("s.yaml", &south)]), None).setups;
    assert_eq!(
        Vec::from_iter(setups.iter().map(|it| (&*it.name, it.result))),
        [("repo/n.yaml", DrillResult::Passed), ("repo/s.yaml", DrillResult::Findings)]
    );
    check(&[("n.yaml", &pods("", "envFrom: [{ secretRef: { name: own } }]"))], OPEN);
    let chain = "{ name: N, value: '3' }, { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: $(N) }";
    check(&[("n.yaml", &pods(chain, ""))], PASS);
}

#[test]
fn every_source_of_composes_variables_counts() {
    let bare = compose(SAFE.trim_end_matches('2'), "");
    check(&[("compose.yml", &bare), (".env", "KAFKA_MIN_INSYNC_REPLICAS=3")], "HighMinimum");
    let nodes = compose(&SAFE.replace('3', "${N:-3}"), "");
    let outer = ("compose.yml", "include: [{ path: bus/all.yml, env_file: few.env }]");
    check(&[outer, ("bus/all.yml", &nodes), ("few.env", "N=2")], "HighMinimum");
    check(&[outer, ("bus/all.yml", &nodes)], OPEN);
    for (other, expected) in [
        ((".env.live", "N=2"), "HighMinimum"),
        ((".env.example", "N=2"), PASS),
        (("up.sh", "N=2 docker compose up"), OPEN),
    ] {
        check(&[("compose.yml", &nodes), (".env", "N=3"), other], expected);
    }
}

#[test]
fn only_what_can_decide_is_doubted() {
    let sound = compose(SAFE, "");
    for (other, expected) in [
        ("kind: ConfigMap\ndata:\n  rules: |\n    - kind: KafkaTopic\n", PASS),
        ("kafka:\n  sales: { replicationFactor: 3 }\n", PASS),
        ("kafka:\n  sales: { replicationFactor: 2 }\n", OPEN),
        ("kafka:\n  node: { offsets_topic_replication_factor: 3 }\n", OPEN),
    ] {
        check(&[("compose.yml", &sound), ("other.yml", other)], expected);
    }
    let script = format!("cat >c.yml <<END\n{sound}END\ncat >s <<END\necho \"a: b\"\nls\nEND\n");
    check(&[("up.sh", &script)], PASS);
    let weak = script + "kafka-topics --create --topic a --replication-factor 1\n";
    check(&[("up.sh", &weak)], "OneReplica");
    check(&[("compose.yml", &compose("", "volumes: ['v#:/mnt/shared/config']"))], "OneReplica");
}

#[test]
fn mounted_files_count_in_any_image() {
    let node = " n#: { build: ., volumes: ['./#.properties:/k/server.properties'] }\n";
    let ids = ["1", "2", "3"];
    let nodes = format!("services:\n{}", ids.map(|id| node.replace('#', id)).concat());
    let rest = format!("process.roles=broker,controller\n{QUORUM}\ndefault.replication.factor=3");
    let own = ids.map(|id| (format!("{id}.properties"), format!("node.id={id}\n{rest}")));
    let files = own.iter().map(|(name, text)| (&**name, &**text));
    check(&Vec::from_iter(files.chain([("compose.yml", &*nodes)])), PASS);
}

#[test]
fn a_known_image_reads_a_file_only_at_its_own_path() {
    for (path, expected) in [("/mnt/shared/config", PASS), ("/etc/kafka", "OneReplica")] {
        let nodes = compose("", &format!("volumes: ['./a.properties:{path}/server.properties']"));
        check(
            &[("compose.yml", &nodes), ("a.properties", "default.replication.factor=3")],
            expected,
        );
    }
}

#[test]
fn voters_need_a_service_and_data_its_volume() {
    let renamed = |keys| compose(SAFE, keys).replace("@n", "@host");
    check(&[("compose.yml", &renamed(""))], "UnknownVoters");
    for keys in ["hostname: host#", "networks: { a: { aliases: [host#] } }"] {
        check(&[("compose.yml", &renamed(keys))], PASS);
    }
    let voters = "{ name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '0@bus-0.other.north.svc:1' }";
    check(&[("pods.yaml", &pods(voters, ""))], "UnknownVoters");
    for (folder, expected) in [
        ("KAFKA_LOG_DIRS: /data/own", PASS),
        ("KAFKA_LOG_DIRS: /data,/data2", "OutsideVolume"),
        ("", "OutsideVolume"),
    ] {
        let nodes = compose(&format!("{SAFE}\n  {folder}"), "volumes: ['v#:/data']");
        check(&[("compose.yml", &nodes)], expected);
    }
    let weak = compose("", "volumes: ['v#:/data']");
    let (patch, _) = patched(&repository(&[("compose.yml", &weak)]));
    assert!(patch.files.is_empty() && patch.steps[0].0.contains("log.dirs"));
}

#[test]
fn debeziums_images_have_their_own_defaults() {
    let connect = compose(SAFE, "") + "  cdc:\n    image: debezium/connect:2.5\n";
    check(&[("compose.yml", &connect)], "OneReplica");
    let factors = ["OFFSETS_TOPIC", "TRANSACTION_STATE_LOG"];
    let all = factors.map(|it| format!("KAFKA_{it}_REPLICATION_FACTOR: 3\n  ")).concat() + SAFE;
    let nodes = compose(&all, "").replace("KAFKA_NODE", "NODE");
    let of = |tag| nodes.replace("apache/kafka:4.0.0", &format!("debezium/kafka:{tag}"));
    check(&[("compose.yml", &of("3.3"))], PASS);
    check(&[("compose.yml", &of("3.4"))], OPEN);
    assert_eq!(
        report(
            &repository(&[("compose.yml", "services: { a: { image: debezium/kafka:0.10 } }")]),
            None
        )
        .kafka,
        "2.3"
    );
}

#[test]
fn quarkus_has_profiles_and_expressions() {
    let sound = compose(SAFE, "");
    for (plain, live, expected) in [
        ("", "", "WeakAcks"),
        ("", "@acks=all", PASS),
        ("own=1\n@acks=${own:all}", "", "WeakAcks"),
        ("@acks=${own:all}", "own=1", "WeakAcks"),
        ("%qa,prod.@acks=all", "", PASS),
        ("@enabled=false", "", PASS),
        ("@acks=all\n%dev.@acks=1", "", PASS),
    ] {
        for channel in ["sales", "\"sales.eu\""] {
            let [plain, live] = [&format!("@connector=smallrye-kafka\n{plain}"), live]
                .map(|it| it.replace('@', &format!("mp.messaging.outgoing.{channel}.")));
            let own = [("application-prod.properties", &*live), ("application.properties", &plain)];
            check(&[own[0], own[1], ("compose.yml", &sound)], expected);
        }
    }
    let setup = crate::one_file("quarkus.application.name=till\nmp.messaging.incoming.a.topic=a");
    let value = |name| &*setup.clients[1].settings.get(name).unwrap().value;
    assert_eq!([value("group.id"), value("enable.auto.commit")], ["till", "false"]);
}

#[test]
fn a_mounted_clients_file_belongs_to_its_own_project() {
    let sound = compose(SAFE, "");
    let worker = sound.clone() + "  w: { image: own, volumes: ['./w.properties:/w.properties'] }\n";
    let own = ("w.properties", "offset.storage.replication.factor=1");
    let setups = report(&repository(&[("a.yml", &sound), ("b.yml", &worker), own]), None).setups;
    assert_eq!([setups[0].result, setups[1].result], [DrillResult::Passed, DrillResult::Findings]);
}

#[test]
fn odd_forms_give_no_wrong_advice() {
    let notes = "spec:\n  offsets.topic.replication.factor: 3\nThen I ran\n% ls\n";
    assert!(patched(&repository(&[("notes.txt", notes)])).0.files.is_empty());
    check(&[("server.properties", "broker.id=1\ndefault.replication.factor=\"3\"")], OPEN);
    let values = "provisioning:\n enabled: true\n topics:\n - name: a\n   replicationFactor: 1\n";
    let [unix, mac] = ["\n", "\r"].map(|end| {
        report(&repository(&[("values.yaml", &values.replace('\n', end))]), None).findings
    });
    assert_eq!(unix, mac);
}

#[test]
fn topics_count_wherever_a_file_chooses_their_replicas() {
    let (sound, create) =
        (compose(SAFE, ""), "kafka-topics --create --topic a --replication-factor");
    let hook = compose(SAFE, &format!("post_start: [{{ command: {create} 1 }}]"));
    check(&[("compose.yml", &hook)], "OneReplica");
    for (value, caller, expected) in [
        ("3", "", PASS),
        ("$1", "", OPEN),
        ("$1", "./new.sh 1", OPEN),
        ("${1:-1}", "", "OneReplica"),
    ] {
        let script = format!("N={value}\n{create} $N\n");
        check(&[("compose.yml", &sound), ("new.sh", &script), ("all.sh", caller)], expected);
    }
    for script in [format!("{create} $1\n"), format!("read N\n{create} $N\n")] {
        check(&[("compose.yml", &sound), ("new.sh", &script)], OPEN);
    }
}

#[test]
fn an_unknown_image_is_doubted_if_it_may_be_a_broker() {
    for (service, expected) in
        [("kafka: { image: own/kafka-small }", OPEN), ("a: { image: own/mail-to-kafka }", PASS)]
    {
        check(&[("compose.yml", &format!("{}  {service}\n", compose(SAFE, "")))], expected);
    }
}

#[test]
fn variables_count_wherever_a_caller_of_compose_gets_them() {
    let nodes = compose(&SAFE.replace('3', "${N:-3}"), "");
    let (given, sourced) = ("docker compose --env-file env/live up", ". ./v.sh\ndocker compose up");
    for (script, (name, text), expected) in [
        (given, ("env/live", "N=2"), OPEN),
        (given, ("env/live", "PORT=2"), PASS),
        (given, ("v.sh", ""), OPEN),
        (sourced, ("v.sh", "N=2"), OPEN),
        ("", ("v.sh", "N=2"), PASS),
        ("", ("Taskfile.yml", "env: { N: 2 }\ntasks: { up: docker compose up }"), OPEN),
        ("", (".envrc", "export N=2"), "HighMinimum"),
    ] {
        let named = survey::references(&Input { name: "up.sh", text: script });
        assert!(survey::may_matter(&Input { name, text }) || named.contains(&name.to_owned()));
        let own = (".env", "N=3");
        check(&[("compose.yml", &nodes), own, ("up.sh", script), (name, text)], expected);
    }
}

#[test]
fn a_voters_address_leads_to_its_own_node() {
    let listeners =
        "\n  KAFKA_LISTENERS: A://:9092,C://:9093\n  KAFKA_CONTROLLER_LISTENER_NAMES: C";
    let sound = compose(&format!("{SAFE}{listeners}"), "");
    for (old, new, expected) in [
        ("2@n2", "2@n1", "UnknownVoters"),
        ("2@n2:9093,3@n3", "2@n3:9093,3@n2", "UnknownVoters"),
        ("C://:9093", "C://:9094", "UnknownVoters"),
        (" n3:\n", " n3:\n    networks: [b]\n", "UnknownVoters"),
        (" n3:\n", " n3:\n    networks: [b, default]\n", PASS),
        ("ID: 3", "ID: 3, CLUSTER_ID: a", PASS),
        ("KAFKA_NODE_ID", "CLUSTER_ID: a, KAFKA_NODE_ID", PASS),
    ] {
        check(&[("compose.yml", &sound.replace(old, new))], expected);
    }
    let ids = sound.replace("2 }", "2, CLUSTER_ID: a }").replace("3 }", "3, CLUSTER_ID: b }");
    check(&[("compose.yml", &ids)], OPEN);
    let own = [0, 1, 2].map(|id| format!("---\nkind: Service\nmetadata: {{ name: bus-{id} }}\n"));
    for (end, services, expected) in [
        (".all", "", PASS),
        (".all.north.svc", "", PASS),
        ("", &*own.concat(), PASS),
        ("", "", "UnknownVoters"),
        (".bus", "", "UnknownVoters"),
        (".all.south.svc", "", "UnknownVoters"),
    ] {
        let list = [0, 1, 2].map(|id| format!("{id}@bus-{id}{end}:9093")).join(",");
        let voters = format!("{{ name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '{list}' }}");
        let set = pods(&(voters + ", { name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: 3 }"), "");
        check(&[("pods.yaml", &set), ("services.yaml", services)], expected);
    }
}

#[test]
fn data_needs_a_lasting_writable_folder_of_its_own() {
    let with = |keys: &str| compose(&format!("{SAFE}\n  KAFKA_LOG_DIRS: /data"), keys);
    let removes = |path| format!("volumes: ['v#:/data']\n    command: rm -r {path}; /docker/run");
    for (keys, expected) in [
        ("volumes: ['v#:/mnt/store']", "OutsideVolume"),
        ("volumes: [{ type: tmpfs, target: /data }]", "OutsideVolume"),
        ("tmpfs: /data", "OutsideVolume"),
        ("tmpfs: /tmp", PASS),
        ("volumes: ['v:/data']", OPEN),
        ("volumes: ['v#:/data:ro']", OPEN),
        (&removes("/data/*"), OPEN),
        (&removes("/data/lost+found"), PASS),
    ] {
        check(&[("compose.yml", &with(keys))], expected);
    }
    let apart = with("volumes: ['v#:/data']").replace("*all,", "*all, KAFKA_METADATA_LOG_DIR: /m,");
    check(&[("compose.yml", &apart)], "OutsideVolume");
    let set = pods("{ name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: 3 }", "");
    let claim = " volumeClaimTemplates: [{ metadata: { name: a } }]\n";
    check(&[("pods.yaml", &(set + claim))], "OutsideVolume");
}

#[test]
fn a_command_that_can_hide_the_replicas_is_doubted() {
    let unsets = "command: env -u KAFKA_DEFAULT_REPLICATION_FACTOR /etc/kafka/docker/run";
    check(&[("compose.yml", &compose(SAFE, unsets))], OPEN);
    for (script, expected) in [
        ("kafka-topics --create --topic a $MORE", OPEN),
        ("AT='--bootstrap-server n1:9092'\nkafka-topics $AT --create --topic $NAME", PASS),
        ("rpk topic create a -r 1", OPEN),
        ("rpk topic create a -r 3", PASS),
    ] {
        check(&[("compose.yml", &compose(SAFE, "")), ("new.sh", script)], expected);
    }
    for (argument, expected) in [("rf = 1", OPEN), ("replication_factor = 3", PASS)] {
        let call = format!("module \"t\" {{\nsource = \"acme/topic/kafka\"\n{argument}\n}}\n");
        check(&[("main.tf", &(msk("3", "") + &call))], expected);
    }
}

#[test]
fn the_pages_own_texts_are_no_settings() {
    for (name, text) in [
        ("docs/en.txt", highwater_words::FILES[0]),
        ("docs/readers-zh-Hans.txt", highwater_words::FILES[1]),
        ("docs/lessons-en.txt", "# Kafka\n```hw\nproducer a acks=1\n```\n"),
    ] {
        assert!(!survey::may_matter(&Input { name, text }), "{name}");
    }
    assert!(survey::may_matter(&Input { name: "en.txt", text: "acks=1" }));
}
