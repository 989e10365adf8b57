//! Internal, and no part of the released interface: finds the setups among many files, drills each,
//! and writes one report and one patch for all.

mod compose;
mod cores;
mod kustomize;
mod leftovers;
mod merge;
mod patch;

pub use merge::Known;
pub use patch::Patch;

use crate::drill::{self, DrillReport, Options, UnknownNode};
use crate::formats::{self, Outline, others};
use crate::reader::{Choice, Reader};
use crate::setup::{Format, Setup};
use crate::syntax::variables::Shared;
use crate::{Input, Note, Problem, complete, paths};
use cores::Core;
use highwater_scenario::generation::Generation;
use highwater_words::Lang;
use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

/// How a file got among the others.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    /// A person named it.
    Named,
    /// It is in a folder that a person named.
    Found,
    /// Another file names it.
    Referenced,
    /// It is a reassignment to try on every setup.
    Plan,
}

/// The files of one setup.
#[derive(Clone, Debug)]
struct Group {
    name: String,
    /// Indices of inputs.
    files: Vec<usize>,
    choice: Choice,
}

impl Group {
    fn own<'a>(&self, inputs: &[Input<'a>]) -> Vec<Input<'a>> {
        self.files.iter().map(|file| inputs[*file]).collect()
    }
}

pub struct Survey<'a> {
    inputs: &'a [Input<'a>],
    kafka: Option<Generation>,
    groups: Vec<Group>,
    /// The files that are about Kafka or were named, and are in no setup.
    unread: Vec<(usize, Note)>,
    sources: &'a [Source],
    shared: Shared,
}

/// What the files of a survey are by themselves.
struct Files<'a> {
    inputs: &'a [Input<'a>],
    sources: &'a [Source],
    outlines: Vec<Outline>,
    by_path: BTreeMap<String, usize>,
}

/// For files without a word on how they came: with a folder in its name, a file was found there.
pub fn sources(inputs: &[Input]) -> Vec<Source> {
    let is_folder = inputs.len() > 1 && inputs.iter().all(|it| !paths::folder(it.name).is_empty());
    vec![if is_folder { Source::Found } else { Source::Named }; inputs.len()]
}

/// Whether a file in a folder is worth a closer look. Most files of a repository are not.
pub fn may_matter(input: &Input) -> bool {
    const MARKS: [&str; 12] = [
        "services:",
        "include:",
        "eplicaCount",
        "kraft",
        "Topic:",
        "\"partitions\"",
        "acks",
        "replica",
        "broker.id",
        "group.id",
        "mp.messaging",
        "CURRENT-OFFSET",
    ];
    let name = paths::base(input.name);
    [".tf", ".tfvars", ".tfvars.json", ".hcl", ".env"].iter().any(|end| name.ends_with(end))
        || ["kustomization", "application", "bootstrap"].iter().any(|start| name.starts_with(start))
        || formats::is_values_file(name)
        // It can have another use for a variable that a patch would change.
        || (name.ends_with(".sh") || name == "Makefile") && input.text.contains(".env")
        || ["kind: ConfigMap", "(id: ", "BrokerNodeGroupInfo"]
            .iter()
            .chain(&MARKS)
            .any(|it| input.text.contains(it))
        || others::mentions_kafka(input.name, input.text)
}

/// The paths of the files that a Compose file or a call of Helm needs beside itself.
pub fn references(input: &Input) -> Vec<String> {
    let is_plain =
        ["services", "include", "helm", "environment"].iter().all(|it| !input.text.contains(it));
    if is_plain { Vec::new() } else { formats::outline(input).references }
}

