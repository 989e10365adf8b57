//! The rows of the overview of partitions as a list, for the keyboard and for screen readers.
//! Pointers go through it to the picture, where they can also drag.

use crate::i18n::Texts;
use crate::msg::Msg;
use crate::store::Ui;
use crate::text::Num;
use crate::view::{Drawing, PartitionRow};
use yew::prelude::*;

pub(crate) fn rows(ui: &Ui, drawing: &Drawing, x: &'static Texts) -> Html {
    let rows = &drawing.rows;
    let Some((first, last)) = rows.first().zip(rows.last()) else { return Html::default() };
    let id = |index: usize| format!("overview-{index}");
    let row = |(index, row): (usize, &PartitionRow)| {
        let style = format!("top:{}px;height:{}px", Num(row.top - first.top), Num(row.height));
        let open = ui.say(Msg::PartitionNamed(row.partition.clone()));
        html! {
            <div id={id(index)} role="option" {style} aria-label={row.words.clone()}
                aria-selected={row.is_chosen.to_string()} onclick={open}
                data-partition={row.partition.clone()} data-testid="overview-row"></div>
        }
    };
    let chosen = rows.iter().position(|row| row.is_chosen);
    let names: Vec<String> = rows.iter().map(|row| row.partition.clone()).collect();
    let keys = ui.maybe(move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "ArrowUp" => -1,
            "ArrowDown" => 1,
            _ => return None,
        };
        event.prevent_default();
        event.stop_propagation();
        let next = chosen.map_or(Some(0), |at| at.checked_add_signed(step))?;
        names.get(next).cloned().map(Msg::PartitionNamed)
    });
    let height = last.top + last.height - first.top;
    html! {
        <div class="rows" role="listbox" tabindex="0" aria-label={x.partition} onkeydown={keys}
            aria-activedescendant={chosen.map(id)} data-testid="overview-rows"
            style={format!("top:{}px;height:{}px", Num(first.top), Num(height))}>
            { for rows.iter().enumerate().map(row) }
        </div>
    }
}
