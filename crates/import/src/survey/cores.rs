//! Which files describe a cluster together, and which clients and topics belong to it.

use super::{Files, Source, compose, workloads};
use crate::formats::{self, others};
use crate::reader::{Choice, Reader};
use crate::setup::{ClientKind, Format, Origin, Roles};
use crate::{Problem, paths};
use std::collections::{BTreeMap, BTreeSet};

/// Files that belong together, with what they say.
#[derive(Clone)]
pub(crate) struct Core {
    pub name: String,
    pub files: Vec<usize>,
    folder: String,
    format: Format,
    is_named: bool,
    /// Whether they describe brokers, and not only clients or topics.
    is_cluster: bool,
    /// The ids of the nodes that have their settings here.
    ids: BTreeSet<u32>,
    peers: BTreeSet<String>,
    brokers: u32,
    /// The topics that they create or list, with their replicas.
    topics: BTreeMap<String, u32>,
    labels: Vec<String>,
    has_weak_producer: bool,
    uses_zookeeper: bool,
}

impl Core {
    /// `None` if the files say nothing about Kafka. The first `shown` of them give the name.
    fn of(files: &Files, own: Vec<usize>, shown: usize) -> Option<Core> {
        let reader = files.read(&own, &Choice::default());
        let format = reader.files[0].format?;
        let described = reader.nodes.values().filter(|node| node.is_described);
        let all = reader.nodes.values().chain(&reader.unnumbered);
        let brokers = all.filter(|node| node.roles.value != Roles::Controller);
        let created =
            reader.topics.iter().filter(|it| it.replication_factor.origin != Origin::Assumed);
        let producers = reader.clients.iter().filter(|it| it.kind == ClientKind::Producer);
        let mut acks = producers.filter_map(|client| client.settings.get("acks"));
        let is_pool = format == Format::Strimzi && reader.clusters.is_empty();
        let names = own[..shown].iter().map(|file| paths::normal(files.name(*file)));
        Some(Core {
            name: Vec::from_iter(names).join(" + "),
            folder: files.folder(own[0]),
            format,
            is_named: files.is_named(own[0]),
            is_cluster: is_cluster(&reader) && !is_pool,
            ids: described.map(|node| node.id.value).collect(),
            brokers: brokers.count() as u32,
            topics: created.map(|it| (it.name.clone(), it.replication_factor.value)).collect(),
            labels: own.iter().flat_map(|file| files.outlines[*file].labels.clone()).collect(),
            has_weak_producer: acks.any(|acks| acks.value != "all"),
            uses_zookeeper: !reader.named.zookeepers.is_empty(),
            peers: reader.peers,
            files: own,
        })
    }

    /// Whether it is one of the files that a cluster has several of: a node's, or a listing.
    fn is_loose(&self) -> bool {
        let is_configuration = self.format == Format::Msk && self.ids.is_empty();
        is_configuration
            || matches!(self.format, Format::Properties | Format::Listing | Format::Log)
    }

    fn contradicts(&self, other: &Core) -> bool {
        let has_peers = !self.peers.is_empty() && !other.peers.is_empty();
        let are_listings = self.format == Format::Listing && other.format == Format::Listing;
        self.is_loose() == other.is_loose() && !self.ids.is_disjoint(&other.ids)
            || has_peers && self.peers.is_disjoint(&other.peers)
            || are_listings && !self.is_named && self.repeats(other)
    }

    fn repeats(&self, other: &Core) -> bool {
        other.topics.keys().any(|topic| self.topics.contains_key(topic))
    }

    fn take(&mut self, other: &Core) {
        let new: Vec<usize> =
            other.files.iter().copied().filter(|it| !self.files.contains(it)).collect();
        self.files.extend(new);
        self.ids.extend(&other.ids);
        self.peers.extend(other.peers.iter().cloned());
        self.brokers += other.brokers;
        self.uses_zookeeper |= other.uses_zookeeper;
        self.topics.extend(other.topics.clone());
    }
}

pub(crate) fn is_cluster(reader: &Reader) -> bool {
    reader.home.is_some()
        || !reader.nodes.is_empty()
        || !reader.unnumbered.is_empty()
        || reader.may_have_nodes()
}