impl Files<'_> {
    fn name(&self, file: usize) -> &str {
        self.inputs[file].name
    }

    fn is_named(&self, file: usize) -> bool {
        self.sources[file] == Source::Named
    }

    /// Files that were named together count as being in one folder.
    fn folder(&self, file: usize) -> String {
        if self.is_named(file) { String::new() } else { paths::folder(self.name(file)) }
    }

    fn of_format(&self, format: Format) -> impl Iterator<Item = usize> {
        (0..self.inputs.len()).filter(move |file| self.outlines[*file].format == Some(format))
    }

    /// The files that one names. A pasted file has no folder, so its name is enough.
    fn named_by(&self, file: usize) -> impl Iterator<Item = usize> {
        let find = |path: &String| {
            self.by_path
                .get(path)
                .or(self.by_path.get(paths::base(path)).filter(|it| self.is_named(**it)))
        };
        self.outlines[file]
            .references
            .iter()
            .filter_map(find)
            .copied()
            .filter(move |it| *it != file)
    }

    fn read(&self, files: &[usize], choice: &Choice) -> Reader {
        read(self.inputs, files, choice, &Shared::default())
    }
}

fn read(inputs: &[Input], files: &[usize], choice: &Choice, shared: &Shared) -> Reader {
    let mut reader = Reader::default();
    reader.choice = choice.clone();
    reader.shared = shared.clone();
    formats::read(&files.iter().map(|file| inputs[*file]).collect::<Vec<_>>(), &mut reader);
    reader
}

