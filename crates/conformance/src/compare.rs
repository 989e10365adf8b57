//! The comparison, by the section "Comparing" of the format's README.

use crate::actual::Actual;
use crate::case::{Case, CaseError, StepAction};
use crate::timing;
use serde_json::{Value, json};
use std::fmt;
use std::path::Path;

/// Fields that are sets: their order decides nothing (R6.15).
const SETS: [&str; 5] = ["isr", "elr", "last_known_elr", "adding", "removing"];

#[derive(Clone, Debug)]
pub struct CaseVerdict {
    /// The scenario's id, or the folder's name.
    pub id: String,
    /// The title of the case, for people.
    pub title: String,
    /// Everything that differs, the earliest section first.
    pub differences: Vec<Difference>,
    /// The second, stricter mark: lists that hold the same in another order.
    pub order_differences: Vec<Difference>,
}

#[derive(Clone, Debug)]
pub struct Difference {
    /// Where, as a JSON path into `expected.json`.
    pub path: String,
    pub expected: Value,
    pub actual: Value,
    pub rule: &'static str,
}

impl CaseVerdict {
    /// A case that cannot be read or played is a failure that says why.
    pub(crate) fn unreadable(folder: &Path, error: &CaseError) -> CaseVerdict {
        let id = folder.file_name().map_or("?".into(), |name| name.to_string_lossy().into_owned());
        let title = folder.display().to_string();
        let difference = Difference {
            path: "/".into(),
            expected: json!("a case that can be played"),
            actual: json!(error.to_string()),
            rule: "the format's README",
        };
        CaseVerdict { id, title, differences: vec![difference], order_differences: Vec::new() }
    }

    /// Whether the case could not be read or played.
    pub fn is_unreadable(&self) -> bool {
        self.differences.first().is_some_and(|difference| difference.path == "/")
    }

    pub fn passed(&self) -> bool {
        self.differences.is_empty()
    }
}

impl fmt::Display for CaseVerdict {
    /// One line: whether it passes, or why it can't be replayed.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.differences.first() {
            Some(first) if self.is_unreadable() => {
                write!(f, "FAIL {}: {}", self.title, first.actual.as_str().unwrap_or_default())
            }
            Some(_) => write!(f, "FAIL {}", self.title),
            None => {
                write!(f, "pass {}", self.title)?;
                let ordered = self.order_differences.is_empty();
                f.write_str(if ordered { "" } else { " (lists in another order)" })
            }
        }
    }
}

pub fn compare(case: &Case, actual: &Actual) -> CaseVerdict {
    let mut comparison = Comparison { case, strict: false, differences: Vec::new() };
    comparison.everything(actual);
    let differences = std::mem::take(&mut comparison.differences);
    comparison.strict = true;
    comparison.metadata_events(actual);
    let order_differences =
        if differences.is_empty() { comparison.differences } else { Vec::new() };
    let (id, title) = (case.id.clone(), case.title.clone());
    CaseVerdict { id, title, differences, order_differences }
}

struct Comparison<'a> {
    case: &'a Case,
    strict: bool,
    differences: Vec<Difference>,
}

