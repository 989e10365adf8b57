//! What each consumer group skipped and repeated in the whole run, and how long it stalled.

use crate::store::{use_ui, use_view};
use crate::view::{GroupRow, Query, View};
use yew::prelude::*;

#[component]
pub(crate) fn GroupTable() -> Html {
    let (_, x) = use_ui();
    let view = use_view(Query::Groups);
    let rows = match &*view {
        View::Groups(rows) if !rows.is_empty() => rows,
        _ => return Html::default(),
    };
    let cell = |(words, is_harm): &(String, bool)| {
        html! { <td class={is_harm.then_some("hot")}>{ words }</td> }
    };
    let row = |row: &GroupRow| {
        html! { <tr><th scope="row">{ &row.name }</th>{ for row.cells.iter().map(cell) }</tr> }
    };
    let heads = [x.group_name, x.group_skipped, x.group_repeated, x.group_stalled];
    let heads = heads.map(|head| html! { <th scope="col">{ head }</th> });
    html! {
        <table class="group-table" title={x.whole_run} data-testid="group-table">
            <thead><tr>{ for heads }</tr></thead>
            <tbody>{ for rows.iter().map(row) }</tbody>
        </table>
    }
}
