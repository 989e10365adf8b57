//! The world around the protocol's state machines: time, network, disks, faults, and the record of
//! what happened. Deterministic: a run is a function of its [`Schedule`].

mod addressing;
pub mod checks;
mod chunks;
mod connections;
pub mod course;
mod deadlines;
mod digest;
pub mod divergence;
mod faults;
mod health;
mod historian;
pub mod history;
pub mod ledger;
mod log_dirs;
pub mod mail;
mod memory;
pub mod network;
pub mod outcome;
pub mod pause;
mod plan;
mod process;
mod queue;
mod recorder;
mod repair;
pub mod rng;
mod rolling;
pub mod run;
pub mod schedule;
pub mod series;
mod settled;
mod slice;
mod snapshots;
mod stage;
pub mod trace;
mod traffic;
pub mod travel;
mod value_runs;
pub mod view;
mod world;

pub use addressing::aimed;
pub use checks::Violation;
pub use connections::Direction;
pub use course::Course;
pub use divergence::Divergence;
pub use history::{History, PartitionHistory, Process, ReplicaHistory, ReplicaState, Role};
pub use ledger::Ledger;
pub use log_dirs::log_dir_of;
pub use mail::{Mail, MailFate, Node};
pub use outcome::{Outcome, ProducerOutcome};
pub use recorder::{Recording, is_routine};
pub use run::{BYTES_MAX, EVENTS_MAX, Limit, Progress, Run, Step};
pub use schedule::{Action, Schedule};
pub use series::Series;
pub use trace::{Fact, Trace, TraceEvent, WorldEvent};
pub use travel::Moment;
pub use view::ClusterView;

#[cfg(test)]
extern crate self as highwater_sim; // as the schedules of the tests know it
#[cfg(test)]
#[path = "../tests/common/mod.rs"]
mod common;
