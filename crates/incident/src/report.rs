//! An incident for people and programs: plain data, with its sentences in one language.

mod errors;
mod events;
mod lives;
mod losses;
mod notices;
mod outages;
mod patterns;
mod rows;
mod verdict;
mod writer;

use crate::history::Incident;
use crate::history::outages::Outage;
use crate::history::risks::total;
use highwater_report::{ChangeReport, FORMAT};
use highwater_words::Lang;
pub use notices::NoticeReport;
use serde::Serialize;
pub(crate) use writer::{Writer, flaw};

/// What `highwater incident --json` prints. Times are by the clock of most nodes, and a `time_us`
/// counts from `start`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct IncidentReport {
    /// Number of the format.
    pub format: u32,
    /// A proven loss or the latest failure; then harms, lives of processes and errors.
    pub verdict: Vec<String>,
    /// `bad` if committed records were lost; `fair` for other harm or risk; otherwise `neutral`.
    pub tone: String,
    /// Time of the first known line, such as `2024-05-01 03:10:00.123`; in 1970 if it has no day.
    pub start: String,
    /// Time of the last line.
    pub end: String,
    /// Kafka's release, if a node has logged it.
    pub release: Option<String>,
    /// Known patterns that the logs show.
    pub patterns: Vec<PatternReport>,
    /// Each state of a partition whose leader and ISR are both known, in order.
    pub changes: Vec<LoggedChangeReport>,
    /// Everything that happened, in order of time, as sentences.
    pub events: Vec<EventReport>,
    /// The partitions of which a state is known, the one that fared worst first.
    pub partitions: Vec<LoggedPartitionReport>,
    /// Every node that a line or a file names.
    pub nodes: Vec<NodeReport>,
    /// What the logs lack, and clocks that are off, as sentences.
    pub unknown: Vec<String>,
    /// The times and the number of lines, as a sentence.
    pub scope: String,
}

/// Where something was read.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LineReport {
    /// Name of the file, as it was given.
    pub file: String,
    /// Line of the file, from 1.
    pub line: u32,
}

/// A change as in a run's report. An unknown epoch is -1, an unknown list is empty, and an unknown
/// cause is `unknown`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LoggedChangeReport {
    #[serde(flatten)]
    pub change: ChangeReport,
    /// When it was first logged.
    pub time: String,
    /// Whether it follows from other lines. Otherwise a line states it.
    pub inferred: bool,
    /// Whether the epochs show that changes are missing before it.
    pub follows_gap: bool,
    #[serde(flatten)]
    pub source: LineReport,
}

/// Something that happened.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct EventReport {
    /// When it happened.
    pub time_us: u64,
    /// The same by the wall clock.
    pub time: String,
    /// Read: `started`, `recovering`, `ready`, `stopping`, `stopped`, `empty_directory`, `deleted`,
    /// `halted`, `disk_failed`, `session_expired`, `registered`, `fenced`, `unfenced`, `left`,
    /// `joined`, `elected`, `state`, `truncated`, `gave_up`, `no_zookeeper`, `has_zookeeper`,
    /// `unanswered`, `resigned` or `stalled`. Inferred: `crashed`, `silent`, `cut_off`, `lagging`,
    /// `dropped_followers`, `not_answering`, `failed` or `state`.
    pub kind: String,
    /// The node that it is about, if that is known.
    pub node: Option<u32>,
    /// The partition that it is about, such as `orders/0`.
    pub about: Option<String>,
    /// The event in words.
    pub text: String,
    /// Whether it follows from other lines. Otherwise a line states it.
    pub inferred: bool,
    #[serde(flatten)]
    pub source: LineReport,
}

/// A known pattern.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct PatternReport {
    /// `unclean_election`, `diverged_replicas`, `leader_behind`, `failed_election`,
    /// `not_enough_replicas`, `lost_majority`, `stale_zk_version`, `flapping_isr`,
    /// `changing_controller` or `missed_heartbeats`.
    pub kind: String,
    /// What it means here.
    pub text: String,
    /// Name of the example that shows it.
    pub example: String,
    #[serde(flatten)]
    pub source: LineReport,
}

/// How a partition fared.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct LoggedPartitionReport {
    /// Such as `orders/0`.
    pub name: String,
    /// Time without a leader.
    pub leaderless_us: u64,
    /// The same, and the time for which its leader is inferred to have been down or silent.
    pub no_working_leader_us: u64,
    /// Time below `min.insync.replicas`; `null` if that setting is unknown.
    pub below_minimum_us: Option<u64>,
    /// Time after its first known state for which its leader or ISR is unknown.
    pub unknown_us: u64,
    /// Number of unclean elections.
    pub unclean_elections: usize,
}

