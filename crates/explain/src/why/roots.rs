//! The roots of a run's harms: for each, the rows of the table that match, with their evidence.
//! They only select from what phases, stages and reasons have found.

use std::cmp::Reverse;
use std::rc::Rc;

use highwater_protocol::{Acks, NodeId, PartitionId, Time, order};
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::ledger::{DELAY, Interval};
use highwater_sim::waits::{Outage, Phase, Wait, WaitKind, Waiter};

use super::obstacles::{Hold, Obstacle};
use super::{Because, Bug, Eligibility, FaultKind, InGroup, InTransaction, Reason, Row};
use super::{Stage, StageKind, Subject, What, Why};
use crate::causes::longest_outages;

/// So many subjects of a harm are explained, the largest first.
const SUBJECTS_MAX: usize = 12;

/// A row that matches a harm, and what shows that.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Root {
    /// `None` in a run without harm.
    pub kind: Option<Kind>,
    pub row: Row,
    pub partition: Option<PartitionId>,
    /// The records or microseconds that it accounts for.
    pub amount: u64,
    /// For an outage: the obstacle, and its longest phase in this harm.
    pub wait: Option<(Rc<Obstacle>, Hold)>,
    /// For records: the reason or the stage that has the row.
    pub reason: Option<Reason>,
    pub stage: Option<Stage>,
    pub bug: Option<Bug>,
    pub evidence: Rc<Evidence>,
}

/// All that is known of one subject.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Evidence {
    pub subject: Option<Subject>,
    pub reasons: Vec<Reason>,
    pub stages: Vec<Stage>,
    /// A replica with a longer log that the election could have chosen.
    pub passed_over: Option<NodeId>,
}

#[derive(Clone, Debug, Default)]
pub struct Diagnosis {
    /// By harm, the worst first. A harm's first root is its reason.
    pub roots: Vec<Root>,
    pub obstacles: Vec<Rc<Obstacle>>,
}

impl Evidence {
    pub fn find<'a, T>(&'a self, of: impl Fn(&'a Because) -> Option<T>) -> Option<T> {
        self.reasons.iter().find_map(|reason| of(&reason.because))
    }

    pub fn stage(&self, kind: StageKind) -> Option<&Stage> {
        self.stages.iter().find(|stage| stage.kind == kind)
    }

    /// The leader that was elected without the records.
    pub fn elected(&self) -> Option<NodeId> {
        self.find(|because| match because {
            Because::ElectedWithout { leader, .. } => Some(*leader),
            _ => None,
        })
    }

    pub fn fault(&self, is_it: impl Fn(FaultKind) -> bool) -> Option<super::Fault> {
        self.find(|because| match because {
            Because::Fault(fault) if is_it(fault.kind) => Some(*fault),
            _ => None,
        })
    }

    /// Whether a row that one of its reasons or stages has can be what decided.
    fn admits(&self, root: &Root) -> bool {
        let acks = self.find(|because| match because {
            Because::AcknowledgedBy { acks, .. } => Some(*acks),
            _ => None,
        });
        let lacked = self.stage(StageKind::Lacked);
        match (root.row, root.reason.as_ref().map(|reason| &reason.because)) {
            (Row::Handover, _) => root.kind.is_none(),
            (Row::Deposed, _) => acks != Some(Acks::All),
            (Row::WeakAcks, _) => self.stage(StageKind::TooLarge).is_none(),
            // Where a member starts over is less of a reason than why it has to.
            (Row::Reset, _) if matches!(root.kind, Some(Kind::Loop | Kind::Repeated)) => self
                .reasons
                .iter()
                .all(|it| Row::of_reason(&it.because) != Some(Row::MemberRemoved)),
            (_, Some(Because::TooFarBehind { .. } | Because::OnlyTheEndCounts { .. })) => {
                root.kind.is_none()
            }
            (_, Some(Because::FencedJoins { .. })) => false,
            (Row::KnownBug, _) if root.kind.is_none() || acks.is_some_and(|it| it != Acks::All) => {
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
            (Row::UncleanElection, _) => lacked.is_none_or(|won| {
                self.stages.iter().any(|own| own.is_removal() && own.when.0 >= won.when.0)
            }),
            // A disk that was lost after the election took only a spare copy.
            (Row::LostCopies, _) => lacked.is_none_or(|won| {
                root.stage.as_ref().is_some_and(|it| it.node == won.node && it.when.0 <= won.when.0)
            }),
            (_, Some(Because::Group(InGroup::SessionTimedOut { member }))) => {
                root.kind != Some(Kind::Skipped)
                    && self.fault(|it| it == FaultKind::Crashed(*member)).is_none()
            }
            _ => true,
        }
    }
}

impl Root {
    fn new(kind: Option<Kind>, row: Row, evidence: &Rc<Evidence>) -> Root {
        let subject = evidence.subject.as_ref();
        Root {
            kind,
            row,
            partition: subject.and_then(|own| own.partition),
            amount: subject.map_or(0, |own| own.share().1),
            wait: None,
            reason: None,
            stage: None,
            bug: None,
            evidence: Rc::clone(evidence),
        }
    }

