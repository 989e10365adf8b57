//! The broker: serves clients and followers, follows leaders, obeys the controller.

mod alter_partition;
mod by_partition;
mod coordinator;
mod delete_records;
mod descriptions;
mod fetch;
mod fetch_limits;
mod fetcher;
mod forwarding;
mod groups;
mod handlers;
mod hosted;
mod late;
mod lifecycle;
mod log_dirs;
mod markers;
mod metadata;
mod peers;
mod produce;
mod purgatory;
mod queries;
mod quorum;
mod recovery;
mod replicas;
mod requester;
mod retention;
mod server;
mod settings;
mod space;
mod storage;
mod throttles;
mod transactions;
mod verification;
mod view;
mod waits;
mod zookeeper;

pub use handlers::Pace;
pub(crate) use lifecycle::BrokerState;
pub use recovery::Recovery;
pub(crate) use requester::Requester;
pub use space::Space;
pub use storage::Storage;
pub use view::ReplicaView;

use crate::config::{BrokerConfig, Features};
use crate::controller::is_not_controller;
use crate::event::FactId;
use crate::io::{Command, Input, Outbox};
use crate::message::{Channel, Connection, Envelope, LeaderAndEpoch};
use crate::metadata::MetadataImage;
use crate::metadata::{ConfigKey, ConfigResource};
use crate::partition::{Context, Partition};
use crate::time::{Micros, Time};
use crate::timer::{TimerTable, timers};
use crate::types::{NO_BROKER_EPOCH, NodeId, PartitionId};
use std::rc::Rc;

use alter_partition::AlterPartitionManager;
use delete_records::DelayedDeletion;
use fetch_limits::Turns;
use fetcher::Fetcher;
use forwarding::Forwarder;
use groups::GroupCoordinator;
use handlers::Handlers;
use hosted::Hosted;
use late::LateFetch;
use lifecycle::Lifecycle;
use log_dirs::LogDir;
use metadata::Observer;
use purgatory::Purgatory;
use quorum::Quorum;
use server::Server;
use space::DeletedFiles;
use storage::StoredLog;
use throttles::Throttles;
use transactions::Transactions;
use zookeeper::Member;

/// `log.initial.task.delay.ms`.
const INITIAL_TASK_DELAY: Micros = Micros::from_millis(30_000);

/// Pause before a broker tries a lost connection to the controller again.
const RECONNECT_BACKOFF: Micros = Micros::from_millis(100);

/// The id of a directory that holds only the metadata log. It is never reported.
pub const METADATA_DIRECTORY: u32 = u32::MAX;

timers! {
    /// Registration or heartbeat due, or overdue.
    Lifecycle,
    /// Metadata fetch due, or overdue; all that concerns ZooKeeper in that mode.
    Observer,
    /// AlterPartition due, or overdue.
    AlterPartition,
    Fetchers,
    /// Look for slow followers (R5.1).
    IsrTick,
    /// Write the high watermarks' checkpoint (R8.6).
    HighWatermarkCheckpoint,
    /// Some parked request expires.
    Purgatory,
    /// Look which logs are to be flushed (`log.flush.scheduler.interval.ms`).
    Flush,
    /// Write the recovery points (`log.flush.offset.checkpoint.interval.ms`).
    RecoveryPointCheckpoint,
    /// The log cleaner looks at its checkpoints (`log.cleaner.backoff.ms`).
    Cleaner,
    /// The logs are loaded (R6.8).
    LogLoad,
    /// An answer to a fetch that was handled before is sent.
    Sending,
    /// A thread is done with work that took time.
    Handlers,
    /// A member of a group, a rebalance or a commit may have timed out.
    Groups,
    /// Delete old segments (`log.retention.check.interval.ms`).
    Retention,
    /// A request to delete records expires.
    Deletions,
    /// A transaction, a marker or a question to a coordinator may have timed out.
    Transactions,
    /// A request for a new topic is due, or overdue.
    Forwarding,
}

#[derive(Clone, Debug)]
struct BrokerInfo {
    id: NodeId,
    config: BrokerConfig,
    features: Features,
    /// Shared with all nodes that have read equally far.
    image: Rc<MetadataImage>,
    /// See [`Broker::with_retention`].
    deletes_segments: bool,
}

