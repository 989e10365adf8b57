//! Finds the setups among many files, drills each, and writes one report and one patch for all.

mod baseline;
mod compose;
mod cores;
mod kustomize;
mod later;
mod merge;
mod patch;
mod render;
mod unread;
mod workloads;

pub use baseline::Known;
pub use patch::Patch;

use crate::drill::{self, DrillDoubt, DrillReport, Options, UnknownNode};
use crate::formats::ensemble::Ensemble;
use crate::formats::{self, Outline, others};
use crate::reader::{Choice, Reader};
use crate::setup::{Format, Place, Setup, Topic};
use crate::syntax::shell;
use crate::syntax::variables::Shared;
use crate::syntax::yaml::{self, Yaml};
use crate::{Input, Note, Problem, complete, paths};
use cores::Core;
use highwater_scenario::generation::Generation;
use highwater_scenario::text::has_zero_bytes;
use highwater_words::Lang;
use std::collections::{BTreeMap, BTreeSet};
use unread::Unread;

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
    /// Its name in a baseline of version 0.3.0, where all clusters of a folder's workloads had the
    /// name of the first file.
    former_name: String,
    /// Indices of inputs.
    files: Vec<usize>,
    choice: Choice,
    /// Its labels that name no `Kafka`, although the files have one.
    strays: Vec<Note>,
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
    unread: Vec<Unread>,
    /// What the names of all files start with, if they are in one folder.
    root: String,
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

/// Whether a file in a folder is opened, by its name.
pub fn is_wanted(name: &str) -> bool {
    const ENDINGS: &str = ".properties .conf .config .cfg .ini .yml .yaml .json .txt .sh .env \
        .envrc .tf .tfvars .hcl .j2 .tpl .tmpl .gotmpl .template .toml .service makefile \
        dockerfile";
    let name = paths::base(name).to_ascii_lowercase();
    [".env.", "dockerfile.", "zoo.cfg."].iter().any(|start| name.starts_with(start))
        || ENDINGS.split(' ').any(|end| name.ends_with(end))
}

