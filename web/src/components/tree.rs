//! Draws any menu that changes the script. The engine says what is in it.

mod place;

use super::options;
use crate::browser::dom;
use crate::msg::Msg;
use crate::store::{Ui, use_popup, use_ui, use_view};
use crate::view::{MenuOf, MenuRow, Picks, Query, RowKind, View};
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// What the arrows up and down move between.
const STOPS: &str = "[data-act]:enabled, .back, .segments > button, select";
/// Options that are longer together, in bytes, become a list.
const SEGMENTS_MAX: usize = 24;

#[derive(Properties, PartialEq)]
pub(crate) struct TreeMenuProps {
    pub of: MenuOf,
    /// Selects the button that opened it.
    pub opener: AttrValue,
    /// What takes the choice, if not the page.
    #[prop_or_default]
    pub choose: Option<Callback<Msg>>,
}

#[derive(Clone)]
struct Tree {
    ui: Ui,
    /// The ids of the open submenus, the outermost first.
    path: UseStateHandle<Vec<String>>,
    picks: UseStateHandle<Picks>,
}

#[component]
pub(crate) fn TreeMenu(props: &TreeMenuProps) -> Html {
    let (mut ui, x) = use_ui();
    if let Some(choose) = &props.choose {
        ui.on = choose.clone();
    }
    let tree = Tree { ui, path: use_state(Vec::new), picks: use_state(Picks::new) };
    let view = use_view(Query::Menu(props.of.clone(), (*tree.picks).clone()));
    let node = use_popup(&props.opener);
    let mut levels: Vec<(&str, &[MenuRow])> = Vec::new();
    if let View::Menu(rows) = &*view {
        levels.push((rows.first().map_or("", |row| &row.words), rows));
        for id in tree.path.iter() {
            let found = levels[levels.len() - 1].1.iter().find(|row| row.id == *id);
            let Some(MenuRow { words, kind: RowKind::Submenu(rows), .. }) = found else { break };
            levels.push((words, rows));
        }
    }
    let (shown, opener, before) = (node.clone(), props.opener.clone(), use_mut_ref(Vec::new));
    use_effect_with((view.clone(), (*tree.path).clone()), move |(_, path)| {
        let last = shown.cast().and_then(|tree| place::panels(&tree, &opener));
        let before = before.replace(path.clone());
        // When the focused row goes, the focus can fall to its panel before this runs.
        let lacks_row =
            |last: &HtmlElement| !dom::has_focus(shown.get()) || last.matches(":focus") == Ok(true);
        if let Some(last) = last.filter(|last| before != *path || lacks_row(last)) {
            let closed = before.get(path.len()).filter(|_| before.starts_with(path));
            let id = closed.map_or_else(String::new, |id| format!("={id}"));
            dom::walk(&last, &format!("[data-act{id}]:enabled"), "Home");
        }
    });
    let panels = levels.iter().enumerate().map(|(depth, (name, rows))| {
        let (keys, columns) = (tree.clone(), rows.split(|row| matches!(row.kind, RowKind::Column)));
        html! {
            <div class="popup actions floats" role="dialog" aria-label={name.to_string()}
                tabindex="-1" onkeydown={move |event| keys.press(depth, &event)}>
                if depth > 0 {
                    <button class="back" onclick={tree.open(depth - 1, None).reform(drop)}
                        title={x.menu_back}>{ format!("‹ {name}") }</button>
                }
                { for columns.map(|rows| tree.column(depth, rows)) }
            </div>
        }
    });
    let id = if matches!(props.of, MenuOf::Add(_)) { "fault-panel" } else { "node-menu" };
    html! {
        <div class="tree" ref={node} data-opener={props.opener.clone()} data-testid={id}>
            { for panels }
        </div>
    }
}

impl Tree {
    /// Closes what lies deeper than a panel, and opens one of its submenus.
    fn open(&self, depth: usize, id: Option<String>) -> Callback<()> {
        let path = self.path.clone();
        Callback::from(move |()| path.set(path.iter().take(depth).chain(&id).cloned().collect()))
    }

    fn press(&self, depth: usize, event: &KeyboardEvent) {
        let target: Element = event.target_unchecked_into();
        let Ok(Some(panel)) = target.closest(".popup") else { return };
        match event.key().as_str() {
            "ArrowLeft" => self.open(depth.saturating_sub(1), None).emit(()),
            "ArrowRight" => drop(dom::click(&panel, "[aria-haspopup]:focus")),
            key if !event.alt_key() && dom::walk(&panel, STOPS, key) => {}
            _ => return,
        }
        event.prevent_default();
    }

