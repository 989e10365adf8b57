//! Recognises each file by its content, and hands it to the reader of its format.

mod client;
mod cloud_formation;
mod commands;
mod compose;
mod connect;
mod containers;
pub(crate) mod deciding;
pub(crate) mod ensemble;
mod groups;
mod helm;
mod image;
mod kubernetes;
mod listeners;
mod listing;
mod log;
mod msk;
pub(crate) mod others;
mod programs;
mod properties;
mod quarkus;
mod reassignment;
mod script;
pub(crate) mod server;
mod spring;
mod strimzi;
mod terraform;

pub(crate) use connect::DEBEZIUM;
pub(crate) use helm::{is_values_file, value_until_23};
pub(crate) use quarkus::SMALLRYE;

use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{File, Format, Place};
use crate::syntax::yaml::{self, Yaml};
use crate::syntax::{self, Entry, hcl, shell};
use crate::{FILE_MAX, Input, paths};
use ensemble::Ensemble;
use highwater_scenario::text::has_zero_bytes;

/// No format that is read has longer lines, apart from JSON and from listings that lost their ends.
const LINE_MAX: usize = 1_000_000;

/// The formats whose files refer to each other. They are read when all files are known.
#[derive(Default)]
struct Pending {
    compose: Vec<Yaml>,
    variables: Vec<(usize, Vec<Entry>)>,
    kubernetes: Vec<Yaml>,
    strimzi: Vec<Yaml>,
    /// By document, since each can be a profile.
    spring: Vec<Vec<Entry>>,
    quarkus: Vec<Entry>,
    /// The texts of the files that Compose mounts, or Terraform loads.
    mounted: Vec<(usize, String)>,
    helm: helm::Release,
    msk: cloud_formation::Stack,
    terraform: Vec<Yaml>,
}

/// What a file is by itself, and how it may belong to others.
#[derive(Default)]
pub(crate) struct Outline {
    pub format: Option<Format>,
    /// The paths of the files and the modules that it names.
    pub references: Vec<String>,
    /// The paths of the properties and the scripts that its containers or clusters get.
    pub mounted: Vec<String>,
    /// Compose's services, each with whether it stands by itself.
    pub services: Vec<(String, bool)>,
    /// The Strimzi clusters that its resources are of.
    pub labels: Vec<String>,
    /// Those of them whose `Kafka` it has.
    pub kafkas: Vec<String>,
}

pub(crate) fn outline(input: &Input) -> Outline {
    let (mut reader, mut pending) = (Reader::default(), Pending::default());
    reader.files = vec![File { name: input.name.to_owned(), format: None }];
    let format = recognise(input, Place { file: 0, line: 1 }, &mut reader, &mut pending).ok();
    let named = pending.compose.iter().flat_map(compose::references);
    let named = named.chain(pending.helm.references());
    let named = named.chain(pending.terraform.iter().flat_map(terraform::references));
    let mounted = pending.compose.iter().flat_map(compose::mounted);
    let mounted = mounted.chain(pending.terraform.iter().flat_map(terraform::loaded));
    let label = |resource| strimzi::cluster_of(resource).map(str::to_owned);
    let is_kafka = |resource: &&Yaml| resource.text_at("kind") == Some("Kafka");
    Outline {
        format,
        references: named.map(|path| paths::beside(input.name, &path)).collect(),
        mounted: mounted.map(|path| paths::beside(input.name, &path)).collect(),
        services: pending.compose.iter().flat_map(compose::names).collect(),
        labels: pending.strimzi.iter().filter_map(label).collect(),
        kafkas: pending.strimzi.iter().filter(is_kafka).filter_map(label).collect(),
    }
}

/// The format of a file that counts only by what another does with it, if one mounts it.
pub(crate) fn as_mounted(input: &Input) -> Option<Format> {
    match input.name.ends_with(".sh") {
        true => Some(Format::Commands),
        false => server::is_file(".properties", input.text).then_some(Format::Properties),
    }
}

/// Whether Spring or Quarkus loads a file, by its name.
pub(crate) fn is_application(name: &str) -> bool {
    paths::base(name).starts_with("application")
        && [".properties", ".yml", ".yaml"].iter().any(|it| name.ends_with(it))
}

