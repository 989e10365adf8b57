//! The kinds of graph, with their names and units.

use crate::metrics::{Kind, Metric};
use highwater_words::Lang;

/// In place of the further charts: none of them.
pub const MAIN: &str = "main";

highwater_words::words! {
    /// Links, figures and the JSON contain these words. Kafka's metrics begin at `UnderReplicated`,
    /// and the controller's at `Offline`.
    pub enum GraphKind {
        Isr = "isr",
        Offsets = "offsets",
        Latency = "latency",
        Delay = "delay",
        Lag = "lag",
        FollowerLag = "followers",
        Records = "producers",
        Outages = "outages",
        UnderReplicated = "UnderReplicatedPartitions",
        UnderMinIsr = "UnderMinIsrPartitionCount",
        AtMinIsr = "AtMinIsrPartitionCount",
        Leaders = "LeaderCount",
        Replicas = "PartitionCount",
        IsrShrinks = "IsrShrinksPerSec",
        IsrExpands = "IsrExpandsPerSec",
        FailedIsrUpdates = "FailedIsrUpdatesPerSec",
        MaxLag = "MaxLag",
        SessionsLost = "ZooKeeperExpiresPerSec",
        IdleHandlers = "RequestHandlerAvgIdlePercent",
        QueuedRequests = "RequestQueueSize",
        ProduceQueueTime = "RequestQueueTimeMs-Produce",
        ProduceLocalTime = "LocalTimeMs-Produce",
        FetchQueueTime = "RequestQueueTimeMs-FetchFollower",
        OfflineReplicas = "OfflineReplicaCount",
        OfflineDirs = "OfflineLogDirectoryCount",
        Offline = "OfflinePartitionsCount",
        Imbalance = "PreferredReplicaImbalanceCount",
        ActiveController = "ActiveControllerCount",
        FencedBrokers = "FencedBrokerCount",
        ActiveBrokers = "ActiveBrokerCount",
        UncleanElections = "UncleanLeaderElectionsPerSec",
        EligibleElections = "ElectionFromEligibleLeaderReplicasPerSec",
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unit {
    Count,
    PerSecond,
    Percent,
    /// Microseconds in a line, and milliseconds in a table.
    Time,
}

impl Unit {
    /// In a table.
    pub fn symbol(self) -> &'static str {
        match self {
            Unit::Count => "",
            Unit::PerSecond => "1/s",
            Unit::Percent => "%",
            Unit::Time => "ms",
        }
    }
}

impl GraphKind {
    pub fn all() -> impl Iterator<Item = GraphKind> {
        GraphKind::ALL.iter().map(|(kind, _)| *kind)
    }

    /// All but the two main charts.
    pub fn further() -> impl Iterator<Item = GraphKind> {
        GraphKind::all().filter(|kind| *kind > GraphKind::Offsets)
    }

    /// The further chart that has this word.
    pub fn named(word: &str) -> Option<GraphKind> {
        GraphKind::further().find(|kind| kind.word() == word)
    }

    /// The further charts that a link names. `None` if it leaves the choice open.
    pub fn linked(names: &[String]) -> Option<Vec<GraphKind>> {
        let mut kinds = Vec::new();
        for kind in names.iter().filter_map(|name| GraphKind::named(name)) {
            kinds.extend((!kinds.contains(&kind)).then_some(kind));
        }
        (!kinds.is_empty() || names.iter().any(|name| name == MAIN)).then_some(kinds)
    }

    /// How a link names a choice.
    pub fn in_link(kinds: &[GraphKind]) -> Vec<String> {
        let names = kinds.iter().map(|kind| kind.word()).chain(kinds.is_empty().then_some(MAIN));
        names.map(str::to_owned).collect()
    }

    pub fn is_metric(self) -> bool {
        self >= GraphKind::UnderReplicated
    }

    pub fn is_of_partition(self) -> bool {
        matches!(self, GraphKind::Isr | GraphKind::Offsets | GraphKind::FollowerLag)
    }

    pub fn unit(self) -> Unit {
        use GraphKind::*;
        let counts = |metric: &Metric| metric.what == self && metric.kind == Kind::Count;
        match self {
            Latency | Delay | Outages => Unit::Time,
            ProduceQueueTime | ProduceLocalTime | FetchQueueTime => Unit::Time,
            IdleHandlers => Unit::Percent,
            _ if self == Records || Metric::all().iter().any(counts) => Unit::PerSecond,
            _ => Unit::Count,
        }
    }

    pub fn title(self, lang: Lang) -> &'static str {
        use GraphKind::*;
        let (words, main) = (highwater_words::graph(lang), highwater_words::chart(lang));
        match self {
            Isr => main.isr_title,
            Offsets => main.offsets_title,
            Latency => words.latency,
            Delay => words.delay,
            Lag => words.lag,
            FollowerLag => words.follower_lag,
            Records => words.records,
            Outages => words.outages,
            UnderReplicated => words.under_replicated,
            UnderMinIsr => words.under_min_isr,
            AtMinIsr => words.at_min_isr,
            Leaders => main.leader_count,
            Replicas => words.replicas,
            IsrShrinks => words.isr_shrinks,
            IsrExpands => words.isr_expands,
            FailedIsrUpdates => words.failed_isr_updates,
            MaxLag => words.max_lag,
            SessionsLost => words.sessions_lost,
            IdleHandlers => words.idle_handlers,
            QueuedRequests => words.queued_requests,
            ProduceQueueTime => words.produce_queue_time,
            ProduceLocalTime => words.produce_local_time,
            FetchQueueTime => words.fetch_queue_time,
            OfflineReplicas => words.offline_replicas,
            OfflineDirs => words.offline_dirs,
            Offline => words.offline,
            Imbalance => words.imbalance,
            ActiveController => words.active_controller,
            FencedBrokers => words.fenced_brokers,
            ActiveBrokers => words.active_brokers,
            UncleanElections => words.unclean_elections,
            EligibleElections => words.eligible_elections,
        }
    }

    /// How it is measured, or its name in JMX.
    pub fn remark(self, lang: Lang) -> &'static str {
        let words = highwater_words::graph(lang);
        match self {
            GraphKind::Isr | GraphKind::Offsets => "",
            GraphKind::Latency => words.latency_remark,
            GraphKind::Delay => words.delay_remark,
            GraphKind::Lag => words.lag_remark,
            GraphKind::FollowerLag => words.follower_lag_remark,
            GraphKind::Records => words.records_remark,
            GraphKind::Outages => words.outages_remark,
            _ => self.word(),
        }
    }
}
