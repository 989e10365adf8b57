//! A menu: a title, and entries that arrows move between.

use crate::browser::dom;
use crate::msg::Msg;
use crate::store::{Ui, use_popup, use_ui};
use crate::view::Entry;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const ITEMS: &str = "[role=menuitem]";

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// What it is about; its own name for screen readers too.
    pub title: AttrValue,
    pub entries: Vec<Entry>,
    /// Selects the button that opened it.
    pub opener: AttrValue,
    /// Whether it looks for a place with enough room beside the opener, instead of below.
    #[prop_or_default]
    pub floats: bool,
    /// What takes the choice, if not the page.
    #[prop_or_default]
    pub choose: Option<Callback<Msg>>,
}

#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let (mut ui, _) = use_ui();
    if let Some(choose) = &props.choose {
        ui.on = choose.clone();
    }
    let node = use_popup(&props.opener);
    let (shown, beside, floats) = (node.clone(), props.opener.clone(), props.floats);
    use_effect_with((), move |()| {
        let Some(popup) = shown.cast::<HtmlElement>() else { return };
        if floats {
            dom::float(&popup, &beside);
        }
        dom::walk(&popup, ITEMS, "Home");
    });
    let within = node.clone();
    let keys = Callback::from(move |event: KeyboardEvent| {
        if within.cast::<Element>().is_some_and(|popup| dom::walk(&popup, ITEMS, &event.key())) {
            event.prevent_default();
        }
    });
    html! {
        <div class={classes!("popup", "actions", props.floats.then_some("floats"))} tabindex="-1"
            ref={node} onkeydown={keys} data-opener={props.opener.clone()}>
            <h2 id="menu-title">{ props.title.clone() }</h2>
            <div role="menu" aria-labelledby="menu-title">
                { buttons(&ui, &props.entries, Within::Menu) }
            </div>
        </div>
    }
}

/// Where an entry stands.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Within {
    Menu,
    Panel,
    /// The menu of a node of the cluster's picture.
    Node,
}

/// Entries come and go while a menu is open. The keys keep the focus with its entry.
pub fn buttons(ui: &Ui, entries: &[Entry], within: Within) -> Html {
    let keyed = |(place, entry): (usize, &Entry)| {
        let twins = entries[..place].iter().filter(|other| other.id == entry.id).count();
        button(ui, entry, format!("{} {twins}", entry.id), within)
    };
    entries.iter().enumerate().map(keyed).collect()
}

fn button(ui: &Ui, entry: &Entry, key: String, within: Within) -> Html {
    let (in_menu, is_crash) = (within == Within::Menu, entry.id.ends_with("Crash"));
    html! {
        <button {key} role={in_menu.then_some("menuitem")} tabindex={in_menu.then_some("-1")}
            onclick={ui.say(entry.msg.clone())} data-act={entry.id.clone()}
            data-testid={(is_crash && within == Within::Node).then_some("crash-node")}>
            <span>{ &entry.words }</span>
            if !entry.help.is_empty() { <small>{ &entry.help }</small> }
        </button>
    }
}
