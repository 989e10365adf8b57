//! A simulated cluster that speaks Kafka's wire protocol.
//!
//! [`Cluster`] turns a client's frames into entries of a run's journal, and the brokers' answers
//! into frames. It keeps the bytes of records and gives them names. It has no sockets, no clock
//! and none of a broker's rules: each request crosses the simulated link to its broker.
//!
//! # Decisions
//!
//! - Simulated logs store the ids of batches, and this crate keeps their bytes. `sweeper.rs` frees
//!   those of deleted records.
//! - Each batch is read once, and the leader judges its summary.

mod api;
mod batch;
mod call;
mod cluster;
mod consumer_protocol;
mod evictions;
mod frame;
mod inspection;
mod names;
mod payloads;
mod samples;
mod sweeper;
mod topics;

pub use batch::Record;
pub use cluster::{Cluster, Limit, Output, SOCKETS_MAX, Served};
pub use frame::{Closing, frame_length, request_kind};
pub use inspection::{Origin, Sighting, Standing, Stored};
pub use samples::{Ids, Key, Sample, Samples};

/// Something that the program asked for and doesn't get, which its user should hear of.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Notice {
    NotSimulated {
        topic: String,
        key: String,
    },
    LogDirMove,
    /// The program has changed this setting of brokers, and the change isn't simulated.
    BrokerSetting(&'static str),
    /// This internal topic needs more brokers, unless this setting is lowered.
    NoCoordinator {
        topic: &'static str,
        key: &'static str,
    },
    /// A topic or partitions weren't created, since there is room for only so many more.
    NoRoomForPartitions(usize),
    /// The same, since their ids are used up.
    NoIdsForPartitions,
    ScriptedGroup(String),
    /// The release has no `group.protocol=consumer`.
    NoConsumerProtocol,
    /// A subscription was refused whose regular expression has `\p`, which Kafka reads.
    UnicodeClass,
    /// A batch was acknowledged and dropped, since another one had its sequence number.
    ReusedSequence {
        /// As in `orders/0`.
        partition: String,
        sequence: i32,
    },
}
