//! Brief names for what was done to the cluster: "crash 1", "cut 2↔3".

use crate::frame::Frame;
use crate::names::Names;
use crate::picture::parts::Parts;
use crate::scale::length_label;
use crate::signs::{is_fault, is_recovery};
use crate::words::listed;
use highwater_protocol::{NodeId, PartitionChange, Time, order};
use highwater_sim::schedule::{ClientVerb, Endpoint, LinkSpec, ProgramAction, Rack, Values};
use highwater_sim::{Action, ActionKind, ActionTarget};
use highwater_words::{ChartTexts, Wordings};

/// A storm of actions needs no endless tooltip.
const LINES_MAX: usize = 20;

/// The actions at one place of the time axis.
pub(in crate::charts) struct Fault {
    pub actions: Vec<(Time, u32)>,
    pub is_harmful: bool,
    /// Whether it is behind the verdict's harm.
    pub is_cause: bool,
    /// The later rounds of a repeated line are not.
    pub is_named: bool,
    pub texts: Wordings,
    /// The gravest action, and what it was done to.
    pub verb: String,
    pub target: String,
    pub note: String,
}

/// Whether the run has an action with a name.
pub(in crate::charts) fn exist(frame: &Frame) -> bool {
    frame.names.schedule.actions.iter().any(|it| named(frame, &it.action, "").is_some())
}

/// Those within the window. Actions less than `apart` microseconds after another join it.
pub(in crate::charts) fn within(frame: &Frame, apart: u64) -> Vec<Fault> {
    let (Names { history, schedule, .. }, axis) = (frame.names, frame.picture.axis);
    let mut places: Vec<Vec<(Time, u32)>> = Vec::new();
    for (time, index, _) in
        history.actions.iter().filter(|it| (axis.from..=frame.end).contains(&it.0))
    {
        let name =
            schedule.actions.get(*index as usize).and_then(|it| named(frame, &it.action, ""));
        match places.last_mut() {
            _ if name.is_none() => {}
            Some(last) if time.since(last[0].0).0 <= apart => last.push((*time, *index)),
            _ => places.push(vec![(*time, *index)]),
        }
    }
    let mut all = Vec::from_iter(places.into_iter().map(|actions| fault(frame, actions)));
    name_repeats_once(frame, &mut all);
    all
}

/// The partition's elections so far, to stand among its faults.
pub(in crate::charts) fn elections(frame: &Frame) -> Vec<Fault> {
    let changes = frame.partition.map_or(&[][..], |own| own.changes_until(frame.end));
    let election = |pair: &[(Time, _, PartitionChange)]| {
        let (before, after) = (pair[0].2.registration.leader, pair[1].2.registration.leader);
        let leader = after.filter(|_| after != before)?;
        let note = highwater_words::flow(frame.options.language).elected(&leader.to_string());
        Some(Fault {
            actions: vec![(pair[1].0, 0)],
            is_harmful: false,
            is_cause: false,
            is_named: true,
            texts: note.clone().into(),
            verb: frame.words.election.to_owned(),
            target: leader.to_string(),
            note,
        })
    };
    changes.windows(2).filter_map(election).collect()
}

/// The first round of a repeated line has its name. The others have only their ticks.
fn name_repeats_once(frame: &Frame, all: &mut [Fault]) {
    let (schedule, mut named_already) = (frame.names.schedule, Vec::new());
    let causes = all.iter().filter(|it| it.is_cause).flat_map(|it| &it.actions);
    let causes = Vec::from_iter(causes.filter_map(|it| schedule.repeat_of(it.1)));
    for fault in all {
        let (index, mut lines) = (fault.actions[0].1, fault.actions.iter());
        let Some(repeat) = schedule.repeat_of(index) else { continue };
        let action = &schedule.actions[index as usize].action;
        if !lines.all(|it| schedule.repeat_of(it.1) == Some(repeat)) {
            continue;
        }
        let is_repair = is_recovery(action) && !is_recovery(&repeat.first[0].action);
        if named_already.contains(&repeat) || is_repair && !fault.is_harmful {
            fault.is_named = false;
            continue;
        }
        named_already.push(repeat);
        fault.is_cause |= causes.contains(&repeat);
        // It may be another broker in each round.
        let role = schedule.roles_of(index).first().map(|(role, _)| frame.names.role(role));
        let name = role.and_then(|role| named(frame, action, role));
        let name = name.unwrap_or_else(|| fault.texts[0].clone());
        let every = frame.words.name_every(&name, &length_label(repeat.every));
        fault.texts = Wordings::from_iter([every, name]);
    }
}

