//! The output of `kafka-dump-log --cluster-metadata-decoder`.
//!
//! A change names only what it changes, and no epoch. So this replays the records, as
//! `PartitionRegistration.merge` does. Topics and partitions carry over from file to file.

use super::values;
use crate::fact::{Kind, Leader, Values};
use crate::time::{self, Millis};
use serde_json::Value;
use std::collections::BTreeMap;

/// The type of a topic's settings in a `ConfigRecord`.
const TOPIC_RESOURCE: i64 = 2;

#[derive(Default)]
pub(crate) struct Dump {
    time: Option<Millis>,
    /// The offset after the last record.
    next: Option<i64>,
    is_new_file: bool,
    is_snapshot: bool,
    /// By id.
    topics: BTreeMap<String, String>,
    /// By the topic's id and the number. With each, whether it has a last known ELR.
    partitions: BTreeMap<(String, u16), (Values, bool)>,
}

fn number_after(line: &str, label: &str) -> Option<i64> {
    values::number(line.split_once(label)?.1).map(|(number, _)| number)
}

impl Dump {
    /// `None` if the line is no part of a dump.
    pub(crate) fn read(&mut self, line: &[u8]) -> Option<(Millis, Vec<(Kind, Values)>)> {
        let line = line.trim_ascii_start();
        let starts = [&b"| "[..], b"baseOffset: ", b"Dumping ", b"payload: "];
        if !starts.iter().any(|start| line.starts_with(start)) {
            return None;
        }
        let line = str::from_utf8(line).ok()?;
        if line.starts_with("Dumping ") {
            self.begin(line);
            return None;
        }
        self.time = number_after(line, " CreateTime: ").and_then(time::plausible).or(self.time);
        let is_new = number_after(line, "| offset: ").is_none_or(|offset| self.advance(offset));
        let payload = line.split_once("payload: ").filter(|_| is_new).map(|(_, json)| json);
        let payload = payload.filter(|json| !json.contains("NO_OP_RECORD"));
        let record = payload.and_then(|json| serde_json::from_str::<Value>(json).ok());
        Some((self.time?, record.and_then(|record| self.replay(&record)).unwrap_or_default()))
    }

    /// A snapshot's name starts with the offset at which the log goes on.
    fn begin(&mut self, line: &str) {
        self.is_new_file = true;
        self.is_snapshot = line.ends_with(".checkpoint");
        if self.is_snapshot {
            let name = line.rsplit(['/', '\\', ' ']).next();
            self.next = name.and_then(values::number).map(|(offset, _)| offset);
        }
    }

    /// False for a record that was read before, from another controller's copy.
    fn advance(&mut self, offset: i64) -> bool {
        if self.is_snapshot {
            return true;
        }
        if self.next.is_some_and(|next| offset < next) {
            return false;
        }
        // A segment is missing, and what it changed is unknown.
        if self.is_new_file && self.next.is_some_and(|next| offset > next) {
            self.partitions.clear();
        }
        (self.is_new_file, self.next) = (false, offset.checked_add(1));
        true
    }

