//! The reason for a loss in one sentence: which brokers had the records, what happened to them, and
//! why the others had none.

use super::{Causes, Gist, Point, faults, slow};
use crate::why::loss::Records;
use crate::why::{Because, Fault, FaultKind, Why};
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::ledger::Election;

impl Why<'_> {
    /// Why acknowledged records are lost: those of a producer from this one on.
    pub(super) fn gist_of_loss(
        &self,
        (producer, first): (NodeId, u64),
        causes: &Causes<'_>,
    ) -> Option<Gist> {
        let records = self.lost_records(producer, first)?;
        let deposed = causes.find(|reason| match reason.because {
            Because::NeverAppended { .. } => Some(causes.all(Point::NeverWritten)),
            Because::Deposed { leader, since } => {
                Some(causes.gist(self.cut_off(leader, since), Point::Deposed { leader, since }))
            }
            _ => None,
        });
        if deposed.is_some() {
            return deposed;
        }
        let Some(won) = records.election() else {
            let power = |fault: &Fault| matches!(fault.kind, FaultKind::LostPower(_));
            return Some(match causes.faults.iter().any(power) {
                true => causes.all(Point::Unflushed),
                false => causes.reason(|because| matches!(because, Because::CutAt { .. })),
            });
        };
        self.lacked_by_mistake(records, won, causes).or_else(|| self.lacked(records, won, causes))
    }

    /// What kept a broker from the controller at a time.
    fn cut_off(&self, broker: NodeId, time: Time) -> Option<Fault> {
        self.reading.faults.between(broker, self.run.schedule().controller, (time, time))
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
                let (others, _) = self.copies(records.last()?, won.time);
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
        let passed_over = unclean && !others.is_empty();
        if matches!(fault.kind, FaultKind::LostPower(_)) && !passed_over {
            let all = self.reading.faults.all.iter().copied();
            return causes.gist(all.filter(|other| other.is_similar(fault)), Point::Unflushed);
        }
        causes.gist([*fault], Point::LedWithout { leader, time, unclean })
    }

    fn lacked(&self, records: &Records, won: Election, causes: &Causes<'_>) -> Option<Gist> {
        let Election { time, leader, unclean, .. } = won;
        let until = self.last_moment(records)?;
        let causes = causes.until(until);
        let (had, _) = self.copies(records.last()?, until);
        let end =
            |replica: &NodeId| self.cut_off(*replica, time).filter(|fault| !fault.kind.is_slow());
        let ended: Option<Vec<Fault>> = had.iter().map(end).collect();
        let Some(mut ended) = ended.filter(|_| !had.is_empty()) else {
            let point = Point::LedWithout { leader, time, unclean };
            return Some(causes.gist(causes.at(&[leader]), point));
        };
        order::sort_by_key(&mut ended, |fault| fault.time);
        let kept_from = self.kept_from(records);
        let mut faults = faults(&kept_from);
        faults.retain(|fault| !ended.contains(fault));
        let unclean = unclean.then_some(leader);
        let point = Point::OnlyHad { replicas: had, ended, unclean };
        Some(Gist { slow: slow(&kept_from), ..causes.gist(faults, point) })
    }
}
