//! Kafka's replication protocol as sans-IO state machines.
//!
//! A node takes one input at a time ([`Node::step`]) and leaves every effect in an [`Outbox`]:
//! messages by the names of Kafka's requests, and [`Event`]s that tell what happened. It has no
//! clock, no randomness, no threads, no floats and no dependencies; the outbox tells the time.
//!
//! Rule ids (`R3.7`) are those of the protocol reference, `docs/protocol`.
//!
//! # Decisions
//!
//! - A log stores runs of consecutive values, and beside them where its batches begin. With keys,
//!   one batch consists of several runs.
//! - A node says what it waits for (`wait.rs`), with the condition that decides.
//! - Work follows what changes. A broker reads only the active partitions of a fetch session
//!   (`broker/hosted.rs`), and snapshots share the others.
//! - No rule asks whether a script or a program is calling.
//! - The controller gives out the ids of new topics and partitions, never twice.
//! - Topics' settings have one table (`metadata/settings.rs`).

pub mod admin;
pub mod broker;
mod client;
pub mod config;
pub mod consumer;
pub mod controller;
mod error_code;
mod event;
pub mod group;
pub mod hint;
pub mod internal;
pub mod io;
mod kafka_controller;
pub mod log;
pub mod message;
pub mod metadata;
pub mod node;
pub mod one_or_many;
pub mod operations;
pub mod order;
pub mod partition;
pub mod producer;
pub mod program;
pub mod raft;
pub mod random;
pub mod slab;
pub mod sorted;
pub mod time;
mod timer;
pub mod topic;
pub mod transaction;
mod types;
pub mod wait;
pub mod zookeeper;

pub mod throttle;

pub use error_code::ErrorCode;
pub use event::{ChangeCause, Event, FactId, PartitionChange, Work};
pub use io::{Command, Input, Order, Outbox, OutgoingMessage};
pub use node::Node;
pub use time::{Micros, Period, Time};
pub use types::*;
