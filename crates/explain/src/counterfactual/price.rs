//! What a change would have cost.

use super::{Advice, Harm, Trial};
use highwater_protocol::Micros;
use highwater_sim::ledger::DELAY;
use highwater_sim::ledger::harms::Scorecards;
use highwater_sim::ledger::harms::{Kind, Owner, Scorecard};

/// What was worse with a change than without; zero where it was not.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Price {
    /// More records that were refused, timed out or had no response, of all producers.
    pub failed: u64,
    /// More acknowledged records lost, of all producers.
    pub lost: u64,
    pub duplicated: u64,
    /// More time without a working leader, over all partitions; none if under a millisecond.
    pub leaderless: Micros,
    /// How much longer the writes of the worst producer stopped, as `diff` says.
    pub stalled: Micros,
    /// Median latency of the records before the first fault, without and with the change. It is
    /// that of the producer that the harm is about, or the one that grew most. `None` if it grew by
    /// less than a tenth or a millisecond.
    pub latency: Option<(Micros, Micros)>,
}

/// What was worse for consumer groups with a change, over all of them; zero where it was not.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct GroupPrice {
    pub skipped: u64,
    pub repeated: u64,
    /// More time without progress; none if under a second.
    pub idle: Micros,
}

impl GroupPrice {
    pub(crate) fn new(before: &Scorecards, after: &Scorecards) -> GroupPrice {
        let more = |kind| {
            let each = before.of(Owner::Group).zip(after.of(Owner::Group));
            each.map(|(before, after)| after.amount(kind).saturating_sub(before.amount(kind))).sum()
        };
        let idle = Some(Micros(more(Kind::Idle))).filter(|idle| *idle >= DELAY).unwrap_or_default();
        GroupPrice { skipped: more(Kind::Skipped), repeated: more(Kind::Repeated), idle }
    }
}

impl Trial {
    /// What it would have cost the groups; nothing if that is not known.
    pub fn group_price(&self, advice: &Advice) -> GroupPrice {
        let after = self.after.as_deref();
        after.map(|after| GroupPrice::new(&advice.before, after)).unwrap_or_default()
    }

    /// What it would have cost; `None` if that is not known.
    pub fn price(&self, advice: &Advice) -> Option<Price> {
        Some(Price::new(advice.harm, &advice.before, self.after.as_deref()?))
    }

    /// The 99th percentile of the latency, before and with the change, of the producer that the
    /// harm is about or the one that grew most. `None` if it grew by less than a tenth or a
    /// millisecond, or is not known.
    pub fn latency_p99(&self, advice: &Advice) -> Option<(Micros, Micros)> {
        let producers = concerned(advice.harm, &advice.before, self.after.as_deref()?);
        most_grown(producers.map(|(before, after)| (before.latency.p99, after.latency.p99)))
    }
}

impl Price {
    /// What a change against `harm` cost, by the figures of the runs before and after it.
    pub(crate) fn new(harm: Harm, before: &Scorecards, after: &Scorecards) -> Price {
        let more = |of: fn(&Scorecards) -> u64| of(after).saturating_sub(of(before));
        Price {
            failed: more(|cards| cards.sum(Scorecard::unsuccessful)),
            lost: more(|cards| cards.amount(Kind::Lost)),
            duplicated: more(|cards| cards.amount(Kind::Duplicated)),
            leaderless: longer(more(|cards| cards.leaderless.0)),
            stalled: longer(more(|cards| cards.amount(Kind::Writes))),
            latency: latency(harm, before, after),
        }
    }
}

/// Less than this is not worth telling.
const LEAST: Micros = Micros::from_millis(1);

fn longer(micros: u64) -> Micros {
    if micros < LEAST.0 { Micros::ZERO } else { Micros(micros) }
}

fn latency(harm: Harm, before: &Scorecards, after: &Scorecards) -> Option<(Micros, Micros)> {
    let producers = concerned(harm, before, after);
    most_grown(producers.map(|(before, after)| (before.latency.p50, after.latency.p50)))
}

/// The figures, before and after, of the producer that the harm is about, or else of all.
fn concerned<'a>(
    harm: Harm,
    before: &'a Scorecards,
    after: &'a Scorecards,
) -> impl Iterator<Item = (&'a Scorecard, &'a Scorecard)> {
    let each = before.of(Owner::Producer).zip(after.of(Owner::Producer));
    each.filter(move |(card, _)| harm.kind.owner() != Owner::Producer || card.index == harm.of)
}

fn most_grown(latencies: impl Iterator<Item = (Micros, Micros)>) -> Option<(Micros, Micros)> {
    let grown = latencies.filter(|(old, new)| *new >= *old + LEAST.max(Micros(old.0 / 10)));
    grown.max_by_key(|(old, new)| *new - *old)
}
