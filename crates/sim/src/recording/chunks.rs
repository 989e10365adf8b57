//! A list that grows without moving what it holds.

use highwater_protocol::hint::unlikely;

/// Elements of a chunk.
const CHUNK: usize = 4_096;

/// A list in chunks. A vector reallocates and copies as it grows, which for a run's long series
/// costs as much time and memory as writing them.
///
/// Invariants: all chunks in `full` hold [`CHUNK`] elements; `open` is empty only if all is.
#[derive(Clone, Debug)]
pub(crate) struct Chunks<T> {
    full: Vec<Vec<T>>,
    open: Vec<T>,
}

impl<T> Default for Chunks<T> {
    fn default() -> Self {
        Chunks { full: Vec::new(), open: Vec::new() }
    }
}

impl<T: Copy> Chunks<T> {
    #[inline]
    pub(crate) fn push(&mut self, element: T) {
        // Nothing follows the call, so the usual case need not save any registers.
        if unlikely(self.open.len() == CHUNK) || self.open.len() == self.open.capacity() {
            return self.grow_and_push(element);
        }
        self.open.push(element);
    }

    #[cold]
    #[inline(never)]
    fn grow_and_push(&mut self, element: T) {
        if self.open.len() == CHUNK {
            self.full.push(core::mem::replace(&mut self.open, Vec::with_capacity(CHUNK)));
        }
        self.open.push(element);
    }

    pub(crate) fn pop(&mut self) {
        self.open.pop();
        if self.open.is_empty() {
            self.open = self.full.pop().unwrap_or_default();
        }
    }

    pub(crate) fn len(&self) -> usize {
        self.full.len() * CHUNK + self.open.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    pub(crate) fn get(&self, index: usize) -> T {
        debug_assert!(index < self.len(), "there are that many");
        self.full.get(index / CHUNK).unwrap_or(&self.open)[index % CHUNK]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_a_list() {
        let mut chunks = Chunks::default();
        (0..2 * CHUNK + 1).for_each(|i| chunks.push(i));
        assert!((0..chunks.len()).map(|i| chunks.get(i)).eq(0..2 * CHUNK + 1));
        for len in (CHUNK - 1..=2 * CHUNK).rev() {
            chunks.pop();
            assert_eq!((chunks.len(), chunks.get(len - 1)), (len, len - 1));
        }
        (0..CHUNK - 1).for_each(|_| chunks.pop());
        assert_eq!((chunks.is_empty(), chunks.len()), (true, 0));
    }
}
