//! Joining, heartbeats and leaving, in both protocols (R10.10 to R10.16).

use super::Member;
use crate::consumer::Consumer;
use crate::consumer::position::FetchState;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::{GroupProtocol, MemberId, NO_GENERATION, by_range};
use crate::io::Outbox;
use crate::message::{GroupAnswer, GroupResponse};
use crate::program::{AWAY, Handle, Join, MemberCall, Newcomer, Offer, Report, Share, Topics};
use crate::time::Time;
use crate::types::PartitionId;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum Phase {
    /// It has chosen its own partitions, and uses the group only for commits.
    Standalone,
    Joining,
    /// It asks for its assignment. If it is the leader, it has made everybody's.
    Syncing(Vec<(MemberId, Vec<PartitionId>)>),
    Stable,
    /// It tells the coordinator that it leaves.
    Leaving,
    /// It has left or was removed, and joins again at the next poll.
    Outside,
    /// The application got an error that it can't go on after.
    Failed,
}

impl Member {
    pub(super) fn generation_for(&self, call: &MemberCall) -> i32 {
        match (&self.phase, &self.instance, call) {
            // Like Kafka's OffsetFetch before version 9, it has no member epoch.
            (.., MemberCall::FetchOffsets) => NO_GENERATION,
            (_, Some(_), MemberCall::Join(_)) => self.generation,
            (Phase::Joining, ..) => 0,
            (Phase::Leaving, Some(_), _) => AWAY,
            _ => self.generation,
        }
    }

    /// When it stops believing in a coordinator that accepts no heartbeat.
    pub(super) fn session_deadline(&self, consumer: &Consumer) -> Time {
        let counts = self.phase == Phase::Stable && self.link.is_known && is_classic(consumer);
        if counts { self.heard + consumer.config.session_timeout_ms } else { Time::NEVER }
    }

    /// When it leaves because the application doesn't come back to poll (R10.12).
    pub(super) fn poll_deadline(&self, consumer: &Consumer) -> Time {
        let counts = self.phase == Phase::Stable && consumer.config.leaves_when_slow;
        let since = self.application.away_since().filter(|_| counts);
        since.map_or(Time::NEVER, |since| since + consumer.config.max_poll_interval_ms)
    }

    /// A heartbeat, if one is due.
    pub(super) fn heartbeat(&mut self, consumer: &Consumer, now: Time) -> Option<MemberCall> {
        if self.phase != Phase::Stable || now < self.next_heartbeat {
            return None;
        }
        Some(if is_classic(consumer) { MemberCall::Heartbeat } else { self.report(consumer) })
    }

    /// The request that gets it closer to reading, if it needs one.
    pub(super) fn next_call(&self, consumer: &Consumer) -> Option<MemberCall> {
        match (&self.phase, is_classic(consumer)) {
            (Phase::Joining, true) => Some(MemberCall::Join(Box::new(self.join(consumer)))),
            (Phase::Syncing(assignments), _) => {
                let share = |(id, partitions)| (id, Share { bytes: None, partitions });
                Some(MemberCall::Sync(assignments.iter().cloned().map(share).collect()))
            }
            (Phase::Leaving, true) => Some(MemberCall::Leave),
            (Phase::Joining | Phase::Leaving, false) => Some(self.report(consumer)),
            (Phase::Stable | Phase::Standalone, _) if self.commits.needs_offsets => {
                Some(super::commits::offset_fetch(consumer))
            }
            _ => None,
        }
    }

    /// It brings its own id. A static member that has a generation has used that id before.
    fn join(&self, consumer: &Consumer) -> Join {
        let is_known = self.instance.is_some() && self.generation > 0;
        let protocols = vec![(Handle::RANGE, Handle::default())];
        Join {
            offer: Offer { protocol_type: Handle::CONSUMER, protocols },
            topics: Some(Topics::Of(self.subscription)),
            owned: Vec::new(),
            session_timeout: consumer.config.session_timeout_ms,
            checks_session: false,
            rebalance_timeout: consumer.config.max_poll_interval_ms,
            newcomer: (!is_known).then_some(Newcomer::JoinsAtOnce),
        }
    }

