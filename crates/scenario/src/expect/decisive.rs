//! Which fact decided that an expectation did not come true.

use super::{Check, error};
use crate::ast::{Comparison, Expected, Measure};
use highwater_protocol::{ErrorCode, Event, FactId, NodeId, Time};
use highwater_sim::ledger::{Ledger, RecordRun};
use highwater_sim::{Fact, PartitionHistory, TraceEvent};

impl Check<'_> {
    /// The fact to explain; none where nothing in particular decided it.
    pub(super) fn decisive(&self, ledger: &Ledger) -> Option<FactId> {
        let first_record = |fact: fn(&RecordRun) -> Option<FactId>| {
            let producers = ledger.producers.iter().enumerate();
            let producers = producers.filter(|(index, _)| self.is_about(*index));
            producers.flat_map(|(_, own)| &own.runs).find_map(fact)
        };
        match self.measure {
            Measure::Lost | Measure::LostValues => first_record(|records| {
                let loss = records.loss.as_ref().filter(|_| records.is_lost())?;
                loss.election.map(|election| election.fact).or(loss.cuts.first().copied())
            }),
            Measure::Duplicated | Measure::DuplicatedValues => {
                first_record(|records| records.copies.first()?.retry)
            }
            Measure::Refused | Measure::TimedOut | Measure::FailedButPresent => {
                first_record(|records| records.refusal)
            }
            Measure::Errors => {
                let is_meant = |error: ErrorCode| match (&self.value, self.comparison) {
                    (Expected::Error(name), Comparison::Include | Comparison::Exclude) => {
                        error.name() == name
                    }
                    _ => true,
                };
                let own_error = |own, fact: &Fact| error(fact).filter(|_| own == Some(fact.node));
                self.fact(|own, fact| own_error(own, fact).is_some_and(is_meant))
                    .or_else(|| self.fact(|own, fact| own_error(own, fact).is_some()))
            }
            measure if measure == Measure::Acks || measure.takes_limit() => None,
            Measure::Truncated => self.fact(|_, fact| {
                let broker = self.broker.is_none_or(|broker| broker == fact.node);
                matches!(fact.event, TraceEvent::Node(Event::Truncated { .. })) && broker
            }),
            Measure::Position => self.fact(|own, fact| {
                let is_told = matches!(
                    fact.event,
                    TraceEvent::Node(Event::PositionReset { .. } | Event::ConsumerFailed { .. })
                );
                is_told && own == Some(fact.node)
            }),
            measure if measure.counts_records() || measure == Measure::LastStableOffset => None,
            measure if measure.is_about_groups() => super::groups::decisive(self, ledger),
            _ => self.last_change(),
        }
    }

    /// The first fact that is meant; the client that this is about comes with it.
    fn fact(&self, selected: impl Fn(Option<NodeId>, &Fact) -> bool) -> Option<FactId> {
        let own = self.client();
        let facts = self.run.trace().facts.iter();
        let mut facts = facts.take_while(|(_, fact)| fact.time <= self.at.unwrap_or(Time::NEVER));
        facts.find(|(_, fact)| selected(own, fact)).map(|(id, _)| *id)
    }

    /// The last change of the partitions meant, up to the time that was asked for.
    fn last_change(&self) -> Option<FactId> {
        let last = |partition: &PartitionHistory| {
            // Nothing explains the first, which only makes it.
            let (_, fact, _) = partition.changes_until(self.time()).get(1..)?.last()?;
            Some(*fact)
        };
        self.partitions().filter_map(last).max()
    }
}
