//! Which term explains a claim's label.

use super::{
    Assignment, OfController, OfGroup, OfHarm, OfLog, OfNode, OfPartitions, OfProducer, OfProgram,
    OfReader, OfReplica, Removal, Standing, Statement, Transaction, Trouble,
};
use crate::terms::Term;
use highwater_sim::Process;
use highwater_sim::ledger::harms::Kind;

impl Statement {
    pub(crate) fn term(&self) -> Term {
        match self {
            Statement::Node(_, value) => of_node(value),
            Statement::Replica(_, value) => of_replica(value),
            Statement::Log(value) => of_log(value),
            Statement::Partitions(_, value) => of_partitions(value),
            Statement::Controller(value) => of_controller(value),
            Statement::Producer(_, value) => of_producer(value),
            Statement::Program(OfProgram::Acknowledged(_)) => Term::Acks,
            Statement::Program(OfProgram::Lost(_)) => Term::Lost,
            Statement::Program(OfProgram::Refused(_)) => Term::Failed,
            Statement::Program(OfProgram::Fetched(_)) => Term::Consumer,
            Statement::Reader(_, value) => of_reader(value),
            Statement::Group(_, value) => of_group(value),
            Statement::Harm(OfHarm::Verdict { kind, .. } | OfHarm::Records { kind, .. }) => {
                of_harm(*kind)
            }
            Statement::Harm(OfHarm::Lost { .. }) => Term::Lost,
            Statement::Harm(_) => Term::Outage,
        }
    }
}

fn of_node(value: &OfNode) -> Term {
    match value {
        OfNode::Process(Process::Running) => Term::Broker,
        OfNode::Process(Process::Down) | OfNode::StartsIn(_) => Term::Down,
        OfNode::Process(Process::Paused) | OfNode::ResumesIn(_) => Term::Paused,
        OfNode::Process(Process::Starting | Process::Stopping) | OfNode::Recovers(..) => {
            Term::Restart
        }
        OfNode::Session(_) | OfNode::NoSession => Term::Session,
        OfNode::DiskUse(_) => Term::Disk,
        OfNode::SlowDisk(_) | OfNode::Slowed(_) | OfNode::Latency(..) | OfNode::Bandwidth(..) => {
            Term::Slow
        }
        OfNode::CutFrom(_) | OfNode::CutFromBrokers(_) => Term::Cut,
        OfNode::Waits { .. } => Term::Wait,
        OfNode::Coordinates => Term::Coordinator,
        OfNode::Rack(_) => Term::Rack,
    }
}

fn of_replica(value: &OfReplica) -> Term {
    use OfReplica::*;
    match value {
        Leader(None) => Term::Leader,
        Leader(Some(_)) | Epoch { .. } | AsksForEnd(_) | EndsEpoch(..) => Term::Epoch,
        Follower | CopiesFrom(_) | AsksFor(_) | Confirms(_) => Term::Follower,
        CatchingUp | OutOfSync => Term::OutOfSync,
        Unassigned | State(_) | Lane(..) => Term::Replica,
        OldLeader | ActsAsLeader => Term::OldLeader,
        StillLeader | AwaitedLeader => Term::NoLeader,
        Isolated | FetchCut(_) | HealsIn(..) => Term::Cut,
        Assigned(Assignment::Eligible) => Term::Eligible,
        Assigned(_) => Term::Move,
        Throttled(_) => Term::Slow,
        MayNotLead | AwaitsUncleanElection(_) | ElectedUncleanly => Term::UncleanElection,
        ElectedBehind(_) | LastKnownLeader => Term::Election,
        NotCommitted(_) => Term::Uncommitted,
        LogEnd(_) | StaysAt(_) => Term::Record,
        Behind(_) | Lag(_) => Term::Behind,
        HoldsHighWatermark => Term::Awaited,
        BackInIsr => Term::Isr,
        Removed { how: Removal::Unflushed | Removal::GoneFromDisk, .. } => Term::Unflushed,
        Removed { .. } => Term::Truncation,
        HasLost(_) => Term::Lost,
        Unreplicated { .. } => Term::OneCopy,
        Differs(_) => Term::Diverged,
        ReadBy(_) => Term::Consumer,
    }
}

fn of_log(value: &OfLog) -> Term {
    use OfLog::*;
    match value {
        TopicDeleted => Term::Topic,
        Leader(_) | Written(_) => Term::Leader,
        Isr(_) | InSync { .. } => Term::Isr,
        TooFew { .. } | RefusesWrites => Term::Minimum,
        HighWatermark(_) | Committed(_) | Fell(_) | NothingCommits | CommitsWait(_) => {
            Term::HighWatermark
        }
        LastStable(_) => Term::LastStable,
        Replaced { .. } => Term::Diverged,
        Truncated(_) => Term::Truncation,
        Duplicates(_) | FirstTry(_) | OutOfOrder(_) => Term::Retry,
        FailedButKept(_) => Term::Failed,
        Aborted(_) | Exposed(_) | Open(_) | OpenUntil(..) | Hanging(_) => Term::Transaction,
    }
}

