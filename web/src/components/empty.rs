//! What stands in the page's place while the script is empty.

use crate::msg::{Msg, Overlay};
use crate::store::{use_ui, use_view};
use crate::view::{Query, Start, View};
use yew::prelude::*;

/// Examples to pick, and lines to start from.
#[component]
pub(crate) fn Empty() -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::Start);
    let View::Start(Start { first: (first, text), others }) = &*view else {
        return Html::default();
    };
    let choose = |id: &AttrValue| ui.say(Msg::Preset(id.to_string()));
    let choice = |(id, title): &(AttrValue, AttrValue)| {
        html! { <button onclick={choose(id)}>{ title }</button> }
    };
    html! {
        <div class="panel empty" data-testid="empty">
            <h2>{ x.empty_title }</h2>
            <p>{ x.empty_text }</p>
            <div class="choices">
                { for others.iter().map(choice) }
                <button class="link" onclick={ui.say(Msg::Open(Some(Overlay::Presets)))}>
                    { x.preset_menu }
                </button>
            </div>
            <pre>{ text }</pre>
            <button class="primary" onclick={choose(first)} data-testid="use-lines">
                { x.empty_use }
            </button>
        </div>
    }
}
