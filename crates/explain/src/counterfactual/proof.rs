//! The settings that a harm depends on: those of its remedies, each run with its new value.

use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros};
use highwater_scenario::literal::written_size;
use highwater_sim::Schedule;
use highwater_sim::ledger::harms::{Harm, Kind};
use highwater_sim::pause::at_once;
use highwater_trials::Runner;

use super::remedies::Remedies;
use super::settings::{topic_named, written};
use super::{Change, Measure, Owner};
use crate::Diagnosed;
use crate::causes::amount;

/// A setting is a cause if another value takes at least one part in this many of a harm away.
const SHARE: u64 = 5;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ProvedSetting {
    pub kind: Kind,
    pub key: &'static str,
    pub value: String,
    pub tried: String,
}

/// For each of these kinds of harm.
pub fn proved_settings(diagnosed: &Diagnosed, kinds: &[Kind]) -> Vec<ProvedSetting> {
    let why = &diagnosed.why();
    let harms: Vec<Harm> =
        why.assessment().harms.iter().filter(|own| kinds.contains(&own.kind)).cloned().collect();
    if harms.is_empty() {
        return Vec::new();
    }
    let diagnosis = &diagnosed.diagnosis;
    let mut all = Vec::<ProvedSetting>::new();
    let mut runner = Runner::new(why.run(), &diagnosed.plan.action_lines, &harms);
    for &Harm { kind, .. } in &harms {
        // Records that are at risk instead of lost, or the reverse, have not been saved.
        let of = |harms: &[Harm]| match kind {
            Kind::Lost | Kind::AtRisk => amount(harms, Kind::Lost) + amount(harms, Kind::AtRisk),
            kind => amount(harms, kind),
        };
        for edit in (Remedies { why, diagnosis, script: None }).against(kind) {
            let mut schedule = runner.schedule().clone();
            let values: Vec<String> =
                edit.iter().filter_map(|it| it.set_in(&mut schedule)).collect();
            let (key, tried) = edit[0].setting();
            let Some(value) =
                values.into_iter().next().filter(|_| edit[0].set_in(&mut schedule).is_some())
            else {
                continue;
            };
            let trial = runner.changed(&|own| own.clone_from(&schedule));
            let Some(after) = at_once(runner.harms(&trial)) else { return all };
            if of(&harms).saturating_sub(of(&after)) * SHARE >= amount(&harms, kind) {
                all.push(ProvedSetting { kind, key, value, tried });
            }
        }
    }
    all
}

impl Change {
    /// Makes the change in a schedule, and returns the value from before. `None` for a change that
    /// needs the script.
    fn set_in(&self, schedule: &mut Schedule) -> Option<String> {
        let mut on_topic = |name: &str, key: ConfigKey, new: i64| {
            let old = crate::settings::topic_value(schedule, topic_named(schedule, name)?, key);
            let topic = schedule.topics.iter_mut().find(|own| own.name == name)?;
            topic.configs.retain(|(own, _)| *own != key);
            topic.configs.push((key, new));
            Some(old)
        };
        match self {
            Change::Setting { key, value, of: Owner::Topic(topic) } => match (*key, &**value) {
                ("unclean.leader.election.enable", "false") => Some(
                    (on_topic(topic, ConfigKey::UncleanLeaderElectionEnable, 0)? != 0).to_string(),
                ),
                ("min.insync.replicas", _) => Some(
                    on_topic(topic, ConfigKey::MinInsyncReplicas, value.parse().ok()?)?.to_string(),
                ),
                _ => None,
            },
            Change::Setting { key: "acks", of: Owner::Producer(producer), .. } => {
                let own = schedule.producers.iter_mut().find(|own| own.name == *producer)?;
                Some(std::mem::replace(&mut own.config.acks, Acks::All).to_string())
            }
            Change::Measure(Measure::LargerDisks(size)) => {
                let limited = schedule.brokers.iter_mut().filter(|own| own.config.disk_size > 0);
                limited
                    .map(|own| std::mem::replace(&mut own.config.disk_size, *size))
                    .min()
                    .map(written_size)
            }
            Change::Measure(Measure::KeepUp { group, process_time }) => {
                on_members(schedule, group, &|own| {
                    std::mem::replace(&mut own.process_time, *process_time)
                })
            }
            Change::Setting { key, value, of: Owner::Group(group) }
            | Change::ShorterTimer { key, value, of: Owner::Group(group) }
                if *key == "session.timeout.ms" =>
            {
                let new = Micros::from_secs(value.strip_suffix('s')?.parse().ok()?);
                on_members(schedule, group, &|own| {
                    std::mem::replace(&mut own.session_timeout_ms, new)
                })
            }
            _ => None,
        }
    }
}

type Setter<'a> = &'a dyn Fn(&mut highwater_protocol::config::ConsumerConfig) -> Micros;

fn on_members(schedule: &mut Schedule, group: &str, set: Setter<'_>) -> Option<String> {
    let (id, _) = schedule.groups().find(|(_, name)| *name == group)?;
    let members = schedule.consumers.iter_mut().filter(|own| own.group() == Some(id));
    members.map(|own| set(&mut own.config)).max().map(written)
}
