//! A scenario as a schedule of the simulator.

use crate::case::{Case, CaseError, Result, Scenario, StepAction};
use crate::reach::{self, Reachability};
use crate::script::{self, Line};
use crate::{SEEDS, release, timing};
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::Diagnostic;
use highwater_sim::schedule::{Action, ConnectionsSpec, Endpoint, LinkSpec, Schedule, TimedAction};

/// Beyond this seed every producer opens only the connections that it needs.
const CONNECTED_SEEDS: u64 = 2 * SEEDS;
const CLIENT: u16 = 0;
const ZOOKEEPER: u16 = 100;

/// A case's schedule, with the times of its steps and admin calls.
#[derive(Clone, Debug)]
pub(crate) struct CasePlan {
    pub schedule: Schedule,
    pub step_times: Vec<Time>,
    pub admin_calls: Vec<AdminCall>,
}

#[derive(Clone, Debug)]
pub(crate) struct AdminCall {
    pub step: usize,
    pub at: Time,
    pub outcome: Sent,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Sent {
    /// This many requests are sent, and each gets its own response.
    Requests(usize),
    /// The client refuses with this exception before anything is sent, or finds nobody to send to.
    Refused(&'static str),
}

/// An action, and the step that it belongs to.
type Doing = (Option<usize>, TimedAction);

impl CasePlan {
    pub(crate) fn new(case: &Case, seed: u64) -> Result<CasePlan> {
        let scenario = &release::scenario(case);
        if let Some(broker) = scenario.recorder.start_later.first() {
            let text = "is started by a step; in the model all are there from the start";
            return Err(CaseError(format!("broker {broker} {text}")));
        }
        let step_times = timing::step_times(case);
        let lines = script::lines(case.kafka_version(), scenario, &step_times)?;
        let (mut schedule, mut doings) = compile(&lines)?;
        schedule.seed = seed;
        schedule.end = step_times.last().copied().unwrap_or(timing::ORIGIN);
        schedule.environment.starts = timing::starts(case, &step_times, &schedule);
        schedule.environment.admin = reach::admin_config();
        for broker in &mut schedule.brokers {
            broker.config.startup_rest_time = startup_rest(seed, broker.id.0);
            broker.config.startup_varies = false;
        }
        // Which brokers a client is connected to is random, and decides what it learns (R2.42).
        // Unless the recording says otherwise, it learns of every leader with the first seeds.
        for producer in &mut schedule.producers {
            let is_watched = scenario.recorder.watch.contains(&producer.name);
            producer.config.connects_to_all = !is_watched && seed <= CONNECTED_SEEDS;
        }
        for consumer in &mut schedule.consumers {
            consumer.config.connects_to_all = true;
            consumer.config.closes_after_error = true; // as the recorder's members do
        }
        let reach = Reachability::new(scenario, &step_times, &schedule);
        let mut plan = CasePlan { schedule, step_times, admin_calls: Vec::new() };
        for (index, step) in scenario.steps.iter().enumerate() {
            let at = plan.step_times[index];
            let error = |CaseError(text)| CaseError(format!("step {index}: {text}"));
            let more = plan.without_words(scenario, &step.action).map_err(error)?;
            doings.extend(more.into_iter().map(|action| (Some(index), TimedAction { at, action })));
            if step.action.admin_call().is_some() {
                plan.administer(index, &mut doings, &reach);
            }
        }
        doings.sort_by_key(|(step, timed)| (timed.at, *step));
        plan.schedule.actions = doings.into_iter().map(|(_, timed)| timed).collect();
        Ok(plan)
    }

    /// The index of a topic, if it has this partition.
    fn topic_with(&self, topic: &str, partition: u16) -> Result<u16> {
        let mut topics = (0..).zip(self.schedule.topic_specs());
        let found = topics.find(|(_, known)| known.name == topic);
        let (index, known) = found.ok_or_else(|| CaseError(format!("topic {topic}: not there")))?;
        match known.partitions {
            count if partition < count => Ok(index),
            count => Err(CaseError(format!("partition {partition}: topic {topic} has {count}"))),
        }
    }

    /// The actions of a step that the script language can't express.
    fn without_words(&self, scenario: &Scenario, action: &StepAction) -> Result<Vec<Action>> {
        Ok(match action {
            StepAction::TruncateLog { node, topic, partition, offset } => {
                let (node, topic) =
                    (node_of(scenario, *node)?, self.topic_with(topic, *partition)?);
                vec![Action::LoseTail { node, topic, partition: *partition, to: *offset }]
            }
            // Class `NewPartitionReassignment` takes no empty list.
            StepAction::Reassign { replicas: Some(ids), .. } if ids.is_empty() => Vec::new(),
            StepAction::Reassign { replicas: Some(_), throttle: Some(_), .. } => Vec::new(),
            // In a script the replicas must be possible; here Kafka's controller is to refuse them.
            StepAction::Reassign { topic, partition, replicas, .. } => {
                let topic = self.topic_with(topic, *partition)?;
                let replicas =
                    replicas.as_ref().map(|ids| ids.iter().copied().map(NodeId).collect());
                vec![Action::Reassign { topic, partition: *partition, replicas }]
            }
            StepAction::Cut { links, responses_only } => {
                let cut = self.connections(scenario, links, !responses_only.unwrap_or_default())?;
                cut.into_iter().map(Action::CutConnections).collect()
            }
            StepAction::Slow { links, latency_ms } => {
                let slow = |link| Action::Slow(link, Micros::from_millis(*latency_ms));
                self.slow_links(scenario, links)?.into_iter().map(slow).collect()
            }
            StepAction::Heal { links } => {
                let healed = self.connections(scenario, links, true)?;
                let is_slowed = |link: &&(u16, u16)| {
                    scenario.steps.iter().any(|step| match &step.action {
                        StepAction::Slow { links, .. } => links.contains(link),
                        _ => false,
                    })
                };
                let slowed: Vec<_> = links.iter().filter(is_slowed).copied().collect();
                let slowed = self.slow_links(scenario, &slowed)?.into_iter().map(Action::Heal);
                healed.into_iter().map(Action::HealConnections).chain(slowed).collect()
            }
            _ => Vec::new(),
        })
    }

    /// Delays a step's admin requests until they can reach the cluster, or removes them if the
    /// client never sends them.
    fn administer(&mut self, step: usize, doings: &mut Vec<Doing>, reach: &Reachability) {
        let is_own = |doing: &Doing| doing.0 == Some(step);
        let at = self.step_times[step];
        let (at, outcome) = match (reach.from(at), doings.iter().filter(|it| is_own(it)).count()) {
            (_, 0) => (at, Sent::Refused("IllegalArgumentException")),
            (None, _) => (at, Sent::Refused("TimeoutException")),
            (Some(at), count) => (at, Sent::Requests(count)),
        };
        if matches!(outcome, Sent::Refused(_)) {
            doings.retain(|doing| !is_own(doing));
        }
        doings.iter_mut().filter(|doing| is_own(doing)).for_each(|(_, timed)| timed.at = at);
        self.admin_calls.push(AdminCall { step, at, outcome });
    }

    /// The model slows all that `a` sends to `b`, and the recorder only its requests. That is the
    /// same where `b` opens no connection to `a`.
    fn slow_links(&self, scenario: &Scenario, links: &[(u16, u16)]) -> Result<Vec<LinkSpec>> {
        let cluster = &scenario.cluster;
        let are_peers = |(a, b): &&(u16, u16)| {
            [&cluster.brokers, &cluster.controllers]
                .iter()
                .any(|all| all.contains(a) && all.contains(b))
        };
        if let Some((a, b)) = links.iter().find(are_peers) {
            let text = "the model can't slow requests alone between two brokers or two controllers";
            return Err(CaseError(format!("link [{a}, {b}]: {text}")));
        }
        let link = |it: ConnectionsSpec| LinkSpec { from: it.client, to: it.server, both: false };
        Ok(self.connections(scenario, links, true)?.into_iter().map(link).collect())
    }

    /// Links `[a, b]`: the connections that `a` opens towards `b`. Client 0 is every client.
    fn connections(
        &self,
        scenario: &Scenario,
        links: &[(u16, u16)],
        requests: bool,
    ) -> Result<Vec<ConnectionsSpec>> {
        let mut specs = Vec::new();
        for (a, b) in links {
            let producers = (0..self.schedule.producers.len() as u16).map(Endpoint::Producer);
            let consumers = (0..self.schedule.consumers.len() as u16).map(Endpoint::Consumer);
            let openers: Vec<Endpoint> = match *a {
                CLIENT => producers.chain(consumers).collect(),
                a => vec![Endpoint::Node(node_of(scenario, a)?)],
            };
            let server = Endpoint::Node(match *b {
                ZOOKEEPER if scenario.cluster.zookeeper.is_some() => self.schedule.controller,
                b => node_of(scenario, b)?,
            });
            let spec = |client| ConnectionsSpec { client, server, requests };
            specs.extend(openers.into_iter().map(spec));
        }
        Ok(specs)
    }
}

/// The schedule of a script, and its actions with the steps that they belong to.
fn compile(lines: &[Line]) -> Result<(Schedule, Vec<Doing>)> {
    let text: String = lines.iter().map(|(_, line)| format!("{line}\n")).collect();
    let compiled = highwater_scenario::compile(&text);
    let line = |number: u32| &lines[number as usize - 1];
    let refused = |found: &Diagnostic| {
        script::refusal(line(found.start.line), found)
            .or_else(|| script::refusal_of_harmless(lines, found))
    };
    if let Some(error) = compiled.diagnostics.iter().find_map(refused) {
        return Err(error);
    }
    let plan = compiled.plan.expect("a script without errors");
    let schedule = plan.schedule;
    let actions = schedule.actions.iter().cloned().zip(plan.action_lines);
    let doings = actions.map(|(timed, number)| (line(number).0, timed)).collect();
    Ok((schedule, doings))
}

fn node_of(scenario: &Scenario, id: u16) -> Result<NodeId> {
    let cluster = &scenario.cluster;
    let is_there = cluster.brokers.contains(&id) || cluster.controllers.contains(&id);
    let error = || CaseError(format!("node {id}: not in the cluster"));
    is_there.then_some(NodeId(id)).ok_or_else(error)
}

/// How long a broker is busy between the first publication of metadata and the wish to be unfenced:
/// chance, on a real machine, so that the report of a new directory comes before or after it
/// (R8.11). As a rule it is short; beyond the first seeds it takes its time.
fn startup_rest(seed: u64, broker: u16) -> Micros {
    if seed <= SEEDS {
        return Micros::ZERO;
    }
    let chance = (seed.wrapping_mul(0x9e37_79b9) >> 8).wrapping_add(u64::from(broker) * 5);
    Micros::from_millis(chance % 4 * 60)
}
