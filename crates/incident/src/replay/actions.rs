//! The actions of a replay: the inferred failures, and what an operator or a timer must have done.

use super::clock::{Clock, written};
use super::stage::{Part, Stage};
use crate::history::faults::{Cause, Fault};
use crate::history::states::State;
use crate::report::Writer;
use crate::time::{Millis, SECOND};
use std::collections::BTreeSet;

/// How long a simulated broker takes from its start until it serves. A real one takes longer.
const STARTUP: Millis = 5 * SECOND / 2;
/// The run goes on for this long after the last change.
const TAIL: Millis = 10 * SECOND;

pub(crate) struct Actions {
    /// Up to the `run` line.
    pub text: String,
    pub clock: Clock,
}

/// Its real time, the action, and a comment.
type Step = (Millis, String, Option<String>);

impl Actions {
    pub(crate) fn of(stage: &Stage, writer: &Writer) -> Actions {
        let faults = stage.incident.faults.iter().copied().chain(earlier_faults(stage));
        let mut steps: Vec<Step> = faults.flat_map(|it| failure(stage, writer, &it)).collect();
        let (incident, t) = (stage.incident, writer.t);
        steps.extend(stage.parts.iter().flat_map(|part| commands(stage, part)));
        steps.sort_by_key(|(time, ..)| *time);
        let changes = stage.parts.iter().flat_map(|part| part.real.changes());
        let changes = changes.filter(|(before, state)| before.whole() != state.whole());
        let times = steps.iter().map(|step| step.0).chain(changes.map(|(_, state)| state.time));
        let cluster = &incident.cluster;
        let timeout = cluster.session_timeout().max(cluster.timeout("replica.lag.time.max.ms"));
        let clock = Clock::new(times.collect(), incident.span.0, (2 * timeout).max(60 * SECOND));
        let mut lines = vec![format!("# {}", t.replay_faults)];
        lines.extend(clock.is_shortened.then(|| format!("# {}", t.replay_shortened)));
        lines.extend(clock.comments());
        lines.push(format!("cluster auto.leader.rebalance.enable=false # {}", t.replay_elections));
        for (time, action, what) in steps {
            let Some(at) = clock.at(time) else { break };
            // Failures aren't known to the millisecond.
            let (at, what) = (written((at + 50) / 100 * 100), what.unwrap_or_default());
            lines.push(format!("at {at} {action} # {} {what}", writer.time(time)));
        }
        lines.push(format!("run {}\n", written((clock.last().1 + TAIL) / SECOND * SECOND)));
        Actions { text: lines.join("\n"), clock }
    }
}

/// A run starts with every replica in sync. So a broker that is in no ISR when the logs begin has
/// to fail before that.
fn earlier_faults(stage: &Stage) -> Vec<Fault> {
    let incident = stage.incident;
    let fault = |node: u32| {
        let own = || stage.parts.iter().filter(|part| part.replicas.contains(&node));
        let is_out = |part: &Part| incident.out_from_the_start(part.real).contains(&node);
        let first = own().map(|part| part.first).min_by_key(|state| state.time)?;
        let has_it = |state: &&State| state.isr.as_ref().is_some_and(|isr| isr.contains(&node));
        let back = own().flat_map(|part| &part.real.states).filter(has_it).map(|it| it.time).min();
        let time = first.time - incident.cluster.session_timeout();
        let fault = Fault::new(node, Cause::Unknown, time, first.place);
        own().all(is_out).then_some(fault.until(back))
    };
    stage.brokers.keys().copied().filter_map(fault).collect()
}

/// The actions that begin and end a failure.
fn failure(stage: &Stage, writer: &Writer, fault: &Fault) -> Vec<Step> {
    let broker = stage.brokers.get(&fault.node).map(|id| format!("broker {id}"));
    let controller = stage.controllers.get(&fault.node).map(|id| format!("controller {id}"));
    // A combined node is named as a broker.
    let processes = || broker.iter().chain(&controller).take(1).cloned().collect();
    let link = |other: &str| broker.iter().map(|own| format!("{own} <-> {other}")).collect();
    let leaders = dropping_leaders(stage, fault);
    let (begin, end, targets): (_, _, Vec<String>) = match fault.cause {
        // The replay's brokers have one log directory, so its failure stops them.
        Cause::Stop | Cause::Disk => ("stop", "start", processes()),
        Cause::Halt | Cause::Crash | Cause::Unknown => ("crash", "start", processes()),
        Cause::Drops(_) | Cause::NoAnswer(_) if broker.is_some() => {
            let others = stage.brokers.keys().copied().filter(|id| *id != fault.node);
            ("cut", "heal", link(&format!("brokers {}", stage.ids(others))))
        }
        Cause::Drops(_) | Cause::NoAnswer(_) | Cause::Silent | Cause::Stall => {
            ("pause", "resume", processes())
        }
        Cause::Lag(_) | Cause::GivesUp if leaders.is_empty() => return Vec::new(),
        Cause::Lag(_) | Cause::GivesUp => ("cut", "heal", link(&format!("brokers {leaders}"))),
        Cause::CutOff if !leaders.is_empty() => ("cut", "heal", link("all")),
        Cause::CutOff if stage.incident.cluster.has_zookeeper => ("cut", "heal", link("zookeeper")),
        Cause::CutOff => ("cut", "heal", link("controller")),
    };
    let back = match end {
        "start" => fault.ready.map(|ready| (ready - STARTUP).max(fault.time + SECOND)),
        _ => fault.end,
    };
    let steps = targets.iter().flat_map(|target| {
        let first = (fault.time, format!("{begin} {target}"), Some(writer.fault(fault).1));
        [first].into_iter().chain(back.map(|back| (back, format!("{end} {target}"), None)))
    });
    steps.collect()
}

/// The leaders that dropped a failed node from an ISR themselves: `1,3`.
fn dropping_leaders(stage: &Stage, fault: &Fault) -> String {
    let span = fault.time..=fault.end.unwrap_or(Millis::MAX);
    let drops =
        stage.parts.iter().flat_map(|part| part.real.changes()).filter(|(before, state)| {
            let drops_it = state.dropped_since(before).any(|id| id == fault.node);
            state.is_by_leader && drops_it && span.contains(&state.time)
        });
    let leaders: BTreeSet<u32> = drops.filter_map(|(_, state)| state.leader.node()).collect();
    stage.ids(leaders)
}

/// Changes that no failure explains: preferred elections and reassignments.
fn commands(stage: &Stage, part: &Part) -> Vec<Step> {
    let command = |(before, state): (&State, &State)| {
        let has_moved = state.leader != before.leader && !state.follows_gap;
        let stays = |old| state.isr.as_ref().is_some_and(|isr| isr.len() > 1 && isr.contains(&old));
        let action = if !state.adding.is_empty() && before.adding.is_empty() {
            let target = state.replicas.as_ref()?.iter().filter(|id| !state.removing.contains(id));
            format!("reassign {} [{}]", part.name, stage.ids(target.copied()))
        } else if has_moved && before.leader.node().is_some_and(stays) {
            format!("elect preferred {}", part.name)
        } else {
            return None;
        };
        Some((state.time, action, None))
    };
    part.real.changes().filter_map(command).collect()
}
