//! What a verdict can say about a run, one statement at a time, as earlier releases had it.
//! `released` builds these from the assessment.

use crate::message::figures::{count, rough_duration};
use highwater_protocol::group::GroupId;
use highwater_protocol::{Acks, ErrorCode, Micros, Offset, Time};
use highwater_scenario::Lang;
use highwater_sim::history::Interval;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Ledger, ProducerLedger};
use highwater_sim::{Outcome, Run, Schedule};
use std::cmp::Reverse;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    pub produced: u64,
    pub acknowledged: u64,
    pub lost: u64,
    pub at_risk: u64,
    pub refused: u64,
    pub timed_out: u64,
    pub duplicated: u64,
    pub pending: u64,
}

impl Totals {
    pub fn of(outcome: &Outcome) -> Totals {
        let mut sum = Totals::default();
        for p in &outcome.producers {
            sum.produced += p.produced;
            sum.acknowledged += p.acknowledged;
            sum.lost += p.lost;
            sum.at_risk += p.at_risk;
            sum.refused += p.refused;
            sum.timed_out += p.timed_out;
            sum.duplicated += p.duplicated;
            sum.pending += p.pending;
        }
        sum
    }
}

/// A statement about a run. Expectations of a script play no part: they are about its author.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Headline {
    /// Acknowledged records were lost.
    Lost(u64),
    /// Acknowledged records are kept or lost depending on what happens next.
    AtRisk(u64),
    /// No write succeeded at all.
    NoWrites,
    /// No write succeeded from an instant to the end of the run, though records were sent.
    WritesStopped {
        /// When the last write succeeded, or the next record began to wait.
        since: Time,
        /// The producers concerned; empty if no producer fared better.
        of: Vec<String>,
    },
    /// Replicas hold different committed records, and nothing will repair that.
    Diverged {
        partition: String,
        others: usize,
    },
    /// Records are in the log more than once.
    Duplicated(u64),
    /// A consumer went past committed records without reading them.
    Missed {
        consumer: String,
        records: u64,
    },
    /// Records were refused or timed out.
    Failed(u64),
    WriteOutage(Outage),
    ReadOutage(Outage),
    /// Records are in the log after a later one.
    Reordered(u64),
    /// Writes never stopped, but some waited this long.
    Waited(Micros),
    /// A partition had no working leader, for longer than any producer noticed.
    NoLeader {
        partition: String,
        time: Micros,
        others: usize,
    },
    /// Consumers read records that the partition no longer has.
    ReadAndGone(u64),
    /// No record was lost, but brokers failed, and with this `acks` records can be lost then.
    NotGuaranteed(Acks),
    /// Every record fared well.
    Good,
    /// No record was sent.
    Empty,
    Group(GroupStatement),
    /// Something went wrong with transactions, with an output, or with the order of processing.
    Delivery(Delivery),
    /// A group has each of its inputs in its output once, although it processed some again.
    ExactlyOnce {
        group: String,
        inputs: u64,
        repeated: u64,
    },
}

/// A harm to the producer or group that had most of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Delivery {
    pub kind: Kind,
    pub name: String,
    /// Of all producers or groups.
    pub records: u64,
    /// The error with which a producer stopped.
    pub error: Option<ErrorCode>,
}

/// A statement about the consumer group that fared worst in one respect.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct GroupStatement {
    pub group: GroupId,
    pub name: String,
    /// How many more groups had trouble of this kind.
    pub others: usize,
    pub trouble: Trouble,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Trouble {
    /// It went past committed records without processing them.
    Skipped(u64),
    /// No member got as far as reading. That is `for_good` without `__consumer_offsets`.
    NeverRead { for_good: bool },
    /// A member's application got an error, and stopped reading a partition.
    MemberFailed { member: String, error: ErrorCode },
    /// How often it processed a record again.
    Repeated(u64),
    /// It processed nothing although records were waiting. The `client` is its id.
    Idle(Outage),
    /// A new coordinator had a lower committed offset, or none.
    WentBack { partition: String, from: Offset, to: Option<Offset> },
    /// A committed offset stood still because commits failed. The run ended at `end`.
    Stuck { longest: Interval, end: Time },
    /// It doesn't keep up: so many committed records wait at the end.
    Behind(u64),
    /// At the end, a committed offset is above the leader's log end.
    BeyondEnd { partition: String, committed: Offset, end: Offset },
    /// It processed records that no longer exist.
    Gone(u64),
    /// It starts over at its committed offset again and again.
    Loop { partition: String, offset: Offset, times: u64 },
}

