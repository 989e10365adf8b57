//! Finding the coordinator, and the connection to it (class `AbstractCoordinator`; R10.1).

use super::Member;
use super::membership::is_classic;
use crate::broker::Requester;
use crate::client::{BrokerIndex, LostRequest};
use crate::consumer::Consumer;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::MemberId;
use crate::io::Outbox;
use crate::message::{
    Channel, Connection, Envelope, GroupAnswer, GroupRequest, GroupResponse, Message,
};
use crate::program::MemberCall;
use crate::time::{Micros, Time};
use crate::types::NodeId;
use crate::wait::{Timeout, Wait, WaitKind};

/// The coordinator has a connection of its own, so that no fetch holds up a heartbeat.
const THREAD: u16 = 1;

/// How much longer than a rebalance a JoinGroup may take.
const JOIN_GRACE: Micros = Micros::from_secs(5);

pub(in crate::consumer) fn is_coordinators(connection: &Connection) -> bool {
    connection.thread == THREAD
}

#[derive(Clone, Debug)]
pub(super) struct Link {
    requester: Requester,
    /// Whether the connection's server is believed to be the coordinator.
    pub is_known: bool,
    /// The FindCoordinator in flight.
    search: Option<(BrokerIndex, u32)>,
    /// Searches in a row that have found nobody.
    failures: u32,
    /// Whether the last event said that the coordinator was reached; `None` before the first.
    was_reached: Option<bool>,
    /// When the last request to the coordinator was sent.
    sent: Time,
    /// Whether that was a heartbeat of KIP-848. A commit that was made since goes before the next.
    is_commits_turn: bool,
    /// With KIP-848, a request that the former coordinator has yet to answer, and whether it is a
    /// heartbeat. No other of its kind is sent meanwhile (R10.6).
    left_behind: Option<(Requester, bool)>,
}

impl Link {
    pub(crate) fn new(id: MemberId) -> Link {
        let first = Connection::first(id.consumer, id.consumer, Channel::Client, id.incarnation);
        let requester = Requester::new(Connection { thread: THREAD, ..first });
        Link {
            requester,
            is_known: false,
            search: None,
            failures: 0,
            was_reached: None,
            sent: Time::ZERO,
            is_commits_turn: false,
            left_behind: None,
        }
    }

    pub(crate) fn next_timeout(&self, now: Time) -> Time {
        let former = self.left_behind.as_ref().map_or(Time::NEVER, |(it, _)| it.next_timeout());
        let times = [self.requester.next_timeout(), self.requester.not_before, former];
        times.into_iter().filter(|time| *time > now).min().unwrap_or(Time::NEVER)
    }

    /// With KIP-848, the connection to the former coordinator stays open for its last request.
    fn turn_to(&mut self, broker: NodeId) {
        let requester = &mut self.requester;
        if requester.in_flight && requester.connection.server != broker {
            let former = (requester.clone(), self.is_commits_turn);
            debug_assert!(self.left_behind.is_none());
            self.left_behind = Some(former);
            requester.reopen();
        }
        requester.connection.server = broker;
    }

    fn report_loss(&mut self, error: ErrorCode, out: &mut Outbox) {
        if self.was_reached.replace(false) != Some(false) {
            out.emit(Event::CoordinatorLost { error });
        }
    }
}

impl Member {
    /// Looks for the coordinator, or sends it the most urgent request.
    pub(super) fn talk(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        if out.now() < self.link.requester.not_before {
            return;
        }
        if !self.link.is_known {
            if self.link.search.is_none()
                && let Some(broker) = consumer.network.any_ready_broker(out)
            {
                let request = self.request(MemberCall::FindCoordinator);
                self.link.search = Some((broker, consumer.network.send(broker, request, out)));
            }
            return;
        }
        if !self.link.requester.in_flight
            && let Some(call) = self.most_urgent(consumer, out)
        {
            self.send(call, consumer, out);
        }
    }

    fn most_urgent(&mut self, consumer: &mut Consumer, out: &mut Outbox) -> Option<MemberCall> {
        let call = match self.link.left_behind {
            Some((_, true)) => return self.commit_call(consumer, out),
            Some((_, false)) => self.heartbeat(consumer, out.now()),
            None => {
                let call = self.link.is_commits_turn.then(|| self.commit_call(consumer, out));
                let call = call.flatten().or_else(|| self.heartbeat(consumer, out.now()));
                call.or_else(|| self.commit_call(consumer, out))
            }
        };
        call.or_else(|| self.next_call(consumer))
    }

