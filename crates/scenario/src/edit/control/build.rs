//! Adding parts to the cluster, and removing them.

use super::everywhere::{add_line, is_rule};
use super::{Change, Control, Owner, Place, Refusal, Source, ids, places, rewrite};
use crate::ast::Statement;
use crate::literal::Duration;
use highwater_protocol::Time;
use highwater_protocol::internal::TopicRole;

/// Topics, clients and racks go by their names.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Build {
    /// One more of what a control counts, for a topic or the cluster.
    More(Control, String),
    /// A producer of this topic.
    Producer(String),
    /// A consumer of this topic, in a new group.
    Group(String),
    Topic,
    /// A topic that is created at an instant.
    LaterTopic(Time),
    /// A consumer like this member of a group, which starts at an instant.
    Join(String, Time),
    /// A replica of a topic's only partition on a broker, in the script's list of replicas.
    Replica(String, u16),
    /// Removes these topics and clients, and the lines that need them.
    Remove(Vec<Owner>),
    RemoveBroker(u16),
    /// Puts a broker into a rack that has others.
    Rack(u16, String),
    /// Spreads the brokers over the other racks.
    RemoveRack(String),
}

/// The first free one of some names, and then of numbered ones.
fn free_name(names: &[&str], is_free: &dyn Fn(&str) -> bool) -> String {
    let numbered = (2..).map(|number: u32| format!("{}-{number}", names[0]));
    names
        .iter()
        .map(|name| (*name).to_owned())
        .chain(numbered)
        .find(|name| is_free(name))
        .unwrap_or_default()
}

