//! A sign for each action, for the page's time line.

use crate::scale::TimeAxis;
use crate::shapes::Glyph;
use highwater_protocol::Time;
use highwater_sim::{Action, ActionKind, ActionTarget, History, Schedule};

/// How an action is drawn; the gravest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Tone {
    Death,
    Fault,
    Mend,
    Order,
    Client,
}

/// The sign of one action, or of several that are too close to show separately.
#[derive(Clone, PartialEq, Debug)]
pub struct ActionSign {
    pub x: f64,
    pub glyph: Glyph,
    /// When each action was carried out, and its place in the schedule.
    pub actions: Vec<(Time, u32)>,
}

/// The signs of the actions carried out within the axis; those nearer than `apart` pixels are one.
pub fn action_signs(
    history: &History,
    schedule: &Schedule,
    axis: &TimeAxis,
    apart: f64,
) -> Vec<ActionSign> {
    let mut signs: Vec<ActionSign> = Vec::new();
    for (time, index, _) in &history.actions {
        if *time < axis.from || *time > axis.to {
            continue;
        }
        let Some(timed) = schedule.actions.get(*index as usize) else { continue };
        let (_, glyph) = look(&timed.action);
        let x = axis.x_of(*time);
        match signs.last_mut() {
            Some(last) if x - last.x < apart => {
                last.glyph = if last.glyph == glyph { glyph } else { Glyph::Disk };
                last.actions.push((*time, *index));
            }
            _ => signs.push(ActionSign { x, glyph, actions: vec![(*time, *index)] }),
        }
    }
    signs
}

pub(crate) fn is_fault(action: &Action) -> bool {
    look(action).0 <= Tone::Fault
}

/// Whether an action ends a failure.
pub fn is_recovery(action: &Action) -> bool {
    action.kind() == ActionKind::Recovery
}

fn look(action: &Action) -> (Tone, Glyph) {
    use ActionTarget::{AllLinks, Connections, Link};
    match action.kind() {
        ActionKind::Crash => (Tone::Death, Glyph::Cross),
        ActionKind::Pause => (Tone::Fault, Glyph::Pause),
        ActionKind::Cut => (Tone::Fault, Glyph::Cut),
        ActionKind::Slowdown => (Tone::Fault, Glyph::Wave),
        ActionKind::DiskFull => (Tone::Death, Glyph::Ring),
        ActionKind::DataLoss => match action {
            Action::FailLogDir { .. } => (Tone::Death, Glyph::Ring),
            _ => (Tone::Fault, Glyph::Ring),
        },
        ActionKind::Stop | ActionKind::Restart => (Tone::Order, Glyph::Square),
        ActionKind::Recovery => match action.target() {
            Link(_) | Connections(_) | AllLinks => (Tone::Mend, Glyph::Link),
            _ if action.loses_log_dir() || matches!(action, Action::FreeDisk { .. }) => {
                (Tone::Mend, Glyph::Ring)
            }
            _ => (Tone::Mend, Glyph::Play),
        },
        ActionKind::Admin => match action {
            Action::ElectLeaders { .. } => (Tone::Order, Glyph::Star),
            _ => (Tone::Order, Glyph::Diamond),
        },
        ActionKind::Workload => (Tone::Client, Glyph::Up),
    }
}
