//! The fate of records, and how partitions served.

use super::words::PresenceWord;
use super::{Names, RiskReport, TransactionResult};
use highwater_protocol::{FactId, PartitionId};
use highwater_sim::ledger::{
    self, Availability, Copy, Election, Latency, Ledger, LogPosition, Loss, Presence, RecordRun,
    Span,
};
use highwater_sim::{Run, TraceEvent, WorldEvent};
use serde::Serialize;

/// Successive records of a producer with the same result.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordsReport {
    /// Name of the producer.
    pub producer: String,
    /// Number of the first record.
    pub first: u64,
    /// Number of successive records with the same result.
    pub count: u64,
    /// What is unusual: `lost`, `at_risk`, `late`, `unanswered` (for more than 1 s at the end),
    /// `refused`, `in_doubt` (timed out), `duplicated`, `reordered`, `read_and_gone` or
    /// `failed_but_present`.
    pub fates: Vec<Fate>,
    /// Name of the topic.
    pub topic: Option<String>,
    /// Number within the topic.
    pub partition: Option<u16>,
    /// When they were sent.
    pub produced_us: [u64; 2],
    /// `acknowledged`, `refused`, `timed_out` or `pending`.
    pub answer: Answer,
    /// Kafka's error, if they were refused.
    pub error: Option<&'static str>,
    /// When the producer got the response.
    pub answered_us: Option<[u64; 2]>,
    /// Offset of the first record.
    pub offset: Option<i64>,
    /// Epoch in which they were appended.
    pub leader_epoch: Option<i32>,
    /// Leader that appended them.
    pub appended_by: Option<u16>,
    /// When it appended them.
    pub appended_us: Option<[u64; 2]>,
    /// When they were committed.
    pub committed_us: Option<[u64; 2]>,
    /// Which `consumer` read them, and when (`read_us`).
    pub read: Vec<ReadReport>,
    /// `in_log`, `gone`, `never_appended`, `expired` if retention has deleted them, or `possible`
    /// if they are in transit or only in a replica that can still become leader.
    #[serde(with = "PresenceWord")]
    pub presence: Presence,
    /// If they are at risk: what that `depends_on`, the `holders`, and the brokers `lacking` them.
    pub risk: Option<RiskReport>,
    /// Election that lost them: `time_us`, `leader`, `leader_epoch`, `unclean`, `fact`.
    pub lost_at: Option<ElectionReport>,
    /// Logs that they were removed from: `time_us`, `broker`, `fact` and `kind` (`truncated`,
    /// `power_lost`, `wiped`, `replica_deleted` or `log_dir_failed`).
    pub cuts: Vec<CutReport>,
    /// Brokers that still have them although the leader does not.
    pub stranded: Vec<u16>,
    /// Extra copies: `offset`, `leader_epoch`, `appended_us`, and the `retry_fact` that wrote them.
    pub copies: Vec<CopyReport>,
    /// In a transaction: `committed`, `aborted` by choice, `failed`, `open`, `hanging` without a
    /// marker, `hidden` although committed, or `exposed` although not committed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transaction: Option<TransactionResult>,
}

/// What is unusual about records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Fate {
    Lost,
    Late,
    Unanswered,
    Refused,
    InDoubt,
    Duplicated,
    Reordered,
    ReadAndGone,
    FailedButPresent,
    AtRisk,
}

/// The response to a producer's records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum Answer {
    Acknowledged,
    Refused,
    TimedOut,
    Pending,
}

/// Why records were removed from a log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum CutKind {
    Truncated,
    PowerLost,
    Wiped,
    ReplicaDeleted,
    LogDirFailed,
}

/// A consumer that read the records.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReadReport {
    /// Name of the consumer.
    pub consumer: String,
    /// When it read the first and the last record.
    pub read_us: [u64; 2],
}

/// An election that lost records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ElectionReport {
    /// When it happened.
    pub time_us: u64,
    /// Broker that was elected.
    pub leader: u16,
    /// Epoch of the new leader.
    pub leader_epoch: i32,
    /// True if it was an unclean election.
    pub unclean: bool,
    /// Number of the fact.
    pub fact: u32,
}