impl Comparison<'_> {
    fn everything(&mut self, actual: &Actual) {
        let expected = &self.case.expected;
        if !expected["placement_samples"].is_null() {
            self.placements(&expected["placement_samples"], &actual.sections["placement_samples"]);
        }
        self.metadata_events(actual);
        let sections = [
            ("produce_results", "R2.3-R2.41"),
            ("truncations", "R3.15"),
            ("consume_results", "R9.1-R9.7"),
            ("admin_results", "R6.14, R6.40"),
            ("final_logs", "R1.3, R3.12, R3.15"),
            ("transaction_results", "R11.2-R11.5"),
            ("stable_offsets", "R11.7"),
            ("starts", "R6.8, R8.4"),
        ];
        let facts = &expected["stream_facts"];
        for (name, rule) in sections {
            let Some(mut recorded) = section(expected, name) else { continue };
            recorded.iter_mut().for_each(forget_step);
            for fields in recorded.iter_mut().filter_map(Value::as_object_mut) {
                fields.remove("hw_checkpoint"); // it is as old as time has it
            }
            // Of a stream, facts are recorded in place of the lists.
            if facts.is_null() || !recorded.is_empty() || name == "truncations" {
                self.lists(&format!("/{name}"), &recorded, entries(&actual.sections[name]), rule);
            }
        }
        if !facts.is_null() {
            self.check("/stream_facts".into(), facts, &actual.sections["stream_facts"], "I11, I22");
        }
        self.snapshots(entries(&expected["snapshots"]), entries(&actual.sections["snapshots"]));
        self.groups(&actual.sections);
    }

    fn groups(&mut self, actual: &Value) {
        let expected = &self.case.expected;
        for (i, recorded) in entries(&expected["group_results"]).iter().enumerate() {
            for (key, value) in crate::groups::comparable(recorded) {
                let did = &actual["group_results"][i][key];
                self.check(format!("/group_results/{i}/{key}"), &value, did, "R10.1-R10.22");
            }
        }
        for (i, recorded) in entries(&expected["member_results"]).iter().enumerate() {
            let is_same = |did: &&Value| did["member"] == recorded["member"];
            let did = entries(&actual["member_results"]).iter().find(is_same);
            for (key, rule) in [("processed", "R10.20-R10.22"), ("transactions", "R11.8")] {
                let [recorded, did] = [Some(recorded), did]
                    .map(|it| it.and_then(|it| it.get(key)).cloned().unwrap_or(json!([])));
                self.check(format!("/member_results/{i}/{key}"), &recorded, &did, rule);
            }
        }
        if let Some(recorded) = section(expected, "group_totals") {
            self.lists("/group_totals", &recorded, entries(&actual["group_totals"]), "I27");
        }
    }

    fn metadata_events(&mut self, actual: &Actual) {
        let Some(expected) = section(&self.case.expected, "metadata_events") else { return };
        let before = self.differences.len();
        self.compare_events(expected, actual);
        if self.differences.len() == before {
            return;
        }
        // Where the sequence itself varied, the whole of each run's is a variant.
        let first = self.differences.split_off(before);
        let whole = self.case.unstable.iter().filter(|(path, _)| path == "/metadata_events");
        for variant in whole.flat_map(|(_, variants)| variants) {
            self.compare_events(variant.as_array().cloned().unwrap_or_default(), actual);
            if self.differences.len() == before {
                return;
            }
            self.differences.truncate(before);
        }
        self.differences.extend(first);
    }

    fn compare_events(&mut self, mut expected: Vec<Value>, actual: &Actual) {
        let mut simulated = entries(&actual.sections["metadata_events"]).to_vec();
        self.note_batches(&mut expected);
        for events in [&mut expected, &mut simulated] {
            events.iter_mut().for_each(forget_step);
            sort_neighbours(events);
        }
        for i in 0..expected.len().max(simulated.len()) {
            let path = format!("/metadata_events/{i}");
            let mut recorded = expected.get(i).cloned().unwrap_or(Value::Null);
            let did = simulated.get(i).unwrap_or(&Value::Null);
            take_cause_of_batch(&mut recorded, did);
            if !self.equal(&path, &recorded, did) {
                let rule = rule_of(&recorded, did);
                self.differs(path, recorded, did.clone(), rule);
                return; // what follows differs because of it
            }
        }
    }

    /// Notes with each recorded change which other causes its batch would allow. A cause is read
    /// off the broker records that share a batch of the controller's log with the change; where
    /// several events came into one batch, all are given the last one's (case s1).
    fn note_batches(&self, events: &mut [Value]) {
        let Some(times) = timing::recorded(self.case, "event_ms", events.len()) else { return };
        for i in 0..events.len() {
            let batch = (0..events.len()).filter(|j| times[*j] == times[i]);
            let others = batch.filter(|j| events[*j]["type"] != "partition_change");
            let brokers: Vec<Value> = others.map(|j| events[j]["broker"].clone()).collect();
            if !brokers.is_empty() && events[i]["type"] == "partition_change" {
                events[i]["batch"] = Value::Array(brokers);
            }
        }
    }

    fn lists(&mut self, path: &str, expected: &[Value], actual: &[Value], rule: &'static str) {
        if self.accepts_whole(path, actual) {
            return;
        }
        for i in 0..expected.len().max(actual.len()) {
            let [recorded, did] = [expected, actual].map(|all| all.get(i).unwrap_or(&Value::Null));
            self.check(format!("{path}/{i}"), recorded, did, rule);
        }
    }

    fn snapshots(&mut self, expected: &[Value], actual: &[Value]) {
        for (i, recorded) in expected.iter().enumerate() {
            let path = format!("/snapshots/{i}");
            let Some(did) = actual.get(step_of(recorded)) else {
                self.differs(path, recorded["before_step"].clone(), Value::Null, "every step");
                continue;
            };
            for key in ["running", "paused", "unfenced"] {
                self.check(format!("{path}/{key}"), &recorded[key], &did[key], "R6.5-R6.9");
            }
            for (p, partition) in entries(&recorded["partitions"]).iter().enumerate() {
                let path = format!("{path}/partitions/{p}");
                let same = |other: &&Value| other["partition"] == partition["partition"];
                let other = entries(&did["partitions"]).iter().find(same).unwrap_or(&Value::Null);
                self.partition(&path, recorded, partition, other);
            }
        }
    }

    /// One partition of a snapshot: every field, and of the high watermarks those of running,
    /// unpaused members of the ISR whose disk isn't slow.
    fn partition(&mut self, path: &str, snapshot: &Value, expected: &Value, actual: &Value) {
        for (key, recorded) in expected.as_object().into_iter().flatten() {
            let path = format!("{path}/{key}");
            if key != "hw" && key != "leo" {
                if !SETS.contains(&key.as_str()) || !same_set(recorded, &actual[key]) {
                    self.check(path, recorded, &actual[key], "R6.10");
                }
                continue;
            }
            for (broker, offset) in recorded.as_object().into_iter().flatten() {
                let id: u16 = broker.parse().unwrap_or(u16::MAX);
                let is_in = |list: &Value| numbers(list).contains(&i64::from(id));
                let counts = is_in(&snapshot["running"])
                    && !is_in(&snapshot["paused"])
                    && !self.has_slow_disk(id, step_of(snapshot))
                    && is_in(&expected["isr"]);
                if key == "hw" && !counts {
                    continue;
                }
                let rule = if key == "hw" { "R4.1-R4.7, R3.7" } else { "R3.12, R3.15" };
                self.check(format!("{path}/{broker}"), offset, &actual[key][broker], rule);
            }
        }
    }

    /// Whether a broker's disk is slow before a step. The recorder reads high watermarks from a
    /// checkpoint there, which is some writes late then.
    fn has_slow_disk(&self, broker: u16, before_step: usize) -> bool {
        let steps = self.case.scenario.steps.iter().take(before_step).rev();
        let mut changes = steps.filter_map(|step| match step.action {
            StepAction::SlowDisk { node, write_ms } if node == broker => Some(write_ms > 0),
            _ => None,
        });
        changes.next() == Some(true)
    }

    fn placements(&mut self, samples: &Value, actual: &Value) {
        let brokers = self.case.scenario.cluster.brokers.len();
        let striped = json!("striped lists");
        for (all, is_recorded) in [(actual, false), (samples, true)] {
            for (i, lists) in entries(all).iter().enumerate() {
                let ids: Vec<Vec<i64>> = entries(lists).iter().map(numbers).collect();
                if !is_striped(&ids, brokers) {
                    let both = if is_recorded { [lists, &striped] } else { [&striped, lists] };
                    let [recorded, did] = both.map(Value::clone);
                    self.differs(format!("/placement_samples/{i}"), recorded, did, "R6.50");
                }
            }
        }
    }

    /// Whether the two are equal, or the recording varied here and this is one of its values.
    fn equal(&self, path: &str, expected: &Value, actual: &Value) -> bool {
        let same = |a: &Value, b: &Value| self.normal(a) == self.normal(b);
        if same(expected, actual) {
            return true;
        }
        let within = |outer: &str| {
            let rest = path.strip_prefix(outer)?;
            (rest.is_empty() || rest.starts_with('/')).then(|| rest.to_string())
        };
        for (outer, values) in &self.case.unstable {
            // Of a section, a run's whole list is a variant; see `accepts_whole`.
            let is_section = outer.matches('/').count() == 1;
            let Some(rest) = within(outer).filter(|_| !is_section) else { continue };
            for value in values {
                let mut value = value.pointer(&rest).cloned().unwrap_or(Value::Null);
                forget_step(&mut value);
                if same(&value, actual) {
                    return true;
                }
            }
        }
        // A value within, of which the recording varied: compare the rest.
        let within = self.case.unstable.iter();
        let within = within.filter_map(|(p, _)| p.strip_prefix(path)?.strip_prefix('/'));
        let inner: Vec<&str> = within.collect();
        if inner.is_empty() {
            return false;
        }
        let mut both = [expected.clone(), actual.clone()];
        for value in &mut both {
            for inner in &inner {
                if let Some(place) = value.pointer_mut(&format!("/{inner}")) {
                    *place = Value::Null;
                }
            }
        }
        same(&both[0], &both[1])
    }

    /// Whether the recording varied as a whole list, and this is one of its lists.
    fn accepts_whole(&self, path: &str, actual: &[Value]) -> bool {
        let whole = self.case.unstable.iter().filter(|(p, _)| p == path);
        whole.flat_map(|(_, values)| values).any(|list| {
            let mut list = list.as_array().cloned().unwrap_or_default();
            list.iter_mut().for_each(forget_step);
            list == actual
        })
    }

    fn normal(&self, value: &Value) -> Value {
        let mut value = value.clone();
        if let (Some(fields), false) = (value.as_object_mut(), self.strict) {
            for set in SETS {
                if let Some(Value::Array(list)) = fields.get_mut(set) {
                    list.sort_by_key(Value::as_i64);
                }
            }
        }
        value
    }

    fn check(&mut self, path: String, expected: &Value, actual: &Value, rule: &'static str) {
        if !self.equal(&path, expected, actual) {
            self.differs(path, expected.clone(), actual.clone(), rule);
        }
    }

    fn differs(&mut self, path: String, expected: Value, actual: Value, rule: &'static str) {
        self.differences.push(Difference { path, expected, actual, rule });
    }
}

