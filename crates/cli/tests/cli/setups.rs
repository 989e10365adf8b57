//! `highwater drill` on folders: what is read, the exit status, and the patch.

mod names;
mod reach;

use crate::folder::Folder;
use std::fs;
use std::process::Command;

/// Three combined nodes, with one more setting.
fn compose(setting: &str) -> String {
    let node = |id| {
        let environment = format!("{{ <<: *node, KAFKA_NODE_ID: {id} }}");
        let image = format!("image: \"apache/kafka:4.1.1\", volumes: [n{id}:/tmp/kafka-logs]");
        format!("  n{id}: {{ {image}, environment: {environment} }}\n")
    };
    format!(
        "x-node: &node\n  KAFKA_PROCESS_ROLES: broker,controller  # all of them\n  \
         KAFKA_CONTROLLER_QUORUM_VOTERS: 1@n1:9093,2@n2:9093,3@n3:9093\n  \
         KAFKA_MIN_INSYNC_REPLICAS: 2\n  {setting}\nservices:\n{}",
        (1..=3).map(node).collect::<String>()
    )
}

fn with_copies(copies: &str) -> String {
    compose(&format!("KAFKA_DEFAULT_REPLICATION_FACTOR: {copies}"))
}

#[test]
fn every_format_says_that_it_cannot_tell() {
    let folder = Folder::with("dev/compose.yml", with_copies("3"));
    folder.put("prod/compose.yml", with_copies("${COPIES}"));
    let said = |format| folder.call(&["drill", ".", "--format", format], 2).stdout;
    let json: serde_json::Value = serde_json::from_str(&said("json")).unwrap();
    assert_eq!((&json["result"], &json["passed"]), (&"cannot_tell".into(), &false.into()));
    let results: Vec<_> =
        json["setups"].as_array().unwrap().iter().map(|it| &it["result"]).collect();
    assert_eq!(results, ["passed", "cannot_tell"]);
    for format in ["text", "json", "junit", "markdown"] {
        assert!(said(format).contains("prod/compose.yml:5: "), "{}", said(format));
    }
    assert!(said("junit").contains("<error"), "{}", said("junit"));
}

#[test]
fn the_variables_beside_a_named_file_count() {
    let folder = Folder::with("a/compose.yml", with_copies("${COPIES:-3}"));
    folder.call(&["drill", "a/compose.yml"], 2);
    folder.put("a/.env", "COPIES=3\n");
    folder.call(&["drill", "a/compose.yml"], 0);
    folder.put("a/.env", "COPIES=1\n");
    folder.call(&["drill", "a/compose.yml"], 1);
}

#[test]
fn nothing_is_read_from_outside_the_folder() {
    let folder = Folder::with("repo/compose.yml", "include: [../kafka.yml]\n");
    folder.put("kafka.yml", with_copies("3"));
    let said = folder.call(&["drill", "repo"], 2).stdout;
    assert!(said.contains("../kafka.yml") && !said.contains("4.1.1"), "{said}");
    folder.call(&["drill", "."], 0);
}

/// Runs `git apply` in the subfolder `place`.
fn apply(folder: &Folder, place: &str, diff: &[u8]) {
    fs::write(folder.path("fix.diff"), diff).unwrap();
    let mut git = Command::new("git");
    git.arg("apply").arg(folder.path("fix.diff")).current_dir(folder.path(place));
    assert!(git.env("GIT_CEILING_DIRECTORIES", folder.path("..")).status().unwrap().success());
}

#[test]
fn the_patch_applies_however_the_folder_was_named() {
    let (folder, file) = (Folder::with("repo/app/notes.txt", ""), "repo/my kafka/compose.yml");
    let absolute = folder.path("repo").display().to_string();
    for (here, named) in
        [("repo", &*absolute), ("repo", "../repo/"), ("repo", "app/.."), ("repo/app", "..")]
    {
        folder.put(file, with_copies("1"));
        let mut drill = folder.command(&["drill", named, "--diff"]);
        let output = drill.current_dir(folder.path(here)).output().unwrap();
        assert_eq!(String::from_utf8_lossy(&output.stderr).contains("`git -C "), here != "repo");
        apply(&folder, "repo", &output.stdout);
        assert_eq!(folder.text(file), with_copies("3"), "{named}");
    }
}

#[test]
fn a_variable_that_a_shell_script_uses_too_stays() {
    let folder = Folder::with("compose.yml", with_copies("${N}"));
    folder.put(".env", "N=1\n");
    assert!(folder.call(&["drill", ".", "--diff"], 1).stdout.contains("+N=3"));
    folder.put("up.sh", ". ./.env\ndocker compose up --scale web=$N\n");
    let diff = folder.call(&["drill", ".", "--diff"], 1).stdout;
    assert!(diff.contains("FACTOR: 3") && !diff.contains(".env"), "{diff}");
}

