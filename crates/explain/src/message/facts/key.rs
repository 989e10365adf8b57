//! The facts that tell a run in short.

use highwater_protocol::{Event, Micros, NodeId, Time};
use highwater_sim::{Fact, TraceEvent, WorldEvent};

/// A refusal that follows upon another within this time belongs to the same story.
const SERIES_GAP: Micros = Micros::from_secs(2);

/// The same for a member's trouble with its coordinator, where each attempt can take 5 s.
const ATTEMPTS_GAP: Micros = Micros::from_secs(10);

/// Chooses the facts that tell a run in short. It takes them in order of time.
#[derive(Clone, Debug, Default)]
pub struct KeyFacts {
    /// The last event of each kind that comes in series, for each client.
    last: Vec<((NodeId, &'static str), Time)>,
}

impl KeyFacts {
    /// Whether a fact is a fault, an election, an ISR change, a truncation or the first refusal of
    /// a series.
    pub fn takes(&mut self, fact: &Fact) -> bool {
        is_key(&fact.event) && !self.repeats(fact)
    }

    fn repeats(&mut self, fact: &Fact) -> bool {
        let TraceEvent::Node(event) = fact.event else { return false };
        let gap = match event {
            Event::Refused { .. } => SERIES_GAP,
            Event::CoordinatorLost { .. } | Event::CommitFailed { .. } => ATTEMPTS_GAP,
            _ => return false,
        };
        let series = (fact.node, event.name());
        match self.last.iter_mut().find(|(known, _)| *known == series) {
            Some((_, time)) => fact.time.since(std::mem::replace(time, fact.time)) < gap,
            None => {
                self.last.push((series, fact.time));
                false
            }
        }
    }
}

fn is_key(event: &TraceEvent) -> bool {
    match event {
        TraceEvent::World(WorldEvent::ProcessDown | WorldEvent::ProcessUp) => false,
        TraceEvent::World(_) => true,
        TraceEvent::Node(event) => matches!(
            event,
            Event::PartitionChanged { .. }
                | Event::SessionExpired { .. }
                | Event::BrokerNodeCreated { .. }
                | Event::BrokerNodeDeleted { .. }
                | Event::ControllerElected { .. }
                | Event::SessionLost
                | Event::ControllerActivated { .. }
                | Event::ControllerDeactivated { .. }
                | Event::MetadataTruncated { .. }
                | Event::ControlRequestRefused { .. }
                | Event::BrokerFenced { .. }
                | Event::BrokerUnfenced { .. }
                | Event::BrokerInControlledShutdown { .. }
                | Event::BrokerStopped
                | Event::LogDirFailed { .. }
                | Event::LogDirOffline { .. }
                | Event::BrokerHalted
                | Event::ReplicaOffline { .. }
                | Event::DiskFull { .. }
                | Event::RecoveryStarted { .. }
                | Event::Throttled { .. }
                | Event::RegistrationRefused { .. }
                | Event::AdminAnswered { .. }
                | Event::Truncated { .. }
                | Event::Diverged { .. }
                | Event::IsrExpandForgotten { .. }
                | Event::IsrProposalRefused { .. }
                | Event::Refused { .. }
                | Event::OffsetRefused { .. }
                | Event::ConsumerFailed { .. }
                | Event::MemberRemoved { .. }
                | Event::RebalanceCompleted { .. }
                | Event::CoordinatorLost { .. }
                | Event::Resumed { .. }
                | Event::CommitFailed { .. }
                | Event::PollTimedOut
                | Event::TransactionTimedOut { .. }
                | Event::TransactionFenced { .. }
                | Event::MarkerSkipped { .. }
                | Event::TransactionCallFailed { .. }
                | Event::ProducerReplaced { .. }
                | Event::TransactionFailed { .. }
        ),
    }
}