fn fault(frame: &Frame, actions: Vec<(Time, u32)>) -> Fault {
    let (names, words) = (frame.names, frame.words);
    let (mut kinds, mut lines) = (Vec::<(String, Vec<&Action>)>::new(), Vec::new());
    let is_cause = |index: u32| frame.account.is_some_and(|account| account.is_harmful(index));
    let causes = actions.iter().filter(|it| is_cause(it.1));
    let causes = Vec::from_iter(causes.map(|it| &names.schedule.actions[it.1 as usize].action));
    for (time, index) in &actions {
        let action = &names.schedule.actions[*index as usize].action;
        let verb = named(frame, action, "").unwrap_or_default();
        match kinds.iter_mut().find(|kind| kind.0 == verb) {
            Some(kind) => kind.1.push(action),
            None => kinds.push((verb, vec![action])),
        }
        if lines.len() < LINES_MAX {
            let [said, name] = names.action(action, &[]);
            let said = if is_silence(frame, action) { words.falls_silent(&name) } else { said };
            lines.push(words.happens_at(&frame.time_text(*time), &said));
        }
    }
    // Too many for one name: the causes get their own.
    for (verb, own) in std::mem::take(&mut kinds) {
        let is_counted = targets(names, &own).starts_with('×');
        let parts: (Vec<_>, Vec<_>) = own.iter().partition(|it| is_counted && causes.contains(it));
        let parts = [parts.0, parts.1].into_iter().filter(|it| !it.is_empty());
        kinds.extend(parts.map(|own| (verb.clone(), own)));
    }
    order::sort_by_key(&mut kinds, |(_, own)| {
        let is_cause = own.iter().any(|action| causes.contains(action));
        (!is_cause, own[0].kind() != ActionKind::Crash, !is_fault(own[0]))
    });
    let each = kinds.iter().filter_map(|(_, own)| named(frame, own[0], &targets(names, own)));
    let each: Vec<String> = each.collect();
    let mut texts =
        Wordings::from_iter(each.iter().cloned().reduce(|all, next| listed(words, all, next)));
    if each.len() > 1 {
        texts.extend([words.and_more(&each[0], &(each.len() - 1).to_string()), each[0].clone()]);
    }
    let (verb, gravest) = kinds.swap_remove(0);
    Fault {
        is_cause: !causes.is_empty(),
        is_named: true,
        actions,
        is_harmful: is_fault(gravest[0]) || causes.contains(&gravest[0]),
        texts,
        verb,
        target: targets(names, &gravest),
        note: lines.join("\n"),
    }
}

/// Logs don't say why a process wrote nothing.
fn is_silence(frame: &Frame, action: &Action) -> bool {
    frame.observed.is_some() && matches!(action, Action::Pause(_))
}

fn has_sample(frame: &Frame, producer: u16) -> bool {
    let program = frame.names.schedule.program();
    matches!(program.and_then(|it| it.values.get(usize::from(producer))), Some(Values::Sample(_)))
}

