//! What the readers left over, and what may still decide: a pass waits for these.

use super::{Files, Group, Survey, read};
use crate::formats::deciding::{self, Deciding, Kind};
use crate::setup::{Format, Place, Setup};
use crate::{Note, Problem, paths};
use std::cell::LazyCell;
use std::collections::BTreeSet;

/// Each deciding value that a reader took, with its index of inputs.
pub type Taken = BTreeSet<(usize, Kind, String)>;

impl Survey<'_> {
    pub(super) fn taken(&self) -> Taken {
        let of_group = |group: &Group| {
            let own =
                read(self.inputs, &group.files, &group.choice, &self.shared).taken.into_iter();
            own.map(|(file, kind, value)| (group.files[file], kind, value)).collect::<Vec<_>>()
        };
        self.groups.iter().flat_map(of_group).collect()
    }

    /// A note for each unsafe value in a setup's files that no setup has.
    pub(super) fn untaken(
        &self,
        group: &Group,
        setup: &Setup,
        taken: &LazyCell<Taken, impl FnOnce() -> Taken>,
    ) -> Vec<Note> {
        use Format::{Commands, Compose, Kubernetes, Properties, Quarkus, Strimzi};
        use Format::{SpringProperties, SpringYaml};
        let mut notes = Vec::new();
        for (own, file) in group.files.iter().enumerate() {
            // The readers of the others know every key, or let one file override another.
            let open = [Commands, Compose, Kubernetes, Strimzi, Properties, Quarkus];
            let mut open = open.into_iter().chain([SpringProperties, SpringYaml]);
            if !open.any(|format| setup.files[own].format == Some(format)) {
                continue;
            }
            let all = deciding::find(self.inputs[*file].text);
            let has = |it: &Deciding| taken.contains(&(*file, it.kind, it.value.to_owned()));
            for found in all.iter().filter(|it| it.is_unsafe()) {
                let place = Some(Place { file: own, line: found.line });
                // A service's own variable wins over that of an anchor.
                let is_overridden = setup.files[own].format == Some(Compose)
                    && all.iter().any(|other| other.key == found.key && has(other));
                let is_taken =
                    has(found) || is_overridden || setup.notes.iter().any(|it| it.place == place);
                let problem = Problem::Unsafe { name: found.key.to_owned() };
                notes.extend((!is_taken).then_some(Note { place, problem }));
            }
        }
        notes
    }
}

/// Whether a file that wasn't read may be a layer of Helm's values or Terraform's variables.
pub fn may_be_layer(files: &Files, file: usize, used: &BTreeSet<usize>) -> bool {
    let (name, text) = (paths::base(files.name(file)), files.inputs[file].text);
    let has = |format, is_above: bool| {
        let is_near = |it: &usize| paths::is_within(&files.folder(file), &files.folder(*it));
        let mut own = used.iter().filter(|it| files.outlines[**it].format == Some(format));
        own.any(|it| !is_above || is_near(it))
    };
    let is_values = |line: &str| ["kafka:", "controller:", "broker:"].contains(&line.trim_end());
    match name {
        "terragrunt.hcl" => text.contains("inputs") && has(Format::Terraform, false),
        _ if name.ends_with(".tfvars.json") => has(Format::Terraform, true),
        _ => {
            text.contains("replicaCount:")
                && text.lines().any(is_values)
                && has(Format::HelmValues, true)
        }
    }
}
