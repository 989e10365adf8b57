//! The files that are in no setup, and whether they can decide the result.

use super::kustomize::{self, Overlays};
use super::{Files, Group, Source, compose, later, render};
use crate::formats::ensemble::Ensemble;
use crate::formats::{deciding, is_values_file, others};
use crate::reader::Choice;
use crate::setup::{Format, Place};
use crate::syntax::shell;
use crate::{Input, Note, Problem, paths};
use highwater_scenario::text::has_zero_bytes;
use std::collections::{BTreeMap, BTreeSet};

/// The words before the path of a file with variables.
pub(crate) const LOADING: [&str; 4] = ["--env-file", "source", ".", "include"];

pub(crate) struct Unread {
    pub file: usize,
    pub problem: Problem,
    pub weight: others::Weight,
}

/// Those that are about Kafka or were named. `unpaired` are left out of the setups on purpose.
pub(crate) fn find(
    files: &Files,
    groups: &[Group],
    overlays: &Overlays,
    unpaired: &BTreeMap<usize, Problem>,
) -> Vec<Unread> {
    let used: &BTreeSet<usize> = &groups.iter().flat_map(|it| &it.files).copied().collect();
    let targets = kustomize::targets(files, used);
    let overlaid = overlays.changing(used, &targets);
    let variables = [Format::Terraform, Format::Compose].map(|format| {
        let own = files.of_format(format).filter(|it| used.contains(it));
        deciding::variables(own.map(|file| files.inputs[file].text))
    });
    let loaded = files.inputs.iter().flat_map(|it| shell::loaded(it.text, &LOADING));
    let loaded: BTreeSet<&str> = loaded.map(paths::base).collect();
    let names_zookeeper = |file: &usize| files.inputs[*file].text.contains("zookeeper.connect");
    let has_zookeeper = used.iter().any(names_zookeeper);
    let unread = |file: usize| {
        let (Input { name, text }, format) = (files.inputs[file], files.outlines[file].format);
        let is_own = format == Some(Format::Script)
            || text.contains("\"not_judged\"")
            || paths::base(name).starts_with("kustomization.") && !text.contains("helmCharts");
        let refused = |problem| Some(Unread { file, problem, weight: others::Weight::Deciding });
        let rendered = |commands| Problem::Unrendered { commands };
        let is_aside = is_own || overlays.patches.contains(&file) || others::is_example(name);
        let lacks_variables = || !variables[1].is_empty() && lacks_variables(files, text);
        let ensemble = || Ensemble::of_file(text, Place { file, line: 1 });
        match files.is_named(file) {
            _ if let Some(problem) = unpaired.get(&file) => return refused(problem.clone()),
            _ if overlaid.contains(&file) => return refused(rendered(render::overlay(name))),
            false if is_aside => return None,
            _ if has_zero_bytes(text) => return refused(Problem::ZeroBytes),
            _ if later::changes(files, file, &targets) => return refused(Problem::Layer),
            _ if has_zookeeper && ensemble().is_some_and(|it| it.has_no_spare()) => {
                return refused(Problem::OneZooKeeper);
            }
            _ if let Some(it) = render::layer(files, file, groups) => return refused(rendered(it)),
            false if sets(files, file, &variables, &loaded) => {
                return refused(render::variables(files, file).map_or(Problem::Layer, rendered));
            }
            false if overrides(files, file, used) || lacks_variables() => {
                return refused(Problem::Layer);
            }
            false if !others::mentions_kafka(name, text) => return None,
            _ => {}
        }
        let mut notes = files.read(&[file], &Choice::default()).take_notes().into_iter();
        let problem = notes.find(Note::is_error).map_or(Problem::Unrecognised, |note| note.problem);
        let weight = match files.sources[file] {
            Source::Named => others::Weight::Deciding,
            _ => others::weight(text, matches!(format, Some(Format::Compose | Format::Kubernetes))),
        };
        let is_charts =
            problem == Problem::Template || problem == Problem::OwnKeys && is_values_file(name);
        let commands = is_charts.then(|| render::own_chart(files, file)).flatten();
        Some(Unread { file, problem: commands.map_or(problem, rendered), weight })
    };
    (0..files.inputs.len()).filter(|file| !used.contains(file)).filter_map(unread).collect()
}

/// Whether a file may override Terraform's variables, or the number of Compose's nodes.
fn overrides(files: &Files, file: usize, used: &BTreeSet<usize>) -> bool {
    let Input { name, text } = files.inputs[file];
    let mut modules = files.of_format(Format::Terraform).filter(|it| used.contains(it));
    match paths::base(name) {
        "terragrunt.hcl" => text.contains("inputs") && modules.next().is_some(),
        _ if name.ends_with(".tfvars.json") => {
            modules.any(|it| paths::is_within(&files.folder(file), &files.folder(it)))
        }
        _ if text.contains("--scale") => {
            let text = text.replace("--scale=", "--scale ");
            let mut nodes = compose::projects(files).into_iter().flat_map(|it| files.servers(&it));
            nodes.any(|node| text.contains(&format!("--scale {node}=")))
        }
        _ => false,
    }
}

/// Whether a text gives Compose a file of variables that is missing. `.env` is optional.
fn lacks_variables(files: &Files, text: &str) -> bool {
    let is_missing = |name| files.inputs.iter().all(|it| paths::base(it.name) != name);
    let named = text.lines().flat_map(|line| shell::loaded(line, &["--env-file"]));
    named.map(paths::base).any(|name| name != ".env" && is_missing(name))
}

/// Whether a file gives Terraform or Compose one of the variables that decide.
fn sets(
    files: &Files,
    file: usize,
    [terraform, compose]: &[BTreeSet<&str>; 2],
    loaded: &BTreeSet<&str>,
) -> bool {
    let Input { name, text } = files.inputs[file];
    let is_module = |it: usize| {
        files.name(it).ends_with(".tf") && paths::is_within(&files.folder(file), &files.folder(it))
    };
    let variables = match () {
        () if name.ends_with(".tfvars") && !files.of_format(Format::Terraform).any(is_module) => {
            terraform
        }
        () if name.ends_with(".tf") || name.ends_with(".tfvars") => return false,
        () if text.contains("TF_VAR_") || text.contains(" -var") => terraform,
        () if text.contains("compose ") || paths::base(name).contains(".env") => compose,
        () if loaded.contains(paths::base(name)) => compose,
        () => return false,
    };
    deciding::assigned(text).any(|key| variables.contains(key.trim_start_matches("TF_VAR_")))
}
