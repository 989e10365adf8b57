//! The remedies that change what an operator does.

use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Micros, NodeId, Time, order};
use highwater_scenario::Names;
use highwater_scenario::ast::Ids;
use highwater_sim::Action;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::TimedAction;
use highwater_sim::waits::WaitKind;

use super::{Edit, Remedies};
use crate::counterfactual::measures::statement;
use crate::counterfactual::rewrite::{Conduct, Rewrite, Who};
use crate::counterfactual::{Change, Measure};
use crate::diagnosis::RootCause;
use crate::why::{Bug, Fault, FaultKind, StageKind};

/// How soon an operator can act on a wait.
const REACTION: Micros = Micros::from_secs(5);

/// The whole second at which an operator acts on what happened at a time.
pub(super) fn reaction_to(time: Time) -> Time {
    Time((time + REACTION).0 / 1_000_000 * 1_000_000)
}

impl Remedies<'_> {
    pub(super) fn named(&self, name: impl Fn(&crate::message::Names) -> String) -> Who {
        highwater_words::Lang::ALL
            .map(|(lang, _)| name(&crate::message::Names::new(self.why.run(), lang)))
    }

    pub(super) fn who(&self, node: NodeId) -> Who {
        self.named(|names| names.node(node))
    }

    /// The script without the actions at some indices, and with others.
    pub(super) fn rewritten(
        &self,
        conduct: Conduct,
        without: Vec<u32>,
        with: Vec<(Time, String)>,
    ) -> Edit {
        let is_empty = without.is_empty() && with.is_empty() && conduct != Conduct::WiderLinks;
        let Some((_, plan)) = self.script.filter(|_| !is_empty) else { return Vec::new() };
        let both = |index| [&plan.schedule, self.schedule()].map(|it| &it.actions[index as usize]);
        let mut without = Vec::from_iter(without.into_iter().flat_map(both).cloned());
        without.dedup();
        // What is put off must not get away with the end of the run.
        let last = with.iter().map(|(at, _)| *at).max().unwrap_or_default();
        let end = match conduct {
            Conduct::Postpone(..) => reaction_to(last + REACTION),
            _ => Time::ZERO,
        };
        vec![Change::Measure(Measure::Rewrite(Rewrite { conduct, without, with, end }))]
    }

    /// The indices of the actions that are such.
    pub(super) fn actions(&self, is_it: impl Fn(&TimedAction) -> bool) -> Vec<u32> {
        let all = (0..).zip(&self.schedule().actions);
        all.filter(|(_, timed)| is_it(timed)).map(|(index, _)| index).collect()
    }

    /// An action at another time.
    fn moved(&self, index: u32, at: Time) -> (Time, String) {
        let schedule = self.schedule();
        (at, Names::new(schedule).action(&schedule.actions[index as usize].action))
    }

    pub(super) fn leave_out(&self, action: u32, kind: Kind) -> Edit {
        // An operation that isn't begun can't be unfinished, which helps nobody.
        let line = self.script.filter(|_| kind != Kind::Unfinished).and_then(|(text, plan)| {
            text.lines().nth(plan.action_lines[action as usize] as usize - 1)
        });
        Vec::from_iter(line.map(|line| Change::Measure(Measure::LeaveOut(statement(line)))))
    }

    /// For links that are slow from the start.
    pub(crate) fn wider_links(&self, cause: &RootCause) -> Edit {
        let is_narrow = cause.waits_for(WaitKind::Bandwidth) || cause.waits_for(WaitKind::SlowLink);
        match is_narrow && !self.schedule().environment.links.is_empty() {
            true => self.rewritten(Conduct::WiderLinks, Vec::new(), Vec::new()),
            false => Vec::new(),
        }
    }

    /// Leaves the stops of a partition's brokers out while its reassignment lasts.
    fn after_move(&self, cause: &RootCause) -> Edit {
        let is_early = |(stop, node): &(Fault, NodeId)| {
            let state = cause.partition.and_then(|id| self.why.registration(id, stop.time));
            state.is_some_and(|state| state.is_reassigning() && state.replicas.contains(node))
        };
        let early = self.planned_stops().into_iter().filter(is_early).map(|(stop, _)| stop);
        self.rewritten(Conduct::AfterMove, self.actions_of(&Vec::from_iter(early)), Vec::new())
    }

    /// Each time that a broker was shut down on purpose, in order of time.
    fn planned_stops(&self) -> Vec<(Fault, NodeId)> {
        let stops = self.why.faults().all.iter().filter(|fault| fault.kind.is_planned());
        let of_broker = |stop: &Fault| Some((*stop, self.schedule().broker(stop.kind.node()?)?.id));
        stops.filter_map(of_broker).collect()
    }

    /// The planned stops after which the broker was to run again.
    fn restarts(&self) -> Vec<(Fault, NodeId)> {
        let mut all = self.planned_stops();
        all.retain(|(stop, _)| {
            matches!(stop.kind, FaultKind::Restarted(_)) || self.repair_of(stop).is_some()
        });
        all
    }

    /// Of two long stops, the second is put off. Other stops become a rolling restart.
    pub(crate) fn wait_for_isr(&self, cause: &RootCause) -> Vec<Edit> {
        let hurried = cause.wait.as_ref().and_then(|wait| wait.hurried);
        let at_stop =
            hurried.and_then(|(stop, _)| self.why.registration(cause.partition?, stop.time));
        if at_stop.is_some_and(|state| state.is_reassigning()) {
            return vec![self.after_move(cause)];
        }
        let restarts = self.restarts();
        let is_brief = |(stop, _): &(Fault, _)| stop.until <= Some(stop.time + REACTION);
        let is_roll = restarts.len() > 2 || restarts.iter().all(is_brief);
        let roll = if is_roll { self.one_at_a_time(cause) } else { Vec::new() };
        let is_in_roll = |node| !roll.is_empty() && restarts.iter().any(|it| it.1 == node);
        let hurried = hurried.filter(|(_, other)| !is_in_roll(*other));
        let later = hurried.and_then(|(stop, other)| self.postponed(cause, stop, other));
        vec![roll, later.unwrap_or_default()]
    }

    fn postponed(&self, cause: &RootCause, stop: Fault, missing: NodeId) -> Option<Edit> {
        let mut changes = self.why.run().history().partition(cause.partition?)?.changes.iter();
        let back = changes
            .find(|(time, _, own)| *time > stop.time && own.registration.isr.contains(&missing));
        // Without the stop, the other broker may take a little longer.
        let delay = back.map(|(time, ..)| reaction_to(*time).since(stop.time));
        let hurried = self.diagnosis.waits.iter().filter_map(|it| it.wait.as_ref()?.hurried);
        let again = hurried.filter(|(it, other)| *other == missing && it.time > stop.time);
        let stops = order::each_once([stop].into_iter().chain(again.map(|(it, _)| it)));
        let actions = &self.schedule().actions;
        let times = stops.iter().flat_map(|stop| {
            let end = self.repair_of(stop).map(|index| (index, actions[index as usize].at));
            [(stop.action, stop.time)].into_iter().chain(end)
        });
        let own = times.clone().map(|(index, _)| index);
        let later = times.filter_map(|(index, at)| Some(self.moved(index, at + delay?)));
        // The other steps of a rolling restart stay at the times that they had.
        let mut others = self.restarts();
        let is_step =
            |it: &Fault| matches!(actions[it.action as usize].action, Action::Restart { .. });
        others.retain(|(it, _)| !stops.contains(it) && is_step(it));
        let kept = others.iter().map(|(other, _)| self.moved(other.action, other.time));
        let with = later.chain(kept).collect();
        let without = own.chain(others.iter().map(|(other, _)| other.action)).collect();
        let nodes = order::distinct(stops.iter().filter_map(|stop| stop.kind.node()));
        let conduct = Conduct::Postpone(self.named(|names| names.nodes(&nodes)), self.who(missing));
        Some(self.rewritten(conduct, without, with))
    }

    /// A rolling restart in place of the restarts that took place. It never replaces a crash.
    pub(crate) fn one_at_a_time(&self, cause: &RootCause) -> Edit {
        let state = cause.partition.and_then(|id| self.why.registration(id, self.why.run().now()));
        let restarts = self.restarts();
        let is_restarted = |node: &&NodeId| restarts.iter().any(|(_, other)| other == *node);
        if state.is_none_or(|own| own.replicas.iter().filter(is_restarted).count() < 2) {
            return Vec::new();
        }
        // A broker's second restart begins another round.
        let mut rounds: Vec<(Time, Vec<u16>)> = Vec::new();
        for (stop, node) in &restarts {
            match rounds.last_mut().filter(|(_, brokers)| !brokers.contains(&node.0)) {
                Some((_, brokers)) => brokers.push(node.0),
                None => rounds.push((stop.time, vec![node.0])),
            }
        }
        let roll = |(at, ids): (Time, Vec<u16>)| (at, format!("roll brokers {}", Ids::of(ids)));
        let mut without = self.actions_of(&Vec::from_iter(restarts.iter().map(|(stop, _)| *stop)));
        // The steps whose turn never came go too.
        without.extend(self.actions(|timed| matches!(timed.action, Action::Restart { .. })));
        self.rewritten(Conduct::Roll, without, rounds.into_iter().map(roll).collect())
    }

    /// Only the first of the replicas loses its power.
    pub(crate) fn separate_power(&self, cause: &RootCause) -> Edit {
        let nodes = self.without_power(cause);
        let stages = cause.evidence.stages.iter().filter(|own| own.kind == StageKind::Unflushed);
        let time = stages.map(|own| own.when.0).max();
        let spared = nodes.iter().skip(1);
        let spared = spared
            .filter_map(|node| self.why.faults().last_like(*node, time?, FaultKind::LostPower));
        self.rewritten(Conduct::SeparatePower, self.actions_of(&Vec::from_iter(spared)), Vec::new())
    }

    /// Before a broker returns with an empty disk.
    pub(crate) fn elect_by_hand(&self, cause: &RootCause) -> Edit {
        let lost = cause.stage.as_ref().filter(|stage| stage.kind == StageKind::DiskLost);
        let start = lost.and_then(|it| self.why.faults().last_at(it.node, it.when.0)?.until);
        let Some(at) = start.map(|start| Time(start.0.saturating_sub(1_000_000))) else {
            return Vec::new();
        };
        self.rewritten(Conduct::ElectByHand(at), Vec::new(), vec![(at, "elect unclean".to_owned())])
    }

    /// Shuts down a broker that keeps its session and holds a client up: the one follower that is
    /// behind, or else the leader.
    pub(crate) fn stop_blocking(&self, cause: &RootCause) -> Edit {
        use WaitKind::{Down, Followers, Paused, PowerOff, RecentFollowers};
        let edit = cause.wait.as_ref().and_then(|own| {
            let wait = own.find(&[Followers, RecentFollowers])?;
            let broker = if let [only] = wait.peers[..] { only } else { wait.node };
            let at = reaction_to(own.when.0);
            let is_fenced_soon = own.find(&[Down, Paused, PowerOff]).is_some();
            let stop = vec![(at, format!("stop broker {broker}"))];
            (!is_fenced_soon && at < own.when.1)
                .then(|| self.rewritten(Conduct::StopBlocking(broker.0, at), Vec::new(), stop))
        });
        edit.unwrap_or_default()
    }

    /// The workaround for a bug that no release fixes.
    pub(crate) fn avoid(&self, cause: &RootCause, bug: Bug) -> Edit {
        let minimum = self.topic(cause).map_or(0, |own| self.schedule().min_insync_replicas(own));
        let mut without = self.actions(|timed| match &timed.action {
            Action::SetTopicConfig { key, .. } | Action::SetClusterConfig { key, .. } => {
                bug == Bug::OldMinimum && *key == ConfigKey::MinInsyncReplicas
            }
            Action::Reassign { replicas: Some(replicas), .. } => {
                bug == Bug::RemovedInElr && (replicas.len() as i64) < minimum
            }
            _ => false,
        });
        // At the start, all replicas are in sync.
        let early = without.iter().filter(|_| bug == Bug::OldMinimum);
        let with = early.map(|index| self.moved(*index, Time::ZERO)).collect();
        let is_of_link = |kind| matches!(kind, FaultKind::Slowed(..) | FaultKind::Cut(_));
        let link = cause.evidence.fault(is_of_link).filter(|_| bug == Bug::ForgottenProposal);
        without.extend(self.actions_of(link.as_slice()));
        self.rewritten(Conduct::Avoid(bug), without, with)
    }
}