/// A recorded section, if there is one. What is no list differs from every list.
fn section(expected: &Value, name: &str) -> Option<Vec<Value>> {
    match &expected[name] {
        Value::Null => None,
        Value::Array(list) => Some(list.clone()),
        other => Some(vec![other.clone()]),
    }
}

pub(crate) fn entries(list: &Value) -> &[Value] {
    list.as_array().map_or(&[], Vec::as_slice)
}

/// The step before which a snapshot was taken.
fn step_of(snapshot: &Value) -> usize {
    snapshot["before_step"].as_u64().map_or(usize::MAX, |step| step as usize)
}

/// Where a recorded change shares its batch with several events, the simulated cause stands if it
/// is one of theirs.
fn take_cause_of_batch(recorded: &mut Value, simulated: &Value) {
    let Some(fields) = recorded.as_object_mut() else { return };
    let Some(Value::Array(brokers)) = fields.remove("batch") else { return };
    let Some(cause) = simulated["cause"].as_str() else { return };
    let of_broker = cause.split_once(':').and_then(|(_, id)| id.parse::<u16>().ok());
    let possible = match of_broker {
        Some(broker) => brokers.contains(&json!(broker)),
        None => true, // it came with the others by chance
    };
    if possible {
        fields.insert("cause".into(), json!(cause));
    }
}

