//! The menu of scripts: the reader's own, then the examples; found by typing.

mod own;

use crate::browser::dom;
use crate::i18n::Texts;
use crate::msg::{Learn, Msg, Overlay, Own};
use crate::store::{Ui, use_popup, use_ui, use_view};
use crate::view::{Example, Query, View};
use crate::workspace;
use own::OwnScripts;
use web_sys::HtmlElement;
use yew::prelude::*;

/// What the arrow keys move through.
const ITEMS: &str = "input[type=search], [data-item]:not(details:not([open]) li *)";

#[derive(Properties, PartialEq)]
pub(crate) struct PresetMenuProps {
    pub name: AttrValue,
    pub open: bool,
}

/// A button that names the script shown and opens the list of all.
#[component]
pub(crate) fn PresetMenu(props: &PresetMenuProps) -> Html {
    let (ui, x) = use_ui();
    let other = (!props.open).then_some(Overlay::Presets);
    // A name that is too long loses its end, but not this mark.
    let mark = x.edited("");
    let edited = props.name.strip_suffix(&mark);
    html! {
        <div class="presets">
            <button class="opens" onclick={ui.say(Msg::Open(other))}
                aria-expanded={props.open.to_string()} aria-haspopup="true" title={x.preset_menu}
                data-short={x.presets} data-testid="presets">
                <span>{ edited.unwrap_or(&props.name).to_owned() }</span>
                if edited.is_some() { <small>{ mark }</small> }
            </button>
            if props.open { <List name={&props.name} /> }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    name: AttrValue,
}

#[component]
fn List(props: &ListProps) -> Html {
    const BUTTON: &str = "[data-testid=presets]";
    let (ui, x) = use_ui();
    let (list, field) = (use_popup(BUTTON), use_node_ref());
    let words = use_state(String::new);
    let view = use_view(Query::Scripts((*words).clone()));
    let (shown, search) = (list.clone(), field.clone());
    use_effect_with(matches!(*view, View::Nothing), move |_| {
        // On a phone the keyboard would cover the list; it comes when the field is touched.
        let touched = dom::matches_media("(pointer: coarse)");
        dom::focus_on(if touched { shown.cast() } else { search.cast() });
    });
    let (shown, search) = (list.clone(), field.clone());
    let choose = use_first_result(&list, matches!(&*view, View::Scripts(it) if it.words == *words));
    let keys = Callback::from(move |event: KeyboardEvent| key(&event, &shown, &search, &choose));
    let typed = {
        let words = words.clone();
        let list = list.clone();
        Callback::from(move |event: InputEvent| {
            // What is found begins at the top.
            if let Some(list) = list.cast::<HtmlElement>() {
                list.set_scroll_top(0);
            }
            words.set(dom::value(&event));
        })
    };
    let View::Scripts(scripts) = &*view else { return Html::default() };
    let found = !words.is_empty();
    let group = |(place, (title, all)): (usize, &(AttrValue, Vec<Example>))| {
        let items = all.iter().map(|example| item(&ui, example, found));
        let items = html! { <ul class="examples">{ for items }</ul> };
        html! {
            if place == 0 {
                <h2>{ title }</h2>{ items }
            } else {
                <details open={all.iter().any(|example| example.current)}>
                    <summary data-item="">{ title }{ " " }<small>{ all.len() }</small></summary>
                    { items }
                </details>
            }
        }
    };
    // A single node for all groups, so that the field before it keeps its place and the focus.
    let examples: Html = scripts.examples.iter().enumerate().map(group).collect();
    let new = ui.say(Msg::Own(Own::New));
    let import = {
        let on = ui.on.clone();
        Callback::from(move |_: MouseEvent| {
            let on = on.clone();
            dom::open_file(move |import| on.emit(Msg::Own(import)));
        })
    };
    html! {
        <nav class={classes!("popup", found.then_some("found"))} aria-label={x.presets}
            tabindex="-1" ref={list.clone()} onkeydown={keys} data-opener={BUTTON}>
            <div class="find">
                <input type="search" ref={field} oninput={typed} placeholder={x.find_script}
                    aria-label={x.find_script} data-testid="find-script" />
                <button class="link" onclick={new} data-testid="new">{ x.new_script }</button>
                <button class="link" onclick={import} title={x.open_file_help}
                    data-testid="open-file">{ x.open_file }</button>
            </div>
            if let Some(id) = &scripts.original { { restore(&ui, &props.name, id, x) } }
            if !found {
                <ul class="guides"><li>
                    <a class="article" href={x.article_address} data-item="">
                        <b>{ x.article }</b><small>{ x.article_help }</small>
                    </a>
                </li><li>
                    <button onclick={ui.say(Msg::Learn(Learn::Open(None)))} data-item=""
                        data-testid="learn">
                        <b>{ x.lessons }</b><small>{ x.lessons_help }</small>
                    </button>
                </li></ul>
            }
            if !scripts.lessons.is_empty() {
                <h2>{ x.lessons }</h2>
                <ul>{ for scripts.lessons.iter().map(|lesson| lesson_item(&ui, lesson)) }</ul>
            }
            // Yew loses its place beside a component that draws nothing.
            <div><OwnScripts view={view.clone()} list={list.clone()} {found} /></div>
            { examples }
            if scripts.examples.is_empty() && scripts.lessons.is_empty() {
                <p class="muted" role="status">{ x.no_example }</p>
            }
            if found { { lookup_item(&words, x) } }
        </nav>
    }
}

/// Chooses the first result, once the list has those of what was typed last.
#[hook]
fn use_first_result(list: &NodeRef, is_current: bool) -> Callback<()> {
    let is_wanted = use_state(|| false);
    let (list, wanted) = (list.clone(), is_wanted.clone());
    use_effect_with(*is_wanted && is_current, move |is_due| {
        if let Some(list) = list.cast::<HtmlElement>().filter(|_| *is_due) {
            wanted.set(false);
            dom::click(&list, "[data-found]");
        }
    });
    Callback::from(move |()| is_wanted.set(true))
}

fn restore(ui: &Ui, name: &AttrValue, example: &str, x: &'static Texts) -> Html {
    html! {
        <div class="edited">
            { name }
            <button class="link" onclick={ui.say(Msg::Preset(example.to_owned()))} data-item=""
                data-testid="reset">{ x.reset_to_preset }</button>
        </div>
    }
}

/// The errors are in the readers' program, which loads only if this is chosen.
fn lookup_item(words: &str, x: &'static Texts) -> Html {
    let words = words.to_owned();
    let open = move |_| workspace::change(|it| it.look_up(words.clone()));
    html! {
        <ul><li>
            <button onclick={open} data-item="" data-found=""
                data-testid="look-up">
                <b>{ x.look_up }</b><small>{ x.look_up_help }</small>
            </button>
        </li></ul>
    }
}

fn lesson_item(ui: &Ui, (number, title): &(usize, AttrValue)) -> Html {
    let open = ui.say(Msg::Learn(Learn::Open(Some(*number))));
    html! {
        <li key={*number}>
            <button onclick={open} data-item="" data-found="" data-lesson={number.to_string()}>
                <b>{ format!("{}. {title}", number + 1) }</b>
            </button>
        </li>
    }
}

/// Moves the focus, or begins to search.
fn key(event: &KeyboardEvent, list: &NodeRef, field: &NodeRef, choose_first: &Callback<()>) {
    let Some(list) = list.cast::<HtmlElement>() else { return };
    let (key, in_field) = (event.key(), dom::takes_keys(event));
    if key == "Escape" || event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    // The keys of the page do not work in here.
    event.stop_propagation();
    let handled = match &*key {
        "Enter" if in_field => {
            choose_first.emit(());
            true
        }
        "Home" | "End" if in_field => false,
        // Cards stand side by side.
        "ArrowRight" if !in_field => dom::walk(&list, ITEMS, "ArrowDown"),
        "ArrowLeft" if !in_field => dom::walk(&list, ITEMS, "ArrowUp"),
        _ => dom::walk(&list, ITEMS, &key),
    };
    if handled {
        event.prevent_default();
    } else if !in_field && key != " " && key.chars().count() == 1 {
        // What is typed on a button goes into the field.
        dom::focus_on(field.cast());
    }
}

fn item(ui: &Ui, example: &Example, found: bool) -> Html {
    let Example { id, title, summary, releases, current, outcome, tone, sketch } = example;
    let choose = ui.say(Msg::Preset(id.to_string()));
    let layer = |(class, path): &(AttrValue, AttrValue)| {
        html! { <path class={class.clone()} d={path.clone()} /> }
    };
    html! {
        <li key={id.to_string()}>
            <button onclick={choose} aria-current={current.to_string()} data-preset={id.clone()}
                data-item="" data-found={found.then_some("")}
                title={(!found).then(|| summary.clone())}>
                <svg viewBox="0 0 80 48" aria-hidden="true">{ for sketch.iter().map(layer) }</svg>
                <span>
                    <b>{ title }</b>
                    <small class="outcome" data-tone={tone.clone()}>{ outcome }</small>
                    if !releases.is_empty() { <small class="releases">{ releases }</small> }
                </span>
                if found { <small class="summary">{ summary }</small> }
            </button>
        </li>
    }
}
