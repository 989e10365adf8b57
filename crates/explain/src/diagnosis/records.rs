//! Why records came to harm: the rules that their reasons and stages show.

use std::cmp::Reverse;
use std::sync::Arc;

use highwater_protocol::{Acks, NodeId, Time, order};
use highwater_sim::ledger::harms::{Harm, Kind};

use super::{RootCause, Rule};
use crate::why::{Because, Change, Eligibility, Fault, FaultKind, InGroup, InTransaction};
use crate::why::{Reason, Stage, StageKind, Subject, What, Why};

/// So many subjects of a harm are explained, the largest first.
const SUBJECTS_MAX: usize = 12;

/// All that is known of one subject.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Evidence {
    pub subject: Option<Subject>,
    pub reasons: Vec<Reason>,
    pub stages: Vec<Stage>,
    /// A replica with a longer log that the election could have chosen.
    pub passed_over: Option<NodeId>,
}

impl Evidence {
    pub(crate) fn find<'a, T>(&'a self, of: impl Fn(&'a Because) -> Option<T>) -> Option<T> {
        self.reasons.iter().find_map(|reason| of(&reason.because))
    }

    pub(crate) fn stage(&self, kind: StageKind) -> Option<&Stage> {
        self.stages.iter().find(|stage| stage.kind == kind)
    }

    /// The leader that was elected without the records.
    pub(crate) fn elected(&self) -> Option<NodeId> {
        self.find(|because| match because {
            Because::ElectedWithout { leader, .. } => Some(*leader),
            _ => None,
        })
    }

    pub(crate) fn fault(&self, is_it: impl Fn(FaultKind) -> bool) -> Option<Fault> {
        self.find(|because| match because {
            Because::Fault(fault) if is_it(fault.kind) => Some(*fault),
            _ => None,
        })
    }

    /// Whether a rule that one of its reasons or stages has can be what decided.
    fn admits(&self, cause: &RootCause) -> bool {
        let acks = self.find(|because| match because {
            Because::AcknowledgedBy { acks, .. } => Some(*acks),
            _ => None,
        });
        let lacked = self.stage(StageKind::Lacked);
        match (cause.rule, cause.reason.as_ref().map(|reason| &reason.because)) {
            (Rule::Handover, _) => cause.kind.is_none(),
            (Rule::Deposed, _) => acks != Some(Acks::All),
            (Rule::WeakAcks, _) => self.stage(StageKind::TooLarge).is_none(),
            // Where a member starts over is less of a reason than why it has to.
            (Rule::Reset, _) if matches!(cause.kind, Some(Kind::Loop | Kind::Repeated)) => self
                .reasons
                .iter()
                .all(|it| Rule::of_reason(&it.because) != Some(Rule::MemberRemoved)),
            (_, Some(Because::TooFarBehind { .. } | Because::OnlyTheEndCounts { .. })) => {
                cause.kind.is_none()
            }
            (_, Some(Because::FencedJoins { .. })) => false,
            (Rule::KnownBug, _)
                if cause.kind.is_none() || acks.is_some_and(|it| it != Acks::All) =>
            {
                false
            }
            (
                _,
                Some(
                    Because::CutAtHighWatermark { replica, .. }
                    | Because::NotCounted { replica, .. }
                    | Because::ProposalForgotten { replica, .. },
                ),
            ) => self.elected() == Some(*replica),
            // It is not to blame for records that no replica had by then.
            (Rule::UncleanElection, _) => lacked.is_none_or(|won| {
                self.stages.iter().any(|stage| stage.is_removal() && stage.when.0 >= won.when.0)
            }),
            // A disk that was lost after the election took only a spare copy.
            (Rule::LostCopies, _) => lacked.is_none_or(|won| {
                cause
                    .stage
                    .as_ref()
                    .is_some_and(|it| it.node == won.node && it.when.0 <= won.when.0)
            }),
            (_, Some(Because::Group(InGroup::SessionTimedOut { member }))) => {
                cause.kind != Some(Kind::Skipped)
                    && self
                        .fault(|it| {
                            [FaultKind::Crashed(*member), FaultKind::Stopped(*member)].contains(&it)
                        })
                        .is_none()
            }
            _ => true,
        }
    }
}

