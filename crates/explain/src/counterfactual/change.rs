//! A setting, or what an operator did, as it might have been.

use super::settings::topic_named;
use highwater_protocol::Acks;
use highwater_scenario::edit;
use highwater_sim::Schedule;
use highwater_words::AdviceTexts;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// `acks` of a producer.
    Acks { producer: String, acks: Acks },
    /// `enable.idempotence=true` for a producer, and what Kafka asks for with it.
    Idempotence {
        producer: String,
        /// Whether `acks=all` has to come with it.
        acks: bool,
    },
    /// `retries` of a producer left at its default.
    Retries { producer: String },
    /// `request.timeout.ms=5s` for a producer: it asks elsewhere sooner if there is no response.
    RequestTimeout { producer: String },
    /// `replica.lag.time.max.ms=10s` for all brokers: a follower that hangs leaves the ISR sooner.
    ReplicaLag,
    /// `min.insync.replicas` of a topic, throughout.
    MinInsyncReplicas { topic: String, value: u16 },
    /// `unclean.leader.election.enable` of a topic, throughout.
    UncleanLeaderElection { topic: String, enable: bool },
    /// `flush.messages=1` for a topic: every record is written to disk before it is acknowledged.
    FlushEveryRecord { topic: String },
    /// One more replica of each partition of a topic.
    ReplicationFactor { topic: String, factor: u16, brokers: Vec<u16> },
    /// `eligible.leader.replicas.version` (KIP-966).
    EligibleLeaderReplicas { on: bool },
    /// No `elect unclean` by the administrator.
    NoElectUnclean,
    /// A `roll` that waits until the last broker is in sync, not for a time.
    RestartInSync,
}

/// What a change always costs, though a run doesn't show it. The highest cost comes last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Burden {
    Nothing,
    /// There is one more copy of everything.
    Copies,
    /// Each record waits for a disk.
    Flushes,
    /// No replica may be missing for acks=all.
    NeedsAll,
}

impl Change {
    /// Its burden in this schedule.
    pub(super) fn burden(&self, schedule: &Schedule) -> Burden {
        match self {
            Change::FlushEveryRecord { .. } => Burden::Flushes,
            Change::ReplicationFactor { .. } => Burden::Copies,
            Change::MinInsyncReplicas { topic, value } => {
                let topic = topic_named(schedule, topic);
                match topic.is_some_and(|topic| *value >= topic.replication_factor()) {
                    true => Burden::NeedsAll,
                    false => Burden::Nothing,
                }
            }
            _ => Burden::Nothing,
        }
    }

    /// The text of a script with all of these changes.
    pub fn apply_all(changes: &[Change], text: &str) -> String {
        changes.iter().fold(text.to_owned(), |text, change| change.apply(&text))
    }

    /// The text of a script with the change; all else in it stays as it was written.
    pub fn apply(&self, text: &str) -> String {
        let (key, value) = self.setting();
        match self {
            Change::Acks { producer, .. }
            | Change::Idempotence { producer, acks: false }
            | Change::RequestTimeout { producer } => {
                edit::set_on_producer(text, producer, key, &value)
            }
            Change::Idempotence { producer, acks: true } => {
                let text = edit::set_on_producer(text, producer, "acks", "all");
                edit::set_on_producer(&text, producer, key, &value)
            }
            Change::Retries { producer } => edit::unset_on_producer(text, producer, key),
            Change::ReplicationFactor { topic, factor, brokers } => {
                edit::add_replica(text, topic, brokers, *factor)
            }
            Change::ReplicaLag => edit::set_replica_lag(text, "10"),
            Change::EligibleLeaderReplicas { .. } => edit::set_feature(text, key, &value),
            Change::NoElectUnclean => edit::drop_unclean_elections(text),
            Change::RestartInSync => edit::restart_in_sync(text),
            Change::MinInsyncReplicas { topic, .. }
            | Change::UncleanLeaderElection { topic, .. }
            | Change::FlushEveryRecord { topic } => edit::set_on_topic(text, topic, key, &value),
        }
    }

    /// What an operator does otherwise, in words; `None` for a setting.
    pub(super) fn conduct(&self, texts: &AdviceTexts) -> Option<&'static str> {
        match self {
            Change::NoElectUnclean => Some(texts.no_elect_unclean),
            Change::RestartInSync => Some(texts.restart_in_sync),
            _ => None,
        }
    }

    /// The setting and its value, as in a script; the action, if an operator does it otherwise.
    pub fn setting(&self) -> (&'static str, String) {
        match self {
            Change::Acks { acks, .. } => ("acks", acks.to_string()),
            Change::Idempotence { .. } => ("enable.idempotence", "true".to_owned()),
            Change::Retries { .. } => ("retries", "2147483647".to_owned()),
            Change::RequestTimeout { .. } => ("request.timeout.ms", "5s".to_owned()),
            Change::ReplicaLag => ("replica.lag.time.max.ms", "10s".to_owned()),
            Change::MinInsyncReplicas { value, .. } => ("min.insync.replicas", value.to_string()),
            Change::UncleanLeaderElection { enable, .. } => {
                ("unclean.leader.election.enable", enable.to_string())
            }
            Change::FlushEveryRecord { .. } => ("flush.messages", "1".to_owned()),
            Change::ReplicationFactor { factor, .. } => ("replication.factor", factor.to_string()),
            Change::EligibleLeaderReplicas { on } => {
                ("eligible.leader.replicas.version", u8::from(*on).to_string())
            }
            Change::NoElectUnclean => ("elect unclean", String::new()),
            Change::RestartInSync => ("roll", String::new()),
        }
    }

    /// Every setting that it changes, with its new value.
    pub(super) fn settings(&self) -> Vec<(&'static str, String)> {
        let mut all = vec![self.setting()];
        if let Change::Idempotence { acks: true, .. } = self {
            all.push(("acks", Acks::All.to_string()));
        }
        all
    }

    /// Whose it is: a producer's name, a topic's, or neither.
    pub fn owner(&self) -> Option<&str> {
        match self {
            Change::Acks { producer, .. }
            | Change::Idempotence { producer, .. }
            | Change::Retries { producer }
            | Change::RequestTimeout { producer } => Some(producer),
            Change::MinInsyncReplicas { topic, .. }
            | Change::UncleanLeaderElection { topic, .. }
            | Change::FlushEveryRecord { topic }
            | Change::ReplicationFactor { topic, .. } => Some(topic),
            Change::ReplicaLag
            | Change::EligibleLeaderReplicas { .. }
            | Change::NoElectUnclean
            | Change::RestartInSync => None,
        }
    }
}
