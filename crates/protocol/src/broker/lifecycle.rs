//! From start to stop: registration, heartbeats, controlled shutdown (`BrokerLifecycleManager`).

use super::log_dirs::LogDir;
use super::requester::Requester;
use super::{Broker, RECONNECT_BACKOFF, Timer};
use crate::config::ControllerConfig;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::io::Outbox;
use crate::message::{
    ApiVersionsRequest, BrokerHeartbeatRequest, BrokerHeartbeatResponse, BrokerRegistrationRequest,
    BrokerRegistrationResponse, Channel, Connection, Envelope, LogEnd, Message,
};
use crate::metadata::Directories;
use crate::partition::Partition;
use crate::time::{Micros, Time};
use crate::types::{BrokerEpoch, NO_BROKER_EPOCH, NodeId, UNKNOWN_EPOCH};
use std::rc::Rc;

/// Pause between heartbeats while a broker starts (R6.8).
const STARTING_HEARTBEAT_INTERVAL: Micros = Micros::from_millis(10);
/// Pause after the first answer to a request for controlled shutdown.
const FIRST_SHUTDOWN_INTERVAL: Micros = Micros::from_millis(50);
/// The first pause after a failure, where such pauses grow (R6.70).
const FIRST_RESEND_BACKOFF: Micros = Micros::from_millis(100);
/// How long a controlled shutdown may take (R6.9b).
const SHUTDOWN_LIMIT: Micros = Micros::from_secs(300);

/// Where a broker's process stands (class `BrokerState`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum BrokerState {
    /// Not registered yet, or not caught up with its own registration.
    Starting,
    /// Caught up; loading logs or waiting to be unfenced.
    Recovery,
    Running,
    PendingControlledShutdown,
    ShuttingDown,
}

/// The broker's side of its session with the controller.
#[derive(Clone, Debug)]
pub(super) struct Lifecycle {
    pub requester: Requester,
    pub state: BrokerState,
    pub incarnation: u32,
    pub previous_broker_epoch: BrokerEpoch,
    pub broker_epoch: BrokerEpoch,
    next: Time,
    session_timeout: Micros,
    /// Requests in a row that timed out or were refused.
    pub failed_attempts: u32,
    /// A request has timed out: the next connection begins with ApiVersions (R6.70).
    needs_handshake: bool,
    /// The first metadata image is published: logs are loaded, roles taken (R6.8).
    pub published: bool,
    shutdown_answered: bool,
    shutdown_limit: Time,
    failures: DirectoryFailures,
}

/// Failed log directories that the controller is to hear of (R8.10).
#[derive(Clone, Debug, Default)]
struct DirectoryFailures {
    /// Directories online when the process started: it registers with them.
    at_start: Directories,
    /// Those that have failed since; every heartbeat names them all.
    offline: Directories,
    /// How many of them the last heartbeat named.
    sent: usize,
    /// The next communication follows at once on the one under way.
    at_once: bool,
    /// When the broker stops unless the controller has heard of the last one by then.
    limit: Time,
}

impl Lifecycle {
    pub(crate) fn new(broker: NodeId, controller: NodeId, incarnation: u32) -> Lifecycle {
        let connection = Connection::first(broker, controller, Channel::Lifecycle, incarnation);
        Lifecycle {
            requester: Requester::new(connection),
            state: BrokerState::Starting,
            incarnation,
            previous_broker_epoch: NO_BROKER_EPOCH,
            broker_epoch: NO_BROKER_EPOCH,
            next: Time::ZERO,
            session_timeout: ControllerConfig::default().broker_session_timeout_ms,
            failed_attempts: 0,
            needs_handshake: false,
            published: false,
            shutdown_answered: false,
            shutdown_limit: Time::NEVER,
            failures: DirectoryFailures { limit: Time::NEVER, ..Default::default() },
        }
    }

    /// Whether this broker is stopping in order.
    pub(crate) fn is_shutting_down(&self) -> bool {
        self.state >= BrokerState::PendingControlledShutdown
    }
}

