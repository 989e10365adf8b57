//! The ledger's lost records over time: since when, and in whose log.

use highwater_protocol::{Micros, NodeId, Offset, PartitionId, Time, order};
use highwater_sim::ledger::RecordRun;
use highwater_sim::{Ledger, Run};
use std::ops::Range;

/// Losses that follow each other more closely are told as one.
const TOGETHER: Micros = Micros::from_secs(1);

struct Lost {
    /// The index among [`Ledger::writers`].
    producer: usize,
    partition: PartitionId,
    first: u64,
    count: u64,
    /// When the first of them was handed to the producer.
    produced: Time,
    /// When the first and the last of them were lost.
    span: (Time, Time),
    /// The leader that appended them, and at which offset.
    place: Option<(NodeId, Offset)>,
    /// Who has them, until when.
    holders: Vec<(NodeId, Time)>,
}

/// Ascending by time.
pub(crate) struct Losses(Vec<Lost>);

impl Losses {
    pub(crate) fn new(run: &Run, ledger: &Ledger, only: Option<PartitionId>) -> Losses {
        let mut all = Vec::new();
        for (producer, runs) in ledger.writers().enumerate() {
            let lost =
                runs.iter().filter(|it| it.is_lost() && (only.is_none() || it.partition == only));
            all.extend(lost.filter_map(|records| {
                Some(Lost::new(run, (producer, records.partition?), records))
            }));
        }
        order::sort_by_key(&mut all, |lost| lost.span.0);
        Losses(all)
    }

    /// When the last record was lost.
    pub(crate) fn end(&self) -> Option<Time> {
        self.0.iter().map(|lost| lost.span.1).max()
    }

    /// How many records are lost so far, of the producers and partitions that are `wanted`.
    pub(crate) fn count_at(
        &self,
        run: &Run,
        time: Time,
        wanted: &dyn Fn(usize, PartitionId) -> bool,
    ) -> u64 {
        let own = self.until(time).filter(|lost| wanted(lost.producer, lost.partition));
        own.map(|lost| lost.count_at(run, time)).sum()
    }

    /// The offsets of the lost records that a broker's log still has, or may yet get.
    pub(crate) fn held_by(&self, broker: NodeId, time: Time) -> Vec<Range<Offset>> {
        let holds = |(holder, until): &(NodeId, Time)| *holder == broker && time < *until;
        let held = self.until(time).filter(|lost| lost.holders.iter().any(holds));
        let offsets =
            |lost: &Lost| lost.place.map(|(_, first)| first..first + lost.count as Offset);
        held.filter_map(offsets).collect()
    }

    /// When each loss began.
    pub(crate) fn beginnings(&self) -> impl Iterator<Item = Time> {
        self.losses().map(|together| together[0].span.0)
    }

    /// When the first record of a loss is produced next, from a time on.
    pub(crate) fn next_produced(&self, time: Time) -> Option<Time> {
        let firsts = self.losses().filter_map(|loss| loss.iter().map(|it| it.produced).min());
        firsts.filter(|first| *first >= time).min()
    }

    fn losses(&self) -> impl Iterator<Item = &[Lost]> {
        self.0.chunk_by(|a, b| b.span.0 <= a.span.1 + TOGETHER)
    }

    fn until(&self, time: Time) -> impl Iterator<Item = &Lost> {
        self.0.iter().take_while(move |lost| lost.span.0 <= time)
    }
}

impl Lost {
    fn new(run: &Run, (producer, partition): (usize, PartitionId), records: &RecordRun) -> Lost {
        let loss = records.loss.as_ref();
        let cuts = loss.into_iter().flat_map(|loss| &loss.cuts).filter_map(|id| run.fact(*id));
        let mut holders: Vec<_> = cuts.map(|fact| (fact.node, fact.time)).collect();
        let last_cut = holders.iter().map(|(_, time)| *time).max();
        holders.extend(loss.into_iter().flat_map(|it| &it.stranded).map(|id| (*id, Time::NEVER)));
        let answered = records.answered.unwrap_or(records.produced);
        let since = records.lost_at().or(last_cut).map_or(answered.0, |at| at.max(answered.0));
        Lost {
            producer,
            partition,
            first: records.first,
            count: records.count,
            produced: records.produced.0,
            span: (since, since.max(answered.1)),
            place: records.place.and_then(|place| Some((place.leader?, place.offset))),
            holders,
        }
    }

    /// A leader that was replaced loses records one by one, as it appends them. So does a producer
    /// with acks=0 whose records reach nobody.
    fn count_at(&self, run: &Run, time: Time) -> u64 {
        if time >= self.span.1 {
            return self.count;
        }
        let history = run.history();
        let (series, first) = match self.place {
            Some((leader, offset)) => {
                let replica = history.partition(self.partition).and_then(|own| own.replica(leader));
                (replica.map(|replica| &replica.log_end_offset), offset)
            }
            None => {
                (history.producers.get(self.producer).map(|it| &it.acknowledged), self.first as i64)
            }
        };
        let reached = series.and_then(|series| series.at(time)).unwrap_or(0);
        (reached - first).clamp(0, self.count as i64) as u64
    }
}
