//! An experiment's panel, over the picture. It has the focus when it opens.

use crate::browser::dom;
use crate::msg::Msg;
use crate::store::{use_popup, use_ui};
use yew::prelude::*;

/// Selects the button of the header's menu, which opens them all.
const MORE: &str = "[data-testid=more]";

#[derive(Properties, PartialEq)]
pub(crate) struct PopupProps {
    /// Its name for tests.
    pub id: &'static str,
    pub title: &'static str,
    /// How far the work behind it has come.
    #[prop_or_default]
    pub status: String,
    pub finished: bool,
    pub children: Html,
}

#[component]
pub(crate) fn Popup(props: &PopupProps) -> Html {
    let (ui, x) = use_ui();
    let node = use_popup(MORE);
    let shown = node.clone();
    use_effect_with((), move |()| dom::focus_on(shown.cast()));
    html! {
        <section class="popup advice" role="dialog" aria-label={props.title} tabindex="-1"
            ref={node} data-opener={MORE} data-testid={props.id}
            data-finished={props.finished.to_string()}>
            <div class="phead">
                <h2>{ props.title }</h2>
                <span class="muted" role="status">{ &props.status }</span>
                <span class="grow"></span>
                <button class="link" onclick={ui.say(Msg::Open(None))}>{ x.close }</button>
            </div>
            { props.children.clone() }
        </section>
    }
}
