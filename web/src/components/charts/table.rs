//! The charts as a table, for those who do not see the picture or want the figures.

use crate::components::fold;
use crate::msg::Msg;
use crate::store::{use_switch, use_ui, use_view};
use crate::text::figures::{count, instant};
use crate::view::{ChartsRow, ChartsTable, Query, View};
use highwater_protocol::Time;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct TableProps {
    pub time: Time,
}

/// Closed at first; what is closed costs nothing.
#[component]
pub(crate) fn TablePanel(props: &TableProps) -> Html {
    let (_, x) = use_ui();
    let (open, switch) = use_switch();
    html! {
        <div class="folding table">
            { fold("charts-table", open, switch, [x.charts_table, ""]) }
            if open { <Table time={props.time} /> }
        </div>
    }
}

/// A row for each instant at which something happened, with the state after it.
#[component]
fn Table(props: &TableProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::ChartsTable);
    let View::ChartsTable(ChartsTable { partition, more, rows, hidden }) = &*view else {
        return Html::default();
    };
    // The last row at or before the instant shown is the present.
    let past = rows.partition_point(|row| row.time <= props.time);
    let beyond = hidden.is_some_and(|(_, first)| first <= props.time);
    let now = past.checked_sub(1).filter(|_| !beyond);
    let row = |(i, ChartsRow { time, said, state }): (usize, &ChartsRow)| {
        let (go, present) = (ui.say(Msg::Seek(*time)), now == Some(i));
        html! {
            <tr class={present.then_some("now")} aria-current={present.then_some("time")}>
                <th scope="row"><button onclick={go}>{ instant(*time) }</button></th>
                <td>{ for said.iter().map(|said| html! { <p>{ said }</p> }) }</td>
                { for state.iter().map(|value| html! { <td>{ value }</td> }) }
            </tr>
        }
    };
    html! {
        <div class="as-table" tabindex="0" role="region" aria-label={x.charts_table}
            data-testid="charts-rows">
            <table>
                <caption class="muted">{ x.charts_table_of(partition) }</caption>
                <thead><tr>
                    { for [x.charts_when, x.charts_what, x.leader, x.isr, x.high_watermark]
                        .map(|name| html! { <th scope="col">{ name }</th> }) }
                    { for more.iter().map(|name| html! { <th scope="col">{ name }</th> }) }
                </tr></thead>
                <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
            </table>
            if let Some((left_out, _)) = hidden {
                <p class="muted">{ x.charts_more(&count(*left_out)) }</p>
            }
        </div>
    }
}
