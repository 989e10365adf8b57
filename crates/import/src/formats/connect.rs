//! The topics in which Kafka Connect keeps its offsets, its connectors and their states.

use crate::deployment::Tool;
use crate::reader::Reader;
use crate::setup::Origin;
use crate::syntax::{Entry, find};

pub(crate) const DEBEZIUM: &str = "debezium/connect";
/// Each with its number of partitions, from `DistributedConfig`.
const TOPICS: [(&str, &str); 3] = [("offset", "25"), ("config", "1"), ("status", "5")];

/// Adds those whose replicas a worker's settings name. False if there is none.
pub(crate) fn topics(entries: &[Entry], reader: &mut Reader) -> bool {
    let mut found = false;
    for (kind, partitions) in TOPICS {
        let setting = |name: &str| find(entries, &format!("{kind}.storage.{name}"));
        let Some(factor) = setting("replication.factor") else { continue };
        let name = setting("topic").cloned();
        let name = name.unwrap_or_else(|| factor.with_value(&format!("connect-{kind}")));
        let partitions = setting("partitions").cloned().unwrap_or(factor.with_value(partitions));
        reader.create_topic(&name, [Some(&partitions), Some(factor)], &[], Tool::Application);
        found = true;
    }
    found
}

/// Debezium's image has Kafka's `connect-distributed.properties`, with one replica for each topic.
pub(crate) fn topics_of_debezium(image: &Entry, variables: &[Entry], reader: &mut Reader) {
    for (kind, partitions) in TOPICS {
        let start = format!("{}_STORAGE", kind.to_ascii_uppercase());
        if find(variables, &format!("CONNECT_{start}_REPLICATION_FACTOR")).is_some() {
            continue;
        }
        let name = find(variables, &format!("{start}_TOPIC")).cloned();
        let name = name.unwrap_or_else(|| image.with_value(&format!("connect-{kind}")));
        let partitions = image.with_value(partitions);
        if let Some(topic) =
            reader.create_topic(&name, [Some(&partitions), None], &[], Tool::Application)
            && topic.replication_factor.value == 0
        {
            topic.replication_factor = Origin::Default(DEBEZIUM).of(1);
        }
    }
}
