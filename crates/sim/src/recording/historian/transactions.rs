//! What coordinators and producers report about transactions, and the last stable offsets.

use super::Historian;
use crate::ledger::DELAY;
use crate::recording::history::{TransactionHistory, TransactionSpan};
use crate::recording::series::Series;
use crate::world::World;
use crate::world::layout::Layout;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::{Event, PartitionId, Time};

pub(super) fn at_start(layout: &Layout) -> Vec<TransactionHistory> {
    let ids = 0..layout.schedule.environment.transactions.names.len() as u16;
    let partitions = ids.map(|id| layout.holder(TopicRole::Transactions, id));
    partitions.map(|partition| TransactionHistory { partition, states: Vec::new() }).collect()
}

pub(super) fn last_stable_at_start(layout: &Layout) -> Vec<(PartitionId, Series)> {
    let producers =
        layout.schedule.producers.iter().filter(|it| it.config.transactional_id.is_some());
    let topics =
        layout.topics.iter().filter(|topic| producers.clone().any(|it| it.topic == topic.id.0));
    let partitions = topics.flat_map(|topic| topic.partitions());
    partitions.map(|id| (id, [(Time::ZERO, 0)].into_iter().collect())).collect()
}

impl Historian {
    pub(super) fn note_transaction(&mut self, time: Time, producer: Option<usize>, event: &Event) {
        let spans = producer.map(|index| &mut self.history.producers[index].transactions);
        match (*event, spans) {
            (Event::TransactionChanged { id, state, .. }, _) => {
                // A program's ids have no history.
                let Some(own) = self.history.transactions.get_mut(usize::from(id.0)) else {
                    return;
                };
                let states = &mut own.states;
                if states.last().is_none_or(|last| last.1 != state) {
                    states.push((time, state));
                }
            }
            (Event::TransactionBegan { first }, Some(spans)) => {
                spans.push(TransactionSpan { first, began: time, ended: None });
            }
            (Event::TransactionEnded { ending, .. }, Some(spans)) => {
                if let Some(last) = spans.last_mut() {
                    last.ended.get_or_insert((time, ending));
                }
            }
            _ => {}
        }
    }

    /// Reads after a producer's step whether it waits for a commit.
    pub(crate) fn note_commit_wait(&mut self, world: &World, process: usize, producer: usize) {
        let waits = &mut self.history.producers[producer].commit_waits;
        let since = waits.pop_if(|wait| wait.1 == Time::NEVER).map(|wait| wait.0);
        let has_ended = world
            .outbox
            .events
            .iter()
            .any(|(_, event)| matches!(event, Event::TransactionEnded { .. }));
        if !has_ended && world.processes[process].producer().is_some_and(|it| it.is_committing()) {
            waits.push((since.unwrap_or(world.now), Time::NEVER));
        } else if let Some(since) = since.filter(|since| world.now.since(*since) > DELAY) {
            waits.push((since, world.now));
        }
    }

    /// Reads the last stable offsets that a broker's step can have moved.
    pub(crate) fn note_last_stable(&mut self, world: &World, process: usize, broker: usize) {
        for (_, event) in &world.outbox.events {
            let (Event::HighWatermark { partition, .. } | Event::BecameLeader { partition, .. }) =
                *event
            else {
                continue;
            };
            let found = self.history.last_stable.binary_search_by_key(&partition, |it| it.0);
            if let Some((index, log)) = found.ok().zip(world.log(process, partition))
                && self.leads(partition, broker)
            {
                self.history.last_stable[index].1.push(world.now, log.last_stable_offset());
            }
        }
    }
}
