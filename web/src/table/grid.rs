//! The cells. Tab stops at one of them, and the arrow keys lead to the others.

use super::panel::say;
use crate::browser::dom;
use crate::components::prose;
use crate::store::Ui;
use highwater_web_sweeps::view::{Ask, Grid, Heading, Part, Sheet, Shown};
use yew::prelude::*;

pub(super) fn grid(ui: &Ui, sheet: &Sheet, grid: &Grid) -> Html {
    let (t, width) = (highwater_words::sweep(ui.lang), grid.columns.len());
    let edit = |part: &Option<Part>, name: &str| {
        html! {
            if let Some(part) = part.filter(|_| !ui.embed) {
                <button class="link" onclick={say(Ask::Edit(Some(part)))}
                    aria-label={t.edit_of(name)} data-testid="sweep-edit">{ t.edit }</button>
            }
        }
    };
    let column = |(Heading { name, detail }, part): (&Heading, _)| {
        html! {
            if name.is_empty() {
                <td></td>
            } else {
                <th scope="col">
                    <div><b>{ name }</b>{ edit(part, name) }</div>
                    <small>{ prose(detail) }</small>
                </th>
            }
        }
    };
    let chosen = sheet.chosen.as_ref().map(|it| it.place);
    let row = |(index, (name, cells)): (usize, (&String, &[Option<Shown>]))| {
        let cells = (index * width..).zip(cells);
        html! {
            <tr>
                <th scope="row"><div>{ name }{ edit(&sheet.row_parts[index], name) }</div></th>
                { for cells.map(|(place, own)| cell(ui, sheet, own.as_ref(), place, chosen)) }
            </tr>
        }
    };
    html! {
        <div class="cells">
            <table onkeydown={move |event| walk(&event, width)}>
                <thead><tr>
                    <th scope="col"><small>{ &grid.corner }</small></th>
                    { for grid.columns.iter().zip(&sheet.column_parts).map(column) }
                </tr></thead>
                <tbody>{ for grid.by_rows().enumerate().map(row) }</tbody>
            </table>
            if sheet.is_against_failures && !ui.embed {
                <button class="link" onclick={say(Ask::AddFailure)} data-testid="add-failure">
                    { t.add_failure }
                </button>
            }
            { for grid.notes.iter().map(|note| html! { <p class="muted">{ note }</p> }) }
        </div>
    }
}

fn cell(ui: &Ui, sheet: &Sheet, cell: Option<&Shown>, place: usize, chosen: Option<usize>) -> Html {
    let missing = if sheet.is_running { "…" } else { highwater_words::sweep(ui.lang).not_run };
    html! {
        <td>
            <button class={cell.map_or("missing", |cell| cell.shade.word())}
                onclick={say(Ask::Choose(Some(place)))} data-place={place.to_string()}
                tabindex={if place == chosen.unwrap_or(0) { "0" } else { "-1" }}
                aria-current={(chosen == Some(place)).then_some("true")}>
                if let Some(cell) = cell {
                    { for cell.lines.iter().map(|line| html! { <span>{ prose(line) }</span> }) }
                } else {
                    { missing }
                }
            </button>
        </td>
    }
}

fn walk(event: &KeyboardEvent, width: usize) {
    let step = match event.key().as_str() {
        "ArrowLeft" => -1,
        "ArrowRight" => 1,
        "ArrowUp" => -width.cast_signed(),
        "ArrowDown" => width.cast_signed(),
        _ => return,
    };
    let place =
        event.target_dyn_into::<web_sys::Element>().and_then(|it| it.get_attribute("data-place"));
    if let Some(next) = place.and_then(|it| it.parse::<usize>().ok()?.checked_add_signed(step)) {
        event.prevent_default();
        let selector = format!(".sweep [data-place='{next}']");
        dom::focus(&selector);
        dom::bring_into_sight(&selector);
    }
}