    pub fn because(&self) -> Option<&Because> {
        self.reason.as_ref().map(|reason| &reason.because)
    }

    /// The partition whose replicas or settings decided. It can be a coordinator's.
    pub(crate) fn decisive_partition(&self) -> Option<PartitionId> {
        let internal = self.evidence.find(|because| match because {
            Because::Group(InGroup::CommitsLost { offsets: id, .. })
            | Because::Transaction(InTransaction::StateLost { state: id, .. }) => Some(*id),
            _ => None,
        });
        internal.or(self.partition)
    }

    pub(crate) fn root_wait(&self) -> Option<&Wait> {
        self.wait.as_ref()?.1.wait.as_ref()
    }

    /// Whether a phase of its obstacle has such a wait.
    pub(crate) fn waits_for(&self, kind: WaitKind) -> bool {
        let mut holds = self.wait.iter().flat_map(|(obstacle, _)| &obstacle.holds);
        holds.any(|hold| hold.find(&[kind]).is_some())
    }

    /// Whether both rest on the same obstacle, or on the same decision.
    pub(crate) fn is_like(&self, other: &Root) -> bool {
        match (&self.wait, &other.wait) {
            (Some(own), Some(theirs)) => Rc::ptr_eq(&own.0, &theirs.0),
            _ => self.row == other.row && self.bug == other.bug && self.row < Row::Deposed,
        }
    }
}

impl Diagnosis {
    pub fn of(&self, kind: Option<Kind>) -> impl Iterator<Item = &Root> {
        self.roots.iter().filter(move |root| root.kind == kind)
    }
}

impl<'a> Why<'a> {
    pub(crate) fn harms(&self) -> impl Iterator<Item = &Harm> {
        self.reading.harms.iter().map(|(_, harm)| harm)
    }

    /// Runs no trial. Those that have been run name the bug behind different logs.
    #[doc(hidden)]
    pub fn diagnosis(&self) -> Diagnosis {
        let outages = self
            .harms()
            .flat_map(|harm| longest_outages(harm).into_iter().map(|own| (harm.kind, own)));
        let obstacles = self.obstacles_in(outages.collect());
        let obstacles: Vec<Rc<Obstacle>> = obstacles.into_iter().map(Rc::new).collect();
        let mut roots: Vec<Root> =
            self.harms().flat_map(|harm| self.roots(harm, &obstacles)).collect();
        if self.harms().next().is_none() {
            roots = self.roots_without_harm();
        }
        Diagnosis { roots, obstacles }
    }

