//! What is claimed of the partition: its ISR, its high watermark, and records in its log.

use super::{Phrasing, Statement, listed_ids};
use crate::words::listed;
use highwater_protocol::{NodeId, Offset, Time};
use highwater_sim::probe::Countdown;
use highwater_words::{Wordings, count};
use std::ops::Range;

#[derive(Clone, PartialEq, Debug)]
pub enum OfLog {
    TopicDeleted,
    /// `None` for nobody. The flag tells whether it is the preferred one.
    Leader(Option<(NodeId, bool)>),
    Isr(Members),
    InSync {
        size: usize,
        replicas: usize,
        minimum: Option<i64>,
    },
    TooFew {
        size: i64,
        minimum: i64,
    },
    /// With fewer in sync than the minimum, and no record sent to it.
    RefusesWrites,
    /// The name of its line.
    HighWatermark(Offset),
    /// The same beside the chart's title.
    Committed(Offset),
    Fell(Fall),
    NothingCommits,
    /// The high watermark rises, but these followers hold it back.
    CommitsWait(Vec<NodeId>),
    /// A piece of the line "written": the log end of this leader.
    Written(NodeId),
    LastStable(Offset),
    /// The leader has other records there than this broker has, or had until a truncation.
    Replaced {
        offsets: Range<Offset>,
        in_log_of: NodeId,
        is_newer: bool,
    },
    /// How many records were cut from replicas' logs.
    Truncated(u64),
    Duplicates(u64),
    /// The record at this offset was written again later.
    FirstTry(Offset),
    OutOfOrder(u64),
    FailedButKept(u64),
    /// Of the transaction that has the record at this offset.
    Aborted(Offset),
    Exposed(Offset),
    Open(Offset),
    OpenUntil(Offset, Countdown),
    Hanging(Offset),
}

#[derive(Clone, PartialEq, Debug)]
pub struct Members {
    /// Ascending.
    pub brokers: Vec<NodeId>,
    pub minimum: Option<i64>,
    pub has_leader: bool,
}

/// A step down of the high watermark.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Fall {
    pub time: Time,
    pub from: Offset,
    pub to: Offset,
    pub leader: NodeId,
    pub cause: FallCause,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum FallCause {
    /// The leader lacks committed records, and wasn't in the ISR.
    UncleanElection,
    /// It had them, and came back from a failure without them.
    Restart,
    /// It lacks them for another reason, such as a loss of power before its election.
    ShorterLog,
    /// It has the records, and knew only an earlier high watermark.
    EarlierMark,
    /// The same, because it restarted and took the high watermark from its disk.
    Checkpoint,
}

impl From<OfLog> for Statement {
    fn from(value: OfLog) -> Statement {
        Statement::Log(value)
    }
}

impl OfLog {
    pub(super) fn wordings(&self, with: &Phrasing) -> Wordings {
        use OfLog::*;
        let Phrasing { flow, chart, names, .. } = with;
        match *self {
            TopicDeleted => flow.topic_deleted_wordings(),
            Leader(None) => chart.no_leader.into(),
            Leader(Some((id, true))) => vec![with.broker(id), id.to_string()].into(),
            Leader(Some((id, false))) => {
                vec![chart.not_preferred(&with.broker(id)), with.broker(id), id.to_string()].into()
            }
            Isr(ref members) => members.wordings(with),
            InSync { size, replicas, minimum } => {
                let share = chart.isr_value(&count(size), &count(replicas));
                let long = minimum.map(|it| listed(chart, &share, chart.minimum(&count(it))));
                long.into_iter().chain([share]).collect()
            }
            TooFew { size, minimum } => flow.too_few_wordings(&count(size), &count(minimum)),
            RefusesWrites => chart.refuses_writes_wordings(),

            HighWatermark(offset) if has_other_commits(with) => {
                flow.line_mark_wordings(&count(offset))
            }
            HighWatermark(offset) => flow.line_committed_wordings(&count(offset)),
            // A group has a committed offset too.
            Committed(offset) if !names.history.groups.is_empty() => {
                vec![format!("{} {}", chart.high_watermark, count(offset)), count(offset)].into()
            }
            Committed(offset) => count(offset).into(),
            Fell(fall) => fall.wordings(with),
            NothingCommits => chart.nothing_commits.into(),
            CommitsWait(ref ids) if ids.is_empty() => chart.commits_late.into(),
            CommitsWait(ref ids) => chart.commits_wait_wordings(&with.brokers(ids)),
            Written(_) => chart.line_written.into(),
            LastStable(offset) => flow.line_stable_wordings(&count(offset)),
            Replaced { is_newer: true, .. } => flow.newer_wordings(),
            Replaced { is_newer: false, .. } => flow.other_records_wordings(),
            Truncated(records) => chart.truncated(&count(records)).into(),
            Duplicates(records) => flow.duplicates(&count(records)).into(),
            FirstTry(_) => flow.first_try.into(),
            OutOfOrder(records) => flow.out_of_order(&count(records)).into(),
            FailedButKept(records) => flow.failed_but_kept(&count(records)).into(),
            Aborted(_) => flow.aborted.into(),
            Exposed(_) => flow.exposed_wordings(),
            Open(_) => flow.transaction_open_wordings(),
            OpenUntil(_, timer) => flow.times_out_wordings(&with.left(timer)),
            Hanging(_) => flow.no_marker_wordings(),
        }
    }
}

/// Groups and transactions commit too.
fn has_other_commits(with: &Phrasing) -> bool {
    let (history, id) = (with.names.history, with.partition);
    history.groups.iter().any(|group| group.partition(id).is_some())
        || history.program.is_live
        || history.last_stable(id).is_some()
}

impl Fall {
    fn wordings(self, with: &Phrasing) -> Wordings {
        let (offset, broker) = (&count(self.to), &with.broker(self.leader));
        match self.cause {
            FallCause::UncleanElection => with.chart.falls_unclean_wordings(offset, broker),
            FallCause::Restart => with.chart.falls_restarted_wordings(offset, broker),
            FallCause::ShorterLog => with.chart.falls_shorter_wordings(offset, broker),
            FallCause::Checkpoint => with.chart.falls_checkpoint_wordings(offset, broker),
            FallCause::EarlierMark => with.chart.falls_unaware_wordings(offset, broker),
        }
    }
}

impl Members {
    pub(crate) fn is_short(&self) -> bool {
        !self.has_leader || Some(self.brokers.len() as i64) < self.minimum
    }

    fn wordings(&self, Phrasing { chart, .. }: &Phrasing) -> Wordings {
        let (list, size) = (format!("[{}]", listed_ids(&self.brokers, ",")), self.brokers.len());
        let troubles = match self.minimum.filter(|_| self.is_short()) {
            _ if !self.has_leader => chart.no_leader.into(),
            Some(minimum) => chart.below_minimum_wordings(&count(minimum)),
            None => return vec![list, chart.brokers(&count(size))].into(),
        };
        let listed = troubles.iter().filter(|_| size > 0).map(|it| format!("{list} {it}"));
        let alone = troubles.iter().filter(|_| !self.has_leader).cloned();
        let all: Wordings = listed.chain(alone).collect();
        if size > 0 { all.or(list) } else { all.or(chart.isr_empty).or(list) }
    }
}
