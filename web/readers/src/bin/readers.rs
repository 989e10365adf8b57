//! The readers as a program: `web/js/src/reading.js` calls these functions. Their results are the
//! bytes of a [`Heard`].

use highwater_incident::Reader;
use highwater_web_messages::brought::Heard;
use highwater_web_messages::wire::{decode, encode};
use highwater_words::Lang;
use js_sys::Uint8Array;
use wasm_bindgen::prelude::*;

fn lang(tag: &str) -> Lang {
    Lang::from_tag(tag).unwrap_or_default()
}

/// Loads the file of the language with this tag. This comes before everything else.
///
/// # Errors
/// If the texts are from another build.
#[wasm_bindgen]
pub fn load(tag: &str, texts: String) -> Result<(), JsError> {
    match highwater_words::is_loaded(lang(tag)) || highwater_words::load(lang(tag), texts.leak()) {
        true => Ok(()),
        false => Err(JsError::new("the texts are from another version")),
    }
}

/// The tag of a question's language, if its file has yet to be loaded.
#[wasm_bindgen(js_name = missingLanguage)]
pub fn missing_language(question: &str, tag: &str) -> Option<String> {
    let own = highwater_lookup::language(question, lang(tag));
    (!highwater_words::is_loaded(own)).then(|| own.tag().to_owned())
}

#[wasm_bindgen(js_name = isLog)]
pub fn is_log(name: &str, start: &[u8]) -> bool {
    highwater_web_readers::is_log(name, start)
}

#[wasm_bindgen(js_name = isWanted)]
pub fn is_wanted(path: &str) -> bool {
    highwater_web_readers::is_wanted(path)
}

/// Takes logs piece by piece: all of them, or some lines around one.
#[wasm_bindgen]
#[derive(Default)]
pub struct Logs(Reader);

#[wasm_bindgen]
impl Logs {
    pub fn all() -> Logs {
        Logs::default()
    }

    pub fn quoting(file: &str, line: u32) -> Logs {
        Logs(Reader::quoting(file, line))
    }

    pub fn open(&mut self, name: &str) {
        self.0.open(name);
    }

    /// Returns whether it wants more.
    pub fn push(&mut self, bytes: &[u8]) -> bool {
        self.0.push(bytes);
        !self.0.has_quote()
    }

    pub fn quote(self) -> Vec<u8> {
        encode(&Heard::Quote(self.0.into_quote().map(|it| it.lines).unwrap_or_default()))
    }
}

#[wasm_bindgen]
pub struct Reading(highwater_web_readers::Reading);

#[wasm_bindgen]
impl Reading {
    #[wasm_bindgen(constructor)]
    pub fn new(tag: &str) -> Reading {
        Reading(highwater_web_readers::Reading::new(lang(tag)))
    }

    #[wasm_bindgen(js_name = takeLogs)]
    pub fn take_logs(&mut self, logs: Logs) -> bool {
        self.0.take_logs(logs.0.finish())
    }

    #[wasm_bindgen(js_name = ofLogs)]
    pub fn of_logs(&mut self) -> Vec<u8> {
        encode(&self.0.of_logs())
    }

    #[wasm_bindgen(js_name = ofFiles)]
    pub fn of_files(
        &mut self,
        names: Vec<String>,
        contents: Vec<Uint8Array>,
        checks: bool,
    ) -> Vec<u8> {
        let contents = Vec::from_iter(contents.iter().map(Uint8Array::to_vec));
        encode(&self.0.of_bytes(&names, &contents, checks))
    }

    #[wasm_bindgen(js_name = ofText)]
    pub fn of_text(&self, text: &str) -> Vec<u8> {
        encode(&self.0.of_text(text))
    }

    /// Takes requests about the charts of the logs.
    pub fn hear(&mut self, bytes: &[u8]) -> Vec<u8> {
        let response = self.0.charted.as_mut().map(|charted| charted.hear(decode(bytes)));
        encode(&Heard::Response(response.unwrap_or_default()))
    }
}

fn main() {
    std::panic::set_hook(Box::new(|info| wasm_bindgen::throw_str(&info.to_string())));
}