impl BrokerInfo {
    /// How often leaders look for members that lag (R5.1, R7.9).
    fn isr_tick_period(&self) -> Micros {
        let lag_max = self.config.replica_lag_time_max_ms.as_millis();
        let parts = if self.features.isr_checked_twice_a_lag { 2 } else { 1 };
        Micros::from_millis((lag_max / parts).max(1))
    }

    fn hint(&self, partition: &Partition) -> Option<LeaderAndEpoch> {
        self.features.errors_name_the_leader.then(|| partition.leader_and_epoch())
    }

    /// Whether a producer may wait for a number of replicas, and not for the high watermark alone
    /// (R7.10).
    fn counts_replicas(&self) -> bool {
        !self.features.acks_are_all_one_or_none || !self.features.acks_all_waits_for_high_watermark
    }

    fn context(&self, now: Time) -> Context<'_> {
        Context {
            broker: self.id,
            image: &self.image,
            features: &self.features,
            replica_lag_time_max: self.config.replica_lag_time_max_ms,
            replica_lag_max_messages: self.config.replica_lag_max_messages,
            now,
        }
    }
}

#[derive(Clone, Debug)]
pub struct Broker {
    known: BrokerInfo,
    /// The directories of `log.dirs` in order, then that of the metadata log if it is another.
    dirs: Vec<LogDir>,
    clean_shutdown: Option<i64>,
    partitions: Hosted,
    /// The settings of the metadata when the partitions last took theirs.
    configs_read: Vec<(ConfigResource, ConfigKey, i64)>,
    /// Replicas out of reach because their directory has failed (class `HostedPartition.Offline`).
    offline: Vec<PartitionId>,
    /// The logs of those whose disk is only full.
    stranded: Storage,
    deleted: DeletedFiles,
    recovery: Option<Recovery>,
    /// Only present once a topic has listed throttled replicas.
    throttles: Option<Box<Throttles>>,
    /// Set in the step in which it halts.
    halted: Option<FactId>,
    lifecycle: Lifecycle,
    observer: Observer,
    alter_partition: AlterPartitionManager,
    fetchers: Vec<Fetcher>,
    server: Server,
    purgatory: Purgatory,
    deletions: Vec<DelayedDeletion>,
    turns: Turns,
    /// In ZooKeeper mode, the session that takes the place of heartbeats and of the metadata log.
    zookeeper: Option<Box<Member>>,
    /// Where there are several controllers, what it knows of them.
    quorum: Option<Box<Quorum>>,
    sending: Vec<LateFetch>,
    /// Only present while the broker or its disk is slow.
    handlers: Option<Box<Handlers>>,
    /// Only present where there are consumer groups.
    coordinator: Option<Box<GroupCoordinator>>,
    /// Only present where there are transactional producers.
    transactions: Option<Box<Transactions>>,
    /// Only present once a program has asked for a topic.
    forwarder: Option<Box<Forwarder>>,
    timers: TimerTable<{ TIMERS.len() }>,
    phase: u64,
}

impl Broker {
    /// A process that runs since before the run began: registered, unfenced, all logs empty, the
    /// controller's metadata known. `phase` (below one heartbeat interval, in microseconds) spreads
    /// the periodic tasks of different brokers. It begins with [`Input::Start`].
    pub fn running(
        id: NodeId,
        controller: NodeId,
        config: BrokerConfig,
        features: Features,
        image: &Rc<MetadataImage>,
        phase: u64,
    ) -> Broker {
        let registration = image.broker(id).expect("a running broker is registered");
        let own = config.metadata_log_dir == config.log_dirs;
        let directories = registration.directories.iter().chain(own.then_some(METADATA_DIRECTORY));
        let (storage, incarnation) = (Storage::empty(directories), registration.incarnation);
        let mut broker = Broker::starting(id, controller, config, features, storage, incarnation);
        broker.lifecycle.state = BrokerState::Running;
        broker.lifecycle.broker_epoch = registration.epoch;
        broker.lifecycle.published = true;
        broker.known.image = Rc::clone(image);
        broker.phase = phase;
        broker
    }

