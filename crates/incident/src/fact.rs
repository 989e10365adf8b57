//! What known lines say, as plain data.

use crate::read::{Activity, Clock, Notices};
use crate::time::{Bound, DAY, Millis};
use highwater_scenario::generation::Version;

/// What a line is about. `lines.txt` gives each its lines.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, serde::Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Kind {
    /// A state that a partition has had.
    State,
    /// The same, in a LeaderAndIsr request.
    Received,
    /// The same, in an UpdateMetadata request, which can be seconds late.
    Cached,
    /// The same, in a record of the metadata log.
    Record,
    Unclean,
    Leads,
    Follows,
    /// A leader is about to write an ISR to ZooKeeper.
    Proposes,
    /// A leader is about to write an ISR, or to ask the controller for it.
    Shrinks,
    Refused,
    /// A leader's ISR was accepted.
    Updated,
    /// The controller has accepted a leader's ISR.
    Altered,
    Created,
    Elected,
    /// A node knows the active controller.
    Obeys,
    /// A voter asks for votes.
    Seeks,
    NoMajority,
    Renounces,
    /// The brokers that are registered in ZooKeeper.
    Members,
    AsksToStop,
    /// The active controller's decisions, and the records that every controller replays.
    Fences,
    Unfences,
    Fenced,
    Unfenced,
    Registered,
    HasElr,
    /// All that a topic sets, and one setting.
    Settings,
    Setting,
    Loaded,
    /// Old followers log a truncation whether or not it removes anything.
    Rewinds,
    Truncates,
    /// A truncation below the high watermark.
    Loses,
    /// Offsets in a log go backwards. This is an exception's message.
    Backwards,
    /// A follower has more records than its leader, and stops itself rather than truncate.
    Ahead,
    /// A leader refuses writes, since its ISR is below the minimum.
    TooFew,
    /// The controller finds nobody to elect.
    NoCandidate,
    /// The first line of a process.
    Launched,
    Starting,
    Release,
    Ready,
    Stopping,
    /// A node that shuts down takes no more requests.
    Closes,
    Stopped,
    Halts,
    StartFails,
    ClusterId,
    /// A starting broker has a log directory without partitions.
    Empty,
    /// The controller begins to delete a topic, and has deleted it.
    Deleting,
    Deleted,
    /// A broker deletes its replica.
    Removed,
    /// A log has got at least so far, or has a new start.
    Reached,
    Recovers,
    DiskFailed,
    Expired,
    Unreachable,
    /// A request to another node has timed out, and the same for a follower's fetch.
    TimesOut,
    FetchFails,
    /// ZooKeeper's client gets no answer, and has a session again.
    #[serde(rename = "no-zookeeper")]
    NoZooKeeper,
    #[serde(rename = "has-zookeeper")]
    HasZooKeeper,
    /// The active controller's thread has stood still for so many milliseconds.
    Stalls,
    /// The leader of the controllers loses its office.
    Resigns,
    /// A broker stops, since all its log directories have failed.
    NoDisks,
    /// A follower stops fetching a partition after an error, such as a batch above its limit.
    GivesUp,
    /// A replica's high watermark.
    Watermark,
    /// A truncation that removes nothing.
    Keeps,
    /// A member of a group has missed its heartbeats.
    Missed,
    /// There are too few brokers to create the topic of groups, or that of transactions.
    NoOffsets,
    NoTransactions,
    /// It follows the last line of a process, and isn't Kafka's. No row has this kind.
    After,
    /// A warning that says nothing beyond the lines around it.
    Routine,
}

impl Kind {
    pub(crate) fn is_start(self) -> bool {
        matches!(self, Kind::Launched | Kind::Starting)
    }

    /// Whether it reports a problem with a partition.
    pub(crate) fn is_error(self) -> bool {
        use Kind::*;
        matches!(self, Refused | Backwards | Ahead | TooFew | NoCandidate)
    }

