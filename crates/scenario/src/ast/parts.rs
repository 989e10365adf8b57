//! The parts that several kinds of line have.

use super::{
    Action, ConfigTarget, LinkRef, LinkVerb, LogDirVerb, NodeRef, ProcessVerb, Script, Setting,
    Statement, TransactionVerb,
};
use crate::literal::Duration;
use crate::lower::BROKERS_MAX;
use crate::span::Spanned;
use highwater_sim::schedule::ProgramAction;

impl Action {
    /// The node that it is done to, or the two ends of its link.
    pub fn nodes(&self) -> Vec<&Spanned<NodeRef>> {
        match self.bare() {
            Action::Process { node, .. }
            | Action::Roll { node, .. }
            | Action::Restart { node, .. }
            | Action::LogDir { node, .. }
            | Action::Space { node, .. }
            | Action::SlowDisk { node, .. }
            | Action::SlowBroker { node, .. }
            | Action::SlowConsumer { node, .. }
            | Action::HealNode { node, .. }
            | Action::Set { target: ConfigTarget::Brokers(node), .. }
            | Action::Unset { target: ConfigTarget::Brokers(node), .. }
            | Action::DeleteShutdownFile { node }
            | Action::Truncate { node, .. } => vec![node],
            Action::Link { link: LinkRef { from, to, .. }, .. } => vec![from, to],
            _ => Vec::new(),
        }
    }

    pub(crate) fn nodes_mut(&mut self) -> Vec<&mut Spanned<NodeRef>> {
        match self {
            Action::Timed(timed) => timed.action.nodes_mut(),
            Action::Process { node, .. }
            | Action::Roll { node, .. }
            | Action::Restart { node, .. }
            | Action::LogDir { node, .. }
            | Action::Space { node, .. }
            | Action::SlowDisk { node, .. }
            | Action::SlowBroker { node, .. }
            | Action::HealNode { node, .. }
            | Action::Set { target: ConfigTarget::Brokers(node), .. }
            | Action::Unset { target: ConfigTarget::Brokers(node), .. }
            | Action::DeleteShutdownFile { node }
            | Action::Truncate { node, .. } => vec![node],
            Action::Link { link: LinkRef { from, to, .. }, .. } => vec![from, to],
            _ => Vec::new(),
        }
    }

    pub(crate) fn settings(&self) -> &[Setting] {
        match self.bare() {
            Action::Roll { settings, .. }
            | Action::Restart { settings, .. }
            | Action::Link { settings, .. }
            | Action::SlowDisk { settings, .. }
            | Action::SlowConsumer { settings, .. }
            | Action::Set { settings, .. }
            | Action::Produce { settings, .. }
            | Action::ThrottledMove { settings, .. } => settings,
            Action::CreateTopic(line) => &line.settings,
            _ => &[],
        }
    }

    /// Whether `for` goes with it: it is clear what undoes it.
    pub(crate) fn can_end(&self) -> bool {
        match self.bare() {
            Action::Process { verb, .. } => {
                !matches!(verb, ProcessVerb::Wipe | ProcessVerb::Resume)
            }
            Action::Link { verb, .. } => *verb != LinkVerb::Heal,
            Action::LogDir { verb, .. } => *verb == LogDirVerb::Fail,
            Action::Space { fills, .. } => *fills,
            Action::Program { then: Some(then), .. } => then.can_end(),
            Action::Program { action, .. } => {
                matches!(action.value, ProgramAction::Hold(_) | ProgramAction::Break)
            }
            Action::Transaction { verb, .. } => *verb == TransactionVerb::Begin,
            Action::Restart { settings, .. } => settings.is_empty(),
            Action::SlowDisk { .. }
            | Action::SlowBroker { .. }
            | Action::SlowConsumer { .. }
            | Action::Rate { .. } => true,
            _ => false,
        }
    }

    /// Whether `every` goes with it.
    pub(crate) fn can_repeat(&self) -> bool {
        !matches!(
            self.bare(),
            Action::CreateTopic(_)
                | Action::DeleteTopic(_)
                | Action::GrowTopic { .. }
                | Action::Program { then: Some(_), .. }
        )
    }
}

impl NodeRef {
    /// Whether it is whichever broker has a role.
    pub fn is_role(&self) -> bool {
        matches!(self, NodeRef::Leader(_) | NodeRef::Follower(_) | NodeRef::Coordinator(_))
    }

    /// Whether it stands for nodes that the [layout](crate::layout) decides.
    pub fn needs_layout(&self) -> bool {
        matches!(self, NodeRef::Followers(_) | NodeRef::Replicas(_) | NodeRef::Relative(..))
    }
}

impl Statement {
    /// Its own, or its action's.
    pub fn settings(&self) -> &[Setting] {
        match self {
            Statement::Brokers { settings, .. }
            | Statement::Controller { settings, .. }
            | Statement::ZooKeeper { settings, .. }
            | Statement::Link { settings, .. }
            | Statement::Cluster(settings)
            | Statement::Feature(settings)
            | Statement::Network(settings) => settings,
            Statement::Topic(line) => &line.settings,
            Statement::Producer(line) | Statement::Consumer(line) => &line.settings,
            Statement::At { action, .. } => action.settings(),
            _ => &[],
        }
    }

    /// The instant of a line that begins with `at`.
    pub(crate) fn time(&self) -> Option<Duration> {
        match self {
            Statement::At { time, .. } | Statement::Note { time, .. } => Some(time.value),
            _ => None,
        }
    }
}

impl Script {
    /// The ids of its brokers, ascending, also if it has errors.
    pub(crate) fn brokers(&self) -> Vec<u16> {
        let each = self.statements().filter_map(|(_, statement)| match statement {
            Statement::Brokers { ids, .. } => Some(ids.value.iter().take(BROKERS_MAX)),
            _ => None,
        });
        let all = highwater_protocol::order::distinct(each.flatten());
        if all.is_empty() { vec![1, 2, 3] } else { all }
    }

    /// The first three brokers, as a list of replicas.
    pub(crate) fn usual_replicas(&self) -> String {
        let ids = Vec::from_iter(self.brokers().iter().take(3).map(u16::to_string));
        format!("[{}]", ids.join(","))
    }
}
