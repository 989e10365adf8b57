//! Kafka's own metrics that a run moved.

use crate::style::{Style, pad};
use highwater_explain::message::figures::{count, instant};
use highwater_protocol::Time;
use highwater_report::MetricReport;
use std::io::{self, Write};

/// If a value changes more often than this, the output is shortened.
const POINTS_MAX: usize = 7;

pub(crate) fn write(
    metrics: &[MetricReport],
    style: Style,
    out: &mut impl Write,
) -> io::Result<()> {
    let texts = style.texts();
    style.heading(texts.summary.metrics, out)?;
    if metrics.is_empty() {
        return writeln!(out, "  {}", texts.page.metrics_none);
    }
    let mut name = "";
    for metric in metrics {
        if metric.name != name {
            name = &metric.name;
            writeln!(out, "  {name}")?;
        }
        writeln!(out, "    {} {}", pad(&metric.node, 12), values(&metric.points, style))?;
    }
    Ok(())
}

fn values(points: &[[i64; 2]], style: Style) -> String {
    let texts = style.texts();
    let text = |value: i64| match value {
        -1 => texts.summary.no_value.to_owned(),
        value => count(value),
    };
    if points.len() > POINTS_MAX {
        let mut values = points.iter().map(|[_, value]| *value);
        let (most, last) = (values.clone().max().unwrap_or(0), values.next_back().unwrap_or(0));
        return texts.summary.many_values(&count(points.len() - 1), &count(most), &text(last));
    }
    let value = |(place, [time, value]): (usize, &[i64; 2])| match place {
        0 => text(*value),
        _ => texts.page.metrics_at(&text(*value), &instant(Time(time.unsigned_abs()))),
    };
    points.iter().enumerate().map(value).collect::<Vec<_>>().join(texts.verdict.list)
}
