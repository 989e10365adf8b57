//! How records were lost, as far as the reason of a loss says it. Records whose losses are equal
//! have the same reason.

use highwater_protocol::{NodeId, PartitionId, order};

use highwater_sim::ledger::harms::Kind;

use super::{Diagnosis, Evidence, RootCause, Rule};
use crate::why::{Because, Bug, FaultKind, StageKind};

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Loss {
    NeverWritten(Option<PartitionId>),
    /// No follower had them when their leader crashed.
    Crashed {
        holders: Vec<NodeId>,
    },
    /// The same when the preferred leader took over.
    HandedOver {
        holders: Vec<NodeId>,
        leader: NodeId,
    },
    /// The same when another replica was elected.
    Replaced {
        holders: Vec<NodeId>,
        leader: NodeId,
    },
    /// Followers had some of them. The new leader is not among `copiers`.
    PartlyCopied {
        copiers: Vec<NodeId>,
        leader: NodeId,
    },
    /// A replica that had them, or some, comes later in the assignment.
    PassedOver {
        replica: NodeId,
        had_all: bool,
        leader: NodeId,
    },
    /// Replicas lost their copies with their power or their disks.
    Copies {
        how: StageKind,
        nodes: Vec<NodeId>,
        then: Sequel,
    },
    /// The reason of another rule names no other nodes than these.
    Other {
        rule: Rule,
        bug: Option<Bug>,
        nodes: Vec<NodeId>,
    },
}

/// Why no other copy saved the records.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Sequel {
    OnlyReplica,
    Elected(NodeId),
    SmallIsr(Vec<NodeId>),
    None,
}

impl Loss {
    /// Whether its records had the other loss too, whatever became of their further copies.
    pub(crate) fn includes(&self, other: &Loss) -> bool {
        match (self, other) {
            (Loss::Copies { how, nodes, .. }, Loss::Copies { how: same, nodes: others, .. }) => {
                how == same && others.iter().all(|node| nodes.contains(node))
            }
            _ => self == other,
        }
    }
}

impl Diagnosis {
    /// The loss of a cause, as far as it holds for all records that had it.
    pub(crate) fn common_loss(&self, cause: &RootCause) -> Loss {
        let own = cause.loss();
        let Loss::Copies { how, nodes, then } = own.clone() else { return own };
        let counted = self.causes(Some(Kind::Lost)).iter().filter(|it| it.amount > 0);
        let alike = counted.map(RootCause::loss).filter(|it| it.includes(&own));
        let sequels = alike.filter_map(|it| match it {
            Loss::Copies { then, .. } => Some(then),
            _ => None,
        });
        let mut all = order::each_once([then].into_iter().chain(sequels));
        if all.len() > 1 {
            all.retain(|it| matches!(it, Sequel::Elected(_)));
        }
        Loss::Copies { how, nodes, then: all.into_iter().next().unwrap_or(Sequel::None) }
    }
}

impl RootCause {
    pub(crate) fn loss(&self) -> Loss {
        let stage = self.stage.as_ref();
        let own = match (self.rule, stage.map(|stage| stage.kind)) {
            (_, Some(StageKind::NeverWritten)) => Some(Loss::NeverWritten(self.partition)),
            (Rule::WeakAcks, _) => self.evidence.unreplicated(),
            (_, Some(how @ (StageKind::Unflushed | StageKind::DiskLost))) => {
                Some(self.evidence.lost_copies(how))
            }
            _ => None,
        };
        let elected = self.evidence.elected().filter(|_| self.rule != Rule::Deposed);
        let of_stage =
            stage.into_iter().flat_map(|it| [it.node].into_iter().chain(it.others.clone()));
        let nodes = elected.into_iter().chain(of_stage).collect();
        own.unwrap_or(Loss::Other { rule: self.rule, bug: self.bug, nodes })
    }
}

impl Evidence {
    fn nodes_with(&self, kind: StageKind) -> Vec<NodeId> {
        order::distinct(self.stages.iter().filter(|it| it.kind == kind).map(|stage| stage.node))
    }

    fn unreplicated(&self) -> Option<Loss> {
        let leader = self.elected()?;
        let holders = self.find(|because| match because {
            Because::HadBy { replicas, .. } => Some(replicas.clone()),
            _ => None,
        })?;
        // The holders are those of the last record. Others can have copied the earlier ones.
        let mut copiers = self.nodes_with(StageKind::Copied);
        copiers.retain(|node| !holders.contains(node));
        let is_shared = !copiers.is_empty();
        copiers.retain(|node| *node != leader);
        let is_crash = |fault| holders.iter().all(|node| fault == FaultKind::Crashed(*node));
        let is_preferred =
            self.reasons.iter().any(|it| matches!(it.because, Because::Preferred { .. }));
        let had_any = |node: &NodeId| holders.contains(node) || copiers.contains(node);
        Some(match self.passed_over.filter(had_any) {
            Some(replica) => {
                Loss::PassedOver { replica, had_all: holders.contains(&replica), leader }
            }
            None if is_shared => Loss::PartlyCopied { copiers, leader },
            None if is_preferred => Loss::HandedOver { holders, leader },
            None if self.fault(is_crash).is_some() => Loss::Crashed { holders },
            None => Loss::Replaced { holders, leader },
        })
    }

    fn lost_copies(&self, how: StageKind) -> Loss {
        let won = self.stage(StageKind::Lacked);
        let same = self
            .stages
            .iter()
            .filter(|other| other.kind == how && won.is_none_or(|won| other.when.0 <= won.when.0));
        let mut nodes = order::distinct(same.map(|stage| stage.node));
        // A replica that kept some of the records lost those only to the new leader.
        if let Some(won) = won.filter(|won| nodes.contains(&won.node)) {
            let kept_some = self.nodes_with(StageKind::Truncated);
            nodes.retain(|node| won.node == *node || !kept_some.contains(node));
        }
        let had_others = self.stages.iter().any(|it| it.is_removal() && !nodes.contains(&it.node));
        let then = match (won, self.stage(StageKind::AckedByFewer)) {
            _ if self.stage(StageKind::AckedByOnlyReplica).is_some() => Sequel::OnlyReplica,
            (Some(won), _) if had_others => Sequel::Elected(won.node),
            (_, Some(acknowledged)) => Sequel::SmallIsr(acknowledged.others.clone()),
            _ => Sequel::None,
        };
        Loss::Copies { how, nodes, then }
    }
}
