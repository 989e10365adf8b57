//! Logs that differ where Kafka guarantees that they are equal.

use super::{Check, NumberRuns, normalise};
use highwater_sim::Divergence;

/// The offsets at which any two replicas of the selected partitions hold different committed
/// records.
pub(super) fn diverged(check: &Check<'_>) -> NumberRuns {
    let is_selected =
        |found: &Divergence| check.partitions().any(|known| known.partition == found.partition);
    let selected = check.run.divergences().into_iter().filter(is_selected);
    let offsets = selected.flat_map(|found| found.offsets);
    normalise(offsets.map(|(first, last)| (first as u64, last as u64)).collect())
}
