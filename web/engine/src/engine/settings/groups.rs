//! Which settings are listed, for each part of the cluster.

use super::rows::Rows;
use super::{Script, plain_cluster, source};
use crate::i18n::{self, Lang};
use crate::view::{Setting, SettingGroup};
use highwater_explain::message;
use highwater_protocol::internal::TopicRole;
use highwater_scenario::ast::Statement;
use highwater_scenario::edit::{Control, Owner, Source};
use highwater_scenario::keys::{self, Levels};

// The keys that are always listed, and those that are listed on request. Search finds all others.
const OF_PRODUCER: [&str; 2] = [
    "acks rate",
    "client enable.idempotence retries max.in.flight.requests.per.connection request.timeout.ms \
     delivery.timeout.ms transactional.id keys record.size max.request.size",
];
const OF_TRANSACTIONAL: [&str; 2] = [
    "rate transaction.timeout.ms",
    "transactional.id transaction.interval rewind acks client request.timeout.ms keys record.size \
     max.request.size",
];
const OF_CONSUMER: [&str; 2] = ["isolation.level", "group.id client auto.offset.reset"];
const OF_MEMBER: [&str; 2] = [
    "client commit",
    "auto.offset.reset group.id isolation.level process.time session.timeout.ms \
     max.poll.interval.ms group.protocol group.instance.id",
];
const OF_TOPIC: [&str; 2] =
    ["min.insync.replicas unclean.leader.election.enable", "max.message.bytes"];
const OF_CLUSTER: &str = "replica.lag.time.max.ms auto.leader.rebalance.enable disk.size \
    log.recovery.rate num.recovery.threads.per.data.dir";
/// Names and lists are typed in the script, and a topic's counts have controls of their own.
const NOT_LISTED: [&str; 5] = ["replicas", "replication.factor", "partitions", "topic", "input"];

/// Further parts of one kind list their settings only on request.
const ALIKE_MAX: usize = 4;
/// A search looks at no further part once it has found this many.
const FOUND_MAX: usize = 40;

/// What the reader has asked of the settings.
#[derive(Clone, PartialEq, Default)]
pub struct Listed {
    /// The part whose menu opened them.
    pub first: Option<Owner>,
    /// The parts that list their further settings.
    pub opened: Vec<Owner>,
}

/// The settings that have these words; none if the script has errors. An empty script is taken for
/// a plain cluster.
pub(crate) fn settings(
    script: &Script,
    listed: &Listed,
    words: &str,
    lang: Lang,
) -> Vec<SettingGroup> {
    if script.is_blank() {
        return settings(&plain_cluster(), listed, words, lang);
    }
    let Some(source) = source(script) else { return Vec::new() };
    let (mut groups, mut found) = (Vec::new(), 0);
    for (place, owner) in owners(&source, listed.first.as_ref()) {
        let rows = Rows { script, source, owner: &owner, place, lang };
        let is_open = listed.opened.contains(&owner);
        let (settings, more) = match owner {
            _ if found >= FOUND_MAX => break,
            _ if !words.is_empty() => (rows.found(words), String::new()),
            Owner::Link(..) if !is_open && !listed.opened.contains(&Owner::Cluster) => continue,
            _ => rows.listed(is_open),
        };
        found += if words.is_empty() { 0 } else { settings.len() };
        let has_release = owner == Owner::Cluster && has(i18n::texts(lang).release, words);
        if has_release || !settings.is_empty() || !more.is_empty() {
            let (title, is_asked) = (rows.title(), listed.first.as_ref() == Some(&owner));
            groups.push(SettingGroup {
                owner,
                title,
                is_asked,
                has_release,
                settings,
                more,
                is_open,
            });
        }
    }
    groups
}

fn has(text: &str, words: &str) -> bool {
    let text = text.to_ascii_lowercase();
    words.to_ascii_lowercase().split_whitespace().all(|word| text.contains(word))
}