pub(crate) fn read(inputs: &[Input], reader: &mut Reader) {
    let file = |input: &Input| File { name: input.name.to_owned(), format: None };
    reader.files = inputs.iter().map(file).collect();
    let mut pending = Pending::default();
    let may_mount = inputs.len() > 1 && inputs.iter().any(|it| as_mounted(it).is_some());
    let mounting = inputs.iter().filter(|it| {
        may_mount && ["volumes", "file(", "local_file"].iter().any(|word| it.text.contains(word))
    });
    let mounted: Vec<String> = mounting.flat_map(|it| outline(it).mounted).collect();
    for (file, input) in inputs.iter().enumerate() {
        if mounted.contains(&paths::normal(input.name))
            && let Some(format) = as_mounted(input)
        {
            reader.files[file].format = Some(format);
            pending.mounted.push((file, syntax::clean(input.text)));
            continue;
        }
        match recognise(input, Place { file, line: 1 }, reader, &mut pending) {
            Ok(format) => reader.files[file].format = Some(format),
            Err(problem) => reader.refuse(file, problem),
        }
    }
    compose::read(&pending.compose, &pending.variables, &pending.mounted, reader);
    let has_pods = kubernetes::read(&pending.kubernetes, reader);
    strimzi::read(&pending.strimzi, reader);
    helm::read(pending.helm, reader);
    cloud_formation::read(&pending.msk, reader);
    let has_resources = terraform::read(&pending.terraform, &pending.mounted, reader);
    spring::read(&pending.spring, reader);
    quarkus::read(&pending.quarkus, reader);
    for (file, input) in inputs.iter().enumerate() {
        match reader.files[file].format {
            Some(Format::Kubernetes) if !has_pods => {}
            Some(Format::Terraform) if !has_resources => {}
            _ => continue,
        }
        reader.refuse(file, others::problem(input.name, input.text, true));
    }
}

/// The stricter formats come first: almost any text can be read as properties.
fn recognise(
    input: &Input,
    start: Place,
    reader: &mut Reader,
    pending: &mut Pending,
) -> Result<Format, Problem> {
    if input.text.len() > FILE_MAX {
        return Err(Problem::TooLarge);
    }
    if has_zero_bytes(input.text) {
        return Err(Problem::ZeroBytes);
    }
    if others::is_of_page(input.name, input.text) {
        return Err(Problem::Unrecognised);
    }
    let text = &syntax::clean(input.text);
    if crate::is_script(text) {
        return script::read(text, start, reader).map(|()| Format::Script);
    }
    let is_data = text.trim_start().starts_with(['{', '[']) || text.contains("Topic:");
    if !is_data && text.lines().any(|line| line.len() > LINE_MAX) {
        return Err(Problem::Unrecognised);
    }
    if terraform::is_terraform(input.name, text) {
        pending.terraform.push(hcl::parse(text, start)?);
        return Ok(Format::Terraform);
    }
    // One file can hold the output of several tools.
    let listings = [listing::read, groups::read, reassignment::read];
    if listings.map(|read| read(text, start, reader)).contains(&true) {
        return Ok(Format::Listing);
    }
    if log::read(text, start, reader) {
        return Ok(Format::Log);
    }
    let parsed = yaml::parse(text, start).map_err(|_| Problem::Expands)?;
    if others::is_template(input.name, text)
        && text.contains("kind:")
        && !is_values_file(input.name)
    {
        return Err(Problem::Template);
    }
    if let Some(format) = sort_documents(&parsed.documents, input, pending, reader) {
        parsed.problems.into_iter().for_each(|(place, problem)| reader.note(place, problem));
        read_around_documents(text, start, reader);
        return Ok(format);
    }
    if let Some(problem) = client::in_source_code(text) {
        return Err(problem);
    }
    if commands::read(text, start, reader) | pending.helm.add_command(text, start) {
        return Ok(Format::Commands);
    }
    if let Some(list) = Ensemble::of_file(text, start).filter(|_| is_zookeepers(input.name, text)) {
        reader.named.ensembles.push(list);
        return Ok(Format::ZooKeeper);
    }
    let is_nested = parsed.problems.is_empty() && parsed.documents.iter().any(Yaml::is_nested);
    read_settings(input, text, is_nested, start, reader, pending)
}

