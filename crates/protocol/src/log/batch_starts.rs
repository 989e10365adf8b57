//! Where the batches of a log begin. A batch has one checksum, so Kafka never cuts one (R1.2).

use super::batch_store::{BatchStore, Entry};
use crate::types::Offset;

/// Ascending offsets. Batches of equal length share an entry.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct BatchStarts(BatchStore<Stride>);

/// The offsets from `first` to `last`, `step` apart.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct Stride {
    first: Offset,
    last: Offset,
    step: Offset,
}

impl Entry for Stride {
    fn offset(&self) -> Offset {
        self.first
    }
}

impl Stride {
    fn floor(&self, offset: Offset) -> Offset {
        if offset >= self.last { self.last } else { offset - (offset - self.first) % self.step }
    }
}

impl BatchStarts {
    pub(crate) fn push(&mut self, start: Offset) {
        match self.0.last_mut() {
            Some(own) if own.last + own.step == start || own.first == own.last => {
                (own.step, own.last) = (start - own.last, start);
            }
            _ => self.0.push(Stride { first: start, last: start, step: 1 }),
        }
    }

    pub(crate) fn last(&self) -> Option<Offset> {
        self.0.last().map(|own| own.last)
    }

    pub(crate) fn truncate(&mut self, to: Offset) {
        self.0.truncate(self.0.count_before(to));
        if let Some(own) = self.0.last_mut() {
            own.last = own.floor(to - 1);
        }
    }

    /// The start of the batch that has `offset`, and those of all later batches.
    pub(crate) fn since(&self, offset: Offset) -> impl Iterator<Item = Offset> {
        let strides = self.0.iter_from(self.0.count_before(offset + 1).saturating_sub(1));
        strides.flat_map(move |own| {
            (own.floor(offset.max(own.first))..own.last + 1).step_by(own.step as usize)
        })
    }
}