/// Each with its place among those of its kind.
fn owners(source: &Source, first: Option<&Owner>) -> Vec<(usize, Owner)> {
    let schedule = &source.plan.schedule;
    // Kafka makes the internal topics by itself.
    let topics = schedule.topic_specs().filter(|it| TopicRole::of_name(&it.name).is_none());
    let mut all = Vec::new();
    let mut add = |owner: Owner| {
        let kind = std::mem::discriminant(&owner);
        let alike = all.iter().filter(|(_, it)| std::mem::discriminant(it) == kind).count();
        let is_known = |(_, it): &(usize, Owner)| match (it, &owner) {
            (Owner::Link(a, b), Owner::Link(c, d)) if (a, b) == (d, c) => true,
            _ => *it == owner,
        };
        if !all.iter().any(is_known) {
            all.insert(if Some(&owner) == first { 0 } else { all.len() }, (alike, owner));
        }
    };
    schedule.producers.iter().for_each(|it| add(Owner::Producer(it.name.clone())));
    schedule.consumers.iter().for_each(|it| add(Owner::Consumer(it.name.clone())));
    topics.for_each(|it| add(Owner::Topic(it.name.clone())));
    add(Owner::Cluster);
    first.into_iter().filter(|it| matches!(it, Owner::Link(..))).cloned().for_each(&mut add);
    for (_, statement) in source.script.statements() {
        if let Statement::Link { link, .. } = statement
            && let Some((one, other)) = link.to_string().split_once(" <-> ")
        {
            add(Owner::Link(one.to_owned(), other.to_owned()));
        }
    }
    all
}

impl Rows<'_> {
    fn title(&self) -> String {
        let x = i18n::texts(self.lang);
        match self.owner {
            Owner::Cluster => x.settings_cluster.to_owned(),
            Owner::Topic(name) => x.field_topic(name),
            Owner::Producer(name) => message::texts(self.lang).producer(name),
            Owner::Consumer(name) => message::texts(self.lang).consumer(name),
            Owner::Link(one, other) => format!("{one} ↔ {other} · {}", x.field_link),
        }
    }

    fn usual_keys(&self) -> [&'static str; 2] {
        let writes = |key| self.source.written(self.owner, key).is_some();
        match self.owner {
            Owner::Producer(_) if writes("transactional.id") => OF_TRANSACTIONAL,
            Owner::Producer(_) => OF_PRODUCER,
            Owner::Consumer(_) if writes("group.id") => OF_MEMBER,
            Owner::Consumer(_) => OF_CONSUMER,
            Owner::Topic(_) => OF_TOPIC,
            Owner::Cluster => [Control::SessionTimeout.key(self.source.plan), OF_CLUSTER],
            Owner::Link(..) => ["latency bandwidth", ""],
        }
    }

    fn fields(&self, keys: &str) -> Vec<Setting> {
        keys.split(' ').filter_map(|key| self.field(keys::find(key)?)).collect()
    }

    /// The settings, and the words of the button that lists more or fewer.
    fn listed(&self, is_open: bool) -> (Vec<Setting>, String) {
        let x = i18n::texts(self.lang);
        let [mut shown, further] = self.usual_keys().map(|keys| self.fields(keys));
        let (written, further): (Vec<_>, _) = further.into_iter().partition(|it| !it.is_default);
        let all = shown.len() + written.len() + further.len();
        if is_open {
            shown.extend(self.counts());
            shown.extend(self.fields(self.usual_keys()[1]));
        } else if self.place < ALIKE_MAX || matches!(self.owner, Owner::Link(..)) {
            shown.extend(written);
        } else {
            shown.clear();
        }
        let more = match self.owner {
            Owner::Link(..) => String::new(),
            _ if is_open => x.settings_fewer.to_owned(),
            Owner::Cluster => x.settings_of_cluster.to_owned(),
            Owner::Topic(_) => x.settings_of_topic.to_owned(),
            _ if all == shown.len() => String::new(),
            _ => x.settings_further(&(all - shown.len()).to_string()),
        };
        (shown, more)
    }

    /// Those with the words in their names come before those with the words in their meanings.
    fn found(&self, words: &str) -> Vec<Setting> {
        let level = match self.owner {
            Owner::Cluster => Levels::BROKER.and(Levels::CONTROLLER),
            Owner::Topic(_) => Levels::TOPIC,
            Owner::Producer(_) => Levels::PRODUCER,
            Owner::Consumer(_) => Levels::CONSUMER,
            Owner::Link(..) => Levels::LINK,
        };
        let (mut named, mut described) = (self.counts(), Vec::new());
        named.retain(|it| has(&format!("{} {}", it.label, it.help), words));
        for key in keys::at_level(level).filter(|key| !NOT_LISTED.contains(&key.name)) {
            if has(key.name, words) {
                named.extend(self.field(key));
            } else if has(&format!("{} {}", key.name, key.doc.get(self.lang)), words) {
                described.extend(self.field(key));
            }
        }
        named.append(&mut described);
        named
    }
}
