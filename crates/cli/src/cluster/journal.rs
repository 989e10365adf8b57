//! A run as a file: its script and its journal, which give the same run again without the program.

use super::Arguments;
use super::driver::Driver;
use super::results::Results;
use super::script::Script;
use super::verdict::{self, Circumstances};
use crate::Answer;
use crate::failure::Failure;
use crate::source::Source;
use highwater_protocol::Time;
use highwater_report::trace_hash;
use highwater_scenario::secrets;
use highwater_sim::Run;
use highwater_sim::journal::Entry;
use highwater_words::{Lang, texts};
use serde::{Deserialize, Serialize};
use std::borrow::Cow;
use std::fs;
use std::path::Path;

const START: &str = "highwater journal ";

#[derive(Serialize, Deserialize)]
struct Saved<'a> {
    script: Cow<'a, str>,
    end: Time,
    trace_hash: String,
    /// The program's exit status, if it failed.
    failure: Option<String>,
    entries: Cow<'a, [Entry]>,
}

pub fn is_ours(start: &str) -> bool {
    start.starts_with(START)
}

/// The file's first line. The simulator trusts its journal, so a checksum keeps out a damaged one.
fn heading(json: &str) -> String {
    format!("{START}{} {:08x}", env!("CARGO_PKG_VERSION"), crc32fast::hash(json.as_bytes()))
}

pub fn text(ended: &Driver) -> String {
    let (run, failure) = (ended.run(), ended.circumstances().failure.clone());
    let (script, entries) = (secrets::mask(&ended.script().source.text), run.journal().into());
    let saved = Saved { script, end: run.now(), trace_hash: trace_hash(run), failure, entries };
    let json = serde_json::to_string(&saved).expect("a journal has no maps");
    format!("{}\n{json}\n", heading(&json))
}

/// Replays further entries of a journal, up to a time. Returns whether the run then has this hash.
pub fn follow(run: &mut Run, entries: Vec<Entry>, until: Time, hash: &str) -> bool {
    entries.into_iter().for_each(|entry| run.append(entry));
    if until > Time::ZERO {
        run.advance_to(until, u32::MAX);
    }
    trace_hash(run) == hash
}

/// Replays a file, and writes the verdict again.
pub fn replay(path: &Path, options: &Arguments, lang: Lang) -> Answer {
    let name = path.display().to_string();
    let text = fs::read_to_string(path).map_err(|error| format!("can't read {name}: {error}"))?;
    let help = "a journal replays only unchanged, in the version that wrote it with --journal";
    let mut lines = text.lines();
    let whole = lines.next().zip(lines.next()).filter(|(first, json)| *first == heading(json));
    let saved = whole.and_then(|(_, json)| serde_json::from_str::<Saved>(json).ok());
    let saved = saved.ok_or_else(|| Failure::new(format!("can't replay {name}"), help))?;

    let script = Script::new(Source::new(&name, saved.script.into_owned(), lang))?;
    let results = Results::prepare(options)?;
    let mut run = script.run().without_snapshots();
    if !follow(&mut run, saved.entries.into_owned(), saved.end, &saved.trace_hash) {
        let (found, wanted) = (trace_hash(&run), saved.trace_hash);
        return Err(Failure::new(format!("the replay reached hash {found}, not {wanted}"), help));
    }
    run.stop();
    let around = Circumstances::after(saved.failure);
    let mut report = verdict::report(&script, &run, &around);
    report.verdict.push(texts(lang).cluster.replayed(&report.trace_hash));
    results.write_report(&report, &name, &around)
}
