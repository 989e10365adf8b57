//! The comparison with other replication schemes under the same failures.

use super::Snapshot;
use crate::AttrValue;
use crate::engine::{CopiesNeeded, scheme_name};
use crate::state::{Stage, State};
use crate::text::figures::{duration, rough_duration, short_instant};
use crate::text::{count, share};
use crate::view::{Compared, Comparison, Scheme, View};
use highwater_compare::{Row, Scheme as Kind};
use highwater_protocol::{Micros, PartitionId, Time};

impl State {
    /// The comparison, and which partition to compare next.
    pub(super) fn comparison(&self, now: &Snapshot<'_>) -> View {
        now.comparison(&self.comparison.stage, self.partition_to_compare())
    }
}

impl Snapshot<'_> {
    /// The comparison so far, and the partition to compare `next`.
    fn comparison(&self, stage: &Stage, next: PartitionId) -> View {
        let name = |id| self.done.roster.partition(id).to_owned();
        let mut view = Comparison { partition: name(next), ..Comparison::default() };
        let found = match stage {
            Stage::Idle => return View::Comparison(view),
            Stage::Nothing(id) => {
                (view.stage, view.of) = (Compared::Nothing, name(*id));
                return View::Comparison(view);
            }
            Stage::Running(found, thousandths, current) => {
                let name =
                    current.map_or_else(String::new, |scheme| scheme_name(scheme, self.lang));
                view.stage = Compared::Running(*thousandths, name);
                found
            }
            Stage::Done(found) => {
                view.stage = if found.is_complete() { Compared::Done } else { Compared::Stopped };
                found
            }
            Stage::Stale(found) => {
                view.stage = Compared::Stale;
                found
            }
        };
        let (records, end, seed) = found.subject();
        let copies: Vec<String> = found.comparison.copies.iter().map(ToString::to_string).collect();
        let said = [copies.join(", "), count(records), short_instant(end), seed.to_string()];
        let [copies, records, until, seed] = &said;
        view.subject =
            self.x.compare_subject(&found.comparison.partition, copies, records, until, seed);
        view.of = found.comparison.partition.clone();
        view.count = [found.comparison.rows.len(), found.wanted];
        let copies = found.comparison.copies.len();
        let rows = found.comparison.rows.iter();
        view.rows = rows.map(|row| self.scheme(row, copies, end)).collect();
        view.notes = found.notes(self.lang);
        View::Comparison(view)
    }

    /// The chart, once every scheme has run.
    pub(crate) fn comparison_chart(&self, stage: &Stage, width: u32) -> View {
        match stage {
            Stage::Done(found) | Stage::Stale(found) if width > 0 && found.is_complete() => {
                View::Picture(found.draw(width, self.lang))
            }
            _ => View::Nothing,
        }
    }

    /// The figures of a scheme; the partition has so many `copies`.
    fn scheme(&self, row: &Row, copies: usize, end: Time) -> Scheme {
        let (x, scheme, figures) = (self.x, row.scheme, &row.figures);
        let stalled = figures.unavailable();
        let works = u128::from(end.0.saturating_sub(stalled.0));
        // Keep the sign and its number on one line in narrow cells.
        let part = share((works * 1_000_000 / u128::from(end.0.max(1))) as u64);
        let available = x.compare_available(&part.replace(' ', "\u{a0}"));
        let unknown = || "–".to_owned();
        let length = |length: Option<Micros>| length.map_or_else(unknown, latency);
        let messages = figures.messages_per_record().map_or_else(unknown, |hundredths| {
            let tenths = (hundredths + 5) / 10;
            format!("{}.{}", tenths / 10, tenths % 10)
        });
        let needed = scheme.copies_needed();
        let at_least = |least: u16| x.compare_at_least(&least.to_string());
        let least = match needed {
            CopiesNeeded::None => x.compare_no_number.to_owned(),
            _ => scheme.least_copies(copies).map_or_else(String::new, at_least),
        };
        let for_one_crash = match needed {
            CopiesNeeded::OneMore => "2",
            CopiesNeeded::TwiceAndOneMore => "3",
            CopiesNeeded::None => "–",
        };
        let bad = |value: u64| {
            (if value == 0 { "nil" } else { "hot" }.into(), count(value), String::new())
        };
        let plain = |value: String| (AttrValue::default(), value, String::new());
        Scheme {
            id: scheme.id(),
            name: scheme_name(scheme, self.lang),
            own: matches!(
                scheme,
                Kind::KafkaAsWritten { .. } | Kind::Kafka { as_written: true, .. }
            ),
            lost: figures.lost,
            cells: vec![
                plain(count(figures.acknowledged)),
                bad(figures.lost),
                bad(figures.refused),
                bad(figures.timed_out),
                ("nil".into(), count(figures.pending), String::new()),
                (AttrValue::default(), rough_duration(stalled), available),
                plain(length(figures.latency_p50)),
                plain(length(figures.latency_p99)),
                plain(messages),
                (AttrValue::default(), for_one_crash.to_owned(), least),
            ],
        }
    }
}

/// A latency with one decimal, in milliseconds, or in seconds from 1 s on. The chart does the same.
fn latency(length: Micros) -> String {
    match length.0 {
        ..1_000_000 => duration(Micros((length.0 + 50) / 100 * 100)),
        _ => rough_duration(length),
    }
}
