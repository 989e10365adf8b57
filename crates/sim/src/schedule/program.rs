//! A real program, of which only its requests are known. They are in the run's journal.

use super::{Schedule, TopicSpec};

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProgramSpec {
    pub name: String,
    /// The first two numbers of Kafka's version.
    pub release: (u16, u16),
    /// `num.partitions`.
    pub default_partitions: u16,
    /// `auto.create.topics.enable`.
    pub creates_topics: bool,
    /// What the journal has named so far. Their ids follow those of the script's own. A topic is
    /// only an attempt to create one.
    pub topics: Vec<TopicSpec>,
    pub groups: Vec<String>,
}

impl Schedule {
    /// Internal: the program that the script names or implies.
    #[doc(hidden)]
    pub fn program(&self) -> Option<&ProgramSpec> {
        self.environment.program.as_ref()
    }

    /// Internal: whether the program can connect. It can name any group or transactional id, so
    /// the internal topics then have all their partitions.
    #[doc(hidden)]
    pub fn is_live(&self) -> bool {
        self.environment.groups.is_open
    }
}
