//! The picture and the charts of a run with a program.

use highwater_chart::{Account, Cache, Extras, Flow, Options, Picture, Theme, svg};
use highwater_protocol::Time;
use highwater_sim::{Ledger, Run};

/// Both as SVG. The picture shows the cluster at `instant`: whole, or the options' partition.
pub fn draw(
    (run, ledger): (&Run, &Ledger),
    options: Options,
    (instant, is_whole): (Time, bool),
) -> Option<(String, String)> {
    let flow = Flow::showing(run, ledger, (options.partition, is_whole), options.language)?;
    let cluster = svg::cluster((&flow, run), instant, &options, Theme::Auto);
    let options = Options { id: format!("hw-charts{}", options.id), ..options };
    let (account, cache) = (Account::new(run, ledger), &mut Cache::default());
    let extras = Extras { is_whole, ..Extras::default() };
    let charts = Picture::with_extras((run, &account), &options, cache, extras);
    Some((cluster, svg::render(&charts, Theme::Auto)))
}
