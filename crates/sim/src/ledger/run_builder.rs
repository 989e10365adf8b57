//! Finds the times of everything that makes up the fate of a piece.

use super::locations::LogRange;
use super::notes::Acknowledgements;
use super::pieces::{AnsweredRange, Piece};
use super::transactions::Mark;
use super::{
    Answer, Copy, DELAY, LateRecord, LogPosition, Loss, Presence, RecordRun, Sources, Span, losses,
};
use crate::pause::pause;
use crate::recording::series::Series;
use crate::recording::trace::TraceEvent;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::order;
use highwater_protocol::transaction::Decision;
use highwater_protocol::{Event, FactId, NodeId, PartitionId, Time};

impl Sources<'_> {
    /// Adds the fate of a piece: one run, or several if only a part was committed or read.
    pub(super) async fn add_runs(
        &self,
        producer: usize,
        piece: &Piece,
        responses: &[AnsweredRange],
        runs: &mut Vec<RecordRun>,
    ) {
        let (loss, until) = self.loss(piece);
        let node = self.layout.producer_node(producer);
        let mut first = piece.first;
        let whole = piece.place.map(|range| self.place(range, piece.end - first));
        for end in self.ends(piece, whole, until) {
            let place = match (first, end) == (piece.first, piece.end) {
                true => whole,
                false => piece.place.map(|range| self.place(range.from(first), end - first)),
            };
            let produced = (self.sent(producer, first), self.sent(producer, end - 1));
            let mut run = self.run((node, produced), piece, (first, end), place, until);
            let acknowledgements = &self.notes.acknowledgements[producer];
            (run.answered, run.refusal) = answered(responses, acknowledgements, (first, end));
            run.loss = loss.clone();
            if piece.response.late {
                run.late = self.slowest(producer, piece, responses, (first, end)).await;
            }
            runs.push(run);
            first = end;
        }
    }

    /// How a piece was lost, if it is gone, and until when its records counted.
    pub(super) fn loss(&self, piece: &Piece) -> (Option<Loss>, Time) {
        let place = piece.place.filter(|_| piece.presence == Presence::Gone);
        let loss = place.map(|range| losses::loss(self, &range, &piece.uncounted));
        let until = loss.as_ref().and_then(|loss| Some(loss.election?.time));
        (loss, until.unwrap_or(self.history.now))
    }

    /// The record that waited longest for its acknowledgement, of the values `(first, end)`.
    async fn slowest(
        &self,
        producer: usize,
        piece: &Piece,
        responses: &[AnsweredRange],
        values: (u64, u64),
    ) -> Option<LateRecord> {
        let acknowledgements = &self.notes.acknowledgements[producer];
        let mut slowest: Option<(u64, LateRecord)> = None;
        for (count, (part, (_, _, response))) in parts(responses, values).enumerate() {
            if count > 0 {
                pause().await;
            }
            for (values, acknowledged) in response.batches(part.0..part.1, acknowledgements) {
                let value = values.start;
                let produced = self.sent(producer, value);
                let record = LateRecord { produced, appended: None, acknowledged };
                if slowest.is_none_or(|(_, known)| known.latency() < record.latency()) {
                    slowest = Some((value, record));
                }
            }
        }
        let (value, record) = slowest?;
        let appended = piece.place.and_then(|range| self.place(range.from(value), 1).appended);
        Some(LateRecord { appended: appended.map(|(time, _)| time), ..record })
    }

    /// The values where the high watermark stopped, where a consumer began or stopped, and the
    /// end of the piece.
    fn ends(&self, piece: &Piece, place: Option<LogPosition>, until: Time) -> Vec<u64> {
        let mut ends = vec![piece.end];
        if let Some(place) = place.filter(|_| piece.end > piece.first + 1) {
            let from = place.appended.map_or(until, |(from, _)| from);
            let passing = self.passing(place.partition);
            let stops = passing.flat_map(|(consumer, rising)| {
                let start = consumer.zip(rising.first_point());
                let start = start.filter(|(consumer, (time, _))| self.has_jumped(*consumer, *time));
                let start = start.map(|(_, (_, offset))| offset);
                rising.tops(from, until).chain(start)
            });
            let value = |offset: i64| piece.first.checked_add_signed(offset - place.offset);
            ends.extend(stops.filter_map(value));
        }
        ends.retain(|end| (piece.first + 1..=piece.end).contains(end));
        order::sort(&mut ends);
        ends.dedup();
        ends
    }

    /// Whether a consumer's position moved at an instant without its reading a record.
    fn has_jumped(&self, consumer: u16, time: Time) -> bool {
        let read = &self.history.consumers[usize::from(consumer)].read;
        read.at(time) == read.at(Time(time.0.saturating_sub(1)))
    }

    /// What advances over a partition's records: the high watermark, and consumers by their index.
    fn passing(&self, partition: PartitionId) -> impl Iterator<Item = (Option<u16>, &Series)> {
        let history = self.history;
        let own = history.partitions.get(usize::from(partition.0));
        let readers = history.consumers.iter().zip(0..).filter_map(move |(own, consumer)| {
            // A consumer's partitions are numbered in a row.
            let index = partition.0.checked_sub(own.positions.first()?.0.0)?;
            Some((Some(consumer), &own.positions.get(usize::from(index))?.1))
        });
        own.map(|own| (None, &own.high_watermark)).into_iter().chain(readers)
    }

    /// The fate of the values `(first, end)` of a piece, whose records counted until then.
    pub(super) fn run(
        &self,
        (producer, produced): (NodeId, Span),
        piece: &Piece,
        (first, end): (u64, u64),
        place: Option<LogPosition>,
        until: Time,
    ) -> RecordRun {
        let count = end - first;
        let range = piece.place.map(|range| range.from(first));
        let now = self.history.now;

        let appended = place.and_then(|place| place.appended);
        let mut committed = None;
        let mut read = Vec::new();
        if let (Some(range), Some((from, _))) = (range, appended) {
            for (consumer, rising) in self.passing(range.partition) {
                let passed = passed(rising, range, count, (from, until));
                match consumer {
                    None => committed = passed,
                    Some(consumer) if self.leaves_out(consumer, range) => {}
                    Some(consumer) if passed.is_some_and(|it| self.has_jumped(consumer, it.1)) => {}
                    Some(consumer) => {
                        read.reserve_exact(passed.iter().len());
                        read.extend(passed.map(|span| (consumer, span)));
                    }
                }
            }
        }
        let is_pending = piece.response.answer == Answer::Pending;
        let copies = piece.copies.iter().map(|copy| copy.from(first));
        RecordRun {
            first,
            count,
            partition: range.map(|range| range.partition).or(piece.response.partition),
            produced,
            answer: piece.response.answer,
            answered: None,
            refusal: None,
            late: None,
            unanswered: is_pending && now.since(produced.0) > DELAY,
            place,
            presence: piece.presence,
            risk: piece.risk.clone(),
            committed,
            read,
            loss: None,
            copies: copies.map(|copy| self.copy(producer, copy, count)).collect(),
            out_of_order: piece.out_of_order,
            transaction: piece.transaction,
            stable: place.filter(|_| piece.presence.is_kept()).and_then(|it| self.stable(it)),
        }
    }

    fn stable(&self, place: LogPosition) -> Option<Time> {
        let rising = self.history.last_stable(place.partition)?;
        let passes = |from: Time| rising.first_rise_above(place.offset, from);
        std::iter::successors(passes(place.appended?.0), |time| passes(Time(time.0 + 1))).last()
    }

    /// Whether a consumer's position passes these records without their being read.
    fn leaves_out(&self, consumer: u16, range: LogRange) -> bool {
        let config = &self.layout.schedule.consumers[usize::from(consumer)].config;
        range.mark == Mark::Decided(Decision::Abort)
            && config.isolation_level == IsolationLevel::ReadCommitted
            && config.filters_transactions
    }

    pub(super) fn place(&self, range: LogRange, count: u64) -> LogPosition {
        let LogRange { partition, offset, leader_epoch, .. } = range;
        let history = &self.history.partitions[usize::from(partition.0)];
        let leadership = history.changes.iter().find(|(_, _, change)| {
            let state = &change.registration;
            state.leader_epoch == leader_epoch && state.leader.is_some()
        });
        let leader = leadership.and_then(|(_, _, change)| change.registration.leader);
        let replica = leader.and_then(|leader| history.replica(leader));
        let appended = leadership.zip(replica).and_then(|((start, _, _), replica)| {
            passed(&replica.log_end_offset, range, count, (*start, self.history.now))
        });
        LogPosition { partition, offset, leader_epoch, leader, appended }
    }

    fn copy(&self, producer: NodeId, range: LogRange, count: u64) -> Copy {
        let place = self.place(range, count);
        let until = place.appended.map_or(self.history.now, |(first, _)| first);
        Copy { place, retry: self.retry(producer, &range, until) }
    }

    /// The latest failed attempt to send this record before an instant.
    fn retry(&self, node: NodeId, range: &LogRange, until: Time) -> Option<FactId> {
        let attempt = |(id, fact): &(FactId, crate::recording::trace::Fact)| match fact.event {
            TraceEvent::Node(Event::Retried { partition, first, .. }) => {
                let selected = fact.node == node && partition == range.partition;
                (selected && first <= range.first && fact.time <= until).then_some((first, *id))
            }
            _ => None,
        };
        self.trace.facts.iter().filter_map(attempt).max().map(|(_, id)| id)
    }
}

