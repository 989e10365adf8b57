//! What the scripts show: values as their `Debug` has them, in plain words.

use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{ErrorCode, LeaderRecoveryState, Micros, NodeId};
use std::fmt::Debug;

/// Types whose names say nothing that their content or its place does not.
const TRANSPARENT: [&str; 13] = [
    "Some",
    "One",
    "Many",
    "NodeId",
    "PartitionId",
    "TopicId",
    "BrokerRegistration",
    "ReplicaState",
    "FetchPartition",
    "FetchPartitionResponse",
    "ProducePartitionResponse",
    "AlterPartitionResult",
    "RecordBatch",
];

/// `Refused { partition: PartitionId(0), first: 7, error: RequestTimedOut }` as
/// `Refused(partition 0, first 7, error REQUEST_TIMED_OUT)`. Fields that hold nothing are left out:
/// `None`, `false`, -1, an empty list, and what a batch outside of transactions has.
pub(crate) fn plain(value: &impl Debug) -> String {
    read(&mut format!("{value:?}").as_str())
}

/// Reads one value, and leaves what comes after it.
fn read(rest: &mut &str) -> String {
    let end = rest.find(|c: char| "()[]{},: ".contains(c)).unwrap_or(rest.len());
    let (name, after) = rest.split_at(end);
    let (open, close) = match after.chars().next() {
        Some('(') => ("(", ")"),
        Some('[') => ("[", "]"),
        Some(' ') if after.starts_with(" { ") => (" { ", " }"),
        _ => {
            *rest = after;
            let error = ErrorCode::ALL.iter().find(|e| !e.is_none() && format!("{e:?}") == name);
            return error.map_or(name, |error| error.name()).to_owned();
        }
    };
    *rest = &after[open.len()..];
    let mut items = Vec::new();
    while !rest.starts_with(close) {
        let item = read(rest);
        let field = rest.strip_prefix(": ").map(|value| {
            *rest = value;
            read(rest)
        });
        match field.as_deref() {
            None => items.push(item),
            Some("None" | "false" | "-1" | "[]" | "Data" | "ProducerId(0)") => {}
            Some("true") => items.push(item.replace('_', " ")),
            Some(value) => items.push(format!("{} {value}", item.replace('_', " "))),
        }
        *rest = rest.trim_start_matches(", ");
    }
    *rest = &rest[close.len()..];
    let inner = items.join(", ");
    let is_transparent = TRANSPARENT.contains(&name);
    match (name, open) {
        ("Time" | "Micros", _) if inner == u64::MAX.to_string() => "never".to_owned(),
        ("Time" | "Micros", _) => Micros(super::number(&inner)).to_string(),
        ("", "[") => format!("[{inner}]"),
        ("", _) => format!("({inner})"),
        ("Some", _) if inner == "-1" => "Some(-1)".to_owned(),
        (name, "(") if is_transparent || inner.starts_with(name) => inner,
        (name, _) if inner.is_empty() => name.to_owned(),
        (name, "(") if inner.starts_with('(') => format!("{name}{inner}"),
        (name, _) => format!("{}({inner})", if is_transparent { "" } else { name }),
    }
}

fn list(nodes: &[NodeId]) -> String {
    format!("[{}]", nodes.iter().map(NodeId::to_string).collect::<Vec<_>>().join(","))
}

/// A registration in one line, leaving out what is empty.
pub(crate) fn partition(p: &PartitionRegistration) -> String {
    let leader = p.leader.map_or("none".to_owned(), |leader| leader.to_string());
    let (le, pe, isr) = (p.leader_epoch, p.partition_epoch, list(&p.isr));
    let mut text = format!("leader={leader} le={le} pe={pe} isr={isr}");
    if p.leader_recovery_state == LeaderRecoveryState::Recovering {
        text += " recovering";
    }
    for (name, nodes) in [
        ("elr", &p.elr),
        ("last-known", &p.last_known_elr),
        ("replicas", &p.replicas),
        ("adding", &p.adding_replicas),
        ("removing", &p.removing_replicas),
    ] {
        if !nodes.is_empty() {
            text += &format!(" {name}={}", list(nodes));
        }
    }
    text
}
