//! What consumer groups skipped and repeated in each partition.

use super::{PartitionAccount, Records, join};
use highwater_protocol::{Micros, PartitionId, order};
use highwater_sim::history::GroupPartition;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{GroupLedger, Interval, Offsets, Repeat, total};
use highwater_sim::{History, Ledger, Series};
use std::cmp::Reverse;

/// One group in one partition.
#[derive(Clone, Debug, Default)]
pub(crate) struct GroupAccount {
    /// Its index in the history.
    pub group: usize,
    /// Ascending by `until`, as are those repeated.
    pub skipped: Vec<Records>,
    pub repeated: Vec<Records>,
    /// Records that it processed after later ones.
    pub reordered: Vec<Records>,
    /// Inputs that it processed, and that are missing from its output.
    pub unwritten: Vec<Records>,
    /// How long it processed nothing although there were records.
    idle: Micros,
}

impl GroupAccount {
    pub(crate) fn by_kind(&self) -> [(Kind, &[Records]); 4] {
        [
            (Kind::Skipped, &self.skipped),
            (Kind::Unwritten, &self.unwritten),
            (Kind::Repeated, &self.repeated),
            (Kind::ProcessedOutOfOrder, &self.reordered),
        ]
    }

    /// How many records it skipped, and how many it repeated.
    pub(crate) fn counts(&self) -> [u64; 2] {
        [&self.skipped, &self.repeated].map(|all| all.iter().map(|records| records.count).sum())
    }
}

fn records(offsets: &Offsets, written: Interval) -> Records {
    let (count, offsets) = (offsets.count(), Some(offsets.bounds()));
    Records { count, offsets, leader: None, written, until: written.1 }
}

/// When the group was at work on the records that it repeated. The ledger's times end later if a
/// paused member gets to them only afterwards.
fn repeating(repeat: &Repeat, position: &Series) -> Interval {
    let ((from, to), (_, end)) = (repeat.times, repeat.offsets.bounds());
    let first = position.count_until(from).saturating_sub(1);
    let mut points = position.range(first..position.count_until(to));
    (from, points.find(|(_, offset)| *offset >= end).map_or(to, |(time, _)| time.max(from)))
}

fn reordered(own: &GroupLedger, id: PartitionId) -> Vec<Records> {
    let here = own.reordered.iter().filter(|(partition, ..)| *partition == id);
    here.map(|&(_, written, count)| Records {
        count,
        offsets: None,
        leader: None,
        written,
        until: written.1,
    })
    .collect()
}

/// Each where the group's committed offset went past it.
fn unwritten(own: &GroupLedger, read: &GroupPartition) -> Vec<Records> {
    let missing =
        own.output.iter().flat_map(|it| &it.missing).filter(|it| it.partition == read.partition);
    let each = missing.filter_map(|offsets| {
        let (time, _) = read.committed.iter().find(|(_, offset)| *offset >= offsets.bounds().1)?;
        Some(records(offsets, (time, time)))
    });
    each.collect()
}

/// Enters each group in the partitions that it reads, the one that fared worst first.
pub(super) fn enter(history: &History, ledger: &Ledger, partitions: &mut [PartitionAccount]) {
    for (group, (recorded, own)) in history.groups.iter().zip(&ledger.groups).enumerate() {
        for read in &recorded.partitions {
            let id = read.partition;
            let Some(partition) = partitions.get_mut(usize::from(id.0)) else { continue };
            let skips = own.skipped.iter().filter(|skip| skip.offsets.partition == id);
            let repeats =
                own.harmful_repeats().iter().filter(|repeat| repeat.offsets.partition == id);
            let idle = own.outages.partitions.iter().find(|(other, _)| *other == id);
            let mut account = GroupAccount {
                group,
                skipped: skips.map(|it| records(&it.offsets, (it.time, it.time))).collect(),
                repeated: repeats
                    .map(|it| records(&it.offsets, repeating(it, &read.position)))
                    .collect(),
                reordered: reordered(own, id),
                unwritten: unwritten(own, read),
                idle: idle.map_or(Micros::ZERO, |(_, intervals)| total(intervals)),
            };
            join(&mut account.skipped);
            join(&mut account.repeated);
            partition.groups.push(account);
        }
    }
    for partition in partitions {
        order::sort_by_key(&mut partition.groups, |own| Reverse((own.counts(), own.idle)));
    }
}
