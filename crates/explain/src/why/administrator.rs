//! What the administrator's requests did to a partition: reassignments, and another
//! `min.insync.replicas`.

use super::look::Change;
use super::{Because, Reason, Setting, Value, Why};
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Event, FactId, NodeId, PartitionId, Time};
use highwater_sim::{Action, Fact, Run, TraceEvent};

/// The facts about changed settings and deleted replicas.
pub(super) fn effects(run: &Run) -> Vec<(FactId, Fact)> {
    let is_one = |(_, fact): &&(FactId, Fact)| {
        use Event::{ConfigChanged, ReplicaDeleted};
        matches!(fact.event, TraceEvent::Node(ConfigChanged { .. } | ReplicaDeleted { .. }))
    };
    run.trace().facts.iter().filter(is_one).copied().collect()
}

impl Why<'_> {
    /// The request for the replicas that a partition has, or moves to, after a change.
    pub(super) fn move_asked(&self, change: &Change) -> Option<Reason> {
        let (known, after) = (self.partition(change.partition)?, change.after);
        let mut target = after.replicas.clone();
        target.retain(|replica| !after.removing_replicas.contains(replica));
        // ZooKeeper's controller may only list the target first, without marking the others.
        let is_target = |asked: &[NodeId]| match self.features().kraft {
            true => target == asked,
            false => target.starts_with(asked),
        };
        let earlier = self.run.history().actions.iter().filter(|(at, ..)| *at <= change.time);
        for &(time, index, fact) in earlier.rev() {
            if let Action::Reassign { topic, partition, replicas } =
                &self.run.schedule().actions[index as usize].action
                && (*topic, *partition) == (known.topic.0, known.index)
                // A cancellation names no replicas, and ends the search.
                && is_target(replicas.as_ref()?)
            {
                let because =
                    Because::MoveAsked { partition: change.partition, replicas: replicas.clone()? };
                return Some(Reason::new(because).at(time, fact));
            }
        }
        None
    }

    /// When a broker last deleted its replica of a partition, up to a time.
    pub(super) fn deletion(
        &self,
        partition: PartitionId,
        broker: NodeId,
        until: Time,
    ) -> Option<(Time, FactId)> {
        let deleted = TraceEvent::Node(Event::ReplicaDeleted { partition });
        let mut earlier = self.reading.administered.iter().filter(|(_, it)| it.time <= until);
        let found = earlier.rfind(|(_, fact)| (fact.node, fact.event) == (broker, deleted));
        found.map(|(id, fact)| (fact.time, *id))
    }

    /// That a new leader had deleted its log and not been in sync since, and why it could lead.
    pub(super) fn removed_before(&self, elected: &Change, leader: NodeId) -> Vec<Reason> {
        let Some((time, fact)) = self.deletion(elected.partition, leader, elected.time) else {
            return Vec::new();
        };
        let is_between = |it: &Change| (fact..elected.fact).contains(&it.fact);
        let since: Vec<Change> = self.changes(elected.partition).filter(is_between).collect();
        if since.iter().any(|change| change.lets_join(leader)) {
            return Vec::new();
        }
        let mut reasons =
            vec![Reason::new(Because::ReplicaDeleted { replica: leader }).at(time, fact)];
        if elected.before.elr.contains(&leader) {
            reasons.push(Reason::new(Because::RemovedInElr { replicas: vec![leader] }).when(time));
        }
        let added = since.iter().find(|change| change.after.replicas.contains(&leader));
        reasons.extend(added.and_then(|change| self.move_asked(change)));
        reasons
    }

    /// `min.insync.replicas` as the controller applied it to a change, perhaps before the leader.
    pub(super) fn controllers_minimum(&self, change: &Change) -> Option<Setting> {
        let setting = self.written_minimum(change.partition, change.time)?;
        let replicas = change.before.replicas.len();
        let value = self.features().effective_min_isr(setting.number() as usize, replicas);
        Some(Setting { value: Value::Number(value as u64), ..setting })
    }

    pub(super) fn topic_setting(
        &self,
        id: PartitionId,
        key: ConfigKey,
        time: Time,
    ) -> Option<Setting> {
        Setting::of_topic(self.run, &self.reading.config_changes, id, key, time)
    }

    pub(super) fn written_minimum(&self, partition: PartitionId, time: Time) -> Option<Setting> {
        self.topic_setting(partition, ConfigKey::MinInsyncReplicas, time)
    }

    /// The change that raised `min.insync.replicas` above the size of an ISR, if it was still above
    /// that at a time.
    pub(super) fn minimum_raised(&self, id: PartitionId, size: usize, at: Time) -> Option<Reason> {
        let above = |time| self.written_minimum(id, time).filter(|it| it.number() > size as u64);
        above(at)?;
        let (fact, entry) = self.reading.administered.iter().rfind(|(_, fact)| {
            fact.time <= at && above(Time(fact.time.0.saturating_sub(1))).is_none()
        })?;
        Some(Reason::new(Because::MinimumRaised).at(entry.time, *fact).by(above(entry.time)?))
    }
}
