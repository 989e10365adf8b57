//! The rows of a harm to records: their stages, and the decisions and waits on the way.

use std::mem::discriminant;

use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, Time, order};
use highwater_sim::ledger::harms::{Harm, Kind, Part};
use highwater_sim::ledger::{DELAY, Interval, clipped, merged};
use highwater_sim::waits::{Outage, Waiter};

use super::waits::shared;
use super::{Claim, Row};
use crate::why::{Because, InTransaction, Reason, Stage, StageKind, Why};

/// What a group does within this time is one occasion.
const TOGETHER: Micros = Micros::from_secs(5);
/// If the same happens more often, it is one row.
const APART_MAX: usize = 2;

/// Makes one row of those that are alike, if they are many.
pub(super) fn counted(rows: Vec<Row>, is_alike: impl Fn(&Claim, &Claim) -> bool) -> Vec<Row> {
    let mut groups: Vec<Vec<Row>> = Vec::new();
    for row in rows {
        match groups.iter_mut().find(|group| is_alike(&group[0].claim, &row.claim)) {
            Some(group) => group.push(row),
            None => groups.push(vec![row]),
        }
    }
    for group in groups.iter_mut().filter(|group| group.len() > APART_MAX) {
        for next in group.split_off(1) {
            let first = &mut group[0];
            first.times.extend(next.times);
            first.share += next.share;
            if let (Claim::Stage(sum, _), Claim::Stage(more, _)) = (&mut first.claim, next.claim) {
                sum.records += more.records;
            }
        }
    }
    groups.concat()
}

pub(super) fn of_stages(stages: &[Stage]) -> Vec<Row> {
    use StageKind::{AckedByFewer, AckedByIsr, Copied, NotInLog, Sent};
    // With `acks=all`, the acknowledgement says who had a copy.
    let is_all = stages.iter().any(|stage| matches!(stage.kind, AckedByIsr | AckedByFewer));
    let is_said =
        |stage: &&Stage| matches!(stage.kind, Sent | NotInLog) || is_all && stage.kind == Copied;
    let mut rows: Vec<Row> = Vec::new();
    for stage in stages.iter().filter(|stage| !is_said(stage)) {
        let same_copy = rows.iter_mut().rev().find_map(|row| match &mut row.claim {
            Claim::Stage(known, nodes)
                if stage.is_of_a_copy()
                    && (known.kind, known.records) == (stage.kind, stage.records)
                    && stage.when.0.since(known.when.0) <= DELAY
                    && !nodes.contains(&stage.node) =>
            {
                Some((nodes, &mut row.times[0].1))
            }
            _ => None,
        });
        if let Some((nodes, end)) = same_copy {
            nodes.push(stage.node);
            order::sort(nodes);
            *end = stage.when.1.max(*end);
        } else {
            let share = if stage.kind.counts_records() { stage.records } else { 0 };
            let claim = Claim::Stage(stage.clone(), vec![stage.node]);
            rows.push(Row { times: vec![stage.when], share, claim });
        }
    }
    counted(rows, |one, other| match (one, other) {
        (Claim::Stage(one, nodes), Claim::Stage(other, others)) => {
            one.is_like(other) && nodes == others
        }
        _ => false,
    })
}

/// Each occasion on which a group skipped or repeated records.
pub(super) fn of_group(harm: &Harm, group: u16) -> Vec<Row> {
    let mut parts = Vec::from_iter(harm.parts.iter().filter(|part| part.of == group));
    order::sort_by_key(&mut parts, |part| part.when);
    let row = |parts: &[&Part]| Row {
        times: vec![(parts[0].when.0, parts[parts.len() - 1].when.0)],
        share: parts.iter().map(|part| part.amount).sum(),
        claim: Claim::OfGroup(harm.kind, GroupId(group)),
    };
    let occasions = parts.chunk_by(|one, next| next.when.0.since(one.when.0) <= TOGETHER);
    counted(occasions.map(row).collect(), |_, _| true)
}

