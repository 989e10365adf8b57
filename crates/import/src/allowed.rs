//! The only settings that are taken from a file, and the only values that they may have.
//!
//! A value is a number, a word from a fixed list, or one of the [`LABELS`]. So no password, key or
//! address can pass, under whatever name it is written.

use highwater_scenario::ast::Value;
pub(crate) use highwater_scenario::is_legal_topic;
use highwater_scenario::keys::{self, Kind, Levels};

/// Where a setting stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Level {
    Server,
    Topic,
    Producer,
    Consumer,
}

/// Settings whose value is a name that the user chose. `complete::labels` hides those that could
/// be a host's.
pub(crate) const LABELS: [&str; 4] = ["broker.rack", "client.rack", "group.id", "transactional.id"];

/// A drill and a real program need it, and a script's own clients don't.
pub(crate) const AUTO_CREATE: &str = "auto.create.topics.enable";

const NUMBER: Kind = Kind::Count { min: 0, max: i64::MAX as u64 };
const NEVER: &str = "9223372036854775807";
const TIMESTAMPS: Kind = Kind::Choice(&["CreateTime", "LogAppendTime"]);
const CODECS: Kind = Kind::Choice(&["producer", "uncompressed", "gzip", "snappy", "lz4", "zstd"]);
const POLICY: Kind = Kind::Choice(&["delete", "compact", "compact,delete", "delete,compact"]);

/// What the simulator lacks although it can decide a result, with the values that can't: these
/// are left out, so that the verdict doesn't warn of them.
const UNSIMULATED: &[(&str, Level, Kind, &[&str])] = &[
    (AUTO_CREATE, Level::Server, Kind::Bool, &["true"]),
    ("delete.topic.enable", Level::Server, Kind::Bool, &["true"]),
    ("log.cleanup.policy", Level::Server, POLICY, &["delete"]),
    ("cleanup.policy", Level::Topic, POLICY, &["delete"]),
    ("log.message.timestamp.type", Level::Server, TIMESTAMPS, &["CreateTime"]),
    ("log.message.timestamp.before.max.ms", Level::Server, NUMBER, &[NEVER]),
    ("log.message.timestamp.after.max.ms", Level::Server, NUMBER, &[]),
    ("message.timestamp.type", Level::Topic, TIMESTAMPS, &["CreateTime"]),
    ("message.timestamp.before.max.ms", Level::Topic, NUMBER, &[NEVER]),
    ("message.timestamp.after.max.ms", Level::Topic, NUMBER, &[]),
    ("compression.type", Level::Server, CODECS, &["producer"]),
    ("compression.type", Level::Topic, CODECS, &["producer"]),
    ("partitioner.rack.aware", Level::Producer, Kind::Bool, &["false"]),
    ("partitioner.ignore.keys", Level::Producer, Kind::Bool, &["false"]),
    ("partitioner.adaptive.partitioning.enable", Level::Producer, Kind::Bool, &["true"]),
    ("partitioner.availability.timeout.ms", Level::Producer, NUMBER, &["0"]),
];

#[derive(Clone, Copy)]
pub(crate) struct Allowed {
    pub name: &'static str,
    kind: Kind,
    pub harmless: &'static [&'static str],
}

impl Level {
    pub(crate) fn levels(self) -> Levels {
        match self {
            Level::Server => Levels::BROKER.and(Levels::CONTROLLER),
            Level::Topic => Levels::TOPIC,
            Level::Producer => Levels::PRODUCER,
            Level::Consumer => Levels::CONSUMER,
        }
    }

    fn allowed(self) -> impl Iterator<Item = Allowed> {
        let is_free = |kind| matches!(kind, Kind::Text | Kind::Names { .. });
        let simulated = keys::at_level(self.levels())
            .filter(move |key| !key.own && (!is_free(key.kind) || LABELS.contains(&key.name)))
            // Throttles belong to one move, and recovery takes no time in an imported script.
            .filter(|key| {
                !key.name.contains(".throttled.") && !key.name.contains(".recovery.threads")
            })
            .map(|key| Allowed { name: key.name, kind: key.kind, harmless: &[] });
        let others = UNSIMULATED.iter().filter(move |row| row.1 == self);
        simulated.chain(others.map(|&(name, _, kind, harmless)| Allowed { name, kind, harmless }))
    }

    pub(crate) fn find(self, name: &str) -> Option<Allowed> {
        self.allowed().find(|allowed| allowed.name == name)
    }
}

impl Allowed {
    /// The value as a script writes it, if Kafka takes it.
    pub(crate) fn value(&self, written: &str) -> Option<String> {
        let value = match self.kind {
            Kind::Text => written.to_owned(),
            Kind::Bool | Kind::Acks => written.to_ascii_lowercase(),
            Kind::Choice(words) => {
                // A class is written with its package.
                let word = written.rsplit('.').next()?.replace(' ', "");
                (*words.iter().find(|known| known.eq_ignore_ascii_case(&word))?).to_owned()
            }
            // Unlike a script, Kafka takes no units.
            _ => written.parse::<i64>().ok()?.to_string(),
        };
        keys::read_value(self.kind, &Value::Word(value.clone()))?;
        Some(if self.kind == Kind::Acks && value == "-1" { "all".to_owned() } else { value })
    }
}

/// A node's id: Kafka's have 32 bits and a sign.
pub(crate) fn node_id(written: &str) -> Option<u32> {
    written.trim().parse::<i32>().ok()?.try_into().ok()
}
