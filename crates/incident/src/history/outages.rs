//! When partitions couldn't serve. A time counts only if the logs would show its end.

use super::faults::{Cause, Fault};
use super::partitions::Partition;
use super::states::State;
use super::{Incident, Span};
use crate::fact::Leader;
use crate::time::Millis;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Outage {
    /// The controller had no leader for it.
    Leaderless,
    /// That, or its leader was down or silent.
    LeaderDown,
    /// The same, also where a change is missing that may have ended it.
    AcrossGap,
    /// It is known to have had fewer in-sync replicas than `min.insync.replicas`.
    BelowMinimum,
}

impl Outage {
    pub(crate) const ALL: [Outage; 4] =
        [Outage::Leaderless, Outage::LeaderDown, Outage::AcrossGap, Outage::BelowMinimum];
}

impl Incident {
    /// Whether a change of a partition within this time would be in the logs, and on time.
    fn is_watched(&self, partition: &Partition, state: &State, (from, to): Span) -> bool {
        let is_short = to - from <= 2 * self.cluster.session_timeout();
        let is_seen = || {
            let brokers = partition.brokers();
            let is_sole = brokers.len() == 1 && state.isr.is_some();
            brokers.is_subset(&self.coverage.servers)
                || is_sole && brokers.iter().all(|it| self.activity.contains_key(it))
                || self.coverage.has_metadata
                || state.leader == Leader::None
                    && self.has_sessions_at(to)
                    && self.sharing.is_empty()
                || self.no_majority.iter().any(|it| it.span.0 < to && to <= it.span.1)
        };
        !self.has_hole_in((from, to)) && (is_short || is_seen())
    }

    pub(crate) fn outages(&self, kind: Outage, partition: &Partition) -> Vec<Span> {
        if kind == Outage::BelowMinimum {
            return self.below_minimum(partition);
        }
        // A flapping ISR has as many faults as states, and none of them counts. Nor does a crash
        // that nobody saw, since only its end is known.
        let counts = |it: &&Fault| {
            kind != Outage::Leaderless
                && it.stops_it()
                && it.cause != Cause::Stall
                && it.earliest.is_none()
        };
        let (faults, mut found) = (Vec::from_iter(self.faults.iter().filter(counts)), Vec::new());
        let all = partition.stretches(self.span.1);
        for (state, (from, to), _) in all.filter(|(.., gap)| !gap || kind == Outage::AcrossGap) {
            let is_leaderless = state.leader == Leader::None
                && self.is_watched(partition, state, (from, to))
                && !self.has_candidate(partition, state, (from, to));
            found.extend(is_leaderless.then_some((from, to)));
            let faults = faults.iter().take_while(|fault| fault.time < to);
            for fault in faults.filter(|fault| Some(fault.node) == state.leader.node()) {
                let Some((down, _)) = fault.down_since() else { continue };
                let span = (down.max(from), fault.ready.unwrap_or(to).min(to));
                // A broker that shuts down serves until it has handed over.
                let hands_over = fault.cause == Cause::Stop
                    && fault.end.is_none_or(|end| to < end)
                    && to - fault.time < self.cluster.session_timeout();
                let is_down =
                    span.0 < span.1 && !hands_over && !self.has_hole_in((fault.time, span.1));
                found.extend((is_down && self.is_watched(partition, state, span)).then_some(span));
            }
        }
        found.sort_unstable();
        found
    }

    /// The end of a state's time. If no line ends it, that is the last line of its leader, who
    /// would have logged a change of the ISR.
    fn last_evidence(&self, partition: &Partition, state: &State, (from, to): Span) -> Millis {
        if to < self.span.1 || self.is_watched(partition, state, (from, to)) {
            return to;
        }
        let is_last = partition.states.last().is_some_and(|last| std::ptr::eq(last, state));
        let lines = state.leader.node().and_then(|leader| self.activity.get(&leader)?.last());
        if is_last { lines.map_or(from, |(_, last)| to.min(*last).max(from)) } else { to }
    }

    fn below_minimum(&self, partition: &Partition) -> Vec<Span> {
        let mut found = Vec::new();
        for (state, (from, to), has_gap) in partition.stretches(self.span.1) {
            let to = self.last_evidence(partition, state, (from, to));
            let is_stale =
                state.leader == Leader::None && self.has_candidate(partition, state, (from, to));
            let is_known = !(has_gap || is_stale || self.has_hole_in((from, to)));
            let Some(isr) = state.isr.as_ref().filter(|_| is_known) else {
                continue;
            };
            for (index, (since, least)) in partition.min_isr.iter().enumerate() {
                let until = partition.min_isr.get(index + 1).map_or(to, |next| next.0.min(to));
                let since = if index == 0 { from } else { from.max(*since) };
                found.extend(
                    (isr.len() < *least as usize && since < until).then_some((since, until)),
                );
            }
        }
        found
    }

    /// Whether a broker that could lead came back long before a time's end. Its election is then
    /// missing.
    fn has_candidate(&self, partition: &Partition, state: &State, (from, to): Span) -> bool {
        let can_lead = |id: u32| match state.isr.as_ref().filter(|isr| !isr.is_empty()) {
            Some(isr) => isr.contains(&id),
            None => partition
                .states
                .iter()
                .rfind(|it| it.time <= from && it.leader != Leader::None)
                .is_none_or(|it| it.leader == Leader::Node(id)),
        };
        let later = self.events[self.events.partition_point(|it| it.time <= from)..].iter();
        let end = to - self.cluster.session_timeout();
        later
            .take_while(|it| it.time < end)
            .any(|it| it.what.is_return() && it.node.is_some_and(can_lead))
    }
}