impl<'a> Survey<'a> {
    /// `sources` has one item for each input. `kafka` replaces the version that the files name.
    pub fn new(inputs: &'a [Input<'a>], sources: &'a [Source], kafka: Option<Generation>) -> Self {
        let outlines = inputs.iter().map(formats::outline).collect();
        let by_path = (0..inputs.len()).map(|file| (paths::normal(inputs[file].name), file));
        let files = Files { inputs, sources, outlines, by_path: by_path.collect() };
        let overlays = kustomize::Overlays::find(&files);
        let mut cores = cores::find(&files, &overlays.patches);
        let plans = (0..inputs.len()).filter(|file| sources[*file] == Source::Plan);
        cores.iter_mut().for_each(|core| core.files.extend(plans.clone()));
        let groups: Vec<Group> = cores.iter().flat_map(|core| groups(&files, core)).collect();
        let used: BTreeSet<usize> = groups.iter().flat_map(|it| &it.files).copied().collect();
        let overlaid = overlays.changing(&used);
        let unread = (0..inputs.len()).filter(|it| !used.contains(it)).filter_map(|file| {
            let (Input { name, text }, place) =
                (inputs[file], Some(crate::Place { file, line: 0 }));
            let is_own = files.outlines[file].format == Some(Format::Script)
                || text.contains("\"not_judged\"")
                || paths::base(name).starts_with("kustomization.") && !text.contains("helmCharts");
            let problem = match files.is_named(file) {
                _ if overlaid.contains(&file) => Problem::Overlay,
                false if leftovers::may_be_layer(&files, file, &used) => Problem::Layer,
                false if is_own || overlays.patches.contains(&file) => return None,
                false if !others::mentions_kafka(name, text) => return None,
                _ => {
                    let mut notes =
                        files.read(&[file], &Choice::default()).take_notes().into_iter();
                    notes.find(Note::is_error).map_or(Problem::Unrecognised, |note| note.problem)
                }
            };
            Some((file, Note { place, problem }))
        });
        Survey {
            inputs,
            kafka,
            unread: unread.collect(),
            groups,
            sources,
            shared: Shared::of(inputs),
        }
    }

    /// Names the setups from a folder on, so that a baseline fits wherever that folder is.
    pub fn name_from(&mut self, folder: &str) {
        let start = paths::normal(folder) + "/";
        for group in self.groups.iter_mut().filter(|_| start.len() > 1) {
            let parts = group.name.split(" + ").map(|it| it.strip_prefix(&start).unwrap_or(it));
            group.name = parts.collect::<Vec<_>>().join(" + ");
        }
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.groups.iter().map(|group| &*group.name)
    }

    /// The names of the files that are part of a setup.
    pub fn files_read(&self) -> BTreeSet<&'a str> {
        self.groups.iter().flat_map(|it| &it.files).map(|file| self.inputs[*file].name).collect()
    }

    /// `None` if the files have no setup at all.
    pub fn first(&self) -> Option<Setup> {
        Some(self.setup(self.groups.first()?, self.inputs))
    }

    fn setup(&self, group: &Group, inputs: &[Input]) -> Setup {
        complete::complete(read(inputs, &group.files, &group.choice, &self.shared), self.kafka)
    }

    /// Why files that a person named weren't read.
    pub fn errors(&self, lang: Lang) -> Vec<String> {
        let named = self.unread.iter().filter(|(file, _)| self.sources[*file] == Source::Named);
        named.map(|(file, note)| self.message(*file, note, lang)).collect()
    }

    fn message(&self, file: usize, note: &Note, lang: Lang) -> String {
        format!("{}: {}", self.inputs[file].name, note.problem.message(lang))
    }

    /// Whether a file that is in no setup keeps the whole from passing.
    fn is_in_the_way(&self, file: usize, note: &Note) -> bool {
        let Input { name, text } = self.inputs[file];
        self.sources[file] == Source::Named
            || matches!(note.problem, Problem::Overlay | Problem::Layer)
            || others::may_decide(name, text)
    }

    /// Whether there is anything to report: a setup, or a file that may be one.
    pub fn has_something(&self) -> bool {
        let is_found = |file: &usize| self.sources[*file] != Source::Named;
        !self.groups.is_empty()
            || self.unread.iter().any(|(file, it)| is_found(file) && self.is_in_the_way(*file, it))
    }

    /// Drills every setup. `known` takes the place of the baseline in `options`.
    ///
    /// # Errors
    /// If [`Options::down`] names a node that a setup doesn't have.
    pub fn drill(
        &self,
        options: &Options,
        known: Option<&Known>,
    ) -> Result<DrillReport, UnknownNode> {
        let (mut reports, taken) = (Vec::new(), LazyCell::new(|| self.taken()));
        for group in &self.groups {
            let baseline = known.map(|known| known.of(&group.name, self.groups.len()));
            let options = Options { baseline, ..options.clone() };
            let (mut setup, own) = (self.setup(group, self.inputs), group.own(self.inputs));
            let mut report = drill::drill(&setup, &own, &options)?;
            let is_clear = report.findings.is_empty() && report.cannot_tell.is_empty();
            let open = if is_clear { self.untaken(group, &setup, &taken) } else { Vec::new() };
            if !open.is_empty() {
                setup.notes.extend(open);
                report = drill::drill(&setup, &own, &options)?;
            }
            reports.push(report);
        }
        Ok(merge::all(self, reports, options.lang))
    }
}

/// One for each profile and each cluster that the same files describe.
fn groups(files: &Files, core: &Core) -> Vec<Group> {
    let first = Choice { profile: None, cluster: Some(0) };
    let plain = files.read(&core.files, &first);
    let others = plain.profiles.iter().filter(|it| Some(*it) != plain.choice.profile.as_ref());
    let mut groups = Vec::new();
    for profile in [plain.choice.profile.clone()].into_iter().chain(others.cloned().map(Some)) {
        let clusters = match profile == plain.choice.profile {
            true => plain.clusters.clone(),
            false => {
                files.read(&core.files, &Choice { profile: profile.clone(), ..first }).clusters
            }
        };
        for index in 0..clusters.len().max(1) {
            let mut name = core.name.clone();
            name.extend(profile.iter().map(|profile| format!(" --profile {profile}")));
            name.extend(clusters.get(index).filter(|_| clusters.len() > 1).map(|own| {
                let is_unique = clusters.iter().filter(|it| *it == own).count() == 1;
                if is_unique { format!(" ({own})") } else { format!(" ({})", index + 1) }
            }));
            let choice = Choice { profile: profile.clone(), cluster: Some(index) };
            groups.push(Group { name, files: core.files.clone(), choice });
        }
    }
    groups
}
