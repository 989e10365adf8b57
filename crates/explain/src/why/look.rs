//! Looking things up in a run: facts, registrations, series.

use super::{Because, CHAIN_MAX, FaultKind, Reason, Why};
use super::{Setting, Value};
use highwater_protocol::broker::ReplicaView;
use highwater_protocol::config::Features;
use highwater_protocol::metadata::PartitionRegistration as Registration;
use highwater_protocol::{
    ChangeCause, Event, FactId, LeaderEpoch, NodeId, Offset, PartitionChange, PartitionId, Time,
};

use highwater_sim::history::Interval;
use highwater_sim::ledger::Availability;
use highwater_sim::{Fact, PartitionHistory, ReplicaHistory, Run, TraceEvent};

/// A change of a partition's registration.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change<'a> {
    pub time: Time,
    pub fact: FactId,
    pub partition: PartitionId,
    pub cause: ChangeCause,
    /// For the first change the same as `after`.
    pub before: &'a Registration,
    pub after: &'a Registration,
}

impl<'a> Change<'a> {
    fn of(changes: &'a [(Time, FactId, PartitionChange)], index: usize) -> Change<'a> {
        let (time, fact, PartitionChange { partition, cause, registration }) = &changes[index];
        let before = &changes[index.saturating_sub(1)].2.registration;
        let (time, fact, partition, cause) = (*time, *fact, *partition, *cause);
        Change { time, fact, partition, cause, before, after: registration }
    }

    pub(crate) fn moves_leader(&self) -> bool {
        self.before.leader != self.after.leader
    }

    /// Whether a leader was elected uncleanly with it.
    pub(crate) fn is_unclean(&self) -> bool {
        self.after.is_elected_uncleanly(self.before)
    }

    /// Whether the ISR became this one with it.
    pub(crate) fn makes_isr(&self, isr: &[NodeId]) -> bool {
        self.after.isr == isr && self.before.isr != self.after.isr
    }

    pub(crate) fn lets_join(&self, replica: NodeId) -> bool {
        self.after.isr.contains(&replica) && !self.before.isr.contains(&replica)
    }

    /// A reason that this change gives.
    pub(crate) fn reason(&self, because: Because) -> Reason {
        Reason::new(because).at(self.time, self.fact)
    }
}

/// That a broker leads a partition from then on, or follows somebody there.
#[derive(Clone, Copy, Debug)]
pub(super) struct Role {
    pub fact: FactId,
    pub time: Time,
    pub partition: PartitionId,
    pub broker: NodeId,
    pub leader: Option<NodeId>,
    pub epoch: LeaderEpoch,
    /// Where the epoch starts, if the broker leads.
    pub start: Offset,
}

impl Role {
    pub(crate) fn leads(&self) -> bool {
        self.leader == Some(self.broker)
    }
}

pub(super) fn roles(run: &Run) -> Vec<Role> {
    let role = |(id, entry): &(FactId, Fact)| {
        let (time, broker, fact) = (entry.time, entry.node, *id);
        let (partition, leader, epoch, start) = match entry.event {
            TraceEvent::Node(Event::BecameLeader { partition, leader_epoch, start }) => {
                (partition, Some(broker), leader_epoch, start)
            }
            TraceEvent::Node(Event::BecameFollower { partition, leader_epoch, leader }) => {
                (partition, leader, leader_epoch, 0)
            }
            _ => return None,
        };
        Some(Role { fact, time, partition, broker, leader, epoch, start })
    };
    run.trace().facts.iter().filter_map(role).collect()
}

/// Facts about brokers' registration.
pub(super) fn registrations(run: &Run) -> Vec<(FactId, Fact)> {
    let is_one = |(_, fact): &&(FactId, Fact)| {
        matches!(
            fact.event,
            TraceEvent::Node(
                Event::BrokerRegistered { .. }
                    | Event::BrokerFenced { .. }
                    | Event::BrokerUnfenced { .. }
                    | Event::BrokerInControlledShutdown { .. }
                    | Event::BrokerNodeCreated { .. }
                    | Event::BrokerNodeDeleted { .. }
            )
        )
    };
    run.trace().facts.iter().filter(is_one).copied().collect()
}

/// Whether a broker may lead, as the controller has it registered.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Registered {
    Active,
    Fenced,
    ShuttingDown,
}

