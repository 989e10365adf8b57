//! What the full editor asks of the page: all it knows of the language comes from here.

use super::Port;
use crate::browser::dom;
use crate::msg::Msg;
use crate::shared::Shared;
use crate::store::Store;
use crate::view::{Completions, Hover, Query, ValueEntry, View};
use crate::wire::{decode, encode};
use js_sys::{Array, Object, Promise, Reflect, Uint8Array, Uint32Array};
use wasm_bindgen::prelude::*;
use yew::{Callback, UseStateSetter};

/// Has a question answered, as a promise.
fn ask(store: &Store, want: &Query) -> JsValue {
    let answer = Promise::new(&mut |resolve, _| {
        store.ask(want.clone(), move |view| {
            let _ = resolve.call1(&JsValue::NULL, &answer_of(view));
        });
    });
    answer.into()
}

/// Answers the editor's questions from the `store`; changes go to `on`. `steps` hears whether
/// undo and redo are possible.
pub(crate) fn answers(
    store: &Store,
    port: &Shared<Port>,
    on: Callback<Msg>,
    steps: UseStateSetter<[bool; 2]>,
) -> Object {
    let (tokens, words, place, sent) = (store.clone(), store.clone(), store.clone(), store.clone());
    let port = port.clone();
    let highlight: Closure<dyn FnMut(String) -> JsValue> =
        Closure::new(move |text| ask(&tokens, &Query::Tokens(text)));
    let complete: Closure<dyn FnMut(String, u32) -> JsValue> =
        Closure::new(move |text, at| ask(&words, &Query::Completions(text, at)));
    let hover: Closure<dyn FnMut(String, u32) -> JsValue> =
        Closure::new(move |text, at| ask(&place, &Query::Hover(text, at)));
    let (values, chosen, dragged, dropped) = (store.clone(), on.clone(), on.clone(), on.clone());
    let value: Closure<dyn FnMut(u32) -> JsValue> =
        Closure::new(move |at| ask(&values, &Query::Value(at)));
    let send: Closure<dyn FnMut(Vec<u8>)> =
        Closure::new(move |bytes: Vec<u8>| chosen.emit(decode(&bytes)));
    let written = on.clone();
    let choose: Closure<dyn FnMut(String, u32)> =
        Closure::new(move |value, at| written.emit(Msg::Choose(at, value)));
    let drag: Closure<dyn FnMut(u32, i32)> =
        Closure::new(move |at, by| dragged.emit(Msg::Drag(at, by)));
    let let_go: Closure<dyn FnMut(bool)> = Closure::new(move |keep| dropped.emit(Msg::LetGo(keep)));
    let steps: Closure<dyn FnMut(bool, bool)> =
        Closure::new(move |undo, redo| steps.set([undo, redo]));
    let typed = on.clone();
    let typing: Closure<dyn FnMut(bool)> =
        Closure::new(move |is_typing| typed.emit(Msg::Typing(is_typing)));
    let changed: Closure<dyn FnMut(String, bool)> = Closure::new(move |text: String, stepped| {
        let known = text.clone();
        on.emit(if stepped { Msg::Stepped(text) } else { Msg::Text(text) });
        port.typed(&known, &sent);
    });
    let leave: Closure<dyn FnMut()> = Closure::new(|| dom::focus("#cluster"));
    object(&[
        ("highlight", highlight.into_js_value()),
        ("complete", complete.into_js_value()),
        ("hover", hover.into_js_value()),
        ("value", value.into_js_value()),
        ("send", send.into_js_value()),
        ("choose", choose.into_js_value()),
        ("drag", drag.into_js_value()),
        ("letGo", let_go.into_js_value()),
        ("steps", steps.into_js_value()),
        ("changed", changed.into_js_value()),
        ("typing", typing.into_js_value()),
        ("leave", leave.into_js_value()),
    ])
}

/// Lets the editor begin with its words marked, so that it looks like the plain script at once.
pub(crate) async fn add_tokens(answers: &Object, store: &Store, port: &Port) {
    let text = port.text();
    let asked: Promise = ask(store, &Query::Tokens(text.clone())).unchecked_into();
    if let Ok(tokens) = wasm_bindgen_futures::JsFuture::from(asked).await
        && text == port.text()
    {
        let _ = Reflect::set(answers, &"tokens".into(), &tokens);
    }
}

/// An answer in the editor's format.
fn answer_of(view: &View) -> JsValue {
    match view {
        View::Tokens(tokens) => Uint32Array::from(&tokens[..]).into(),
        View::Completions(Completions { from, options, are_names }) => {
            let options = options.iter().map(|[label, insert, detail]| {
                object(&[
                    ("label", label.into()),
                    ("apply", insert.into()),
                    ("help", detail.into()),
                    ("isName", (*are_names).into()),
                ])
            });
            let options: Array = options.collect();
            object(&[("from", (*from).into()), ("options", options.into())]).into()
        }
        View::Hover(Hover { place: (from, to), words }) => {
            let (from, to, text) = ((*from).into(), (*to).into(), words.into());
            object(&[("from", from), ("to", to), ("text", text)]).into()
        }
        View::Value(menu) => object(&[
            ("key", (&menu.key).into()),
            ("meaning", (&menu.meaning).into()),
            ("choices", entries(&menu.choices)),
            ("further", entries(&menu.further)),
            ("steps", strings(&menu.steps).into()),
            ("step", menu.step.into()),
            ("dragHelp", (&menu.drag_help).into()),
        ])
        .into(),
        _ => JsValue::NULL,
    }
}

fn entries(all: &[ValueEntry]) -> JsValue {
    let entry = |ValueEntry { id, words, hint, is_now, msg }: &ValueEntry| {
        object(&[
            ("id", id.into()),
            ("words", words.into()),
            ("hint", hint.into()),
            ("isNow", (*is_now).into()),
            ("msg", message(msg)),
        ])
    };
    all.iter().map(entry).collect::<Array>().into()
}

/// A message in the form in which the editor sends it back.
pub(crate) fn message(msg: &Msg) -> JsValue {
    Uint8Array::from(&encode(msg)[..]).into()
}

pub(crate) fn strings(all: &[String]) -> Array {
    all.iter().map(JsValue::from).collect()
}

pub(crate) fn object(members: &[(&str, JsValue)]) -> Object {
    let object = Object::new();
    for (name, value) in members {
        // A fresh object takes any member.
        let _ = Reflect::set(&object, &(*name).into(), value);
    }
    object
}
