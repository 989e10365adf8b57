//! The state of links, processes and timers at an instant. The history has what they led to; a
//! picture of the cluster also shows these causes.

use crate::recording::history::Process;
use crate::run::Run;
use crate::waits::{self, Wait, WaitKind, Waiter};
use crate::world::World;
use crate::world::connections::Direction;
use crate::world::layout::Layout;
use highwater_protocol::broker::{Pace, Recovery};
use highwater_protocol::log::Records;
use highwater_protocol::partition::Partition;
use highwater_protocol::{Micros, NodeId, Offset, PartitionId, RecordBatch, Time};

/// The world at one instant. Nodes are named by their addresses.
pub struct Probe<'a> {
    layout: &'a Layout,
    world: &'a World,
    now: Time,
}

/// A timer that runs out unless something renews it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Countdown {
    pub since: Time,
    pub length: Micros,
}

impl Countdown {
    pub fn end(&self) -> Time {
        self.since + self.length
    }
}

/// The worse of the two directions between two hosts.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LinkState {
    pub is_cut: bool,
    pub latency: Micros,
    /// Bytes a second.
    pub bandwidth: Option<u64>,
}

impl Run {
    /// Looks at the world after everything that happened until `time`, or at the end of the run.
    pub fn probe<T>(&self, time: Time, look: impl FnOnce(&Probe<'_>) -> T) -> T {
        let now = time.min(self.now());
        self.at(now, |world| look(&Probe { layout: &self.layout, world, now }))
    }
}

impl Probe<'_> {
    pub fn process(&self, node: NodeId) -> Process {
        self.layout.process(node).map_or(Process::Down, |it| self.world.processes[it].state())
    }

    pub fn pace(&self, broker: NodeId) -> Pace {
        self.layout.process(broker).map(|it| self.world.host_of(it).pace).unwrap_or_default()
    }

    /// How full a broker's fullest disk is, in per cent; `None` if it has room without a limit.
    pub fn disk_use(&self, broker: NodeId) -> Option<u64> {
        let size = self.layout.schedule.broker(broker)?.config.disk_size;
        let shares = self.world.spaces(self.layout.process(broker)?).map(|(space, bytes)| {
            match space.is_full() {
                true => Some(100),
                false if space.is_enlarged => None,
                false => Some((bytes * 100).checked_div(size)?.min(99)),
            }
        });
        shares.max()?
    }

    /// The same at its highest so far.
    pub fn peak_disk_use(&self, broker: NodeId) -> Option<u64> {
        let size = self.layout.schedule.broker(broker)?.config.disk_size;
        let spaces = self.world.spaces(self.layout.process(broker)?);
        let peak = spaces.map(|(space, _)| space.peak).max()?;
        Some((peak * 100).checked_div(size)?.min(if peak > size { 100 } else { 99 }))
    }

    pub fn recovery(&self, broker: NodeId) -> Option<Recovery> {
        self.world.processes[self.layout.process(broker)?].broker()?.recovery()
    }

    pub fn throttle(&self, follower: NodeId, id: PartitionId) -> Option<Wait> {
        waits::throttle(self.layout, self.world, self.now, (follower, id))
    }

    pub fn link(&self, one: NodeId, other: NodeId) -> LinkState {
        let ends = self.layout.process(one).zip(self.layout.process(other));
        let apart =
            |(one, other): &(usize, usize)| self.layout.host(*one) != self.layout.host(*other);
        let Some((one, other)) = ends.filter(apart) else { return LinkState::default() };
        let (network, mut state) = (&self.world.network, LinkState::default());
        for link in [self.world.link(one, other), self.world.link(other, one)] {
            let (latency, bandwidth) = network.speed(link);
            let directions = [Direction::Server, Direction::Client];
            state.is_cut |= directions.into_iter().any(|it| network.is_cut(link, it));
            state.latency = state.latency.max(latency);
            state.bandwidth = state.bandwidth.into_iter().chain(bandwidth).min();
        }
        state
    }

    /// The node that keeps the brokers' sessions, if it runs: the active controller, or ZooKeeper.
    pub fn session_keeper(&self) -> Option<NodeId> {
        let schedule = &self.layout.schedule;
        match schedule.voters.is_empty() {
            true => Some(schedule.controller).filter(|it| self.process(*it) == Process::Running),
            false => self.world.active_controller().map(|(_, controller)| controller.id()),
        }
    }

