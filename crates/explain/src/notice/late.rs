//! Acknowledged records that are late although nothing has stopped: at their consumers, or with
//! `acks=0` even at their broker.

use super::Notice;
use highwater_protocol::{Micros, Offset, PartitionId, Time};
use highwater_scenario::Names;
use highwater_sim::ledger::harms::SLOW;
use highwater_sim::ledger::{Answer, Interval, Ledger, RecordRun, polling};
use highwater_sim::{Run, Series};

/// Of the records that were sent within this time, the first and the last are looked at.
const SPACING: Micros = Micros::from_millis(500);

/// For a run without harm.
pub(crate) fn find(run: &Run, ledger: &Ledger) -> impl Iterator<Item = Notice> + use<> {
    [on_their_way(run, ledger), late_reads(run, ledger)].into_iter().flatten()
}

fn on_their_way(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let all = ledger.producers.iter().flat_map(|own| &own.runs).filter(|records| {
        records.answer == Answer::Acknowledged && records.place.is_none() && !records.is_aborted()
    });
    let (oldest, _) = all.clone().filter_map(|records| records.answered).min()?;
    let records = all.map(|records| records.count).sum();
    (run.now().since(oldest) > SLOW).then_some(Notice::OnTheirWay { records })
}

fn late_reads(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let (history, readers) = (run.history(), readers(run));
    let mut worst = None;
    for (own, sent) in ledger.producers.iter().zip(&history.producers) {
        for records in own.runs.iter().filter(|it| it.answer == Answer::Acknowledged) {
            let Some(id) = records.place.map(|place| place.partition) else { continue };
            for reader in &readers[usize::from(id.0)] {
                let waits = samples(records, &sent.produced)
                    .filter_map(|(offset, time)| reader.wait(offset, time, run.now()));
                worst = worst.max(waits.max().map(|wait| (wait, id)));
            }
        }
    }
    let (length, id) = worst.filter(|(length, _)| *length > SLOW)?;
    let partition = Names::new(run.schedule()).partition(history.partition(id)?);
    Some(Notice::LateReads { partition, length })
}

/// Some of these records: their offsets, and about when they were acknowledged.
fn samples(records: &RecordRun, produced: &Series) -> impl Iterator<Item = (Offset, Time)> {
    let sent = |value: u64| produced.first_above(value as i64, Time::ZERO);
    let window = move |first: u64| {
        let end = produced.at(sent(first)? + SPACING)?.unsigned_abs().min(records.end());
        (first < end).then(|| [first, end - 1])
    };
    let values = std::iter::successors(window(records.first), move |[_, last]| window(last + 1));
    values.flatten().filter_map(move |value| {
        let (first, last) = records.answered?;
        let offset = records.place?.offset + (value - records.first) as Offset;
        Some((offset, if records.late.is_some() { last } else { sent(value)?.max(first) }))
    })
}

/// A consumer or a group in one partition.
struct Reader<'a> {
    positions: &'a Series,
    /// When the script lets it, or one of its members, read.
    runs: Vec<Interval>,
    /// A group's position moves only when a member is done with a record, which takes this long.
    processing: Option<Micros>,
}

impl Reader<'_> {
    /// How long it waited for a record, unless it wasn't running then or began beyond the record.
    fn wait(&self, offset: Offset, acknowledged: Time, now: Time) -> Option<Micros> {
        let (from, to) = *self.runs.iter().find(|it| (it.0..it.1).contains(&acknowledged))?;
        let (first, start) = self.positions.first_point().unwrap_or((now, offset));
        // A group needs a while to join. Without a group, the first position is that after a read.
        let (ready, is_wanted) = match self.processing {
            Some(_) if first < from => (from + SLOW, start <= offset),
            Some(_) => (first.min(from + SLOW), start <= offset),
            None => (from, true),
        };
        let read = self.positions.first_above(offset, acknowledged).unwrap_or(now);
        is_wanted.then(|| {
            read.min(to).since(acknowledged.max(ready) + self.processing.unwrap_or_default())
        })
    }
}

/// By partition id.
fn readers(run: &Run) -> Vec<Vec<Reader<'_>>> {
    let (schedule, history) = (run.schedule(), run.history());
    let runs = |consumers: &[usize]| polling(schedule, history, consumers, Default::default());
    let mut all: Vec<Vec<Reader>> = history.partitions.iter().map(|_| Vec::new()).collect();
    let mut add = |id: PartitionId, positions, runs: &[Interval], processing| {
        all.get_mut(usize::from(id.0))
            .into_iter()
            .for_each(|own| own.push(Reader { positions, runs: runs.to_vec(), processing }));
    };
    for (index, (spec, own)) in (0..).zip(schedule.consumers.iter().zip(&history.consumers)) {
        let (runs, is_alone) = (runs(&[index]), spec.group().is_none());
        own.positions
            .iter()
            .filter(|_| is_alone)
            .for_each(|(id, series)| add(*id, series, &runs, None));
    }
    for ((id, _), own) in schedule.groups().zip(&history.groups) {
        let runs = runs(&Vec::from_iter(schedule.members(id).map(|(index, _)| index.into())));
        let processing = schedule.members(id).map(|(_, spec)| spec.config.process_time).min();
        own.partitions.iter().for_each(|it| add(it.partition, &it.position, &runs, processing));
    }
    all
}
