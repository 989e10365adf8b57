//! The KRaft controller.
//!
//! It is one of the voters of a quorum (`quorum.rs`), or one node stands for all of them: records
//! are committed some time after they are written, answers wait for that, and a crash of the
//! controller stops everything that only an active controller does (R6.1 to R6.4).

mod alter_partition;
mod balance;
mod broker_change;
mod clients;
mod configs;
mod directories;
mod election;
mod elr;
mod heartbeat;
mod log_ends;
mod metadata_log;
mod observers;
mod partition_change;
pub(crate) mod placement;
mod queries;
mod quorum;
mod reassignment;
mod registration;
mod session;
mod topics;

use crate::config::{ControllerConfig, Features};
use crate::error_code::ErrorCode;
use crate::event::{ChangeCause, Event, FactId};
use crate::io::{Input, Outbox};
use crate::message::{
    AdminRequest, AdminResponse, ApiVersionsResponse, Envelope, Message, NewTopic,
};
use crate::metadata::{
    BrokerRegistration, ConfigKey, ConfigResource, MetadataImage, MetadataRecord,
    PartitionRegistration,
};
use crate::program::{self, Query, QueryAnswer};
use crate::random::SplitMix64;
use crate::time::{Micros, Time};
use crate::timer::{TimerTable, timers};
use crate::types::TopicId;
use crate::types::{BrokerEpoch, NodeId, PartitionId};
use crate::wait::{Timeout, Wait, WaitKind};
use heartbeat::Heartbeats;
use log_ends::LogEnds;
use metadata_log::MetadataLog;
use observers::Observers;
use partition_change::PartitionChangeBuilder;
use quorum::Voter;
pub use quorum::VoterView;
pub(crate) use quorum::{is_not_controller, not_controller};
pub(crate) use reassignment::{difference, without};
use session::{SessionOrder, Sessions};
use std::rc::Rc;

/// After an expired session the next is looked for this much later (R6.5).
const EXPIRY_REPEAT: Micros = Micros::from_millis(10);

/// The active controller of the metadata quorum (class `QuorumController`).
#[derive(Clone, Debug)]
pub struct Controller {
    id: NodeId,
    config: ControllerConfig,
    features: Features,
    log: MetadataLog,
    observers: Observers,
    sessions: Sessions,
    heartbeats: Heartbeats,
    log_ends: LogEnds,
    timers: TimerTable<{ TIMERS.len() }>,
    random: SplitMix64,
    /// See [`Controller::reserve_ids`].
    reserved_ids: u16,
    /// Its place in the quorum; `None` if it stands for the whole of it.
    voter: Option<Box<Voter>>,
}

timers! {
    /// The records written since the last commit have lingered (R6.2).
    Commit,
    Sessions,
    /// Look for leaders that are not the preferred ones (R6.36).
    Balance,
    /// Look for partitions without leader (R6.14).
    UncleanElection,
    /// A held fetch of the metadata log must be answered.
    ObserverFetch,
}

/// The answer to a request, and when it goes out (R6.1).
#[derive(Debug)]
enum Outcome {
    /// At once: the request was refused as a whole (an exception in Kafka).
    Now(Message),
    /// When everything written so far is committed.
    Committed(Message),
}

impl Controller {
    /// A controller with a formatted cluster: `brokers` registered and unfenced, `topics` created,
    /// everything committed. `seed` serves placement and the order in which sessions end.
    ///
    /// Broker epochs are given out here, by the place of the registration in the log, as for any
    /// later registration; those in `brokers` are not looked at. A topic that Kafka would refuse is
    /// left out, and the refusal told as [`Event::AdminAnswered`].
    pub fn bootstrap(
        id: NodeId,
        config: ControllerConfig,
        features: Features,
        brokers: &[BrokerRegistration],
        topics: &[NewTopic],
        seed: u64,
        out: &mut Outbox,
    ) -> Controller {
        let order = match features.registration_waits_for_session {
            true => SessionOrder::Table(seed),
            false => SessionOrder::LastContact,
        };
        let sessions = Sessions::new(config.broker_session_timeout_ms, order);
        let mut controller = Controller {
            id,
            config,
            features,
            log: MetadataLog::default(),
            observers: Observers::default(),
            sessions,
            heartbeats: Heartbeats::default(),
            log_ends: LogEnds::default(),
            timers: TimerTable::default(),
            random: SplitMix64::new(seed),
            reserved_ids: 0,
            voter: None,
        };
        controller.format(out);
        for broker in brokers {
            let epoch = controller.log.end_offset();
            let running = BrokerRegistration {
                epoch,
                fenced: false,
                in_controlled_shutdown: false,
                ..*broker
            };
            controller.append(MetadataRecord::RegisterBroker(running), None, out);
            controller.heartbeats.register(broker.broker, epoch);
        }
        for topic in topics {
            if let Err(error) = controller.create_topic(topic, out) {
                out.emit(Event::AdminAnswered { error });
            }
        }
        controller.assign_at_start(out);
        controller.log.commit(out);
        for broker in brokers {
            controller.heartbeats.applied(broker.broker, controller.log.end_offset());
        }
        controller.activate(Time::ZERO);
        controller
    }

