//! How fast the run's clock goes while it plays: slower around a failure, and much slower while a
//! record is followed. A rate is the run's microseconds in a second of the reader's.

use super::ClusterPicture;
use super::facts::Form;
use super::moments::Gravity;
use super::rendered::Party;
use super::trips::{Kind, Trip};
use highwater_protocol::{Micros, Offset, Time};
use highwater_sim::{Run, Series};

pub(crate) const SECOND: u64 = 1_000_000;
/// How long a reader sees each step of a followed record, at least.
const STEP: u64 = 750_000;
/// How long the page plays at the chosen speed between two followed records.
const REST_SECONDS: u64 = 4;
/// A message that a reader would see for less than this is not drawn: it would only flicker.
const GLIMPSE: u64 = 100_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Reason {
    /// The high watermark has passed the followed record.
    Commit,
    /// It is under way, or an answer for it is.
    Trip(Kind),
    Failure,
}

/// An interval, without its end, that plays at no more than a rate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Slow {
    pub from: Time,
    pub to: Time,
    pub rate: u64,
    pub reason: Reason,
}

impl Slow {
    /// Three seconds for the reader, at a quarter of the `usual` rate.
    fn around(time: Time, usual: u64) -> Slow {
        let (from, to) = (Time(time.0.saturating_sub(usual / 4)), time + Micros(usual / 2));
        Slow { from, to, rate: usual / 4, reason: Reason::Failure }
    }

    fn step(from: Time, length: Micros, reason: Reason) -> Slow {
        Slow { from, to: from + length, rate: (length.0 * SECOND / STEP).max(1), reason }
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Motion {
    /// The clock stands: every message is drawn where it is.
    Paused,
    /// Messages are drawn if they take long enough to be seen.
    Playing(Pace),
}

impl Motion {
    /// The least time of the run that a reader can see.
    pub(super) fn glimpse(&self) -> Micros {
        match self {
            Motion::Paused => Micros::ZERO,
            Motion::Playing(pace) => pace.glimpse(),
        }
    }
}

/// How fast the clock goes at an instant, and why.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Pace {
    /// The run's microseconds in a second.
    pub rate: u64,
    /// The rate where nothing slows it down.
    pub(crate) usual: u64,
    pub(crate) reasons: Vec<Reason>,
}

impl Pace {
    pub(crate) fn at(slows: &[Slow], time: Time, usual: u64) -> Pace {
        let mut pace = Pace { rate: usual, usual, reasons: Vec::new() };
        for slow in slows.iter().filter(|slow| (slow.from..slow.to).contains(&time)) {
            pace.rate = pace.rate.min(slow.rate);
            if let Err(place) = pace.reasons.binary_search(&slow.reason) {
                pace.reasons.insert(place, slow.reason);
            }
        }
        pace
    }

    pub(crate) fn glimpse(&self) -> Micros {
        Micros(self.rate.saturating_mul(GLIMPSE) / SECOND)
    }

    /// A rate that nothing slows down.
    pub fn steady(rate: u64) -> Pace {
        Pace::at(&[], Time::ZERO, rate)
    }
}

/// The next instant after `time` at which the rate may change.
pub(crate) fn next_change(slows: &[Slow], time: Time) -> Option<Time> {
    slows.iter().flat_map(|slow| [slow.from, slow.to]).filter(|edge| *edge > time).min()
}

/// Moves the clock while a [`ClusterPicture`] plays.
#[derive(Default)]
pub struct Player {
    /// The steps of the record that is followed, or will be next.
    journey: Vec<Slow>,
    /// When to choose another record.
    rested: Time,
    /// Where the last frame has left the clock.
    time: Time,
}

impl Player {
    /// The instant that follows `time` after `passed` on the reader's clock. `usual` is the rate
    /// that the reader has chosen. Records are followed only if `follows` says so.
    pub fn advance(
        &mut self,
        (flow, run): (&ClusterPicture, &Run),
        mut time: Time,
        passed: Micros,
        usual: u64,
        follows: bool,
    ) -> Time {
        if time != self.time || !follows {
            *self = Player::default();
        }
        if follows && time >= self.rested {
            self.choose(flow, run, time, usual);
        }
        let slows = self.slows(flow, time, usual);
        let mut left = passed.0;
        while left > 0 {
            let rate = Pace::at(&slows, time, usual).rate;
            let reached = time + Micros((left * rate / SECOND).max(1));
            let change = next_change(&slows, time).filter(|change| *change < reached);
            left = change.map_or(0, |at| left.saturating_sub(at.since(time).0 * SECOND / rate));
            time = change.unwrap_or(reached);
        }
        self.time = time;
        time
    }

