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

pub use timeline::{Timeline, all};

use crate::line::{Line, Summary};
use crate::{GraphKind, GraphKind as V, Unit};
use ReportedIn::{KRaft, ZooKeeper};
use highwater_protocol::Time;
use highwater_scenario::generation::{Generation, Version, name_of};
use highwater_sim::Series;
use highwater_words::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Metric {
    bean: &'static str,
    name: &'static str,
    since: Version,
    reported_in: ReportedIn,
    pub kind: Kind,
    pub what: GraphKind,
}

/// How a metric moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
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
    fn is_of_brokers(&self) -> bool {
        self.what <= GraphKind::OfflineDirs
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

/// A count that goes on where a restart has set it back.
fn without_restarts(counts: &Series) -> Series {
    let (mut total, mut before) = (0, 0);
    let each = counts.iter().map(|(time, count)| {
        total += (count - std::mem::replace(&mut before, count)).max(0);
        (time, total)
    });
    each.collect()
}

/// A line for each node that reports a metric. Where that makes sense, their sum comes first.
pub(crate) fn lines(all: &[Timeline], kind: GraphKind, end: Time, lang: Lang) -> Vec<Line> {
    let words = highwater_words::graph(lang);
    let of_node = |timeline: &Timeline| {
        let broker = timeline.broker.map(|id| highwater_words::chart(lang).broker(&id.to_string()));
        let name = broker.as_deref().unwrap_or(words.controller);
        let factor = if kind.unit() == Unit::Time { 1_000 } else { 1 };
        let points = timeline.values.iter();
        let line =
            Line::new(name, &mut points.map(|(time, it)| (time, (it >= 0).then_some(it * factor))));
        match kind {
            _ if kind.unit() == Unit::PerSecond => {
                let events = without_restarts(&line.values);
                let rate = Line::rate(name, end, &|time| events.at(time).unwrap_or(0));
                let times = [rate.changes(), line.changes()].concat();
                Line::sampled(name, times, &|time| line.at(time).and(rate.at(time)))
                    .with(Summary::Mean)
            }
            V::IdleHandlers | V::ActiveController | V::ActiveBrokers => line.with(Summary::Lowest),
            _ => line,
        }
    };
    let mut lines = Vec::from_iter(all.iter().filter(|it| it.metric.what == kind).map(of_node));
    let adds_up = kind != V::MaxLag && matches!(kind.unit(), Unit::Count | Unit::PerSecond);
    if adds_up && lines.len() > 1 {
        lines.insert(0, Line::sum(words.all_brokers, &lines));
    }
    lines
}
