//! What a click on a value offers.

use super::ladder::{is_same, near, number};
use super::{Script, Value, source, usual};
use crate::i18n::{self, Lang};
use crate::msg::{Msg, Owner};
use crate::view::{ValueEntry, ValueMenu};
use highwater_protocol::{TopicId, order};
use highwater_scenario::keys::{self, Kind};
use highwater_scenario::vary::Variations;
use highwater_scenario::{Names, editor, eras, generation};
use highwater_sim::schedule::{Role, TopicSpec};

/// Further leaders and coordinators are typed.
const ROLES_MAX: usize = 6;

/// For the value that begins at a place, in UTF-16 code units.
pub(crate) fn value_menu(script: &Script, place: u32, lang: Lang) -> Option<ValueMenu> {
    let (value, x) = (Value::at(script, place)?, i18n::texts(lang));
    let (key, now, default) = (value.key, value.now(script), value.default(script));
    let choices = value.choices(script);
    let choice = |word: &String| {
        let is_now = is_same(value.kind, word, &now);
        let is_default = default.is_some_and(|it| is_same(value.kind, word, it));
        let words = match (key, &**word) {
            ("acks", "all") => x.value_acks_all,
            ("acks", "1") => x.value_acks_leader,
            ("acks", "0") => x.value_acks_none,
            _ => "",
        };
        let hint = match (is_now, is_default) {
            (true, _) => x.value_now,
            (_, true) if value.is_of_java(script) => x.value_java,
            (_, true) => x.set_default,
            _ => "",
        };
        let msg = match key {
            "kafka" => Msg::Release(word.clone()),
            _ => Msg::Choose(place, if is_now { now.clone() } else { word.clone() }),
        };
        ValueEntry { id: word.clone(), words: words.into(), hint: hint.into(), is_now, msg }
    };
    let entry = |id: &str, words: &str, msg| ValueEntry {
        id: id.into(),
        words: words.into(),
        hint: String::new(),
        is_now: false,
        msg,
    };
    let sweep = value.sweep(script, &choices).map(|asked| Msg::Sweep(vec![asked]));
    let sweep = sweep.map(|msg| entry("try-all", highwater_words::sweep(lang).title, msg));
    let word = match (key, &value.owner) {
        ("for" | "until" | "every" | "broker", _) => "at",
        ("from", Some(Owner::Consumer(_))) => "consumer",
        ("from", _) => "producer",
        _ => key,
    };
    let reference = entry("reference", &x.value_reference(word), Msg::LookUp(word.to_owned()));
    let (steps, step) = value.ladder(script).map(|it| (it.values, it.now)).unwrap_or_default();
    Some(ValueMenu {
        key: key.to_owned(),
        meaning: x.value_meaning(&value.meaning(script, lang)),
        choices: choices.iter().map(choice).collect(),
        further: sweep.into_iter().chain([reference]).collect(),
        steps,
        step: step as u32,
        drag_help: x.value_drag.to_owned(),
    })
}

/// Those that exist from the start, without Kafka's own.
fn topics(script: &Script) -> impl Iterator<Item = &TopicSpec> {
    let all = script.plan().into_iter().flat_map(|plan| &plan.schedule.topics);
    all.filter(|spec| !spec.name.starts_with("__"))
}

impl Value {
    fn meaning(&self, script: &Script, lang: Lang) -> String {
        let x = i18n::texts(lang);
        let known = editor::explain(self.key, script.lines_read(), lang);
        String::from(match self.key {
            "acks" => x.value_acks,
            "at" => x.value_at,
            "for" => x.value_for,
            "until" => x.value_until,
            "every" => x.value_every,
            "broker" => x.value_broker,
            "from" => x.value_from,
            "slow" => x.value_slow,
            "produce" => x.value_produce,
            "brokers" => x.value_brokers,
            _ => known.as_ref().map_or("", |it| &it.text),
        })
    }

