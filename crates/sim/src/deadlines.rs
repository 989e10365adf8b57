//! The timers of all nodes: one deadline a node, the earliest always at hand.

use highwater_protocol::Time;

/// A winner tree over the nodes' next timeouts. A deadline that moves is overwritten, so that
/// there is never a stale one. Among equal deadlines the lower machine wins.
#[derive(Clone, Debug)]
pub(crate) struct Deadlines {
    /// Invariant: `tree[i]` is the winner of `tree[2 i]` and `tree[2 i + 1]`; the leaves are the
    /// second half, by machine; `tree[0]` is not used.
    tree: Vec<(Time, u16)>,
}

impl Deadlines {
    /// For this number of machines, none of them with a deadline.
    pub(crate) fn new(machines: usize) -> Deadlines {
        let leaves = machines.next_power_of_two().max(1);
        let mut tree = vec![(Time::NEVER, u16::MAX); 2 * leaves];
        for (machine, leaf) in tree[leaves..].iter_mut().enumerate() {
            leaf.1 = machine as u16;
        }
        for i in (1..leaves).rev() {
            tree[i] = tree[2 * i];
        }
        Deadlines { tree }
    }

    #[inline(always)]
    pub(crate) fn set(&mut self, machine: usize, time: Time) {
        if self.get(machine) != time {
            self.replace(machine, time);
        }
    }

    fn replace(&mut self, machine: usize, time: Time) {
        let mut i = self.tree.len() / 2 + machine;
        let mut winner = (time, machine as u16);
        while i > 1 {
            self.tree[i] = winner;
            winner = winner.min(self.tree[i ^ 1]);
            i /= 2;
        }
        self.tree[1] = winner;
    }

    pub(crate) fn get(&self, machine: usize) -> Time {
        self.tree[self.tree.len() / 2 + machine].0
    }

    pub(crate) fn earliest(&self) -> (Time, usize) {
        let (time, machine) = self.tree[1];
        (time, usize::from(machine))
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
        /// Against the plain way: scan all deadlines.
        #[test]
        fn the_earliest_wins_and_the_lower_place_among_equals(
            machines in 1..20_usize,
            steps in prop::collection::vec((0..20_usize, 0..6_u64), 0..200),
        ) {
            let mut tree = Deadlines::new(machines);
            let mut plain = vec![Time::NEVER; machines];
            for (machine, time) in steps {
                let time = if time == 5 { Time::NEVER } else { Time(time) };
                tree.set(machine % machines, time);
                plain[machine % machines] = time;
                let expected = plain.iter().copied().enumerate().min_by_key(|(_, t)| *t);
                let (time, machine) = tree.earliest();
                prop_assert_eq!(Some((machine, time)), expected);
            }
        }
    }
}
