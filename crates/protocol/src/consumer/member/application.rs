//! The application's loop: poll, process each record, commit (R10.20, R10.21).

use super::Member;
use super::membership::{Phase, is_classic};
use super::output::Starts;
use crate::config::CommitMode;
use crate::consumer::Consumer;
use crate::consumer::position::FetchState;
use crate::error_code::ErrorCode;
use crate::event::Event;
use crate::group::CommittedOffset;
use crate::io::Outbox;
use crate::program::MemberCall;
use crate::time::{Micros, Time};
use crate::types::RecordBatch;
use crate::wait::{Timeout, Wait, WaitKind};
use std::collections::VecDeque;

/// How long `close` tries to commit and to leave.
const CLOSE_TIMEOUT: Micros = Micros::from_secs(30);

#[derive(Clone, Debug, Default)]
pub(super) struct Application {
    pub wants_commit: bool,
    pub wants_to_close: bool,
    activity: Activity,
    /// When the last poll returned, or else when the current one began.
    since: Time,
    /// The records of the last poll that aren't processed yet, each with its partition's index.
    records: VecDeque<(u16, RecordBatch)>,
    /// Where that poll began, if the member has an output.
    starts: Starts,
    /// Whether it has processed a record of that poll. Markers alone leave nothing to write.
    has_processed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum Activity {
    #[default]
    Polling,
    /// It has records to return, but looks for the coordinator until the poll's time is up.
    Searching {
        until: Time,
    },
    /// It is done with the first of its records at this time.
    Processing {
        until: Time,
    },
    Committing {
        deadline: Time,
        then: Next,
    },
    /// It waits until its output is written, or the transaction is over.
    Writing,
    /// A commit has ended.
    Continuing(Next),
    Closing {
        deadline: Time,
    },
    Closed,
}

/// What follows a commit.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Next {
    Process,
    Poll,
    Rebalance,
    Close,
}

impl Next {
    /// The setting that limits a commit before this step, and its value. `close` has no setting.
    fn commit_timeout(self, consumer: &Consumer) -> (&'static str, Micros) {
        match self {
            Next::Process | Next::Poll => {
                ("default.api.timeout.ms", consumer.config.default_api_timeout_ms)
            }
            Next::Rebalance => ("max.poll.interval.ms", consumer.config.max_poll_interval_ms),
            Next::Close => ("", CLOSE_TIMEOUT),
        }
    }
}

impl Application {
    pub(crate) fn next_timeout(&self) -> Time {
        match self.activity {
            Activity::Searching { until } | Activity::Processing { until } => until,
            Activity::Committing { deadline, .. } | Activity::Closing { deadline } => deadline,
            Activity::Polling | Activity::Writing | Activity::Continuing(_) | Activity::Closed => {
                Time::NEVER
            }
        }
    }

    /// Since when it has been outside of `poll`, if it is.
    pub(crate) fn away_since(&self) -> Option<Time> {
        match self.activity {
            Activity::Processing { .. }
            | Activity::Writing
            | Activity::Committing { then: Next::Process | Next::Poll, .. } => Some(self.since),
            _ => None,
        }
    }

    /// The commit that it waits for has succeeded or failed. It goes on either way, but doesn't
    /// process records that it meant to commit first.
    pub(crate) fn commit_ended(&mut self, succeeded: bool) {
        if let Activity::Committing { then, .. } = self.activity {
            self.activity = Activity::Continuing(then);
            self.records.retain(|_| succeeded);
        }
    }
}

impl Member {
    /// Lets the application go on until it has to wait.
    pub(super) fn work(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        let now = out.now();
        loop {
            match self.application.activity {
                Activity::Polling | Activity::Searching { .. } => {
                    if !self.poll(consumer, out) {
                        return;
                    }
                }
                Activity::Processing { until } if until <= now => self.finish_record(consumer, out),
                Activity::Committing { deadline, .. } if deadline <= now => {
                    self.commits.forget();
                    out.emit(Event::CommitFailed { error: ErrorCode::RequestTimedOut });
                    self.application.commit_ended(false);
                }
                Activity::Writing if consumer.has_written() => self.output_written(consumer, out),
                Activity::Continuing(next) => self.go_on(next, consumer, out),
                Activity::Closing { deadline }
                    if deadline <= now
                        || self.phase != Phase::Leaving && consumer.has_written() =>
                {
                    self.application.activity = Activity::Closed;
                    return match &consumer.output {
                        Some(output) => output.die(out),
                        None => out.exit(),
                    };
                }
                _ => return,
            }
        }
    }

