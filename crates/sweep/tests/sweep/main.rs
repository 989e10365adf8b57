//! Tables of designs against failures.

mod cells;
mod designs;
mod layouts;

use highwater_sim::pause::at_once;
use highwater_sweep::{Sweep, Table};
use highwater_words::Lang;

const ZONES: &str = "brokers 1..3
broker 1 broker.rack=a
broker 2 broker.rack=b
broker 3 broker.rack=c
topic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=5/s
";

fn owned(texts: &[&str]) -> Vec<String> {
    texts.iter().map(|text| (*text).to_owned()).collect()
}

fn planned(asked: &str, designs: &[&str], failures: &[&str]) -> Result<Table, String> {
    let asked = asked.split(' ').map(String::from).collect();
    Table::new(Sweep { asked, designs: owned(designs), failures: owned(failures) }, Lang::En)
}

fn finished(asked: &str, designs: &[&str], failures: &[&str]) -> Table {
    let mut table = planned(asked, designs, failures).unwrap();
    let cell = |number| Some(at_once(table.job(number).run(Lang::En)));
    table.cells = (0..table.cells.len()).map(cell).collect();
    table
}

/// The words of each cell, row by row.
fn words(table: &Table) -> Vec<String> {
    table.grid().cells.into_iter().map(|cell| cell.unwrap().lines.join("; ")).collect()
}
