//! The fates of the records, and availability and latency.

use super::Snapshot;
use crate::fates::{Listed, listed, occurred, sums};
use crate::state::Records;
use crate::text::figures::{rough_duration, short_instant};
use crate::text::share;
use crate::view::{self, Availability, Fate, Latency, RecordRow, Served, View};
use highwater_sim::ledger::{self, Interval, ProducerLedger};

const INTERVALS_MAX: usize = 6;
/// Rows at first, and how many more at a time.
const ROWS: usize = 25;
const ROWS_MORE: usize = 100;

impl Snapshot<'_> {
    /// The sums, the chosen records, and the availability of the partitions.
    pub fn records(&self, chosen: Records) -> View {
        let (done, names) = (self.done, self.done.names(self.lang));
        let ledger = &done.ledger;
        let found = listed(ledger, chosen.fate);
        let writer = done.fates(self.lang);
        let row = |row: &Listed| {
            let Listed { producer, records, .. } = row;
            let marked = |fate: &Fate| !matches!(fate, Fate::Notable | Fate::Any);
            let fates = Fate::ALL.iter().map(|(fate, _)| *fate).filter(marked);
            RecordRow {
                producer: names.producer(*producer as u16),
                numbers: (records.first, records.count),
                fates: fates.filter(|fate| occurred(*fate, records)).collect(),
                place: writer.place(row),
                story: writer.story(records),
                decided: done.place_of(*producer, records),
            }
        };
        // If there are few partitions, each has a row.
        let all = &ledger.partitions;
        let told = |known: &&ledger::Availability| {
            all.len() <= 3 || !known.stalled.is_empty() || !known.writes_stopped.is_empty()
        };
        let availability = all.iter().filter(told).map(|known| Availability {
            partition: known.partition,
            name: done.roster.partition(known.partition).to_owned(),
            led: self.served(known.working_leader_ppm(), &known.no_working_leader),
            progress: self.served(known.progress_ppm(), &known.stalled),
            writes: self.served(known.writes_ppm(), &known.writes_stopped),
        });
        let availability: Vec<Availability> = availability.collect();
        let latency = |(i, own): (usize, &ProducerLedger)| {
            let latency = own.latency;
            let within = [latency.p50, latency.p95, latency.p99, latency.max];
            Latency {
                producer: names.producer(i as u16),
                records: latency.records,
                within: match latency.records {
                    0 => Vec::new(),
                    _ => within.map(rough_duration).into(),
                },
            }
        };
        View::Records(view::Records {
            sums: sums(ledger),
            count: found.len(),
            rows: found.iter().take(ROWS + chosen.more * ROWS_MORE).map(row).collect(),
            always: all.len() - availability.len(),
            availability,
            latencies: ledger.producers.iter().enumerate().map(latency).collect(),
        })
    }

    /// A share of the run, and the intervals that are missing.
    fn served(&self, ppm: u64, intervals: &[Interval]) -> Served {
        let without = self.x.availability_without(&rough_duration(ledger::total(intervals)));
        let stretch = |(from, to): &Interval| {
            let first = short_instant(*from);
            (*from, format!("{}–{}", first.trim_end_matches(" s"), short_instant(*to)))
        };
        Served {
            ppm,
            words: (!intervals.is_empty()).then(|| [share(ppm), without]),
            without: intervals.iter().take(INTERVALS_MAX).map(stretch).collect(),
            more: intervals.len() > INTERVALS_MAX,
        }
    }
}
