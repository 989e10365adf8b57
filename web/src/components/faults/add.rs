//! The button that adds a fault, a part of the cluster, or time.

use crate::components::tree::TreeMenu;
use crate::msg::{Msg, Overlay};
use crate::store::use_ui;
use crate::view::MenuOf;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct AddMenuProps {
    pub overlay: Option<Overlay>,
}

#[component]
pub(crate) fn AddMenu(props: &AddMenuProps) -> Html {
    let (ui, _) = use_ui();
    let open = match props.overlay {
        Some(Overlay::AddFault(time)) => Some(MenuOf::Add(time)),
        _ => None,
    };
    let toggle = Msg::Open(open.is_none().then_some(Overlay::AddFault(None)));
    html! {
        <div class="add-menu">
            <button class="opens" onclick={ui.say(toggle)} aria-haspopup="dialog"
                aria-expanded={open.is_some().to_string()} data-testid="add-fault">
                <span data-testid="build">{ "+ " }{ highwater_words::flow(ui.lang).add }</span>
            </button>
            if let Some(of) = open { <TreeMenu {of} opener="[data-testid=add-fault]" /> }
        </div>
    }
}
