//! The one order of a run's harms.

use std::cmp::Reverse;

use highwater_protocol::{Time, order};

use super::{Harm, Kind, Part};
use crate::ledger::{RecordRun, clipped};
use crate::{Ledger, Run};

/// The worst is the least: first the harms to the data themselves, and then the others by how many
/// records suffer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Rank(Reverse<u64>, pub Kind);

impl Kind {
    /// Whether records are lost, skipped or wrongly visible, or may turn out to be.
    pub fn is_grave(self) -> bool {
        use Kind::*;
        matches!(self, Lost | Skipped | Unwritten | Exposed | AtRisk | Hanging | Diverged | Missed)
    }

    /// The harms that are a part of this one.
    pub fn includes(self) -> &'static [Kind] {
        match self {
            Kind::Loop => &[Kind::Repeated, Kind::Idle, Kind::Behind, Kind::CommitsStuck],
            Kind::NeverRead | Kind::MemberFailed => &[Kind::Idle],
            Kind::ProducerFailed => &[Kind::Failed, Kind::Aborted],
            _ => &[],
        }
    }
}

/// The harms with their ranks, the worst first.
pub fn ranked(run: &Run, ledger: &Ledger, harms: Vec<Harm>) -> Vec<(Rank, Harm)> {
    let records = |harm: &Harm| (harm.kind, suffering(run, ledger, harm));
    let records: Vec<(Kind, u64)> = harms.iter().map(records).collect();
    let rank = |harm: Harm| {
        let own = records
            .iter()
            .filter(|(kind, _)| *kind == harm.kind || harm.kind.includes().contains(kind));
        let most = own.map(|(_, records)| *records).max().unwrap_or(0);
        (Rank(Reverse(if harm.kind.is_grave() { u64::MAX } else { most }), harm.kind), harm)
    };
    let mut all: Vec<(Rank, Harm)> = harms.into_iter().map(rank).collect();
    order::sort_by_key(&mut all, |(rank, _)| *rank);
    all
}

fn suffering(run: &Run, ledger: &Ledger, harm: &Harm) -> u64 {
    use Kind::*;
    let history = run.history();
    // Where writes stopped too, that is the first news.
    let unread = |part: &Part| {
        let (partition, (from, to)) = (history.partition(part.partition?)?, part.when);
        let end = |time: Time| {
            let (.., change) = partition.changes.iter().rfind(|(since, ..)| *since <= time)?;
            let leader = change.registration.leader.and_then(|leader| partition.replica(leader));
            let end = leader.and_then(|own| own.log_end_offset.at(time));
            end.max(partition.high_watermark.at(time))
        };
        let stopped = &ledger.partitions.get(usize::from(partition.partition.0))?.writes_stopped;
        let meanwhile = clipped(stopped, part.when)
            .filter_map(|(from, to)| u64::try_from(end(to)? - end(from)?).ok());
        let all = end(to)?.abs_diff(partition.high_watermark.at(from)?);
        Some(all.saturating_sub(meanwhile.sum()) + 1)
    };
    let delayed = |parts: &[Part]| {
        let when = crate::ledger::merged(parts.iter().map(|part| part.when).collect());
        let is_then = |records: &RecordRun| {
            when.get(when.partition_point(|(_, to)| *to < records.produced.0))
                .is_some_and(|(from, _)| *from <= records.produced.1)
        };
        // An outage that never ends would also have stopped the next record.
        let next = u64::from(when.last().is_some_and(|(_, to)| *to == run.now()));
        // Otherwise a record that has failed, or has copies, counts for that harm instead.
        let waited = |records: &RecordRun| {
            (records.late.is_some() || records.answer != crate::ledger::Answer::Acknowledged)
                && (next > 0 || !records.answer.is_failure() && records.copies.is_empty())
        };
        ledger.producers[usize::from(parts[0].of)]
            .count(|records| waited(records) && is_then(records))
            + next
    };
    match harm.kind {
        Writes | Slow => harm.parts.chunk_by(|one, next| one.of == next.of).map(delayed).sum(),
        Reads | Idle => harm.parts.iter().filter_map(unread).sum(),
        Lost | Skipped | Unwritten | Exposed | AtRisk | Hanging | Missed | Duplicated
        | WrittenAgain | Reordered | Repeated | ProcessedOutOfOrder | Failed | ReadAborted
        | Aborted | Behind | ReadAndGone | ProcessedAndGone => harm.amount(),
        NeverRead | Diverged | MemberFailed | Loop | ProducerFailed | OffsetWentBack
        | OffsetBeyondEnd | CommitsStuck | Leaderless | Unfinished => 0,
    }
}
