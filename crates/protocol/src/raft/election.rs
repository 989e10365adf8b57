//! Elections: changes of a voter's role, and votes (R6.61 to R6.64).

use super::{Ballot, RaftClient, RaftEpoch, State};
use crate::metadata::{MetadataRecord, WrittenRecord};
use crate::time::{Micros, Time};
use crate::types::{NodeId, Offset};

/// The pause after a lost election is a multiple of this. Its limit doubles with each loss.
const BACKOFF_STEP: Micros = Micros::from_millis(100);

impl RaftClient {
    /// Changes the role if it is time to. Returns whether it did.
    pub(super) fn take_turn(&mut self, now: Time) -> bool {
        let majority = self.majority();
        match &self.state {
            State::Unattached { until } | State::Follower { until, .. } if *until <= now => {
                self.stand_for_election(now);
            }
            State::Prospective { ballot, .. } if ballot.granted.len() >= majority => {
                self.become_candidate(now);
            }
            State::Prospective { ballot, until } => {
                let is_lost = ballot.rejected.len() >= majority;
                if !is_lost && *until > now {
                    return false;
                }
                match self.leader {
                    Some(leader) => self.become_follower(now, self.epoch, leader),
                    None => {
                        let until = match is_lost {
                            true => now + self.random_election_timeout(),
                            false => now,
                        };
                        self.turn(State::Unattached { until });
                    }
                }
            }
            State::Candidate { ballot, .. } if ballot.granted.len() >= majority => {
                self.become_leader(now);
            }
            State::Candidate { ballot, until } if *until <= now => {
                match ballot.is_backing_off || self.features.voters_ask_before_elections {
                    true => self.stand_for_election(now),
                    false => self.back_off(now),
                }
            }
            State::Leader(leading) if leading.has_lost_majority(now) => self.resign(now),
            State::Resigned { until, .. } if *until <= now => {
                self.become_unattached(now, self.epoch + 1);
            }
            _ => return false,
        }
        true
    }

    /// Takes up another role. Whatever the last one was about is forgotten: requests under way,
    /// pauses, and the fetches of those who took this voter for the leader.
    fn turn(&mut self, state: State) {
        self.state = state;
        self.reset_peers();
        self.drop_held_fetches();
    }

    /// R6.62: asks first whether it would win; before 4.0 it raises the epoch at once.
    fn stand_for_election(&mut self, now: Time) {
        if !self.features.voters_ask_before_elections {
            return self.become_candidate(now);
        }
        let until = now + self.random_election_timeout();
        self.turn(State::Prospective { ballot: Ballot::of(self.id), until });
    }

    fn become_candidate(&mut self, now: Time) {
        self.epoch += 1;
        self.leader = None;
        self.voted = Some(self.id);
        let until = now + self.random_election_timeout();
        self.turn(State::Candidate { ballot: Ballot::of(self.id), until });
    }

    fn become_leader(&mut self, now: Time) {
        let start = self.log.end_offset();
        self.leader = Some(self.id);
        // R6.65: what the last leader has committed is known again once a majority has read on.
        self.high_watermark = None;
        self.lost = 0;
        self.lead_from(start, now);
        self.reset_peers();
        self.append(now, vec![WrittenRecord::uncaused(MetadataRecord::NoOp)]);
    }

    /// Gives up the leadership and names successors, the most up-to-date voter first (R6.66).
    pub(crate) fn resign(&mut self, now: Time) {
        let State::Leader(leading) = &self.state else { return };
        let successors = leading.by_descending_end();
        let until = now + self.random_election_timeout();
        self.turn(State::Resigned { until, unaware: self.others(), successors });
    }

    pub(super) fn become_unattached(&mut self, now: Time, epoch: RaftEpoch) {
        debug_assert!(epoch > self.epoch);
        // A newer epoch does not postpone an election timeout that is already running.
        let until = match &self.state {
            State::Unattached { until }
            | State::Candidate { until, .. }
            | State::Prospective { until, .. }
            | State::Resigned { until, .. } => *until,
            _ => now + self.random_election_timeout(),
        };
        (self.epoch, self.leader, self.voted) = (epoch, None, None);
        self.lost = 0;
        self.turn(State::Unattached { until });
    }