fn same_set(a: &Value, b: &Value) -> bool {
    let sorted = |value: &Value| {
        let mut ids = numbers(value);
        ids.sort_unstable();
        ids
    };
    a.is_array() && b.is_array() && sorted(a) == sorted(b)
}

fn numbers(value: &Value) -> Vec<i64> {
    entries(value).iter().filter_map(Value::as_i64).collect()
}

/// The step before which something happened depends on time, which is never compared.
fn forget_step(value: &mut Value) {
    if let Some(fields) = value.as_object_mut() {
        fields.remove("after_step");
    }
}

/// Neighbouring changes of different partitions have no order among them: by name.
fn sort_neighbours(events: &mut [Value]) {
    let is_change = |event: &Value| event["type"] == "partition_change";
    let mut i = 0;
    while i < events.len() {
        let length = events[i..].iter().take_while(|event| is_change(event)).count();
        events[i..i + length].sort_by_key(|event| event["partition"].as_str().map(str::to_string));
        i += length.max(1);
    }
    // Nor have the settings of one throttle, which the administrator's client sends in any order.
    let is_throttle = |event: &Value| event["key"].as_str().is_some_and(crate::throttles::is_key);
    for settings in events.chunk_by_mut(|a, b| is_throttle(a) && is_throttle(b)) {
        settings.sort_by_key(|event| ["resource", "key"].map(|field| event[field].to_string()));
    }
}

