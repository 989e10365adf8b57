//! The one order of a run's harms.

use std::cmp::Reverse;

use highwater_protocol::{Time, order};

use super::{Harm, Kind, Part, Severity, Unit};
use crate::ledger::{RecordRun, clipped};
use crate::{Ledger, Run};

/// The worst is the least: first the grave harms, and then the others by how many records suffer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Rank(Reverse<u64>, pub Kind);

/// A client's outages are a symptom if their partition had no leader for so many times as long.
const SYMPTOM: u64 = 3;
/// Writes that fail or never resume go before waits that end, unless so many times as many records
/// wait.
const FINAL: u64 = 10;

/// The harms with their ranks, the worst first.
pub(super) fn ranked(run: &Run, ledger: &Ledger, harms: Vec<Harm>) -> Vec<(Rank, Harm)> {
    let records: Vec<u64> = harms.iter().map(|harm| suffering(run, ledger, harm)).collect();
    let is_final = |harm: &Harm| {
        harm.kind == Kind::Failed
            || harm.kind == Kind::Writes && harm.parts.iter().any(|it| it.when.1 == run.now())
    };
    let weight = |harm: &Harm| {
        let shares = harms.iter().zip(&records).filter_map(|(other, records)| match harm.kind {
            kind if kind == other.kind || kind.includes().contains(&other.kind) => Some(*records),
            Kind::Leaderless if is_symptom(ledger, other) => Some(records + 1),
            _ => None,
        });
        match harm.kind.severity() {
            Severity::Damage => u64::MAX,
            Severity::Danger => u64::MAX - 1,
            _ if is_symptom(ledger, harm) => 0,
            Severity::Repeat | Severity::Disruption => {
                let own = shares.max().unwrap_or(0);
                let waits = harms
                    .iter()
                    .zip(&records)
                    .filter(|(other, _)| other.kind.is_time() && !is_final(other));
                let passed = waits
                    .map(|(_, records)| *records)
                    .filter(|records| is_final(harm) && *records <= FINAL * own);

                passed.max().map_or(own, |most| own.max(most + 1))
            }
        }
    };
    let ranks: Vec<Rank> = harms.iter().map(|it| Rank(Reverse(weight(it)), it.kind)).collect();
    let mut all: Vec<(Rank, Harm)> = ranks.into_iter().zip(harms).collect();
    order::sort_by_key(&mut all, |(rank, _)| *rank);
    all
}

/// Whether even the worst of a harm's outages are short beside their partition's time without a
/// leader. A producer that turns to other partitions hardly notices that time.
fn is_symptom(ledger: &Ledger, harm: &Harm) -> bool {
    let each =
        harm.parts.chunk_by(|one, next| (one.of, one.partition) == (next.of, next.partition));
    let lengths =
        each.map(|parts| (parts.iter().map(|it| it.amount).sum::<u64>(), parts[0].partition));
    let Some((length, Some(id))) = lengths.max().filter(|_| harm.kind.is_time()) else {
        return false;
    };
    let partition = ledger.partitions.get(usize::from(id.0));
    partition.is_some_and(|it| it.time_without_working_leader().0 > SYMPTOM * length)
}

fn suffering(run: &Run, ledger: &Ledger, harm: &Harm) -> u64 {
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
        Kind::Writes | Kind::Slow => harm.by_owner().map(delayed).sum(),
        Kind::Reads | Kind::Idle => harm.parts.iter().filter_map(unread).sum(),
        kind if kind.unit() == Unit::Records => harm.amount(),
        _ => 0,
    }
}
