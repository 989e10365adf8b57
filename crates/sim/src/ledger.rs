//! The one account of a run: what became of each record, and what each client experienced. Verdict,
//! reasons, advice, searches, charts and JSON read it, and none counts for itself.
//!
//! Records are listed as runs with the same fate: when they were produced, where and when they were
//! appended, when they were committed, the response to the producer, the consumers that read them,
//! and whether they are lost, at risk, duplicated or reordered.
//!
//! During a run there are only short notes; see [`notes`]. The fates are worked out afterwards.

mod availability;
mod backlog;
mod candidates;
mod delays;
mod deletions;
mod groups;
pub mod harms;
pub mod health;
mod latency;
mod limits;
mod locations;
mod losses;
mod notes;
mod outages;
mod output;
mod pieces;
mod program;
mod readings;
mod reads;
mod record;
mod run_builder;
mod single_copy;
mod sums;
mod timeline;
mod times;
mod transactions;
mod unread;
mod writes;

pub use crate::recording::history::{Interval, merged};
pub use availability::{Availability, total};
pub use backlog::ReadWaits;
pub use delays::{Delay, Delays, SLOWER, SlowPeriod};
pub(crate) use deletions::Deletions;
pub use groups::{GroupLedger, Offsets, Repeat, Skip, SkipCause};
pub use latency::Latency;
pub use limits::{BREAK, LimitLedger, LimitResult, Measured};
pub(crate) use notes::{Notes, Removal};
pub use outages::{Outages, clipped, without};
pub(crate) use output::OutputLedger;
pub(crate) use program::ProgramNotes;
pub use program::{Fate, ProgramLedger, Receipt};
pub(crate) use readings::Readings;
pub use readings::{Move, Start};
pub(crate) use reads::ConsumerLedger;
pub(crate) use sums::{Answers, outcome};
pub use timeline::{STEPS_MAX, Timeline, steps};
pub use transactions::TransactionFate;

use crate::outcome::RecordCounts;
use crate::pause::pause;
use crate::recording::history::History;
use crate::recording::recorder::Recorder;
use crate::recording::trace::Trace;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::{
    Acks, ErrorCode, FactId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, Time,
};

/// A record acknowledged after more than this is late. A high watermark that doesn't advance for
/// longer while records wait is stuck. Replication takes much less, and a failure much more.
pub const DELAY: Micros = Micros::from_secs(1);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// In the order of the schedule.
    pub producers: Vec<ProducerLedger>,
    /// In the order of the schedule.
    pub consumers: Vec<ConsumerLedger>,
    /// Every partition, by id.
    pub partitions: Vec<Availability>,
    /// By group id. The entries of their members in `consumers` are empty.
    pub groups: Vec<GroupLedger>,
    /// Empty unless a real program has connected.
    pub program: ProgramLedger,
    /// In the order of the schedule.
    pub limits: Vec<LimitLedger>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProducerLedger {
    /// Every record in exactly one run, ascending by value.
    pub runs: Vec<RecordRun>,
    pub counts: RecordCounts,
    pub latency: Latency,
    /// The waits for an acknowledgement.
    pub latencies: Timeline,
    /// The waits of records that failed, or that were late and had no response by the end.
    pub unacknowledged: Timeline,
    pub outages: Outages,
    /// The same with the series of short outages, which count as slowness.
    pub stalls: Outages,
    pub delays: Delays,
}

/// The first and the last instant of something that happened to each record of a run.
pub type Span = (Time, Time);

