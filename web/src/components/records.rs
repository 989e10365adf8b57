//! What became of the records: sums that choose what is listed, the list, and how well the
//! partitions served.

mod service;

use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::{Ui, use_ui, use_view};
use crate::text::{count, numbers};
use crate::view::{Fate, Query, RecordRow, View};
use service::{availability, latencies};
use yew::prelude::*;

#[derive(Properties, PartialEq, Clone)]
pub(crate) struct RecordsProps {
    pub fate: Fate,
}

#[component]
pub(crate) fn RecordsPanel(props: &RecordsProps) -> Html {
    let (ui, x) = use_ui();
    let stale = ui.stale.then_some("stale");
    html! {
        <section class={classes!("panel", "records", "folding", stale)} aria-label={x.records}
            data-testid="records" data-fate={props.fate.word()}>
            <div class="phead"><h2>{ x.records }</h2></div>
            <Contents ..props.clone() />
        </section>
    }
}

#[component]
fn Contents(props: &RecordsProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Records);
    let View::Records(records) = &*view else { return Html::default() };
    if records.sums.iter().all(|(_, sum)| *sum == 0) {
        return html! {
            <><p class="none">{ x.records_none }</p>{ availability(&ui, records, x) }</>
        };
    }
    let hidden = records.count - records.rows.len();
    let more = ui.say(Msg::MoreRecords);
    html! {
        <>
            <div class="chips" role="group" aria-label={x.fate_filter}>
                { for records.sums.iter().map(|(fate, sum)| chip(&ui, *fate, *sum, props.fate, x)) }
            </div>
            if records.rows.is_empty() {
                <p class="none" data-testid="records-empty">
                    { if props.fate == Fate::Notable { x.fate_notable_none } else { x.fate_none } }
                </p>
            }
            <ol data-rows={records.count.to_string()}>
                { for records.rows.iter().map(|found| row(&ui, found, x)) }
                if hidden > 0 {
                    <li><button class="more link" onclick={more} data-testid="records-more">
                        { x.fate_more(&count(hidden)) }
                    </button></li>
                }
            </ol>
            <div class="service">{ availability(&ui, records, x) }{ latencies(records, x) }</div>
        </>
    }
}

/// How many records had a fate; a click lists them.
fn chip(ui: &Ui, fate: Fate, sum: u64, now: Fate, x: &'static Texts) -> Html {
    let ([words, meaning], chosen) = (fate.texts(x), fate == now);
    let class = match sum {
        0 => "nil",
        _ if fate.is_bad() => "hot",
        _ => "",
    };
    html! {
        <button {class} onclick={ui.say(Msg::ListRecords(fate))} aria-pressed={chosen.to_string()}
            disabled={sum == 0 && !chosen && fate != Fate::Notable} title={meaning}
            data-fate={fate.word()} data-value={sum.to_string()}>
            <b>{ count(sum) }</b>{ words }
        </button>
    }
}

/// Records with the same fate: producer, numbers, partition, fate, and how it happened.
fn row(ui: &Ui, row: &RecordRow, x: &'static Texts) -> Html {
    let RecordRow { producer, numbers: (first, how_many), fates, place, story, decided } = row;
    let mark = |fate: &Fate| {
        let class = match fate {
            Fate::Lost | Fate::ReadAndGone => "bad",
            Fate::Pending => "",
            _ => "warn",
        };
        let [words, meaning] = fate.texts(x);
        html! { <span class={classes!("chip", class)} title={meaning}>{ words }</span> }
    };
    html! {
        <li>
            <button onclick={ui.say(Msg::GoToRecords(*decided))} data-first={first.to_string()}
                data-count={how_many.to_string()}>
                <span class="which">
                    <b>{ producer }{ " " }{ numbers(*first, *how_many) }</b>
                    <span class="muted">{ x.fate_count(&count(*how_many)) }</span>
                    <span class="muted">{ place }</span>
                </span>
                <span class="marks">{ for fates.iter().map(mark) }</span>
                <small>{ story }</small>
            </button>
        </li>
    }
}
