//! What all files together say of variables: which have several uses, and what they are set to.

use super::Entry;
use crate::formats::{deciding, others};
use crate::setup::Place;
use crate::spelling::letters;
use crate::{FILE_MAX, Input, paths};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Lines that only print or check a value.
const READ_ONLY: [&str; 5] = ["#", "echo ", "printf ", "condition ", "error_message "];

#[derive(Clone, Default, Debug)]
pub(crate) struct Shared {
    /// The variables that give their value to keys with different names. A change of one setting
    /// must leave them alone.
    several: Rc<BTreeSet<String>>,
    /// The variables and options that a program may get, each with the name of its file.
    given: Rc<Vec<(String, Entry)>>,
}

impl Shared {
    pub(crate) fn of(inputs: &[Input]) -> Shared {
        let (mut first_keys, mut shared) = (BTreeMap::new(), BTreeSet::new());
        for Input { name: file, text } in inputs.iter().filter(|it| it.text.len() <= FILE_MAX) {
            for (key, variable) in uses(text) {
                let variable = scoped(file, variable);
                if *first_keys.entry(variable.clone()).or_insert(key) != key {
                    shared.insert(variable);
                }
            }
        }
        let is_variable = |key: &str| key.starts_with('-') || !key.contains(char::is_lowercase);
        let of_file = |Input { name, text }: &Input| {
            let own = deciding::pairs(text, Place { file: 0, line: 1 }, is_variable);
            Vec::from_iter(own.into_iter().map(|entry| ((*name).to_owned(), entry)))
        };
        let files =
            inputs.iter().filter(|it| !first_keys.is_empty() && !others::is_example(it.name));
        Shared { several: Rc::new(shared), given: Rc::new(files.flat_map(of_file).collect()) }
    }

    /// What sets a placeholder of Spring or Quarkus: `APP_ACKS` and `-Dapp.acks` are `app.acks`.
    pub(crate) fn setting(
        &self,
        placeholder: &str,
    ) -> impl Iterator<Item = &(String, Entry)> + use<'_> {
        let name = letters(placeholder);
        self.given.iter().filter(move |(_, it)| letters(it.key.trim_start_matches("-D")) == name)
    }

    /// `variable` is a name that `file` refers to, such as `COPIES` or `var.copies`.
    pub(crate) fn contains(&self, file: &str, variable: &str) -> bool {
        self.several.contains(&scoped(file, variable))
    }
}

fn is_terraforms(word: &str) -> bool {
    ["var.", "local.", "each.value."].iter().any(|start| word.starts_with(start))
}

/// Terraform's variables belong to a folder.
fn scoped(file: &str, variable: &str) -> String {
    if is_terraforms(variable) { paths::beside(file, variable) } else { variable.to_owned() }
}

/// Each key with the variable that it refers to: `$NAME`, `${NAME}`, Terraform's `var.name`,
/// CloudFormation's `Ref`, or a `key` of a ConfigMap.
pub(crate) fn uses(text: &str) -> Vec<(&str, &str)> {
    let (mut found, mut key, mut previous) = (Vec::new(), "", "");
    let mut name_in_capitals = "";
    let is_part = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    let lines = text.lines().map(str::trim_start);
    for line in lines.filter(|line| !READ_ONLY.iter().any(|start| line.starts_with(start))) {
        let mut at = 0;
        for piece in line.split_inclusive(|c| !is_part(c)) {
            let (before, word) = (&line[..at], piece.trim_end_matches(|c| !is_part(c)));
            at += piece.len();
            match previous {
                _ if word.is_empty() => continue,
                _ if is_terraforms(word) => found.push((key, word)),
                _ if before.ends_with('$') || before.ends_with("${") => {
                    found.extend(word.split(['-', '.']).next().map(|name| (key, name)));
                }
                "Ref" => found.push((key, word)),
                "key" => found.push((name_in_capitals, word)),
                "name" if !word.contains(char::is_lowercase) => name_in_capitals = word,
                _ if word != "Ref" => key = word,
                _ => {}
            }
            previous = word;
        }
    }
    found
}
