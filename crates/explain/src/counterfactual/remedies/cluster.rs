//! The remedies that change a topic or the cluster.

use crate::settings::default_of;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::order::each_once;
use highwater_protocol::{Micros, NodeId, order};
use highwater_sim::waits::{Wait, WaitKind};

use super::{Edit, Remedies};
use crate::counterfactual::settings::{min_insync_replicas, round_length, written};
use crate::counterfactual::{Change, Measure, Owner, groups, racks, shape};
use crate::diagnosis::{RootCause, Rule};
use crate::why::{Because, Bug, FaultKind, StageKind, Unclean};

/// The last release that doesn't skip markers (R11.10).
const BEFORE_SKIPPED_MARKERS: &str = "4.2";
/// What a timer that is longer comes down to.
const SHORT: Micros = Micros::from_secs(10);
/// The shortest session that brokers allow a classic member by default.
pub(super) const SHORTEST_SESSION: Micros = Micros::from_secs(6);

fn on_cluster(key: &'static str, value: &str) -> Edit {
    vec![Change::Setting { key, value: value.to_owned(), of: Owner::Cluster }]
}

impl Remedies<'_> {
    fn has(&self, key: &str) -> bool {
        !self.schedule().environment.omitted.not_in_release.contains(&key)
    }

    fn on_topic(&self, cause: &RootCause, key: &'static str, value: impl ToString) -> Edit {
        let of = self.topic(cause).map(|topic| Owner::Topic(topic.name.clone()));
        Vec::from_iter(of.map(|of| Change::Setting { key, value: value.to_string(), of }))
    }

    fn unclean(&self, cause: &RootCause, enable: bool) -> Edit {
        self.on_topic(cause, "unclean.leader.election.enable", enable)
    }

    pub(crate) fn no_unclean(&self, cause: &RootCause) -> Edit {
        match cause.because() {
            Some(Because::UncleanAllowed { by: Unclean::Administrator, .. }) => {
                vec![Change::NoElectUnclean]
            }
            _ => self.unclean(cause, false),
        }
    }

    pub(crate) fn allow_unclean(&self, cause: &RootCause) -> Edit {
        if cause.waits_for(WaitKind::OutOfSync) { self.unclean(cause, true) } else { Vec::new() }
    }

    fn minimum(&self, cause: &RootCause, new: impl Fn(u16) -> u16) -> Edit {
        let key = "min.insync.replicas";
        let value = self.topic(cause).filter(|_| self.has(key)).and_then(|topic| {
            let value = new(min_insync_replicas(self.schedule(), topic));
            (1..=topic.replication_factor()).contains(&value).then_some(value)
        });
        value.map_or_else(Vec::new, |value| self.on_topic(cause, key, value))
    }

    /// Of three or more replicas, one stays spare.
    pub(crate) fn higher_minimum(&self, cause: &RootCause) -> Edit {
        let most = self.topic(cause).map_or(0, |topic| (topic.replication_factor() - 1).max(2));
        self.minimum(cause, |now| if now < most { now + 1 } else { 0 })
    }

    pub(crate) fn lower_minimum(&self, cause: &RootCause) -> Edit {
        let Some(wait) = cause.blocking_wait().filter(|wait| wait.kind == WaitKind::MinIsr) else {
            return Vec::new();
        };
        let value = (wait.peers.len() as u16).max(1);
        match self.topic(cause).is_some_and(|topic| topic.name == "__transaction_state") {
            true => on_cluster("transaction.state.log.min.isr", &value.to_string()),
            false => self.minimum(cause, |_| value),
        }
    }

    /// Three replicas with a minimum of two, for a topic that needs all three.
    pub(crate) fn usual_minimum(&self, cause: &RootCause) -> Edit {
        let mut lower = self.lower_minimum(cause);
        lower.retain(|change| change.is_usual(self.schedule()));
        lower
    }

    fn replicas(&self, cause: &RootCause, factor: u16) -> Edit {
        let schedule = self.schedule();
        let Some(own) = self.topic(cause).filter(|own| own.replication_factor() < factor) else {
            return Vec::new();
        };
        let brokers: Vec<u16> = schedule.brokers.iter().map(|spec| spec.id.0).collect();
        let topic = own.name.clone();
        let before = own.replication_factor();
        let new = brokers.iter().max().and_then(|last| shape::free_ids(schedule, *last).next());
        Vec::from_iter(match usize::from(factor) <= brokers.len() {
            true if topic == OFFSETS_TOPIC => {
                Some(Change::OffsetsReplicas { before, factor, brokers })
            }
            true => Some(Change::ReplicationFactor { topic, factor }),
            false => new.map(|broker| Change::AnotherBroker { topic, factor, broker }),
        })
    }

    /// At least one more than the minimum.
    pub(crate) fn three_replicas(&self, cause: &RootCause) -> Edit {
        if cause.waits_for(WaitKind::InternalTopic) {
            let keys =
                ["offsets.topic.replication.factor", "transaction.state.log.replication.factor"];
            let brokers = &self.schedule().brokers.len().to_string();
            let is_of_group = self.schedule().offsets_topic().is_none()
                && self.schedule().groups().next().is_some();
            let minimum = (!is_of_group).then(|| on_cluster("transaction.state.log.min.isr", "1"));
            return [
                on_cluster(keys[usize::from(!is_of_group)], brokers),
                minimum.unwrap_or_default(),
            ]
            .concat();
        }
        let needed = cause
            .blocking_wait()
            .filter(|wait| wait.kind == WaitKind::MinIsr && cause.rule == Rule::NoSpare);
        self.replicas(cause, needed.map_or(0, |wait| wait.number as u16 + 1).max(3))
    }

    /// Only on a broker that the script has: a new one would help by being spared.
    pub(crate) fn one_more_replica(&self, cause: &RootCause) -> Edit {
        let factor = self.topic(cause).map_or(0, |topic| topic.replication_factor() + 1);
        let has_room = (4..=self.schedule().brokers.len()).contains(&usize::from(factor));
        if has_room { self.replicas(cause, factor) } else { Vec::new() }
    }

    pub(crate) fn move_first(&self, cause: &RootCause) -> Edit {
        Vec::from_iter(self.topic(cause).and_then(|topic| shape::reassign(self.schedule(), topic)))
    }

    pub(crate) fn spread(&self, cause: &RootCause) -> Edit {
        Vec::from_iter(self.topic(cause).and_then(|topic| racks::spread(self.schedule(), topic)))
    }

    /// The replicas that lost their power at one instant.
    pub(crate) fn without_power(&self, cause: &RootCause) -> Vec<NodeId> {
        let all = cause.evidence.stages.iter().filter(|own| own.kind == StageKind::Unflushed);
        let last = all.clone().map(|own| own.when.0).max();
        order::distinct(all.filter(|own| Some(own.when.0) == last).map(|own| own.node))
    }

    pub(crate) fn more_racks(&self, cause: &RootCause) -> Edit {
        let zone = Some(self.without_power(cause)).filter(|nodes| nodes.len() > 1);
        let both = self.topic(cause).zip(zone);
        Vec::from_iter(both.and_then(|(topic, zone)| racks::more(self.schedule(), topic, &zone)))
    }

    /// If the brokers behind a wait failed with their rack.
    pub(crate) fn another_rack(&self, cause: &RootCause) -> Edit {
        let faults = cause.wait.iter().flat_map(|wait| &wait.faults);
        let has_rack = |node: &NodeId| {
            self.schedule().broker(*node).is_some_and(|spec| spec.config.broker_rack.is_some())
        };
        let zone = order::distinct(faults.filter_map(|fault| fault.kind.node()).filter(has_rack));
        let topic = self.topic(cause);
        Vec::from_iter(topic.and_then(|topic| racks::more(self.schedule(), topic, &zone)))
    }

    pub(crate) fn flush(&self, cause: &RootCause) -> Edit {
        let had_power = self.without_power(cause).is_empty();
        if had_power { Vec::new() } else { self.on_topic(cause, "flush.messages", 1) }
    }

    pub(crate) fn more_controllers(&self) -> Edit {
        Vec::from_iter(shape::more_controllers(self.schedule()))
    }

    /// Of two sites, one has the majority of the controllers.
    pub(crate) fn third_site(&self) -> Edit {
        let schedule = self.schedule();
        let voters = self.schedule().controller_ids();
        let of_rack = |(_, rack): (u16, &highwater_sim::schedule::Rack)| -> Vec<NodeId> {
            rack.nodes.iter().copied().filter(|node| voters.contains(node)).collect()
        };
        let most = schedule.racks().map(of_rack).max_by_key(Vec::len).unwrap_or_default();
        let is_apart = schedule.environment.combined.is_empty();
        let is_one_too_many = voters.len() >= 3 && most.len() == voters.len() / 2 + 1;
        let last = most.last().filter(|_| is_apart && is_one_too_many);
        Vec::from_iter(last.map(|node| Change::Measure(Measure::ThirdSite(node.0))))
    }

    fn release_with(&self, bug: Bug) -> Edit {
        let is_open = !bug.is_fixed_in(self.schedule().features);
        let release =
            self.script.filter(|_| is_open).and_then(|(_, plan)| bug.fixed_after(plan.generation));
        Vec::from_iter(
            release.map(|release| Change::Measure(Measure::Upgrade(release, bug.issue()))),
        )
    }

    /// Its setting if the release has one, or else the release.
    fn fix(&self, bug: Bug) -> Edit {
        match bug {
            Bug::NoEligibleReplicas if self.has("eligible.leader.replicas.version") => {
                on_cluster("eligible.leader.replicas.version", "1")
            }
            Bug::SharedProducerEpoch if self.has("transaction.version") => {
                on_cluster("transaction.version", "2")
            }
            _ => self.release_with(bug),
        }
    }

    pub(crate) fn fixes(&self, cause: &RootCause) -> Vec<Edit> {
        match cause.bug {
            None => Bug::DIVERGING.map(|bug| self.release_with(bug)).to_vec(),
            Some(Bug::SkippedMarker) => {
                let earlier = Measure::Downgrade(BEFORE_SKIPPED_MARKERS);
                vec![self.one_at_a_time(cause), vec![Change::Measure(earlier)]]
            }
            Some(bug) if bug.is_open() => vec![self.avoid(cause, bug)],
            Some(bug) => vec![self.fix(bug)],
        }
    }

    pub(crate) fn eligible_replicas(&self, cause: &RootCause) -> Edit {
        let features = &self.schedule().features;
        let could_help = features.kraft && !features.eligible_leader_replicas;
        let is_wanted = could_help && cause.waits_for(WaitKind::OutOfSync);
        if is_wanted { self.fix(Bug::NoEligibleReplicas) } else { Vec::new() }
    }

    pub(crate) fn controlled_shutdown(&self, cause: &RootCause) -> Edit {
        let mut faults = cause.wait.iter().flat_map(|wait| &wait.faults);
        let is_stop =
            faults.any(|it| matches!(it.kind, FaultKind::Stopped(_) | FaultKind::Restarted(_)));
        let is_off = self.schedule().brokers.iter().any(|it| !it.config.controlled_shutdown_enable);
        if is_stop && is_off {
            on_cluster("controlled.shutdown.enable", "true")
        } else {
            Vec::new()
        }
    }

    /// The timer that ended the wait, or would have, for each client that it held up.
    pub(crate) fn shorter_timer(&self, cause: &RootCause) -> Edit {
        let Some(own) = &cause.wait else { return Vec::new() };
        let is_its = |wait: &&Wait| {
            let is_attempt = cause.rule == Rule::OldLeader && wait.kind.is_attempt();
            // A member learns of a rebalance with a heartbeat, but the group doesn't wait for that.
            wait.timeout.is_some()
                && wait.kind != WaitKind::Heartbeat
                && (is_attempt || Rule::of_wait(wait.kind) == Some(cause.rule))
        };
        // Nor does it wait for the limit of a rebalance that ends in time.
        let mut running = own.phase.chain.iter().filter(|it| it.kind != WaitKind::Rebalance);
        let timer = own.expired().filter(is_its).or(running.find(is_its));
        let Some((timer, key)) = timer.zip(timer.and_then(Wait::setting)) else {
            return Vec::new();
        };
        // A paused member that is removed sooner only repeats more when it wakes.
        let is_paused = own.faults.iter().any(|it| matches!(it.kind, FaultKind::Paused(_)));
        if is_paused && key.ends_with("session.timeout.ms") && cause.rule == Rule::Rebalance {
            return Vec::new();
        }
        let waits = self.waits_like(cause).into_iter().filter(is_its).chain([timer]);
        let writer = own.find(&[WaitKind::OpenTransaction]).and_then(Wait::peer);
        let waits = waits.filter(|wait| wait.setting() == Some(key));
        each_once(waits.filter_map(|wait| self.shortened(wait, writer)))
    }

    fn shortened(&self, wait: &Wait, writer: Option<NodeId>) -> Option<Change> {
        let key = wait.setting()?;
        let now = wait.timeout?.length;
        let run = self.why.run();
        let default = default_of(key).unwrap_or(now);
        let client = match wait.kind {
            WaitKind::TransactionEnd => writer?,
            WaitKind::MemberSession | WaitKind::OldMemberSession | WaitKind::Rebalance => {
                wait.peer()?
            }
            _ => wait.node,
        };
        let producer = run
            .producer_index(client)
            .filter(|_| key != "session.timeout.ms" && key != "max.poll.interval.ms");
        let of = match (producer, run.consumer_index(client)) {
            _ if key.starts_with("group.") => Owner::Cluster,
            (Some(index), _) => Owner::Producer(self.schedule().producers[index].name.clone()),
            (_, Some(index)) => groups::owner(self.schedule(), index),
            _ => Owner::Cluster,
        };
        let half = round_length(now / 2);
        let new = match key {
            // Somebody has shortened it already, as far as they dared.
            _ if of == Owner::Cluster && now < default => return None,
            "replica.lag.time.max.ms" if now == default => SHORT,
            _ if now > default && (of == Owner::Cluster || default < SHORT) => default,
            "broker.session.timeout.ms" | "zookeeper.session.timeout.ms" => half,
            _ if now > SHORT => SHORT,
            "session.timeout.ms" => Some(SHORTEST_SESSION).filter(|least| *least < now)?,
            _ => half,
        };
        (new < now).then(|| Change::ShorterTimer { key, value: written(new), of })
    }

    /// Kafka's defaults, where a topic keeps less, and then the oldest record that is left.
    pub(crate) fn retention(&self, cause: &RootCause) -> Vec<Edit> {
        let limits = [(ConfigKey::RetentionMs, groups::WEEK), (ConfigKey::RetentionBytes, "-1")];
        let settings = || cause.evidence.reasons.iter().flat_map(|reason| &reason.settings);
        let longer =
            limits.into_iter().filter(|(key, _)| settings().any(|own| own.key == key.name()));
        let longer = longer.flat_map(|(key, value)| self.on_topic(cause, key.name(), value));
        vec![longer.collect(), self.on_reader(cause, "auto.offset.reset", "earliest")]
    }
}
