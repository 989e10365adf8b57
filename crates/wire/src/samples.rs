//! The records of the script's producers, and the ids that samples carry.

mod malformed;

use crate::call::State;
use bytes::Bytes;
use highwater_protocol::transaction::Decision;
use highwater_protocol::{BatchKind, Offset, ProducerId, RecordBatch, Time};
use highwater_sim::schedule::Values;
use kafka_protocol::records::{Record, TimestampType};
use memchr::memmem;
use std::collections::{BTreeMap, BTreeSet};

/// A stand-in as wide as an id, for a sample in which lengths matter.
const FIXED: &str = "hw0000000000x";
const UUID_START: &str = "00000000-0000-4000-8000-";

/// The ids of one run. Each has the run's six digits, and then four of its own.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Ids {
    prefix: u32,
}

impl Ids {
    /// How many can be found again.
    pub const MAX: u32 = 10_000;

    /// The prefix never begins with 1, as today's timestamps do.
    pub fn from_seed(seed: u32) -> Ids {
        Ids { prefix: 200_000 + seed % 800_000 }
    }

    fn digits(self, number: u64) -> u64 {
        u64::from(self.prefix) * u64::from(Ids::MAX) + number
    }

    pub fn name(self, number: u64) -> String {
        format!("hw{:06}x", self.digits(number))
    }

    /// Each placeholder, with what stands in its place.
    fn forms(self, number: u64) -> [(&'static str, String); 4] {
        let digits = self.digits(number);
        [
            (FIXED, format!("hw{digits:010}x")),
            ("{id}", self.name(number)),
            ("{number}", digits.to_string()),
            ("{uuid}", format!("{UUID_START}{digits:012}")),
        ]
    }

    pub fn has_placeholder(template: &[u8]) -> bool {
        let forms = Ids::default().forms(0);
        forms.iter().any(|(mark, _)| memmem::find(template, mark.as_bytes()).is_some())
    }

    pub fn fill(self, template: &[u8], number: u64) -> Vec<u8> {
        self.forms(number).iter().fold(template.to_vec(), |old, (mark, id)| {
            let (mut new, mut copied) = (Vec::new(), 0);
            for start in memmem::find_iter(&old, mark) {
                new.extend([&old[copied..start], id.as_bytes()].concat());
                copied = start + mark.len();
            }
            new.extend(&old[copied..]);
            new
        })
    }

    /// The numbers of the ids that any of these has, in any form.
    pub fn find(self, parts: &[&[u8]]) -> BTreeSet<u32> {
        let (prefix, mut found) = (self.prefix.to_string(), BTreeSet::new());
        let is_digit = |byte: Option<&u8>| byte.is_some_and(u8::is_ascii_digit);
        for part in parts {
            let long = <[u8; 8]>::try_from(*part).map(u64::from_be_bytes).ok();
            let number = long.and_then(|it| u32::try_from(it.checked_sub(self.digits(0))?).ok());
            found.extend(number.filter(|it| *it < Ids::MAX));
            let starts = (0..part.len()).filter(|at| part[*at..].starts_with(prefix.as_bytes()));
            found.extend(starts.filter_map(|start| {
                let (before, rest) = (&part[..start], &part[start + prefix.len()..]);
                let own = rest.get(..4).filter(|own| own.iter().all(u8::is_ascii_digit))?;
                // In a binary format, any byte can stand beside a UUID.
                let is_alone = !is_digit(before.last()) && !is_digit(rest.get(4));
                let is_id = is_alone || before.ends_with(b"8000-00") || before.ends_with(b"hw");
                is_id.then(|| str::from_utf8(own).ok()?.parse::<u32>().ok())?
            }));
        }
        found
    }
}

/// A record with placeholders for its id.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Sample {
    pub key: Key,
    pub headers: Vec<(String, Bytes)>,
    pub value: Bytes,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Key {
    Null,
    Text(Bytes),
    /// The id's `{number}`, as Java's `LongSerializer` writes it.
    Long,
    /// The record's number, as `IntegerSerializer` writes it. An id doesn't fit.
    Int,
}

impl Sample {
    /// Its key is the id.
    pub fn of_value(value: Bytes) -> Sample {
        Sample { key: Key::Text("{id}".into()), headers: Vec::new(), value }
    }

    pub fn size(&self) -> usize {
        let key = if let Key::Text(text) = &self.key { text.len() } else { 0 };
        let headers = self.headers.iter().map(|(name, value)| name.len() + value.len());
        key + headers.sum::<usize>() + self.value.len()
    }

