//! What pictures know of a real program: only what the brokers saw.

use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use highwater_sim::ledger::{ProgramLedger, ProgramRecords};
use highwater_sim::{History, Run, Series};

/// Empty unless a program can connect.
pub(crate) fn ledger(run: &Run) -> ProgramLedger {
    if run.history().program.is_live { run.program_ledger() } else { ProgramLedger::default() }
}

/// The committed offsets of the program's groups in a partition, each with the group's index.
pub(crate) fn commits(history: &History, id: PartitionId) -> Vec<(usize, &Series)> {
    let here = history.program.commits.iter().filter(|((partition, _), _)| *partition == id);
    let here = here.filter(|(_, series)| series.last() >= Some(0));
    here.map(|((_, group), series)| (usize::from(group.0), series)).collect()
}

/// The leader that appended the records, and the offset of the first.
pub(crate) fn place(history: &History, records: &ProgramRecords) -> Option<(NodeId, Offset)> {
    let changes = history.partition(records.partition)?.changes.iter();
    let mut states = changes.map(|(.., change)| &change.registration);
    states.find(|it| Some(it.leader_epoch) == records.leader_epoch)?.leader.zip(records.offset)
}

/// Since when the first of some lost records has been lost.
pub(crate) fn lost_at(records: &ProgramRecords) -> Time {
    let first = records.acknowledged.0;
    records.election.map_or(first, |election| election.time.max(first))
}