/// Reads properties or variables. A file that is nested YAML has neither.
fn read_settings(
    input: &Input,
    text: &str,
    is_nested: bool,
    start: Place,
    reader: &mut Reader,
    pending: &mut Pending,
) -> Result<Format, Problem> {
    let is_other = is_nested || others::is_no_properties(input.name, text);
    let (entries, unreadable) =
        if is_other { Default::default() } else { syntax::properties::parse(text, start) };
    let (problem, variables) =
        (others::problem(input.name, text, is_nested), shell::assignments(text, start));
    let format = if spring::is_spring(&entries)
        || is_beside(input, pending.spring.iter().flatten(), reader)
    {
        pending.spring.extend(spring::documents(entries, text));
        Format::SpringProperties
    } else if quarkus::is_quarkus(&entries) || is_beside(input, &pending.quarkus, reader) {
        pending.quarkus.extend(entries);
        Format::Quarkus
    } else if properties::read(&entries, reader) {
        reader.account_for(&entries);
        Format::Properties
    } else if !variables.is_empty() && problem == Problem::Unrecognised && !is_nested {
        pending.variables.push((start.file, variables));
        Format::Variables
    } else {
        return Err(problem);
    };
    unreadable.into_iter().for_each(|place| reader.note(place, Problem::UnreadableLine));
    Ok(format)
}

/// Whether a file with ZooKeeper's settings has only those, and as they are used.
fn is_zookeepers(name: &str, text: &str) -> bool {
    !others::is_no_properties(name, text)
        && !text.contains("{{")
        && !text.contains("zookeeper.connect")
}

/// Reads the commands of a script that also has here-documents.
fn read_around_documents(text: &str, start: Place, reader: &mut Reader) {
    let Some(documents) = shell::here_documents(text) else { return };
    let lines = text.lines().zip(documents.lines());
    let rest: Vec<&str> = lines.map(|(line, kept)| if line == kept { "" } else { line }).collect();
    commands::read_in_container(&rest.join("\n"), start, &[], reader);
}

/// Whether a file is another one of the application that has these entries. A profile's file can
/// change Kafka's settings without naming Kafka.
fn is_beside<'a>(
    input: &Input,
    entries: impl IntoIterator<Item = &'a Entry>,
    reader: &Reader,
) -> bool {
    let folder = |it: &Entry| paths::folder(&reader.files[it.place.file].name);
    is_application(input.name)
        && entries.into_iter().last().is_some_and(|it| folder(it) == paths::folder(input.name))
}

/// Keeps the documents of a YAML or JSON file for the format that they have.
fn sort_documents(
    documents: &[Yaml],
    input: &Input,
    pending: &mut Pending,
    reader: &mut Reader,
) -> Option<Format> {
    let keep = |into: &mut Vec<Yaml>, found: Vec<Yaml>| {
        into.extend_from_slice(&found);
        !found.is_empty()
    };
    let all = |find: fn(&Yaml) -> Vec<Yaml>| documents.iter().flat_map(find).collect();
    let is_strimzi = keep(&mut pending.strimzi, all(strimzi::resources));
    if keep(&mut pending.kubernetes, all(kubernetes::resources)) || is_strimzi {
        let is_other =
            |it: &&Yaml| strimzi::resources(it).is_empty() && kubernetes::resources(it).is_empty();
        for entries in documents.iter().filter(is_other).map(Yaml::flatten) {
            if entries.iter().any(|it| others::mentions_kafka("", &it.value)) {
                reader.account_for(&entries);
            }
        }
        return Some(if is_strimzi { Format::Strimzi } else { Format::Kubernetes });
    }
    if pending.msk.add(documents) {
        return Some(Format::Msk);
    }
    let projects = documents.iter().filter(|it| compose::is_compose(it));
    if keep(&mut pending.compose, projects.cloned().collect()) {
        return Some(Format::Compose);
    }
    let flat: Vec<Vec<Entry>> = documents.iter().map(Yaml::flatten).collect();
    let is_yaml = !input.name.ends_with(".properties");
    if flat.iter().any(|entries| spring::is_spring(entries))
        || is_yaml && is_beside(input, pending.spring.iter().flatten(), reader)
    {
        pending.spring.extend(flat);
        return Some(Format::SpringYaml);
    }
    if quarkus::is_quarkus(&flat.concat()) || is_yaml && is_beside(input, &pending.quarkus, reader)
    {
        pending.quarkus.extend(flat.concat());
        return Some(Format::Quarkus);
    }
    pending.helm.add_values(flat.concat(), input).then_some(Format::HelmValues)
}
