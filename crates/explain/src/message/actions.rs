//! What the script makes happen, as sentences.

use super::Names;
use super::figures::duration;
use super::names::Say;
use highwater_protocol::message::ElectionType;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Micros, TopicId};
use highwater_sim::Action;

/// An action as a sentence without full stop.
pub fn sentence(action: &Action, names: &Names) -> String {
    use Action::*;
    let t = names.texts;
    let say = |template: &str, values: &[&dyn Say]| names.say(template, values);
    match action {
        Crash(node) => say(t.act_crash, &[node]),
        PowerLoss(node) | LoseTail { node, .. } => say(t.act_power_loss, &[node]),
        Stop(node) => say(t.act_stop, &[node]),
        Start(node) => say(t.act_start, &[node]),
        Restart { node, .. } => say(t.act_restart, &[node]),
        Pause(node) => say(t.act_pause, &[node]),
        Resume(node) => say(t.act_resume, &[node]),
        Wipe(node) => say(t.act_wipe, &[node]),
        FailLogDir { node, dir } => say(t.act_fail_log_dir, &[node, &names.log_dir(*node, *dir)]),
        ReplaceLogDir { node, dir } => {
            say(t.act_replace_log_dir, &[node, &names.log_dir(*node, *dir)])
        }
        Cut(link) => say(t.act_cut, &[&names.link(*link)]),
        Heal(link) => say(t.act_heal, &[&names.link(*link)]),
        CutConnections(some) => say(t.act_cut, &[&names.link(some.link())]),
        HealConnections(some) => say(t.act_heal, &[&names.link(some.link())]),
        HealAll => t.act_heal_all.to_owned(),
        Slow(link, latency) => say(t.act_slow, &[&names.link(*link), latency]),
        SlowDisk(node, Micros::ZERO) => say(t.act_usual_disk, &[node]),
        SlowDisk(node, latency) => say(t.act_slow_disk, &[node, latency]),
        SlowBroker(node, 1) => say(t.act_usual_pace, &[node]),
        SlowBroker(node, by) => say(t.act_slow_broker, &[node, &by.to_string()]),
        ElectLeaders { election_type, topic, partition } => {
            let template = match election_type {
                ElectionType::Preferred => t.act_elect_preferred,
                ElectionType::Unclean => t.act_elect_unclean,
            };
            say(template, &[&subject(*topic, *partition, names)])
        }
        SetTopicConfig { topic, key, value } => {
            set(names.topic(TopicId(*topic)), *key, *value, names)
        }
        SetClusterConfig { key, value } => set(t.act_cluster, *key, *value, names),
        Reassign { topic, partition, replicas } => {
            let subject = subject(Some(*topic), Some(*partition), names);
            match replicas {
                Some(replicas) => say(t.act_reassign, &[&subject, replicas]),
                None => say(t.act_reassign_cancel, &[&subject]),
            }
        }
        CreateTopic(topic) => say(t.act_create_topic, &[&topic.name]),
        Produce { producer, count, .. } => say(t.act_produce, &[&names.producer(*producer), count]),
        SetRate { producer, interval, .. } => {
            let template = if interval.is_some() { t.act_rate } else { t.act_rate_stop };
            say(template, &[&names.producer(*producer), interval])
        }
        SetConsuming { consumer, on } => {
            let template = if *on { t.act_consume } else { t.act_consume_stop };
            say(template, &[&names.consumer(*consumer)])
        }
    }
}

fn subject(topic: Option<u16>, partition: Option<u16>, names: &Names) -> String {
    match (topic, partition) {
        (Some(topic), Some(partition)) => format!("{}/{partition}", names.topic(TopicId(topic))),
        (Some(topic), None) => names.topic(TopicId(topic)).to_owned(),
        (None, _) => names.texts.act_everything.to_owned(),
    }
}

fn set(target: &str, key: ConfigKey, value: Option<i64>, names: &Names) -> String {
    let template = if value.is_some() { names.texts.act_set } else { names.texts.act_unset };
    let value = value.map(|value| config_value(key, value));
    names.say(template, &[&target, &key.name(), &value])
}

fn config_value(key: ConfigKey, value: i64) -> String {
    match key {
        ConfigKey::UncleanLeaderElectionEnable => (value != 0).to_string(),
        ConfigKey::FlushMs => duration(Micros(value.unsigned_abs())),
        ConfigKey::MinInsyncReplicas | ConfigKey::FlushMessages => value.to_string(),
    }
}
