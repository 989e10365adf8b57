//! Which Compose files make a project together.

use super::Files;
use super::cores::by_folder;
use crate::formats::{self, deciding, others};
use crate::paths;
use crate::setup::Format;
use std::collections::BTreeSet;

/// Each project's files as `-f` would name them.
pub(crate) fn projects(files: &Files) -> Vec<Vec<usize>> {
    let all: Vec<usize> = files.of_format(Format::Compose).collect();
    let included: BTreeSet<usize> = all.iter().flat_map(|file| files.named_by(*file)).collect();
    // Files that name each other in a circle are projects all the same.
    let is_root = |file: &usize| {
        !included.contains(file)
            || with_references(files, &[*file])
                .iter()
                .any(|it| files.named_by(*it).any(|named| named == *file))
    };
    let folders = by_folder(files, all.into_iter().filter(is_root));
    folders.into_values().flat_map(|own| in_folder(files, own)).collect()
}

fn stem<'a>(files: &'a Files, file: usize) -> &'a str {
    let name = paths::base(files.name(file));
    name.trim_start_matches("docker-").trim_end_matches(".yaml").trim_end_matches(".yml")
}

fn in_folder(files: &Files, mut own: Vec<usize>) -> Vec<Vec<usize>> {
    let services = |file: usize| files.outlines[file].services.iter();
    let is_named = files.is_named(own[0]);
    own.sort_by_key(|file| !is_named && stem(files, *file) != "compose");
    let mut projects: Vec<Vec<usize>> = Vec::new();
    for file in own {
        let has = |project: &Vec<usize>, name: &str, is_whole: bool| {
            project.iter().flat_map(|it| services(*it)).any(|it| it.0 == name && it.1 >= is_whole)
        };
        let changes = |it: &Vec<usize>| {
            services(file).any(|(name, is_whole)| !is_whole && has(it, name, false))
        };
        let repeats = |it: &Vec<usize>| {
            services(file).any(|(name, is_whole)| *is_whole && has(it, name, true))
        };
        let is_override = stem(files, file).ends_with(".override");
        match projects.iter().position(changes).or(projects.first().map(|_| 0)) {
            Some(base)
                if is_override
                    || is_named && (changes(&projects[base]) || !repeats(&projects[base])) =>
            {
                projects[base].push(file);
            }
            // Compose reads the override only if no file is named.
            Some(base) if changes(&projects[base]) => projects.push(vec![projects[base][0], file]),
            _ => projects.push(vec![file]),
        }
    }
    projects
}

/// The files with those that they name, and that these name.
pub(crate) fn with_references(files: &Files, own: &[usize]) -> Vec<usize> {
    let (mut all, mut next) = (own.to_vec(), 0);
    while let Some(file) = all.get(next).copied() {
        // Helm's values need have nothing that gives their format away.
        let is_command = files.outlines[file].format == Some(Format::Commands);
        let named =
            files.named_by(file).filter(|it| is_command || files.outlines[*it].format.is_some());
        let mounted =
            files.outlines[file].mounted.iter().filter_map(|it| files.by_path.get(it)).copied();
        let is_kafkas = |it: &usize| {
            formats::as_mounted(&files.inputs[*it]).is_some()
                || files.outlines[*it].format == Some(Format::Properties)
        };
        for named in named.chain(mounted.filter(is_kafkas)) {
            all.extend((!all.contains(&named)).then_some(named));
        }
        next += 1;
    }
    all
}

/// The files for `--env-file`, such as `.env.prod`, that can change a project's result.
pub(crate) fn environments(files: &Files, own: &[usize]) -> Vec<usize> {
    let texts = || own.iter().map(|file| files.inputs[*file].text);
    let variables = deciding::variables(texts());
    let is_passed_on = |key: &str| {
        let is_alone = |line: &str| line.trim_matches([' ', '-', ':']) == key;
        deciding::kind(key).is_some() && texts().flat_map(str::lines).any(is_alone)
    };
    let is_other = |file: &usize| {
        let (name, mut keys) = (files.name(*file), deciding::assigned(files.inputs[*file].text));
        paths::base(name).contains(".env")
            && paths::base(name) != ".env"
            && !others::is_example(name)
            && !own.contains(file)
            && paths::is_within(&files.folder(*file), &files.folder(own[0]))
            && keys.any(|key| variables.contains(key) || is_passed_on(key))
            && !files.of_format(Format::Compose).any(|it| files.named_by(it).any(|it| it == *file))
    };
    files.of_format(Format::Variables).filter(is_other).collect()
}