/// A log that records were removed from.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CutReport {
    /// When it happened.
    pub time_us: u64,
    /// Broker with the log.
    pub broker: u16,
    /// Why they were removed.
    pub kind: CutKind,
    /// Number of the fact.
    pub fact: u32,
}

/// An extra copy of records.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct CopyReport {
    /// Offset of the first record.
    pub offset: i64,
    /// Epoch in which it was appended.
    pub leader_epoch: i32,
    /// When it was appended.
    pub appended_us: Option<[u64; 2]>,
    /// Number of the fact for the retry that wrote it.
    pub retry_fact: Option<u32>,
}

/// Time from `send` to the acknowledgement.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LatencyReport {
    /// Median.
    pub p50_us: u64,
    /// 95th percentile.
    pub p95_us: u64,
    /// 99th percentile.
    pub p99_us: u64,
    /// Maximum.
    pub max_us: u64,
}

/// When a partition could be written to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct AvailabilityReport {
    /// Name of the topic.
    pub topic: String,
    /// Number within the topic.
    pub partition: u16,
    /// When it was created.
    pub since_us: u64,
    /// How long the controller had no leader for it.
    pub leaderless_us: u64,
    /// How long it had no running leader.
    pub no_working_leader_us: u64,
    /// How long writes with `acks=all` made no progress, whether or not a producer tried.
    pub stalled_us: u64,
    /// Share of its time with a leader, in millionths.
    pub led_ppm: u64,
    /// Share of its time in which writes with `acks=all` made progress, in millionths.
    pub progress_ppm: u64,
    /// Each time without a leader: from, to.
    pub leaderless: Vec<[u64; 2]>,
    /// Each time without progress: from, to.
    pub stalled: Vec<[u64; 2]>,
    /// How long at least one producer had an outage there.
    pub writes_stopped_us: u64,
    /// Each such time: from, to.
    pub writes_stopped: Vec<[u64; 2]>,
}

fn span((from, to): Span) -> [u64; 2] {
    [from.0, to.0]
}

impl From<Latency> for LatencyReport {
    fn from(latency: Latency) -> LatencyReport {
        let Latency { p50, p95, p99, max, .. } = latency;
        LatencyReport { p50_us: p50.0, p95_us: p95.0, p99_us: p99.0, max_us: max.0 }
    }
}

/// Every partition, by id.
pub(super) fn availability(run: &Run, ledger: &Ledger, names: &Names) -> Vec<AvailabilityReport> {
    let report = |availability: &Availability| {
        let known = &run.history().partitions[usize::from(availability.partition.0)];
        AvailabilityReport {
            topic: names.topic(known.topic).to_owned(),
            partition: known.index,
            since_us: availability.lifetime.0.0,
            leaderless_us: availability.time_leaderless().0,
            no_working_leader_us: availability.time_without_working_leader().0,
            stalled_us: availability.time_stalled().0,
            led_ppm: availability.led_ppm(),
            progress_ppm: availability.progress_ppm(),
            leaderless: availability.leaderless.iter().copied().map(span).collect(),
            stalled: availability.stalled.iter().copied().map(span).collect(),
            writes_stopped_us: ledger::total(&availability.writes_stopped).0,
            writes_stopped: availability.writes_stopped.iter().copied().map(span).collect(),
        }
    };
    ledger.partitions.iter().map(report).collect()
}

/// Runs of records that are out of the ordinary, or every one.
pub(super) fn records(run: &Run, ledger: &Ledger, names: &Names, all: bool) -> Vec<RecordsReport> {
    let context = RecordContext { run, names };
    let specs = run.schedule().producers.iter().zip(&ledger.producers);
    let each = specs.flat_map(|(spec, own)| own.runs.iter().map(move |records| (spec, records)));
    let selected = each.filter(|(_, records)| all || !records.is_ordinary());
    selected.map(|(spec, records)| context.report(&spec.name, records)).collect()
}

struct RecordContext<'a> {
    run: &'a Run,
    names: &'a Names<'a>,
}

