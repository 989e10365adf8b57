//! Which value a broker describes for a setting, and where it comes from (class `ConfigHelper`).

use super::brokers::{self, Type};
use super::program;
use crate::call::{HOST, State};
use highwater_protocol::NodeId;
use highwater_protocol::metadata::{ConfigKey, ConfigResource, MetadataImage, ValueKind};
use highwater_protocol::throttle::written;

/// Kafka's numbers for where a value comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Source {
    Topic = 1,
    Broker,
    Cluster,
    File,
    Default,
    Group = 8,
}

/// The first that has a value counts.
const OF_BROKER: [Source; 4] = [Source::Broker, Source::Cluster, Source::File, Source::Default];

/// A setting's name, its value and where that comes from.
pub(super) type Synonym = (&'static str, String, Source);

pub(super) struct Described {
    pub name: &'static str,
    pub value: Option<String>,
    pub kind: Type,
    pub is_read_only: bool,
    pub synonyms: Vec<Synonym>,
}

impl Described {
    pub(crate) fn source(&self) -> Source {
        self.synonyms.first().map_or(Source::Default, |first| first.2)
    }
}

/// What one broker knows.
pub(super) struct Sources<'a> {
    pub state: &'a State,
    pub image: &'a MetadataImage,
    pub at: NodeId,
}

impl Sources<'_> {
    fn value(&self, name: &str, source: Source) -> Option<String> {
        let dynamic = |resource| {
            let mut rows = self.image.configs.iter().rev().take_while(|row| row.0 >= resource);
            let (_, key, value) =
                rows.find(|row| row.0 == resource && row.1.broker_names().next() == Some(name))?;
            Some(key.kind().write(*value))
        };
        let last = |all: &[(String, String)]| Some(all.iter().rfind(|it| it.0 == name)?.1.clone());
        let properties = &program(self.state).properties;
        match (source, name) {
            (Source::Topic | Source::Group, _) => None,
            (Source::Broker, _) => dynamic(ConfigResource::Broker(self.at)),
            (Source::Cluster, _) => dynamic(ConfigResource::Cluster),
            (Source::File, "node.id" | "broker.id") => Some(self.at.to_string()),
            (Source::File, "listeners" | "advertised.listeners") => {
                Some(format!("PLAINTEXT://{HOST}:{}", self.state.port(self.at)))
            }
            (Source::File, _) => {
                let has_role = name == "process.roles" && self.state.run.schedule().features.kraft;
                let (_, file) = properties.files.iter().find(|own| own.0 == self.at)?;
                last(file).or_else(|| has_role.then(|| "broker".to_owned()))
            }
            (Source::Default, _) => {
                last(&properties.defaults).or_else(|| Some(brokers::find(name)?.default?.into()))
            }
        }
    }

    pub(crate) fn in_force(&self, name: &str) -> Option<String> {
        OF_BROKER.into_iter().find_map(|source| self.value(name, source))
    }

    /// As in Kafka, the list begins with a value of this very name. So `retention.ms` is called a
    /// default even where `log.retention.hours` decides it.
    fn synonyms(&self, name: &str, names: &[&'static str], sources: &[Source]) -> Vec<Synonym> {
        let pairs = sources.iter().flat_map(|source| names.iter().map(|name| (*name, *source)));
        let all = pairs.filter_map(|(name, from)| Some((name, self.value(name, from)?, from)));
        all.skip_while(|own| own.0 != name).collect()
    }

    /// All settings of a topic that has these values of its own.
    pub(crate) fn of_topic(&self, own: impl Fn(ConfigKey) -> Vec<i64>) -> Vec<Described> {
        let inherited = |name: &str| {
            let value = self.in_force(name)?;
            let unit = match name.rsplit('.').next() {
                Some("hours") => 3_600_000,
                Some("minutes") => 60_000,
                _ => return Some(value),
            };
            Some(value.parse::<i64>().ok()?.saturating_mul(unit).max(-1).to_string())
        };
        let describe = |key: ConfigKey| {
            let (name, names) = (key.name(), Vec::from_iter(key.broker_names()));
            let own = Some(own(key)).filter(|all| !all.is_empty()).map(|all| written(key, &all));
            let mut synonyms = Vec::from_iter(own.clone().map(|it| (name, it, Source::Topic)));
            synonyms.extend(self.synonyms(names.first().unwrap_or(&name), &names, &OF_BROKER));
            let value = own.or_else(|| key.broker_names().find_map(inherited));
            let value = value.or_else(|| key.topic_default().map(str::to_owned));
            Described { name, value, kind: type_of(key), is_read_only: false, synonyms }
        };
        ConfigKey::of_topics().map(describe).collect()
    }

    pub(crate) fn of_group(&self, group: ConfigResource) -> Vec<Described> {
        let describe = |key: ConfigKey| {
            let name = key.name();
            let own = self.image.config(group, key).map(|it| (name, it.to_string(), Source::Group));
            let inherited =
                self.describe(brokers::find(&format!("group.{name}"))?.name, &OF_BROKER);
            let synonyms: Vec<Synonym> = own.into_iter().chain(inherited.synonyms).collect();
            let value = synonyms.first().map(|first| first.1.clone());
            Some(Described { name, value, kind: type_of(key), is_read_only: false, synonyms })
        };
        ConfigKey::OF_GROUPS.into_iter().filter_map(describe).collect()
    }

    /// All of Kafka's, and the rates of throttles that are set.
    pub(crate) fn of_broker(&self) -> Vec<Described> {
        let is_rate = |name: &&str| brokers::find(name).is_none() && self.in_force(name).is_some();
        let names = brokers::ALL.iter().map(|own| own.name).chain(dynamic_names().filter(is_rate));
        names.map(|name| self.describe(name, &OF_BROKER)).collect()
    }

    /// Only those that are set.
    pub(crate) fn of_cluster(&self) -> Vec<Described> {
        let all = dynamic_names().map(|name| self.describe(name, &[Source::Cluster]));
        all.filter(|own| own.value.is_some()).collect()
    }

    fn describe(&self, name: &'static str, sources: &[Source]) -> Described {
        let mut families = ConfigKey::ALL.iter().map(|key| key.broker_names());
        let family = families.find(|names| names.clone().any(|own| own == name));
        let known = brokers::find(name);
        let kind = known.map_or(Type::Long, |own| own.kind);
        let synonyms = match kind {
            Type::Password => Vec::new(),
            _ => self.synonyms(name, &family.map_or(vec![name], Vec::from_iter), sources),
        };
        let value = synonyms.first().map(|first| first.1.clone());
        let is_read_only = known.is_some_and(|own| !own.is_dynamic);
        Described { name, value, kind, is_read_only, synonyms }
    }
}

fn dynamic_names() -> impl Iterator<Item = &'static str> {
    ConfigKey::ALL.iter().filter_map(|key| key.broker_names().next())
}

pub(super) fn type_of(key: ConfigKey) -> Type {
    match key.kind() {
        ValueKind::Bool => Type::Boolean,
        ValueKind::Int(..) => Type::Int,
        ValueKind::Long(_) | ValueKind::Millis(_) | ValueKind::Limit => Type::Long,
        ValueKind::Ratio => Type::Double,
        ValueKind::Choice(_) => Type::String,
        ValueKind::Policies | ValueKind::Replicas => Type::List,
    }
}