    fn roots(&self, harm: &Harm, obstacles: &[Rc<Obstacle>]) -> Vec<Root> {
        use Kind::*;
        match harm.kind {
            Writes | Reads | Idle | NeverRead | Slow | CommitsStuck | Leaderless | Unfinished => {
                self.roots_of_outage(harm, obstacles)
            }
            Failed => self.roots_of_failures(harm, obstacles),
            Diverged => {
                let bug = self.known_causes().and_then(|causes| causes.bug);
                let evidence = self.evidence_of(harm).into_iter().take(1);
                let root = |own| Root { bug, ..Root::new(Some(Diverged), Row::KnownBug, &own) };
                evidence.map(root).collect()
            }
            // These follow from what happened to the producers' records.
            ReadAndGone => self.roots_like(harm, [Lost, AtRisk]),
            ProcessedOutOfOrder => self.roots_like(harm, [Reordered, Duplicated]),
            Lost | Skipped | Unwritten | Exposed | AtRisk | Hanging | Duplicated | WrittenAgain
            | Reordered | Missed | MemberFailed | Loop | ProducerFailed | Repeated
            | ReadAborted | Aborted | OffsetWentBack | OffsetBeyondEnd | Behind
            | ProcessedAndGone => self.roots_of_records(harm),
        }
    }

    fn roots_like(&self, harm: &Harm, kinds: [Kind; 2]) -> Vec<Root> {
        let cause = self.harms().find(|own| kinds.contains(&own.kind));
        let roots = cause.map(|cause| self.roots_of_records(cause)).unwrap_or_default();
        roots.into_iter().map(|root| Root { kind: Some(harm.kind), ..root }).collect()
    }

    /// What held up the client that fared worst, in its worst partition.
    fn roots_of_outage(&self, harm: &Harm, obstacles: &[Rc<Obstacle>]) -> Vec<Root> {
        let is_final = harm.kind == Kind::Writes && self.reading.writes_have_stopped;
        let outages = longest_outages(harm).into_iter();
        let outages: Vec<Outage> =
            outages.filter(|own| !is_final || own.when.1 == self.run.now()).collect();
        let key = |own: &Outage| (own.waiter, own.partition);
        let time = |one: &&Outage| -> u64 {
            outages.iter().filter(|own| key(own) == key(one)).map(|own| own.length().0).sum()
        };
        let worst = outages.iter().rev().max_by_key(time).map(key);
        let weight = |hold: &Hold| {
            let counts = Some(key(&hold.outage)) == worst && outages.contains(&hold.outage);
            (hold.kind == harm.kind).then(|| if counts { hold.phase.length().0 } else { 0 })
        };
        held_by(harm.kind, obstacles, &weight)
    }

    /// The rows of the largest failure itself, and of what held its producer up.
    fn roots_of_failures(&self, harm: &Harm, obstacles: &[Rc<Obstacle>]) -> Vec<Root> {
        let weight = |hold: &Hold| {
            let parts = harm.parts.iter().filter(|part| {
                hold.outage.waiter == Waiter::Producer(part.of)
                    && part.partition.is_none_or(|id| id == hold.outage.partition)
            });
            let shares = parts.map(|part| part.amount * share(part.when, &hold.phase));
            Some(shares.sum::<u64>()).filter(|weight| *weight > 0)
        };
        let mut held = held_by(Kind::Failed, obstacles, &weight);
        let evidence = self.evidence_of(harm).into_iter().next().unwrap_or_default();
        if held.is_empty() {
            let outage = evidence.subject.as_ref().and_then(|own| self.outage_of(own));
            let own = self.obstacles_in(Vec::from_iter(outage.map(|it| (Kind::Failed, it))));
            let own: Vec<Rc<Obstacle>> = own.into_iter().map(Rc::new).collect();
            held = held_by(Kind::Failed, &own, &|hold| Some(hold.phase.length().0));
        }
        held.retain(|root| root.row != Row::Unlisted);
        let mut own = self.rows(Some(Kind::Failed), &evidence);
        let stages = &evidence.stages;
        let in_log = stages.iter().filter(|it| it.kind == StageKind::InLog).map(|it| it.records);
        let is_mostly_in_log = 2 * in_log.sum::<u64>() > harm.amount();
        own.retain(|root| root.row != Row::WrittenAnyway || is_mostly_in_log);
        let has_died = stages.iter().any(|it| it.kind == StageKind::Died);
        let before = own.partition_point(|root| root.row < Row::Disk || has_died);
        own.splice(before..before, held);
        own
    }

    /// The same, after the trials if logs differ: only they name the bug behind that.
    pub(crate) fn diagnosis_with_bug(&self) -> Diagnosis {
        if self.harms().any(|harm| harm.kind == Kind::Diverged) {
            self.causes();
        }
        self.diagnosis()
    }

