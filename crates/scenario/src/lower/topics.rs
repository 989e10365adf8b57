//! Topics: those from the start and those created on the way.

use super::cluster::number;
use super::limits::{PARTITIONS_MAX, REPLICAS_MAX};
use super::settings::{Read, given};
use super::{Lowering, TopicEntry};
use crate::ast::{Action, Setting, Statement, TopicLine, TopicRef};
use crate::diagnostic::{Problem, Thing};
use crate::keys::{Levels, Typed};
use crate::literal::is_whole;
use crate::span::{Span, Spanned};
use highwater_protocol::internal::TopicRole;
use highwater_protocol::message::Assignment;
use highwater_protocol::topic::TOPIC_IDS;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::schedule::TopicSpec;

impl Lowering<'_> {
    /// Every topic; those created later come after the others, by the time of their creation, so
    /// that an index is the topic's id.
    pub(super) fn topics(&mut self) {
        let mut lines: Vec<(Option<Time>, u32, &TopicLine)> = Vec::new();
        for (number, statement) in self.statements.clone() {
            match statement {
                Statement::Topic(line) => lines.push((None, number, line)),
                Statement::At { time, action: Action::CreateTopic(line), .. } => {
                    lines.push((Some(Time(time.value.micros)), number, line));
                }
                _ => {}
            }
        }
        order::sort_by_key(&mut lines, |(created, _, _)| *created);
        let (initial, later) =
            lines.split_at(lines.partition_point(|(created, ..)| created.is_none()));
        initial.iter().for_each(|(created, number, line)| self.topic(*created, *number, line));
        TopicRole::ALL.into_iter().for_each(|role| self.add_internal_topic(role));
        later.iter().for_each(|(created, number, line)| self.topic(*created, *number, line));
    }

    fn topic(&mut self, created: Option<Time>, line: u32, topic: &TopicLine) {
        let name = topic.name.value.clone();
        // With a program, the controller decides whether the name is free and there is room.
        let is_numbered = created.is_none() || !self.is_live();
        if let Some(other) = self.topics.iter().find(|it| is_numbered && it.spec.name == name) {
            let line = other.line;
            let problem = Problem::DuplicateName { thing: Thing::Topic, name, line };
            return self.report(topic.name.span, problem);
        }
        if !is_legal_topic(&name) {
            self.hidden.push((Thing::Topic, name.clone()));
            let problem = Problem::IllegalName { thing: Thing::Topic, name };
            return self.report(topic.name.span, problem);
        }
        let reads = self.read_settings(&topic.settings, Levels::TOPIC);
        let unread = |key: &str| {
            Setting::find(&topic.settings, key).is_some() && given(&reads, key).is_none()
        };
        let unclear = unread("partitions") || unread("replicas") || unread("replication.factor");
        let role = self.environment.role_of(&name);
        let factor = match role {
            Some(role) => self.internal_replication_factor(role),
            None => self.controller_config.default_replication_factor,
        };
        let (partitions, assignment) = self.assignment(&reads, factor, topic.name.span, unclear);
        let configs = self.configs(&topic.settings, &reads);
        let mut spec = TopicSpec { name, partitions, assignment, configs };
        if let Some(role) = role {
            self.make_internal(role, &mut spec, &reads);
        }
        if let Some(problem) = self.too_many(&spec, is_numbered) {
            self.hidden.push((Thing::Topic, spec.name));
            return self.report(topic.name.span, problem);
        }
        self.topics.push(TopicEntry { spec, line, span: topic.name.span, created, unclear });
    }

    fn too_many(&self, spec: &TopicSpec, with_others: bool) -> Option<Problem> {
        let specs = || self.topics.iter().filter(|_| with_others).map(|it| &it.spec).chain([spec]);
        let partitions: usize = specs().map(|spec| usize::from(spec.partitions)).sum();
        let replicas: usize = specs().map(replicas).sum();
        if partitions > PARTITIONS_MAX {
            Some(Problem::TooManyPartitions { limit: PARTITIONS_MAX })
        } else if replicas > REPLICAS_MAX {
            Some(Problem::TooMany { thing: Thing::Replica, limit: REPLICAS_MAX })
        } else {
            None
        }
    }

    /// Number of partitions and where their replicas go.
    fn assignment(
        &mut self,
        reads: &[Read],
        default_factor: u16,
        topic: Span,
        unclear: bool,
    ) -> (u16, Assignment) {
        let partitions = number(reads, "partitions");
        let factor = number(reads, "replication.factor");
        let (count, assignment, replicas) = match given(reads, "replicas") {
            Some(Read { value: Typed::Replicas(lists), span, .. }) => {
                let mut manual = self.check_replicas(lists, *span);
                if let ([shared], Some((count, _))) = (&manual[..], partitions) {
                    manual = rotated(shared, count);
                }
                if let Some(partition) = self.sharing_rack(&manual) {
                    let (partitions, factor) = (manual.len(), lists[0].len());
                    self.report(*span, Problem::SameRack { partition, partitions, factor });
                }
                if let Some((partitions, at)) = partitions.filter(|p| p.0 != manual.len() as u64) {
                    let lists = lists.len();
                    self.report(at, Problem::PartitionsDisagree { lists, partitions });
                }
                if let Some((_, at)) = factor {
                    self.report(at, Problem::ReplicasAndFactor);
                }
                (manual.len() as u64, Assignment::Manual(manual), lists[0].len())
            }
            _ => {
                let (factor, at) = factor.unwrap_or((default_factor.into(), topic));
                let brokers = self.brokers.len();
                if factor > brokers as u64 && !self.is_hidden(Thing::Broker, None) {
                    let problem = Problem::TooFewBrokers { replication_factor: factor, brokers };
                    self.report(at, problem);
                }
                let replication_factor = u16::try_from(factor).unwrap_or(u16::MAX);
                let count = partitions.map_or(u64::from(self.num_partitions), |p| p.0);
                (
                    count,
                    Assignment::Automatic { replication_factor },
                    usize::from(replication_factor),
                )
            }
        };
        if let Some((min, at)) = number(reads, "min.insync.replicas")
            && min > replicas as u64
            && !unclear
        {
            let problem = match self.features.min_isr_capped_by_replicas {
                true => Problem::MinIsrBeyondReplicas { min, replicas },
                false => Problem::MinIsrRefusesWrites { min, replicas },
            };
            self.report(at, problem);
        }
        (u16::try_from(count).unwrap_or(u16::MAX), assignment)
    }

    /// The first partition with two replicas in one rack, though another rack has none.
    fn sharing_rack(&self, lists: &[Vec<NodeId>]) -> Option<usize> {
        let racks = self.brokers.iter().filter_map(|own| Some((own.id, own.config.broker_rack?)));
        let racks: Vec<(NodeId, u16)> = racks.collect();
        let all = order::distinct(racks.iter().map(|(_, rack)| *rack)).len();
        lists.iter().position(|list| {
            let own = racks.iter().filter(|(id, _)| list.contains(id)).map(|(_, rack)| *rack);
            order::distinct(own.clone()).len() < own.count().min(all)
        })
    }

    /// Topic and partition; reports if there is none such.
    pub(super) fn place_of(&mut self, subject: &Spanned<TopicRef>) -> Option<(u16, Option<u16>)> {
        // A program may create a topic of any name.
        let subject = &if self.is_live() { subject.clone() } else { self.as_meant(subject) };
        let topic = self.topic_index(&subject.value.topic, subject.span)?;
        let may_grow = self.is_live() && self.environment.role_of(&subject.value.topic).is_none();
        if let Some(partition) = subject.value.partition
            && !may_grow
            && topic < TOPIC_IDS
            && partition >= self.grown_to(&subject.value.topic)
            && !self.check_partition(topic, u64::from(partition), subject.span)
        {
            return None;
        }
        Some((topic, subject.value.partition))
    }

    /// `orders-0`, as Kafka prints it, is `orders/0`, unless a topic has that name.
    fn as_meant(&self, subject: &Spanned<TopicRef>) -> Spanned<TopicRef> {
        let TopicRef { topic: name, partition } = &subject.value;
        let has = |name: &str| {
            self.topics.iter().any(|it| it.spec.name == name)
                || self.is_hidden(Thing::Topic, Some(name))
        };
        let meant = name.rsplit_once('-').and_then(|(topic, number)| {
            let is_meant = partition.is_none() && !has(name) && (has(topic) || self.is_live());
            let number = number.parse().ok().filter(|_| is_meant && is_whole(number))?;
            Some(TopicRef { topic: topic.to_owned(), partition: Some(number) })
        });
        subject.clone().map(|written| meant.unwrap_or(written))
    }

    /// A partition; a topic alone will do if it has only one.
    pub(super) fn one_partition(&mut self, subject: &Spanned<TopicRef>) -> Option<(u16, u16)> {
        let subject = &self.as_meant(subject);
        let (topic, partition) = self.place_of(subject)?;
        let name = &subject.value.topic;
        let own = self.topics.iter().find(|it| it.spec.name == *name);
        match partition {
            Some(partition) => Some((topic, partition)),
            None if own.is_some_and(|it| it.spec.partitions == 1) && self.grown_to(name) == 0 => {
                let role = self.environment.role_of(&subject.value.topic);
                Some((topic, role.map_or(0, |it| self.environment.keys(it).used_partitions()[0])))
            }
            None if own.is_some_and(|it| it.unclear) => None,
            None => {
                let topic = subject.value.topic.clone();
                self.report(subject.span, Problem::NeedsPartition { topic });
                None
            }
        }
    }

    pub(super) fn check_partition(&mut self, topic: u16, partition: u64, span: Span) -> bool {
        if let Some(role) = self.environment.role_of(&self.topics[usize::from(topic)].spec.name) {
            return self.check_internal_partition(role, partition, span);
        }
        let TopicEntry { spec, unclear, .. } = &self.topics[usize::from(topic)];
        let (topic, count) = (spec.name.clone(), spec.partitions);
        let known = *unclear || partition < u64::from(count);
        if !known {
            let problem = match count.saturating_sub(1) {
                0 => Problem::OnlyPartition { topic, partition },
                last => Problem::NoSuchPartition { topic, partition, last },
            };
            self.report(span, problem);
        }
        known
    }
}

fn replicas(spec: &TopicSpec) -> usize {
    match &spec.assignment {
        Assignment::Manual(lists) => lists.iter().map(Vec::len).sum(),
        Assignment::Automatic { replication_factor } => {
            usize::from(spec.partitions) * usize::from(*replication_factor)
        }
    }
}

/// Kafka's rule for names of topics (class `Topic`).
pub fn is_legal_topic(name: &str) -> bool {
    let legal = |c: char| c.is_ascii_alphanumeric() || "._-".contains(c);
    (1..=249).contains(&name.len()) && name.chars().all(legal) && name != "." && name != ".."
}

/// The replicas of so many partitions on the same brokers, which take turns as their leaders.
fn rotated(brokers: &[NodeId], partitions: u64) -> Vec<Vec<NodeId>> {
    let from = |first| brokers.iter().cycle().skip(first).take(brokers.len()).copied().collect();
    (0..partitions as usize).map(from).collect()
}
