//! The names that a script has. The help of each is the line that declares it.

use super::{Offer, Offers};
use crate::ast::{Action, Ids, Line, Measure, Setting, Statement};
use crate::diagnostic::Thing;
use crate::editor::CompletionKind;
use crate::lower::RACK;
use crate::print::rack_name;

/// Further partitions of a topic are typed.
const PARTITIONS_MAX: usize = 6;

fn word_of<'a>(statement: &'a Statement, key: &str) -> Option<&'a str> {
    Setting::find(statement.settings(), key)?.value.value.word()
}

impl Offers<'_> {
    /// What `names` finds in each other line.
    fn declared(&self, names: impl Fn(&Statement) -> Vec<String>) -> Vec<Offer> {
        let offers = |(line, statement): (&Line, &Statement)| {
            let detail = &self.text[line.span.range()];
            let offer = |label| Offer {
                label,
                kind: CompletionKind::Name,
                detail: format!("`{}`", detail.split('#').next().unwrap_or_default().trim()),
            };
            Vec::from_iter(names(statement).into_iter().map(offer))
        };
        let others = self.script.statements().filter(|(line, _)| !line.span.touches(self.start));
        others.flat_map(offers).collect()
    }

    pub(super) fn names(&self, thing: Thing) -> Vec<Offer> {
        if thing == Thing::Broker {
            return self.brokers();
        }
        self.declared(|statement| match (thing, statement) {
            (Thing::Topic, Statement::Topic(topic))
            | (Thing::Topic, Statement::At { action: Action::CreateTopic(topic), .. }) => {
                vec![topic.name.value.clone()]
            }
            (Thing::Producer, Statement::Producer(client))
            | (Thing::Consumer, Statement::Consumer(client)) => vec![client.name.value.clone()],
            (Thing::Program, Statement::Program(name)) => vec![name.value.clone()],
            (Thing::Group, _) => Vec::from_iter(word_of(statement, "group.id").map(rack_name)),
            (Thing::Controller, Statement::Controller { ids: Some(ids), .. }) => ids
                .value
                .iter()
                .take(crate::lower::CONTROLLERS_MAX)
                .map(|id| id.to_string())
                .collect(),
            (Thing::LogDir, _) => {
                let lists = ["log.dirs", "metadata.log.dir"].map(|key| word_of(statement, key));
                lists.into_iter().flatten().flat_map(|it| it.split(',')).map(String::from).collect()
            }
            _ => Vec::new(),
        })
    }

    /// Each broker, and after `brokers` all of them too.
    fn brokers(&self) -> Vec<Offer> {
        let ids = self.script.brokers();
        let all = (self.last() == "brokers").then(|| Ids::of(ids.iter().copied()));
        let mut offers = self.examples(all, self.help("all_brokers"));
        let kind = CompletionKind::Name;
        let each = self.examples(ids, self.help("broker_id")).into_iter();
        offers.extend(each.map(|offer| Offer { kind, ..offer }));
        offers
    }

    pub(super) fn new_brokers(&self) -> Vec<Offer> {
        match self.last() {
            "brokers" => self.examples(["1..3", "1..5"], self.help("brokers")),
            _ => self.brokers(),
        }
    }

    /// Those that the list being written doesn't have yet.
    pub(super) fn racks(&self) -> Vec<Offer> {
        let listed = self.said.rsplit(|word| word.starts_with("rack")).next().unwrap_or_default();
        let mut all = self.declared(|own| Vec::from_iter(word_of(own, RACK).map(rack_name)));
        all.retain(|rack| !listed.contains(&&*rack.label));
        all
    }

    pub(super) fn partitions(&self) -> Vec<Offer> {
        self.declared(|statement| {
            let (Statement::Topic(topic)
            | Statement::At { action: Action::CreateTopic(topic), .. }) = statement
            else {
                return Vec::new();
            };
            let lists =
                Setting::find(&topic.settings, "replicas").map(|it| it.value.value.lists().count());
            let count = word_of(statement, "partitions").and_then(|it| it.parse().ok()).or(lists);
            let numbers = 0..count.unwrap_or(1).min(PARTITIONS_MAX);
            numbers.map(|number| format!("{}/{number}", topic.name.value)).collect()
        })
    }

    /// A name for what a line declares, or for what a check looks at.
    pub(super) fn new_name(&self) -> Vec<Offer> {
        let (thing, name) = match (self.verb(), self.last()) {
            ("expect" | "ask", _) => return self.subjects(),
            ("topic", _) | ("create", "topic") => (Thing::Topic, "orders"),
            ("producer", _) => (Thing::Producer, "web"),
            ("consumer", _) => (Thing::Consumer, "audit"),
            ("program", _) => (Thing::Program, "app"),
            _ => return Vec::new(),
        };
        let known = self.names(thing);
        let numbered = (2..).map(|number| format!("{name}{number}"));
        let mut names = [name.to_owned()].into_iter().chain(numbered);
        self.examples(names.find(|it| known.iter().all(|own| own.label != *it)), self.help("name"))
    }

    fn subjects(&self) -> Vec<Offer> {
        // A member is measured with its group.
        let reader = |statement: &Statement| match (statement, word_of(statement, "group.id")) {
            (_, Some(group)) => vec![rack_name(group)],
            (Statement::Consumer(client), _) => vec![client.name.value.clone()],
            _ => Vec::new(),
        };
        match self.measure().map(crate::lower::about) {
            _ if self.last() == "group" => self.names(Thing::Group),
            _ if self.measure() == Some(Measure::ReadOutage) => self.declared(reader),
            Some(Thing::Topic) => self.partitions(),
            Some(thing) => self.names(thing),
            None => self.names(Thing::Producer),
        }
    }
}
