//! Amazon MSK in CloudFormation's resources, and in the output of `aws kafka describe-cluster` and
//! `describe-configuration-revision`.

use super::msk::{self, Cluster, Configuration};
use crate::reader::Reader;
use crate::setup::Notation;
use crate::syntax::yaml::Yaml;
use crate::syntax::{Entry, properties};
use base64::Engine;
use std::collections::BTreeMap;

/// What all files say of MSK.
#[derive(Default)]
pub struct Stack {
    resources: Vec<Yaml>,
    /// The defaults of CloudFormation's parameters, by what refers to them: `${Name}`.
    parameters: BTreeMap<String, Entry>,
}

impl Stack {
    /// False if the documents have nothing of MSK's.
    pub fn add(&mut self, documents: &[Yaml]) -> bool {
        let found: Vec<Yaml> = documents.iter().flat_map(resources).collect();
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
                let source = Entry { place: default.place, ..entry.with_value(&default.value) };
                entry.following(entry.value.trim_matches(['$', '{', '}']), &source)
            }
            None => entry,
        }
    }
}

/// The maps in a document that describe a cluster or a configuration.
fn resources(document: &Yaml) -> Vec<Yaml> {
    let declared = document.get("Resources").map_or(&[][..], Yaml::pairs).iter();
    let declared = declared.filter_map(|(_, resource)| resource.get("Properties"));
    let printed = ["ClusterInfo", "ClusterInfo.Provisioned"].map(|path| document.at(path));
    let all = declared.chain(printed.into_iter().flatten()).chain([document]);
    let is_own =
        |map: &&Yaml| map.get("BrokerNodeGroupInfo").or(map.get("ServerProperties")).is_some();
    all.filter(is_own).cloned().collect()
}

pub fn read(stack: &Stack, reader: &mut Reader) {
    let configuration = |resource: &Yaml| {
        let text = resource.entry_at("ServerProperties")?;
        // The API returns it in Base64, on one line.
        let decoded = base64::engine::general_purpose::STANDARD.decode(&text.value).ok();
        let decoded = decoded.map(|bytes| crate::decode(&bytes));
        let (mut entries, _) =
            properties::parse(decoded.as_ref().unwrap_or(&text.value), text.place);
        entries.iter_mut().filter(|_| decoded.is_some()).for_each(|entry| entry.place = text.place);
        let entries = entries.into_iter().map(|entry| stack.resolved(entry)).collect();
        Some(Configuration { text, entries })
    };
    let mut configurations = stack.resources.iter().filter_map(configuration);
    let described = stack.resources.iter().filter(|it| it.get("BrokerNodeGroupInfo").is_some());
    let mut clusters: Vec<Cluster> = described.map(|it| cluster(it, stack)).collect();
    // Each takes the next configuration, and the last one stays for the rest.
    let mut last = None;
    for cluster in &mut clusters {
        last = configurations.next().or(last);
        cluster.configuration.clone_from(&last);
    }
    msk::read(&clusters, configurations.collect(), Notation::Msk, reader);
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
    }
}
