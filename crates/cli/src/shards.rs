//! Parts of a search, one file each, so that several machines can share it.

use crate::failure::Failure;
use crate::{files, json, terminal};
use highwater_scenario::secrets::mask;
use highwater_search::{Covered, Report, Search, Space, Weather};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::fs;
use std::path::Path;

/// The parameters of a search. Parts belong together if these are equal.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct Question {
    /// `None` for random scripts.
    script: Option<String>,
    faults: String,
    stormy: bool,
    first: u64,
    schedules: u64,
    findings_max: usize,
    version: String,
}

/// One part of a search, with its result.
#[derive(Debug, Serialize, Deserialize)]
struct Part {
    question: Question,
    part: u64,
    parts: u64,
    /// Numbers of schedules that do harm.
    findings: Vec<u64>,
    #[serde(flatten, with = "CoveredFields")]
    covered: Covered,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Covered")]
struct CoveredFields {
    events: u64,
    elections: u64,
    isr_changes: u64,
    truncations: u64,
    courses: BTreeSet<u64>,
}

/// Writes a part into the folder, and creates the folder if it doesn't exist.
pub(crate) fn write(
    search: &Search,
    (part, parts): (u64, u64),
    report: &Report,
    folder: &Path,
) -> Result<(), Failure> {
    let part = Part {
        question: question(search),
        part,
        parts,
        findings: report.findings.iter().map(|finding| finding.number).collect(),
        covered: report.covered.clone(),
    };
    let mut text = Vec::new();
    json::write(&part, &mut text)?;
    let path = folder.join(format!("{}-of-{parts}.json", part.part));
    let is_part =
        |old: &str| old.trim_start_matches(['{', ' ', '\r', '\n']).starts_with("\"question\"");
    let created = fs::create_dir_all(folder).map_err(files::WriteError::from);
    let written =
        created.and_then(|()| files::output(&path, &String::from_utf8_lossy(&text), is_part));
    written.map_err(|error| error.about(&path))
}

/// Combines the parts in a folder.
pub(crate) fn merged(folder: &Path) -> Result<(Search, Report), Failure> {
    let parts = read(folder)?;
    let Some(first) = parts.first() else {
        let message = format!("there are no parts of a search in {}", terminal::name(folder));
        return Err(Failure::new(message, "`highwater search --shard 1/10 --out DIR` writes one"));
    };
    if parts.iter().any(|part| (&part.question, part.parts) != (&first.question, first.parts)) {
        return Err(Failure::new(
            format!("{} holds parts of different searches", terminal::name(folder)),
            "use a folder for each search",
        ));
    }
    let is_there = |number: &u64| parts.iter().any(|part| part.part == *number);
    let missing: Vec<u64> = (1..=first.parts).filter(|number| !is_there(number)).collect();
    if let Some(next) = missing.first() {
        let list: Vec<String> = missing.iter().take(20).map(u64::to_string).collect();
        let more = if missing.len() > 20 { ", ..." } else { "" };
        return Err(Failure::new(
            format!("parts are missing: {}{more} of {}", list.join(", "), first.parts),
            format!("run each again with the same options, e.g. --shard {next}/{}", first.parts),
        ));
    }
    let search = search(&first.question)?;
    let mut report = Report::default();
    for part in &parts {
        report.add(Report { covered: part.covered.clone(), ..Report::default() });
    }

    // The parts are in order, and so are their findings. Each has to run again, so take no more
    // than the search asks for, unless a later finding can outrank them.
    let most = if search.goes_on_after_loss() { usize::MAX } else { search.findings_max };
    let numbers = parts.iter().flat_map(|part| &part.findings).take(most);
    let findings = numbers.map(|number| search.finding(*number).ok_or(number));
    report.findings = findings.collect::<Result<_, _>>().map_err(|number| {
        let version = &first.question.version;
        let message =
            format!("Highwater {version} found harm in schedule {number}, this one doesn't");
        Failure::new(message, "merge the parts with that version, or run the search again")
    })?;
    let report = search.concluded(report);
    Ok((search, report))
}

fn read(folder: &Path) -> Result<Vec<Part>, Failure> {
    let unreadable = |path: &Path, error: &dyn std::fmt::Display| {
        let message = format!("can't read {}: {error}", terminal::name(path));
        Failure::new(message, "`highwater search --shard K/N --out DIR` writes the parts into DIR")
    };
    let mut parts = Vec::new();
    for entry in fs::read_dir(folder).map_err(|error| unreadable(folder, &error))? {
        let path = entry.map_err(|error| unreadable(folder, &error))?.path();
        if path.extension().is_some_and(|extension| extension == "json") {
            let text = fs::read(&path).map_err(|error| unreadable(&path, &error))?;
            let part = serde_json::from_slice(&text).map_err(|error| unreadable(&path, &error))?;
            parts.push(part);
        }
    }
    parts.sort_by_key(|part: &Part| part.part);
    Ok(parts)
}

fn question(search: &Search) -> Question {
    let (script, faults, stormy) = match &search.space {
        Space::Script { script, budget } => {
            (Some(mask(script).into_owned()), budget.to_string(), false)
        }
        Space::Random { weather, .. } => (None, String::new(), *weather == Weather::Stormy),
    };
    Question {
        script,
        faults,
        stormy,
        first: search.numbers.start,
        schedules: search.numbers.end - search.numbers.start,
        findings_max: search.findings_max,
        version: env!("CARGO_PKG_VERSION").to_owned(),
    }
}

fn search(question: &Question) -> Result<Search, Failure> {
    let space = match &question.script {
        Some(script) => {
            let budget = question.faults.parse().ok();
            budget.and_then(|budget| Space::around(script, budget)).ok_or_else(|| {
                Failure::new("the script in the parts has errors", "run the search again")
            })?
        }
        None => {
            let weather = if question.stormy { Weather::Stormy } else { Weather::Windy };
            Space::Random { weather, features: None }
        }
    };
    let numbers = question.first..question.first + question.schedules;
    Ok(Search { space, numbers, findings_max: question.findings_max })
}
