//! Which rows a harm has, or one event, or a run without harm; and the evidence for each row.

use highwater_protocol::group::GroupId;
use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::{Harm, Kind, Owner};
use highwater_sim::pause::at_once;
use highwater_sim::waits::{Outage, Waiter};

use super::records::{counted, has_stages, is_same_decision, of_decisions, of_group, of_stages};
use super::waits::{cover, examined};
use super::{Claim, Row, sorted};
use crate::diagnosis::{Evidence, RootCause, ScriptEvent};
use crate::why::{Because, Fault, FaultKind, Reason, StageKind, Subject, What, Why};

/// So many phases of a row are its evidence. The JSON has all.
const PHASES_MAX: usize = 8;

/// One row for faults that hit several nodes at once, or the same ones again and again.
fn of_faults(mut faults: Vec<Fault>) -> Vec<Row> {
    order::sort_by_key(&mut faults, |fault| (fault.time, fault.kind));
    faults.dedup();
    let row = |similar: &[Fault]| {
        let Fault { time, until, kind, .. } = similar[0];
        let end = until.filter(|_| kind.lasts()).unwrap_or(time);
        Row { times: vec![(time, end)], share: 0, claim: Claim::Faults(similar.to_vec()) }
    };
    counted(faults.chunk_by(Fault::is_similar).map(row).collect(), |one, other| {
        let (Claim::Faults(one), Claim::Faults(other)) = (one, other) else { return false };
        one.iter().map(|fault| fault.kind).eq(other.iter().map(|fault| fault.kind))
    })
}

/// Whether a stage says that a broker lost its power then.
fn is_told_by(fault: &Fault, rows: &[Row]) -> bool {
    rows.iter().any(|row| match (&row.claim, fault.kind) {
        (Claim::Stage(stage, nodes), FaultKind::LostPower(node)) => {
            stage.kind == StageKind::Unflushed
                && nodes.contains(&node)
                && stage.when.0 == fault.time
        }
        _ => false,
    })
}

