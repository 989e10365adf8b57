//! Why replicas leave the ISR and join it.

use super::look::{Change, in_chain};
use super::{Because, Fault, JoinRule, Reason, Setting, Subject, Why};
use crate::settings::Value;
use highwater_protocol::{
    ChangeCause, Event, FactId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, Time,
};
use highwater_sim::history::Interval;
use highwater_sim::schedule::{Endpoint, LinkSpec};
use highwater_sim::{Action, Fact, TraceEvent, WorldEvent};

impl Why<'_> {
    pub(super) fn change_reasons(&self, subject: &Subject) -> Vec<Reason> {
        let found = subject.partition.zip(subject.fact);
        let Some(change) = found.and_then(|(partition, fact)| self.change(partition, fact)) else {
            return Vec::new();
        };
        let mut reasons = Vec::new();
        if change.moves_leader() {
            reasons = self.election(&change);
        }
        reasons.extend(self.trigger(&change));
        reasons.extend(self.enters_elr(&change));
        // No replica in sync was left, so each one that was out has a part in it.
        let is_leaderless = change.after.leader.is_none() && !self.is_first_step(&change);
        if change.moves_leader() && (is_leaderless || change.is_unclean()) {
            let replicas = change.after.replicas.iter();
            let out = replicas.filter_map(|replica| self.out_of_service(*replica, change.time));
            reasons.extend(out.map(Reason::from));
        }
        reasons
    }

    /// Who is noted in the ELR with a change, since the ISR is below the minimum (R6.30).
    fn enters_elr(&self, change: &Change) -> impl Iterator<Item = Reason> {
        let new = change.after.elr.iter().filter(|id| !change.before.elr.contains(id));
        let (kept, removed): (Vec<NodeId>, Vec<NodeId>) =
            new.partition(|id| change.after.replicas.contains(id));
        let kept = (!kept.is_empty()).then(|| {
            Reason::new(Because::EntersElr { replicas: kept }).by(self.controllers_minimum(change))
        });
        let removed =
            (!removed.is_empty()).then(|| Reason::new(Because::RemovedInElr { replicas: removed }));
        kept.into_iter().chain(removed)
    }

    /// What made the controller look at the partition at all.
    fn trigger(&self, change: &Change) -> Vec<Reason> {
        if let Some(first) = self.first_step(change) {
            return self.trigger(&first);
        }
        let (time, fact, faults) = (change.time, Some(change.fact), &self.faults);
        match change.cause {
            ChangeCause::IsrShrink => self.lagging(change),
            // A leader can report its recovery and propose a follower in the same request.
            ChangeCause::IsrExpand | ChangeCause::LeaderRecovered => self.joining(change),
            ChangeCause::BrokerFenced(broker) => {
                let because = match self.features().kraft {
                    true => Because::FencedLeavesIsr { broker },
                    false => Because::NodeGone { broker },
                };
                Reason::new(because).then(self.fencing(broker, fact))
            }
            ChangeCause::BrokerUnfenced(broker) => self.coming_back(broker, time),
            ChangeCause::BrokerRegistered(broker) => {
                let fault = || Vec::from_iter(faults.last_at(broker, time).map(Reason::from));
                let end = self.halted_without_room(broker, time).unwrap_or_else(fault);
                Reason::new(Because::UncleanRestart { broker }).then(end)
            }
            ChangeCause::LogDirFailed(broker) => {
                let failed = self.disk_failure(broker, time);
                Reason::new(Because::LogDirLost { broker }).then(failed)
            }
            ChangeCause::ControlledShutdown(broker) => self.stopping(broker, fact),
            ChangeCause::LeaderElection => self.asked_or_rebalanced(change).into_iter().collect(),
            ChangeCause::Reassignment => self.reassigned(change),
            ChangeCause::ConfigChange if self.features().kraft && !change.moves_leader() => {
                vec![Reason::new(Because::ElrCleared)]
            }
            ChangeCause::ConfigChange => vec![Reason::new(Because::Asked)],
            ChangeCause::TopicCreated
            | ChangeCause::TopicDeleted
            | ChangeCause::DirectoryAssignment => Vec::new(),
        }
    }

    /// The administrator's request, and that it is complete where it is.
    fn reassigned(&self, change: &Change) -> Vec<Reason> {
        let proposed = in_chain(&self.chain(Some(change.fact)), |_, event| {
            matches!(event, Event::IsrExpandProposed { .. }).then_some(())
        });
        let mut reasons = if proposed.is_some() { self.joining(change) } else { Vec::new() };
        let is_it = |action: &Action| matches!(action, Action::Reassign { .. });
        let reason = Reason::new(Because::Asked);
        reasons.push(self.move_asked(change).unwrap_or_else(
            || match self.asked(change.fact, is_it) {
                Some((time, id)) => reason.at(time, id),
                None => reason,
            },
        ));
        reasons
    }

    /// Only what happened to nodes and links, and what people asked for, behind a change.
    pub(crate) fn faults_behind(&self, change: &Change) -> Vec<Reason> {
        let mut reasons = self.trigger(change);
        reasons.retain(|reason| {
            matches!(reason.because, Because::Fault(_) | Because::Asked)
                || reason.because.is_handover()
        });
        reasons
    }

    /// The proposal behind a change: among its causes or, where the leader sent it along with the
    /// next request because one was under way (R5.21), the last one before it.
    fn proposed<T>(
        &self,
        change: &Change,
        of: impl Fn(NodeId, Event) -> Option<T>,
    ) -> Option<(FactId, Time, T)> {
        in_chain(&self.chain(Some(change.fact)), &of).or_else(|| {
            self.last(change.fact, |entry| match entry.event {
                TraceEvent::Node(event) => of(entry.node, event),
                TraceEvent::World(_) => None,
            })
        })
    }

    /// Members that had fallen behind, as the leader found at its tick (R5.1, R5.2).
    fn lagging(&self, change: &Change) -> Vec<Reason> {
        let proposed = self.proposed(change, |node, event| match event {
            Event::IsrShrinkProposed { partition: p, .. } if p == change.partition => Some(node),
            _ => None,
        });
        let Some((last, found, leader)) = proposed else { return Vec::new() };
        let facts = self.facts();
        let first = facts.partition_point(|(_, fact)| fact.time < found);
        let end = facts.partition_point(|(id, _)| *id <= last);
        let own = facts[first..end].iter().filter(|(_, fact)| fact.node == leader);
        own.flat_map(|(id, fact)| self.behind(change.partition, *id, fact)).collect()
    }

    /// A link between two nodes that the script makes slow from the start on.
    pub(super) fn slow_link(&self, replica: NodeId, leader: NodeId) -> Option<Reason> {
        let environment = &self.run.schedule().environment;
        let mut links = environment.links.iter().rev();
        let own = links.find(|own| self.faults.joins(&own.link, replica, leader));
        let between =
            LinkSpec { from: Endpoint::Node(leader), to: Endpoint::Node(replica), both: true };
        let latency = own.and_then(|own| own.latency).unwrap_or(environment.latency);
        let link = own.map_or(between, |own| own.link);
        (latency >= SLOW).then(|| Reason::new(Because::SlowLink { link, latency }))
    }

    /// How a replica had fallen behind, if a fact proposes to remove it from this partition's ISR.
    fn behind(&self, own: PartitionId, id: FactId, fact: &Fact) -> Vec<Reason> {
        let (leader, found, features) = (fact.node, fact.time, self.features());
        let (replica, caught_up) = match fact.event {
            TraceEvent::Node(Event::IsrShrinkProposed { partition, replica, caught_up })
                if partition == own =>
            {
                (replica, caught_up)
            }
            _ => return Vec::new(),
        };
        let since = (caught_up != Time::NEVER).then_some(caught_up);
        let lag = self.lag_time_max(leader);
        let length = lag.map_or(0, |setting| setting.number());
        let checks = Micros(if features.isr_checked_twice_a_lag { length / 2 } else { length });
        let (because, setting) = if features.lag_by_time_only {
            (Because::NotCaughtUp { replica, leader, since, checks }, lag)
        } else {
            let behind = self.behind_by(own, leader, replica, found);
            let messages = Setting::of_broker(self.run, leader, "replica.lag.max.messages", |it| {
                Value::Number(it.replica_lag_max_messages)
            });
            match messages.filter(|max| behind.unsigned_abs() > max.number()) {
                Some(max) => (Because::TooFarBehind { replica, leader, behind, checks }, Some(max)),
                None => (Because::Silent { replica, leader, checks }, lag),
            }
        };
        let mut reasons = vec![Reason::new(because).at(found, id).by(setting)];
        let from = since.unwrap_or(Time::ZERO);
        let went_on = self.log_end(own, replica, found) > self.log_end(own, replica, from);
        if !features.caught_up_by_previous_fetch && features.lag_by_time_only && went_on {
            reasons.push(Reason::new(Because::OnlyTheEndCounts { replica }));
        }
        reasons.extend(self.holdup(replica, Some(own), (from, found)));
        let halted = self.halted_without_room(replica, found);
        reasons.extend(halted.filter(|all| all[0].time >= Some(from)).map(|mut all| all.remove(0)));
        reasons.extend(self.kept_back(replica, leader, (from, found)));
        reasons
    }

    /// How many records a replica had left to fetch, as its leader knew at a time. Asked for by the
    /// rule of 0.8 alone, so nobody else pays for the replay.
    fn behind_by(&self, of: PartitionId, leader: NodeId, replica: NodeId, time: Time) -> Offset {
        let own = self.view_of(of, leader, time);
        let left = own.and_then(|own| {
            let remote = own.remotes.iter().find(|remote| remote.broker == replica)?;
            Some(own.log_end_offset - remote.log_end_offset.max(0))
        });
        left.unwrap_or(0)
    }

    pub(super) fn lag_time_max(&self, leader: NodeId) -> Option<Setting> {
        Setting::of_broker(self.run, leader, "replica.lag.time.max.ms", |config| {
            Value::Duration(config.replica_lag_time_max_ms)
        })
    }

    /// The fetch that met the conditions of R5.10, and how the replica came to be out.
    fn joining(&self, change: &Change) -> Vec<Reason> {
        let partition = change.partition;
        let Some((id, time, (leader, replica, offset))) = self.expansion_proposed(change) else {
            return Vec::new();
        };
        let (epoch, start) = self.leads_in((partition, leader), id);
        let own = self.replica(partition, leader).and_then(|own| own.high_watermark.at(time));
        let high_watermark = own.unwrap_or(0).min(offset);
        let asked = match (self.features().isr_join_needs_epoch_start, self.checks_active()) {
            (false, _) => JoinRule::HighWatermark,
            (true, false) => JoinRule::EpochStart,
            (true, true) => JoinRule::Active,
        };
        let caught_up =
            Because::CaughtUp { replica, leader, offset, high_watermark, epoch, start, asked };
        let mut reasons = vec![Reason::new(caught_up).at(time, id)];
        reasons.extend(self.wrongly_joined(change));
        if change.before.is_reassigning() && !change.after.is_reassigning() {
            let adding = &change.before.adding_replicas;
            let added = if adding.is_empty() { vec![replica] } else { adding.clone() };
            reasons.push(Reason::new(Because::ReassignmentComplete { added }));
        }
        let left = self.last_change(partition, time, |change| {
            change.before.isr.contains(&replica) && !change.after.isr.contains(&replica)
        });
        let since = left.as_ref().map_or(Time::ZERO, |left| left.time);
        reasons.extend(self.holdup(replica, Some(partition), (since, time)));
        if let Some(left) = left {
            reasons.push(left.reason(Because::WasOut { replica, since: left.time }));
            reasons.extend(self.what_ended(partition, replica, leader, (left.time, time)));
        }
        reasons
    }

    /// What a leader proposed that led to a change: who leads, who is to join, and which offset
    /// that replica had fetched up to.
    fn expansion_proposed(&self, of: &Change) -> Option<(FactId, Time, (NodeId, NodeId, Offset))> {
        self.proposed(of, |node, event| match event {
            Event::IsrExpandProposed { partition, replica, offset }
                if partition == of.partition =>
            {
                Some((node, replica, offset))
            }
            _ => None,
        })
    }

    /// The epoch in which a broker leads a partition just before a fact, and where that starts.
    fn leads_in(&self, own: (PartitionId, NodeId), before: FactId) -> (LeaderEpoch, Offset) {
        let role = self.last_role(own, |role| role.fact < before && role.leads());
        // No event says that the first leader became one.
        role.map_or((0, 0), |role| (role.epoch, role.start))
    }

    /// Whether fenced brokers may not join an ISR (KIP-841); ZooKeeper's controller never looked.
    fn checks_active(&self) -> bool {
        let features = self.features();
        features.kraft && features.isr_members_must_be_active && features.leader_checks_isr_members
    }

    /// What a newer rule would have asked for, and the joining replica did not have.
    pub(crate) fn wrongly_joined(&self, change: &Change) -> Vec<Reason> {
        let mut reasons = Vec::new();
        let proposed = self.expansion_proposed(change);
        let proposed = proposed.filter(|(.., (_, replica, _))| change.after.isr.contains(replica));
        let Some((id, time, (leader, replica, offset))) = proposed else { return reasons };
        let (epoch, start) = self.leads_in((change.partition, leader), id);
        if !self.features().isr_join_needs_epoch_start && offset < start {
            let because = Because::BelowEpochStart { replica, epoch, start, offset };
            reasons.push(Reason::new(because).at(time, id));
        }
        if let Some(since) = self.fenced_since(replica, id, time) {
            reasons.push(Reason::new(Because::FencedJoins { replica, since }));
        }
        let up = TraceEvent::World(WorldEvent::ProcessUp);
        let restarted = self.last_time(replica, up, change.fact).filter(|(_, at)| *at > time);
        if let Some((up, restarted)) = restarted
            && !self.features().isr_members_checked_by_epoch
        {
            let because = Because::StaleProposal { replica, leader, proposed: time, restarted };
            reasons.push(Reason::new(because).at(restarted, up));
            let (controller, under_way) = (self.session_keeper(time), (time, change.time));
            reasons.extend(self.fault_between(leader, controller, under_way));
            reasons.extend(self.faults.disk_of(replica, under_way).map(Reason::from));
        }
        reasons
    }

    /// The last fault between two nodes that had begun at one time and was over at another.
    pub(super) fn recovered(&self, a: NodeId, b: NodeId, times: Interval) -> Option<Reason> {
        let ((begun, over), faults) = (times, &self.faults);
        let was_between =
            |fault: &&Fault| faults.between(a, b, (fault.time, fault.time)) == Some(**fault);
        let ended = |fault: &&Fault| fault.until.is_some_and(|until| until <= over);
        let mut all = faults.all.iter().rev().filter(|fault| fault.time <= begun);
        let fault = all.find(|fault| ended(fault) && was_between(fault))?;
        Some(Reason::new(Because::Recovered(*fault)).at(fault.until?, fault.fact))
    }

    /// What let a replica catch up again: its broker came back, or a fault was over.
    fn what_ended(
        &self,
        partition: PartitionId,
        replica: NodeId,
        leader: NodeId,
        (since, time): Interval,
    ) -> Vec<Reason> {
        let back = self.coming_back(replica, time);
        if back.first().is_some_and(|reason| reason.time.is_some_and(|at| at >= since)) {
            return back;
        }
        // If nothing was mended, it follows another leader, which it reaches.
        let over = self.recovered(replica, leader, (since, time)).or_else(|| {
            let moved = self.last_change(partition, time, |change| {
                change.after.leader == Some(leader) && change.moves_leader()
            });
            moved.filter(|moved| moved.time > since).map(|moved| self.new_leader(&moved))
        });
        over.into_iter().collect()
    }

    /// Why a broker does not fetch from a new leader: it cannot reach it, or has not heard of it.
    pub(super) fn not_told(&self, replica: NodeId, leader: NodeId, at: Time) -> Option<Reason> {
        let controller = self.controller_at(at).unwrap_or(self.run.schedule().controller);
        let unheard = self.fault_between(replica, controller, (at, at));
        unheard.or_else(|| self.fault_between(replica, leader, (at, at)))
    }

    /// The script makes the leader slow to send its answers.
    pub(super) fn slow_answers(&self, leader: NodeId) -> Option<Reason> {
        let setting = Setting::of_broker(self.run, leader, "fetch.send.time", |config| {
            Value::Duration(config.fetch_send_time)
        });
        let slow = setting.filter(|setting| setting.number() > 0)?;
        Some(Reason::new(Because::SlowAnswers { leader }).by(slow))
    }

    /// Since when the ISR has been so, and what faults are behind that.
    pub(super) fn shrunk_since(&self, of: PartitionId, isr: &[NodeId], time: Time) -> Vec<Reason> {
        let Some(change) = self.last_change(of, time, |change| change.makes_isr(isr)) else {
            return Vec::new();
        };
        let because = Because::IsrSince { isr: isr.to_vec(), time: change.time };
        let left = change.after.replicas.iter().filter(|replica| !isr.contains(replica));
        let failed = left.filter_map(|replica| self.out_of_service(*replica, change.time));
        let behind = self.change_faults(&change).into_iter().chain(failed.map(Reason::from));
        change.reason(because).then(behind)
    }

    /// The faults behind this change and, while the ISR only shrank, behind those before it.
    fn change_faults(&self, change: &Change) -> Vec<Reason> {
        let earlier = self.changes(change.partition).rev().skip_while(|it| it.fact > change.fact);
        let shrank = earlier.take_while(|it| {
            let was_whole = it.fact < change.fact && it.after.isr.len() == it.after.replicas.len();
            it.after.isr.len() <= it.before.isr.len() && !was_whole
        });
        let mut shrank: Vec<Change> = shrank.collect();
        shrank.reverse();
        shrank.iter().flat_map(|change| self.faults_behind(change)).collect()
    }
}

/// A link slower than this from the start on is worth a word.
const SLOW: Micros = Micros::from_millis(50);
