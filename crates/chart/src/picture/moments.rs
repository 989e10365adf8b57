//! The turning points of a partition, each with its caption.

use super::caption::TOGETHER;
use super::facts::cast::{Cast, Reader, Writer};
use super::facts::copies::Copies;
use super::facts::losses::Losses;
use super::parts::Part;
use crate::claims::{Fall, FallCause};
use crate::names::Names;
use crate::topics::ordinary;
use crate::words::{listed, says};
use highwater_protocol::group::Departure;
use highwater_protocol::{ChangeCause, Event, Micros, NodeId, PartitionId, Time, order};
use highwater_sim::ledger::SkipCause;
use highwater_sim::schedule::Rack;
use highwater_sim::{Action, ActionKind, Fact, PartitionHistory, Process, Run, TraceEvent};
use highwater_words::{FlowTexts, Lang, count};
use std::mem::discriminant;

/// An event that repeats within this time is shown once.
const AGAIN: Micros = Micros::from_secs(5);

/// The gravest last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Gravity {
    /// Told, at the usual speed.
    Note,
    /// What a failure leads to: another leader, a smaller ISR.
    Change,
    Failure,
    Loss,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Moment {
    pub time: Time,
    pub gravity: Gravity,
    /// The part of the picture that its words belong to.
    pub part: Part,
    pub text: String,
}

/// Ascending by time.
pub(super) fn of(
    run: &Run,
    own: &PartitionHistory,
    (cast, losses, copies): (&Cast, &Losses, &Copies),
    lang: Lang,
) -> Vec<Moment> {
    let (names, words) = (super::names(run, lang), highwater_words::flow(lang));
    let teller = Teller { run, own, cast, names, words };
    let mut moments = teller.actions();
    moments.extend(teller.facts());
    match cast.is_whole {
        true => moments.extend(teller.all_changes()),
        false => moments.extend(teller.changes(own, true)),
    }
    for odd in copies.odd.chunk_by(|one, next| {
        one.is_duplicate == next.is_duplicate && next.since.since(one.since) < AGAIN
    }) {
        let text = if odd[0].is_duplicate { words.written_again } else { words.written_late };
        moments.push(Moment {
            time: odd[0].since,
            gravity: Gravity::Failure,
            part: Part::Brokers,
            text: text.to_owned(),
        });
    }
    moments.extend(teller.refusals());
    moments.extend(teller.falls());
    moments.extend(cast.readers.iter().flat_map(|reader| teller.misread(reader)));
    let text = || words.records_lost.to_owned();
    let loss = |time| Moment { time, gravity: Gravity::Loss, part: Part::Lost, text: text() };
    moments.extend(losses.beginnings().map(loss));
    order::sort_by_key(&mut moments, |moment| moment.time);
    moments
}

pub(crate) fn skip_cause(words: &FlowTexts, cause: SkipCause) -> &'static str {
    match cause {
        SkipCause::Replaced => words.skip_replaced,
        SkipCause::Retention => words.skip_retention,
        SkipCause::NoCommit => words.skip_no_commit,
        SkipCause::CommittedEarly => words.skip_early,
    }
}

fn part_of(fact: &Fact) -> Part {
    match fact.event {
        TraceEvent::Node(Event::DiskFull { .. }) => Part::Brokers,
        TraceEvent::Node(Event::Truncated { .. }) => Part::Lost,
        TraceEvent::Node(
            Event::SessionExpired { .. }
            | Event::ControllerActivated { .. }
            | Event::ControllerElected { .. },
        ) => Part::Controller,
        _ => Part::Consumers,
    }
}

struct Teller<'a> {
    run: &'a Run,
    own: &'a PartitionHistory,
    cast: &'a Cast,
    names: Names<'a>,
    words: &'static FlowTexts,
}

