//! The world around the protocol's state machines: time, network, disks, faults, and the record of
//! what happened. Deterministic: a run is a function of its [`Schedule`].

pub mod checks;
mod deprecated;
#[doc(hidden)]
pub mod journal;
pub mod ledger;
pub mod outcome;
pub mod pause;
mod recording;
mod replay;
pub mod run;
pub mod schedule;
#[doc(hidden)]
pub mod waits;
mod world;

pub use recording::{course, history, series, trace};
#[doc(hidden)]
pub use replay::probe;
pub use replay::{mail, travel};
pub use run::divergence;
pub use world::{network, rng, view};

pub use checks::Violation;
pub use course::Course;
pub use deprecated::*;
pub use divergence::Divergence;
pub use history::{History, PartitionHistory, Process, ReplicaHistory, ReplicaState, Role};
pub use ledger::Ledger;
pub use mail::{Mail, MailFate, Node};
pub use outcome::{GroupOutcome, Outcome, ProducerOutcome};
pub use recording::recorder::{Recording, is_routine};
pub use run::{BYTES_MAX, EVENTS_MAX, Limit, Progress, Run, Step};
pub use schedule::{Action, ActionKind, ActionTarget, Schedule};
pub use series::Series;
pub use trace::{Fact, Trace, TraceEvent, WorldEvent};
pub use travel::Moment;
pub use view::ClusterView;
pub use world::connections::Direction;
pub use world::log_dirs::log_dir_of;

#[cfg(test)]
extern crate self as highwater_sim; // as the schedules of the tests know it
#[cfg(test)]
#[path = "../tests/common/mod.rs"]
mod common;
