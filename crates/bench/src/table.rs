//! What a table of four designs against the failures costs, beside its runs alone and on all cores.

use crate::timed;
use highwater_scenario::{Lang, compile};
use highwater_sim::Run;
use highwater_sim::pause::at_once;
use highwater_sweep::{Cell, FAILURE, Sweep, Table, design};
use std::time::{Duration, Instant};

/// The table may take this many times as long as its runs alone.
pub(crate) const GOAL: f64 = 1.3;
/// On two cores or more, it may take this share of the time on one.
pub(crate) const CORES_GOAL: f64 = 0.625;

const CLIENTS: &str = "\
topic payments
producer pay rate=50/s
consumer ledger group.id=ledger auto.offset.reset=earliest
";

/// Three zones, and the other usual designs that are made of that one.
fn table() -> Table {
    let zones = design::usual(CLIENTS, Lang::En).remove(0);
    let sweep = Sweep {
        asked: vec![FAILURE.to_owned()],
        designs: design::usual(&zones, Lang::En),
        failures: Vec::new(),
    };
    Table::new(sweep, Lang::En).expect("a valid table")
}

/// CPU time of the table's runs, each compiled beforehand and not analysed.
pub(crate) fn runs_alone() -> (Duration, Result<String, String>) {
    let table = table();
    let scripts = (0..table.cells.len()).flat_map(|it| at_once(table.job(it).scripts(Lang::En)));
    let plans = Vec::from_iter(scripts.filter_map(|script| compile(&script).plan));
    let did = format!("{} runs", plans.len());
    (timed(|| plans.into_iter().for_each(|plan| Run::new(plan.schedule).finish())).0, Ok(did))
}

/// Time on the clock, from the designs to the words of the table.
///
/// # Errors
/// If a cell has no run.
pub(crate) fn whole(has_all_cores: bool) -> (Duration, Result<String, String>) {
    let (mut table, start) = (table(), Instant::now());
    let (numbers, cell) = (0..table.cells.len(), |it| Some(at_once(table.job(it).run(Lang::En))));
    table.cells = match has_all_cores {
        true => highwater_trials::pool::map(numbers, cell),
        false => numbers.map(cell).collect(),
    };
    let (cells, time) = (table.grid().cells.len(), start.elapsed());
    let ran = table.cells.iter().flatten().filter_map(Cell::ran);
    let did = format!("{} runs in {cells} cells", ran.clone().map(|it| it.tried.runs).sum::<u32>());
    (time, if ran.count() == cells { Ok(did) } else { Err(did) })
}
