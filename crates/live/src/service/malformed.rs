//! A malformed record that the program doesn't get past, and what waits because of that.

use super::survey::{Survey, Trace, fetches, is_committed, partition_name};
use crate::driver::Driver;
use highwater_explain::message::figures::count;
use highwater_protocol::{Offset, PartitionId};
use highwater_sim::Run;
use highwater_words::Texts;
use std::collections::BTreeSet;

pub(crate) struct Blockage {
    pub place: (PartitionId, Offset),
    /// The first id behind that record.
    pub next: u32,
    waiting: u64,
    /// The partitions that are stuck, without the record's own.
    others: BTreeSet<PartitionId>,
}

impl Blockage {
    /// The first one that was fetched, is not committed, and has no result behind it.
    /// Ids from `first_later` on were fed after the malformed records.
    pub(crate) fn find(survey: &Survey, driver: &Driver, first_later: u32) -> Option<Blockage> {
        let (place, next) = survey.malformed.iter().find_map(|&(id, offset)| {
            let is_behind = |it: &Trace| it.places.iter().any(|own| own.0 == id && own.1 > offset);
            let mut behind = survey.due().filter(|(_, trace)| is_behind(trace));
            let (next, _) = behind.clone().next()?;
            let blocks = !behind.any(|(_, trace)| trace.is_done())
                && !is_committed(driver.run(), (id, offset))
                && !fetches(driver, (id, offset)).is_empty();
            blocks.then_some(((id, offset), next))
        })?;
        let waiting = survey.due().filter(|(_, trace)| trace.waits && !trace.is_done());
        let mut others = survey.stuck_partitions(first_later);
        others.remove(&place.0);
        Some(Blockage { place, next, waiting: waiting.count() as u64, others })
    }

    pub(crate) fn describe(&self, run: &Run, t: &Texts) -> String {
        let (own, offset) = (partition_name(run, self.place.0), self.place.1.to_string());
        let others = Vec::from_iter(self.others.iter().map(|id| partition_name(run, *id)));
        match others.is_empty() {
            true => t.service.blocks_partition(&own, &offset, &count(self.waiting)),
            false => {
                let others = others.join(t.verdict.list);
                t.service.blocks_more(&own, &offset, &count(self.waiting), &others)
            }
        }
    }
}
