//! Questions that are easy to answer wrongly: the causes of a harm, its size, and what helps.

mod advice;
mod causes;
mod diagnosis;
mod harms;
mod language;
mod limits;
mod luck;
mod mechanisms;
mod own_limits;
mod readers;
mod records;
mod remedies;
mod rows;
mod several_faults;
mod spellings;
mod stalls;
mod static_members;
mod storage;
mod stories;
mod topics;
mod transactions;
mod two_lines;
mod unclean;
mod zones;

use crate::tool::highwater;
use serde_json::Value;

/// What a command prints for a script.
struct Answer(String);

fn ask(command: &str, script: &str) -> Answer {
    let outcome = highwater(&format!("{command} -"), script);
    assert!(outcome.status < 2, "{}", outcome.stderr);
    Answer(outcome.stdout)
}

/// The part of `run` that comes before its tables.
fn verdict(script: &str) -> Answer {
    Answer(ask("run", script).0.split("\n\n").next().unwrap().to_owned())
}

/// The story, and then every event.
fn in_full(script: &str) -> Answer {
    Answer(ask("why", script).0 + &ask("why --all", script).0)
}

/// The entry of `causes` for a harm, in the JSON of `run`.
fn cause(script: &str, harm: &str) -> Value {
    let report: Value = serde_json::from_str(&ask("run --json", script).0).unwrap();
    let found = report["causes"].as_array().unwrap().iter().find(|it| it["harm"] == harm);
    found.unwrap_or_else(|| panic!("no {harm} in {}", report["causes"])).clone()
}

impl Answer {
    /// Has these words, in this order.
    #[track_caller]
    fn says(&self, parts: &[&str]) -> &Answer {
        let mut rest = &self.0[..];
        for part in parts {
            let found = rest.split_once(part);
            rest = found.unwrap_or_else(|| panic!("no {part:?} in its place:\n{}", self.0)).1;
        }
        self
    }

    #[track_caller]
    fn lacks(&self, words: &str) -> &Answer {
        assert!(!self.0.contains(words), "{words:?} in:\n{}", self.0);
        self
    }

    #[track_caller]
    fn begins(&self, words: &str) -> &Answer {
        assert!(self.0.starts_with(words), "not {words:?} first:\n{}", self.0);
        self
    }
}

/// Three brokers with one partition, in lines 1 and 2, and the rest of a script.
fn on_three(rest: &str) -> String {
    format!("brokers 1..3\ntopic t replicas=[1,2,3]\n{rest}")
}

/// Both replicas have every record. The one that stopped last returns without its disk.
const EMPTY_DISK: &str = "kafka 2.2
    brokers 1..2
    topic t replicas=[1,2] unclean.leader.election.enable=false
    producer p acks=1
    at 1s produce p 200
    at 8s stop broker 2
    at 16s stop broker 1
    at 36s wipe broker 1
    at 40s start broker 2
    at 55s start broker 1
    run 80s";

/// The broker that stopped last doesn't return.
const LAST_ONE_MISSING: &str = "kafka 3.7
    brokers 1..3
    topic t replicas=[1,2,3] min.insync.replicas=2
    producer p rate=5/s
    at 5s stop broker 1
    at 12s stop broker 2
    at 20s stop broker 3
    at 40s start brokers 1..2
    run 170s";

/// A consumer handles 20 records a second of 50, and retention overtakes it.
const TOO_SLOW: &str = "brokers 1..3 log.retention.check.interval.ms=20s
    topic t replicas=[1,2,3] retention.bytes=500kB segment.bytes=200kB
    producer p rate=50/s record.size=1kB
    consumer c group.id=g process.time=50ms max.partition.fetch.bytes=100kB
    run 150s";

/// A leader is paused while a producer doesn't wait for the followers.
const PAUSED_LEADER: &str = "brokers 1..3
    topic t replicas=[1,2,3] min.insync.replicas=2
    producer p acks=1 rate=200/s
    at 5s pause broker 1 for 20s
    run 45s";
