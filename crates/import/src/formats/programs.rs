//! What the variables of a container that is no node say about topics and producers.

use super::client::{self, Library};
use super::connect;
use crate::deployment::Tool;
use crate::reader::Reader;
use crate::setup::{ClientKind, Origin};
use crate::spelling::setting;
use crate::syntax::{Entry, below};

const SCHEMAS: &str = "SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR";
const JAVA_ACKS: [&str; 2] = ["SPRING_KAFKA_PRODUCER_ACKS", "CONNECT_PRODUCER_ACKS"];

/// The nodes must have been read.
pub(crate) fn read(image: Option<&Entry>, variables: &[Entry], reader: &mut Reader) {
    let nodes = reader.nodes.len() + reader.unnumbered.len();
    let of_connect = below(variables, "CONNECT_").into_iter();
    connect::topics(&Vec::from_iter(of_connect.map(|it| it.renamed(&setting(&it.key)))), reader);
    if let Some(image) = image.filter(|it| it.value.contains(connect::DEBEZIUM)) {
        connect::topics_of_debezium(image, variables, reader);
    }
    for variable in variables {
        let (name, value) = (&*variable.key, &*variable.value);
        if name == SCHEMAS {
            // Schema Registry takes fewer replicas if there are too few brokers.
            let fits = value.parse::<usize>().map_or(true, |factor| factor <= nodes);
            let counts = [Some(&variable.with_value("1")), Some(variable)];
            if fits {
                let name = variable.with_value("_schemas");
                reader.create_topic(&name, counts, &[], Tool::Application);
            }
        } else if JAVA_ACKS.contains(&name) {
            let (entries, origin) = ([variable.renamed("acks")], Origin::File(variable.place));
            let own = client::read(ClientKind::Producer, Library::Java, &entries, origin, reader);
            reader.clients.push(own);
        }
    }
}
