//! What transactions promise: I28, I29.

use crate::outcome::Outcome;
use crate::schedule::{ConsumerSpec, Schedule};
use crate::world::layout::Layout;
use highwater_protocol::PartitionId;
use highwater_protocol::config::{AutoOffsetReset, CommitMode};

/// Whether the schedule's clients do their part for a guarantee.
pub(super) fn applies(schedule: &Schedule, id: &str) -> bool {
    let mut producers = schedule.producers.iter().filter(|it| it.config.transactional_id.is_some());
    let mut groups = schedule.groups().map(|(id, _)| id).filter(|id| schedule.has_output(*id));
    let is_careful = |(index, member): (u16, &ConsumerSpec)| {
        let output = schedule.output_of(index).map(|it| &schedule.producers[it].config);
        output.is_some_and(|it| it.rewind && it.sends_generation && !it.is_replaced)
            && member.config.requires_stable_offsets
            && member.config.commit == CommitMode::Transaction
            && member.config.auto_offset_reset == AutoOffsetReset::Earliest
    };
    match id {
        "I28" => {
            producers.all(|it| it.config.bumps_epochs)
                && schedule.consumers.iter().all(|it| it.config.filters_transactions)
        }
        "I29" => {
            applies(schedule, "I28")
                && !schedule.has_retention()
                && groups.all(|id| schedule.members(id).all(is_careful))
        }
        _ => true,
    }
}

/// What the outcome has that these guarantees rule out, each with the first partition of its topic.
pub(super) fn findings(
    layout: &Layout,
    outcome: &Outcome,
) -> Vec<(&'static str, PartitionId, String)> {
    let first = |topic: u16| PartitionId(layout.topics[usize::from(topic)].first);
    let mut found = Vec::new();
    for (own, spec) in outcome.producers.iter().zip(&layout.schedule.producers) {
        let counts = [(own.lost, "lost"), (own.exposed, "exposed"), (own.hanging, "hanging")];
        for (count, what) in
            counts.into_iter().filter(|it| it.0 > 0 && spec.config.transactional_id.is_some())
        {
            found.push((
                "I28",
                first(spec.topic),
                format!("{count} records of {} are {what}", spec.name),
            ));
        }
    }
    for (own, (id, name)) in outcome.groups.iter().zip(layout.schedule.groups()) {
        if let Some((_, member)) =
            layout.schedule.members(id).next().filter(|_| own.written_again + own.unwritten > 0)
        {
            let what = format!(
                "{name} wrote {} inputs again, and {} not at all",
                own.written_again, own.unwritten
            );
            found.push(("I29", first(member.topic), what));
        }
    }
    found
}
