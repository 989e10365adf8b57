//! Intervals of time: with a leader, with too few in-sync replicas, with waiting records.

use super::{PartitionHistory, ProducerHistory};
use highwater_protocol::{ChangeCause, FactId, Micros, NodeId, PartitionChange, Time, order};

/// Start and end; the end is not included.
pub type Interval = (Time, Time);

impl PartitionHistory {
    /// Its changes up to a time, that time included.
    pub fn changes_until(&self, time: Time) -> &[(Time, FactId, PartitionChange)] {
        &self.changes[..self.changes.partition_point(|(at, ..)| *at <= time)]
    }

    /// The change in force at a time; none before its creation or after its deletion.
    pub fn change_at(&self, time: Time) -> Option<&(Time, FactId, PartitionChange)> {
        self.changes_until(time).last().filter(|it| it.2.cause != ChangeCause::TopicDeleted)
    }

    /// When its topic was deleted.
    pub fn deleted_at(&self) -> Option<Time> {
        let (time, _, last) = self.changes.last()?;
        (last.cause == ChangeCause::TopicDeleted).then_some(*time)
    }

    /// A time, or that of its deletion if that is earlier.
    pub fn exists_until(&self, time: Time) -> Time {
        self.deleted_at().map_or(time, |deleted| deleted.min(time))
    }

    /// Each leader and its interval, according to the controller, up to a time.
    pub fn leaderships(&self, until: Time) -> Vec<(Interval, Option<NodeId>)> {
        let until = self.exists_until(until);
        let mut leaderships: Vec<(Interval, Option<NodeId>)> = Vec::new();
        for (time, _, change) in self.changes.iter().take_while(|(time, ..)| *time < until) {
            let leader = change.registration.leader;
            match leaderships.last_mut() {
                Some((_, last)) if *last == leader => continue,
                Some((interval, _)) => interval.1 = *time,
                None => {}
            }
            leaderships.push(((*time, until), leader));
        }
        leaderships
    }

    /// Intervals in which the controller had no leader for the partition, up to a time.
    pub fn leaderless(&self, until: Time) -> Vec<Interval> {
        let leaderless = self.leaderships(until).into_iter().filter(|(_, leader)| leader.is_none());
        merged(leaderless.map(|(interval, _)| interval).collect())
    }

    /// Intervals with fewer in-sync replicas than acks=all needs, up to a time.
    pub fn below_min_isr(&self, until: Time) -> Vec<Interval> {
        let (sizes, wanted) = (&self.isr_size, &self.min_insync_replicas);
        let mut times: Vec<Time> = sizes.iter().chain(wanted.iter()).map(|(t, _)| t).collect();
        order::sort(&mut times);
        times.dedup();
        times.retain(|time| *time < self.exists_until(Time::NEVER));
        let ends = times.iter().skip(1).copied().chain([self.exists_until(until)]);
        let is_below = |time: &Time| match (sizes.at(*time), wanted.at(*time)) {
            (Some(size), Some(least)) => size < least,
            _ => false,
        };
        merged(times.iter().copied().zip(ends).filter(|(start, _)| is_below(start)).collect())
    }
}

impl ProducerHistory {
    /// The intervals up to a time, of at least this length, in which records waited and none was
    /// acknowledged.
    pub fn waits(&self, until: Time, least: Micros) -> Vec<Interval> {
        let mut waits = Vec::new();
        let Some((mut last, _)) = self.produced.first_point() else { return waits };
        // One pass over both series: a long run has millions of acknowledgements.
        let mut sent = self.produced.iter().peekable();
        let (mut produced, mut acknowledged) = (0, 0);
        for (time, value) in self.acknowledged.iter().chain([(until, 0)]) {
            while let Some((_, value)) = sent.next_if(|(at, _)| *at <= last) {
                produced = value;
            }
            let has_to = |at, sent| sent > acknowledged + self.refused.at(at).unwrap_or(0);
            let next = sent.peek().copied().filter(|(at, value)| *at < time && has_to(*at, *value));
            let from = if has_to(last, produced) { Some(last) } else { next.map(|(at, _)| at) };
            waits.extend(from.filter(|from| time.since(*from) >= least).map(|from| (from, time)));
            (last, acknowledged) = (time, value);
        }
        waits
    }

    /// At a time, the start of the current wait without any acknowledgement; `None` if no record
    /// waits.
    pub fn waits_since(&self, until: Time) -> Option<Time> {
        let first = self.produced.first_point()?.0;
        let last = self.acknowledged.last_point().map_or(first, |(time, _)| time);
        self.waited_from(last, until)
    }

    /// Between two acknowledgements, the first time at which a record was waiting.
    fn waited_from(&self, from: Time, to: Time) -> Option<Time> {
        let acknowledged = self.acknowledged.at(from).unwrap_or(0);
        let waits = |time| {
            let refused = self.refused.at(time).unwrap_or(0);
            self.produced.at(time).unwrap_or(0) > acknowledged + refused
        };
        if waits(from) {
            return Some(from);
        }
        let next = self.produced.count_until(from);
        let next = (next < self.produced.len()).then(|| self.produced.get(next).0)?;
        (next < to && waits(next)).then_some(next)
    }
}

/// Intervals in order; those that touch are joined.
pub fn merged(mut intervals: Vec<Interval>) -> Vec<Interval> {
    intervals.retain(|(start, end)| start < end);
    order::sort(&mut intervals);
    let mut merged: Vec<Interval> = Vec::new();
    for (start, end) in intervals {
        match merged.last_mut() {
            Some(last) if start <= last.1 => last.1 = last.1.max(end),
            _ => merged.push((start, end)),
        }
    }
    merged
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    /// The same, looked up acknowledgement by acknowledgement.
    fn plain_waits(own: &ProducerHistory, until: Time, least: Micros) -> Vec<Interval> {
        let mut last = own.produced.first_point().expect("records were sent").0;
        let mut waits = Vec::new();
        for time in own.acknowledged.iter().map(|(time, _)| time).chain([until]) {
            let from = own.waited_from(last, time);
            waits.extend(from.filter(|from| time.since(*from) >= least).map(|from| (from, time)));
            last = time;
        }
        waits
    }

    proptest! {
        #[test]
        fn waits_are_found_in_one_pass(
            steps in
                prop::collection::vec((1..9_u64, 0..3_i64, any::<bool>(), any::<bool>()), 1..40),
        ) {
            let mut own = ProducerHistory::default();
            let (mut time, mut produced, mut acknowledged, mut refused) = (Time(0), 0, 0, 0);
            for (later, sent, answers, refuses) in steps {
                time = Time(time.0 + later);
                produced += sent;
                own.produced.push(time, produced);
                if answers && acknowledged + refused < produced {
                    if refuses { refused += 1 } else { acknowledged += 1 }
                    own.refused.push(time, refused);
                    own.acknowledged.push(time, acknowledged);
                }
            }
            let until = Time(time.0 + 3);
            let least = Micros(2);
            prop_assert_eq!(own.waits(until, least), plain_waits(&own, until, least));
        }
    }

    #[test]
    fn stretches_that_touch_are_one() {
        let intervals = |of: &[(u64, u64)]| -> Vec<Interval> {
            of.iter().map(|(start, end)| (Time(*start), Time(*end))).collect()
        };
        let of = intervals(&[(5, 8), (1, 3), (3, 4), (6, 7), (9, 9), (20, 30)]);
        assert_eq!(merged(of), intervals(&[(1, 4), (5, 8), (20, 30)]));
    }
}
