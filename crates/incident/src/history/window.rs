//! One stretch of an incident. It is cut out last, since lines outside it explain what is inside:
//! a later start shows a crash, and an earlier election shows the leader.

use super::partitions::Partition;
use super::{Incident, Span};

impl Incident {
    /// `None` if the logs have no time in common with the window.
    pub(super) fn within(mut self, window: Span) -> Option<Incident> {
        self.span = overlap(self.span, window)?;
        let (from, to) = self.span;
        self.partitions.iter_mut().for_each(|partition| partition.limit((from, to)));
        self.partitions.retain(Partition::says_anything);
        self.events.retain(|event| (from..=to).contains(&event.time));
        self.elections.retain(|election| election.time <= to);
        let earlier = self.elections.partition_point(|election| election.time <= from);
        self.elections.drain(..earlier.saturating_sub(1));
        self.elections.iter_mut().for_each(|election| election.time = election.time.max(from));
        self.faults.retain(|fault| fault.time <= to && fault.ready.is_none_or(|it| it >= from));
        for fault in &mut self.faults {
            fault.end.take_if(|end| *end > to);
            fault.ready.take_if(|ready| *ready > to);
        }
        for lines in self.activity.values_mut() {
            *lines = lines.iter().filter_map(|it| overlap(*it, (i64::MIN, window.1))).collect();
        }
        self.remarks.retain(|fact| (from..=to).contains(&fact.time));
        self.logged.retain(|_, it| overlap((it.time, it.until), window).is_some());
        self.notices = super::notices::of(&self.logged, &self.files);
        self.holes.retain(|hole| overlap(hole.span, window).is_some());
        self.no_majority.retain(|outage| overlap(outage.span, window).is_some());
        Some(self)
    }
}

impl Partition {
    /// The state in which the window begins gets the window's time.
    fn limit(&mut self, (from, to): Span) {
        let later = self.states.split_off(self.states.partition_point(|state| state.time <= to));
        self.ends_in_gap = later.first().is_some_and(|next| next.follows_gap);
        let earlier = self.states.partition_point(|state| state.time < from);
        self.states.drain(..earlier.saturating_sub(1));
        self.states.retain(|state| state.ends.is_none_or(|end| end >= from));
        if let Some(first) = self.states.first_mut().filter(|first| first.time < from) {
            (first.time, first.follows_gap, first.is_recovering) = (from, false, false);
        }
        self.offsets.retain(|offsets| (from..=to).contains(&offsets.time));
        self.truncations.retain(|cut| (from..=to).contains(&cut.time));
        self.continuity.short_leaders.retain(|(cut, _)| (from..=to).contains(&cut.time));
        self.continuity.resets.retain(|reset| (from..=to).contains(&reset.time));
        self.continuity.unseen.retain(|(time, _)| (from..=to).contains(time));
        self.errors.retain(|fact| overlap((fact.time, fact.until), (from, to)).is_some());
    }
}

fn overlap(one: Span, other: Span) -> Option<Span> {
    Some((one.0.max(other.0), one.1.min(other.1))).filter(|(from, to)| from <= to)
}
