//! The link that a saved picture carries.

use crate::failure::Failure;
use crate::source::Source;
use highwater_scenario::ast::Statement;
use highwater_scenario::link::{self, View};
use highwater_scenario::{edit, parse};

/// The fragment that opens the run that was drawn: with its seed, and with its earlier run.
pub(crate) fn fragment(
    (source, before): (&Source, Option<&Source>),
    seed: Option<u64>,
    view: &View,
) -> Result<String, Failure> {
    let text = |source: &Source| with_seed(&source.text, seed);
    let own = link::encode(&text(source), view);
    let own = own.map_err(|error| format!("can't put {} into a picture: {error}", source.name))?;
    Ok(own + &before.map(|before| link::encode_before(&text(before))).unwrap_or_default())
}

fn with_seed(text: &str, seed: Option<u64>) -> String {
    let Some(seed) = seed else { return text.to_owned() };
    let script = parse(text).0;
    let own = script.statements().find(|(_, statement)| matches!(statement, Statement::Seed(_)));
    let rest = own.map_or(text.to_owned(), |(line, _)| edit::remove_line(text, line.number));
    format!("{}\nseed {seed}\n", rest.trim_end())
}
