//! Records a run as it happens: hash, facts, history, and the responses to producers.

use crate::ledger::{Answers, Deletions, Notes, Readings, Removal};
use crate::recording::course::Course;
use crate::recording::digest::Digest;
use crate::recording::historian::Historian;
use crate::recording::history::History;
use crate::recording::trace::{Fact, Trace, TraceEvent, WorldEvent};
use crate::world::layout::Layout;
use crate::world::{Turn, World};
use highwater_protocol::hint::unlikely;
use highwater_protocol::transaction::Ending;
use highwater_protocol::{Event, FactId, NodeId, PartitionChange, PartitionId, RecordBatch, Time};

/// How much of a run is kept. None of it changes the run, its hash or its outcome.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub enum Recording {
    /// Nothing but the hash and the outcome: for searches.
    Outcome,
    #[default]
    History,
    Everything,
}

#[derive(Clone, Debug)]
pub(crate) struct Recorder {
    recording: Recording,
    digest: Digest,
    pub(crate) trace: Trace,
    /// The responses to each producer, in the order of the schedule.
    pub(crate) answers: Vec<Answers>,
    /// What is needed for the fate of each record, besides history and facts.
    pub(crate) notes: Notes,
    pub(crate) readings: Readings,
    pub(crate) course: Course,
    historian: Historian,
    deletions: Deletions,
    changes: u32,
}

impl Recorder {
    pub(crate) fn new(layout: &Layout, recording: Recording) -> Recorder {
        Recorder {
            recording,
            digest: Digest::default(),
            trace: Trace::default(),
            answers: layout.schedule.producers.iter().map(Answers::new).collect(),
            notes: Notes::new(layout.schedule.producers.len()),
            readings: Readings::default(),
            course: Course::default(),
            historian: Historian::new(layout),
            deletions: Deletions::default(),
            changes: 0,
        }
    }

    pub(crate) fn history(&self) -> &History {
        &self.historian.history
    }

    /// Records the turn that the world has just taken, then lets the world carry out its orders.
    #[inline(always)]
    pub(crate) fn read(&mut self, layout: &Layout, world: &mut World, turn: Turn) {
        if !world.outbox.removed.is_empty() {
            self.read_removed(layout, world, turn);
        }
        if let Turn::Stepped(process) = turn {
            let has_rare =
                !world.outbox.events.is_empty() && self.read_step(layout, world, process);
            // No event reports that a commit has begun.
            if unlikely(!self.history().last_stable.is_empty())
                && self.recording >= Recording::History
                && let Some(producer) = layout.roles(process).producer
            {
                self.historian.note_commit_wait(world, process, producer);
            }
            if unlikely(layout.program == Some(process)) {
                self.read_program(world, process);
            }
            if unlikely(self.deletions.is_under_way()) {
                self.deletions.note_step(world, process, &mut self.readings.expired);
            }
            world.settle(layout, process);
            // No event reports the end of a start or new settings, so read the node's state.
            if (has_rare || world.outbox.settings_read) && self.recording >= Recording::History {
                self.read_state(layout, world, process);
            }
        }
        if !world.news.is_empty() {
            self.read_news(layout, world);
            world.news.clear();
        }
    }

    /// Updates, at the end of a slice, what is too costly to update at every turn.
    pub(crate) fn finish_slice(&mut self, world: &World) {
        self.historian.history.now = world.now;
        self.trace.count = u64::from(world.outbox.next_fact().0);
        self.trace.hash = self.digest.value();
    }