    pub(super) fn become_follower(&mut self, now: Time, epoch: RaftEpoch, leader: NodeId) {
        debug_assert!(epoch >= self.epoch && leader != self.id);
        if epoch > self.epoch {
            self.voted = None;
        }
        (self.epoch, self.leader) = (epoch, Some(leader));
        self.lost = 0;
        let until = now + self.fetch_timeout();
        self.turn(State::Follower { until, has_fetched: false });
    }

    /// Follows a newer epoch, or a leader that this voter did not know (`maybeTransition`). Returns
    /// whether it was one.
    pub(super) fn hear_of(&mut self, now: Time, epoch: RaftEpoch, leader: Option<NodeId>) -> bool {
        let is_newer = epoch > self.epoch;
        let is_unknown = epoch == self.epoch && self.leader.is_none();
        match leader.filter(|leader| *leader != self.id) {
            Some(leader) if is_newer || is_unknown => self.become_follower(now, epoch, leader),
            None if is_newer => self.become_unattached(now, epoch),
            _ => return false,
        }
        true
    }

    /// R6.63: whether `candidate`, whose log ends there, gets this vote (`canGrantVote`).
    pub(super) fn grants(
        &mut self,
        now: Time,
        candidate: NodeId,
        (last_epoch, end): (RaftEpoch, Offset),
        pre_vote: bool,
    ) -> bool {
        let own = (self.log.last_epoch(), self.log.end_offset());
        let is_up_to_date = (last_epoch, end) >= own || !self.config.votes_for_longest_log;
        if pre_vote {
            let has_working_leader = match &self.state {
                State::Leader(_) => true,
                State::Follower { has_fetched, .. } => *has_fetched,
                _ => false,
            };
            return is_up_to_date && !has_working_leader;
        }
        let may_vote = match &self.state {
            State::Unattached { .. } | State::Prospective { .. } => match self.voted {
                Some(voted) if self.config.votes_once => voted == candidate,
                _ => self.leader.is_none() && is_up_to_date,
            },
            _ => false,
        };
        if may_vote && self.voted != Some(candidate) {
            // The candidate may win: restart the election timeout.
            self.voted = Some(candidate);
            let again = now + self.random_election_timeout();
            match &mut self.state {
                State::Unattached { until } => *until = again,
                State::Prospective { ballot, until } => {
                    (*ballot, *until) = (Ballot::of(self.id), again);
                }
                _ => unreachable!("nobody else votes"),
            }
        }
        may_vote
    }

    /// Counts an answer to a request for votes.
    pub(super) fn count_vote(&mut self, now: Time, voter: NodeId, granted: bool) {
        let majority = self.majority();
        let (State::Prospective { ballot, .. } | State::Candidate { ballot, .. }) = &mut self.state
        else {
            return;
        };
        if ballot.has_answer_of(voter) {
            return;
        }
        if granted { &mut ballot.granted } else { &mut ballot.rejected }.push(voter);
        if ballot.rejected.len() >= majority && !self.features.lost_election_waits_for_timeout {
            self.back_off(now);
        }
    }

    /// R6.64: a candidate gives up this election, and stands again after a random pause
    /// (`binaryExponentialElectionBackoffMs`).
    fn back_off(&mut self, now: Time) {
        let State::Candidate { ballot, until } = &mut self.state else { return };
        if std::mem::replace(&mut ballot.is_backing_off, true) {
            return;
        }
        let pause = BACKOFF_STEP * u64::from(self.random.below(2 << self.lost.min(20)));
        *until = now + pause.min(self.config.controller_quorum_election_backoff_max_ms);
        self.lost += 1;
    }

    /// The leader steps down: this voter stands for election in its turn (R6.66,
    /// `endEpochElectionBackoff`).
    pub(super) fn succeed(&mut self, now: Time, successors: &[NodeId]) {
        let count = successors.len();
        let place = successors.iter().position(|voter| *voter == self.id).unwrap_or(count);
        let max = self.config.controller_quorum_election_backoff_max_ms;
        let backoff = match place {
            0 => Micros::ZERO,
            place if place == count => max,
            place => Micros(max.0 >> (count - 1) << (place - 1)).min(max),
        };
        if let State::Follower { until, .. } = &mut self.state {
            *until = now + backoff;
        }
    }
}
