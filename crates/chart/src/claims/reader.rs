//! What is claimed of a consumer or a group in the partition.

use super::{Phrasing, Statement};
use crate::picture::moments::skip_cause;
use crate::scale::length_label;
use crate::words::listed;
use highwater_protocol::{Micros, NodeId, Offset};
use highwater_sim::ledger::SkipCause;
use highwater_sim::probe::Countdown;
use highwater_words::{Wordings, count};

/// A consumer without a group, or a group.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Client {
    Consumer(usize),
    Group(usize),
}

#[derive(Clone, PartialEq, Debug)]
pub enum OfReader {
    /// In all partitions.
    Read(i64),
    /// With the member that is there; `None` if two are at work.
    Position(Offset, Option<u16>),
    Waits(Option<u16>),
    /// How far it is from this offset to the high watermark.
    Lag(Offset, u64),
    /// The same where an open transaction begins at that offset.
    HeldBack(Offset, u64),
    HeldAt {
        offset: Offset,
        is_for_ever: bool,
    },
    Missed(u64),
}

#[derive(Clone, PartialEq, Debug)]
pub enum OfGroup {
    /// The flag tells whether another group's pointer is in the picture.
    Committed(Offset, bool),
    Offsets {
        position: Option<Offset>,
        committed: Option<Offset>,
    },
    OffsetBeyondEnd,
    CommitsNoEpoch,
    /// In all partitions.
    TotalLag(i64),
    Skipped(u64, SkipCause),
    /// Some of them more than once, unless `is_twice`; by an earlier and a later member.
    Repeated {
        records: u64,
        is_twice: bool,
        by: Option<[u16; 2]>,
    },
    Misread {
        skipped: u64,
        repeated: u64,
    },
    Coordinator(NodeId),
    NoCoordinator,
    CoordinatorAway(NodeId),
    CommitsFail(NodeId),
    OffsetsOnlyOn(NodeId),
    MembersJoin,
    Rebalance,
    NoMember,
    /// The member that has the partition.
    Member(u16),
    MemberDown(u16),
    MemberPaused(u16),
    Session {
        member: u16,
        timer: Countdown,
        is_static: bool,
    },
    OldSession(u16, Countdown),
    Static(u16),
    Idle(u16),
    /// Replaced, and still at work on the records that it had.
    WorksOn(u16),
    /// How long this member takes for a record.
    Takes(u16, Micros),
    /// A member and its rack, where not all members are in that one.
    RackOf(u16, u16),
}

impl OfReader {
    pub(crate) fn of(self, client: Client) -> Statement {
        Statement::Reader(client, self)
    }

    pub(super) fn wordings(&self, client: Client, with: &Phrasing) -> Wordings {
        let flow = with.flow;
        let name = |member: Option<u16>| match (member, client) {
            (Some(member), _) => with.consumer(member),
            (None, Client::Consumer(index)) => with.names.consumer(index),
            (None, Client::Group(index)) => with.names.group(index),
        };
        match *self {
            Self::Read(records) => flow.read(&count(records)).into(),
            Self::Position(offset, member) => {
                flow.pointer_position_wordings(name(member), &count(offset))
            }
            Self::Waits(member) => flow.pointer_waits_wordings(name(member)),
            Self::Lag(_, records) => flow.lag_of(&count(records)).into(),
            Self::HeldBack(_, records) => flow.held_back_wordings(&count(records)),
            Self::HeldAt { offset, is_for_ever: true } => {
                flow.waits_for_ever_wordings(&count(offset))
            }
            Self::HeldAt { offset, .. } => flow.waits_at_wordings(&count(offset)),
            Self::Missed(records) => flow.never_read(&count(records)).into(),
        }
    }
}

impl OfGroup {
    pub(crate) fn of(self, group: usize) -> Statement {
        Statement::Group(group, self)
    }

    pub(super) fn wordings(&self, group: usize, with: &Phrasing) -> Wordings {
        use OfGroup::*;
        let (Phrasing { flow, chart, .. }, name) = (with, with.names.group(group));
        let figure = |value: Option<Offset>| value.map_or_else(|| "–".to_owned(), count);
        // A lane has the room of its span, and a card that of a line.
        let is_lane = with.span.0 < with.span.1;
        match *self {
            Committed(offset, true) => flow.pointer_of_group_wordings(name, &count(offset)),
            Committed(offset, false) => flow.pointer_commit_wordings(name, &count(offset)),
            Offsets { position, committed } => {
                flow.offsets_wordings(&figure(position), &figure(committed))
            }
            OffsetBeyondEnd => flow.offset_beyond_wordings(),
            CommitsNoEpoch => flow.no_epoch_wordings(),
            TotalLag(records) => flow.lag_of(&count(records)).into(),
            Skipped(records, cause) => {
                flow.skipped_here_wordings(&count(records), skip_cause(flow, cause))
            }
            Repeated { records, is_twice: false, .. } => flow.again(&count(records)).into(),
            Repeated { records, by, .. } => {
                let by = by.map(|members| members.map(|it| with.consumer(it)));
                let long = by.map(|[one, other]| flow.twice_by(&count(records), one, other));
                long.into_iter().chain([flow.twice(&count(records))]).collect()
            }
            Misread { skipped, repeated } => flow.misread(&count(skipped), &count(repeated)).into(),
            Coordinator(id) if is_lane => {
                vec![chart.coordinator(&id.to_string()), with.broker(id), id.to_string()].into()
            }
            Coordinator(id) => flow.coordinator(&id.to_string()).into(),
            NoCoordinator => chart.no_coordinator.into(),
            CoordinatorAway(id) if is_lane => {
                Wordings::from(chart.coordinator_away(&id.to_string())).or(chart.no_coordinator)
            }
            CoordinatorAway(id) => flow.coordinator_away_wordings(&id.to_string()),
            CommitsFail(id) if is_lane => {
                let fails = chart.offset_commits_stall;
                Wordings::from(listed(chart, with.broker(id), fails)).or(fails)
            }
            CommitsFail(_) => chart.offset_commits_stall.into(),
            OffsetsOnlyOn(id) => flow.offsets_only_on_wordings(&id.to_string()),
            MembersJoin => chart.members_join.into(),
            Rebalance => chart.rebalance.into(),
            NoMember => chart.no_member.into(),
            Member(member) => Wordings::from(chart.named_consumer(with.consumer(member)))
                .or(with.consumer(member)),
            MemberDown(member) => chart.member_down_wordings(with.consumer(member)),
            MemberPaused(member) => chart.member_paused_wordings(with.consumer(member)),
            Session { member, timer, is_static: true } => {
                flow.place_kept_wordings(with.consumer(member), &with.left(timer))
            }
            Session { member, timer, .. } => {
                flow.member_session_wordings(with.consumer(member), &with.left(timer))
            }
            OldSession(member, timer) => {
                flow.old_session_wordings(with.consumer(member), &with.left(timer))
            }
            Static(member) => flow.static_member_wordings(with.consumer(member)),
            Idle(member) => flow.idle(with.consumer(member)).into(),
            WorksOn(member) => flow.works_on_wordings(with.consumer(member)),
            Takes(_, time) => flow.takes_wordings(&length_label(time)),
            RackOf(member, rack) => {
                let rack = chart.rack(with.names.schedule.rack_name(rack));
                chart.says(with.consumer(member), &rack).into()
            }
        }
    }
}
