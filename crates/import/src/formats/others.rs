//! Formats that aren't read. They are named, so that nobody takes silence for a result.

use super::deciding;
use crate::note::Problem;
use crate::setup::Place;
use crate::spelling::letters;
use crate::syntax::shell;
use crate::{Input, paths};

/// What gives each away: the end of a file's name, or words in its text.
const FORMATS: [(&str, &[&str], &[&str]); 9] = [
    ("Confluent for Kubernetes", &[], &["platform.confluent.io/"]),
    ("Koperator", &[], &["kafka.banzaicloud.io/"]),
    ("Ansible", &[], &["- hosts:", "ansible_", "ansible.builtin"]),
    ("Jinja", &[".j2"], &[]),
    ("docker run", &[], &["docker run "]),
    ("HOCON", &["application.conf", "reference.conf"], &["akka.kafka", "pekko.kafka"]),
    ("Terragrunt", &[".hcl"], &[]),
    ("TOML", &[".toml"], &[]),
    ("XML", &[".xml"], &[]),
];
const START: Place = Place { file: 0, line: 1 };
/// The ends of names that only a broker's settings have, in letters alone.
const OF_BROKERS: [&str; 5] = [
    "advertisedlisteners",
    "processroles",
    "offsetstopicreplicationfactor",
    "defaultreplicationfactor",
    "brokernodes",
];

/// A properties file has none of these endings.
const NO_PROPERTIES: [&str; 8] =
    [".json", ".sh", ".toml", ".xml", ".hcl", ".j2", ".ini", ".service"];

/// Whether a text has sections or blocks, or its name says that it is something else.
pub(crate) fn is_no_properties(name: &str, text: &str) -> bool {
    let opens = |line: &str| line.trim_end().ends_with('{') && !line.trim_start().starts_with('#');
    NO_PROPERTIES.iter().any(|end| name.ends_with(end))
        || text.lines().any(|line| opens(line) || line.trim() == "spec:")
}

/// Why a file that no reader takes isn't read.
pub(crate) fn problem(name: &str, text: &str, is_nested: bool) -> Problem {
    let is_own = |(_, ends, marks): &&(&str, &[&str], &[&str])| {
        ends.iter().any(|end| name.ends_with(end)) || marks.iter().any(|mark| text.contains(mark))
    };
    match FORMATS.iter().find(is_own) {
        Some((name, ..)) => Problem::OtherFormat { name },
        None if is_template(name, text) && is_helms(text) && !name.contains(".tf") => {
            Problem::Template
        }
        None if is_template(name, text) => Problem::OtherFormat { name: "Jinja" },
        None if is_nested && !deciding::find(text, START).is_empty() => Problem::OwnKeys,
        None => Problem::Unrecognised,
    }
}

/// Whether it is among a Helm chart's templates, or has their statements.
pub(crate) fn is_template(name: &str, text: &str) -> bool {
    let is_statement = |line: &str| line.trim_start().starts_with("{{");
    let is_there = paths::folder(name).split('/').any(|folder| folder == "templates");
    text.lines().any(is_statement) || is_there && text.contains("{{")
}

/// Helm's statements begin at a dot or a variable, or trim the space before them.
fn is_helms(text: &str) -> bool {
    ["{{-", "{{ .", "{{.", "{{ $", ".Values", "{{ include "].iter().any(|mark| text.contains(mark))
}

/// Whether a file only shows which variables there are.
pub(crate) fn is_example(name: &str) -> bool {
    let name = paths::base(name);
    name.contains(".env")
        && ["example", "sample", "template", "dist"].iter().any(|it| name.contains(it))
}

