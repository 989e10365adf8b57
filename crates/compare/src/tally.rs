//! Counts the answers to producers, in the same way for every scheme.

use highwater_protocol::message::{Channel, Envelope, Message};
use highwater_protocol::{ErrorCode, Event, Micros, NodeId, PartitionId, Time};
use highwater_sim::ledger::Latency;
use highwater_sim::{Run, Step};

/// From this length on, a time without an acknowledgement counts as unavailable.
pub(crate) const STALL_MIN: Micros = Micros::from_millis(1_000);

/// One producer's records in the partition.
#[derive(Clone, Debug)]
struct Records {
    producer: NodeId,
    /// When records were handed over: number of the first, when; ascending.
    handed_over: Vec<(u64, Time)>,
    /// By number: whether it is acknowledged.
    acknowledged: Vec<bool>,
}

/// Everything that is counted of one scheme.
#[derive(Clone, Debug)]
pub(crate) struct Tally {
    partition: PartitionId,
    records: Vec<Records>,
    figures: Figures,
    /// Of acknowledged records: how long it took, and for how many.
    waits: Vec<(Micros, u64)>,
    /// Since when nothing was acknowledged though something waited.
    waiting_since: Option<Time>,
    /// When a record was refused, if that was the last answer.
    refused: Option<Time>,
}

/// What became of the records under one scheme.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Figures {
    pub produced: u64,
    pub acknowledged: u64,
    /// Failed with an error other than a timeout.
    pub refused: u64,
    /// Given up after a time: in doubt, they may be there.
    pub timed_out: u64,
    /// Neither acknowledged nor failed at the end.
    pub pending: u64,
    /// Acknowledged, and in no log that counts at the end.
    pub lost: u64,
    /// Times without an acknowledgement while a record waited, each at least [`STALL_MIN`] long.
    pub stalls: Vec<(Time, Time)>,
    /// Median latency of the acknowledged records, from `send` to the response.
    pub latency_p50: Option<Micros>,
    /// 99th percentile.
    pub latency_p99: Option<Micros>,
    /// Messages sent by everyone, consumers and administrators aside.
    pub messages: u64,
    /// Records acknowledged up to each instant at which there were more.
    pub progress: Vec<(Time, u64)>,
}

impl Figures {
    /// How long no write was acknowledged although one waited.
    pub fn unavailable(&self) -> Micros {
        Micros(self.stalls.iter().map(|(from, to)| to.since(*from).0).sum())
    }

    /// Messages for each acknowledged record, in hundredths; `None` if there is no such record.
    pub fn messages_per_record(&self) -> Option<u64> {
        (self.messages * 100).checked_div(self.acknowledged)
    }
}

impl Tally {
    pub(crate) fn new(run: &Run, partition: PartitionId) -> Tally {
        let producers = 0..run.schedule().producers.len();
        Tally::of(producers.map(|index| run.producer_node(index)), partition)
    }

    fn of(producers: impl Iterator<Item = NodeId>, partition: PartitionId) -> Tally {
        let (handed_over, acknowledged) = (Vec::new(), Vec::new());
        let none = Records { producer: NodeId(0), handed_over, acknowledged };
        Tally {
            partition,
            records: producers.map(|producer| Records { producer, ..none.clone() }).collect(),
            figures: Figures::default(),
            waits: Vec::new(),
            waiting_since: None,
            refused: None,
        }
    }

    pub(crate) fn read(&mut self, step: Step<'_>) {
        let messages = step.outbox.posted().filter(|envelope| counts(envelope));
        self.figures.messages += messages.count() as u64;
        if let Some(at) = self.records.iter().position(|of| of.producer == step.node) {
            step.outbox.events.iter().for_each(|(_, event)| self.note(step.time, at, event));
        }
    }

    /// Notes what an event says of a producer's records.
    fn note(&mut self, time: Time, producer: usize, event: &Event) {
        let (Event::Produced { partition, first, count }
        | Event::Acknowledged { partition, first, count, .. }
        | Event::Refused { partition, first, count, .. }) = *event
        else {
            return;
        };
        if partition != self.partition {
            return;
        }
        let (idle, count) = (self.waiting() == 0, u64::from(count));
        // Refused records are followed by others at once; after a longer pause, nobody waits.
        if let Some(end) = self.refused.filter(|end| idle && time.since(*end) >= STALL_MIN) {
            self.end_stall(end);
        }
        let Tally { records, figures, waits, .. } = self;
        match event {
            Event::Produced { .. } => {
                figures.produced += count;
                records[producer].handed_over.push((first, time));
                if idle {
                    self.waiting_since.get_or_insert(time);
                }
                return;
            }
            Event::Acknowledged { .. } => {
                figures.acknowledged += count;
                figures.progress.push((time, figures.acknowledged));
                records[producer].acknowledge(time, first, count, waits);
                self.end_stall(time);
                self.waiting_since = Some(time);
            }
            Event::Refused { error: ErrorCode::RequestTimedOut, .. } => figures.timed_out += count,
            _ => figures.refused += count,
        }
        // Who is refused has waited in vain, and so has whoever comes next.
        self.refused = matches!(event, Event::Refused { .. }).then_some(time);
        if self.waiting() == 0 && self.refused.is_none() {
            self.waiting_since = None;
        }
    }

    fn waiting(&self) -> u64 {
        let Figures { produced, acknowledged, refused, timed_out, .. } = self.figures;
        let answered = acknowledged + refused + timed_out;
        debug_assert!(answered <= produced, "only what was handed over has a fate");
        produced.saturating_sub(answered)
    }

    fn end_stall(&mut self, time: Time) {
        if let Some(since) = self.waiting_since.take()
            && time.since(since) >= STALL_MIN
        {
            self.figures.stalls.push((since, time));
        }
    }

