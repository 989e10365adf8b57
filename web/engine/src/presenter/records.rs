//! The fates of the records, and availability and latency.

use super::Snapshot;
use crate::fates::{Listed, fates_of, grouped, listed, partitions_of, sums};
use crate::state::Records;
use crate::text::figures::{rough_duration, short_instant};
use crate::text::{count, share};
use crate::view::{self, Availability, Fate, Latency, RecordRow, Served, View};
use highwater_explain::groups;
use highwater_protocol::Micros;
use highwater_sim::ledger::{self, Interval, ProducerLedger};

const INTERVALS_MAX: usize = 6;
/// Rows at first, and how many more at a time.
const ROWS: usize = 25;
const ROWS_MORE: usize = 100;

impl Snapshot<'_> {
    /// The sums, the chosen records, and the availability of the partitions.
    pub(crate) fn records(&self, chosen: Records) -> View {
        let (done, names) = (self.done, self.done.names(self.lang));
        let ledger = &done.ledger;
        let found = listed(ledger, chosen.fate);
        let writer = done.fates(self.lang);
        let is_many = ledger.partitions.len() > groups::FEW;
        let rows = match is_many && chosen.more == 0 && chosen.fate != Fate::Any {
            true => grouped(&found),
            false => found.iter().map(|row| vec![row]).collect(),
        };
        let row = |group: &Vec<&Listed>| {
            let Listed { producer, records, .. } = group[0];
            let mut place = writer.place(group[0]);
            if group.len() > 1 {
                let others = count(group[1..].iter().map(|row| row.records.count).sum::<u64>());
                let partitions = count(partitions_of(group));
                place = format!("{place} · {}", self.x.fate_group(&others, &partitions));
            }
            RecordRow {
                producer: names.producer(*producer as u16),
                numbers: (records.first, records.count),
                fates: fates_of(records),
                place,
                story: writer.story(*producer, records),
                decided: done.place_of(*producer, records),
            }
        };
        let availability = self.availability();
        let with_row: usize = availability.iter().map(|(partitions, _)| partitions).sum();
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
            rows: rows.iter().take(ROWS + chosen.more * ROWS_MORE).map(row).collect(),
            always: ledger.partitions.len() - with_row,
            availability: availability.into_iter().map(|(_, row)| row).collect(),
            latencies: ledger.producers.iter().enumerate().map(latency).collect(),
        })
    }

    /// The rows of the table, each with the number of its partitions. Of many, those that fared
    /// alike share the row of the worst, and those that were always available have none.
    fn availability(&self) -> Vec<(usize, Availability)> {
        let done = self.done;
        let row = |known: &ledger::Availability, partitions: usize| {
            let name = done.roster.partition(known.partition);
            let row = Availability {
                partition: known.partition,
                name: match partitions {
                    1 => name.to_owned(),
                    _ => self.x.availability_group(name, &count(partitions - 1)),
                },
                led: self.served(known.working_leader_ppm(), &known.no_working_leader),
                progress: self.served(known.progress_ppm(), &known.stalled),
                writes: self.served(known.writes_ppm(), &known.writes_stopped),
            };
            (partitions, row)
        };
        if done.ledger.partitions.len() <= groups::FEW {
            return done.ledger.partitions.iter().map(|known| row(known, 1)).collect();
        }
        let groups = groups::partitions(&done.run, &done.ledger).into_iter();
        let interrupted = groups.filter(|group| group[0].times() != [Micros::ZERO; 3]);
        interrupted.map(|group| row(group[0].availability, group.len())).collect()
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
