//! What a script expects of consumer groups.

use super::{Check, Observed};
use crate::Subject;
use crate::ast::Measure;
use highwater_protocol::FactId;
use highwater_protocol::program::CAN_CONNECT;
use highwater_sim::Ledger;

/// The groups that it is about, by id.
fn selected<'a, T>(check: &Check<'_>, all: &'a [T]) -> &'a [T] {
    match check.subject {
        Subject::Group(id) => all.get(usize::from(id)..=usize::from(id)).unwrap_or_default(),
        _ => all,
    }
}

pub(super) fn observe(check: &Check<'_>) -> Observed {
    if let Subject::ProgramGroup(index) = check.subject {
        let own = if CAN_CONNECT { of_program(check, index) } else { None };
        return own.map_or(Observed::None, Observed::Number);
    }
    let (history, time) = (check.run.history(), check.time());
    let (groups, sums) = (selected(check, &history.groups), selected(check, &check.outcome.groups));
    let partitions = groups.iter().flat_map(|group| &group.partitions);
    let partitions = partitions.filter(|own| check.is_within(own.partition));
    let values: Vec<i64> = match check.measure {
        Measure::Skipped => {
            let program = check.of_program().map(|(skipped, _)| skipped);
            sums.iter().map(|own| own.skipped as i64).chain(program).collect()
        }
        Measure::Repeated => sums.iter().map(|own| own.repeated as i64).collect(),
        Measure::Written => sums.iter().map(|own| own.written as i64).collect(),
        Measure::WrittenAgain => sums.iter().map(|own| own.written_again as i64).collect(),
        Measure::Unwritten => sums.iter().map(|own| own.unwritten as i64).collect(),
        Measure::Processed if check.at.is_none() => {
            sums.iter().map(|own| own.processed as i64).collect()
        }
        Measure::Processed => {
            groups.iter().map(|own| own.processed.at(time).unwrap_or(0)).collect()
        }
        Measure::CommittedOffset => partitions.filter_map(|own| own.committed_at(time)).collect(),
        Measure::Lag => partitions.filter_map(|own| own.lag(history, time)).collect(),
        _ => {
            let rebalances = groups.iter().flat_map(|group| &group.rebalances);
            vec![rebalances.filter(|(start, _)| *start <= time).count() as i64]
        }
    };
    // Without a commit there is neither an offset nor a lag.
    let is_unknown = values.is_empty() && !check.measure.counts_records_of_groups();
    if is_unknown { Observed::None } else { Observed::Number(values.iter().sum()) }
}

/// The lag or the committed offset of a program's group.
fn of_program(check: &Check<'_>, index: u16) -> Option<i64> {
    let schedule = check.run.schedule();
    let name = &schedule.program()?.expected_groups[usize::from(index)];
    let (id, _) = schedule.program_groups().find(|(_, own)| own == name)?;
    let own = check.run.history().program_group(id, check.time(), |it| check.is_within(it))?;
    Some(if check.measure == Measure::Lag { own.lag } else { own.committed })
}

/// Where a member's position was set, before records were first skipped or repeated.
pub(super) fn decisive(check: &Check<'_>, ledger: &Ledger) -> Option<FactId> {
    selected(check, &ledger.groups).iter().find_map(|group| match check.measure {
        Measure::Skipped => Some(group.skipped.first()?.start.fact),
        Measure::Repeated | Measure::WrittenAgain => Some(group.repeated.first()?.start.fact),
        _ => None,
    })
}
