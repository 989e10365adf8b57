//! Committing offsets, and starting from committed ones (R10.20, R10.22).

use super::Member;
use super::link::commit_backoff;
use super::membership::{Phase, is_classic};
use crate::config::{AutoOffsetReset, CommitMode};
use crate::consumer::Consumer;
use crate::consumer::position::{FetchState, Partition};
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::{CommittedOffset, UNSTABLE_OFFSET};
use crate::io::Outbox;
use crate::program::{Handle, MemberCall};
use crate::time::Time;
use crate::types::{UNKNOWN_EPOCH, UNKNOWN_OFFSET};

#[derive(Clone, Debug, Default)]
pub(super) struct Commits {
    /// Whether some partition waits for its committed offset.
    pub needs_offsets: bool,
    /// When the next automatic commit is due; `None` before the first assignment.
    next_automatic: Option<Time>,
    unsent: Option<Commit>,
    in_flight: Option<Commit>,
    /// Whether the last automatic commit has failed.
    is_failing: bool,
    /// Whether that was for want of a coordinator, so that it is tried again soon.
    is_retrying: bool,
}

#[derive(Clone, Debug)]
struct Commit {
    offsets: Vec<CommittedOffset>,
    /// Whether the application waits for it (`commitSync`). Such a commit is repeated.
    is_awaited: bool,
}

impl Commits {
    pub(crate) fn next_automatic(&self) -> Time {
        self.next_automatic.unwrap_or(Time::NEVER)
    }

    /// The time until the next automatic commit starts anew with each assignment.
    pub(crate) fn start_interval(&mut self, until: Time) {
        self.next_automatic = Some(until);
    }

    /// Whether an automatic commit is due, or is being tried again.
    pub(crate) fn is_due(&self, now: Time) -> bool {
        self.next_automatic() <= now || self.is_retrying
    }

    pub(crate) fn is_waiting(&self) -> bool {
        self.unsent.is_some()
    }

    /// Nobody waits for a commit any more, and none is sent.
    pub(crate) fn forget(&mut self) {
        self.unsent = None;
        self.in_flight.iter_mut().for_each(|commit| commit.is_awaited = false);
    }
}

/// What a commit says now.
fn offsets(consumer: &Consumer) -> Vec<CommittedOffset> {
    let config = &consumer.config;
    let counts_position = config.commits_unchanged && !config.commits_in_background;
    let of = |own: &Partition| {
        let position =
            (counts_position && own.state == FetchState::Fetching).then(|| own.consumed());
        let offset = position.or(own.stored)?;
        let is_wanted = config.commits_unchanged || own.committed != Some(offset.offset);
        let leader_epoch = if config.commit_epoch { offset.leader_epoch } else { UNKNOWN_EPOCH };
        is_wanted.then_some(CommittedOffset { leader_epoch, ..offset })
    };
    consumer.partitions.iter().filter_map(of).collect()
}

/// The request for the committed offsets of new partitions.
pub(super) fn offset_fetch(consumer: &Consumer) -> MemberCall {
    let new = consumer.partitions.iter().filter(|own| own.state == FetchState::AwaitCommitted);
    match consumer.config.requires_stable_offsets && consumer.features.groups_fence_transactions {
        true => MemberCall::FetchStableOffsets(new.map(|own| own.id).collect()),
        false => MemberCall::FetchOffsets,
    }
}

impl Member {
    /// `auto.offset.reset` has set a position. Some libraries commit something then (R10.20).
    pub(in crate::consumer) fn position_was_reset(
        &mut self,
        consumer: &mut Consumer,
        place: usize,
    ) {
        let (config, own) = (&consumer.config, &mut consumer.partitions[place]);
        let is_latest = config.auto_offset_reset == AutoOffsetReset::Latest;
        let offset = match own.committed {
            None if config.commits_first_position && is_latest => own.position.offset,
            Some(_) if config.erases_invalid_commit => UNKNOWN_OFFSET,
            _ => return,
        };
        own.stored = Some(CommittedOffset { offset, ..own.consumed() });
        self.application.wants_commit = true;
    }

    /// Commits without waiting, if the interval is over and there is a coordinator to take it.
    pub(super) fn commit_automatically(&mut self, consumer: &Consumer, now: Time) {
        let commits = &mut self.commits;
        let is_free = self.link.is_known && commits.unsent.is_none() && commits.in_flight.is_none();
        if now < commits.next_automatic() || !is_free {
            return;
        }
        let config = &consumer.config;
        if config.commit != CommitMode::Automatic {
            return commits.next_automatic = None;
        }
        commits.start_interval(now + config.auto_commit_interval_ms.max(commit_backoff(consumer)));
        let offsets = offsets(consumer);
        commits.unsent = (!offsets.is_empty()).then_some(Commit { offsets, is_awaited: false });
    }

