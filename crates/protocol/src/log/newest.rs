//! The newest few items of a sequence.

use crate::hint::likely;

/// Up to `N` items, oldest first, in a fixed array. Every append to a log pushes to two of these,
/// and takes a fifth fewer instructions than with a `VecDeque`.
#[derive(Clone, Debug)]
pub(super) struct Newest<T, const N: usize> {
    items: [T; N],
    /// The place of the newest item. Older ones lie before it, and around the end.
    last: u8,
    len: u8,
}

impl<T: Copy + Default, const N: usize> Default for Newest<T, N> {
    fn default() -> Self {
        Newest { items: [T::default(); N], last: 0, len: 0 }
    }
}

impl<T, const N: usize> Newest<T, N> {
    pub fn len(&self) -> usize {
        usize::from(self.len)
    }

    /// Adds an item. If there is no room, the oldest one is shown to `evict` and removed.
    #[inline(always)]
    pub fn push(&mut self, item: T, evict: impl FnOnce(&T)) {
        let at = usize::from(self.last) + 1;
        let at = if at < N { at } else { 0 };
        match likely(self.len() == N) {
            true => evict(&self.items[at]),
            false => self.len += 1,
        }
        (self.items[at], self.last) = (item, at as u8);
    }

    pub fn pop(&mut self) {
        if self.len > 0 {
            (self.last, self.len) = (self.place(1) as u8, self.len - 1);
        }
    }

    pub fn first(&self) -> Option<&T> {
        self.iter().next()
    }

    pub fn last(&self) -> Option<&T> {
        self.items.get(usize::from(self.last)).filter(|_| self.len > 0)
    }

    pub fn last_mut(&mut self) -> Option<&mut T> {
        self.items.get_mut(usize::from(self.last)).filter(|_| self.len > 0)
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        self.iter_last(self.len())
    }

    /// The newest `count` items, oldest first.
    pub fn iter_last(&self, count: usize) -> impl DoubleEndedIterator<Item = &T> {
        (0..count.min(self.len())).rev().map(|age| &self.items[self.place(age)])
    }

    fn place(&self, age: usize) -> usize {
        (usize::from(self.last) + N - age) % N
    }
}

impl<T: PartialEq, const N: usize> PartialEq for Newest<T, N> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<T: Eq, const N: usize> Eq for Newest<T, N> {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::random::SplitMix64;
    use std::collections::VecDeque;

    #[test]
    fn behaves_like_a_queue_of_limited_length() {
        let (mut newest, mut plain) = (Newest::<u32, 5>::default(), VecDeque::new());
        let mut random = SplitMix64::new(1);
        for item in 0..1_000 {
            if random.below(5) < 3 {
                let mut evicted = None;
                newest.push(item, |oldest| evicted = Some(*oldest));
                plain.push_back(item);
                assert_eq!(evicted, (plain.len() > 5).then(|| plain.pop_front()).flatten());
            } else {
                newest.pop();
                plain.pop_back();
            }
            assert!(newest.iter().eq(&plain));
            assert!(newest.iter_last(2).eq(plain.range(plain.len().saturating_sub(2)..)));
            assert_eq!((newest.first(), newest.last()), (plain.front(), plain.back()));
        }
    }
}
