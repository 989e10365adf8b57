//! Looks up facts that were not kept, by replaying a short interval.
//!
//! A run keeps the facts that are not routine, each with the number of the fact that caused it,
//! which may be routine. A missing fact is found by a replay from the snapshot before it. So chains
//! of causes are always complete, at no cost during recording.

use crate::recording::trace::{Fact, TraceEvent};
use crate::replay::travel::staged;
use crate::run::Run;
use crate::world::stage;
use crate::world::{Turn, World};
use highwater_protocol::{Event, FactId, Time};
use std::collections::VecDeque;

/// Blocks of consecutive facts that were replayed, the oldest first.
pub(crate) type Blocks = VecDeque<Vec<(FactId, Fact)>>;

/// Replaying a block takes about as long as reaching its start from a snapshot.
const BLOCK_FACTS: u32 = 8_192;
/// Together they take some 15 MB.
const BLOCKS_MAX: usize = 32;

impl Run {
    /// The fact of this number, kept or not; `None` if there is none (yet).
    pub fn fact(&self, id: FactId) -> Option<Fact> {
        if id >= self.world.outbox.next_fact() {
            return None;
        }
        self.kept(id).or_else(|| self.facts_from_to(id, id).last().map(|(_, fact)| *fact))
    }

    /// The chain of causes from the fact of this number backwards, that fact first: at most `limit`
    /// facts. It ends where something happened by itself: an action of the schedule, a timer, a
    /// record that a producer sends at its own rate.
    pub fn causes(&self, id: FactId, limit: usize) -> Vec<(FactId, Fact)> {
        let mut chain = Vec::new();
        let mut next = id;
        while chain.len() < limit && next < self.world.outbox.next_fact() {
            let fact = self.kept(next).unwrap_or_else(|| self.replayed(next));
            chain.push((next, fact));
            debug_assert!(fact.cause == FactId::NONE || fact.cause < next, "causes come first");
            next = fact.cause;
        }
        chain
    }

    /// Every fact, routine included, from `from` to `to`, both included.
    pub fn facts_between(&self, from: Time, to: Time) -> Vec<(FactId, Fact)> {
        let mut facts = Vec::new();
        let mut world = match from.0.checked_sub(1) {
            Some(before) => self.before(Time(before)),
            None => staged(&self.layout),
        };
        if from == Time::ZERO {
            self.read_events(&stage::set(&self.layout), self.layout.first_controller(), &mut facts);
        }
        self.read_until(&mut world, to.min(self.now()), |_| false, FactId(0), &mut facts);
        self.visited.replace(Some(world));
        facts.retain(|(_, fact)| fact.time >= from);
        facts
    }

    fn kept(&self, id: FactId) -> Option<Fact> {
        find(&self.trace().facts, id)
    }

    /// A routine fact, from the cache if its block is there. The chains of causes of different
    /// partitions lie close together, so they share blocks.
    fn replayed(&self, id: FactId) -> Fact {
        let mut blocks = self.blocks.borrow_mut();
        if let Some(fact) = blocks.iter().rev().find_map(|block| find(block, id)) {
            return fact;
        }
        let first = id.0 - id.0 % BLOCK_FACTS;
        let end = first.saturating_add(BLOCK_FACTS).min(self.world.outbox.next_fact().0);
        let block = self.facts_from_to(FactId(first), FactId(end - 1));
        let fact = find(&block, id).expect("a replay has every fact of its range");
        if blocks.len() == BLOCKS_MAX {
            blocks.pop_front();
        }
        blocks.push_back(block);
        fact
    }

    /// Every fact from number `first` to `last`, both included.
    fn facts_from_to(&self, first: FactId, last: FactId) -> Vec<(FactId, Fact)> {
        let mut facts = Vec::new();
        let mut world = self.before_fact(first);
        if first < world.outbox.next_fact() {
            self.read_events(&stage::set(&self.layout), self.layout.first_controller(), &mut facts);
        }
        let has_passed = |world: &World| world.outbox.next_fact() > last;
        self.read_until(&mut world, self.now(), has_passed, first, &mut facts);
        self.visited.replace(Some(world));
        facts.retain(|(id, _)| (first..=last).contains(id));
        facts
    }

    /// Runs `world` on to `end`, or until `enough`, and reads its facts, from the turn with fact
    /// `from` on.
    pub(crate) fn read_until(
        &self,
        world: &mut World,
        end: Time,
        enough: impl Fn(&World) -> bool,
        from: FactId,
        facts: &mut Vec<(FactId, Fact)>,
    ) {
        while !enough(world) {
            let turn = world.turn(&self.layout, end);
            if turn == Turn::Over {
                return;
            }
            if let Turn::Stepped(process) = turn {
                if world.outbox.next_fact() > from {
                    self.read_events(world, process, facts);
                }
                world.settle(&self.layout, process);
            }
            facts.append(&mut world.news);
            world.outbox.removed.clear();
        }
    }

    fn read_events(&self, world: &World, process: usize, facts: &mut Vec<(FactId, Fact)>) {
        let events = &world.outbox.events;
        let first = world.outbox.next_fact().0 - events.len() as u32;
        let (time, node) = (world.now, self.layout.node(process));
        for (id, (cause, event)) in (first..).map(FactId).zip(events) {
            let event = match *event {
                // The recorder has assigned its number.
                Event::PartitionChanged { .. } => {
                    self.kept(id).map_or(TraceEvent::Node(*event), |fact| fact.event)
                }
                event => TraceEvent::Node(event),
            };
            facts.push((id, Fact { time, node, cause: *cause, event }));
        }
    }
}

pub(crate) fn find(facts: &[(FactId, Fact)], id: FactId) -> Option<Fact> {
    let found = facts.binary_search_by_key(&id, |(id, _)| *id);
    found.ok().map(|index| facts[index].1)
}
