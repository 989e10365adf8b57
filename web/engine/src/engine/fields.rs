//! Settings with a few values to choose from: those of each part of the cluster, and those that
//! matter for a script.

use super::language::explain;
use super::script::Script;
use super::settings::source;
use crate::i18n::{self, Lang};
use crate::view::Field;
use highwater_explain::message;
use highwater_scenario::edit::{Owner, Source};
use highwater_scenario::{keys, vary};
use highwater_sim::{ActionKind, ActionTarget};

/// At most so many fields stand beside `acks` and the minimum.
const MAIN_MAX: usize = 4;

/// Those of the settings that the script's release has; none while the script has errors.
pub fn fields(script: &Script, wanted: &[(Owner, &'static str)], lang: Lang) -> Vec<Field> {
    let Some(source) = source(script) else { return Vec::new() };
    wanted.iter().filter_map(|(owner, key)| field((script, &source), owner, key, lang)).collect()
}

fn field(
    (script, source): (&Script, &Source),
    owner: &Owner,
    key: &'static str,
    lang: Lang,
) -> Option<Field> {
    let (x, schedule) = (i18n::texts(lang), &source.plan.schedule);
    keys::find(key).filter(|known| source.plan.generation.has(known))?;
    let mut values: Vec<&str> = match key {
        "group.id" => schedule.groups().map(|(_, name)| name).collect(),
        "transactional.id" => {
            schedule.environment.transactions.names.iter().map(|it| &**it).collect()
        }
        _ => vary::usual(key)?,
    };
    if let (Owner::Producer(name), "transactional.id") = (owner, key)
        && !values.contains(&&**name)
    {
        values.push(name);
    }
    let is_transactional = |name: &str| {
        let output = schedule
            .consumers
            .iter()
            .position(|it| it.name == name)
            .and_then(|it| schedule.output_of(it as u16));
        output.is_some_and(|it| schedule.producers[it].config.transactional_id.is_some())
    };
    let has_output = matches!(owner, Owner::Consumer(name) if is_transactional(name));
    values.retain(|value| has_output || (key, *value) != ("commit", "transaction"));
    let value = source.written(owner, key);
    values.extend(value.filter(|value| !values.contains(value)));
    if values.is_empty() {
        values.push("app");
    }
    let default = match (source.inherited(owner, key), key) {
        (Some("true"), "enable.idempotence") => {
            match source.against_idempotence(owner).find(|(other, _)| *other != key) {
                Some((other, value)) => x.field_off(&format!("{other}={value}")),
                None => x.field_default("true"),
            }
        }
        (Some(value), _) => x.field_default(value),
        (None, "commit") if has_output => x.field_default("transaction"),
        (None, "commit") => x.field_automatic.to_owned(),
        (None, "group.id" | "transactional.id" | "rate" | "bandwidth") => x.field_none.to_owned(),
        (None, "disk.size" | "log.recovery.rate") => x.field_unlimited.to_owned(),
        (None, _) => x.set_default.to_owned(),
    };
    let others = values.into_iter().map(|value| (value.to_owned(), value.to_owned()));
    let of = match owner {
        Owner::Cluster => x.field_cluster.to_owned(),
        Owner::Topic(name) => x.field_topic(name),
        Owner::Producer(name) => message::texts(lang).producer(name),
        Owner::Consumer(name) => message::texts(lang).consumer(name),
        Owner::Link(..) => x.field_link.to_owned(),
    };
    Some(Field {
        owner: owner.clone(),
        of,
        key: key.into(),
        value: value.unwrap_or_default().to_owned(),
        choices: [(String::new(), default)].into_iter().chain(others).collect(),
        help: explain(script, key, lang),
    })
}

/// The settings that matter for a script: whether those of writes do, and the others. These are
/// the settings of transactions and of a group's member, and those about failures that the script
/// itself sets.
pub(super) fn main_fields(script: &Script, topic: &str, lang: Lang) -> (bool, Vec<Field>) {
    let Some(source) = source(script) else { return (true, Vec::new()) };
    let schedule = &source.plan.schedule;
    let faults = schedule.actions.iter().filter(|it| it.action.kind() != ActionKind::Workload);
    let hit = faults.map(|timed| match timed.action.target() {
        ActionTarget::Consumer(index) => schedule.consumers.get(usize::from(index)),
        _ => None,
    });
    let hit: Vec<_> = hit.collect();
    let consumers = hit.iter().flatten().copied().chain(&schedule.consumers);
    let member = consumers.into_iter().find(|spec| spec.group().is_some());
    let is_about_members = member.is_some() && !hit.is_empty() && hit.iter().all(Option::is_some);
    let last = if is_about_members { "session.timeout.ms" } else { "auto.offset.reset" };
    let of_member = member
        .map(|it| ["client", "commit", last].map(|key| (Owner::Consumer(it.name.clone()), key)));
    let deciding = [
        (Owner::Topic(topic.to_owned()), "unclean.leader.election.enable"),
        (Owner::Cluster, "replica.lag.time.max.ms"),
        (Owner::Cluster, "broker.session.timeout.ms"),
        (Owner::Cluster, "zookeeper.session.timeout.ms"),
        (Owner::Cluster, "log.recovery.rate"),
        (Owner::Cluster, "num.recovery.threads.per.data.dir"),
    ];
    let written = deciding.into_iter().filter(|(owner, key)| source.written(owner, key).is_some());
    let writer = schedule.producers.iter().find(|it| it.config.transactional_id.is_some());
    let of_transactions = writer.iter().flat_map(|writer| {
        let reader = schedule.consumers.iter().find(|it| it.topic == writer.topic);
        let level = reader.map(|it| (Owner::Consumer(it.name.clone()), "isolation.level"));
        level.into_iter().chain([(Owner::Producer(writer.name.clone()), "transaction.timeout.ms")])
    });
    let wanted = of_transactions.chain(written.clone().filter(|_| writer.is_some()));
    let wanted =
        wanted.chain(of_member.into_iter().flatten()).chain(written.filter(|_| writer.is_none()));
    let of_records = schedule.producers.iter().take(1).flat_map(|spec| {
        ["keys", "max.request.size"].map(|key| (Owner::Producer(spec.name.clone()), key))
    });
    let wanted =
        wanted.chain(of_records.filter(|(owner, key)| source.written(owner, key).is_some()));
    let wanted: Vec<_> = wanted.take(MAIN_MAX).collect();
    (!is_about_members && writer.is_none(), fields(script, &wanted, lang))
}
