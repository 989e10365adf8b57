//! The results of a run: its report, metrics, guarantees and expectations. Also everything else
//! that programs read, as plain data for JSON and JavaScript.
//!
//! Programs of others read the types named `...Report`, with `docs/reference/json.md` as the
//! manual. Fields can be added. To remove one or change its meaning, raise [`FORMAT`].

mod advice;
mod causes;
mod changes;
mod clients;
mod cluster;
mod comparison;
mod diagnostic;
pub mod diff;
pub mod expect;
mod facts;
mod groups;
pub mod guarantee;
mod limits;
mod luck;
pub mod program;
mod records;
pub mod reference;
mod series;
pub mod service;
mod transactions;
mod verdict;
mod why;
mod words;
mod zookeeper;

pub use advice::AdviceReport;
pub(crate) use causes::CauseReport;
pub use comparison::ComparisonReport;
pub use diagnostic::{DiagnosticReport, PresetReport};
pub(crate) use groups::ConsumerGroupReport;
pub(crate) use luck::LuckReport;
pub use records::{Answer, AvailabilityReport, Fate};
pub(crate) use records::{ElectionReport, LatencyReport, RecordsReport};
pub use series::{MetricReport, SeriesReport};
pub(crate) use transactions::{OutputReport, TransactionResult, TransactionsReport};
pub(crate) use verdict::{
    DivergenceReport, OutagesReport, PartsReport, RiskReport, UnfinishedReport,
};
pub use why::WhyReport;
pub(crate) use zookeeper::{ZooKeeperReport, ZooKeeperStateReport};

pub use guarantee::GuaranteeReport;
use highwater_explain::headline::Tone;
use highwater_protocol::{LeaderRecoveryState, Time};
use highwater_scenario::{Lang, Names};
use highwater_sim::ledger::Ledger;
use highwater_sim::{Process, Run};
use serde::Serialize;
use std::collections::BTreeMap;
use words::{ProcessWord, Recovery, ToneWord};

/// Number of the format. It changes only when programs that read the old format would fail.
pub const FORMAT: u32 = 1;

/// What `highwater run --json` prints.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Report {
    /// The worst news and what happened to the data; then the causes in order of time, the rest
    /// about writes and reads, and what is left open.
    pub verdict: Vec<String>,
    /// `good` if data, writes and reads were well; `bad` if acknowledged records were lost, a group
    /// or a consumer skipped records, replicas diverged, inputs are missing from an output, or
    /// records are visible without a commit; `fair` for other harm; `neutral` if there was none,
    /// but the run doesn't show that all is well.
    #[serde(with = "ToneWord")]
    pub tone: Tone,
    /// The verdict on `data`, `writes` and `reads`, each with its `tone` and `text`.
    pub parts: PartsReport,
    /// For each harm, the worst first, the faults and settings that cause it.
    pub causes: Vec<CauseReport>,
    /// If the run ends in the middle of a failure: `repairs`, `stuck` and `run_until_us`.
    pub unfinished: Option<UnfinishedReport>,
    /// If the same faults do harm on another broker or at a nearby instant: `text`, `harm` and the
    /// changed `lines`, each with its `line` and `text`.
    pub luck: Option<LuckReport>,
    /// Settings of the script that aren't simulated, although they could decide the result.
    pub not_simulated: Vec<String>,
    /// Replicas that hold different committed records for good: `topic`, `partition`, `brokers` and
    /// `offsets`.
    pub diverged: Vec<DivergenceReport>,
    /// Number of the format, 1: within it, fields are never removed or redefined.
    #[cfg_attr(feature = "schema", schemars(extend("const" = FORMAT)))]
    pub format: u32,
    /// Version of Highwater; another version can give another run.
    pub version: String,
    /// Seed of the run, as a string.
    pub seed: String,
    /// When the run ended.
    pub end_us: u64,
    /// True if the run was stopped early because it had too many events or took too much memory.
    pub cut_short: bool,
    /// Kafka's guarantees, and whether they held.
    pub promises: Vec<GuaranteeReport>,
    /// Every partition at the end.
    pub partitions: Vec<PartitionReport>,
    /// Every broker at the end.
    pub brokers: Vec<BrokerReport>,
    /// Every change of a partition, in order of time.
    pub changes: Vec<ChangeReport>,
    /// What the script did to the cluster.
    pub actions: Vec<ActionReport>,
    /// Producers, in the order of the script.
    pub producers: Vec<ProducerReport>,
    /// Consumers, in the order of the script.
    pub consumers: Vec<ConsumerReport>,
    /// Consumer groups; only for scripts with `group.id`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub groups: Option<Vec<ConsumerGroupReport>>,
    /// Records that were lost, late, refused or otherwise unusual; with `--all-records`, every
    /// record.
    pub records: Vec<RecordsReport>,
    /// When each partition could not be written to.
    pub availability: Vec<AvailabilityReport>,
    /// Rolling restarts, broker by broker; only for scripts with `roll`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub restarts: Option<Vec<RestartReport>>,
    /// The script's expectations.
    pub expects: Vec<ExpectReport>,
    /// The script's limits on outages, latency and lag; only for scripts that have any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub limits: Option<Vec<limits::LimitReport>>,
    /// Kafka metrics that changed.
    pub metrics: Vec<MetricReport>,
    /// Hash over everything that happened; equal runs have equal hashes.
    pub trace_hash: String,
    /// Number of simulated events.
    pub events: u64,
    /// Sessions and controllers, only in versions with ZooKeeper.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zookeeper: Option<ZooKeeperReport>,
    /// With `--every TIME`: the lines of all charts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub series: Option<Vec<SeriesReport>>,
    /// With `--at TIME`: the cluster at that instant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<StateReport>,
    /// With `--all-facts`: everything that happened.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Vec<FactReport>>,
}