/// Each setup's files, in the order of their names, and the files whose cluster isn't known.
pub(crate) fn find(
    files: &Files,
    patches: &BTreeSet<usize>,
) -> (Vec<Core>, BTreeMap<usize, Problem>) {
    let (clusters, parts): (Vec<Core>, Vec<Core>) =
        pieces(files, patches).into_iter().partition(|it| it.is_cluster);
    let (loose, mut cores): (Vec<Core>, Vec<Core>) = clusters.into_iter().partition(Core::is_loose);
    join(loose, &mut cores);
    let (ensembles, parts): (Vec<Core>, Vec<Core>) =
        parts.into_iter().partition(|it| it.format == Format::ZooKeeper);
    ensembles.iter().for_each(|ensemble| attach_ensemble(ensemble, &mut cores));
    let unpaired = attach(parts, &mut cores);
    // Of files that were named, the later one counts.
    cores.iter_mut().filter(|core| core.is_named).for_each(|core| core.files.sort_unstable());
    cores.sort_by_cached_key(|core| (!core.is_named).then(|| core.name.clone()));
    (cores, unpaired)
}

/// The files that mean something only together, and then every other file by itself.
fn pieces(files: &Files, patches: &BTreeSet<usize>) -> Vec<Core> {
    let named = |format| files.of_format(format).filter(|file| files.is_named(*file));
    let mut sets: Vec<(Vec<usize>, usize)> = Vec::new();
    for project in compose::projects(files) {
        let mut own = compose::with_references(files, &project);
        own.extend(named(Format::Variables).filter(|it| !own.contains(it)).collect::<Vec<_>>());
        for other in compose::environments(files, &own) {
            // It takes the place of `.env`, which a service can still name.
            let is_named = own.iter().any(|it| files.inputs[*it].text.contains("env_file"));
            let mut all = own.clone();
            all.retain(|it| {
                is_named
                    || paths::normal(files.name(*it)) != paths::beside(files.name(own[0]), ".env")
            });
            all.insert(project.len(), other);
            sets.push((all, project.len() + 1));
        }
        sets.push((own, project.len()));
    }
    sets.extend(releases(files));
    sets.extend(modules(files).iter().map(|own| (compose::with_references(files, own), 1)));
    let manifests =
        by_folder(files, files.of_format(Format::Kubernetes).filter(|it| !patches.contains(it)));
    sets.extend(
        manifests
            .into_values()
            .flat_map(|own| workloads::of_folder(files, own))
            .map(|own| (own, 1)),
    );
    sets.extend(applications(files).into_iter().map(|own| (own, 1)));
    let mut cores: Vec<Core> =
        sets.into_iter().filter_map(|(own, shown)| Core::of(files, own, shown)).collect();
    let taken: BTreeSet<usize> =
        cores.iter().flat_map(|core| &core.files).chain(patches).copied().collect();
    let is_single = |file: &usize| match files.outlines[*file].format {
        None
        | Some(Format::Compose | Format::Variables | Format::Kubernetes | Format::Terraform) => {
            false
        }
        _ if files.sources[*file] != Source::Found => files.is_named(*file),
        // A script is often made of the files beside it, and a drill's report quotes commands.
        Some(format) => {
            format != Format::Script && !files.inputs[*file].text.contains("\"not_judged\"")
        }
    };
    let singles = (0..files.inputs.len()).filter(|file| !taken.contains(file)).filter(is_single);
    cores.extend(singles.filter_map(|file| Core::of(files, vec![file], 1)));
    cores
}

/// The files of Spring or Quarkus in each folder, and then those of its other profiles.
fn applications(files: &Files) -> Vec<Vec<usize>> {
    let is_kafkas = |file: &usize| {
        matches!(
            files.outlines[*file].format,
            Some(Format::SpringYaml | Format::SpringProperties | Format::Quarkus)
        )
    };
    let is_profile = |file: &usize| {
        formats::is_application(files.name(*file))
            && matches!(files.outlines[*file].format, None | Some(Format::Variables))
    };
    let all = (0..files.inputs.len()).filter(|file| !files.is_named(*file));
    let folders = by_folder(files, all.clone().filter(is_kafkas).chain(all.filter(is_profile)));
    folders.into_values().filter(|own| is_kafkas(&own[0])).collect()
}

pub(crate) fn by_folder(
    files: &Files,
    own: impl Iterator<Item = usize>,
) -> BTreeMap<String, Vec<usize>> {
    let mut folders: BTreeMap<String, Vec<usize>> = BTreeMap::new();
    own.for_each(|file| folders.entry(files.folder(file)).or_default().push(file));
    folders
}

