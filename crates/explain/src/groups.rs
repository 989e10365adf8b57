//! Partitions or clients that fared alike, so that a long list can be told in a few lines.

use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Micros, PartitionId, order};
use highwater_sim::Run;
use highwater_sim::ledger::{Availability, DELAY, Ledger, total};
use std::cmp::Reverse;

/// Up to this many are listed one by one.
pub const FEW: usize = 4;

/// Groups items of the same kind whose lengths are close, such as those of their outages: within a
/// third of the longest, or within a second. The highest kind comes first, then the longest length.
/// Within a group, too, the longest comes first.
pub fn alike<T, Kind: Ord>(mut items: Vec<T>, of: impl Fn(&T) -> (Kind, Micros)) -> Vec<Vec<T>> {
    order::sort_by_key(&mut items, |item| Reverse(of(item)));
    let mut groups: Vec<Vec<T>> = Vec::new();
    for item in items {
        let (kind, length) = of(&item);
        let fits = |group: &&mut Vec<T>| {
            let (its_kind, longest) = of(&group[0]);
            its_kind == kind && longest.0 - length.0 <= (longest.0 / 3).max(Micros::from_secs(1).0)
        };
        match groups.last_mut().filter(fits) {
            Some(group) => group.push(item),
            None => groups.push(vec![item]),
        }
    }
    groups
}

/// How a partition is at the end of a run; the worst last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum End {
    InSync,
    /// Some replicas are not in the ISR.
    IsrReduced,
    /// It has no leader, or its leader isn't running.
    NoLeader,
}

/// What happened to one partition.
#[derive(Clone, Copy, Debug)]
pub struct Fared<'a> {
    pub availability: &'a Availability,
    pub lost: u64,
    pub at_risk: u64,
    pub end: End,
}

impl Fared<'_> {
    /// How long it had no working leader, made no progress for `acks=all`, and had an outage of a
    /// producer.
    pub fn times(&self) -> [Micros; 3] {
        let own = self.availability;
        [&own.no_working_leader, &own.stalled, &own.writes_stopped].map(|times| total(times))
    }
}

/// Whether a partition is worth listing. An internal one is only if it was interrupted, and a
/// deleted one never.
pub fn is_listed(run: &Run, own: &Availability) -> bool {
    let was_interrupted = total(&own.no_working_leader).max(total(&own.stalled)) > DELAY;
    !run.metadata().has_deleted(own.partition)
        && (was_interrupted || !run.history().is_internal(own.partition))
}

/// The listed partitions of a finished run in groups, the worst first.
pub fn partitions<'a>(run: &Run, ledger: &'a Ledger) -> Vec<Vec<Fared<'a>>> {
    let mut harmed: SortedMap<PartitionId, (u64, u64)> = SortedMap::new();
    for records in ledger.producers.iter().flat_map(|producer| &producer.runs) {
        let Some(partition) = records.partition else { continue };
        let (lost, at_risk) = harmed.entry(partition).or_default();
        *lost += if records.is_lost() { records.count } else { 0 };
        *at_risk += if records.risk.is_some() { records.count } else { 0 };
    }
    let view = run.view();
    let fared = |availability: &'a Availability| {
        let (lost, at_risk) = harmed.get(&availability.partition).copied().unwrap_or_default();
        let last_outage = availability.no_working_leader.last();
        let end = match view.metadata.partition(availability.partition) {
            _ if last_outage.is_some_and(|(_, until)| *until >= run.now()) => End::NoLeader,
            Some(now) if now.isr.len() < now.replicas.len() => End::IsrReduced,
            _ => End::InSync,
        };
        Fared { availability, lost, at_risk, end }
    };
    alike(ledger.partitions.iter().filter(|own| is_listed(run, own)).map(fared).collect(), |own| {
        let times = own.times();
        let [leaderless, stalled, stopped] = times.map(|time| time > Micros::ZERO);
        let kind =
            (own.lost > 0, own.at_risk > 0, own.end, leaderless, stopped, stalled || stopped);
        (kind, times.into_iter().max().unwrap_or_default())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn close_lengths_of_one_kind_are_one_group() {
        let items =
            vec![(0, 12_700), (0, 30_000), (1, 0), (0, 12_900), (0, 28_000), (0, 500), (0, 0)];
        let groups = alike(items, |(kind, millis)| (*kind, Micros::from_millis(*millis)));
        let expected: [&[(u8, u64)]; 4] = [
            &[(1, 0)],
            &[(0, 30_000), (0, 28_000)],
            &[(0, 12_900), (0, 12_700)],
            &[(0, 500), (0, 0)],
        ];
        assert_eq!(groups, expected);
    }
}
