//! One setting as a control: what holds, and what can be chosen.

use crate::engine::values::{is_same, near, usual};
use crate::engine::{Script, explain};
use crate::i18n::{self, Lang};
use crate::view::{Input, Setting};
use highwater_scenario::edit::{Control, Owner, Source};
use highwater_scenario::keys::{Key, Kind};

/// With more replicas than this, the minimum is chosen from a list.
const SEGMENTS_MAX: usize = 5;

/// Makes the settings of one part of the cluster.
pub(super) struct Rows<'a> {
    pub script: &'a Script,
    pub source: Source<'a>,
    pub owner: &'a Owner,
    /// The owner's place among those of its kind.
    pub place: usize,
    pub lang: Lang,
}

impl Rows<'_> {
    fn name(&self) -> &str {
        match self.owner {
            Owner::Topic(name) | Owner::Producer(name) | Owner::Consumer(name) => name,
            Owner::Cluster | Owner::Link(..) => "",
        }
    }

    fn id(&self, name: &str) -> String {
        match self.place {
            0 => format!("set-{name}"),
            place => format!("set-{name}-{}", place + 1),
        }
    }

    /// The numbers that are more than one key in the script.
    pub(crate) fn counts(&self) -> Vec<Setting> {
        let (x, source, of) = (i18n::texts(self.lang), &self.source, self.name());
        let all: &[_] = match self.owner {
            Owner::Topic(_) => &[
                (Control::Replicas, "replicas", x.set_replication),
                (Control::Partitions, "partitions", x.set_partitions),
                (Control::Consumers, "consumers", x.set_consumers),
            ],
            Owner::Cluster => &[
                (Control::Brokers, "brokers", x.set_brokers),
                (Control::Racks, "racks", x.set_racks),
                (Control::Controllers, "controllers", x.set_controllers),
                (Control::Length, "length", x.set_length),
                (Control::LinkLatency, "link", x.set_link),
            ],
            _ => &[],
        };
        let count = |&(control, id, label): &(Control, &str, &str)| {
            let link = source.slowest_link().filter(|_| control == Control::LinkLatency);
            Some(Setting {
                id: self.id(id),
                label: label.to_owned(),
                value: source.value(control, of).filter(|_| source.has(control))?,
                is_default: !source.is_written(control, of),
                input: Input::Number(control, of.to_owned(), source.range(control, of)),
                note: link.map_or_else(String::new, ToString::to_string),
                help: explain(self.script, control.word(), self.lang),
            })
        };
        all.iter().filter_map(count).collect()
    }

    /// `None` if the script's release or this owner has no use for the key.
    pub(crate) fn field(&self, key: &'static Key) -> Option<Setting> {
        let (x, source) = (i18n::texts(self.lang), &self.source);
        // The output of a member has no pace of its own.
        let is_output = source.written(self.owner, "input").is_some();
        let (id, applies) = match key.name {
            "rate" | "transaction.interval" => (key.name, !is_output),
            "rewind" => (key.name, is_output),
            "min.insync.replicas" => ("min-insync", true),
            "replica.lag.time.max.ms" => ("lag", true),
            "request.timeout.ms" => ("request", true),
            name if name == Control::SessionTimeout.key(source.plan) => ("session", true),
            name => (name, true),
        };
        if !applies || !source.takes(self.owner, key) {
            return None;
        }
        let written = source.written(self.owner, key.name);
        let inherited = source.inherited(self.owner, key.name);
        let values = self.values(key, written, inherited);
        let listed = |word: &str| values.iter().find(|it| is_same(key.kind, it, word)).cloned();
        let is_short = matches!(key.kind, Kind::Acks | Kind::Bool) || id == "min-insync";
        let against = source.against_idempotence(self.owner).find(|(other, _)| *other != key.name);
        let against = against.filter(|_| key.name == "enable.idempotence" && written.is_none());
        let (value, input) = if is_short && values.len() <= SEGMENTS_MAX {
            let holds = against.map(|_| "false").or(written).or(inherited);
            (holds.and_then(listed), Input::Segments(values))
        } else {
            let default = inherited.map(|it| listed(it).unwrap_or_else(|| it.to_owned()));
            let value = written.and_then(listed).filter(|it| Some(it) != default.as_ref());
            let values =
                values.iter().filter(|it| Some(*it) != default.as_ref()).cloned().collect();
            let default = self.default(key.name, default);
            let is_open = !matches!(key.kind, Kind::Choice(_));
            (value, Input::List { default, values, is_open })
        };
        let later =
            Control::from_word(key.name).and_then(|it| source.changed_later(it, self.name()));
        let note = against.map(|(other, value)| x.field_off(&format!("{other}={value}")));
        Some(Setting {
            id: self.id(id),
            label: key.name.to_owned(),
            value: value.unwrap_or_default(),
            is_default: written.is_none(),
            input,
            note: note.or(later.map(|line| x.set_later(&line.to_string()))).unwrap_or_default(),
            help: explain(self.script, key.name, self.lang),
        })
    }

    fn values(&self, key: &Key, written: Option<&str>, inherited: Option<&str>) -> Vec<String> {
        let schedule = &self.source.plan.schedule;
        let made: Vec<String>;
        let usual: Vec<&str> = match (key.name, usual(key.name)) {
            ("acks", _) => vec!["0", "1", "all"],
            ("group.id", _) => schedule.groups().map(|(_, name)| name).chain(["app"]).collect(),
            ("group.instance.id", _) => vec![self.name()],
            ("transactional.id", _) => {
                let names = schedule.environment.transactions.names.iter();
                names.map(|it| &**it).chain([self.name()]).collect()
            }
            ("min.insync.replicas", _) if *self.owner != Owner::Cluster => {
                let (_, most) = self.source.range(Control::MinInsyncReplicas, self.name());
                made = (1..=most).map(|number| number.to_string()).collect();
                made.iter().map(String::as_str).chain(inherited).collect()
            }
            _ if key.kind == Kind::Bool => vec!["false", "true"],
            (_, Some(usual)) => usual,
            (_, None) => {
                made = near(key.kind, inherited.or(written).unwrap_or_default());
                made.iter().map(String::as_str).collect()
            }
        };
        let mut all: Vec<String> = Vec::new();
        for word in usual.into_iter().chain(written) {
            let fits = (key.name, word) != ("commit", "transaction") || self.has_transactions();
            if fits && !all.iter().any(|it| is_same(key.kind, it, word)) {
                all.push(word.to_owned());
            }
        }
        all
    }

    /// Whether the owner is a consumer whose output is written in transactions.
    fn has_transactions(&self) -> bool {
        let schedule = &self.source.plan.schedule;
        let index = schedule.consumers.iter().position(|it| it.name == self.name());
        let output = index.and_then(|it| schedule.output_of(it as u16));
        output.is_some_and(|it| schedule.producers[it].config.transactional_id.is_some())
    }

    /// What holds if the script says nothing, in words.
    fn default(&self, key: &str, inherited: Option<String>) -> String {
        let x = i18n::texts(self.lang);
        match (inherited, key) {
            (Some(value), _) => x.settings_default(&value),
            (None, "commit") if self.has_transactions() => x.settings_default("transaction"),
            (None, "commit") => x.field_automatic.to_owned(),
            (None, "group.id" | "group.instance.id" | "transactional.id" | "rate") => {
                x.field_none.to_owned()
            }
            (None, "disk.size" | "log.recovery.rate" | "bandwidth") => x.field_unlimited.to_owned(),
            (None, _) => x.set_default.to_owned(),
        }
    }
}
