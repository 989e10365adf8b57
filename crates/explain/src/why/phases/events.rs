//! The events around a phase: those that brought its waits about, and those of its end.

use highwater_protocol::group::Departure;
use highwater_protocol::{
    ChangeCause, ErrorCode, Event, NodeId, PartitionId, Time, order, transaction,
};
use highwater_sim::Process;
use highwater_sim::ledger::Interval;
use highwater_sim::waits::{Ending, Outage, Phase, Wait, WaitKind, Waiter};

use super::AT_ONCE;
use crate::why::{FaultKind, Setting, Stage, StageKind, Value, Why};

impl Why<'_> {
    /// What the nodes of a phase's chain decided when it ended.
    #[expect(clippy::too_many_lines, reason = "a flat match over the events")]
    pub(super) fn results(&self, phase: &Phase, outage: Outage) -> Vec<Stage> {
        use WaitKind::*;
        let has = |kinds: &[WaitKind]| phase.chain.iter().any(|wait| kinds.contains(&wait.kind));
        let is_about = |id| {
            phase.chain.iter().any(|wait| wait.partition == Some(id))
                || id == outage.partition && outage.waiter == Waiter::Partition
        };
        let is_awaited = |node: NodeId| phase.chain.iter().any(|wait| wait.peers.contains(&node));
        let around = (
            Time(phase.to.0.saturating_sub(AT_ONCE.0)).max(phase.from + AT_ONCE),
            phase.to + AT_ONCE,
        );
        let mut results: Vec<Stage> = self.come_up(phase, around);
        for (fact, time, node, event) in self.events(around) {
            let stage = |kind, node| Some(Stage::new(kind, node, (time, time)));
            let result = match event {
                Event::PartitionChanged { partition, .. } if is_about(partition) => {
                    let Some(change) = self.change(partition, fact) else { continue };
                    let is_confirmed = change.cause == ChangeCause::IsrShrink && has(&[IsrChange]);
                    results.extend(stage(StageKind::Confirmed, node).filter(|_| is_confirmed));
                    Stage::of_change(&change).filter(|own| {
                        own.kind != StageKind::Isr
                            || phase.chain.iter().any(|wait| depends_on_isr(wait, own))
                    })
                }
                Event::RequestTimedOut { .. }
                    if has(&[RecentFollowers])
                        && phase.chain[0].node == node
                        && phase.setting() != Some("request.timeout.ms")
                        && self.run.producer_index(node).is_some() =>
                {
                    Some(self.retry(node, time, ErrorCode::RequestTimedOut))
                }
                Event::ControllerElected { broker, .. }
                    if has(&[Controller, NoController, BrokerSession, NewBrokerSession]) =>
                {
                    stage(StageKind::Controller, broker)
                }
                Event::Retried {
                    partition, error: error @ ErrorCode::NotLeaderOrFollower, ..
                } if partition == outage.partition
                    && !phase.is_retry()
                    && has(&[NewLeader])
                    && phase.chain[0].node == node =>
                {
                    stage(StageKind::Retried, node).map(|own| Stage { error: Some(error), ..own })
                }
                Event::BrokerRegistered { broker }
                    if is_awaited(broker) && phase.setting().is_some() =>
                {
                    stage(StageKind::Registered, broker)
                }
                Event::MemberRemoved { member, .. } if is_awaited(member) => {
                    stage(StageKind::MemberRemoved, member)
                }
                Event::Assigned { partition }
                    if partition == outage.partition
                        && self.group_of(node).map(Waiter::Group) == Some(outage.waiter) =>
                {
                    stage(StageKind::Assigned, node)
                        .map(|own| Stage { partition: Some(partition), ..own })
                }
                Event::TransactionTimedOut { .. } if has(&[TransactionEnd]) => {
                    stage(StageKind::TimedOut, node)
                }
                Event::TransactionFenced { .. } if has(&[TransactionEnd]) => {
                    stage(StageKind::TakenOver, node)
                }
                _ => None,
            };
            if let Some(result) = result {
                results.retain(|known| {
                    !result.supersedes(known)
                        && (known.kind, known.node, known.partition)
                            != (result.kind, result.node, result.partition)
                });
                results.push(result);
            }
        }
        let elected = self
            .events((phase.from, phase.to))
            .rfind(|fact| matches!(fact.3, Event::ControllerActivated { .. }))
            .filter(|_| has(&[ControllerElection, Quorum]));
        results.extend(
            elected.map(|(_, time, node, _)| Stage::new(StageKind::Controller, node, (time, time))),
        );
        if results.is_empty() {
            results.extend(
                self.marked(phase, outage.partition).or_else(|| self.progress(phase, outage)),
            );
        }
        order::sort_by_key(&mut results, |stage| {
            (stage.when.0, stage.kind != StageKind::Registered)
        });
        results
    }

    /// The nodes of a chain that finished their start within an interval.
    fn come_up(&self, phase: &Phase, around: Interval) -> Vec<Stage> {
        let starting = phase.chain.iter().filter(|wait| wait.kind == WaitKind::Starting);
        let stages = starting.filter_map(|&Wait { node, .. }| {
            let time = if self.run.schedule().broker(node).is_some() {
                self.events(around)
                    .find(|fact| {
                        fact.3 == Event::BrokerUnfenced { broker: node }
                            || (fact.2, fact.3) == (node, Event::BrokerRunning)
                    })?
                    .1
            } else {
                Some(phase.to).filter(|time| {
                    self.run.probe(*time, |probe| probe.process(node)) == Process::Running
                })?
            };
            Some(Stage::new(StageKind::Running, node, (time, time)))
        });
        stages.collect()
    }

    fn marked(&self, phase: &Phase, id: PartitionId) -> Option<Stage> {
        let open = phase.chain.iter().find(|wait| wait.kind == WaitKind::OpenTransaction)?;
        let stable = self.run.history().last_stable(id)?;
        let writer = open.peer().and_then(|node| self.run.producer_index(node));
        let spans = writer.iter().flat_map(|own| &self.run.history().producers[*own].transactions);
        let mut ends = spans.filter_map(|span| span.ended);
        let kind = match ends.find(|(time, _)| (phase.seen..=phase.to + AT_ONCE).contains(time)) {
            Some((_, transaction::Ending::Committed)) | None => StageKind::Marked,
            Some(_) => StageKind::MarkedAborted,
        };
        (stable.at(phase.to) > stable.at(phase.seen))
            .then(|| Stage::new(kind, open.node, (phase.to, phase.to)))
    }

    /// The message or the crash that ended a phase without a timer or a decision.
    fn progress(&self, phase: &Phase, Outage { waiter, partition, .. }: Outage) -> Option<Stage> {
        let find = |kind| {
            phase.chain.iter().find(|wait| wait.kind == kind && phase.ending == Ending::Progress)
        };
        let when = (phase.to, phase.to);
        if let (Ending::Action(index), Some(first)) = (&phase.ending, phase.chain.first()) {
            let crash = self
                .faults
                .of_action(*index)
                .filter(|fault| fault.kind == FaultKind::Crashed(first.node))?;
            return Some(Stage::new(StageKind::Ended, first.node, (crash.time, crash.time)));
        }
        if let Some(wait) = find(WaitKind::MetadataUpdate) {
            let next = self.run.probe(phase.to, |probe| probe.chain(waiter, partition));
            let is_free = phase.obstacles().all(|own| !own.kind.is_fault());
            return (is_free && !next.contains(wait))
                .then(|| Stage::new(StageKind::Heard, wait.node, when));
        }
        let wait = find(WaitKind::Followers).or(find(WaitKind::RecentFollowers))?;
        let (id, mark) = (wait.partition?, &self.partition(wait.partition?)?.high_watermark);
        let reached = mark.at(phase.to).filter(|now| Some(*now) > mark.at(phase.seen))?;
        wait.peers.iter().all(|peer| self.log_end(id, *peer, phase.to) >= reached).then(|| Stage {
            others: wait.peers.clone(),
            ..Stage::new(StageKind::Fetched, wait.node, when)
        })
    }

    /// The events behind a wait that are no faults of the script.
    #[expect(clippy::too_many_lines, reason = "a flat match over the waits")]
    pub(super) fn origins(&self, wait: &Wait, phase: &Phase, outage: Outage) -> Vec<Stage> {
        use WaitKind::*;
        let id = outage.partition;
        let stage = |kind, node, time| Stage::new(kind, node, (time, time));
        let mut past = self.events((Time::ZERO, phase.seen)).rev();
        let found = match wait.kind {
            EligibleReplica => wait
                .partition
                .and_then(|own| self.registration(own, phase.seen))
                .filter(|state| state.replicas.len() == 1)
                .map(|_| Stage {
                    partition: wait.partition,
                    ..stage(StageKind::OnlyReplica, wait.node, phase.seen)
                }),
            IsrChange | IsrWrite => past
                .filter(|(_, _, node, event)| {
                    *node == wait.node && event.partition() == wait.partition
                })
                .find_map(|(_, time, node, event)| match event {
                    Event::IsrShrinkProposed { replica, .. }
                        if self.features().lag_by_time_only =>
                    {
                        let setting =
                            Setting::of_broker(self.run, node, "replica.lag.time.max.ms", |own| {
                                Value::Duration(own.replica_lag_time_max_ms)
                            });
                        Some(Some(Stage { setting, ..stage(StageKind::Lagged, replica, time) }))
                    }
                    Event::IsrExpandProposed { .. } => Some(None),
                    _ => None,
                })
                .flatten(),
            NewLeader if phase.from == outage.when.0 && !phase.is_retry() => {
                let change = wait.partition.and_then(|own| {
                    self.last_change(own, phase.seen, |change| change.moves_leader())
                });
                return change.map(|change| self.decision(&change)).unwrap_or_default();
            }
            BrokerSession => wait
                .peer()
                .filter(|broker| self.stopped_uncontrolled(*broker, phase.seen))
                .map(|broker| stage(StageKind::Uncontrolled, broker, phase.seen)),
            MemberSession | OldMemberSession => wait.timeout.and_then(|own| {
                let mut then = self.events((own.since, own.since));
                then.any(|fact| {
                    fact.2 == wait.node && matches!(fact.3, Event::CoordinatorLoaded { .. })
                })
                .then(|| stage(StageKind::Loaded, wait.node, own.since))
            }),
            Rebalance => return self.rebalance_origins(wait, phase, id),
            InitialRebalance => past
                .find(|fact| matches!(fact.3, Event::MemberRemoved { .. }))
                .and_then(|(_, time, _, event)| {
                    let Event::MemberRemoved { member, why: Departure::SessionTimeout, .. } = event
                    else {
                        return None;
                    };
                    let setting =
                        Setting::of_consumer(self.run, member, "session.timeout.ms", |own| {
                            Value::Duration(own.session_timeout_ms)
                        });
                    (self.run.history().groups.len() == 1)
                        .then(|| Stage { setting, ..stage(StageKind::Expelled, member, time) })
                }),
            Cut | RequestsCut | ResponsesCut if phase.obstacles().count() == 1 => {
                let is_steady = self.changes(id).all(|own| {
                    !own.moves_leader() || !(phase.from..=phase.to + AT_ONCE).contains(&own.time)
                });
                let leader = self
                    .registration(id, phase.seen)
                    .and_then(|state| state.leader)
                    .filter(|leader| is_steady && wait.peers == [*leader]);
                leader.map(|leader| stage(StageKind::StayedLeader, leader, phase.seen))
            }
            _ => None,
        };
        Vec::from_iter(found)
    }

    /// The member that began a rebalance, and the one that gave the partition up for it.
    fn rebalance_origins(&self, wait: &Wait, phase: &Phase, id: PartitionId) -> Vec<Stage> {
        let stage = |kind, node, time| Stage::new(kind, node, (time, time));
        let mut past = self.events((Time::ZERO, phase.seen)).rev();
        let own = wait.peer().and_then(|member| self.group_of(member));
        let start =
            past.find(|fact| own.is_some_and(|group| fact.3 == Event::RebalanceStarted { group }));
        let Some((_, start, ..)) = start else { return Vec::new() };
        let stages =
            self.events((start, phase.seen)).filter_map(|(_, time, node, event)| match event {
                Event::MemberJoined { group, member } if (time, Some(group)) == (start, own) => {
                    Some(stage(StageKind::Joined, member, time))
                }
                Event::MemberRemoved { group, member, why: Departure::Left }
                    if (time, Some(group)) == (start, own) =>
                {
                    Some(stage(StageKind::Left, member, time))
                }
                Event::Revoked { partition, lost: false }
                    if (partition, self.group_of(node)) == (id, own) =>
                {
                    Some(Stage { partition: Some(id), ..stage(StageKind::Revoked, node, time) })
                }
                _ => None,
            });
        stages.collect()
    }

    pub(crate) fn stopped_uncontrolled(&self, broker: NodeId, time: Time) -> bool {
        let last = self.faults.last_at(broker, time).map(|fault| fault.kind);
        matches!(last, Some(FaultKind::Stopped(_) | FaultKind::Restarted(_)))
            && self
                .run
                .schedule()
                .broker(broker)
                .is_some_and(|spec| !spec.config.controlled_shutdown_enable)
    }

    /// A producer's retry, with the client's or the leader's timeout if one ran out.
    pub(in crate::why) fn retry(&self, node: NodeId, time: Time, error: ErrorCode) -> Stage {
        let stage = |kind| Stage::new(kind, node, (time, time));
        let of_client = Setting::of_producer(self.run, node, "request.timeout.ms", |config| {
            Value::Duration(config.request_timeout_ms)
        });
        // A timeout closes the connection, and so fails the later requests too.
        let mut own = self.events((time, time)).filter(|(_, _, who, _)| *who == node);
        if own.any(|(.., event)| matches!(event, Event::RequestTimedOut { .. })) {
            return Stage { setting: of_client, ..stage(StageKind::Unanswered) };
        }
        if error != ErrorCode::RequestTimedOut {
            return Stage { error: Some(error), ..stage(StageKind::Retried) };
        }
        let spec = self.run.producer_index(node).map(|index| &self.run.schedule().producers[index]);
        let setting = match spec.and_then(|spec| spec.config.ack_timeout_ms) {
            Some(_) => Setting::of_producer(self.run, node, "ack.timeout.ms", |config| {
                Value::Duration(config.ack_timeout_ms.unwrap_or(config.request_timeout_ms))
            }),
            None => of_client,
        };
        Stage { setting, ..stage(StageKind::Unreplicated) }
    }
}

/// Whether a new ISR bears on a wait.
fn depends_on_isr(wait: &Wait, isr: &Stage) -> bool {
    use WaitKind::*;
    wait.partition == isr.partition
        && match wait.kind {
            Followers | RecentFollowers | MinIsr | Acks | IsrChange | IsrWrite
            | HighWatermarkCheck => wait.node == isr.node,
            kind => matches!(kind, InSync | EligibleReplica),
        }
}
