//! Warns of actions that need a broker to be down, where it is certain to be running.

use super::Lowering;
use crate::ast::Statement;
use crate::diagnostic::Problem;
use highwater_protocol::sorted::{SortedMap, SortedSet};
use highwater_sim::schedule::{ACTIVE_CONTROLLER, Action, ActionKind, TimedAction};

impl Lowering<'_> {
    /// `actions` are in the order of time, and `lines` has the line of each.
    pub(super) fn check_running(&mut self, actions: &[TimedAction], lines: &[u32]) {
        // A line with an error may be the one that takes the broker down.
        if self.sink.has_errors() {
            return;
        }
        let running = self.running_by_line(actions, lines);
        for (line, statement) in &self.statements {
            if let (Statement::At { time, .. }, Some(&broker)) = (statement, running.get(line)) {
                self.sink.report(time.span, Problem::BrokerIsRunning { broker });
            }
        }
    }

    /// For each such line, the first broker on which it has no effect.
    fn running_by_line(&self, actions: &[TimedAction], lines: &[u32]) -> SortedMap<u32, u16> {
        let combined = || self.environment.combined.iter().map(|node| node.broker);
        // Only a run shows when the `uncertain` ones are down.
        let (mut down, mut uncertain) = (SortedSet::new(), SortedSet::new());
        uncertain.extend(self.brokers.iter().filter(|it| it.config.disk_size > 0).map(|it| it.id));
        let mut running = SortedMap::new();
        for (TimedAction { action, .. }, line) in actions.iter().zip(lines) {
            if let Action::Aimed(_) = action {
                uncertain.extend(self.brokers.iter().map(|spec| spec.id));
            }
            let Some(node) = action.node().map(|node| self.node_id(node)) else { continue };
            let ends = matches!(action.kind(), ActionKind::Crash | ActionKind::Stop);
            match action {
                _ if node == ACTIVE_CONTROLLER => uncertain.extend(combined()),
                Action::Restart { .. } | Action::FailLogDir { .. } | Action::FillDisk { .. } => {
                    uncertain.extend([node])
                }
                // Its next start waits until both of its roles have ended.
                Action::Stop(_) if combined().any(|it| it == node) => uncertain.extend([node]),
                _ if ends => down.extend([node]),
                Action::Start(_) => drop(down.remove(&node)),
                Action::Wipe(_)
                | Action::LoseTail { .. }
                | Action::DeleteShutdownFile(_)
                | Action::ReplaceLogDir { .. }
                    if !down.contains(&node) && !uncertain.contains(&node) =>
                {
                    running.entry(*line).or_insert(node.0);
                }
                _ => {}
            }
        }
        running
    }
}
