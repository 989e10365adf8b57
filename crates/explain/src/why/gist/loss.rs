//! The reason for a loss in one sentence: which brokers had the records, what happened to them, and
//! why the others had none.

use super::{Causes, Gist, Point, faults, slow};
use crate::why::fates::Records;
use crate::why::{Because, Fault, FaultKind, Subject, Why};
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::ledger::{DELAY, Election};

impl Why<'_> {
    pub(super) fn gist_of_loss(&self, subject: &Subject, causes: &Causes<'_>) -> Option<Gist> {
        let records = self.records(subject)?;
        let deposed = causes.find(|reason| match reason.because {
            Because::NeverAppended { .. } => Some(causes.all(Point::NeverWritten)),
            Because::Deposed { leader, since } => {
                Some(self.unaware(records, leader, since, causes))
            }
            _ => None,
        });
        if deposed.is_some() {
            return deposed;
        }
        let Some(won) = records.election() else {
            let power = |fault: &&Fault| matches!(fault.kind, FaultKind::LostPower(_));
            return Some(match causes.faults.iter().find(power) {
                Some(fault) => self.unflushed_with(fault, causes),
                None => causes.reason(|because| matches!(because, Because::CutAt { .. })),
            });
        };
        let mut gist = self
            .lacked_by_mistake(records, won, causes)
            .or_else(|| self.lacked(records, won, causes))?;
        // What the administrator did comes first, and how Kafka let that lose records comes last.
        let said =
            |is_it: fn(&Because) -> bool| causes.has(is_it).then(|| Box::new(causes.reason(is_it)));
        gist.earlier =
            said(|it| matches!(it, Because::MinimumRaised | Because::ReplicaDeleted { .. }));
        gist.later =
            said(|it| matches!(it, Because::OldMinimum { .. } | Because::RemovedInElr { .. }));
        Some(gist)
    }

    /// What kept a broker from the controller at a time.
    pub(in crate::why) fn cut_off(&self, broker: NodeId, time: Time) -> Option<Fault> {
        let between = || self.faults.between(broker, self.session_keeper(time), (time, time));
        self.out_of_service(broker, time).or_else(between)
    }

    /// Why a leader that was replaced at a time went on appending records. What kept the news from
    /// it can be another fault than the one that had it replaced.
    fn unaware(&self, records: &Records, leader: NodeId, since: Time, causes: &Causes<'_>) -> Gist {
        let (replaced, point) = (self.cut_off(leader, since), Point::Deposed { leader, since });
        let last = records.last().and_then(|run| Some(run.place?.appended?.1)).unwrap_or(since);
        let controller = self.controller_at(last).unwrap_or(self.run.schedule().controller);
        let before = Time(last.0.saturating_sub(DELAY.0)).max(since);
        let unheard = self.faults.between(leader, controller, (before, last));
        let unheard = unheard.filter(|fault| !fault.kind.is_slight(last.since(since)));
        let next = records.election().map(|won| won.leader);
        match (replaced, unheard, next) {
            (Some(replaced), Some(unheard), Some(next)) if replaced != unheard => {
                let moved =
                    causes.gist([replaced], Point::LeaderMoved { leader: next, time: since });
                Gist { earlier: Some(Box::new(moved)), ..causes.gist([unheard], point) }
            }
            _ => causes.gist(replaced.or(unheard), point),
        }
    }

    /// A leader that had had the records, or that was in the ISR without them.
    fn lacked_by_mistake(
        &self,
        records: &Records,
        won: Election,
        causes: &Causes<'_>,
    ) -> Option<Gist> {
        causes.find(|reason| match reason.because {
            Because::HadOnce { leader, time, .. } => {
                let (others, _) = self.copies(records.runs().first()?, won.time);
                Some(self.lost_copy(leader, time, won, &others, causes))
            }
            Because::NotCounted { replica, leader, since }
            | Because::ProposalForgotten { replica, leader, since, .. } => {
                let point = Point::NotWaitedFor { leader, replica };
                Some(causes.gist(self.cut_off(leader, since), point))
            }
            Because::JoinedIsr { replica, time } => {
                Some(causes.gist([], Point::JoinedWithout { replica, time }))
            }
            _ => None,
        })
    }

    /// The next leader lost its copy at a time: with its disk, its memory, or as a follower.
    /// `others` still had theirs at the election.
    fn lost_copy(
        &self,
        leader: NodeId,
        time: Time,
        won: Election,
        others: &[NodeId],
        causes: &Causes<'_>,
    ) -> Gist {
        let own = |fault: &&Fault| fault.time == time && fault.kind.node() == Some(leader);
        let Some(fault) = causes.faults.iter().find(own) else {
            return causes.gist([], Point::TruncatedFirst { replica: leader, time });
        };
        let Election { time, unclean, .. } = won;
        let led_without = Point::LedWithout { leader, time, unclean };
        if !matches!(fault.kind, FaultKind::LostPower(_)) {
            return causes.gist([*fault], led_without);
        }
        let gist = self.unflushed_with(fault, causes);
        match (others.is_empty(), unclean) {
            (true, _) => gist,
            (false, true) => Gist { point: led_without, ..gist },
            (false, false) => Gist { point: Point::LeaderUnflushed { leader, time }, ..gist },
        }
    }

    /// A power loss, and those of other brokers at the same instant.
    fn unflushed_with(&self, fault: &Fault, causes: &Causes<'_>) -> Gist {
        let is_alike = |other: &Fault| match other.kind {
            FaultKind::LostPower(node) => {
                other.time == fault.time && self.run.schedule().broker(node).is_some()
            }
            _ => false,
        };
        causes.gist(self.faults.all.iter().copied().filter(is_alike), Point::Unflushed)
    }

    fn lacked(&self, records: &Records, won: Election, causes: &Causes<'_>) -> Option<Gist> {
        let Election { time, leader, unclean, .. } = won;
        let until = self.last_moment(records)?;
        let causes = causes.until(until);
        let (mut had, _) = self.copies(records.last()?, until);
        // If the fault itself took the last copy, the election had no part in the loss.
        let is_taken = had.is_empty();
        if is_taken {
            (had, _) = self.copies(records.last()?, Time(until.0.saturating_sub(1)));
        }
        let end = |replica: &NodeId| match is_taken {
            true => self.lost_on_disk(*replica, until),
            false => self.cut_off(*replica, time).filter(|fault| !fault.kind.is_slow()),
        };
        let ended: Option<Vec<Fault>> = had.iter().map(end).collect();
        let Some(mut ended) = ended.filter(|_| !had.is_empty()) else {
            let point = Point::LedWithout { leader, time, unclean };
            let earlier = causes.at(&[leader]).into_iter().filter(|fault| fault.time <= time);
            return Some(causes.gist(earlier, point));
        };
        order::sort_by_key(&mut ended, |fault| fault.time);
        let kept_from = self.kept_from(records);
        let mut faults = faults(&kept_from);
        faults.retain(|fault| !ended.contains(fault));
        let unclean = (unclean && !is_taken).then_some(leader);
        let point = Point::OnlyHad { replicas: had, ended, unclean };
        Some(Gist { slow: slow(&kept_from), ..causes.gist(faults, point) })
    }
}
