//! The reasons for a wait: its phases, as the nodes have told them in a replay.

mod origins;

use highwater_protocol::{ErrorCode, Event, Micros, NodeId, PartitionId, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::pause::at_once;
use highwater_sim::waits::{Ending, Outage, Phase, Replay, Wait, WaitKind, Waiter};
use highwater_sim::{Action, TraceEvent};

use super::{Because, Fault, FaultKind, Reason, Setting, Source, Stage, Subject, Value, What, Why};
use highwater_protocol::order::each_once;
use highwater_sim::schedule::{Client, ClientVerb};

/// A decision is committed within this time of the event that has set it off.
pub(super) const AT_ONCE: Micros = Micros::from_millis(150);

/// A phase, with what the history shows of its course. Its row says what ended it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToldPhase {
    pub phase: Phase,
    pub partition: PartitionId,
    pub waiter: Waiter,
    /// What had brought its waits about.
    pub origins: Vec<Stage>,
    /// The errors after which the producer tried again.
    pub errors: Vec<ErrorCode>,
    /// Whether the client itself gave up on a request. A leader can report a timeout too.
    pub has_timed_out: bool,
}

impl Why<'_> {
    /// The time of waiting that a subject is about.
    pub(crate) fn outage_of(&self, subject: &Subject) -> Option<Outage> {
        let (from, to) = subject.interval();
        let producer = |node| Some(Waiter::Producer(self.run.producer_index(node)? as u16));
        let (waiter, when) = match subject.what {
            What::Late { producer: node, ref values, .. } => {
                let produced =
                    &self.run.history().producers[self.run.producer_index(node)?].produced;
                (producer(node)?, (produced.reached(values.first()?.0 as i64 + 1, Time::ZERO)?, to))
            }
            What::Pending { producer: node, .. } => (producer(node)?, (from, to)),
            What::Refused {
                error:
                    ErrorCode::ProducerCrashed
                    | ErrorCode::InvalidProducerEpoch
                    | ErrorCode::ProducerFenced,
                ..
            } => return None,
            What::Refused { producer: node, .. } | What::Retried { producer: node, .. } => {
                (producer(node)?, (Time(from.0.saturating_sub(1)), to))
            }
            What::HighWatermarkHeld { .. } => (Waiter::Partition, (from, to)),
            What::Harm(harmed) => {
                let index = |node| self.run.producer_index(node).or(self.run.consumer_index(node));
                let client = harmed.client.and_then(index).unwrap_or(0) as u16;
                (Waiter::of(harmed.kind, harmed.group.map_or(client, |group| group.0))?, (from, to))
            }
            _ => return None,
        };
        let first = || {
            Some(
                self.run.history().groups[usize::from(subject.what.group()?.0)]
                    .partitions
                    .first()?
                    .partition,
            )
        };
        Some(Outage { waiter, partition: subject.partition.or_else(first)?, when })
    }

    /// Finds the phases of many outages in one replay, which costs little more than that of one.
    /// They are the same in any company.
    pub(crate) async fn replay(&self, mut outages: Vec<Outage>) {
        outages.retain(|outage| !self.reading.phases.borrow().contains_key(outage));
        let found = Replay::new(self.run, outages).phases().await;
        self.reading.phases.borrow_mut().extend(found);
    }

    /// One replay serves all subjects of the same time.
    pub(crate) fn phases(&self, outage: Outage) -> Vec<Phase> {
        if !self.reading.phases.borrow().contains_key(&outage) {
            let others = self.subjects().iter().filter_map(|subject| self.outage_of(subject));
            let (from, to) = outage.when;
            let is_then = |other: &Outage| other.when.0 < to && from < other.when.1;
            at_once(self.replay(others.filter(is_then).chain([outage]).collect()));
        }
        self.reading.phases.borrow().get(&outage).cloned().unwrap_or_default()
    }

    pub fn told(&self, outage: Outage, phase: Phase) -> ToldPhase {
        let client = phase.chain.first().map(|wait| wait.node);
        let of_client = |when| {
            self.events(when).filter(move |fact| Some(fact.2) == client).map(|(.., event)| event)
        };
        let within = (phase.from + AT_ONCE, Time(phase.to.0.saturating_sub(AT_ONCE.0)));
        let errors = of_client(within).filter_map(|event| match event {
            Event::Retried { partition, error, .. } if partition == outage.partition => Some(error),
            _ => None,
        });
        ToldPhase {
            partition: outage.partition,
            waiter: outage.waiter,
            origins: each_once(phase.chain.iter().filter_map(|it| self.origin(it, phase.seen))),
            errors: each_once(errors),
            has_timed_out: of_client((phase.from, phase.to))
                .any(|event| matches!(event, Event::RequestTimedOut { .. })),
            phase,
        }
    }

    /// What nodes reported within an interval, both ends included.
    pub(super) fn events(
        &self,
        (from, to): Interval,
    ) -> impl DoubleEndedIterator<Item = (highwater_protocol::FactId, Time, NodeId, Event)> {
        let later = &self.facts()[self.facts().partition_point(|(_, fact)| fact.time < from)..];
        later[..later.partition_point(|(_, fact)| fact.time <= to)].iter().filter_map(
            |(id, fact)| match fact.event {
                TraceEvent::Node(event) => Some((*id, fact.time, fact.node, event)),
                TraceEvent::World(_) => None,
            },
        )
    }

    pub(super) fn waits_of(&self, subject: &Subject) -> Vec<Reason> {
        self.outage_of(subject)
            .map(|outage| self.as_reasons(outage, self.phases(outage)))
            .unwrap_or_default()
    }

    /// Whether a group's member spent most of a wait on its own work.
    pub(crate) fn is_own_pace(&self, subject: &Subject) -> bool {
        let phases = self.outage_of(subject).map(|outage| self.phases(outage)).unwrap_or_default();
        let is_work = |wait: &Wait| wait.kind == WaitKind::Processing;
        let others = phases.iter().filter(|phase| !phase.obstacles().all(is_work));
        let has_work = |harmed| !self.group_reasons(subject, harmed).is_empty();
        2 * others.map(|phase| phase.length().0).sum::<u64>() <= subject.length().0
            && subject.what.harm().is_some_and(has_work)
    }

    /// Only the phases in which something was in the way.
    pub(super) fn obstacles(&self, outage: Outage) -> Vec<Reason> {
        let mut phases = self.run.phases(outage);
        phases.retain(|phase| {
            phase.obstacles().any(|wait| {
                wait.kind.is_fault() || matches!(wait.kind, WaitKind::NewLeader | WaitKind::MinIsr)
            })
        });
        self.as_reasons(outage, phases)
    }

    pub(crate) fn as_reasons(&self, outage: Outage, phases: Vec<Phase>) -> Vec<Reason> {
        let mut reasons = Vec::new();
        for told in phases.into_iter().map(|phase| self.told(outage, phase)) {
            let Phase { from, seen, ref chain, ref ending, .. } = told.phase;
            let mut behind: Vec<Reason> = chain
                .iter()
                .filter_map(|wait| self.fault_of(wait, seen))
                .map(Reason::from)
                .collect();
            let moved = chain
                .iter()
                .find(|wait| wait.kind == WaitKind::NewLeader)
                .and_then(|wait| wait.partition);
            let moved = moved.map(|id| self.leader_moved(id, seen)).unwrap_or_default().into_iter();
            behind.extend(moved.filter(|reason| {
                matches!(reason.because, Because::Fault(_)) || reason.because.is_handover()
            }));
            let timer = match ending {
                Ending::Timeout(wait) => self.timer_setting(wait),
                _ => None,
            };
            let minimum = chain
                .iter()
                .find(|wait| wait.kind == WaitKind::MinIsr)
                .and_then(|wait| self.min_isr(wait.partition?, seen));
            reasons.extend(
                Reason::new(Because::Phase(Box::new(told)))
                    .when(from)
                    .by(timer)
                    .by(minimum)
                    .then(behind),
            );
        }
        reasons
    }

    /// The action of the script that has put a node or a link into a state.
    pub(crate) fn fault_of(&self, wait: &Wait, time: Time) -> Option<Fault> {
        use WaitKind::*;
        let peer = wait.peer().unwrap_or(wait.node);
        match wait.kind {
            Down | Starting if self.halted_without_room(peer, time).is_some() => {
                self.fault_of(&Wait::new(DiskFull, peer), time)
            }
            Down | PowerOff | Starting | OldMemberSession => self.faults.last_at(peer, time),
            Paused => self.faults.last_like(peer, time, FaultKind::Paused),
            DeadConnection => self.faults.last_like(peer, time, FaultKind::LostPower),
            DiskFull | LogDirOffline => {
                self.disk_failure(peer, time).into_iter().find_map(|reason| match reason.because {
                    Because::Fault(fault) => Some(fault),
                    _ => None,
                })
            }
            // A record that it began while it was slow can outlast that.
            Processing => self.faults.slowing(peer, (time, time)).or_else(|| {
                let last = self.faults.slowing(peer, (Time::ZERO, time))?;
                (time < last.until? + last.kind.latency()?).then_some(last)
            }),
            LogDirFailed => self.faults.disk_of(peer, (Time::ZERO, time)),
            kind => self.faults.between(wait.node, peer, (time, time)).filter(|_| kind.is_fault()),
        }
    }

    pub(crate) fn timer_setting(&self, wait: &Wait) -> Option<Setting> {
        let (key, length) = (wait.setting()?, wait.timeout?.length);
        let is_peers = matches!(
            key,
            "session.timeout.ms" | "max.poll.interval.ms" | "zookeeper.session.timeout.ms"
        ) && wait.kind != WaitKind::Response;
        let owner = wait.peer().filter(|_| is_peers).unwrap_or(wait.node);
        let default = crate::settings::default_of(key);
        let source = match self.run.schedule().broker(owner) {
            _ if default == Some(length) => Source::Default,
            Some(_) => Source::Broker(owner),
            None if self.run.producer_index(owner).or(self.run.consumer_index(owner)).is_some() => {
                Source::Client(owner)
            }
            None => Source::Controller,
        };
        Some(Setting { key, value: Value::Duration(length), source })
    }

    pub(crate) fn stopped_uncontrolled(&self, broker: NodeId, time: Time) -> bool {
        let last = self.faults.last_at(broker, time).map(|fault| fault.kind);
        matches!(last, Some(FaultKind::Stopped(_) | FaultKind::Restarted(_)))
            && self
                .run
                .schedule()
                .broker(broker)
                .is_some_and(|spec| !spec.config.controlled_shutdown_enable)
    }

    /// The nodes that the script starts at an instant.
    pub(crate) fn started_at(&self, time: Time) -> Vec<NodeId> {
        let then = self.run.schedule().actions.iter().filter(|timed| timed.at == time);
        let nodes = then.filter_map(|timed| match timed.action {
            Action::Start(node) => Some(node),
            Action::Client(Client::Producer(index), ClientVerb::Start) => {
                Some(self.run.producer_node(index.into()))
            }
            Action::Client(Client::Consumer(index), ClientVerb::Start) => {
                Some(self.run.consumer_node(index.into()))
            }
            _ => None,
        });
        nodes.collect()
    }
}
