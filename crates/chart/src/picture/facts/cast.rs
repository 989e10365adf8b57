//! Who is in the picture of a partition, and what the ledger has about each client. Of a large
//! cluster, only the nodes that matter for the partition have a place.

use super::is_touched;
use crate::claims::Client;
use crate::topics::ordinary;
use highwater_protocol::group::GroupId;
use highwater_protocol::{ErrorCode, Event, NodeId, Offset, PartitionId, Time, order};
use highwater_sim::ledger::{
    Answer, DELAY, Fate, Interval, ProgramLedger, RecordRun, Repeat, Skip, total,
};
use highwater_sim::waits::Waiter;
use highwater_sim::{Ledger, PartitionHistory, Run, TraceEvent};
use std::cmp::Reverse;

/// So many producers have a card, and so many groups or consumers.
const CLIENTS_MAX: usize = 4;

pub(crate) struct Cast {
    /// The one that fared worst first, as with the readers.
    pub writers: Vec<Writer>,
    pub readers: Vec<Reader>,
    pub program: Option<Program>,
    /// How many clients have no card.
    pub hidden: usize,
    pub others: Vec<NodeId>,
    /// Whether the picture has all partitions.
    pub is_whole: bool,
}

pub(crate) struct Writer {
    pub producer: u16,
    /// The partition of its outages.
    pub partition: PartitionId,
    /// Whether it writes to other partitions too.
    pub is_shared: bool,
    /// If it doesn't write to this partition: the one in which it fared worst.
    pub elsewhere: Option<PartitionId>,
    pub outages: Vec<Interval>,
    pub refusals: Vec<Refusal>,
    /// When its writes began to fail with an error, or with a timeout; ascending.
    pub errors: Vec<(Time, Option<ErrorCode>)>,
}

/// A broker kept refusing a producer's records.
pub(crate) struct Refusal {
    pub during: Interval,
    pub broker: NodeId,
    pub partition: PartitionId,
    pub error: ErrorCode,
}

impl Refusal {
    pub(crate) fn is_of_minimum(&self) -> bool {
        matches!(self.error, ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend)
    }
}

/// A consumer group, or a consumer without one.
pub(crate) struct Reader {
    pub group: Option<GroupId>,
    pub members: Vec<u16>,
    /// The partition of its outages.
    pub partition: PartitionId,
    pub outages: Vec<Interval>,
    pub skipped: Vec<Skip>,
    pub repeated: Vec<Repeat>,
    /// Without a group: when it went past which offsets.
    pub missed: Vec<(Time, Offset, Offset)>,
    /// How many of those offsets have records, and no markers of transactions.
    pub missed_records: u64,
    /// When its coordinator couldn't commit.
    pub stuck: Vec<Interval>,
}

impl Reader {
    pub(crate) fn client(&self) -> Client {
        self.group.map_or(Client::Consumer(self.members[0].into()), |id| Client::Group(id.0.into()))
    }

    pub(crate) fn waiter(&self) -> Waiter {
        self.group.map_or(Waiter::Consumer(self.members[0]), Waiter::Group)
    }
}

/// Its counts are those at the end of the run so far, which is the instant that a live page shows.
pub(crate) struct Program {
    pub lost: u64,
    pub refused: u64,
    pub fetched: u64,
    pub refusals: Vec<Refusal>,
}

impl Program {
    fn new(ledger: &ProgramLedger) -> Program {
        Program {
            lost: ledger.count(Fate::Lost),
            refused: ledger.refusals.iter().map(|(_, batches)| batches).sum(),
            fetched: ledger.fetched,
            refusals: Vec::new(),
        }
    }
}

/// Who has a card. Writers and readers are named by their place in the cast.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Role {
    Program,
    Writer(usize),
    Reader(usize),
    Controller,
    Others,
}

impl Cast {
    pub(crate) fn new(run: &Run, ledger: &Ledger, own: &PartitionHistory, is_whole: bool) -> Cast {
        let only = (!is_whole).then_some(own);
        let (mut writers, mut readers) = (writers(run, ledger, only), readers(run, ledger, only));
        order::sort_by_key(&mut writers, |it| {
            (it.elsewhere.is_some(), Reverse(total(&it.outages)))
        });
        order::sort_by_key(&mut readers, |it| {
            Reverse((
                it.skipped.len() + it.missed.len() > 0,
                !it.repeated.is_empty(),
                total(&it.outages),
            ))
        });
        let hidden =
            [writers.len(), readers.len()].map(|all| all.saturating_sub(CLIENTS_MAX)).iter().sum();
        writers.truncate(CLIENTS_MAX);
        readers.truncate(CLIENTS_MAX);
        let mut program = run.history().program.is_live.then(|| Program::new(&ledger.program));
        note_refusals(run, &mut writers, &mut program);
        Cast {
            writers,
            readers,
            program,
            hidden,
            is_whole,
            others: others(
                run,
                &if is_whole { ordinary(run.history()).collect() } else { vec![own] },
            ),
        }
    }

    /// Those of every client that is shown.
    pub(crate) fn outages(&self) -> impl Iterator<Item = Interval> {
        let writes = self.writers.iter().flat_map(|it| &it.outages);
        writes.chain(self.readers.iter().flat_map(|it| &it.outages)).copied()
    }
}

fn first_used(run: &Run, topic: u16, index: Option<u16>) -> Option<PartitionId> {
    Some(run.history().partitions.iter().find(|own| uses(own, topic, index))?.partition)
}

