//! The event queue: small keys in order of time. The items themselves are stored in slabs.
//!
//! A cluster has tens of items in transit, and what is sent now mostly arrives after what was sent
//! before. So the earliest few are kept as a sorted ring, filled from the back, and only what does
//! not fit goes to a heap. Timers are not in here (see [`crate::world::deadlines`]), so nothing in
//! the queue is ever stale.

use crate::world::connections::{ConnectionIndex, Direction, NO_CONNECTION};
use highwater_protocol::Time;
use highwater_protocol::hint::unlikely;
use highwater_protocol::slab::Slot;
use std::cmp::Ordering;
use std::collections::BinaryHeap;

/// One entry of the queue; `sequence` counts the sends of a run and breaks ties.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    pub(crate) time: Time,
    /// The order in which items were sent; unique.
    pub(crate) sequence: u64,
    pub(crate) payload: Payload,
    pub(crate) route: Route,
}

impl Entry {
    /// In which order entries are due, as one number.
    fn key(&self) -> u128 {
        u128::from(self.time.0) << 64 | u128::from(self.sequence)
    }
}

impl Ord for Entry {
    /// Reversed, because the standard heap yields its greatest.
    fn cmp(&self, other: &Entry) -> Ordering {
        other.key().cmp(&self.key())
    }
}

impl PartialOrd for Entry {
    fn partial_cmp(&self, other: &Entry) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// The queue: earliest first, then in the order of sending.
#[derive(Clone, Debug)]
pub(crate) struct Queue {
    /// The earliest entries: `len` of them, ascending, from `head` on and around the end.
    ///
    /// Invariant: none is later than anything in `rest`; not empty unless `rest` is empty too.
    /// Unused slots have the time [`Time::NEVER`].
    ring: [Entry; RING],
    head: usize,
    len: usize,
    rest: BinaryHeap<Entry>,
    sequence: u64,
}

/// As many entries as are worth sorting by insertion; a power of two.
const RING: usize = 64;

impl Default for Queue {
    fn default() -> Self {
        let payload = Payload::Delivery(0);
        let nothing = Entry { time: Time::NEVER, sequence: 0, payload, route: Route::outside(0) };
        let (head, len, sequence) = (0, 0, 0);
        Queue { ring: [nothing; RING], head, len, rest: BinaryHeap::new(), sequence }
    }
}

impl Queue {
    /// The sequence number for the next item.
    pub(crate) fn next_sequence(&mut self) -> u64 {
        self.sequence += 1;
        self.sequence
    }

    /// Queues an item that already has its sequence number.
    #[inline(always)]
    pub(crate) fn push(&mut self, entry: Entry) {
        debug_assert!(entry.sequence <= self.sequence, "the sequence is this queue's own");
        debug_assert!(entry.time < Time::NEVER, "what never comes is not queued");
        if unlikely(self.len == RING || !self.rest.is_empty()) && self.overflow(entry) {
            return;
        }
        let mut i = self.len;
        while i > 0 {
            let before = self.ring[self.at(i - 1)];
            if before.key() < entry.key() {
                break;
            }
            self.ring[self.at(i)] = before;
            i -= 1;
        }
        self.ring[self.at(i)] = entry;
        self.len += 1;
    }

    /// Puts an entry on the heap if it belongs there, and returns whether it did. Otherwise makes
    /// room for it in the ring.
    #[inline(never)]
    fn overflow(&mut self, entry: Entry) -> bool {
        let is_full = self.len == RING;
        let bound = if is_full { Some(&self.ring[self.at(RING - 1)]) } else { self.rest.peek() };
        let is_late = bound.is_some_and(|bound| bound.key() < entry.key());
        if is_late {
            self.rest.push(entry);
        } else if is_full {
            self.len -= 1;
            self.rest.push(self.ring[self.at(self.len)]);
        }
        is_late
    }

    pub(crate) fn first(&self) -> Option<&Entry> {
        (self.len > 0).then(|| &self.ring[self.at(0)])
    }

    /// When the next item is due; [`Time::NEVER`] if none is.
    pub(crate) fn next_time(&self) -> Time {
        self.ring[self.at(0)].time
    }

    pub(crate) fn pop(&mut self) -> Option<Entry> {
        if self.len == 0 {
            return None;
        }
        let entry = self.ring[self.at(0)];
        self.ring[self.at(0)].time = Time::NEVER;
        self.head += 1;
        self.len -= 1;
        if unlikely(!self.rest.is_empty()) && self.len == 0 {
            self.refill();
        }
        Some(entry)
    }

