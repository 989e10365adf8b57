//! Internal, and no part of the package's interface: what the control of `<high-water>` asks for.

use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_scenario::edit::figure::{self, Choice};
use js_sys::{JsString, Number};
use serde::Serialize;
use wasm_bindgen::prelude::*;

#[derive(Serialize)]
struct Chosen {
    headings: Vec<String>,
    scripts: Vec<String>,
    written: usize,
}

/// See [`figure::choose`].
#[wasm_bindgen(js_name = figureChoice, skip_typescript)]
pub fn choice(
    text: JsString,
    choice: JsString,
    lang: Option<JsString>,
) -> Result<JsValue, JsValue> {
    let (text, choice) = (argument::text(text)?, argument::text(choice)?);
    let Choice { headings, scripts, written, .. } =
        figure::choose(&text, &choice, argument::lang(lang)?).map_err(Refusal::option)?;
    Ok(to_js(&Chosen { headings, scripts, written }))
}

/// See [`figure::press`].
#[wasm_bindgen(js_name = figurePress, skip_typescript)]
pub fn press(
    text: JsString,
    actions: JsString,
    time: Number,
    end: Number,
    lang: Option<JsString>,
) -> Result<String, JsValue> {
    let (text, actions) = (argument::text(text)?, argument::text(actions)?);
    let times = (argument::time(time)?, argument::time(end)?);
    Ok(figure::press(&text, &actions, times, argument::lang(lang)?).map_err(Refusal::option)?)
}