    /// Whether a node can log it several times a second.
    pub(crate) fn is_repeated(self) -> bool {
        use Kind::*;
        matches!(
            self,
            Unreachable | TimesOut | FetchFails | NoZooKeeper | Seeks | Obeys | TooFew | Reached
        )
    }

    /// Whether it is reported as it is, and is no part of a node's or a partition's history.
    pub(crate) fn is_remark(self) -> bool {
        use Kind::*;
        matches!(
            self,
            Keeps | Deleted | ClusterId | Missed | NoOffsets | NoTransactions | After | Closes
        )
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum Leader {
    #[default]
    Unknown,
    None,
    Node(u32),
}

impl Leader {
    pub(crate) fn node(self) -> Option<u32> {
        if let Leader::Node(id) = self { Some(id) } else { None }
    }

    /// Kafka writes -1 for none, and -2 for "as before" or "being deleted".
    pub(crate) fn of(id: i64) -> Leader {
        match u32::try_from(id) {
            Ok(id) => Leader::Node(id),
            Err(_) if id == -1 => Leader::None,
            Err(_) => Leader::Unknown,
        }
    }
}

/// The values in a line. Most lines have few of them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Values {
    pub topic: Option<String>,
    pub index: Option<u16>,
    pub topic_id: Option<String>,
    pub group: Option<String>,
    pub cluster: Option<String>,
    pub text: Box<str>,
    /// The broker that the line is about, if that isn't the node that wrote it.
    pub broker: Option<u32>,
    pub leader: Leader,
    pub leader_epoch: Option<i32>,
    /// The partition epoch, or the version of the partition's znode.
    pub version: Option<i32>,
    /// A controller's or a broker's epoch, a count, or a log's start offset.
    pub epoch: Option<i64>,
    pub offset: Option<i64>,
    pub high_watermark: Option<i64>,
    pub isr: Option<Vec<u32>>,
    /// The ISR before a proposal, or the brokers that have left ZooKeeper.
    pub before: Option<Vec<u32>>,
    /// The replicas, or the brokers in ZooKeeper.
    pub replicas: Option<Vec<u32>>,
    pub elr: Option<Vec<u32>>,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
    pub is_recovering: bool,
    pub min_isr: Option<u32>,
    pub allows_unclean: Option<bool>,
    pub release: Option<Version>,
}

/// A topic's name and a partition's number.
pub(crate) type Name = (String, u16);

impl Values {
    pub(crate) fn partition(&self) -> Option<Name> {
        Some((self.topic.clone()?, self.index?))
    }
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) struct Place {
    /// An index into [`Logs::files`].
    pub file: usize,
    /// From 1.
    pub line: u32,
    /// Tells the entries of a document apart, which can all be in one line.
    pub entry: u32,
}

/// Who wrote a line, and so whose clock its time is by.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Writer {
    Node(u32),
    MetadataLog,
    Unknown,
}