impl<'a> Why<'a> {
    pub(crate) fn features(&self) -> &'a Features {
        &self.run.schedule().features
    }

    pub(super) fn facts(&self) -> &'a [(FactId, Fact)] {
        &self.run.trace().facts
    }

    /// The chain of causes of a fact, itself first.
    pub(super) fn chain(&self, fact: Option<FactId>) -> Vec<(FactId, Fact)> {
        fact.map(|id| self.run.causes(id, CHAIN_MAX)).unwrap_or_default()
    }

    /// The last fact before `before` that is wanted, and what is wanted of it.
    pub(super) fn last<T>(
        &self,
        before: FactId,
        wanted: impl Fn(&Fact) -> Option<T>,
    ) -> Option<(FactId, Time, T)> {
        let facts = self.facts();
        let end = facts.partition_point(|(id, _)| *id < before);
        let found = |(id, fact): &(FactId, Fact)| wanted(fact).map(|t| (*id, fact.time, t));
        facts[..end].iter().rev().find_map(found)
    }

    /// When a node last did or met something before a fact, and the fact that tells it.
    pub(super) fn last_time(
        &self,
        node: NodeId,
        event: TraceEvent,
        before: FactId,
    ) -> Option<(FactId, Time)> {
        let is_it = |fact: &Fact| (fact.node == node && fact.event == event).then_some(());
        self.last(before, is_it).map(|(id, time, ())| (id, time))
    }

    pub(super) fn partition(&self, partition: PartitionId) -> Option<&'a PartitionHistory> {
        self.run.history().partition(partition)
    }

    pub(super) fn availability(&self, partition: PartitionId) -> Option<&Availability> {
        let all = &self.ledger.partitions;
        all.binary_search_by_key(&partition, |own| own.partition).ok().map(|index| &all[index])
    }

    /// The change of a partition that a fact reports.
    pub(super) fn change(&self, partition: PartitionId, fact: FactId) -> Option<Change<'a>> {
        let changes = &self.partition(partition)?.changes;
        let index = changes.binary_search_by_key(&fact, |(_, id, _)| *id).ok()?;
        Some(Change::of(changes, index))
    }

    /// The changes of a partition, in order of time.
    pub(crate) fn changes(&self, of: PartitionId) -> impl DoubleEndedIterator<Item = Change<'a>> {
        let changes = self.partition(of).map(|history| &history.changes[..]).unwrap_or_default();
        (0..changes.len()).map(|index| Change::of(changes, index))
    }

    /// The last change up to a time for which `is_it` holds.
    pub(crate) fn last_change(
        &self,
        partition: PartitionId,
        until: Time,
        is_it: impl Fn(&Change<'a>) -> bool,
    ) -> Option<Change<'a>> {
        let changes = self.partition(partition)?.changes_until(until);
        (0..changes.len()).rev().map(|index| Change::of(changes, index)).find(is_it)
    }

    pub(crate) fn registration(&self, of: PartitionId, time: Time) -> Option<&'a Registration> {
        self.last_change(of, time, |_| true).map(|change| change.after)
    }

    pub(super) fn replica(&self, of: PartitionId, broker: NodeId) -> Option<&'a ReplicaHistory> {
        self.partition(of)?.replica(broker)
    }

    /// What a broker's replica was like at a time; the run is replayed for it.
    pub(super) fn view_of(&self, id: PartitionId, broker: NodeId, at: Time) -> Option<ReplicaView> {
        let brokers = self.run.view_at(at)?.brokers;
        let own = brokers.into_iter().find(|own| own.broker == broker)?;
        own.replicas.into_iter().find(|replica| replica.partition == id)
    }

    pub(crate) fn log_end(&self, partition: PartitionId, broker: NodeId, time: Time) -> Offset {
        let replica = self.replica(partition, broker);
        replica.and_then(|replica| replica.log_end_offset.at(time)).unwrap_or(0)
    }

    /// What a broker was in a partition by the last of its roles for which `is_it` holds.
    pub(super) fn last_role(
        &self,
        (partition, broker): (PartitionId, NodeId),
        is_it: impl Fn(&Role) -> bool,
    ) -> Option<Role> {
        let is_own = |role: &&Role| (role.partition, role.broker) == (partition, broker);
        self.reading.roles.iter().rev().filter(is_own).find(|role| is_it(role)).copied()
    }

    /// How the controller had a broker registered just before a fact.
    pub(super) fn registered(&self, broker: NodeId, before: FactId) -> Registered {
        let end = self.reading.registrations.partition_point(|(id, _)| *id < before);
        let of = |(_, fact): &(FactId, Fact)| match fact.event {
            TraceEvent::Node(
                Event::BrokerFenced { broker: b }
                | Event::BrokerRegistered { broker: b }
                | Event::BrokerNodeDeleted { broker: b },
            ) if b == broker => Some(Registered::Fenced),
            TraceEvent::Node(
                Event::BrokerUnfenced { broker: b } | Event::BrokerNodeCreated { broker: b },
            ) if b == broker => Some(Registered::Active),
            TraceEvent::Node(Event::BrokerInControlledShutdown { broker: b }) if b == broker => {
                Some(Registered::ShuttingDown)
            }
            _ => None,
        };
        self.reading.registrations[..end].iter().rev().find_map(of).unwrap_or(Registered::Active)
    }

    /// Since when the controller had a broker fenced, just before a fact and at a time.
    pub(super) fn fenced_since(&self, broker: NodeId, before: FactId, at: Time) -> Option<Time> {
        let fenced = TraceEvent::Node(Event::BrokerFenced { broker });
        let unfenced = TraceEvent::Node(Event::BrokerUnfenced { broker });
        let own = self.reading.registrations.iter().rev().find(|(id, fact)| {
            let is_it = fact.event == fenced || fact.event == unfenced;
            is_it && *id < before && fact.time <= at
        });
        own.filter(|(_, fact)| fact.event == fenced).map(|(_, fact)| fact.time)
    }

    /// When a broker's copy of a record came into its log, until a time: when its log last grew
    /// past the offset.
    pub(super) fn copied(
        &self,
        partition: PartitionId,
        broker: NodeId,
        offset: Offset,
        until: Time,
    ) -> Option<Time> {
        let replica = self.replica(partition, broker)?;
        let below = |(time, to, _): &&(Time, Offset, u32)| *time <= until && *to <= offset;
        let cut = replica.truncations.iter().rev().find(below);
        let deleted = self.deletion(partition, broker, until).map(|(time, _)| time);
        let from = cut.map(|(time, ..)| *time).max(deleted).unwrap_or(Time::ZERO);
        replica.log_end_offset.reached(offset + 1, from).filter(|at| *at <= until)
    }

    pub(super) fn fault_between(&self, a: NodeId, b: NodeId, when: Interval) -> Option<Reason> {
        self.faults.between(a, b, when).map(Reason::from)
    }

    /// What kept a replica from having what its leader had, at some time in an interval: a fault at
    /// one of them or between them, unless the script makes something slower from the start on.
    pub(super) fn kept_back(&self, who: NodeId, leader: NodeId, when: Interval) -> Option<Reason> {
        let fault = self.faults.between(who, leader, when);
        let is_larger = |reason: &Reason| {
            let latency = match reason.because {
                Because::SlowLink { latency, .. } => Some(latency),
                _ => reason.duration(),
            };
            // A slowed link no longer has the latency that it began with.
            fault.is_none_or(|fault| {
                !matches!(fault.kind, FaultKind::Slowed(..))
                    && fault.kind.latency().is_some_and(|own| Some(own) < latency)
            })
        };
        let from_the_start = self.slow_link(who, leader).or_else(|| self.slow_answers(leader));
        from_the_start.filter(is_larger).or(fault.map(Reason::from))
    }

    pub(super) fn faults_in(&self, chain: &[(FactId, Fact)]) -> Vec<Reason> {
        let faults = chain.iter().filter_map(|(id, _)| self.faults.told_by(*id));
        faults.map(Reason::from).collect()
    }

    /// `min.insync.replicas` of a partition, as its leader applied it.
    pub(crate) fn min_isr(&self, partition: PartitionId, time: Time) -> Option<Setting> {
        let setting = self.written_minimum(partition, time)?;
        let applied = self.partition(partition)?.min_insync_replicas.at(time);
        let value = applied.map_or(setting.value, |applied| Value::Number(applied.unsigned_abs()));
        Some(Setting { value, ..setting })
    }
}

/// The event of a node in a chain that `of` finds something in.
pub(super) fn in_chain<T>(
    chain: &[(FactId, Fact)],
    of: impl Fn(NodeId, Event) -> Option<T>,
) -> Option<(FactId, Time, T)> {
    chain.iter().find_map(|(id, fact)| match fact.event {
        TraceEvent::Node(event) => of(fact.node, event).map(|found| (*id, fact.time, found)),
        TraceEvent::World(_) => None,
    })
}
