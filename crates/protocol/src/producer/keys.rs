//! Records with keys (`BuiltInPartitioner.partitionForKey`; R2.45). Of `n` keys, the record with
//! value `i` has `key-<i mod n>`.

use super::Producer;
use super::batch::Batch;
use crate::config::ProducerConfig;
use crate::io::Outbox;
use std::sync::Arc;

/// For each key, the index of its partition among the producer's. Empty without keys.
#[derive(Clone, Debug)]
pub(super) struct Keys(Arc<[u16]>);

impl Keys {
    pub(crate) fn new(config: &ProducerConfig, partitions: usize) -> Keys {
        let hash = |key| match config.places_in_turn {
            true => key,
            false => murmur2(format!("key-{key}").as_bytes()) & 0x7fff_ffff,
        };
        Keys((0..config.keys).map(|key| (hash(key) as usize % partitions) as u16).collect())
    }

    /// How many keys a partition has.
    pub(crate) fn count_in(&self, place: usize) -> u64 {
        self.0.iter().filter(|own| usize::from(**own) == place).count() as u64
    }

    pub(super) fn place(&self, value: u64) -> Option<usize> {
        Some(self.0[value.checked_rem(self.0.len() as u64)? as usize].into())
    }

    /// Whether `count` values from `first` on are the next ones of a batch. A batch has consecutive
    /// values, or else exactly those whose keys belong to its partition.
    pub(super) fn continues(&self, place: usize, batch: &Batch, first: u64, count: u32) -> bool {
        let (end, is_own) = (batch.end_value(), |value| self.place(value) == Some(place));
        batch.gaps == 0 && end == first
            || (first..first + u64::from(count)).all(is_own)
                && !(end..first).any(is_own)
                && (batch.gaps > 0 || (batch.first_value..end).all(is_own))
    }

    /// The runs of consecutive values in a batch: the first of each, and its count.
    pub(super) fn runs(&self, place: usize, batch: Batch) -> impl Iterator<Item = (u64, u32)> {
        let (mut next, end) = (batch.first_value, batch.end_value());
        let is_own = move |value: &u64| self.place(*value) == Some(place);
        std::iter::from_fn(move || {
            let first = (next..end).find(|value| batch.gaps == 0 || is_own(value))?;
            let count = if batch.gaps == 0 {
                batch.count
            } else {
                (first..end).take_while(is_own).count() as u32
            };
            next = first + u64::from(count);
            Some((first, count))
        })
    }
}

impl Producer {
    /// A key's partition is chosen whether or not it has a leader.
    pub(super) fn send_by_key(&mut self, count: u32, out: &mut Outbox) {
        let (cause, end) = (out.cause(), self.next_value + u64::from(count));
        while let Some(place) = self.keys.place(self.next_value).filter(|_| self.next_value < end) {
            let run = (self.next_value..end).take_while(|it| self.keys.place(*it) == Some(place));
            self.send(place, run.count() as u32, out);
            out.resume(cause);
        }
    }
}

/// MurmurHash2 with Kafka's seed.
fn murmur2(bytes: &[u8]) -> u32 {
    let mix = |word: u32| word.wrapping_mul(0x5bd1_e995);
    let mut hash = 0x9747_b28c ^ bytes.len() as u32;
    for chunk in bytes.chunks(4) {
        let word = chunk.iter().rev().fold(0, |word, byte| word << 8 | u32::from(*byte));
        hash = match chunk.len() {
            4 => mix(hash) ^ mix(mix(word) ^ mix(word) >> 24),
            _ => mix(hash ^ word),
        };
    }
    hash = mix(hash ^ hash >> 13);
    hash ^ hash >> 15
}

/// R2.45: the values that Kafka's `Utils.murmur2` gives.
#[test]
fn hashes_are_kafkas() {
    let hashes = ["21", "abc", "foobar"].map(|key| murmur2(key.as_bytes()) as i32);
    assert_eq!(hashes, [-973_932_308, 479_470_107, -790_332_482]);
}
