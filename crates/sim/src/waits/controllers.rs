//! Waits for the controller: for a session to expire, for an election, for news.

use highwater_protocol::{NodeId, PartitionId};

use super::{Chain, Wait, WaitKind};

impl Chain<'_> {
    /// The node that keeps the brokers' sessions. Adds the obstacle if there is none that can act.
    fn keeper(&mut self) -> Option<NodeId> {
        let (schedule, only) = (&self.layout.schedule, self.layout.schedule.controller);
        let voters = &schedule.voters;
        if voters.is_empty() {
            let wait = Wait::new(WaitKind::Controller, only).on(&[only]);
            return (!self.through(wait, |chain| chain.stopped(only))).then_some(only);
        }
        let running = || voters.iter().copied().filter(|voter| self.running(*voter).is_some());
        let has_majority = |own: &NodeId| {
            2 * running().filter(|other| self.cut(*other, *own).is_none()).count() > voters.len()
        };
        let able: Vec<NodeId> = running().filter(has_majority).collect();
        let active = self.world.active_controller().map(|(_, controller)| controller.id());
        if active.is_some_and(|active| able.contains(&active)) {
            return active;
        }
        let Some(first) = able.first() else {
            let running = Vec::from_iter(running());
            self.add(Wait::new(WaitKind::Quorum, only).with(voters.len() as u64));
            for voter in voters {
                self.stopped(*voter);
            }
            for voter in &running {
                for other in running.iter().filter(|other| *other > voter) {
                    self.add(self.cut(*voter, *other));
                }
            }
            return None;
        };
        let timeouts =
            able.iter().filter_map(|voter| self.running(*voter)?.controller()?.follower_timeout());
        let wait = Wait::new(WaitKind::ControllerElection, *first)
            .on(&able)
            .until(timeouts.min_by_key(|timeout| timeout.due));
        self.add(wait.with(schedule.controller_config.controller_quorum_fetch_timeout_ms.0));
        None
    }

    /// The same for the node that elects leaders. With ZooKeeper, that is a broker.
    pub(super) fn controller(&mut self) -> Option<NodeId> {
        let keeper = self.keeper()?;
        let Some(zookeeper) = self.world.zookeeper() else { return Some(keeper) };
        let Some(broker) = zookeeper.controller().0 else {
            self.add(Wait::new(WaitKind::NoController, keeper));
            for spec in &self.layout.schedule.brokers {
                self.add(self.running(spec.id).and(self.cut(spec.id, keeper)));
            }
            return None;
        };
        let wait = Wait::new(WaitKind::Controller, broker).on(&[broker]);
        let is_out = self.through(wait, |chain| {
            chain.silence(broker, keeper) && chain.add(chain.session_of(broker))
        });
        (!is_out).then_some(broker)
    }

    /// What keeps a broker's heartbeats from the keeper of its session.
    fn silence(&mut self, broker: NodeId, keeper: NodeId) -> bool {
        let is_late =
            |wait: &Wait| wait.kind == WaitKind::SlowLink && wait.number >= crate::ledger::DELAY.0;
        self.stopped(broker)
            || self.add(
                self.cut(broker, keeper)
                    .or_else(|| self.slow_message(broker, keeper).filter(is_late)),
            )
    }

    pub(super) fn session_of(&self, broker: NodeId) -> Option<Wait> {
        match self.world.zookeeper() {
            Some(zookeeper) => zookeeper.session_wait(broker),
            None => self.world.active_controller()?.1.session_wait(broker),
        }
    }

    /// What it takes for the controller to remove a leader or a member of an ISR that is silent.
    pub(super) fn removal(&mut self, broker: NodeId) {
        let Some(keeper) = self.aside().keeper() else {
            if self.state(broker).is_some()
                || self
                    .layout
                    .schedule
                    .voters
                    .iter()
                    .any(|voter| self.cut(broker, *voter).is_some())
            {
                self.keeper();
            }
            return;
        };
        let image = self.world.metadata();
        let is_fenced =
            self.world.zookeeper().is_none() && image.broker(broker).is_none_or(|own| own.fenced);
        if !is_fenced && self.silence(broker, keeper) && !self.add(self.session_of(broker)) {
            self.controller();
        }
    }

    pub(super) fn reach_keeper(&mut self, broker: NodeId) -> bool {
        self.keeper().is_none_or(|keeper| {
            self.add(self.cut(broker, keeper)) || self.slowness(broker, keeper)
        })
    }

    pub(super) fn reach_controller(&mut self, broker: NodeId) -> bool {
        self.controller().is_none_or(|other| {
            self.add(self.cut(broker, other))
                || self.slowness(broker, other)
                || self.slowness(other, broker)
        })
    }

    /// That a broker's state of a partition is older than the controller's.
    pub(super) fn outdated(&mut self, node: NodeId, id: PartitionId) -> bool {
        let (Some(broker), Some(latest)) = (self.broker(node), self.registration(id)) else {
            return false;
        };
        let known = broker
            .partition(id)
            .map(|own| (own.leader_epoch, own.partition_epoch, own.is_leader()));
        let is_outdated = match known {
            Some((_, epoch, true)) => epoch < latest.partition_epoch,
            Some((epoch, _, false)) => epoch < latest.leader_epoch,
            None => latest.replicas.contains(&node),
        };
        if is_outdated {
            self.add(Wait::new(WaitKind::MetadataUpdate, node).about(id));
            let _ = self.reach_controller(node) || self.reach_keeper(node);
        }
        is_outdated
    }

    /// A partition without a leader.
    pub(super) fn election(&mut self, id: PartitionId) -> bool {
        let Some(state) = self.registration(id) else { return false };
        let active = self.world.active_controller().map(|(_, controller)| controller);
        let controller = self.aside().controller().unwrap_or(self.layout.schedule.controller);
        let periodic = active.and_then(|active| active.unclean_election_wait(state.topic));
        let takes_any = periodic.is_some() || self.allows_unclean_election(state.topic);
        let lists = [&state.isr, &state.elr, &state.last_known_elr];
        let clean = lists.into_iter().find(|list| !list.is_empty()).map_or(&[][..], Vec::as_slice);
        // The ELR keeps replicas that a reassignment has removed.
        let own =
            Vec::from_iter(clean.iter().copied().filter(|node| state.replicas.contains(node)));
        let eligible = if takes_any {
            &state.replicas
        } else if own.is_empty() {
            clean
        } else {
            &own
        };
        self.add(
            Wait::new(WaitKind::EligibleReplica, self.layout.schedule.controller)
                .on(eligible)
                .about(id),
        );
        for &replica in eligible {
            let is_out = self.stopped(replica)
                || self.failed_disk(replica, id)
                || self.reach_keeper(replica)
                || self.controller().is_none();
            if !is_out && !clean.contains(&replica) && self.world.metadata().is_active(replica) {
                self.add(periodic.clone());
            }
        }
        let others = state
            .replicas
            .iter()
            .filter(|other| !eligible.contains(other) && self.state(**other).is_none());
        let others: Vec<NodeId> = others.copied().collect();
        self.add(
            (!others.is_empty())
                .then(|| Wait::new(WaitKind::OutOfSync, controller).on(&others).about(id)),
        );
        true
    }

    fn allows_unclean_election(&self, topic: highwater_protocol::TopicId) -> bool {
        let key = highwater_protocol::metadata::ConfigKey::UncleanLeaderElectionEnable;
        let default = self.layout.schedule.controller_config.unclean_leader_election_enable;
        self.world.metadata().topic_config(topic, key).map_or(default, |value| value != 0)
    }
}
