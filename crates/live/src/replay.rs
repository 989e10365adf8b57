//! A journal of any version gives its verdict again if the run reaches the same hash. Otherwise it
//! can only be listed.

use crate::journal::{self, Journal, VERSION};
use crate::{Script, result};
use highwater_explain::message::figures::instant;
use highwater_protocol::Time;
use highwater_report::program::ProgramReport;
use highwater_report::trace_hash;
use highwater_sim::Run;
use highwater_sim::journal::Outside;
use highwater_words::{Lang, texts};
use serde::Deserialize;
use serde_json::Value;
use std::io::{self, Write};

/// How long version 0.4.0 let a run go on after its program's end, in microseconds.
const AFTERMATH_US: u64 = 100_000;

/// Why a journal gives no verdict.
pub enum Obstacle {
    Script,
    Requests,
    /// With the hash that the replay reached.
    Hash(String),
}

/// Runs a journal again, with its own script.
///
/// # Panics
/// The simulator trusts its entries, and another version's can name a partition or a group that
/// this one lacks.
pub fn replay(journal: &Journal, mut script: Script) -> Result<ProgramReport, Obstacle> {
    let (saved, x) = (&journal.saved, texts(script.source.lang).cluster);
    let entries = journal.entries().ok_or(Obstacle::Requests)?;
    let mut run = script.run().without_snapshots();
    script.renew(Time(saved.end), &mut run);
    if let Some(events) = saved.result.as_ref().and_then(|result| result.cut_short) {
        run.limit(events, u64::MAX);
    }
    entries.into_iter().for_each(|entry| run.append(entry));
    if !journal::reaches(&mut run, Time(saved.end), &saved.trace_hash) {
        return Err(Obstacle::Hash(trace_hash(&run)));
    }
    let mut around = journal.circumstances();
    around.has_unnamed_limit |= saved.result.is_none() && has_stopped_at_limit(&run);
    run.stop();
    let mut report = result::judge(&script, (&run, &run.ledger()), &around);
    report.verdict.push(x.replayed(&report.trace_hash));
    Ok(report)
}

/// Version 0.4.0 didn't save that a limit stopped the run. Only such a run ended soon after its
/// last request, unless an action of the script was due next.
fn has_stopped_at_limit(run: &Run) -> bool {
    let end = run.now().0;
    let last = run.journal().iter().rfind(|entry| matches!(entry.input, Outside::Request(..)));
    let is_sudden = last.is_some_and(|last| last.at.0 + AFTERMATH_US > end + 1);
    let is_before_action = run.future().first().is_some_and(|next| next.at.0 <= end + 1);
    run.is_cut_short() || run.now() >= run.schedule().end || is_sudden && !is_before_action
}

/// Says that there is no verdict, why, and what the journal has saved.
pub fn without_verdict(journal: &Journal, obstacle: &Obstacle, lang: Lang) -> Vec<String> {
    let (x, writer) = (texts(lang).cluster, &journal.writer);
    let mut lines = vec![match obstacle {
        Obstacle::Script => x.replay_script_errors.to_owned(),
        Obstacle::Requests => x.replay_unknown_requests.to_owned(),
        Obstacle::Hash(found) => x.replay_differs(found, &journal.saved.trace_hash),
    }];
    match &journal.saved.result {
        Some(result) => {
            lines.push(x.saved_result(writer, &result.status.to_string()));
            lines.extend(result.verdict.iter().map(|line| format!("  {line}")));
        }
        None => {
            lines.push(x.no_saved_result.to_owned());
            lines.extend(journal.saved.failure.as_ref().map(|status| x.failed(status)));
        }
    }
    lines.push(x.run_again(writer));
    lines.insert(0, x.no_verdict(VERSION, writer));
    lines
}

/// The headings and the requests are comments, which sets them apart from the script.
pub fn list(journal: &Journal, lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let (x, script) = (texts(lang).cluster, journal.saved.script.trim_end());
    writeln!(out, "# {}\n{script}\n\n# {}", x.journal_script, x.journal_requests)?;
    for Listed(line) in journal.entries().unwrap_or_default() {
        writeln!(out, "# {line}")?;
    }
    out.flush()
}

/// An entry of any version as one line: its time, its connection, its kind, and its fields.
#[derive(Deserialize)]
#[serde(from = "Value")]
struct Listed(String);

impl From<Value> for Listed {
    fn from(entry: Value) -> Listed {
        let Some(at) = entry["at"].as_u64() else { return Listed(entry.to_string()) };
        let input = &entry["input"];
        let on = |socket: &Value, what: &str| {
            format!("broker {} #{}  {what}", socket["broker"], socket["serial"])
        };
        let what = match (input["Request"].as_array().map(Vec::as_slice), input.get("Closed")) {
            (Some([socket, _, request]), _) => on(socket, &named(request)),
            (_, Some(socket)) => on(socket, "Closed"),
            _ => named(input),
        };
        Listed(format!("{:>10}  {what}", instant(Time(at))))
    }
}

/// A variant's name, and its fields as JSON.
fn named(variant: &Value) -> String {
    let only = variant.as_object().filter(|all| all.len() == 1).and_then(|all| all.iter().next());
    let text = match (variant, only) {
        (Value::String(name), _) => name.clone(),
        (_, Some((name, fields))) => format!("{name} {fields}"),
        _ => variant.to_string(),
    };
    text.replace('\n', "\\n")
}
