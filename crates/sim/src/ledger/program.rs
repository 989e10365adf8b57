//! What became of a real program's records, as far as the brokers saw. The same code decides their
//! fates as those of a producer's records.

mod notes;

pub(crate) use notes::ProgramNotes;

use super::groups::key;
use super::locations::Locations;
use super::pieces::{Piece, Response, pieces};
use super::transactions::Endings;
use super::{Answer, Election, Notes, Presence, Readings, Sources, Span, TransactionFate, losses};
use crate::recording::history::History;
use crate::recording::trace::Trace;
use crate::recording::value_runs::ValueRuns;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::{Acks, ErrorCode, LeaderEpoch, Offset, PartitionId, order};
use notes::Batch;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProgramLedger {
    /// Every acknowledged record, by partition and then in the order of sending.
    pub runs: Vec<ProgramRecords>,
    /// Records of identical batches that are in a log more than once: copies beyond the first.
    pub written_again: u64,
    /// Records that are in a log, and were never acknowledged.
    pub unacknowledged: u64,
    /// Those of the lost records that [`TransactionFate::Hidden`] describes.
    pub hidden: u64,
    /// How many batches were refused with each error.
    pub refusals: Vec<(ErrorCode, u64)>,
    /// Records that were sent to the program, and how often one was sent again.
    pub fetched: u64,
    pub fetched_again: u64,
    /// Records that the program read or committed past, and never fetched.
    pub unfetched: Vec<(PartitionId, u64)>,
}

/// Acknowledged records in a row, with the same fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProgramRecords {
    pub partition: PartitionId,
    /// Of the first one, as it was acknowledged. `None` with acks=0 if no log ever had them.
    pub offset: Option<Offset>,
    pub count: u64,
    /// The epoch in which they were appended, if they were.
    pub leader_epoch: Option<LeaderEpoch>,
    pub acks: Acks,
    pub acknowledged: Span,
    pub fate: Fate,
    /// The election since which no leader has had them.
    pub election: Option<Election>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Kept,
    Lost,
    AtRisk,
    Expired,
    /// These go by [`TransactionFate`].
    Aborted,
    Open,
    Hanging,
    Exposed,
}

impl Fate {
    fn of(piece: &Piece) -> Fate {
        match piece.transaction {
            fate if Answer::Acknowledged.is_lost_with(piece.presence, fate) => Fate::Lost,
            Some(TransactionFate::Aborted | TransactionFate::Failed) => Fate::Aborted,
            Some(TransactionFate::Open) => Fate::Open,
            Some(TransactionFate::Hanging) => Fate::Hanging,
            Some(TransactionFate::Exposed) => Fate::Exposed,
            _ if piece.risk.is_some() => Fate::AtRisk,
            _ if piece.presence == Presence::Expired => Fate::Expired,
            _ => Fate::Kept,
        }
    }
}

impl ProgramRecords {
    fn goes_on(&self, next: &ProgramRecords) -> bool {
        let kind =
            |it: &ProgramRecords| (it.partition, it.leader_epoch, it.acks, it.fate, it.election);
        kind(self) == kind(next) && self.offset.map(|it| it + self.count as Offset) == next.offset
    }
}

impl ProgramLedger {
    pub fn count(&self, fate: Fate) -> u64 {
        self.runs.iter().filter(|run| run.fate == fate).map(|run| run.count).sum()
    }

    /// Kept records that come after an open or hanging one, so `read_committed` doesn't get them.
    pub fn held_back(&self) -> u64 {
        let of_partition = |runs: &[ProgramRecords]| {
            let undecided = runs.iter().filter(|it| matches!(it.fate, Fate::Open | Fate::Hanging));
            let stable = undecided.filter_map(|run| run.offset).min()?;
            let behind =
                runs.iter().filter(|run| run.fate == Fate::Kept && run.offset > Some(stable));
            Some(behind.map(|run| run.count).sum::<u64>())
        };
        self.runs
            .chunk_by(|one, next| one.partition == next.partition)
            .filter_map(of_partition)
            .sum()
    }

    pub fn acknowledged(&self) -> u64 {
        self.runs.iter().map(|run| run.count).sum()
    }

