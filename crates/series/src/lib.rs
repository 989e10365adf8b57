//! A run's values over time: what clients saw, how far replicas were behind, and Kafka's metrics.
//!
//! A [`Graph`] is the data of one chart, as [`Line`]s. `chart` draws any graph, and a [`Table`]
//! exports any.
//!
//! # Decisions
//!
//! - A line has a gap where there is nothing to report, such as while a broker is down.
//! - A record's wait is drawn at the time of its `send`. So it stands below the fault that it met.
//! - A row of a table keeps the extreme of its time, so that no spike is lost between two rows.

mod clients;
pub mod committed;
mod kind;
mod line;
pub mod metrics;
mod replicas;
mod table;

pub use kind::{GraphKind, MAIN, Unit};
pub use line::Line;
pub use table::{Column, ROWS_MAX, Table, Thousandths};

use highwater_explain::Analysis;
use highwater_protocol::PartitionId;
use highwater_scenario::Names;
use highwater_sim::ledger::harms::Kind;
use highwater_words::Lang;
use metrics::{Metric, Timeline};
use std::cell::OnceCell;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct Graph {
    pub kind: GraphKind,
    /// The name of the partition, if it is about one.
    pub partition: Option<String>,
    pub lines: Vec<Line>,
    /// The script's limits, each with its words.
    pub limits: Vec<(i64, String)>,
}

/// Makes the graphs of one run.
#[derive(Debug)]
pub struct Monitor {
    analysis: Rc<Analysis>,
    metrics: OnceCell<Vec<Timeline>>,
}

impl Monitor {
    pub fn new(analysis: &Rc<Analysis>) -> Monitor {
        Monitor { analysis: Rc::clone(analysis), metrics: OnceCell::new() }
    }

    /// Each metric of the run's release, at each node.
    pub fn metrics(&self) -> &[Timeline] {
        self.metrics.get_or_init(|| metrics::all(&self.analysis.plan, &self.analysis.run))
    }

    /// Whether the run has the clients, or its release has the metric.
    pub fn has(&self, kind: GraphKind) -> bool {
        let Analysis { plan, run, .. } = &*self.analysis;
        let history = run.history();
        match kind {
            GraphKind::Isr | GraphKind::Offsets => !history.partitions.is_empty(),
            GraphKind::FollowerLag => history.partitions.iter().any(|it| it.replicas.len() > 1),
            GraphKind::Latency => !history.producers.is_empty(),
            GraphKind::Records => {
                !history.producers.is_empty() || !history.program.acknowledged.is_empty()
            }
            GraphKind::Outages => !history.producers.is_empty() || !history.consumers.is_empty(),
            GraphKind::Delay => !history.producers.is_empty() && !history.consumers.is_empty(),
            GraphKind::Lag => !history.groups.is_empty(),
            _ => Metric::of(plan.generation, plan.schedule.features.kraft)
                .any(|metric| metric.what == kind),
        }
    }

    /// The graphs that need no asking: the one that shows the worst harm, and those with a limit.
    pub fn telling(&self) -> Vec<GraphKind> {
        let harms = self.analysis.assessment.scorecards().totals.iter();
        let mut shown = harms.enumerate().filter_map(|(place, harm)| match harm.rank.kind {
            Kind::Slow => Some(GraphKind::Latency),
            _ if place > 0 => None,
            Kind::Writes => Some(GraphKind::Latency),
            Kind::Failed => Some(GraphKind::Records),
            Kind::Reads | Kind::Idle | Kind::Lagging => Some(GraphKind::Delay),
            Kind::Behind | Kind::CommitsStuck => Some(GraphKind::Lag),
            _ => None,
        });
        let first = shown.next();
        let limits = &self.analysis.run.schedule().limits;
        let is_limited = |kind| limits.iter().any(|it| clients::graph_of(it.measure) == kind);
        let mut all = Vec::from_iter(first);
        all.extend(GraphKind::further().filter(|kind| first != Some(*kind) && is_limited(*kind)));
        all.retain(|kind| self.has(*kind));
        all
    }

    /// `partition` matters only to the kinds that are about one.
    pub fn graph(&self, kind: GraphKind, partition: PartitionId, lang: Lang) -> Graph {
        let (analysis, words) = (&*self.analysis, highwater_words::graph(lang));
        let run = &*analysis.run;
        let own = run.history().partition(partition).filter(|_| kind.is_of_partition());
        let lines = match (kind, own) {
            (GraphKind::Isr, Some(own)) => replicas::isr(own, lang),
            (GraphKind::Offsets, Some(own)) => replicas::offsets(run, own, lang),
            (GraphKind::FollowerLag, Some(own)) => replicas::lags(own, lang),
            (GraphKind::Latency, _) => clients::latencies(analysis, words),
            (GraphKind::Delay, _) => clients::delays(analysis, lang),
            (GraphKind::Lag, _) => clients::lags(run, lang),
            (GraphKind::Records, _) => clients::records(analysis, lang),
            (GraphKind::Outages, _) => clients::outages(analysis, lang),
            _ => metrics::lines(self.metrics(), kind, run.now(), lang),
        };
        let partition = own.map(|own| Names::new(run.schedule()).partition(own));
        Graph { kind, partition, lines, limits: clients::limits(run.schedule(), kind, lang) }
    }
}
