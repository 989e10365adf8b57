//! The one diagnosis of a run, as plain data. Verdict, story, "Why", advice and JSON select from it
//! and word it.

mod absorption;
mod blame;
mod losses;
mod normal;
mod phases;
mod records;
mod remedies;
pub mod rows;
mod rule;
mod waits;

pub(crate) use absorption::{Absorber, Absorption};
pub use blame::WaitCause;
use highwater_sim::pause::pause;
pub(crate) use losses::{Loss, Sequel};
pub use normal::Normal;
pub(crate) use normal::NormalWait;
pub use phases::{Holdup, OutagePhase};
pub(crate) use records::Evidence;
pub use remedies::Remedy;
pub use rule::Rule;

use std::sync::Arc;

use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::{Harm, Kind, Owner};
use highwater_sim::waits::{WaitKind, Waiter};
use highwater_sim::{Action, ActionKind};

use self::rows::{Row, Shown, Waited, largest, main_wait};
use crate::Assessment;
use crate::causes::Faults;
use crate::why::{
    Because, Bug, Fault, InGroup, InTransaction, Reason, Stage, StageKind, Subject, Why,
};

#[derive(Clone, Debug)]
pub struct Diagnosis {
    /// The harms with their figures, and the last state.
    pub assessment: Arc<Assessment>,
    /// The worst first.
    pub harms: Vec<DiagnosedHarm>,
    /// One for each row of each outage, whoever waited.
    pub waits: Vec<RootCause>,
    /// The outages of all harms, for the charts. The phases of each are in order of time.
    pub phases: Vec<OutagePhase>,
    /// The script's faults and commands, in order of time.
    pub script: Vec<ScriptEvent>,
    /// Without a harm: the faults, and what they changed.
    events: Vec<Row>,
    /// Without a harm: what absorbed each fault.
    pub absorptions: Vec<Absorption>,
    /// Without a harm: a bug or a command that changed a leader or an ISR.
    pub change: Option<RootCause>,
    /// Whether the first harm is a wait that Kafka is meant to have.
    pub normal: Option<Normal>,
}

#[derive(Clone, Debug)]
pub struct DiagnosedHarm {
    pub kind: Kind,
    /// In order of time, for the owner that fared worst. Empty if another harm says it all.
    pub rows: Vec<Row>,
    /// The first is the harm's reason: that of its largest part.
    pub causes: Vec<RootCause>,
    /// In the order in which to try them.
    pub remedies: Vec<Remedy>,
}

/// A rule that accounts for a part of a harm, and what shows that.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RootCause {
    /// `None` in a run without harm.
    pub kind: Option<Kind>,
    pub rule: Rule,
    pub partition: Option<PartitionId>,
    /// The records or microseconds that it accounts for.
    pub amount: u64,
    /// If somebody waited: the faults, and what ended the wait.
    pub wait: Option<Arc<WaitCause>>,
    /// For records: the reason or the stage that has the rule.
    pub reason: Option<Reason>,
    pub stage: Option<Stage>,
    pub bug: Option<Bug>,
    pub evidence: Arc<Evidence>,
}

/// A line of the script that can do harm.
#[derive(Clone, Debug)]
pub struct ScriptEvent {
    /// Its indices in the schedule.
    pub actions: Vec<u32>,
    /// What it did to nodes and links. Empty for a command.
    pub faults: Vec<Fault>,
    pub is_command: bool,
    /// The harms that trials have blamed on it.
    pub blamed_for: Vec<Kind>,
}

impl Diagnosis {
    pub(crate) fn harm(&self, kind: Kind) -> Option<&DiagnosedHarm> {
        self.harms.iter().find(|harm| harm.kind == kind)
    }

    pub fn causes(&self, kind: Option<Kind>) -> &[RootCause] {
        match kind {
            Some(kind) => self.harm(kind).map_or(&[], |harm| &harm.causes),
            None => self.change.as_slice(),
        }
    }

