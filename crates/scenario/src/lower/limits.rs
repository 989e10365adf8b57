//! Limits that keep a slip of the finger from filling the memory. The manual lists them.

use super::Lowering;
use crate::ast::Statement;
use crate::diagnostic::Problem;
use crate::span::Span;
pub use highwater_protocol::topic::PARTITIONS_MAX;
use highwater_protocol::{Period, Time};
use highwater_sim::schedule::{Action, ProducerSpec, TimedAction};

pub(crate) const BROKERS_MAX: usize = 200;
pub(crate) const CONTROLLERS_MAX: usize = 9;
pub(super) const REPLICAS_MAX: usize = 10_000;
/// Producers, and as many consumers.
pub(crate) const CLIENTS_MAX: usize = 200;
/// Actions, those that undo others included.
pub(super) const ACTIONS_MAX: usize = 100_000;
/// Of one line with `every`, unless it lasts as long as a real program.
pub(super) const ROUNDS_MAX: u64 = 1_000;
/// Pairs of nodes in all `link` statements.
pub(super) const LINKS_MAX: usize = 400_000;
/// Records of one `produce`.
pub(super) const PRODUCE_MAX: u64 = 1_000_000;
const RECORDS_MAX: u64 = 50_000_000;

impl Lowering<'_> {
    /// Reports producers that send nothing, and a script that sends more records than anybody
    /// waits for, at the producer that sends most.
    pub(super) fn check_records(&mut self, actions: &[TimedAction], end: Time) {
        let sent = |(i, spec)| records(i, spec, actions, end);
        let sent: Vec<u64> = self.producers.iter().enumerate().map(sent).collect();
        // A line with an error may be the one that has a producer send.
        for i in (0..sent.len()).filter(|i| sent[*i] == 0) {
            let own = &self.producers[i];
            if own.interval.is_none() && own.config.input.is_none() && !self.sink.has_errors() {
                self.report(self.producer_name(i), Problem::SendsNothing);
            }
        }
        let wanted = sent.iter().fold(0_u64, |sum, sent| sum.saturating_add(*sent));
        // A running cluster has no known end, and stops at its own limits.
        if wanted > RECORDS_MAX && !self.is_live() {
            let most = (0..sent.len()).max_by_key(|i| sent[*i]).unwrap_or(0);
            let problem = Problem::TooManyRecords { wanted, limit: RECORDS_MAX };
            self.report(self.producer_name(most), problem);
        }
    }

    /// Where the name of the producer of this index stands.
    fn producer_name(&self, index: usize) -> Span {
        let name = &self.producers[index].name;
        let mut names = self.statements.iter().filter_map(|(_, statement)| match statement {
            Statement::Producer(line) => Some(&line.name),
            _ => None,
        });
        names.find(|own| own.value == *name).map_or(Span::default(), |own| own.span)
    }
}

/// How many records the producer of this index sends until `end`.
fn records(index: usize, spec: &ProducerSpec, actions: &[TimedAction], end: Time) -> u64 {
    let (mut paced, mut produced) = (0_u64, 0_u64);
    let (mut since, mut pace) = (spec.start, spec.period());
    let mut pass = |since: Time, until: Time, pace: Option<Period>| {
        if let Some(period) = pace
            && since <= until
        {
            paced = paced.saturating_add(period.within(until.since(since)) + 1);
        }
    };
    for TimedAction { at, action } in actions.iter().filter(|timed| timed.at <= end) {
        match action {
            Action::SetRate { producer, interval, fraction } if usize::from(*producer) == index => {
                pass(since, *at, pace);
                (since, pace) = (*at, interval.map(|whole| Period { whole, fraction: *fraction }));
            }
            Action::Produce { producer, count, .. } if usize::from(*producer) == index => {
                produced = produced.saturating_add(u64::from(*count));
            }
            _ => {}
        }
    }
    pass(since, end, pace);
    paced.min(spec.count).saturating_add(produced)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::keys::{self, Kind};
    use crate::literal::Duration;

    #[test]
    fn the_manual_lists_every_limit() {
        let manual = include_str!("../../../../docs/language.md");
        let of_one_topic = match keys::find("partitions").map(|key| key.kind) {
            Some(Kind::Count { max, .. }) => max,
            other => panic!("`partitions` is a count, not {other:?}"),
        };
        for (what, limit) in [
            ("brokers", BROKERS_MAX as u64),
            ("controllers", CONTROLLERS_MAX as u64),
            ("id of a broker or controller", u16::MAX.into()),
            ("log directories of a broker", highwater_protocol::metadata::LOG_DIRS_MAX as u64),
            ("partitions", PARTITIONS_MAX as u64),
            ("`partitions=` of one topic", of_one_topic),
            ("pairs of nodes in `link` statements", LINKS_MAX as u64),
            ("hours of simulated time", Duration::MAX_MICROS / 3_600_000_000),
            ("bytes of a file", crate::text::FILE_MAX as u64),
            ("bytes of a script in a link", crate::link::SCRIPT_MAX as u64),
            ("replicas", REPLICAS_MAX as u64),
            ("producers, and as many consumers", CLIENTS_MAX as u64),
            ("actions", ACTIONS_MAX as u64),
            ("repeats of one line", ROUNDS_MAX),
            ("records of one `produce`", PRODUCE_MAX),
            ("records of all producers", RECORDS_MAX),
            ("records per second of a producer", 100_000),
            ("events of a run", highwater_sim::EVENTS_MAX),
            ("memory of a run, in bytes", highwater_sim::BYTES_MAX),
        ] {
            let row = format!("| {what} | {limit} |");
            assert!(manual.contains(&row), "no row `{row}` in docs/language.md");
        }
    }
}