    /// The figures at the end of the run that was read.
    pub(crate) fn finish(self, run: &Run) -> Figures {
        let outcome = run.outcome();
        let lost = outcome.producers.iter().map(|producer| &producer.lost_values[..]);
        self.end(run.now(), lost)
    }

    /// The figures at the end; `lost` has the numbers of each producer's lost records, as runs.
    fn end<'a>(mut self, now: Time, lost: impl Iterator<Item = &'a [(u64, u64)]>) -> Figures {
        let pending = self.waiting();
        if let Some(end) = if pending > 0 { Some(now) } else { self.refused } {
            self.end_stall(end);
        }
        let lost = self.records.iter().zip(lost).flat_map(|(records, lost)| {
            let numbers = lost.iter().flat_map(|(first, count)| *first..first + count);
            numbers.filter(|number| records.acknowledged.get(*number as usize) == Some(&true))
        });
        let lost = lost.count() as u64;
        let latency = Latency::new(&self.waits);
        let known = |length: Micros| (latency.records > 0).then_some(length);
        let (latency_p50, latency_p99) = (known(latency.p50), known(latency.p99));
        Figures { pending, lost, latency_p50, latency_p99, ..self.figures }
    }
}

/// Whether a message is neither a consumer's nor an administrator's, nor an answer to one.
fn counts(envelope: &Envelope) -> bool {
    let is_fetch = matches!(envelope.message, Message::FetchRequest(_) | Message::FetchResponse(_));
    let channel = envelope.connection.channel;
    !(is_fetch && channel == Channel::Client) && channel != Channel::Admin
}

impl Records {
    fn acknowledge(&mut self, time: Time, first: u64, count: u64, waits: &mut Vec<(Micros, u64)>) {
        let end = first + count;
        if (self.acknowledged.len() as u64) < end {
            self.acknowledged.resize(end as usize, false);
        }
        self.acknowledged[first as usize..end as usize].fill(true);
        let mut from = first;
        while from < end {
            let after = self.handed_over.partition_point(|(number, _)| *number <= from);
            let Some((_, since)) = after.checked_sub(1).map(|i| self.handed_over[i]) else {
                return;
            };
            let next = self.handed_over.get(after).map_or(end, |(number, _)| (*number).min(end));
            waits.push((time.since(since), next - from));
            from = next;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use highwater_protocol::Acks;

    const MS: u64 = 1_000;

    fn tally(events: &[(u64, Event)]) -> Figures {
        let mut tally = Tally::of([NodeId(7)].into_iter(), PartitionId(0));
        events.iter().for_each(|(millis, event)| tally.note(Time(millis * MS), 0, event));
        tally.figures.messages = 50;
        tally.end(Time(10_000 * MS), [&[(1, 1)][..]].into_iter())
    }

    fn produced(first: u64, count: u32) -> Event {
        Event::Produced { partition: PartitionId(0), first, count }
    }

    fn acknowledged(first: u64, count: u32) -> Event {
        Event::Acknowledged { partition: PartitionId(0), first, count, acks: Acks::All }
    }

    fn refused(first: u64, count: u32, error: ErrorCode) -> Event {
        Event::Refused { partition: PartitionId(0), first, count, error }
    }

    #[test]
    fn every_record_has_one_fate() {
        let figures = tally(&[
            (0, produced(0, 10)),
            (1, acknowledged(0, 4)),
            (2, refused(4, 3, ErrorCode::NotEnoughReplicas)),
            (3, refused(7, 1, ErrorCode::RequestTimedOut)),
        ]);
        let Figures { produced, acknowledged, refused, timed_out, pending, lost, .. } = figures;
        assert_eq!((produced, acknowledged, refused, timed_out, pending), (10, 4, 3, 1, 2));
        assert_eq!((lost, figures.messages_per_record()), (1, Some(1_250)));
    }

    #[test]
    fn latency_is_from_send_to_answer_by_record() {
        let figures = tally(&[
            (0, produced(0, 1)),
            (10, produced(1, 98)),
            (20, produced(99, 1)),
            (110, acknowledged(0, 100)),
        ]);
        assert_eq!(figures.latency_p50, Some(Micros(100 * MS)));
        assert_eq!(figures.latency_p99, Some(Micros(100 * MS)));
        let none = tally(&[(0, produced(0, 1))]);
        assert_eq!((none.latency_p50, none.messages_per_record()), (None, None));
    }

    #[test]
    fn a_stall_lasts_from_the_last_progress_to_the_next() {
        let figures = tally(&[
            (0, produced(0, 1)),
            (100, acknowledged(0, 1)),
            // Nothing waits until 3 s: no stall.
            (3_000, produced(1, 1)),
            (3_500, produced(2, 1)),
            (4_000, acknowledged(1, 1)),
            (5_300, refused(2, 1, ErrorCode::NotEnoughReplicas)),
            (9_000, produced(3, 1)),
        ]);
        let millis: Vec<(u64, u64)> =
            figures.stalls.iter().map(|(from, to)| (from.0 / MS, to.0 / MS)).collect();
        assert_eq!(millis, [(3_000, 4_000), (4_000, 5_300), (9_000, 10_000)]);
        assert_eq!(figures.unavailable(), Micros(3_300 * MS));
    }

    #[test]
    fn refusals_at_once_are_a_stall() {
        let refusal = |n: u64| {
            let error = ErrorCode::NotEnoughReplicas;
            [(n * 500, produced(n, 1)), (n * 500 + 10, refused(n, 1, error))]
        };
        let figures = tally(&(0..10).flat_map(refusal).collect::<Vec<_>>());
        assert_eq!(figures.unavailable(), Micros(4_510 * MS));
    }
}
