//! The settings that a line can have, and their values.

use super::{Offer, Offers};
use crate::diagnostic::Thing;
use crate::editor::hover::detail;
use crate::editor::{CompletionKind, generation_of, level_of};
use crate::keys::{self, Key, Kind};
use crate::libraries::Library;

/// Most scripts need these, so they come first.
const COMMON: [&str; 10] = [
    "replicas",
    "partitions",
    "replication.factor",
    "rate",
    "acks",
    "group.id",
    "topic",
    "process.time",
    "min.insync.replicas",
    "broker.rack",
];

impl Offers<'_> {
    /// Those that the line takes and does not have yet.
    pub(super) fn keys(&self) -> Vec<Offer> {
        let Some(level) = level_of(self.said) else { return Vec::new() };
        let generation = generation_of(self.script);
        let fits = |key: &&Key| match self.said {
            [_, _, "set" | "unset", "topic" | "cluster", ..] => key.dynamic,
            [_, _, "set" | "unset", ..] => key.kind == Kind::Throttle,
            _ if self.verb() == "slow" && self.said.contains(&"process.time") => false,
            _ => true,
        };
        let is_said = |key: &Key| self.said[1..].contains(&key.name);
        let named = self.said.windows(3).find(|words| words[..2] == ["client", "="]);
        let library = named.and_then(|words| Library::find(words[2])).unwrap_or(Library::of(&[]));
        let open =
            keys::at_level(level).filter(|key| !is_said(key) && library.takes(key, generation));
        let mut open = Vec::from_iter(open.filter(fits));
        let rank =
            |key: &&Key| COMMON.iter().position(|it| *it == key.name).unwrap_or(COMMON.len());
        highwater_protocol::order::sort_by_key(&mut open, rank);
        open.into_iter().map(|key| self.key(key)).collect()
    }

    pub(super) fn keys_named(&self, names: &[&str]) -> Vec<Offer> {
        names.iter().filter_map(|name| keys::find(name)).map(|key| self.key(key)).collect()
    }

    /// Other libraries have other defaults than Kafka's own clients.
    fn has_other_client(&self) -> bool {
        self.said.windows(3).any(|words| words[..2] == ["client", "="] && words[2] != "java")
    }

    fn key(&self, key: &Key) -> Offer {
        let values = match self.has_other_client() {
            true => crate::diagnostic::values(key.kind, self.lang),
            false => detail(key, generation_of(self.script), self.lang),
        };
        let detail = format!("{} ({values})", key.doc.get(self.lang));
        Offer { label: key.name.to_owned(), kind: CompletionKind::Key, detail }
    }

    pub(super) fn values(&self, name: &str) -> Vec<Offer> {
        let Some(key) = keys::find(name) else { return Vec::new() };
        let help = key.doc.get(self.lang);
        let mut offers = match name {
            "input" => self.names(Thing::Consumer),
            "topic" => self.names(Thing::Topic),
            "group.id" => self.names(Thing::Group),
            "broker.rack" | "client.rack" | "rack" => self.racks(),
            _ => Vec::new(),
        };
        if name == "acks" {
            let offer = |it: &str| self.examples([it], self.help(&format!("acks_{it}")));
            return ["all", "1", "0"].into_iter().flat_map(offer).collect();
        }
        offers.extend(self.examples(self.usual(key), help));
        let default = generation_of(self.script).default_of(key);
        let read = |word: &str| keys::read_value(key.kind, &crate::ast::Value::Word(word.into()));
        if default != "-" && read(default).is_some() && !self.has_other_client() {
            if offers.iter().all(|it| read(&it.label) != read(default)) {
                offers.extend(self.examples([default], help));
            }
            for offer in offers.iter_mut().filter(|it| read(&it.label) == read(default)) {
                offer.detail = highwater_words::texts(self.lang).word.is_default(help);
            }
        }
        offers
    }

    fn usual(&self, key: &Key) -> Vec<String> {
        let usual = crate::vary::usual(key.name).unwrap_or_default();
        let kind = if let Kind::OrNone(kind) = key.kind { *kind } else { key.kind };
        let words: &[&str] = match (key.name, kind) {
            (_, Kind::Replicas) => return vec![self.script.usual_replicas()],
            ("input" | "topic" | "rack", _) => &[],
            ("group.id", _) => &["billing"],
            ("broker.rack" | "client.rack", _) => &["a", "b", "c"],
            ("log.dirs", _) => &["d1,d2"],
            ("latency", _) => &["20ms", "200ms", "1s"],
            ("process.time", _) => &["10ms", "500ms", "2s"],
            (_, Kind::Switch) => &["off", "on"],
            (_, Kind::Throttled) => &["*"],
            (_, Kind::Wait) => &["isr", "30s"],
            _ if !usual.is_empty() => &usual,
            (_, Kind::Rate) => &["10/s", "100/s"],
            (_, Kind::Throttle | Kind::Bandwidth) => &["1MB/s", "10MB/s"],
            (_, Kind::Duration | Kind::Millis { .. } | Kind::Seconds) => &["1s", "10s"],
            (_, Kind::Bytes { .. }) => &["1MB"],
            (_, Kind::Count { .. }) => &["1", "3"],
            (_, Kind::Text | Kind::Names { .. }) => &["name"],
            _ => &[],
        };
        words.iter().map(|word| (*word).to_owned()).collect()
    }
}