    fn send(&mut self, call: MemberCall, consumer: &Consumer, out: &mut Outbox) {
        let config = &consumer.config;
        let timeout = match call {
            MemberCall::Join(_) => config.max_poll_interval_ms + JOIN_GRACE,
            _ => Micros::ZERO,
        };
        self.link.is_commits_turn = matches!(call, MemberCall::Report(_));
        self.link.sent = out.now();
        let request = self.request(call);
        self.link.requester.send(timeout.max(config.request_timeout_ms), request, out);
    }

    fn request(&self, call: MemberCall) -> Message {
        Box::new(self.signed(call)).into()
    }

    pub(super) fn signed(&self, call: MemberCall) -> GroupRequest {
        let (group, member, generation) = (self.group, self.id, self.generation_for(&call));
        GroupRequest { group, member, instance: self.instance.clone(), generation, call }
    }

    /// Takes the answer to FindCoordinator.
    pub(in crate::consumer) fn found(
        &mut self,
        consumer: &mut Consumer,
        response: &GroupResponse,
        out: &mut Outbox,
    ) {
        self.link.search = None;
        if let GroupAnswer::FindCoordinator(Some(broker)) = response.answer {
            self.link.turn_to(broker);
            (self.link.is_known, self.link.failures, self.heard) = (true, 0, out.now());
        } else {
            self.link.report_loss(response.error, out);
            self.search_later(consumer, out.now());
        }
    }

    pub(in crate::consumer) fn lose_search(
        &mut self,
        consumer: &mut Consumer,
        lost: LostRequest,
        now: Time,
    ) {
        if self.link.search.take_if(|own| *own == (lost.broker, lost.correlation)).is_some() {
            self.search_later(consumer, now);
        }
    }

    fn search_later(&mut self, consumer: &mut Consumer, now: Time) {
        let network = &mut consumer.network;
        let backoff = network.config.retry_backoff.delay(self.link.failures, &mut network.rng);
        self.link.requester.not_before = now + backoff.max(MIN_BACKOFF);
        self.link.failures = self.link.failures.saturating_add(1);
    }

    pub(in crate::consumer) fn disconnected(
        &mut self,
        consumer: &Consumer,
        connection: Connection,
        out: &mut Outbox,
    ) {
        self.end_left_behind(|former| former.connection == connection, consumer, out);
        let Link { is_known, requester, .. } = &self.link;
        if (*is_known || requester.in_flight) && connection == requester.connection {
            self.lose_coordinator(consumer, ErrorCode::NetworkException, out);
        }
    }

    /// Gives the coordinator up if a request or the session has timed out, and leaves the group if
    /// the application has.
    pub(super) fn check_deadlines(&mut self, consumer: &Consumer, out: &mut Outbox) {
        let now = out.now();
        self.end_left_behind(|former| former.is_overdue(now), consumer, out);
        if self.session_deadline(consumer) <= now {
            self.lose_coordinator(consumer, ErrorCode::RequestTimedOut, out);
            self.link.requester.not_before = now; // R10.1: no request has failed, so no backoff
        } else if self.link.requester.is_overdue(now) {
            self.lose_coordinator(consumer, ErrorCode::RequestTimedOut, out);
        }
        if self.poll_deadline(consumer) <= now {
            out.emit(Event::PollTimedOut);
            self.leave(consumer);
        }
    }

    fn lose_coordinator(&mut self, consumer: &Consumer, error: ErrorCode, out: &mut Outbox) {
        self.link.report_loss(error, out);
        out.close(self.link.requester.connection);
        self.link.requester.disconnected(out.now(), backoff(consumer));
        self.link.is_known = false;
        self.commit_interrupted(consumer, out);
        self.join_interrupted();
    }

    /// The request to a former coordinator counts as failed, however it ends.
    fn end_left_behind(
        &mut self,
        has_ended: impl Fn(&Requester) -> bool,
        consumer: &Consumer,
        out: &mut Outbox,
    ) {
        if let Some((former, is_heartbeat)) = self.link.left_behind.take_if(|it| has_ended(&it.0)) {
            out.close(former.connection);
            if !is_heartbeat {
                self.commit_interrupted(consumer, out);
            }
        }
    }

