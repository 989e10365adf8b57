//! A real program, of which only its requests are known. They are in the run's journal.

use super::{ActionKind, Schedule, TopicSpec};
use highwater_protocol::group::GroupId;
use highwater_protocol::topic::TOPIC_IDS;
use highwater_protocol::{NodeId, TopicId};
use std::fmt;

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
    /// The program's groups that expectations name.
    pub expected_groups: Vec<String>,
    /// What the program reads from each of the script's producers.
    pub values: Vec<Values>,
}

/// The values of a scripted producer's records.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Values {
    /// The producer's name and the record's number, padded to so many bytes.
    Numbered(u32),
    /// The contents of this file, with an id for each record.
    Sample(String),
    /// In turn, the ways in which a record can differ from the sample of its topic.
    Malformed,
}

/// What happens to the program's processes or connections. The simulation only records it, and
/// whoever runs the program carries it out.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ProgramAction {
    Crash,
    Stop,
    Start,
    Pause,
    Resume,
    Disconnect,
    /// Its members are removed from their groups, as when their sessions end.
    Evict,
    Hold(Traffic),
    Release(Traffic),
    /// From now on, the next such message sets off the action of this one's line.
    Await(Traffic),
    /// The user's command takes down something that the program depends on, such as its database.
    Break,
    Mend,
}

/// The program's requests of one kind, or the responses to them.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Traffic {
    pub request: RequestKind,
    pub is_response: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RequestKind {
    Produce,
    /// Of offsets, also in a transaction.
    Commit,
    Fetch,
}

impl RequestKind {
    pub const ALL: [RequestKind; 3] = [Self::Produce, Self::Commit, Self::Fetch];

    pub fn word(self) -> &'static str {
        ["produce", "commit", "fetch"][self as usize]
    }
}

impl ProgramAction {
    pub(super) fn kind(self) -> ActionKind {
        match self {
            Self::Crash => ActionKind::Crash,
            Self::Stop => ActionKind::Stop,
            Self::Pause => ActionKind::Pause,
            Self::Disconnect | Self::Evict | Self::Hold(_) | Self::Await(_) | Self::Break => {
                ActionKind::Cut
            }
            Self::Start | Self::Resume | Self::Release(_) | Self::Mend => ActionKind::Recovery,
        }
    }

    pub(super) fn undo(self) -> Option<ProgramAction> {
        match self {
            Self::Crash | Self::Stop => Some(Self::Start),
            Self::Pause => Some(Self::Resume),
            Self::Hold(traffic) => Some(Self::Release(traffic)),
            Self::Break => Some(Self::Mend),
            _ => None,
        }
    }

    /// Whether the script writes the program's name after it.
    pub fn names_program(self) -> bool {
        use ProgramAction::{Await, Break, Hold, Mend, Release};
        !matches!(self, Hold(_) | Release(_) | Await(_) | Break | Mend)
    }
}

/// The script's words, without the program's name.
impl fmt::Display for ProgramAction {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, traffic) = match *self {
            Self::Crash => ("crash", None),
            Self::Stop => ("stop", None),
            Self::Start => ("start", None),
            Self::Pause => ("pause", None),
            Self::Resume => ("resume", None),
            Self::Disconnect => ("disconnect", None),
            Self::Evict => ("evict", None),
            Self::Break => ("break dependency", None),
            Self::Mend => ("mend dependency", None),
            Self::Hold(traffic) => ("hold", Some(traffic)),
            Self::Release(traffic) => ("release", Some(traffic)),
            Self::Await(own) => {
                let verb = if own.is_response { "after" } else { "before" };
                (verb, Some(Traffic { is_response: false, ..own }))
            }
        };
        f.write_str(verb)?;
        let Some(Traffic { request, is_response }) = traffic else { return Ok(()) };
        write!(f, " {}{}", request.word(), if is_response { " responses" } else { "" })
    }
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
    /// The program that the script names or implies.
    pub fn program(&self) -> Option<&ProgramSpec> {
        self.environment.program.as_ref()
    }

    /// The groups that the program has named so far.
    pub fn program_groups(&self) -> impl Iterator<Item = (GroupId, &str)> {
        let ids = (self.environment.groups.names.len() as u16..).map(GroupId);
        ids.zip(self.program().into_iter().flat_map(|it| &it.groups).map(String::as_str))
    }

    /// The name of a topic, by its id or by its index in an action.
    pub fn topic_name(&self, topic: TopicId) -> &str {
        let name = match topic.0.checked_sub(TOPIC_IDS) {
            Some(index) => self.program().and_then(|it| it.topic_names.get(usize::from(index))),
            None => self.topic_specs().nth(topic.0.into()).map(|spec| &spec.name),
        };
        name.map_or("?", String::as_str)
    }

    /// Whether the program can connect. It can name any group or transactional id, so the internal
    /// topics then have all their partitions.
    pub fn is_live(&self) -> bool {
        self.environment.groups.is_open
    }
}
