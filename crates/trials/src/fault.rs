//! What a trial can leave out.

use highwater_protocol::Time;
use highwater_protocol::sorted::SortedMap;
use highwater_sim::{Action, ActionKind, Schedule};

/// A line of a script that can cause harm: a failure with what undoes it, or an administrator's
/// request. Leaving it out is the same as deleting the line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    /// From 1.
    pub line: u32,
    pub at: Time,
    /// Indices of the schedule's actions, ascending.
    pub actions: Vec<u32>,
}

impl Fault {
    /// The faults that begin by `end`, in order of time. `lines` has each action's line.
    pub fn all(schedule: &Schedule, lines: &[u32], end: Time) -> Vec<Fault> {
        let mut faults: Vec<Fault> = Vec::new();
        let mut places: SortedMap<u32, usize> = SortedMap::new();
        for (index, (timed, &line)) in (0..).zip(schedule.actions.iter().zip(lines)) {
            let is_fault = Fault::can_harm(&timed.action) || is_surge(schedule, &timed.action);
            if let Some(&place) = places.get(&line) {
                faults[place].actions.push(index);
            } else if is_fault && timed.at <= end {
                places.insert(line, faults.len());
                faults.push(Fault { line, at: timed.at, actions: vec![index] });
            }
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
