//! Where to read on: Kafka's own documentation and improvement proposals.

use highwater_scenario::presets::source_url;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reference {
    Kip(u16),
    /// A setting's entry in Kafka's documentation.
    Setting(&'static str),
}

impl Reference {
    /// What the page is called where there is little room: `KIP-966`, or the setting's name.
    pub fn title(&self) -> String {
        match self {
            Reference::Kip(number) => format!("KIP-{number}"),
            Reference::Setting(key) => (*key).to_owned(),
        }
    }

    pub fn url(&self) -> String {
        match *self {
            Reference::Kip(_) => source_url(&self.title()).unwrap_or_default(),
            Reference::Setting(key) => {
                let group = group(key);
                format!("https://kafka.apache.org/documentation/#{group}_{key}")
            }
        }
    }
}

/// The part of Kafka's documentation that a setting is in.
fn group(key: &str) -> &'static str {
    match key {
        "min.insync.replicas"
        | "unclean.leader.election.enable"
        | "flush.messages"
        | "flush.ms"
        | "max.message.bytes"
        | "retention.ms"
        | "retention.bytes" => "topicconfigs",
        "acks"
        | "delivery.timeout.ms"
        | "request.timeout.ms"
        | "retries"
        | "max.request.size"
        | "buffer.memory"
        | "transaction.timeout.ms"
        | "max.in.flight.requests.per.connection"
        | "enable.idempotence" => "producerconfigs",
        "auto.offset.reset"
        | "auto.commit.interval.ms"
        | "max.poll.interval.ms"
        | "max.poll.records"
        | "isolation.level"
        | "session.timeout.ms" => "consumerconfigs",
        _ => "brokerconfigs",
    }
}
