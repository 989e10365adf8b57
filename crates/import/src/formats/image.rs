//! Container images of Kafka: how each makes settings of variables, its defaults and its versions.

use crate::allowed::Level;
use crate::reader::Reader;
use crate::release::numbers;
use crate::spelling::{known, setting, variable};
use crate::syntax::{Entry, find};

pub(crate) struct Image {
    /// The ends of its names in registries. The first one is for messages.
    pub names: &'static [&'static str],
    pub prefix: &'static str,
    /// What it sets unless a variable does.
    pub defaults: Defaults,
    /// The Kafka version of the tag `latest`, if the image is no longer updated.
    pub last_version: Option<&'static str>,
    /// The variable with a list of topics to create.
    pub topics: Option<&'static str>,
    /// Its `log.dirs` unless a variable sets that.
    pub data: &'static str,
    kafka_version: fn(&str) -> Option<String>,
}

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Defaults {
    None,
    /// Those of the `server.properties` that Kafka ships.
    Shipped,
    /// The same for one combined node, but only if no variable gives any setting.
    SingleNodeIfUnset,
    SingleNode,
}

/// Where Kafka's `config/server.properties` differs from Kafka's own defaults.
pub(crate) const SHIPPED: &[(&str, &str)] = &[
    ("offsets.topic.replication.factor", "1"),
    ("transaction.state.log.replication.factor", "1"),
    ("transaction.state.log.min.isr", "1"),
];

const fn image(names: &'static [&'static str], defaults: Defaults) -> Image {
    let kafka_version = |tag: &str| Some(tag.to_owned());
    Image {
        names,
        prefix: "KAFKA_",
        defaults,
        last_version: None,
        topics: None,
        data: "/tmp/kafka-logs",
        kafka_version,
    }
}

/// From Kafka's `KafkaDockerWrapper`, Confluent's `kafka-images`, Bitnami's `libkafka.sh`,
/// wurstmeister's `start-kafka.sh` and Debezium's `docker-entrypoint.sh`.
const IMAGES: [&Image; 6] =
    [&APACHE, &CONFLUENT, &CONFLUENT_LOCAL, &BITNAMI, &WURSTMEISTER, &DEBEZIUM];
const APACHE: Image = image(&["apache/kafka", "apache/kafka-native"], Defaults::SingleNodeIfUnset);
const CONFLUENT: Image = Image {
    data: "/var/lib/kafka/data",
    kafka_version: in_confluent_platform,
    ..image(&["cp-kafka", "cp-server", "cp-enterprise-kafka"], Defaults::None)
};
const CONFLUENT_LOCAL: Image = Image {
    kafka_version: in_confluent_platform,
    ..image(&["confluent-local"], Defaults::SingleNode)
};
pub(crate) const BITNAMI: Image = Image {
    data: "/bitnami/kafka/data",
    prefix: "KAFKA_CFG_",
    ..image(&["bitnami/kafka", "bitnamilegacy/kafka", "bitnami-kafka"], Defaults::Shipped)
};
const WURSTMEISTER: Image = Image {
    data: "/kafka/kafka-logs-$HOSTNAME",
    last_version: Some("2.8.1"),
    topics: Some("KAFKA_CREATE_TOPICS"),
    // Scala's version comes first: `2.13-2.8.1`.
    kafka_version: |tag| tag.split('-').rfind(|part| part.contains('.')).map(str::to_owned),
    ..image(&["wurstmeister/kafka"], Defaults::Shipped)
};
const DEBEZIUM: Image = Image {
    data: "/kafka/data/$NODE_ID",
    topics: Some("CREATE_TOPICS"),
    kafka_version: in_debezium,
    ..image(&["debezium/kafka"], Defaults::Shipped)
};

/// For any other image whose variables are those of a broker.
pub(crate) const OTHER: Image =
    Image { kafka_version: |_| None, topics: WURSTMEISTER.topics, ..image(&[""], Defaults::None) };
pub(crate) const OTHER_LIKE_BITNAMI: Image = Image { prefix: "KAFKA_CFG_", ..OTHER };