    fn roots_of_records(&self, harm: &Harm) -> Vec<Root> {
        let all = self.evidence_of(harm);
        let each: Vec<Vec<Root>> = all.iter().map(|it| self.rows(Some(harm.kind), it)).collect();
        let amount = |row: Row| -> u64 {
            let firsts = each.iter().filter_map(|own| own.first());
            firsts.filter(|root| root.row == row).map(|root| root.amount).sum()
        };
        let placed = each.iter().flat_map(|own| own.iter().cloned().enumerate());
        let mut placed: Vec<(usize, Root)> = placed.collect();
        order::sort_by_key(&mut placed, |(place, root)| {
            let is_spare = *place > 0;
            (is_spare, is_spare || root.row > Row::KnownBug, Reverse(amount(root.row)), root.row)
        });
        // A subject counts for its first row alone.
        let counted = |(place, root): (usize, Root)| Root {
            amount: if place == 0 { root.amount } else { 0 },
            ..root
        };
        placed.into_iter().map(counted).collect()
    }

    /// Why the last leader took over, or else why the first follower left the ISR.
    fn roots_without_harm(&self) -> Vec<Root> {
        let all = self.subjects().iter().filter(|subject| {
            subject.partition.is_some_and(|id| !self.run.history().is_internal(id))
        });
        let elected = all.clone().rfind(|own| matches!(own.what, What::Elected { .. }));
        let other = || {
            all.clone()
                .find(|it| matches!(it.what, What::IsrShrunk { .. } | What::Reassigned { .. }))
        };
        let evidence = elected.or_else(other).map(|subject| self.evidence(subject, None));
        let mut roots = evidence.map(|own| self.rows(None, &own)).unwrap_or_default();
        roots.retain(|root| matches!(root.row, Row::KnownBug | Row::Handover | Row::Unlisted));
        roots
    }

    /// The rows that match one subject, in their order. There is always one.
    fn rows(&self, kind: Option<Kind>, evidence: &Rc<Evidence>) -> Vec<Root> {
        let root = |row| Root::new(kind, row, evidence);
        let of_reasons = evidence.reasons.iter().filter_map(|reason| {
            let (row, bug) = (Row::of_reason(&reason.because)?, Bug::named_by(&reason.because));
            Some(Root { reason: Some(reason.clone()), bug, ..root(row) })
        });
        let of_stages = evidence.stages.iter().filter_map(|stage| {
            Some(Root { stage: Some(stage.clone()), ..root(Row::of_stage(stage.kind)?) })
        });
        let mut all: Vec<Root> =
            of_reasons.chain(of_stages).filter(|root| evidence.admits(root)).collect();
        // With a deposed leader, the larger share of the records decides.
        let unaware = evidence.stage(StageKind::AckedUnaware).map_or(0, |stage| stage.records);
        let is_minor = |root: &Root| root.row == Row::Deposed && 2 * unaware < root.amount;
        order::sort_by_key(&mut all, |root| (is_minor(root), root.row));
        all.dedup_by_key(|root| (root.row, root.bug));
        all.extend(all.is_empty().then(|| root(Row::Unlisted)));
        all
    }

    /// Of the largest subjects of a harm. Those of the group that fared worst come first.
    fn evidence_of(&self, harm: &Harm) -> Vec<Rc<Evidence>> {
        let own = self.subjects().iter().filter(|subject| {
            subject.harms().contains(&harm.kind) && !self.is_grouped_with_earlier(subject)
        });
        let mut all: Vec<Subject> = own.map(|subject| self.whole(subject).0).collect();
        let of_group = |subject: &Subject| -> u64 {
            let group = subject.what.group().map(|id| id.0);
            harm.parts.iter().filter(|it| Some(it.of) == group).map(|it| it.amount).sum()
        };
        order::sort_by_key(&mut all, |own| (Reverse(of_group(own)), Reverse(own.share().1)));
        let most = if harm.kind == Kind::Failed { 1 } else { SUBJECTS_MAX };
        all.iter().take(most).map(|subject| self.evidence(subject, Some(harm.kind))).collect()
    }

