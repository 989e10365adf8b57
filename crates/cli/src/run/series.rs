//! The data of a run's charts.

use crate::arguments::{Format, Run};
use crate::failure::Failure;
use crate::render;
use highwater_chart::Charts;
use highwater_explain::Analysis;
use highwater_protocol::{Micros, PartitionId};
use highwater_report::SeriesReport;
use highwater_scenario::Lang;
use highwater_series::{GraphKind, Monitor, ROWS_MAX};
use std::rc::Rc;

/// Refuses options that would be ignored.
pub(super) fn check(options: &Run) -> Result<(), Failure> {
    let has_series = match options.format() {
        Format::Csv => true,
        Format::Json => options.every.is_some(),
        _ => false,
    };
    if has_series || options.every.is_none() && options.partition.is_none() {
        return Ok(());
    }
    let message = "--every and --partition are about the data of the charts";
    Err(Failure::new(message, "use them with --format csv, or with --json --every 1s"))
}

pub(super) fn csv(options: &Run, analysis: &Rc<Analysis>, lang: Lang) -> Result<String, Failure> {
    let kinds = Vec::from_iter(GraphKind::all());
    let table =
        Monitor::new(analysis).table(&kinds, partition(options, analysis)?, every(options), lang);
    Ok(table.map_err(too_short)?.csv())
}

pub(super) fn report(options: &Run, analysis: &Rc<Analysis>) -> Result<Vec<SeriesReport>, Failure> {
    SeriesReport::all(&Monitor::new(analysis), partition(options, analysis)?, every(options))
        .map_err(too_short)
}

fn every(options: &Run) -> Option<Micros> {
    options.every.map(|time| Micros(time.0))
}

fn partition(options: &Run, analysis: &Rc<Analysis>) -> Result<PartitionId, Failure> {
    let named = options.partition.as_deref();
    let worst = named.is_none().then(|| Charts::new(analysis).worst()).flatten();
    worst.map_or_else(|| render::partition(named, &analysis.run), Ok)
}

fn too_short(least: Micros) -> Failure {
    Failure::new(
        format!("--every must be whole milliseconds, and give at most {ROWS_MAX} rows"),
        format!("for this run, use {}ms or more", least.as_millis()),
    )
}
