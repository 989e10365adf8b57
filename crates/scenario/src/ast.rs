//! A script as plain data: line by line what was written, with where it stands.

mod era;
mod expect;
mod parts;
mod timing;

pub use era::{Era, Release};
pub use expect::{Answer, Ask, Comparison, Expect, Expected, Measure};
pub use timing::Timed;

use crate::literal::{Duration, Rate};
use crate::span::{Span, Spanned};
use highwater_sim::schedule::ProgramAction;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Script {
    /// Every line of the text, blank ones included.
    pub lines: Vec<Line>,
}

impl Script {
    /// Each statement with its line.
    pub fn statements(&self) -> impl Iterator<Item = (&Line, &Statement)> + Clone {
        self.lines.iter().filter_map(|line| match &line.content {
            Content::Statement(statement) => Some((line, statement)),
            _ => None,
        })
    }

    /// The versions of Kafka that the script names. A correct script names one.
    pub fn releases(&self) -> impl Iterator<Item = &str> {
        self.statements().filter_map(|(_, statement)| match statement {
            Statement::Kafka(version) => Some(version.value.as_str()),
            _ => None,
        })
    }
}

#[derive(Clone, Debug)]
pub struct Line {
    pub number: u32,
    /// Where it stands, without the end of the line.
    pub span: Span,
    pub content: Content,
    /// `since kafka 0.11`: in which releases it says so.
    pub era: Option<Era>,
    /// What follows `#`, without space at either end.
    pub comment: Option<String>,
}

/// Where a line stands is not part of what it says.
impl PartialEq for Line {
    fn eq(&self, other: &Self) -> bool {
        (&self.content, self.era, &self.comment) == (&other.content, other.era, &other.comment)
    }
}

impl Eq for Line {}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Content {
    /// Nothing, or a comment alone.
    Blank,
    Statement(Statement),
    /// Something with a syntax error, as it was written.
    /// A fence around a pasted script is kept this way too, without an error.
    Broken(String),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    pub key: Spanned<String>,
    pub value: Spanned<Value>,
}

impl Setting {
    /// The setting of this name.
    pub fn find<'a>(settings: &'a [Setting], key: &str) -> Option<&'a Setting> {
        settings.iter().find(|setting| setting.key.value == key)
    }

    pub(crate) fn span(&self) -> Span {
        self.key.span.to(self.value.span)
    }
}

/// A value as written; what it means depends on its key.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Word(String),
    List(Vec<Spanned<Value>>),
}

impl Value {
    /// The word, if it is one.
    pub fn word(&self) -> Option<&str> {
        if let Value::Word(word) = self { Some(word) } else { None }
    }

    /// What stands in it, if it is a list.
    pub(crate) fn items(&self) -> &[Spanned<Value>] {
        if let Value::List(items) = self { items } else { &[] }
    }

    /// Whether there are lists in it: `[[1,2],[2,1]]`, not `[1,2]`.
    pub(crate) fn is_nested(&self) -> bool {
        self.items().first().is_some_and(|first| first.value.word().is_none())
    }

    /// The lists in it, or itself if there are none.
    pub(crate) fn lists(&self) -> impl Iterator<Item = &[Spanned<Value>]> {
        let (own, inner) = match self.is_nested() {
            true => (None, self.items()),
            false => (Some(self.items()), &[][..]),
        };
        own.into_iter().chain(inner.iter().map(|item| item.value.items()))
    }
}

/// Ids of brokers as written: `2`, `1..3`, `1,3..5`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ids {
    /// First and last of each run.
    pub runs: Vec<(u16, u16)>,
}

impl Ids {
    /// In this order, as few runs as possible.
    pub fn of(ids: impl IntoIterator<Item = u16>) -> Ids {
        let mut runs: Vec<(u16, u16)> = Vec::new();
        for id in ids {
            match runs.last_mut() {
                Some((_, last)) if last.checked_add(1) == Some(id) => *last = id,
                _ => runs.push((id, id)),
            }
        }
        Ids { runs }
    }