/// When a series passed the first and the last record of a range, if both times are `within`.
fn passed(rising: &Series, range: LogRange, count: u64, within: Span) -> Option<Span> {
    let first = rising.first_rise_above(range.offset, within.0)?;
    let last = if count == 1 {
        first
    } else {
        rising.first_above(range.offset + count as i64 - 1, first)?
    };
    (last <= within.1).then_some((first, last))
}

/// The responses to some of the values `(first, end)`, each with its share of them.
fn parts(
    responses: &[AnsweredRange],
    (first, end): (u64, u64),
) -> impl Iterator<Item = ((u64, u64), &AnsweredRange)> + Clone {
    let start = responses.partition_point(|(_, to, _)| *to <= first);
    let own = responses[start..].iter().take_while(move |(from, _, _)| *from < end);
    own.map(move |range @ (from, to, _)| ((first.max(*from), end.min(*to)), range))
}

/// When the producer got responses for some values, and the fact of the first refusal.
fn answered(
    responses: &[AnsweredRange],
    acknowledgements: &Acknowledgements,
    values: (u64, u64),
) -> (Option<Span>, Option<FactId>) {
    let own = parts(responses, values);
    let spans = own.clone().filter_map(|(part, (from, to, response))| match part == (*from, *to) {
        true => response.times,
        false => response.times_of(part.0..part.1, acknowledgements),
    });
    let span = spans.reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)));
    (span, own.filter_map(|(_, (_, _, response))| response.refusal).min())
}
