//! The schemes' figures, a row each; on narrow screens a block each, with the columns' names.

use crate::i18n::Texts;
use crate::view::Scheme;
use yew::prelude::*;

type Column = (&'static str, &'static str);

fn columns(x: &'static Texts) -> [Column; 10] {
    [
        (x.acknowledged, ""),
        (x.lost, x.fate_lost_help),
        (x.refused, x.fate_refused_help),
        (x.in_doubt, x.in_doubt_help),
        (x.pending, x.fate_pending_help),
        (x.compare_stalled, x.compare_stalled_help),
        ("p50", x.compare_half_help),
        ("p99", x.compare_tail_help),
        (x.compare_messages, x.compare_messages_help),
        (x.compare_copies, x.compare_copies_help),
    ]
}

/// The table.
pub(crate) fn table(rows: &[Scheme], x: &'static Texts) -> Html {
    let columns = columns(x);
    let head = |(name, help): &Column| {
        let title = (!help.is_empty()).then_some(*help);
        html! { <th scope="col" {title}>{ *name }</th> }
    };
    html! {
        <table data-rows={rows.len().to_string()}>
            <thead><tr>
                <th scope="col">{ x.compare_scheme }</th>{ for columns.iter().map(head) }
            </tr></thead>
            <tbody>{ for rows.iter().map(|scheme| row(scheme, &columns, x)) }</tbody>
        </table>
    }
}

fn row(scheme: &Scheme, columns: &[Column], x: &'static Texts) -> Html {
    let cell = |((class, value, below), (name, _)): (&(AttrValue, String, String), &Column)| {
        html! {
            <td class={class.clone()} data-label={*name}>
                <span>{ value }</span>
                if !below.is_empty() { <small>{ below }</small> }
            </td>
        }
    };
    let parts = scheme.name.split_inclusive('.').map(str::to_owned);
    html! {
        <tr data-scheme={scheme.id.clone()} data-lost={scheme.lost.to_string()}>
            <th scope="row">
                { for parts.map(|part| html! { <>{ part }<wbr /></> }) }
                if scheme.own { { " " }<span class="chip">{ x.compare_as_written }</span> }
            </th>
            { for scheme.cells.iter().zip(columns).map(cell) }
        </tr>
    }
}
