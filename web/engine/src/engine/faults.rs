//! What a script makes happen to nodes, links and disks, and how the reader's hand changes that.

use super::script::Script;
use crate::msg::DragHandle;
use highwater_protocol::{Micros, Time};
use highwater_scenario::ast::{Action, Content, Ids, Line, NodeRef, Statement};
use highwater_scenario::{Names, Plan, edit, eras};

/// An action of the script on a node, a link or a disk, or an admin command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Fault {
    /// Its line in the script, from 1.
    pub line: u32,
    pub time: Time,
    /// How long it lasts, where the script says so.
    pub length: Option<Micros>,
    /// The time from one start to the next, if it repeats.
    pub every: Option<Micros>,
    pub action: Action,
}

/// The faults of a script and what undoes them, in the order of its lines. Lines for other releases
/// are left out, as they are when it runs.
pub(crate) fn faults(script: &Script) -> Vec<Fault> {
    let read = script.lines_read();
    eras::lines(read).filter_map(fault).collect()
}

fn fault(line: &Line) -> Option<Fault> {
    let Content::Statement(Statement::At { time, action, length }) = &line.content else {
        return None;
    };
    let is_fault = !matches!(
        action.bare(),
        Action::Produce { .. }
            | Action::Rate { .. }
            | Action::Commit { .. }
            | Action::Transaction { .. }
    );
    is_fault.then(|| Fault {
        line: line.number,
        time: Time(time.value.micros),
        length: length.as_ref().map(|length| Micros(length.value.micros)),
        every: action.every().map(|every| every.value.into()),
        action: action.bare().clone(),
    })
}

/// An action in the words of the script.
pub(crate) fn words(plan: &Plan, action: &highwater_sim::Action) -> String {
    Names::new(&plan.schedule).action(action)
}

/// The rolling restart of every broker, in the words of the script.
pub(crate) fn roll(schedule: &highwater_sim::Schedule) -> String {
    format!("roll {}", NodeRef::Brokers(Ids::of(schedule.brokers.iter().map(|it| it.id.0))))
}

/// What an action in the words of the script says, and how long it lasts.
pub(crate) fn read_action(words: &str) -> Option<(Action, Option<Micros>)> {
    let script = highwater_scenario::parse(&format!("at 0s {words}")).0;
    match script.lines.into_iter().next()?.content {
        Content::Statement(Statement::At { action, length, .. }) => {
            Some((action, length.map(|length| Micros(length.value.micros))))
        }
        _ => None,
    }
}

const SHORTEST: Micros = Micros::from_millis(1);

/// The text with one end of a fault at another instant. A fault keeps its length when its start
/// moves.
pub(crate) fn moved(text: &str, grip: DragHandle, time: Time) -> String {
    if !grip.end {
        return edit::set_time(text, grip.line, time);
    }
    let line = text.lines().nth((grip.line as usize).saturating_sub(1)).unwrap_or_default();
    let start = highwater_scenario::parse(line).0.lines.first().and_then(fault);
    let Some(start) = start.map(|fault| fault.time) else { return text.to_owned() };
    let length = if time > start { time.since(start) } else { Micros::ZERO };
    edit::set_length(text, grip.line, Some(length.max(SHORTEST)))
}
