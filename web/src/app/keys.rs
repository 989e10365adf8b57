//! Keys that work anywhere on the page, and changes of the address.

use crate::browser::{address, dom, storage, window};
use crate::library::Change;
use crate::msg::{Learn, Msg, Overlay, Own, Step, Tab, TourMove, WindowChange};
use highwater_protocol::NodeId;
use highwater_web_messages::shelf;
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use web_sys::{Event, KeyboardEvent, StorageEvent};
use yew::Callback;

thread_local! {
    /// Takes the keys about time while the reader's files are shown, and not the script.
    static ASIDE: RefCell<Callback<Msg>> = RefCell::default();
}

pub(crate) fn send_aside(to: Callback<Msg>) {
    ASIDE.set(to);
}

fn send(msg: Msg, on: &Callback<Msg>) {
    let is_aside = dom::query(".workspace").is_some();
    if is_aside && msg == Msg::Open(Some(Overlay::Share)) {
        return;
    }
    if is_aside && msg == Msg::Open(None) {
        ASIDE.with_borrow(Clone::clone).emit(Msg::Open(None));
    }
    if !is_aside || matches!(msg, Msg::Open(_)) {
        on.emit(msg);
    } else if matches!(msg, Msg::Step(_) | Msg::Window(_) | Msg::TogglePlay | Msg::Faster(_)) {
        ASIDE.with_borrow(Clone::clone).emit(msg);
    }
}

/// Listens to the window for as long as there is a page.
pub(crate) fn listen(on: &Callback<Msg>) {
    for turn in ["pointerdown", "focusin"] {
        let to = on.clone();
        hear(turn, move |event: Event| {
            if dom::leaves_popup(&event) {
                send(Msg::Open(None), &to);
            }
        });
    }
    let to = on.clone();
    hear("keydown", move |event: Event| {
        if let Some(msg) = event.dyn_ref().and_then(pressed) {
            event.prevent_default();
            send(msg, &to);
        }
    });
    let to = on.clone();
    address::notice();
    // `hashchange` comes in a later task, and the page could write the address before that.
    hear("popstate", move |_| {
        if let Some(fragment) = address::notice() {
            to.emit(Msg::Fragment(fragment));
        }
    });
    let to = on.clone();
    hear("storage", move |event: Event| {
        // Another page of this browser has written.
        let event: StorageEvent = event.unchecked_into();
        let (key, value) = (event.key().unwrap_or_default(), event.new_value());
        if key == storage::LESSONS {
            to.emit(Msg::Learn(Learn::Stored(value.unwrap_or_default())));
        } else if let Some(change) = shelf::change_of(&key, value.as_deref()) {
            to.emit(Msg::Own(Own::Changed(vec![change])));
        }
    });
    let to = on.clone();
    hear("pageshow", move |event: Event| {
        // A page that comes back from the browser's history has heard of no change meanwhile.
        if js_sys::Reflect::get(&event, &"persisted".into()).is_ok_and(|it| it.is_truthy()) {
            let scripts = storage::library();
            let changes = scripts.scripts().iter().rev().cloned().map(Change::Keep);
            to.emit(Msg::Own(Own::Changed(changes.collect())));
            let lessons = storage::load(storage::LESSONS);
            lessons.into_iter().for_each(|it| to.emit(Msg::Learn(Learn::Stored(it))));
        }
    });
}

fn hear(name: &'static str, then: impl FnMut(Event) + 'static) {
    let then: Closure<dyn FnMut(Event)> = Closure::new(then);
    let then = then.into_js_value();
    // Windows have listeners; it can't fail.
    let _ = window().add_event_listener_with_callback(name, then.unchecked_ref());
}