/// The settings that Bitnami's image also takes without `CFG_`, as far as they are read here.
const BITNAMI_ALIASES: &str = "advertised.listeners listeners broker.id node.id process.roles \
    controller.quorum.voters zookeeper.connect default.replication.factor num.partitions \
    log.flush.interval.messages log.flush.interval.ms log.retention.bytes log.retention.hours \
    num.io.threads offsets.topic.replication.factor transaction.state.log.min.isr \
    transaction.state.log.replication.factor log.segment.bytes auto.create.topics.enable \
    message.max.bytes controller.quorum.bootstrap.servers";

/// Variables of the images' own scripts that are close to a setting's name.
const OF_SCRIPTS: [&str; 2] = ["KAFKA_CREATE_TOPICS", "KAFKA_LOGS_DIRS"];

/// Confluent Platform's version for Kafka's, by Confluent's table of interoperability.
fn in_confluent_platform(tag: &str) -> Option<String> {
    let [major, minor, ..] = numbers(tag)[..] else { return None };
    Some(match (major, minor) {
        (3, minor @ 0..=2) => format!("0.10.{minor}"),
        (3, _) => "0.11".to_owned(),
        (4, minor) => format!("1.{minor}"),
        (5, minor) => format!("2.{minor}"),
        (6, minor @ 0..=2) => format!("2.{}", minor + 6),
        (major @ 7.., minor) => format!("{}.{minor}", major - 4),
        _ => return None,
    })
}

/// The first tag of Debezium's image with each version of Kafka, from its Dockerfiles.
#[rustfmt::skip]
const DEBEZIUM_VERSIONS: [((u16, u16), &str); 18] = [
    ((0, 10), "2.3"),
    ((1, 0), "2.4"), ((1, 2), "2.5"), ((1, 3), "2.6"), ((1, 5), "2.7"),
    ((1, 7), "2.8"), ((1, 8), "3.0"), ((1, 9), "3.2"), ((2, 0), "3.3"),
    ((2, 2), "3.4"), ((2, 4), "3.5"), ((2, 5), "3.6"), ((2, 6), "3.7"),
    ((3, 0), "3.9"), ((3, 2), "4.0"), ((3, 3), "4.1"), ((3, 5), "4.2"), ((3, 6), "4.3"),
];

fn in_debezium(tag: &str) -> Option<String> {
    let [major, minor, ..] = numbers(tag)[..] else { return None };
    Some(DEBEZIUM_VERSIONS.iter().rfind(|row| row.0 <= (major, minor))?.1.to_owned())
}

/// The settings that Debezium's script makes of its own variables. It uses ZooKeeper until it gets
/// a cluster's id, and never since Kafka 4.
fn of_debezium(variables: &[Entry], image: &Entry, tag: &str) -> Vec<Entry> {
    let own = |name, setting| find(variables, name).map(|entry| entry.renamed(setting));
    let fixed = |setting, value| Entry::new(setting, value, image.place);
    let id = own("NODE_ID", "node.id").or(own("BROKER_ID", "node.id"));
    let is_old =
        in_debezium(tag).map_or(find(variables, "ZOOKEEPER_CONNECT").is_some(), |it| &*it < "4");
    let quorum = match is_old && find(variables, "CLUSTER_ID").is_none() {
        true => own("ZOOKEEPER_CONNECT", "zookeeper.connect")
            .unwrap_or(fixed("zookeeper.connect", "zookeeper")),
        false => own("NODE_ROLE", "process.roles")
            .filter(|role| ["broker", "controller"].contains(&&*role.value))
            .unwrap_or(fixed("process.roles", "broker,controller")),
    };
    vec![id.unwrap_or(fixed("node.id", "1")), quorum, fixed("log.dirs", DEBEZIUM.data)]
}

/// The path and the tag of a reference such as `docker.io/apache/kafka:4.0.0`.
fn split(reference: &str) -> (&str, &str) {
    let reference = reference.split('@').next().unwrap_or_default().trim();
    let name_starts = reference.rfind('/').unwrap_or(0);
    let colon = reference[name_starts..].find(':').map(|at| name_starts + at);
    colon.map_or((reference, ""), |at| (&reference[..at], &reference[at + 1..]))
}

