//! For how long writes were acknowledged although only one broker had them.

use highwater_protocol::{Acks, Micros, Time};

use super::DELAY;
use crate::{PartitionHistory, Run};

/// Acknowledgements that are closer together than this are judged together.
const GRAIN: Micros = Micros::from_millis(50);

impl Run {
    /// In the worst partition of any producer. The time between two acknowledgements counts if
    /// both had a single copy.
    pub fn time_with_single_copy(&self) -> Micros {
        let partitions = &self.history().partitions;
        let mut worst = Micros::ZERO;
        let producers = self.schedule().producers.iter();
        for (spec, batches) in producers.zip(&self.recorder.notes.acknowledgements) {
            // The last instant that was judged, its result, and the sum so far.
            let mut states = vec![(Time::ZERO, false, Micros::ZERO); partitions.len()];
            for batch in batches.iter().filter(|it| it.time + DELAY <= self.now()) {
                let index = usize::from(batch.partition.0);
                let (last, was_single, sum) = states[index];
                if batch.time.since(last) >= GRAIN {
                    let is_single = is_single(&partitions[index], batch.time, spec.config.acks);
                    let counts = was_single && is_single;
                    let sum = if counts { sum + batch.time.since(last) } else { sum };
                    states[index] = (batch.time, is_single, sum);
                    worst = worst.max(sum);
                }
            }
        }
        worst
    }
}

/// Without `acks=all`, the ISR can be whole while no follower copies anything.
fn is_single(partition: &PartitionHistory, time: Time, acks: Acks) -> bool {
    let before = Time(time.0.saturating_sub(GRAIN.0));
    let logs = partition.replicas.iter().map(|replica| &replica.log_end_offset);
    let growing = logs.filter(|log| log.at(time + DELAY) > log.at(before));
    partition.isr_size.at(time) == Some(1) || acks != Acks::All && growing.count() == 1
}