    /// Records the events of a step. Routine events make up most of a run, so they have fast paths.
    /// Returns whether there was any other event.
    #[inline(always)]
    fn read_step(&mut self, layout: &Layout, world: &World, process: usize) -> bool {
        let (time, node) = (world.now, layout.node(process));
        // The broker whose logs go into the history, if one is kept.
        let broker = layout.roles(process).broker.filter(|_| self.recording >= Recording::History);
        let all = &world.outbox.events;
        let mut events = all.iter();
        let (mut rare, mut changes) = (false, 0);
        while let Some((cause, event)) = events.next() {
            // Each arm calls `numbers` itself, so that the compiler matches the event only once.
            let numbers = match *event {
                Event::Appended { partition, end, .. }
                | Event::Replicated { partition, end, .. } => {
                    let numbers = event.numbers();
                    if let Some(broker) = broker {
                        self.historian.note_end(time, broker, partition, end);
                    }
                    numbers
                }
                Event::HighWatermark { partition, high_watermark: to } => {
                    let numbers = event.numbers();
                    if let Some(broker) = broker {
                        self.historian.note_high_watermark(time, broker, partition, to);
                    }
                    numbers
                }
                Event::Fetched { .. } => event.numbers(),
                Event::Sent { .. } => event.numbers(),
                Event::Produced { .. } => self.read_outcome(layout, time, process, *event),
                Event::Acknowledged { .. } => self.read_outcome(layout, time, process, *event),
                _ => {
                    let i = all.len() - events.len() - 1;
                    self.read_rare(layout, world, process, i, &mut changes);
                    rare = true;
                    continue;
                }
            };
            self.digest.fold(time, node, *cause, numbers);
            if unlikely(self.recording == Recording::Everything) {
                self.trace.facts.push(fact(world, node, all.len() - events.len() - 1));
            }
        }
        if unlikely(!self.history().last_stable.is_empty())
            && let Some(broker) = broker
        {
            self.historian.note_last_stable(world, process, broker);
        }
        rare
    }

    /// Records what a producer has sent, or its acknowledgement. Returns the event's numbers for
    /// the hash.
    #[inline(always)]
    fn read_outcome(
        &mut self,
        layout: &Layout,
        time: Time,
        process: usize,
        event: Event,
    ) -> (u64, u64) {
        let producer = layout.roles(process).producer.expect("only producers emit these events");
        self.answers[producer].note(&event);
        if self.recording >= Recording::History {
            self.notes.note(time, producer, &event);
            self.historian.note_producer(time, producer, &event);
        }
        event.numbers()
    }

    /// Records event `i` of a step. `changes` counts the step's partition changes read so far.
    #[cold]
    fn read_rare(
        &mut self,
        layout: &Layout,
        world: &World,
        process: usize,
        i: usize,
        changes: &mut usize,
    ) {
        let (id, mut fact) = fact(world, layout.node(process), i);
        let Fact { time, node, cause, event: TraceEvent::Node(event) } = &mut fact else {
            unreachable!("a node's facts are node events")
        };
        self.digest.fold(*time, *node, *cause, event.numbers());
        self.course.note(*node, event);
        if let Some(producer) = layout.roles(process).producer {
            self.answers[producer].note(event);
        }
        if let (Some(group), Some(consumer)) =
            (layout.group_of(process), layout.roles(process).consumer)
        {
            self.readings.note((*time, id), (group, consumer as u16), event, (layout, world));
            if let Some(producer) = layout.roles(process).producer {
                self.readings.note_output(group, producer as u16, event);
            }
        }
        if let Event::OffsetCommitted { partition, group, offset } = *event {
            self.readings.note_commit(group, partition, offset);
            self.notes.program.iter_mut().for_each(|it| it.note_commit(group, partition, offset));
        }
        if let Event::PartitionChanged { change, .. } = event {
            let registered = &world.outbox.changes[*changes];
            *changes += 1;
            *change = self.changes;
            self.deletions.note_change((layout, world), registered, &mut self.readings);
            self.read_change(layout, *time, id, registered);
        } else if self.recording >= Recording::History {
            self.historian.note_event(layout, *time, process, event);
        }
        let keeps = match self.recording {
            Recording::Outcome => false,
            Recording::History => !is_routine(event),
            Recording::Everything => true,
        };
        if keeps {
            self.trace.facts.push((id, fact));
        }
    }

    #[cold]
    fn read_program(&mut self, world: &World, process: usize) {
        let input = world.program_input(process).expect("the stand-in has stepped");
        let history = &mut self.historian.history.program;
        self.notes.program.iter_mut().for_each(|it| it.note(world.now, input, history));
    }

    #[cold]
    fn read_state(&mut self, layout: &Layout, world: &World, process: usize) {
        self.historian.note_process(layout, world, process);
        if world.outbox.settings_read {
            self.historian.note_min_isr(layout, world, process);
        }
    }

