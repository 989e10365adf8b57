//! Questions to the program of tables, which loads with the first one.

use crate::wire::{decode, encode};
use highwater_web_messages::sweep::{Answer, Errand, Question};
use js_sys::{Promise, Uint8Array};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;

#[wasm_bindgen]
extern "C" {
    /// From `web/js/src/start/sweeps.js`.
    #[wasm_bindgen(js_namespace = highwaterStart, js_name = askTable)]
    fn ask_table(errand: &[u8], lang: &str) -> Promise;
}

/// `None` if the program doesn't load.
pub(crate) async fn ask(question: &Question) -> Option<Answer> {
    let errand = encode(&Errand::<()>::Question(question.clone()));
    let bytes = JsFuture::from(ask_table(&errand, question.lang.tag())).await.ok()?;
    Some(decode(&bytes.dyn_into::<Uint8Array>().ok()?.to_vec()))
}