    pub fn id(&self) -> NodeId {
        self.id
    }

    /// When the registered incarnation of a broker was heard of last.
    pub fn last_contact(&self, broker: NodeId) -> Option<Time> {
        let epoch = self.log.latest().broker(broker)?.epoch;
        self.sessions.last_contact(broker, epoch)
    }

    pub fn image(&self) -> &Rc<MetadataImage> {
        self.log.committed()
    }

    pub fn step(&mut self, input: Input, out: &mut Outbox) {
        let now = out.now();
        if self.voter.is_some() {
            return self.step_as_voter(input, out);
        }
        if self.timers.next_timeout() < now {
            // A paused process wakes: its own clocks are quicker than what lies in its sockets
            // (case u7). A heartbeat that waited there does not save the first expired session.
            self.handle_timeouts(out);
        }
        match input {
            Input::Message(envelope) => self.handle(envelope, out),
            Input::Timeout => self.handle_timeouts(out),
            Input::Disconnected(connection) => {
                self.observers.disconnected(connection);
                self.log.drop_answers(|envelope| envelope.connection == connection);
            }
            Input::Start | Input::Command(_) => {}
        }
        self.set_timers(now);
    }

    fn set_timers(&mut self, now: Time) {
        if !self.log.pending.is_empty() {
            let linger = self.config.controller_quorum_append_linger_ms;
            self.timers.set_earliest(Timer::Commit as usize, now + linger);
        }
        self.timers.set(Timer::ObserverFetch as usize, self.observers.next_deadline());
    }

    pub fn next_timeout(&self) -> Time {
        let voter = self.voter.as_ref().map_or(Time::NEVER, |voter| voter.next_timeout());
        self.timers.next_timeout().min(voter)
    }

    /// What survives a crash of the process: the committed log. Build the next incarnation of the
    /// active controller from it (R6.3). It begins by writing a record of its own.
    pub fn restart(mut self, now: Time) -> Controller {
        drop(self.log.revert());
        self.observers = Observers::default();
        self.timers = TimerTable::default();
        if self.voter.is_some() {
            return self.restart_as_voter(now);
        }
        self.log.append(MetadataRecord::NoOp, FactId::NONE, None);
        let linger = self.config.controller_quorum_append_linger_ms;
        self.take_over(now);
        self.timers.set(Timer::Commit as usize, now + linger);
        self
    }

    /// Becomes the active controller (R6.3): it knows the committed log, and nothing of what only
    /// an active controller knows.
    fn take_over(&mut self, now: Time) {
        self.sessions = self.sessions.emptied();
        self.heartbeats = Heartbeats::default();
        for broker in &self.log.committed().brokers {
            let offset = self.log.registration_offset(broker.broker);
            self.heartbeats.register(broker.broker, offset.expect("every broker has registered"));
        }
        self.activate(now);
    }

    /// What an active controller starts with: every unfenced broker counts as heard of just now,
    /// and in 4.0 every other too (R6.3), and the timers run.
    fn activate(&mut self, now: Time) {
        self.sessions.began = now;
        let all = !self.features.new_controller_skips_fenced;
        for broker in self.log.latest().brokers.iter().filter(|b| all || !b.fenced) {
            self.sessions.touch(now, broker.broker, broker.epoch);
        }
        self.timers.set(Timer::Sessions as usize, self.sessions.next_check(now, &self.features));
        self.start_balancing(now);
    }

    /// R6.34: a cluster with ELR has a value of `min.insync.replicas` from the start.
    fn format(&mut self, out: &mut Outbox) {
        if self.features.eligible_leader_replicas {
            let record = MetadataRecord::Config {
                resource: ConfigResource::Cluster,
                key: ConfigKey::MinInsyncReplicas,
                value: Some(i64::from(self.config.min_insync_replicas)),
            };
            self.append(record, None, out);
        }
    }

    fn handle(&mut self, envelope: Envelope, out: &mut Outbox) {
        debug_assert!(envelope.message.is_request() && envelope.connection.server == self.id);
        let before = self.log.end_offset();
        let step = out.cause();
        let to = envelope.id();
        let outcome = match envelope.message {
            Message::ApiVersionsRequest(_) => Outcome::Now(ApiVersionsResponse.into()),
            Message::BrokerRegistrationRequest(r) => self.register_broker(&r, out),
            Message::BrokerHeartbeatRequest(r) => self.broker_heartbeat(&r, out),
            Message::AlterPartitionRequest(r) => self.alter_partition(r, out),
            Message::AssignReplicasToDirsRequest(r) => self.assign_replicas_to_dirs(&r, out),
            Message::AdminRequest(request) => {
                let error = self.administer(request, out).err().unwrap_or_default();
                Outcome::Committed(AdminResponse { error }.into())
            }
            Message::Query(query) if program::CAN_CONNECT => match *query {
                Query::Controller(query) => {
                    let answer = QueryAnswer::Controller(query.names().1, self.answer(query, out));
                    Outcome::Committed(Box::new(answer).into())
                }
                _ => return,
            },
            Message::MetadataFetchRequest(r) => {
                return self.observers.fetch(&self.config, to, r, &self.log, out);
            }
            Message::ProduceRequest(request) => self.take_batches(&request, out),
            _ => return, // Not for a controller.
        };
        match outcome {
            Outcome::Now(message) => out.send(to.answer(message)),
            Outcome::Committed(message) => {
                self.log.answer_when_committed(before, to.answer(message), out);
            }
        }
        out.resume(step);
    }