    /// The first harm of line one.
    pub(crate) fn first_kind(&self) -> Option<Kind> {
        self.assessment.first_kind()
    }

    /// The reason of that harm. Line two words it, and the first advice is against it.
    pub fn lead(&self) -> Option<&RootCause> {
        self.causes(self.first_kind()).first()
    }

    /// The waits of the harms that the verdict states.
    pub(crate) fn stated_waits(&self) -> impl Iterator<Item = &WaitCause> {
        let is_stated = |kind| self.assessment.harms.is_stated(kind);
        let stated = self.waits.iter().filter(move |cause| cause.kind.is_some_and(is_stated));
        stated.filter_map(|cause| cause.wait.as_deref())
    }

    pub(crate) fn has_waited_for_controllers(&self) -> bool {
        let mut waits = self.stated_waits().flat_map(WaitCause::waits);
        waits.any(|wait| Rule::of_wait(wait.kind) == Some(Rule::Quorum))
    }

    /// The rows of a harm, or of a run without any.
    pub fn rows(&self, kind: Option<Kind>) -> &[Row] {
        match kind {
            Some(kind) => self.harm(kind).map_or(&[], |harm| &harm.rows),
            None => &self.events,
        }
    }

    /// The worst harm that a subject is a part of.
    pub fn kind_of(&self, subject: &Subject) -> Option<Kind> {
        let own = subject.harms();
        self.harms.iter().map(|harm| harm.kind).find(|kind| own.contains(kind))
    }

    /// For how many records of a harm its reason holds, unless that is all of them.
    pub(crate) fn share_of_reason(&self, kind: Kind) -> Option<u64> {
        let causes = self.causes(Some(kind));
        let first = causes.first()?;
        let sum = |is_it: &dyn Fn(&RootCause) -> bool| -> u64 {
            causes.iter().filter(|cause| is_it(cause)).map(|cause| cause.amount).sum()
        };
        let (share, whole) = match kind {
            Kind::Lost => (
                sum(&|it| it.loss().includes(&first.loss())),
                self.assessment.scorecards().amount(kind),
            ),
            Kind::Skipped | Kind::Repeated => {
                let group = |it: &RootCause| it.evidence.subject.as_ref()?.what.group();
                let is_own = |it: &RootCause| group(it) == group(first);
                (sum(&|it| is_own(it) && it.rule == first.rule), sum(&is_own))
            }
            _ => return None,
        };
        (0 < share && share < whole).then_some(share)
    }

    /// Whether the reason of one harm says all that the reason of a lesser one would.
    pub(crate) fn have_same_reason(&self, worse: Kind, lesser: Kind) -> bool {
        let wait = |kind| leading_wait(kind, self.rows(Some(kind)), self.causes(Some(kind)));
        let cause = |kind| self.causes(Some(kind)).first();
        match (wait(worse), wait(lesser), cause(worse).zip(cause(lesser))) {
            (Some(one), Some(other), _) => one.block == other.block && lesser.is_wait(),
            (None, None, Some((one, other))) => {
                let is_borrowed = one.evidence.subject == other.evidence.subject;
                (one.rule, one.bug) == (other.rule, other.bug) && (is_borrowed || one.bug.is_some())
            }
            _ => false,
        }
    }
}

