//! Text scripts with exact output, in the manner of etcd's raft tests.
//!
//! A script is a row of blocks. A block has a command on each line, then a line `----`, and the
//! output that the commands must give, up to an empty line. Lines that begin with `#` are comments.

mod cluster;
mod print;
mod requests;

pub(crate) mod clients;
pub(crate) mod controller;
pub(crate) mod partition;

use highwater_protocol::config::Setting;
use highwater_protocol::{ErrorCode, Micros, NodeId, PartitionId};
use std::str::FromStr;

/// The folders of `testdata`.
pub(crate) const FOLDERS: [&str; 8] = [
    "admin",
    "consumer",
    "controller",
    "partition",
    "producer",
    "quorum",
    "replication",
    "zookeeper",
];

/// The script with the outputs that its commands give now.
pub(crate) fn play(folder: &str, script: &str) -> String {
    match folder {
        "controller" => play_in(script, controller::run),
        "partition" => play_in(script, partition::run),
        "quorum" | "replication" | "zookeeper" => play_in(script, cluster::Cluster::run),
        _ => play_in(script, clients::run),
    }
}

fn play_in<World: Default>(script: &str, run: impl Fn(&mut World, &Command) -> String) -> String {
    let mut world = World::default();
    let mut played = String::new();
    let mut lines = script.lines().peekable();
    while let Some(line) = lines.next() {
        played += &format!("{line}\n");
        if line.is_empty() || line.starts_with('#') {
            continue;
        }
        let mut output = run(&mut world, &Command::parse(line));
        for next in lines.by_ref() {
            assert!(!next.is_empty(), "{line}: a line ---- must follow");
            played += &format!("{next}\n");
            if next == "----" {
                break;
            }
            output += &run(&mut world, &Command::parse(next));
        }
        while lines.next_if(|expected| !expected.is_empty()).is_some() {}
        played += &output;
    }
    played
}

/// A name, then words and `key=value` in any order.
#[derive(Clone, Debug)]
pub(crate) struct Command {
    pub name: String,
    pub words: Vec<String>,
    pub options: Vec<(String, String)>,
}

impl Command {
    pub(crate) fn parse(line: &str) -> Command {
        let mut command = Command { name: String::new(), words: Vec::new(), options: Vec::new() };
        for word in line.split_whitespace() {
            match word.split_once('=') {
                Some((key, value)) => command.options.push((key.to_string(), value.to_string())),
                None => command.words.push(word.to_string()),
            }
        }
        command.name = command.words.remove(0);
        command
    }

    pub(crate) fn option(&self, key: &str) -> Option<&str> {
        self.options.iter().find(|(k, _)| k == key).map(|(_, value)| value.as_str())
    }

    pub(crate) fn value<T: FromStr>(&self, key: &str) -> Option<T> {
        self.option(key).map(number)
    }

    pub(crate) fn has(&self, word: &str) -> bool {
        self.words.iter().any(|known| known == word)
    }

    pub(crate) fn word(&self, i: usize) -> &str {
        self.words.get(i).unwrap_or_else(|| panic!("{}: word {i} is missing", self.name))
    }

    pub(crate) fn node(&self, i: usize) -> NodeId {
        NodeId(number(self.word(i)))
    }

    /// `p0`.
    pub(crate) fn partition(&self, i: usize) -> PartitionId {
        PartitionId(number(self.word(i).trim_start_matches('p')))
    }

    /// Kafka's name of an error, as `error=NOT_ENOUGH_REPLICAS`.
    pub(crate) fn error(&self) -> ErrorCode {
        let name = self.option("error").unwrap_or("NONE");
        let error = ErrorCode::ALL.iter().find(|error| error.name() == name);
        *error.unwrap_or_else(|| panic!("{name}: no such error"))
    }
}

pub(crate) fn number<T: FromStr>(text: &str) -> T {
    text.parse().unwrap_or_else(|_| panic!("{text}: not a number"))
}

/// `1,2,3`; nothing for the empty string.
pub(crate) fn nodes(list: &str) -> Vec<NodeId> {
    list.split(',').filter(|id| !id.is_empty()).map(|id| NodeId(number(id))).collect()
}

/// `12s`, `1.125s`, `300ms`, `50us`.
pub(crate) fn duration(text: &str) -> Micros {
    let digits = text.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let unit = match &text[digits.len()..] {
        "us" => 1.0,
        "ms" => 1e3,
        "s" => 1e6,
        unit => panic!("{text}: no unit {unit}"),
    };
    Micros((number::<f64>(digits) * unit).round() as u64)
}

/// A setting's value as the number for its field: `on`, a number, or a time with its unit.
pub(crate) fn amount(value: &str) -> u64 {
    match value {
        "true" | "on" => 1,
        "false" | "off" => 0,
        _ => value.parse().unwrap_or_else(|_| duration(value).0),
    }
}

/// Sets the field of a setting that a script names.
pub(crate) fn set(field: Option<&mut dyn Setting>, key: &str, value: &str) {
    assert!(field.is_some_and(|field| field.set(amount(value))), "{key}: no such setting");
}