/// A partition's registration at the controller.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RegistrationReport {
    /// Name of the topic.
    pub topic: String,
    /// Number within the topic.
    pub partition: u16,
    /// Broker that is leader according to the controller; -1 for none.
    pub leader: i32,
    /// Number of the leadership.
    pub leader_epoch: i32,
    /// Number of the last change of the partition.
    pub partition_epoch: i32,
    /// In-sync replicas.
    pub isr: Vec<u16>,
    /// Eligible leader replicas (KIP-966).
    pub elr: Vec<u16>,
    /// Last leader of a partition without leader, ISR and ELR.
    pub last_known_elr: Vec<u16>,
    /// `recovering` after an unclean election until the leader reports recovery, else `recovered`.
    #[serde(with = "Recovery")]
    pub leader_recovery_state: LeaderRecoveryState,
}

/// A partition at one instant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionReport {
    #[serde(flatten)]
    pub registration: RegistrationReport,
    /// The leader's high watermark, or the last leader's if there is none.
    pub high_watermark: i64,
    /// Replicas in the order of the assignment: the first is the preferred leader.
    pub replicas: Vec<ReplicaReport>,
}

/// A replica at one instant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ReplicaReport {
    /// Id of the broker.
    pub broker: u16,
    /// Offset of the next record; -1 if there is no log.
    pub log_end_offset: i64,
    /// As this replica knows it; a follower learns it one fetch later.
    pub high_watermark: i64,
}

/// A partition after a change.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ChangeReport {
    /// When it happened.
    pub time_us: u64,
    #[serde(flatten)]
    pub registration: RegistrationReport,
    /// Assigned replicas; during a reassignment the new ones, then those to remove.
    pub replicas: Vec<u16>,
    /// Replicas that a reassignment adds.
    pub adding: Vec<u16>,
    /// Replicas that a reassignment removes.
    pub removing: Vec<u16>,
    /// Why, such as `topic_created`, `broker_fenced:1`, `broker_unfenced:1`, `broker_registered:1`,
    /// `controlled_shutdown:1`, `log_dir_failed:1`, `isr_shrink`, `isr_expand`, `leader_recovered`,
    /// `leader_election`, `reassignment`, `config_change` or `directory_assignment`.
    pub cause: String,
}