impl Broker {
    /// Sets `broker.session.timeout.ms`, by which older brokers time their heartbeats (R6.70).
    #[must_use]
    pub fn with_session_timeout(mut self, timeout: Micros) -> Broker {
        self.lifecycle.session_timeout = timeout;
        self
    }

    pub(super) fn start_lifecycle(&mut self, out: &mut Outbox) {
        self.lifecycle.failures.at_start = self.online_directories();
        if self.lifecycle.state == BrokerState::Running {
            let interval = self.known.config.broker_heartbeat_interval_ms;
            self.lifecycle.next = out.now() + (interval - Micros(self.phase % interval.0.max(1)));
        }
        self.poll_lifecycle(out);
    }

    pub(super) fn lifecycle_timeout(&mut self, out: &mut Outbox) {
        let now = out.now();
        if self.lifecycle.shutdown_limit <= now {
            self.finish_shutdown(out);
            return;
        }
        if self.lifecycle.failures.limit <= now {
            self.lifecycle.failures.limit = Time::NEVER;
            self.begin_shutdown(out);
            if self.lifecycle.state == BrokerState::ShuttingDown {
                return;
            }
        }
        let controller = self.lifecycle.requester.connection.server;
        if self.lifecycle.requester.give_up_if_overdue(RECONNECT_BACKOFF, out) {
            out.emit(Event::RequestTimedOut { peer: controller });
            self.lifecycle.needs_handshake = true;
            self.pause_after_failure(now);
        }
        self.poll_lifecycle(out);
    }

    /// How long a request on the heartbeats' connection may take (R6.70).
    fn heartbeat_timeout(&self) -> Micros {
        let (config, features) = (&self.known.config, &self.known.features);
        let limit = if !features.heartbeats_time_out_within_session {
            Micros::FOREVER
        } else if features.heartbeats_time_out_after_interval {
            config.broker_heartbeat_interval_ms
        } else {
            self.lifecycle.session_timeout / 2
        };
        limit.min(config.request_timeout_ms)
    }

    /// `scheduleNextCommunicationAfterFailure` (R6.70).
    fn pause_after_failure(&mut self, now: Time) {
        let lifecycle = &mut self.lifecycle;
        let pause = if self.known.features.heartbeats_time_out_after_interval {
            self.known.config.broker_heartbeat_interval_ms
        } else {
            let doubled = FIRST_RESEND_BACKOFF * (1 << lifecycle.failed_attempts.min(20));
            doubled.min(lifecycle.session_timeout)
        };
        lifecycle.failed_attempts += 1;
        lifecycle.failures.at_once = false;
        lifecycle.next = now + pause;
    }

    /// Sends what is due, and sets the timer for what comes next.
    fn poll_lifecycle(&mut self, out: &mut Outbox) {
        let timeout = self.heartbeat_timeout();
        if let Some(quorum) = &self.quorum {
            quorum.aim(&mut self.lifecycle.requester, out);
        }
        let due = self.lifecycle.next.max(self.lifecycle.requester.not_before);
        if !self.lifecycle.requester.in_flight && due <= out.now() {
            let message = self.lifecycle_request();
            self.lifecycle.failures.sent = self.lifecycle.failures.offline.iter().count();
            self.lifecycle.requester.send(timeout, message, out);
        }
        let lifecycle = &self.lifecycle;
        let wait = if lifecycle.requester.in_flight {
            lifecycle.requester.next_timeout()
        } else {
            lifecycle.next.max(lifecycle.requester.not_before)
        };
        self.set_lifecycle_timer(wait);
    }

    fn set_lifecycle_timer(&mut self, wait: Time) {
        let limit = self.lifecycle.shutdown_limit.min(self.lifecycle.failures.limit);
        self.set(Timer::Lifecycle, wait.min(limit));
    }

