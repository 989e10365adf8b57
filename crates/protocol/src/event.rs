//! What a step did, told as data: the raw material of traces, histories and explanations.

use crate::error_code::ErrorCode;
use crate::group::{Departure, GroupId};
use crate::metadata::{ConfigKey, ConfigResource, PartitionRegistration};
use crate::raft::RaftEpoch;
use crate::time::{Micros, Time};
use crate::transaction::{BlockingCall, Ending, TransactionState, TransactionalId};
use crate::types::{Acks, LeaderEpoch, NodeId, Offset, PartitionEpoch, PartitionId};
use std::fmt;
use std::rc::Rc;

/// Number of a fact within a run; [`FactId::NONE`] for no cause.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct FactId(pub u32);

impl FactId {
    /// No fact: the cause of what the start of the run brought about.
    pub const NONE: FactId = FactId(u32::MAX);
}

impl Default for FactId {
    fn default() -> FactId {
        FactId::NONE
    }
}

/// The first of an event's fields if it is called `partition`. They are listed twice: to look for
/// the name, and to use it.
macro_rules! partition {
    (partition $($other:ident)*, $partition:ident $($others:ident)*) => {
        Some($partition)
    };
    ($($anything:tt)*) => {
        None
    };
}

/// Declares every event once: its fields, its stable word for programs, which doesn't change if the
/// variant is renamed, and the two numbers that stand for it in the hash of a run.
macro_rules! events {
    ($($(#[$doc:meta])* $event:ident $({ $($field:ident: $type:ty),* })?
        = $name:literal, $numbers:expr;)*) => {
        /// One effect of a step, at the node that stepped.
        ///
        /// 16 bytes, copied freely. Partition changes are too large for that: see
        /// [`PartitionChange`].
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Event {
            $($(#[$doc])* $event $({ $($field: $type),* })?,)*
        }

        impl Event {
            pub fn name(&self) -> &'static str {
                match self {
                    $(Event::$event { .. } => $name,)*
                }
            }

            /// What its field `partition` holds, if it has one.
            #[allow(unused_variables)]
            pub fn partition(&self) -> Option<PartitionId> {
                match *self {
                    $(Event::$event $({ $($field),* })? => partition!($($($field)*, $($field)*)?),)*
                }
            }

            #[inline(always)]
            #[allow(unused_variables)] // the number of a partition's change is the recorder's
            pub fn numbers(&self) -> (u64, u64) {
                match *self {
                    $(Event::$event $({ $($field),* })? => $numbers,)*
                }
            }
        }
    };
}

events! {
    // Logs
    /// The leader appended a producer's batch; `end` is the new log end offset.
    Appended { partition: PartitionId, end: Offset, count: u32 }
        = "appended", (tag(1, partition.0, count), end as u64);
    /// A follower appended what it fetched; `end` is the new log end offset.
    Replicated { partition: PartitionId, end: Offset, count: u32 }
        = "replicated", (tag(2, partition.0, count), end as u64);
    /// The high watermark of the replica at this node moved (a follower's may go down, R1.1).
    HighWatermark { partition: PartitionId, high_watermark: Offset }
        = "high_watermark", (tag(3, partition.0, 0), high_watermark as u64);
    /// The log was cut to `to`; `removed` records went.
    Truncated { partition: PartitionId, to: Offset, removed: u32 }
        = "truncated", (tag(4, partition.0, removed), to as u64);
    /// The log's state after a start: `end` is the log end offset.
    LogLoaded { partition: PartitionId, end: Offset }
        = "log_loaded", (tag(5, partition.0, 0), end as u64);
    /// The replica was removed from this broker with its log (end of a reassignment).
    ReplicaDeleted { partition: PartitionId } = "replica_deleted", (tag(38, partition.0, 0), 0);
    /// The replica is out of reach with its log: its directory has failed (R8.10).
    ReplicaOffline { partition: PartitionId } = "replica_offline", (tag(49, partition.0, 0), 0);
    /// The replica is out of reach until a restart, but its log stays on the full disk (R8.14).
    ReplicaStranded { partition: PartitionId } = "replica_stranded", (tag(120, partition.0, 0), 0);
    /// This broker's throttle of `rate` bytes a second began to hold `replica` back (R3.21).
    Throttled { partition: PartitionId, replica: NodeId, rate: u64 }
        = "throttled", (tag(121, partition.0, u32::from(replica.0)), rate);
    // Roles
    /// This broker became leader in `leader_epoch`, which starts at `start` (R1.10).
    BecameLeader { partition: PartitionId, leader_epoch: LeaderEpoch, start: Offset }
        = "became_leader", (tag(6, partition.0, leader_epoch as u32), start as u64);
    /// This broker became follower in `leader_epoch`, of nobody if `leader` is `None` (R1.11).
    BecameFollower { partition: PartitionId, leader_epoch: LeaderEpoch, leader: Option<NodeId> }
        = "became_follower",
        (tag(7, partition.0, leader_epoch as u32), leader.map_or(u64::MAX, |id| id.0.into()));
    // ISR
    /// The leader proposed to remove `replica`, last caught up at `caught_up` (R5.2);
    /// [`Time::NEVER`] if it never was in this leader epoch.
    IsrShrinkProposed { partition: PartitionId, replica: NodeId, caught_up: Time }
        = "isr_shrink_proposed", (tag(8, partition.0, u32::from(replica.0)), caught_up.0);
    /// The leader proposed to add `replica`, which fetched from `offset` (R5.10).
    IsrExpandProposed { partition: PartitionId, replica: NodeId, offset: Offset }
        = "isr_expand_proposed", (tag(9, partition.0, u32::from(replica.0)), offset as u64);
    /// The leader proposed to add `replica`, and forgot it: metadata of the partition epoch that it
    /// had proposed it of came late, and ended the proposal (R1.10). The controller may accept it
    /// all the same; until the leader hears of that, it commits without `replica`.
    IsrExpandForgotten { partition: PartitionId, replica: NodeId, partition_epoch: PartitionEpoch }
        = "isr_expand_forgotten",
        (tag(52, partition.0, u32::from(replica.0)), partition_epoch as u64);
    /// The controller refused the proposed ISR (R5.25).
    IsrProposalRefused { partition: PartitionId, error: ErrorCode }
        = "isr_proposal_refused", (tag(10, partition.0, error as u32), 0);
    // Fetching
    /// The leader learned from a fetch that `replica` has everything below `offset` (R1.6).
    Fetched { partition: PartitionId, replica: NodeId, offset: Offset }
        = "fetched", (tag(39, partition.0, u32::from(replica.0)), offset as u64);
    /// The fetcher at this node could not use the leader's answer.
    FetchFailed { partition: PartitionId, leader: NodeId, error: ErrorCode }
        = "fetch_failed", (tag(11, partition.0, error as u32), u64::from(leader.0));
    /// The leader told the follower where its log diverges (R3.6).
    Diverged { partition: PartitionId, leader_epoch: LeaderEpoch, end: Offset }
        = "diverged", (tag(12, partition.0, leader_epoch as u32), end as u64);
    // Controller
    /// A partition changed; `change` counts the changes of the run.
    PartitionChanged { partition: PartitionId, change: u32 }
        = "partition_changed", (tag(13, partition.0, 0), 0);
    /// A broker was registered by the controller.
    BrokerRegistered { broker: NodeId } = "broker_registered", (tag(14, broker.0, 0), 0);
    /// The controller refused a registration (R6.6).
    RegistrationRefused { broker: NodeId, error: ErrorCode }
        = "registration_refused", (tag(15, broker.0, error as u32), 0);
    /// A broker was fenced.
    BrokerFenced { broker: NodeId } = "broker_fenced", (tag(16, broker.0, 0), 0);
    /// A broker was unfenced.
    BrokerUnfenced { broker: NodeId } = "broker_unfenced", (tag(17, broker.0, 0), 0);
    /// The controller heard that a log directory of a broker has failed (R8.10).
    LogDirOffline { broker: NodeId, directory: u32 }
        = "log_dir_offline", (tag(47, broker.0, directory), 0);
    /// A broker was marked as in controlled shutdown.
    BrokerInControlledShutdown { broker: NodeId }
        = "broker_in_controlled_shutdown", (tag(18, broker.0, 0), 0);
    /// The session of a broker ended: no heartbeat since `last_contact` (R6.5).
    SessionExpired { broker: NodeId, last_contact: Time }
        = "session_expired", (tag(19, broker.0, 0), last_contact.0);
    // ZooKeeper (R7.1-R7.7)
    /// A session of a broker was opened.
    SessionCreated { broker: NodeId } = "session_created", (tag(39, broker.0, 0), 0);
    /// A broker closed its session.
    SessionClosed { broker: NodeId } = "session_closed", (tag(40, broker.0, 0), 0);
    /// The ephemeral node of a broker was created: it counts as live (R7.1).
    BrokerNodeCreated { broker: NodeId } = "broker_node_created", (tag(41, broker.0, 0), 0);
    /// The ephemeral node of a broker is gone with its session.
    BrokerNodeDeleted { broker: NodeId } = "broker_node_deleted", (tag(42, broker.0, 0), 0);
    /// A broker was the first to create `/controller` (R7.2).
    ControllerElected { broker: NodeId, controller_epoch: i32 }
        = "controller_elected", (tag(43, broker.0, controller_epoch as u32), 0);
    /// The ephemeral node of the controller is gone with its session.
    ControllerNodeDeleted { broker: NodeId } = "controller_node_deleted", (tag(44, broker.0, 0), 0);
    /// This broker heard that its session has expired.
    SessionLost = "session_lost", (45, 0);
    // The controllers' quorum
    /// A voter did not hear from the active controller and became a candidate (R6.62).
    ControllerElectionStarted { epoch: RaftEpoch }
        = "controller_election_started", (tag(53, 0, epoch as u32), 0);
    /// This controller is active from now on (R6.68).
    ControllerActivated { epoch: RaftEpoch }
        = "controller_activated", (tag(54, 0, epoch as u32), 0);
    /// This controller was active in `epoch` and no longer is.
    ControllerDeactivated { epoch: RaftEpoch }
        = "controller_deactivated", (tag(55, 0, epoch as u32), 0);
    /// A controller truncated its metadata log: `removed` uncommitted records (R6.65).
    MetadataTruncated { to: i64, removed: u32 }
        = "metadata_truncated", (tag(56, 0, removed), to as u64);
    /// This broker refused a request of the controller in `controller` (R7.2, KIP-380).
    ControlRequestRefused { controller: NodeId, error: ErrorCode }
        = "control_request_refused", (tag(46, controller.0, error as u32), 0);
    /// A setting was changed or deleted.
    ConfigChanged { resource: ConfigResource, key: ConfigKey }
        = "config_changed", (tag(20, key as u16, 0), resource_word(resource));
    /// An administrator's request was answered.
    AdminAnswered { error: ErrorCode } = "admin_answered", (tag(21, 0, error as u32), 0);
    // Broker process
    /// The process has registered and been unfenced; its listeners are open (R6.8).
    BrokerRunning = "broker_running", (22, 0);
    /// The process asked for a controlled shutdown.
    ControlledShutdownStarted = "controlled_shutdown_started", (23, 0);
    /// The process stopped cleanly.
    BrokerStopped = "broker_stopped", (24, 0);
    /// The broker noticed that the log directory at this place of `log.dirs` has failed (R8.10).
    LogDirFailed { directory: u8 } = "log_dir_failed", (tag(48, directory.into(), 0), 0);
    /// A write found no room: the logs have reached `disk.size`, or else other files fill the disk.
    DiskFull { directory: u8, by_logs: bool }
        = "disk_full", (tag(122, directory.into(), by_logs.into()), 0);
    /// After an unclean stop, the broker began to reread so many bytes of its logs (R8.4).
    RecoveryStarted { bytes: u64 } = "recovery_started", (123, bytes);
    /// A log directory that the broker cannot do without has failed: the process ends at once.
    BrokerHalted = "broker_halted", (50, 0);
    // Producers: one event for a whole batch; `first` is the first value, of `producer` = the node
    /// Records were handed to the producer (`send`).
    Produced { partition: PartitionId, first: u64, count: u32 }
        = "produced", (tag(25, partition.0, count), first);
    /// A batch was sent, for the `attempt`-th time counted from 1.
    Sent { partition: PartitionId, first: u64, attempt: u32 }
        = "sent", (tag(26, partition.0, attempt), first);
    /// Records were acknowledged; with acks=0 they count as such once they are sent (R2.41).
    Acknowledged { partition: PartitionId, first: u64, count: u32, acks: Acks }
        = "acknowledged", (tag(27, partition.0, count) | u64::from(acks.code()) << 56, first);
    /// An attempt failed and will be repeated.
    Retried { partition: PartitionId, first: u64, error: ErrorCode }
        = "retried", (tag(28, partition.0, error as u32), first);
    /// Given up: `send` failed with `error`.
    Refused { partition: PartitionId, first: u64, count: u32, error: ErrorCode }
        = "refused", (tag(29, partition.0, count) | (error as u64) << 56, first);
    /// The producer took a new epoch after a fault (R2.40).
    ProducerEpochBumped { producer_epoch: i16 }
        = "producer_epoch_bumped", (tag(30, producer_epoch as u16, 0), 0);
    // Brokers' answers
    /// The broker refused a producer's batch before appending it.
    ProduceRefused { partition: PartitionId, producer: NodeId, error: ErrorCode }
        = "produce_refused", (tag(31, partition.0, error as u32), u64::from(producer.0));
    /// The broker answered a batch that it has appended at `base` with an error: the high watermark
    /// did not reach it in time (R2.8), or the ISR was too small when it did (R2.7).
    AppendUnconfirmed { partition: PartitionId, base: Offset, error: ErrorCode }
        = "append_unconfirmed", (tag(40, partition.0, error as u32), base as u64);
    /// The broker recognised a batch that it has already (R2.20).
    DuplicateDropped { partition: PartitionId, producer: NodeId, base: Offset }
        = "duplicate_dropped", (tag(32, partition.0, u32::from(producer.0)), base as u64);
    // Consumers
    /// A consumer read up to `position`.
    Consumed { partition: PartitionId, position: Offset, count: u32 }
        = "consumed", (tag(33, partition.0, count), position as u64);
    /// A consumer set its position by policy or after a truncation (R9.6, R9.7).
    PositionReset { partition: PartitionId, to: Offset }
        = "position_reset", (tag(34, partition.0, 0), to as u64);
    /// A consumer asked the leader for an offset, and was not told (R9.5).
    OffsetRefused { partition: PartitionId, error: ErrorCode }
        = "offset_refused", (tag(51, partition.0, error as u32), 0);
    /// A consumer stopped reading the partition with an error.
    ConsumerFailed { partition: PartitionId, error: ErrorCode }
        = "consumer_failed", (tag(35, partition.0, error as u32), 0);
    // Connections
    /// A client or broker lost a connection, or could not open one.
    Disconnected { peer: NodeId } = "disconnected", (tag(36, peer.0, 0), 0);
    /// A request went unanswered for too long.
    RequestTimedOut { peer: NodeId } = "request_timed_out", (tag(37, peer.0, 0), 0);
    // Threads
    /// Work took time at a broker that is slow or has a slow disk (R8.12): a request had `waited`
    /// for a thread, which `worked` on it for so many microseconds.
    Worked { work: Work, waited: Micros, worked: u32 }
        = "worked", (tag(60, work as u16, worked), waited.0);

    // Retention
    /// The log now starts at `start`: `removed` old records were deleted (R8.13).
    LogStartMoved { partition: PartitionId, start: Offset, removed: u32 }
        = "log_start_moved", (tag(61, partition.0, removed), start as u64);

    // Group coordinators
    /// This broker has read a partition of `__consumer_offsets`, and coordinates its groups
    /// (R10.5).
    CoordinatorLoaded { partition: PartitionId }
        = "coordinator_loaded", (tag(62, partition.0, 0), 0);
    /// A committed offset that it has found there.
    OffsetLoaded { partition: PartitionId, group: GroupId, offset: Offset }
        = "offset_loaded", (tag(63, partition.0, group.0.into()), offset as u64);
    /// This broker no longer leads a partition of `__consumer_offsets`.
    CoordinatorResigned { partition: PartitionId }
        = "coordinator_resigned", (tag(64, partition.0, 0), 0);
    /// A group's commit has taken effect (R10.3).
    OffsetCommitted { partition: PartitionId, group: GroupId, offset: Offset }
        = "offset_committed", (tag(65, partition.0, group.0.into()), offset as u64);
    /// The coordinator has acknowledged the commit that ends at `end` in `__consumer_offsets`.
    CommitAcknowledged { partition: PartitionId, end: Offset }
        = "commit_acknowledged", (tag(66, partition.0, 0), end as u64);
    MemberJoined { group: GroupId, member: NodeId }
        = "member_joined", (tag(67, group.0, member.0.into()), 0);
    MemberRemoved { group: GroupId, member: NodeId, why: Departure }
        = "member_removed", (tag(68, group.0, member.0.into()), why as u64);
    RebalanceStarted { group: GroupId } = "rebalance_started", (tag(69, group.0, 0), 0);
    RebalanceCompleted { group: GroupId, generation: i32, members: u16 }
        = "rebalance_completed", (tag(70, group.0, members.into()), generation as u64);

    // Members of groups
    /// The coordinator has answered, for the first time or after a [`Event::CoordinatorLost`].
    CoordinatorReached { broker: NodeId } = "coordinator_reached", (tag(71, broker.0, 0), 0);
    /// The member can't reach its coordinator. Further attempts aren't reported.
    CoordinatorLost { error: ErrorCode } = "coordinator_lost", (tag(72, 0, error as u32), 0);
    Assigned { partition: PartitionId } = "assigned", (tag(73, partition.0, 0), 0);
    /// The member gave a partition up. If it was `lost`, the group had gone on without the member.
    Revoked { partition: PartitionId, lost: bool }
        = "revoked", (tag(74, partition.0, lost.into()), 0);
    /// The member was told the group's committed offset; -1 if there is none (R10.22).
    OffsetFetched { partition: PartitionId, offset: Offset, has_epoch: bool }
        = "offset_fetched", (tag(75, partition.0, has_epoch.into()), offset as u64);
    /// The leader has accepted the committed offset, so the member goes on there.
    Resumed { partition: PartitionId, offset: Offset }
        = "resumed", (tag(76, partition.0, 0), offset as u64);
    /// The application is done with `count` records from offset `first` on, which were written in
    /// `leader_epoch`.
    Processed { partition: PartitionId, first: u32, count: u32, leader_epoch: LeaderEpoch }
        = "processed",
        (tag(77, partition.0, count), u64::from(first) | (leader_epoch as u64) << 32);
    /// The member gave up a commit. Of automatic commits that fail in a row, only the first is
    /// reported.
    CommitFailed { error: ErrorCode } = "commit_failed", (tag(78, 0, error as u32), 0);
    /// The application didn't poll for `max.poll.interval.ms`, so the member leaves (R10.12).
    PollTimedOut = "poll_timed_out", (79, 0);
    /// The member went past `count` markers or aborted records from offset `first` on (R11.7).
    PassedOver { partition: PartitionId, first: u32, count: u32 }
        = "passed_over", (tag(80, partition.0, count), first.into());

    // Transaction coordinators
    /// This broker has read a partition of `__transaction_state`, and coordinates its ids (R11.6).
    TransactionsLoaded { partition: PartitionId }
        = "transactions_loaded", (tag(81, partition.0, 0), 0);
    /// The new state of a transactional id is committed in the coordinator's log (R11.1).
    TransactionChanged { id: TransactionalId, state: TransactionState, producer_epoch: i16 }
        = "transaction_changed", (tag(82, id.0, state.code()), producer_epoch as u64);
    /// The coordinator aborts a transaction that has been open for too long (R11.3).
    TransactionTimedOut { id: TransactionalId } = "transaction_timed_out", (tag(83, id.0, 0), 0);
    /// The coordinator aborts a transaction because another producer takes over its id (R11.2).
    TransactionFenced { id: TransactionalId } = "transaction_fenced", (tag(84, id.0, 0), 0);
    /// The coordinator sends no marker to a partition, because that has no leader (R11.10).
    MarkerSkipped { partition: PartitionId, id: TransactionalId }
        = "marker_skipped", (tag(120, partition.0, id.0.into()), 0);

    // Transactional producers
    /// The producer has its id, and may begin (R11.2).
    TransactionsInitialized { producer_epoch: i16 }
        = "transactions_initialized", (tag(85, producer_epoch as u16, 0), 0);
    /// The records from value `first` on belong to a new transaction.
    TransactionBegan { first: u64 } = "transaction_began", (86, first);
    /// The transaction of the records before value `end` is over for the application.
    TransactionEnded { end: u64, ending: Ending }
        = "transaction_ended", (tag(87, ending as u16, 0), end);
    /// A call has thrown, and the producer's requests go on (R11.11).
    TransactionCallFailed { call: BlockingCall, error: ErrorCode }
        = "transaction_call_failed", (tag(121, call as u16, error as u32), 0);
    /// The library closes a producer after a fatal error, and will open a new one (R11.14).
    ProducerReplaced { error: ErrorCode } = "producer_replaced", (tag(122, 0, error as u32), 0);
    /// The application got an error. It has to abort or, if the error `is_fatal`, to give up.
    TransactionFailed { error: ErrorCode, is_fatal: bool }
        = "transaction_failed", (tag(88, is_fatal.into(), error as u32), 0);
}

/// What a broker's thread worked on.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Work {
    Produce,
    FollowerFetch,
    ConsumerFetch,
    /// Any other request.
    Other,
    /// What a follower had fetched.
    Replication,
    /// What is new in the metadata log.
    Metadata,
}

fn resource_word(resource: ConfigResource) -> u64 {
    match resource {
        ConfigResource::Topic(topic) => 1 | u64::from(topic.0) << 8,
        ConfigResource::Cluster => 2,
        ConfigResource::Group(group) => 4 | u64::from(group.0) << 8,
        ConfigResource::Broker(broker) => 3 | u64::from(broker.0) << 8,
    }
}

fn tag(tag: u64, a: u16, b: u32) -> u64 {
    tag | u64::from(a) << 8 | u64::from(b) << 24
}

/// Why the controller changed a partition (the causes of recorded traces).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangeCause {
    TopicCreated,
    BrokerFenced(NodeId),
    BrokerUnfenced(NodeId),
    BrokerRegistered(NodeId),
    ControlledShutdown(NodeId),
    /// A log directory of the broker has failed (R8.10).
    LogDirFailed(NodeId),
    IsrShrink,
    IsrExpand,
    /// Asked for by the leader, after an unclean election.
    LeaderRecovered,
    /// Asked for by an administrator, or by the controller's own timers.
    LeaderElection,
    Reassignment,
    ConfigChange,
    DirectoryAssignment,
    /// A partition's last change, which leaves it no replicas (R6.54).
    TopicDeleted,
}

