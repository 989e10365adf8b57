//! Writes that never stop, but take far too long.

use highwater_protocol::{Micros, Time};

use super::Part;
use crate::ledger::{Answer, Interval, Ledger};
use crate::{Run, Series};

/// Records that keep getting through are slow if they wait for this much longer than usual.
pub const SLOW: Micros = Micros::from_secs(5);

/// How often the backlog is looked at in the first half of a run.
const SAMPLES: u64 = 64;

fn span(intervals: impl Iterator<Item = Interval>) -> Option<Interval> {
    intervals.reduce(|all, next| (all.0.min(next.0), all.1.max(next.1)))
}

/// From the first slow write of a producer to the last, in the partition of the slowest. The amount
/// is the longest wait.
pub(crate) fn slow_writes(run: &Run, ledger: &Ledger, of: u16) -> Option<Part> {
    let producer = &ledger.producers[usize::from(of)];
    let stops = producer.outages.stops();
    let series = span(producer.outages.partitions.iter().flat_map(|(id, outages)| {
        outages.iter().filter(|when| !stops.of_partition(*id).contains(when)).copied()
    }));
    if series.is_none() && !(stops.is_empty() && is_too_slow(run, ledger, of.into())) {
        return None;
    }
    let waits = producer.runs.iter().filter_map(|records| {
        let pending = records.unanswered.then(|| run.now().since(records.produced.0));
        let wait = records.late.map(|late| late.latency()).or(pending)?;
        let when = (records.produced.0, records.answered.map_or(run.now(), |(_, last)| last));
        let is_then = series.is_none_or(|(from, to)| from <= when.1 && when.0 <= to);
        is_then.then_some((wait, records.partition, when))
    });
    let (longest, partition, _) = waits.clone().max()?;
    let when = series.or_else(|| span(waits.map(|(.., when)| when)))?;
    Some(Part { when, ..Part::state(of, partition, longest.0) })
}

/// Where nothing happens, a long wait is that of the script's network, unless the producer falls
/// further and further behind.
fn is_too_slow(run: &Run, ledger: &Ledger, index: usize) -> bool {
    let producer = &ledger.producers[index];
    let history = &run.history().producers[index];
    let pending = producer.runs.iter().find(|records| records.answer == Answer::Pending);
    let waiting = pending.map_or(Micros::ZERO, |records| run.now().since(records.produced.0));
    let backlog = |time: Time| {
        let at = |series: &Series| series.at(time).unwrap_or(0);
        at(&history.produced) - at(&history.acknowledged) - at(&history.refused)
    };
    let earlier = (1..=SAMPLES).map(|step| backlog(Time(run.now().0 / (2 * SAMPLES) * step)));
    let is_growing = 2 * backlog(run.now()) > 3 * earlier.max().unwrap_or(0);
    let is_unusual = is_growing || !run.history().actions.is_empty();
    let usual = producer.usual_wait.chosen + producer.usual_wait.network;
    is_unusual && producer.latency.max.max(waiting) > SLOW + usual
}