    /// A heartbeat of KIP-848, with the partitions that it has or is about to take.
    fn report(&self, consumer: &Consumer) -> MemberCall {
        let held = consumer.partitions.iter().filter(|own| own.state != FetchState::Unassigned);
        let owned = held.map(|own| own.id).chain(self.target.iter().flatten().copied());
        MemberCall::Report(Box::new(Report {
            topics: Some(Topics::Of(self.subscription)),
            rebalance_timeout: Some(consumer.config.max_poll_interval_ms),
            owned: Some(owned.collect()),
            ..Report::default()
        }))
    }

    /// Takes a response of a broker that is the coordinator.
    pub(super) fn handle_response(
        &mut self,
        consumer: &mut Consumer,
        response: &GroupResponse,
        out: &mut Outbox,
    ) {
        let (now, error) = (out.now(), response.client_error());
        if response.answer == GroupAnswer::OffsetCommit {
            self.commit_answered(consumer, error, out);
        }
        let is_joining = matches!(self.phase, Phase::Joining | Phase::Syncing(_));
        match (&response.answer, error) {
            (GroupAnswer::OffsetFetch(offsets, _), _) => {
                self.offsets_fetched(consumer, offsets, out)
            }
            (GroupAnswer::LeaveGroup, _) => self.leave_answered(),
            (GroupAnswer::ConsumerGroupHeartbeat(..), _)
                if self.phase == Phase::Leaving && response.generation == NO_GENERATION =>
            {
                self.leave_answered();
            }
            (_, ErrorCode::FencedInstanceId | ErrorCode::UnreleasedInstanceId) => {
                self.fail(consumer, error, out);
            }
            (GroupAnswer::JoinGroup(joined), ErrorCode::None) if is_joining => {
                (self.phase, self.generation) =
                    (Phase::Syncing(by_range(&joined.subscriptions())), response.generation);
            }
            (GroupAnswer::SyncGroup(share), ErrorCode::None) if is_joining => {
                (self.phase, self.target) = (Phase::Stable, Some(share.partitions.clone()));
                (self.heard, self.next_heartbeat) =
                    (now, now + consumer.config.heartbeat_interval_ms);
            }
            // It was closed while it joined, and its LeaveGroup goes next (R10.11).
            (GroupAnswer::JoinGroup(_) | GroupAnswer::SyncGroup(_), _)
                if self.phase == Phase::Leaving => {}
            (GroupAnswer::JoinGroup(_) | GroupAnswer::SyncGroup(_), _) => {
                if matches!(error, ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration) {
                    self.generation = NO_GENERATION;
                }
                self.join_interrupted();
            }
            (GroupAnswer::ConsumerGroupHeartbeat(assigned, interval), ErrorCode::None)
                if is_joining || self.phase == Phase::Stable =>
            {
                (self.phase, self.generation) = (Phase::Stable, response.generation);
                (self.target, self.next_heartbeat) = (Some(assigned.clone()), now + *interval);
            }
            _ if self.phase != Phase::Stable => {}
            // With KIP-848, only a heartbeat tells a member that it was removed (R10.13).
            (GroupAnswer::OffsetCommit, ErrorCode::UnknownMemberId) if !is_classic(consumer) => {}
            (_, ErrorCode::UnknownMemberId | ErrorCode::IllegalGeneration)
            | (_, ErrorCode::FencedMemberEpoch) => {
                self.drop_out(Phase::Outside);
                self.has_stale_commit = self.commits.is_waiting();
            }
            (_, ErrorCode::GroupIdNotFound) => {
                self.generation = NO_GENERATION;
                self.fail(consumer, error, out);
            }
            (answer, _) => {
                self.needs_rejoin |= error == ErrorCode::RebalanceInProgress;
                if *answer == GroupAnswer::Heartbeat {
                    (self.heard, self.next_heartbeat) =
                        (now, now + consumer.config.heartbeat_interval_ms);
                }
            }
        }
    }

