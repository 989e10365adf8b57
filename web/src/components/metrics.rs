//! Kafka's own metrics at the instant shown, behind a click: what monitoring would have said.

use super::fold;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_switch, use_ui, use_view};
use crate::text::figures::short_instant;
use crate::view::{Metric, Query, View};
use highwater_protocol::Time;
use yew::prelude::*;

/// Closed at first; what is closed costs nothing.
#[component]
pub(crate) fn MetricsPanel() -> Html {
    let (ui, x) = use_ui();
    let (open, switch) = use_switch();
    let stale = (open && ui.stale).then_some("stale");
    html! {
        <section class={classes!("panel", "metrics", "folding", stale)} aria-label={x.metrics}
            data-testid="metrics">
            { fold("metrics-toggle", open, switch, [x.metrics, x.metrics_help]) }
            if open { <Readings /> }
        </section>
    }
}

/// What the run moved, each metric with the nodes where it did.
#[component]
fn Readings() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Metrics);
    let View::Metrics(readings) = &*view else { return Html::default() };
    if readings.is_empty() {
        return html! { <p class="muted" data-testid="metrics-empty">{ x.metrics_none }</p> };
    }
    let groups = readings.chunk_by(|a, b| a.mbean == b.mbean);
    html! {
        <table data-readings={readings.len().to_string()}>
            <thead><tr>
                <th scope="col">{ x.metrics_node }</th>
                <th scope="col">{ x.metrics_value }</th>
                <th scope="col">{ x.metrics_since }</th>
                <th scope="col">{ x.metrics_next }</th>
            </tr></thead>
            { for groups.map(|group| metric(&ui, group, x)) }
        </table>
    }
}

fn metric(ui: &Ui, group: &[Metric], x: &'static Texts) -> Html {
    let Some(first) = group.first() else { return Html::default() };
    let (domain, name) = first.mbean.split_once("name=").unwrap_or(("", &first.mbean));
    html! {
        <tbody>
            <tr class="name"><th colspan="4" scope="rowgroup">
                <code>
                    <span class="muted">{ format!("{domain}name=") }</span>
                    <wbr />{ name.to_owned() }
                </code>
                if first.counts { { " " }<small class="muted">{ x.metrics_marks }</small> }
            </th></tr>
            { for group.iter().map(|reading| row(ui, reading, name, x)) }
        </tbody>
    }
}

fn row(ui: &Ui, reading: &Metric, metric: &str, x: &'static Texts) -> Html {
    let seek = |time: Time, words: String| {
        html! { <button class="link" onclick={ui.say(Msg::Seek(time))}>{ words }</button> }
    };
    let since = match reading.since {
        Some(since) => seek(since, short_instant(since)),
        None => html! { <span class="muted">{ x.metrics_start }</span> },
    };
    let next = reading.next.as_ref();
    let next = next.map(|(at, words)| seek(*at, x.metrics_at(words, &short_instant(*at))));
    html! {
        <tr data-metric={metric.to_owned()} data-node={reading.node.to_string()}
            data-value={reading.value.map_or(String::new(), |value| value.to_string())}>
            <th scope="row">{ &reading.name }</th>
            <td class={reading.value.is_none().then_some("down")}>{ &reading.words }</td>
            <td>{ since }</td>
            <td>{ for next }</td>
        </tr>
    }
}