impl Teller<'_> {
    /// Whether a node is anything but a broker that has no part in what the clients in the picture
    /// use.
    fn matters(&self, node: NodeId) -> bool {
        let history = self.names.history;
        let groups =
            self.cast.readers.iter().filter_map(|it| history.groups.get(usize::from(it.group?.0)));
        let offsets = groups.filter_map(|group| history.partition(group.offsets_partition?));
        let ids = self.cast.writers.iter().filter_map(|it| {
            self.names.schedule.producers[usize::from(it.producer)].config.transactional_id
        });
        let states = ids
            .filter_map(|id| history.partition(history.transactions[usize::from(id)].partition?));
        let offsets = offsets.chain(states);
        let is_controller = history.controllers.iter().any(|(_, active, _)| *active == Some(node));
        let is_shared = self.cast.writers.iter().any(|it| it.is_shared);
        let others = history.partitions.iter().filter(|it| {
            let is_elsewhere = |writer: &Writer| writer.elsewhere == Some(it.partition);
            is_shared && it.topic == self.own.topic || self.cast.writers.iter().any(is_elsewhere)
        });
        let mut partitions = offsets.chain([self.own]).chain(others);
        self.cast.is_whole
            || history.broker(node).is_none()
            || is_controller
            || partitions.any(|it| it.replica(node).is_some())
    }

    /// What was done to the cluster.
    fn actions(&self) -> Vec<Moment> {
        let Names { history, schedule, .. } = self.names;
        let all = history
            .actions
            .iter()
            .map(|(time, index, _)| (*time, &schedule.actions[*index as usize].action));
        let state =
            |id, time| Some(history.broker(id)?.states.iter().rfind(|own| own.0 <= time)?.1);
        let is_idle = |(time, action): &(Time, &Action)| {
            matches!(action, Action::Start(id)
            if state(*id, *time) == Some(Process::Running))
        };
        let all: Vec<(Time, &Action)> =
            all.filter(|it| it.1.kind() != ActionKind::Workload && !is_idle(it)).collect();
        let mut found: Vec<(Time, &Action, Vec<NodeId>)> = Vec::new();
        for together in all.chunk_by(|a, b| a.0 == b.0 && discriminant(a.1) == discriminant(b.1)) {
            let nodes: Vec<NodeId> = together.iter().filter_map(|it| it.1.node()).collect();
            if Rack::made_of(&schedule.environment.racks, &nodes).is_some() {
                found.push((together[0].0, together[0].1, nodes[1..].to_vec()));
                continue;
            }
            for (time, action) in
                together.iter().filter(|it| it.1.node().is_none_or(|id| self.matters(id)))
            {
                if let Some((_, first, more)) = found.last_mut().filter(|(at, ..)| at == time)
                    && let Some(broker) = self.names.same_on(first, action)
                {
                    more.push(broker);
                } else {
                    found.push((*time, action, Vec::new()));
                }
            }
        }
        let moment = |(time, action, more): (Time, &Action, Vec<NodeId>)| {
            let is_note = matches!(action.kind(), ActionKind::Recovery | ActionKind::Admin);
            let [text, _] = self.names.action(action, &more);
            let gravity = if is_note { Gravity::Note } else { Gravity::Failure };
            Moment { time, gravity, part: Part::Brokers, text }
        };
        found.into_iter().map(moment).collect()
    }

    /// Timers that ran out, new controllers, truncations and failed commits.
    fn facts(&self) -> Vec<Moment> {
        let mut found: Vec<Moment> = Vec::new();
        for (_, fact) in &self.run.trace().facts {
            let Some((gravity, text)) = self.fact(fact).filter(|_| fact.time > Time::ZERO) else {
                continue;
            };
            let mut recent = found.iter().rev().take_while(|it| fact.time.since(it.time) < AGAIN);
            if !recent.any(|it| it.text == text) {
                found.push(Moment { time: fact.time, gravity, part: part_of(fact), text });
            }
        }
        found
    }

    fn fact(&self, fact: &Fact) -> Option<(Gravity, String)> {
        let (TraceEvent::Node(event), words) = (fact.event, self.words) else { return None };
        let member = |node: NodeId| {
            let index = self.run.consumer_index(node)?;
            let is_shown = self.cast.readers.iter().any(|it| it.members.contains(&(index as u16)));
            is_shown.then(|| words.consumer(self.names.consumer(index)))
        };
        let broker = |id: NodeId| self.names.words.broker(&id.to_string());
        Some(match event {
            Event::SessionExpired { broker: id, .. } if self.matters(id) => {
                (Gravity::Change, words.session_ended(&broker(id)))
            }
            Event::DiskFull { .. } if self.matters(fact.node) => {
                let words = self.names.words;
                (Gravity::Failure, says(words, broker(fact.node), words.disk_full))
            }
            Event::ControllerActivated { .. } => {
                let id = self.names.schedule.node_id(fact.node);
                (Gravity::Change, words.sessions_anew(&words.activated(&id.to_string())))
            }
            Event::ControllerElected { broker: id, .. } => {
                (Gravity::Change, words.controls(&id.to_string()))
            }
            Event::Truncated { partition, removed: removed @ 1.., .. }
                if partition == self.own.partition && !self.cast.is_whole =>
            {
                (Gravity::Note, words.truncated(&broker(fact.node), &count(removed)))
            }
            Event::MemberRemoved { member: node, why: Departure::SessionTimeout, .. } => {
                (Gravity::Change, words.session_ended(&member(node)?))
            }
            Event::PositionReset { partition, to } if partition == self.own.partition => {
                let group =
                    self.names.schedule.consumers[self.run.consumer_index(fact.node)?].group()?;
                let all = &self.names.history.groups.get(usize::from(group.0))?.partitions;
                // Without a committed offset, this is only where it begins.
                all.iter().find(|it| it.partition == partition)?.committed_at(fact.time)?;
                (Gravity::Change, words.reset(&member(fact.node)?, &count(to)))
            }
            Event::PollTimedOut => (Gravity::Change, words.poll_timed_out(&member(fact.node)?)),
            Event::CommitFailed { error } => {
                (Gravity::Note, words.commit_failed(&member(fact.node)?, error.name()))
            }
            _ => return None,
        })
    }

    /// The changes of all partitions. Those that are alike and close in time are told once.
    fn all_changes(&self) -> impl Iterator<Item = Moment> {
        let mut all: Vec<(Moment, PartitionId, u32)> = Vec::new();
        for own in ordinary(self.names.history) {
            for moment in self.elections_and_isr(own) {
                let is_alike = |known: &Moment| {
                    known.time.0.abs_diff(moment.time.0) < TOGETHER.0 && known.text == moment.text
                };
                match all.iter_mut().find(|(known, ..)| is_alike(known)) {
                    Some((known, _, partitions)) => {
                        (known.time, *partitions) = (known.time.max(moment.time), *partitions + 1)
                    }
                    None => all.push((moment, own.partition, 1)),
                }
            }
        }
        all.into_iter().map(|(moment, first, partitions)| {
            let place = match partitions {
                1 => self.names.partition(first),
                _ => self.names.words.partitions(&count(partitions)),
            };
            Moment { text: self.words.with_detail(&moment.text, &place), ..moment }
        })
    }

    /// Also the changes of the ISR that come with an election, so that their count is complete.
    fn elections_and_isr(&self, own: &PartitionHistory) -> Vec<Moment> {
        let mut all: Vec<Moment> = self.changes(own, false).collect();
        for moment in self.changes(own, true) {
            if !all.iter().any(|known| (known.time, &known.text) == (moment.time, &moment.text)) {
                all.push(moment);
            }
        }
        all
    }

    fn changes(
        &self,
        own: &PartitionHistory,
        with_elections: bool,
    ) -> impl Iterator<Item = Moment> {
        let (words, chart) = (self.words, self.names.words);
        own.changes.windows(2).filter_map(move |pair| {
            own.change_at(pair[1].0)?;
            let (before, after) = (&pair[0].2.registration, &pair[1].2.registration);
            let only_in = |these: &[NodeId], those: &[NodeId]| {
                let ids = these.iter().filter(|id| !those.contains(id)).map(NodeId::to_string);
                let ids: Vec<String> = ids.collect();
                (!ids.is_empty())
                    .then(|| chart.named_brokers(&ids.join(", "), &ids.len().to_string()))
            };
            let left = only_in(&before.isr, &after.isr).map(|brokers| match pair[1].2.cause {
                ChangeCause::IsrShrink => self.lagged(&brokers, before.leader),
                _ => words.left(&brokers),
            });
            let joined = only_in(&after.isr, &before.isr).map(|brokers| words.joined(&brokers));
            let (gravity, part, text) = match (after.leader, left, joined) {
                (Some(leader), ..) if with_elections && after.is_elected_uncleanly(before) => {
                    (Gravity::Failure, Part::Roles, words.elected_uncleanly(&leader.to_string()))
                }
                (Some(leader), ..) if with_elections && after.leader != before.leader => {
                    (Gravity::Change, Part::Roles, words.elected(&leader.to_string()))
                }
                (None, ..) if with_elections && before.leader.is_some() => {
                    (Gravity::Change, Part::Roles, chart.no_leader.to_owned())
                }
                (_, Some(left), Some(joined)) => {
                    (Gravity::Change, Part::Isr, listed(chart, left, joined))
                }
                (_, Some(left), None) => (Gravity::Change, Part::Isr, left),
                (_, None, joined) => (Gravity::Note, Part::Isr, joined?),
            };
            Some(Moment { time: pair[1].0, gravity, part, text })
        })
    }

    /// Where the high watermark fell and stayed low, although the new leader has the records.
    fn falls(&self) -> impl Iterator<Item = Moment> {
        let stays =
            |fall: &Fall| self.own.high_watermark.at(fall.time + TOGETHER) < Some(fall.from);
        let all = crate::falls::of(self.own).into_iter().filter(|_| !self.cast.is_whole);
        let all =
            all.filter(|it| matches!(it.cause, FallCause::EarlierMark | FallCause::Checkpoint));
        all.filter(stays).map(|fall| Moment {
            time: fall.time,
            gravity: Gravity::Change,
            part: Part::Details,
            text: self.words.mark_fell(&count(fall.to)),
        })
    }

    /// With the leader's limit. Old releases have two, and either can have decided.
    fn lagged(&self, brokers: &str, leader: Option<NodeId>) -> String {
        let Some(spec) = leader.and_then(|id| self.names.schedule.broker(id)) else {
            return self.words.lagged(brokers);
        };
        let time = format!("replica.lag.time.max.ms={}", spec.config.replica_lag_time_max_ms);
        match spec.config.replica_lag_max_messages {
            most if self.names.schedule.features.lag_by_time_only || most >= i32::MAX as u64 => {
                self.words.with_detail(&self.words.lagged(brokers), &time)
            }
            most => self.words.with_detail(
                &self.words.left(brokers),
                &self.words.limits(&format!("replica.lag.max.messages={most}, {time}")),
            ),
        }
    }

    fn refusals(&self) -> impl Iterator<Item = Moment> {
        let all = self.cast.writers.iter().flat_map(|writer| &writer.refusals);
        let all = all.chain(self.cast.program.iter().flat_map(|program| &program.refusals));
        all.map(|refusal| {
            let text = self.words.refuses(&refusal.broker.to_string(), refusal.error.name());
            let (gravity, text) =
                match refusal.partition == self.own.partition && !self.cast.is_whole {
                    true => (Gravity::Change, text),
                    false => (
                        Gravity::Note,
                        says(self.names.words, self.names.partition(refusal.partition), text),
                    ),
                };
            Moment { time: refusal.during.0, gravity, part: Part::Acks, text }
        })
    }

    /// When a group went past records, or back to them, and why.
    fn misread(&self, reader: &Reader) -> Vec<Moment> {
        let Some(group) = reader.group else { return Vec::new() };
        let (words, name) = (self.words, self.names.group(usize::from(group.0)));
        let skips = reader.skipped.iter().map(|skip| {
            let cause = skip_cause(words, skip.cause);
            let text = words.skipped(name, &count(skip.offsets.count()), cause);
            Moment { time: skip.time, gravity: Gravity::Loss, part: Part::Consumers, text }
        });
        let repeats = reader.repeated.iter().map(|repeat| {
            let (records, offset) =
                (count(repeat.offsets.count()), count(repeat.offsets.bounds().0));
            Moment {
                time: repeat.times.0,
                gravity: Gravity::Failure,
                part: Part::Consumers,
                text: words.repeats(name, &offset, &records),
            }
        });
        skips.chain(repeats).collect()
    }
}
