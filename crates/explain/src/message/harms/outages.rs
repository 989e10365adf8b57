//! The outages and slow periods of a harm, in words.

use highwater_protocol::{Micros, Time};
use highwater_sim::ledger::harms::{Figure, Owner};
use highwater_sim::ledger::{BREAK, Interval, total};
use highwater_words::{VerdictTexts, count};

use crate::assessment::StatedHarm;
use crate::figures::{rough_duration, rough_instant};

/// With `acks=0`, the usual wait is none at all.
const MEASURABLE: Micros = Micros::from_millis(1);

/// The outages of a harm's figure, in words.
pub(super) struct OutageWords {
    /// `orders/0` or `3 partitions`; `None` if nothing got through in any.
    pub partitions: Option<String>,
    /// `for 8.2 s`
    pub length: String,
}

impl OutageWords {
    pub(super) fn of(harm: &StatedHarm, t: &VerdictTexts) -> Option<OutageWords> {
        let Figure::Outages { intervals, partitions } = &harm.impact.figure else { return None };
        let all = rough_duration(total(intervals));
        // One record that gets through doesn't make two outages.
        let breaks = intervals.array_windows().filter(|[one, next]| next.0.since(one.1) > BREAK);
        let times = breaks.count() + 1;
        let length = match intervals[..] {
            [(_, to)] if *partitions > 1 && to == harm.end => t.for_up_to_the_end(&all),
            [_] if *partitions > 1 => t.for_up_to(&all),
            _ if *partitions > 1 => t.for_up_to_in_all(&all),
            [only] => stretch(only, harm.end, t),
            [(from, _), .., (_, to)] if times == 1 => stretch((from, to), harm.end, t),
            _ if times == 2 => t.for_twice(&all),
            _ => t.for_often(&all, &count(times)),
        };
        let partitions = match *partitions {
            0 => None,
            1 => Some(harm.partition.clone()),
            many => Some(t.partitions(&count(many))),
        };
        Some(OutageWords { partitions, length })
    }
}

fn stretch((from, to): Interval, end_of_run: Time, t: &VerdictTexts) -> String {
    let length = rough_duration(to.since(from));
    match to == end_of_run {
        true => t.for_the_rest(&length, &rough_instant(from)),
        false => t.for_so_long(&length),
    }
}

pub(super) fn of_writes(harm: &StatedHarm, t: &VerdictTexts) -> Option<String> {
    let OutageWords { partitions, length } = OutageWords::of(harm, t)?;
    let text = match (harm.is_only_producer, &partitions) {
        (true, None) => VerdictTexts::write_outage,
        (false, None) => VerdictTexts::write_outage_of,
        (true, Some(_)) => VerdictTexts::write_outage_in,
        (false, Some(_)) => VerdictTexts::write_outage_of_in,
    };
    let partitions = match (&harm.impact.figure, harm.topic_size) {
        (&Figure::Outages { partitions: some @ 2.., .. }, Some(all)) if some < all => {
            t.some_partitions(&count(some), &count(all))
        }
        _ => partitions.unwrap_or_default(),
    };
    Some(text(t, &harm.owner, &partitions, &length))
}

/// That records got through, but waited far too long.
pub(super) fn slowed(harm: &StatedHarm, t: &VerdictTexts) -> Option<String> {
    let Figure::Slowed { amount, longest, usual, is_open } = harm.impact.figure else {
        return None;
    };
    let longest = &rough_duration(longest);
    let wait = match usual.filter(|usual| *usual >= MEASURABLE) {
        Some(usual) if harm.impact.kind.is_time() => t.instead_of(longest, &rough_duration(usual)),
        _ => longest.clone(),
    };
    let time = &rough_duration(Micros(amount));
    let length = &if is_open { t.for_the_last(time) } else { t.for_so_long(time) };
    Some(match harm.impact.kind.owner() {
        Owner::Producer if harm.is_only_producer => t.slow_writes(length, &wait),
        Owner::Producer => t.slow_writes_of(&harm.owner, length, &wait),
        Owner::Group => t.group_behind(&harm.owner, &count(amount), &wait),
        Owner::Consumer | Owner::Partition => t.consumer_behind(&harm.owner, &count(amount), &wait),
    })
}