impl ChangeCause {
    /// Of an ISR that its leader has asked for.
    pub(crate) fn of_isr(before: &[NodeId], after: &[NodeId]) -> ChangeCause {
        match after.iter().all(|member| before.contains(member)) {
            true => ChangeCause::IsrShrink,
            false => ChangeCause::IsrExpand,
        }
    }
}

/// As recorded cases and reports write it: `isr_shrink`, `broker_fenced:1`.
impl fmt::Display for ChangeCause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ChangeCause::TopicCreated => f.write_str("topic_created"),
            ChangeCause::TopicDeleted => f.write_str("topic_deleted"),
            ChangeCause::BrokerFenced(broker) => write!(f, "broker_fenced:{broker}"),
            ChangeCause::BrokerUnfenced(broker) => write!(f, "broker_unfenced:{broker}"),
            ChangeCause::BrokerRegistered(broker) => write!(f, "broker_registered:{broker}"),
            ChangeCause::ControlledShutdown(broker) => write!(f, "controlled_shutdown:{broker}"),
            ChangeCause::LogDirFailed(broker) => write!(f, "log_dir_failed:{broker}"),
            ChangeCause::IsrShrink => f.write_str("isr_shrink"),
            ChangeCause::IsrExpand => f.write_str("isr_expand"),
            ChangeCause::LeaderRecovered => f.write_str("leader_recovered"),
            ChangeCause::LeaderElection => f.write_str("leader_election"),
            ChangeCause::Reassignment => f.write_str("reassignment"),
            ChangeCause::ConfigChange => f.write_str("config_change"),
            ChangeCause::DirectoryAssignment => f.write_str("directory_assignment"),
        }
    }
}

/// A partition's registration after a change, and why it changed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PartitionChange {
    pub partition: PartitionId,
    pub cause: ChangeCause,
    pub registration: Rc<PartitionRegistration>,
}