/// Whether a file in a folder is worth a closer look. Most files of a repository are not.
pub fn may_matter(input: &Input) -> bool {
    const MARKS: [&str; 21] = [
        "scaleTargetRef",
        "kubectl ",
        "patches:",
        "ENV ",
        "port: 2181",
        "env:",
        "java ",
        "docker compose ",
        "docker-compose ",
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
    const STARTS: [&str; 5] = [".env", "Chart.", "kustomization", "application", "bootstrap"];
    let name = paths::base(input.name);
    if others::is_of_page(input.name, input.text) {
        return false;
    }
    if has_zero_bytes(input.text) {
        // It can't be read, but only one that may be a setup is worth an error. macOS keeps a
        // file's attributes in `._NAME`.
        let text = &input.text.replace('\0', "");
        return !name.starts_with("._") && may_matter(&Input { name: input.name, text });
    }
    let only_sets = |line: &str| line.is_empty() || line.starts_with('#') || line.contains('=');
    // It can pass a value on, or have another use for a variable that a patch would change.
    let has_variables = (name.ends_with(".sh") || name == "Makefile")
        && [".env", ".sh ", "compose ", "terraform "].iter().any(|it| input.text.contains(it));
    [".tf", ".tfvars", ".tfvars.json", ".hcl", ".env"].iter().any(|end| name.ends_with(end))
        || STARTS.iter().any(|start| name.starts_with(start))
        || formats::is_values_file(name)
        || has_variables
        || Ensemble::of_file(input.text, Place { file: 0, line: 1 }).is_some()
        || name.ends_with(".sh") && input.text.lines().all(only_sets)
        || ["kind: ConfigMap", "kind: Secret", "(id: ", "BrokerNodeGroupInfo"]
            .iter()
            .chain(&MARKS)
            .any(|it| input.text.contains(it))
        || others::mentions_kafka(input.name, input.text)
}

/// The paths of the files that a Compose file, or a call of Compose or Helm, needs.
pub fn references(input: &Input) -> Vec<String> {
    let marks = ["services", "include", "helm", "environment", "aws_msk", "kafka:"];
    let is_plain = marks.iter().all(|it| !input.text.contains(it));
    let outline = if is_plain { Outline::default() } else { formats::outline(input) };
    // A script is often run from the folder above its own.
    let loaded = shell::loaded(input.text, &unread::LOADING).into_iter();
    let loaded = loaded.flat_map(|it| [it.to_owned(), format!("../{it}")]);
    let loaded = loaded.map(|it| paths::beside(input.name, &it)).collect();
    [outline.references, outline.mounted, loaded].concat()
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
            let namesake = self.by_path.get(paths::base(path)).filter(|it| self.is_named(**it));
            self.by_path.get(path).or(namesake)
        };
        let named = self.outlines[file].references.iter().filter_map(find);
        named.copied().filter(move |it| *it != file)
    }

    /// The names of a Compose project's services that run a node or ZooKeeper.
    fn servers(&self, project: &[usize]) -> BTreeSet<String> {
        self.read(&compose::with_references(self, project), &Choice::default()).servers
    }

    /// The first document of a YAML file.
    fn yaml(&self, file: usize) -> Option<Yaml> {
        self.documents(file).into_iter().next()
    }

    fn documents(&self, file: usize) -> Vec<Yaml> {
        let text = crate::clean(self.inputs[file].text);
        yaml::parse(&text, Place { file, line: 1 }).map_or_else(|_| Vec::new(), |it| it.documents)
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
        let (mut cores, unpaired) = cores::find(&files, &overlays.patches);
        let plans = (0..inputs.len()).filter(|file| sources[*file] == Source::Plan);
        cores.iter_mut().for_each(|core| core.files.extend(plans.clone()));
        let groups: Vec<Group> = cores.iter().flat_map(|core| groups(&files, core)).collect();
        let (unread, shared) =
            (unread::find(&files, &groups, &overlays, &unpaired), Shared::of(inputs));
        Survey { inputs, kafka, unread, root: String::new(), groups, sources, shared }
    }

    /// Names the setups from a folder on, so that a baseline fits wherever that folder is.
    pub fn name_from(&mut self, folder: &str) {
        let start = paths::normal(folder) + "/";
        for group in self.groups.iter_mut().filter(|_| start.len() > 1) {
            for name in [&mut group.name, &mut group.former_name] {
                let parts = name.split(" + ").map(|it| it.strip_prefix(&start).unwrap_or(it));
                *name = parts.collect::<Vec<_>>().join(" + ");
            }
        }
        self.root = start;
    }

    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.groups.iter().map(|group| &*group.name)
    }

    /// The names of the files that are part of a setup.
    pub fn files_read(&self) -> BTreeSet<&'a str> {
        self.groups.iter().flat_map(|it| &it.files).map(|file| self.inputs[*file].name).collect()
    }

    /// In the order of [`Survey::names`].
    pub fn setups(&self) -> impl Iterator<Item = Setup> {
        self.groups.iter().map(|group| self.setup(group, self.inputs))
    }

    fn setup(&self, group: &Group, inputs: &[Input]) -> Setup {
        let reader = read(inputs, &group.files, &group.choice, &self.shared);
        let mut setup = complete::complete(reader, self.kafka);
        setup.notes.splice(..0, group.strays.clone());
        setup
    }

    /// Why files that a person named weren't read.
    pub fn errors(&self, lang: Lang) -> Vec<String> {
        let named = self.unread.iter().filter(|it| self.sources[it.file] == Source::Named);
        named
            .map(|it| format!("{}: {}", self.inputs[it.file].name, it.problem.message(lang)))
            .collect()
    }

    /// Whether there is anything to report: a setup, or a file that may be one.
    pub fn has_something(&self) -> bool {
        let mut found = self.unread.iter().filter(|it| self.sources[it.file] != Source::Named);
        !self.groups.is_empty() || found.any(|it| it.weight == others::Weight::Deciding)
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
        let setups: Vec<Setup> = self.setups().collect();
        let is_assumed = |setup: &Setup| setup.has_note(|it| *it == Problem::NoCluster);
        let has_cluster = !setups.iter().all(is_assumed);
        let mut reports = Vec::new();
        for (group, setup) in self.groups.iter().zip(&setups) {
            let name = known.map_or(&*group.name, |it| it.name_of(&group.name, &group.former_name));
            let baseline = known.map(|known| known.of(name, self.groups.len()));
            let options = Options { baseline, ..options.clone() };
            // Clients between several clusters are as safe as those, unless their topics differ.
            let is_usual = |it: &Topic| {
                it.replication_factor.value == 3 || it.replication_factor.origin.place().is_none()
            };
            let is_covered = has_cluster
                && is_assumed(setup)
                && setup.topics.iter().all(is_usual)
                && setup.files.iter().all(|it| it.format != Some(Format::Strimzi));
            let accepts = |doubt: &DrillDoubt| {
                known.is_some_and(|it| it.accepts(doubt, name, self.groups.len()))
            };
            let purpose = drill::Purpose::Survey { is_covered, accepts: &accepts };
            reports.push(drill::report(setup, &group.own(self.inputs), &options, purpose)?);
        }
        let has_room = setups.iter().all(|setup| setup.brokers().count() != 2);
        Ok(merge::all(self, reports, known, has_room, options.lang))
    }
}