impl<'a> Why<'a> {
    pub(super) fn causes_of_divergence(&self, harm: &Harm) -> Vec<RootCause> {
        let bug = self.causes().and_then(|causes| causes.bug);
        let first = self.causes_of_records(harm).into_iter().next();
        Vec::from_iter(first.map(|cause| RootCause { bug, ..cause }))
    }

    /// For records that the diagnosis had no room for.
    pub(crate) fn causes_of_subject(&self, kind: Kind, subject: &Subject) -> Vec<RootCause> {
        self.matching_rules(Some(kind), &self.evidence(subject, Some(kind)))
    }

    pub(super) fn causes_of_records(&self, harm: &Harm) -> Vec<RootCause> {
        let all = self.evidence_of(harm);
        let each: Vec<Vec<RootCause>> =
            all.iter().map(|it| self.matching_rules(Some(harm.kind), it)).collect();
        let amount = |rule: Rule| -> u64 {
            let firsts = each.iter().filter_map(|causes| causes.first());
            firsts.filter(|cause| cause.rule == rule).map(|cause| cause.amount).sum()
        };
        let placed = each.iter().flat_map(|causes| causes.iter().cloned().enumerate());
        let mut placed: Vec<(usize, RootCause)> = placed.collect();
        order::sort_by_key(&mut placed, |(place, cause)| {
            let is_spare = *place > 0;
            (is_spare, is_spare || !cause.rule.overrides(), Reverse(amount(cause.rule)), cause.rule)
        });
        // A subject counts for its first rule alone.
        let counted = |(place, cause): (usize, RootCause)| RootCause {
            amount: if place == 0 { cause.amount } else { 0 },
            ..cause
        };
        placed.into_iter().map(counted).collect()
    }

    /// The bug or the command behind the last election, or else behind the first change of an ISR.
    pub(super) fn harmless_change(&self) -> Option<RootCause> {
        let subjects = self.subjects().iter().filter(|subject| {
            subject.partition.is_some_and(|id| !self.run().history().is_internal(id))
        });
        let elected = subjects.clone().rfind(|it| matches!(it.what, What::Elected { .. }));
        let is_of_isr =
            |it: &&Subject| matches!(it.what, What::IsrShrunk { .. } | What::Reassigned { .. });
        let subject = elected.or_else(|| subjects.clone().find(is_of_isr))?;
        let mut causes = self.matching_rules(None, &self.evidence(subject, None)).into_iter();
        causes.find(|cause| matches!(cause.rule, Rule::KnownBug | Rule::Handover | Rule::Unlisted))
    }

    /// The rules that match one subject, in their order. There is always one.
    pub(super) fn matching_rules(
        &self,
        kind: Option<Kind>,
        evidence: &Arc<Evidence>,
    ) -> Vec<RootCause> {
        let cause = |rule| RootCause::new(kind, rule, evidence);
        if let Some(rule) = kind.and_then(Rule::of_harm) {
            return vec![cause(rule)];
        }
        let of_reasons = evidence.reasons.iter().filter_map(|reason| {
            let rule = Rule::of_reason(&reason.because)?;
            let bug = reason.because.bug();
            Some(RootCause { reason: Some(reason.clone()), bug, ..cause(rule) })
        });
        let of_stages = evidence.stages.iter().filter_map(|stage| {
            Some(RootCause { stage: Some(stage.clone()), ..cause(Rule::of_stage(stage.kind)?) })
        });
        let mut all: Vec<RootCause> =
            of_reasons.chain(of_stages).filter(|cause| evidence.admits(cause)).collect();
        // With a deposed leader, the larger share of the records decides.
        let unaware = evidence.stage(StageKind::AckedUnaware).map_or(0, |stage| stage.records);
        let is_minor =
            |cause: &RootCause| cause.rule == Rule::Deposed && 2 * unaware < cause.amount;
        order::sort_by_key(&mut all, |cause| (is_minor(cause), cause.rule));
        all.dedup_by_key(|cause| (cause.rule, cause.bug));
        all.extend(all.is_empty().then(|| cause(Rule::Unlisted)));
        all
    }

