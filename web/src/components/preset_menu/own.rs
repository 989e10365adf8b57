//! A row of the menu for each of the reader's own scripts: open it, name it, delete it.

use crate::browser::dom;
use crate::components::icon::icon;
use crate::msg::{Msg, Own};
use crate::shared::Shared;
use crate::store::use_ui;
use crate::view::{self, Icon, View};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How many rows stand before the examples, until the reader asks for all.
const FIRST: usize = 10;

#[derive(Properties, PartialEq)]
pub(crate) struct OwnScriptsProps {
    pub view: Shared<View>,
    pub list: NodeRef,
    pub found: bool,
}

#[component]
pub(crate) fn OwnScripts(props: &OwnScriptsProps) -> Html {
    let ((_, x), is_whole) = (use_ui(), use_state(|| false));
    let (list, found) = (&props.list, props.found);
    use_effect_with(*is_whole, |is_whole| {
        if *is_whole {
            dom::focus(&format!(".own > :nth-child({}) > button", FIRST + 1));
        }
    });
    let View::Scripts(scripts) = &*props.view else { return Html::default() };
    let row = |script: &view::Own| {
        let (key, script) = (script.id.to_string(), script.clone());
        html! { <OwnRow {key} {script} list={list.clone()} {found} /> }
    };
    let count = scripts.own.len();
    let most = if *is_whole { count } else { FIRST };
    let mut rows: Vec<Html> = scripts.own.iter().take(most).map(row).collect();
    if let Some((place, script)) = &scripts.deleted {
        let (name, key) = (script.title.clone(), format!("deleted {}", script.id));
        let row = html! { <Deleted {key} {name} list={list.clone()} /> };
        rows.insert((*place).min(rows.len()), row);
    }
    if count > most {
        let list = list.clone();
        let onclick = move |_| {
            // The button goes; without the focus in the menu, the menu would close.
            dom::focus_on(list.cast());
            is_whole.set(true);
        };
        rows.push(html! {
            <li key="all">
                <button {onclick} data-item="" data-testid="all-scripts">
                    { x.all_scripts(&count.to_string()) }
                </button>
            </li>
        });
    }
    if rows.is_empty() {
        return Html::default();
    }
    html! { <><h2>{ x.own_scripts }</h2><ul class="own">{ for rows }</ul></> }
}

#[derive(Properties, PartialEq)]
struct OwnRowProps {
    script: view::Own,
    list: NodeRef,
    found: bool,
}

#[component]
fn OwnRow(props: &OwnRowProps) -> Html {
    let (ui, x) = use_ui();
    let naming = use_state(|| false);
    let name = props.script.title.clone();
    let id = props.script.id;
    if *naming {
        let done = {
            let (naming, on, list) = (naming.clone(), ui.on.clone(), props.list.clone());
            Callback::from(move |name: Option<String>| {
                // The field goes; the focus stays in the menu.
                dom::focus_on(list.cast());
                naming.set(false);
                name.into_iter().for_each(|name| on.emit(Msg::Own(Own::Rename(id, name))));
            })
        };
        return html! { <li><Naming {name} {done} /></li> };
    }
    let open = ui.say(Msg::Own(Own::Open(id)));
    let rename = {
        let list = props.list.clone();
        Callback::from(move |_: MouseEvent| {
            // The button goes; without the focus in the menu, the menu would close.
            dom::focus_on(list.cast());
            naming.set(true);
        })
    };
    let delete = {
        let (on, list) = (ui.on.clone(), props.list.clone());
        Callback::from(move |_: MouseEvent| {
            dom::focus_on(list.cast());
            on.emit(Msg::Own(Own::Delete(id)));
        })
    };
    let (rename_it, delete_it) = (x.rename_script(&name), x.delete_script(&name));
    html! {
        <li>
            <button onclick={open} data-own="" data-item="" data-found={props.found.then_some("")}>
                <b>{ &name }</b>
                <small>{ &props.script.gist }</small>
            </button>
            if !id.is_file() {
                <button class="icon" onclick={rename} title={x.rename} aria-label={rename_it}
                    data-testid="rename">{ icon(Icon::Edit) }</button>
                <button class="icon" onclick={delete} title={x.delete} aria-label={delete_it}
                    data-testid="delete">{ icon(Icon::Delete) }</button>
            }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct NamingProps {
    name: String,
    /// Takes the new name; `None` to leave it.
    done: Callback<Option<String>>,
}

#[component]
fn Naming(props: &NamingProps) -> Html {
    let (_, x) = use_ui();
    let field = use_node_ref();
    let shown = field.clone();
    use_effect_with((), move |()| dom::select(shown.cast()));
    let save = {
        let (field, done) = (field.clone(), props.done.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            done.emit(field.cast::<HtmlInputElement>().map(|field| field.value()));
        })
    };
    let done = props.done.clone();
    let keys = Callback::from(move |event: KeyboardEvent| {
        // The menu's own keys do not work in here.
        event.stop_propagation();
        if event.key() == "Escape" {
            done.emit(None);
        }
    });
    html! {
        <form onsubmit={save} onkeydown={keys}>
            <input ref={field} value={props.name.clone()} maxlength="80" autocomplete="off"
                aria-label={x.script_name} data-testid="script-name" />
            <button class="primary">{ x.rename }</button>
        </form>
    }
}

#[derive(Properties, PartialEq)]
struct DeletedProps {
    name: String,
    list: NodeRef,
}

/// Where a deleted script stood, with the way to get it back.
#[component]
fn Deleted(props: &DeletedProps) -> Html {
    let (ui, x) = use_ui();
    let button = use_node_ref();
    let shown = button.clone();
    use_effect_with((), move |()| dom::focus_on(shown.cast()));
    let (on, list) = (ui.on.clone(), props.list.clone());
    let restore = Callback::from(move |_: MouseEvent| {
        dom::focus_on(list.cast());
        on.emit(Msg::Own(Own::Restore));
    });
    html! {
        <li>
            <p role="status">{ x.script_deleted(&props.name) }</p>
            <button ref={button} onclick={restore} data-item="" data-testid="restore">
                { x.undo }
            </button>
        </li>
    }
}
