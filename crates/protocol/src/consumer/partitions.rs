//! A consumer's partitions, with an index that saves a poll from looking at all of them.

use super::position::{FetchState, Partition};
use crate::client::BrokerIndex;
use crate::time::Time;
use std::ops::{Deref, DerefMut};

/// Any mutable access outdates the index, except through [`Partitions::progress_mut`].
#[derive(Clone, Debug)]
pub(super) struct Partitions {
    all: Vec<Partition>,
    is_indexed: bool,
    /// By broker index, the places of the partitions that are simply read from that leader.
    steady: Vec<Vec<u16>>,
    /// The places of those that wait for a position, a leader or a retry, or read from a follower.
    pub unsteady: Vec<u16>,
}

impl Partitions {
    /// For changes of offsets and buffers, which the index doesn't depend on.
    pub(crate) fn progress_mut(&mut self) -> &mut [Partition] {
        &mut self.all
    }

    pub(crate) fn steady(&self, leader: BrokerIndex) -> &[u16] {
        self.steady.get(leader.position()).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn update_index(&mut self, now: Time) {
        if std::mem::replace(&mut self.is_indexed, true) {
            return;
        }
        self.unsteady.clear();
        self.steady.iter_mut().for_each(Vec::clear);
        for (place, own) in (0..).zip(&self.all) {
            match (own.state, own.position.leader) {
                (FetchState::Failed | FetchState::Unassigned | FetchState::AwaitCommitted, _) => {}
                (FetchState::Fetching, Some(leader))
                    if own.retry_at <= now && own.preferred.is_none() =>
                {
                    self.steady.resize_with(self.steady.len().max(leader.position() + 1), Vec::new);
                    self.steady[leader.position()].push(place);
                }
                _ => self.unsteady.push(place),
            }
        }
    }
}

impl FromIterator<Partition> for Partitions {
    fn from_iter<I: IntoIterator<Item = Partition>>(all: I) -> Partitions {
        Partitions {
            all: Vec::from_iter(all),
            is_indexed: false,
            steady: Vec::new(),
            unsteady: Vec::new(),
        }
    }
}

impl Deref for Partitions {
    type Target = [Partition];

    fn deref(&self) -> &[Partition] {
        &self.all
    }
}

impl DerefMut for Partitions {
    fn deref_mut(&mut self) -> &mut [Partition] {
        self.is_indexed = false;
        &mut self.all
    }
}
