//! A user's setup as the cluster for a program.

use super::shell;
use crate::failure::Failure;
use crate::source::Source;
use crate::{import, terminal};
use highwater_import::{
    Format, Input, Listener, Note, Origin, Place, Problem, Roles, Settings, Setup, Topic,
};
use highwater_protocol::NodeId;
use highwater_scenario::ast::{Action, NodeRef, Setting, Statement};
use highwater_scenario::{Plan, parse};
use highwater_words::{Lang, texts};
use std::collections::{BTreeMap, BTreeSet};

pub(crate) struct Chosen {
    pub name: String,
    /// Without clients, and without the topics that those would create.
    setup: Setup,
    pub caveats: Vec<String>,
}

impl Chosen {
    /// Of several setups in named files, the first one runs, as in other commands. In a folder,
    /// their order says nothing.
    pub(crate) fn among(
        mut setups: Vec<(String, Setup)>,
        wanted: Option<&str>,
        is_folder: bool,
        lang: Lang,
    ) -> Result<Chosen, Failure> {
        let has_brokers = |(_, setup): &(String, Setup)| {
            setup.notes.iter().all(|note| note.problem != Problem::NoCluster)
        };
        if setups.iter().any(has_brokers) {
            setups.retain(has_brokers);
        }
        let options = setups.iter().map(|(name, _)| format!("--setup {}", terminal::quoted(name)));
        let (x, options) = (texts(lang).cluster, Vec::from_iter(options));
        let help = format!("{}\n    {}", x.choose_setup, options.join("\n    "));
        let is_open = wanted.is_none() && setups.len() > 1;
        if is_open && is_folder {
            return Err(Failure::new(x.which_setup, help));
        }
        let found = setups.into_iter().find(|(name, _)| wanted.is_none_or(|it| it == name));
        let Some((name, mut setup)) = found else {
            return Err(Failure::new(x.no_such_setup(wanted.unwrap_or_default()), help));
        };
        setup.clients.clear();
        setup.topics.retain(Topic::is_provided);
        fit_unknown_image(&mut setup);
        let caveats = Vec::from_iter(is_open.then(|| x.first_setup(&options[1..].join(", "))));
        Ok(Chosen { name, setup, caveats })
    }

    /// Adds a caveat if Compose would take values from the shell.
    pub(crate) fn note_shell_variables(&mut self, inputs: &[Input], lang: Lang) {
        let is_compose = |input: &&Input| {
            let mut files = self.setup.files.iter();
            files.any(|file| file.name == input.name && file.format == Some(Format::Compose))
        };
        let names =
            inputs.iter().filter(is_compose).flat_map(|it| shell::variables_set_for(it.text));
        let (t, names) = (texts(lang), Vec::from_iter(BTreeSet::from_iter(names)));
        if !names.is_empty() {
            self.caveats.push(t.cluster.shell_variables(&names.join(t.verdict.list)));
        }
    }

    /// Leaves out the settings and topics that a script has too. Fails if that names other brokers.
    pub(crate) fn yield_to(&mut self, script: &Source) -> Result<(), Failure> {
        let Setup { nodes, cluster, topics, .. } = &mut self.setup;
        let brokers = nodes.iter().filter(|node| node.roles.value != Roles::Controller);
        let brokers = Vec::from_iter(brokers.map(|node| node.id.value));
        let remove = |from: &mut Settings, set: &[Setting]| {
            from.retain(|own| set.iter().all(|it| it.key.value != own.name));
        };
        for (line, statement) in parse(&script.text).0.statements() {
            let mut named = None;
            match statement {
                Statement::Cluster(set) => {
                    remove(cluster, set);
                    nodes.iter_mut().for_each(|node| remove(&mut node.settings, set));
                }
                Statement::Brokers { ids, settings } => {
                    let is_meant = |id: u32| id.try_into().is_ok_and(|id| ids.value.contains(id));
                    let meant = nodes.iter_mut().filter(|node| is_meant(node.id.value));
                    meant.for_each(|node| remove(&mut node.settings, settings));
                    named = Some(&ids.value);
                }
                Statement::Topic(topic) => topics.retain(|own| own.name != topic.name.value),
                Statement::At { action, .. } => {
                    if let Action::Process { node, .. } | Action::Restart { node, .. } =
                        action.bare()
                        && let NodeRef::Brokers(ids) = &node.value
                    {
                        named = Some(ids);
                    }
                }
                _ => {}
            }
            let mut named = named.into_iter().flat_map(|ids| ids.iter());
            if let Some(id) = named.find(|id| !brokers.contains(&u32::from(*id))) {
                let all = Vec::from_iter(brokers.iter().map(u32::to_string)).join(", ");
                let message = texts(script.lang).cluster.not_in_setup(&id.to_string(), &all);
                return Err(format!("{}:{}: {message}", script.name, line.number).into());
            }
        }
        Ok(())
    }

