//! Internal, and no part of the package's interface: what the control of `<high-water>` asks for.

use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_scenario::Lang;
use highwater_scenario::edit::figure::{self, Choice};
use js_sys::{JsString, Number};
use serde::Serialize;
use wasm_bindgen::prelude::*;

#[derive(Serialize)]
struct Chosen {
    /// The element of 0.4.0 reads these two instead of the headings.
    key: Option<String>,
    values: Vec<String>,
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
    let Choice { key, values, headings, scripts, written } =
        figure::choose(&text, &choice, argument::lang(lang)?).map_err(Refusal::option)?;
    Ok(to_js(&Chosen { key, values, headings, scripts, written }))
}

/// See [`Choice::is_lead_in`].
#[wasm_bindgen(js_name = figureIsLeadIn, skip_typescript)]
pub fn is_lead_in(text: JsString, choice: JsString, at: Number) -> Result<bool, JsValue> {
    let (text, choice, at) = (argument::text(text)?, argument::text(choice)?, argument::time(at)?);
    Ok(figure::choose(&text, &choice, Lang::En).is_ok_and(|choice| choice.is_lead_in(at)))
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