    /// With KIP-848, the request that has been waiting on the connection behind a failed one.
    fn queued_behind(
        &mut self,
        failed: &GroupAnswer,
        consumer: &mut Consumer,
        out: &mut Outbox,
    ) -> Option<MemberCall> {
        match failed {
            _ if self.link.left_behind.is_some() || !self.link.is_known => None,
            GroupAnswer::ConsumerGroupHeartbeat(..) => self.commit_call(consumer, out),
            _ => self.heartbeat(consumer, out.now()),
        }
    }

    /// Takes a response of the coordinator.
    pub(in crate::consumer) fn receive(
        &mut self,
        consumer: &mut Consumer,
        envelope: &Envelope,
        out: &mut Outbox,
    ) {
        let Message::GroupResponse(response) = &envelope.message else {
            unreachable!("a coordinator doesn't send {}", envelope.message.name())
        };
        self.end_left_behind(|former| former.awaits(envelope), consumer, out);
        if !self.link.requester.answered_by(envelope) {
            return;
        }
        match response.error {
            // It looks for the coordinator, but its next request is with this one already (R10.6).
            ErrorCode::CoordinatorNotAvailable if !is_classic(consumer) => {
                let Some(next) = self.queued_behind(&response.answer, consumer, out) else {
                    return self.lose_coordinator(consumer, response.error, out);
                };
                self.link.report_loss(response.error, out);
                self.link.requester.not_before = self.link.sent + backoff(consumer);
                if response.answer == GroupAnswer::OffsetCommit {
                    self.commit_interrupted(consumer, out);
                }
                self.join_interrupted();
                self.send(next, consumer, out);
                self.link.is_known = false;
            }
            ErrorCode::NotCoordinator | ErrorCode::CoordinatorNotAvailable => {
                self.lose_coordinator(consumer, response.error, out);
            }
            ErrorCode::UnstableOffsetCommit => {
                self.link.requester.not_before = out.now() + backoff(consumer)
            }
            ErrorCode::CoordinatorLoadInProgress => {
                self.link.requester.not_before = out.now() + backoff(consumer);
                self.commit_interrupted(consumer, out);
            }
            _ => {
                if self.link.was_reached.replace(true) != Some(true) {
                    out.emit(Event::CoordinatorReached { broker: envelope.connection.server });
                }
                self.handle_response(consumer, response, out);
            }
        }
    }

    pub(super) fn link_wait(&self, consumer: &Consumer, now: Time) -> Wait {
        let (link, config) = (&self.link, &consumer.config);
        if let Some((former, false)) = &link.left_behind {
            return former.wait(Some(config.request_timeout_ms));
        }
        if !link.is_known && !link.requester.in_flight {
            let wait = consumer.network.wait_for(link.search.map(|(broker, _)| broker), now);
            return if link.search.is_some() {
                Wait { kind: WaitKind::Metadata, ..wait }
            } else {
                wait
            };
        }
        let (due, session) = (link.requester.next_timeout(), self.session_deadline(consumer));
        let timeout = if session < due {
            Timeout::until("session.timeout.ms", config.session_timeout_ms, session)
        } else if due.since(link.sent) > config.request_timeout_ms {
            Timeout {
                setting: "max.poll.interval.ms",
                length: config.max_poll_interval_ms,
                since: link.sent,
                due,
            }
        } else {
            Timeout::until("request.timeout.ms", config.request_timeout_ms, due)
        };
        link.requester.wait(None).until(link.requester.in_flight.then_some(timeout))
    }
}

/// With `retry.backoff.ms=0` on links without latency, time would stand still.
const MIN_BACKOFF: Micros = Micros::from_millis(1);

pub(super) fn backoff(consumer: &Consumer) -> Micros {
    consumer.config.retry_backoff_ms.max(MIN_BACKOFF)
}

/// The pause before the next automatic commit. A timer in the background keeps its interval.
pub(super) fn commit_backoff(consumer: &Consumer) -> Micros {
    let config = &consumer.config;
    match config.commits_in_background {
        true => config.retry_backoff_ms.min(config.auto_commit_interval_ms).max(MIN_BACKOFF),
        false => backoff(consumer),
    }
}