    fn go_on(&mut self, next: Next, consumer: &mut Consumer, out: &mut Outbox) {
        let now = out.now();
        self.application.activity = match next {
            Next::Process if !self.application.records.is_empty() => {
                let is_data = self.application.records[0].1.kind.is_data();
                Activity::Processing {
                    until: if is_data { now + consumer.config.process_time } else { now },
                }
            }
            Next::Process | Next::Poll => {
                if consumer.config.stores_at_next_poll {
                    let read =
                        consumer.partitions.progress_mut().iter_mut().filter(|own| own.was_read);
                    read.for_each(|own| own.stored = own.progress(&consumer.config));
                }
                self.application.since = now;
                Activity::Polling
            }
            Next::Rebalance => {
                self.rebalance(consumer, out);
                Activity::Polling
            }
            Next::Close => {
                self.leave(consumer);
                Activity::Closing { deadline: now + CLOSE_TIMEOUT }
            }
        };
    }

    /// Commits and waits for the answer if `is_wanted`, and then goes on.
    fn commit_then(&mut self, then: Next, is_wanted: bool, consumer: &Consumer, out: &mut Outbox) {
        let deadline = out.now() + then.commit_timeout(consumer).1;
        self.application.activity = Activity::Committing { deadline, then };
        let started = if is_wanted { self.commit_and_wait(consumer) } else { Err(None) };
        if let Err(failure) = started {
            failure.map(|error| out.emit(Event::CommitFailed { error }));
            self.application.commit_ended(failure.is_none());
        }
    }

    /// One turn inside of `poll`. Returns whether the application has left it.
    fn poll(&mut self, consumer: &mut Consumer, out: &mut Outbox) -> bool {
        let (now, mode) = (out.now(), consumer.config.commit);
        let commits_last = mode == CommitMode::Automatic
            && self.may_commit(consumer)
            && (self.phase != Phase::Outside || self.commits.is_due(now));
        let has_failed = || {
            self.phase == Phase::Failed
                || consumer.partitions.iter().any(|own| own.state == FetchState::Failed)
        };
        if let Some(output) = &mut consumer.output
            && output.replace_if_failed(out)
        {
            output.run(out);
        }
        self.application.wants_to_close |=
            consumer.output.as_ref().is_some_and(|it| it.has_given_up());
        if self.application.wants_to_close || consumer.config.closes_after_error && has_failed() {
            if consumer.config.closes_after_fetch && consumer.is_fetching() {
                consumer.consuming = false;
                return false;
            }
            self.commit_then(Next::Close, commits_last, consumer, out);
            return true;
        }
        if std::mem::take(&mut self.application.wants_commit) {
            self.application.since = now;
            self.commit_then(Next::Poll, true, consumer, out);
            return true;
        }
        // An application gets its producer's id before its first poll.
        if self.phase == Phase::Leaving || consumer.is_initializing() {
            return false;
        }
        if self.gives_up_partitions(consumer) {
            self.commit_then(Next::Rebalance, commits_last, consumer, out);
            return true;
        }
        self.rebalance(consumer, out);
        if !consumer.config.commits_in_background {
            self.commit_automatically(consumer, now);
        }
        if !consumer.has_fetched() || self.searches(consumer, now) {
            return false;
        }
        self.hand_out(consumer, out);
        self.application.since = now;
        self.commit_then(Next::Process, mode == CommitMode::Before, consumer, out);
        true
    }

    /// Whether the poll holds its records back, because it has no coordinator (R10.21).
    fn searches(&mut self, consumer: &Consumer, now: Time) -> bool {
        let (config, application) = (&consumer.config, &mut self.application);
        let looks = config.poll_waits_for_coordinator && is_classic(consumer);
        if self.link.is_known || !looks || self.phase == Phase::Standalone {
            return false;
        }
        // Polls that returned nothing have followed each other since.
        let polls = now.since(application.since).0.checked_div(config.poll_timeout.0).unwrap_or(0);
        let until = match application.activity {
            Activity::Searching { until } if until > application.since => until,
            _ => application.since + config.poll_timeout * (polls + 1),
        };
        application.activity = Activity::Searching { until };
        now < until
    }

    /// Gives the application at most `max.poll.records` of what was fetched.
    fn hand_out(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        let mut room = consumer.config.max_poll_records;
        self.application.starts.positions.clear();
        self.application.starts.member =
            consumer.output.as_ref().map(|_| self.signed(MemberCall::FindCoordinator));
        while room > 0 && consumer.has_fetched() {
            let (place, config) = (consumer.fetched[0], &consumer.config);
            let (own, before) = (&mut consumer.partitions.progress_mut()[usize::from(place)], room);
            self.application
                .starts
                .positions
                .extend(consumer.output.is_some().then_some((place, own.position)));
            while let Some(batch) = take_front(&mut own.buffer, room) {
                room -= if batch.kind.is_data() { batch.count } else { 0 };
                (own.position.offset, own.position.offset_epoch) =
                    (batch.next_offset(), batch.leader_epoch);
                if batch.kind.is_data() {
                    own.after_record = Some(own.consumed());
                }
                self.application.records.push_back((place, batch));
            }
            own.was_read = true;
            if config.enable_auto_offset_store && !config.stores_at_next_poll {
                own.stored = own.progress(config);
            }
            let (partition, position) = (own.id, own.position.offset);
            out.emit(Event::Consumed { partition, position, count: before - room });
        }
    }

