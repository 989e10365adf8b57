//! The run beside the same failures under other replication schemes: a table, a chart, and what is
//! assumed.

mod table;

use super::charts::size::use_size;
use super::stage::PartitionPicker;
use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::view::{Compared, Comparison, Query, View};
use std::rc::Rc;
use table::table;
use yew::prelude::*;

/// What the models assume, told in full.
const DOCS: &str = concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/docs/comparison.md");

/// Nothing is run before the reader asks.
#[component]
pub(crate) fn ComparePanel() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Comparison);
    let View::Comparison(found) = &*view else { return Html::default() };
    let stage = match &found.stage {
        Compared::Idle => "idle",
        Compared::Nothing => "nothing",
        Compared::Running(..) => "running",
        Compared::Stopped => "stopped",
        Compared::Done => "done",
        Compared::Stale => "stale",
    };
    html! {
        <section class="panel compare folding" aria-label={x.compare} data-testid="compare"
            data-stage={stage}>
            <div class="phead"><h2>{ x.compare }</h2></div>
            <div class="tools">{ tools(&ui, found, x) }</div>
            { results(found, x) }
        </section>
    }
}

/// The progress, and buttons to start or stop.
fn tools(ui: &Ui, found: &Comparison, x: &'static Texts) -> Html {
    let ask = x.compare_ask(&found.partition);
    let picker = html! { <PartitionPicker compared={found.partition.clone()} /> };
    let [rows, wanted] = found.count;
    match &found.stage {
        Compared::Idle => {
            html! { <><p>{ x.compare_intro }</p>{ picker }{ run(ui, ask, true, x) }</> }
        }
        Compared::Nothing => html! {
            <>
                <p role="status">{ x.compare_none(&found.of) }</p>
                { picker }
                { run(ui, ask, false, x) }
            </>
        },
        Compared::Running(thousandths, current) => {
            let stop = ui.say(Msg::StopComparing);
            let place = [(rows + 1).to_string(), wanted.to_string()];
            html! {
                <>
                    <span role="status">
                        { x.compare_running(&place[0], &place[1], current) }
                    </span>
                    <progress max="1000" value={thousandths.to_string()}
                        aria-label={x.compare}></progress>
                    <button onclick={stop} data-testid="compare-stop">{ x.compare_stop }</button>
                </>
            }
        }
        done => {
            let stale = *done == Compared::Stale;
            let known = [rows.to_string(), wanted.to_string()];
            html! {
                <>
                    if stale {
                        <span class="mark" role="status">{ x.compare_stale }</span>
                    } else if rows < wanted {
                        <span role="status">
                            { x.compare_stopped(&known[0], &known[1]) }
                        </span>
                    }
                    { picker }
                    if found.of != found.partition {
                        { run(ui, ask, stale, x) }
                    } else if stale || rows < wanted {
                        { run(ui, x.compare_again.to_owned(), true, x) }
                    }
                </>
            }
        }
    }
}

fn run(ui: &Ui, words: String, primary: bool, x: &'static Texts) -> Html {
    let class = primary.then_some("primary");
    html! {
        <>
            <button {class} onclick={ui.say(Msg::Compare)} disabled={ui.stale}
                data-testid="compare-run">
                { words }
            </button>
            if ui.stale { <span class="muted">{ x.compare_mistakes }</span> }
        </>
    }
}

fn results(found: &Comparison, x: &'static Texts) -> Html {
    if found.rows.is_empty() {
        return Html::default();
    }
    let stale = (found.stage == Compared::Stale).then_some("stale");
    let item = |words: &String| html! { <li>{ words }</li> };
    html! {
        <div class={classes!("results", stale)}>
            <p class="muted" data-testid="compare-subject">{ &found.subject }</p>
            { table(&found.rows, x) }
            if found.rows.len() == found.count[1] { <Chart /> }
            if !found.notes.is_empty() {
                <ul class="notes-on muted">{ for found.notes.iter().map(item) }</ul>
            }
            { assumptions(x) }
        </div>
    }
}

fn assumptions(x: &'static Texts) -> Html {
    let all = [
        x.compare_assumed_kafka,
        x.compare_assumed_quorum,
        x.compare_assumed_backup,
        x.compare_assumed_detection,
    ];
    html! {
        <details class="assumed">
            <summary>{ x.compare_assumed }</summary>
            <ul>{ for all.iter().map(|words| html! { <li>{ *words }</li> }) }</ul>
            <p><a href={DOCS} target="_blank" rel="noopener">{ x.compare_docs }</a></p>
        </details>
    }
}

/// The chart, as wide as the panel.
#[component]
fn Chart() -> Html {
    let canvas = use_node_ref();
    let (width, _) = use_size(&canvas);
    let view = use_view(Query::ComparisonChart(width));
    let drawn = match &*view {
        View::Picture(svg) => Html::from_html_unchecked(Rc::clone(svg).into()),
        _ => Html::default(),
    };
    html! { <div class="canvas" ref={canvas} data-testid="compare-chart">{ drawn }</div> }
}
