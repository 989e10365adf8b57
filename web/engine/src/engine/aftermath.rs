//! Trials that look past the end of a run: when a follower leaves the ISR, and when the
//! consequences of the script's actions end.

use super::run::events;
use highwater_explain::headline::failover;
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_scenario::Plan;
use highwater_sim::pause::pause;
use highwater_sim::{Run, Schedule, Series};

/// A trial ends after so many events, which take a few seconds.
pub(crate) const TRIAL_EVENTS_MAX: u64 = 3_000_000;
/// It goes at most so far past the end of the run.
const REACH: Micros = Micros::from_secs(1_800);
/// How long it waits for work that has no timeout, such as a reassignment.
const LONG: Micros = Micros::from_secs(280);
/// Writes or reads that make no progress for so long have stalled.
const STALL: Micros = Micros::from_secs(5);

struct Trial {
    run: Run,
    /// Events between two pauses.
    slice: u64,
}

impl Trial {
    fn new(plan: &Plan) -> Trial {
        let mut schedule = plan.schedule.clone();
        schedule.end += REACH;
        Trial { run: Run::new(schedule).without_snapshots(), slice: events(plan) }
    }

    /// Returns whether it has reached that time.
    async fn advance_to(&mut self, time: Time) -> bool {
        let run = &mut self.run;
        while run.now() < time {
            let (now, events) = (run.now(), run.events());
            if events > TRIAL_EVENTS_MAX || run.is_cut_short() || now >= run.schedule().end {
                return false;
            }
            run.advance_to(time.min(now + Micros::from_millis(20)), u32::MAX);
            if run.events() / self.slice > events / self.slice {
                pause().await;
            }
        }
        true
    }
}

/// The first instant from `from` on at which a broker is out of a partition's ISR.
pub(crate) async fn leaves_isr(
    plan: &Plan,
    (id, broker): (PartitionId, NodeId),
    from: Time,
) -> Option<Time> {
    let mut trial = Trial::new(plan);
    let limit = from.max(plan.schedule.end) + reaction(&trial.run) * 2;
    while trial.run.now() < limit && trial.advance_to(trial.run.now().max(from) + STALL).await {
        let mut changes = trial.run.history().partition(id)?.changes.iter();
        let left = changes.find(|it| it.0 >= from && !it.2.registration.isr.contains(&broker));
        if let Some((time, ..)) = left {
            return Some(*time);
        }
    }
    None
}

/// A later end for the run, if it ends before the consequences of its actions do.
pub(crate) async fn later_end(plan: &Plan) -> Option<Time> {
    let (schedule, end) = (&plan.schedule, plan.schedule.end);
    let mut next = end.max(schedule.actions.last().map(|it| it.at).max(last_join(schedule))?);
    let mut trial = Trial::new(plan);
    while trial.advance_to(next).await && next < last_consequence(&trial.run) + patience(&trial.run)
    {
        next += STALL;
    }
    let last = last_consequence(&trial.run);
    let later = Time((last + Micros::from_secs(3)).0.next_multiple_of(STALL.0));
    (last + Micros::from_secs(1) > end).then_some(later)
}

/// When the last consumer starts, if that is during the run.
fn last_join(schedule: &Schedule) -> Option<Time> {
    schedule.consumers.iter().map(|it| it.start).filter(|time| *time > Time::ZERO).max()
}

/// How long the cluster can take to notice a failure.
fn reaction(run: &Run) -> Micros {
    let lags = run.schedule().brokers.iter().map(|it| it.config.replica_lag_time_max_ms);
    failover(run.schedule()) + lags.max().unwrap_or_default().min(REACH) * 2
}

/// How long after one consequence another can still come.
fn patience(run: &Run) -> Micros {
    let (schedule, earlier) = (run.schedule(), Time(run.now().0.saturating_sub(STALL.0)));
    let mut longest = if run.is_settled() { Micros::ZERO } else { reaction(run) };
    if run.is_reacting() || run.partitions().any(|it| it.is_reassigning()) {
        longest = longest.max(LONG);
    }
    for (spec, own) in schedule.producers.iter().zip(&run.history().producers) {
        let answered = own.acknowledged.last().unwrap_or(0) + own.refused.last().unwrap_or(0);
        if own.produced.at(earlier) > Some(answered) {
            longest = longest.max(spec.config.delivery_timeout_ms);
        }
        if spec.config.transactional_id.is_some() {
            longest = longest.max(spec.config.transaction_timeout_ms);
        }
    }
    for spec in &schedule.consumers {
        longest = longest.max(spec.config.session_timeout_ms).max(spec.config.request_timeout_ms);
    }
    longest.min(REACH) + STALL * 2
}

/// When something new last happened. What only repeats itself after the last action doesn't count,
/// such as further errors, or a slow follower that keeps leaving and joining the ISR.
fn last_consequence(run: &Run) -> Time {
    let history = run.history();
    let from = history.actions.last().map(|it| it.0).max(last_join(run.schedule()));
    let from = from.unwrap_or(Time::ZERO);
    let mut last = last_new(from, history.controllers.iter().map(|it| (it.0, it.1)));
    for own in &history.brokers {
        last = last.max(last_new(from, own.states.iter().map(|it| (it.0, (it.1, it.2)))));
    }
    for own in &history.partitions {
        let all = own.changes.iter().map(|it| (it.0, &it.2.registration));
        let states = all.map(|(time, it)| (time, (it.leader, it.isr.len(), it.replicas.len())));
        last = last.max(last_new(from, states)).max(resumed(from, &own.high_watermark));
    }
    for own in &history.producers {
        let error = own.refused.reached(own.refused.at(from).unwrap_or(0) + 1, from);
        last = last.max(error.unwrap_or(from)).max(resumed(from, &own.acknowledged));
    }
    for own in history.groups.iter().flat_map(|it| &it.partitions) {
        last = last.max(last_new(from, own.owners.iter().copied()));
        last = last.max(resumed(from, &own.position));
    }
    let reads = history.consumers.iter().flat_map(|it| &it.positions).chain(&history.last_stable);
    reads.map(|(_, series)| resumed(from, series)).fold(last, Time::max)
}

/// When the last state began that is the first of its kind since `from`.
fn last_new<S: PartialEq>(from: Time, states: impl Iterator<Item = (Time, S)>) -> Time {
    let (mut seen, mut last) = (Vec::new(), from);
    for (time, state) in states {
        if time >= from && !seen.contains(&state) {
            seen.push(state);
            last = time;
        }
    }
    last
}

/// When the first stall of a series after `from` ended, or else `from`.
fn resumed(from: Time, series: &Series) -> Time {
    let times = |first: usize| series.range(first.min(series.len())..series.len()).map(|it| it.0);
    let first = series.count_until(from).saturating_sub(1);
    let stall = times(first).zip(times(first + 1)).find(|(one, next)| next.since(*one) > STALL);
    stall.map_or(from, |(_, end)| end)
}