/// Helm's releases: a command with its values, and `values.yaml` alone and below each other file
/// of values beside it. Values that were named together are one release.
fn releases(files: &Files) -> Vec<(Vec<usize>, usize)> {
    let commands =
        files.of_format(Format::Commands).filter(|it| files.inputs[*it].text.contains("helm "));
    let (named, found): (Vec<usize>, Vec<usize>) = commands.partition(|it| files.is_named(*it));
    let mut sets: Vec<_> =
        found.into_iter().map(|it| (compose::with_references(files, &[it]), 1)).collect();
    let taken: BTreeSet<usize> = sets.iter().flat_map(|(own, _)| own.clone()).collect();
    let is_values = |file: &usize| match files.outlines[*file].format {
        None if !formats::is_values_file(files.name(*file)) => false,
        None => !others::is_of_other_chart(files.inputs[*file], &[]),
        format => format == Some(Format::HelmValues),
    };
    let all = (0..files.inputs.len()).filter(is_values).filter(|it| !taken.contains(it));
    for own in by_folder(files, all.chain(named)).into_values() {
        let is_base = |file: &usize| paths::base(files.name(*file)).starts_with("values.");
        let base =
            own.iter().copied().find(|it| is_base(it) && files.outlines[*it].format.is_some());
        let takes = |set: &[usize]| {
            files.read(set, &Choice::default()).files.iter().all(|it| it.format.is_some())
        };
        if files.is_named(own[0]) {
            sets.push((compose::with_references(files, &own), own.len()));
            continue;
        }
        sets.extend(own.into_iter().map(|file| {
            match base.filter(|base| *base != file && takes(&[*base, file])) {
                Some(base) => (vec![base, file], 2),
                None => (vec![file], 1),
            }
        }));
    }
    sets
}

/// Terraform's root modules with the local modules that they call, once for each file of variables
/// that isn't loaded by itself. The file that tells them apart comes first.
fn modules(files: &Files) -> Vec<Vec<usize>> {
    let folders = by_folder(files, files.of_format(Format::Terraform));
    let called = |own: &[usize]| -> Vec<&String> {
        own.iter().flat_map(|it| &files.outlines[*it].references).collect()
    };
    let are_called: BTreeSet<&String> = folders.values().flat_map(|own| called(own)).collect();
    let is_extra = |file: &usize| {
        let name = paths::base(files.name(*file));
        name.ends_with(".tfvars")
            && name != "terraform.tfvars"
            && !name.contains(".auto.")
            && !files.is_named(*file)
    };
    let mut sets = Vec::new();
    for (folder, own) in folders.iter().filter(|(folder, _)| !are_called.contains(folder)) {
        let mut plain: Vec<usize> = own.iter().copied().filter(|it| !is_extra(it)).collect();
        let (mut seen, mut open) = (BTreeSet::from([folder]), called(&plain));
        plain.sort_by_cached_key(|it| {
            let marks = ["\"aws_msk_cluster\"", "\"kafka_topic\"", "module \"", "msk", "kafka"];
            let rank = marks.iter().position(|mark| files.inputs[*it].text.contains(mark));
            (files.name(*it).ends_with("vars"), rank.unwrap_or(marks.len()))
        });
        while let Some(next) = open.pop() {
            let module = folders.get(next).filter(|_| seen.insert(next)).map_or(&[][..], |it| it);
            plain.extend(module);
            open.extend(called(module));
        }
        let below = folders.iter().filter(|(other, all)| {
            paths::is_within(other, folder) && (*other == folder || all.iter().all(is_extra))
        });
        let extras: Vec<usize> = below.flat_map(|(_, all)| all).copied().filter(is_extra).collect();
        if !plain.is_empty() {
            sets.extend(extras.iter().map(|extra| [&[*extra], &plain[..]].concat()));
            sets.extend(extras.is_empty().then_some(plain));
        }
    }
    sets
}

