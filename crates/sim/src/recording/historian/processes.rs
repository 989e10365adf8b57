//! What the world does to processes and disks, and which brokers are fenced.

use super::{FIRST_BROKER, Historian};
use crate::recording::history::Process;
use crate::recording::recorder::action_of;
use crate::recording::trace::{Fact, WorldEvent};
use crate::schedule::Action;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::{FactId, NodeId, PartitionId, Time, UNKNOWN_EPOCH};

impl Historian {
    pub(super) fn note_fenced(
        &mut self,
        layout: &Layout,
        time: Time,
        broker: NodeId,
        fenced: bool,
    ) {
        let Some(index) = broker_index(layout, broker) else { return };
        let Some((_, process, _)) = self.history.brokers[index].states.last().copied() else {
            unreachable!("a broker has a state from the start")
        };
        self.note_broker(time, index, process, fenced);
    }

    fn note_broker(&mut self, time: Time, index: usize, process: Process, fenced: bool) {
        let states = &mut self.history.brokers[index].states;
        if states.last().is_some_and(|(_, p, f)| (*p, *f) == (process, fenced)) {
            return;
        }
        states.pop_if(|(at, ..)| *at == time);
        states.push((time, process, fenced));
        for partition in (0..self.history.partitions.len() as u16).map(PartitionId) {
            if self.slot(partition, FIRST_BROKER + index).is_some() {
                self.note_roles(time, partition);
            }
        }
    }

    pub(crate) fn note_world(
        &mut self,
        layout: &Layout,
        world: &World,
        id: FactId,
        fact: &Fact,
        event: &WorldEvent,
    ) {
        if let Some(index) = action_of(event) {
            self.history.actions.push((fact.time, index, id));
        }
        if matches!(event, WorldEvent::ProcessDown) {
            self.note_controller_down(fact.time, fact.node);
        }
        let Some(index) = broker_index(layout, fact.node) else { return };
        let machine = layout.brokers().start + index;
        match *event {
            WorldEvent::PowerLost { partition, removed } => {
                if let Some(left) = world.machines[machine].log(partition) {
                    let end = left.log_end_offset();
                    self.note_truncated(fact.time, machine, partition, end, removed);
                }
            }
            WorldEvent::LogLost { partition, .. } => self.note_gone(fact.time, machine, partition),
            WorldEvent::Action(action) => {
                let action = &layout.schedule.actions[action as usize].action;
                if matches!(action, Action::Wipe(_)) {
                    self.note_wipe(fact.time, machine);
                }
            }
            WorldEvent::ProcessDown => {
                let first = machine - layout.brokers().start;
                let own = self.slots.iter_mut().skip(first).step_by(self.brokers.max(1));
                own.for_each(|slot| (slot.leads_in, slot.leads) = (UNKNOWN_EPOCH, false));
            }
            WorldEvent::ActionIgnored(_) | WorldEvent::ActionWaits(_) | WorldEvent::ProcessUp => {}
        }
        self.note_process(layout, world, machine);
    }

    fn note_wipe(&mut self, time: Time, machine: usize) {
        for at in 0..self.history.partitions.len() {
            self.note_gone(time, machine, PartitionId(at as u16));
        }
    }

    /// Takes note that a log is gone with its disk.
    pub(super) fn note_gone(&mut self, time: Time, machine: usize, partition: PartitionId) {
        let Some(replica) = self.replica(partition, machine) else { return };
        let end = replica.log_end_offset.last().unwrap_or(0);
        if end > 0 {
            replica.log_end_offset.push(time, 0);
            replica.truncations.push((time, 0, u32::try_from(end).unwrap_or(u32::MAX)));
        }
        replica.high_watermark.push(time, 0);
    }

    /// Takes note of a broker's process after its node has stepped.
    pub(crate) fn note_process(&mut self, layout: &Layout, world: &World, machine: usize) {
        let index = machine - layout.brokers().start;
        let process = world.machines[machine].process();
        let Some((_, last, fenced)) = self.history.brokers[index].states.last().copied() else {
            unreachable!("a broker has a state from the start")
        };
        if last != process {
            self.note_broker(world.now, index, process, fenced);
        }
    }
}

fn broker_index(layout: &Layout, broker: NodeId) -> Option<usize> {
    let machine = layout.machine(broker)?;
    layout.brokers().contains(&machine).then(|| machine - layout.brokers().start)
}