/// Records with consecutive values and the same fate.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RecordRun {
    /// The first one's value.
    pub first: u64,
    pub count: u64,
    /// Where they were sent to, as far as that is known.
    pub partition: Option<PartitionId>,
    /// When they were handed to `send`.
    pub produced: Span,
    pub answer: Answer,
    pub answered: Option<Span>,
    pub refusal: Option<FactId>,
    /// The one that waited longest, if their acknowledgements took longer than [`DELAY`].
    pub late: Option<LateRecord>,
    /// Whether some of them have waited for longer than that, and got no response by the end.
    pub unanswered: bool,
    /// Where they are or were; of several copies the first in the log, or else the latest lost.
    pub place: Option<LogPosition>,
    pub presence: Presence,
    /// What their fate depends on, if they were acknowledged and are neither safe nor lost.
    pub risk: Option<Risk>,
    pub committed: Option<Span>,
    /// Consumers, by their index in the schedule, that read them there, and when.
    pub read: Vec<(u16, Span)>,
    /// How they were removed, if they were once in a log that counted and no longer are.
    pub loss: Option<Loss>,
    pub copies: Vec<Copy>,
    /// Whether they are in the log after a later record; with keys, after one of the same key.
    pub out_of_order: bool,
    /// `None` without a transaction, and for records that failed before any log had them.
    pub transaction: Option<TransactionFate>,
    /// When the last stable offset went past them for the last time.
    pub stable: Option<Time>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LateRecord {
    pub produced: Time,
    /// When it was appended at the run's `place`.
    pub appended: Option<Time>,
    pub acknowledged: Time,
}

impl LateRecord {
    pub fn latency(&self) -> Micros {
        self.acknowledged.since(self.produced)
    }

