//! When the turn of an action that waits has come, above all in rolling restarts.

use crate::schedule::{Action, RollWait};
use crate::world::World;
use crate::world::layout::Layout;
use crate::world::process::Phase;
use highwater_protocol::hint::unlikely;
use highwater_protocol::{Event, FactId, Micros, NodeId, Order, Time};

/// How often the operator checks whether the last restarted broker is in sync.
const LOOK: Micros = Micros::from_secs(1);

impl World {
    /// Restarts a process: it shuts down cleanly, and then starts again.
    pub(crate) fn restart(&mut self, layout: &Layout, at: usize, cause: FactId) {
        if self.processes[at].is_up() && self.processes[at].phase != Phase::Stopping {
            self.stop(layout, at, cause);
        }
        self.start(layout, at, cause);
    }

    /// Whether the last step may end a wait: a partition has changed, a process has started or
    /// ended, or the admin client has an answer.
    pub(crate) fn may_roll_on(&self) -> bool {
        let outbox = &self.outbox;
        let starts = |(_, event): &(FactId, Event)| {
            matches!(event, Event::BrokerRunning | Event::AdminAnswered { .. })
        };
        let ends = |order: &Order| matches!(order, Order::Exit(_));
        unlikely(!self.rolling.is_empty())
            && (!outbox.changes.is_empty()
                || outbox.events.iter().any(starts)
                || outbox.orders.iter().any(ends))
    }

    /// When the next of the restarts that wait is due, as things are now.
    pub(crate) fn roll_due(&self, layout: &Layout) -> Time {
        let due = (0..self.rolling.len()).map(|place| self.due_of(layout, place));
        due.min().unwrap_or(Time::NEVER)
    }

    /// Restarts the next broker whose turn has come.
    pub(crate) fn roll_on(&mut self, layout: &Layout) {
        let due = |place: &usize| self.due_of(layout, *place) <= self.now;
        let Some(place) = (0..self.rolling.len()).find(due) else { return };
        let index = self.rolling.remove(place);
        self.carry_out_now(layout, index);
    }

    /// When a restart that waits is due; never as long as that depends on what happens.
    fn due_of(&self, layout: &Layout, place: usize) -> Time {
        let Some((node, after, wait)) = step(layout, self.rolling[place]) else {
            return if self.is_changing_topics(layout) { Time::NEVER } else { self.now };
        };
        // A broker that has not had its own turn can't be back from it.
        let is_first = |earlier: &u32| {
            step(layout, *earlier).is_some_and(|(own, ..)| own == node || after.contains(&own))
        };
        if self.rolling[..place].iter().any(is_first) {
            return Time::NEVER;
        }
        let due = after.iter().map(|node| self.back_at(layout, *node, wait)).max();
        due.unwrap_or(self.now).max(self.now)
    }

    /// When a broker that was restarted counts as back.
    fn back_at(&self, layout: &Layout, node: NodeId, wait: RollWait) -> Time {
        let Some(process) = layout.process(node) else { return self.now };
        let process = &self.processes[process];
        match (wait, process.phase) {
            (_, Phase::Stopping) => Time::NEVER,
            (RollWait::Fixed(wait), _) => process.started + wait,
            (RollWait::InSync, Phase::Running) if self.is_in_sync_everywhere(node) => {
                Time(self.now.0.next_multiple_of(LOOK.0))
            }
            (RollWait::InSync, _) => Time::NEVER,
        }
    }

    /// Whether a broker is in the ISR of each partition that it has a replica of.
    fn is_in_sync_everywhere(&self, node: NodeId) -> bool {
        self.metadata()
            .partitions
            .iter()
            .flatten()
            .all(|partition| !partition.replicas.contains(&node) || partition.isr.contains(&node))
    }
}

/// A restart of the schedule: which broker, after which others, and what it waits for.
fn step(layout: &Layout, index: u32) -> Option<(NodeId, &[NodeId], RollWait)> {
    match &layout.schedule.actions[index as usize].action {
        Action::Restart { node, after, wait } => Some((*node, after, *wait)),
        _ => None,
    }
}
