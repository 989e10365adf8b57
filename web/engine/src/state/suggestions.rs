//! Experiments for a cluster in which nothing has failed yet. Each is one step of undo.

use super::State;
use crate::engine::{self, Script};
use crate::msg::Msg;
use crate::view::{Entry, Icon};
use highwater_chart::Promise;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::ast::{Ids, NodeRef};
use highwater_scenario::edit;

/// By then a new member has joined its group, committed, and read on.
const AT_WORK: Time = Time(14_000_000);

fn followers(partition: &PartitionRegistration) -> impl Iterator<Item = NodeId> {
    partition.isr.iter().copied().filter(|id| Some(*id) != partition.leader)
}

impl State {
    fn partition_shown(&self) -> Option<&PartitionRegistration> {
        self.view.as_ref()?.metadata.partition(self.partition).map(|it| &**it)
    }

    /// Those that the partition shown allows.
    pub(crate) fn suggestions(&self) -> Vec<Entry> {
        let (Some(plan), Some(shown)) = (self.script.plan(), self.partition_shown()) else {
            return Vec::new();
        };
        let (x, schedule) = (self.texts(), &plan.schedule);
        let mut producers = schedule.producers.iter();
        let is_written = producers.any(|it| it.topic == shown.topic.0 && it.interval.is_some());
        let pair = followers(shown).last().zip(shown.leader).filter(|_| is_written);
        let cut =
            |(id, leader)| Msg::ActUntilOut(format!("cut broker {id} <-> broker {leader}"), id);
        let all = [
            ("FallBehind", x.try_follower, pair.map(cut)),
            ("RefuseWrites", x.try_refusal, pair.map(|_| Msg::StopUntilRefused)),
            ("RestartAll", x.try_roll, Some(Msg::Act(engine::roll(schedule)))),
            ("CrashConsumer", x.try_consumer, is_written.then_some(Msg::CrashNewConsumer)),
        ];
        let entry = |(id, words, msg): (&str, &str, Option<Msg>)| {
            let (id, words) = (id.to_owned(), words.to_owned());
            Some(Entry { id, icon: Icon::Next, words, help: String::new(), msg: msg? })
        };
        all.into_iter().filter_map(entry).collect()
    }

    /// Stops the followers. Only `acks=all` and a minimum make the leader refuse writes then.
    pub(super) fn stop_until_refused(&mut self) -> Option<()> {
        self.read_now();
        let (shown, topic) = (self.partition_shown()?, self.topic_shown()?);
        let mut text = edit::set_on_topic(&self.text, &topic, "min.insync.replicas", "2");
        let producers = self.script.plan()?.schedule.producers.iter();
        for own in producers.filter(|it| it.topic == shown.topic.0) {
            text = edit::set_on_producer(&text, &own.name, "acks", "all");
        }
        let stop = format!("stop {}", NodeRef::Brokers(Ids::of(followers(shown).map(|id| id.0))));
        self.add_action_to(text, self.time, &stop, Promise::Refusal);
        Some(())
    }

    pub(super) fn crash_new_consumer(&mut self) -> Option<()> {
        self.read_now();
        let topic = self.topic_shown()?;
        let added = engine::edited(&self.script, self.lang, |it| it.add_member(&topic, None));
        let added = added.map_err(|refused| self.say(refused.why, false)).ok()??;
        let script = Script::read(&engine::replaced(&self.text, &added.edit));
        let name = &script.plan()?.schedule.consumers.last()?.name;
        let text = edit::set_on_consumer(script.text(), name, "auto.offset.reset", "earliest");
        let crash = format!("crash consumer {name} for 1s");
        self.add_action_to(text, self.time.max(AT_WORK), &crash, Promise::Consequence);
        Some(())
    }
}