/// Puts the nodes' files of one cluster together, and a listing with the cluster beside it.
fn join(loose: Vec<Core>, cores: &mut Vec<Core>) {
    for own in loose {
        let is_beside = |core: &Core| core.folder == own.folder;
        let only = cores.iter().filter(|core| is_beside(core) && !core.is_loose()).count() == 1;
        let fits = |core: &Core| {
            let is_near = paths::folder(&core.folder) == paths::folder(&own.folder);
            let belongs = match core.is_loose() {
                true => is_beside(core) || is_near && !core.peers.is_disjoint(&own.peers),
                false => {
                    let is_of_msk = core.format == Format::Msk && own.ids.is_empty();
                    only && is_beside(core)
                        && (own.is_named || own.format != Format::Properties || is_of_msk)
                }
            };
            belongs && !core.contradicts(&own)
        };
        match cores.iter().position(fits) {
            Some(index) => cores[index].take(&own),
            None => cores.push(own),
        }
    }
}

/// Gives a file of ZooKeeper to the nearest clusters, if they use ZooKeeper.
fn attach_ensemble(ensemble: &Core, cores: &mut [Core]) {
    let best = cores.iter().map(|core| closeness(core, ensemble)).max();
    let nearest = cores.iter_mut().filter(|core| Some(closeness(core, ensemble)) == best);
    nearest.filter(|core| core.uses_zookeeper).for_each(|core| core.take(ensemble));
}

/// Gives clients and topics to the nearest cluster. Those that are as near to several, or to none,
/// are judged by themselves. Returns the files whose result depends on which cluster is theirs.
fn attach(mut parts: Vec<Core>, cores: &mut Vec<Core>) -> BTreeMap<usize, Problem> {
    let (mut rest, mut variants, mut unpaired): (Vec<Core>, Vec<Core>, BTreeMap<_, _>) =
        Default::default();
    // Node pools come first, so that the clusters have their sizes.
    parts.sort_by_key(|part| part.brokers == 0);
    for part in &parts {
        let is_meant = |core: &Core| {
            part.labels.is_empty() || part.labels.iter().any(|it| core.labels.contains(it))
        };
        let depth = |core: &Core| closeness(core, part);
        let best = cores.iter().filter(|core| is_meant(core)).map(depth).max();
        let mut nearest: Vec<&mut Core> =
            cores.iter_mut().filter(|it| is_meant(it) && Some(depth(it)) == best).collect();
        if part.labels.is_empty() && nearest.iter().any(|core| core.folder != nearest[0].folder) {
            nearest.clear();
        }
        if depends_on_pairing(part, &parts, &nearest) {
            let clusters = Vec::from_iter(nearest.iter().map(|core| &*core.name)).join(", ");
            let problem = Problem::Unpaired { clusters };
            unpaired.extend(part.files.iter().map(|file| (*file, problem.clone())));
            continue;
        }
        // One broker or one replica would hide the loss, and this cluster may not be the client's.
        let is_apart = part.has_weak_producer && !best.is_some_and(|(_, is_within)| is_within);
        let is_alone = nearest.is_empty() || is_apart;
        nearest.into_iter().for_each(|core| add(core, part, &mut variants));
        match rest.first_mut() {
            _ if !is_alone => {}
            Some(first) if first.labels == part.labels => add(first, part, &mut variants),
            _ => rest.push(part.clone()),
        }
    }
    cores.extend(variants.into_iter().chain(rest));
    unpaired
}

fn closeness(core: &Core, part: &Core) -> (usize, bool) {
    (paths::shared_depth(&core.folder, &part.folder), paths::is_within(&part.folder, &core.folder))
}

/// Whether a topic is too wide for only some of several clusters, or is weak in one of two files.
fn depends_on_pairing(part: &Core, all: &[Core], clusters: &[&mut Core]) -> bool {
    let [first, _, ..] = clusters else { return false };
    let is_rival = |it: &&Core| {
        it.labels.first() == part.labels.first() && closeness(first, it) == closeness(first, part)
    };
    part.topics.iter().any(|(name, own)| {
        let fits = |core: &&mut Core| core.brokers == 0 || core.brokers >= *own;
        let mut others = all.iter().filter(is_rival).filter_map(|it| it.topics.get(name));
        clusters.iter().any(fits) && !clusters.iter().all(fits)
            || others.any(|other| other != own && (1..3).contains(other.min(own)))
    })
}

/// Two files that create the same topic are two setups.
fn add(core: &mut Core, part: &Core, variants: &mut Vec<Core>) {
    if part.is_named || !core.repeats(part) {
        return core.take(part);
    }
    let mut variant = Core { name: format!("{} + {}", core.name, part.name), ..core.clone() };
    variant.take(part);
    variants.push(variant);
}
