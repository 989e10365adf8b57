//! The picture and the charts of a run with a program, as SVG. `is_whole` shows all partitions, and
//! not only that of the options.

use highwater_chart::{
    Account, Cache, Chart, Class, ClusterPicture, Extras, Glyph, Item, Options, PanelKind, Shape,
    Theme, svg,
};
use highwater_protocol::{Offset, Time};
use highwater_sim::{Ledger, Run};

/// The cluster as it is now. The ledger has the program's counts for no other time.
pub(crate) fn cluster(
    (run, ledger): (&Run, &Ledger),
    options: &Options,
    is_whole: bool,
) -> Option<String> {
    let flow =
        ClusterPicture::showing(run, ledger, (options.partition, is_whole), options.language)?;
    Some(svg::cluster((&flow, run), run.now(), options, Theme::Auto))
}

pub(crate) fn charts(run: (&Run, &Ledger), options: &Options, is_whole: bool) -> String {
    svg::render(&chart(run, options, is_whole), Theme::Auto)
}

/// The charts of one partition, with a cross where its log reaches this offset.
pub(crate) fn charts_marking(
    (run, ledger): (&Run, &Ledger),
    options: &Options,
    (offset, name): (Offset, &str),
) -> String {
    let mut chart = chart((run, ledger), options, false);
    let scale = chart.panel(PanelKind::Offsets).and_then(|panel| panel.scale);
    let history = run.history().partition(options.partition);
    let time = history.and_then(|own| own.high_watermark.reached(offset + 1, Time::ZERO));
    chart.items.extend(time.zip(scale).map(|(time, scale)| Item {
        class: Class::FaultGlyph,
        broker: None,
        shape: Shape::Glyph(Glyph::Cross, chart.axis.x_clamped(time), scale.y_of(offset + 1)),
        note: Some(name.to_owned()),
    }));
    svg::render(&chart, Theme::Auto)
}

fn chart((run, ledger): (&Run, &Ledger), options: &Options, is_whole: bool) -> Chart {
    let options = Options { id: format!("hw-charts{}", options.id), ..options.clone() };
    let (account, cache) = (Account::new(run, ledger), &mut Cache::default());
    let extras = Extras { is_whole, ..Extras::default() };
    Chart::with_extras((run, &account), &options, cache, extras)
}
