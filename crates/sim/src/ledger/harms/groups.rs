//! How each consumer group fares, apart from the records that the ledger counts: whether it could
//! read and commit at all, and how far it has come.

use highwater_protocol::config::CommitMode;
use highwater_protocol::config::ConsumerConfig;
use highwater_protocol::group::GroupId;
use highwater_protocol::{ErrorCode, Event, FactId, Micros, Offset, PartitionId, Time};

use super::{Harm, Kind, Part};
use crate::history::{GroupHistory, GroupPartition, Interval};
use crate::ledger::{DELAY, total};
use crate::{Run, TraceEvent};

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct GroupHealth {
    /// Since when it has lacked a coordinator, if no member ever got a position.
    pub never_read: Option<Time>,
    /// In order of time, like `rewinds`.
    pub failures: Vec<Failure>,
    pub rewinds: Vec<Rewind>,
    /// When a committed offset stood still because commits failed or hung.
    pub stuck: Vec<(PartitionId, Interval)>,
    /// The committed offset and the leader's log end, where the first is greater at the end.
    pub beyond: Vec<(PartitionId, Offset, Offset)>,
    /// The lag in all partitions at the end; `None` without a committed offset.
    pub lag: Option<Offset>,
}

/// A member's application got an error, and no longer reads a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Failure {
    pub time: Time,
    /// Its index in the schedule.
    pub consumer: u16,
    pub partition: PartitionId,
    pub error: ErrorCode,
}

/// A new coordinator found a lower committed offset than the last one had, or none.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rewind {
    pub time: Time,
    pub fact: FactId,
    pub partition: PartitionId,
    pub from: Offset,
    pub to: Option<Offset>,
}

impl GroupHealth {
    /// By group id.
    pub fn of(run: &Run) -> Vec<GroupHealth> {
        let each = run.schedule().groups().zip(&run.history().groups);
        each.map(|((group, _), history)| GroupReader { run, group, history }.health()).collect()
    }

    /// How long committed offsets stood still, in the partition where that was longest.
    pub fn time_stuck(&self) -> Micros {
        let sum = |stuck: &[(PartitionId, Interval)]| {
            total(&stuck.iter().map(|(_, when)| *when).collect::<Vec<Interval>>())
        };
        self.stuck.chunk_by(|a, b| a.0 == b.0).map(sum).max().unwrap_or_default()
    }
}

/// The harms that only the health of the groups shows.
pub(super) fn harms(run: &Run, groups: &[GroupHealth]) -> [Option<Harm>; 5] {
    let harm = |kind, parts: &dyn Fn(u16, &GroupHealth) -> Vec<Part>| {
        Harm::new(kind, (0..).zip(groups).flat_map(|(id, group)| parts(id, group)))
    };
    [
        harm(Kind::NeverRead, &|id, group| {
            let first = run.history().groups[usize::from(id)].partitions.first();
            let part = Part::state(id, first.map(|read| read.partition), 1);
            Vec::from_iter(group.never_read.map(|since| Part { when: (since, run.now()), ..part }))
        }),
        harm(Kind::MemberFailed, &|id, group| {
            group
                .failures
                .iter()
                .map(|failure| Part::state(id, Some(failure.partition), 1))
                .collect()
        }),
        harm(Kind::OffsetWentBack, &|id, group| {
            group.rewinds.iter().map(|rewind| Part::state(id, Some(rewind.partition), 1)).collect()
        }),
        harm(Kind::OffsetBeyondEnd, &|id, group| {
            group
                .beyond
                .iter()
                .map(|(partition, ..)| Part::state(id, Some(*partition), 1))
                .collect()
        }),
        harm(Kind::CommitsStuck, &|id, group| {
            let history = &run.history().groups[usize::from(id)];
            let part = |&(partition, when): &(PartitionId, Interval)| {
                let committed =
                    history.partition(partition).and_then(|read| read.committed_at(when.0));
                Part {
                    offsets: committed.map(|offset| (offset, offset)),
                    ..Part::time(id, partition, when)
                }
            };
            group.stuck.iter().map(part).collect()
        }),
    ]
}

/// The member that has a partition at a time, by its index in the schedule.
pub fn owner_at(partition: &GroupPartition, time: Time) -> Option<u16> {
    partition.owners.iter().rfind(|(since, _)| *since <= time)?.1
}

/// Whether a partition stayed with its member for all of an interval.
fn has_kept(partition: &GroupPartition, (from, to): Interval) -> bool {
    partition.owners.iter().all(|(time, _)| *time <= from || to < *time)
}

struct GroupReader<'a> {
    run: &'a Run,
    group: GroupId,
    history: &'a GroupHistory,
}