    fn replay(&mut self, record: &Value) -> Option<Vec<(Kind, Values)>> {
        let data = &record["data"];
        let id = data["brokerId"].as_u64().or(data["id"].as_u64());
        let of_broker = |kind| {
            let epoch = data["brokerEpoch"].as_i64().or(data["epoch"].as_i64());
            let broker = Some(u32::try_from(id?).ok()?);
            Some(vec![(kind, Values { broker, epoch, ..Values::default() })])
        };
        match record["type"].as_str()? {
            "TOPIC_RECORD" => {
                let (name, _) = values::name(data["name"].as_str()?)?;
                self.topics.insert(data["topicId"].as_str()?.to_owned(), name.to_owned());
                None
            }
            "REMOVE_TOPIC_RECORD" => {
                let id = data["topicId"].as_str()?;
                let (topic, topic_id) = (self.topics.get(id)?.clone(), Some(id.to_owned()));
                Some(vec![(
                    Kind::Deleted,
                    Values { topic: Some(topic), topic_id, ..Values::default() },
                )])
            }
            "PARTITION_RECORD" => self.partition(data, true),
            "PARTITION_CHANGE_RECORD" => self.partition(data, false),
            "CLEAR_ELR_RECORD" => Some(self.clear_elr(data["topicName"].as_str().unwrap_or(""))),
            "FENCE_BROKER_RECORD" => of_broker(Kind::Fenced),
            "UNFENCE_BROKER_RECORD" => of_broker(Kind::Unfenced),
            "REGISTER_BROKER_RECORD" if !self.is_snapshot => of_broker(Kind::Registered),
            "BROKER_REGISTRATION_CHANGE_RECORD" => match data["fenced"].as_i64() {
                Some(1) => of_broker(Kind::Fenced),
                Some(-1) => of_broker(Kind::Unfenced),
                _ if data["inControlledShutdown"] == 1 => of_broker(Kind::AsksToStop),
                _ => None,
            },
            "CONFIG_RECORD" if data["resourceType"] == TOPIC_RESOURCE => {
                let topic = Some(values::name(data["resourceName"].as_str()?)?.0.to_owned());
                let mut setting = Values { topic, ..Values::default() };
                let text = format!("{}={}", data["name"].as_str()?, data["value"].as_str()?);
                values::settings(&text, &mut setting);
                Some(vec![(Kind::Setting, setting)])
            }
            _ => None,
        }
    }

    fn partition(&mut self, data: &Value, is_whole: bool) -> Option<Vec<(Kind, Values)>> {
        let (id, index) = (data["topicId"].as_str()?, data["partitionId"].as_u64()?);
        let index = u16::try_from(index).ok()?;
        let (state, has_last) = self.partitions.entry((id.to_owned(), index)).or_default();
        let ids = |name: &str| -> Option<Vec<u32>> {
            data[name].as_array()?.iter().map(|id| id.as_u64()?.try_into().ok()).collect()
        };
        let leader = data["leader"].as_i64().map_or(Leader::Unknown, Leader::of);
        if is_whole {
            let epoch = |name: &str| data[name].as_i64().and_then(values::epoch);
            let (leader_epoch, version) = (epoch("leaderEpoch"), epoch("partitionEpoch"));
            *state = Values { leader, leader_epoch, version, ..Values::default() };
            (state.elr, *has_last) = (Some(Vec::new()), false);
        } else {
            state.version = state.version.map(|version| version + 1);
            if leader != Leader::Unknown {
                state.leader = leader;
                state.leader_epoch = state.leader_epoch.map(|epoch| epoch + 1);
            }
        }
        // Without the topic's record, its id has to do for a name.
        let name = self.topics.get(id).map_or(values::name(id)?.0, String::as_str);
        (state.topic, state.index) = (Some(name.to_owned()), Some(index));
        state.topic_id = Some(id.to_owned());
        state.isr = ids("isr").or(state.isr.take());
        state.replicas = ids("replicas").or(state.replicas.take());
        state.elr = ids("eligibleLeaderReplicas").or(state.elr.take());
        state.adding = ids("addingReplicas").unwrap_or(state.adding.clone());
        state.removing = ids("removingReplicas").unwrap_or(state.removing.clone());
        *has_last = ids("lastKnownElr").map_or(*has_last, |last| !last.is_empty());
        if let Some(recovery) = data["leaderRecoveryState"].as_i64().filter(|it| *it >= 0) {
            state.is_recovering = recovery == 1;
        }
        Some(vec![(Kind::Record, state.clone())])
    }

    /// An empty name stands for all topics.
    fn clear_elr(&mut self, topic: &str) -> Vec<(Kind, Values)> {
        let mut changed = Vec::new();
        for (state, has_last) in self.partitions.values_mut() {
            let has_any = *has_last || state.elr.as_ref().is_some_and(|elr| !elr.is_empty());
            if has_any && (topic.is_empty() || state.topic.as_deref() == Some(topic)) {
                (state.elr, *has_last) = (Some(Vec::new()), false);
                state.version = state.version.map(|version| version + 1);
                changed.push((Kind::Record, state.clone()));
            }
        }
        changed
    }
}
