//! Where a partition's high watermark fell, and why.

use crate::claims::{Fall, FallCause};
use highwater_protocol::order;
use highwater_sim::PartitionHistory;

/// In order of time. It falls only when a leader takes over or loses records, so only the points
/// around those are looked at.
pub(crate) fn of(partition: &PartitionHistory) -> Vec<Fall> {
    let marks = &partition.high_watermark;
    let cuts = partition.replicas.iter().flat_map(|own| &own.truncations).map(|own| own.0);
    let times = partition.changes.iter().map(|own| own.0).chain(cuts);
    let near = times.flat_map(|time| {
        let next = marks.count_until(time);
        next.saturating_sub(1).max(1)..(next + 2).min(marks.len())
    });
    let fall = |index: usize| {
        let ((_, from), (time, to)) = (marks.get(index - 1), marks.get(index));
        let past = partition.changes_until(time);
        let leader = past.iter().rev().find_map(|own| own.2.registration.leader)?;
        let mut pairs = past.windows(2).map(|pair| [0, 1].map(|it| &pair[it].2.registration));
        let election = pairs
            .rfind(|[before, after]| before.leader != Some(leader) && after.leader == Some(leader));
        let cause =
            match (partition.replica(leader)?.log_end_offset.at(time) < Some(from), election) {
                (false, _) => FallCause::EarlierMark,
                (true, Some([before, after])) if after.is_elected_uncleanly(before) => {
                    FallCause::UncleanElection
                }
                (true, _) => FallCause::ShorterLog,
            };
        Some(Fall { time, from, to, leader, cause })
    };
    let lower = near.filter(|index| marks.get(*index).1 < marks.get(index - 1).1);
    order::distinct(lower).into_iter().filter_map(fall).collect()
}
