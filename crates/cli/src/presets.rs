//! `highwater presets`: the worked examples.

use crate::failure::Failure;
use crate::{Answer, json, lookup, source};
use highwater_report::PresetReport;
use highwater_scenario::edit::set_release;
use highwater_scenario::presets::{self, Preset};
use highwater_scenario::{Lang, generation};
use highwater_words::texts;
use std::io::{self, Write};

/// Lists the presets, or prints the script of one, by the rules of another release if one is named.
/// A question gets the answer of `lookup`.
pub(crate) fn run(
    id: Option<&str>,
    release: Option<&str>,
    as_json: bool,
    chosen: Option<Lang>,
    out: &mut impl Write,
) -> Answer {
    // A misspelt name stays an error: its script may be on the way into a file.
    let is_question = |text: &&str| text.trim().contains([' ', '?']) || !text.is_ascii();
    if let Some(question) = id.filter(is_question).filter(|_| release.is_none()) {
        let reply = lookup::ask(question, chosen)?;
        match as_json {
            true => json::write(&reply, out)?,
            false => lookup::print(&reply, out)?,
        }
        return Ok(true);
    }
    let lang = chosen.unwrap_or_default();
    let Some(preset) = id.map(source::preset).transpose()? else {
        match as_json {
            true => {
                let all = presets::all().iter().map(|preset| PresetReport::new(preset, lang));
                json::write(&all.collect::<Vec<_>>(), out)?;
            }
            false => list(lang, out)?,
        }
        return Ok(true);
    };
    let mut report = PresetReport::new(preset, lang);
    if let Some(release) = release {
        check(release)?;
        report.script = set_release(&report.script, release);
    }
    match as_json {
        true => json::write(&report, out)?,
        false => out.write_all(report.script.as_bytes())?,
    }
    Ok(true)
}

fn check(release: &str) -> Result<(), Failure> {
    match generation::is_known(release) {
        true => Ok(()),
        false => Err(Failure::new(
            format!("Highwater doesn't know Kafka {release}"),
            format!("choose one of {}", generation::known().join(", ")),
        )),
    }
}

/// A line each, under its heading: id, title, and what else there is to say.
fn list(lang: Lang, out: &mut impl Write) -> io::Result<()> {
    let width = presets::all().iter().map(|preset| preset.id.len()).max().unwrap_or(0);
    for (place, group) in presets::all().chunk_by(|a, b| a.group == b.group).enumerate() {
        let end = if place == 0 { "" } else { "\n" };
        writeln!(out, "{end}{}", texts(lang).group.get(group[0].group))?;
        for preset in group {
            let title = preset.title.get(lang);
            writeln!(out, "  {:width$}  {title}{}", preset.id, notes(preset))?;
        }
    }
    Ok(())
}

/// ` [Kafka 3.4 -> 3.5, KIP-903]`
fn notes(preset: &Preset) -> String {
    let mut notes: Vec<String> = Vec::new();
    if !preset.releases.is_empty() {
        notes.push(format!("Kafka {}", preset.releases.join(" -> ")));
    }
    notes.extend(preset.sources.iter().map(|name| (*name).to_owned()));
    if notes.is_empty() { String::new() } else { format!(" [{}]", notes.join(", ")) }
}
