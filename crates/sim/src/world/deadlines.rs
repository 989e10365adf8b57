//! The timers of all nodes: one deadline per node, with fast access to the earliest.

use highwater_protocol::Time;
use highwater_protocol::hint::unlikely;

/// A time and its process. At equal times the lower process index comes first.
type Deadline = (Time, u16);

/// The nodes' next timeouts. A deadline that moves is overwritten, so that there is never a stale
/// one.
#[derive(Clone, Debug)]
pub(crate) struct Deadlines {
    /// By process.
    times: Vec<Time>,
    /// It isn't in the tree: a busy producer's deadline moves all the time, and stays the earliest.
    earliest: Deadline,
    /// A winner tree of the others. Invariant: `tree[i]` is the winner of `tree[2 i]` and `tree[2 i
    /// + 1]`; the leaves are the second half, by process; `tree[0]` is not used.
    tree: Vec<Deadline>,
}

/// In the tree, in place of the earliest deadline and of processes that don't exist.
const ABSENT: Deadline = (Time::NEVER, u16::MAX);

impl Deadlines {
    /// For this number of processes, none of them with a deadline.
    pub(crate) fn new(processes: usize) -> Deadlines {
        let (times, earliest) = (vec![Time::NEVER; processes], (Time::NEVER, 0));
        let tree = vec![ABSENT; 2 * processes.next_power_of_two()];
        let mut deadlines = Deadlines { times, earliest, tree };
        (1..processes as u16).for_each(|process| deadlines.put(process, (Time::NEVER, process)));
        deadlines
    }

    #[inline(always)]
    pub(crate) fn set(&mut self, process: usize, time: Time) {
        if core::mem::replace(&mut self.times[process], time) == time {
            return;
        }
        let deadline = (time, process as u16);
        match deadline.1 == self.earliest.1 {
            true => self.earliest = deadline,
            false => self.put(deadline.1, deadline),
        }
        if unlikely(self.tree[1] < self.earliest) {
            let before = core::mem::replace(&mut self.earliest, self.tree[1]);
            self.put(self.earliest.1, ABSENT);
            self.put(before.1, before);
        }
    }

    #[inline(never)]
    fn put(&mut self, process: u16, mut winner: Deadline) {
        let mut i = self.tree.len() / 2 + usize::from(process);
        while i > 1 {
            self.tree[i] = winner;
            winner = winner.min(self.tree[i ^ 1]);
            i /= 2;
        }
        self.tree[1] = winner;
    }

    pub(crate) fn get(&self, process: usize) -> Time {
        self.times[process]
    }

    pub(crate) fn earliest(&self) -> (Time, usize) {
        (self.earliest.0, usize::from(self.earliest.1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn one_place_or_none_set() {
        let mut one = Deadlines::new(1);
        assert_eq!(one.earliest(), (Time::NEVER, 0));
        one.set(0, Time(4));
        assert_eq!(one.earliest(), (Time(4), 0));
    }

    proptest! {
        /// Compares with a scan of all deadlines.
        #[test]
        fn the_earliest_wins_and_the_lower_place_among_equals(
            processes in 1..20_usize,
            steps in prop::collection::vec((0..20_usize, 0..6_u64), 0..200),
        ) {
            let mut tree = Deadlines::new(processes);
            let mut plain = vec![Time::NEVER; processes];
            for (process, time) in steps {
                let time = if time == 5 { Time::NEVER } else { Time(time) };
                tree.set(process % processes, time);
                plain[process % processes] = time;
                let expected = plain.iter().copied().enumerate().min_by_key(|(_, t)| *t);
                let (time, process) = tree.earliest();
                prop_assert_eq!(Some((process, time)), expected);
            }
        }
    }
}
