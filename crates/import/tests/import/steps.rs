//! Edits that a deployment won't apply are steps, like steps are one, and assumptions are said.

use crate::accounting::{SAFE, compose, repository};
use crate::surveys::{patched, report, within};

/// With `held`, the patch is empty and a step has that word. After the edit, the files pass only
/// with a listing.
#[track_caller]
fn check(name: &str, text: &str, held: Option<&str>) {
    let with = |factor| repository(&[(name, &text.replace("<factor>", factor))]);
    let (patch, after) = (patched(&with("1")).0, report(&with("3"), None));
    assert_eq!(patch.files.is_empty(), held.is_some(), "{text}\n{:#?}", patch.steps);
    assert_eq!(after.passed, held.is_none(), "{text}\n{after:#?}");
    assert!(held.is_none_or(|word| after.cannot_tell[0].contains(word)), "{after:#?}");
    let brokers = crate::setup_of(&with("3"));
    let ids = Vec::from_iter(brokers.brokers().map(|node| node.id.value.to_string()));
    let (leader, ids) = (&ids[0], ids.join(","));
    let listing = format!("Topic: t Partition: 0 Leader: {leader} Replicas: {ids} Isr: {ids}");
    let after = report(&[with("3"), vec![("repo/cluster.txt".into(), listing)]].concat(), None);
    assert!(after.passed, "{text}\n{after:#?}");
    let assumed = after.covers.iter().find(|it| it.contains("This assumes"));
    assert_eq!(assumed.is_some(), held.is_some(), "{text}");
    if let Some((word, assumed)) = held.zip(assumed) {
        let is_edit =
            |it: &&(String, Option<String>)| it.1.as_ref().is_some_and(|it| it.contains('3'));
        let step = patch.steps.iter().find(is_edit).expect("the edit is a step");
        assert!(step.0.contains(word) && assumed.contains(word), "{step:?}\n{assumed}");
    }
}

fn terraform(revision: &str, of_cluster: &str, of_configuration: &str) -> String {
    format!(
        "resource \"aws_msk_configuration\" \"main\" {{\n  {of_configuration}\n  \
         server_properties = <<END\ndefault.replication.factor=<factor>\n\
         min.insync.replicas=1\nEND\n}}\n\
         resource \"aws_msk_cluster\" \"main\" {{\n  kafka_version = \"3.6.0\"\n  {of_cluster}\n  \
         number_of_broker_nodes = 3\n  configuration_info {{\n    \
         arn = aws_msk_configuration.main.arn\n    revision = {revision}\n  }}\n}}\n\
         locals {{\n  fixed = 7\n  newest = aws_msk_configuration.main.latest_revision\n}}\n"
    )
}

#[test]
fn an_edit_under_a_pinned_revision_is_a_step() {
    for (revision, held) in [
        ("1", Some("`revision = 1`")),
        ("\"2\"", Some("`revision = 2`")),
        ("local.fixed", Some("`revision = 7`")),
        ("var.unknown", Some("`revision`")),
        ("aws_msk_configuration.main.latest_revision", None),
        ("local.newest", None),
    ] {
        check("msk.tf", &terraform(revision, "", ""), held);
    }
    for (revision, held) in [
        ("1", Some("`revision = 1`")),
        ("!Ref Wanted", Some("`revision = 4`")),
        ("!GetAtt Own.LatestRevision.Revision", None),
        ("{ 'Fn::GetAtt': [Own, LatestRevision.Revision] }", None),
    ] {
        let stack = format!(
            "Parameters: {{ Wanted: {{ Default: 4 }} }}\n\
             Resources:\n  Own:\n    Properties:\n      \
             ServerProperties: |\n        default.replication.factor=<factor>\n        \
             min.insync.replicas=1\n  Bus:\n    Properties:\n      NumberOfBrokerNodes: 3\n      \
             BrokerNodeGroupInfo: {{}}\n      \
             ConfigurationInfo:\n        Arn: !Ref Own\n        Revision: {revision}\n"
        );
        check("stack.yaml", &stack, held);
    }
}

#[test]
fn each_of_several_passes_says_what_it_assumes() {
    let text = terraform("1", "", "").replace("<factor>", "3");
    let listing = "Topic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3";
    let files =
        [("a/msk.tf", &*text), ("a/t.txt", listing), ("b/msk.tf", &text), ("b/t.txt", listing)];
    let covers = report(&repository(&files), None).covers;
    let count = |words| covers.iter().filter(|it| it.contains(words)).count();
    assert_eq!([count("the text in the files is that revision"), count("Code can")], [2, 1]);
}

