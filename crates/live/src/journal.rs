//! A run as a file: its script, what came from outside, and its result.
//!
//! Users keep these files, so every later version must read them. [`Saved`] and [`SavedResult`]
//! may only gain optional fields. The entries are the simulator's own types and may change, so
//! they are read separately.

use crate::circumstances::{Circumstances, Exit, Original, Stop};
use crate::driver::Driver;
use crate::spool::Spool;
use highwater_protocol::{Micros, Time};
use highwater_report::program::{ProgramReport, ProgramResult};
use highwater_report::trace_hash;
use highwater_scenario::secrets;
use highwater_sim::Run;
use highwater_wire::Limit;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io::{self, Write};

const START: &str = "highwater journal ";
pub const VERSION: &str = env!("CARGO_PKG_VERSION");

/// All of a journal but its entries.
#[derive(Serialize, Deserialize)]
pub struct Saved {
    pub script: String,
    /// In microseconds.
    pub end: u64,
    pub trace_hash: String,
    /// The program's exit status, if it failed.
    pub failure: Option<String>,
    /// Version 0.4.0 saved none.
    pub result: Option<SavedResult>,
}

/// How the run ended, and what no replay can work out.
#[derive(Serialize, Deserialize)]
pub struct SavedResult {
    /// The tool's exit status.
    pub status: u8,
    pub verdict: Vec<String>,
    /// The kind and the size of the limit that stopped the run.
    limit: Option<(String, u64)>,
    /// After how many events that limit stopped the run, which may be within an instant.
    pub cut_short: Option<u64>,
    notices: Vec<String>,
    behind_us: u64,
    jump_us: Option<u64>,
    result: Option<ProgramResult>,
    stopped_by: Option<Stop>,
    #[serde(default)]
    produced: bool,
    #[serde(default)]
    caveats: Vec<String>,
    /// If the tool ended the program: whether that exited with success.
    stopped_cleanly: Option<bool>,
    #[serde(default)]
    idle_lines: BTreeSet<u32>,
    #[serde(default)]
    waiting_lines: BTreeSet<u32>,
}

#[derive(Deserialize)]
struct Entries<T> {
    entries: Vec<T>,
}

/// A file whose checksum is right.
pub struct Journal {
    /// The version of Highwater that wrote the file.
    pub writer: String,
    pub saved: Saved,
    json: String,
}

pub fn is_ours(start: &str) -> bool {
    start.starts_with(START)
}

/// The file's first line. The simulator trusts its journal, so a checksum keeps out a damaged one.
fn heading(version: &str, checksum: u32) -> String {
    format!("{START}{version} {checksum:08x}")
}

/// Writes the file of a run that has ended with this report.
pub(crate) fn write(ended: &Driver, report: &ProgramReport, out: &mut dyn Write) -> io::Result<()> {
    let (run, around, source) = (ended.run(), ended.circumstances(), &ended.script().source);
    let script = secrets::mask(&source.text).into_owned();
    let result = SavedResult {
        status: report.result.status(),
        verdict: report.verdict.clone(),
        limit: around.limit.map(|limit| (kind(limit).0.to_owned(), kind(limit).1)),
        cut_short: ended.cut_short(),
        notices: around.notices.clone(),
        behind_us: around.behind.0,
        jump_us: Some(around.jump.0),
        result: Some(report.result),
        stopped_by: around.stop,
        produced: around.has_produced,
        caveats: around.caveats.clone(),
        idle_lines: around.idle_lines.clone(),
        waiting_lines: around.waiting_lines.clone(),
        stopped_cleanly: match around.exit {
            Exit::Stopped => Some(true),
            Exit::Terminated => Some(false),
            Exit::Normal | Exit::Failed(_) => None,
        },
    };
    let (end, failure) = (run.now().0, around.failure().map(str::to_owned));
    let saved = Saved { script, end, trace_hash: trace_hash(run), failure, result: Some(result) };
    write_parts(&serde_json::to_string(&saved)?, ended.spool(), out)
}

