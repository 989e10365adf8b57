//! A real program, of which only its requests are known. They are in the run's journal.

use super::{Schedule, TopicSpec};
use highwater_protocol::topic::TOPIC_IDS;
use highwater_protocol::{NodeId, TopicId};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramSpec {
    pub name: String,
    /// The first two numbers of Kafka's version.
    pub release: (u16, u16),
    pub properties: Properties,
    /// `num.partitions`.
    pub default_partitions: u16,
    /// `auto.create.topics.enable`.
    pub creates_topics: bool,
    /// The topics that the controller has created since the start, by id. Some may be deleted.
    pub topics: Vec<TopicSpec>,
    /// Topics that the script names, and that don't exist from the start. In actions and
    /// expectations, their indices count from [`TOPIC_IDS`].
    pub topic_names: Vec<String>,
    /// What the journal has named so far. Their ids follow those of the script's own.
    pub groups: Vec<String>,
}

/// The brokers' settings as Kafka writes them. They are only described: no rule reads them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Properties {
    /// The names and values of each broker. A later entry wins.
    pub files: Vec<(NodeId, Vec<(String, String)>)>,
    /// Where this release's defaults differ from the newest one's.
    pub defaults: Vec<(String, String)>,
}

impl Schedule {
    /// Internal: the program that the script names or implies.
    #[doc(hidden)]
    pub fn program(&self) -> Option<&ProgramSpec> {
        self.environment.program.as_ref()
    }

    /// Internal: the name of a topic, by its id or by its index in an action.
    #[doc(hidden)]
    pub fn topic_name(&self, topic: TopicId) -> &str {
        let name = match topic.0.checked_sub(TOPIC_IDS) {
            Some(index) => self.program().and_then(|it| it.topic_names.get(usize::from(index))),
            None => self.topic_specs().nth(topic.0.into()).map(|spec| &spec.name),
        };
        name.map_or("?", String::as_str)
    }

    /// Internal: whether the program can connect. It can name any group or transactional id, so
    /// the internal topics then have all their partitions.
    #[doc(hidden)]
    pub fn is_live(&self) -> bool {
        self.environment.groups.is_open
    }
}