/// The main wait of a harm's rows, if that is the harm's reason.
pub(crate) fn leading_wait<'a>(
    kind: Kind,
    rows: &'a [Row],
    causes: &[RootCause],
) -> Option<&'a Waited> {
    // A wait explains only the records that were harmed meanwhile.
    let records = largest(rows).filter(|_| matches!(kind, Kind::Failed | Kind::Lost));
    let then = rows.iter().filter(|row| records.is_none_or(|records| row.meets(records)));
    let longest = main_wait(then)?;
    let waited = longest.waited().filter(|waited| waited.block.is_known())?;
    let Some(first) = causes.first() else { return kind.is_wait().then_some(waited) };
    let stage = first.stage.as_ref().map(|stage| stage.kind);
    let is_reason = match kind {
        _ if first.bug.is_some() => false,
        Kind::Failed if first.rule == Rule::WrittenAnyway => longest.length() > DELAY,
        Kind::Failed => !first.rule.decides_records() && stage != Some(StageKind::Died),
        Kind::Lost => stage == Some(StageKind::NeverWritten),
        // A member that is away, or too slow, has its own reason.
        Kind::Repeated => {
            let is_slow =
                matches!(first.because(), Some(Because::Group(InGroup::PollTimedOut { .. })));
            matches!(waited.waiter, Waiter::Commits(_))
                && matches!(first.rule, Rule::Commits | Rule::MemberRemoved | Rule::Unlisted)
                && !waited.block.is_rule(WaitKind::NoMember)
                && !is_slow
        }
        _ => {
            kind.is_wait() && !(waited.block.is_rule(WaitKind::Processing) && first.wait.is_none())
        }
    };
    is_reason.then_some(waited)
}

impl RootCause {
    fn new(kind: Option<Kind>, rule: Rule, evidence: &Arc<Evidence>) -> RootCause {
        let subject = evidence.subject.as_ref();
        RootCause {
            kind,
            rule,
            partition: subject.and_then(|subject| subject.partition),
            amount: subject.map_or(0, |subject| subject.share().1),
            wait: None,
            reason: None,
            stage: None,
            bug: None,
            evidence: Arc::clone(evidence),
        }
    }

    pub(crate) fn because(&self) -> Option<&Because> {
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
}

impl Why<'_> {
    /// The causes of the part of a harm that a subject is about, the reason first.
    pub(crate) fn causes_for(
        &self,
        diagnosis: &Diagnosis,
        kind: Kind,
        subject: &Subject,
    ) -> Vec<RootCause> {
        let whole = self.whole(subject).0;
        let mut causes = diagnosis.causes(Some(kind)).to_vec();
        if kind != Kind::Failed && !kind.is_wait() {
            causes.retain(|cause| cause.evidence.subject.as_ref() == Some(&whole));
        }
        if causes.is_empty() { self.causes_of_subject(kind, &whole) } else { causes }
    }

    /// Pauses after each moment of work.
    pub(crate) async fn diagnose(&self) -> Diagnosis {
        let assessment = Arc::clone(self.assessment());
        let first_kind = assessment.first_kind();
        let outages = self.outages_of_harms();
        self.replay(outages.iter().map(|(_, outage)| *outage).collect()).await;
        let (mut waits, mut rows_of_outages) = (Vec::new(), Vec::new());
        for (kind, outage) in outages {
            pause().await;
            let rows = self.rows_of_outage(outage);
            waits.extend(rows.iter().filter_map(|row| self.cause_of_row(kind, row)));
            rows_of_outages.push((outage, rows));
        }
        let script = self.script_events();
        let mut harms = Vec::new();
        for harm in assessment.harms.iter() {
            pause().await;
            harms.push(self.diagnose_harm(harm, &waits, &script));
        }
        let first = harms.iter().find(|harm| Some(harm.kind) == first_kind);
        let first = Shown::of(first.map_or(&[], |harm| &harm.rows));
        order::sort_by_key(&mut rows_of_outages, |(outage, _)| *outage);
        rows_of_outages.dedup_by_key(|(outage, _)| *outage);
        let phases = rows_of_outages.iter().flat_map(|(it, rows)| phases::of(*it, rows, &first));
        let phases = phases.collect();
        let mut diagnosis = Diagnosis {
            harms,
            phases,
            events: if first_kind.is_none() { self.rows_without_harm(&script) } else { Vec::new() },
            absorptions: if first_kind.is_none() { self.absorptions() } else { Vec::new() },
            change: first_kind.is_none().then(|| self.harmless_change()).flatten(),
            normal: None,
            assessment,
            waits,
            script,
        };
        diagnosis.normal = self.normal(&diagnosis);
        diagnosis
    }

