//! What is wrong with what JavaScript passed in: an `Error` that code can tell apart.

use crate::to_js;
use highwater_explain::message::figures::duration;
use highwater_protocol::Time;
use highwater_report::DiagnosticReport;
use highwater_scenario::{Diagnostic, Lang, Severity, link};
use highwater_sim::Run;
use js_sys::{Error, Reflect};
use serde::Serialize;
use wasm_bindgen::JsValue;

/// Why a call failed. `error.ts` describes it as `HighwaterError`.
#[derive(Debug, Default)]
pub(crate) struct Refusal {
    code: &'static str,
    message: String,
    diagnostics: Option<Vec<DiagnosticReport>>,
    design: Option<String>,
}

impl Refusal {
    /// The script has errors. The message is about the first.
    pub(crate) fn script(diagnostics: &[Diagnostic], text: &str, lang: Lang) -> Refusal {
        let first = diagnostics.iter().find(|each| each.severity() == Severity::Error);
        let reports = diagnostics.iter().map(|each| DiagnosticReport::new(each, text, lang));
        Refusal {
            code: "script",
            message: first.map_or_else(String::new, ToString::to_string),
            diagnostics: Some(reports.collect()),
            design: None,
        }
    }

    /// One of a table's scripts has errors.
    pub(crate) fn design(diagnostics: &[Diagnostic], text: &str, lang: Lang) -> Refusal {
        Refusal { design: Some(text.to_owned()), ..Refusal::script(diagnostics, text, lang) }
    }

    /// An argument or an option is invalid.
    pub(crate) fn option(message: impl Into<String>) -> Refusal {
        Refusal { code: "option", message: message.into(), ..Refusal::default() }
    }

    /// The run has not come to an instant or a fact.
    pub(crate) fn not_reached(run: &Run) -> Refusal {
        let now = duration(run.now().since(Time::ZERO));
        Refusal::too_early(match run.now() < run.schedule().end {
            true => format!("the run hasn't come that far: it is at {now}"),
            false => format!("that is after the end of the run at {now}"),
        })
    }

    fn too_early(message: String) -> Refusal {
        Refusal { code: "not_reached", message, ..Refusal::default() }
    }

    /// The `run` or `search` is asked too early for something that needs its end.
    pub(crate) fn not_finished(what: &str) -> Refusal {
        let message = format!("the {what} hasn't finished: call `advance` until it returns false");
        Refusal::too_early(message)
    }

    /// The run has stopped before its end.
    pub(crate) fn cut_short() -> Refusal {
        let message = "the run was cut short: use a shorter run or a lower rate".to_owned();
        Refusal::too_early(message)
    }
}

impl From<link::LinkError> for Refusal {
    fn from(error: link::LinkError) -> Refusal {
        Refusal { code: "link", message: error.to_string(), ..Refusal::default() }
    }
}

impl From<Refusal> for JsValue {
    fn from(refusal: Refusal) -> JsValue {
        let error = JsValue::from(Error::new(&refusal.message));
        set(&error, "name", &"HighwaterError");
        set(&error, "code", &refusal.code);
        if let Some(diagnostics) = &refusal.diagnostics {
            set(&error, "diagnostics", diagnostics);
        }
        if let Some(design) = &refusal.design {
            set(&error, "design", design);
        }
        error
    }
}

fn set(error: &JsValue, member: &str, value: &impl Serialize) {
    // A new error takes every member.
    let _ = Reflect::set(error, &member.into(), &to_js(value));
}
