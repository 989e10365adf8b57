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
