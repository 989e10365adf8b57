//! The remedies that change a topic or the cluster.

use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Event, Micros, NodeId, order};
use highwater_sim::waits::{Wait, WaitKind};

use super::{Edit, Remedies};
use crate::counterfactual::settings::{min_insync_replicas, written};
use crate::counterfactual::{Change, Measure, Owner, groups, racks, shape, storage};
use crate::why::{Because, Bug, FaultKind, Root, Row, StageKind, Unclean, default_of, each_once};

/// The last release that doesn't skip markers (R11.10).
const BEFORE_SKIPPED_MARKERS: &str = "4.2";
/// What a timer that is longer comes down to.
const SHORT: Micros = Micros::from_secs(10);
/// The shortest session that brokers allow a classic member by default.
const SHORTEST_SESSION: Micros = Micros::from_secs(6);

fn on_cluster(key: &'static str, value: &str) -> Edit {
    vec![Change::Setting { key, value: value.to_owned(), of: Owner::Cluster }]
}

impl Remedies<'_> {
    fn has(&self, key: &str) -> bool {
        !self.schedule().environment.omitted.not_in_release.contains(&key)
    }

    fn unclean(&self, root: &Root, enable: bool) -> Edit {
        let topic = self.topic(root).map(|topic| topic.name.clone());
        Vec::from_iter(topic.map(|topic| Change::UncleanLeaderElection { topic, enable }))
    }

    pub(super) fn no_unclean(&self, root: &Root) -> Edit {
        match root.because() {
            Some(Because::UncleanAllowed { by: Unclean::Administrator, .. }) => {
                vec![Change::NoElectUnclean]
            }
            _ => self.unclean(root, false),
        }
    }

    pub(super) fn allow_unclean(&self, root: &Root) -> Edit {
        if root.waits_for(WaitKind::OutOfSync) { self.unclean(root, true) } else { Vec::new() }
    }

    fn minimum(&self, root: &Root, new: impl Fn(u16) -> u16) -> Edit {
        let change = self.topic(root).and_then(|topic| {
            let value = new(min_insync_replicas(self.schedule(), topic));
            let is_possible = (1..=topic.replication_factor()).contains(&value);
            is_possible.then(|| Change::MinInsyncReplicas { topic: topic.name.clone(), value })
        });
        Vec::from_iter(change.filter(|_| self.has("min.insync.replicas")))
    }

    /// Of three or more replicas, one stays spare.
    pub(super) fn higher_minimum(&self, root: &Root) -> Edit {
        let most = self.topic(root).map_or(0, |topic| (topic.replication_factor() - 1).max(2));
        self.minimum(root, |now| if now < most { now + 1 } else { 0 })
    }

    pub(super) fn lower_minimum(&self, root: &Root) -> Edit {
        let Some(wait) = root.root_wait().filter(|wait| wait.kind == WaitKind::MinIsr) else {
            return Vec::new();
        };
        let value = (wait.peers.len() as u16).max(1);
        match self.topic(root).is_some_and(|topic| topic.name == "__transaction_state") {
            true => on_cluster("transaction.state.log.min.isr", &value.to_string()),
            false => self.minimum(root, |_| value),
        }
    }

    fn replicas(&self, root: &Root, factor: u16) -> Edit {
        let schedule = self.schedule();
        let Some(own) = self.topic(root).filter(|own| own.replication_factor() < factor) else {
            return Vec::new();
        };
        let brokers: Vec<u16> = schedule.brokers.iter().map(|spec| spec.id.0).collect();
        let (topic, before) = (own.name.clone(), own.replication_factor());
        let new = brokers.iter().max().and_then(|last| shape::free_ids(schedule, *last).next());
        Vec::from_iter(match usize::from(factor) <= brokers.len() {
            true if topic == OFFSETS_TOPIC => {
                Some(Change::OffsetsReplicas { before, factor, brokers })
            }
            true => Some(Change::ReplicationFactor { topic, factor, brokers }),
            false => new.map(|broker| Change::AnotherBroker { topic, factor, broker }),
        })
    }

    /// At least one more than the minimum.
    pub(super) fn three_replicas(&self, root: &Root) -> Edit {
        if root.waits_for(WaitKind::InternalTopic) {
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
        let needed = root
            .root_wait()
            .filter(|wait| wait.kind == WaitKind::MinIsr && root.row == Row::NoSpare);
        self.replicas(root, needed.map_or(0, |wait| wait.number as u16 + 1).max(3))
    }

    /// Only on a broker that the script has: a new one would help by being spared.
    pub(super) fn one_more_replica(&self, root: &Root) -> Edit {
        let factor = self.topic(root).map_or(0, |topic| topic.replication_factor() + 1);
        let has_room = (4..=self.schedule().brokers.len()).contains(&usize::from(factor));
        if has_room { self.replicas(root, factor) } else { Vec::new() }
    }

    pub(super) fn move_first(&self, root: &Root) -> Edit {
        Vec::from_iter(self.topic(root).and_then(|topic| shape::reassign(self.schedule(), topic)))
    }

    pub(super) fn spread(&self, root: &Root) -> Edit {
        Vec::from_iter(self.topic(root).and_then(|topic| racks::spread(self.schedule(), topic)))
    }

    /// The replicas that lost their power at one instant.
    pub(super) fn without_power(&self, root: &Root) -> Vec<NodeId> {
        let all = root.evidence.stages.iter().filter(|own| own.kind == StageKind::Unflushed);
        let last = all.clone().map(|own| own.when.0).max();
        order::distinct(all.filter(|own| Some(own.when.0) == last).map(|own| own.node))
    }

    pub(super) fn more_racks(&self, root: &Root) -> Edit {
        let zone = Some(self.without_power(root)).filter(|nodes| nodes.len() > 1);
        let both = self.topic(root).zip(zone);
        Vec::from_iter(both.and_then(|(topic, zone)| racks::more(self.schedule(), topic, &zone)))
    }

    pub(super) fn flush(&self, root: &Root) -> Edit {
        let topic = self.topic(root).filter(|_| !self.without_power(root).is_empty());
        Vec::from_iter(topic.map(|topic| Change::FlushEveryRecord { topic: topic.name.clone() }))
    }

    pub(super) fn more_controllers(&self) -> Edit {
        Vec::from_iter(shape::more_controllers(self.schedule()))
    }

    /// Of two sites, one has the majority of the controllers.
    pub(super) fn third_site(&self) -> Edit {
        let (schedule, voters) = (self.schedule(), self.schedule().controller_ids());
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
                vec![Change::EligibleLeaderReplicas { on: true }]
            }
            Bug::SharedProducerEpoch if self.has("transaction.version") => {
                on_cluster("transaction.version", "2")
            }
            _ => self.release_with(bug),
        }
    }

    pub(super) fn fixes(&self, root: &Root) -> Vec<Edit> {
        match root.bug.filter(|_| root.reason.is_some()) {
            None => Bug::DIVERGING.map(|bug| self.release_with(bug)).to_vec(),
            Some(Bug::SkippedMarker) => {
                let earlier = Measure::Downgrade(BEFORE_SKIPPED_MARKERS);
                vec![self.one_at_a_time(root), vec![Change::Measure(earlier)]]
            }
            Some(bug) if bug.is_open() => vec![self.avoid(root, bug)],
            Some(bug) => vec![self.fix(bug)],
        }
    }

    pub(super) fn eligible_replicas(&self, root: &Root) -> Edit {
        let features = &self.schedule().features;
        let could_help = features.kraft && !features.eligible_leader_replicas;
        let is_wanted = could_help && root.waits_for(WaitKind::OutOfSync);
        if is_wanted { self.fix(Bug::NoEligibleReplicas) } else { Vec::new() }
    }

    pub(super) fn controlled_shutdown(&self, root: &Root) -> Edit {
        let mut faults = root.wait.iter().flat_map(|(obstacle, _)| &obstacle.faults);
        let is_stop =
            faults.any(|it| matches!(it.kind, FaultKind::Stopped(_) | FaultKind::Restarted(_)));
        let is_off = self.schedule().brokers.iter().any(|it| !it.config.controlled_shutdown_enable);
        if is_stop && is_off {
            on_cluster("controlled.shutdown.enable", "true")
        } else {
            Vec::new()
        }
    }

    pub(super) fn storage(&self, root: &Root) -> Vec<Edit> {
        let (run, Some(wait)) = (self.why.run(), root.root_wait()) else { return Vec::new() };
        let found = run.history().holdups.iter().find(|(_, node, event)| match event {
            Event::DiskFull { .. } => root.row == Row::Disk && *node == wait.node,
            Event::RecoveryStarted { .. } => root.row == Row::Recovery && *node == wait.node,
            _ => root.row == Row::Throttle && matches!(event, Event::Throttled { .. }),
        });
        let all = found
            .into_iter()
            .flat_map(|(time, node, event)| storage::against(run, *time, *node, *event));
        let all = all.flatten().map(|remedy| vec![Change::Measure(Measure::Storage(remedy))]);
        all.chain((root.row != Row::Throttle).then(|| self.three_replicas(root))).collect()
    }

    /// The timer that ended the obstacle, or would have, for each client that it held up.
    pub(super) fn shorter_timer(&self, root: &Root) -> Edit {
        let Some((obstacle, hold)) = &root.wait else { return Vec::new() };
        let is_its = |wait: &&Wait| {
            let is_attempt = root.row == Row::OldLeader && wait.kind.is_attempt();
            wait.timeout.is_some() && (is_attempt || Row::of_wait(wait.kind) == Some(root.row))
        };
        let expired = obstacle.expired().map(|(wait, _)| wait).filter(is_its);
        let Some(key) = expired.or(hold.phase.chain.iter().find(is_its)).and_then(Wait::setting)
        else {
            return Vec::new();
        };
        let waits = obstacle.holds.iter().flat_map(|hold| &hold.phase.chain).filter(is_its);
        let waits = waits.filter(|wait| wait.setting() == Some(key));
        each_once(waits.filter_map(|wait| self.shortened(wait, obstacle.nodes.first().copied())))
    }

    fn shortened(&self, wait: &Wait, awaited: Option<NodeId>) -> Option<Change> {
        let (key, now, run) = (wait.setting()?, wait.timeout?.length, self.why.run());
        let default = default_of(key).unwrap_or(now);
        let client = match wait.kind {
            WaitKind::TransactionEnd => awaited?,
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
        let half = Micros((now.0 / 2_000).max(1) * 1_000);
        let new = match key {
            // Somebody has shortened it already, as far as they dared.
            _ if of == Owner::Cluster && now < default => return None,
            "replica.lag.time.max.ms" if now == default => return Some(Change::ReplicaLag),
            _ if now > default && (of == Owner::Cluster || default < SHORT) => default,
            "broker.session.timeout.ms" | "zookeeper.session.timeout.ms" => half,
            _ if now > SHORT => SHORT,
            "session.timeout.ms" => Some(SHORTEST_SESSION).filter(|least| *least < now)?,
            _ => half,
        };
        Some(Change::Setting { key, value: written(new), of })
    }

    /// Kafka's defaults, where a topic keeps less, and then the oldest record that is left.
    pub(super) fn retention(&self, root: &Root) -> Vec<Edit> {
        let limits = [(ConfigKey::RetentionMs, groups::WEEK), (ConfigKey::RetentionBytes, "-1")];
        let settings = || root.evidence.reasons.iter().flat_map(|reason| &reason.settings);
        let longer =
            limits.into_iter().filter(|(key, _)| settings().any(|own| own.key == key.name()));
        let longer = longer.filter_map(|(key, value)| {
            let of = Owner::Topic(self.topic(root)?.name.clone());
            Some(Change::Setting { key: key.name(), value: value.to_owned(), of })
        });
        vec![longer.collect(), self.on_reader(root, "auto.offset.reset", "earliest")]
    }
}
