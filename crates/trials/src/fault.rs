//! What a trial can leave out.

use highwater_protocol::Time;
use highwater_sim::{Action, ActionKind, Schedule};
use std::collections::BTreeMap;
use std::mem::discriminant;

/// A line of a script that can cause harm: a failure with what undoes it, or an administrator's
/// request. Leaving it out is the same as deleting the line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    /// From 1; `None` for a schedule without its script.
    pub line: Option<u32>,
    pub at: Time,
    /// Indices of the schedule's actions, ascending.
    pub actions: Vec<u32>,
}

impl Fault {
    /// The faults that begin by `end`, in order of time. `lines` has each action's line. Without
    /// it, a fault is all actions of one kind that follow each other at one instant.
    pub fn all(schedule: &Schedule, lines: Option<&[u32]>, end: Time) -> Vec<Fault> {
        let mut faults: Vec<Fault> = Vec::new();
        let mut places: BTreeMap<u32, usize> = BTreeMap::new();
        let mut before = None;
        for (index, timed) in (0..).zip(&schedule.actions) {
            let line = lines.and_then(|lines| lines.get(index as usize)).copied();
            let kind = ((Fault::can_harm(&timed.action) || is_surge(schedule, &timed.action))
                && timed.at <= end)
                .then(|| (timed.at, discriminant(&timed.action)));
            let place = match line {
                Some(line) => places.get(&line).copied(),
                None => faults.len().checked_sub(1).filter(|_| kind.is_some() && kind == before),
            };
            if let Some(place) = place {
                faults[place].actions.push(index);
            } else if kind.is_some() {
                places.extend(line.map(|line| (line, faults.len())));
                faults.push(Fault { line, at: timed.at, actions: vec![index] });
            }
            before = kind;
        }
        faults
    }

    /// Repairs, the usual load and new topics are in every trial.
    pub fn can_harm(action: &Action) -> bool {
        match action.kind() {
            ActionKind::Recovery => action.loses_log_dir(),
            ActionKind::Workload => false,
            _ => !matches!(action, Action::CreateTopic(_)),
        }
    }
}

/// Whether an action adds to the load of a producer that has a steady rate.
fn is_surge(schedule: &Schedule, action: &Action) -> bool {
    let usual = |producer: u16| schedule.producers[usize::from(producer)].interval;
    match *action {
        Action::Produce { producer, .. } => usual(producer).is_some(),
        Action::SetRate { producer, interval: Some(interval), .. } => {
            Some(interval) < usual(producer)
        }
        _ => false,
    }
}