    /// Its lines of script. Notes that the cluster may not be that of the files become caveats, and
    /// the others are printed.
    pub(crate) fn script(&mut self, lang: Lang) -> String {
        let setup = &self.setup;
        let script = highwater_import::script(setup, highwater_import::Failure::None, lang);
        let is_applications = |place: Place| {
            use Format::{Quarkus, SpringProperties, SpringYaml};
            matches!(setup.files[place.file].format, Some(Quarkus | SpringProperties | SpringYaml))
        };
        let applies = |note: &&Note| match &note.problem {
            Problem::TooFewBrokers { topic, .. } => setup.topics.iter().any(|it| it.name == *topic),
            Problem::Groups | Problem::OneZooKeeper | Problem::Unsafe { .. } => false,
            // No ZooKeeper runs here, wherever the files have it.
            Problem::PartOfCluster { .. } if !setup.is_kraft() => false,
            _ => !note.place.is_some_and(is_applications),
        };
        for note in setup.notes.iter().chain(&script.notes).filter(applies) {
            let message = note.message(&setup.files, lang);
            match is_true_of_kafka(&note.problem) {
                true => import::warn(&message),
                false => self.caveats.push(message),
            }
        }
        script.text
    }

    /// Whether the plan lacks partitions that the setup has.
    pub(crate) fn is_reduced(&self, plan: &Plan) -> bool {
        self.setup.topics.iter().filter(|topic| !topic.is_internal()).any(|topic| {
            let planned = plan.schedule.topics.iter().find(|it| it.name == topic.name);
            planned.is_none_or(|it| u32::from(it.partitions) < topic.partition_count.value)
        })
    }

    /// For each broker, the port at which a program on the host most likely expects it.
    pub(crate) fn ports(&mut self, lang: Lang) -> BTreeMap<NodeId, u16> {
        let (mut ports, mut is_secured) = (BTreeMap::<NodeId, u16>::new(), false);
        for node in self.setup.nodes.iter_mut().filter(|it| it.roles.value != Roles::Controller) {
            let listeners = node.settings.listeners();
            is_secured |= listeners.iter().any(|it| it.is_secured);
            listeners.sort_by_key(|it| (it.published.is_none(), !it.is_local, it.is_secured));
            let on_host = |it: &Listener| it.published.or(it.advertised.filter(|_| it.is_local));
            let is_free = |port: &u16| ports.values().all(|other| other != port);
            let port = listeners.iter().filter_map(on_host).find(is_free);
            ports.extend(node.id.value.try_into().ok().map(NodeId).zip(port));
        }
        self.caveats.extend(is_secured.then(|| texts(lang).cluster.secured.to_owned()));
        ports
    }
}

/// An unknown image may have its own defaults. With Kafka's, fewer than three brokers could have
/// neither groups nor transactions.
fn fit_unknown_image(setup: &mut Setup) {
    let is_unknown = setup.notes.iter().any(|note| note.problem == Problem::UnknownImage);
    if !is_unknown || setup.brokers().count() >= 3 {
        return;
    }
    for name in [
        "offsets.topic.replication.factor",
        "transaction.state.log.replication.factor",
        "transaction.state.log.min.isr",
    ] {
        let (value, origin) = ("1".to_owned(), Origin::Assumed);
        setup.cluster.set(highwater_import::Setting { name, value, origin, written: None });
    }
    setup.notes.retain(|note| !matches!(note.problem, Problem::NoCoordinator { .. }));
}

/// Whether a note is about a flaw that the real cluster has too.
fn is_true_of_kafka(problem: &Problem) -> bool {
    use Problem::*;
    matches!(problem, Ignored { .. } | IgnoredByChart { .. } | IgnoredByStrimzi { .. })
        || matches!(problem, NoVariables { .. } | ForControllers { .. } | NoCoordinator { .. })
}
