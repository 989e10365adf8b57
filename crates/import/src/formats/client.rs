//! The settings of one producer or consumer, in the names of its library.

use crate::allowed::Level;
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{CLIENT, Client, ClientKind, Origin, Setting, Settings};
use crate::syntax::Entry;
use highwater_scenario::keys;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Library {
    Java,
    Librdkafka,
}

/// Names of librdkafka that the script language doesn't list.
const ALSO_LIBRDKAFKA: [&str; 4] =
    ["sasl.username", "sasl.password", "sasl.mechanisms", "ssl.ca.location"];

/// What gives a library away in source code, its name, and a producer with its defaults.
const IN_CODE: &[(&[&str], &str, &str)] = &[
    (&["sarama.New", "/sarama\""], "sarama", "client=sarama"),
    // Unlike `Writer` itself, this function waits for all replicas.
    (&["kafka.NewWriter("], "kafka-go", "client=kafka-go acks=all"),
    (&["kafka.Writer{"], "kafka-go", "client=kafka-go"),
    (&["kgo.NewClient("], "franz-go", "client=franz-go"),
    (&["'kafkajs'", "\"kafkajs\""], "KafkaJS", "client=kafkajs"),
    (
        &["from kafka import"],
        "kafka-python 2.2",
        "client=kafka-python acks=1 enable.idempotence=false",
    ),
    (
        &["confluent_kafka", "confluent-kafka-go", "rd_kafka_", "rdkafka::", "Confluent.Kafka;"],
        "librdkafka",
        "client=librdkafka",
    ),
    (&["import org.apache.kafka."], "Java", "client=java"),
];

impl Library {
    /// Java, unless a name is librdkafka's alone.
    pub(crate) fn of(entries: &[Entry]) -> Library {
        let is_own = |entry: &Entry| {
            let key = &*entry.key;
            [key, key.strip_prefix("topic.").unwrap_or(key)].iter().any(|key| {
                key.contains('.') && keys::of_librdkafka(key).is_some()
                    || ALSO_LIBRDKAFKA.contains(key)
            })
        };
        let is_java = |entry: &Entry| entry.key.ends_with("serializer");
        // No client's file is longer, and each look takes a while.
        let entries = || entries.iter().take(1_000);
        match entries().any(is_own) && !entries().any(is_java) {
            true => Library::Librdkafka,
            false => Library::Java,
        }
    }

    pub(crate) fn java_name(self, key: &str) -> &str {
        if self == Library::Java {
            return key;
        }
        let short = key.strip_prefix("topic.").unwrap_or(key);
        [key, short].into_iter().find_map(|key| keys::of_librdkafka(key)?).unwrap_or(short)
    }

    fn translate(self, entry: &Entry) -> Entry {
        let entry = entry.renamed(self.java_name(&entry.key));
        match (self, &*entry.key, &*entry.value) {
            (Library::Java, ..) => entry,
            (_, "auto.offset.reset", "smallest" | "beginning") => entry.with_value("earliest"),
            (_, "auto.offset.reset", "largest" | "end") => entry.with_value("latest"),
            (_, "auto.offset.reset", "error") => entry.with_value("none"),
            // No limit.
            (_, "delivery.timeout.ms", "0") => entry.with_value("2147483647"),
            (_, "enable.idempotence" | "enable.auto.commit", "1" | "t") => entry.with_value("true"),
            (_, "enable.idempotence" | "enable.auto.commit", "0" | "f") => {
                entry.with_value("false")
            }
            _ => entry,
        }
    }
}

impl ClientKind {
    pub(crate) fn level(self) -> Level {
        if self == ClientKind::Producer { Level::Producer } else { Level::Consumer }
    }
}

pub(crate) fn read(
    kind: ClientKind,
    library: Library,
    entries: &[Entry],
    origin: Origin,
    reader: &mut Reader,
) -> Client {
    let entries = entries.iter().filter(|entry| !ALSO_LIBRDKAFKA.contains(&&*entry.key));
    let entries: Vec<Entry> = entries.map(|entry| library.translate(entry)).collect();
    for entry in entries.iter().filter(|entry| entry.key == "bootstrap.servers") {
        reader.add_hosts(&entry.value);
    }
    let mut settings = Settings::default();
    if library == Library::Librdkafka {
        settings.set(Setting::new(CLIENT, "librdkafka", origin));
    }
    settings.set_all(reader.settings(kind.level(), &entries, &str::to_owned));
    Client { kind, origin, topic: None, settings }
}

/// What to write instead, if the text is a program that uses a known library.
pub(crate) fn in_source_code(text: &str) -> Option<Problem> {
    let code = || text.lines().filter(|line| !line.trim_start().starts_with('#'));
    let is_used = |marks: &[&str]| code().any(|line| marks.iter().any(|mark| line.contains(mark)));
    let (_, library, defaults) = IN_CODE.iter().find(|(marks, ..)| is_used(marks))?;
    Some(Problem::SourceCode { library, line: format!("producer app {defaults}") })
}
