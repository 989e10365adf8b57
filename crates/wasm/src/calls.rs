//! The calls that do their whole work at once, and that no figure makes.

use crate::options::{
    AdviseOptions, DecodedLink, PartitionOptions, SearchOptions, WhyOptions, language,
};
use crate::refusal::Refusal;
use crate::{Simulation, argument, to_js};
use highwater_report::{PresetReport, reference};
use highwater_scenario::{Lang, link, presets};
use js_sys::JsString;
use wasm_bindgen::prelude::*;

/// The version of this package, as `major.minor.patch`.
#[wasm_bindgen]
pub fn version() -> String {
    env!("CARGO_PKG_VERSION").to_owned()
}

/// Runs a script to its end. The verdict is in the language of a BCP 47 tag.
///
/// # Errors
/// If the script has errors. The message is about the first.
#[wasm_bindgen(unchecked_return_type = "Report")]
pub fn run(text: JsString, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let mut simulation = Simulation::new(text)?;
    simulation.finish();
    // In `scripts.map(run)`, the second argument is an index.
    simulation.report(lang.filter(|lang| lang.as_f64().is_none()))
}

/// Runs a script to its end and explains what happened, as `highwater why --json` does.
///
/// # Errors
/// If the script has errors, or an option is invalid.
#[wasm_bindgen(unchecked_return_type = "WhyReport")]
pub fn why(
    text: JsString,
    #[wasm_bindgen(unchecked_optional_param_type = "WhyOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let options: WhyOptions = argument::options(options)?;
    Ok(Simulation::finished(text, language(options.lang.as_deref()))?.explained(options)?)
}

/// Runs a script, then with other settings against each harm of it, as `highwater advise --json`
/// does. `Simulation.advise` does it in slices.
///
/// # Errors
/// If the script has errors, or an option is invalid.
#[wasm_bindgen(unchecked_return_type = "AdviceReport")]
pub fn advise(
    text: JsString,
    #[wasm_bindgen(unchecked_optional_param_type = "AdviseOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let options: AdviseOptions = argument::options(options)?;
    let lang = language(options.lang.as_deref());
    let mut advising = Simulation::finished(text, lang)?.advising(lang)?;
    advising.finish();
    Ok(advising.report())
}

/// Runs a script under other replication schemes too, as `highwater compare --json` does.
///
/// # Errors
/// If the script has errors, or an option is invalid.
#[wasm_bindgen(unchecked_return_type = "ComparisonReport")]
pub fn compare(
    text: JsString,
    #[wasm_bindgen(unchecked_optional_param_type = "PartitionOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let options: PartitionOptions = argument::options(options)?;
    Ok(Simulation::finished(text, language(options.lang.as_deref()))?.compared(options)?)
}

/// Adds failures to a script until they do harm, as `highwater search` does. `Simulation.search`
/// does it in slices.
///
/// # Errors
/// If the script has errors or can't run to its end, or an option is invalid.
#[wasm_bindgen(unchecked_return_type = "SearchResult")]
pub fn search(
    text: JsString,
    #[wasm_bindgen(unchecked_optional_param_type = "SearchOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let options: SearchOptions = argument::options(options)?;
    let mut searching = Simulation::finished(text, options.lang())?.searching(&options)?;
    searching.finish();
    searching.report()
}

/// How likely the harm of a script's run was after each failure, as `highwater why --odds` shows.
/// `Simulation.odds` does it in slices.
///
/// # Errors
/// If the script has errors or can't run to its end.
#[wasm_bindgen(unchecked_return_type = "Moment[]")]
pub fn odds(text: JsString) -> Result<JsValue, JsValue> {
    let mut deciding = Simulation::finished(text, Lang::En)?.odds()?;
    deciding.finish();
    Ok(deciding.report())
}

/// The canonical form of a script; what is wrong with it stays as it is.
#[wasm_bindgen]
pub fn format(text: JsString) -> Result<String, JsValue> {
    Ok(highwater_scenario::format(&argument::text(text)?))
}

/// The hash over every fact of a script's run: equal here and from `highwater run`.
///
/// # Errors
/// If the script has errors.
#[wasm_bindgen(js_name = traceHash)]
pub fn trace_hash_of(text: JsString) -> Result<String, JsValue> {
    Ok(Simulation::finished(text, Lang::En)?.trace_hash())
}

/// The worked examples, in the order of the menu.
#[wasm_bindgen(js_name = presets, unchecked_return_type = "Preset[]")]
pub fn all_presets(lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let lang = argument::lang(lang)?;
    let reports = presets::all().iter().map(|preset| PresetReport::new(preset, lang));
    Ok(to_js(&reports.collect::<Vec<_>>()))
}

/// Every setting that scripts can use, in the language of a BCP 47 tag.
#[wasm_bindgen(unchecked_return_type = "SettingInfo[]")]
pub fn settings(lang: Option<JsString>) -> Result<JsValue, JsValue> {
    Ok(to_js(&reference::settings(argument::lang(lang)?)))
}

/// Kafka's errors and what they mean, in the language of a BCP 47 tag.
#[wasm_bindgen(unchecked_return_type = "ErrorInfo[]")]
pub fn errors(lang: Option<JsString>) -> Result<JsValue, JsValue> {
    Ok(to_js(&reference::errors(argument::lang(lang)?)))
}

/// What a link holds: an address, its fragment, or the fragment without `#`.
///
/// # Errors
/// If the link is no link, damaged, or too long; the message says which.
#[wasm_bindgen(js_name = decodeLink, unchecked_return_type = "DecodedLink")]
pub fn decode_link(link: JsString) -> Result<JsValue, JsValue> {
    let link: String = argument::read("link", link)?;
    let link::Link { text, view } = link::decode(&link).map_err(Refusal::from)?;
    Ok(to_js(&DecodedLink { text, time_us: view.time.map(|time| time.0) }))
}

/// Runs two scripts and says what differs, as `highwater diff --json` does.
///
/// # Errors
/// If a script has errors.
#[wasm_bindgen(unchecked_return_type = "Diff")]
pub fn diff(before: JsString, after: JsString, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    let language = argument::lang(lang.clone())?;
    let earlier = Simulation::finished(before, language)?;
    Simulation::finished(after, language)?.compare_with(&earlier, lang)
}

/// What the errors and alerts in a text mean, as `highwater lookup --json` says. Both lists are
/// empty if nothing in the text is known.
#[wasm_bindgen(unchecked_return_type = "LookupAnswer")]
pub fn lookup(text: JsString, lang: Option<JsString>) -> Result<JsValue, JsValue> {
    Ok(to_js(&highwater_lookup::ask(&argument::text(text)?, argument::lang(lang)?)))
}