#[test]
fn an_edit_that_terraform_ignores_is_a_step() {
    let ignores = |what: &str| format!("lifecycle {{ ignore_changes = {what} }}");
    let (newest, held) = ("local.newest", Some("ignore_changes"));
    check("msk.tf", &terraform(newest, &ignores("[tags, configuration_info]"), ""), held);
    check("msk.tf", &terraform(newest, &ignores("all"), ""), held);
    check("msk.tf", &terraform(newest, "", &ignores("[server_properties]")), held);
    check("msk.tf", &terraform(newest, &ignores("[tags, broker_node_group_info]"), ""), None);
}

#[test]
fn an_edit_that_reaches_no_pod_is_a_step() {
    let pods = |strategy: &str, of_map: &str| {
        format!(
            "kind: StatefulSet\nspec:\n replicas: 3\n updateStrategy: {strategy}\n \
             volumeClaimTemplates: [{{ metadata: {{ name: d }} }}]\n template:\n  spec:\n   \
             containers:\n   - image: confluentinc/cp-kafka:7.9.0\n     \
             volumeMounts: [{{ name: d, mountPath: /var/lib/kafka/data }}]\n     \
             envFrom: [{{ configMapRef: {{ name: own }} }}]\n---\n\
             kind: ConfigMap\nmetadata: {{ name: own }}\n{of_map}\n\
             data:\n  KAFKA_DEFAULT_REPLICATION_FACTOR: \"<factor>\"\n"
        )
    };
    for (strategy, held) in [
        ("{ type: OnDelete }", Some("OnDelete")),
        ("{ rollingUpdate: { partition: 2 } }", Some("partition")),
        ("{ type: RollingUpdate, rollingUpdate: { partition: 0 } }", None),
    ] {
        check("pods.yaml", &pods(strategy, ""), held);
        let values = "overrideConfiguration:\n  default.replication.factor: <factor>\n";
        check("values.yaml", &format!("{values}controller:\n  updateStrategy: {strategy}\n"), held);
    }
    check("pods.yaml", &pods("{}", "immutable: true"), Some("immutable"));
    for (value, held) in [("true", Some("pause-reconciliation")), ("false", None)] {
        let kafka = format!(
            "kind: Kafka\nmetadata:\n  annotations:\n    \
             strimzi.io/pause-reconciliation: '{value}'\nspec:\n  zookeeper: {{ replicas: 3 }}\n  \
             kafka:\n    replicas: 3\n    storage: {{ type: persistent-claim }}\n    \
             config:\n      default.replication.factor: <factor>\n"
        );
        check("kafka.yaml", &kafka, held);
    }
}

#[test]
fn sixty_topics_get_one_step() {
    let strimzi =
        |n| format!("---\nkind: KafkaTopic\nmetadata: {{ name: t{n} }}\nspec:\n  replicas: 1\n");
    let terraform = |n| {
        format!(
            "resource \"aws_msk_topic\" \"t{n}\" {{\n  replication_factor = local.of_t{n}\n}}\n\
             locals {{\n  of_t{n} = 1\n}}\n"
        )
    };
    let lowers = |n| {
        format!(
            "kafka-topics.sh --create --topic t{n} --replication-factor 3 \
             --config min.insync.replicas=3\n"
        )
    };
    let listed = |n| {
        format!(
            "Topic: t{n}\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=3\n\
             \tTopic: t{n}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n"
        )
    };
    let in_one = |name: &str, topic: &dyn Fn(u8) -> String| {
        vec![(name.to_owned(), (0..60).map(topic).collect())]
    };
    for (files, first, last) in [
        (in_one("topics.yaml", &strimzi), "topics.yaml:5,10,", ",300,"),
        ((0..60).map(|n| (format!("t{n}.yaml"), strimzi(n))).collect(), "t0.yaml:5", "t59.yaml:5"),
        (in_one("main.tf", &terraform), "main.tf:5: of_t0=3", "of_t59=3"),
        (in_one("topics.sh", &lowers), "topics.sh:1,2,", ",60,"),
        (in_one("cluster.txt", &listed), "--topic t0 ", "--topic t59 "),
    ] {
        let steps = patched(&within("repo", &files)).0.steps;
        let said = steps.iter().map(|(message, text)| format!("{message} {text:?}"));
        let own = Vec::from_iter(said.filter(|it| it.contains(first)));
        assert!(steps.len() <= 4 && own.len() == 1 && own[0].contains(last), "{steps:#?}");
    }
}

