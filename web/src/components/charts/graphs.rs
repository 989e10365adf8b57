//! The buttons of the further charts.

use crate::components::tree::TreeMenu;
use crate::msg::{Msg, Overlay};
use crate::store::Ui;
use crate::view::{GraphButtons, MenuOf};
use yew::prelude::*;

/// It also tells how many charts there are to scroll to.
pub(super) fn add(ui: &Ui, is_open: bool, below: usize) -> Html {
    let toggle = ui.say(Msg::Open((!is_open).then_some(Overlay::Graphs)));
    html! {
        <div class="add-chart">
            <button class="link opens" onclick={toggle} aria-haspopup="dialog"
                aria-expanded={is_open.to_string()} data-testid="add-chart">
                { "+ " }{ highwater_words::graph(ui.lang).add }
                if below > 0 { { format!(" ({below} ↓)") } }
            </button>
            if is_open { <TreeMenu of={MenuOf::Graphs} opener="[data-testid=add-chart]" /> }
        </div>
    }
}

/// The box has the chart's height, so that all of that comes into sight.
pub(super) fn buttons(ui: &Ui, graph: &GraphButtons) -> Html {
    let GraphButtons { name, title, place: [_, top, _, height] } = graph;
    let words = highwater_words::graph(ui.lang);
    html! {
        <div key={name.clone()} class="graph" style={format!("top:{top}px;height:{height}px")}
            role="group" aria-label={title.clone()} tabindex="-1"
            data-testid={format!("graph-{name}")}>
            <button class="link" onclick={ui.say(Msg::SaveCsv(name.clone()))} title={words.save}
                data-testid="save-csv">{ "CSV" }</button>
            <button class="link" onclick={ui.say(Msg::ToggleGraph(name.clone()))}
                title={words.remove} aria-label={words.remove}
                data-testid="remove-chart">{ "×" }</button>
        </div>
    }
}
