//! A partition's run message by message, with a sentence for each step. Where many records are
//! under way at once, the steps stay with one.

use super::ClusterPicture;
use super::rendered::Party;
use super::trips::{Kind, Trip};
use highwater_protocol::{BatchKind, Micros, NodeId, Offset, RecordBatch, Time, order};
use highwater_series::committed;
use highwater_sim::{Run, Series};
use highwater_words::count;
use std::ops::Range;

/// With more produce requests than this nearby, the steps leave out other records.
const BUSY: usize = 8;
/// After the last step of a record, the next record is taken from its start if that is so near.
const NEAR: Micros = Micros::from_millis(50);

#[derive(Clone, PartialEq, Debug)]
pub struct Step {
    /// The instant that shows it: a message is halfway.
    pub time: Time,
    /// When its message was sent.
    pub begins: Time,
    pub text: String,
    /// The offset of the record that is followed.
    record: Option<Offset>,
    /// Its place among the steps of its instant; `None` where stepping begins.
    rank: Option<usize>,
}

impl Step {
    /// Where stepping begins, with the offset of a record to follow.
    pub fn start(time: Time, record: Option<Offset>) -> Step {
        Step { time, begins: time, text: String::new(), record, rank: None }
    }
}

enum Event {
    Moment,
    Append(NodeId),
    Commit(NodeId),
    Message(Trip),
}

/// An event, its instant, and the offsets of its records as far as they are known.
struct Timed {
    time: Time,
    event: Event,
    offsets: Range<Offset>,
}

impl Timed {
    fn is_send(&self) -> bool {
        matches!(&self.event, Event::Message(trip) if trip.kind == Kind::Send)
    }

    /// Whether it is a step whichever record is followed.
    fn is_moment(&self) -> bool {
        match &self.event {
            Event::Message(trip) => matches!(trip.kind, Kind::AskEpoch(_) | Kind::EndEpoch(_)),
            event => matches!(event, Event::Moment),
        }
    }
}

/// When a series grew within a window, and from which value to which.
fn growths(
    series: &Series,
    (from, to): (Time, Time),
) -> impl Iterator<Item = (Time, Range<Offset>)> {
    let mut before = series.at(from).unwrap_or(0);
    let points = series.range(series.count_until(from)..series.count_until(to));
    points
        .map(move |(time, value)| (time, std::mem::replace(&mut before, value)..value))
        .filter(|(_, grown)| !grown.is_empty())
}

impl ClusterPicture {
    /// The step after another one, or the one before it; `None` if there is none.
    pub fn step(&self, run: &Run, from: &Step, forwards: bool) -> Option<Step> {
        let (mut around, reach) = (from.time, self.chosen().traffic.stretch);
        loop {
            let window = (Time(around.0.saturating_sub(reach.0)), (around + reach).min(run.now()));
            let all = self.events(run, window);
            let rank = |index: usize| index - all.partition_point(|own| own.time < all[index].time);
            let is_ahead = |index: &usize| match (all[*index].time, from.rank.map(|_| rank(*index)))
            {
                place if forwards => place > (from.time, from.rank),
                place => place < (from.time, from.rank),
            };
            let mut ahead: Vec<usize> = (0..all.len()).filter(is_ahead).collect();
            if !forwards {
                ahead.reverse();
            }
            let Some(&next) = ahead.first() else {
                around =
                    self.next_activity(run, if forwards { window.1 } else { window.0 }, forwards)?;
                continue;
            };
            let followed = |own: &Timed| from.record.filter(|offset| own.offsets.contains(offset));
            let first = |wanted: &dyn Fn(&Timed) -> bool| {
                ahead.iter().copied().find(|index| wanted(&all[*index]))
            };
            let is_busy = all.iter().filter(|own| own.is_send()).count() > BUSY;
            let same =
                first(&|own| followed(own).is_some()).filter(|_| is_busy || from.rank.is_none());
            let fresh = first(&|own| {
                is_busy && forwards && own.is_send() && own.time <= all[next].time + NEAR
            });
            let goal = same.or(fresh).unwrap_or(next);
            let index = *ahead.iter().find(|index| **index == goal || all[**index].is_moment())?;
            let own = &all[index];
            let record = if own.is_moment() {
                from.record
            } else {
                followed(own).or(own.offsets.clone().next())
            };
            let begins = if let Event::Message(trip) = &own.event { trip.sent() } else { own.time };
            let text = self.sentence(run, own, record.unwrap_or(0));
            return Some(Step { time: own.time, begins, text, record, rank: Some(rank(index)) });
        }
    }

