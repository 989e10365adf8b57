//! The one adapter from phases to the reasons and points that earlier releases gave for a wait.
//! Only [`Why::explain`] uses it, so the page doesn't link it.

use highwater_protocol::{Micros, NodeId, Offset, PartitionId, Time};
use highwater_sim::ledger::Interval;
use highwater_sim::waits::{Ending, Wait, WaitKind};

use super::{Because, Explanation, InGroup, InTransaction, Point, Reason, Setting, ToldPhase, Why};

type During = (Time, Option<Time>);

impl Why<'_> {
    pub(super) fn with_released_reasons(&self, mut explanation: Explanation) -> Explanation {
        let own = explanation.subject.partition;
        let of = |told: &ToldPhase| {
            Vec::from_iter(
                told.phase.chain.iter().filter_map(|wait| self.released(wait, told, own)),
            )
        };
        let is_read = explanation
            .subject
            .what
            .client()
            .is_none_or(|client| self.run.producer_index(client).is_none());
        let Explanation { gist, reasons, subject, .. } = &mut explanation;
        if let Point::Reason(main) = &gist.point
            && let Some(told) = main.phase()
            && let Some((point, during)) =
                of(told).iter().find_map(|reason| self.point(reason, told, is_read))
        {
            let is_first = told.earlier.is_empty();
            (gist.point, gist.during) = (point, during);
            if let Some(earlier) =
                gist.earlier.take_if(|earlier| earlier.earlier.is_none() && is_first)
            {
                gist.faults = earlier.faults;
            }
        }
        if let Point::NoLeader { since, until } = gist.point
            && let ([fault], Some(id)) = (&gist.faults[..], subject.partition)
            && fault.time == since
            && until.is_none_or(|time| {
                self.registration(id, time).is_some_and(|state| state.leader != fault.kind.node())
            })
            && self.partition(id).is_some_and(|own| {
                own.leaderships(until.unwrap_or(self.run.now()))
                    .last()
                    .is_some_and(|(_, leader)| *leader == fault.kind.node())
            })
        {
            gist.point = Point::LeaderGone { replaced: until };
        }
        let released = reasons.iter().filter_map(Reason::phase).flat_map(of);
        *reasons = super::distinct(released.chain(reasons.iter().cloned()).collect());
        explanation
    }

    #[expect(clippy::too_many_lines, reason = "a flat match over the waits")]
    fn released(&self, wait: &Wait, told: &ToldPhase, own: Option<PartitionId>) -> Option<Reason> {
        use WaitKind::*;
        let (phase, node, peers) = (&told.phase, wait.node, wait.peers.clone());
        let (id, time) = (wait.partition.unwrap_or(told.partition), phase.seen);
        let terms = self.partition(id)?.leaderships(self.run.now());
        let ((since, end), leader) = *terms.iter().rfind(|((since, _), _)| *since <= time)?;
        let until = Some(end).filter(|end| *end < self.run.now());
        let has_expired = matches!(&phase.ending, Ending::Timeout(own) if own.is_same(wait));
        let ends =
            || Vec::from_iter(peers.iter().map(|peer| (*peer, self.log_end(id, *peer, time))));
        let committed = self.partition(id)?.high_watermark.at(time).unwrap_or(0);
        let because = match wait.kind {
            GroupCoordinator | Commit => return self.released_of_coordinator(id, told),
            TransactionCoordinator if self.leaderless(id, told).is_some() => {
                Because::Transaction(InTransaction::NoTransactionCoordinator {
                    state: id,
                    since: phase.from,
                })
            }
            Marker => Because::Transaction(InTransaction::AwaitsMarkers { since: phase.from }),
            EarlierRequest => Because::QueuedBehind { partition: id, leader: node },
            _ if Some(id) != own && wait.kind != InternalTopic => return None,
            Response if has_expired && wait.setting() == Some("request.timeout.ms") => {
                Because::Unanswered { broker: wait.peer()? }
            }
            Down | PowerOff | Paused if leader == Some(node) => {
                Because::LeaderGone { leader: node, replaced: until }
            }
            Starting if leader == Some(node) => Because::LeaderStarting { leader: node },
            EligibleReplica => Because::NoLeader { since, until },
            NewLeader => Because::LeaderMoved { leader, time: since },
            MetadataUpdate if leader != Some(node) && phase.chain[0].peer() == Some(node) => {
                Because::Deposed { leader: node, since }
            }
            Metadata
                if wait.connection.is_none()
                    && peers.iter().all(|peer| self.is_down(*peer, told)) =>
            {
                Because::KnewOnly { client: node, brokers: peers }
            }
            Followers if ends().iter().all(|(_, end)| *end == committed) => {
                Because::HeldBy { replicas: ends() }
            }
            Followers => Because::UnheardOf { replicas: peers },
            RecentFollowers => Because::OutsiderHolds {
                replica: wait.peer()?,
                leader: node,
                caught_up: wait.timeout?.since,
                offset: committed,
            },
            MinIsr => {
                let is_frozen = self.features().high_watermark_frozen_below_min_isr
                    && committed < self.log_end(id, node, time);
                let because = if is_frozen && told.errors.is_empty() {
                    Because::BelowMinIsr { isr: peers }
                } else {
                    Because::IsrTooSmall { leader: node, isr: peers }
                };
                return Some(Reason::new(because).when(time).by(self.min_isr(id, time)));
            }
            BrokerSession | NewBrokerSession
                if phase.ending == Ending::Open
                    && self.registration(id, time)?.isr.contains(&peers[0])
                    && !self.run.history().broker(peers[0])?.states.last()?.2 =>
            {
                Because::SessionNotOver { broker: wait.peer()? }
            }
            Quorum | Controller => {
                let then = self
                    .times_without_controller()
                    .into_iter()
                    .find(|own| own.time <= time && Some(time) < own.until)?;
                return self.without_controller(&then).into_iter().next();
            }
            MemberSession | OldMemberSession if has_expired => {
                Because::Group(InGroup::SessionTimedOut { member: wait.peer()? })
            }
            MemberSession | OldMemberSession => {
                Because::Group(InGroup::MemberSessionLives { member: wait.peer()? })
            }
            NoMember => Because::Group(InGroup::NoMemberRan),
            InternalTopic if self.run.producer_index(node).is_some() => {
                Because::Transaction(InTransaction::NoTransactionsTopic)
            }
            OpenTransaction => {
                let offset: Offset = self.run.history().last_stable(id)?.at(time)?;
                Because::Transaction(InTransaction::OpenTransaction {
                    offset,
                    high_watermark: committed,
                })
            }
            TransactionEnd if has_expired => {
                Because::Transaction(InTransaction::TransactionTimedOut)
            }
            LostMarker => Because::Transaction(InTransaction::NoMarkerComes),
            InternalTopic => Because::Group(InGroup::NoOffsetsTopic {
                brokers: self.run.schedule().brokers.len() as u16,
            }),
            _ => return None,
        };
        let timer = self.timer_setting(wait).filter(|_| has_expired);
        Some(
            Reason::new(because)
                .when(if has_expired && wait.kind != Followers { phase.to } else { time })
                .by(timer),
        )
    }

    fn is_down(&self, broker: NodeId, told: &ToldPhase) -> bool {
        self.process(broker, told.phase.seen) == Some(highwater_sim::Process::Down)
    }

    fn leaderless(&self, id: PartitionId, told: &ToldPhase) -> Option<Interval> {
        let mut all = self.availability(id)?.no_working_leader.iter();
        all.find(|(from, to)| (*from..*to).contains(&told.phase.seen)).copied()
    }

    fn released_of_coordinator(&self, offsets: PartitionId, told: &ToldPhase) -> Option<Reason> {
        let time = told.phase.seen;
        if let Some((since, end)) = self.leaderless(offsets, told) {
            let (replicas, until) = (
                self.registration(offsets, since)?.replicas.len() as u16,
                (end < self.run.now()).then_some(end),
            );
            return Some(
                Reason::from(InGroup::NoCoordinator { offsets, since, until, replicas })
                    .when(since),
            );
        }
        let wait = told.phase.obstacles().filter(|wait| wait.partition == Some(offsets)).nth(1)?;
        Some(
            match wait.kind {
                WaitKind::MinIsr if self.registration(offsets, time)?.isr == wait.peers => {
                    Reason::from(InGroup::TooFewToCommit {
                        offsets,
                        in_sync: wait.peers.len() as u16,
                    })
                    .by(self.min_isr(offsets, time))
                }
                WaitKind::Followers => {
                    InGroup::CommitsWaited { offsets, since: told.phase.from, until: told.phase.to }
                        .into()
                }
                _ => return None,
            }
            .when(time),
        )
    }

    /// With the time in which the point held.
    fn point(
        &self,
        reason: &Reason,
        told: &ToldPhase,
        is_read: bool,
    ) -> Option<(Point, Option<During>)> {
        let (id, seen) = (told.partition, told.phase.seen);
        let number = reason.settings.first().map_or(0, Setting::number);
        let ended = |time| Some(time).filter(|time| *time < self.run.now());
        let point = match reason.because.clone() {
            Because::LeaderGone { .. } | Because::NoLeader { .. } => {
                let (since, end) = self.leaderless(id, told)?;
                Point::NoLeader { since, until: ended(end) }
            }
            Because::IsrTooSmall { isr, .. } | Because::BelowMinIsr { isr } => {
                self.registration(id, seen).filter(|state| state.isr == isr)?;
                let changes = self.changes(id).filter(|own| own.before.isr != own.after.isr);
                let (from, to) =
                    changes.fold((told.phase.from, told.phase.to), |(from, to), own| {
                        if own.time <= seen {
                            (from.max(own.time), to)
                        } else {
                            (from, to.min(own.time))
                        }
                    });
                return Some((
                    Point::TooFewInSync { isr, minimum: number },
                    Some((from, ended(to))),
                ));
            }
            Because::HeldBy { replicas } => Point::WaitedFor {
                replicas: replicas.into_iter().map(|(replica, _)| replica).collect(),
            },
            Because::UnheardOf { replicas } => Point::WaitedFor { replicas },
            Because::LeaderMoved { leader, time } => Point::LeaderMoved { leader: leader?, time },
            Because::Unanswered { broker } if is_read => {
                Point::FetchUnanswered { broker, timeout: Micros(number) }
            }
            Because::Unanswered { broker } => Point::Unanswered { broker, timeout: Micros(number) },
            _ => return None,
        };
        Some((point, None))
    }
}
