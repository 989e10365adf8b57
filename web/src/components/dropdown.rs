//! A button with a menu of the page's own commands: More, Share, the speed and the views.

use crate::browser::dom;
use crate::msg::{Msg, Overlay, WindowChange};
use crate::store::{Ui, use_popup, use_ui};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const ITEMS: &str = "[role^=menuitem]";

#[derive(Clone, PartialEq)]
pub(crate) enum Row {
    Heading(&'static str),
    Line,
    Item(Item),
    /// Items side by side, of which one is chosen: its `data-testid`, and its name.
    Choice(&'static str, &'static str, Vec<Item>),
    /// Words and an address.
    Link(&'static str, &'static str),
}

#[derive(Clone, PartialEq)]
pub(crate) struct Item {
    id: AttrValue,
    test_id: Option<AttrValue>,
    words: AttrValue,
    hint: &'static str,
    is_chosen: Option<bool>,
    msg: Msg,
}

impl Item {
    pub(crate) fn new(
        id: impl Into<AttrValue>,
        [words, hint]: [&'static str; 2],
        msg: Msg,
    ) -> Item {
        Item { id: id.into(), test_id: None, words: words.into(), hint, is_chosen: None, msg }
    }

    /// With words that aren't fixed.
    pub(crate) fn worded(id: &'static str, words: String, msg: Msg) -> Item {
        Item { words: words.into(), ..Item::new(id, ["", ""], msg) }
    }

    /// Gives it a `data-testid`, besides its id in `data-act`.
    pub(crate) fn marked(self, test_id: impl Into<AttrValue>) -> Item {
        Item { test_id: Some(test_id.into()), ..self }
    }

    pub(crate) fn chosen(self, is_chosen: bool) -> Item {
        Item { is_chosen: Some(is_chosen), ..self }
    }
}

/// A row with its id in both `data-act` and `data-testid`.
pub(crate) fn command(id: &'static str, words: [&'static str; 2], msg: Msg) -> Row {
    Row::Item(Item::new(id, words, msg).marked(id))
}

pub(crate) struct Dropdown {
    pub id: &'static str,
    pub class: &'static str,
    pub label: &'static str,
    pub title: &'static str,
    pub opens: Overlay,
    /// `None` while it is closed.
    pub rows: Option<Vec<Row>>,
}

impl Dropdown {
    pub(crate) fn draw(self, ui: &Ui) -> Html {
        self.draw_with(ui, None)
    }

    /// The same with a panel that is open in place of the rows.
    pub(crate) fn draw_with(self, ui: &Ui, panel: Option<Html>) -> Html {
        let Dropdown { id, class, label, title, opens, rows } = self;
        let is_open = rows.is_some() || panel.is_some();
        let popup = if opens == Overlay::Share { "dialog" } else { "menu" };
        let toggle = ui.say(Msg::Open((!is_open).then_some(opens)));
        html! {
            <div class={classes!("dropdown", id)}>
                <button {class} onclick={toggle} title={(title != label).then_some(title)}
                    aria-haspopup={popup} aria-expanded={is_open.to_string()}
                    data-testid={id}>{ label }</button>
                if let Some(rows) = rows { <List {id} {title} {rows} /> }
                if let Some(panel) = panel { { panel } }
            </div>
        }
    }
}

#[derive(Properties, PartialEq)]
struct ListProps {
    id: &'static str,
    title: &'static str,
    rows: Vec<Row>,
}

#[component]
fn List(props: &ListProps) -> Html {
    let (ui, _) = use_ui();
    let opener = format!(":is(#app, #table) [data-testid={}]", props.id);
    let node = use_popup(&opener);
    let (shown, beside) = (node.clone(), opener.clone());
    use_effect_with((), move |()| {
        if let Some(popup) = shown.cast::<HtmlElement>() {
            dom::float(&popup, &beside);
            dom::walk(&popup, ITEMS, "Home");
        }
    });
    let within = node.clone();
    let keys = Callback::from(move |event: KeyboardEvent| {
        let key = event.key();
        let key = match key.as_str() {
            "ArrowLeft" => "ArrowUp",
            "ArrowRight" => "ArrowDown",
            other => other,
        };
        if within.cast::<Element>().is_some_and(|popup| dom::walk(&popup, ITEMS, key)) {
            event.prevent_default();
        }
    });
    html! {
        <div class="popup actions floats" role="menu" aria-label={props.title} tabindex="0"
            ref={node} onkeydown={keys} data-opener={opener}>
            { for props.rows.iter().map(|own| row(&ui, own)) }
        </div>
    }
}

fn row(ui: &Ui, row: &Row) -> Html {
    match row {
        Row::Heading(words) => html! { <h2 role="none">{ *words }</h2> },
        Row::Line => html! { <hr /> },
        Row::Item(item) => button(ui, item),
        Row::Choice(id, name, items) => html! {
            <div class="choice" role="group" aria-label={*name} data-testid={*id}>
                <span>{ *name }</span>
                <span class="segments">{ for items.iter().map(|item| button(ui, item)) }</span>
            </div>
        },
        Row::Link(words, address) => {
            html! { <a role="menuitem" tabindex="-1" href={*address}>{ *words }</a> }
        }
    }
}

fn button(ui: &Ui, item: &Item) -> Html {
    let (on, msg) = (ui.on.clone(), item.msg.clone());
    let onclick = move |_| {
        // Zooming takes several clicks, so the menu stays for it.
        if !matches!(msg, Msg::Open(_) | Msg::Window(WindowChange::In | WindowChange::Out)) {
            on.emit(Msg::Open(None));
        }
        on.emit(msg.clone());
    };
    html! {
        <button role={if item.is_chosen.is_some() { "menuitemradio" } else { "menuitem" }}
            aria-checked={item.is_chosen.map(|it| it.to_string())} tabindex="-1" {onclick}
            data-act={&item.id} data-testid={item.test_id.clone()}>
            <span>{ &item.words }</span>
            if !item.hint.is_empty() { <small>{ item.hint }</small> }
        </button>
    }
}