    fn default<'a>(&self, script: &'a Script) -> Option<&'a str> {
        source(script)?.inherited(self.owner.as_ref().unwrap_or(&Owner::Cluster), self.key)
    }

    /// Other client libraries have other defaults.
    fn is_of_java(&self, script: &Script) -> bool {
        let Some(owner @ (Owner::Producer(_) | Owner::Consumer(_))) = &self.owner else {
            return false;
        };
        keys::find(self.key).is_some_and(|key| !key.own)
            && source(script).is_some_and(|it| it.written(owner, "client").is_none())
    }

    fn choices(&self, script: &Script) -> Vec<String> {
        let (now, kind) = (self.now(script), self.kind);
        let mut all = match usual(self.key) {
            Some(usual) if self.key == "rate" && self.owner.is_none() => {
                ["off"].into_iter().chain(usual).map(String::from).collect()
            }
            Some(usual) => usual.into_iter().map(String::from).collect(),
            None if self.key == "kafka" => {
                [eras::releases(script.lines_read()), generation::offered()].concat()
            }
            None if self.key == "broker" => self.brokers(script),
            None if self.key == "topic" => topics(script).map(|it| it.name.clone()).collect(),
            None if self.is_time() => self.ladder(script).map_or_else(Vec::new, |it| it.near(10)),
            None if kind == Kind::Switch => vec!["on".to_owned(), "off".to_owned()],
            None if kind == Kind::Wait && now == "isr" => near(kind, "10s"),
            None => near(kind, &now),
        };
        if let Some(default) = self.default(script) {
            all.extend(near(kind, default).into_iter().find(|it| is_same(kind, it, default)));
            all.push(default.to_owned());
        }
        all.push(now.clone());
        let mut distinct: Vec<String> = Vec::new();
        for word in all {
            // A word that doesn't fit the script stays, so that choosing it says why.
            let fits = || number(kind, &word).is_none() || self.change(script, &word).is_ok();
            if !distinct.iter().any(|it| is_same(kind, it, &word)) && (word == now || fits()) {
                distinct.push(word);
            }
        }
        if self.key != "rate" || now.ends_with("/s") {
            order::sort_by_key(&mut distinct, |word| number(kind, word));
        }
        distinct
    }

    /// Each broker, the first leaders, and the coordinators, as far as they can stand here.
    fn brokers(&self, script: &Script) -> Vec<String> {
        let Some(schedule) = script.plan().map(|plan| &plan.schedule) else { return Vec::new() };
        let names = Names::new(schedule);
        let own =
            (0..).zip(&schedule.topics).filter(|(id, _)| schedule.role(TopicId(*id)).is_none());
        let leaders = own.flat_map(|(topic, spec)| {
            (0..spec.partitions).map(move |partition| Role::Leader { topic, partition })
        });
        let coordinators = schedule.groups().map(|(_, name)| Role::Coordinator(name.to_owned()));
        let roles = leaders.take(ROLES_MAX).chain(coordinators.take(ROLES_MAX));
        let brokers = schedule.brokers.iter().map(|spec| names.node(spec.id));
        let all = brokers.chain(roles.map(|role| names.role(&role)));
        all.filter(|words| self.change(script, words).is_ok()).collect()
    }

    /// What to ask a sweep for, if one can vary this value.
    fn sweep(&self, script: &Script, choices: &[String]) -> Option<String> {
        let (key, all) = (self.key, choices.join(","));
        let asked = match (key, &self.owner) {
            ("for", _) => format!("for@{}", self.line),
            ("topic", _) => return None,
            ("kafka" | "seed", _) => key.to_owned(),
            (_, Some(Owner::Cluster)) => format!("{key}={all}"),
            (_, Some(Owner::Topic(name) | Owner::Producer(name) | Owner::Consumer(name))) => {
                format!("{name}:{key}={all}")
            }
            _ => return None,
        };
        Variations::new(script.text(), std::slice::from_ref(&asked)).is_ok().then_some(asked)
    }
}