    fn diagnose_harm(
        &self,
        harm: &Harm,
        waits: &[RootCause],
        script: &[ScriptEvent],
    ) -> DiagnosedHarm {
        let kind = harm.kind;
        let of = self.assessment().harms.impacts.iter().find(|it| it.kind == kind).map(|it| it.of);
        let of_wait = of.filter(|_| kind.is_wait()).map(|of| self.rows_of_wait(harm, of));
        let causes = self.root_causes(harm, of_wait.as_deref().unwrap_or_default(), waits);
        let rows = of_wait.or_else(|| Some(self.rows_of_harm(harm, of?, &causes, script)));
        let remedies = remedies::of(kind, &causes, script);
        DiagnosedHarm { kind, rows: rows.unwrap_or_default(), causes, remedies }
    }

    fn root_causes(&self, harm: &Harm, rows: &[Row], waits: &[RootCause]) -> Vec<RootCause> {
        let harms = &self.assessment().harms;
        let borrowed = |causes: Vec<RootCause>| {
            causes.into_iter().map(|cause| RootCause { kind: Some(harm.kind), ..cause }).collect()
        };
        let like = |kinds: [Kind; 2]| {
            let origin = harms.iter().find(|other| kinds.contains(&other.kind));
            borrowed(origin.map(|origin| self.causes_of_records(origin)).unwrap_or_default())
        };
        match harm.kind {
            Kind::Failed => self.causes_of_failures(harm),
            Kind::Diverged => self.causes_of_divergence(harm),
            // These follow from what happened to the producers' records.
            Kind::ReadAndGone => like([Kind::Lost, Kind::AtRisk]),
            Kind::ProcessedOutOfOrder => like([Kind::Reordered, Kind::Duplicated]),
            // With transactions, a loop can repeat no output. Then its writes fail.
            Kind::Loop if self.evidence_of(harm).is_empty() => {
                let failed = harms.get(Kind::Failed);
                borrowed(failed.map(|it| self.causes_of_failures(it)).unwrap_or_default())
            }
            Kind::Behind if self.is_behind_by_itself() => self.causes_of_records(harm),
            kind if kind.is_wait() => {
                let causes = self.causes_of_wait(kind, rows, waits);
                let is_known = causes.first().is_some_and(|cause| cause.rule != Rule::Unlisted);
                // Writes that fail at once have waited for nothing.
                let is_of_writes =
                    kind == Kind::Writes || kind.is_limit() && kind.owner() == Owner::Producer;
                match harms.get(Kind::Failed).filter(|_| is_of_writes && !is_known) {
                    Some(failed) => {
                        let mut failures = self.causes_of_failures(failed);
                        failures
                            .retain(|cause| cause.rule != Rule::Unlisted && cause.wait.is_none());
                        [borrowed(failures), causes].concat()
                    }
                    None => causes,
                }
            }
            _ => self.causes_of_records(harm),
        }
    }

    fn is_behind_by_itself(&self) -> bool {
        let impacts = &self.assessment().harms.impacts;
        let impact = impacts.iter().find(|impact| impact.kind == Kind::Behind);
        impact.and_then(|impact| self.subject_of(impact)).is_some_and(|most| self.is_own_pace(most))
    }

    fn script_events(&self) -> Vec<ScriptEvent> {
        let schedule = self.run().schedule();
        let Some(causes) = self.causes() else { return Vec::new() };
        let event = |(line, fault): (usize, &highwater_trials::Fault)| {
            let action = &schedule.actions[fault.actions[0] as usize].action;
            let blamed = causes.found.causes.iter().filter(|cause| cause.faults().contains(&line));
            ScriptEvent {
                actions: fault.actions.clone(),
                faults: self.faults_of(
                    causes,
                    &Faults::from_iter([line]),
                    (usize::MAX, Time::NEVER),
                ),
                is_command: matches!(action, Action::Reassign { .. })
                    || action.kind() == ActionKind::Admin,
                blamed_for: blamed.map(|cause| cause.kind).collect(),
            }
        };
        causes.faults.iter().enumerate().map(event).collect()
    }
}
