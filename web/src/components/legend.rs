//! What the marks mean: those that this run's charts have; on request,
//! those of the other views. The samples are drawn by what draws the marks themselves.

use super::dialogs::Dialog;
use crate::i18n::Texts;
use crate::store::{use_ui, use_view};
use crate::view::{LEGEND, Legend, Query, Sample, View};
use yew::prelude::*;

#[component]
pub(crate) fn LegendDialog() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Legend);
    let View::Legend(legend) = &*view else { return Html::default() };
    html! {
        <Dialog class="help legend" title={x.legend_title} id="legend-dialog">
            <div id={LEGEND}>
                { Html::from_html_unchecked(legend.shared.clone().into()) }
                <div class="sections">
                    { charts(&legend.charts, x) }
                </div>
                <details>
                    <summary>{ x.legend_others }</summary>
                    <div class="sections">
                        { section(x.legend_logs, logs(legend)) }
                        { charts(&legend.others, x) }
                    </div>
                </details>
            </div>
        </Dialog>
    }
}

/// A sample and what it means.
type Row = (Html, Html);

fn section(title: &str, rows: impl IntoIterator<Item = Row>) -> Html {
    let row = |(sample, said)| html! { <div><dt>{ sample }</dt><dd>{ said }</dd></div> };
    html! { <section><h3>{ title }</h3><dl>{ for rows.into_iter().map(row) }</dl></section> }
}

fn charts(sections: &[(AttrValue, Vec<Sample>)], x: &'static Texts) -> Html {
    let row = |Sample { svg, name, text }: &Sample| {
        let name = (!name.is_empty()).then(|| html! { <><b>{ name }</b>{ x.colon }</> });
        (Html::from_html_unchecked(svg.clone().into()), html! { <>{ name }{ text }</> })
    };
    sections.iter().map(|(title, rows)| section(title, rows.iter().map(row))).collect()
}

/// The signs before the brokers' names.
fn logs(legend: &Legend) -> impl Iterator<Item = Row> {
    let row = |(sign, words): &(AttrValue, String)| {
        (html! { <span class="sign">{ sign }</span> }, words.clone().into())
    };
    legend.statuses.iter().map(row)
}