/// Writes an object of JSON with the entries as its last field. They may not fit into memory, so
/// they are read twice: for the checksum, and for the file.
fn write_parts(object: &str, entries: &Spool, out: &mut dyn Write) -> io::Result<()> {
    let parts = |take: &mut dyn FnMut(&[u8]) -> io::Result<()>| {
        take(object.strip_suffix('}').expect("it is an object").as_bytes())?;
        take(br#","entries":"#)?;
        entries.list(take)?;
        take(b"}")
    };
    let mut checksum = crc32fast::Hasher::new();
    parts(&mut |part: &[u8]| {
        checksum.update(part);
        Ok(())
    })?;
    writeln!(out, "{}", heading(VERSION, checksum.finalize()))?;
    parts(&mut |part: &[u8]| out.write_all(part))?;
    writeln!(out)
}

fn kind(limit: Limit) -> (&'static str, u64) {
    match limit {
        Limit::Events(size) => ("events", size),
        Limit::Bytes(size) => ("bytes", size),
        Limit::Ids(size) => ("ids", size),
        Limit::Records(size) => ("records", size),
        Limit::Time(time) => ("time_us", time.0),
    }
}

impl Journal {
    /// `None` if the text is no journal, or has changed.
    pub fn parse(text: &str) -> Option<Journal> {
        let mut lines = text.lines();
        let (first, json) = lines.next().zip(lines.next())?;
        let (writer, _) = first.strip_prefix(START)?.split_once(' ')?;
        let saved = (first == heading(writer, crc32fast::hash(json.as_bytes())))
            .then(|| serde_json::from_str(json))?
            .ok()?;
        let [writer, json] = [writer, json].map(str::to_owned);
        Some(Journal { writer, saved, json })
    }

    /// `None` if an entry is no `T`.
    pub(crate) fn entries<T: DeserializeOwned>(&self) -> Option<Vec<T>> {
        serde_json::from_str::<Entries<T>>(&self.json).ok().map(|all| all.entries)
    }

    /// What happened outside the simulation, as far as it was saved.
    pub(crate) fn circumstances(&self) -> Circumstances {
        let exit = self.saved.failure.clone().map_or(Exit::Normal, Exit::Failed);
        let mut around = Circumstances { exit, ..Circumstances::default() };
        let Some(result) = &self.saved.result else { return around };
        if let Some((name, size)) = &result.limit {
            let time = |size| Limit::Time(Time(size));
            let all: [fn(u64) -> Limit; 5] =
                [Limit::Events, Limit::Bytes, Limit::Ids, Limit::Records, time];
            around.limit = all.map(|new| new(*size)).into_iter().find(|it| kind(*it).0 == name);
            around.has_unnamed_limit = around.limit.is_none();
        }
        around.notices.clone_from(&result.notices);
        around.behind = Micros(result.behind_us);
        around.jump = Micros(result.jump_us.unwrap_or(result.behind_us));
        around.stop = result.stopped_by;
        around.has_produced = result.produced;
        around.caveats.clone_from(&result.caveats);
        around.idle_lines.clone_from(&result.idle_lines);
        around.waiting_lines.clone_from(&result.waiting_lines);
        if let Some(is_clean) = result.stopped_cleanly {
            around.exit = if is_clean { Exit::Stopped } else { Exit::Terminated };
        }
        let result = match (result.result, result.status) {
            (Some(own @ (ProgramResult::Failed | ProgramResult::CantTell)), _) => own,
            (_, 0) => ProgramResult::Passed,
            (_, 1) => ProgramResult::Failed,
            _ => ProgramResult::CantTell,
        };
        around.original = Some(Original { writer: self.writer.clone(), result });
        around
    }
}

/// Replays up to a time. Returns whether the run then has this hash.
pub(crate) fn reaches(run: &mut Run, until: Time, hash: &str) -> bool {
    if until > Time::ZERO {
        run.advance_to(until, u32::MAX);
    }
    trace_hash(run) == hash
}