    fn evidence(&self, subject: &Subject, kind: Option<Kind>) -> Rc<Evidence> {
        let mut reasons = self.explain_from_history(subject).reasons;
        if let (Some(Kind::Loop), Some(group)) = (kind, subject.what.group()) {
            let schedule = self.run.schedule();
            let outputs = schedule.members(group).filter_map(|(it, _)| schedule.output_of(it));
            let ends = outputs.map(|it| self.end_of_transaction(it, (Time::ZERO, subject.time)));
            let timeout = Because::Transaction(InTransaction::TransactionTimedOut);
            if let Some(timed_out) = ends.flatten().find(|own| own.because == timeout) {
                reasons = vec![timed_out];
            }
        }
        let election = self.deciding_election(subject, &reasons);
        reasons.extend(election.iter().flat_map(|change| self.unclean_behind(change)));
        let stages = match (kind, self.records(subject)) {
            (Some(Kind::Failed), _) => self.life_of_failures(),
            (Some(kind), Some(records)) => {
                self.life_of(kind, records.runs().iter().map(|own| (records.producer, own)))
            }
            _ => Vec::new(),
        };
        let passed_over = self.passed_over_in(subject, &reasons);
        Rc::new(Evidence { subject: Some(subject.clone()), reasons, stages, passed_over })
    }

    /// The unclean election behind a reason that only says what the new leader lacked.
    fn deciding_election(
        &self,
        subject: &Subject,
        reasons: &[Reason],
    ) -> Option<super::look::Change<'a>> {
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
            let is_asked = reasons.iter().any(|own| own.because.is_handover());
            let longer = rest.find(|(node, own)| own == standing && end(*node) > end(*chosen));
            longer.filter(|_| is_candidate && !is_asked).map(|(node, _)| *node)
        })
    }
}

/// How many hundredths of an interval lie in a phase. An instant counts whole.
fn share((from, to): Interval, phase: &Phase) -> u64 {
    let common = to.min(phase.to).since(from.max(phase.from));
    match to.since(from) {
        length if length > DELAY => 100 * common.0 / length.0,
        _ => 100 * u64::from(from <= phase.to && phase.from <= to),
    }
}

/// One root for each obstacle that has a hold with a weight. The row with the most weight comes
/// first, and within it the obstacle with the most.
fn held_by(
    kind: Kind,
    obstacles: &[Rc<Obstacle>],
    weight: &dyn Fn(&Hold) -> Option<u64>,
) -> Vec<Root> {
    let nothing = Rc::default();
    let mut all: Vec<Root> = Vec::new();
    for obstacle in obstacles {
        let own = obstacle.holds.iter().filter_map(|hold| Some((weight(hold)?, hold)));
        let longest = own.clone().rev().max_by_key(|(weight, hold)| {
            // A phase in which a broker only starts doesn't say why it was away.
            let is_starting = hold.states().first().is_some_and(|it| it.kind == WaitKind::Starting);
            (hold.wait.is_some(), *weight > 0, !is_starting, *weight, hold.phase.length())
        });
        let Some((_, hold)) = longest else { continue };
        let root = Root {
            partition: Some(hold.partition()),
            amount: own.map(|(weight, _)| weight).sum(),
            wait: Some((Rc::clone(obstacle), hold.clone())),
            ..Root::new(Some(kind), obstacle.row, &nothing)
        };
        if let Some(reason) = &obstacle.bug {
            let (row, bug) = (Row::KnownBug, Bug::named_by(&reason.because));
            all.push(Root { row, bug, reason: Some(reason.clone()), ..root.clone() });
        }
        all.push(root);
    }
    let rows: Vec<(Row, u64)> = all.iter().map(|root| (root.row, root.amount)).collect();
    let of_row = |row| rows.iter().filter(|it| it.0 == row).map(|it| it.1).sum::<u64>();
    order::sort_by_key(&mut all, |root| {
        (root.row != Row::KnownBug, Reverse(of_row(root.row)), root.row, Reverse(root.amount))
    });
    all
}
