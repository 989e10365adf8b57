//! How long acknowledged records waited for a consumer or a group.

use highwater_protocol::{Micros, Offset, PartitionId, Time};

use super::delays::{Baseline, Delays, Meter, Wait};
use super::notes::Acknowledgement;
use super::outages::{Outages, UsualWait, clipped};
use super::pieces::Piece;
use super::unread::kept_at;
use super::{Detail, Interval, Sources, Timeline};
use crate::pause::pause;
use crate::recording::series::{Scan, Series};

/// Waits between two pauses.
const WAITS: usize = 1 << 13;
/// A reader is behind if a record waits this long for its turn, however long it usually waits.
const BEHIND: Micros = Micros::from_secs(5);

/// What a consumer or a group experienced.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReadWaits {
    pub delays: Delays,
    /// The waits from `send` to the read, or to the end of the run.
    pub end_to_end: Timeline,
    /// The acknowledged records that it had not read by the end.
    pub unread: u64,
}

/// A reader in one partition.
#[derive(Clone)]
pub(super) struct Cursor<'a> {
    pub positions: Scan<'a>,
    /// It never wanted the records below this.
    pub start: Offset,
    /// The last stable offset, if it waits for that.
    pub stable: Option<&'a Series>,
}

/// A consumer, or the members of a group together.
pub(super) struct Reader<'a> {
    pub sources: &'a Sources<'a>,
    /// Each producer's records.
    pub pieces: &'a [Vec<Piece>],
    pub topic: u16,
    /// By partition id.
    pub cursors: Vec<Option<Cursor<'a>>>,
    /// When the script doesn't let it read.
    pub breaks: Vec<Interval>,
    pub outages: &'a Outages,
    pub estimate: UsualWait,
}

/// A wait of a producer's records, from the one with `value` on.
struct Read {
    wait: Wait,
    producer: usize,
    value: u64,
    is_open: bool,
}

impl Reader<'_> {
    pub(super) async fn waits(&self) -> ReadWaits {
        let sources = self.sources;
        let mut first_waits = self.reads().map(|read| read.wait);
        let mut baseline = Baseline::new(sources, self.estimate, &mut first_waits);
        baseline.cap = self.estimate.chosen + BEHIND;
        let mut meter = Meter::new(baseline, self.outages, Some(&self.breaks));
        let mut end_to_end = Timeline::until(sources.history.now);
        let mut unread = 0;
        let produced = sources.history.producers.iter().map(|it| Scan::new(&it.produced));
        let produced = Vec::from_iter(produced);
        for (index, Read { wait, producer, value, is_open }) in self.reads().enumerate() {
            if index.is_multiple_of(WAITS) {
                pause().await;
            }
            meter.note(wait);
            if sources.detail == Detail::All {
                let values = value..value + wait.records;
                Wait::of_writes(&produced[producer], wait.partition, values, wait.until)
                    .for_each(|own| end_to_end.note(own.since, own.until));
                unread += if is_open { wait.records } else { 0 };
            }
        }
        ReadWaits { delays: meter.finish(), end_to_end, unread }
    }

    /// Producer by producer, in the order of their acknowledgements.
    fn reads(&self) -> Box<dyn Iterator<Item = Read> + '_> {
        let specs = self.sources.layout.schedule.producers.iter().enumerate();
        let producers = specs.filter(|(_, spec)| spec.topic == self.topic);
        Box::new(producers.flat_map(move |(producer, _)| {
            let batches = self.sources.notes.acknowledgements[producer].iter();
            batches.flat_map(move |mut batch| {
                std::iter::from_fn(move || self.take_read(producer, &mut batch))
            })
        }))
    }

    /// Takes those first records off a batch that were read at the same time. A record that is lost
    /// is another harm, and nobody waits for it.
    fn take_read(&self, producer: usize, batch: &mut Acknowledgement) -> Option<Read> {
        let history = self.sources.history;
        let cursor = self.cursors.get(usize::from(batch.partition.0))?.as_ref()?;
        let value = (batch.count > 0).then_some(batch.first)?;
        let offset = kept_at(&self.pieces[producer], value).filter(|at| *at >= cursor.start)?;
        let since = match cursor.stable {
            // An open transaction is an ordinary wait, unless it is an outage.
            Some(stable) => {
                let open =
                    (batch.time, stable.first_above(offset, batch.time).unwrap_or(history.now));
                let outage = clipped(self.outages.of_partition(batch.partition), open).next();
                outage.map_or(open.1, |(from, _)| from)
            }
            None => batch.time,
        };
        let read = cursor.positions.first_above(offset, since);
        // This is asked for nearly every record, and one alone needs no count.
        let position =
            read.filter(|_| batch.count > 1).and_then(|time| cursor.positions.series.at(time));
        let records = position.map_or(batch.count, |next| next.abs_diff(offset));
        let records = records.clamp(1, batch.count);
        batch.first += records;
        batch.count -= records;
        let until = self.end_of(batch.partition, read.unwrap_or(history.now)).max(since);
        let wait = Wait { partition: batch.partition, since, until, records };
        Some(Read { wait, producer, value, is_open: read.is_none() && until == history.now })
    }

    /// Nobody waits for records that were deleted on purpose.
    fn end_of(&self, partition: PartitionId, until: Time) -> Time {
        self.sources.history.partition(partition).map_or(until, |known| known.exists_until(until))
    }
}
