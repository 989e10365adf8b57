//! What is claimed of one broker's replica of the partition.

use super::{Phrasing, Statement};
use crate::shapes::Class;
use crate::words::{band_names, listed};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Acks, Event, LeaderEpoch, NodeId, Offset, Time};
use highwater_sim::probe::Countdown;
use highwater_words::{Wordings, bytes, count};

#[derive(Clone, PartialEq, Debug)]
pub enum OfReplica {
    /// With its epoch, once the partition has had several.
    Leader(Option<LeaderEpoch>),
    Follower,
    /// Outside the ISR, and it gets records.
    CatchingUp,
    OutOfSync,
    Unassigned,
    /// The controller has replaced it, and it doesn't know.
    OldLeader,
    ActsAsLeader,
    /// Its process doesn't work, and the controller hasn't replaced it.
    StillLeader,
    /// It leads, and the links to all its followers are cut.
    Isolated,
    /// The state of its band in the charts.
    State(Class),
    /// The same in a lane, with what held it up and what the controller plans for it.
    Lane(Class, Option<Event>, Option<Assignment>),
    Assigned(Assignment),
    /// In bytes a second.
    Throttled(u64),
    MayNotLead,
    /// It is out of sync, and unclean elections were allowed after the partition lost its leader.
    AwaitsUncleanElection(Countdown),
    /// It isn't running, and would be elected if it were.
    AwaitedLeader,
    /// By how many committed records.
    ElectedBehind(i64),
    ElectedUncleanly,
    LastKnownLeader,
    /// How many records of its log.
    NotCommitted(i64),
    LogEnd(Offset),
    StaysAt(Offset),
    CopiesFrom(NodeId),
    FetchCut(NodeId),
    HealsIn(NodeId, Countdown),
    AsksFor(Offset),
    Confirms(Offset),
    /// How many of the leader's records it lacks.
    Behind(i64),
    /// How long it may still lag.
    Lag(Countdown),
    HoldsHighWatermark,
    BackInIsr,
    /// When so many records from an offset on left its log.
    Removed {
        time: Time,
        from: Offset,
        records: u32,
        how: Removal,
    },
    /// How many of the partition's lost records it has.
    HasLost(u64),
    /// Acknowledged records that no other log has: those with no copy under way, and the others.
    Unreplicated {
        alone: u64,
        sent: u64,
    },
    /// It has another record than the leader at this offset, and will keep it.
    Differs(Offset),
    ReadBy(u16),
    /// Its records from `start` up to `end` were written in this leader epoch.
    Epoch {
        epoch: LeaderEpoch,
        start: Offset,
        end: Offset,
    },
    /// It asks its leader where the epoch of its last record ends.
    AsksForEnd(LeaderEpoch),
    /// It answers that the epoch ends before this offset in its own log.
    EndsEpoch(LeaderEpoch, Offset),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Assignment {
    Eligible,
    Adding,
    Removing,
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Removal {
    Unflushed,
    GoneFromDisk,
    TruncatedToHighWatermark,
    Truncated,
}

impl Assignment {
    pub(crate) fn of(id: NodeId, partition: &PartitionRegistration) -> Option<Assignment> {
        let all = [
            (&partition.elr, Assignment::Eligible),
            (&partition.adding_replicas, Assignment::Adding),
            (&partition.removing_replicas, Assignment::Removing),
        ];
        Some(all.into_iter().find(|(ids, _)| ids.contains(&id))?.1)
    }
}

fn has_acks_0(with: &Phrasing) -> bool {
    with.names.schedule.producers.iter().any(|it| it.config.acks == Acks::None)
}

impl OfReplica {
    pub(crate) fn of(self, broker: NodeId) -> Statement {
        Statement::Replica(broker, self)
    }

    pub(super) fn wordings(&self, id: NodeId, with: &Phrasing) -> Wordings {
        use OfReplica::*;
        let Phrasing { flow, chart, .. } = with;
        match *self {
            Leader(None) => flow.the_leader.into(),
            Leader(Some(epoch)) => {
                vec![flow.leader_in(&count(epoch)), flow.the_leader.into()].into()
            }
            Epoch { epoch, .. } => flow.epoch_wordings(&count(epoch)),
            AsksForEnd(epoch) => flow.epoch_question_wordings(&count(epoch)),
            EndsEpoch(epoch, end) => flow.epoch_answer_wordings(&count(epoch), &count(end)),
            AwaitsUncleanElection(timer) => flow.awaits_unclean_wordings(&with.left(timer)),
            Follower => flow.follower.into(),
            CatchingUp => chart.catching_up.into(),
            OutOfSync => flow.cell_out_wordings(),
            Unassigned => flow.unassigned.into(),
            OldLeader => flow.old_leader.into(),
            ActsAsLeader => flow.zombie_wordings(),
            StillLeader => flow.still_leader_wordings(),
            Isolated => flow.isolated_wordings(),
            State(class) => band_names(chart, class, ""),
            Lane(class, holdup, assignment) => lane(class, holdup, assignment, with),
            Assigned(Assignment::Eligible) => flow.eligible_wordings(),
            Assigned(Assignment::Adding) => flow.being_added.into(),
            Assigned(Assignment::Removing) => flow.being_removed.into(),
            Throttled(rate) => chart.throttled_wordings(&bytes(rate)),
            MayNotLead => flow.may_not_lead_wordings(),
            AwaitedLeader => flow.awaited_leader_wordings(),
            ElectedBehind(records) => flow.elected_behind_wordings(&count(records)),
            ElectedUncleanly => flow.unclean_wordings(),
            LastKnownLeader => flow.last_known.into(),
            NotCommitted(records) => flow.not_committed_wordings(&count(records)),
            LogEnd(offset) => flow.log_end(&count(offset)).into(),
            StaysAt(offset) => chart.stays_at(&with.broker(id), &count(offset)).into(),
            CopiesFrom(source) => flow.copies_from(&with.broker(source)).into(),
            FetchCut(_) => flow.fetch_cut_wordings(),
            HealsIn(_, timer) => flow.heals_in(&with.left(timer)).into(),
            AsksFor(offset) => flow.asks_for_wordings(&count(offset)),
            Confirms(offset) => flow.so_confirms_wordings(&count(offset)),
            Behind(records) => flow.behind(&count(records)).into(),
            Lag(timer) if with.is_over(timer) => flow.lag_over_wordings(),
            Lag(timer) => flow.lag_wordings(&with.left(timer)),
            HoldsHighWatermark => flow.holds_back_wordings(),
            BackInIsr => flow.back_in_isr.into(),
            Removed { from, records, how, .. } => removed(from, records, how, with),
            HasLost(records) => flow.of_the_lost_wordings(&count(records)),
            // Nobody acknowledges a write with acks=0.
            Unreplicated { alone, sent: 0 } if has_acks_0(with) => {
                flow.one_copy_wordings(&count(alone)).shortest().into()
            }
            Unreplicated { alone, sent: 0 } => flow.one_copy_wordings(&count(alone)),
            Unreplicated { alone: 0, sent } => flow.on_their_way(&count(sent)).into(),
            Unreplicated { alone, sent } => flow
                .alone_and_under_way_wordings(&count(alone), &count(sent))
                .or(flow.one_copy_wordings(&count(alone)).shortest()),
            Differs(_) => flow.differs_wordings(),
            ReadBy(consumer) => flow.reads_here_wordings(with.consumer(consumer)),
        }
    }
}

fn lane(
    class: Class,
    holdup: Option<Event>,
    assignment: Option<Assignment>,
    Phrasing { chart, .. }: &Phrasing,
) -> Wordings {
    let reasons = holdup.map(|event| match event {
        Event::RecoveryStarted { bytes: size } => chart.recovers_wordings(&bytes(size)),
        Event::Throttled { rate, .. } => chart.throttled_wordings(&bytes(rate)),
        _ => chart.disk_full.into(),
    });
    let named = band_names(chart, class, "");
    let mut wordings = match (class, reasons) {
        (Class::InSync, _) => chart.lane_in_sync.into(),
        // A throttled replica may never catch up, and a full disk isn't broken.
        (Class::CatchingUp | Class::Offline, Some(reasons)) => reasons,
        (_, Some(reasons)) => {
            named.reworded(&|name| listed(chart, name, reasons.longest())).or(reasons).or(named)
        }
        (_, None) => named,
    };
    if class == Class::OutOfSync {
        wordings.push(chart.lane_out.to_owned());
    }
    let remark = match assignment {
        Some(Assignment::Eligible) => chart.lane_eligible,
        Some(Assignment::Adding) => chart.lane_adding,
        Some(Assignment::Removing) => chart.lane_removing,
        None => return wordings,
    };
    Wordings::from(listed(chart, wordings.longest(), remark)).or(wordings)
}

fn removed(from: Offset, records: u32, how: Removal, with: &Phrasing) -> Wordings {
    let (flow, figure) = (with.flow, count(records));
    let (first, last) = (count(from), count(from + Offset::from(records) - 1));
    let text = match (how, records) {
        (Removal::Unflushed, _) => return flow.unflushed_wordings(&figure),
        (Removal::GoneFromDisk, _) => return flow.not_on_disk(&figure).into(),
        (Removal::TruncatedToHighWatermark, _) => flow.cut_to_mark(&figure),
        (Removal::Truncated, 1) => flow.cut_one(&first),
        (Removal::Truncated, 2) => flow.cut_two(&first, &last),
        (Removal::Truncated, _) => flow.cut_many(&first, &last),
    };
    vec![text, with.chart.truncated(&figure)].into()
}
