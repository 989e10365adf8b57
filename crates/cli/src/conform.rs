//! `highwater conform`: recorded clusters against the simulator.

use crate::arguments::Conform;
use crate::failure::Failure;
use crate::{Answer, terminal};
use highwater_conformance::{Case, CaseError, Difference, Outcome};
use serde_json::{Value, json};
use std::ffi::OsStr;
use std::io::Write;
use std::path::PathBuf;

/// Compares every case and tells one line each; the answer is whether all passed.
pub(crate) fn run(options: &Conform, out: &mut impl Write) -> Answer {
    if let Some(name) = &options.diff {
        let cases = chosen(&options.folders, name.as_deref())?;
        return side_by_side(&cases, options.seed.unwrap_or(1), out);
    }
    let cases = cases(&options.folders)?;
    let strict = options.strict;
    let mut outcomes = Vec::with_capacity(cases.len());
    for case in &cases {
        let outcome = match options.seed {
            Some(seed) => Outcome::of(seed, highwater_conformance::check(case, seed)),
            None => highwater_conformance::check_seeds(case, strict),
        };
        if !options.json {
            writeln!(out, "{}", outcome.line(strict))?;
            // Programs read standard output as one line for each case.
            if !outcome.passes(strict) && !outcome.verdict.is_unreadable() {
                out.flush()?;
                let (folder, seed) = (terminal::quoted(&case.to_string_lossy()), outcome.seed);
                let command = format!("highwater conform --diff {folder} --seed {seed}");
                terminal::complain(&format!("  To see what differs, run: {command}\n"));
            }
        }
        outcomes.push(outcome);
    }
    let passed = outcomes.iter().filter(|outcome| outcome.passes(strict)).count();
    let failed = outcomes.len() - passed;
    let uncertain = |o: &&Outcome| o.passes(strict) && !o.is_certain();
    let uncertain = outcomes.iter().filter(uncertain).count();
    if options.json {
        let cases: Vec<Value> = outcomes.iter().map(|outcome| as_json(outcome, strict)).collect();
        let report = json!({
            "format": 1, "strict": strict, "passed": passed, "with_some_seeds": uncertain,
            "failed": failed, "cases": cases,
        });
        writeln!(out, "{report:#}")?;
    } else {
        if uncertain > 0 {
            writeln!(out, "{uncertain} passed with some seeds only")?;
        }
        writeln!(out, "{passed} passed, {failed} failed")?;
    }
    Ok(failed == 0)
}

fn cases(folders: &[PathBuf]) -> Result<Vec<PathBuf>, Failure> {
    let mut cases = Vec::new();
    for folder in folders {
        let found = highwater_conformance::cases_in(folder).map_err(|error| {
            let message = format!("can't read the folder {}: {error}", terminal::name(folder));
            Failure::new(message, "name a recorded case's folder, or one that holds several")
        })?;
        if found.is_empty() {
            let message = format!("there are no recorded cases in {}", terminal::name(folder));
            return Err(Failure::new(message, "a recorded case is a folder with a scenario.json"));
        }
        cases.extend(found);
    }
    Ok(cases)
}

/// The cases that `--diff` shows: the one of this name, or all.
///
/// `--diff` takes no value in `--diff DIR`, so the `CASE` of `DIR --diff CASE` arrives as one of
/// the folders. It is the one that names a case in the others.
fn chosen(folders: &[PathBuf], name: Option<&str>) -> Result<Vec<PathBuf>, Failure> {
    let named = |folders: &[PathBuf], name: &OsStr| -> Result<Option<PathBuf>, Failure> {
        Ok(cases(folders)?.into_iter().find(|case| case.file_name() == Some(name)))
    };
    let missing = |name: &OsStr| {
        let message = format!("there is no recorded case {}", terminal::name(name));
        Failure::new(message, "name a case by its folder, such as a1-seed-example")
    };
    if let Some(name) = name.map(OsStr::new) {
        return Ok(vec![named(folders, name)?.ok_or_else(|| missing(name))?]);
    }
    for (index, folder) in folders.iter().enumerate() {
        let others = [&folders[..index], &folders[index + 1..]].concat();
        let name = folder.as_os_str();
        if others.is_empty() || folder.file_name() != Some(name) {
            continue;
        }
        match named(&others, name) {
            Ok(Some(case)) => return Ok(vec![case]),
            Ok(None) if !folder.exists() => return Err(missing(name)),
            _ => {}
        }
    }
    cases(folders)
}

/// Prints the recorded and the simulated log of each case side by side, then every difference.
fn side_by_side(cases: &[PathBuf], seed: u64, out: &mut impl Write) -> Answer {
    let told = |error: CaseError| Failure::from(error.to_string());
    let mut agree = true;
    for folder in cases {
        let case = Case::read(folder).map_err(told)?;
        let actual = highwater_conformance::play(&case, seed).map_err(told)?;
        let verdict = highwater_conformance::compare(&case, &actual);
        writeln!(out, "{}", case.title)?;
        write!(out, "{}", highwater_conformance::side_by_side(&case, &actual))?;
        for Difference { path, expected, actual, .. } in &verdict.differences {
            writeln!(out, "{path}\n  recorded  {expected}\n  simulated {actual}")?;
        }
        agree &= verdict.passed();
    }
    Ok(agree)
}

fn as_json(outcome: &Outcome, strict: bool) -> Value {
    let differences = |list: &[Difference]| -> Vec<Value> {
        let entry = |d: &Difference| {
            let (path, rule) = (&d.path, d.rule);
            json!({ "path": path, "recorded": d.expected, "simulated": d.actual, "rule": rule })
        };
        list.iter().map(entry).collect()
    };
    let verdict = &outcome.verdict;
    json!({
        "id": verdict.id,
        "title": verdict.title,
        "passed": outcome.passes(strict),
        "seeds_tried": outcome.tried,
        "seeds_passed": outcome.passed,
        "seed": outcome.seed,
        "differences": differences(&verdict.differences),
        "order_differences": differences(&verdict.order_differences),
    })
}
