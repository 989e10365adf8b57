//! When a fault goes to another broker, the lines that undo it go along.

use super::Replacement;
use crate::ast::{
    Action, Ids, Line, LinkVerb, LogDirVerb, NodeRef, ProcessVerb, Script, Statement,
};
use crate::parse::parse;
use highwater_protocol::order;

/// What a later action about the same nodes is to a fault.
enum Sequel {
    /// It needs the fault to be in force, as a wipe needs its broker to be down.
    Within,
    End,
    /// A fault of the same kind. What follows belongs to that one.
    Again,
}

/// What else changes if the broker that begins at the byte `start` is written as `new`, such as
/// `broker 2`. Nothing for a role, which may be another broker by the time of the repair.
pub fn moved_along(script: &Script, start: usize, new: &str) -> Vec<Replacement> {
    let mut all = Vec::from_iter(script.statements().filter_map(|(line, it)| timed(line, it)));
    order::sort_by_key(&mut all, |it| it.time);
    let side = |it: &Timed| it.action.nodes().iter().position(|it| it.span.range().start == start);
    let found = all.iter().enumerate().find_map(|(place, it)| Some((place, side(it)?)));
    let Some(((place, side), new)) = found.zip(brokers(new)) else { return Vec::new() };
    let (fault, mut replacements) = (&all[place], Vec::new());
    let nodes = fault.action.nodes();
    let NodeRef::Brokers(old) = &nodes[side].value else { return Vec::new() };
    let is_in_time = |it: &&Timed| fault.end.is_none_or(|end| it.time < end);
    for later in all[place + 1..].iter().take_while(is_in_time) {
        let Some(sequel) = sequel(fault.action, later.action) else { continue };
        // The other end of a link must be the same too, in either order.
        let mut own = later.action.nodes();
        own.retain(|it| nodes.len() == 1 || *it != nodes[1 - side]);
        let [node] = own[..] else { continue };
        let NodeRef::Brokers(ids) = &node.value else { continue };
        let is_in_release = later.line.era.is_none() || later.line.era == fault.line.era;
        if !is_in_release || !old.iter().all(|id| ids.contains(id)) {
            continue;
        }
        if matches!(sequel, Sequel::Again) {
            break;
        }
        // A line that names the new broker already undoes the fault as it is.
        if !new.iter().all(|id| ids.contains(id)) || ids == old {
            let moved =
                order::distinct(ids.iter().filter(|id| !old.contains(*id)).chain(new.iter()));
            let words = NodeRef::Brokers(Ids::of(moved)).to_string();
            replacements.push(Replacement::new(node.span.range(), words));
        }
        if matches!(sequel, Sequel::End) {
            break;
        }
    }
    replacements
}

/// An action with its start and its end, in microseconds.
struct Timed<'a> {
    line: &'a Line,
    action: &'a Action,
    time: u64,
    end: Option<u64>,
}

fn timed<'a>(line: &'a Line, statement: &'a Statement) -> Option<Timed<'a>> {
    let Statement::At { time, action, length } = statement else { return None };
    let time = time.value.micros;
    Some(Timed { line, action: action.bare(), time, end: length.map(|it| time + it.value.micros) })
}

fn brokers(words: &str) -> Option<Ids> {
    let script = parse(&format!("at 0s crash {words}")).0;
    let (line, statement) = script.statements().next()?;
    match &timed(line, statement)?.action.nodes().first()?.value {
        NodeRef::Brokers(ids) => Some(ids.clone()),
        _ => None,
    }
}

fn sequel(fault: &Action, later: &Action) -> Option<Sequel> {
    use Action::{HealNode, Link, LogDir, Process, SlowBroker, SlowDisk, Space};
    use ProcessVerb::{Crash, Pause, PowerLoss, Resume, Start, Stop, Wipe};
    let ends_if = |ends: bool| Some(if ends { Sequel::End } else { Sequel::Again });
    match (fault, later) {
        (Process { verb: Crash | PowerLoss | Stop, .. }, later) => match later {
            Process { verb: Wipe, .. }
            | Action::DeleteShutdownFile { .. }
            | Action::Truncate { .. } => Some(Sequel::Within),
            Process { verb: verb @ (Start | Crash | PowerLoss | Stop), .. } => {
                ends_if(*verb == Start)
            }
            _ => None,
        },
        (Process { verb: Pause, .. }, Process { verb, .. }) => ends_if(*verb == Resume),
        (Link { verb: LinkVerb::Cut | LinkVerb::Slow, .. }, Link { verb, .. }) => {
            ends_if(*verb == LinkVerb::Heal)
        }
        (LogDir { verb: LogDirVerb::Fail, dir, .. }, LogDir { verb, dir: other, .. })
            if dir == other =>
        {
            ends_if(*verb == LogDirVerb::Replace)
        }
        (Space { fills: true, dir, .. }, Space { fills, dir: other, .. }) if dir == other => {
            ends_if(!fills)
        }
        (SlowDisk { .. }, HealNode { disk: true, .. })
        | (SlowBroker { .. }, HealNode { disk: false, .. }) => Some(Sequel::End),
        (SlowDisk { .. }, SlowDisk { .. }) | (SlowBroker { .. }, SlowBroker { .. }) => {
            Some(Sequel::Again)
        }
        _ => None,
    }
}