    /// Every id, in the order written.
    pub fn iter(&self) -> impl Iterator<Item = u16> + '_ {
        self.runs.iter().flat_map(|(first, last)| *first..=*last)
    }

    pub fn contains(&self, id: u16) -> bool {
        self.runs.iter().any(|(first, last)| (*first..=*last).contains(&id))
    }

    pub fn is_single(&self) -> bool {
        matches!(self.runs[..], [(first, last)] if first == last)
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NodeRef {
    /// `broker 2`, `brokers 1..3`.
    Brokers(Ids),
    /// The one that is active just then.
    Controller,
    /// `controller 102`, `controllers 101,102`.
    Controllers(Ids),
    ZooKeeper,
    Producer(String),
    Consumer(String),
    All,
    /// `rack a`, `racks a,b`: the brokers and controllers with that `broker.rack`.
    Racks(Vec<Spanned<String>>),
    Program(String),
    /// `leader of orders/0`.
    Leader(Spanned<TopicRef>),
    /// `follower of orders/0`.
    Follower(Spanned<TopicRef>),
    /// `followers of orders/0`.
    Followers(Spanned<TopicRef>),
    /// `replicas of orders/0`.
    Replicas(Spanned<TopicRef>),
    /// `rack of leader of orders/0`, `brokers other than broker 2`.
    Relative(Relation, Box<NodeRef>),
    /// `coordinator of group billing`.
    Coordinator(Spanned<String>),
    /// `all brokers`.
    AllBrokers,
}

impl NodeRef {
    /// The rack of this name.
    pub fn rack(name: &str) -> NodeRef {
        NodeRef::Racks(vec![Spanned::new(name.to_owned(), Span::default())])
    }
}

/// A link: `A -> B` or `A <-> B`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LinkRef {
    pub from: Spanned<NodeRef>,
    pub to: Spanned<NodeRef>,
    pub both: bool,
}

/// `orders` or `orders/0`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TopicRef {
    pub topic: String,
    pub partition: Option<u16>,
}

