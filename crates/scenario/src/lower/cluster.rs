//! Brokers, controller, network.

use super::limits::{BROKERS_MAX, CONTROLLERS_MAX};
use super::log_dirs::LogDirs;
use super::racks::{RACK, is_only_rack};
use super::settings::{Read, given};
use super::throttles::rates;
use super::{Lowering, apply, roles};
use crate::ast::{Ids, Statement};
use crate::diagnostic::{Problem, Thing};
use crate::keys::Levels;
use crate::span::{Span, Spanned};
use highwater_protocol::config::{BrokerConfig, Setting};
use highwater_protocol::metadata::ConfigResource;
use highwater_protocol::sorted::SortedSet;
use highwater_protocol::{Micros, NodeId};
use highwater_sim::schedule::BrokerSpec;

/// Brokers of a script that names none.
const DEFAULT_BROKERS: std::ops::RangeInclusive<u16> = 1..=3;

impl Lowering<'_> {
    /// Brokers and controller with their settings, and the links.
    pub(super) fn cluster(&mut self) {
        let brokers = self.broker_ids();
        self.combine(&brokers);
        let everywhere = Levels::BROKER.and(Levels::CONTROLLER);
        let mut common = self.older_defaults(everywhere);
        for (_, statement) in self.statements.clone() {
            if let Statement::Cluster(settings) = statement {
                common.extend(self.read_settings(settings, everywhere));
            }
        }
        self.controller(&common);
        self.brokers(&brokers, &common);
        self.check_controller_id();
        self.network();
    }

    fn controller(&mut self, common: &[Read]) {
        let mut reads: Vec<Read> = common.to_vec();
        let (mut named, mut placed) = (Vec::new(), Vec::new());
        let racks = common.iter().filter(|read| read.key.name == RACK);
        self.placements.extend(racks.map(|read| (None, read.clone())));
        for (line, statement) in self.statements.clone() {
            match statement {
                Statement::Controller { ids, word, settings } if self.is_here(false, word.span) => {
                    match is_only_rack(settings) {
                        true => placed.extend(ids),
                        false => named.extend(ids.as_ref().map(|ids| (ids, line))),
                    }
                    let own = self.read_settings(settings, Levels::CONTROLLER);
                    let ids = ids.as_ref().map(|ids| ids.value.clone());
                    self.placements.extend(given(&own, RACK).map(|read| (ids, read.clone())));
                    reads.extend(own);
                }
                Statement::ZooKeeper { word, settings } if self.is_here(true, word.span) => {
                    reads.extend(self.read_settings(settings, Levels::ZOOKEEPER));
                }
                _ => {}
            }
        }
        self.name_controllers(&named, &placed);
        for read in &reads {
            self.apply_to_controller(read);
        }
    }

    /// Controllers share their settings, so every line names them all. Only a line that sets
    /// nothing but a rack can name some of them; without other lines, those name the controllers.
    fn name_controllers(&mut self, named: &[(&Spanned<Ids>, u32)], placed: &[&Spanned<Ids>]) {
        if let Some((first, line)) = named.first() {
            self.take_controllers(first);
            if let Some((other, _)) = named.iter().find(|(ids, _)| ids.value != first.value) {
                let word = "controller".to_owned();
                self.report(other.span, Problem::DuplicateStatement { word, line: *line });
            }
            for ids in placed {
                self.known_controllers(&ids.value, ids.span);
            }
        } else if let Some(last) = placed.last() {
            let runs = placed.iter().flat_map(|ids| ids.value.runs.clone()).collect();
            self.take_controllers(&Spanned::new(Ids { runs }, last.span));
        } else if !self.environment.combined.is_empty() {
            let ids = Ids::of(self.environment.combined.iter().map(|node| node.broker.0));
            let span = self.statements.iter().find_map(|(_, it)| Some(roles::roles_in(it)?.span));
            self.take_controllers(&Spanned::new(ids, span.unwrap_or_default()));
        }
    }

    /// One id names the node that stands for the whole quorum, several name its voters.
    fn take_controllers(&mut self, ids: &Spanned<Ids>) {
        let mut voters: Vec<NodeId> = Vec::new();
        for id in ids.value.iter().map(NodeId) {
            let id = self.controller_address(id);
            if voters.contains(&id) {
                continue;
            }
            if voters.len() == CONTROLLERS_MAX {
                let (thing, limit) = (Thing::Controller, CONTROLLERS_MAX);
                return self.report(ids.span, Problem::TooMany { thing, limit });
            }
            voters.push(id);
        }
        self.controller = voters[0];
        if voters.len() == 2 {
            self.report(ids.span, Problem::TwoControllers);
        }
        if voters.len() > 1 {
            self.voters = voters;
        }
    }

    pub(super) fn is_controller(&self, id: NodeId) -> bool {
        self.controller == id || self.voters.contains(&id)
    }

    /// The controllers that are meant; the first that is not there is reported.
    pub(super) fn known_controllers(&mut self, ids: &Ids, span: Span) -> Vec<NodeId> {
        let ids: Vec<NodeId> = ids.iter().map(NodeId).collect();
        let is_known =
            |id| self.node_id(id) == id && self.is_controller(self.controller_address(id));
        if let Some(unknown) = ids.iter().find(|id| !is_known(**id)) {
            self.unknown_name(Thing::Controller, &unknown.to_string(), span, None);
            return Vec::new();
        }
        ids
    }

    fn apply_to_controller(&mut self, read: &Read) {
        apply::controller(&mut self.controller_config, read);
        if read.key.name == "num.partitions" {
            self.num_partitions.set(read.value.number());
        }
    }

    /// Whether a node that belongs to ZooKeeper mode, or to KRaft, is there; reports if not.
    pub(super) fn is_here(&mut self, zookeeper: bool, span: Span) -> bool {
        let here = zookeeper != self.features.kraft;
        if !here {
            let kafka = self.generation.to_string();
            let problem = if zookeeper {
                Problem::NoZooKeeperHere { kafka }
            } else {
                Problem::NoControllerHere { kafka }
            };
            self.report(span, problem);
        }
        here
    }

    /// The controller's id must not be a broker's; if it was not said, another is taken.
    fn check_controller_id(&mut self) {
        let taken = self.brokers.iter().find(|broker| self.is_controller(broker.id));
        let Some(taken) = taken.map(|broker| broker.id) else { return };
        let said = |(_, statement): &(u32, &'_ Statement)| match statement {
            Statement::Controller { ids: Some(ids), .. } if ids.value.contains(taken.0) => {
                Some(ids.span)
            }
            _ => None,
        };
        let Some(span) = self.statements.iter().find_map(said) else {
            let highest = self.brokers.last().map_or(0, |broker| broker.id.0);
            self.controller = NodeId(highest + 1);
            return;
        };
        let named = |(_, statement): &&(u32, &'_ Statement)| match statement {
            Statement::Brokers { ids, .. } => ids.value.contains(taken.0),
            _ => false,
        };
        let line = self.statements.iter().find(named).map_or(0, |(line, _)| *line);
        let name = taken.to_string();
        self.report(span, Problem::DuplicateName { thing: Thing::Broker, name, line });
    }

    fn broker_ids(&mut self) -> Vec<u16> {
        let mut named: SortedSet<u16> = SortedSet::new();
        let mut last = Span::default();
        for (_, statement) in self.statements.clone() {
            if let Statement::Brokers { ids, .. } = statement {
                self.take_ids(ids, &mut named);
                last = ids.span;
            }
        }
        // `brokers 3` says which one, not how many. Whoever writes `broker 3` means that.
        if let (1, Some(&broker @ 2..)) = (named.len(), named.first())
            && !self.text[..last.range().start].trim_end().ends_with("broker")
        {
            self.report(last, Problem::LoneBroker { broker, all: format!("1..{broker}") });
        }
        if named.is_empty() {
            named.extend(DEFAULT_BROKERS);
        }
        named.into_iter().collect()
    }

    fn brokers(&mut self, named: &[u16], common: &[Read]) {
        let unclean = self.controller_config.unclean_leader_election_enable;
        let config =
            BrokerConfig { unclean_leader_election_enable: unclean, ..BrokerConfig::default() };
        let spec =
            |id: &u16| BrokerSpec { id: NodeId(*id), config: config.clone(), log_dirs: Vec::new() };
        self.brokers = named.iter().map(spec).collect();
        let mut dirs = LogDirs::default();
        dirs.note(common, 0..self.brokers.len());
        self.environment.throttles.extend(rates(common, ConfigResource::Cluster));
        for read in apply::finest_last(common) {
            for broker in &mut self.brokers {
                apply::broker(&mut broker.config, read, &mut self.racks);
            }
        }
        self.check_fetch_wait(common, 0..self.brokers.len());
        for (_, statement) in self.statements.clone() {
            let Statement::Brokers { ids, settings } = statement else { continue };
            // With ZooKeeper each broker may control, and what a controller goes by stands in the
            // brokers' files; the model has it once for all.
            let level = match self.features.kraft {
                true => Levels::BROKER,
                false => Levels::BROKER.and(Levels::CONTROLLER),
            };
            let reads = self.read_settings(settings, level);
            for read in reads.iter().filter(|read| !read.key.levels.meets(Levels::BROKER)) {
                self.apply_to_controller(read);
            }
            for index in 0..self.brokers.len() {
                let broker = &mut self.brokers[index];
                if ids.value.contains(broker.id.0) {
                    dirs.note(&reads, index..index + 1);
                    self.environment
                        .throttles
                        .extend(rates(&reads, ConfigResource::Broker(broker.id)));
                    for read in apply::finest_last(&reads) {
                        apply::broker(&mut broker.config, read, &mut self.racks);
                    }
                }
            }
            let first = ids.value.iter().next().map(NodeId);
            let index = self.brokers.iter().position(|b| Some(b.id) == first).unwrap_or(0);
            self.check_fetch_wait(&reads, index..index + 1);
        }
        self.log_dirs(dirs);
    }

    fn take_ids(&mut self, ids: &Spanned<Ids>, named: &mut SortedSet<u16>) {
        for id in ids.value.iter() {
            if named.len() == BROKERS_MAX && !named.contains(&id) {
                let problem = Problem::TooMany { thing: Thing::Broker, limit: BROKERS_MAX };
                return self.report(ids.span, problem);
            }
            named.insert(id);
        }
    }

    /// A broker refuses to start if a fetch may wait longer than followers may lag
    /// (class `KafkaConfig`).
    fn check_fetch_wait(&mut self, reads: &[Read], brokers: std::ops::Range<usize>) {
        let wait = "replica.fetch.wait.max.ms";
        let at = |name| given(reads, name).or(given(reads, wait)).map(|read| read.span);
        for broker in self.brokers[brokers].iter().take(1) {
            let config = &broker.config;
            let wait = config.replica_fetch_wait_max_ms;
            let (key, problem) = if wait > config.replica_lag_time_max_ms {
                ("replica.lag.time.max.ms", Problem::FetchWaitBeyondLag)
            } else if wait > config.replica_socket_timeout_ms {
                ("replica.socket.timeout.ms", Problem::FetchWaitBeyondSocketTimeout)
            } else {
                continue;
            };
            if let Some(span) = at(key) {
                self.sink.report(span, problem);
            }
        }
    }

    fn network(&mut self) {
        for (_, statement) in self.statements.clone() {
            match statement {
                Statement::Network(settings) => {
                    for read in self.read_settings(settings, Levels::NETWORK) {
                        match read.key.name {
                            "latency" => self.environment.latency = read.value.micros(),
                            "jitter" => self.environment.jitter = read.value.micros(),
                            _ => self.environment.bandwidth = Some(read.value.number()),
                        }
                    }
                }
                Statement::Startup(length) => {
                    self.environment.startup = Micros(length.value.micros);
                }
                _ => {}
            }
        }
    }

    pub(super) fn check_broker(&mut self, id: u16, span: Span) -> bool {
        let known = self.has_broker(id);
        if !known {
            self.unknown_name(Thing::Broker, &id.to_string(), span, None);
        }
        known
    }

    /// Whether the script has none of these brokers, nor a line with an error that may have them.
    pub(super) fn are_new(&self, ids: &Ids) -> bool {
        !self.brokers.iter().any(|spec| ids.contains(spec.id.0))
            && !self.is_hidden(Thing::Broker, None)
    }

    fn has_broker(&self, id: u16) -> bool {
        self.brokers.binary_search_by_key(&NodeId(id), |broker| broker.id).is_ok()
    }

    /// The brokers that are meant, in the order written; the first that is not there is reported.
    pub(super) fn known_brokers(&mut self, ids: &Ids, span: Span) -> Vec<NodeId> {
        if let Some(unknown) = ids.iter().find(|id| !self.has_broker(*id)) {
            self.check_broker(unknown, span);
        }
        let brokers: Vec<NodeId> = self.brokers.iter().map(|broker| broker.id).collect();
        let of_run = |(first, last): &(u16, u16)| {
            let run = NodeId(*first)..=NodeId(*last);
            brokers.iter().copied().filter(move |id| run.contains(id)).collect::<Vec<_>>()
        };
        ids.runs.iter().flat_map(of_run).collect()
    }

    /// The brokers of `replicas`, a list a partition, checked one by one.
    pub(super) fn check_replicas(&mut self, lists: &[Vec<u16>], span: Span) -> Vec<Vec<NodeId>> {
        for list in lists {
            self.check_replica_list(list, span);
        }
        if lists.iter().any(|list| list.len() != lists[0].len()) {
            self.report(span, Problem::UnevenReplicas);
        }
        lists.iter().map(|list| list.iter().copied().map(NodeId).collect()).collect()
    }

    /// The replicas of one partition: known, and each only once.
    pub(super) fn check_replica_list(&mut self, list: &[u16], span: Span) {
        let mut seen = SortedSet::new();
        for id in list {
            if !self.check_broker(*id, span) {
                return;
            }
            if !seen.insert(*id) {
                return self.report(span, Problem::ReplicaTwice { broker: *id });
            }
        }
    }
}

pub(super) fn number(reads: &[Read], name: &str) -> Option<(u64, Span)> {
    given(reads, name).map(|read| (read.value.number(), read.span))
}
