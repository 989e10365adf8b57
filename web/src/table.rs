//! A table of runs in place of the script and its run: settings, or designs against failures.
//!
//! It is drawn by a program of its own (`bin/sweeps.rs`), which the first load doesn't have. Two
//! programs of Yew would take each other's events, so its element stands beside the page's.

mod editor;
mod files;
mod form;
mod grid;
mod panel;
mod reason;

use crate::browser::brought::Readers;
use crate::i18n::Lang;
use crate::msg::Msg;
use crate::shared::Shared;
use crate::wire::encode;
use highwater_web_messages::sweep::Frame;
use highwater_web_sweeps::Session;
use highwater_web_sweeps::view::{Ask, Part, Sheet};
use js_sys::{Function, Uint8Array};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[derive(Clone, Default)]
struct Table {
    /// `None` while the page shows something else. The session stays meanwhile.
    frame: Option<Frame>,
    lang: Lang,
    sheet: Shared<Sheet>,
    /// What the last action came to.
    status: String,
    /// The readers that turn a pasted setup into the script of this design.
    importing: Option<(Readers, Part)>,
    page: Callback<Msg>,
    jobs_changed: Callback<()>,
    redraw: Callback<()>,
}

thread_local! {
    static TABLE: RefCell<Table> = RefCell::default();
    static SESSION: RefCell<Session> = RefCell::default();
}

fn now() -> Table {
    TABLE.with_borrow(Clone::clone)
}

fn change(change: impl FnOnce(&mut Table)) {
    TABLE.with_borrow_mut(change);
    now().redraw.emit(());
}

pub fn session<T>(work: impl FnOnce(&mut Session) -> T) -> T {
    SESSION.with_borrow_mut(work)
}

pub fn start(root: web_sys::Element, tell: Function, changed: Function) {
    change(|it| {
        let tell = move |msg: Msg| tell.call1(&JsValue::NULL, &Uint8Array::from(&*encode(&msg)));
        it.page = Callback::from(move |msg| drop(tell(msg)));
        it.jobs_changed = Callback::from(move |()| drop(changed.call0(&JsValue::NULL)));
    });
    yew::Renderer::<panel::Root>::with_root(root).render();
}

pub fn show(frame: Option<Frame>) {
    let Table { sheet, lang, .. } = now();
    if let Some(Frame { opening, lang: new, .. }) = &frame {
        TABLE.with_borrow_mut(|it| it.lang = *new);
        if opening.number != sheet.number {
            ask(Ask::Open(opening.clone()));
        } else if *new != lang {
            ask(Ask::Refresh);
        }
    }
    change(|it| it.frame = frame);
}

fn ask(ask: Ask) {
    session(|it| it.hear(ask, now().lang));
    TABLE.with_borrow_mut(|it| it.status.clear());
    now().jobs_changed.emit(());
    refresh();
}

pub fn refresh() {
    let (before, sheet) = (now(), session(|it| it.sheet()));
    if (before.sheet.number, &before.sheet.link) != (sheet.number, &sheet.link) {
        before.page.emit(Msg::SweepLink(sheet.link.clone()));
    }
    change(|it| it.sheet = Shared::new(sheet));
}
