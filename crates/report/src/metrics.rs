//! Kafka's own metrics: what its monitoring would have shown of a run, by the names of the time.
//!
//! The table is data; `timeline` works out a run's values from its history and its facts. Names,
//! births and deaths were read in Kafka's classes at the tags of its releases up to 3.9
//! (`ReplicaManager`, `LogManager`, `Partition`, `AbstractFetcherManager`, `KafkaController`,
//! `ControllerMetadataMetrics`, `QuorumControllerMetrics`), later ones in its documentation.

mod disks;
mod lag;
mod threads;
mod timeline;

pub use timeline::{Timeline, moved};

use MetricValue as V;
use ReportedIn::{KRaft, ZooKeeper};
use highwater_protocol::Time;
use highwater_scenario::generation::{Generation, Version, name_of};
use highwater_scenario::{Names, Plan};
use highwater_sim::Run;
use serde::Serialize;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Metric {
    bean: &'static str,
    name: &'static str,
    since: Version,
    reported_in: ReportedIn,
    pub kind: Kind,
    what: MetricValue,
}

/// How a metric moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "MetricKind"))]
pub enum Kind {
    Gauge,
    /// Marks so far: what a meter's `Count` is. A broker's begins again when it restarts.
    Count,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum ReportedIn {
    Any,
    ZooKeeper,
    KRaft,
}

/// The value behind a metric. Those up to [`MetricValue::OfflineDirs`] are about a whole broker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum MetricValue {
    UnderReplicated,
    UnderMinIsr,
    AtMinIsr,
    Leaders,
    Replicas,
    IsrShrinks,
    IsrExpands,
    FailedIsrUpdates,
    MaxLag,
    SessionsLost,
    IdleHandlers,
    QueuedRequests,
    ProduceQueueTime,
    ProduceLocalTime,
    FetchQueueTime,
    OfflineReplicas,
    OfflineDirs,
    Offline,
    Imbalance,
    ActiveController,
    FencedBrokers,
    ActiveBrokers,
    UncleanElections,
    EligibleElections,
}

/// One of Kafka's metrics, at one node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct MetricReport {
    /// Kafka's name of the metric.
    pub name: String,
    /// Broker or controller that reports it.
    pub node: String,
    /// `gauge` for a value, `count` for a count. A broker's count begins at 0 with each start.
    pub kind: Kind,
    /// Time and new value of each change; -1 while the process is down.
    pub points: Vec<[i64; 2]>,
}

impl Metric {
    /// The metrics that a release has, in the order of the table.
    pub fn of(generation: Generation, kraft: bool) -> impl Iterator<Item = &'static Metric> {
        let kept = move |metric: &&Metric| match metric.reported_in {
            ReportedIn::Any => true,
            ZooKeeper => !kraft,
            KRaft => kraft,
        };
        let born = move |metric: &&Metric| metric.since <= generation.version();
        METRICS.iter().filter(kept).filter(born)
    }

    pub fn all() -> &'static [Metric] {
        METRICS
    }

    /// Its name in JMX.
    pub fn mbean(&self) -> String {
        format!("{},name={}", self.bean, self.name)
    }

    pub fn since_name(&self) -> String {
        name_of(self.since)
    }

    pub fn reported_in(&self) -> &'static str {
        match self.reported_in {
            ReportedIn::Any => "any",
            ZooKeeper => "ZooKeeper",
            KRaft => "KRaft",
        }
    }

    /// Whether each broker has one of its own; else it is the controller's.
    pub(crate) fn is_of_brokers(&self) -> bool {
        self.what <= MetricValue::OfflineDirs
    }
}

const fn gauge(bean: &'static str, name: &'static str, since: Version, what: V) -> Metric {
    Metric { bean, name, since, reported_in: ReportedIn::Any, kind: Kind::Gauge, what }
}

const fn count(bean: &'static str, name: &'static str, since: Version, what: V) -> Metric {
    Metric { kind: Kind::Count, ..gauge(bean, name, since, what) }
}

impl Metric {
    const fn kept(mut self, by: ReportedIn) -> Metric {
        self.reported_in = by;
        self
    }
}

