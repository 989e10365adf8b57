//! Sets of a producer's values, as runs.

use highwater_protocol::hint::likely;

/// A set of numbers as ascending runs `(first, end)`, end exclusive.
///
/// Invariant: runs are not empty and do not touch each other.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct ValueRuns {
    runs: Vec<(u64, u64)>,
}

impl ValueRuns {
    pub(crate) fn insert(&mut self, first: u64, count: u64) {
        if count == 0 {
            return;
        }
        let end = first + count;
        // Values come nearly in order: the last run is extended, or another follows.
        match self.runs.last_mut() {
            Some(last) if likely(last.1 == first) => return last.1 = end,
            Some(last) if last.1 > first => {}
            _ => return self.runs.push((first, end)),
        }
        let from = self.runs.partition_point(|run| run.1 < first);
        let to = from + self.runs[from..].partition_point(|run| run.0 <= end);
        let touched = &self.runs[from..to];
        let first = touched.first().map_or(first, |run| run.0.min(first));
        let end = touched.last().map_or(end, |run| run.1.max(end));
        self.runs.splice(from..to, [(first, end)]);
    }

    pub(crate) fn len(&self) -> u64 {
        self.runs.iter().map(|(first, end)| end - first).sum()
    }

    pub(crate) fn has_any(&self, values: std::ops::Range<u64>) -> bool {
        let next = self.runs.get(self.runs.partition_point(|run| run.1 <= values.start));
        next.is_some_and(|run| run.0 < values.end)
    }

    /// The runs as `(first, count)`.
    pub(crate) fn to_runs(&self) -> Vec<(u64, u64)> {
        self.runs.iter().map(|(first, end)| (*first, end - first)).collect()
    }

    /// The set of `count` numbers from `first` on.
    pub(crate) fn of(first: u64, count: u64) -> ValueRuns {
        let mut runs = ValueRuns::default();
        runs.insert(first, count);
        runs
    }

    pub(crate) fn add(&mut self, other: &ValueRuns) {
        other.runs.iter().for_each(|(first, end)| self.insert(*first, end - first));
    }

    pub(crate) fn within(&self, other: &ValueRuns) -> ValueRuns {
        self.without(&self.without(other))
    }

    pub(crate) fn without(&self, other: &ValueRuns) -> ValueRuns {
        let mut left = ValueRuns::default();
        let start = self.runs.first().map_or(0, |run| run.0);
        let mut others =
            other.runs[other.runs.partition_point(|run| run.1 <= start)..].iter().peekable();
        for &(mut first, end) in &self.runs {
            while first < end {
                while others.next_if(|run| run.1 <= first).is_some() {}
                let (gap_end, next) = match others.peek() {
                    Some(run) => (run.0.clamp(first, end), run.1),
                    None => (end, end),
                };
                left.insert(first, gap_end - first);
                first = next.max(gap_end);
            }
        }
        left
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use std::collections::BTreeSet;

    fn runs(of: &[(u64, u64)]) -> ValueRuns {
        let mut runs = ValueRuns::default();
        of.iter().for_each(|(first, count)| runs.insert(*first, *count));
        runs
    }

    fn set(of: &[(u64, u64)]) -> BTreeSet<u64> {
        of.iter().flat_map(|(first, count)| *first..first + count).collect()
    }

    #[test]
    fn neighbours_merge() {
        assert_eq!(runs(&[(0, 3), (5, 2), (3, 2)]).to_runs(), [(0, 7)]);
        assert_eq!(runs(&[(8, 2), (0, 1), (4, 1)]).to_runs(), [(0, 1), (4, 1), (8, 2)]);
    }

    fn some_runs() -> impl Strategy<Value = Vec<(u64, u64)>> {
        prop::collection::vec((0..60_u64, 0..6_u64), 0..20)
    }

    proptest! {
        /// Compares with sets of single numbers.
        #[test]
        fn runs_are_sets(a in some_runs(), b in some_runs()) {
            let (plain_a, plain_b) = (set(&a), set(&b));
            let (runs_a, runs_b) = (runs(&a), runs(&b));
            prop_assert_eq!(set(&runs_a.to_runs()), plain_a.clone());
            prop_assert_eq!(runs_a.len(), plain_a.len() as u64);
            let apart = runs_a.runs.windows(2).all(|pair| pair[0].1 < pair[1].0);
            prop_assert!(apart, "runs do not touch");
            let left = set(&runs_a.without(&runs_b).to_runs());
            prop_assert_eq!(left, plain_a.difference(&plain_b).copied().collect::<BTreeSet<_>>());
        }
    }
}
