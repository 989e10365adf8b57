//! A default that the deployment can override is no evidence for a pass.

use crate::accounting::{OPEN, PASS, SAFE, check, compose, msk, repository, topic};
use crate::surveys::report;

fn variable(default: &str) -> String {
    format!("variable \"it\" {{\n default = {default}\n}}\n")
}

#[test]
fn terraform_needs_the_values_of_its_root_module() {
    let (cluster, each) = (msk("3", ""), "for_each = var.it\nreplication_factor");
    let settings = cluster.replace("\"\"", "var.it");
    let config = topic("replication_factor = 3\nconfig = var.it");
    let minimum = |value| format!("{{ \"min.insync.replicas\" = {value} }}");
    for (main, sound, weak) in [
        (msk("var.it", "default.replication.factor=3"), "3", "2"),
        (
            msk("local.a", "default.replication.factor=3") + "locals { a = var.it.n }\n",
            "{ n = 3 }",
            "{ n = 2 }",
        ),
        (msk("length(var.it)", "default.replication.factor=3"), "[1, 2, 3]", "[1, 2]"),
        (msk("3", "min.insync.replicas=${var.it}"), "2", "3"),
        (settings, "\"\"", "\"min.insync.replicas=3\""),
        (cluster.clone() + &topic("replication_factor = var.it"), "3", "1"),
        (cluster.clone() + &config, &minimum(2), &minimum(3)),
        (cluster.clone() + &topic(&format!("{each} = each.value")), "{ a = 3 }", "{ a = 1 }"),
        (cluster.clone() + &topic(&format!("{each} = each.value")), "{}", "{ a = 1 }"),
    ] {
        let text = main.clone() + &variable(sound);
        let file = ("main.tf", &*text);
        let missing = report(&repository(&[file]), None).cannot_tell;
        assert!(missing[0].contains("`it` has only its default"), "{text}{missing:?}");
        check(&[file, ("terraform.tfvars", "other = 1")], OPEN);
        check(&[file, ("live.auto.tfvars", &format!("it = {sound}"))], PASS);
        let weakened = [file, ("live.auto.tfvars", &format!("it = {weak}"))];
        assert!(!report(&repository(&weakened), None).findings.is_empty(), "{text}");
        let by_default = main + &variable(weak);
        assert!(!report(&repository(&[("main.tf", &by_default)]), None).findings.is_empty());
    }
}

#[test]
fn other_defaults_of_terraform_pass() {
    let harmless = topic("name = \"t\"\npartitions = var.it\nreplication_factor = 3");
    check(
        &[("main.tf", &(msk("3", "num.partitions=${var.it}") + &harmless + &variable("6")))],
        PASS,
    );
    // Only its caller can set a module's variable.
    let module = msk("var.it", "") + &variable("3");
    let call = |more| format!("module \"a\" {{\nsource = \"./a\"\n{more}\n}}\n") + &variable("3");
    check(&[("main.tf", &call("")), ("a/main.tf", &module)], PASS);
    check(&[("main.tf", &call("it = var.it")), ("a/main.tf", &module)], OPEN);
}

#[test]
fn cloud_formation_needs_the_values_of_its_parameters() {
    for (brokers, expected) in [("!Ref Size", OPEN), ("3", PASS)] {
        let stack = format!(
            "Parameters: {{ Size: {{ Default: 3 }}, Version: {{ Default: 3.6.0 }} }}\n\
             Resources:\n  Bus:\n    Properties:\n      NumberOfBrokerNodes: {brokers}\n      \
             KafkaVersion: !Ref Version\n      BrokerNodeGroupInfo: {{}}\n"
        );
        check(&[("stack.yaml", &stack)], expected);
    }
}

#[test]
fn compose_needs_the_values_of_its_variables() {
    let create = "kafka-topics --create --topic t --replication-factor ${N:-3}";
    for project in [
        compose(&SAFE.replace('3', "${N:-3}"), ""),
        compose(SAFE, "")
            + &format!("  init:\n    image: apache/kafka:4.0.0\n    command: {create}\n"),
    ] {
        let file = ("compose.yml", &*project);
        check(&[file], OPEN);
        for (variables, expected) in
            [("N=3", PASS), ("N=1", "OneReplica"), ("N=", OPEN), ("N=${M:-3}", OPEN)]
        {
            check(&[file, (".env", variables)], expected);
        }
    }
    let harmless = compose(&format!("{SAFE}\n  KAFKA_NUM_PARTITIONS: ${{N:-3}}"), "");
    check(&[("compose.yml", &harmless.replace("4.0.0", "${TAG:-4.0.0}"))], PASS);
}