/// One for each profile and each cluster that the same files describe.
fn groups(files: &Files, core: &Core) -> Vec<Group> {
    let parent_chart = render::parent_chart(files, &core.files);
    let choice = |profile: &Option<String>, index| Choice {
        profile: profile.clone(),
        cluster: Some(index),
        parent_chart: parent_chart.clone(),
    };
    let plain = files.read(&core.files, &choice(&None, 0));
    let others = plain.profiles.iter().filter(|it| Some(*it) != plain.choice.profile.as_ref());
    let mut groups = Vec::new();
    for profile in [plain.choice.profile.clone()].into_iter().chain(others.cloned().map(Some)) {
        let clusters = match profile == plain.choice.profile {
            true => plain.clusters.clone(),
            false => files.read(&core.files, &choice(&profile, 0)).clusters,
        };
        for index in 0..clusters.len().max(1) {
            // A folder's workloads are read together, and each has the name of its own file.
            let is_pod = |at: &Place| plain.files[at.file].format == Some(Format::Kubernetes);
            let file = |(_, at): &(String, Place)| is_pod(at).then_some(at.file);
            let own = clusters.get(index).and_then(file);
            let path = |file: usize| paths::normal(&plain.files[file].name);
            let shown = own.filter(|_| clusters.len() > 1).unwrap_or(0);
            let mut name = core.name.replacen(&path(0), &path(shown), 1);
            let with = profile.as_ref().map(|it| format!(" --profile {it}")).unwrap_or_default();
            let among = |others: Vec<&(String, Place)>| match clusters.get(index) {
                Some((own, _)) if others.len() > 1 => {
                    let is_unique = others.iter().filter(|it| it.0 == *own).count() == 1;
                    let label = if is_unique { own.clone() } else { (index + 1).to_string() };
                    format!("{with} ({label})")
                }
                _ => with.clone(),
            };
            name += &among(clusters.iter().filter(|it| file(it) == own).collect());
            let former_name = core.name.clone() + &among(clusters.iter().collect());
            let (choice, strays) = (choice(&profile, index), strays(files, &core.files));
            groups.push(Group { name, former_name, files: core.files.clone(), choice, strays });
        }
    }
    groups
}

fn strays(files: &Files, own: &[usize]) -> Vec<Note> {
    let kafkas: BTreeSet<&String> = files.outlines.iter().flat_map(|it| &it.kafkas).collect();
    let stray = |file: &usize| {
        let name = files.outlines[*file].labels.iter().find(|it| !kafkas.contains(it))?.clone();
        let problem = Problem::NoSuchKafka { file: files.name(*file).to_owned(), name };
        Some(Note { place: None, problem })
    };
    own.iter().filter(|_| !kafkas.is_empty()).filter_map(stray).collect()
}