impl Why<'_> {
    pub(crate) fn rows_of_wait(&self, harm: &Harm, of: u16) -> Vec<Row> {
        let impacts = self.assessment().harms.impacts.iter();
        let impact = impacts.filter(|it| it.kind == harm.kind).take(1).find(|it| it.of == of);
        let mut cover = cover(harm, of, impact, self.run().now());
        if harm.kind == Kind::LagLimit {
            for (outage, _) in cover.iter_mut().filter(|it| self.lags_by_commits(of, it.0)) {
                outage.waiter = Waiter::Commits(GroupId(of));
            }
        }
        at_once(self.replay(examined(&cover).collect()));
        let mut rows = self.wait_rows(&cover);
        // These times also have the moments between two waits.
        if matches!(harm.kind, Kind::P99Limit | Kind::LatencyLimit | Kind::LagLimit) {
            rows.retain(|row| row.waited().is_some_and(|it| it.block.is_known()));
        }
        rows
    }

    /// Whether a group had processed most of its lag, halfway through a time.
    fn lags_by_commits(&self, group: u16, Outage { partition, when, .. }: Outage) -> bool {
        let (history, time) = (self.run().history(), Time(when.0.0.midpoint(when.1.0)));
        let own = history.groups[usize::from(group)].partition(partition);
        let processed =
            own.and_then(|it| Some(2 * (it.position.at(time)? - it.committed_at(time)?)));
        processed > own.and_then(|it| it.lag(history, time))
    }

    /// The rows of one owner's harm. A harm to a topic's records has those of all producers.
    pub(crate) fn rows_of_harm(
        &self,
        harm: &Harm,
        of: u16,
        causes: &[RootCause],
        script: &[ScriptEvent],
    ) -> Vec<Row> {
        if harm.kind.is_wait() {
            return self.rows_of_wait(harm, of);
        }
        let mut evidence: Vec<&Evidence> = Vec::new();
        for own in causes.iter().map(|cause| &*cause.evidence) {
            let Some(group) = own.subject.as_ref().map(|subject| subject.what.group()) else {
                continue;
            };
            let is_owners = harm.kind.owner() != Owner::Group || group.is_none_or(|it| it.0 == of);
            if is_owners && evidence.iter().all(|known| known.subject != own.subject) {
                evidence.push(own);
            }
        }
        let mut rows = match harm.kind {
            Kind::Skipped | Kind::Repeated => of_group(harm, of),
            kind if has_stages(kind) => of_stages(&self.life(kind)),
            _ => evidence.iter().filter_map(|it| it.subject.as_ref()).map(Row::of_event).collect(),
        };
        let waits = match harm.kind {
            Kind::Failed => self.waits_before_failure(harm),
            _ => Vec::new(),
        };
        let of_first = evidence.first().filter(|_| waits.is_empty());
        rows.extend(of_first.map_or(waits, |first| self.waits_among(&first.reasons)));
        for decision in
            evidence.iter().flat_map(|it| of_decisions(&it.reasons, has_stages(harm.kind)))
        {
            if !rows.iter().any(|known| is_same_decision(known, &decision)) {
                rows.push(decision);
            }
        }

        let blamed = script.iter().filter(|event| event.blamed_for.contains(&harm.kind));
        let mut faults = self.of_script(blamed, &rows);
        faults.retain(|fault| !rows.iter().any(|row| self.waits_out(row, fault)));
        rows.extend(faults);
        sorted(rows)
    }

    /// Whether a wait names a fault, and has the same times.
    fn waits_out(&self, wait: &Row, fault: &Row) -> bool {
        let (Some(waited), Claim::Faults(faults)) = (wait.waited(), &fault.claim) else {
            return false;
        };
        let phase = &waited.phases[0].1;
        let is_near = |one: Time, other: Time| one.0.abs_diff(other.0) <= DELAY.0;
        is_near(wait.when().0, fault.when().0)
            && is_near(wait.when().1, fault.when().1)
            && wait.length() > DELAY
            && matches!(faults[..], [only] if waited.block.subject() == only.kind.node()
                && phase.chain.iter().any(|it| self.fault_of(it, phase.seen) == Some(only)))
    }

    /// The rows of the part of a harm, or of the wait, that a subject is about.
    pub fn rows_of_subject(&self, subject: &Subject) -> Vec<Row> {
        let failure = matches!(subject.what, What::Refused { .. });
        if let Some(outage) = self.outage_of(subject).filter(|_| !failure) {
            return self.wait_rows(&[(outage, vec![outage.when])]);
        }
        let Some(kind) = subject.harms().first().copied() else { return Vec::new() };
        let (whole, _) = self.whole(subject);
        let reasons = self.explain(&whole).reasons;
        let records = self.records(&whole).into_iter();
        let runs = records.flat_map(|it| it.runs().iter().map(|run| (it.producer, run)));
        let mut rows = of_stages(&self.life_of(kind, runs));
        rows.extend(of_decisions(&reasons, !rows.is_empty()));
        rows.extend(self.waits_among(&reasons));
        let mut faults = Vec::from_iter(reasons.iter().filter_map(Reason::fault));
        faults.retain(|fault| !is_told_by(fault, &rows));
        rows.extend(of_faults(faults));
        sorted(rows)
    }

    /// What the script did, and how the partition with most changes took it.
    pub(crate) fn rows_without_harm(&self, script: &[ScriptEvent]) -> Vec<Row> {
        let partitions = self.user_partitions().map(|partition| partition.partition);
        let busiest = partitions.min_by_key(|id| std::cmp::Reverse(self.changes(*id).count()));
        let lines = script.iter().filter(|event| event.is_command || !event.faults.is_empty());
        let changes = busiest.map(|id| self.rows_of_changes(Some(id))).unwrap_or_default();
        sorted([self.of_script(lines, &[]), changes].concat())
    }

    /// The elections and the changes of the ISR in one partition, or in all but Kafka's own.
    pub(crate) fn rows_of_changes(&self, partition: Option<PartitionId>) -> Vec<Row> {
        let is_meant = |id| partition.map_or(!self.run().history().is_internal(id), |it| it == id);
        let changes = self.subjects().iter().filter(|subject| subject.what.is_change());
        changes.filter(|it| it.partition.is_some_and(is_meant)).map(Row::of_event).collect()
    }

    fn of_script<'s>(
        &self,
        lines: impl Iterator<Item = &'s ScriptEvent>,
        told: &[Row],
    ) -> Vec<Row> {
        let (mut rows, mut faults) = (Vec::new(), Vec::new());
        let done = told.iter().map(|row| row.when().1).max().unwrap_or(Time::NEVER);
        for line in lines {
            let first = line.actions[0];
            let time = self.run().schedule().actions[first as usize].at;
            rows.extend(line.faults.is_empty().then(|| Row::at(time, Claim::Action(first))));
            // A line can repeat its fault when the harm is done.
            let is_in_time = |it: &&Fault| it.time == line.faults[0].time || it.time <= done;
            faults.extend(line.faults.iter().filter(is_in_time).filter(|it| !is_told_by(it, told)));
        }
        [rows, of_faults(faults)].concat()
    }

    /// What stands beneath each row: a wait's chains, or else the subjects' reasons of its time.
    pub(crate) fn evidence_for(&self, rows: &[Row], reasons: &[Reason]) -> Vec<Vec<Reason>> {
        let of_row = |row: &Row| {
            let phases = row.waited().into_iter().flat_map(|it| it.phases.iter().take(PHASES_MAX));
            let told = phases.flat_map(|(outage, it)| self.as_reasons(*outage, vec![it.clone()]));
            let mut told = order::each_once(told);
            told.retain(|reason| reason.fault().is_none_or(|it| self.may_blame(it)));
            order::sort_by_key(&mut told, |reason| reason.phase().is_some());
            told
        };
        let mut all = Vec::from_iter(rows.iter().map(of_row));
        let is_a_row = |reason: &Reason| {
            rows.iter().any(|row| match (&row.claim, &reason.because) {
                (Claim::Faults(faults), Because::Fault(it)) => {
                    faults[0].kind == it.kind || faults.contains(it)
                }
                (Claim::Decision(own), _) => own == reason,
                (Claim::Wait(_), because) => matches!(because, Because::Phase(_)),
                _ => false,
            })
        };
        // A reason without a time explains the one before it.
        let mut time = None;
        for reason in reasons {
            time = reason.time.or(time);
            if is_a_row(reason) || all.iter().any(|known| known.contains(reason)) {
                continue;
            }
            let is_earlier = |row: &Row| row.when().0 <= time.unwrap_or(Time::NEVER);
            if let Some(own) = all.get_mut(rows.iter().rposition(is_earlier).unwrap_or(0)) {
                own.push(reason.clone());
            }
        }
        all
    }

    /// Whether trials have left a fault among the causes of any harm.
    fn may_blame(&self, fault: Fault) -> bool {
        self.causes().is_none_or(|causes| {
            let mut idle = causes.found.bystanders.iter().map(|line| &causes.faults[*line]);
            !idle.any(|line| line.actions.contains(&fault.action))
        })
    }
}
