//! What became of records: which are listed, and how many fared how.

use crate::view::Fate;
use highwater_explain::groups::alike;
use highwater_protocol::{Micros, Offset, order};
use highwater_sim::ledger::{Answer, LateRecord, Ledger, RecordRun, Span, TransactionFate};
use std::cmp::Reverse;

/// Whether records had this fate.
fn occurred(fate: Fate, records: &RecordRun) -> bool {
    match fate {
        Fate::Notable => !records.is_ordinary(),
        Fate::Lost => records.is_lost(),
        Fate::AtRisk => records.risk.is_some(),
        Fate::ReadAndGone => records.is_read_and_gone(),
        Fate::Late => records.late.is_some(),
        Fate::Refused => matches!(records.answer, Answer::Refused(_)),
        Fate::InDoubt => records.answer == Answer::TimedOut,
        Fate::FailedButPresent => records.is_failed_but_present(),
        Fate::Misdecided => records.transaction.is_some_and(TransactionFate::is_broken),
        Fate::Aborted => records.is_aborted(),
        Fate::Duplicated => !records.copies.is_empty(),
        Fate::Reordered => records.out_of_order,
        Fate::Pending => records.answer == Answer::Pending,
        Fate::Any => true,
    }
}

/// How many records of a ledger had each fate, in the order of [`Fate::ALL`].
pub(crate) fn sums(ledger: &Ledger) -> Vec<(Fate, u64)> {
    let sum =
        |fate: Fate| ledger.producers.iter().map(|own| own.count(|r| occurred(fate, r))).sum();
    Fate::ALL.iter().map(|(fate, _)| (*fate, sum(*fate))).collect()
}

/// Successive records of one producer with the same fate. Other producers' records may
/// stand between them in the log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Listed {
    /// The producer's index in the schedule.
    pub producer: usize,
    /// All of them as one run: the first one's place, and times from the first to the last.
    pub records: RecordRun,
    pub last_offset: Option<Offset>,
}

impl Listed {
    fn new(producer: usize, records: &RecordRun) -> Listed {
        let last_offset = records.place.map(|place| place.offset + records.count as Offset - 1);
        Listed { producer, records: records.clone(), last_offset }
    }

    /// Adds the run that follows, if it has the same fate.
    fn take_in(&mut self, next: &RecordRun) -> bool {
        let all = &mut self.records;
        if all.end() != next.first || !similar(all, next) {
            return false;
        }
        all.count += next.count;
        all.produced = joined(all.produced, next.produced);
        all.answered = all.answered.zip(next.answered).map(|(a, b)| joined(a, b));
        all.late = LateRecord::slower(all.late, next.late);
        all.committed = all.committed.zip(next.committed).map(|(a, b)| joined(a, b));
        for ((_, all), (_, next)) in all.read.iter_mut().zip(&next.read) {
            *all = joined(*all, *next);
        }
        self.last_offset = next.place.map(|place| place.offset + next.count as Offset - 1);
        true
    }
}

fn joined(one: Span, other: Span) -> Span {
    (one.0.min(other.0), one.1.max(other.1))
}

fn similar(a: &RecordRun, b: &RecordRun) -> bool {
    let log = |run: &RecordRun| run.place.map(|place| (place.partition, place.leader_epoch));
    let told = |run: &RecordRun| (run.partition, run.answer, run.late.is_some(), run.presence);
    let readers = |run: &RecordRun| run.read.iter().map(|(who, _)| *who).collect::<Vec<u16>>();
    log(a) == log(b)
        && told(a) == told(b)
        && a.loss == b.loss
        && a.risk == b.risk
        && (a.out_of_order, a.transaction) == (b.out_of_order, b.transaction)
        && (a.copies.is_empty() && b.copies.is_empty())
        && readers(a) == readers(b)
}

/// The records that had a fate, in the order in which they were sent.
pub(crate) fn listed(ledger: &Ledger, fate: Fate) -> Vec<Listed> {
    let mut found: Vec<Listed> = Vec::new();
    for (producer, own) in ledger.producers.iter().enumerate() {
        for run in own.runs.iter().filter(|run| occurred(fate, run)) {
            let last = found.last_mut().filter(|last| last.producer == producer);
            if !last.is_some_and(|last| last.take_in(run)) {
                found.push(Listed::new(producer, run));
            }
        }
    }
    order::sort_by_key(&mut found, |row| (row.records.produced.0, row.producer, row.records.first));
    found
}

/// Everything unusual about records, the worst first.
pub(crate) fn fates_of(records: &RecordRun) -> Vec<Fate> {
    let marked = |fate: &Fate| !matches!(fate, Fate::Notable | Fate::Any);
    let fates = Fate::ALL.iter().map(|(fate, _)| *fate).filter(marked);
    fates.filter(|fate| occurred(*fate, records)).collect()
}

/// Rows of one producer with the same fates, in groups. The worst fate comes first, and within a
/// group the longest wait. Rows of a single partition stay apart.
pub(crate) fn grouped(rows: &[Listed]) -> Vec<Vec<&Listed>> {
    let mut rows: Vec<&Listed> = rows.iter().collect();
    order::sort_by_key(&mut rows, |row| Reverse(row.records.late.map(|late| late.latency())));
    let groups = alike(rows, |row| {
        let has = |index: usize| occurred(Fate::ALL[index].0, &row.records);
        let fates: [bool; Fate::ALL.len()] = std::array::from_fn(has);
        ((fates, Reverse(row.producer)), Micros::ZERO)
    });
    let mut all = Vec::new();
    for group in groups {
        match partitions_of(&group) {
            1 => all.extend(group.into_iter().map(|row| vec![row])),
            _ => all.push(group),
        }
    }
    all
}

/// In how many partitions the records of these rows are.
pub(crate) fn partitions_of(rows: &[&Listed]) -> usize {
    order::distinct(rows.iter().map(|row| row.records.partition)).len()
}