    /// A log directory has failed: the next heartbeat tells the controller, and comes at once
    /// (`BrokerLifecycleManager.propagateDirectoryFailure`). A broker that cannot tell it in
    /// `log.dir.failure.timeout.ms` stops, as far as it can in order.
    pub(super) fn propagate_directory_failure(&mut self, id: u32, out: &mut Outbox) {
        let now = out.now();
        let timeout = self.known.config.log_dir_failure_timeout_ms;
        let lifecycle = &mut self.lifecycle;
        let failures = &mut lifecycle.failures;
        failures.offline = failures.offline.iter().chain([id]).collect();
        failures.limit = now + timeout;
        if lifecycle.broker_epoch != NO_BROKER_EPOCH {
            lifecycle.failures.at_once = lifecycle.requester.in_flight;
            lifecycle.next = now;
        }
        self.poll_lifecycle(out);
    }

    fn lifecycle_request(&self) -> Message {
        let lifecycle = &self.lifecycle;
        let broker = self.known.id;
        if lifecycle.needs_handshake {
            return ApiVersionsRequest.into();
        }
        if lifecycle.broker_epoch == NO_BROKER_EPOCH {
            return Message::BrokerRegistrationRequest(BrokerRegistrationRequest {
                broker,
                incarnation: lifecycle.incarnation,
                previous_broker_epoch: lifecycle.previous_broker_epoch,
                directories: lifecycle.failures.at_start,
                rack: self.known.config.broker_rack,
            });
        }
        let ready = lifecycle.state > BrokerState::Starting && lifecycle.published;
        Message::BrokerHeartbeatRequest(BrokerHeartbeatRequest {
            broker,
            broker_epoch: lifecycle.broker_epoch,
            current_metadata_offset: self.known.image.offset,
            want_fence: !ready,
            want_shut_down: lifecycle.is_shutting_down(),
            offline_directories: lifecycle.failures.offline,
            log_ends: self.log_ends(),
        })
    }

    /// How far this broker's logs reach, if the controller is to know (`elects_most_up_to_date`).
    fn log_ends(&self) -> Vec<LogEnd> {
        if !self.known.features.elects_most_up_to_date {
            return Vec::new();
        }
        let end = |partition: &Partition| {
            let registration = self.known.image.partition(partition.id)?;
            let log = &partition.log;
            Some(LogEnd {
                topic: registration.topic,
                index: registration.index,
                leader_epoch: log.latest_epoch().unwrap_or(UNKNOWN_EPOCH),
                log_end_offset: log.log_end_offset(),
            })
        };
        self.partitions.iter().filter_map(end).collect()
    }

    pub(super) fn lifecycle_answered(&mut self, envelope: &Envelope, out: &mut Outbox) {
        if !self.lifecycle.requester.answered_by(envelope) {
            return;
        }
        match &envelope.message {
            Message::ApiVersionsResponse(_) => self.lifecycle.needs_handshake = false,
            Message::BrokerRegistrationResponse(response) => self.registered(out.now(), *response),
            Message::BrokerHeartbeatResponse(response) => self.heartbeat_answered(*response, out),
            other => unreachable!("{} answers neither registration nor heartbeat", other.name()),
        }
        if self.lifecycle.state != BrokerState::ShuttingDown {
            self.poll_lifecycle(out);
        }
    }

    fn registered(&mut self, now: Time, response: BrokerRegistrationResponse) {
        if response.error.is_none() {
            self.lifecycle.broker_epoch = response.broker_epoch;
            self.lifecycle.failed_attempts = 0;
            self.lifecycle.next = now;
        } else {
            // R6.6: refused while the session of the previous incarnation lives.
            self.pause_after_failure(now);
        }
    }

