//! Every setting a script may name: Kafka's own by Kafka's names, and the few of the language.
//!
//! `settings.txt` lists them for the checker, completion, hover texts and the manual.

mod foreign;
mod value;

pub use foreign::consequence;
pub(crate) use foreign::{Occasion, last_release_with};
pub(crate) use foreign::{Unsimulated, is_known_to_kafka};
pub use foreign::{known_to_kafka, of_librdkafka, removed_until};
pub use value::{Typed, read_value};

use crate::generation::{LAST_PATCH, Version};
use highwater_protocol::metadata::LOG_DIRS_MAX;
use highwater_words::Text;

const KEYS: &[Key] = include!(concat!(env!("OUT_DIR"), "/settings.rs"));

/// Where a setting may stand; a set of levels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Levels(u16);

impl Levels {
    /// `brokers`, `broker`, `cluster`
    pub const BROKER: Levels = Levels(1);
    /// `controller`, `cluster`
    pub const CONTROLLER: Levels = Levels(2);
    /// `topic`, `create topic`
    pub const TOPIC: Levels = Levels(4);
    pub const PRODUCER: Levels = Levels(8);
    pub const CONSUMER: Levels = Levels(16);
    pub(crate) const NETWORK: Levels = Levels(32);
    pub const LINK: Levels = Levels(64);
    pub(crate) const FEATURE: Levels = Levels(128);
    pub(crate) const PRODUCE: Levels = Levels(256);
    pub(crate) const SLOW: Levels = Levels(512);
    pub(crate) const ZOOKEEPER: Levels = Levels(1024);
    pub(crate) const ROLL: Levels = Levels(2048);
    pub(crate) const REASSIGN: Levels = Levels(4096);
    pub(crate) const ANY: Levels = Levels(u16::MAX);

    /// The word of the statement that stands for each level, in the order of their bits.
    const WORDS: &str = "brokers controller topic producer consumer network link feature \
                         produce slow zookeeper roll reassign";

    /// The level of the statement that begins with a word, in the singular or plural.
    pub(crate) fn of_word(word: &str) -> Option<Levels> {
        let stem = word.trim_end_matches('s');
        let level = Self::WORDS.split(' ').position(|known| known.trim_end_matches('s') == stem)?;
        Some(Levels(1 << level))
    }

    pub const fn and(self, other: Levels) -> Levels {
        Levels(self.0 | other.0)
    }

    pub const fn meets(self, other: Levels) -> bool {
        self.0 & other.0 != 0
    }

    /// The words of the statements, in a fixed order; `cluster` stands for brokers and controller
    /// together.
    pub fn words(self) -> Vec<&'static str> {
        let words = Self::WORDS.split(' ').enumerate();
        words.filter(|(level, _)| (self.0 >> level) & 1 == 1).map(|(_, word)| word).collect()
    }
}

/// What values a setting takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Kind {
    /// `true` or `false`.
    Bool,
    /// `on` or `off`.
    Switch,
    /// A whole number.
    Count { min: u64, max: u64 },
    /// A size in bytes, or with a unit: `16kB`.
    Bytes { min: u64, max: u64 },
    /// Milliseconds as Kafka writes them, or with a unit: `10s`.
    Millis {
        /// At least this many milliseconds.
        min: u64,
    },
    /// Seconds as Kafka writes them, or with a unit.
    Seconds,
    /// A duration of the language: the unit is required.
    Duration,
    /// `isr`, or a duration of the language.
    Wait,
    /// A rate of the language: `100/s`.
    Rate,
    /// A size a second: `1MB/s`.
    Bandwidth,
    /// `all`, `-1`, `0` or `1`.
    Acks,
    /// One of these words.
    Choice(&'static [&'static str]),
    /// Any text.
    Text,
    /// Different names with commas between: `d1,d2`.
    Names { max: usize },
    /// Brokers of each partition: `[1,2,3]` or `[[1,2,3],[2,3,1]]`.
    Replicas,
    /// A limit of this kind, or `-1` for none.
    OrNone(&'static Kind),
    /// Bytes a second as Kafka writes them, or with a unit: `1MB/s`.
    Throttle,
    /// Throttled replicas: `*`, or partitions with brokers as in `0:1,0:2`.
    Throttled,
}

#[derive(Clone, Copy, Debug)]
pub struct Key {
    pub name: &'static str,
    pub levels: Levels,
    pub kind: Kind,
    /// Its default in Kafka 4.3, as Kafka writes it; `-` if it has none.
    pub default: &'static str,
    pub doc: Text,
    /// The language's own, not one of Kafka's.
    pub own: bool,
    /// Whether `set` may change it while the cluster runs, and where.
    pub dynamic: bool,
    /// The first release of Kafka that has it; `None` if it always did.
    pub since: Option<Version>,
    /// The last release that has it; `None` if the newest does.
    pub until: Option<Version>,
    /// What there is in its place in other releases.
    pub instead: Option<&'static str>,
}

pub fn all() -> impl Iterator<Item = &'static Key> {
    KEYS.iter()
}

pub fn find(name: &str) -> Option<&'static Key> {
    all().find(|key| key.name == name)
}

pub fn at_level(level: Levels) -> impl Iterator<Item = &'static Key> {
    all().filter(move |key| key.levels.meets(level))
}
