//! Partition changes as ZooKeeper's transaction log shows them.

use crate::case::Case;
use crate::compare::entries;
use highwater_scenario::generation::{self, Version};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Since KIP-455 a topic's node names the replicas that are being added and removed.
const NAMES_MOVES: Version = (2, 4, 0);

/// The log has no causes. The lists of replicas are those of the topic's node, which Kafka writes
/// only after the states that complete a reassignment (R7.12).
pub(crate) fn show_as_logged(case: &Case, events: &mut [Value]) {
    let release = case.kafka_version().and_then(|version| generation::find(version).ok());
    let names_moves = release.is_none_or(|release| release.version() >= NAMES_MOVES);
    // By partition, the change that began its current reassignment.
    let mut begun: BTreeMap<String, Value> = BTreeMap::new();
    for event in events.iter_mut().filter(|event| event["type"] == "partition_change") {
        let name = event["partition"].to_string();
        let goes_on = ["adding", "removing"].iter().any(|key| !entries(&event[key]).is_empty());
        if let Some(first) = begun.remove(&name).filter(|first| target(first) == target(event)) {
            for key in ["replicas", "adding", "removing"] {
                event[key] = first[key].clone();
            }
        }
        if goes_on {
            begun.insert(name, event.clone());
        }
        if !names_moves {
            (event["adding"], event["removing"]) = (json!([]), json!([]));
        }
        event.as_object_mut().expect("an event has fields").remove("cause");
    }
}

fn target(change: &Value) -> Vec<&Value> {
    let stays = |replica: &&Value| !entries(&change["removing"]).contains(replica);
    entries(&change["replicas"]).iter().filter(stays).collect()
}