    /// Rows come and go while a menu is open. The keys keep the focus with its row.
    fn column(&self, depth: usize, rows: &[MenuRow]) -> Html {
        let keyed = |(place, row): (usize, &MenuRow)| {
            let twins = rows[..place].iter().filter(|other| other.id == row.id).count();
            self.row(depth, row, format!("{} {twins}", row.id))
        };
        html! { <div>{ for rows.iter().enumerate().map(keyed) }</div> }
    }

    fn row(&self, depth: usize, row: &MenuRow, key: String) -> Html {
        let (onclick, is_open) = match &row.kind {
            RowKind::Heading => return html! { <h2 {key}>{ &row.words }</h2> },
            RowKind::Rule | RowKind::Column => return html! { <hr {key} /> },
            RowKind::Choice(all, chosen) => {
                let choice = self.choice(row, all, *chosen);
                return html! {
                    <div {key} class="choice"><span>{ &row.words }</span>{ choice }</div>
                };
            }
            RowKind::Number(before, after) => return self.number(row, [before, after], key),
            RowKind::Button(msg) => (msg.clone().map(|msg| self.ui.say(msg)), None),
            RowKind::Submenu(_) => {
                let open = self.open(depth, Some(row.id.clone())).reform(drop::<MouseEvent>);
                (Some(open), Some(self.path.get(depth) == Some(&row.id)))
            }
        };
        let mark = match &*row.id {
            "Crash" | "RackCrash" => Some("crash-node"),
            "AddProducer" => Some("add-producer"),
            "AddGroup" => Some("add-group"),
            "KeepGoing" => Some("keep-going"),
            _ => None,
        };
        let disabled = onclick.is_none();
        html! {
            <button {key} {onclick} {disabled} data-act={row.id.clone()} data-testid={mark}
                aria-haspopup={is_open.map(|_| "dialog")}
                aria-expanded={is_open.map(|it| it.to_string())}>
                <span>{ &row.words }</span>
                if !row.hint.is_empty() { <small>{ &row.hint }</small> }
            </button>
        }
    }

    /// Enter adds the action.
    fn number(&self, row: &MenuRow, around: [&String; 2], key: String) -> Html {
        let (on, [before, after]) = (self.ui.on.clone(), around.map(String::clone));
        let onkeydown = move |event: KeyboardEvent| match (event.key().as_str(), dom::value(&event))
        {
            ("Enter", typed) if !typed.is_empty() => {
                on.emit(Msg::Act(format!("{before}{typed}{after}")))
            }
            ("ArrowLeft" | "ArrowRight" | "Home" | "End", _) => event.stop_propagation(),
            _ => {}
        };
        html! {
            <label {key} class="choice">
                <span>{ &row.words }</span>
                <input type="number" min="0" step="any" enterkeyhint="done" {onkeydown}
                    data-act={row.id.clone()} />
            </label>
        }
    }

    fn choice(&self, row: &MenuRow, all: &[(String, Option<Msg>)], chosen: usize) -> Html {
        let (tree, id, owned) = (self.clone(), row.id.clone(), all.to_vec());
        let choose = Callback::from(move |index: usize| match owned[index].clone() {
            (_, Some(msg)) => tree.ui.on.emit(msg),
            (words, None) => tree.picks.set([&tree.picks[..], &[(id.clone(), words)]].concat()),
        });
        let (id, name) = (row.id.clone(), row.words.clone());
        let each = all.iter().map(|(words, _)| words).enumerate();
        if all.iter().map(|(words, _)| words.len() + 3).sum::<usize>() > SEGMENTS_MAX {
            let onchange = choose.reform(|event| dom::value(&event).parse().unwrap_or(0));
            return html! {
                <select aria-label={name} {onchange} data-testid={id}>
                    { options(&chosen, each) }
                </select>
            };
        }
        let segment = |(index, words): (usize, &String)| {
            html! {
                <button onclick={choose.reform(move |_| index)}
                    aria-pressed={(index == chosen).to_string()}>{ words }</button>
            }
        };
        html! {
            <span class="segments" role="group" aria-label={name} data-testid={id}>
                { for each.map(segment) }
            </span>
        }
    }
}
