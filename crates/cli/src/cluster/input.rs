//! The cluster that the arguments describe: a script, a setup, both or neither.

use super::setup::Chosen;
use crate::failure::Failure;
use crate::import::{self, Gathered};
use crate::paint::Paint;
use crate::source::{self, Source};
use crate::{excerpt, run, terminal};
use highwater_live::Script;
use highwater_protocol::NodeId;
use highwater_scenario::ast::Statement;
use highwater_scenario::generation::{self, Generation};
use highwater_scenario::{Diagnostic, Plan, compile_live, parse, replaces_zookeeper};
use highwater_words::{Lang, texts};
use std::collections::BTreeMap;
use std::path::Path;

/// The cluster without a file. Like other Kafkas for tests, it doesn't wait for a group's further
/// members. Followers notice a new topic only when their last fetch has ended.
const HEALTHY: &str = "brokers 1..3\ncluster default.replication.factor=3 min.insync.replicas=2 \
    group.initial.rebalance.delay.ms=0 replica.fetch.wait.max.ms=50ms\n";

pub(crate) struct Input {
    pub script: Script,
    /// How many of its lines the user wrote. The setup's follow.
    pub own_lines: u32,
    /// The name of the setup, if there is one.
    pub setup: Option<String>,
    /// Where the setup has its brokers.
    pub ports: BTreeMap<NodeId, u16>,
    /// A sentence for each way in which the cluster differs from the files.
    pub caveats: Vec<String>,
}

/// Prints the files' warnings. `wanted` names one of several setups.
pub(crate) fn read(
    arguments: &[String],
    wanted: Option<&str>,
    lang: Lang,
) -> Result<Input, Failure> {
    let (mut scripts, mut others) = (Vec::new(), Vec::new());
    for argument in arguments.iter().map(String::as_str) {
        let is_folder = argument != "-" && Path::new(argument).is_dir();
        let written = match source::of_logs(argument, lang) {
            Ok(Some(replay)) => Ok(replay),
            // A project's folder can have logs that tell no incident.
            Err(failure) if !is_folder => return Err(failure),
            _ => source::read_as_written(argument, lang),
        };
        match is_folder && written.is_err() || source::may_be_setup(argument, &written) {
            true => others.push((argument, written)),
            false => scripts.push(written?),
        }
    }
    if let [one, other, ..] = &scripts[..] {
        let message = format!("{} and {} are both scripts", one.name, other.name);
        return Err(Failure::new(message, "give one script, one setup, or one of each"));
    }
    let (script, tried) = (scripts.pop(), Vec::from_iter(others.iter().map(|it| (it.0, &it.1))));
    let folder = others.iter().map(|it| it.0).find(|it| Path::new(it).is_dir());
    let kafka = script.as_ref().and_then(release);
    let files = Gathered::after(&tried, lang);
    if let Some(setups) = import::setups(&files, kafka, lang)? {
        let mut chosen = Chosen::among(setups, wanted, folder.is_some(), lang)?;
        chosen.note_shell_variables(&files.inputs(), lang);
        return of_setup(chosen, script, lang);
    }
    let t = texts(lang).import;
    let source = match (folder, wanted, others.pop()) {
        (Some(folder), ..) => return Err(Failure::new(t.nothing_in_folder(folder), t.name_a_file)),
        (_, Some(name), _) => return Err(texts(lang).cluster.no_such_setup(name).into()),
        (.., Some((_, written))) if arguments.len() == 1 => written?,
        (.., Some((name, _))) => return Err(format!("{name}: {}", t.unrecognised).into()),
        _ => script.unwrap_or_else(|| Source::new("<cluster>", HEALTHY.to_owned(), lang)),
    };
    compile(source)
}

/// Prints the script's warnings.
pub(crate) fn compile(source: Source) -> Result<Input, Failure> {
    let plan = run::plan_of(compile_live(&source.text), &source)?;
    Ok(of_script(source, plan))
}

fn release(script: &Source) -> Option<Generation> {
    parse(&script.text).0.statements().find_map(|(_, statement)| match statement {
        Statement::Kafka(version) => generation::find(&version.value).ok(),
        _ => None,
    })
}

fn of_script(Source { name, text, lang, .. }: Source, plan: Plan) -> Input {
    let (x, kafka) = (texts(lang).cluster, plan.generation.to_string());
    let mut caveats = Vec::from_iter(match replaces_zookeeper(&plan) {
        true => Some(x.without_zookeeper(&kafka)),
        false => (plan.generation.version() < (4, 0, 0)).then(|| x.newer_requests(&kafka)),
    });
    let files = plan.schedule.program().into_iter().flat_map(|it| &it.properties.files);
    let forbids_deletion = files
        .flat_map(|(_, settings)| settings)
        .any(|(key, value)| key == "delete.topic.enable" && value == "false");
    caveats.extend(forbids_deletion.then(|| x.deletes_topics.to_owned()));
    let own_lines = text.lines().count() as u32;
    let script = Script { source: highwater_live::Source::new(&name, text, lang), plan };
    Input { script, own_lines, setup: None, ports: BTreeMap::new(), caveats }
}

/// The script comes first in the text, so that its lines keep their numbers in every message.
fn of_setup(mut chosen: Chosen, script: Option<Source>, lang: Lang) -> Result<Input, Failure> {
    let name = format!("<import {}>", chosen.name);
    let mut own = script.unwrap_or_else(|| Source::new(&name, String::new(), lang));
    if !own.text.is_empty() && !own.text.ends_with('\n') {
        own.text.push('\n');
    }
    chosen.yield_to(&own)?;
    let first_line = own.text.lines().count() as u32 + 1;
    let imported = Source { first_line, ..Source::new(&name, chosen.script(lang), lang) };
    own.text.push_str(&imported.text);

    let mut compiled = compile_live(&own.text);
    let is_imported = |it: &mut Diagnostic| it.start.line >= first_line;
    let of_imported = Vec::from_iter(compiled.diagnostics.extract_if(.., is_imported));
    terminal::complain(&excerpt::render_all(&of_imported, &imported, Paint::of_stderr()));
    let plan = run::plan_of(compiled, &own)?;

    chosen.caveats.extend(chosen.is_reduced(&plan).then(|| texts(lang).cluster.reduced.to_owned()));
    let (ports, plain) = (chosen.ports(lang), of_script(own, plan));
    let caveats = [plain.caveats, chosen.caveats].concat();
    let own_lines = first_line - 1;
    Ok(Input { script: plain.script, own_lines, setup: Some(chosen.name), ports, caveats })
}
