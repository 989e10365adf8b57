//! A group's committed offsets: who may commit, fetch and delete them (R10.4, R10.7, R11.8).

use super::calls::Sender;
use super::state::{Group, State};
use super::{CommittedOffset, GroupProtocol, UNSTABLE_OFFSET};
use crate::error_code::ErrorCode;
use crate::message::GroupAnswer;
use crate::metadata::MetadataImage;
use crate::program::{Commit, Handle};
use crate::time::Time;
use crate::transaction::Decision;
use crate::types::{PartitionId, ProducerId};

impl Group {
    pub(crate) fn store(&mut self, commit: Commit) {
        self.exists = true;
        match self.offsets.binary_search_by_key(&commit.0.partition, |own| own.0.partition) {
            Ok(index) => self.offsets[index] = commit,
            Err(index) => self.offsets.insert(index, commit),
        }
    }

    pub(crate) fn hold(&mut self, producer: ProducerId, offsets: &[Commit]) {
        self.exists = true;
        self.held.extend(offsets.iter().map(|commit| (producer, *commit)));
    }

    /// Takes a marker. Returns the offsets that it has committed.
    pub(crate) fn end_transaction(
        &mut self,
        producer: ProducerId,
        decision: Decision,
    ) -> Vec<Commit> {
        let own = self.held.extract_if(.., |it| it.0 == producer).map(|it| it.1);
        let committed: Vec<_> = own.filter(|_| decision == Decision::Commit).collect();
        committed.iter().for_each(|commit| self.store(*commit));
        committed
    }

    /// Drops the offsets of some partitions, also those in open transactions.
    pub(crate) fn forget(&mut self, is_gone: &dyn Fn(PartitionId) -> bool) {
        self.offsets.retain(|(own, _)| !is_gone(own.partition));
        self.held.retain(|(_, (own, _))| !is_gone(own.partition));
    }

    /// The answer to OffsetFetch. With KIP-848, a sender that gives an epoch must be up to date.
    pub(crate) fn fetch_offsets(&self, sender: Sender) -> Result<GroupAnswer, ErrorCode> {
        if self.protocol == GroupProtocol::Consumer
            && sender.generation >= 0
            && self.members[self.index(sender.id)?].epoch != sender.generation
        {
            return Err(ErrorCode::StaleMemberEpoch);
        }
        let held = self.held.iter().map(|(_, (commit, _))| commit.partition);
        Ok(GroupAnswer::OffsetFetch(self.offsets.clone(), held.collect()))
    }

    /// The committed offsets, unless a `wanted` partition has one in an open transaction (R11.8).
    /// Other such partitions are marked, since the member may get them before the response.
    pub(crate) fn stable_offsets(&self, wanted: &[PartitionId]) -> Result<GroupAnswer, ErrorCode> {
        let mut offsets = self.offsets.clone();
        for &(_, (held, metadata)) in &self.held {
            if wanted.contains(&held.partition) {
                return Err(ErrorCode::UnstableOffsetCommit);
            }
            offsets.retain(|it| it.0.partition != held.partition);
            let index = offsets.partition_point(|it| it.0.partition < held.partition);
            offsets.insert(index, (CommittedOffset { offset: UNSTABLE_OFFSET, ..held }, metadata));
        }
        Ok(GroupAnswer::OffsetFetch(offsets, Vec::new()))
    }

    /// Whether the sender may commit these offsets (R10.4).
    ///
    /// # Errors
    /// The partitions may be somebody else's by now.
    pub(crate) fn check_commit(
        &mut self,
        sender: Sender,
        (offsets, is_plain): (&[Commit], bool),
        now: Time,
    ) -> Result<(), ErrorCode> {
        if sender.generation < 0 && self.members.is_empty() {
            return Ok(()); // a consumer that chooses its own partitions
        }
        self.check_exists()?;
        if self.protocol == GroupProtocol::Consumer {
            let (member, epoch) = (&self.members[self.index(sender.id)?], sender.generation);
            let has_kept = |(commit, _): &Commit| {
                let since = member.epoch_of(commit.partition);
                since.is_some_and(|since| (since..member.epoch).contains(&epoch))
            };
            return match member.offer {
                _ if epoch == member.epoch || offsets.iter().all(has_kept) => Ok(()),
                Some(_) => Err(ErrorCode::IllegalGeneration),
                None => Err(ErrorCode::StaleMemberEpoch),
            };
        }
        let index = self.current(sender)?;
        if is_plain && self.state == State::CompletingRebalance {
            return Err(ErrorCode::RebalanceInProgress);
        }
        self.members[index].renew_session(now);
        Ok(())
    }

    fn check_exists(&self) -> Result<(), ErrorCode> {
        if self.exists { Ok(()) } else { Err(ErrorCode::GroupIdNotFound) }
    }

    /// Whether the whole group can be deleted.
    pub(crate) fn check_deletion(&self) -> Result<(), ErrorCode> {
        if self.members.is_empty() { self.check_exists() } else { Err(ErrorCode::NonEmptyGroup) }
    }

    /// Splits partitions into those that a member subscribes to, and those whose offsets can be
    /// deleted. A subscription that can't be read counts as one to every topic.
    pub(crate) fn split_by_use(
        &self,
        partitions: &[PartitionId],
        image: &MetadataImage,
    ) -> Result<(Vec<PartitionId>, Vec<PartitionId>), ErrorCode> {
        if self.protocol_type != Handle::CONSUMER {
            self.check_deletion()?;
        }
        let mut used = Vec::new();
        for member in &self.members {
            used.extend(match member.topics {
                Some(_) => member.subscribed(image).concat(),
                None => partitions.to_vec(),
            });
        }
        Ok(partitions.iter().partition(|id| used.contains(id)))
    }
}
