//! The fate of each record, as runs of records with the same fate: when it was produced, where and
//! when it was appended, when it was committed, the response to the producer, the consumers that
//! read it, and how it was lost, duplicated or reordered.
//!
//! During a run there are only short notes; see [`notes`]. The fates are worked out afterwards.

mod availability;
mod latency;
mod locations;
mod losses;
mod notes;
mod pieces;
mod run_builder;
mod times;

pub use crate::history::{Interval, merged};
pub use availability::{Availability, total};
pub use latency::Latency;
pub(crate) use notes::{Notes, Removal};

use crate::history::History;
use crate::pause::pause;
use crate::plan::Plan;
use crate::trace::Trace;
use crate::world::World;
use highwater_protocol::{
    ErrorCode, FactId, LeaderEpoch, Micros, NodeId, Offset, PartitionId, Time,
};

/// A record acknowledged after more than this is late. A high watermark that doesn't advance for
/// longer while records wait is stuck. Replication takes much less, and a failure much more.
pub const DELAY: Micros = Micros::from_secs(1);

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ledger {
    /// In the order of the schedule.
    pub producers: Vec<ProducerLedger>,
    /// Every partition, by id.
    pub partitions: Vec<Availability>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ProducerLedger {
    /// Every record in exactly one run, ascending by value.
    pub runs: Vec<RecordRun>,
    pub latency: Latency,
}

/// The first and the last instant of something that happened to each record of a run.
pub type Span = (Time, Time);

/// Records with successive values that fared alike.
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
    pub committed: Option<Span>,
    /// Consumers, by their index in the schedule, that read them there, and when.
    pub read: Vec<(u16, Span)>,
    /// How they went, if they were in a log that counted and are in none.
    pub loss: Option<Loss>,
    pub copies: Vec<Copy>,
    /// Whether they stand in the log after a record that was produced later.
    pub out_of_order: bool,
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

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Presence {
    InLog,
    /// Nobody leads; a replica that may lead has it. Or it is on its way to a leader.
    Possible,
    /// It was in a leader's log and is in none that counts.
    Gone,
    NeverAppended,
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

/// How records went that were in a leader's log.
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

    /// Whether they were acknowledged and are in no log that counts.
    pub fn is_lost(&self) -> bool {
        self.answer == Answer::Acknowledged
            && matches!(self.presence, Presence::Gone | Presence::NeverAppended)
    }

    /// Since when they have been acknowledged, and no leader has had them.
    pub fn lost_at(&self) -> Option<Time> {
        let elected = self.loss.as_ref()?.election?.time;
        Some(self.answered.map_or(elected, |(first, _)| first.max(elected)))
    }

    /// Whether a consumer has read what is gone (I15).
    pub fn is_read_and_gone(&self) -> bool {
        self.presence == Presence::Gone && !self.read.is_empty()
    }

    /// Whether there is nothing to tell: acknowledged in time, or only just sent, there once and in
    /// order.
    pub fn is_ordinary(&self) -> bool {
        let failed = matches!(self.answer, Answer::Refused(_) | Answer::TimedOut);
        let gone = self.is_lost() || self.is_read_and_gone();
        let late = self.late.is_some() || self.unanswered;
        !failed && !gone && !late && self.copies.is_empty() && !self.out_of_order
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

struct Sources<'a> {
    plan: &'a Plan,
    world: &'a World,
    history: &'a History,
    trace: &'a Trace,
    notes: &'a Notes,
}

impl Ledger {
    /// The fates as things are. Without a history there are none.
    pub(crate) async fn new(
        plan: &Plan,
        world: &World,
        history: &History,
        trace: &Trace,
        notes: &Notes,
    ) -> Ledger {
        let sources = Sources { plan, world, history, trace, notes };
        let locations = locations::Locations::of(&sources);
        let builder = run_builder::RunBuilder::new(&sources).await;
        let mut producers = Vec::new();
        for (index, locations) in locations.producers.iter().enumerate() {
            let produced = &history.producers[index].produced;
            let responses = pieces::responses(&sources, index, produced).await;
            let total = produced.last().unwrap_or(0).unsigned_abs();
            let pieces = pieces::pieces(locations, &responses, total);
            let mut runs = Vec::with_capacity(pieces.len());
            for piece in &pieces {
                builder.add_runs(index, piece, &responses, &mut runs).await;
                pause().await;
            }
            let latency = latency::latency(produced, &notes.acknowledgements[index]).await;
            producers.push(ProducerLedger { runs, latency });
        }
        Ledger { producers, partitions: Availability::of(history, &builder.log_ends).await }
    }
}