pub(crate) fn is_zookeeper(reference: &str) -> bool {
    ["zookeeper", "k8szk"].iter().any(|end| repository(reference).ends_with(end))
}

/// A reference without its tag.
pub(crate) fn repository(reference: &str) -> &str {
    split(reference).0
}

impl Image {
    /// The image of a reference, and its tag.
    pub(crate) fn find(reference: &str) -> Option<(&'static Image, &str)> {
        let (path, tag) = split(reference);
        let path = path.to_ascii_lowercase();
        let is_named = |name: &&str| path == **name || path.ends_with(&format!("/{name}"));
        Some((IMAGES.into_iter().find(|image| image.names.iter().any(is_named))?, tag))
    }

    pub(crate) fn kafka_version(&self, tag: &str) -> Option<String> {
        let version = (self.kafka_version)(tag.trim_start_matches('v'))?;
        version.starts_with(|c: char| c.is_ascii_digit()).then_some(version)
    }

    /// The variables that become settings, under the settings' names.
    pub(crate) fn settings(&self, variables: &[Entry]) -> Vec<Entry> {
        let named = |prefix: &'static str| {
            let variables = variables.iter().filter(|entry| !OF_SCRIPTS.contains(&&*entry.key));
            variables.filter_map(move |it| Some(it.renamed(&setting(it.key.strip_prefix(prefix)?))))
        };
        // An alias wins over the name with `CFG_`.
        let aliases = named("KAFKA_").filter(|entry| self.is_alias(&entry.key));
        named(self.prefix).chain(aliases).collect()
    }

    /// What its script sets, whatever the other variables say. `image` is the reference.
    pub(crate) fn own_settings(&self, variables: &[Entry], image: &Entry) -> Vec<Entry> {
        match self.names == DEBEZIUM.names {
            true => of_debezium(variables, image, split(&image.value).1),
            false => Vec::new(),
        }
    }

    /// Whether its script reads the settings at this path. Confluent's writes its own file.
    pub(crate) fn takes_file(&self, path: &str) -> bool {
        let folders: &[&str] = match self.names {
            [""] => return true,
            names if names == APACHE.names => &["/mnt/shared/config"],
            names if names == CONFLUENT.names => &[],
            _ => &["/kafka/config", "/kafka/conf", "/kafka/config/kraft"],
        };
        folders.iter().any(|it| path.trim_end_matches("/server.properties").ends_with(it))
    }

    /// Whether its script makes each controller a quorum of its own.
    pub(crate) fn is_standalone(&self, tag: &str) -> bool {
        let mut numbers = tag.split(['.', '-']).map(|it| it.parse().unwrap_or(u16::MAX));
        self.names == DEBEZIUM.names && (numbers.next(), numbers.next()) >= (Some(3), Some(4))
    }

    fn is_alias(&self, name: &str) -> bool {
        self.prefix == BITNAMI.prefix && BITNAMI_ALIASES.split(' ').any(|alias| alias == name)
    }

    /// Notes variables that name a setting in another image's way.
    pub(crate) fn check(&self, variables: &[Entry], reader: &mut Reader) {
        for entry in variables {
            let upper = entry.key.to_ascii_uppercase();
            let rest = upper.strip_prefix(BITNAMI.prefix).or(upper.strip_prefix("KAFKA_"));
            let name = setting(rest.unwrap_or(&upper));
            let own = entry.key.strip_prefix(self.prefix);
            let is_read = own.is_some_and(|own| setting(own) == name)
                || self.is_alias(&name) && entry.key.starts_with("KAFKA_");
            // Bitnami's image has more aliases, and scripts have variables such as `LOG_DIR`.
            let is_own = self.names == DEBEZIUM.names && rest.is_none();
            let counts = match self.prefix == BITNAMI.prefix || rest.is_none() {
                true => Level::Server.find(&name).is_some(),
                false => known(Level::Server).contains(&*name),
            };
            if counts && !is_read && !is_own {
                reader.ignored(entry, variable(self.prefix, &name));
            }
        }
    }
}
