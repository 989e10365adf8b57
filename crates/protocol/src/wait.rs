//! What a node waits for.
//!
//! Each state machine answers from its present state, with the conditions by which it decides. No
//! question changes a node. `sim` answers for links and for processes that don't run, and joins the
//! answers into a chain.

use crate::message::Connection;
use crate::time::{Micros, Time};
use crate::types::{NodeId, PartitionId};

macro_rules! kinds {
    ($($(#[$doc:meta])* $kind:ident = $name:literal,)*) => {
        /// The comments say how a kind uses the fields of [`Wait`].
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub enum WaitKind {
            $($(#[$doc])* $kind,)*
        }

        impl WaitKind {
            pub const ALL: &[WaitKind] = &[$(WaitKind::$kind),*];

            /// The name in the JSON and in the texts.
            pub fn name(self) -> &'static str {
                match self {
                    $(WaitKind::$kind => $name,)*
                }
            }
        }
    };
}

kinds! {
    // Clients
    /// A request to the peer is in flight.
    Response = "response",
    /// The node is between two attempts. It has no peer if it doesn't know whom to ask.
    Retry = "retry",
    /// A producer with `acks=0` writes to an open connection.
    Sending = "sending",
    /// A pause between attempts that a setting has made long.
    Backoff = "backoff",
    /// The node asks the peers for metadata.
    Metadata = "metadata",
    /// The node has had no error, so it keeps its metadata until they expire.
    MetadataAge = "metadata_age",
    /// A producer's records wait behind those for the partition.
    EarlierRecords = "earlier_records",
    /// The partition has no leader, and `number` keys can't go to another one.
    Keys = "keys",
    /// The producer refuses its own records, which are above its limit of `number` bytes.
    RecordSize = "record_size",
    /// After a batch that was too large, the leader refuses the others as out of sequence.
    Sequence = "sequence",
    /// The application got an error that it can't go on after.
    ClientFailed = "client_failed",
    /// The consumer reads from the peer, a follower.
    ReadReplica = "read_replica",
    /// The consumer's position, `number`, is beyond the end of the node's log.
    LogEnd = "log_end",

    // Brokers
    /// The peers are in the ISR, and hold the high watermark back.
    Followers = "followers",
    /// The same for replicas outside the ISR that have caught up recently (R4.4).
    RecentFollowers = "recent_followers",
    /// The peers are the ISR, and `number` is the minimum.
    MinIsr = "min_isr",
    /// The same for a producer's number of `acks` (R7.10).
    Acks = "acks",
    /// The leader refuses the batches, which are above `number` bytes.
    BatchSize = "batch_size",
    /// The high watermark could rise, but nothing has made the leader check (R4.1).
    HighWatermarkCheck = "high_watermark_check",
    /// The connection is muted by a write to the partition (R2.1).
    EarlierRequest = "earlier_request",
    /// The leader's new ISR has not been confirmed.
    IsrChange = "isr_change",
    /// The same before KIP-497, when the leader writes to ZooKeeper itself.
    IsrWrite = "isr_write",
    /// The broker has not learned the partition's latest state.
    MetadataUpdate = "metadata_update",
    /// The node, a follower, is copying from the peer.
    CatchUp = "catch_up",
    /// The peer, a leader, throttles the node to `number` bytes a second (R3.21).
    LeaderThrottle = "leader_throttle",
    /// The same if the node's own throttle holds it back.
    FollowerThrottle = "follower_throttle",
    /// The follower has caught up, and the peer will notice that with its next fetch.
    IsrJoin = "isr_join",
    /// The peers have to join the ISR before a restart or a reassignment goes on.
    InSync = "in_sync",
    /// The new process can't register while the session of the old one lasts (R6.6).
    Registration = "registration",
    LogRecovery = "log_recovery",
    /// After an unclean stop, the broker rereads `number` bytes (R8.4).
    UncleanRecovery = "unclean_recovery",
    /// The same, if its last process ended before it was done.
    RepeatedRecovery = "repeated_recovery",
    /// The broker needs the controller's consent to stop.
    Shutdown = "shutdown",

    // Controllers
    /// The session of the peer, a silent broker.
    BrokerSession = "broker_session",
    /// The same, if the session began when the node took over (R6.3).
    NewBrokerSession = "new_broker_session",
    /// The partition has no leader, and only the peers may be elected.
    EligibleReplica = "eligible_replica",
    /// The partition has no leader, and the peers run but may not be elected.
    OutOfSync = "out_of_sync",
    /// The partition that the node needs was deleted.
    TopicDeleted = "topic_deleted",
    /// The next periodic unclean election.
    UncleanElection = "unclean_election",
    /// The peer leads the partition, but the node turns to another broker.
    NewLeader = "new_leader",
    /// The peer, which is the controller or ZooKeeper, is out of service.
    Controller = "controller",
    /// ZooKeeper knows of no broker that is the controller.
    NoController = "no_controller",
    /// No majority of the `number` controllers can reach each other.
    Quorum = "quorum",
    /// The peers are about to elect a controller. `number` is their fetch timeout.
    ControllerElection = "controller_election",

    // Groups
    /// The member needs the leader of the partition, its coordinator.
    GroupCoordinator = "group_coordinator",
    /// The same for a commit that the application waits for.
    Commit = "commit",
    /// Nothing is in the way of a member's next automatic commit.
    NextCommit = "next_commit",
    /// The cluster couldn't create a coordinator's topic.
    InternalTopic = "internal_topic",
    /// The session of the peer, a silent member in its incarnation `number`.
    MemberSession = "member_session",
    /// The same, if the member's process has been replaced by another.
    OldMemberSession = "old_member_session",
    /// A rebalance needs the peer to join again, or to give up or take a partition.
    Rebalance = "rebalance",
    InitialRebalance = "initial_rebalance",
    /// The member learns of a rebalance with its next heartbeat.
    Heartbeat = "heartbeat",
    /// The application has `number` records of a poll left to process.
    Processing = "processing",
    /// The application waits for its output.
    Output = "output",
    NoMember = "no_member",

    // Transactions
    /// The node needs the leader of the partition, the transaction's coordinator.
    TransactionCoordinator = "transaction_coordinator",
    /// The peer's transaction, with producer id `number`, holds the last stable offset back.
    OpenTransaction = "open_transaction",
    /// Only the producer or the timeout ends the transaction.
    TransactionEnd = "transaction_end",
    /// The partition lacks the marker of a decided transaction.
    Marker = "marker",
    /// A transaction has failed, and the application has not aborted it yet.
    Abort = "abort",
    /// A producer asks for a transactional id that the peer still uses.
    Takeover = "takeover",
    /// No coordinator has a marker to send.
    LostMarker = "lost_marker",
    /// The application has to repeat a commit or an abort that has timed out.
    RepeatedCall = "repeated_call",

    // The state of the node, or of its link to the peer. See `is_fault`.
    Down = "down",
    PowerOff = "power_off",
    Paused = "paused",
    Starting = "starting",
    LogDirFailed = "log_dir_failed",
    DiskFull = "disk_full",
    /// The disk has room again, but its directory is offline until a restart (R8.14).
    LogDirOffline = "log_dir_offline",
    /// `number` is the time of one write.
    SlowDisk = "slow_disk",
    /// `number` is the time of one request.
    SlowBroker = "slow_broker",
    /// Work that began while the broker was slow.
    Backlog = "backlog",
    Cut = "cut",
    RequestsCut = "requests_cut",
    ResponsesCut = "responses_cut",
    /// `number` is the time that a message takes.
    SlowLink = "slow_link",
    /// `number` is the limit in bytes a second.
    Bandwidth = "bandwidth",
    /// The peer's end of the connection went with its power, and the node wasn't told.
    DeadConnection = "dead_connection",
}

impl WaitKind {
    /// Whether it is a state of a process, a disk or a link, and not a rule of Kafka.
    pub fn is_fault(self) -> bool {
        self >= WaitKind::Down
    }

    /// Whether it comes and goes with each attempt, whatever is in the way.
    pub fn is_attempt(self) -> bool {
        matches!(self, WaitKind::Response | WaitKind::Retry | WaitKind::Sending)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wait {
    pub kind: WaitKind,
    pub node: NodeId,
    pub peers: Vec<NodeId>,
    pub partition: Option<PartitionId>,
    pub number: u64,
    pub timeout: Option<Timeout>,
    /// Of the request in flight.
    pub connection: Option<Connection>,
}

/// A timer that ends a wait, unless something else does first.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timeout {
    pub setting: &'static str,
    pub length: Micros,
    pub since: Time,
    /// When the node will act. A periodic check comes later than `since + length`.
    pub due: Time,
}

impl Timeout {
    pub(crate) fn until(setting: &'static str, length: Micros, due: Time) -> Timeout {
        Timeout { setting, length, since: Time(due.0.saturating_sub(length.0)), due }
    }

    /// Due at the first periodic check after its end.
    pub(crate) fn checked(
        setting: &'static str,
        length: Micros,
        since: Time,
        (next_check, period): (Time, Micros),
    ) -> Timeout {
        let checks = (since + length + Micros(1)).since(next_check).0.div_ceil(period.0.max(1));
        Timeout { setting, length, since, due: next_check + period * checks }
    }
}

impl Wait {
    pub fn new(kind: WaitKind, node: NodeId) -> Wait {
        Wait {
            kind,
            node,
            peers: Vec::new(),
            partition: None,
            number: 0,
            timeout: None,
            connection: None,
        }
    }

    pub fn on(self, peers: &[NodeId]) -> Wait {
        Wait { peers: peers.to_vec(), ..self }
    }

    pub fn about(self, partition: impl Into<Option<PartitionId>>) -> Wait {
        Wait { partition: partition.into(), ..self }
    }

    pub fn with(self, number: u64) -> Wait {
        Wait { number, ..self }
    }

    pub fn until(self, timeout: impl Into<Option<Timeout>>) -> Wait {
        Wait { timeout: timeout.into(), ..self }
    }

    pub(crate) fn response(connection: Connection, timeout: Option<Timeout>) -> Wait {
        let wait = Wait::new(WaitKind::Response, connection.client).on(&[connection.server]);
        Wait { connection: Some(connection), timeout, ..wait }
    }

    pub fn peer(&self) -> Option<NodeId> {
        self.peers.first().copied()
    }

    /// Whether both are the same wait, at different times.
    pub fn is_same(&self, other: &Wait) -> bool {
        self.partition == other.partition && self.is_like(other)
    }

    /// The same, whichever partitions they are about.
    fn is_like(&self, other: &Wait) -> bool {
        (self.kind, self.node, &self.peers) == (other.kind, other.node, &other.peers)
    }

    /// The setting of its timer. The name is empty in a release that has no such setting.
    pub fn setting(&self) -> Option<&'static str> {
        self.timeout.map(|timeout| timeout.setting).filter(|name| !name.is_empty())
    }
}