#[test]
fn a_patch_for_another_encoding_has_a_hint() {
    let text = with_copies("1 # caf\u{e9}");
    let utf16 = format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let latin1 = text.chars().map(|c| c as u8).collect();
    for (bytes, has_hint) in [(utf16, true), (latin1, true), (text.into_bytes(), false)] {
        let said = Folder::with("compose.yml", bytes).call(&["drill", ".", "--diff"], 1).stderr;
        assert_eq!(said.contains("Save it as UTF-8"), has_hint, "{said}");
    }
}

#[test]
fn a_command_names_the_one_that_takes_its_input() {
    let folder = Folder::with("compose.yml", with_copies("1"));
    folder.put("a.hw", "topic a\nrun 1s\n");
    folder.put("a.md", "# A\n\nSome text.\n\n```hw\ntopic a\nrun 1s\n```\n");
    folder.put("app.txt", "org.apache.kafka.common.errors.NotEnoughReplicasException: no\n");
    folder.put("logs/a.log", "[2024-01-01 10:00:00,000] INFO Started (kafka.Kafka)\n".repeat(5));
    folder.put("empty/notes.txt", "");
    for (call, status, right) in [
        ("run logs/a.log", 2, "highwater incident logs/a.log"),
        ("check compose.yml", 2, "highwater drill compose.yml"),
        ("incident compose.yml", 2, "highwater drill compose.yml"),
        ("compose.yml", 2, "highwater drill compose.yml"),
        ("run empty", 2, "highwater drill empty"),
        ("incident a.hw", 2, "highwater run a.hw"),
        ("run a.md", 2, "highwater lesson a.md"),
        ("drill app.txt", 2, "highwater lookup app.txt"),
        ("why NOT_ENOUGH_REPLICAS", 2, "highwater lookup NOT_ENOUGH_REPLICAS"),
        ("compare a.hw a.hw", 2, "highwater diff"),
    ] {
        let said = folder.call(&Vec::from_iter(call.split(' ')), status);
        assert!(said.stderr.contains(right), "{call}: {}", said.stderr);
        assert!(!said.stdout.contains("0 errors"), "{call}: {}", said.stdout);
    }
    for call in [["check", "a.hw"], ["lookup", "app.txt"], ["help", "why"]] {
        assert_eq!(folder.call(&call, 0).stderr, "", "{call:?}");
    }
    assert_eq!(folder.call(&["help"], 0).stdout, folder.call(&["--help"], 0).stdout);
}

#[test]
fn git_applies_the_patch_and_the_folder_then_passes() {
    let folder = Folder::with("dev/compose.yml", with_copies("1"));
    folder.put("prod/compose.yml", with_copies("1").replace('\n', "\r\n"));
    folder.put("prod/app/application.properties", "spring.kafka.producer.acks=1");
    let listed =
        |it| format!("Topic: {it}\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\n");
    folder.put("prod/topics.txt", ["bills", "__consumer_offsets"].map(listed).concat());
    apply(&folder, "", folder.call(&["drill", ".", "--diff"], 1).stdout.as_bytes());
    assert_eq!(folder.text("dev/compose.yml"), with_copies("3"));
    assert_eq!(folder.text("prod/compose.yml"), with_copies("3").replace('\n', "\r\n"));
    assert_eq!(folder.call(&["drill", ".", "--diff"], 0).stdout, "");
}

#[test]
fn every_format_has_the_risk_of_an_edit_that_no_patch_makes() {
    let topic = "resource \"aws_msk_topic\" \"bills\" {\n  replication_factor = 1\n}\n";
    let (folder, risk) = (Folder::with("main.tf", topic), "Terraform deletes the topic");
    for format in ["text", "json", "junit", "markdown"] {
        let said = folder.call(&["drill", ".", "--format", format], 1).stdout;
        assert!(said.contains(risk) && !said.contains("~~~diff"), "{said}");
        assert!(!said.contains("keeps its replicas"), "{said}");
    }
    let said = folder.call(&["drill", ".", "--diff"], 1);
    assert!(said.stdout.is_empty() && said.stderr.contains(risk), "{}", said.stderr);
}