    /// Chooses the next record, or the first of a loss if that is about to be sent.
    fn choose(&mut self, flow: &ClusterPicture, run: &Run, time: Time, usual: u64) {
        let lost = flow.losses.next_produced(time);
        let notice = lost.map_or(Time::NEVER, |sent| Time(sent.0.saturating_sub(usual / 4)));
        self.journey = flow.journey(run, lost.filter(|_| notice <= time).unwrap_or(time));
        let end = self.journey.iter().map(|step| step.to + Micros(usual * REST_SECONDS)).max();
        let rested = end.unwrap_or(time + Micros(usual));
        self.rested = if notice > time { rested.min(notice) } else { rested };
    }

    pub fn pace(&self, flow: &ClusterPicture, time: Time, usual: u64) -> Pace {
        Pace::at(&self.slows(flow, time, usual), time, usual)
    }

    /// What may slow the clock down in the second after `time`.
    fn slows(&self, flow: &ClusterPicture, time: Time, usual: u64) -> Vec<Slow> {
        let near = flow.moments.iter().filter(|it| it.time.0.abs_diff(time.0) <= 2 * usual);
        let grave = near.filter(|moment| moment.gravity > Gravity::Note);
        grave.map(|moment| Slow::around(moment.time, usual)).chain(self.journey.clone()).collect()
    }
}

impl ClusterPicture {
    /// The steps of the first record that is sent from `time` on and reaches a broker.
    pub(crate) fn journey(&self, run: &Run, time: Time) -> Vec<Slow> {
        let own = self.history(run);
        let grows = own.replicas.iter().filter_map(|replica| {
            let log = &replica.log_end_offset;
            first_above(log, log.at(time).unwrap_or(0), time, Time::NEVER)
        });
        let Some(from) = grows.min().filter(|_| !matches!(self.form, Form::Grid(_))) else {
            return Vec::new();
        };
        let to = from + Micros(4 * self.chosen().traffic.stretch.0);
        let trips = self.chosen().traffic.between(run, from, to);
        let is_next =
            |trip: &&Trip| trip.kind == Kind::Send && trip.is_taken && trip.sent() >= time;
        let Some(send) = trips.iter().find(is_next) else { return Vec::new() };
        let Party::Broker(broker) = send.to else { return Vec::new() };
        let answer = trips.iter().find(|it| it.to == send.from && it.request == send.request);
        let offset = match answer {
            Some(answer) if answer.kind == Kind::Refuse => None,
            Some(answer) => Some(answer.offsets.start),
            // As with acks=0: the record is known only if the log grew as it arrived.
            None => own.replica(broker).and_then(|replica| {
                let end = |time: Time| replica.log_end_offset.at(time);
                end(Time(send.ended.0 - 1)).filter(|before| end(send.ended) > Some(*before))
            }),
        };
        let mut followed: Vec<&Trip> = [send].into_iter().chain(answer).collect();
        for trip in trips.iter().filter(|trip| trip.sent() >= send.ended) {
            let has_it = offset.is_some_and(|offset| match trip.kind {
                Kind::Copy | Kind::Read => trip.offsets.contains(&offset),
                Kind::Confirm => trip.offsets.end > offset,
                _ => false,
            });
            let is_like = |it: &&Trip| (it.kind, it.from, it.to) == (trip.kind, trip.from, trip.to);
            if has_it && !followed.iter().any(is_like) {
                followed.push(trip);
            }
        }
        // What takes longer is seen anyway, and would hold up an animation.
        followed.retain(|trip| trip.length().0 <= STEP);
        let step = |trip: &Trip| Slow::step(trip.sent(), trip.length(), Reason::Trip(trip.kind));
        let committed = offset.and_then(|it| first_above(&own.high_watermark, it, send.sent(), to));
        // A commit takes no time, so the clock is slowed for a short while after it.
        let commit = committed.map(|time| Slow::step(time, Micros(100), Reason::Commit));
        followed.into_iter().map(step).chain(commit).collect()
    }
}

/// The first point of a series after one time and up to another that is above a value.
fn first_above(series: &Series, value: Offset, after: Time, until: Time) -> Option<Time> {
    let mut points = series.range(series.count_until(after)..series.count_until(until));
    points.find(|(_, own)| *own > value).map(|(time, _)| time)
}