    /// Starts a commit that the application waits for.
    ///
    /// # Errors
    /// `None` if there is nothing to commit, or else why the commit has failed at once.
    pub(super) fn commit_and_wait(&mut self, consumer: &Consumer) -> Result<(), Option<ErrorCode>> {
        let offsets = offsets(consumer);
        if offsets.is_empty() {
            return Err(None);
        }
        if !self.may_commit(consumer) {
            return Err(Some(ErrorCode::UnknownMemberId));
        }
        self.commits.unsent = Some(Commit { offsets, is_awaited: true });
        Ok(())
    }

    /// With KIP-848, a former member leaves it to the coordinator to refuse (R10.4).
    pub(super) fn may_commit(&self, consumer: &Consumer) -> bool {
        matches!(self.phase, Phase::Stable | Phase::Standalone | Phase::Failed)
            || self.phase == Phase::Outside && !is_classic(consumer) && !self.has_stale_commit
    }

    /// The commit that is to be sent, if there is one.
    pub(super) fn commit_call(
        &mut self,
        consumer: &mut Consumer,
        out: &mut Outbox,
    ) -> Option<MemberCall> {
        let commit = self.commits.unsent.take()?;
        let call = MemberCall::commit(&commit.offsets, None);
        self.commits.in_flight = Some(commit);
        if !self.may_commit(consumer) {
            self.commit_answered(consumer, ErrorCode::UnknownMemberId, out);
            self.work(consumer, out);
            return None;
        }
        Some(call)
    }

    /// The commit in flight, if any, won't be answered by a coordinator. It is worth another try.
    pub(super) fn commit_interrupted(&mut self, consumer: &Consumer, out: &mut Outbox) {
        let commits = &mut self.commits;
        let open = [commits.in_flight.take(), commits.unsent.take()];
        for commit in open.into_iter().flatten() {
            if commit.is_awaited {
                commits.unsent = Some(commit);
            } else if consumer.config.commit == CommitMode::Automatic {
                commits.start_interval(out.now() + commit_backoff(consumer));
                commits.is_retrying = true;
                if !std::mem::replace(&mut commits.is_failing, true) {
                    out.emit(Event::CommitFailed { error: ErrorCode::CoordinatorNotAvailable });
                }
            }
        }
    }

    pub(super) fn commit_answered(
        &mut self,
        consumer: &mut Consumer,
        error: ErrorCode,
        out: &mut Outbox,
    ) {
        let Some(Commit { offsets, is_awaited }) = self.commits.in_flight.take() else { return };
        self.commits.is_retrying = false;
        let was_failing = std::mem::replace(&mut self.commits.is_failing, !error.is_none());
        if error.is_none() {
            for commit in offsets {
                let place = consumer.network.metadata.place_of(commit.partition);
                consumer.partitions.progress_mut()[place.expect("its own partition")].committed =
                    Some(commit.offset);
            }
        } else if is_awaited || !was_failing {
            out.emit(Event::CommitFailed { error });
        }
        if is_awaited {
            self.application.commit_ended(error.is_none());
        }
    }

    /// Sets the positions of new partitions: the committed offset, or else what
    /// `auto.offset.reset` says (R10.22).
    pub(super) fn offsets_fetched(
        &mut self,
        consumer: &mut Consumer,
        offsets: &[(CommittedOffset, Handle)],
        out: &mut Outbox,
    ) {
        self.commits.needs_offsets = false;
        let (cause, checks) = (out.cause(), consumer.checks_positions());
        let keeps_epoch = consumer.config.checks_commits;
        for place in 0..consumer.partitions.len() {
            let own = &mut consumer.partitions[place];
            if own.state != FetchState::AwaitCommitted {
                continue;
            }
            let partition = own.id;
            let found =
                offsets.binary_search_by_key(&partition, |(commit, _)| commit.partition).ok();
            let (offset, epoch) = found.map_or((-1, UNKNOWN_EPOCH), |index| {
                let CommittedOffset { offset, leader_epoch, .. } = offsets[index].0;
                (offset, if keeps_epoch { leader_epoch } else { UNKNOWN_EPOCH })
            });
            if offset == UNSTABLE_OFFSET {
                self.commits.needs_offsets = true;
                continue;
            }
            let has_epoch = checks && epoch != UNKNOWN_EPOCH;
            out.emit_because(Event::OffsetFetched { partition, offset, has_epoch }, cause);
            if offset >= 0 {
                (own.position.offset, own.position.offset_epoch) = (offset, epoch);
                (own.state, own.resumes, own.committed) =
                    (FetchState::Fetching, true, Some(offset));
                let metadata = &consumer.network.metadata;
                if let Some(leader) = metadata.leader(place) {
                    own.follow_leader(leader, metadata.leader_epoch(place), checks);
                }
            } else if consumer.config.auto_offset_reset == AutoOffsetReset::None {
                own.fail();
                let error = ErrorCode::NoOffsetForPartition;
                out.emit(Event::ConsumerFailed { partition, error });
            } else {
                consumer.reset(place, out);
            }
        }
    }
}