/// A broker or a controller.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NodeReport {
    /// Its id.
    pub id: u32,
    /// Whether any of the logs is its own.
    pub has_logs: bool,
    /// How far its clock is ahead of the others; 0 if no difference was found.
    pub clock_skew_ms: i64,
}

/// What `highwater incident --json` prints: the report, and the fields that came after it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "IncidentReport"))]
pub struct Account {
    #[serde(flatten)]
    pub report: IncidentReport,
    /// Of committed records: `lost`, `possible`, `none` or `cannot_tell`.
    pub loss: String,
    /// Whether the lines have times. Otherwise a line's number stands for its millisecond.
    pub has_times: bool,
    /// All errors, and the warnings that tell no history, in groups: errors first, then the
    /// frequent ones.
    pub notices: Vec<NoticeReport>,
    /// For each sentence of `verdict`, the lines that support it.
    pub evidence: Vec<Vec<LineReport>>,
    /// Each life of a process, and what befell one that ran on, the latest first. Further
    /// kinds: `running`, `ended` if other lines follow its last one, and `unknown`.
    pub lives: Vec<EventReport>,
}

impl Incident {
    pub fn report(&self, lang: Lang) -> IncidentReport {
        self.account(lang).report
    }

    pub fn account(&self, lang: Lang) -> Account {
        let writer = Writer::new(self, lang);
        let ranked = self.ranked();
        let micros = |kind, it| total(&self.outages(kind, it)) as u64 * 1_000;
        let partitions = ranked.iter().map(|it| LoggedPartitionReport {
            name: it.name(),
            leaderless_us: micros(Outage::Leaderless, it),
            no_working_leader_us: micros(Outage::LeaderDown, it),
            below_minimum_us: (!it.min_isr.is_empty()).then(|| micros(Outage::BelowMinimum, it)),
            unknown_us: total(&it.gaps(self.span.1)) as u64 * 1_000,
            unclean_elections: self.unclean_elections(it).len(),
        });
        let partitions: Vec<LoggedPartitionReport> = partitions.collect();
        let node = |id: u32| NodeReport {
            id,
            has_logs: self.activity.contains_key(&id),
            clock_skew_ms: self.skews.get(&crate::fact::Writer::Node(id)).copied().unwrap_or(0),
        };
        let (patterns, rows) = (writer.patterns(), writer.rows());
        let (verdict, tone, loss) =
            writer.verdict(&rows, patterns.first().map(|(it, place)| (&*it.text, *place)));
        let cited =
            |it: &verdict::Statement| it.places.iter().map(|place| writer.source(*place)).collect();
        let evidence = verdict.iter().map(cited).collect();
        let lives = rows.iter().map(|row| {
            let told = writer.row(row);
            let event = writer.event((row.kind, told.text), row.time, told.places[0], row.node);
            EventReport { inferred: row.is_inferred, ..event }
        });
        let report = IncidentReport {
            format: FORMAT,
            verdict: verdict.into_iter().map(|it| it.text).collect(),
            tone: tone.word().to_owned(),
            start: crate::time::exact(self.span.0),
            end: crate::time::exact(self.span.1),
            release: self.cluster.release.map(highwater_scenario::generation::name_of),
            patterns: patterns.into_iter().map(|(it, _)| it).collect(),
            changes: writer.changes(),
            events: writer.events(),
            partitions,
            nodes: self.small_ids().into_keys().map(node).collect(),
            unknown: writer.unknown(),
            scope: writer.scope(),
        };
        let notices = self.notices.iter().map(|it| writer.notice(it)).collect();
        Account {
            report,
            loss: loss.to_owned(),
            has_times: self.has_times(),
            notices,
            evidence,
            lives: lives.collect(),
        }
    }
}

impl Account {
    /// The lives that the verdict has no room for.
    pub fn other_lives(&self) -> impl Iterator<Item = &EventReport> {
        self.lives.iter().filter(|it| !self.report.verdict.contains(&it.text))
    }
}

impl IncidentReport {
    /// At most `most` of the events that were read, or of those that were inferred, and how many
    /// there are in all. If there are too many, the other partitions give way to the worst.
    pub fn highlights(&self, inferred: bool, most: usize) -> (Vec<&EventReport>, usize) {
        let mut all: Vec<_> = self.events.iter().filter(|it| it.inferred == inferred).collect();
        let (count, worst) = (all.len(), self.partitions.first().map(|it| &it.name));
        all.retain(|it| count <= most || it.about.is_none() || it.about.as_ref() == worst);
        all.truncate(most);
        (all, count)
    }
}