const REPLICAS: &str = "kafka.server:type=ReplicaManager";
const FETCHERS: &str = "kafka.server:type=ReplicaFetcherManager";
const SESSIONS: &str = "kafka.server:type=SessionExpireListener";
const HANDLERS: &str = "kafka.server:type=KafkaRequestHandlerPool";
const REQUESTS: &str = "kafka.network:type=RequestMetrics";
const CONTROLLER: &str = "kafka.controller:type=KafkaController";
const ELECTIONS: &str = "kafka.controller:type=ControllerStats";

const METRICS: &[Metric] = &[
    gauge(REPLICAS, "UnderReplicatedPartitions", (0, 8, 0), V::UnderReplicated),
    gauge(REPLICAS, "UnderMinIsrPartitionCount", (1, 0, 0), V::UnderMinIsr),
    gauge(REPLICAS, "AtMinIsrPartitionCount", (2, 3, 0), V::AtMinIsr),
    gauge(REPLICAS, "LeaderCount", (0, 8, 0), V::Leaders),
    gauge(REPLICAS, "PartitionCount", (0, 8, 0), V::Replicas),
    // In 0.8.0 it was spelt ISRShrinksPerSec.
    count(REPLICAS, "IsrShrinksPerSec", (0, 8, 1), V::IsrShrinks),
    count(REPLICAS, "IsrExpandsPerSec", (0, 8, 0), V::IsrExpands),
    count(REPLICAS, "FailedIsrUpdatesPerSec", (0, 11, 0), V::FailedIsrUpdates),
    gauge(FETCHERS, "MaxLag,clientId=Replica", (0, 8, 2), V::MaxLag),
    count(SESSIONS, "ZooKeeperExpiresPerSec", (0, 10, 0), V::SessionsLost).kept(ZooKeeper),
    gauge(HANDLERS, "RequestHandlerAvgIdlePercent", (0, 8, 2), V::IdleHandlers),
    gauge("kafka.network:type=RequestChannel", "RequestQueueSize", (0, 8, 0), V::QueuedRequests),
    gauge(REQUESTS, "RequestQueueTimeMs,request=Produce", (0, 8, 2), V::ProduceQueueTime),
    gauge(REQUESTS, "LocalTimeMs,request=Produce", (0, 8, 2), V::ProduceLocalTime),
    gauge(REQUESTS, "RequestQueueTimeMs,request=FetchFollower", (0, 8, 2), V::FetchQueueTime),
    gauge(REPLICAS, "OfflineReplicaCount", (1, 0, 0), V::OfflineReplicas),
    gauge("kafka.log:type=LogManager", "OfflineLogDirectoryCount", (1, 0, 0), V::OfflineDirs),
    gauge(CONTROLLER, "OfflinePartitionsCount", (0, 8, 0), V::Offline),
    gauge(CONTROLLER, "PreferredReplicaImbalanceCount", (0, 8, 1), V::Imbalance),
    gauge(CONTROLLER, "ActiveControllerCount", (0, 8, 0), V::ActiveController),
    gauge(CONTROLLER, "FencedBrokerCount", (3, 1, 0), V::FencedBrokers),
    gauge(CONTROLLER, "ActiveBrokerCount", (3, 1, 0), V::ActiveBrokers),
    count(ELECTIONS, "UncleanLeaderElectionsPerSec", (0, 8, 0), V::UncleanElections)
        .kept(ZooKeeper),
    // KRaft had none up to 3.8.
    count(ELECTIONS, "UncleanLeaderElectionsPerSec", (3, 9, 0), V::UncleanElections).kept(KRaft),
    // KAFKA-18954
    count(ELECTIONS, "ElectionFromEligibleLeaderReplicasPerSec", (4, 1, 0), V::EligibleElections)
        .kept(KRaft),
];

/// The metrics whose values changed during the run, by name and node.
pub(crate) fn metrics(plan: &Plan, run: &Run, names: &Names) -> Vec<MetricReport> {
    let report = |timeline: Timeline| {
        let node = timeline.broker.unwrap_or(run.schedule().controller);
        let point = |(time, value): (Time, i64)| [i64::try_from(time.0).unwrap_or(i64::MAX), value];
        MetricReport {
            name: timeline.metric.mbean(),
            node: names.node(node),
            kind: timeline.metric.kind,
            points: timeline.values.iter().map(point).collect(),
        }
    };
    moved(plan, run).into_iter().map(report).collect()
}
