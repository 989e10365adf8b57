//! Facts: what happened, when, at which node, and because of what.

use highwater_protocol::{Event, FactId, NodeId, PartitionId, Time};

/// One thing that happened; 32 bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Fact {
    pub time: Time,
    pub node: NodeId,
    pub cause: FactId,
    pub event: TraceEvent,
}

/// What happened: an event of a node, or of the world.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TraceEvent {
    Node(Event),
    World(WorldEvent),
}

impl TraceEvent {
    /// A stable name for programs.
    pub fn name(&self) -> &'static str {
        match self {
            TraceEvent::Node(event) => event.name(),
            TraceEvent::World(event) => event.name(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorldEvent {
    /// The action at this index of the schedule was carried out at the fact's node.
    Action(u32),
    /// The action at this index of the schedule could not be carried out: its node was up already,
    /// or down, or its target doesn't exist.
    ActionIgnored(u32),
    /// The action at this index of the schedule is a start, and the process is still stopping: it
    /// starts again as soon as it has stopped, unless another stop, a crash or a power loss comes
    /// first.
    ActionWaits(u32),
    /// The process of the node is gone.
    ProcessDown,
    /// The process of the node was started.
    ProcessUp,
    /// A log was lost with the disk of its directory, while no process used it.
    LogLost { partition: PartitionId, removed: u32 },
    /// Unflushed records of a log were lost with the power; the offset it was cut to is in
    /// [`crate::ReplicaHistory::truncations`].
    PowerLost { partition: PartitionId, removed: u32 },
}

impl WorldEvent {
    /// A stable name for programs. It doesn't change if the variant is renamed.
    pub fn name(&self) -> &'static str {
        match self {
            WorldEvent::Action(_) => "action",
            WorldEvent::ActionIgnored(_) => "action_ignored",
            WorldEvent::ActionWaits(_) => "action_waits",
            WorldEvent::ProcessDown => "process_down",
            WorldEvent::ProcessUp => "process_up",
            WorldEvent::LogLost { .. } => "log_lost",
            WorldEvent::PowerLost { .. } => "power_lost",
        }
    }
}

/// The facts of a run. Routine facts (appends, high watermarks, acknowledgements that follow each
/// other) can be left out of the list; the hash covers them all the same.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    /// Facts kept, with their ids ascending.
    pub facts: Vec<(FactId, Fact)>,
    /// Hash over every fact of the run, kept or not.
    pub hash: u64,
    /// Number of facts of the run, kept or not.
    pub count: u64,
}

impl Trace {
    /// The fact of this number, if it was kept.
    pub fn get(&self, id: FactId) -> Option<&Fact> {
        let index = self.facts.binary_search_by_key(&id, |(own, _)| *own).ok()?;
        Some(&self.facts[index].1)
    }
}

// A run can keep millions of facts. Each one costs four more bytes for its id.
const _: () = assert!(size_of::<Fact>() <= 32);
