//! What a change would have cost.

use super::{Advice, Figures, Harm, HarmKind, ProducerFigures, Trial};
use highwater_protocol::Micros;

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
    /// More time without progress for acks=all, likewise.
    pub stalled: Micros,
    /// Median latency of acknowledgements, before and with the change. The longest latencies depend
    /// on the failures rather than on the setting. It is that of the producer that the harm is
    /// about, or the one that grew most. `None` if it grew by less than a tenth or a millisecond,
    /// or if more records were acknowledged: those that were refused before have no latency.
    pub latency: Option<(Micros, Micros)>,
}

impl Trial {
    /// What it would have cost; `None` if that is not known.
    pub fn price(&self, advice: &Advice) -> Option<Price> {
        Some(Price::new(advice.harm, &advice.before, self.figures.as_ref()?))
    }
}

impl Price {
    /// What a change against `harm` cost, by the figures of the runs before and after it.
    pub fn new(harm: Harm, before: &Figures, after: &Figures) -> Price {
        let more = |of: fn(&Figures) -> u64| of(after).saturating_sub(of(before));
        Price {
            failed: more(|figures| figures.sum(ProducerFigures::failed)),
            lost: more(|figures| figures.sum(|own| own.lost)),
            duplicated: more(|figures| figures.sum(|own| own.duplicated)),
            leaderless: longer(more(|figures| figures.leaderless().0)),
            stalled: longer(more(|figures| figures.stalled().0)),
            latency: latency(harm, before, after),
        }
    }
}

/// Less than this is not worth telling.
const LEAST: Micros = Micros::from_millis(1);

fn longer(micros: u64) -> Micros {
    if micros < LEAST.0 { Micros::ZERO } else { Micros(micros) }
}

fn latency(harm: Harm, before: &Figures, after: &Figures) -> Option<(Micros, Micros)> {
    let each = before.producers.iter().zip(&after.producers).enumerate();
    let is_of_any = matches!(harm.kind, HarmKind::Leaderless | HarmKind::Unread);
    let selected = each.filter(|(index, _)| is_of_any || *index == usize::from(harm.of));
    let comparable = selected.filter(|(_, (before, after))| after.failed() >= before.failed());
    let grown = comparable.map(|(_, (before, after))| (before.p50, after.p50));
    let grown = grown.filter(|(old, new)| *new >= *old + LEAST.max(Micros(old.0 / 10)));
    grown.max_by_key(|(old, new)| *new - *old)
}