/// A `topic` or `create topic`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TopicLine {
    pub name: Spanned<String>,
    /// `partitions`, `replicas`, `replication.factor` and Kafka's own keys.
    pub settings: Vec<Setting>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClientLine {
    pub name: Spanned<String>,
    /// `topic`, `partition`, for producers `rate` and `count`, and Kafka's own keys.
    pub settings: Vec<Setting>,
    /// `from 2s`: when it starts.
    pub from: Option<Spanned<Duration>>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Statement {
    /// `highwater 1`: version of the language.
    Highwater(Spanned<u64>),
    /// `kafka 4.3`: whose rules and defaults.
    Kafka(Spanned<String>),
    /// `seed 7`.
    Seed(Spanned<u64>),
    /// `brokers 1..3 key=value` or `broker 2 key=value`.
    Brokers { ids: Spanned<Ids>, settings: Vec<Setting> },
    /// `controller 100 key=value`, `controllers 101..103 key=value`.
    Controller {
        /// Its id; 100 if not said. Several are the voters of a quorum.
        ids: Option<Spanned<Ids>>,
        word: Spanned<()>,
        settings: Vec<Setting>,
    },
    /// `zookeeper key=value`.
    ZooKeeper { word: Spanned<()>, settings: Vec<Setting> },
    /// `cluster key=value`: the same in the file of every broker and controller.
    Cluster(Vec<Setting>),
    /// `feature eligible.leader.replicas.version=0`.
    Feature(Vec<Setting>),
    /// `topic orders ...`.
    Topic(TopicLine),
    /// `producer web ...`.
    Producer(ClientLine),
    /// `consumer audit ...`.
    Consumer(ClientLine),
    /// `network latency=.. jitter=.. bandwidth=..`: every link.
    Network(Vec<Setting>),
    /// `link A -> B latency=..`: one link.
    Link { link: LinkRef, settings: Vec<Setting> },
    /// `startup 2s`: from a broker's start to its first request.
    Startup(Spanned<Duration>),
    /// `run 30s`.
    Run(Spanned<Duration>),
    /// `at 2s crash broker 2 for 4s`.
    At {
        time: Spanned<Duration>,
        action: Action,
        /// After this long it is undone.
        length: Option<Spanned<Duration>>,
    },
    /// `expect ...`.
    Expect(Expect),
    /// `ask "..." answer at 4s`.
    Ask(Ask),
    /// `program app`: the name of a real program.
    Program(Spanned<String>),
    /// `at 15s note "Look at broker 1."`: the author's words, which change no run.
    Note { time: Spanned<Duration>, text: Spanned<String> },
}

highwater_words::words! {
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    pub enum ProcessVerb {
        Crash = "crash",
        PowerLoss = "power-loss",
        Stop = "stop",
        Start = "start",
        Pause = "pause",
        Resume = "resume",
        Wipe = "wipe",
    }

    pub enum TransactionVerb { Begin = "begin", Commit = "commit", Abort = "abort" }

    /// How some nodes stand to one broker. `rack without` and `broker other than` mean the first.
    pub enum Relation {
        RackOf = "rack of",
        RackWithout = "rack without",
        OtherBroker = "broker other than",
        OtherBrokers = "brokers other than",
    }

    pub enum LogDirVerb { Fail = "fail", Replace = "replace" }

    pub enum LinkVerb { Cut = "cut", Heal = "heal", Slow = "slow" }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConfigTarget {
    Topic(Spanned<String>),
    Cluster,
    Brokers(Spanned<NodeRef>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// `crash broker 2`, `stop consumer audit` and their like.
    Process { verb: ProcessVerb, node: Spanned<NodeRef> },
    /// `roll brokers 1..5 wait=30s by=rack`: a rolling restart.
    Roll { node: Spanned<NodeRef>, settings: Vec<Setting> },
    /// `fail log dir d1 of broker 2`, `replace log dir d1 of broker 2`.
    LogDir {
        verb: LogDirVerb,
        /// Which, by its name in `log.dirs` or `metadata.log.dir`.
        dir: Spanned<String>,
        node: Spanned<NodeRef>,
    },
    /// `cut A -> B`, `heal A <-> B`, `slow A -> B latency=50ms`.
    Link {
        verb: LinkVerb,
        link: LinkRef,
        /// `latency=` of `slow`.
        settings: Vec<Setting>,
    },
    /// `slow disk of broker 2 latency=200ms`.
    SlowDisk { node: Spanned<NodeRef>, settings: Vec<Setting> },
    /// `slow broker 2 by 10`.
    SlowBroker { node: Spanned<NodeRef>, by: Spanned<u16> },
    /// `heal disk of broker 2`, `heal broker 2`.
    HealNode { disk: bool, node: Spanned<NodeRef> },
    /// `heal all`.
    HealAll,
    /// `elect preferred orders/0`.
    Elect {
        /// `unclean` rather than `preferred`.
        unclean: bool,
        /// Which; everything if not said.
        subject: Option<Spanned<TopicRef>>,
    },
    /// `reassign orders/0 [4,5]` or `reassign orders/0 cancel`.
    Reassign {
        partition: Spanned<TopicRef>,
        /// Where to; `None` cancels.
        replicas: Option<Vec<Spanned<u16>>>,
    },
    /// `set topic orders key=value`, `set cluster key=value`.
    Set { target: ConfigTarget, settings: Vec<Setting> },
    /// `unset topic orders key`.
    Unset { target: ConfigTarget, keys: Vec<Spanned<String>> },
    /// `produce web 5 partition=0`.
    Produce {
        producer: Spanned<String>,
        count: Spanned<u64>,
        /// `partition=`.
        settings: Vec<Setting>,
    },
    /// `rate web 50/s` or `rate web off`.
    Rate {
        producer: Spanned<String>,
        /// `None` for off.
        rate: Option<Rate>,
    },
    /// `create topic orders ...`.
    CreateTopic(TopicLine),
    /// `commit audit`.
    Commit { consumer: Spanned<String> },
    /// `begin transaction web`, `commit transaction web`, `abort transaction web`.
    Transaction { verb: TransactionVerb, producer: Spanned<String> },
    /// `delete clean-shutdown file of broker 2`.
    DeleteShutdownFile { node: Spanned<NodeRef> },
    /// `truncate orders/0 to 5 on broker 2`.
    Truncate { partition: Spanned<TopicRef>, to: Spanned<u64>, node: Spanned<NodeRef> },
    /// `fill disk of broker 2`, `free log dir d1 of broker 2`.
    Space { fills: bool, dir: Option<Spanned<String>>, node: Spanned<NodeRef> },
    /// `delete topic orders`.
    DeleteTopic(Spanned<String>),
    /// `grow topic orders to 6`.
    GrowTopic { topic: Spanned<String>, count: Spanned<u64> },
    /// `reassign orders/0 [4,5] throttle=1MB/s`.
    ThrottledMove {
        partition: Spanned<TopicRef>,
        replicas: Vec<Spanned<u16>>,
        settings: Vec<Setting>,
    },
    /// What only a real program has: `evict program app`, `hold produce`, `after commit ...`.
    Program {
        action: Spanned<ProgramAction>,
        name: Option<Spanned<String>>,
        /// What `before` or `after` sets off.
        then: Option<Box<Action>>,
    },
    /// `restart broker 2`, `restart consumer audit`.
    Restart { node: Spanned<NodeRef>, settings: Vec<Setting> },
    /// `slow consumer audit process.time=2s`.
    SlowConsumer { node: Spanned<NodeRef>, settings: Vec<Setting> },
    /// Another action with `until` or `every`; see [`Action::bare`].
    Timed(Box<Timed>),
}
