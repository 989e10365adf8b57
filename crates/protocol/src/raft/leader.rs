//! What a leader knows of its followers, and what it commits (class `LeaderState`, R6.65, R6.66).

use super::{RaftClient, State};
use crate::operations::Progress;
use crate::order;
use crate::time::{Micros, Time};
use crate::types::{NodeId, Offset};

#[derive(Clone, Debug)]
pub(super) struct LeaderState {
    /// Where its epoch begins in the log.
    pub epoch_start: Offset,
    followers: Vec<Progress>,
    /// Followers that have fetched since `majority_until` was last extended.
    heard: Vec<NodeId>,
    majority_until: Time,
    /// When to send `BeginQuorumEpoch` next to followers that do not fetch.
    pub announce_at: Time,
}

impl LeaderState {
    pub(crate) fn next_timeout(&self) -> Time {
        match self.followers.is_empty() {
            true => Time::NEVER,
            false => self.majority_until.min(self.announce_at),
        }
    }

    pub(crate) fn has_lost_majority(&self, now: Time) -> bool {
        !self.followers.is_empty() && self.majority_until <= now
    }

    /// A follower has fetched from `offset`. Others that read the log do not count.
    fn note_fetch(
        &mut self,
        now: Time,
        id: NodeId,
        (offset, log_end): (Offset, Offset),
        majority_until: Time,
    ) {
        let majority = self.followers.len().div_ceil(2);
        let Some(follower) = self.followers.iter_mut().find(|known| known.id == id) else { return };
        follower.note_fetch(now, offset, log_end);
        if !self.heard.contains(&id) {
            self.heard.push(id);
        }
        if self.heard.len() >= majority {
            self.heard.clear();
            self.majority_until = majority_until;
        }
    }

    /// The followers that need a `BeginQuorumEpoch` request now (`needToSendBeginQuorumRequests`).
    pub(crate) fn announce(&mut self, now: Time, period: Micros) -> Vec<NodeId> {
        if self.announce_at > now {
            return Vec::new();
        }
        self.announce_at = now + period;
        let silent = |known: &&Progress| known.fetched.is_none_or(|at| now.since(at) >= period);
        self.followers.iter().filter(silent).map(|known| known.id).collect()
    }

    /// The followers, the one with most of the log first.
    pub(crate) fn by_descending_end(&self) -> Vec<NodeId> {
        let mut followers: Vec<&Progress> = self.followers.iter().collect();
        order::sort_by_key(&mut followers, |known| (std::cmp::Reverse(known.end), known.id));
        followers.iter().map(|known| known.id).collect()
    }

    /// How much of the log a majority has, if so many have fetched.
    fn held_by_majority(&self, own_end: Offset) -> Option<Offset> {
        let mut ends: Vec<Option<Offset>> = self.followers.iter().map(|known| known.end).collect();
        ends.push(Some(own_end));
        order::sort_by(&mut ends, |a, b| b.cmp(a));
        ends[ends.len() / 2]
    }
}

impl RaftClient {
    pub(crate) fn followers(&self) -> &[Progress] {
        let State::Leader(leading) = &self.state else { return &[] };
        &leading.followers
    }

    /// Leads from now on, in an epoch that begins there in the log.
    pub(super) fn lead_from(&mut self, epoch_start: Offset, now: Time) {
        self.state = State::Leader(LeaderState {
            epoch_start,
            followers: self.others().into_iter().map(Progress::new).collect(),
            heard: Vec::new(),
            majority_until: self.majority_until(now),
            announce_at: now,
        });
    }

    /// Until when a leader goes on without hearing of a majority again: one and a half fetch
    /// timeouts.
    fn majority_until(&self, now: Time) -> Time {
        match self.features.leader_without_majority_resigns {
            true => now + self.fetch_timeout() + self.fetch_timeout() / 2,
            false => Time::NEVER,
        }
    }

    pub(super) fn note_fetch(&mut self, now: Time, follower: NodeId, offset: Offset) {
        let majority_until = self.majority_until(now);
        if let State::Leader(leading) = &mut self.state {
            leading.note_fetch(now, follower, (offset, self.log.end_offset()), majority_until);
        }
        if self.advance_high_watermark() {
            self.answer_held_fetches(now);
        }
    }

    /// R6.65: commits what a majority has. Returns whether that is more than before.
    pub(super) fn advance_high_watermark(&mut self) -> bool {
        let State::Leader(leading) = &self.state else { return false };
        let Some(held) = leading.held_by_majority(self.log.end_offset()) else { return false };
        let own_first = self.config.commits_own_epoch_first;
        let rises = self.high_watermark.is_none_or(|known| held > known);
        let allowed = held > leading.epoch_start || !own_first;
        if rises && allowed {
            self.high_watermark = Some(held);
        }
        rises && allowed
    }
}