    #[cold]
    fn read_removed(&mut self, layout: &Layout, world: &mut World, turn: Turn) {
        self.notes.program.iter().for_each(|it| it.join(&mut world.outbox.removed));
        if let Turn::Stepped(process) = turn {
            self.read_expired(layout, layout.node(process), world);
        }
        if self.recording >= Recording::History {
            let news = &world.news;
            let node = |fact: FactId| match turn {
                Turn::Stepped(process) => Some(layout.node(process)),
                _ => news.iter().find(|(id, _)| *id == fact).map(|(_, fact)| fact.node),
            };
            let removal = |(fact, partition, batch): &(FactId, PartitionId, RecordBatch)| {
                let (fact, partition, batch) = (*fact, *partition, *batch);
                Some(Removal { fact, time: world.now, node: node(fact)?, partition, batch })
            };
            self.notes.removals.extend(world.outbox.removed.iter().filter_map(removal));
        }
        world.outbox.removed.clear();
        self.notes.program.iter_mut().for_each(|it| it.note_expired(&self.readings.expired));
    }

    /// Takes the records that retention has deleted out of those removed. Where the leader has
    /// other records or none, a replica has only deleted a tail that was lost before. But
    /// if the replica can be elected cleanly, it is the leader that has lost its tail.
    fn read_expired(&mut self, layout: &Layout, node: NodeId, world: &mut World) {
        for i in 0..world.outbox.events.len() {
            let Event::LogStartMoved { partition, .. } = world.outbox.events[i].1 else { continue };
            let state = world.metadata().partition(partition);
            let is_clean = state.is_some_and(|it| it.isr.contains(&node) || it.elr.contains(&node));
            let leader = state.and_then(|now| now.leader);
            let other = leader.filter(|leader| *leader != node).and_then(|it| layout.process(it));
            let records = other.and_then(|it| Some(world.log(it, partition)?.records().clone()));
            let counts = |batch: &RecordBatch| {
                let theirs = records.as_ref().map(|own| own.run_at(batch.next_offset() - 1));
                theirs.is_none_or(|run| run.is_some_and(|it| it.leader_epoch == batch.leader_epoch))
                    || is_clean && records.as_ref().is_some_and(|it| it.end() < batch.next_offset())
            };
            let (id, _) = fact(world, node, i);
            let own = world.outbox.removed.extract_if(.., |it| it.0 == id && counts(&it.2));
            self.readings.expired.extend(own.map(|(_, partition, batch)| (partition, batch)));
        }
    }

    fn read_change(&mut self, layout: &Layout, time: Time, id: FactId, change: &PartitionChange) {
        self.changes += 1;
        self.digest.change(change);
        self.course.note_change(change);
        if self.recording >= Recording::History {
            self.historian.note_change(layout, time, id, change);
        }
    }

    #[cold]
    fn read_news(&mut self, layout: &Layout, world: &World) {
        for (id, fact) in &world.news {
            let TraceEvent::World(event) = &fact.event else {
                unreachable!("the world's facts are world events")
            };
            self.digest.world(fact.time, fact.node, fact.cause, event);
            if self.recording >= Recording::History {
                self.trace.facts.push((*id, *fact));
                self.historian.note_world(layout, world, *id, fact, event);
            }
        }
    }
}

/// The fact for event `i` of a step, with its id.
#[cold]
fn fact(world: &World, node: NodeId, i: usize) -> (FactId, Fact) {
    let events = &world.outbox.events;
    let id = world.outbox.next_fact().0 - (events.len() - i) as u32;
    let (cause, event) = events[i];
    (FactId(id), Fact { time: world.now, node, cause, event: TraceEvent::Node(event) })
}

/// Whether an event is part of normal traffic. The history records those as series.
pub(crate) fn is_routine(event: &Event) -> bool {
    matches!(
        event,
        Event::Appended { .. }
            | Event::Replicated { .. }
            | Event::HighWatermark { .. }
            | Event::Produced { .. }
            | Event::Fetched { .. }
            | Event::Sent { .. }
            | Event::Acknowledged { .. }
            | Event::Consumed { .. }
            | Event::Processed { .. }
            | Event::OffsetCommitted { .. }
            | Event::CommitAcknowledged { .. }
            | Event::PassedOver { .. }
            | Event::TransactionChanged { .. }
            | Event::TransactionBegan { .. }
            | Event::TransactionEnded { ending: Ending::Committed, .. }
    )
}

pub(crate) fn action_of(event: &WorldEvent) -> Option<u32> {
    match *event {
        WorldEvent::Action(index)
        | WorldEvent::ActionIgnored(index)
        | WorldEvent::ActionWaits(index) => Some(index),
        WorldEvent::ProcessDown
        | WorldEvent::ProcessUp
        | WorldEvent::PowerLost { .. }
        | WorldEvent::LogLost { .. } => None,
    }
}