/// The outages of the producer or consumer that had the longest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outage {
    /// Its index in the schedule.
    pub client: usize,
    /// Its name; `None` for the only producer.
    pub name: Option<String>,
    /// How many more producers, or consumers, had an outage.
    pub others: usize,
    /// `None` if nothing got through in any partition.
    pub partitions: Option<Affected>,
    /// With several partitions, those of the worst. Ascending, and never empty.
    pub intervals: Vec<Interval>,
    /// The end of the run.
    pub end: Time,
    /// Whether it is a consumer with `read_committed`, for which "committed" means something else.
    pub reads_committed: bool,
}

/// The partitions in which a client had an outage.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Affected {
    pub worst: String,
    pub count: usize,
}

/// How good a headline is; shown by sign and word, never by colour alone.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tone {
    Good,
    /// Nothing was lost, but not all is well.
    Fair,
    Bad,
    /// Nothing went wrong, but the run doesn't show that all is well.
    Neutral,
}

impl Tone {
    /// A stable word, for programs and style sheets.
    pub fn word(self) -> &'static str {
        match self {
            Tone::Good => "good",
            Tone::Fair => "fair",
            Tone::Bad => "bad",
            Tone::Neutral => "neutral",
        }
    }

    pub fn is_harmful(self) -> bool {
        matches!(self, Tone::Fair | Tone::Bad)
    }
}

/// The longest outage of any producer in all of its partitions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Waits {
    /// The producer, if there are several.
    pub of: Option<String>,
    pub longest: Interval,
    pub times: usize,
}

impl Waits {
    /// Those of the producer that waited longest; `None` if nobody did for long.
    pub fn of(run: &Run) -> Option<Waits> {
        let specs = &run.schedule().producers;
        let length = |(from, to): &Interval| (to.since(*from), Reverse(*from));
        let waits = run.ledger().producers.into_iter().zip(specs).filter_map(|(own, spec)| {
            let longest = own.outages.whole.iter().copied().max_by_key(length)?;
            let of = (specs.len() > 1).then(|| spec.name.clone());
            Some(Waits { of, longest, times: own.outages.whole.len() })
        });
        waits.max_by_key(|waits| length(&waits.longest))
    }

    pub fn clause(&self, lang: Lang) -> String {
        let words = highwater_words::texts(lang);
        let texts = &words.verdict;
        let (from, to) = self.longest;
        let rough = |time: Time| rough_duration(Micros(time.0));
        let clause = match self.times {
            1 => texts.no_acks(&rough(from), &rough(to)),
            times => texts.no_acks_often(&rough_duration(to.since(from)), &count(times)),
        };
        match &self.of {
            Some(name) => words.why.producer(name) + words.page.colon + &clause,
            None => clause,
        }
    }
}

/// The records of all producers that were acknowledged late.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Late {
    pub records: u64,
    pub longest: Micros,
}

impl Late {
    pub fn of(ledger: &Ledger) -> Option<Late> {
        let records = ledger.producers.iter().map(ProducerLedger::late).sum();
        (records > 0).then(|| Late { records, longest: longest_latency(ledger) })
    }

    pub fn clause(&self, lang: Lang) -> String {
        let t = highwater_words::texts(lang).verdict;
        t.late(&count(self.records), &rough_duration(self.longest))
    }
}

fn longest_latency(ledger: &Ledger) -> Micros {
    ledger.producers.iter().map(|own| own.latency.max).max().unwrap_or_default()
}

/// What a failover takes at most after the crashed broker's session has ended.
pub(crate) const FAILOVER_REST: Micros = Micros::from_millis(5_000);

/// How long writes wait at most for a new leader after theirs has crashed.
pub fn failover(schedule: &Schedule) -> Micros {
    let sessions = schedule.brokers.iter().map(|own| own.config.zookeeper_session_timeout_ms);
    let session = match schedule.features.kraft {
        true => schedule.controller_config.broker_session_timeout_ms,
        false => sessions.max().unwrap_or_default(),
    };
    session + FAILOVER_REST
}