/// Round by round over the brokers, each partition takes the brokers that follow each other in one
/// circular list from where it starts, and the starts go round (R6.50).
fn is_striped(lists: &[Vec<i64>], brokers: usize) -> bool {
    lists.chunks(brokers).enumerate().all(|(round, chunk)| {
        let leaders: Vec<i64> = chunk.iter().map(|list| list[0]).collect();
        let mut sorted = leaders.clone();
        sorted.sort_unstable();
        sorted.dedup();
        let distinct = sorted.len() == leaders.len();
        if chunk.len() < brokers {
            return distinct; // an unfinished round does not show the whole circle
        }
        let follows = |p: usize, list: &[i64]| {
            list.iter().enumerate().all(|(i, broker)| *broker == leaders[(p + i) % brokers])
        };
        // The first round goes by ascending ids.
        let ascending = round > 0
            || leaders.iter().enumerate().all(|(p, leader)| {
                let place = sorted.iter().position(|id| id == leader);
                let first = sorted.iter().position(|id| *id == leaders[0]);
                place.zip(first).is_some_and(|(place, first)| place == (first + p) % brokers)
            });
        distinct && ascending && chunk.iter().enumerate().all(|(p, list)| follows(p, list))
    })
}

/// The rule that decides a record of the controller's log.
fn rule_of(expected: &Value, actual: &Value) -> &'static str {
    let event = if expected.is_null() { actual } else { expected };
    let cause = event["cause"].as_str().unwrap_or_default();
    match (event["type"].as_str().unwrap_or_default(), cause.split(':').next().unwrap_or("")) {
        ("partition_created", _) => "R6.21, R6.50",
        ("broker_registered", _) => "R6.6",
        ("broker_change", _) => "R6.5, R6.9",
        ("config", _) => "R6.34",
        (_, "broker_fenced") => "R6.5, R6.10-R6.13, R6.30",
        (_, "broker_unfenced") => "R6.9, R6.11-R6.14, R6.32",
        (_, "broker_registered") => "R6.7",
        (_, "controlled_shutdown") => "R6.9, R6.9b",
        (_, "log_dir_failed") => "R8.10",
        (_, "isr_shrink") => "R5.1-R5.3",
        (_, "isr_expand") => "R5.10, R5.11",
        (_, "leader_recovered") => "R1.10, R5.20",
        (_, "leader_election") => "R6.12, R6.14, R6.36",
        (_, "reassignment") => "R6.40",
        (_, "config_change") => "R6.34",
        (_, "directory_assignment") => "R8.11",
        _ => "R6.10",
    }
}
