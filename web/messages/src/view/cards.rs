//! The cards beside the stage.

use highwater_protocol::{NodeId, PartitionId};
use serde::{Deserialize, Serialize};

/// A name and its value.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Row {
    pub name: String,
    pub value: String,
    pub alert: bool,
}

/// The state of a partition according to the controller.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Controller {
    pub partition: String,
    /// The text while the controller is down.
    pub down: Option<String>,
    pub rows: Vec<Row>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ZooKeeper {
    /// The text while ZooKeeper is down.
    pub down: Option<String>,
    pub rows: Vec<Row>,
    pub sessions: Vec<Session>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Session {
    pub broker: NodeId,
    pub name: String,
    /// How long the broker has been silent, in microseconds.
    pub silent: u64,
    pub timeout: u64,
    pub words: String,
    /// A remark; can be empty.
    pub state: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Clients {
    /// Up to which instant the producers' records are counted.
    pub until: String,
    pub producers: Vec<Producer>,
    /// Each consumer with its position in the partition shown.
    pub consumers: Vec<(String, String)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Producer {
    pub name: String,
    pub title: String,
    pub acks: String,
    /// Records produced, acknowledged and refused.
    pub counts: [i64; 3],
}

/// Messages on their way between nodes, on a map.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Network {
    pub count: usize,
    pub told: Vec<Message>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Message {
    pub name: String,
    pub way: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Overview {
    pub many: bool,
    pub legend: String,
    pub page: usize,
    /// Whether there are more pages.
    pub more: bool,
    /// The numbers of the first and the last row shown, and of all rows found.
    pub range: [usize; 3],
    pub partition: PartitionId,
    pub brokers: Option<Vec<OverviewBroker>>,
    pub rows: Vec<OverviewRow>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OverviewBroker {
    pub id: NodeId,
    pub down: bool,
    pub leads: usize,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OverviewRow {
    pub partition: PartitionId,
    pub name: String,
    /// The roles of the brokers: one per column, or only those with a replica.
    pub cells: Vec<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Partitions {
    pub shown: String,
    pub several: bool,
    /// Whether there are few enough to offer all.
    pub few: bool,
    pub offered: Vec<String>,
}
