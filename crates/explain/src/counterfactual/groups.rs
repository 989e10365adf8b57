//! How changes of a consumer group are written into a script.

use super::Owner;
use highwater_protocol::group::OFFSETS_TOPIC;
use highwater_scenario::ast::Statement;
use highwater_scenario::{compile, edit, parse};
use highwater_sim::Schedule;

/// Kafka's default for `retention.ms`.
pub(super) const WEEK: &str = "604800000";
/// The session that members had before 3.0.
pub(super) const SHORT_SESSION: &str = "10s";

/// A member's settings change for its whole group.
pub(super) fn owner(schedule: &Schedule, consumer: usize) -> Owner {
    let spec = &schedule.consumers[consumer];
    match spec.group() {
        Some(group) => Owner::Group(schedule.group_name(group).to_owned()),
        None => Owner::Consumer(spec.name.clone()),
    }
}

/// Gives every member of a group a setting.
pub(super) fn set_on_members(text: &str, group: &str, key: &str, value: &str) -> String {
    let Some(plan) = compile(text).plan else { return text.to_owned() };
    let id = plan.schedule.groups().find(|(_, name)| *name == group).map(|(id, _)| id);
    let members = id.into_iter().flat_map(|id| plan.schedule.members(id));
    members.fold(text.to_owned(), |text, (_, member)| set_on_member(text, &member.name, key, value))
}

pub(super) fn set_on_member(text: String, member: &str, key: &str, value: &str) -> String {
    let new = edit::set_on_consumer(&text, member, key, value);
    // `commit` contradicts a written `enable.auto.commit=true`.
    match key == "commit" && compile(&new).plan.is_none() {
        true => edit::set_on_consumer(&new, member, "enable.auto.commit", "false"),
        false => new,
    }
}

pub(super) fn declares_topic(text: &str, name: &str) -> bool {
    let is_it = |it: &Statement| matches!(it, Statement::Topic(own) if own.name.value == name);
    parse(text).0.statements().any(|(_, statement)| is_it(statement))
}

/// The script with a line for one of Kafka's own topics, after the other topics.
pub(super) fn with_topic(text: &str, name: &str) -> String {
    let script = parse(text).0;
    let topics = script.statements().filter(|(_, it)| matches!(it, Statement::Topic(_)));
    match topics.last().map(|(line, _)| line.span.end as usize) {
        Some(end) if !declares_topic(text, name) => {
            format!("{}\ntopic {name}{}", &text[..end], &text[end..])
        }
        _ => text.to_owned(),
    }
}

/// Gives `__consumer_offsets` more replicas, on its own line if it has one.
pub(super) fn add_replicas(text: &str, (before, factor): (u16, u16), brokers: &[u16]) -> String {
    if !declares_topic(text, OFFSETS_TOPIC) {
        return edit::set_on_cluster(text, "offsets.topic.replication.factor", &factor.to_string());
    }
    let add = |text: String, next| edit::add_replica(&text, OFFSETS_TOPIC, brokers, next);
    (before + 1..=factor).fold(text.to_owned(), add)
}
