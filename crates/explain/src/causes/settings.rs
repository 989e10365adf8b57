//! The settings that a harm may depend on, each tried with another value.

use super::{Kind, amount};
use crate::counterfactual::pace::Pace;
use highwater_protocol::group::{GroupId, GroupProtocol};
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros};
use highwater_scenario::literal::written_size;
use highwater_sim::ledger::harms::Harm;
use highwater_sim::schedule::{Client, ClientVerb, TopicSpec};
use highwater_sim::{Action, Schedule};
use highwater_trials::{Runner, Trial};

/// A setting is a cause if another value takes at least one part in this many of a harm away.
const SHARE: u64 = 5;
/// Disks are tried this many times as large.
const ROOMY: u64 = 1_000;

/// A setting with the value that it has.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Suspect {
    /// Of the producers that don't wait for the ISR.
    Acks(Acks),
    UncleanElection,
    /// `min.insync.replicas=1`.
    OneInSync,
    /// The session of a group's members. The key differs by protocol.
    Session(GroupId, &'static str, Micros),
    /// `process.time` of a group that doesn't keep up.
    Pace(GroupId, Pace),
    /// The smallest `disk.size`.
    DiskSize(u64),
    /// The links that differ from the others from the start.
    Links,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TestedSetting {
    pub kind: Kind,
    pub suspect: Suspect,
    /// The amount of the harm, and how much is left of it with the other value.
    pub before: u64,
    pub after: u64,
}

impl TestedSetting {
    pub fn is_cause(&self) -> bool {
        self.before.saturating_sub(self.after) * SHARE >= self.before
    }
}

impl Suspect {
    /// Its key, its value and the value that is tried, as in a script. `None` for the links.
    pub fn values(&self) -> Option<(&'static str, String, String)> {
        let length =
            |it: Micros| highwater_scenario::literal::Duration::from_micros(it.0).to_string();
        let words = |key, now: &str, other: &str| (key, now.to_owned(), other.to_owned());
        Some(match *self {
            Suspect::Acks(acks) => words("acks", &acks.to_string(), "all"),
            Suspect::UncleanElection => words("unclean.leader.election.enable", "true", "false"),
            Suspect::OneInSync => words("min.insync.replicas", "1", "2"),
            Suspect::Session(_, key, now) => (key, length(now), length(Micros(now.0 / 2))),
            Suspect::Pace(_, pace) => ("process.time", length(pace.now), length(pace.enough())),
            Suspect::DiskSize(now) => {
                ("disk.size", written_size(now), written_size(now.saturating_mul(ROOMY)))
            }
            Suspect::Links => return None,
        })
    }

    fn change(&self, schedule: &mut Schedule) {
        let members = |schedule: &Schedule, group| -> Vec<usize> {
            schedule.members(group).map(|(index, _)| index.into()).collect()
        };
        let set = |topic: &mut TopicSpec, key, value| {
            topic.configs.retain(|(own, _)| *own != key);
            topic.configs.push((key, value));
        };
        match *self {
            Suspect::Acks(_) => {
                schedule.producers.iter_mut().for_each(|it| it.config.acks = Acks::All);
            }
            Suspect::UncleanElection => {
                let key = ConfigKey::UncleanLeaderElectionEnable;
                schedule.topics.iter_mut().for_each(|topic| set(topic, key, 0));
            }
            Suspect::OneInSync => {
                for index in 0..schedule.topics.len() {
                    if has_one_in_sync(schedule, &schedule.topics[index]) {
                        set(&mut schedule.topics[index], ConfigKey::MinInsyncReplicas, 2);
                    }
                }
            }
            Suspect::Session(group, _, now) => {
                let half = Micros(now.0 / 2);
                for index in members(schedule, group) {
                    schedule.consumers[index].config.session_timeout_ms = half;
                }
                for broker in &mut schedule.brokers {
                    broker.config.group_consumer_session_timeout_ms = half;
                }
            }
            Suspect::Pace(group, pace) => {
                for index in members(schedule, group) {
                    schedule.consumers[index].config.process_time = pace.enough();
                }
            }
            Suspect::DiskSize(now) => {
                for spec in schedule.brokers.iter_mut().filter(|it| it.config.disk_size > 0) {
                    spec.config.disk_size = spec.config.disk_size.max(now.saturating_mul(ROOMY));
                }
            }
            Suspect::Links => schedule.environment.links.clear(),
        }
    }
}

/// One for each suspect of a harm.
pub(super) fn trials(runner: &Runner, harm: &Harm) -> Vec<Trial> {
    let trial = |suspect: &Suspect| runner.changed(&|schedule| suspect.change(schedule));
    suspects(runner.schedule(), harm).iter().map(trial).collect()
}

/// Adds the result for each suspect of each harm. `None` if the budget runs out.
pub(super) async fn test(
    runner: &mut Runner,
    harms: &[Harm],
    tested: &mut Vec<TestedSetting>,
) -> Option<()> {
    for harm in harms {
        for (suspect, trial) in
            suspects(runner.schedule(), harm).into_iter().zip(trials(runner, harm))
        {
            let trial = runner.harms(&trial).await?;
            // Records that are at risk instead of lost, or the reverse, have not been saved.
            let of = |harms: &[Harm]| match harm.kind {
                Kind::Lost | Kind::AtRisk => {
                    amount(harms, Kind::Lost) + amount(harms, Kind::AtRisk)
                }
                kind => amount(harms, kind),
            };
            let before = harm.amount();
            let after = before.saturating_sub(of(harms).saturating_sub(of(&trial)));
            tested.push(TestedSetting { kind: harm.kind, suspect, before, after });
        }
    }
    Some(())
}

fn suspects(schedule: &Schedule, harm: &Harm) -> Vec<Suspect> {
    let Some(worst) = harm.parts.iter().max_by_key(|part| part.amount) else { return Vec::new() };
    let group = GroupId(worst.of);
    let pace = || Pace::if_too_slow(schedule, group).map(|pace| Suspect::Pace(group, pace));
    let own = match harm.kind {
        Kind::Lost | Kind::AtRisk | Kind::Hanging | Kind::Exposed => of_loss(schedule, worst.of),
        Kind::Skipped | Kind::Repeated | Kind::Behind => vec![pace()],
        Kind::Idle => vec![session(schedule, group)],
        _ => Vec::new(),
    };
    let links = (!schedule.environment.links.is_empty()).then_some(Suspect::Links);
    let sizes = schedule.brokers.iter().map(|it| it.config.disk_size).filter(|size| *size > 0);
    own.into_iter().chain([links, sizes.min().map(Suspect::DiskSize)]).flatten().collect()
}

fn has_one_in_sync(schedule: &Schedule, topic: &TopicSpec) -> bool {
    schedule.min_insync_replicas(topic) == 1 && topic.replication_factor() > 1
}

fn of_loss(schedule: &Schedule, producer: u16) -> Vec<Option<Suspect>> {
    let spec = &schedule.producers[usize::from(producer)];
    let acks = spec.config.acks;
    let topic = schedule.topics.get(usize::from(spec.topic));
    let has = |key| !schedule.environment.omitted.not_in_release.contains(&key);
    let key = ConfigKey::UncleanLeaderElectionEnable;
    let is_unclean =
        topic.is_some_and(|topic| crate::counterfactual::value(schedule, topic, key) != 0);
    let is_alone = acks == Acks::All && topic.is_some_and(|it| has_one_in_sync(schedule, it));
    vec![
        (acks != Acks::All).then_some(Suspect::Acks(acks)),
        (is_unclean && has(key.name())).then_some(Suspect::UncleanElection),
        (is_alone && has(ConfigKey::MinInsyncReplicas.name())).then_some(Suspect::OneInSync),
    ]
}

/// A session matters only if a member falls silent.
fn session(schedule: &Schedule, group: GroupId) -> Option<Suspect> {
    let silences = |action: &Action| match action {
        Action::Client(Client::Consumer(index), ClientVerb::Crash | ClientVerb::Pause) => {
            schedule.members(group).any(|(member, _)| member == *index)
        }
        _ => false,
    };
    schedule.actions.iter().find(|timed| silences(&timed.action))?;
    let config = &schedule.members(group).next()?.1.config;
    Some(match config.group_protocol {
        GroupProtocol::Classic => {
            Suspect::Session(group, "session.timeout.ms", config.session_timeout_ms)
        }
        GroupProtocol::Consumer => {
            let now = schedule.brokers.first()?.config.group_consumer_session_timeout_ms;
            Suspect::Session(group, "group.consumer.session.timeout.ms", now)
        }
    })
}
