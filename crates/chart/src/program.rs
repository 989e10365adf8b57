//! The commits of a real program's groups.

use highwater_protocol::PartitionId;
use highwater_sim::{History, Series};

/// The committed offsets of the program's groups in a partition, each with the group's index.
pub(crate) fn commits(history: &History, id: PartitionId) -> Vec<(usize, &Series)> {
    let here = history.program.commits.iter().filter(|((partition, _), _)| *partition == id);
    let here = here.filter(|(_, series)| series.last() >= Some(0));
    here.map(|((_, group), series)| (usize::from(group.0), series)).collect()
}