/// Whether values are for another chart: a command gives them to one from a repository, or they
/// have the name of a well-known one with a `controller` or a `broker`.
pub(crate) fn is_of_other_chart(Input { name, text }: Input, all: &[Input]) -> bool {
    const CHARTS: [&str; 7] = ["nginx", "haproxy", "csi", "metallb", "jenkins", "pulsar", "druid"];
    let (folder, base) = (paths::folder(name), paths::base(name));
    let own = if base.starts_with("values.y") { paths::base(&folder) } else { base };
    let is_named = own.split(['-', '_', '.']).any(|word| CHARTS.contains(&word));
    let is_given = |call: Vec<shell::Word>| {
        let may_be_kafkas =
            |word: &str| word.contains("kafka") || word.starts_with(['.', '/', '$']);
        let mut words = call.iter().map(|it| &*it.text).filter(|it| paths::base(it) != base);
        words.clone().count() < call.len() && !words.any(may_be_kafkas)
    };
    let mut calls = all.iter().flat_map(|it| shell::calls(it.text, START, &["helm"]));
    !mentions_kafka(own, text)
        && (is_named || text.contains(" ingressClassResource:") || calls.any(is_given))
}

/// Whether a file is about Kafka at all.
pub(crate) fn mentions_kafka(name: &str, text: &str) -> bool {
    let has = |text: &str| {
        let text = text.to_ascii_lowercase();
        [
            "kafka",
            "aws_msk",
            "aws::msk",
            "bootstrap.servers",
            "bootstrap-servers",
            "insync.replicas",
            "rpk topic create",
            "topic.creation.",
        ]
        .iter()
        .any(|it| text.contains(it))
    };
    has(paths::base(name)) || has(text)
}

/// What a file that wasn't read means for a drill.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Weight {
    Mention,
    /// It has replicas or `acks`, and only safe ones.
    Safe,
    /// It describes brokers, or has a value that can do harm.
    Deciding,
}

/// With `has_only_tools`, its containers were read, and none is a node.
pub(crate) fn weight(text: &str, has_only_tools: bool) -> Weight {
    let lines: Vec<&str> = text.lines().collect();
    let is_cluster = |(index, written): (usize, &&str)| {
        let line = written.trim().trim_start_matches("- ").replace(['"', '\''], "");
        let is_image = ["image:", "repository:", "chart:", "chart ", "source"]
            .iter()
            .any(|it| line.starts_with(it));
        let ends = ["kafka", "cp-server", "kafka-cluster/aws", "msk/aws"];
        let names =
            |word: &str| ends.iter().any(|end| super::image::repository(word).ends_with(end));
        // Inside another resource, a kind without its version is only a mention.
        let mut around = lines.iter().skip(index.saturating_sub(1)).take(3);
        let is_resource =
            written.starts_with("kind") || around.any(|it| it.contains("apiVersion:"));
        let kind = line.strip_prefix("kind: ").filter(|_| is_resource).unwrap_or_default();
        ["Kafka", "KafkaCluster", "KafkaNodePool", "KafkaTopic"].contains(&kind)
            || is_image && !has_only_tools && line.split(' ').skip(1).any(names)
    };
    let is_brokers = |key: &str| {
        OF_BROKERS.iter().any(|end| letters(key).ends_with(end)) && !key.contains("topic.creation.")
    };
    let installs_kafka = |call: &Vec<shell::Word>| {
        call.windows(2).any(|it| it[1].text == "kafka" && !it[0].text.starts_with('-'))
    };
    let values = deciding::find(text, START);
    match values.iter().any(deciding::is_open)
        || lines.iter().enumerate().any(is_cluster)
        || deciding::assigned(text).any(is_brokers)
        || text.contains("--repo")
            && shell::calls(text, START, &["helm"]).iter().any(installs_kafka)
    {
        true => Weight::Deciding,
        false if values.iter().any(|it| !it.value.is_empty()) => Weight::Safe,
        false => Weight::Mention,
    }
}

/// Whether a file has the lessons of Highwater's own page, or its texts, which begin with a hash.
pub(crate) fn is_of_page(name: &str, text: &str) -> bool {
    let Some(stem) = paths::base(name).strip_suffix(".txt") else { return false };
    let is_hash = |line: &str| line.len() == 16 && line.bytes().all(|it| it.is_ascii_hexdigit());
    match highwater_words::Lang::ALL.iter().find_map(|(_, tag)| stem.strip_suffix(tag)) {
        Some("" | "readers-") => text.lines().next().is_some_and(is_hash),
        start => start == Some("lessons-") && text.contains("```hw"),
    }
}
