//! Which names Kafka knows, and which one a misspelt name stands for.

use crate::allowed::Level;
use highwater_scenario::keys;
use std::collections::BTreeSet;
use std::sync::OnceLock;

/// Names that people write for a setting although they aren't close to it, in letters alone.
const MISTAKEN: &[(&str, Level, &str)] = &[
    ("minisr", Level::Server, "min.insync.replicas"),
    ("minisr", Level::Topic, "min.insync.replicas"),
    ("mininsyncisr", Level::Server, "min.insync.replicas"),
    ("mininsyncisr", Level::Topic, "min.insync.replicas"),
    ("defaultmininsyncreplicas", Level::Server, "min.insync.replicas"),
    ("replicationfactor", Level::Server, "default.replication.factor"),
    ("topicreplicationfactor", Level::Server, "default.replication.factor"),
    ("partitions", Level::Server, "num.partitions"),
    ("uncleanleaderelection", Level::Server, "unclean.leader.election.enable"),
    ("flushmessages", Level::Server, "log.flush.interval.messages"),
    ("flushms", Level::Server, "log.flush.interval.ms"),
    ("rack", Level::Server, "broker.rack"),
    ("ack", Level::Producer, "acks"),
    ("idempotence", Level::Producer, "enable.idempotence"),
];

/// Every name that today's Kafka has at a level.
pub(crate) fn known(level: Level) -> &'static BTreeSet<&'static str> {
    static KNOWN: [OnceLock<BTreeSet<&str>>; 4] = [const { OnceLock::new() }; 4];
    KNOWN[level as usize].get_or_init(|| {
        let simulated = keys::at_level(level.levels()).filter(|key| !key.own).map(|key| key.name);
        simulated.chain(keys::known_to_kafka(level.levels())).collect()
    })
}

/// A name in lower case, without what stands between its words.
pub(crate) fn letters(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|c| c.to_ascii_lowercase()).collect()
}

/// The variable that an image makes a setting of.
pub(crate) fn variable(prefix: &str, setting: &str) -> String {
    prefix.to_owned() + &setting.to_ascii_uppercase().replace('.', "_")
}

/// Some images make `_` of `__`, and `-` of `___`. No setting that is read here has either.
pub(crate) fn setting(variable: &str) -> String {
    variable.to_ascii_lowercase().replace('_', ".")
}

/// A nested file has only the end of a dotted key on its line. In Helm's `--set`, a dot in a name
/// has a backslash.
pub(crate) fn forms(key: &str) -> impl Iterator<Item = String> {
    let ends = [key].into_iter().chain(key.match_indices('.').map(|(at, _)| &key[at + 1..]));
    ends.flat_map(|end| [end.to_owned(), end.replace('.', "\\.")])
}

/// The setting that an unknown name is meant to be. Plug-ins and vendors have settings of their
/// own, so this is stricter than the suggestions for a script.
pub(crate) fn meant(name: &str, level: Level) -> Option<&'static str> {
    let is_real = known(level).contains(name)
        || keys::removed_until(name).is_some()
        || level != Level::Server && keys::of_librdkafka(name).is_some();
    if is_real || name.len() > 80 {
        return None;
    }
    let written = letters(name);
    if let Some(row) = MISTAKEN.iter().find(|row| row.0 == written && row.1 == level) {
        return Some(row.2);
    }
    let most = (written.len() / 7).min(2);
    let near = known(level).iter().filter_map(|known| {
        let letters = letters(known);
        let is_near = letters.len().abs_diff(written.len()) <= most;
        is_near.then(|| (strsim::osa_distance(&written, &letters), *known))
    });
    near.min().filter(|(distance, _)| *distance <= most).map(|(_, known)| known)
}
