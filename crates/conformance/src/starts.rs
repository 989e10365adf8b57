//! What each restarted broker went through, in order.

use crate::case::{Scenario, Step, StepAction};
use crate::schedule::CasePlan;
use highwater_protocol::{Event, NodeId, Time};
use highwater_sim::{Run, TraceEvent};
use serde_json::{Value, json};
use std::ops::Range;

/// For each restart, the stages until the same broker's next one.
pub(crate) fn stages(run: &Run, plan: &CasePlan, scenario: &Scenario) -> Vec<Value> {
    let restarted = |step: &Step| match step.action {
        StepAction::Restart { node } => scenario.cluster.brokers.contains(&node).then_some(node),
        _ => None,
    };
    let steps = || scenario.steps.iter().map(restarted).zip(&plan.step_times);
    let starts = steps().enumerate().filter_map(|(step, (broker, from))| {
        let next = steps().skip(step + 1).find(|(other, _)| *other == broker);
        let stages = between(run, NodeId(broker?), *from..next.map_or(Time::NEVER, |it| *it.1));
        Some(json!({ "step": step, "broker": broker, "stages": stages }))
    });
    starts.collect()
}

fn between(run: &Run, id: NodeId, times: Range<Time>) -> Vec<&'static str> {
    let mut stages = Vec::new();
    for (_, fact) in run.trace().facts.iter().filter(|(_, fact)| times.contains(&fact.time)) {
        let TraceEvent::Node(event) = fact.event else { continue };
        let stage = match event {
            Event::BrokerRegistered { broker } | Event::BrokerNodeCreated { broker }
                if broker == id =>
            {
                "registered"
            }
            Event::RecoveryStarted { .. } if fact.node == id => "recovering",
            Event::LogLoaded { .. }
                if fact.node == id && stages.iter().any(|(_, it)| *it == "recovering") =>
            {
                "recovered"
            }
            Event::BrokerUnfenced { broker } if broker == id => "unfenced",
            _ => continue,
        };
        // A recording dates a registration by when the controller began its batch.
        let linger = run.schedule().controller_config.controller_quorum_append_linger_ms;
        let lingered = if matches!(event, Event::BrokerRegistered { .. }) { linger.0 } else { 0 };
        stages.push((fact.time.0.saturating_sub(lingered), stage));
    }
    stages.sort_by_key(|(time, _)| *time);
    let mut stages: Vec<&str> = stages.into_iter().map(|(_, stage)| stage).collect();
    stages.dedup();
    stages
}
