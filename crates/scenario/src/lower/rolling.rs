//! Restarts: a rolling one as one action for each broker, and those of other nodes.

use super::Lowering;
use super::actions::Doing;
use super::settings::given;
use crate::ast::{NodeRef, ProcessVerb, Setting};
use crate::diagnostic::Problem;
use crate::keys::{Levels, Typed};
use crate::span::Spanned;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::schedule::{Action, RollWait, TimedAction};

/// About how long a broker takes from its stop until it is in sync again, for the end of a run
/// whose script names none: the rest of its old session, and its start.
const RETURN: Micros = Micros::from_secs(15);

impl Lowering<'_> {
    /// Each broker waits for the one before; with `by=rack`, each rack for the one before.
    pub(super) fn roll(
        &mut self,
        verb: &str,
        node: &Spanned<NodeRef>,
        settings: &[Setting],
    ) -> Vec<Doing> {
        let reads = self.read_settings(settings, Levels::ROLL);
        let brokers = self.brokers_of(verb, node);
        let wait = match given(&reads, "wait").map(|read| &read.value) {
            Some(Typed::Time(wait)) => RollWait::Fixed(*wait),
            _ => RollWait::InSync,
        };
        let by_rack = given(&reads, "by").is_some_and(|read| read.value.text() == "rack");
        let mut steps: Vec<(Option<u16>, Vec<NodeId>)> = Vec::new();
        for broker in brokers {
            let rack = self.rack(broker).filter(|_| by_rack);
            match steps.iter_mut().find(|(known, _)| rack.is_some() && *known == rack) {
                Some((_, step)) => step.push(broker),
                None => steps.push((rack, vec![broker])),
            }
        }
        let mut after = Vec::new();
        let mut actions = Vec::new();
        for (_, step) in steps {
            let restart =
                |node: &NodeId| Action::Restart { node: *node, after: after.clone(), wait };
            actions.extend(step.iter().map(restart).map(|action| (action, None)));
            after = step;
        }
        actions
    }

    /// Brokers are rolled. Any other node goes down, and starts again at once.
    pub(super) fn restart(&mut self, node: &Spanned<NodeRef>, settings: &[Setting]) -> Vec<Doing> {
        use NodeRef::*;
        if node.value.is_role()
            || matches!(node.value, Brokers(_) | AllBrokers | Racks(_) | Program(_) | All)
        {
            return self.roll("restart", node, settings);
        }
        if let Some(setting) = settings.first() {
            self.report(setting.key.span, Problem::Unexpected { found: setting.key.value.clone() });
        }
        let both = |(down, start): Doing| [Some(down), start].into_iter().flatten();
        self.take_down(node).into_iter().flat_map(both).map(|action| (action, None)).collect()
    }

    /// Stops a node, with the start that undoes that. A client that can't close is killed.
    pub(super) fn take_down(&mut self, node: &Spanned<NodeRef>) -> Vec<Doing> {
        let is_member = |name: &String| {
            self.consumers.iter().any(|spec| spec.name == *name && spec.group().is_some())
        };
        let verb = match &node.value {
            NodeRef::Producer(_) => ProcessVerb::Crash,
            NodeRef::Consumer(name) if !is_member(name) => ProcessVerb::Crash,
            _ => ProcessVerb::Stop,
        };
        self.process(verb, node)
    }

    fn rack(&self, broker: NodeId) -> Option<u16> {
        self.brokers.iter().find(|spec| spec.id == broker)?.config.broker_rack
    }
}

/// About when the last rolling restart is over; 0 if there is none.
pub(super) fn end(actions: &[TimedAction]) -> Time {
    let mut end = Time::ZERO;
    let (mut length, mut before): (Micros, Option<&Vec<NodeId>>) = (Micros::ZERO, None);
    for timed in actions {
        let action = if let Action::Aimed(it) = &timed.action { &it.action } else { &timed.action };
        let Action::Restart { after, wait, .. } = action else { continue };
        if after.is_empty() {
            length = RETURN;
        } else if before != Some(after) {
            let step = match wait {
                RollWait::InSync => RETURN,
                RollWait::Fixed(wait) => *wait,
            };
            length = length + step;
        }
        before = Some(after);
        end = end.max(timed.at + length);
    }
    end
}
