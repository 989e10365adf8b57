//! The ledger's records by their place in a log: acknowledged, written twice, or out of order.

use highwater_protocol::{Acks, NodeId, Offset, PartitionId, RecordBatch, Time, order};
use highwater_sim::ledger::{Answer, LogPosition, RecordRun};
use highwater_sim::{Ledger, Run};
use std::ops::Range;

/// Records of one producer that follow each other in a log.
pub(crate) struct Written {
    /// The producer, and how far the offsets are from the records' numbers. Two logs have the same
    /// record at an offset if they agree in this.
    pub source: (NodeId, i64),
    pub offsets: Range<Offset>,
    pub since: Time,
    /// Whether the leader answered only once they were committed.
    waits_for_isr: bool,
    pub is_duplicate: bool,
    /// Where the first copy of these records begins.
    pub first_try: Offset,
}

pub(crate) struct Copies {
    /// Ascending by source and offset.
    acknowledged: Vec<Written>,
    /// Duplicates and records out of order, ascending by time.
    pub odd: Vec<Written>,
    /// Records that are in the log although their producer gave up, and when it did.
    pub failed: Vec<(Time, Range<Offset>)>,
    /// For each producer: when its first record was out of order, its number, and the one before
    /// it.
    pub overtaken: Vec<Option<(Time, u64, u64)>>,
}

fn source(batch: &RecordBatch) -> (NodeId, i64) {
    (batch.producer, batch.base_offset - batch.first_value as i64)
}

fn overtaken(runs: &[RecordRun], partition: PartitionId) -> Option<(Time, u64, u64)> {
    let place = |own: &RecordRun| {
        own.place.filter(|place| place.partition == partition && own.presence.is_kept())
    };
    let (late, at) =
        runs.iter().filter(|own| own.out_of_order).find_map(|own| Some((own, place(own)?)))?;
    let before =
        runs.iter().rfind(|own| place(own).is_some_and(|place| place.offset < at.offset))?;
    Some((at.appended?.0, late.first, before.end() - 1))
}

impl Copies {
    pub(crate) fn new(run: &Run, ledger: &Ledger, partition: PartitionId) -> Copies {
        let (mut acknowledged, mut odd, mut failed) = (Vec::new(), Vec::new(), Vec::new());
        for (index, runs) in ledger.writers().enumerate() {
            let spec = run.schedule().producers.get(index);
            let node = spec.map(|_| run.producer_node(index)).or(run.program_node());
            for records in runs.iter().filter(|records| records.partition == Some(partition)) {
                let written = |place: LogPosition, is_duplicate| {
                    Some(Written {
                        source: (node?, place.offset - records.first as i64),
                        offsets: place.offset..place.offset + records.count as Offset,
                        since: place.appended?.0,
                        waits_for_isr: spec.is_some_and(|spec| spec.config.acks == Acks::All),
                        is_duplicate,
                        first_try: records.place?.offset,
                    })
                };
                let first = |is_wanted: bool| written(records.place.filter(|_| is_wanted)?, false);
                acknowledged.extend(first(records.answer == Answer::Acknowledged));
                odd.extend(first(records.out_of_order));
                let kept = first(records.is_failed_but_present()).zip(records.answered);
                failed.extend(kept.map(|(own, answered)| (own.since.max(answered.1), own.offsets)));
                odd.extend(records.copies.iter().filter_map(|copy| written(copy.place, true)));
            }
        }
        order::sort_by_key(&mut acknowledged, |own| (own.source, own.offsets.end));
        order::sort_by_key(&mut odd, |own| own.since);
        let overtaken =
            ledger.producers.iter().map(|own| overtaken(&own.runs, partition)).collect();
        Copies { acknowledged, odd, failed, overtaken }
    }

    /// The offsets of a batch that are acknowledged by `time`, with this high watermark.
    pub(crate) fn acknowledged(
        &self,
        batch: RecordBatch,
        high_watermark: Offset,
        time: Time,
    ) -> impl Iterator<Item = Range<Offset>> {
        let (source, start, end) = (source(&batch), batch.base_offset, batch.next_offset());
        let first = self
            .acknowledged
            .partition_point(|own| (own.source, own.offsets.end) <= (source, start));
        let near = self.acknowledged[first..]
            .iter()
            .take_while(move |own| own.source == source && own.offsets.start < end);
        near.filter(move |own| own.since <= time).map(move |own| {
            let end = if own.waits_for_isr { end.min(high_watermark) } else { end };
            own.offsets.start.max(start)..own.offsets.end.min(end)
        })
    }
}
