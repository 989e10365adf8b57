//! What happened to nodes and links, from when to when.

use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{FactId, Micros, NodeId, Time};
use highwater_sim::ActionKind;
use highwater_sim::history::Interval;
use highwater_sim::schedule::{
    ACTIVE_CONTROLLER, Client, ClientVerb, CombinedNode, ConnectionsSpec, Endpoint, LinkSpec, Rack,
    USUAL_HANDLING,
};
use highwater_sim::{Action, ActionTarget, Process, Run, Schedule, TraceEvent, WorldEvent};
use std::cmp::Reverse;
use std::mem::discriminant;

/// Something of the script that stood in the way for a while.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fault {
    /// Its index among the schedule's actions.
    pub action: u32,
    pub fact: FactId,
    pub time: Time,
    pub until: Option<Time>,
    pub kind: FaultKind,
    /// Whether it is part of a whole rack's power loss, in which clients crash.
    is_blackout: bool,
}

impl Fault {
    /// Its kind, as a sentence names it.
    pub(crate) fn told(&self) -> FaultKind {
        match self.kind {
            FaultKind::Crashed(node) if self.is_blackout => FaultKind::LostPower(node),
            kind => kind,
        }
    }

    /// How long it lasted within an interval.
    pub(crate) fn overlap(&self, (from, to): Interval) -> Micros {
        self.until.map_or(to, |until| until.min(to)).since(self.time.max(from))
    }

