//! The parts of the page, one a file. They draw what they are given and say what was asked; what
//! follows from it is decided in the engine.

pub(crate) mod about;
pub(crate) mod advice;
pub(crate) mod before_after;
pub(crate) mod cards;
pub(crate) mod charts;
mod checklist;
pub(crate) mod compare;
pub(crate) mod decided;
pub(crate) mod details;
pub(crate) mod dialogs;
pub(crate) mod drop;
pub(crate) mod dropdown;
pub(crate) mod editor;
pub(crate) mod empty;
pub(crate) mod events;
pub(crate) mod faults;
pub(crate) mod flow;
mod gif;
pub(crate) mod groups;
pub(crate) mod header;
mod held;
pub(crate) mod icon;
mod labels;
pub(crate) mod legend;
pub(crate) mod lesson;
mod linked;
pub(crate) mod losses;
pub(crate) mod messages;
pub(crate) mod more;
pub(crate) mod number;
pub(crate) mod overview_card;
pub(crate) mod presentation;
pub(crate) mod preset_menu;
pub(crate) mod problems;
pub(crate) mod records;
pub(crate) mod reference;
pub(crate) mod release;
pub(crate) mod scrub;
pub(crate) mod settings;
pub(crate) mod share_menu;
pub(crate) mod splitter;
pub(crate) mod stage;
pub(crate) mod story;
pub(crate) mod sweep;
mod term;
pub(crate) mod tour;
pub(crate) mod transport;
pub(crate) mod tree;
pub(crate) mod verdict;
pub(crate) mod views;
pub(crate) mod why_card;
pub(crate) mod workspace;

use crate::i18n::Texts;
use crate::text::count;
use yew::prelude::*;

/// The head of a panel that opens with a click: its title, and while it is closed what is in it.
fn fold(
    id: &'static str,
    open: bool,
    toggle: Callback<MouseEvent>,
    [title, help]: [&'static str; 2],
) -> Html {
    html! {
        <div class="phead">
            <button class="link" onclick={toggle} aria-expanded={open.to_string()}
                data-testid={id}>
                <span aria-hidden="true">{ if open { "▾ " } else { "▸ " } }</span>
                { title }
            </button>
            if !open { <span class="muted">{ help }</span> }
        </div>
    }
}

/// The options of a list, each a value with its words. The list shows `now`, whatever its reader
/// chose before: browsers ignore `selected` on an element once chosen, so it comes anew.
pub(crate) fn options<V: ToString + PartialEq, W: ToString>(
    now: &V,
    all: impl IntoIterator<Item = (V, W)>,
) -> Html {
    let option = |(value, words): (V, W)| {
        let (is_now, value) = (value == *now, value.to_string());
        let key = format!("{value} {is_now}");
        html! { <option {key} {value} selected={is_now}>{ words.to_string() }</option> }
    };
    all.into_iter().map(option).collect()
}

/// The most items of a list that grows with the script.
const ITEMS_MAX: usize = 100;

/// The first items of a list, and one that counts the rest.
fn first_items(all: &mut dyn ExactSizeIterator<Item = Html>, x: &Texts) -> Html {
    let rest = unlisted(all.len().saturating_sub(ITEMS_MAX), x);
    all.take(ITEMS_MAX).chain([rest]).collect()
}

/// The item that stands for so many others.
fn unlisted(items: usize, x: &Texts) -> Html {
    html! {
        if items > 0 {
            <li class="muted" data-testid="unlisted">{ x.not_listed(&count(items as u64)) }</li>
        }
    }
}

/// A text in which code stands between backticks.
pub(crate) fn prose(text: &str) -> Html {
    let part = |(place, part): (usize, &str)| match place % 2 {
        0 => html! { part.to_owned() },
        _ => html! { <code>{ part.to_owned() }</code> },
    };
    text.split('`').enumerate().map(part).collect()
}
