//! The one order of a run's harms.

use std::cmp::Reverse;

use highwater_protocol::order;

use super::{Harm, Kind, Severity, Unit};
use crate::ledger::Delay;
use crate::{Ledger, Run};

/// The worst is the least. Grave harms come first, then exceeded limits, and then the others by how
/// many records suffer. The harms of time take the places that this gives them in the order of
/// their delays.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Rank {
    records: Reverse<u64>,
    delay: Reverse<u64>,
    pub kind: Kind,
}

/// Writes that fail or never resume go before waits that end, unless so many times as many records
/// wait.
pub(super) const FINAL: u64 = 10;

/// A harm with its own figures.
struct Weighed {
    kind: Kind,
    records: u64,
    /// `None` unless it is a harm of time.
    delay: Option<u64>,
    /// Whether writes failed, or never resumed.
    is_final: bool,
}

/// The harms with their ranks, the worst first.
pub(super) fn ranked(run: &Run, ledger: &Ledger, harms: Vec<Harm>) -> Vec<(Rank, Harm)> {
    let all = Vec::from_iter(harms.iter().map(|harm| Weighed::new(run, ledger, harm)));
    let rank = |harm: &Weighed| Rank {
        records: Reverse(harm.weight(&all)),
        delay: Reverse(harm.delay.unwrap_or(u64::MAX)),
        kind: harm.kind,
    };
    let mut ranks = Vec::from_iter(all.iter().map(rank));
    let mut of_time = Vec::from_iter((0..all.len()).filter(|index| all[*index].delay.is_some()));
    order::sort_by_key(&mut of_time, |index| ranks[*index]);
    let places = Vec::from_iter(of_time.iter().map(|index| ranks[*index].records));
    order::sort_by_key(&mut of_time, |index| ranks[*index].delay);
    for (index, place) in of_time.into_iter().zip(places) {
        ranks[index].records = place;
    }
    // A part that has taken a higher place still comes after its whole.
    for whole in 0..ranks.len() {
        let parts = ranks.iter().filter(|part| all[whole].kind.includes().contains(&part.kind));
        let places = parts.map(|part| Reverse(part.records.0 + 1));
        ranks[whole].records = places.fold(ranks[whole].records, Ord::min);
    }
    let mut ranked = Vec::from_iter(ranks.into_iter().zip(harms));
    order::sort_by_key(&mut ranked, |(rank, _)| *rank);
    ranked
}

impl Weighed {
    fn new(run: &Run, ledger: &Ledger, harm: &Harm) -> Weighed {
        let kind = harm.kind;
        let is_open = harm.parts.iter().any(|part| part.when.1 == run.now());
        let is_final = kind == Kind::Failed || kind == Kind::Writes && is_open;
        let clients = ledger.waits_of(kind.owner());
        let delays = clients.iter().map(|(_, delays)| match kind {
            Kind::Writes | Kind::Reads | Kind::Idle => delays.of_outages,
            Kind::Slow | Kind::Behind | Kind::Lagging => delays.of_slow_periods,
            _ => Delay::default(),
        });
        let delayed: u64 = delays.clone().map(|delay| delay.records).sum();
        // A record that has failed, or has copies, counts for that harm instead.
        let counts = ledger.producers.iter().map(|producer| &producer.counts);
        let harmed = counts.map(|sent| sent.refused + sent.timed_out + sent.duplicated).sum();
        let records = match kind {
            // An outage that never ends has them all, and would also have stopped the next one.
            Kind::Writes if is_open => delayed.max(harmed) + 1,
            Kind::Writes | Kind::Slow => delayed.saturating_sub(harmed),
            _ if kind.unit() == Unit::Records => harm.amount(),
            _ => delayed,
        };
        let sum = delays.fold(0, |sum, delay| delay.sum.saturating_add(sum));
        Weighed {
            kind,
            records,
            delay: (kind.lasts() && !kind.is_limit()).then_some(sum),
            is_final,
        }
    }

    fn weight(&self, all: &[Weighed]) -> u64 {
        match self.kind.severity() {
            Severity::Damage => return u64::MAX,
            Severity::Danger => return u64::MAX - 1,
            _ if self.kind.is_limit() => return u64::MAX - 2,
            Severity::Repeat | Severity::Disruption => {}
        }
        let included = all.iter().filter(|other| self.kind.includes().contains(&other.kind));
        // A harm goes before its parts.
        let records = included.map(|part| part.records + 1).fold(self.records, u64::max);
        let waits = all.iter().filter(|other| other.delay.is_some() && !other.is_final);
        let passed = waits.filter(|wait| self.is_final && wait.records <= FINAL * records);
        passed.map(|wait| wait.records + 1).fold(records, u64::max)
    }
}
