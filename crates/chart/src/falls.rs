//! Where a partition's high watermark fell, and why.

use crate::claims::{Fall, FallCause};
use highwater_protocol::order;
use highwater_sim::{PartitionHistory, Process};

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
        let ((reached, from), (time, to)) = (marks.get(index - 1), marks.get(index));
        let past = partition.changes_until(time);
        let leader = past.iter().rev().find_map(|own| own.2.registration.leader)?;
        let leads = |index: usize| past[index].2.registration.leader == Some(leader);
        let election = (1..past.len()).rfind(|index| leads(*index) && !leads(index - 1));
        let is_unclean = election.is_some_and(|index| {
            past[index].2.registration.is_elected_uncleanly(&past[index - 1].2.registration)
        });
        let (replica, term) = (partition.replica(leader)?, past[election.unwrap_or(0)].0..time);
        let mut states = replica.states.iter().filter(|own| term.contains(&own.0));
        let mut since = replica.states.iter().filter(|own| (reached..time).contains(&own.0));
        let has_records = replica.log_end_offset.at(time) >= Some(from);
        let cause = if has_records && since.any(|own| own.1.process == Process::Down) {
            FallCause::Checkpoint
        } else if has_records {
            FallCause::EarlierMark
        } else if states.any(|own| own.1.process == Process::Down) {
            FallCause::Restart
        } else if is_unclean {
            FallCause::UncleanElection
        } else {
            FallCause::ShorterLog
        };
        Some(Fall { time, from, to, leader, cause })
    };
    let lower = near.filter(|index| marks.get(*index).1 < marks.get(index - 1).1);
    order::distinct(lower).into_iter().filter_map(fall).collect()
}
