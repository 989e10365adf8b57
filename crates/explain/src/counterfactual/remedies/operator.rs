//! The remedies that change what an operator does, or remove a fault.

use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::ast::Statement;
use highwater_scenario::{Names, parse};
use highwater_sim::schedule::{RollWait, TimedAction};
use highwater_sim::waits::WaitKind;
use highwater_sim::{Action, ActionKind};

use super::{Edit, Remedies};
use crate::counterfactual::conduct::{Conduct, Rewrite, Who, statement};
use crate::counterfactual::{Change, Measure};
use crate::why::{Bug, Fault, FaultKind, Root, Row, StageKind, each_once};

/// How soon an operator can act on a wait.
const REACTION: Micros = Micros::from_secs(5);
/// A crashed application is started again after this time.
const RESTART: Micros = Micros::from_secs(1);
/// So many requests are left out, and so many failed nodes brought back, each by itself.
const EACH_MAX: usize = 3;

/// The whole second at which an operator acts on what happened at a time.
pub(in crate::counterfactual) fn reaction_to(time: Time) -> Time {
    Time((time + REACTION).0 / 1_000_000 * 1_000_000)
}

impl Remedies<'_> {
    fn named(&self, name: impl Fn(&crate::message::Names) -> String) -> Who {
        highwater_words::Lang::ALL
            .map(|(lang, _)| name(&crate::message::Names::new(self.why.run(), lang)))
    }

    fn who(&self, node: NodeId) -> Who {
        self.named(|names| names.node(node))
    }

    /// The script with some actions at other times, or without them if `new` gives no time.
    fn rewritten(&self, conduct: Conduct, new: &dyn Fn(u32, &TimedAction) -> Option<Time>) -> Edit {
        let Some((text, plan)) = self.script else { return Vec::new() };
        let all = || (0..).zip(plan.schedule.actions.iter().zip(&plan.action_lines));
        let changed = all().filter(|(index, (own, _))| new(*index, own) != Some(own.at));
        let lines = each_once(changed.map(|(_, (_, line))| *line));
        let names = Names::new(&plan.schedule);
        let kept = all().filter(|(_, (_, line))| lines.contains(line));
        let with = kept
            .filter_map(|(index, (own, _))| Some((new(index, own)?, names.action(&own.action))));
        let without = lines.iter().filter_map(|line| text.lines().nth(*line as usize - 1));
        let rewrite =
            Rewrite { conduct, without: without.map(statement).collect(), with: with.collect() };
        Vec::from_iter((!lines.is_empty()).then_some(Change::Measure(Measure::Rewrite(rewrite))))
    }

    /// The script without the whole lines of some actions.
    fn without_lines(&self, conduct: Conduct, is_it: &dyn Fn(u32, &Action) -> bool) -> Edit {
        let Some((_, plan)) = self.script else { return Vec::new() };
        let all = (0..).zip(plan.schedule.actions.iter().zip(&plan.action_lines));
        let lines: Vec<u32> =
            all.filter(|(index, (own, _))| is_it(*index, &own.action)).map(|it| *it.1.1).collect();
        self.rewritten(conduct, &|index, own| {
            (!lines.contains(&plan.action_lines[index as usize])).then_some(own.at)
        })
    }

    /// The faults of all obstacles of a root's row.
    fn faults(&self, root: &Root) -> Vec<Fault> {
        let same = self.diagnosis.of(root.kind).filter(|own| own.row == root.row);
        each_once(same.flat_map(|own| &own.wait).flat_map(|(own, _)| own.faults.iter().copied()))
    }

    /// Cures a pause, a slow disk or broker, or a link. A crash stays.
    pub(super) fn repair(&self, root: &Root) -> Edit {
        let faults = self.faults(root);
        let conduct = |fault: &Fault| match fault.kind {
            FaultKind::Paused(node) => Some(Conduct::CurePauses(self.who(node))),
            FaultKind::DiskFilled(node) => Some(Conduct::MakeRoom(self.who(node))),
            FaultKind::SlowDisk(node, _) | FaultKind::LogDirFailed(node) => {
                Some(Conduct::RepairDisk(self.who(node)))
            }
            FaultKind::SlowBroker(node, _) => Some(Conduct::RepairBroker(self.who(node))),
            FaultKind::Cut(_) => Some(Conduct::RepairLink),
            FaultKind::Slowed(..) => Some(Conduct::FasterLink),
            _ => None,
        };
        let own = root.wait.iter().flat_map(|(obstacle, _)| &obstacle.faults);
        if let Some(first) = own.clone().find_map(conduct) {
            let same = faults.iter().filter(|fault| conduct(fault).as_ref() == Some(&first));
            let same: Vec<u32> = same.map(|fault| fault.action).collect();
            return self.rewritten(first, &|index, own| (!same.contains(&index)).then_some(own.at));
        }
        let is_narrow = root.waits_for(WaitKind::Bandwidth) || root.waits_for(WaitKind::SlowLink);
        let Some((text, _)) = self.script.filter(|_| is_narrow) else { return Vec::new() };
        let script = parse(text).0;
        let links = script.statements().filter(|(_, own)| matches!(own, Statement::Link { .. }));
        let without = links.map(|(line, _)| statement(&text[line.span.range()])).collect();
        let rewrite = Rewrite { conduct: Conduct::FasterLink, without, with: Vec::new() };
        vec![Change::Measure(Measure::Rewrite(rewrite))]
    }

    /// Starts a failed process soon after its failure.
    pub(super) fn bring_back(&self, root: &Root) -> Vec<Edit> {
        let (schedule, names) = (self.schedule(), Names::new(self.schedule()));
        let mut faults = Vec::from_iter(root.wait.iter().flat_map(|(own, _)| &own.faults));
        highwater_protocol::order::sort_by_key(&mut faults, |fault| fault.time);
        let sooner = faults.into_iter().filter_map(|fault| {
            let node = fault.kind.node().filter(|_| !fault.kind.is_slow())?;
            let is_producer = self.why.run().producer_index(node).is_some();
            let at = if is_producer { fault.time + RESTART } else { reaction_to(fault.time) };
            let undo = schedule.actions[fault.action as usize].action.undo()?;
            let conduct = match is_producer {
                true => Conduct::RestartProducer(self.named(|names| names.writer(node))),
                false => Conduct::BringBack(self.who(node), at),
            };
            let rewrite =
                Rewrite { conduct, without: Vec::new(), with: vec![(at, names.action(&undo))] };
            (at < fault.until.unwrap_or(schedule.end))
                .then(|| vec![Change::Measure(Measure::Rewrite(rewrite))])
        });
        sooner.take(EACH_MAX).collect()
    }

    pub(super) fn wait_for_isr(&self, root: &Root) -> Edit {
        let Some((stop, missing)) = root.wait.as_ref().and_then(|(own, _)| own.hurried) else {
            return Vec::new();
        };
        let (actions, Some(node)) = (&self.schedule().actions, stop.kind.node()) else {
            return Vec::new();
        };
        if let Action::Restart { wait, .. } = actions[stop.action as usize].action {
            return Vec::from_iter(
                matches!(wait, RollWait::Fixed(_)).then_some(Change::RestartInSync),
            );
        }
        if self.faults(root).iter().filter(|own| matches!(own.kind, FaultKind::Stopped(_))).count()
            > 2
        {
            return self.one_at_a_time(root);
        }
        let changes = root.partition.and_then(|id| self.why.run().history().partition(id));
        let mut changes = changes.into_iter().flat_map(|own| &own.changes);
        let back = changes
            .find(|(time, _, own)| *time > stop.time && own.registration.isr.contains(&missing));
        // Without the stop, the other broker may take a little longer.
        let delay = back.map(|(time, ..)| reaction_to(*time).since(stop.time));
        let start =
            actions.iter().position(|own| own.at >= stop.time && own.action == Action::Start(node));
        self.rewritten(Conduct::Postpone(self.who(node), self.who(missing)), &|index, own| {
            let is_moved = index == stop.action || Some(index as usize) == start;
            if is_moved {
                Some(own.at + delay?).filter(|at| *at <= self.schedule().end)
            } else {
                Some(own.at)
            }
        })
    }

    /// A rolling restart in place of planned stops that overlap. It never replaces a crash.
    pub(super) fn one_at_a_time(&self, root: &Root) -> Edit {
        let (actions, now) = (&self.schedule().actions, self.why.run().now());
        let state = root.partition.and_then(|id| self.why.registration(id, now));
        let is_its = |node: &NodeId| state.is_some_and(|own| own.replicas.contains(node));
        let stops = actions.iter().filter_map(|own| match own.action {
            Action::Stop(node) if is_its(&node) => Some((own.at, node)),
            _ => None,
        });
        let stops: Vec<(Time, NodeId)> = stops.collect();
        let brokers = each_once(stops.iter().map(|(_, node)| node.0));
        let returns = |(at, node): &(Time, NodeId)| {
            actions.iter().any(|own| own.at >= *at && own.action == Action::Start(*node))
        };
        let has_crash = actions.iter().any(|own| {
            own.action.kind() == ActionKind::Crash
                && own.action.node().is_some_and(|it| brokers.contains(&it.0))
        });
        let is_planned = brokers.len() > 1
            && brokers.len() == stops.len()
            && stops.iter().all(returns)
            && !has_crash;
        Vec::from_iter(
            is_planned
                .then(|| Change::Measure(Measure::OrderlyRestart { at: stops[0].0, brokers })),
        )
    }

    /// Only the first of the replicas loses its power.
    pub(super) fn separate_power(&self, root: &Root) -> Edit {
        let nodes = self.without_power(root);
        let stages = root.evidence.stages.iter().filter(|own| own.kind == StageKind::Unflushed);
        let (Some(time), [_, others @ ..]) = (stages.map(|own| own.when.0).max(), &nodes[..])
        else {
            return Vec::new();
        };
        self.rewritten(Conduct::SeparatePower, &|_, own| {
            let is_spared = matches!(own.action, Action::PowerLoss(node) if others.contains(&node));
            (!is_spared || own.at != time).then_some(own.at)
        })
    }

    /// Before a broker returns with an empty disk.
    pub(super) fn elect_by_hand(&self, root: &Root) -> Edit {
        let lost = root.stage.as_ref().filter(|stage| stage.kind == StageKind::DiskLost);
        let mut actions = self.schedule().actions.iter();
        let start = actions.find(|own| {
            lost.is_some_and(|it| own.at >= it.when.0 && own.action == Action::Start(it.node))
        });
        let at = start.map(|own| Time(own.at.0.saturating_sub(1_000_000)));
        Vec::from_iter(at.map(|at| Change::Measure(Measure::ElectByHand(at))))
    }

    /// Shuts down a broker that keeps its session and holds a client up: the one follower that is
    /// behind, or else the leader.
    pub(super) fn stop_blocking(&self, root: &Root) -> Edit {
        use WaitKind::{Down, Followers, Paused, PowerOff, RecentFollowers};
        let change = root.wait.as_ref().and_then(|(obstacle, hold)| {
            let wait = hold.find(&[Followers, RecentFollowers])?;
            let broker = if let [only] = wait.peers[..] { only } else { wait.node };
            let at = reaction_to(obstacle.when.0);
            let is_fenced_soon = hold.find(&[Down, Paused, PowerOff]).is_some();
            let measure = Measure::StopBlocking { broker: broker.0, at };
            (!is_fenced_soon && at < obstacle.when.1).then_some(Change::Measure(measure))
        });
        Vec::from_iter(change)
    }

    /// The workaround for a bug that no release fixes.
    pub(super) fn avoid(&self, root: &Root, bug: Bug) -> Edit {
        let minimum = self.topic(root).map_or(0, |own| self.schedule().min_insync_replicas(own));
        let is_of_link = |kind| matches!(kind, FaultKind::Slowed(..) | FaultKind::Cut(_));
        let link = root.evidence.fault(is_of_link).map(|fault| fault.action);
        if bug == Bug::OldMinimum {
            // At the start, all replicas are in sync.
            return self.rewritten(Conduct::Avoid(bug), &|_, own| match own.action {
                Action::SetTopicConfig { key: ConfigKey::MinInsyncReplicas, .. }
                | Action::SetClusterConfig { key: ConfigKey::MinInsyncReplicas, .. } => {
                    Some(Time::ZERO)
                }
                _ => Some(own.at),
            });
        }
        self.without_lines(Conduct::Avoid(bug), &|index, action| match (bug, action) {
            (Bug::RemovedInElr, Action::Reassign { replicas: Some(replicas), .. }) => {
                (replicas.len() as i64) < minimum
            }
            _ => bug == Bug::ForgottenProposal && Some(index) == link,
        })
    }

    /// Each of the administrator's requests on a root's topic, left out.
    pub(super) fn without_requests(&self, root: &Root) -> Vec<Edit> {
        let id = root
            .partition
            .and_then(|id| self.why.run().history().partition(id))
            .map(|it| it.topic.0);
        let is_wanted = root.kind != Some(highwater_sim::ledger::harms::Kind::Unfinished)
            && root.row != Row::KnownBug;
        let Some((text, plan)) = self.script.filter(|_| is_wanted) else { return Vec::new() };
        let requests = plan.schedule.actions.iter().zip(&plan.action_lines).filter(|(own, _)| {
            match own.action {
                Action::SetTopicConfig { topic, .. } | Action::Reassign { topic, .. } => {
                    Some(topic) == id
                }
                Action::SetClusterConfig { .. } => true,
                _ => false,
            }
        });
        let lines = requests.filter_map(|(_, line)| text.lines().nth(*line as usize - 1));
        let lines = each_once(lines.map(statement)).into_iter().take(EACH_MAX);
        lines.map(|line| vec![Change::Measure(Measure::LeaveOut(line))]).collect()
    }
}
