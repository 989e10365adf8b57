//! Whether a cluster has settled, so that a run can end early.

use crate::pause::pause;
use crate::run::Run;
use crate::world::World;
use crate::world::layout::Layout;
use crate::world::process::Phase;
use highwater_protocol::broker::Pace;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Acks, Micros, NodeId, PartitionId, Time};

/// How often a run checks whether it has settled.
const STEP: Micros = Micros::from_millis(200);

/// A message that is on its way for longer than this is unusual.
const ON_ITS_WAY: Micros = Micros::from_millis(50);

impl Run {
    /// Whether only routine is left; see [`Run::settle`].
    pub fn is_settled(&self) -> bool {
        self.layout.action_due(self.world.next_action) == Time::NEVER && self.is_settled_for_now()
    }

    /// Whether only routine is left until the next action.
    pub fn is_settled_for_now(&self) -> bool {
        self.world.is_settled(&self.layout)
    }

    /// Runs on until the cluster has settled, at most to the end of the schedule. It has settled
    /// when no action is left, every fault is over or handled by the controller, and every running
    /// replica is in the ISR with all records. After that, no record is lost. But counts and times
    /// are not those at the end of the schedule. It pauses after each step.
    ///
    /// A run with `acks=0` goes on to its end: such a producer finds out that it writes to a former
    /// leader only by losing records. So does one with groups or transactions, which take long to
    /// expire.
    pub async fn settle(&mut self) {
        let may_end = self.schedule().producers.iter().all(|it| it.config.acks != Acks::None)
            && self.schedule().groups().next().is_none()
            && !self.schedule().has_transactions();
        while !self.is_cut_short() && self.now() < self.schedule().end {
            if may_end && self.is_settled() {
                return self.end(self.now());
            }
            self.advance_to(self.now() + STEP, u32::MAX);
            pause().await;
        }
        self.finish();
    }
}

impl World {
    /// See [`Run::settle`].
    fn is_settled(&self, layout: &Layout) -> bool {
        let is_usual = |index: usize| {
            let (process, host) = (&self.processes[index], self.host_of(index));
            let at_pace = match process.broker() {
                Some(broker) => broker.is_at_usual_pace(),
                None => host.pace == Pace::default() && host.process_time.is_none(),
            };
            !process.paused && at_pace && process.next_start.is_none()
        };
        let soon = self.now + ON_ITS_WAY;
        self.rolling.is_empty()
            && self.held.is_empty()
            && self.queue.entries().all(|entry| entry.time <= soon)
            && self.network.is_usual()
            && layout.processes().all(is_usual)
            && layout.controllers().all(|process| self.processes[process].phase == Phase::Running)
            && (self.zookeeper().is_some() || self.active_controller().is_some())
            && layout.brokers().all(|process| self.is_broker_settled(layout, process))
            && self.metadata().partitions.iter().enumerate().all(|(id, registration)| {
                let id = PartitionId(id as u16);
                registration.as_ref().is_none_or(|now| self.is_partition_settled(layout, id, now))
            })
    }

    /// It is running, or it is down and the controller knows.
    fn is_broker_settled(&self, layout: &Layout, process: usize) -> bool {
        let is_active = self.metadata().is_active(layout.node(process));
        match self.processes[process].phase {
            Phase::Running => is_active && !self.is_short_of_room(layout, process),
            Phase::Down => !is_active,
            Phase::Starting | Phase::Stopping => false,
        }
    }

    fn is_partition_settled(
        &self,
        layout: &Layout,
        id: PartitionId,
        registration: &PartitionRegistration,
    ) -> bool {
        let PartitionRegistration { leader: Some(leader), replicas, isr, .. } = registration else {
            return false;
        };
        let index = |broker: &NodeId| layout.process(*broker).unwrap_or(layout.first_controller());
        let process = |broker: &NodeId| &self.processes[index(broker)];
        let end = |broker: &NodeId| self.log(index(broker), id).map(UnifiedLog::log_end_offset);
        let leads = |broker: &NodeId| process(broker).partition(id).is_some_and(|p| p.is_leader());
        let knows = |broker: &NodeId| {
            let own = process(broker).partition(id);
            own.is_some_and(|own| own.partition_epoch == registration.partition_epoch)
        };
        let is_moving = || {
            let config = &layout.schedule.controller_config;
            let balances = config.auto_leader_rebalance_enable
                && config.leader_imbalance_check_interval_seconds.0 <= layout.schedule.end.0;
            balances && replicas.first() != Some(leader)
        };
        leads(leader)
            && registration.adding_replicas.is_empty()
            && registration.removing_replicas.is_empty()
            && !is_moving()
            && replicas.iter().all(|broker| match process(broker).phase {
                Phase::Down => !isr.contains(broker),
                _ => isr.contains(broker) && knows(broker) && end(broker) == end(leader),
            })
    }
}