    /// A new process on the disk of an earlier one; it begins with [`Input::Start`].
    /// `incarnation` differs for each start of this broker.
    pub fn starting(
        id: NodeId,
        controller: NodeId,
        config: BrokerConfig,
        features: Features,
        mut storage: Storage,
        incarnation: u32,
    ) -> Broker {
        storage.drop_failed();
        let mut lifecycle = Lifecycle::new(id, controller, incarnation);
        // R8.3: read, then deleted before loading.
        lifecycle.previous_broker_epoch = storage.clean_shutdown.take().unwrap_or(NO_BROKER_EPOCH);
        let partitions = storage.logs.map(|id, StoredLog { dir, mut log }| {
            log.obey(&features);
            Partition { dir, ..Partition::new(id, log) }
        });
        Broker {
            known: BrokerInfo {
                id,
                config,
                features,
                image: Rc::default(),
                deletes_segments: false,
            },
            dirs: storage.dirs,
            clean_shutdown: None,
            partitions: Hosted::new(partitions),
            configs_read: Vec::new(),
            offline: Vec::new(),
            stranded: Storage::default(),
            recovery: None,
            throttles: None,
            deleted: DeletedFiles::default(),
            turns: Turns::default(),
            halted: None,
            lifecycle,
            observer: Observer::new(id, controller, incarnation),
            alter_partition: AlterPartitionManager::new(id, controller, incarnation),
            fetchers: Vec::new(),
            server: Server::default(),
            purgatory: Purgatory::default(),
            deletions: Vec::new(),
            zookeeper: None,
            quorum: None,
            sending: Vec::new(),
            handlers: None,
            coordinator: None,
            transactions: None,
            forwarder: None,
            timers: TimerTable::default(),
            phase: 0,
        }
    }

    /// The process is gone; its disk remains, page cache included (R8.2). For failed disks see
    /// [`Storage::drop_failed`].
    pub fn into_storage(self) -> Storage {
        let mut logs =
            self.partitions.into_partitions().map(|_, p| StoredLog { dir: p.dir, log: p.log });
        self.stranded.logs.entries().for_each(|(id, stored)| logs.insert(id, stored.clone()));
        Storage { dirs: self.dirs, clean_shutdown: self.clean_shutdown, logs }
    }

    pub fn id(&self) -> NodeId {
        self.known.id
    }

    pub fn image(&self) -> &Rc<MetadataImage> {
        &self.known.image
    }

    /// Whether its listeners are open (R6.8).
    pub fn is_listening(&self) -> bool {
        match self.lifecycle.state {
            BrokerState::Running | BrokerState::PendingControlledShutdown => true,
            // R7.1: it needs no permission; its listeners open before its znode exists.
            BrokerState::Recovery => self.zookeeper.is_some(),
            BrokerState::Starting | BrokerState::ShuttingDown => false,
        }
    }

    pub fn partitions(&self) -> impl Iterator<Item = &Partition> {
        self.partitions.iter()
    }

    /// Requests and responses that have arrived and have had no effect yet.
    pub fn backlog(&self) -> impl Iterator<Item = &Envelope> {
        let blocked = self.zookeeper.iter().flat_map(|member| member.blocked());
        self.server
            .waiting()
            .chain(blocked)
            .chain(self.transactions.iter().flat_map(|own| own.verifier.waiting()))
            .chain(self.handlers.iter().flat_map(|handlers| handlers.jobs()))
    }

    pub fn replicas(&self) -> Vec<ReplicaView> {
        self.partitions
            .iter()
            .map(|partition| ReplicaView {
                is_leader: partition.is_leader(),
                leader_epoch: partition.leader_epoch,
                remotes: self.partitions.remotes(partition),
                ..view::replica_view(partition.id, &partition.log)
            })
            .collect()
    }