/// An action of the script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ActionReport {
    /// When it happened.
    pub time_us: u64,
    /// The action in the words of the script.
    pub action: String,
    /// Line of the script.
    pub line: u32,
    /// False if it was not possible, such as starting a broker that already runs, or if a rolling
    /// restart did not get that far.
    pub done: bool,
    /// True if a broker was started while it was still stopping.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub waits: bool,
}

/// The restart of a broker in a rolling restart, or of several at the same time.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RestartReport {
    /// When they were stopped.
    pub time_us: u64,
    /// Ids of the brokers.
    pub brokers: Vec<u16>,
    /// When they were in sync again in every partition; null if they were not before the run ended.
    pub in_sync_us: Option<u64>,
    /// How long writes with `acks=all` made no progress in at least one partition.
    pub stalled_us: u64,
    /// These partitions.
    pub stalled: Vec<String>,
}

/// A producer, and the fate of its records.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ProducerReport {
    /// Name in the script.
    pub name: String,
    /// Topic that it writes to.
    pub topic: String,
    /// `"0"`, `"1"` or `"all"`; with Kafka 0.8 also a higher number.
    pub acks: String,
    /// Records sent; the sum of the next four.
    pub produced: u64,
    /// Records with a success response; with `acks=0`, records sent.
    pub acknowledged: u64,
    /// Records that failed with an error other than a timeout.
    pub refused: u64,
    /// Records that failed with a timeout; they can be in the log.
    pub timed_out: u64,
    /// Records without a response at the end.
    pub pending: u64,
    /// Acknowledged records that no replica has that can become leader without a further failure.
    pub lost: u64,
    /// Which records were lost.
    pub lost_values: Vec<[u64; 2]>,
    /// Acknowledged records that are kept or lost depending on what happens after the run.
    pub at_risk: u64,
    /// Which records are at risk.
    pub at_risk_values: Vec<[u64; 2]>,
    /// Extra copies in the leader's log.
    pub duplicated: u64,
    /// Which records have extra copies.
    pub duplicated_values: Vec<[u64; 2]>,
    /// Refused or timed-out records that are in the log.
    pub failed_but_present: u64,
    /// Records acknowledged after more than 1 s.
    pub late: u64,
    /// Records that are in the log after a later one.
    pub reordered: u64,
    /// Records that a consumer read before they were lost.
    pub read_and_gone: u64,
    /// Latency of the acknowledged records.
    pub latency: LatencyReport,
    /// Number of failed records for each of Kafka's errors.
    pub errors: BTreeMap<String, u64>,
    /// When no write succeeded: `total_us`, `times`, and the same by `partitions`.
    pub outages: OutagesReport,
    /// With a `transactional.id`: what became of its transactions.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub transactions: Option<TransactionsReport>,
}

/// A consumer at the end.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ConsumerReport {
    /// Name in the script.
    pub name: String,
    /// Its position in each partition: `topic`, `partition`, `position` and `behind`.
    pub positions: Vec<PositionReport>,
    /// When it got nothing although acknowledged records were waiting, as for a producer.
    pub outages: OutagesReport,
    /// Committed records that it went past without reading them.
    pub missed: u64,
    /// Its `group.id`, if it has one. Its outages and skips are then counted for the group only.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub group: Option<String>,
}

/// Where a consumer is in one partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PositionReport {
    /// Name of the topic.
    pub topic: String,
    /// Number within the topic.
    pub partition: u16,
    /// Offset of the next record to read.
    pub position: i64,
    /// Committed records that it has not read yet.
    pub behind: i64,
}

/// An expectation of the script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ExpectReport {
    /// Line of the script.
    pub line: u32,
    /// The expectation.
    pub text: String,
    /// Whether it held.
    pub held: bool,
    /// The value at that time.
    pub found: String,
    /// Fact that decided it, if it failed.
    pub fact: Option<u32>,
}

