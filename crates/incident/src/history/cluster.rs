//! The cluster's release, nodes and settings, from the logs and from the files beside them.

use super::events::Event;
use super::partitions::Partition;
use super::quorum::Election;
use crate::fact::{Fact, Kind, Logs, Place, Writer};
use crate::read::table::ROWS;
use crate::time::Millis;
use highwater_import::{self as import, Input, Metadata, Origin, Setup, Sourced};
use highwater_scenario::generation::{self, Generation, LATEST, Quorum, Version};
use highwater_scenario::keys;
use std::collections::{BTreeMap, BTreeSet};

pub(crate) const MIN_ISR: &str = "min.insync.replicas";
pub(crate) const UNCLEAN: &str = "unclean.leader.election.enable";
/// A dump of settings that starts further down isn't given its line numbers.
const PADDING_MAX: u32 = 10_000_000;

/// What the logs say of a topic's own settings.
#[derive(Default)]
pub(crate) struct TopicSettings {
    /// Each value from when on it was logged.
    pub min_isr: Vec<(Millis, u32, Place)>,
    pub allows_unclean: Option<(bool, Place)>,
}

pub(crate) struct Cluster {
    /// As a node has logged it.
    pub release: Option<Version>,
    /// What `import` makes of the settings. Its files start with those of the logs.
    pub setup: Setup,
    pub has_zookeeper: bool,
    /// `None` if it isn't known whether eligible leader replicas are on.
    pub has_elr: Option<bool>,
    /// Whether leaders log each ISR that was accepted, as they do since 2.4.
    pub logs_success: bool,
    pub topics: BTreeMap<String, TopicSettings>,
    pub brokers: BTreeSet<u32>,
    /// The controllers of KRaft that the logs show.
    pub controllers: BTreeSet<u32>,
}

/// `None` for the lines that both kinds of cluster write.
fn needs_zookeeper(fact: &Fact) -> Option<bool> {
    use Kind::*;
    match fact.kind {
        Received | Cached | Proposes | Refused | Altered | Created | Members | Expired
        | NoZooKeeper => Some(true),
        Record | Unclean | Fences | Unfences | Fenced | Unfenced | Seeks | NoMajority | Resigns
        | Stalls => Some(false),
        _ => None,
    }
}

fn read_settings(logs: &Logs) -> Setup {
    let mut texts = Vec::from_iter(logs.files.iter().map(|it| it.text.clone().unwrap_or_default()));
    let mut lines = vec![0; texts.len()];
    // A broker logs its settings at each start.
    let mut seen = BTreeSet::new();
    for stream in &logs.streams {
        let Some((line, config)) = stream.config.as_ref().filter(|it| seen.insert(&it.1)) else {
            continue;
        };
        // Empty lines before it give each setting its own line number.
        let padding = line.saturating_sub(lines[stream.file] + 1).min(PADDING_MAX);
        texts[stream.file].extend([&*"\n".repeat(padding as usize), config]);
        lines[stream.file] += padding + config.lines().count() as u32;
    }
    let inputs = logs.files.iter().zip(&texts);
    let inputs: Vec<Input> = inputs.map(|(file, text)| Input { name: &file.name, text }).collect();
    import::read(&inputs, None)
}

impl Cluster {
    pub(crate) fn of(logs: &Logs, facts: &[Fact]) -> Cluster {
        let mut setup = read_settings(logs);
        let has = |kind: Kind| facts.iter().any(|fact| fact.kind == kind);
        let logged = facts.iter().rev().filter(|fact| fact.writer != Writer::MetadataLog);
        let logged = logged.filter_map(|fact| Some((fact.values.release?, fact.place))).next();
        let at_most = logs.rows.iter().filter_map(|row| ROWS[*row].last).min();
        let release = logged.map(|(release, _)| release);
        let named = setup.metadata.map(|it| it.value == Metadata::ZooKeeper);
        let is_old = release.or(at_most).is_some_and(|it| it < (3, 0, 0));
        let has_zookeeper = facts.iter().rev().find_map(needs_zookeeper).or(named);
        let has_zookeeper = has_zookeeper.unwrap_or(is_old);
        let is_named = matches!(setup.kafka.origin, Origin::File(_));
        let wanted = release.or(is_named.then(|| setup.kafka.value.version())).or(at_most);
        setup.kafka.value = nearest(wanted.unwrap_or(LATEST.version()), has_zookeeper);
        match logged {
            Some((_, place)) => setup.kafka.origin = Origin::File(place.into()),
            None if !is_named => setup.kafka.origin = Origin::Assumed,
            None => {}
        }
        let value = if has_zookeeper { Metadata::ZooKeeper } else { Metadata::KRaft };
        let origin = setup.metadata.map_or(Origin::Assumed, |it| it.origin);
        setup.metadata = Some(Sourced { value, origin });
        let has_members = |fact: &Fact| fact.values.elr.as_ref().is_some_and(|it| !it.is_empty());
        let has_elr = has(Kind::HasElr) || facts.iter().any(has_members);
        let is_before_elr = has_zookeeper || release.or(at_most).is_some_and(|it| it < (4, 0, 0));
        let is_quiet = release.map_or(has(Kind::Proposes), |release| release < (2, 4, 0));
        let writers = facts.iter().filter(|it| !it.is_old && it.kind != Kind::Unreachable);
        let voting = writers.filter(|it| {
            matches!(it.kind, Kind::Seeks | Kind::Fenced | Kind::Resigns | Kind::Stalls)
        });
        Cluster {
            release,
            setup,
            has_zookeeper,
            has_elr: (has_elr || is_before_elr).then_some(has_elr),
            logs_success: !is_quiet || has(Kind::Updated),
            topics: topic_settings(facts),
            brokers: BTreeSet::new(),
            controllers: voting.filter_map(|fact| fact.writer.node()).collect(),
        }
    }

