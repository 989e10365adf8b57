//! Snapshots of the world, so that any instant is a short replay away.

use crate::world::World;
use crate::world::layout::Layout;
use core::ops::RangeInclusive;
use highwater_protocol::{FactId, Time};
use std::rc::Rc;

/// Periodic copies of the world. Cloning a world is cheap because logs are runs of batches.
#[derive(Clone, Debug)]
pub(crate) struct Snapshots {
    /// At least this many turns lie between two snapshots.
    pub(crate) interval: u64,
    /// Ascending by turns; the first is the initial state.
    taken: Vec<Snapshot>,
}

#[derive(Clone, Debug)]
struct Snapshot {
    turns: u64,
    /// Without what it shares with other snapshots.
    bytes: u64,
    /// Copies of the run share it.
    world: Rc<World>,
}

/// Turns between snapshots at first. A small world gets them closer, for smooth scrubbing.
const INTERVAL_FIRST: RangeInclusive<u64> = 2_048..=8_192;
/// Within that range, the interval is the size of the world divided by this.
const BYTES_PER_TURN: u64 = 32;
/// At this many snapshots, every other one is dropped. After four million turns, a replay then
/// takes a few milliseconds, in wasm too.
const COUNT_MAX: usize = 256;
/// All snapshots together take at most this many bytes, unless only `COUNT_LEAST` are left.
const BYTES_MAX: u64 = 100_000_000;
const COUNT_LEAST: usize = 4;

impl Snapshots {
    pub(crate) fn new(stage: World) -> Snapshots {
        let first = Snapshot { turns: 0, bytes: stage.bytes(), world: Rc::new(stage) };
        let (least, most) = INTERVAL_FIRST.into_inner();
        let interval = (first.bytes / BYTES_PER_TURN).next_power_of_two().clamp(least, most);
        // Copying a very large world takes longer than that many turns.
        let interval = interval.max((first.bytes / BYTES_PER_TURN / 8).next_power_of_two());
        Snapshots { interval, taken: vec![first] }
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.taken.iter().map(|snapshot| snapshot.bytes).sum()
    }

    /// The number of turns after which the next one is wanted.
    pub(crate) fn due(&self) -> u64 {
        self.taken.last().map_or(0, |last| last.turns) + self.interval
    }

    pub(crate) fn take(&mut self, turns: u64, world: &World) {
        debug_assert!(turns >= self.due(), "not due");
        self.taken.push(Snapshot { turns, bytes: world.bytes(), world: Rc::new(world.clone()) });
        let large = self.taken.len() > COUNT_LEAST && self.bytes() > BYTES_MAX;
        if large || self.taken.len() > COUNT_MAX {
            self.interval *= 2;
            let mut odd = true;
            self.taken.retain(|_| {
                odd = !odd;
                !odd
            });
        }
    }

    /// The schedule's actions have changed from this index on.
    pub(crate) fn expect_action(&mut self, layout: &Layout, index: usize) {
        for snapshot in self.taken.iter_mut().filter(|own| own.world.next_action == index) {
            Rc::make_mut(&mut snapshot.world).expect_action(layout);
        }
    }

    /// The journal has gained the entry with this index.
    pub(crate) fn expect_input(&mut self, layout: &Layout, index: usize) {
        for snapshot in self.taken.iter_mut().rev().take_while(|own| own.world.next_input == index)
        {
            Rc::make_mut(&mut snapshot.world).expect_action(layout);
        }
    }

    /// Drops the snapshots that no instant from `time` on needs, and returns the first that stays.
    pub(crate) fn forget_before(&mut self, time: Time) -> &World {
        let after = self.taken.partition_point(|snapshot| snapshot.world.now < time);
        self.taken.drain(..after.saturating_sub(1));
        &self.taken[0].world
    }

    pub(crate) fn before_fact(&self, fact: FactId) -> &World {
        let after = self.taken.partition_point(|s| s.world.outbox.next_fact() <= fact);
        &self.taken[after.saturating_sub(1)].world
    }

    /// The latest world at or before `time`. It may lack things that happened at that instant.
    pub(crate) fn before(&self, time: Time) -> &World {
        let after = self.taken.partition_point(|snapshot| snapshot.world.now <= time);
        &self.taken[after.saturating_sub(1)].world
    }
}

#[cfg(test)]
mod tests {
    use crate::run::Run;
    use crate::run::tests::failing;
    use crate::world::World;
    use highwater_protocol::PartitionId;
    use highwater_protocol::metadata::MetadataImage;
    use std::collections::BTreeMap;
    use std::rc::Rc;

    fn images(world: &World) -> impl Iterator<Item = &Rc<MetadataImage>> {
        world.processes.iter().filter_map(|process| Some(process.broker()?.image()))
    }

    /// Goal: a large cluster fits into memory. Nodes that have read equally far share their
    /// metadata, and snapshots copy only the logs that have changed.
    #[test]
    fn nodes_and_snapshots_share_what_they_have_in_common() {
        let mut run = Run::new(failing());
        run.finish();
        let Some(snapshots) = &run.snapshots else { unreachable!("it has a history") };
        assert!(snapshots.taken.len() > 3, "{}", snapshots.taken.len());
        let mut known: BTreeMap<i64, &Rc<MetadataImage>> = BTreeMap::new();
        for image in snapshots.taken.iter().flat_map(|snapshot| images(&snapshot.world)) {
            let first = known.entry(image.offset).or_insert(image);
            assert!(Rc::ptr_eq(first, image), "metadata up to {} are there twice", image.offset);
        }
        let images: Vec<_> = known.into_values().collect();
        for pair in images.windows(2) {
            for id in (0..200).map(PartitionId) {
                let [before, after] = [pair[0].partition(id), pair[1].partition(id)];
                let (Some(before), Some(after)) = (before, after) else { continue };
                assert_eq!(Rc::ptr_eq(before, after), before == after, "{id:?}");
            }
        }
    }
}