    fn heartbeat_answered(&mut self, response: BrokerHeartbeatResponse, out: &mut Outbox) {
        let now = out.now();
        let interval = self.known.config.broker_heartbeat_interval_ms;
        let lifecycle = &mut self.lifecycle;
        lifecycle.next = now + interval;
        let at_once = std::mem::take(&mut lifecycle.failures.at_once);
        if response.error != ErrorCode::None {
            return self.pause_after_failure(now);
        }
        lifecycle.failed_attempts = 0;
        if lifecycle.failures.sent == lifecycle.failures.offline.iter().count() {
            lifecycle.failures.limit = Time::NEVER;
        }
        match lifecycle.state {
            BrokerState::Starting if response.is_caught_up => {
                lifecycle.state = BrokerState::Recovery;
                let wait = if lifecycle.published { Micros::ZERO } else { interval };
                lifecycle.next = now + wait;
            }
            BrokerState::Starting => lifecycle.next = now + STARTING_HEARTBEAT_INTERVAL,
            BrokerState::Recovery if !response.is_fenced => {
                lifecycle.state = BrokerState::Running;
                out.emit(Event::BrokerRunning);
            }
            BrokerState::PendingControlledShutdown if response.should_shut_down => {
                self.finish_shutdown(out);
            }
            BrokerState::PendingControlledShutdown if !lifecycle.shutdown_answered => {
                lifecycle.shutdown_answered = true;
                lifecycle.next = now + FIRST_SHUTDOWN_INTERVAL;
            }
            _ => {}
        }
        if at_once {
            self.lifecycle.next = now;
        }
    }

    pub(super) fn lifecycle_disconnected(&mut self, now: Time, connection: Connection) {
        let requester = &mut self.lifecycle.requester;
        if requester.connection == connection {
            let failures = if self.quorum.is_some() { 0 } else { requester.failures.min(10) };
            let doubled = RECONNECT_BACKOFF * (1 << failures);
            let backoff = doubled.min(self.known.config.broker_heartbeat_interval_ms);
            requester.disconnected(now, backoff);
            self.lifecycle.failures.at_once = false;
            let due = self.lifecycle.next.max(self.lifecycle.requester.not_before);
            self.set_lifecycle_timer(due);
        }
    }

    /// The first metadata image is published: the broker may ask to be unfenced (R6.8).
    pub(super) fn ready_to_unfence(&mut self, out: &mut Outbox) {
        self.lifecycle.published = true;
        if self.lifecycle.state == BrokerState::Recovery {
            self.lifecycle.next = out.now();
            self.poll_lifecycle(out);
        }
    }

    /// SIGTERM (R6.9b). A broker that does not serve yet stops at once.
    pub(super) fn begin_shutdown(&mut self, out: &mut Outbox) {
        let now = out.now();
        if self.lifecycle.is_shutting_down() {
            return;
        }
        out.emit(Event::ControlledShutdownStarted);
        let serves = self.lifecycle.state == BrokerState::Running;
        if !serves || !self.known.config.controlled_shutdown_enable {
            self.finish_shutdown(out);
            return;
        }
        self.lifecycle.state = BrokerState::PendingControlledShutdown;
        if self.zookeeper.is_some() {
            self.ask_for_shutdown(out);
            return;
        }
        self.lifecycle.shutdown_limit = now + SHUTDOWN_LIMIT;
        self.lifecycle.next = now;
        self.poll_lifecycle(out);
    }

    /// The process ends; its logs are closed in order.
    pub(super) fn finish_shutdown(&mut self, out: &mut Outbox) {
        self.lifecycle.state = BrokerState::ShuttingDown;
        self.server.close();
        for partition in self.partitions.iter_mut().map(Rc::make_mut) {
            partition.log.checkpoint_high_watermark();
            partition.log.flush();
        }
        self.close_log_dirs();
        // R8.3: written last, and only by a process that had loaded its logs. Where a directory has
        // failed there is none, and then the others do not count either.
        let epoch = self.lifecycle.broker_epoch;
        let everywhere = self.dirs.iter().all(LogDir::takes_writes);
        self.clean_shutdown =
            (self.lifecycle.published && epoch != NO_BROKER_EPOCH && everywhere).then_some(epoch);
        self.timers = Default::default();
        self.close_session(out);
        out.emit(Event::BrokerStopped);
        out.exit();
    }
}
