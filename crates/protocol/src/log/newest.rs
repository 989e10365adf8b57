//! The newest few items of a sequence.

/// Up to `N` items, oldest first, in a fixed array. Every append to a log pushes to one of these,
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
    fn len(&self) -> usize {
        usize::from(self.len)
    }

    /// Adds an item. If there is no room, the oldest one is removed.
    #[inline(always)]
    pub(crate) fn push(&mut self, item: T) {
        let at = usize::from(self.last) + 1;
        let at = if at < N { at } else { 0 };
        self.len += u8::from(self.len() < N);
        (self.items[at], self.last) = (item, at as u8);
    }

    pub(crate) fn last(&self) -> Option<&T> {
        self.items.get(usize::from(self.last)).filter(|_| self.len > 0)
    }

    pub(crate) fn last_mut(&mut self) -> Option<&mut T> {
        self.items.get_mut(usize::from(self.last)).filter(|_| self.len > 0)
    }

    pub(crate) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> {
        (0..self.len()).rev().map(|age| &self.items[self.place(age)])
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

    use std::collections::VecDeque;

    #[test]
    fn behaves_like_a_queue_of_limited_length() {
        let (mut newest, mut plain) = (Newest::<u32, 5>::default(), VecDeque::new());
        for item in 0..20 {
            newest.push(item);
            plain.push_back(item);
            plain.retain(|old| old + 5 > item);
            assert!(newest.iter().eq(&plain));
            assert_eq!(newest.last(), plain.back());
        }
    }
}