    /// Adds every node that a line or a file names.
    pub(crate) fn add_nodes(
        &mut self,
        partitions: &[Partition],
        events: &[Event],
        elected: &[Election],
    ) {
        let is_real = |node: &&import::Node| node.id.origin != Origin::Assumed;
        self.brokers.extend(self.setup.brokers().filter(is_real).map(|node| node.id.value));
        self.brokers.extend(partitions.iter().flat_map(Partition::brokers));
        let elected = elected.iter().map(|election| election.node);
        if self.has_zookeeper {
            self.brokers.extend(elected);
        } else {
            let named = self.setup.controllers().filter(is_real).map(|node| node.id.value);
            self.controllers.extend(elected.chain(named));
        }
        let others = events.iter().filter_map(|event| event.node);
        self.brokers.extend(others.filter(|node| !self.controllers.contains(node)));
    }

    /// The value that the files give a server's setting.
    pub(crate) fn given(&self, name: &str) -> Option<&str> {
        let mut nodes = self.setup.nodes.iter();
        let own = nodes.find_map(|node| node.settings.get(name));
        let setting = own.or(self.setup.cluster.get(name));
        setting.filter(|it| it.origin != Origin::Assumed).map(|it| &*it.value)
    }

    /// A timeout as the files give it, or else the release's default.
    pub(crate) fn timeout(&self, name: &str) -> Millis {
        let default = || keys::find(name).map(|key| self.setup.kafka.value.default_of(key));
        let value = self.given(name).or_else(default).and_then(|it| it.parse::<u32>().ok());
        value.map_or(0, Millis::from)
    }

    pub(crate) fn session_timeout(&self) -> Millis {
        self.timeout(match self.has_zookeeper {
            true => "zookeeper.session.timeout.ms",
            false => "broker.session.timeout.ms",
        })
    }

    /// A topic's `min.insync.replicas` over time. Empty if nothing says.
    pub(crate) fn min_isr(&self, topic: &str) -> Vec<(Millis, u32)> {
        let logged = self.topics.get(topic).map_or(&[][..], |it| &it.min_isr);
        if !logged.is_empty() {
            return logged.iter().map(|(time, count, _)| (*time, *count)).collect();
        }
        let listed = self.setup.topics.iter().find(|it| it.name == topic);
        let own = listed.and_then(|it| it.settings.get(MIN_ISR)).map(|it| &*it.value);
        // A server's default counts only if the topic is known to set nothing.
        let is_known = self.topics.contains_key(topic) || listed.is_some();
        let is_described = self.setup.nodes.iter().any(|node| node.is_described);
        let value = own.or(self.given(MIN_ISR)).or((is_known && is_described).then_some("1"));
        value.and_then(|it| it.parse().ok()).map(|count| (0, count)).into_iter().collect()
    }
}

impl From<Place> for import::Place {
    fn from(Place { file, line, .. }: Place) -> import::Place {
        import::Place { file, line }
    }
}

/// The latest release up to `wanted` that can be simulated in this mode, or else the first.
fn nearest(wanted: Version, has_zookeeper: bool) -> Generation {
    let other = if has_zookeeper { Quorum::KRaft } else { Quorum::ZooKeeper };
    let exact = generation::find(&generation::name_of(wanted)).ok();
    if let Some(exact) = exact.filter(|it| it.quorum() != other) {
        return exact;
    }
    let known = generation::known().into_iter().filter_map(|name| generation::find(&name).ok());
    let fitting: Vec<Generation> = known.filter(|it| it.quorum() != other).collect();
    let earlier = fitting.iter().filter(|it| it.version() <= wanted).max_by_key(|it| it.version());
    earlier.or(fitting.iter().min_by_key(|it| it.version())).copied().unwrap_or(LATEST)
}

fn topic_settings(facts: &[Fact]) -> BTreeMap<String, TopicSettings> {
    let mut topics: BTreeMap<String, TopicSettings> = BTreeMap::new();
    for fact in facts.iter().filter(|fact| matches!(fact.kind, Kind::Settings | Kind::Setting)) {
        let Some(topic) = &fact.values.topic else { continue };
        let own = topics.entry(topic.clone()).or_default();
        if let Some(count) = fact.values.min_isr {
            // Of the values that are replayed, the last one holds.
            own.min_isr.pop_if(|(time, ..)| fact.is_old && fact.time - *time < 5_000);
            if own.min_isr.last().is_none_or(|(_, last, _)| *last != count) {
                own.min_isr.push((fact.time, count, fact.place));
            }
        }
        let allows = fact.values.allows_unclean.map(|allows| (allows, fact.place));
        own.allows_unclean = own.allows_unclean.or(allows);
    }
    topics
}
