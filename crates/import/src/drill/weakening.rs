//! Whether a changed setup keeps fewer copies of a record, or allows more risk, than the old one.
//!
//! No patch does that. The files may show only a part of a cluster without a sign of it, and then a
//! value that looks too high is right. This compares the values that take effect, so it doesn't
//! matter how an edit is written, or what it was meant for.

use super::subject::{default_setting, server_setting};
use crate::deployment::OF_NODES;
use crate::setup::{MIN_ISR, Node, Origin, Setting, Setup, Topic, UNCLEAN};

/// A producer's values that allow more risk than others. Each row includes the worse values.
const RISKY: [(&str, &[&str]); 3] =
    [("acks", &["0"]), ("acks", &["0", "1"]), ("enable.idempotence", &["false"])];

/// The setups have the same nodes and topics, or this is true.
pub(crate) fn weakens(old: &Setup, new: &Setup) -> bool {
    let of_node = |node: &Node| {
        new.node(node.id.value).is_none_or(|changed| {
            let falls = |name| is_weaker(&on_node(old, node, name), &on_node(new, changed, name));
            OF_NODES.iter().copied().any(falls)
        })
    };
    let of_topic = |(topic, changed): (&Topic, &Topic)| {
        let falls = |name| is_weaker(&on_topic(old, topic, name), &on_topic(new, changed, name));
        let mut partitions = topic.partitions.iter().zip(&changed.partitions);
        changed.replication_factor.value < topic.replication_factor.value
            || partitions.any(|(old, new)| new.replicas.len() < old.replicas.len())
            || [MIN_ISR, UNCLEAN].into_iter().any(falls)
    };
    // Lines move with an edit, so clients are counted and not paired.
    let of_clients = |(name, values): (&'static str, &[&str])| {
        let count = |setup: &Setup| {
            let all = setup.clients.iter().filter_map(|client| client.setting(name));
            all.filter(|it| values.contains(&&*it.value)).count()
        };
        count(new) > count(old)
    };
    old.nodes.iter().any(of_node)
        || old.topics.len() != new.topics.len()
        || old.topics.iter().zip(&new.topics).any(of_topic)
        || RISKY.into_iter().any(of_clients)
}

fn on_node(setup: &Setup, node: &Node, name: &'static str) -> Setting {
    setup.setting(node, name).cloned().unwrap_or_else(|| default_setting(setup, name))
}

fn on_topic(setup: &Setup, topic: &Topic, name: &'static str) -> Setting {
    topic.settings.get(name).cloned().unwrap_or_else(|| server_setting(setup, name))
}

fn is_weaker(old: &Setting, new: &Setting) -> bool {
    match (old.origin, new.origin) {
        _ if new.name == UNCLEAN => new.value == "true" && old.value != "true",
        // The variable that it replaces can have any value.
        (Origin::Inferred(_), Origin::File(_)) => true,
        _ => new.number() < old.number(),
    }
}
