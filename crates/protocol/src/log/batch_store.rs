//! Batches that are kept for good, in blocks that copies of a log share.

use crate::types::{Offset, RecordBatch};
use std::rc::Rc;

/// Batches of a block. Few, because each snapshot copies the open block of every log that grows.
const BLOCK: usize = 8;
/// Blocks of a shelf.
const SHELF: usize = 32;

type Block<T> = Rc<[T]>;

/// A run of records, or of the starts of batches.
pub(super) trait Entry: Copy {
    fn offset(&self) -> Offset;
}

impl Entry for RecordBatch {
    fn offset(&self) -> Offset {
        self.base_offset
    }
}

/// Batches by offset. Copying them costs a pointer a shelf, those of the last shelf, and the open
/// block, so that looking back at a long run, which keeps many copies of each log, takes little
/// more memory than the run itself.
///
/// Invariants: every block holds exactly [`BLOCK`] batches and every full shelf exactly [`SHELF`]
/// blocks, and they never change; `last` is `None` only if there is nothing at all.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct BatchStore<T> {
    full: Vec<Rc<[Block<T>]>>,
    /// The last shelf, which is not full.
    shelf: Vec<Block<T>>,
    /// Fewer than a block.
    open: Vec<T>,
    /// It may grow, and every append and fetch reads it.
    last: Option<T>,
}

impl<T: Entry> BatchStore<T> {
    pub(crate) fn len(&self) -> usize {
        self.blocks() * BLOCK + self.open.len() + usize::from(self.last.is_some())
    }

    fn blocks(&self) -> usize {
        self.full.len() * SHELF + self.shelf.len()
    }

    fn block(&self, i: usize) -> &Block<T> {
        match self.full.get(i / SHELF) {
            Some(shelf) => &shelf[i % SHELF],
            None => &self.shelf[i - self.full.len() * SHELF],
        }
    }

    pub(crate) fn last(&self) -> Option<&T> {
        self.last.as_ref()
    }

    pub(crate) fn last_mut(&mut self) -> Option<&mut T> {
        self.last.as_mut()
    }

    #[inline(never)] // most batches only extend the last one
    pub(crate) fn push(&mut self, batch: T) {
        let Some(before) = self.last.replace(batch) else { return };
        if self.open.len() == self.open.capacity() {
            self.open.reserve_exact(BLOCK - self.open.len());
        }
        self.open.push(before);
        if self.open.len() == BLOCK {
            self.shelf.push(Rc::from(self.open.as_slice()));
            self.open.clear();
            if self.shelf.len() == SHELF {
                self.full.push(Rc::from(self.shelf.as_slice()));
                self.shelf.clear();
            }
        }
    }

    pub(crate) fn truncate(&mut self, len: usize) {
        if len >= self.len() {
            return;
        }
        // The block with the new last batch becomes the open one.
        let whole = len.saturating_sub(1) / BLOCK;
        if whole < self.blocks() {
            self.open = self.block(whole).to_vec();
            if whole < self.full.len() * SHELF {
                self.shelf = self.full[whole / SHELF][..whole % SHELF].to_vec();
                self.full.truncate(whole / SHELF);
            } else {
                self.shelf.truncate(whole - self.full.len() * SHELF);
            }
        }
        self.open.truncate(len - whole * BLOCK);
        self.last = self.open.pop();
        debug_assert_eq!(self.len(), len);
    }

    pub(crate) fn count_before(&self, offset: Offset) -> usize {
        let is_before = |batch: &T| batch.offset() < offset;
        if self.last.as_ref().is_some_and(is_before) {
            return self.len();
        }
        if self.open.first().is_some_and(is_before) {
            return self.blocks() * BLOCK + self.open.partition_point(is_before);
        }
        let full = self.full.partition_point(|shelf| is_before(&shelf[0][0]));
        let shelf = match self.shelf.first() {
            Some(first) if is_before(&first[0]) => self.shelf.partition_point(|b| is_before(&b[0])),
            _ => 0,
        };
        let blocks = match (full.checked_sub(1), shelf) {
            (None, _) if !self.full.is_empty() => 0,
            (Some(last), 0) => {
                last * SHELF + self.full[last].partition_point(|block| is_before(&block[0]))
            }
            (_, shelf) => self.full.len() * SHELF + shelf,
        };
        let Some(last) = blocks.checked_sub(1) else { return 0 };
        last * BLOCK + self.block(last).partition_point(is_before)
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.iter_from(0)
    }

    pub(crate) fn iter_from(&self, place: usize) -> impl DoubleEndedIterator<Item = &T> {
        (place..self.len()).map(|place| match place.checked_sub(self.blocks() * BLOCK) {
            None => &self.block(place / BLOCK)[place % BLOCK],
            Some(at) => self.open.get(at).or(self.last.as_ref()).expect("there are that many"),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::batch;

    fn batch_store(count: usize) -> BatchStore<RecordBatch> {
        let mut batch_store = BatchStore::default();
        (0..count).for_each(|i| batch_store.push(batch(2 * i as Offset, 2)));
        batch_store
    }

    /// Goal: blocks make no difference. Method: compare with a plain vector, at their borders.
    #[test]
    fn it_is_a_list() {
        let plain: Vec<_> = (0..3 * BLOCK).map(|i| batch(2 * i as Offset, 2)).collect();
        for full in [0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 2 * BLOCK, 3 * BLOCK] {
            for len in [0, 1, BLOCK - 1, BLOCK, BLOCK + 1, 2 * BLOCK, 3 * BLOCK] {
                let len = len.min(full);
                let mut cut = batch_store(full);
                cut.truncate(len);
                assert!(cut.iter().eq(&plain[..len]), "{full} cut to {len}");
                assert_eq!((cut.len(), cut.last()), (len, plain[..len].last()));
                assert_eq!(cut, batch_store(len), "equal content is equal");
                for offset in [0, 1, 2, 2 * BLOCK - 1, 2 * BLOCK, 2 * BLOCK + 1, 9 * BLOCK] {
                    let before = offset.div_ceil(2).min(len);
                    assert_eq!(cut.count_before(offset as Offset), before, "{offset} of {len}");
                    assert!(cut.iter_from(before).eq(&plain[before..len]));
                }
            }
        }
    }

    #[test]
    fn shelves_make_no_difference() {
        const WHOLE: usize = SHELF * BLOCK;
        let lengths = [1, BLOCK + 1, WHOLE, WHOLE + 1, WHOLE + BLOCK + 1, 2 * WHOLE + 7];
        let plain: Vec<_> = (0..2 * WHOLE + 7).map(|i| batch(2 * i as Offset, 2)).collect();
        for full in lengths {
            for len in lengths.into_iter().filter(|len| *len <= full) {
                let mut cut = batch_store(full);
                cut.truncate(len);
                assert_eq!(cut, batch_store(len), "{full} cut to {len}");
                assert!(cut.iter().eq(&plain[..len]));
                for place in lengths.into_iter().chain([0]).filter(|place| *place <= len) {
                    assert_eq!(cut.count_before(2 * place as Offset), place, "{place} of {len}");
                    assert!(cut.iter_from(place).eq(&plain[place..len]));
                }
            }
        }
    }

    /// Goal: a copy costs little and keeps to itself.
    #[test]
    fn copies_share_blocks() {
        let mut one = batch_store(3 * BLOCK);
        let other = one.clone();
        assert!(Rc::ptr_eq(one.block(0), other.block(0)));
        one.truncate(BLOCK / 2);
        one.last_mut().expect("not empty").count = 1;
        assert_eq!(other, batch_store(3 * BLOCK));
    }
}
