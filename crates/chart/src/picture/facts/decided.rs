//! The records of a partition that were written in transactions, and what became of them.

use highwater_protocol::{Offset, PartitionId, Time, order};
use highwater_sim::Ledger;
use highwater_sim::ledger::{RecordRun, TransactionFate};
use std::ops::Range;

pub(crate) struct Transactional {
    pub offsets: Range<Offset>,
    /// When the last stable offset went past them.
    pub stable: Time,
    pub fate: TransactionFate,
}

/// Those that were not simply committed, ascending by offset.
pub(crate) struct Decided(pub Vec<Transactional>);

impl Decided {
    pub(crate) fn new(ledger: &Ledger, partition: PartitionId) -> Decided {
        let all = ledger.writers().flatten();
        let here = all.filter(|it| it.partition == Some(partition) && it.presence.is_kept());
        let unusual = |it: &RecordRun| {
            let fate = it.transaction.filter(|fate| *fate != TransactionFate::Committed)?;
            let offsets = it.place?.offset..it.place?.offset + it.count as Offset;
            Some(Transactional { offsets, stable: it.stable.unwrap_or(Time::NEVER), fate })
        };
        let mut all: Vec<_> = here.filter_map(unusual).collect();
        order::sort_by_key(&mut all, |own| own.offsets.start);
        Decided(all)
    }

    /// Whether the transaction at an offset never gets its marker.
    pub(crate) fn hangs_at(&self, offset: Offset) -> bool {
        self.0
            .iter()
            .any(|own| own.fate == TransactionFate::Hanging && own.offsets.contains(&offset))
    }
}