    fn filled(&self, ids: Ids, number: u64) -> Contents {
        let key = match &self.key {
            Key::Null => None,
            Key::Text(text) => Some(ids.fill(text, number)),
            Key::Long => Some(ids.digits(number).to_be_bytes().into()),
            Key::Int => Some((number as u32).to_be_bytes().into()),
        };
        let headers = self.headers.iter().map(|(name, it)| (name.clone(), ids.fill(it, number)));
        Contents { key, headers: headers.collect(), value: Some(ids.fill(&self.value, number)) }
    }
}

#[derive(Default)]
struct Contents {
    key: Option<Vec<u8>>,
    headers: Vec<(String, Vec<u8>)>,
    value: Option<Vec<u8>>,
}

/// What the producers with a `sample` write.
#[derive(Clone, Default)]
pub struct Samples {
    pub ids: Ids,
    /// By the name that the script has.
    pub files: BTreeMap<String, Sample>,
}

impl State {
    /// A marker, or the records of one of the script's producers.
    pub(crate) fn made_up(&self, batch: &RecordBatch) -> Vec<Record> {
        let has_id = batch.producer_id != ProducerId::NONE;
        let record = |index: u32| {
            let value = batch.first_value + u64::from(index);
            let Contents { key, headers, value } = match batch.kind {
                // Each begins with its version. The value is the epoch of the coordinator.
                BatchKind::Marker(decision) => Contents {
                    key: Some(vec![0, 0, 0, u8::from(decision == Decision::Commit)]),
                    value: Some(value.to_be_bytes()[2..].to_vec()),
                    ..Contents::default()
                },
                _ => self.scripted(batch, value).unwrap_or_default(),
            };
            let headers = headers.into_iter().map(|(name, it)| (name.into(), Some(it.into())));
            Record {
                transactional: batch.kind != BatchKind::Data,
                control: matches!(batch.kind, BatchKind::Marker(_)),
                delete_horizon: false,
                partition_leader_epoch: batch.leader_epoch,
                producer_id: if has_id { batch.producer_id.0.into() } else { -1 },
                producer_epoch: if has_id { batch.producer_epoch } else { -1 },
                timestamp_type: TimestampType::Creation,
                offset: batch.base_offset + Offset::from(index),
                sequence: (if has_id { batch.base_sequence } else { -1 })
                    .wrapping_add_unsigned(index),
                timestamp: self.made_at(batch, index),
                key: key.map(Into::into),
                value: value.map(Into::into),
                headers: headers.collect(),
            }
        };
        (0..batch.count).map(record).collect()
    }

    /// `None` unless one of the script's producers wrote the batch.
    pub(crate) fn values_of(&self, batch: &RecordBatch) -> Option<&Values> {
        self.run.schedule().program()?.values.get(self.run.producer_index(batch.producer)?)
    }

    /// That of the first producer which writes one to this topic.
    fn sample_of(&self, topic: u16) -> Option<&Sample> {
        let schedule = self.run.schedule();
        let mut all = schedule.producers.iter().zip(&schedule.program()?.values);
        all.find_map(|(spec, values)| match values {
            Values::Sample(file) if spec.topic == topic => self.samples.files.get(file),
            _ => None,
        })
    }

    /// A producer's record with this number.
    fn scripted(&self, batch: &RecordBatch, number: u64) -> Option<Contents> {
        let spec = &self.run.schedule().producers[self.run.producer_index(batch.producer)?];
        let mut contents = match self.values_of(batch)? {
            Values::Sample(file) => self.samples.files.get(file)?.filled(self.samples.ids, number),
            Values::Numbered(size) => {
                let mut value = format!("{} {number}", spec.name).into_bytes();
                value.resize(value.len().max(*size as usize), b' ');
                Contents { value: Some(value), ..Contents::default() }
            }
            Values::Malformed => malformed::record(self.sample_of(spec.topic), number),
        };
        if !spec.config.places_in_turn {
            let key = number.checked_rem(spec.config.keys.into());
            contents.key = key.map(|key| format!("key-{key}").into_bytes());
        }
        Some(contents)
    }

    /// When a producer got a record of this batch, in milliseconds since 1970.
    pub(crate) fn made_at(&self, batch: &RecordBatch, index: u32) -> i64 {
        let producer = self
            .run
            .producer_index(batch.producer)
            .filter(|_| batch.kind.is_data() || batch.kind == BatchKind::Aborted);
        let count = (batch.first_value + u64::from(index) + 1) as i64;
        let time =
            producer.and_then(|it| self.run.history().producers[it].produced.first_at_least(count));
        self.began.unwrap_or(self.made) + (time.unwrap_or(Time::ZERO).0 / 1_000) as i64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const IDS: Ids = Ids { prefix: 482_193 };

    #[test]
    fn each_form_of_an_id_is_found_again() {
        for template in ["{id}", "\"n\":{number},", "7{uuid}2", "\x0dhw0000000000x2"] {
            let filled = IDS.fill(template.as_bytes(), 17);
            assert_eq!(IDS.find(&[&filled]), [17].into(), "{template}");
        }
        assert_eq!(IDS.fill(b"{id} {id}", 17), b"hw4821930017x hw4821930017x");
        assert_eq!(IDS.fill(FIXED.as_bytes(), 17).len(), FIXED.len());
        assert_eq!(Ids::default().name(17), "hw000017x");
    }

    #[test]
    fn an_id_is_found_in_a_long_key() {
        let key = Sample { key: Key::Long, ..Sample::of_value(Bytes::new()) }.filled(IDS, 17).key;
        assert_eq!(key.as_deref(), Some(&4_821_930_017_u64.to_be_bytes()[..]));
        assert_eq!(IDS.find(&[&key.unwrap_or_default(), &18_u64.to_be_bytes()]), [17].into());
    }

    #[test]
    fn other_numbers_and_other_runs_have_no_id() {
        let others = b"hw4821940017x 14821930017 48219300171 482193001 482193abcd";
        assert_eq!(IDS.find(&[others]), [].into());
    }
}