    /// Whether the same happened to another node or link, from and to the same time.
    pub(crate) fn is_similar(&self, other: &Fault) -> bool {
        let similar = match (self.told(), other.told()) {
            (FaultKind::Slowed(_, a), FaultKind::Slowed(_, b))
            | (FaultKind::SlowDisk(_, a), FaultKind::SlowDisk(_, b))
            | (FaultKind::SlowConsumer(_, a), FaultKind::SlowConsumer(_, b)) => a == b,
            (FaultKind::SlowBroker(_, a), FaultKind::SlowBroker(_, b)) => a == b,
            (a, b) => discriminant(&a) == discriminant(&b),
        };
        // A sentence names the end only of a fault that leaves the process running.
        similar && self.time == other.time && (!self.kind.lasts() || self.until == other.until)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FaultKind {
    Crashed(NodeId),
    LostPower(NodeId),
    Stopped(NodeId),
    /// It was started again as soon as it had stopped.
    Restarted(NodeId),
    Paused(NodeId),
    Cut(LinkSpec),
    Slowed(LinkSpec, Micros),
    SlowDisk(NodeId, Micros),
    /// Everything takes it so many times as long.
    SlowBroker(NodeId, u16),
    Wiped(NodeId),
    LostTail(NodeId),
    LogDirFailed(NodeId),
    DiskFilled(NodeId),
    /// Each record takes it so long.
    SlowConsumer(NodeId, Micros),
}

impl FaultKind {
    fn of(action: &Action, run: &Run) -> Option<FaultKind> {
        let schedule = run.schedule();
        Some(match *action {
            Action::Crash(node) => FaultKind::Crashed(node),
            Action::PowerLoss(node) => FaultKind::LostPower(node),
            Action::Stop(node) => FaultKind::Stopped(node),
            Action::Restart { node, .. } => FaultKind::Restarted(node),
            Action::Pause(node) => FaultKind::Paused(node),
            Action::Cut(link) => FaultKind::Cut(link),
            Action::CutConnections(spec) => FaultKind::Cut(ConnectionsSpec::link(&spec)),
            Action::Slow(link, latency) => FaultKind::Slowed(link, latency),
            Action::SlowDisk(node, latency) if latency > Micros::ZERO => {
                FaultKind::SlowDisk(node, latency)
            }
            Action::SlowBroker(node, factor) if factor > 1 => FaultKind::SlowBroker(node, factor),
            Action::SlowConsumer(index, Some(each)) => {
                FaultKind::SlowConsumer(run.consumer_node(index.into()), each)
            }
            // Without this directory the broker halts.
            Action::FailLogDir { node, dir } if is_needed(schedule, node, dir) => {
                FaultKind::LogDirFailed(node)
            }
            // These have no length. `of_disk` and `Faults::of` have them.
            Action::FailLogDir { .. }
            | Action::Wipe(_)
            | Action::ReplaceLogDir { .. }
            | Action::LoseTail { .. }
            | Action::FillDisk { .. }
            // It only makes the next start count as unclean.
            | Action::DeleteShutdownFile(_)
            // Repairs. A usual speed ends a slowdown.
            | Action::Start(_)
            | Action::Resume(_)
            | Action::Heal(_)
            | Action::HealAll
            | Action::HealConnections(_)
            | Action::FreeDisk { .. }
            | Action::SlowDisk(..)
            | Action::SlowBroker(..)
            | Action::SlowConsumer(..)
            // Nobody had the role.
            | Action::Aimed(_)
            // The administrator's requests
            | Action::ElectLeaders { .. }
            | Action::SetTopicConfig { .. }
            | Action::SetClusterConfig { .. }
            | Action::Reassign { .. }
            | Action::Throttle(_)
            | Action::CreateTopic(_)
            | Action::DeleteTopic(_)
            | Action::GrowTopic { .. }
            // The clients' work. `on_node` has turned their faults into those of their nodes.
            | Action::Produce { .. }
            | Action::SetRate { .. }
            | Action::SetConsuming { .. }
            | Action::Client(..)
            | Action::Program(_) => return None,
        })
    }

    /// What took records off a disk for good.
    fn of_disk(action: &Action) -> Option<FaultKind> {
        Some(match *action {
            Action::Wipe(node) | Action::ReplaceLogDir { node, .. } => FaultKind::Wiped(node),
            Action::FailLogDir { node, .. } => FaultKind::LogDirFailed(node),
            Action::LoseTail { node, .. } => FaultKind::LostTail(node),
            _ => return None,
        })
    }

    /// The node that it happened to, unless it is a link.
    pub(crate) fn node(&self) -> Option<NodeId> {
        match *self {
            FaultKind::Crashed(node)
            | FaultKind::LostPower(node)
            | FaultKind::Stopped(node)
            | FaultKind::Restarted(node)
            | FaultKind::Paused(node)
            | FaultKind::Wiped(node)
            | FaultKind::LogDirFailed(node)
            | FaultKind::DiskFilled(node)
            | FaultKind::SlowDisk(node, _)
            | FaultKind::SlowBroker(node, _)
            | FaultKind::SlowConsumer(node, _)
            | FaultKind::LostTail(node) => Some(node),
            FaultKind::Cut(_) | FaultKind::Slowed(..) => None,
        }
    }

    pub(crate) fn is_planned(self) -> bool {
        matches!(self, FaultKind::Stopped(_) | FaultKind::Restarted(_))
    }

    /// Whether its node does nothing while it lasts.
    pub(crate) fn stops_process(self) -> bool {
        use FaultKind::{Crashed, LostPower, Paused};
        self.is_planned() || matches!(self, Crashed(_) | LostPower(_) | Paused(_))
    }

    /// Whether it is a state with an end, and not an event.
    pub(crate) fn lasts(self) -> bool {
        matches!(self, FaultKind::Paused(_) | FaultKind::Cut(_)) || self.is_slow()
    }

    pub(crate) fn takes_records(self) -> bool {
        matches!(self, FaultKind::Wiped(_) | FaultKind::LostTail(_))
    }

    /// Whether it only takes longer, and nothing is in the way.
    pub(crate) fn is_slow(&self) -> bool {
        self.latency().is_some()
    }

    /// How long one message, write, request or record takes, if it is a slowdown.
    pub(crate) fn latency(&self) -> Option<Micros> {
        match *self {
            FaultKind::Slowed(_, latency)
            | FaultKind::SlowDisk(_, latency)
            | FaultKind::SlowConsumer(_, latency) => Some(latency),
            FaultKind::SlowBroker(_, factor) => Some(USUAL_HANDLING * u64::from(factor)),
            _ => None,
        }
    }

    /// Whether it only adds a latency that is small beside a wait. It can still explain the wait by
    /// a backlog, so it is the last thing to blame.
    pub(crate) fn is_slight(&self, wait: Micros) -> bool {
        self.latency().is_some_and(|latency| latency.0 < wait.0 / 20)
    }

    fn is_ended_by(&self, action: &Action, run: &Run) -> bool {
        use FaultKind::*;
        match (*self, action) {
            (
                Paused(node),
                Action::Resume(other) | Action::Crash(other) | Action::PowerLoss(other),
            )
            | (
                Crashed(node) | LostPower(node) | LogDirFailed(node) | Stopped(node),
                Action::Start(other) | Action::Restart { node: other, .. },
            ) => node == *other,
            (SlowDisk(node, _), Action::SlowDisk(other, _))
            | (SlowBroker(node, _), Action::SlowBroker(other, _)) => node == *other,
            (SlowConsumer(node, _), Action::SlowConsumer(index, _)) => {
                node == run.consumer_node((*index).into())
            }
            (Cut(_) | Slowed(..), Action::HealAll) => true,
            (Cut(link) | Slowed(link, _), Action::Heal(other)) => covers(other, &link),
            (Slowed(link, _), Action::Slow(other, _)) => covers(other, &link),
            (Cut(link), Action::HealConnections(other)) => covers(&other.link(), &link),
            _ => false,
        }
    }
}

/// Whether a broker cannot run without a log directory: with the metadata log in it, or alone.
fn is_needed(schedule: &Schedule, broker: NodeId, dir: u8) -> bool {
    let config = schedule.broker(broker).map(|spec| &spec.config);
    config.is_some_and(|config| dir == config.metadata_log_dir || config.log_dirs == 1)
}

/// Whether `wide` takes in every message that `narrow` does.
fn covers(wide: &LinkSpec, narrow: &LinkSpec) -> bool {
    let end = |wide: Endpoint, narrow: Endpoint| wide == narrow || wide == Endpoint::Everyone;
    let ahead = end(wide.from, narrow.from) && end(wide.to, narrow.to);
    let back = end(wide.from, narrow.to) && end(wide.to, narrow.from);
    if wide.both { ahead || back } else { ahead && !narrow.both }
}

/// An action that had an effect.
struct Done {
    time: Time,
    index: u32,
    fact: FactId,
    /// With the controller that was active then, if it is about the active controller's process.
    action: Action,
}

/// What is done to a client, as the same action on its node.
fn on_node(run: &Run, client: Client, verb: ClientVerb) -> Option<Action> {
    let node = run.client_node(client);
    Some(match verb {
        ClientVerb::Crash => Action::Crash(node),
        ClientVerb::Pause => Action::Pause(node),
        ClientVerb::Resume => Action::Resume(node),
        ClientVerb::Start => Action::Start(node),
        ClientVerb::Stop => Action::Stop(node),
        ClientVerb::Commit
        | ClientVerb::BeginTransaction
        | ClientVerb::CommitTransaction
        | ClientVerb::AbortTransaction => return None,
    })
}

fn carried_out(run: &Run) -> Vec<Done> {
    let done = |(time, index, id): &(Time, u32, FactId)| {
        let fact = run.trace().get(*id)?;
        let action = &run.schedule().actions[*index as usize].action;
        let action = match (action, action.target()) {
            (Action::Client(client, verb), _) => on_node(run, *client, *verb)?,
            (_, ActionTarget::Link(_)) => action.clone(),
            _ => action.with_controller(fact.node),
        };
        let is_ignored = fact.event == TraceEvent::World(WorldEvent::ActionIgnored(*index));
        (!is_ignored).then_some(Done { time: *time, index: *index, fact: *id, action })
    };
    run.history().actions.iter().filter_map(done).collect()
}

#[derive(Clone, Debug)]
pub(crate) struct Faults {
    /// Ascending by time.
    pub(crate) all: Vec<Fault>,
    /// What disks lost, by time.
    disks: Vec<Fault>,
    /// Disks that other files filled, by time. Only an event says that a broker noticed.
    fills: Vec<Fault>,
    /// The nodes behind the ends of links.
    producers: Vec<NodeId>,
    consumers: Vec<NodeId>,
    racks: Vec<Rack>,
    /// The active controller from each time on, where there are several.
    controllers: Vec<(Time, NodeId)>,
    combined: Vec<CombinedNode>,
    /// The actions that trials have confirmed for the harm that is being explained.
    confirmed: Vec<u32>,
}

impl Faults {
    pub(crate) fn of(run: &Run) -> Faults {
        let done = carried_out(run);
        let (mut all, mut blackouts) = (Vec::new(), run.rack_actions());
        let actions = &run.schedule().actions;
        blackouts.retain(|(own, _)| matches!(actions[own.start].action, Action::PowerLoss(_)));
        let (mut disks, mut fills) = (Vec::new(), Vec::new());
        // Where the last search for the end of each fault stopped. A script can repeat a fault.
        let mut ends: SortedMap<FaultKind, usize> = SortedMap::new();
        for (i, Done { time, index, fact, action }) in done.iter().enumerate() {
            let is_blackout = blackouts.iter().any(|(all, _)| all.contains(&(*index as usize)));
            let fault = |kind, until| Fault {
                action: *index,
                fact: *fact,
                time: *time,
                until,
                kind,
                is_blackout,
            };
            disks.extend(FaultKind::of_disk(action).map(|kind| fault(kind, Some(*time))));
            if let Action::FillDisk { node, .. } = *action {
                fills.push(fault(FaultKind::DiskFilled(node), Some(*time)));
            }
            let Some(kind) = FaultKind::of(action, run) else { continue };
            let next = ends.entry(kind).or_insert(i);
            let mut later = (*next).max(i + 1)..done.len();
            *next = later.find(|at| kind.is_ended_by(&done[*at].action, run)).unwrap_or(done.len());
            let end = done.get(*next);
            let is_broker = kind.node().is_some_and(|node| run.schedule().broker(node).is_some());
            let is_restart = is_broker && end.is_some_and(|end| end.time == *time);
            let kind = match kind {
                FaultKind::Stopped(node) if is_restart => FaultKind::Restarted(node),
                _ => kind,
            };
            let until = match kind {
                FaultKind::Restarted(node) => run.history().became(node, Process::Starting, *time),
                _ => end.map(|end| end.time),
            };
            all.push(fault(kind, until));
        }
        let active = run.history().controllers.iter().filter(|_| run.schedule().features.kraft);
        Faults {
            all,
            disks,
            fills,
            producers: (0..run.schedule().producers.len()).map(|i| run.producer_node(i)).collect(),
            consumers: (0..run.schedule().consumers.len()).map(|i| run.consumer_node(i)).collect(),
            racks: run.racks().to_vec(),
            controllers: active.filter_map(|(time, node, _)| Some((*time, (*node)?))).collect(),
            combined: run.schedule().environment.combined.clone(),
            confirmed: Vec::new(),
        }
    }

    /// The same faults; where several stood in the way, those of these actions are chosen.
    pub(crate) fn preferring(&self, confirmed: &[u32]) -> Faults {
        Faults { confirmed: confirmed.to_vec(), ..self.clone() }
    }

    /// Those of all kinds, ascending by time.
    pub(crate) fn in_order(&self) -> Vec<Fault> {
        let mut all = [&self.all[..], &self.disks, &self.fills].concat();
        highwater_protocol::order::sort_by_key(&mut all, |fault| (fault.time, fault.action));
        all.dedup_by_key(|fault| fault.action);
        all
    }

    pub(crate) fn of_action(&self, index: u32) -> Option<Fault> {
        self.all
            .iter()
            .chain(&self.disks)
            .chain(&self.fills)
            .find(|fault| fault.action == index)
            .copied()
    }

    /// The node that actions name for this one: a combined node's broker for its controller.
    fn named(&self, node: NodeId) -> NodeId {
        CombinedNode::node_id(&self.combined, node)
    }

    /// What stood between two nodes at some time in an interval: at one of them or on the way. What
    /// is slow counts only if there is nothing worse. Of the rest it is the one that lasted longest
    /// then, or the earliest of those. Slowdowns are weighted by their latency.
    pub(crate) fn between(&self, a: NodeId, b: NodeId, (from, to): Interval) -> Option<Fault> {
        let touches = |fault: &&Fault| match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => {
                self.joins(&self.aimed_at(link, fault.time), a, b)
            }
            // It holds up no request.
            FaultKind::SlowConsumer(..) => false,
            kind => kind.node().is_some_and(|node| node == self.named(a) || node == self.named(b)),
        };
        let lasts = |fault: &&Fault| {
            fault.time <= to && fault.until.is_none_or(|until| until >= from && until > fault.time)
        };
        let weight = |fault: &Fault| {
            let lasted = fault.overlap((from, to)).0;
            fault.kind.latency().map_or(lasted, |latency| latency.0.saturating_mul(lasted.max(1)))
        };
        let found = self.all.iter().filter(touches).filter(lasts);
        found
            .min_by_key(|it| {
                (!self.confirmed.contains(&it.action), it.kind.is_slow(), Reverse(weight(it)))
            })
            .copied()
    }

    /// A link with the controller that was active at a time in the place of "the controller".
    fn aimed_at(&self, link: LinkSpec, time: Time) -> LinkSpec {
        let active = self.controllers.iter().rfind(|(since, _)| *since <= time);
        let end = |end: Endpoint| match (end, active) {
            (Endpoint::Node(ACTIVE_CONTROLLER), Some((_, node))) => {
                Endpoint::Node(self.named(*node))
            }
            _ => end,
        };
        LinkSpec { from: end(link.from), to: end(link.to), ..link }
    }

    /// The cuts between these nodes at some time in an interval.
    pub(crate) fn cuts_at(&self, nodes: &[NodeId], within: Interval) -> Vec<Fault> {
        let is_it = |fault: &&Fault| match fault.kind {
            FaultKind::Cut(link) if fault.overlap(within) > Micros::ZERO => {
                let LinkSpec { from, to, .. } = self.aimed_at(link, fault.time);
                let has = |end| nodes.iter().any(|node| self.is_end(end, *node));
                has(from) && has(to)
            }
            _ => false,
        };
        self.all.iter().filter(is_it).copied().collect()
    }

    /// What happened to a node, not counting what only made it slow.
    fn of_node(&self, node: NodeId) -> impl DoubleEndedIterator<Item = &Fault> {
        let node = self.named(node);
        let own = move |fault: &&Fault| fault.kind.node() == Some(node) && !fault.kind.is_slow();
        self.all.iter().filter(own)
    }

    pub(crate) fn at(&self, node: NodeId, (from, to): Interval) -> Option<Fault> {
        let lasts =
            |fault: &&Fault| fault.time <= to && fault.until.is_none_or(|until| until >= from);
        self.of_node(node).find(lasts).copied()
    }

    /// The worst of what made a member slow at some time in an interval.
    pub(crate) fn slowing(&self, member: NodeId, (from, to): Interval) -> Option<Fault> {
        let is_it = |fault: &&Fault| {
            matches!(fault.kind, FaultKind::SlowConsumer(node, _) if node == member)
                && fault.time <= to
                && fault.until.is_none_or(|until| until >= from)
        };
        self.all.iter().filter(is_it).max_by_key(|fault| fault.kind.latency()).copied()
    }

    pub(crate) fn last_at(&self, node: NodeId, time: Time) -> Option<Fault> {
        self.of_node(node).rfind(|fault| fault.time <= time).copied()
    }

    /// A node's last fault of one kind, up to a time.
    pub(crate) fn last_like(
        &self,
        node: NodeId,
        time: Time,
        kind: fn(NodeId) -> FaultKind,
    ) -> Option<Fault> {
        let is_it = |fault: &&Fault| fault.kind == kind(self.named(node)) && fault.time <= time;
        self.of_node(node).rfind(is_it).copied()
    }

    /// What a node's disk lost in an interval, the last.
    pub(crate) fn disk_of(&self, node: NodeId, (from, to): Interval) -> Option<Fault> {
        let mut within = self.disks.iter().filter(|fault| fault.time >= from && fault.time <= to);
        within.rfind(|fault| fault.kind.node() == Some(node)).copied()
    }

    pub(crate) fn fill_of(&self, node: NodeId, time: Time) -> Option<Fault> {
        self.fills
            .iter()
            .rfind(|fault| fault.time <= time && fault.kind.node() == Some(node))
            .copied()
    }

    pub(crate) fn told_by(&self, fact: FactId) -> Option<Fault> {
        self.all.iter().chain(&self.disks).chain(&self.fills).find(|it| it.fact == fact).copied()
    }

    /// Whether a link is between two nodes, in either direction.
    pub(crate) fn joins(&self, link: &LinkSpec, a: NodeId, b: NodeId) -> bool {
        let is_one_host = a != b && self.named(a) == self.named(b);
        let (a, b) = (self.named(a), self.named(b));
        let leads = |a, b| self.is_end(link.from, a) && self.is_end(link.to, b);
        (leads(a, b) || leads(b, a)) && !link.is_inside(&self.racks, a, b) && !is_one_host
    }

    pub(crate) fn is_end(&self, end: Endpoint, node: NodeId) -> bool {
        match end {
            Endpoint::Node(id) => id == node,
            Endpoint::Producer(i) => self.producers.get(usize::from(i)) == Some(&node),
            Endpoint::Consumer(i) => self.consumers.get(usize::from(i)) == Some(&node),
            // No reason is about a program.
            Endpoint::Program => false,
            Endpoint::Everyone => true,
            Endpoint::Rack(_) => end.rack_nodes(&self.racks).contains(&node),
        }
    }
}

/// Whether an action is more than a client's own behaviour.
pub(crate) fn affects_cluster(action: &Action) -> bool {
    action.kind() != ActionKind::Workload
}
