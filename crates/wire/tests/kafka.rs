//! Questions that one real broker of Kafka 4.3.0 has answered. Its answers are in `kafka/`, and are
//! never edited. Most are error codes.

mod batches;
mod coordinators;
mod logs;
mod probe;
mod settings;

pub(crate) use batches::Records;
pub(crate) use probe::Probe;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// The real broker's settings.
pub(crate) const ONE_BROKER: &str = "\
brokers 1
cluster offsets.topic.replication.factor=1 group.initial.rebalance.delay.ms=0
cluster transaction.state.log.replication.factor=1 transaction.state.log.min.isr=1
cluster offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
cluster log.retention.check.interval.ms=1s
";

/// The questions that get another answer here, each with that answer.
fn known_differences() -> Value {
    json!({
        // The records of internal topics have no bytes.
        "fetch __consumer_offsets": 17,
    })
}

#[test]
fn answers_are_kafkas_but_for_the_known_differences() {
    let recorded = include_str!("kafka/kafka-4.3.0.json");
    let kafka: BTreeMap<String, Value> = serde_json::from_str(recorded).expect("it is JSON");
    let mut answers = BTreeMap::new();
    for part in logs::PARTS.into_iter().chain(coordinators::PARTS) {
        let mut probe = Probe::new(ONE_BROKER);
        let Value::Object(own) = part(&mut probe) else { panic!("answers have names") };
        answers.extend(own);
        probe.bench.end();
    }
    assert_eq!(Vec::from_iter(answers.keys()), Vec::from_iter(kafka.keys()));
    answers.retain(|question, answer| kafka[question] != *answer);
    assert_eq!(json!(answers), known_differences());
}