    pub(crate) fn step(&mut self, input: &Input<&Envelope>, out: &mut Outbox) {
        match input {
            Input::Message(envelope) => self.receive(envelope, out),
            other => self.take_seldom(other, out),
        }
        if !self.deletions.is_empty() {
            self.complete_deletions(out);
        }
        self.serve_waiting(out);
        if self.zookeeper.is_some() || self.transactions.is_some() {
            self.serve_itself(out);
        }
        self.end_if_halted(out);
        if cfg!(debug_assertions) {
            self.partitions.iter().for_each(Partition::assert_invariants);
        }
    }

    fn take_seldom(&mut self, input: &Input<&Envelope>, out: &mut Outbox) {
        match input {
            Input::Timeout => self.timeout(out),
            Input::Disconnected(connection) => self.disconnected(*connection, out),
            Input::Command(Command::Shutdown) => self.begin_shutdown(out),
            Input::Command(_) | Input::Message(_) => {}
            Input::Start => self.start(out),
        }
    }

    pub(crate) fn next_timeout(&self) -> Time {
        self.timers.next_timeout()
    }

    fn start(&mut self, out: &mut Outbox) {
        if self.lifecycle.state != BrokerState::Running {
            self.leave_out_full_dirs(out);
        }
        if !self.has_the_directories_it_needs() {
            return self.halt(out); // R8.10: it cannot start without
        }
        if self.lifecycle.state == BrokerState::Running {
            let recovered = out.now() + self.begin_recovery(out);
            self.schedule_tasks(recovered);
            self.observer.catch_up_to = Some(self.known.image.offset);
            self.observer.logs_loaded = true;
            self.publish_everything(out);
        } else if !self.loading_awaits_metadata() {
            self.load_logs(out);
        }
        if self.zookeeper.is_some() {
            return self.poll_zookeeper(out);
        }
        self.start_lifecycle(out);
        self.poll_observer(out);
    }

    /// The log manager's tasks begin half a minute after the process
    /// (`log.initial.task.delay.ms`).
    fn schedule_tasks(&mut self, now: Time) {
        let config = &self.known.config;
        let (running, phase) = (self.lifecycle.state == BrokerState::Running, self.phase);
        let first = |period: Micros| now + (period - Micros(phase % period.0.max(1)));
        let later = |period| if running { first(period) } else { now + INITIAL_TASK_DELAY };
        let mut set = |timer: Timer, at| self.timers.set(timer as usize, at);
        set(Timer::IsrTick, first(self.known.isr_tick_period()));
        let checkpoint = config.replica_high_watermark_checkpoint_interval_ms;
        set(Timer::HighWatermarkCheckpoint, first(checkpoint));
        if config.log_flush_scheduler_interval_ms != Micros::FOREVER {
            set(Timer::Flush, later(config.log_flush_scheduler_interval_ms));
        }
        if self.known.deletes_segments {
            set(Timer::Retention, later(config.log_retention_check_interval_ms));
        }
        // Where there is one directory alone, other writes notice its failure sooner.
        if config.log_dirs > 1 || config.log_recovery_rate > 0 {
            let recovery_points = config.log_flush_offset_checkpoint_interval_ms;
            set(Timer::RecoveryPointCheckpoint, later(recovery_points));
        }
        if config.log_dirs > 1 {
            // The cleaner does not wait for the log manager's first tasks.
            set(Timer::Cleaner, first(config.log_cleaner_backoff_ms));
        }
    }

    fn timeout(&mut self, out: &mut Outbox) {
        let cause = out.cause();
        while let Some(slot) = self.timers.pop_expired(out.now()) {
            out.resume(cause);
            match TIMERS[slot] {
                Timer::Lifecycle => self.lifecycle_timeout(out),
                Timer::Observer if self.zookeeper.is_some() => self.poll_zookeeper(out),
                Timer::Observer => self.poll_observer(out),
                Timer::AlterPartition => self.poll_alter_partition(out),
                Timer::Fetchers => self.poll_fetchers(out),
                Timer::IsrTick => self.isr_tick(out),
                Timer::HighWatermarkCheckpoint => self.checkpoint_high_watermarks(out),
                Timer::Purgatory => self.expire_requests(out),
                Timer::Flush => self.flush_old(out),
                Timer::RecoveryPointCheckpoint => self.checkpoint_recovery_points(out),
                Timer::Cleaner => self.clean_logs(out),
                Timer::LogLoad => self.logs_loaded(out),
                Timer::Sending => self.send_late(out),
                Timer::Handlers => self.finish_work(out),
                Timer::Groups => self.expire_groups(out),
                Timer::Retention => self.delete_old_segments(out),
                Timer::Deletions => self.complete_deletions(out),
                Timer::Transactions => self.transactions().is_busy = true,
                Timer::Forwarding => self.poll_forwarder(out),
            }
        }
    }

