//! Frees the bytes of deleted records, once no log and no message has them any more.

use crate::call::State;
use highwater_protocol::message::Message;
use highwater_protocol::{Micros, PartitionId, Time};
use std::collections::BTreeMap;

/// The least time between two sweeps.
const PAUSE: Micros = Micros::from_millis(100);

#[derive(Default)]
pub(crate) struct Sweeper {
    /// How many of the run's deleted batches were seen.
    seen: usize,
    /// The partitions with bytes to free, each with the number after its last deleted record.
    /// Refused and lost batches below that number go too.
    pending: BTreeMap<PartitionId, u64>,
    not_before: Time,
}

impl Sweeper {
    /// `arrived` are the brokers' answers that haven't become a frame yet.
    pub(crate) fn sweep<'a>(
        &mut self,
        state: &mut State,
        arrived: impl Iterator<Item = &'a Message>,
    ) {
        let State { run, payloads, .. } = state;
        let new = &run.expired()[self.seen..];
        self.seen += new.len();
        for (id, batch) in new.iter().filter(|(_, it)| Some(it.producer) == run.program_node()) {
            let end = self.pending.entry(*id).or_default();
            *end = (batch.first_value + u64::from(batch.count)).max(*end);
        }
        if self.pending.is_empty() || run.now() < self.not_before {
            return;
        }
        self.not_before = run.now() + PAUSE;
        let is_held =
            run.held_values(&|id| self.pending.contains_key(&id), &Vec::from_iter(arrived));
        self.pending.retain(|id, end| payloads.free(*id, *end, &is_held));
    }
}