/// `None` for what the charts show anyway: records and transactions.
fn named(frame: &Frame, action: &Action, target: &str) -> Option<String> {
    use Action::*;
    let text = match action {
        _ if is_silence(frame, action) => ChartTexts::falls_silent,
        // A test changes the rate of its input often, and the faults need the room.
        SetRate { producer, .. } if has_sample(frame, *producer) => return None,
        SetRate { .. } if frame.parts.is_some_and(|it| it != Parts::ALL) => return None,
        Crash(_) | Client(_, ClientVerb::Crash) | Program(ProgramAction::Crash) => {
            ChartTexts::name_crash
        }
        PowerLoss(_) => ChartTexts::name_power,
        Stop(_) | Client(_, ClientVerb::Stop) | Program(ProgramAction::Stop) => {
            ChartTexts::name_stop
        }
        Start(_) | Client(_, ClientVerb::Start) | Program(ProgramAction::Start) => {
            ChartTexts::name_start
        }
        Restart { .. } => ChartTexts::name_restart,
        Pause(_) | Client(_, ClientVerb::Pause) | SetConsuming { on: false, .. } => {
            ChartTexts::name_pause
        }
        Resume(_) | Client(_, ClientVerb::Resume) | SetConsuming { .. } => ChartTexts::name_resume,
        Program(ProgramAction::Pause) => ChartTexts::name_pause,
        Program(ProgramAction::Resume) => ChartTexts::name_resume,
        Program(ProgramAction::Await(_)) => return None,
        Program(own) => return Some(own.to_string()),
        Client(_, ClientVerb::Commit) => ChartTexts::name_commit,
        Wipe(_) => ChartTexts::name_wipe,
        LoseTail { .. } | DeleteShutdownFile(_) => ChartTexts::name_damage,
        FailLogDir { .. } => ChartTexts::name_fail,
        ReplaceLogDir { .. } => ChartTexts::name_replace,
        FillDisk { .. } => ChartTexts::name_fill,
        FreeDisk { .. } => ChartTexts::name_free,
        Cut(_) | CutConnections(_) => ChartTexts::name_cut,
        Slow(..) | SlowDisk(..) | SlowBroker(..) | SlowConsumer(..) if is_fault(action) => {
            ChartTexts::name_slow
        }
        Heal(_) | HealConnections(_) | HealAll | Slow(..) | SlowDisk(..) | SlowBroker(..)
        | SlowConsumer(..) => ChartTexts::name_heal,
        Throttle(_) | SetTopicConfig { .. } | SetClusterConfig { .. } => ChartTexts::name_set,
        SetRate { .. } => ChartTexts::name_rate,
        Reassign { .. } => ChartTexts::name_move,
        CreateTopic(_) => ChartTexts::name_create,
        DeleteTopic(_) => ChartTexts::name_delete,
        GrowTopic { .. } => ChartTexts::name_grow,
        ElectLeaders { .. } => return Some(frame.words.election.to_owned()),
        // A role that nobody had changed nothing.
        Produce { .. } | Client(..) | Aimed(_) => return None,
    };
    Some(text(frame.words, target).trim().to_owned())
}

/// Whether these are all the links from some ends to some others.
fn is_bundle(links: &[LinkSpec]) -> bool {
    let first = links[0];
    let starts = links.iter().filter(|it| it.to == first.to);
    let ends = links.iter().filter(|it| it.from == first.from);
    let mut all =
        starts.flat_map(|a| ends.clone().map(|b| LinkSpec { from: a.from, to: b.to, ..first }));
    all.clone().count() == links.len() && all.all(|link| links.contains(&link))
}

/// What some actions of one kind are done to: `1,2`, `rack a`, `3↔1,2`.
fn targets(names: Names, actions: &[&Action]) -> String {
    let nodes: Vec<NodeId> = actions.iter().filter_map(|it| it.node()).collect();
    let racks = Rack::made_of(&names.schedule.environment.racks, &nodes);
    let are_all_in = |racks: &Vec<&Rack>| {
        actions.iter().all(|action| match action {
            Action::Client(client, _) => racks.iter().any(|it| it.clients.contains(client)),
            _ => action.node().is_some(),
        })
    };
    if let Some(racks) = racks.filter(are_all_in) {
        return names.words.rack(&Vec::from_iter(racks.iter().map(|it| &*it.name)).join(","));
    }
    let link = |action: &Action| match action.target() {
        ActionTarget::Link(link) => Some(link),
        ActionTarget::Connections(connections) => Some(connections.link()),
        _ => None,
    };
    let list = |all: &mut dyn Iterator<Item = String>| {
        let distinct = order::distinct(all.map(|it| (it.len(), it)));
        let distinct = Vec::from_iter(distinct.into_iter().map(|it| it.1));
        if distinct.len() > 4 { format!("×{}", distinct.len()) } else { distinct.join(",") }
    };
    let links: Vec<LinkSpec> = actions.iter().filter_map(|it| link(it)).collect();
    if links.len() == actions.len() && is_bundle(&links) {
        let ends = |end: fn(&LinkSpec) -> Endpoint| {
            list(&mut links.iter().map(|it| names.endpoint(end(it))))
        };
        return ends(|it| it.from) + if links[0].both { "↔" } else { "→" } + &ends(|it| it.to);
    }
    list(&mut actions.iter().map(|action| match (action, action.node()) {
        (_, Some(node)) if names.schedule.voters.contains(&node) => {
            names.schedule.node_id(node).to_string()
        }
        (_, Some(node)) => names.endpoint(Endpoint::Node(node)),
        (Action::Client(client, _), _) => names.endpoint((*client).into()),
        _ => names.action(action, &[])[1].clone(),
    }))
}