impl RecordContext<'_> {
    fn report(&self, producer: &str, records: &RecordRun) -> RecordsReport {
        let (answer, error) = match records.answer {
            ledger::Answer::Acknowledged => (Answer::Acknowledged, None),
            ledger::Answer::Refused(error) => (Answer::Refused, Some(error.name())),
            ledger::Answer::TimedOut => (Answer::TimedOut, None),
            ledger::Answer::Pending => (Answer::Pending, None),
        };
        let place = records.place;
        let (topic, partition) = records.partition.map_or((None, None), |id| self.partition(id));
        let loss = records.loss.as_ref();
        RecordsReport {
            producer: producer.to_owned(),
            first: records.first,
            count: records.count,
            fates: fates(records),
            topic,
            partition,
            produced_us: span(records.produced),
            answer,
            error,
            answered_us: records.answered.map(span),
            offset: place.map(|place| place.offset),
            leader_epoch: place.map(|place| place.leader_epoch),
            appended_by: place.and_then(|place| place.leader).map(|leader| leader.0),
            appended_us: place.and_then(|place| place.appended).map(span),
            committed_us: records.committed.map(span),
            read: records.read.iter().map(|(consumer, at)| self.read(*consumer, *at)).collect(),
            presence: records.presence,
            risk: records.risk.as_ref().map(RiskReport::from),
            lost_at: loss.and_then(|loss| loss.election).map(election),
            cuts: loss.into_iter().flat_map(|loss| self.cuts(loss)).collect(),
            stranded: loss.map_or(Vec::new(), |l| l.stranded.iter().map(|node| node.0).collect()),
            copies: records.copies.iter().map(copy).collect(),
            transaction: records.transaction.map(Into::into),
        }
    }

    fn partition(&self, id: PartitionId) -> (Option<String>, Option<u16>) {
        match self.run.history().partition(id) {
            Some(known) => (Some(self.names.topic(known.topic).to_owned()), Some(known.index)),
            None => (None, None),
        }
    }

    fn read(&self, consumer: u16, at: Span) -> ReadReport {
        let known = self.run.schedule().consumers.get(usize::from(consumer));
        let consumer = known.map_or("?", |consumer| &consumer.name).to_owned();
        ReadReport { consumer, read_us: span(at) }
    }

    fn cuts<'a>(&'a self, loss: &'a Loss) -> impl Iterator<Item = CutReport> + 'a {
        loss.cuts.iter().filter_map(|id| {
            let fact = self.run.trace().get(*id)?;
            let kind = match fact.event {
                TraceEvent::World(WorldEvent::PowerLost { .. }) => CutKind::PowerLost,
                TraceEvent::World(WorldEvent::LogLost { .. })
                | TraceEvent::Node(highwater_protocol::Event::ReplicaOffline { .. }) => {
                    CutKind::LogDirFailed
                }
                TraceEvent::World(_) => CutKind::Wiped,
                TraceEvent::Node(highwater_protocol::Event::ReplicaDeleted { .. }) => {
                    CutKind::ReplicaDeleted
                }
                TraceEvent::Node(_) => CutKind::Truncated,
            };
            Some(CutReport { time_us: fact.time.0, broker: fact.node.0, kind, fact: id.0 })
        })
    }
}

fn fates(records: &RecordRun) -> Vec<Fate> {
    let fates = [
        (records.is_lost(), Fate::Lost),
        (records.risk.is_some(), Fate::AtRisk),
        (records.late.is_some(), Fate::Late),
        (records.unanswered, Fate::Unanswered),
        (matches!(records.answer, ledger::Answer::Refused(_)), Fate::Refused),
        (records.answer == ledger::Answer::TimedOut, Fate::InDoubt),
        (!records.copies.is_empty(), Fate::Duplicated),
        (records.out_of_order, Fate::Reordered),
        (records.is_read_and_gone(), Fate::ReadAndGone),
        (records.is_failed_but_present(), Fate::FailedButPresent),
    ];
    fates.into_iter().filter(|(is_so, _)| *is_so).map(|(_, fate)| fate).collect()
}

pub(crate) fn election(election: Election) -> ElectionReport {
    let Election { fact, time, leader, leader_epoch, unclean } = election;
    ElectionReport { time_us: time.0, leader: leader.0, leader_epoch, unclean, fact: fact.0 }
}

fn copy(copy: &Copy) -> CopyReport {
    let LogPosition { offset, leader_epoch, appended, .. } = copy.place;
    CopyReport {
        offset,
        leader_epoch,
        appended_us: appended.map(span),
        retry_fact: copy.retry.map(|FactId(number)| number),
    }
}