    /// Of the largest subjects of a harm. Those of the group that fared worst come first.
    pub(super) fn evidence_of(&self, harm: &Harm) -> Vec<Arc<Evidence>> {
        let subjects = self.subjects().iter().filter(|subject| {
            subject.harms().contains(&harm.kind) && !self.is_grouped_with_earlier(subject)
        });
        let mut all: Vec<Subject> = subjects.map(|subject| self.whole(subject).0).collect();
        let of_group = |subject: &Subject| -> u64 {
            let group = subject.what.group().map(|id| id.0);
            harm.parts.iter().filter(|it| Some(it.of) == group).map(|it| it.amount).sum()
        };
        order::sort_by_key(&mut all, |subject| {
            (Reverse(of_group(subject)), Reverse(subject.share().1))
        });
        let most = if harm.kind == Kind::Failed { 1 } else { SUBJECTS_MAX };
        all.iter().take(most).map(|subject| self.evidence(subject, Some(harm.kind))).collect()
    }

    fn evidence(&self, subject: &Subject, kind: Option<Kind>) -> Arc<Evidence> {
        let mut reasons = self.explain_from_history(subject).reasons;
        if let (Some(Kind::Loop), Some(group)) = (kind, subject.what.group()) {
            let schedule = self.run().schedule();
            let outputs = schedule.members(group).filter_map(|(it, _)| schedule.output_of(it));
            let ends = outputs.map(|it| self.end_of_transaction(it, (Time::ZERO, subject.time)));
            let timeout = Because::Transaction(InTransaction::TransactionTimedOut);
            if let Some(timed_out) = ends.flatten().find(|end| end.because == timeout) {
                reasons = vec![timed_out];
            }
        }
        let election = self.deciding_election(subject, &reasons);
        reasons.extend(election.iter().flat_map(|change| self.unclean_behind(change)));
        self.drop_needless_unclean(subject, &mut reasons);
        let stages = match (kind, self.records(subject)) {
            (Some(Kind::Failed), _) => self.life(Kind::Failed),
            (Some(kind), Some(records)) => {
                self.life_of(kind, records.runs().iter().map(|run| (records.producer, run)))
            }
            _ => Vec::new(),
        };
        let passed_over = self.passed_over_in(subject, &reasons);
        Arc::new(Evidence { subject: Some(subject.clone()), reasons, stages, passed_over })
    }

    /// The unclean election behind a reason that only says what the new leader lacked.
    fn deciding_election(&self, subject: &Subject, reasons: &[Reason]) -> Option<Change<'a>> {
        let (id, time) = reasons.iter().find_map(|reason| match reason.because {
            Because::Transaction(InTransaction::MarkerLost { .. }) => {
                subject.partition.zip(reason.time)
            }
            Because::Transaction(InTransaction::StateLost { state, .. }) => {
                Some((state, reason.time?))
            }
            _ => None,
        })?;
        self.last_change(id, time, |it| it.moves_leader()).filter(|it| it.is_unclean())
    }

    fn passed_over_in(&self, subject: &Subject, reasons: &[Reason]) -> Option<NodeId> {
        reasons.iter().find_map(|reason| {
            let Because::Candidates { replicas, chosen: Some(chosen), by_isr: false } =
                &reason.because
            else {
                return None;
            };
            let end = |node| Some(self.log_end(subject.partition?, node, reason.time?));
            let mut rest = replicas.iter().skip_while(|(node, _)| node != chosen);
            let (_, standing) = rest.next()?;
            let is_candidate = matches!(standing, Eligibility::Valid | Eligibility::OutOfSync);
            let is_asked = reasons.iter().any(|reason| reason.because.is_handover());
            let longer = rest.find(|(node, other)| other == standing && end(*node) > end(*chosen));
            longer.filter(|_| is_candidate && !is_asked).map(|(node, _)| *node)
        })
    }
}