fn uses(own: &PartitionHistory, topic: u16, index: Option<u16>) -> bool {
    topic == own.topic.0 && index.is_none_or(|index| index == own.index)
}

/// All producers; or those of one partition, and those of others that have an outage.
fn writers(run: &Run, ledger: &Ledger, only: Option<&PartitionHistory>) -> Vec<Writer> {
    let all = (0..).zip(&run.schedule().producers).zip(&ledger.producers);
    let writers = all.filter_map(|((producer, spec), account)| {
        let topic = run.schedule().topic_specs().nth(usize::from(spec.topic))?;
        let here =
            only.filter(|own| uses(own, spec.topic, spec.partition)).map(|own| own.partition);
        let any = || first_used(run, spec.topic, spec.partition).filter(|_| only.is_none());
        let partition = here.or(account.outages.worst().map(|worst| worst.0)).or_else(any)?;
        Some(Writer {
            producer,
            partition,
            is_shared: here.is_some() && spec.partition.is_none() && topic.partitions > 1,
            elsewhere: (only.is_some() && here.is_none()).then_some(partition),
            outages: account.outages.of_partition(partition).to_vec(),
            refusals: Vec::new(),
            errors: errors(&account.runs),
        })
    });
    writers.collect()
}

fn errors(runs: &[RecordRun]) -> Vec<(Time, Option<ErrorCode>)> {
    let failed = runs.iter().filter_map(|records| match records.answer {
        Answer::Refused(error) => Some((records.answered?.0, Some(error))),
        Answer::TimedOut => Some((records.answered?.0, None)),
        Answer::Acknowledged | Answer::Pending => None,
    });
    let mut all = Vec::from_iter(failed);
    order::sort_by_key(&mut all, |own| own.0);
    all.dedup_by_key(|own| own.1);
    all
}

/// In any partition, since a producer's figures count them all.
fn note_refusals(run: &Run, writers: &mut [Writer], program: &mut Option<Program>) {
    for (_, fact) in &run.trace().facts {
        let TraceEvent::Node(Event::ProduceRefused { partition, producer, error }) = fact.event
        else {
            continue;
        };
        let index = run.producer_index(producer);
        let writer = writers.iter_mut().find(|it| Some(it.producer.into()) == index);
        let program = program.as_mut().filter(|_| run.program_node() == Some(producer));
        let own = writer.map(|it| &mut it.refusals).or(program.map(|it| &mut it.refusals));
        let Some(own) = own else { continue };
        let during = (fact.time, fact.time + DELAY);
        let last = own.iter_mut().rfind(|it| it.partition == partition);
        // Retries are up to a second apart, and a little more.
        match last.filter(|it| it.error == error && fact.time <= it.during.1 + DELAY) {
            Some(last) => last.during.1 = during.1,
            None => own.push(Refusal { during, broker: fact.node, partition, error }),
        }
    }
}

fn readers(run: &Run, ledger: &Ledger, only: Option<&PartitionHistory>) -> Vec<Reader> {
    let schedule = run.schedule();
    let is_shown = |id| only.is_none_or(|own| own.partition == id);
    let mut readers: Vec<Reader> = Vec::new();
    let here = (0..)
        .zip(&schedule.consumers)
        .filter(|(_, it)| only.is_none_or(|own| uses(own, it.topic, it.partition)));
    for (index, spec) in here {
        let group = spec.group();
        if let Some(known) = readers.iter_mut().find(|it| group.is_some() && it.group == group) {
            known.members.push(index);
            continue;
        }
        let account = group.and_then(|group| ledger.groups.get(usize::from(group.0)));
        let alone = ledger.consumers.get(usize::from(index)).map(|it| &it.outages);
        let outages = account.map(|it| &it.outages).or(alone);
        let id = only.map(|own| own.partition).or_else(|| Some(outages?.worst()?.0));
        let Some(id) = id.or_else(|| first_used(run, spec.topic, spec.partition)) else { continue };
        let skipped = account.iter().flat_map(|it| &it.skipped);
        let repeated = account.iter().flat_map(|it| it.harmful_repeats());
        let history = group.and_then(|group| run.history().groups.get(usize::from(group.0)));
        let offsets = history.and_then(|it| it.offsets_partition);
        let offsets = ledger.partitions.iter().find(|it| Some(it.partition) == offsets);
        let missed = ledger.consumers.get(usize::from(index)).map_or(&[][..], |it| &it.missed);
        let missed_records = missed.iter().find(|it| it.0 == id).map(|it| it.1);
        readers.push(Reader {
            group,
            members: vec![index],
            partition: id,
            outages: outages.map_or_else(Vec::new, |it| it.of_partition(id).to_vec()),
            skipped: skipped.filter(|it| is_shown(it.offsets.partition)).cloned().collect(),
            repeated: repeated.filter(|it| is_shown(it.offsets.partition)).cloned().collect(),
            missed: missed_records.map_or_else(Vec::new, |_| run.missed_offsets(index.into(), id)),
            missed_records: missed_records.unwrap_or(0),
            stuck: offsets.map_or_else(Vec::new, |it| it.stuck.clone()),
        });
    }
    readers
}

/// The brokers without a replica; first those that the script does something to.
fn others(run: &Run, shown: &[&PartitionHistory]) -> Vec<NodeId> {
    let all = run.history().brokers.iter().map(|own| own.broker);
    let mut all: Vec<_> =
        all.filter(|id| shown.iter().all(|own| own.replica(*id).is_none())).collect();
    order::sort_by_key(&mut all, |id| !is_touched(run, *id));
    all
}
