//! Requests that are answered with more than one error (R6.71, R6.72).

use super::Controller;
use crate::error_code::ErrorCode;
use crate::io::Outbox;
use crate::metadata::PartitionRegistration;
use crate::operations::{ControllerAnswer, ControllerQuery, Progress, QuorumDescription};
use crate::time::Time;
use crate::types::{NodeId, PartitionId};

impl Controller {
    pub(super) fn answer(&mut self, query: ControllerQuery, out: &mut Outbox) -> ControllerAnswer {
        match query {
            ControllerQuery::Changes(all) => {
                let error = |change| self.administer(change, out).err().unwrap_or_default();
                ControllerAnswer::Errors(all.into_iter().map(error).collect())
            }
            ControllerQuery::Elect(kind, named) => {
                let is_named = named.is_some();
                let all = named.unwrap_or_else(|| self.partitions_where(|_| true));
                let elect = |id| (id, self.elect_leader(kind, id, out).err().unwrap_or_default());
                let results = all.into_iter().map(elect);
                let shown = results.filter(|it| is_named || it.1 != ErrorCode::ElectionNotNeeded);
                ControllerAnswer::Results(shown.collect())
            }
            ControllerQuery::Reassign { targets, keeps_replication_factor } => {
                let reassign = |(id, target): (PartitionId, Option<Vec<NodeId>>)| {
                    let checked = match &target {
                        Some(to) if keeps_replication_factor => self.check_same_factor(id, to),
                        _ => Ok(()),
                    };
                    let result =
                        checked.and_then(|()| self.alter_partition_reassignment(id, target, out));
                    (id, result.err().unwrap_or_default())
                };
                ControllerAnswer::Results(targets.into_iter().map(reassign).collect())
            }
            ControllerQuery::Reassignments => {
                let moving = self.partitions_where(PartitionRegistration::is_reassigning);
                let with_state = |id| Some((id, self.log.latest().partition(id)?.clone()));
                ControllerAnswer::Reassignments(moving.into_iter().filter_map(with_state).collect())
            }
            ControllerQuery::Quorum => ControllerAnswer::Quorum(self.describe_quorum(out.now())),
        }
    }

    /// KIP-860. During a reassignment, the replication factor is that of its target.
    fn check_same_factor(&self, id: PartitionId, target: &[NodeId]) -> Result<(), ErrorCode> {
        let latest = self.log.latest();
        let now = latest.partition(id).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        latest.check_assignment(target)?;
        let is_same = now.replicas.len() == target.len() + now.removing_replicas.len();
        is_same.then_some(()).ok_or(ErrorCode::InvalidReplicationFactor)
    }

    fn describe_quorum(&self, now: Time) -> QuorumDescription {
        let (view, high_watermark) = (self.voter_view(), self.log.committed().offset);
        let (epoch, end) = view.map_or((1, high_watermark), |it| (it.epoch, it.end_offset));
        let mut own = Progress::new(self.id);
        own.note_fetch(now, end, end);
        let voters = [&[own][..], self.followers()].concat();
        let observers = self.observers.recent(now);
        QuorumDescription { leader: self.id, epoch, high_watermark, voters, observers }
    }
}