    pub(crate) fn new(
        layout: &Layout,
        world: &World,
        (history, trace, notes, readings): (&History, &Trace, &Notes, &Readings),
    ) -> ProgramLedger {
        let (sources, own) = (Sources { layout, world, history, trace, notes }, &notes.program);
        let locations = Locations::of(layout, world, &notes.removals, &readings.expired);
        let mut endings = Endings::default();
        own.batches.iter().for_each(|batch| endings.push(batch.end(), batch.ending));
        let acknowledged = || own.batches.iter().filter(|batch| batch.acknowledged.is_some());
        let response =
            |batch: &Batch| (batch.first, batch.end(), Response::new(Answer::Acknowledged));
        let responses: Vec<_> = acknowledged().map(response).collect();
        let (index, total) =
            (layout.schedule.producers.len(), own.batches.last().map_or(0, Batch::end));
        let pieces = pieces(&locations, index, (&responses, Some(&endings)), total);

        // A batch is never cut, so it lies in one piece.
        let of = |batch: &Batch| {
            records(&sources, batch, &pieces[pieces.partition_point(|it| it.end <= batch.first)])
        };
        let mut runs: Vec<ProgramRecords> = acknowledged().filter_map(of).collect();
        order::sort_by_key(&mut runs, |run| run.partition);
        runs.dedup_by(|next, last| {
            let goes_on = last.goes_on(next);
            if goes_on {
                (last.count, last.acknowledged.1) = (last.count + next.count, next.acknowledged.1);
            }
            goes_on
        });
        let fetched = own.reads.values().map(|reads| reads.fetched.len()).sum();
        let count = |is_meant: fn(&Piece) -> bool| {
            pieces.iter().filter(|it| is_meant(it)).map(|it| it.end - it.first).sum()
        };
        ProgramLedger {
            runs,
            unacknowledged: count(|it| {
                it.presence == Presence::InLog && it.response.answer != Answer::Acknowledged
            }),
            hidden: count(|it| it.transaction == Some(TransactionFate::Hidden)),
            written_again: pieces
                .iter()
                .map(|it| (it.end - it.first) * it.copies.len() as u64)
                .sum(),
            refusals: own.refusals.iter().map(|(error, count)| (*error, *count)).collect(),
            fetched,
            fetched_again: history.program.fetched.last().unwrap_or(0).unsigned_abs() - fetched,
            unfetched: own.reads.keys().filter_map(|id| unfetched(&sources, *id)).collect(),
        }
    }
}

fn records(sources: &Sources, batch: &Batch, piece: &Piece) -> Option<ProgramRecords> {
    let (time, offset) = batch.acknowledged?;
    let (place, fate) = (piece.place.map(|place| place.from(batch.first)), Fate::of(piece));
    let gone = place.filter(|_| fate == Fate::Lost && piece.presence == Presence::Gone);
    Some(ProgramRecords {
        partition: batch.partition,
        offset: offset.or(place.map(|place| place.offset)),
        count: batch.count.into(),
        leader_epoch: place.map(|place| place.leader_epoch),
        acks: batch.acks,
        acknowledged: (time, time),
        fate,
        election: gone.and_then(|place| losses::loss(sources, &place, &piece.uncounted).election),
    })
}

/// How many records the leader has between the program's first and last position that the program
/// never got, if there are any.
fn unfetched(sources: &Sources, id: PartitionId) -> Option<(PartitionId, u64)> {
    let reads = &sources.notes.program.reads[&id];
    let commits = sources.history.program.commits.iter().filter(|(own, _)| own.0 == id);
    let end = commits.filter_map(|(_, series)| series.last()).fold(reads.position, Offset::max);
    let leader = sources.layout.process(sources.world.metadata().partition(id)?.leader?)?;
    let log = sources.world.log(leader, id)?.records().since(reads.lowest);
    let mut passed = ValueRuns::default();
    for run in log.take_while(|run| run.base_offset < end).filter(|run| run.kind.is_data()) {
        let count = run.next_offset().min(end) - run.base_offset;
        passed.insert(key(run.leader_epoch, run.base_offset), count.unsigned_abs());
    }
    Some((id, passed.without(&reads.fetched).len())).filter(|(_, count)| *count > 0)
}
