//! The faults and the settings of one part of the cluster.

use crate::browser::dom;
use crate::components::fields::fields;
use crate::components::menu::{Within, buttons};
use crate::msg::Node;
use crate::store::{use_popup, use_ui, use_view};
use crate::view::{Query, View};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const ENTRIES: &str = "[data-act]";

#[derive(Properties, PartialEq)]
pub struct NodeMenuProps {
    pub node: Node,
    /// Selects the button that opens it.
    pub opener: AttrValue,
}

#[component]
pub fn NodeMenu(props: &NodeMenuProps) -> Html {
    let (ui, x) = use_ui();
    let view = use_view(Query::NodeMenu(props.node));
    let node = use_popup(&props.opener);
    let (shown, opener) = (node.clone(), props.opener.clone());
    // An entry can lead to the menu of a link or a record, which has no further entries.
    let stage = match &*view {
        View::NodeMenu(menu) => Some(menu.further.is_empty()),
        _ => None,
    };
    use_effect_with(stage, move |_| {
        if let Some(popup) = shown.cast::<HtmlElement>() {
            dom::float(&popup, &opener);
            dom::walk(&popup, ENTRIES, "Home");
        }
    });
    let within = node.clone();
    let keys = Callback::from(move |event: KeyboardEvent| {
        let walks = |popup: Element| dom::walk(&popup, ENTRIES, &event.key());
        if !dom::takes_keys(&event) && within.cast().is_some_and(walks) {
            event.prevent_default();
        }
    });
    html! {
        <div class="popup actions floats node-menu" role="dialog" aria-labelledby="node-title"
            tabindex="-1" ref={node} onkeydown={keys} data-opener={props.opener.clone()}
            data-testid="node-menu">
            if let View::NodeMenu(menu) = &*view {
                <h2 id="node-title">{ &menu.title }</h2>
                <div class="entries">
                    { buttons(&ui, &menu.entries, Within::Node) }
                </div>
                <div class="entries">
                    <div class="fields">{ fields(&ui, &menu.fields, "node") }</div>
                    { buttons(&ui, &menu.further, Within::Node) }
                </div>
            } else {
                <h2 id="node-title">{ x.settings }</h2>
            }
        </div>
    }
}
