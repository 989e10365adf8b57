//! Replicas that hold different records at offsets that both consider committed.

use crate::run::Run;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::{NodeId, Offset, PartitionId, RecordBatch};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Divergence {
    pub partition: PartitionId,
    /// Ascending by id.
    pub replicas: [NodeId; 2],
    /// The first and the last offset of each range in which they differ, ascending. Never empty.
    pub offsets: Vec<(Offset, Offset)>,
    /// Whether it stays. Otherwise the replica outside the ISR truncates its log when it returns,
    /// which it does reliably since KIP-279.
    pub is_lasting: bool,
}

impl Run {
    /// Each pair of replicas that differ now, by partition.
    pub fn divergences(&self) -> Vec<Divergence> {
        let mut found = Vec::new();
        for (id, registration) in (0..).zip(&self.world.metadata().partitions) {
            let (partition, Some(registration)) = (PartitionId(id), registration) else { continue };
            let log =
                |index: usize| Some((self.layout.node(index), self.world.log(index, partition)?));
            let logs: Vec<(NodeId, &UnifiedLog)> = self.layout.brokers().filter_map(log).collect();
            for (index, (one, left)) in logs.iter().enumerate() {
                for (other, right) in &logs[index + 1..] {
                    let (offsets, replicas) = (differences(left, right), [*one, *other]);
                    let is_lasting = !self.schedule().features.truncation_asks_own_epochs
                        || replicas.iter().all(|replica| registration.isr.contains(replica));
                    if !offsets.is_empty() {
                        found.push(Divergence { partition, replicas, offsets, is_lasting });
                    }
                }
            }
        }
        found
    }
}

fn differences(one: &UnifiedLog, other: &UnifiedLog) -> Vec<(Offset, Offset)> {
    if one.records() == other.records() {
        return Vec::new();
    }
    let committed = one.high_watermark().min(other.high_watermark());
    let (mut left, mut right) =
        (one.records().iter().peekable(), other.records().iter().peekable());
    let mut found: Vec<(Offset, Offset)> = Vec::new();
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        let from = a.base_offset.max(b.base_offset);
        let end = a.next_offset().min(b.next_offset());
        let last = end.min(committed) - 1;
        if from <= last && record(a, from) != record(b, from) {
            match found.last_mut() {
                Some((_, before)) if *before + 1 == from => *before = last,
                _ => found.push((from, last)),
            }
        }
        let (a_ends, b_ends) = (a.next_offset() == end, b.next_offset() == end);
        if a_ends {
            left.next();
        }
        if b_ends {
            right.next();
        }
    }
    found
}

/// Identifies the record at an offset: by its leader epoch, its producer and its number.
fn record(batch: &RecordBatch, at: Offset) -> (i32, NodeId, u64) {
    (batch.leader_epoch, batch.producer, batch.first_value + (at - batch.base_offset) as u64)
}
