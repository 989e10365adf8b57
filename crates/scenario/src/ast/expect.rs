//! Statements about the end of a run, and questions about it.

use super::TopicRef;
use crate::literal::Duration;
use crate::span::Spanned;

/// An `expect`: what must be so when the run has ended.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Expect {
    pub measure: Spanned<Measure>,
    /// The client, topic or partition it is looked at for.
    pub subject: Option<Spanned<TopicRef>>,
    /// Whether the word `group` stands before the subject.
    pub names_group: bool,
    /// `in orders/0`, of a consumer's position or a group's offset.
    pub within: Option<Spanned<TopicRef>>,
    pub broker: Option<Spanned<u16>>,
    pub comparison: Comparison,
    pub value: Spanned<Expected>,
    /// When; at the end if not said.
    pub at: Option<Spanned<Duration>>,
}

highwater_words::words! {
    /// What an expectation looks at.
    pub enum Measure {
        Produced = "produced",
        Acknowledged = "acknowledged",
        Refused = "refused",
        TimedOut = "timed out",
        Pending = "pending",
        Lost = "lost",
        Duplicated = "duplicated",
        FailedButPresent = "failed but present",
        LostValues = "lost values",
        DuplicatedValues = "duplicated values",
        Errors = "errors",
        Leader = "leader",
        LeaderEpoch = "leader epoch",
        PartitionEpoch = "partition epoch",
        Isr = "isr",
        Elr = "elr",
        Replicas = "replicas",
        IsrSize = "isr size",
        HighWatermark = "high watermark",
        LogEnd = "log end",
        Truncated = "truncated",
        Leaderless = "leaderless",
        Leaders = "leaders",
        UncleanElections = "unclean elections",
        Diverged = "diverged",
        Position = "position",
        Read = "read",
        AtRisk = "at risk",
        Processed = "processed",
        Skipped = "skipped",
        Repeated = "repeated",
        CommittedOffset = "committed offset",
        Lag = "lag",
        Rebalances = "rebalances",
        LastKnownLeader = "last known leader",
        Reordered = "reordered",
        Aborted = "aborted",
        Hanging = "hanging",
        Hidden = "hidden",
        Exposed = "exposed",
        LastStableOffset = "last stable offset",
        Written = "written",
        WrittenAgain = "written again",
        Unwritten = "unwritten",
        Acks = "acks",
        WriteOutage = "write outage",
        ReadOutage = "read outage",
        P99Latency = "p99 latency",
        MaxLatency = "max latency",
        MaxLag = "max lag",
    }

    pub enum Comparison {
        Equal = "=",
        NotEqual = "!=",
        Less = "<",
        AtMost = "<=",
        Greater = ">",
        AtLeast = ">=",
        Include = "include",
        Exclude = "exclude",
    }
}

impl Measure {
    /// Whether it counts records of producers: `records of web lost`.
    pub fn counts_records(self) -> bool {
        self <= Measure::FailedButPresent
            || self == Measure::AtRisk
            || (Measure::Reordered..=Measure::Exposed).contains(&self)
    }

    /// Whether it counts what groups did with records: `records of group g skipped`.
    pub fn counts_records_of_groups(self) -> bool {
        matches!(self, Measure::Processed | Measure::Skipped | Measure::Repeated)
            || (Measure::Written..=Measure::Unwritten).contains(&self)
    }

    pub fn is_about_groups(self) -> bool {
        (Measure::Processed..=Measure::Rebalances).contains(&self)
            || self.counts_records_of_groups()
            || self == Measure::MaxLag
    }

    /// Whether an upper bound on it is a limit, which a run is judged by.
    pub fn takes_limit(self) -> bool {
        self >= Measure::WriteOutage
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Expected {
    /// `none`: no leader, no error.
    None,
    Number(u64),
    Duration(Duration),
    /// `[2,3]` or `12..14`: runs of first and last, `[]` for nothing.
    Set(Vec<(u64, u64)>),
    Error(String),
    /// `all`, as a value of `acks`.
    All,
}

/// An `ask`: a question to the reader, with its answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ask {
    pub question: Spanned<String>,
    pub answer: Answer,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    /// In the author's words.
    Text { text: Spanned<String>, at: Option<Spanned<Duration>> },
    /// What the run gives: `leader of orders/0 = 2 at 15s`.
    Measured(Expect),
}

impl Ask {
    /// When the answer is to be seen.
    pub(crate) fn at(&self) -> Option<&Spanned<Duration>> {
        match &self.answer {
            Answer::Text { at, .. } => at.as_ref(),
            Answer::Measured(expect) => expect.at.as_ref(),
        }
    }
}
