//! The picture and the charts of a run with a program, as SVG. `is_whole` shows all partitions, and
//! not only that of the options.

use highwater_chart::{Account, Cache, Chart, ClusterPicture, Extras, Options, Theme, svg};
use highwater_sim::{Ledger, Run};

/// The cluster as it is now. The ledger has the program's counts for no other time.
pub fn cluster(
    (run, ledger): (&Run, &Ledger),
    options: &Options,
    is_whole: bool,
) -> Option<String> {
    let flow =
        ClusterPicture::showing(run, ledger, (options.partition, is_whole), options.language)?;
    Some(svg::cluster((&flow, run), run.now(), options, Theme::Auto))
}

pub fn charts((run, ledger): (&Run, &Ledger), options: &Options, is_whole: bool) -> String {
    let options = Options { id: format!("hw-charts{}", options.id), ..options.clone() };
    let (account, cache) = (Account::new(run, ledger), &mut Cache::default());
    let extras = Extras { is_whole, ..Extras::default() };
    svg::render(&Chart::with_extras((run, &account), &options, cache, extras), Theme::Auto)
}