    /// A member doesn't join again if another has its instance id (R10.15, R10.16), or with KIP-848
    /// if its group is gone (R10.13).
    fn fail(&mut self, consumer: &mut Consumer, error: ErrorCode, out: &mut Outbox) {
        if std::mem::replace(&mut self.phase, Phase::Failed) == Phase::Failed {
            return;
        }
        (self.target, self.needs_rejoin) = (None, false);
        if self.instance.is_some() && consumer.positions().is_empty() {
            out.emit(Event::ConsumerFailed { partition: self.subscription.first, error });
        }
        for own in consumer.partitions.iter_mut().filter(|own| own.state != FetchState::Unassigned)
        {
            let stored = (own.state == FetchState::Fetching).then(|| own.consumed());
            own.fail();
            own.stored = stored;
            out.emit(Event::ConsumerFailed { partition: own.id, error });
        }
    }

    /// A join starts over if it fails halfway.
    pub(super) fn join_interrupted(&mut self) {
        match self.phase {
            Phase::Syncing(_) => self.phase = Phase::Joining,
            Phase::Leaving => self.phase = Phase::Outside, // it says so only once
            _ => {}
        }
    }

    /// Leaves the group, and says so if it knows the coordinator. A static member of the classic
    /// protocol only falls silent (R10.15).
    pub(super) fn leave(&mut self, consumer: &Consumer) {
        let says_so = self.link.is_known && (self.instance.is_none() || !is_classic(consumer));
        if !matches!(self.phase, Phase::Standalone | Phase::Outside | Phase::Failed) {
            self.drop_out(if says_so { Phase::Leaving } else { Phase::Outside });
        }
    }

    fn leave_answered(&mut self) {
        self.phase = Phase::Outside;
    }

    fn drop_out(&mut self, phase: Phase) {
        (self.phase, self.generation) = (phase, NO_GENERATION);
        (self.needs_rejoin, self.target) = (true, None);
    }

    /// Whether the next poll takes partitions away.
    pub(super) fn gives_up_partitions(&self, consumer: &Consumer) -> bool {
        let Some(target) = &self.target else { return self.needs_rejoin };
        let mut held = consumer.partitions.iter().filter(|own| own.state != FetchState::Unassigned);
        self.needs_rejoin || held.any(|own| target.binary_search(&own.id).is_err())
    }

    /// Within a poll: gives partitions up and takes new ones, as the coordinator has asked.
    pub(super) fn rebalance(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        if self.phase == Phase::Leaving {
            return;
        }
        let lost = self.phase == Phase::Outside;
        if std::mem::take(&mut self.needs_rejoin) {
            (self.phase, self.target) = (Phase::Joining, Some(Vec::new()));
            self.has_stale_commit = false;
        }
        let Some(target) = self.target.take() else { return };

        let cause = out.cause();
        for own in consumer.partitions.iter_mut() {
            let (partition, is_held) = (own.id, own.state != FetchState::Unassigned);
            match (is_held, target.binary_search(&partition).is_ok()) {
                (true, false) => {
                    own.revoke();
                    self.commits.forget();
                    // With KIP-848 the next owner waits for this heartbeat.
                    self.next_heartbeat = out.now();
                    out.emit_because(Event::Revoked { partition, lost }, cause);
                }
                (false, true) => {
                    (own.state, self.commits.needs_offsets) = (FetchState::AwaitCommitted, true);
                    self.commits
                        .start_interval(out.now() + consumer.config.auto_commit_interval_ms);
                    out.emit_because(Event::Assigned { partition }, cause);
                }
                _ => {}
            }
        }
    }
}

pub(super) fn is_classic(consumer: &Consumer) -> bool {
    consumer.config.group_protocol == GroupProtocol::Classic
}
