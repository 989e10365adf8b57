//! Reads Kafka's own files: as a script, to say what single failures do, or to say what happened.

use crate::options::{DrillOptions, ImportOptions, Imported, InputFile, language};
use crate::refusal::Refusal;
use crate::{argument, to_js};
use highwater_import::drill::Options;
use highwater_import::survey::{self, Source, Survey};
use highwater_import::{Failure, Input, Problem};
use highwater_incident::{Incident, Reader};
use highwater_scenario::{Lang, generation};
use js_sys::JsString;
use wasm_bindgen::prelude::*;

/// A script for a Compose file, a topic listing and other files, as `highwater import` prints it.
///
/// # Errors
/// If none of the files can be read, or an option is invalid.
#[wasm_bindgen(js_name = importFiles, unchecked_return_type = "Imported")]
pub fn import_files(
    #[wasm_bindgen(unchecked_param_type = "string | InputFile[]")] files: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "ImportOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let (files, options): (_, ImportOptions) = (read_files(files)?, argument::options(options)?);
    let lang = language(options.lang.as_deref());
    let inputs = inputs(&files);
    let sources = survey::sources(&inputs);
    let survey = read(&inputs, &sources, options.kafka.as_deref(), lang)?;
    let setup = survey
        .setups()
        .next()
        .ok_or_else(|| Refusal::option(Problem::Unrecognised.message(lang)))?;
    let script = highwater_import::script(&setup, Failure::Example, lang);
    let notes = setup.notes.iter().chain(&script.notes);
    let mut warnings = survey.errors(lang);
    warnings.extend(notes.map(|note| note.message(&setup.files, lang)));
    if let [first, others @ ..] = &survey.names().collect::<Vec<_>>()[..]
        && !others.is_empty()
    {
        warnings.push(highwater_words::texts(lang).import.several(first, &others.join(", ")));
    }
    Ok(to_js(&Imported { script: script.text, warnings }))
}

/// What single failures do to the setup in these files, as `highwater drill --json` says.
///
/// # Errors
/// If none of the files can be read, or an option is invalid.
#[wasm_bindgen(js_name = drill, unchecked_return_type = "DrillReport")]
pub fn drill_files(
    #[wasm_bindgen(unchecked_param_type = "string | InputFile[]")] files: JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "DrillOptions")] options: JsValue,
) -> Result<JsValue, JsValue> {
    let (files, options): (_, DrillOptions) = (read_files(files)?, argument::options(options)?);
    let (lang, inputs) = (language(options.lang.as_deref()), inputs(&files));
    let sources = survey::sources(&inputs);
    let survey = read(&inputs, &sources, options.kafka.as_deref(), lang)?;
    let asked = Options { down: options.down.unwrap_or_default(), baseline: None, lang };
    let report = survey.drill(&asked, options.baseline.as_ref());
    Ok(to_js(&report.map_err(|error| Refusal::option(error.message(lang)))?))
}

/// What happened to a real cluster, from its logs, as `highwater incident --json` says.
///
/// # Errors
/// If no line of the files is known.
#[wasm_bindgen(unchecked_return_type = "IncidentReport")]
pub fn incident(
    #[wasm_bindgen(unchecked_param_type = "string | InputFile[]")] files: JsValue,
    lang: Option<JsString>,
) -> Result<JsValue, JsValue> {
    let (mut reader, lang) = (Reader::default(), argument::lang(lang)?);
    for InputFile { name, text } in read_files(files)? {
        reader.open(&name);
        reader.push(text.as_bytes());
    }
    let unknown = || Refusal::option(highwater_words::texts(lang).incident.nothing_known);
    Ok(to_js(&Incident::of(reader.finish()).ok_or_else(unknown)?.account(lang)))
}

fn read_files(files: JsValue) -> Result<Vec<InputFile>, Refusal> {
    match files.as_string() {
        Some(text) => Ok(vec![InputFile { name: "text".to_owned(), text }]),
        None => argument::read("files", files),
    }
}

fn inputs(files: &[InputFile]) -> Vec<Input<'_>> {
    files.iter().map(|InputFile { name, text }| Input { name, text }).collect()
}

fn read<'a>(
    inputs: &'a [Input],
    sources: &'a [Source],
    kafka: Option<&str>,
    lang: Lang,
) -> Result<Survey<'a>, Refusal> {
    let release = |name| {
        generation::find(name).map_err(|_| Refusal::option(format!("there is no Kafka {name}")))
    };
    let survey = Survey::new(inputs, sources, kafka.map(release).transpose()?);
    match survey.errors(lang).into_iter().next() {
        _ if survey.has_something() => Ok(survey),
        _ if inputs.is_empty() => Err(Refusal::option("`files` must not be empty".to_owned())),
        first => Err(Refusal::option(first.unwrap_or_else(|| Problem::Unrecognised.message(lang)))),
    }
}
