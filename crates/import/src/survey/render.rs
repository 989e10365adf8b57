//! The commands that render files which no reader applies. Their output can be drilled.

use super::{Files, Group, compose};
use crate::formats::{is_values_file, others};
use crate::script::shortened;
use crate::setup::Format;
use crate::syntax::Entry;
use crate::syntax::shell::{drilled, quoted};
use crate::{Input, paths};

/// A message has the commands for this many of a chart's files of values.
const COMMANDS_MAX: usize = 4;
/// The keys of a Compose service that a node's result depends on, besides those by which its file
/// is recognised.
const OF_NODES: [&str; 6] = ["scale", "command", "entrypoint", "configs", "hostname", "network"];
/// What a volume with settings, a script or data has in its paths.
const OF_VOLUMES: [&str; 6] = ["config", ".properties", ".sh", "docker/", "data", "-logs"];

/// The folder of the nearest chart that includes Kafka's, and the version that it asks for.
pub(crate) fn parent_chart(files: &Files, own: &[usize]) -> Option<(String, String)> {
    let values = own.iter().find(|it| files.outlines[**it].format == Some(Format::HelmValues))?;
    let chart = |file: usize| {
        let is_chart = ["Chart.yaml", "requirements.yaml"].contains(&paths::base(files.name(file)));
        let chart = is_chart.then(|| files.yaml(file))??;
        let kafka =
            chart.items_at("dependencies").iter().find(|it| it.text_at("name") == Some("kafka"));
        Some((paths::folder(files.name(file)), kafka?.text_at("version")?.to_owned()))
    };
    let folder = paths::folder(files.name(*values));
    let all = (0..files.inputs.len()).filter_map(chart);
    all.max_by_key(|it| (it.0 == folder, paths::shared_depth(&it.0, &folder)))
}

/// For a chart's template or values: alone, and with each further file of values in its folder.
pub(crate) fn own_chart(files: &Files, file: usize) -> Option<String> {
    let names = || files.inputs.iter().map(|it| paths::normal(it.name));
    let path = paths::normal(files.name(file));
    let charts = names().filter(|it| paths::base(it) == "Chart.yaml").map(|it| paths::folder(&it));
    let outermost = charts.filter(|it| paths::is_within(&path, it)).min_by_key(String::len);
    let folder = outermost.or_else(|| Some(paths::normal(path.split_once("templates/")?.0)))?;
    let command = format!("helm template {} --dependency-update", quoted(&folder));
    let values = names().filter(|it| is_values_file(it) && paths::is_within(it, &folder));
    let others = values.filter(|it| paths::base(it) != "values.yaml");
    let options =
        [String::new()].into_iter().chain(others.map(|it| format!(" -f {}", quoted(&it))));
    Some(shortened(options.map(|it| drilled(&(command.clone() + &it))), COMMANDS_MAX))
}

pub(crate) fn overlay(name: &str) -> String {
    drilled(&format!("kubectl kustomize {}", quoted(&paths::folder(name))))
}

/// `None` if a file is no layer of a Compose project or of Helm's values.
pub(crate) fn layer(files: &Files, file: usize, groups: &[Group]) -> Option<String> {
    compose_override(files, file).or_else(|| layer_of_values(files, file, groups))
}

/// For values that count the nodes, below the folder of a release.
fn layer_of_values(files: &Files, file: usize, groups: &[Group]) -> Option<String> {
    let is_above = |it: &usize| {
        files.outlines[*it].format == Some(Format::HelmValues)
            && paths::is_within(&files.folder(file), &files.folder(*it))
    };
    let group = groups.iter().find(|group| group.files.iter().any(is_above))?;
    let Input { name, text } = files.inputs[file];
    let may_count = text.contains(" replicaCount:")
        && !others::is_of_other_chart(files.inputs[file], files.inputs);
    let values = may_count.then(|| files.yaml(file))??;
    let counts = ["controller", "broker", "kafka", "kafka.controller", "kafka.broker"];
    counts.iter().find_map(|key| values.at(key)?.get("replicaCount"))?;
    let command = files.read(&group.files, &group.choice).helm?;
    Some(drilled(&format!("{command} -f {}", quoted(name))))
}

/// For a file that changes a Compose project's nodes or topics, and isn't recognised.
fn compose_override(files: &Files, file: usize) -> Option<String> {
    let document = files.inputs[file].text.contains("services:").then(|| files.yaml(file))??;
    let changes = |name: &String| {
        let entries = document.get("services").and_then(|it| it.get(name)).map(|it| it.flatten());
        entries.iter().flatten().any(|it| match it.key.starts_with("volumes") {
            true => OF_VOLUMES.iter().any(|part| it.value.contains(part)),
            false => OF_NODES.iter().any(|key| it.key.starts_with(key)),
        })
    };
    let is_of_topics = |it: &Entry| it.value.contains("topic") || it.value.contains(".sh");
    let makes_topics = document.get("services")?.flatten().iter().any(is_of_topics);
    with_project(files, "-f", file, |project| {
        files.servers(project).iter().any(|name| makes_topics || changes(name))
    })
}

/// For a plain file of variables. No command renders what a script passes on.
pub(crate) fn variables(files: &Files, file: usize) -> Option<String> {
    let Input { name, text } = files.inputs[file];
    let is_plain = files.outlines[file].format == Some(Format::Variables) && !name.ends_with(".sh");
    let is_meant =
        |it: &[usize]| is_plain && !text.contains("TF_VAR_") && !files.servers(it).is_empty();
    with_project(files, "--env-file", file, is_meant)
}

/// Compose's command for the nearest project that is meant, with a file as one more option.
fn with_project(
    files: &Files,
    option: &str,
    file: usize,
    is_meant: impl Fn(&[usize]) -> bool,
) -> Option<String> {
    let folder = |file: usize| paths::folder(files.name(file));
    let all = compose::projects(files).into_iter().filter(|it| is_meant(it));
    let project = all.rev().max_by_key(|it| paths::shared_depth(&folder(it[0]), &folder(file)))?;
    let named: String =
        project.iter().map(|it| format!(" -f {}", quoted(files.name(*it)))).collect();
    let (home, own) = (quoted(&folder(project[0])), quoted(files.name(file)));
    Some(drilled(&format!(
        "docker compose --project-directory {home}{named} {option} {own} config"
    )))
}