    /// The nearest instant beyond a time around which the history promises a step.
    fn next_activity(&self, run: &Run, time: Time, forwards: bool) -> Option<Time> {
        let (own, history) = (self.history(run), run.history());
        let positions = history.consumers.iter().flat_map(|consumer| &consumer.positions);
        let mut all: Vec<&Series> =
            positions.filter(|own| own.0 == self.partition).map(|own| &own.1).collect();
        all.push(&own.high_watermark);
        all.extend(own.replicas.iter().map(|replica| &replica.log_end_offset));
        let mut times: Vec<Time> = self.moments.iter().map(|moment| moment.time).collect();
        times.extend(history.actions.iter().map(|action| action.0));
        for series in all {
            let past = series.count_until(time);
            times.extend(
                series
                    .range(past.saturating_sub(2)..(past + 1).min(series.len()))
                    .map(|point| point.0),
            );
        }
        match forwards {
            true => times.into_iter().filter(|own| *own > time).min(),
            false => times.into_iter().filter(|own| *own < time).max(),
        }
    }

    /// Ascending by time.
    fn events(&self, run: &Run, window: (Time, Time)) -> Vec<Timed> {
        let (own, trips) =
            (self.history(run), self.chosen().traffic.between(run, window.0, window.1));
        let leader = |time| own.changes_until(time).last()?.2.registration.leader;
        let mut all: Vec<Timed> = self
            .moments
            .iter()
            .map(|moment| Timed { time: moment.time, event: Event::Moment, offsets: 0..0 })
            .collect();
        all.dedup_by_key(|moment| moment.time);
        for replica in &own.replicas {
            let arrived = |kind, time| {
                trips.iter().any(|trip| {
                    (trip.ended, trip.kind, trip.to) == (time, kind, Party::Broker(replica.broker))
                })
            };
            for (time, offsets) in growths(&replica.log_end_offset, window) {
                if leader(time) == Some(replica.broker) || arrived(Kind::Send, time) {
                    all.push(Timed { time, event: Event::Append(replica.broker), offsets });
                }
            }
        }
        let floors = committed::floors(own, &own.high_watermark);
        for (time, offsets) in growths(&own.high_watermark, window) {
            // A new leader first catches up with what is committed already.
            let offsets =
                committed::raised(offsets.start, &floors, Time(time.0.max(1) - 1))..offsets.end;
            all.extend(leader(time).filter(|_| !offsets.is_empty()).map(|leader| Timed {
                time,
                event: Event::Commit(leader),
                offsets,
            }));
        }
        for (index, trip) in trips.iter().enumerate() {
            let time = Time(trip.sent().0.midpoint(trip.stops[1].0.0).max(trip.sent().0 + 1));
            let offsets = self.offsets(run, &trips, index).unwrap_or(0..0);
            all.push(Timed { time, event: Event::Message(trip.clone()), offsets });
        }
        all.retain(|event| (window.0..=window.1).contains(&event.time));
        order::sort_by_key(&mut all, |event| event.time);
        all
    }

