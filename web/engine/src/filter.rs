//! Which facts the event list shows; stepping goes through the same ones.

use crate::text::facts::{FactWriter, KeyFacts, Kind, kind};
use crate::view::Filter;
use highwater_protocol::{FactId, Time};
use highwater_sim::{Fact, TraceEvent};

/// The filter that lists only events like this one.
pub(crate) fn filter_of(event: &TraceEvent) -> Filter {
    match kind(event) {
        Kind::Fault => Filter::Faults,
        Kind::Isr => Filter::Isr,
        Kind::Log => Filter::Logs,
        Kind::Client => Filter::Clients,
    }
}

/// The facts that a filter and a search let through, as indices into the trace.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Listing {
    pub indices: Vec<u32>,
}

impl Listing {
    /// Looks through `facts`. Searching makes every sentence that the filter lets through.
    pub(crate) fn new(
        facts: &[(FactId, Fact)],
        filter: Filter,
        words: &str,
        writer: FactWriter,
    ) -> Listing {
        let words = words.trim().to_ascii_lowercase();
        let mut key = KeyFacts::default();
        let mut found = |(id, fact): &(FactId, Fact)| {
            let passes = match filter {
                Filter::Key => key.takes(fact),
                Filter::All => true,
                _ => filter_of(&fact.event) == filter,
            };
            passes
                && (words.is_empty()
                    || writer.sentence(*id, fact).to_ascii_lowercase().contains(&words))
        };
        let all = facts.iter().enumerate().filter(|(_, fact)| found(fact));
        Listing { indices: all.map(|(i, _)| i as u32).collect() }
    }

    /// The index into the trace of the `place`-th.
    pub(crate) fn index(&self, place: usize) -> Option<usize> {
        self.indices.get(place).map(|i| *i as usize)
    }

    /// How many happened up to and at `time`.
    pub(crate) fn count_until(&self, facts: &[(FactId, Fact)], time: Time) -> usize {
        self.indices.partition_point(|i| facts[*i as usize].1.time <= time)
    }

    pub(crate) fn before(&self, facts: &[(FactId, Fact)], time: Time) -> Option<Time> {
        let place = self.indices.partition_point(|i| facts[*i as usize].1.time < time);
        Some(facts[self.index(place.checked_sub(1)?)?].1.time)
    }

    pub(crate) fn after(&self, facts: &[(FactId, Fact)], time: Time) -> Option<Time> {
        Some(facts[self.index(self.count_until(facts, time))?].1.time)
    }
}
