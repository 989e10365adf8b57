//! The reason in short for what happened to a consumer group: the faults, then two reasons at most.

use super::{Causes, Gist, Point};
use crate::why::{Because, Reason};
use highwater_protocol::order;

fn is_key(reason: &&Reason) -> bool {
    use Because::{BehindLogStart, CutBelowPosition, Expired, GoesOnAt, Group, NoResetPolicy};
    matches!(
        reason.because,
        Group(_)
            | Because::Phase(_)
            | Expired { .. }
            | BehindLogStart { .. }
            | CutBelowPosition { .. }
            | GoesOnAt { .. }
            | NoResetPolicy
    )
}

pub(super) fn gist(causes: &Causes<'_>) -> Option<Gist> {
    let mut key: Vec<&Reason> = causes.reasons.iter().filter(is_key).take(2).collect();
    if key.iter().all(|reason| reason.time.is_some()) {
        order::sort_by_key(&mut key, |reason| reason.time);
    }
    let sentence = |reason: &&Reason| {
        let point = Point::Reason(Box::new((*reason).clone()));
        Gist { slow: Vec::new(), ..causes.gist([], point) }
    };
    let faults = Some(causes.all(Point::Nothing)).filter(|it| !it.faults.is_empty());
    let (earlier, later) = (faults.map(Box::new), key.get(1).map(sentence).map(Box::new));
    Some(Gist { earlier, later, ..sentence(key.first()?) })
}