impl Source<'_> {
    pub fn build(&self, build: &Build) -> Result<Change, Refusal> {
        let mut change = Change::default();
        match build {
            Build::More(control, of) => {
                let now = self.value(*control, of).and_then(|count| count.parse::<u64>().ok());
                let next = match (control, now.unwrap_or(0) + 1) {
                    // An even number tolerates no more failures, and one rack is the same as none.
                    (Control::Controllers, next) => next | 1,
                    (Control::Racks, next) => next.max(2),
                    (_, next) => next,
                };
                return self.set(*control, of, &next.to_string());
            }
            Build::Group(topic) => return self.add_member(topic, None),
            Build::Producer(topic) => {
                let name = free_name(&["web", "mobile", "billing"], &|name| self.is_free(name));
                change.replace(self.add_clients(&format!(
                    "producer {name}{} rate=2/s",
                    self.topic_setting(topic)
                )));
            }
            Build::Join(like, time) => {
                change = self.add_member("", Some(like))?;
                change.replacements[0].text += &format!(" from {}", Duration::from_micros(time.0));
            }
            Build::Rack(broker, name) => self.move_to_rack(*broker, name, &mut change),
            Build::Topic => self.add_topic(None, &mut change),
            Build::LaterTopic(time) => self.add_topic(Some(*time), &mut change),
            Build::Replica(topic, broker) => {
                let listed = self.topic(topic).and_then(|place| place.get("replicas"));
                if let Some(list) = listed.and_then(|all| all.value.value.lists().next()) {
                    rewrite(self.text, list, &[ids(list), vec![*broker]].concat(), &mut change);
                }
            }
            Build::Remove(owners) => {
                for (line, statement) in self.statements() {
                    if owner_of(statement).is_some_and(|owner| owners.contains(&owner)) {
                        self.remove(line, &mut change);
                    }
                }
            }
            Build::RemoveBroker(id) => self.keep_brokers(
                &Vec::from_iter(self.broker_ids().into_iter().filter(|other| other != id)),
                &mut change,
            ),
            Build::RemoveRack(name) => self.spread_over(
                self.rack_names().into_iter().filter(|other| other != name).collect(),
                &mut change,
            ),
        }
        match build {
            Build::Remove(_) | Build::RemoveBroker(_) | Build::RemoveRack(_) => {
                self.remove_dependents(&mut change)?
            }
            _ => self.check(&mut change)?,
        }
        Ok(change)
    }

    /// Removes each line that the change leaves with an error, unless that line sets up the
    /// cluster.
    fn remove_dependents(&self, change: &mut Change) -> Result<(), Refusal> {
        use Statement::{Ask, At, Consumer, Expect, Link, Producer};
        let mut removed = Vec::new();
        while let Err(refusal) = self.check(change) {
            let Refusal::Error(number, _) = refusal else { return Err(refusal) };
            let found = self
                .script
                .statements()
                .find(|(line, _)| line.number == number && !removed.contains(&number));
            let Some((
                line,
                At { .. } | Expect(_) | Ask(_) | Link { .. } | Producer(_) | Consumer(_),
            )) = found
            else {
                return Err(refusal);
            };
            change.replacements.retain(|own| !line.span.range().contains(&own.range.start));
            self.remove(line, change);
            removed.push(number);
        }
        Ok(())
    }

    fn add_topic(&self, time: Option<Time>, change: &mut Change) {
        let schedule = &self.plan.schedule;
        let name =
            free_name(&["orders", "payments", "events"], &|name| self.topic_spec(name).is_none());
        let line = format!("topic {name} replication.factor={}", schedule.brokers.len().min(3));
        let topic = |own: &Statement| matches!(own, Statement::Topic(_));
        let brokers = |own: &Statement| matches!(own, Statement::Brokers { .. });
        self.name_only_topic(change);
        change.replace(match time.map(|it| Duration::from_micros(it.0)) {
            None => add_line(self.statements(), &[topic, brokers, is_rule], &line),
            Some(time) => {
                use Statement::{Ask, Expect, Run};
                let comes_before = |own: &Statement| !matches!(own, Run(_) | Expect(_) | Ask(_));
                add_line(self.statements(), &[comes_before], &format!("at {time} create {line}"))
            }
        });
    }

    /// Clients can leave their topic out only while there is no other.
    fn name_only_topic(&self, change: &mut Change) {
        let mut topics = self.plan.schedule.topic_specs();
        let Some(only) = topics.find(|own| TopicRole::of_name(&own.name).is_none()) else { return };
        for (_, statement) in self.statements() {
            let client = Place::of_producer(statement).or_else(|| Place::of_consumer(statement));
            change.put(
                client.map(|own| own.1).filter(|place| place.get("topic").is_none()),
                "topic",
                &only.name,
            );
        }
    }

    /// The change that adds a consumer of a topic: with the settings of the member `like`, or else
    /// in a new group.
    pub fn add_member(&self, topic: &str, like: Option<&str>) -> Result<Change, Refusal> {
        let schedule = &self.plan.schedule;
        let letters =
            ('a'..='z').map(String::from).chain((1..).map(|it: u32| format!("reader-{it}")));
        let name = letters.into_iter().find(|name| self.is_free(name)).unwrap_or_default();
        let model =
            like.and_then(|name| places(self.statements(), Place::of_consumer, name).next());
        let settings = match model.and_then(|place| Some((place.settings.first()?, place))) {
            Some((first, place)) => {
                let mut text = self.text[..place.end].to_owned();
                // With the model's instance id, the new member would take its place.
                if let Some(id) = place.get("group.instance.id") {
                    text.replace_range(id.value.span.range(), &name);
                }
                text.split_off(first.span().range().start)
            }
            None => {
                let group =
                    free_name(&["app"], &|name| schedule.groups().all(|(_, own)| own != name));
                format!("group.id={group}{}", self.topic_setting(topic))
            }
        };
        let mut change = Change::default();
        change.replace(self.add_clients(&format!("consumer {name} {settings}")));
        self.check(&mut change)?;
        Ok(change)
    }
}

fn owner_of(statement: &Statement) -> Option<Owner> {
    Some(match statement {
        Statement::Producer(line) => Owner::Producer(line.name.value.clone()),
        Statement::Consumer(line) => Owner::Consumer(line.name.value.clone()),
        _ => Owner::Topic(Place::of_topic(statement)?.0.to_owned()),
    })
}
