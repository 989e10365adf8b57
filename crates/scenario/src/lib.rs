//! The script language: what people write, check and share. No browser in it.
//!
//! [`compile`] goes the whole way from a text to a [`Plan`] that the simulator can run, with every
//! error as a [`Diagnostic`]. [`fn@parse`] reads the language, [`fn@print`] writes it.
//! `docs/language.md` is the manual.

pub mod ast;
pub mod diagnostic;
pub mod edit;
pub mod editor;
pub mod eras;
pub mod expect;
pub mod generation;
pub mod keys;
pub mod layout;
pub mod lex;
pub mod libraries;
pub mod link;
pub mod literal;
mod lower;
#[cfg(test)]
mod manual;
mod names;
pub mod notes;
mod parse;
pub mod presets;
mod print;
mod properties;
pub mod secrets;
pub mod span;
pub mod text;
pub mod title;
pub mod vary;
pub mod wall;

pub use ast::Script;
pub use diagnostic::{Diagnostic, Lang, Severity, has_errors};
pub use lower::{Expectation, Plan, Question, Subject};
pub use lower::{PARTITIONS_MAX, is_legal_topic, replaces_zookeeper};
pub use names::Names;
pub use parse::{is_fence, nearest, parse};
pub use print::{print, print_compact};

use highwater_protocol::Time;

/// A script, what is wrong with it, and what it asks for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Compiled {
    pub script: Script,
    /// What is wrong with it, in the order of the text.
    pub diagnostics: Vec<Diagnostic>,
    /// How many more problems it has. Only about a thousand get a diagnostic.
    pub omitted: usize,
    /// What it asks for; `None` if there is an error among the diagnostics.
    pub plan: Option<Plan>,
}

impl Compiled {
    /// At most so many diagnostics, in the order of the text. Errors go before warnings for that.
    pub fn first_problems(&self, most: usize) -> Vec<&Diagnostic> {
        let is_error = |found: &&Diagnostic| found.severity() == Severity::Error;
        let room = most.saturating_sub(self.diagnostics.iter().filter(is_error).count());
        let mut warnings = 0..room;
        let kept = self.diagnostics.iter().filter(|it| is_error(it) || warnings.next().is_some());
        kept.take(most).collect()
    }

    pub fn problem_count(&self) -> usize {
        self.diagnostics.len() + self.omitted
    }
}

pub fn compile(text: &str) -> Compiled {
    compile_at(text, 1)
}

/// The same for a script inside a document, where it begins on `first_line`. Line numbers are the
/// document's; byte offsets are the script's.
pub fn compile_at(text: &str, first_line: u32) -> Compiled {
    compile_as(text, first_line, None)
}

/// The same for a run that a real program connects to. A script that names no program gets one, and
/// its `run` line doesn't count.
pub fn compile_live(text: &str) -> Compiled {
    compile_live_at(text, Time::ZERO)
}

/// The same for a run that has come so far: see [`Plan::renewal`].
pub fn compile_live_at(text: &str, now: Time) -> Compiled {
    let mut compiled = compile_as(text, 1, Some(now));
    if let Some(plan) = &mut compiled.plan {
        let properties = properties::of_brokers(&compiled.script, plan);
        plan.schedule.environment.program.as_mut().expect("it is live").properties = properties;
    }
    compiled
}

fn compile_as(text: &str, first_line: u32, live_at: Option<Time>) -> Compiled {
    let mut sink = diagnostic::Sink::default();
    let script = parse::parse_into(text, first_line, &mut sink);
    let settled = layout::settled(&script, text, live_at, &mut sink);
    let plan = lower::lower(&settled, text, live_at, &mut sink);
    let plan = (!sink.has_errors()).then_some(plan);
    Compiled { script, omitted: sink.omitted, diagnostics: sink.finish(text, first_line), plan }
}

/// The canonical form of a text: spaces and columns in order, nothing dropped.
pub fn format(text: &str) -> String {
    print(&parse(text).0)
}