impl GroupReader<'_> {
    fn health(&self) -> GroupHealth {
        let events = self.events();
        let partitions = &self.history.partitions;
        let failure = |&(time, consumer, event): &(Time, u16, Event)| match event {
            Event::ConsumerFailed { partition, error } => {
                Some(Failure { time, consumer, partition, error })
            }
            _ => None,
        };
        let failures: Vec<Failure> = events.iter().filter_map(failure).collect();
        let has_read =
            !failures.is_empty() || partitions.iter().any(|read| !read.position.is_empty());
        let lost = events.iter().find(|(.., event)| matches!(event, Event::CoordinatorLost { .. }));
        let hindrances = self.hindrances(&events);
        let lags =
            partitions.iter().filter_map(|read| read.lag(self.run.history(), self.run.now()));
        GroupHealth {
            never_read: lost.map(|(time, ..)| *time).filter(|_| !has_read),
            failures,
            rewinds: self.rewinds(),
            stuck: partitions.iter().flat_map(|read| self.stuck(read, &hindrances)).collect(),
            beyond: partitions.iter().filter_map(|read| self.beyond(read)).collect(),
            lag: lags.reduce(|sum, lag| sum + lag),
        }
    }

    /// What the members have reported, each with the member's index.
    fn events(&self) -> Vec<(Time, u16, Event)> {
        let members = self.run.schedule().members(self.group);
        let nodes: Vec<_> =
            members.map(|(index, _)| (self.run.consumer_node(index.into()), index)).collect();
        let facts = self.run.trace().facts.iter().filter_map(|(_, fact)| {
            let TraceEvent::Node(event) = fact.event else { return None };
            let (_, index) = nodes.iter().find(|(node, _)| *node == fact.node)?;
            Some((fact.time, *index, event))
        });
        facts.collect()
    }

    fn commit_mode(&self, consumer: u16) -> CommitMode {
        self.run.schedule().consumers[usize::from(consumer)].config.commit
    }

    /// When a member's commit failed, and when one that commits by itself had no coordinator.
    fn hindrances(&self, events: &[(Time, u16, Event)]) -> Vec<(u16, Interval)> {
        let mut found: Vec<(u16, Interval)> = Vec::new();
        for &(time, member, event) in events {
            match event {
                Event::CommitFailed { .. } => found.push((member, (time, time))),
                Event::CoordinatorLost { .. } if self.commit_mode(member) != CommitMode::Never => {
                    found.push((member, (time, Time::NEVER)));
                }
                Event::CoordinatorReached { .. } => {
                    let is_open = |hindrance: &&mut (u16, Interval)| {
                        (hindrance.0, hindrance.1.1) == (member, Time::NEVER)
                    };
                    found.iter_mut().filter(is_open).for_each(|(_, when)| when.1 = time);
                }
                _ => {}
            }
        }
        found
    }

    fn rewinds(&self) -> Vec<Rewind> {
        let Some(partition) = self.history.offsets_partition else { return Vec::new() };
        let loaded = TraceEvent::Node(Event::CoordinatorLoaded { partition });
        let mut found = Vec::new();
        for (id, fact) in self.run.trace().facts.iter().filter(|(_, fact)| fact.event == loaded) {
            let time = fact.time;
            found.extend(self.history.partitions.iter().filter_map(|read| {
                // A deleted topic takes its committed offsets with it.
                self.run.history().partition(read.partition)?.change_at(time)?;
                let from = read.committed_at(Time(time.0.checked_sub(1)?))?;
                let partition = read.partition;
                let to = read.committed_at(time);
                (to < Some(from)).then_some(Rewind { time, fact: *id, partition, from, to })
            }));
        }
        found
    }

    fn stuck(
        &self,
        read: &GroupPartition,
        hindrances: &[(u16, Interval)],
    ) -> Vec<(PartitionId, Interval)> {
        let Some((first, start)) = read.position.first_point() else { return Vec::new() };
        // Such a member has nothing to commit while only a marker is behind its last record.
        let stops_at_markers = self.run.history().last_stable(read.partition).is_some()
            && self
                .run
                .schedule()
                .members(self.group)
                .any(|member| !member.1.config.commits_past_markers);
        let usual = |config: &ConsumerConfig| match config.commit {
            CommitMode::Automatic => config.auto_commit_interval_ms,
            _ => Micros::ZERO,
        };
        let least =
            self.run.schedule().members(self.group).map(|(_, spec)| usual(&spec.config)).min();
        let within = |(since, committed): (Time, Offset), until: Time| {
            let committed = if committed < 0 { start } else { committed };
            let committed = committed + Offset::from(stops_at_markers);
            let ahead = read.position.reached(committed + 1, since)?;
            let failed = hindrances.iter().find_map(|(member, (lost, back))| {
                let from = ahead.max(*lost);
                let counts = from <= *back && from < until && owner_at(read, from) == Some(*member);
                // The last commit can have ended it.
                let is_over = *lost < since && *back <= since + DELAY;
                (counts && !is_over).then_some((*member, from))
            });
            let first_failure = failed.map_or(until, |(_, from)| from);
            let (member, from) = self.overdue(read, since, (ahead, first_failure)).or(failed)?;
            let config = &self.run.schedule().consumers[usize::from(member)].config;
            // A commit after each poll has hung since then, also if it failed only later.
            let is_due = matches!(config.commit, CommitMode::After | CommitMode::Transaction)
                && owner_at(read, ahead) == Some(member);
            let due = self.end_of_poll(read, config, ahead).filter(|_| is_due);
            let from = due.map_or(from, |due| from.min(due));
            let handover = read.owners.iter().map(|(time, _)| *time).find(|time| *time > from);
            let failing = handover.map_or(until, |time| time.min(until)).since(from);
            // Only the script's next `commit` could show whether commits still fail.
            if config.commit == CommitMode::Never && until == self.run.now() {
                return None;
            }
            // Once its member can't commit, the offset stands still until anybody does.
            (failing > DELAY + usual(config)).then_some((read.partition, (from, until)))
        };
        let starts = [(first, -1)].into_iter().chain(read.committed.iter());
        let ends = read.committed.iter().map(|(time, _)| time).chain([self.run.now()]);
        let long = starts
            .zip(ends)
            .filter(|((since, _), until)| until.since(*since) > DELAY + least.unwrap_or_default());
        let deleted = self
            .run
            .history()
            .partition(read.partition)
            .and_then(|partition| partition.deleted_at());
        let end = deleted.unwrap_or(Time::NEVER);
        long.filter_map(|(start, until)| within(start, until.min(end))).collect()
    }

    /// A commit that hangs reports nothing. So this is the member that read on after it must have
    /// sent an automatic one, and when that was due. It had offsets to commit from `ahead` on.
    fn overdue(
        &self,
        read: &GroupPartition,
        last_commit: Time,
        (ahead, until): Interval,
    ) -> Option<(u16, Time)> {
        let member = owner_at(read, ahead)?;
        let config = &self.run.schedule().consumers[usize::from(member)].config;
        if config.commit != CommitMode::Automatic {
            return None;
        }
        let interval = config.auto_commit_interval_ms;
        // Most commits come in time, and the search below looks at all partitions for each one.
        if ahead + interval + DELAY * 2 >= until {
            return None;
        }
        // When the member next finishes a record, in any partition that it has had since `ahead`.
        let next = |after: &dyn Fn(&GroupPartition) -> Option<Time>| {
            let all = self.history.partitions.iter();
            let each =
                all.filter(|other| owner_at(other, ahead) == Some(member)).filter_map(|other| {
                    let from = after(other)?;
                    let finished = other.position.reached(other.position.at(from)? + 1, from)?;
                    has_kept(other, (ahead, finished)).then_some(finished)
                });
            each.min()
        };
        // A commit waits for the next poll. One in the background takes what that poll has stored.
        let due = ahead.max(last_commit + interval);
        let (due, sent) = match config.commits_in_background {
            true => {
                let stored = self.end_of_poll(read, config, ahead)?;
                (due, next(&|_| Some(stored + interval))?)
            }
            false => (
                self.end_of_poll(read, config, due)?,
                next(&|other| self.end_of_poll(other, config, ahead + interval))?,
            ),
        };
        let reads_on = next(&|_| Some(sent + DELAY * 2))?;
        (has_kept(read, (ahead, reads_on)) && reads_on < until).then_some((member, due))
    }

    /// When a member is done with all records of a partition that it can have in hand at `time`.
    fn end_of_poll(
        &self,
        read: &GroupPartition,
        config: &ConsumerConfig,
        time: Time,
    ) -> Option<Time> {
        let usual = |member| self.run.schedule().process_time(member, time);
        if owner_at(read, time).map_or(config.process_time, usual) == Micros::ZERO {
            return Some(time);
        }
        let history = self.run.history();
        let committed = history.partition(read.partition)?.high_watermark.at(time)?;
        // Markers and aborted records don't count against `max.poll.records`.
        let full = match history.last_stable(read.partition) {
            Some(_) => committed,
            None => read.position.at(time)? + Offset::from(config.max_poll_records),
        };
        read.position.reached(committed.min(full), time)
    }

    fn beyond(&self, read: &GroupPartition) -> Option<(PartitionId, Offset, Offset)> {
        let partition = self.run.history().partition(read.partition)?;
        let registration = &partition.changes.last()?.2.registration;
        let end_of =
            |broker| partition.replica(broker)?.log_end_offset.last().filter(|end| *end >= 0);
        // A leader that has lost the end of its log is about to be replaced from the ISR.
        let in_sync = registration.isr.iter().filter_map(|broker| end_of(*broker));
        let end = in_sync.fold(end_of(registration.leader?)?, Offset::max);
        let committed = read.committed_at(self.run.now())?;
        (committed > end).then_some((read.partition, committed, end))
    }
}
