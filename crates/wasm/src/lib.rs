//! The core's interface for JavaScript: boundary types, no logic of its own.
//!
//! Values go to JavaScript as plain objects, with their types in `types.ts`. Times are microseconds
//! of simulated time. Running a script with errors throws; [`check`] returns them as diagnostics.
//! Every error thrown has a `code`: see `HighwaterError` in `error.ts`.
//!
//! Without the feature `tools`, it has only the calls that `<high-water>` makes.
#![cfg_attr(
    not(feature = "tools"),
    allow(dead_code, reason = "options and errors of the other calls")
)]

#[cfg(feature = "tools")]
mod advising;
mod argument;
#[cfg(feature = "tools")]
pub mod calls;
#[cfg(feature = "tools")]
pub mod editor;
pub mod figure;
pub mod languages;
#[cfg(feature = "tools")]
pub mod lesson;
pub mod options;
mod refusal;
mod sandbox;
#[cfg(feature = "tools")]
mod searching;
#[cfg(feature = "tools")]
pub mod setup;
mod simulation;
mod sweeping;

pub use languages::load_languages;
pub use simulation::Simulation;
#[cfg(feature = "tools")]
pub use {
    advising::Advising,
    calls::{
        advise, all_presets, compare, decode_link, errors, format, odds, run, search, settings,
        trace_hash_of, version, why,
    },
    editor::{Completion, Hover, Token},
    lesson::Lesson,
    searching::{Deciding, Preventing, Searching},
    setup::{drill_files, import_files},
    sweeping::sweep,
};

use highwater_protocol::Time;
use highwater_report::DiagnosticReport;
use highwater_scenario::{Lang, compile, edit, link};
use js_sys::JsString;
use options::{Codec, LinkOptions, Words};
use refusal::Refusal;
use serde::Serialize;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = include_str!("types.ts");

#[wasm_bindgen(typescript_custom_section)]
const ERROR: &str = include_str!("error.ts");

/// What is wrong with a script, in the language of a BCP 47 tag; English if there is none.
#[wasm_bindgen(unchecked_return_type = "Diagnostic[]")]
pub fn check(text: JsString, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let (text, lang) = (argument::text(text)?, argument::lang(lang)?);
    let diagnostics = compile(&text).diagnostics;
    let reports = diagnostics.iter().map(|each| DiagnosticReport::new(each, &text, lang));
    Ok(to_js(&reports.collect::<Vec<_>>()))
}

/// The script with another value for a setting of the producer or topic of this name.
///
/// # Errors
/// If the script has no such producer or topic, or the setting gives it an error.
#[wasm_bindgen(js_name = setSetting)]
pub fn set_setting(
    text: JsString,
    name: JsString,
    key: JsString,
    #[wasm_bindgen(unchecked_param_type = "string | number | boolean")] value: JsValue,
) -> Result<String, JsValue> {
    let text = argument::text(text)?;
    let (name, key): (String, String) =
        (argument::read("name", name)?, argument::read("key", key)?);
    let is_plain = value.as_f64().is_some() || value.as_bool().is_some();
    let value =
        if is_plain { argument::string_of(&value) } else { argument::read("value", value)? };
    let unknown = || Refusal::option(format!("the script has no producer or topic `{name}`"));
    if key.contains('\n') || value.contains('\n') {
        return Err(Refusal::option("a setting must not contain a line break").into());
    }
    let changed = edit::set_on(&text, &name, &key, &value).ok_or_else(unknown)?;
    let compiled = compile(&changed);
    if compiled.plan.is_none() && compile(&text).plan.is_some() {
        return Err(Refusal::script(&compiled.diagnostics, &changed, Lang::En).into());
    }
    Ok(changed)
}

/// The labels of a figure's controls, in the language of a BCP 47 tag.
#[wasm_bindgen(unchecked_return_type = "Words")]
pub fn words(lang: Option<JsString>) -> Result<JsValue, JsValue> {
    Ok(to_js(&Words::new(argument::lang(lang)?)))
}

/// The fragment of a link, with its `#`, that opens a script in the page.
///
/// # Errors
/// If the script is too long for a link, or an option is invalid.
#[wasm_bindgen(js_name = encodeLink)]
pub fn encode_link(
    text: JsString,
    #[wasm_bindgen(unchecked_optional_param_type = "LinkOptions")] options: JsValue,
) -> Result<String, JsValue> {
    let text = &argument::text(text)?;
    let LinkOptions { codec, time_us, before } = argument::options(options)?;
    let view = link::View { time: time_us.map(Time), ..link::View::default() };
    let made = match codec {
        None | Some(Codec::D1) => link::encode(text, &view),
        Some(Codec::P) => link::encode_plain(text, &view),
    };
    Ok(made.map_err(Refusal::from)?
        + &before.as_deref().map(link::encode_before).unwrap_or_default())
}

/// A value as plain objects, lists, numbers and texts, as from `JSON.parse`.
fn to_js(value: &impl Serialize) -> JsValue {
    let value = value.serialize(&serde_wasm_bindgen::Serializer::json_compatible());
    // Only a number beyond 2^53 could fail; times and counts of a run stay far below.
    value.expect("reports are plain data")
}
