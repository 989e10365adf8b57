//! Writes a setup as a script in which every line says where it comes from.

mod actions;
mod clients;
mod cluster;
mod lines;
mod selection;
mod story;
mod topics;

pub(crate) use lines::{ranges, shortened};
pub(crate) use story::{Story, story};

use crate::note::{Note, Problem};
use crate::setup::{Setting, Setup};
use highwater_scenario::diagnostic::Problem as ScriptProblem;
use highwater_scenario::{Diagnostic, Severity, compile, format};
use highwater_words::Lang;
use lines::Lines;
use selection::Selection;

/// What a script does besides what the files say is happening.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Failure {
    /// If no broker is down and nothing is reassigned, a leader crashes.
    Example,
    None,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Script {
    /// It compiles without errors.
    pub text: String,
    /// What the script can't say as the setup has it.
    pub notes: Vec<Note>,
}

/// Without clients, the script has only the cluster and its topics.
pub fn script(setup: &Setup, failure: Failure, lang: Lang) -> Script {
    let selection = Selection::of(setup);
    compose(setup, lang, &|lines| {
        lines.is_for_program = setup.clients.is_empty();
        cluster::write(&selection, lines);
        topics::write(&selection, lines);
        if !lines.is_for_program {
            clients::write(&selection, lines);
            actions::write(&selection, failure, lines);
        }
    })
}

/// The script whose lines `write` adds.
fn compose(setup: &Setup, lang: Lang, write: &dyn Fn(&mut Lines)) -> Script {
    let (mut left_out, mut refusals) = (Vec::new(), Vec::new());
    // The language knows which combinations Kafka refuses. They are left out one by one.
    loop {
        let mut lines = Lines::new(setup, &left_out, lang);
        write(&mut lines);
        let text = lines.text();
        let diagnostics = compile(&text).diagnostics;
        let mut errors = diagnostics.iter().filter(|it| it.severity() == Severity::Error);
        let refused = errors.find_map(|error| Some((refused(error, &text, &lines)?, error)));
        let Some((setting, error)) = refused else {
            return Script { text: format(&text), notes: [lines.notes, refusals].concat() };
        };
        let problem = Problem::Refused { name: setting.name, reason: error.message(lang) };
        refusals.push(Note { place: setting.origin.place(), problem });
        left_out.push(setting);
    }
}

/// The setting that an error is about.
fn refused(error: &Diagnostic, text: &str, lines: &Lines) -> Option<Setting> {
    let name = match error.problem {
        // Leaving out `acks` or `retries` would make the producer safer than it is meant to be.
        ScriptProblem::IdempotenceNeedsAcksAll | ScriptProblem::IdempotenceNeedsRetries => {
            "enable.idempotence"
        }
        _ => {
            let start = text[..error.span.range().start].rfind(' ')? + 1;
            text[start..].split('=').next()?
        }
    };
    lines.settings_on(error.start.line).iter().find(|setting| setting.name == name).cloned()
}