impl Writer {
    pub(crate) fn node(self) -> Option<u32> {
        if let Writer::Node(id) = self { Some(id) } else { None }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Fact {
    pub kind: Kind,
    pub time: Millis,
    /// When it was last said and how often, for what a node repeats several times a second.
    pub until: Millis,
    pub count: u32,
    pub place: Place,
    /// An index into [`Logs::streams`].
    pub stream: usize,
    pub writer: Writer,
    /// A starting controller replays old records: they are true, but their time isn't.
    pub is_old: bool,
    /// How many clusters there were in these logs before its own.
    pub era: u32,
    pub values: Values,
}

/// Why a file wasn't read, or not to its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Flaw {
    BreaksOff,
    /// By this program.
    Compressed(&'static str),
    Password,
    ZeroBytes,
    Unreadable,
}

#[derive(Debug, Default)]
pub(crate) struct File {
    pub name: String,
    /// How many lines begin an entry, and how many of these are known.
    pub entries: u64,
    pub known: u64,
    /// How many entries of a log have no level.
    pub without_level: u64,
    pub flaw: Option<Flaw>,
    /// It has text, but no entry of a log.
    pub is_other: bool,
    /// Its text, if it is small and no log. It may have settings, or a client's error.
    pub text: Option<String>,
}

/// The lines of one file that have the same prefix, such as a container's name.
#[derive(Debug, Default)]
pub(crate) struct Stream {
    pub file: usize,
    pub label: Vec<u8>,
    pub clock: Clock,
    pub entries: u64,
    /// When there were lines, by the node that they name.
    pub activity: Vec<(Option<u32>, Activity)>,
    /// The first `KafkaConfig values:`, with its line.
    pub config: Option<(u32, String)>,
    /// Whether it has a known line.
    pub is_kafka: bool,
    /// The time of Kafka's last line, and what has followed it: first what may be an ending.
    pub last: Millis,
    pub after: Vec<(bool, Place, String)>,
    /// Whether an image has begun to launch the next process.
    pub is_launching: bool,
}

/// What a [`Reader`](crate::Reader) has kept.
#[derive(Debug, Default)]
pub struct Logs {
    pub(crate) files: Vec<File>,
    pub(crate) streams: Vec<Stream>,
    pub(crate) facts: Vec<Fact>,
    /// The rows of `lines.txt` that fitted a line.
    pub(crate) rows: std::collections::BTreeSet<usize>,
    pub(crate) notices: Notices,
    /// The start of an hour that the clocks had twice.
    pub(crate) repeated: Option<Millis>,
    /// How many known lines were left out, since they lack the day or the time that others have.
    pub(crate) unordered: usize,
    pub(crate) window: Option<(Millis, Millis)>,
}

impl File {
    pub(crate) fn lacks_levels(&self) -> bool {
        2 * self.without_level > self.entries
    }

    /// Its folder, if it has one of the names that Kafka gives.
    pub(crate) fn folder_if_own(&self) -> Option<&str> {
        const OWN: [&str; 4] = ["server.", "controller.", "state-change.", "kafkaServer."];
        let (folder, name) = self.name.rsplit_once(['/', '\\']).unwrap_or(("", &self.name));
        OWN.iter().any(|own| name.starts_with(own)).then_some(folder)
    }

    pub(crate) fn is_own_log(&self) -> bool {
        self.folder_if_own().is_some_and(|folder| self.name[folder.len()..].contains(".log"))
    }
}

impl Logs {
    /// Why the first file that wasn't read in full wasn't.
    pub fn flaw(&self, lang: highwater_words::Lang) -> Option<String> {
        self.files.iter().find_map(|file| crate::report::flaw(file, lang))
    }

    /// Limits the incident to a stretch of time.
    pub fn limit(&mut self, from: Option<Bound>, to: Option<Bound>) {
        let all = self.streams.iter().flat_map(|stream| &stream.activity);
        let end = all.map(|(_, activity)| activity.last()).max().unwrap_or(0);
        let from = from.map(|from| from.until(end));
        let to = to.map(|to| to.until(from.map_or(end, |from| from + DAY)));
        self.window = Some((from.unwrap_or(Millis::MIN), to.unwrap_or(Millis::MAX)));
    }
}

impl Fact {
    pub(crate) fn new(
        kind: Kind,
        time: Millis,
        place: Place,
        stream: usize,
        values: Values,
    ) -> Fact {
        let (until, writer) = (time, Writer::Unknown);
        Fact { kind, time, until, count: 1, place, stream, writer, is_old: false, era: 0, values }
    }

    /// Whether it gives a state that a partition has had, or a part of one.
    pub(crate) fn has_state(&self) -> bool {
        use Kind::*;
        matches!(
            self.kind,
            State | Received | Cached | Record | Unclean | Leads | Follows | Updated | Altered
        )
    }
}