fn of_partitions(value: &OfPartitions) -> Term {
    use OfPartitions::*;
    match value {
        Replicas(_) => Term::Replica,
        SmallestIsr { is_short: true, .. } | Troubled(Trouble::TooFew(..), _) | RefuseWrites(_) => {
            Term::Minimum
        }
        SmallestIsr { .. } | Registered { .. } => Term::Isr,
        Troubled(Trouble::NoLeader | Trouble::LeaderAway, _) => Term::NoLeader,
        Troubled(Trouble::Outage, _) | NoWrites(..) => Term::Outage,
        Lost(_) => Term::Lost,
        Owners(..) => Term::Group,
        Led(..) => Term::Led,
        Cell { standing, .. } => match standing {
            Standing::LeaderAway => Term::NoLeader,
            Standing::OldLeader => Term::OldLeader,
            Standing::Awaited => Term::Awaited,
            Standing::Eligible => Term::Eligible,
            Standing::Down => Term::Down,
            Standing::Paused => Term::Paused,
            Standing::Starting => Term::Restart,
            Standing::Adding | Standing::Removing => Term::Move,
            Standing::Out => Term::OutOfSync,
            Standing::Leader => Term::Leader,
            Standing::InSync => Term::Isr,
        },
        TakeWrites(_) | AllTakeWrites | Health(_) | Summary(..) => Term::Partition,
    }
}

fn of_controller(value: &OfController) -> Term {
    use OfController::*;
    match value {
        Elects | HasElected(_) | InBroker(_) | Registered { .. } => Term::Election,
        NoElections | Active(_) | NoneActive | NoneActiveFor | Running { .. } => Term::Quorum,
        MissesHeartbeats(_) => Term::Session,
    }
}

fn of_producer(value: &OfProducer) -> Term {
    match value {
        OfProducer::Acks(_) | OfProducer::Acknowledged(_) => Term::Acks,
        OfProducer::Idempotent(_) | OfProducer::WrittenAfter(..) => Term::Retry,
        OfProducer::WritesTo(_) | OfProducer::OutputOf(_) => Term::Producer,
        OfProducer::Keys { .. } => Term::Keys,
        OfProducer::Waiting(..) | OfProducer::Took(_) => Term::Waiting,
        OfProducer::Failed(_) | OfProducer::Refused(_) | OfProducer::LastError(_) => Term::Failed,
        OfProducer::Lost(_) => Term::Lost,
        OfProducer::Transaction(Transaction::NoCoordinator | Transaction::CoordinatorAway(_)) => {
            Term::Coordinator
        }
        OfProducer::Transaction(_) => Term::Transaction,
    }
}

fn of_reader(value: &OfReader) -> Term {
    match value {
        OfReader::Read(_) => Term::Consumer,
        OfReader::Position(..) | OfReader::Waits(_) => Term::Position,
        OfReader::Lag(..) => Term::Lag,
        OfReader::HeldBack(..) | OfReader::HeldAt { .. } => Term::LastStable,
        OfReader::Missed(_) => Term::Skipped,
    }
}

fn of_group(value: &OfGroup) -> Term {
    use OfGroup::*;
    match value {
        Committed(..) | Offsets { .. } | OffsetBeyondEnd | CommitsNoEpoch => Term::CommittedOffset,
        TotalLag(_) => Term::Lag,
        Skipped(..) | Misread { skipped: 1.., .. } => Term::Skipped,
        Repeated { .. } | Misread { .. } => Term::Repeated,
        Coordinator(_) | NoCoordinator | CoordinatorAway(_) | CommitsFail(_) | OffsetsOnlyOn(_) => {
            Term::Coordinator
        }
        MembersJoin | Rebalance | WorksOn(_) => Term::Rebalance,
        NoMember | Member(_) | Idle(_) => Term::Group,
        MemberDown(_) | MemberPaused(_) | Session { .. } | OldSession(..) | Static(_) => {
            Term::Session
        }
        Takes(..) => Term::Slow,
        RackOf(..) => Term::Rack,
    }
}

fn of_harm(kind: Kind) -> Term {
    match kind {
        Kind::Lost => Term::Lost,
        Kind::Skipped | Kind::Missed => Term::Skipped,
        Kind::Repeated | Kind::WrittenAgain => Term::Repeated,
        Kind::Duplicated | Kind::Reordered => Term::Retry,
        Kind::Exposed | Kind::Hanging | Kind::Aborted | Kind::ReadAborted => Term::Transaction,
        Kind::Diverged => Term::Diverged,
        Kind::Failed => Term::Failed,
        Kind::Writes | Kind::Reads | Kind::Idle => Term::Outage,
        Kind::Slow => Term::Waiting,
        Kind::CommitsStuck => Term::Coordinator,
        Kind::Behind | Kind::Lagging => Term::Lag,
        Kind::Leaderless => Term::NoLeader,
        Kind::OffsetWentBack | Kind::OffsetBeyondEnd => Term::CommittedOffset,
        _ => Term::Harm,
    }
}
