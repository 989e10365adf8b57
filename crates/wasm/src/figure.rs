//! What `<high-water>` asks about a script.

use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_explain::message::figures::count;
use highwater_scenario::edit::figure::{self, Choice};
use highwater_scenario::literal::Duration;
use highwater_scenario::{Diagnostic, Lang, compile, text};
use js_sys::{JsString, Number};
use serde::Serialize;
use wasm_bindgen::prelude::*;

/// A figure lists so many problems, and quotes so many characters of each one's line.
const PROBLEMS_MAX: usize = 10;
const QUOTED_MAX: usize = 200;

#[derive(Serialize)]
struct Chosen {
    values: Vec<String>,
    headings: Vec<String>,
    scripts: Vec<String>,
    written: usize,
}

/// The first problems of a script, each below its line, and the number of the others.
#[wasm_bindgen(js_name = figureProblems, skip_typescript)]
pub fn problems(script: JsString, lang: Option<JsString>) -> Result<String, JsValue> {
    let (script, lang) = (argument::text(script)?, argument::lang(lang)?);
    let compiled = compile(&script);
    let told = |found: &Diagnostic| {
        let line = text::lines(&script).nth(found.start.line as usize - 1);
        let quoted =
            String::from_iter(line.map_or("", |it| it.text).trim().chars().take(QUOTED_MAX));
        let help = found.help(lang).map_or_else(String::new, |help| format!(": {help}"));
        format!("{quoted}\n→ {}{help}", found.message(lang)).trim_start().to_owned()
    };
    let mut lines = Vec::from_iter(compiled.first_problems(PROBLEMS_MAX).into_iter().map(told));
    let rest = (compiled.problem_count() - lines.len()) as u64;
    lines.extend((rest > 0).then(|| highwater_words::page(lang).not_listed(&count(rest))));
    Ok(lines.join("\n"))
}

/// The time in an attribute, in microseconds.
#[wasm_bindgen(js_name = figureInstant, skip_typescript)]
pub fn instant(value: &str) -> Option<f64> {
    Duration::parse(value.trim()).map(|it| it.micros as f64)
}

/// The line about an attribute that has no effect as it is written. The element asks about `before`
/// only if that selects nothing.
#[wasm_bindgen(js_name = figureIgnored, skip_typescript)]
pub fn ignored(name: &str, value: &str, lang: Option<JsString>) -> Result<Option<String>, JsValue> {
    let lacks = |list: &str| {
        let mut words = value.split(|c: char| c == ',' || c.is_whitespace());
        words.any(|word| !word.is_empty() && !list.split(' ').any(|known| known == word))
    };
    let examples = match (name, figure::LISTS.iter().find(|it| it.0 == name)) {
        ("at" | "from", _) if instant(value).is_none() => "6.5s".to_owned(),
        ("before", _) => "#old (<pre id=\"old\">)".to_owned(),
        ("speed", _) if !value.trim().parse().is_ok_and(|it: f64| it > 0.0) => "0.5, 2".to_owned(),
        (_, Some((_, list))) if lacks(list) => list.replace(' ', ", "),
        _ => return Ok(None),
    };
    let texts = highwater_words::page(argument::lang(lang)?);
    Ok(Some(texts.figure_ignores(&format!("{name}=\"{value}\""), &examples)))
}

/// See [`figure::choose`].
#[wasm_bindgen(js_name = figureChoice, skip_typescript)]
pub fn choice(
    text: JsString,
    choice: JsString,
    lang: Option<JsString>,
) -> Result<JsValue, JsValue> {
    let (text, choice) = (argument::text(text)?, argument::text(choice)?);
    let Choice { values, headings, scripts, written, .. } =
        figure::choose(&text, &choice, argument::lang(lang)?).map_err(Refusal::option)?;
    Ok(to_js(&Chosen { values, headings, scripts, written }))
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