    fn set(&mut self, timer: Timer, at: Time) {
        self.timers.set(timer as usize, at);
    }

    /// Takes a message, and reads it in place: copying it costs as much as using it.
    fn receive(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if envelope.message.is_request() {
            return self.receive_request(envelope, out);
        }
        let channel = envelope.connection.channel;
        if self.handlers.is_some()
            && matches!(channel, Channel::MetadataLog | Channel::Fetcher | Channel::Forwarding)
            && self.works_on_answer(envelope, out)
        {
            return;
        }
        self.use_response(envelope, out);
    }

    fn use_response(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if envelope.connection.channel == Channel::Transaction {
            return self.transaction_answered(envelope, out);
        }
        if self.quorum.is_some() && is_not_controller(&envelope.message) {
            // It sends the request again once it knows which one is active
            // (class `NodeToControllerRequestThread`).
            out.close(envelope.connection);
            return self.disconnected(envelope.connection, out);
        }
        match envelope.connection.channel {
            Channel::Fetcher => self.fetch_answered(envelope, out),
            _ => self.use_controllers_response(envelope, out),
        }
    }

    fn use_controllers_response(&mut self, envelope: &Envelope, out: &mut Outbox) {
        match envelope.connection.channel {
            Channel::Lifecycle if self.zookeeper.is_some() => {
                self.shutdown_answered(envelope, out);
            }
            Channel::Lifecycle => self.lifecycle_answered(envelope, out),
            Channel::MetadataLog => self.metadata_arrived(envelope.clone(), out),
            Channel::Forwarding => self.alter_partition_answered(envelope.clone(), out),
            Channel::ZooKeeper => self.zookeeper_answered(envelope.clone(), out),
            Channel::Control => self.with_controller(out, |controller, io| {
                controller.broker_answered(envelope, io);
            }),
            Channel::Admin => self.forwarding_answered(envelope, out),
            Channel::Fetcher
            | Channel::Client
            | Channel::Program
            | Channel::Raft
            | Channel::Transaction => {
                unreachable!("brokers open no such connection to a controller")
            }
        }
    }

    fn disconnected(&mut self, connection: Connection, out: &mut Outbox) {
        let now = out.now();
        if connection.client != self.known.id {
            self.server.forget(connection);
            self.forget_blocked(connection);
            self.sending.retain(|late| late.to.connection != connection);
            return;
        }
        if self.will_notice_disconnect(connection) {
            return;
        }
        match connection.channel {
            Channel::Lifecycle if self.zookeeper.is_some() => {
                self.shutdown_disconnected(now, connection);
            }
            Channel::Lifecycle => self.lifecycle_disconnected(now, connection),
            Channel::MetadataLog => self.observer_disconnected(now, connection),
            Channel::Forwarding => self.alter_partition_disconnected(now, connection),
            Channel::Fetcher => self.fetcher_disconnected(connection, out),
            Channel::Transaction => self.transaction_disconnected(connection, out),
            Channel::ZooKeeper => self.zookeeper_disconnected(now, connection),
            Channel::Control => self.with_controller(out, |controller, io| {
                controller.broker_disconnected(connection, io);
            }),
            Channel::Admin => self.forwarding_disconnected(connection, out),
            Channel::Client | Channel::Program | Channel::Raft => {
                unreachable!("brokers open no such connection")
            }
        }
    }

    /// While a partition is idle in a fetch session, its followers' fetch times don't advance here.
    /// [`Broker::replicas`] has the current ones.
    pub fn partition(&self, id: PartitionId) -> Option<&Partition> {
        self.partitions.get(id)
    }
}
