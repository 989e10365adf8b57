//! What only the scripts of earlier releases' `<high-water>` need. A cache can put such a script
//! beside this engine.

use crate::argument;
use crate::refusal::Refusal;
use highwater_chart::Parts;
use js_sys::JsString;
use wasm_bindgen::prelude::*;

/// Throws if a name is that of no part. The element of 0.4.0 calls it.
#[wasm_bindgen(js_name = figureParts, skip_typescript)]
pub fn check_parts(names: JsString, lang: Option<JsString>) -> Result<(), JsValue> {
    Parts::parse(&argument::text(names)?, argument::lang(lang)?).map_err(Refusal::option)?;
    Ok(())
}

/// The id that the element gives its charts.
pub const ELEMENT_ID: &str = "hw";

/// Up to 0.2.0, the element draws the logs itself, in colours from the charts' styles.
pub fn with_colours_of_logs(svg: &str) -> String {
    let brokers = String::from_iter((1..=8).map(|slot| format!("--c-r{slot}:var(--c-accent);")));
    svg.replacen("</style>", &format!("#hw{{--c-hwm:var(--c-ink);{brokers}}}\n</style>"), 1)
}
