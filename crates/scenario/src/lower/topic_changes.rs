//! Actions that create, grow and delete topics, and the names of topics in actions and
//! expectations. A program can change any topic, so with one only the run shows what a name means.

use super::limits::PARTITIONS_MAX;
use super::{Lowering, is_legal_topic};
use crate::ast::{Action as Written, Statement, TopicLine};
use crate::diagnostic::{Problem, Thing};
use crate::span::{Span, Spanned};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::topic::TOPIC_IDS;
use highwater_sim::Action;

impl Lowering<'_> {
    pub(super) fn is_live(&self) -> bool {
        self.environment.groups.is_open
    }

    /// The index that stands for a topic; reports if there can be none of this name.
    pub(super) fn topic_index(&mut self, name: &str, span: Span) -> Option<u16> {
        let is_initial = self.topics.iter().any(|it| it.created.is_none() && it.spec.name == name);
        if is_initial || !self.is_live() || !is_legal_topic(name) {
            return self.index_of(Thing::Topic, name, span);
        }
        // The program may create it, but a slip of the finger is as likely.
        let known = || self.topics.iter().map(|it| &*it.spec.name);
        let suggestion = self.sink.nearest(name, known());
        if suggestion.is_some() && known().all(|known| known != name) {
            let (thing, name) = (Thing::Topic, name.to_owned());
            self.report(span, Problem::NearTopic { thing, name, suggestion });
        }
        let names = &mut self.environment.program.as_mut()?.topic_names;
        let index = names.iter().position(|known| known == name).unwrap_or(names.len());
        if index >= usize::from(TOPIC_IDS) {
            self.report(span, Problem::TooMany { thing: Thing::Topic, limit: index });
            return None;
        }
        if index == names.len() {
            names.push(name.to_owned());
        }
        Some(TOPIC_IDS + index as u16)
    }

    pub(super) fn note_growths(&mut self) {
        for (_, statement) in &self.statements {
            if let Statement::At { action: Written::GrowTopic { topic, count }, .. } = statement {
                self.growths.push((&topic.value, count.value));
            }
        }
    }

    /// The most partitions that any line grows a topic to; 0 if none does.
    pub(super) fn grown_to(&self, name: &str) -> u16 {
        let counts = self.growths.iter().filter(|(topic, _)| *topic == name).map(|(_, to)| *to);
        counts.max().unwrap_or(0).min(PARTITIONS_MAX as u64) as u16
    }

    pub(super) fn create_topic(&self, line: &TopicLine) -> Option<Action> {
        let own = self.topics.iter().find(|topic| topic.span == line.name.span)?;
        Some(Action::CreateTopic(own.spec.clone()))
    }

    pub(super) fn grow_topic(
        &mut self,
        name: &Spanned<String>,
        to: &Spanned<u64>,
    ) -> Option<Action> {
        let (index, topic) = (self.changeable_topic(name)?, name.value.clone());
        let own = self.topics.get(usize::from(index)).filter(|_| !self.is_live());
        let before = own.map(|own| u64::from(own.spec.partitions));
        if to.value > PARTITIONS_MAX as u64 {
            self.report(to.span, Problem::TooManyPartitions { limit: PARTITIONS_MAX });
        } else if let Some(count) = before.filter(|before| to.value <= *before) {
            self.report(to.span, Problem::NoGrowth { topic, count });
        }
        Some(Action::GrowTopic { topic: index, count: to.value as u16 })
    }

    pub(super) fn changeable_topic(&mut self, name: &Spanned<String>) -> Option<u16> {
        // Beside a real program, a controller takes ZooKeeper's place.
        if !self.features.kraft && !self.environment.groups.is_open {
            self.report(name.span, Problem::TopicsStayWithZooKeeper);
        } else if TopicRole::of_name(&name.value).is_some() {
            self.report(name.span, Problem::InternalTopicStays { topic: name.value.clone() });
        } else {
            return self.topic_index(&name.value, name.span);
        }
        None
    }
}