#[test]
fn ephemeral_metadata_is_a_weak_setting() {
    let pool = |name: &str, storage: &str| {
        format!(
            "---\nkind: KafkaNodePool\nmetadata: {{ name: {name} }}\n\
             spec: {{ replicas: 3, roles: [{name}], storage: {{ type: {storage} }} }}\n"
        )
    };
    let settings = "{ default.replication.factor: 3, min.insync.replicas: 2 }";
    let pools = |controllers, brokers| {
        let all = pool("controller", controllers) + &pool("broker", brokers);
        format!("kind: Kafka\nspec: {{ kafka: {{ config: {settings} }} }}\n{all}")
    };
    let zookeeper = format!(
        "kind: Kafka\nspec:\n  kafka: {{ replicas: 3, config: {settings} }}\n  \
         zookeeper: {{ replicas: 3, storage: {{ type: ephemeral }} }}\n"
    );
    let values = format!(
        "overrideConfiguration: {settings}\nbroker: {{ replicaCount: 3 }}\n\
         controller: {{ controllerOnly: true, persistence: {{ enabled: false }} }}\n"
    );
    for (name, text, [remarks, hints]) in [
        ("kafka.yaml", pools("ephemeral", "persistent-claim"), [1, 0]),
        ("kafka.yaml", pools("persistent-claim", "ephemeral"), [0, 1]),
        ("kafka.yaml", pools("persistent-claim", "persistent-claim"), [0, 0]),
        ("kafka.yaml", zookeeper, [1, 0]),
        ("values.yaml", values, [1, 0]),
    ] {
        let report = report(&repository(&[(name, &text)]), None);
        let weak = report.remarks.iter().filter(|it| it.message.contains("the metadata is lost"));
        let wipes = report.warnings.iter().filter(|it| it.contains("wipe"));
        assert_eq!([weak.count(), wipes.count()], [remarks, hints], "{report:#?}");
    }
}

#[test]
fn a_clients_version_is_said_to_be_assumed() {
    for (version, acks, [in_finding, in_pass]) in [
        ("2.8.1", "", [true, false]),
        ("2.8.1", "spring.kafka.producer.acks=1", [false, false]),
        ("3.6.0", "", [false, true]),
        ("3.6.0", "spring.kafka.producer.acks=all", [false, false]),
    ] {
        let cluster = format!(
            "resource \"aws_msk_cluster\" \"main\" {{\n  kafka_version = \"{version}\"\n  \
             number_of_broker_nodes = 3\n}}\n"
        );
        let client = format!("spring.kafka.producer.value-serializer=Own\n{acks}");
        let report =
            report(&repository(&[("msk.tf", &cluster), ("application.properties", &client)]), None);
        let says = |it: &String| it.contains("assumed from the brokers'");
        let mut details = report.findings.iter().flat_map(|it| &it.details);
        assert_eq!([details.any(says), report.not_judged.iter().any(says)], [in_finding, in_pass]);
    }
}

#[test]
fn a_step_for_a_topic_is_an_option_of_its_command() {
    let written = |options: &str, plan: &[(&str, &str)]| {
        let script =
            format!("kafka-topics.sh --bootstrap-server n1:9092 --create --topic a {options}");
        let (nodes, topics) = (compose(SAFE, ""), ("topics.sh", &*script));
        let files = [&[("compose.yml", &*nodes), topics], plan].concat();
        Vec::from_iter(patched(&repository(&files)).0.steps.into_iter().filter_map(|it| it.1))
    };
    let steps = written("--replica-assignment 1:2,2:3", &[]);
    assert_eq!(steps, ["--replica-assignment 1:2:3,2:3:1"]);
    let plan = r#"{"version":1,"partitions":[{"topic":"a","partition":0,"replicas":[1]}]}"#;
    let steps = written("--partitions 1 --replication-factor 3", &[("plan.json", plan)]);
    assert!(!steps.contains(&"--replication-factor 3".to_owned()), "{steps:?}");
}