/// The cluster at one instant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct StateReport {
    /// The instant; everything that happened at that instant is included.
    pub time_us: u64,
    /// Every partition.
    pub partitions: Vec<PartitionReport>,
    /// Every broker.
    pub brokers: Vec<BrokerReport>,
    /// The controller's process, or ZooKeeper's.
    #[serde(with = "ProcessWord")]
    pub controller: Process,
    /// ZooKeeper's view, in versions that use it: the `controller`, the `controller_epoch`, the
    /// brokers that act as controller (`controlling`), and the open `sessions`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub zookeeper: Option<ZooKeeperStateReport>,
}

/// A broker at one instant.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct BrokerReport {
    /// Id of the broker.
    pub broker: u16,
    /// `running`, `starting`, `paused`, `stopping` or `down`.
    #[serde(with = "ProcessWord")]
    pub process: Process,
    /// True if the controller has fenced it.
    pub fenced: bool,
}

/// Something that happened at a node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct FactReport {
    /// Number within the run.
    pub id: u32,
    /// When it happened.
    pub time_us: u64,
    /// Where it happened.
    pub node: String,
    /// Number of the fact that caused it.
    pub cause: Option<u32>,
    /// A stable word, such as `appended` or `became_leader`.
    pub kind: String,
    /// A sentence for people; it can change between versions.
    pub text: String,
}

impl Report {
    /// The report of a run, with its verdict.
    pub fn new(verdict: &highwater_explain::Verdict<'_>) -> Report {
        let analysis = &*verdict.diagnosed.analysis;
        let highwater_explain::Analysis { plan, run, outcome, ledger, .. } = analysis;
        let names = Names::new(run.schedule());
        let expects = expect::of(analysis);
        let promises = guarantee::guarantees(run, outcome, ledger);
        let StateReport { partitions, brokers, .. } = StateReport::of(run, &run.view());
        let unfinished = verdict.assessment.unfinished.as_ref();
        Report {
            verdict: verdict.lines(),
            tone: verdict.assessment.tone(),
            parts: PartsReport::new(verdict),
            causes: causes::causes(verdict),
            unfinished: unfinished.map(|open| UnfinishedReport::new(open, &names)),
            luck: LuckReport::new(verdict.diagnosed, verdict.lang()),
            not_simulated: run.schedule().environment.omitted.not_simulated.clone(),
            diverged: verdict::divergences(run, &names),
            format: FORMAT,
            version: env!("CARGO_PKG_VERSION").to_owned(),
            seed: run.schedule().seed.to_string(),
            end_us: run.now().0,
            cut_short: run.is_cut_short(),
            promises,
            partitions,
            brokers,
            changes: changes::changes(run, &names),
            actions: changes::actions(run, &plan.action_lines, &names),
            producers: clients::producers(run, outcome.clone(), ledger, &names),
            consumers: clients::consumers(run, ledger, &names),
            groups: groups::groups(run, ledger, &verdict.assessment.harms().groups, &names),
            records: records::records(run, ledger, &names, false),
            availability: records::availability(run, ledger, &names),
            restarts: changes::restarts(run, ledger, &names),
            expects,
            limits: limits::of(analysis),
            metrics: series::metrics(&highwater_series::metrics::all(plan, run), run, &names),
            trace_hash: trace_hash(run),
            events: run.events(),
            zookeeper: ZooKeeperReport::new(run.history()),
            series: None,
            state: None,
            facts: None,
        }
    }

    /// Adds the cluster's state at `time`; `None` if the run ends before.
    pub fn with_state(self, run: &Run, time: Time) -> Option<Report> {
        let state = StateReport::new(run, time)?;
        Some(Report { state: Some(state), ..self })
    }

    /// Lists every record, not only the unusual ones.
    pub fn with_all_records(self, run: &Run, ledger: &Ledger) -> Report {
        let names = Names::new(run.schedule());
        Report { records: records::records(run, ledger, &names, true), ..self }
    }

    /// Adds the facts that the run recorded: all of them only with
    /// [`highwater_sim::Recording::Everything`].
    pub fn with_facts(self, run: &Run, lang: Lang) -> Report {
        Report { facts: Some(FactReport::kept(run, lang)), ..self }
    }
}

/// Hash over every fact of the run so far, as 16 hexadecimal digits.
pub fn trace_hash(run: &Run) -> String {
    format!("{:016x}", run.trace().hash)
}