/// What a key asks for; nothing where the key belongs to a field or to the browser.
fn pressed(event: &KeyboardEvent) -> Option<Msg> {
    if dom::is_presenting() {
        return pressed_while_presenting(event);
    }
    if event.key() == "Escape"
        && let Some(opener) = dom::opener()
    {
        dom::focus(&opener);
        return Some(Msg::Open(None));
    }
    // A table has no time to move through, and scrolls by these keys.
    let is_elsewhere = dom::takes_keys(event) || dom::query(".sweep").is_some();
    if event.default_prevented() || event.alt_key() || is_elsewhere {
        return None;
    }
    if event.ctrl_key() || event.meta_key() {
        // The letter's case says nothing: a Mac ignores Shift with Cmd, and Caps Lock may be on.
        return match (event.key().as_str(), event.shift_key()) {
            ("z" | "Z", false) => Some(Msg::Undo),
            ("z" | "Z", true) | ("y" | "Y", false) => Some(Msg::Redo),
            _ => None,
        };
    }
    let second = |sign: i64| Msg::Step(Step::By(sign * 1_000_000));
    match (event.key().as_str(), event.shift_key()) {
        // Space presses a button that has the focus; only elsewhere it plays.
        (" ", _) if dom::is_pressable(event) => None,
        (" ", _) => Some(Msg::TogglePlay),
        ("ArrowLeft", true) => Some(second(-1)),
        ("ArrowRight", true) => Some(second(1)),
        ("ArrowLeft", false) => Some(Msg::Step(Step::PreviousEvent)),
        ("ArrowRight", false) => Some(Msg::Step(Step::NextEvent)),
        ("Home", _) => Some(Msg::Step(Step::Start)),
        ("End", _) => Some(Msg::Step(Step::End)),
        ("Escape", _) => Some(Msg::Open(None)),
        (key, shifted) => {
            character(key).filter(|_| !shifted || !key.starts_with(char::is_alphabetic))
        }
    }
}

/// A presenter's remote control sends Page Down and Page Up, or arrows. Space goes on even while a
/// button has the focus, and Enter presses that.
fn pressed_while_presenting(event: &KeyboardEvent) -> Option<Msg> {
    if event.alt_key() || event.ctrl_key() || event.meta_key() {
        return None;
    }
    Some(match event.key().as_str() {
        " " if event.shift_key() => Msg::Tour(TourMove::Back),
        " " | "ArrowRight" | "ArrowDown" | "PageDown" => Msg::Tour(TourMove::Go),
        "ArrowLeft" | "ArrowUp" | "PageUp" => Msg::Tour(TourMove::Back),
        "Home" => Msg::Step(Step::Start),
        "End" => Msg::Step(Step::End),
        "Escape" => Msg::Tour(TourMove::Escape),
        _ if dom::root(dom::SHORTCUTS).is_some() => return None,
        key @ ("," | ".") => character(key)?,
        _ if event.repeat() => return None,
        key => Msg::Tour(TourMove::Toggle(NodeId(key.parse().ok()?))),
    })
}

/// What a single character asks for. Speech input types such characters by chance, so the reader
/// can switch them off (WCAG 2.1.4).
fn character(key: &str) -> Option<Msg> {
    if dom::root(dom::SHORTCUTS).is_some() {
        return None;
    }
    match key {
        "," | "." => Some(Msg::Step(Step::Message(key == "."))),
        "[" => Some(Msg::Faster(false)),
        "]" => Some(Msg::Faster(true)),
        "+" | "=" => Some(Msg::Window(WindowChange::In)),
        "-" => Some(Msg::Window(WindowChange::Out)),
        "0" => Some(Msg::Window(WindowChange::Whole)),
        "z" => Some(Msg::ToggleZoom),
        "e" => Some(Msg::EditScript),
        "r" => Some(Msg::GoToTab(Tab::Records)),
        "c" => Some(Msg::GoToTab(Tab::Compare)),
        "s" => Some(Msg::Open(Some(Overlay::Share))),
        "p" => Some(Msg::Tour(TourMove::Present)),
        "?" => Some(Msg::Open(Some(Overlay::Help))),
        _ => None,
    }
}
