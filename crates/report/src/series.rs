//! Values over time: Kafka's metrics at each change, and the data of all charts at regular times.

use highwater_protocol::{Micros, PartitionId, Time};
use highwater_scenario::{Lang, Names};
use highwater_series::metrics::{Kind, Timeline};
use highwater_series::{Column, GraphKind, Monitor, Thousandths};
use highwater_sim::Run;
use serde::{Serialize, Serializer};

/// How a metric moves.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub enum MetricKind {
    Gauge,
    /// Marks so far: what a meter's `Count` is. A broker's begins again when it restarts.
    Count,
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
    pub kind: MetricKind,
    /// Time and new value of each change; -1 while the process is down.
    pub points: Vec<[i64; 2]>,
}

/// The metrics whose values changed during the run, by name and node.
pub(crate) fn metrics(all: &[Timeline], run: &Run, names: &Names) -> Vec<MetricReport> {
    let report = |timeline: &Timeline| {
        let node = timeline.broker.unwrap_or(run.schedule().controller);
        let point = |(time, value): (Time, i64)| [i64::try_from(time.0).unwrap_or(i64::MAX), value];
        MetricReport {
            name: timeline.metric.mbean(),
            node: names.node(node),
            kind: match timeline.metric.kind {
                Kind::Gauge => MetricKind::Gauge,
                Kind::Count => MetricKind::Count,
            },
            points: timeline.values.iter().map(point).collect(),
        }
    };
    all.iter().filter(|timeline| timeline.first_change().is_some()).map(report).collect()
}

/// One line of a chart, with the values of its column in the CSV.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct SeriesReport {
    /// Name of the chart, such as `latency` or `UnderReplicatedPartitions`.
    pub chart: &'static str,
    /// Such as `orders/0`, if the chart is about one partition.
    pub partition: Option<String>,
    /// Name of the line in English, such as `web` or `broker 1`.
    pub name: String,
    /// `ms`, `1/s` or `%`; empty for a count or an offset.
    pub unit: &'static str,
    /// Time from one value to the next. The first is at time 0.
    pub every_us: u64,
    /// Null where the line has a gap.
    #[serde(serialize_with = "numbers")]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<Option<f64>>"))]
    pub values: Vec<Option<Thousandths>>,
}

fn numbers<S: Serializer>(values: &[Option<Thousandths>], out: S) -> Result<S::Ok, S::Error> {
    #[derive(Serialize)]
    #[serde(untagged)]
    enum Number {
        Whole(i64),
        Fraction(f64),
    }
    let number = |Thousandths(value)| match value % 1_000 {
        0 => Number::Whole(value / 1_000),
        _ => Number::Fraction(value as f64 / 1e3),
    };
    out.collect_seq(values.iter().map(|value| value.map(number)))
}

impl SeriesReport {
    /// The lines of all charts.
    ///
    /// # Errors
    /// As [`Monitor::table`].
    pub fn all(
        monitor: &Monitor,
        partition: PartitionId,
        every: Option<Micros>,
    ) -> Result<Vec<SeriesReport>, Micros> {
        let table = monitor.table(&Vec::from_iter(GraphKind::all()), partition, every, Lang::En)?;
        let report = |Column { kind, partition, name, values }| SeriesReport {
            chart: kind.word(),
            partition,
            name,
            unit: kind.unit().symbol(),
            every_us: table.every.0,
            values,
        };
        Ok(table.columns.into_iter().map(report).collect())
    }
}