    /// The session that keeps a broker from being fenced, or registered in ZooKeeper.
    pub fn session(&self, broker: NodeId) -> Option<Countdown> {
        self.session_keeper()?;
        let session = match self.world.zookeeper() {
            Some(zookeeper) => zookeeper.session_wait(broker),
            None => {
                self.world.metadata().broker(broker).filter(|registered| !registered.fenced)?;
                self.world.active_controller()?.1.session_wait(broker)
            }
        };
        session?.timeout.map(|timeout| Countdown { since: timeout.since, length: timeout.length })
    }

    /// Whether a broker takes itself for the leader, whatever the controller has decided since.
    pub fn acts_as_leader(&self, broker: NodeId, partition: PartitionId) -> bool {
        self.partition(broker, partition).is_some_and(Partition::is_leader)
    }

    /// The broker that a replica takes for the leader.
    pub fn leader_known_to(&self, broker: NodeId, partition: PartitionId) -> Option<NodeId> {
        self.partition(broker, partition)?.leader
    }

    /// `replica.lag.time.max.ms` for a follower in the leader's ISR that lacks records.
    pub fn lag(&self, id: PartitionId, leader: NodeId, follower: NodeId) -> Option<Countdown> {
        let partition = self.partition(leader, id)?;
        let remote = partition.leading.as_ref()?.remote(follower)?;
        let lags =
            remote.in_committed_isr && remote.log_end_offset < partition.log.log_end_offset();
        let length = self.layout.schedule.broker(leader)?.config.replica_lag_time_max_ms;
        Some(Countdown { since: remote.last_caught_up_time.filter(|_| lags)?, length })
    }

    /// The session that a coordinator keeps for a member of a group.
    pub fn member_session(&self, coordinator: NodeId, consumer: NodeId) -> Option<Countdown> {
        let broker = self.world.processes[self.layout.process(coordinator)?].broker()?;
        let (end, length) = broker.member_session(consumer)?;
        Some(Countdown { since: Time(end.0.checked_sub(length.0)?), length })
    }

    fn partition(&self, broker: NodeId, id: PartitionId) -> Option<&Partition> {
        self.world.processes[self.layout.process(broker)?].partition(id)
    }

    pub fn chain(&self, waiter: Waiter, partition: PartitionId) -> Vec<Wait> {
        waits::chain(self.layout, self.world, self.now, (waiter, partition))
    }

    /// The time until the controller's next check for unclean elections, if the partition waits
    /// for that.
    pub fn unclean_election(&self, partition: PartitionId) -> Option<Countdown> {
        let mut waits = self.chain(Waiter::Partition, partition).into_iter();
        let timeout = waits.find(|wait| wait.kind == WaitKind::UncleanElection)?.timeout?;
        Some(Countdown { since: timeout.since, length: timeout.due.since(timeout.since) })
    }

    /// The follower that a consumer reads from, if it doesn't read from the leader (KIP-392).
    pub fn read_replica(&self, consumer: NodeId, id: PartitionId) -> Option<NodeId> {
        let wait =
            self.world.processes[self.layout.process(consumer)?].consumer()?.wait(id, self.now)?;
        wait.peer().filter(|_| wait.kind == WaitKind::ReadReplica)
    }

    /// How many of a producer's keys belong to a partition, if some do and there are others.
    pub fn keys_in(&self, producer: NodeId, id: PartitionId) -> Option<u64> {
        Some(self.world.processes[self.layout.process(producer)?].producer()?.keys_wait(id)?.number)
    }

    /// The records of a replica, also while its broker is down.
    pub fn log(&self, broker: NodeId, id: PartitionId) -> Option<&Records> {
        Some(self.world.log(self.layout.process(broker)?, id)?.records())
    }

    /// The record at an offset of a replica, as a batch of one.
    pub fn record(&self, broker: NodeId, id: PartitionId, offset: Offset) -> Option<RecordBatch> {
        Some(self.log(broker, id)?.run_at(offset)?.slice(offset, offset + 1))
    }
}
