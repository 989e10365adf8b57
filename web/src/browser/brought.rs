//! Files that the reader pastes or drops, and the readers' program. `web/js/src/start/brought.js`
//! catches the files. The engine never hears of them.

use crate::brought::Heard;
use crate::i18n::Lang;
use crate::msg::{FILE_MAX, Own};
use crate::wire::decode;
use highwater_web_messages::secrets::{is_for_editor, is_question};
use js_sys::{Array, Function, Object, Promise, Reflect, Uint8Array};
use std::cell::OnceCell;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, File};

#[wasm_bindgen]
extern "C" {
    type Catcher;

    #[wasm_bindgen(js_namespace = highwaterStart, js_name = catchFiles)]
    fn catch_files(take: &JsValue, is_for_editor: &JsValue, is_question: &JsValue) -> Catcher;

    #[wasm_bindgen(method)]
    fn choose(this: &Catcher, is_folder: bool);

    #[wasm_bindgen(method, js_name = takeIfForeign)]
    fn take_if_foreign(this: &Catcher, file: &File) -> Promise;

    #[wasm_bindgen(js_namespace = highwaterStart, js_name = textOf)]
    fn text_of(file: &Blob) -> Promise;

    #[wasm_bindgen(js_namespace = highwaterStart, js_name = connectReaders)]
    fn connect_readers(lang: &str, hear: &JsValue) -> Function;
}

thread_local! {
    static CATCHER: OnceCell<Catcher> = const { OnceCell::new() };
}

pub(crate) enum Brought {
    Files(Vec<File>),
    Text(String),
}

/// Catches them for as long as there is a page.
pub(crate) fn listen(take: fn(Brought)) {
    let files = |all: &JsValue| Array::from(all).iter().map(JsCast::unchecked_into).collect();
    let take = Closure::<dyn Fn(JsValue)>::new(move |it: JsValue| {
        take(it.as_string().map_or_else(|| Brought::Files(files(&it)), Brought::Text));
    });
    let test = |test: fn(&str) -> bool| {
        Closure::<dyn Fn(String) -> bool>::new(move |text: String| test(&text)).into_js_value()
    };
    let made = catch_files(&take.into_js_value(), &test(is_for_editor), &test(is_question));
    CATCHER.with(|catcher| drop(catcher.set(made)));
}

/// Opens the browser's window for choosing files, or a folder.
pub(crate) fn choose(is_folder: bool) {
    CATCHER.with(|catcher| catcher.get().into_iter().for_each(|it| it.choose(is_folder)));
}

/// Takes a file as if it had been dropped, unless it is a script or a lesson.
pub(crate) async fn take_if_foreign(file: &File) -> bool {
    let Some(taken) = CATCHER.with(|catcher| Some(catcher.get()?.take_if_foreign(file))) else {
        return false;
    };
    JsFuture::from(taken).await.is_ok_and(|taken| taken.is_truthy())
}

/// Reads a file, as far as the page reads one.
pub(crate) async fn import(file: &File) -> Option<Own> {
    // One byte more than the limit shows that a file is too large.
    let part = file.slice_with_f64_and_f64(0.0, (FILE_MAX + 1) as f64).ok()?;
    let bytes = Uint8Array::new(&JsFuture::from(part.array_buffer()).await.ok()?).to_vec();
    let text = JsFuture::from(text_of(&part)).await.ok()?.as_string()?;
    Some(Own::ImportFile { bytes, text })
}

pub(crate) fn file(name: &str, text: &str) -> File {
    File::new_with_str_sequence(&Array::of1(&text.into()), name).expect("any text makes a file")
}

pub(crate) enum Reply {
    Heard(Heard),
    /// The share of the logs that is read.
    Progress(f64),
    Failed,
}

/// The readers' program, which runs in a worker if the page can have one.
#[derive(Clone)]
pub(crate) struct Readers {
    send: Function,
    pub lang: Lang,
}

impl Readers {
    pub(crate) fn start(lang: Lang, hear: fn(Reply)) -> Readers {
        let hear = Closure::<dyn Fn(JsValue)>::new(move |reply: JsValue| {
            hear(match (reply.as_f64(), reply.dyn_ref::<Uint8Array>()) {
                (Some(share), _) => Reply::Progress(share),
                (_, Some(bytes)) => Reply::Heard(decode(&bytes.to_vec())),
                _ => Reply::Failed,
            });
        });
        Readers { send: connect_readers(lang.tag(), &hear.into_js_value()), lang }
    }

    fn post(&self, message: &JsValue) {
        let _ = self.send.call1(&JsValue::NULL, message);
    }

    /// Reads files, or else looks a text up. Unless it `checks`, a script is only opened.
    pub(crate) fn ask(
        &self,
        files: impl Iterator<Item = File>,
        checks: bool,
        search: Option<&str>,
    ) {
        let (question, search) = (Object::new(), search.map_or(JsValue::UNDEFINED, JsValue::from));
        for (name, value) in [
            ("files", files.collect::<Array>().into()),
            ("checks", checks.into()),
            ("search", search),
        ] {
            // A new object takes every member.
            let _ = Reflect::set(&question, &name.into(), &value);
        }
        self.post(&question);
    }

    /// Sends requests about the charts of logs.
    pub(crate) fn request(&self, bytes: &[u8]) {
        self.post(&Uint8Array::from(bytes));
    }

    /// Asks for the lines around one of a log.
    pub(crate) fn quote(&self, file: &str, line: u32) {
        self.post(&Array::of2(&file.into(), &line.into()));
    }

    pub(crate) fn stop(self) {
        self.post(&"stop".into());
    }
}