/// The reasons that are decisions. With stages, those tell elections and retries.
pub(super) fn of_decisions(reasons: &[Reason], has_stages: bool) -> Vec<Row> {
    let is_decision = |reason: &&Reason| {
        let is_a_stage = has_stages
            && matches!(
                reason.because,
                Because::ElectedWithout { .. }
                    | Because::Transaction(InTransaction::Overtaken { .. })
            );
        reason.because.is_decision() && !is_a_stage
    };
    let row = |reason: &Reason| Some(Row::at(reason.time?, Claim::Decision(reason.clone())));
    reasons.iter().filter(is_decision).filter_map(row).collect()
}

/// Whether two decisions are the same one, seen from two partitions.
pub(super) fn is_same_decision(one: &Row, other: &Row) -> bool {
    let (Claim::Decision(a), Claim::Decision(b)) = (&one.claim, &other.claim) else { return false };
    let is_alike = match (&a.because, &b.because) {
        (Because::Group(a), Because::Group(b)) => discriminant(a) == discriminant(b),
        (Because::Transaction(a), Because::Transaction(b)) => discriminant(a) == discriminant(b),
        (a, b) => discriminant(a) == discriminant(b),
    };
    is_alike && one.when().0.0.abs_diff(other.when().0.0) <= TOGETHER.0
}

impl Why<'_> {
    /// The waits among some reasons. They account for no records.
    pub(super) fn waits_among(&self, reasons: &[Reason]) -> Vec<Row> {
        let rows = reasons.iter().filter_map(Reason::phase).map(|told| {
            let when = (told.phase.from, told.phase.to);
            let outage = Outage { waiter: told.waiter, partition: told.partition, when };
            Row { share: 0, ..self.wait_row(outage, &told.phase, when) }
        });
        shared(rows.collect())
    }

    /// What held records up before they failed, for the producer and the partition that had most.
    pub(crate) fn waits_before_failure(&self, harm: &Harm) -> Vec<Row> {
        let each = harm.parts.chunk_by(|a, b| (a.of, a.partition) == (b.of, b.partition));
        let amount = |parts: &&[Part]| parts.iter().map(|part| part.amount).sum::<u64>();
        let Some(&[Part { of, partition, .. }, ..]) = each.rev().max_by_key(amount) else {
            return Vec::new();
        };
        let producer = &self.ledger().producers[usize::from(of)];
        let failed = producer
            .runs
            .iter()
            .filter(|records| records.answer.is_failure() && records.partition == partition);
        let lives = failed.filter_map(|it| Some((it.produced.0, it.answered?.1)));
        let lives: Vec<Interval> = merged(lives.collect());
        let outages = producer.outages.partitions.iter();
        let own = outages.filter(|(id, _)| partition.is_none_or(|own| own == *id)).take(1);
        let cover = own.flat_map(|(id, times)| times.iter().map(|when| (*id, *when))).filter_map(
            |(partition, when): (_, (Time, Time))| {
                clipped(&lives, when).next()?;
                Some((Outage { waiter: Waiter::Producer(of), partition, when }, vec![when]))
            },
        );
        let mut rows = self.wait_rows(&Vec::from_iter(cover));
        rows.retain(|row| row.times.iter().any(|when| clipped(&lives, *when).next().is_some()));
        rows.retain(|row| row.waited().is_some_and(|waited| waited.block.is_known()));
        rows.into_iter().map(|row| Row { share: 0, ..row }).collect()
    }
}

/// Whether the ledger has the life of each record with this harm.
pub(super) fn has_stages(kind: Kind) -> bool {
    use Kind::*;
    matches!(kind, Lost | AtRisk | Duplicated | Failed | Reordered | ReadAndGone)
        || matches!(kind, Exposed | Hanging | ReadAborted | Aborted)
}