    /// The offsets of the records that one of the trips carries, or answers for.
    fn offsets(&self, run: &Run, trips: &[Trip], index: usize) -> Option<Range<Offset>> {
        let (trip, mut earlier) = (&trips[index], trips[..index].iter().rev());
        let is_partner = |other: &&Trip| other.request == trip.request && other.to == trip.from;
        match (trip.kind, trip.to) {
            (Kind::Send, Party::Broker(broker)) => {
                let grown = || {
                    let log = &self
                        .history(run)
                        .replica(broker)
                        .filter(|_| trip.is_taken)?
                        .log_end_offset;
                    growths(log, (Time(trip.ended.0.checked_sub(1)?), trip.ended)).next()
                };
                let answer = trips[index..]
                    .iter()
                    .find(is_partner)
                    .filter(|answer| answer.kind == Kind::Acknowledge);
                let start =
                    answer.map(|answer| answer.offsets.start).or_else(|| Some(grown()?.1.start))?;
                Some(start..start + trip.count())
            }
            (Kind::Acknowledge, _) => Some(
                trip.offsets.start
                    ..trip.offsets.start + earlier.find(is_partner).map_or(1, Trip::count),
            ),
            (Kind::Confirm, _) => Some(
                earlier.find(|copy| copy.kind == Kind::Copy && copy.to == trip.from)?.offsets.start
                    ..trip.offsets.end,
            ),
            _ => Some(trip.offsets.clone()),
        }
    }

    /// What a record is called, such as `record 7 of web`.
    pub fn record_name(&self, run: &Run, record: Option<RecordBatch>, offset: Offset) -> String {
        let producer = record.and_then(|record| run.producer_index(record.producer));
        match (record.map(|own| (own.kind, own.first_value)), producer) {
            (Some((BatchKind::Data | BatchKind::Transactional, value)), Some(producer)) => {
                match &run.schedule().producers[..] {
                    [_] => self.words().only_record(&count(value)),
                    all => self.words().record(&count(value), &all[producer].name),
                }
            }
            (Some((BatchKind::Marker(_), _)), _) => self.words().marker(&count(offset)),
            _ => self.words().state_record(&count(offset)),
        }
    }

    /// `offset` is that of the record to name.
    fn sentence(&self, run: &Run, timed: &Timed, offset: Offset) -> String {
        let (words, Range { start, end }) = (self.words(), timed.offsets.clone());
        let name = |party| self.name_of_party(run, party);
        let with_rest = |record, all: i64| match self.record_name(run, record, offset) {
            name if all > 1 => words.one_of(&name, &count(all)),
            name => name,
        };
        let logged = |broker| {
            let record = run.probe(timed.time, |it| it.record(broker, self.partition, offset));
            // After a loss, a bare number would be taken for the offset.
            let is_shifted = run.schedule().producers.len() == 1
                && record.is_some_and(|it| it.first_value != offset.unsigned_abs());
            with_rest(record.filter(|it| !is_shifted || it.kind != BatchKind::Data), end - start)
        };
        let mut text = match &timed.event {
            Event::Moment => self.caption(timed.time, &super::Motion::Paused).text,
            Event::Append(broker) => words.appends(&name(Party::Broker(*broker)), &logged(*broker)),
            Event::Commit(leader) => words.commits(&count(end), &logged(*leader)),
            Event::Message(trip) => {
                let (from, to) = (&name(trip.from), &name(trip.to));
                let mut sent = trip.batch.iter().flat_map(|run| {
                    (run.base_offset..run.next_offset()).map(|at| run.slice(at, at + 1))
                });
                let records = &match trip.from {
                    Party::Broker(broker) => logged(broker),
                    _ => with_rest(sent.nth(offset.abs_diff(start) as usize), trip.count()),
                };
                let text = match trip.kind {
                    Kind::Send => words.sends(from, records, to),
                    Kind::Copy => words.fetches(to, records, from),
                    Kind::Confirm => words.confirms(from, to, records),
                    Kind::Acknowledge => words.acknowledges(from, records),
                    Kind::Read => words.reads(to, records, from),
                    Kind::Refuse => words.answers_error(from, to),
                    Kind::Heartbeat => words.sends_heartbeat(from),
                    Kind::AskEpoch(epoch) => words.asks_epoch(from, to, &count(epoch)),
                    Kind::EndEpoch(epoch) => words.ends_epoch(from, to, &count(epoch), &count(end)),
                };
                if trip.stops[1].1 < 1.0 { words.held(&text) } else { text }
            }
        };
        if let Some(first) = text.get_mut(..1).filter(|_| self.lang == crate::Lang::En) {
            first.make_ascii_uppercase();
        }
        text
    }
}