    /// The application is done with a record. If that takes no time, it is done with all.
    fn finish_record(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        let (config, records) = (&consumer.config, &mut self.application.records);
        let (place, first) = records.pop_front().expect("it works on a record");
        let mut done = first;
        if config.process_time > Micros::ZERO && first.count > 1 && first.kind.is_data() {
            done = first.slice(first.base_offset, first.base_offset + 1);
            records.push_front((place, first.slice(done.next_offset(), first.next_offset())));
        }
        let own = &mut consumer.partitions.progress_mut()[usize::from(place)];
        let (partition, leader_epoch) = (own.id, done.leader_epoch);
        let (first, count) = (done.base_offset as u32, done.count);
        if !done.kind.is_data() {
            out.emit(Event::PassedOver { partition, first, count });
        } else {
            out.emit(Event::Processed { partition, first, count, leader_epoch });
            if let Some(output) = &mut consumer.output {
                output.forward(place.into(), count, out);
                output.run(out);
                self.application.has_processed = true;
            }
        }
        if !config.enable_auto_offset_store && (config.commits_past_markers || done.kind.is_data())
        {
            own.stored =
                Some(CommittedOffset { partition, offset: done.next_offset(), leader_epoch });
        }
        if !records.is_empty() {
            return self.application.activity = Activity::Continuing(Next::Process);
        }
        let has_output = std::mem::take(&mut self.application.has_processed);
        match has_output && Member::finish_output(&self.application.starts, consumer, out) {
            true => self.application.activity = Activity::Writing,
            false => self.commit_then(
                Next::Poll,
                consumer.config.commit == CommitMode::After,
                consumer,
                out,
            ),
        }
    }

    fn output_written(&mut self, consumer: &mut Consumer, out: &mut Outbox) {
        let aborted = consumer.output.as_ref().filter(|it| it.has_aborted());
        let commits = aborted.is_none() && consumer.config.commit == CommitMode::After;
        if aborted.is_some_and(|it| it.rewinds()) {
            consumer.rewind(&self.application.starts);
        }
        self.commit_then(Next::Poll, commits, consumer, out);
    }

    pub(super) fn application_wait(&self, consumer: &Consumer) -> Option<Wait> {
        let wait = |kind| Wait::new(kind, consumer.id());
        Some(match self.application.activity {
            Activity::Processing { .. } => {
                let left =
                    self.application.records.iter().filter(|(_, batch)| batch.kind.is_data());
                wait(WaitKind::Processing).with(left.map(|(_, batch)| u64::from(batch.count)).sum())
            }
            Activity::Committing { deadline, then } => {
                let (setting, length) = then.commit_timeout(consumer);
                wait(WaitKind::Commit)
                    .about(self.group.partition)
                    .until(Timeout::until(setting, length, deadline))
            }
            Activity::Searching { .. } if !self.link.is_known => {
                wait(WaitKind::GroupCoordinator).about(self.group.partition)
            }
            Activity::Writing => wait(WaitKind::Output),
            _ => return consumer.is_initializing().then(|| wait(WaitKind::Output)),
        })
    }
}

impl Consumer {
    /// Whether a poll would return records. If so, the first index in `fetched` has some.
    fn has_fetched(&mut self) -> bool {
        let is_spent = |place: &mut u16| {
            let own = &self.partitions[usize::from(*place)];
            own.state != FetchState::Fetching || own.buffer.is_empty()
        };
        while self.fetched.pop_front_if(is_spent).is_some() {}
        !self.fetched.is_empty()
    }

    fn is_initializing(&self) -> bool {
        self.output.as_ref().is_some_and(|output| output.is_transactional() && !output.is_idle())
    }
}

/// Takes at most `most` records from the front of a buffer, if there are any.
fn take_front(buffer: &mut VecDeque<RecordBatch>, most: u32) -> Option<RecordBatch> {
    let batch = *buffer.front().filter(|_| most > 0)?;
    if batch.count <= most || !batch.kind.is_data() {
        return buffer.pop_front();
    }
    let middle = batch.base_offset + i64::from(most);
    buffer[0] = batch.slice(middle, batch.next_offset());
    Some(batch.slice(batch.base_offset, middle))
}