#[test]
fn excluded_files_and_those_of_a_site_are_left_out() {
    let folder = Folder::with("live/compose.yml", with_copies("${N:-3}"));
    folder.put("live/.env", "N=3\n");
    folder.put("old/compose.yml", with_copies("1"));
    folder.call(&["drill", "."], 1);
    for pattern in ["old", "./old/", "o*/*.yml"] {
        folder.call(&["drill", ".", "--exclude", pattern], 0);
    }
    folder.put("old/compose.yml", "");
    folder.put("site/en.txt", "min.insync.replicas=3\n");
    folder.put("site/.highwater-site", "00000000 en.txt\n");
    folder.call(&["drill", "."], 0);
    folder.put("live/.env.prod", "N=1\n");
    folder.call(&["drill", "."], 1);
    folder.put("live/.env", "N=1\n");
    folder.call(&["drill", ".", "--exclude", ".env.prod"], 1);
}

#[test]
fn a_baseline_accepts_its_own_doubts_only() {
    let folder = Folder::with("a/compose.yml", with_copies("${N}"));
    folder.put("kafka.toml", "acks = 1\n");
    folder.put("known.json", folder.call(&["drill", ".", "--json"], 2).stdout);
    folder.put("a/compose.yml", format!("\n{}", with_copies("${N}")));
    let call = ["drill", ".", "--baseline", "known.json"];
    assert!(folder.call(&call, 0).stdout.contains("in the baseline: kafka.toml"));
    folder.put("b/compose.yml", with_copies("${N}"));
    folder.call(&call, 2);
}

#[test]
fn unread_files_are_named_only_if_they_matter() {
    let folder = Folder::with("compose.yml", with_copies("3"));
    folder.put("topics.toml", "kafka_replication_factor = 3\n");
    folder.put("board.json", "{\"title\": \"Kafka\"}");
    let said = folder.call(&["drill", "."], 0).stdout;
    assert!(said.contains("topics.toml") && said.contains("Kafka: 2."), "{said}");
    assert!(!said.contains("board.json"), "{said}");
}

#[test]
fn every_format_says_what_a_pass_covers() {
    let folder = Folder::with("compose.yml", with_copies("3"));
    folder.put("topics.sh", "kafka-topics.sh --create --topic orders --replication-factor 3\n");
    // Neither is opened.
    folder.put("bin/create", "kafka-topics.sh --create --topic a --replication-factor 1\n");
    folder.put("app/Topics.java", "TopicBuilder.name(\"b\").replicas(1).build();\n");
    for format in ["text", "json", "junit", "markdown"] {
        let said = folder.call(&["drill", ".", "--format", format], 0).stdout;
        assert!(said.contains("This covers `orders`, new topics with"), "{said}");
        assert!(
            said.contains("Code can create other topics") && said.contains("highwater cluster"),
            "{said}"
        );
    }
    folder.put("kafka.j2", "default.replication.factor={{ copies }}\n");
    assert!(!folder.call(&["drill", "."], 2).stdout.contains("This covers"));
}

#[test]
fn a_patch_is_promised_only_if_there_is_one() {
    let folder = Folder::with("compose.yml", with_copies("1"));
    assert!(folder.call(&["drill", "."], 1).stdout.contains("safe edits as a patch"));
    folder.put("compose.yml", with_copies("1").replace("/tmp/kafka-logs", "/keys"));
    assert!(folder.call(&["drill", "."], 1).stdout.contains("No edit is safe as a patch."));
    assert_eq!(folder.call(&["drill", ".", "--diff"], 1).stdout, "");
}

#[test]
fn the_chart_beside_named_values_has_their_version() {
    let values = "kafka:\n  overrideConfiguration: { default.replication.factor: 3 }\n";
    let folder = Folder::with("shop/values.yaml", values);
    folder.call(&["drill", "shop/values.yaml"], 0);
    folder.put("shop/Chart.yaml", "dependencies: [{ name: kafka, version: 31.5.0 }]\n");
    let said = folder.call(&["drill", "shop/values.yaml"], 2).stdout;
    assert!(
        said.contains("`helm template kafka shop --dependency-update -f shop/values"),
        "{said}"
    );
}

#[test]
fn a_listing_names_transactions_as_not_judged() {
    let row = |topic| {
        format!(
            "Topic: {topic} PartitionCount: 1 ReplicationFactor: 2 Configs:\n\
             Topic: {topic} Partition: 0 Leader: 1 Replicas: 1,2 Isr: 1,2\n"
        )
    };
    let folder = Folder::with("a.txt", row("orders"));
    folder.put("b.txt", row("__transaction_state"));
    assert!(folder.call(&["drill", "a.txt"], 0).stdout.contains("  Transactions: "));
    assert!(!folder.call(&["drill", "a.txt", "b.txt"], 0).stdout.contains("  Transactions: "));
}
