//! Amazon MSK in CloudFormation's resources, and in the output of `aws kafka describe-cluster` and
//! `describe-configuration-revision`.

use super::msk::{self, Cluster, Configuration};
use crate::reader::Reader;
use crate::setup::Notation;
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, properties};
use base64::Engine;
use highwater_scenario::text::Text;
use std::collections::BTreeMap;

const RUNNING_REVISION: &str = "CurrentBrokerSoftwareInfo.ConfigurationRevision";

/// What all files say of MSK.
#[derive(Default)]
pub(crate) struct Stack {
    /// Each with its name in a template. What the tool prints has none.
    resources: Vec<(String, Yaml)>,
    /// The defaults of CloudFormation's parameters, by what refers to them: `${Name}`.
    parameters: BTreeMap<String, Entry>,
}

impl Stack {
    /// False if the documents have nothing of MSK's.
    pub(crate) fn add(&mut self, documents: &[Yaml]) -> bool {
        let found: Vec<_> = documents.iter().flat_map(resources).collect();
        let parameters =
            documents.iter().filter(|_| !found.is_empty()).filter_map(|it| it.get("Parameters"));
        for (name, parameter) in parameters.flat_map(Yaml::pairs) {
            self.parameters
                .extend(parameter.entry_at("Default").map(|it| (format!("${{{name}}}"), it)));
        }
        self.resources.extend_from_slice(&found);
        !found.is_empty()
    }

    /// The entry, or the default of the parameter that it refers to.
    fn resolved(&self, entry: Entry) -> Entry {
        match self.parameters.get(&entry.value) {
            Some(default) => {
                let (name, place) = (entry.value.trim_matches(['$', '{', '}']), default.place);
                let default_of = Some(name.to_owned());
                let source = Entry { place, default_of, ..entry.with_value(&default.value) };
                entry.following(name, &source)
            }
            None => entry,
        }
    }
}

/// The maps in a document that describe a cluster or a configuration.
fn resources(document: &Yaml) -> Vec<(String, Yaml)> {
    let declared = document.get("Resources").map_or(&[][..], Yaml::pairs).iter();
    let declared = declared.filter_map(|(name, it)| Some((&**name, it.get("Properties")?)));
    let printed = ["ClusterInfo", "ClusterInfo.Provisioned"].map(|path| document.at(path));
    let all = declared.chain(printed.into_iter().flatten().chain([document]).map(|it| ("", it)));
    let is_own = |(_, map): &(&str, &Yaml)| {
        map.get("BrokerNodeGroupInfo").or(map.get("ServerProperties")).is_some()
    };
    all.filter(is_own).map(|(name, map)| (name.to_owned(), map.clone())).collect()
}

pub(crate) fn read(stack: &Stack, reader: &mut Reader) {
    let configuration = |resource: &Yaml| {
        let text = resource.entry_at("ServerProperties")?;
        // The API returns it in Base64, on one line.
        let decoded = base64::engine::general_purpose::STANDARD.decode(&text.value).ok();
        let decoded = decoded.map(|bytes| Text::decode(&bytes).normalized());
        let (mut entries, _) =
            properties::parse(decoded.as_ref().unwrap_or(&text.value), text.place);
        entries.iter_mut().filter(|_| decoded.is_some()).for_each(|entry| entry.place = text.place);
        let entries = entries.into_iter().map(|entry| stack.resolved(entry)).collect();
        Some(Configuration { text, entries })
    };
    let all = stack.resources.iter().filter_map(|(name, it)| Some((name, configuration(it)?)));
    let all: Vec<(&String, Configuration)> = all.collect();
    let mut clusters = Vec::new();
    for (_, resource) in
        stack.resources.iter().filter(|it| it.1.get("BrokerNodeGroupInfo").is_some())
    {
        let uses = resource.get("ConfigurationInfo").map_or(Vec::new(), Yaml::flatten);
        let words = || uses.iter().flat_map(|it| it.value.split(|c: char| !c.is_alphanumeric()));
        // A printed configuration has no name, so each cluster takes the next one.
        let printed = all.iter().filter(|it| it.0.is_empty()).take(clusters.len() + 1).last();
        let named = all.iter().find(|it| !it.0.is_empty() && words().any(|word| word == it.0));
        let configuration = named.or(printed).map(|it| it.1.clone());
        clusters.push(Cluster { configuration, ..cluster(resource, stack) });
    }
    let values = |path| Vec::from_iter(stack.resources.iter().filter_map(|it| it.1.text_at(path)));
    let (running, printed) = (values(RUNNING_REVISION), values("Revision"));
    reader.is_printed |= !running.is_empty() && (printed.is_empty() || printed == running);
    let are_spare = clusters.iter().all(|it| it.configuration.is_none());
    let spare = all.into_iter().filter(|_| are_spare).map(|it| it.1).collect();
    msk::read(&clusters, spare, Notation::Msk, reader);
}

fn cluster(resource: &Yaml, stack: &Stack) -> Cluster {
    let entry = |path: &str| Some(stack.resolved(resource.entry_at(path)?));
    let uses = ["ConfigurationInfo", "CurrentBrokerSoftwareInfo.ConfigurationArn"];
    let subnets = resource.at("BrokerNodeGroupInfo.ClientSubnets");
    Cluster {
        name: resource.text_at("ClusterName").unwrap_or_default().to_owned(),
        place: resource.place,
        version: entry("KafkaVersion").or(entry("CurrentBrokerSoftwareInfo.KafkaVersion")),
        brokers: entry("NumberOfBrokerNodes"),
        subnets: subnets.map(|list| (list.items().len(), list.place)),
        instance: entry("BrokerNodeGroupInfo.InstanceType"),
        storage_mode: entry("StorageMode"),
        uses_configuration: uses.iter().find_map(|path| Some(resource.at(path)?.place)),
        configuration: None,
        revision: revision(resource).map(|it| stack.resolved(it)),
    }
}

/// The texts of a function such as `Fn::GetAtt` are one value.
fn revision(cluster: &Yaml) -> Option<Entry> {
    let paths = ["ConfigurationInfo.Revision", RUNNING_REVISION];
    let node = paths.iter().find_map(|path| cluster.at(path))?;
    let texts: Vec<String> = node.flatten().into_iter().map(|it| it.value).collect();
    Some(Entry::new("Revision", &texts.join("."), node.place))
}
