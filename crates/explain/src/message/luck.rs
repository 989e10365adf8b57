//! Where a run was lucky, in words.

use highwater_protocol::Micros;

use super::figures::{count, duration};
use super::{Names, harms, join};
use crate::Diagnosed;
use crate::luck::{Layout, Luck, Variation};

/// What the trial changed and what happened then, in one or two sentences.
pub fn sentence(diagnosed: &Diagnosed, names: &Names) -> Option<String> {
    let (luck, t) = (diagnosed.luck.as_ref()?, highwater_words::luck(names.lang));
    let harm = &harms::clause(&luck.harm, names.lang);
    let trial = &match luck.variation {
        Variation::Broker { from, to } => t.other_broker(&names.node(to), &names.node(from), harm),
        Variation::Shift(shift) => {
            let length = &duration(Micros(shift.unsigned_abs()));
            let faults = &t.faults(&count(luck.faults));
            if shift < 0 { t.earlier(faults, length, harm) } else { t.later(faults, length, harm) }
        }
    };
    let layout = match (luck.layout, luck.variation) {
        (Some(Layout::OnlyReplica(id)), Variation::Broker { to, .. }) => {
            t.only_replica(names.partition(id), &names.node(to))
        }
        (Some(Layout::WeakAcks), _) => t.weak_acks.to_owned(),
        _ if luck.is_ordinary => return Some(trial.clone()),
        _ => return Some(join(t.lucky, trial)),
    };
    let has_harm = diagnosed.assessment.first_kind().is_some();
    Some(join(&if has_harm { t.not_worse(&layout) } else { t.lucky_with(&layout) }, trial))
}

/// What to write into the script to see that trial.
pub(crate) fn offer(luck: &Luck, names: &Names) -> String {
    let t = highwater_words::luck(names.lang);
    let lines = luck.lines.iter().map(|(number, line)| t.line(line, &number.to_string()));
    t.offer(&names.list(lines.collect()))
}