    pub fn slower(one: Option<LateRecord>, other: Option<LateRecord>) -> Option<LateRecord> {
        one.into_iter().chain(other).max_by_key(LateRecord::latency)
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Answer {
    /// It is in the log (with acks=0: it was sent).
    Acknowledged,
    Refused(ErrorCode),
    /// No answer came in time: it may be in the log.
    TimedOut,
    Pending,
}

impl Answer {
    fn of_error(error: ErrorCode) -> Answer {
        if error == ErrorCode::RequestTimedOut { Answer::TimedOut } else { Answer::Refused(error) }
    }

    /// Whether the producer gave up.
    pub fn is_failure(self) -> bool {
        matches!(self, Answer::Refused(_) | Answer::TimedOut)
    }

    /// Whether a record with this answer is lost. Not every absence is a loss.
    fn is_lost_with(self, presence: Presence, transaction: Option<TransactionFate>) -> bool {
        self == Answer::Acknowledged
            && match transaction {
                None | Some(TransactionFate::Committed) => !presence.is_kept(),
                Some(fate) => fate == TransactionFate::Hidden,
            }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Presence {
    /// In the log of the leader that the controller has registered.
    InLog,
    /// Not there, but in a replica that can still become leader, or in transit to one.
    Possible,
    /// It was in a leader's log, and no replica that can still become leader has it.
    Gone,
    NeverAppended,
    /// It was committed, and retention has deleted it since. Or its topic was deleted.
    Expired,
}

impl Presence {
    /// Whether the record is in the partition, may yet turn out to be, or was until it expired.
    pub fn is_kept(self) -> bool {
        matches!(self, Presence::InLog | Presence::Possible | Presence::Expired)
    }
}

/// Why acknowledged records are neither safe nor lost.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Risk {
    pub depends_on: DependsOn,
    /// The replicas that have them and can still become leader, ascending.
    pub holders: Vec<NodeId>,
    /// The replicas without them that the controller may elect, ascending.
    pub lacking: Vec<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DependsOn {
    /// Which replica leads next.
    Election,
    /// Whether an operator elects an out-of-sync replica before an eligible one returns.
    Operator,
    /// Whether a request or response that is in transit arrives. No log that counts has them.
    Delivery,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LogPosition {
    pub partition: PartitionId,
    /// Offset of the first record of the run; the others follow.
    pub offset: Offset,
    pub leader_epoch: LeaderEpoch,
    pub leader: Option<NodeId>,
    pub appended: Option<Span>,
}

/// How records were removed that had been in a leader's log.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Loss {
    /// The election since which no leader has had them.
    pub election: Option<Election>,
    /// Facts that removed them from a log: truncations, power losses, wiped disks.
    pub cuts: Vec<FactId>,
    /// Brokers that have them still, in a log that does not count.
    pub stranded: Vec<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Election {
    pub fact: FactId,
    pub time: Time,
    pub leader: NodeId,
    pub leader_epoch: LeaderEpoch,
    pub unclean: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Copy {
    pub place: LogPosition,
    /// The failed attempt whose repetition wrote it.
    pub retry: Option<FactId>,
}

impl RecordRun {
    /// Value after the last.
    pub fn end(&self) -> u64 {
        self.first + self.count
    }

    /// Whether they were acknowledged, and no replica that can still become leader has them. In a
    /// transaction, whether it was committed and they are gone or hidden.
    pub fn is_lost(&self) -> bool {
        self.answer.is_lost_with(self.presence, self.transaction)
    }

    /// Whether their transaction was aborted, so that nobody was promised them.
    pub fn is_aborted(&self) -> bool {
        self.transaction.is_some_and(TransactionFate::is_aborted)
    }

    /// Whether the producer gave up on them, and readers can get them all the same.
    pub fn is_failed_but_present(&self) -> bool {
        self.answer.is_failure() && self.presence.is_kept() && !self.is_aborted()
    }

    /// Since when they have been acknowledged, and no leader has had them; or have been hidden.
    pub fn lost_at(&self) -> Option<Time> {
        if self.transaction == Some(TransactionFate::Hidden) {
            return self.stable;
        }
        let elected = self.loss.as_ref()?.election?.time;
        Some(self.answered.map_or(elected, |(first, _)| first.max(elected)))
    }

    /// Whether a consumer has read what is gone (I15).
    pub fn is_read_and_gone(&self) -> bool {
        self.presence == Presence::Gone && !self.read.is_empty()
    }

    /// Whether there is nothing to report: acknowledged in time, or only just sent, there once and
    /// in order.
    pub fn is_ordinary(&self) -> bool {
        let failed = self.answer.is_failure();
        let gone = self.is_lost() || self.risk.is_some() || self.is_read_and_gone();
        let late = self.late.is_some() || self.unanswered;
        let is_visible = matches!(
            self.transaction,
            None | Some(TransactionFate::Committed | TransactionFate::Open)
        );
        !failed && !gone && !late && self.copies.is_empty() && !self.out_of_order && is_visible
    }
}

impl ProducerLedger {
    pub fn count(&self, selected: impl Fn(&RecordRun) -> bool) -> u64 {
        self.runs.iter().filter(|run| selected(run)).map(|run| run.count).sum()
    }

    /// How many records were acknowledged late.
    pub fn late(&self) -> u64 {
        self.count(|run| run.late.is_some())
    }
}

/// Ordinary pieces between two pauses.
const PIECES: usize = 256;

/// Which records a ledger lists.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Detail {
    All,
    Unusual,
}

pub(crate) struct Sources<'a> {
    layout: &'a Layout,
    world: &'a World,
    history: &'a History,
    trace: &'a Trace,
    notes: &'a Notes,
    detail: Detail,
}

/// What readers can wait for.
#[derive(Clone, Copy)]
struct Supply<'a> {
    /// Each producer's records.
    pieces: &'a [Vec<pieces::Piece>],
    /// For each partition, when it could take no writes with acks=all.
    unavailable: &'a [Vec<Interval>],
}

impl Sources<'_> {
    /// When a record was handed to `send`.
    fn sent(&self, producer: usize, value: u64) -> Time {
        let produced = &self.history.producers[producer].produced;
        produced.first_above(value as i64, Time::ZERO).unwrap_or(self.history.now)
    }

    async fn runs(
        &self,
        producer: usize,
        pieces: &[pieces::Piece],
        responses: &[pieces::AnsweredRange],
    ) -> Vec<RecordRun> {
        let listed =
            pieces.iter().filter(|piece| self.detail == Detail::All || !piece.is_ordinary());
        // A piece is split where a partition's high watermark or a reader has stopped.
        let mut runs = Vec::with_capacity(listed.clone().count() + self.history.partitions.len());
        for (count, piece) in listed.enumerate() {
            self.add_runs(producer, piece, responses, &mut runs).await;
            if count.is_multiple_of(PIECES) || !piece.is_ordinary() {
                pause().await;
            }
        }
        runs
    }

    /// The records of a producer that have no response yet: partition, first value and count.
    fn unanswered(&self, producer: usize) -> Vec<(PartitionId, u64, u32)> {
        let producer = self.world.processes[self.layout.producer(producer)].producer();
        producer.map_or_else(Vec::new, |producer| producer.unanswered().collect())
    }
}

impl Ledger {
    /// The records of each producer, and after them those of a real program.
    pub fn writers(&self) -> impl Iterator<Item = &[RecordRun]> {
        self.producers.iter().map(|producer| &producer.runs[..]).chain([&self.program.runs[..]])
    }

    /// The outages and the delays of each producer, consumer or group.
    pub fn waits_of(&self, owner: harms::Owner) -> Vec<(&Outages, &Delays)> {
        use harms::Owner;
        match owner {
            Owner::Producer => {
                self.producers.iter().map(|one| (&one.outages, &one.delays)).collect()
            }
            Owner::Consumer => {
                self.consumers.iter().map(|one| (&one.outages, &one.waits.delays)).collect()
            }
            Owner::Group => {
                self.groups.iter().map(|one| (&one.outages, &one.waits.delays)).collect()
            }
            Owner::Partition => Vec::new(),
        }
    }

    /// The fates as things are. Without a history there are none.
    pub(crate) async fn new(
        layout: &Layout,
        world: &World,
        history: &History,
        recorder: &Recorder,
        detail: Detail,
    ) -> Ledger {
        let Recorder { notes, readings, trace, answers, .. } = recorder;
        let sources = Sources { layout, world, history, trace, notes, detail };
        let locations = locations::Locations::of(layout, world, &notes.removals, readings);
        let mut partitions = Availability::of(&sources).await;
        let mut unavailable = vec![Vec::new(); history.partitions.len()];
        for known in &partitions {
            unavailable[usize::from(known.partition.0)] = known.unavailable(&sources);
        }
        let mut producers = Vec::new();
        let mut read_pieces = Vec::new();
        for (index, spec) in layout.schedule.producers.iter().enumerate() {
            let produced = &history.producers[index].produced;
            let responses = pieces::responses(&sources, index, produced).await;
            let total = produced.last().unwrap_or(0).unsigned_abs();
            let endings = answers[index].endings.as_ref();
            let pieces = pieces::pieces(&locations, index, &responses, endings, total);
            let runs = sources.runs(index, &pieces, &responses).await;
            let (latency, latencies) = latency::of_producer(&sources, index).await;
            let writer =
                writes::Writer { sources: &sources, producer: index, responses: &responses };
            let stalls = writer.outages(&unavailable).await;
            Availability::add(&mut partitions, &stalls, spec.config.acks == Acks::All);
            let (outages, delays) = writer.delays(&stalls).await;
            let counts = sums::counts(&pieces);
            let unacknowledged = writer.unacknowledged();
            producers.push(ProducerLedger {
                runs,
                counts,
                latency,
                latencies,
                unacknowledged,
                outages,
                stalls,
                delays,
            });
            let is_read = layout.schedule.consumers.iter().any(|reader| reader.topic == spec.topic);
            let is_needed = is_read || spec.config.input.is_some();
            read_pieces.push(if is_needed { pieces } else { Vec::new() });
        }
        let supply = Supply { pieces: &read_pieces, unavailable: &unavailable };
        let mut consumers = Vec::new();
        for index in 0..history.consumers.len() {
            consumers.push(reads::ledger(&sources, index, supply, &locations.markers).await);
        }
        let accounts = groups::Accounts { layout, world, locations: &locations, readings };
        let mut groups = accounts.ledgers(&read_pieces);
        for ((id, _), group) in layout.schedule.groups().zip(&mut groups) {
            (group.outages, group.waits) = groups::waits(&sources, id, supply).await;
        }
        let program = notes.program.as_ref().map(|witness| witness.ledger(&sources, &locations));
        let program = program.unwrap_or_default();
        Ledger { producers, consumers, partitions, groups, program, limits: Vec::new() }
    }
}
