//! Compares the changes of the logs with those of a run, partition by partition and in order.

use super::clock::{Clock, written};
use super::stage::{Part, Stage};
use crate::report::Writer;
use crate::time::{Millis, SECOND};
use highwater_protocol::{NodeId, Time};
use highwater_sim::{PartitionHistory, Run};

/// Of one partition. Comparing takes the square of this.
const CHANGES_MAX: usize = 1_000;

/// A leader and an ISR in ascending order, in the script's ids.
type Shape = (Option<NodeId>, Vec<NodeId>);

pub(crate) struct Change {
    partition: String,
    shape: Shape,
    real: Millis,
    /// When to check it: while the run has it, or else when the logs do.
    at: String,
    is_reproduced: bool,
}

pub(crate) struct Comparison {
    pub changes: Vec<Change>,
    extra: usize,
}

impl Comparison {
    pub(crate) fn of(stage: &Stage, clock: &Clock, run: &Run) -> Comparison {
        let mut all = Comparison { changes: Vec::new(), extra: 0 };
        for (part, history) in stage.parts.iter().zip(&run.history().partitions) {
            let mut simulated = simulated(history, run.now());
            let start = simulated.remove(0).0;
            let observed = observed(stage, part, clock, start);
            let pairs = common(&observed, &simulated, |one, other| one.0 == other.0);
            all.extra += simulated.len() - pairs.iter().flatten().count();
            for ((shape, real, at), pair) in observed.into_iter().zip(pairs) {
                let at = pair.map_or(written(at), |index| simulated[index].1.clone());
                let (partition, is_reproduced) = (part.name.clone(), pair.is_some());
                all.changes.push(Change { partition, shape, real, at, is_reproduced });
            }
        }
        all.changes.sort_by_key(|change| change.real);
        all
    }

    /// How many changes only the logs have, and how many only the run has.
    pub(crate) fn differences(&self) -> (usize, usize) {
        (self.changes.iter().filter(|change| !change.is_reproduced).count(), self.extra)
    }

    /// Two `expect` lines for each observed change.
    pub(crate) fn lines(&self, writer: &Writer) -> String {
        let lines = self.changes.iter().map(|change| {
            let Change { partition, shape: (leader, isr), at, .. } = change;
            let leader = leader.map_or("none".to_owned(), |id| id.to_string());
            let isr: Vec<String> = isr.iter().map(NodeId::to_string).collect();
            let isr =
                if isr.is_empty() { "none".to_owned() } else { format!("[{}]", isr.join(",")) };
            let remark = if change.is_reproduced { "" } else { writer.t.not_reproduced };
            let time = writer.time(change.real);
            format!(
                "expect leader of {partition} = {leader} at {at} # {time} {remark}\n\
                 expect isr of {partition} = {isr} at {at}\n"
            )
        });
        let heading = format!("\n# {}\n", writer.t.replay_expects);
        [heading].into_iter().filter(|_| !self.changes.is_empty()).chain(lines).collect()
    }
}

/// The states after `start`, each with its real time and its time in the replay.
fn observed(
    stage: &Stage,
    part: &Part,
    clock: &Clock,
    start: Shape,
) -> Vec<(Shape, Millis, Millis)> {
    let states = part.real.states.iter().filter_map(|state| {
        let (leader, isr) = state.whole()?;
        let id = |real: &u32| stage.brokers.get(real).copied();
        let mut isr: Vec<NodeId> = isr.iter().filter_map(id).collect();
        isr.sort_unstable();
        Some(((leader.node().as_ref().and_then(id), isr), state.time, clock.at(state.time)?))
    });
    let mut all: Vec<_> = [(start, 0, 0)].into_iter().chain(states).collect();
    all.dedup_by(|next, kept| next.0 == kept.0);
    all.into_iter().skip(1).take(CHANGES_MAX).collect()
}

/// The run's states, each with a time at which it holds.
fn simulated(history: &PartitionHistory, end: Time) -> Vec<(Shape, String)> {
    let mut states: Vec<(Shape, Time)> = Vec::new();
    for (time, _, change) in &history.changes {
        let mut isr = change.registration.isr.clone();
        isr.sort_unstable();
        // No `expect` can see a state that lasts no time.
        let is_first = states.len() == 1;
        states.pop_if(|(_, since)| since == time && !is_first);
        let shape = (change.registration.leader, isr);
        if states.last().is_none_or(|(last, _)| *last != shape) {
            states.push((shape, *time));
        }
    }
    let ends: Vec<Time> = states.iter().skip(1).map(|(_, time)| *time).chain([end]).collect();
    let each = states.into_iter().zip(ends).take(CHANGES_MAX);
    each.map(|((shape, from), to)| (shape, within(from, to))).collect()
}

/// A round time soon after `from`, and before `to`.
fn within(from: Time, to: Time) -> String {
    let (first, last) = ((from.0 / 1_000) as Millis, (to.0 / 1_000) as Millis);
    let round = [SECOND, 100, 10, 1].map(|step| (first / step + 1) * step);
    match round.into_iter().find(|time| *time < last) {
        Some(time) => written(time),
        None => format!("{}us", from.0.midpoint(to.0)),
    }
}

/// A longest common subsequence: for each of `one`, its index in `other`.
fn common<A, B>(one: &[A], other: &[B], same: impl Fn(&A, &B) -> bool) -> Vec<Option<usize>> {
    let mut longest = vec![vec![0_u16; other.len() + 1]; one.len() + 1];
    for (i, a) in one.iter().enumerate().rev() {
        for (j, b) in other.iter().enumerate().rev() {
            let apart = longest[i + 1][j].max(longest[i][j + 1]);
            longest[i][j] = if same(a, b) { longest[i + 1][j + 1] + 1 } else { apart };
        }
    }
    let (mut pairs, mut i, mut j) = (vec![None; one.len()], 0, 0);
    while i < one.len() && j < other.len() {
        if same(&one[i], &other[j]) {
            pairs[i] = Some(j);
            (i, j) = (i + 1, j + 1);
        } else if longest[i + 1][j] >= longest[i][j + 1] {
            i += 1;
        } else {
            j += 1;
        }
    }
    pairs
}