    pub(crate) fn len(&self) -> usize {
        self.len + self.rest.len()
    }

    /// All entries, in arbitrary order.
    pub(crate) fn entries(&self) -> impl Iterator<Item = &Entry> {
        (0..self.len).map(|i| &self.ring[self.at(i)]).chain(self.rest.iter())
    }

    #[cold]
    pub(crate) fn retain(&mut self, stays: impl Fn(&Entry) -> bool) {
        let kept: Vec<Entry> = std::iter::from_fn(|| self.pop()).filter(stays).collect();
        kept.into_iter().for_each(|entry| self.push(entry));
    }

    #[cold]
    fn refill(&mut self) {
        while self.len < RING / 2
            && let Some(entry) = self.rest.pop()
        {
            let at = self.at(self.len);
            self.ring[at] = entry;
            self.len += 1;
        }
    }

    fn at(&self, i: usize) -> usize {
        (self.head + i) % RING
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Payload {
    Message(Slot),
    /// In the world's slab of everything else.
    Delivery(Slot),
}

/// Where something arrives, and how: by a connection in one direction, or from outside.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Route {
    /// [`NO_CONNECTION`] from outside.
    index: ConnectionIndex,
    process: u16,
    direction: Direction,
}

impl Route {
    pub(crate) fn along(index: ConnectionIndex, direction: Direction, process: usize) -> Route {
        Route { index, process: process as u16, direction }
    }

    pub(crate) fn outside(process: usize) -> Route {
        Route::along(NO_CONNECTION, Direction::Server, process)
    }

    /// The connection and the direction, unless it comes from outside.
    pub(crate) fn connection(self) -> Option<(ConnectionIndex, Direction)> {
        (self.index != NO_CONNECTION).then_some((self.index, self.direction))
    }

    pub(crate) fn process(self) -> usize {
        usize::from(self.process)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    fn entry(time: u64, sequence: u64, slot: Slot) -> Entry {
        let (time, payload) = (Time(time), Payload::Delivery(slot));
        Entry { time, sequence, payload, route: Route::outside(0) }
    }

    #[test]
    fn an_entry_takes_32_bytes() {
        assert_eq!(size_of::<Entry>(), 32);
    }

    #[test]
    fn equal_times_keep_the_order_of_sending() {
        let mut queue = Queue::default();
        for (time, slot) in [(5, 0), (3, 1), (5, 2), (3, 3)] {
            let sequence = queue.next_sequence();
            queue.push(entry(time, sequence, slot));
        }
        assert_eq!(queue.next_time(), Time(3));
        let order: Vec<Payload> = std::iter::from_fn(|| queue.pop()).map(|e| e.payload).collect();
        assert_eq!(order, [1, 3, 0, 2].map(Payload::Delivery));
        assert_eq!((queue.len(), queue.next_time()), (0, Time::NEVER));
    }

    #[test]
    fn an_item_queued_again_keeps_its_place() {
        let mut queue = Queue::default();
        let (first, second) = (queue.next_sequence(), queue.next_sequence());
        queue.push(entry(9, second, 2));
        queue.push(entry(9, first, 1));
        assert_eq!(queue.pop().map(|e| e.payload), Some(Payload::Delivery(1)));
    }

    proptest! {
        /// Compares with the standard heap, for short and long queues.
        #[test]
        fn the_queue_is_a_heap(
            steps in prop::collection::vec((any::<bool>(), 0..50_u64), 0..400),
            bias in 0..4_u64,
        ) {
            let mut queue = Queue::default();
            let mut plain = BinaryHeap::new();
            for (take, time) in steps {
                if take && time % 4 >= bias {
                    prop_assert_eq!(queue.pop(), plain.pop());
                } else {
                    let sequence = queue.next_sequence();
                    queue.push(entry(time, sequence, 0));
                    plain.push(entry(time, sequence, 0));
                }
                prop_assert_eq!(queue.len(), plain.len());
                prop_assert_eq!(queue.entries().count(), plain.len());
                let next = plain.peek().map_or(Time::NEVER, |entry: &Entry| entry.time);
                prop_assert_eq!(queue.next_time(), next);
            }
            while let Some(entry) = plain.pop() {
                prop_assert_eq!(queue.pop(), Some(entry));
            }
        }
    }
}
