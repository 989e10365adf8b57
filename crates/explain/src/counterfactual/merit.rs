//! Whether a change is worth it.

use super::{Advice, GroupPrice, Harm, Helps, Price, Trial};
use highwater_protocol::Micros;
use highwater_sim::ledger::harms::Scorecards;
use highwater_sim::ledger::harms::{Aspect, Kind, Scorecard};

/// An outage that grows by less than this is a trade-off, not a new harm.
const NOTICED: Micros = Micros::from_secs(2);

/// How much a change helps in one pair of runs.
pub(super) fn helps(harm: Harm, before: &Scorecards, after: &Scorecards) -> Helps {
    let amount = harm.amount(before);
    match harm.left(before, after) {
        _ if makes_worse(harm, before, after) => Helps::Not,
        0 => Helps::Fully,
        left if left <= amount - amount.div_ceil(10) => Helps::Partly,
        _ => Helps::Not,
    }
}

/// Whether a change against `harm` does more harm than good. Writes may stop for a while to save
/// records, but not to save time or a repeat.
pub(super) fn makes_worse(harm: Harm, before: &Scorecards, after: &Scorecards) -> bool {
    let price = Price::new(harm, before, after);
    let of_groups = GroupPrice::new(before, after);
    let waited =
        |cards: &Scorecards| cards.sum(|card| card.amount(Kind::Writes) + card.amount(Kind::Slow));
    if harm.kind == Kind::WrittenAgain {
        let missing = |cards| Harm { kind: Kind::Unwritten, of: harm.of }.amount(cards);
        return price.lost + of_groups.skipped > 0
            || missing(after) > missing(before)
            || delivered(after) < delivered(before) / 2;
    }
    if harm.kind.is_grave() && harm.kind != Kind::Unwritten {
        let left = harm.left(before, after);
        let saved = harm.amount(before).saturating_sub(left);
        let is_lost_elsewhere = harm.kind == Kind::Skipped && price.lost >= saved.max(1);
        return is_lost_elsewhere || delivered(after) < delivered(before) / 10;
    }
    // A record twice, or out of order, is worse than a wait for it.
    let may_wait = matches!(harm.kind, Kind::Failed | Kind::Duplicated | Kind::Reordered);
    let longer = waited(after).saturating_sub(waited(before));
    price.lost + of_groups.skipped > 0
        || delivered(after) < delivered(before) - delivered(before) / 10
        || !may_wait && longer > NOTICED.0.max(waited(before) / 2)
}

/// The records that a run has delivered. Aborted ones, and further copies in a group's output, were
/// acknowledged too, but nobody is worse off without them.
fn delivered(cards: &Scorecards) -> u64 {
    let kept = cards.sum(|card| card.sent.acknowledged - card.sent.lost - card.sent.at_risk);
    kept.saturating_sub(cards.sum(|card| card.sent.aborted) + cards.amount(Kind::WrittenAgain))
}

/// Whether a harm is about what became of records, not about getting them in or out.
fn is_of_data(kind: Kind) -> bool {
    !kind.is_wait() && kind.aspect() != Aspect::Writes
}

impl Trial {
    /// Whether it prevents its harm with only a part of another trial's changes.
    pub(super) fn suffices_for(&self, other: &Trial) -> bool {
        self.helps == Helps::Fully && self.changes.iter().all(|it| other.changes.contains(it))
    }

    /// Whether it leaves less than a tenth of a harm.
    pub(super) fn nearly_ends(&self, harm: Harm, before: &Scorecards) -> bool {
        let left = self.after.as_deref().map(|after| harm.left(before, after));
        left.is_some_and(|left| left * 10 < harm.amount(before))
    }

    /// Whether it ends the harm, or all but a rest of one that takes no records for good.
    pub(super) fn cures(&self, advice: &Advice) -> bool {
        // An outage counts as cured if no write fails in it any more.
        let failed = |cards| advice.harm.card(cards).map_or(0, Scorecard::unsuccessful);
        let fails_no_more = advice.harm.kind == Kind::Writes
            && self
                .after
                .as_deref()
                .is_some_and(|after| failed(after) * 10 < failed(&advice.before));
        self.helps == Helps::Fully
            || self.helps == Helps::Partly
                && !is_of_data(advice.harm.kind)
                && !advice.harm.kind.is_limit()
                && (fails_no_more || self.nearly_ends(advice.harm, &advice.before))
    }

    /// Whether it removes a tenth of the harm with the script's own seed, at any price.
    pub(super) fn has_effect(&self, advice: &Advice) -> bool {
        let left = self.left(advice);
        left.is_some_and(|left| left <= advice.amount - advice.amount.div_ceil(10))
    }
}
