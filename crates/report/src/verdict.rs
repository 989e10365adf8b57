//! The verdict as programs read it: data, writes and reads, and what is left open.

use super::Names;
use super::words::{DependsOnWord, ToneWord};
use highwater_explain::headline::Tone;
use highwater_explain::{Part, Unfinished, Verdict};
use highwater_protocol::{NodeId, PartitionId};
use highwater_sim::ledger::{DependsOn, Interval, Outages, Risk, total};
use highwater_sim::{Divergence, Run};
use serde::Serialize;

/// The three parts of the verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartsReport {
    /// What became of acknowledged records.
    pub data: PartReport,
    /// What producers lived through.
    pub writes: PartReport,
    /// What consumers lived through.
    pub reads: PartReport,
}

/// A part of the verdict.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartReport {
    /// `good`, `fair`, `bad`, or `neutral` if the run doesn't test it.
    #[serde(with = "ToneWord")]
    pub tone: Tone,
    /// In words; they can change between versions.
    pub text: String,
}

/// A failure that is not over when the run ends.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct UnfinishedReport {
    /// Actions that would end the failures that still last, in the words of the script.
    pub repairs: Vec<String>,
    /// True if the cluster is expected to stay as it is without them.
    pub stuck: bool,
    /// An end of the run that leaves time to recover.
    pub run_until_us: u64,
}

/// When a client had something to write or read, and nothing got through for more than 1 s.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct OutagesReport {
    /// How long nothing got through in any partition.
    pub total_us: u64,
    /// Each such time: from, to.
    pub times: Vec<[u64; 2]>,
    /// The same for each partition with an outage: `topic`, `partition`, `total_us` and `times`.
    pub partitions: Vec<PartitionOutagesReport>,
}

/// A client's outages in one partition.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PartitionOutagesReport {
    /// Name of the topic.
    pub topic: String,
    /// Number within the topic.
    pub partition: u16,
    /// How long nothing got through.
    pub total_us: u64,
    /// Each such time: from, to.
    pub times: Vec<[u64; 2]>,
}

/// What the fate of records at risk depends on.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RiskReport {
    /// `election`, `operator` (an unclean election), or `delivery` of a message in transit.
    #[serde(with = "DependsOnWord")]
    pub depends_on: DependsOn,
    /// Brokers that have them and can still become leader.
    pub holders: Vec<u16>,
    /// Brokers without them that the controller may elect.
    pub lacking: Vec<u16>,
}

/// Two replicas that hold different committed records.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct DivergenceReport {
    /// Name of the topic.
    pub topic: String,
    /// Number within the topic.
    pub partition: u16,
    /// Ids of the two brokers.
    pub brokers: [u16; 2],
    /// The first and the last offset of each range in which they differ.
    pub offsets: Vec<[i64; 2]>,
}

impl PartsReport {
    pub(super) fn new(verdict: &Verdict<'_>) -> PartsReport {
        let [data, writes, reads] = Part::ALL.map(|part| PartReport {
            tone: verdict.assessment.tone_of(part),
            text: verdict.part(part),
        });
        PartsReport { data, writes, reads }
    }
}

impl UnfinishedReport {
    pub(super) fn new(open: &Unfinished, names: &Names) -> UnfinishedReport {
        let repairs = open.repairs.iter().map(|action| names.action(action)).collect();
        UnfinishedReport { repairs, stuck: open.is_stuck, run_until_us: open.until.0 }
    }
}

impl OutagesReport {
    pub(super) fn new(run: &Run, outages: &Outages, names: &Names) -> OutagesReport {
        let times = |all: &[Interval]| all.iter().map(|(from, to)| [from.0, to.0]).collect();
        let partitions = outages.partitions.iter().map(|(id, own)| {
            let (topic, partition) = partition(run, *id, names);
            PartitionOutagesReport { topic, partition, total_us: total(own).0, times: times(own) }
        });
        let (total_us, partitions) = (total(&outages.whole).0, partitions.collect());
        OutagesReport { total_us, times: times(&outages.whole), partitions }
    }
}

impl From<&Risk> for RiskReport {
    fn from(risk: &Risk) -> RiskReport {
        let ids = |nodes: &[NodeId]| nodes.iter().map(|node| node.0).collect();
        let Risk { depends_on, holders, lacking } = risk;
        RiskReport { depends_on: *depends_on, holders: ids(holders), lacking: ids(lacking) }
    }
}

/// The differences between replicas that nothing will repair.
pub(super) fn divergences(run: &Run, names: &Names) -> Vec<DivergenceReport> {
    let report = |found: Divergence| {
        let (topic, partition) = partition(run, found.partition, names);
        let offsets = found.offsets.into_iter().map(Into::into).collect();
        DivergenceReport { topic, partition, brokers: found.replicas.map(|id| id.0), offsets }
    };
    run.divergences().into_iter().filter(|found| found.is_lasting).map(report).collect()
}

pub(super) fn partition(run: &Run, id: PartitionId, names: &Names) -> (String, u16) {
    let known = run.history().partition(id);
    known.map(|known| (names.topic(known.topic).to_owned(), known.index)).unwrap_or_default()
}