    fn administer(&mut self, request: AdminRequest, out: &mut Outbox) -> Result<(), ErrorCode> {
        match request {
            AdminRequest::ElectLeaders { election_type, partitions, all } => {
                // R6.14: the first refusal is the answer.
                let elect = |id| match self.elect_leader(election_type, id, out) {
                    Err(ErrorCode::ElectionNotNeeded) if all => Ok(()),
                    elected => elected,
                };
                partitions.into_iter().map(elect).fold(Ok(()), Result::and)
            }
            AdminRequest::IncrementalAlterConfigs { resource, key, value } => {
                self.alter_config(resource, key, value, out)
            }
            AdminRequest::AlterPartitionReassignments { partition, replicas } => {
                self.alter_partition_reassignment(partition, replicas, out)
            }
            AdminRequest::AlterConfigs(alteration) => {
                let has_elr = self.features.eligible_leader_replicas;
                let requests = alteration.requests(self.log.latest(), has_elr)?;
                requests.into_iter().try_for_each(|request| self.administer(request, out))
            }
            AdminRequest::Throttle(throttle) => self.alter_throttle(&throttle, out),
            AdminRequest::CreateTopics(topic) => self.create_topic(&topic, out),
            AdminRequest::CreateTopic(creation) => self.create_named_topic(*creation, out),
            AdminRequest::CreatePartitions(growth) => self.create_partitions(*growth, out),
            AdminRequest::DeleteTopic(key) => self.delete_topic(&key, out),
        }
    }

    fn handle_timeouts(&mut self, out: &mut Outbox) {
        while let Some(slot) = self.timers.pop_expired(out.now()) {
            match TIMERS[slot] {
                Timer::Commit if self.voter.is_some() => self.write_records(out),
                Timer::Commit => {
                    self.log.commit(out);
                    self.observers.committed(&self.log, out);
                }
                Timer::Sessions => self.expire_one_session(out),
                Timer::Balance => self.balance_leaders(out),
                Timer::UncleanElection => self.elect_unclean_leaders(out),
                Timer::ObserverFetch => self.observers.expire(&self.log, out),
            }
        }
    }

    /// Whether `epoch` is that of the broker's registered incarnation.
    fn is_current(&self, broker: NodeId, epoch: BrokerEpoch) -> bool {
        self.log.latest().broker(broker).is_some_and(|b| b.epoch == epoch)
    }

    /// A change of `partition` in the newest state, with nothing wanted yet but an ONLINE election.
    fn change_of<'a>(&'a self, partition: &'a PartitionRegistration) -> PartitionChangeBuilder<'a> {
        PartitionChangeBuilder {
            partition,
            target: partition.clone(),
            image: self.log.latest(),
            added: None,
            excluded: None,
            features: &self.features,
            log_ends: self.features.elects_most_up_to_date.then_some(&self.log_ends),
            min_isr: self.effective_min_isr(partition),
            election: None,
            unclean_shutdown: None,
            new_directory: None,
        }
    }

    fn append_change(
        &mut self,
        id: PartitionId,
        after: PartitionRegistration,
        cause: ChangeCause,
        out: &mut Outbox,
    ) {
        self.append(MetadataRecord::PartitionChange(id, Rc::new(after)), Some(cause), out);
    }

    /// Writes a record on account of what the step is about just now.
    fn append(&mut self, record: MetadataRecord, change: Option<ChangeCause>, out: &Outbox) {
        self.log.append(record, out.cause(), change);
    }

    /// The session of a broker.
    pub fn session_wait(&self, broker: NodeId) -> Option<Wait> {
        let (since, next_check) =
            (self.last_contact(broker)?, self.timers.get(Timer::Sessions as usize));
        let is_new = since == self.sessions.began && since > Time::ZERO;
        let kind = if is_new { WaitKind::NewBrokerSession } else { WaitKind::BrokerSession };
        Some(Wait::new(kind, self.id).on(&[broker]).until(self.sessions.timeout(
            since,
            next_check,
            &self.features,
        )))
    }

    /// The next periodic unclean election, if a topic allows one.
    pub fn unclean_election_wait(&self, topic: TopicId) -> Option<Wait> {
        let due = self.timers.get(Timer::UncleanElection as usize);
        let timeout = Timeout::until(
            "unclean.leader.election.interval.ms",
            self.config.unclean_leader_election_interval_ms,
            due,
        );
        let wait = Wait::new(WaitKind::UncleanElection, self.id)
            .until((due != Time::NEVER).then_some(timeout));
        self.unclean_election_enabled(topic).then_some(wait)
    }
}
