//! Whether a figure's `at` is the moment of its point, or leads up to it.

use super::Choice;
use crate::compile;
use highwater_protocol::{NodeId, Time};
use highwater_sim::ledger::harms::{self, Kind};
use highwater_sim::{Recording, Run};

/// What a reader would call different between two runs. Timing and offsets always differ a little,
/// and risks and waits are only the start of a difference.
#[derive(PartialEq, Eq)]
struct Standing {
    /// For each partition, its leader and its ISR after each change.
    changes: Vec<Vec<(Option<NodeId>, Vec<NodeId>)>>,
    /// How many records each harm has struck.
    harms: Vec<(Kind, u64)>,
}

impl Standing {
    fn of(run: &Run) -> Standing {
        let partitions = run.history().partitions.iter().map(|partition| {
            let after_creation = partition.changes.iter().skip(1).map(|(.., change)| {
                let mut isr = change.registration.isr.clone();
                isr.sort();
                (change.registration.leader, isr)
            });
            after_creation.collect()
        });
        let harms = harms::of(run, &run.ledger()).into_iter().filter(|it| is_final(it.kind));
        Standing {
            changes: partitions.filter(|changes: &Vec<_>| !changes.is_empty()).collect(),
            harms: harms.map(|harm| (harm.kind, harm.amount())).collect(),
        }
    }
}

/// Whether the rest of the run can't undo it.
fn is_final(kind: Kind) -> bool {
    use Kind::*;
    matches!(kind, Lost | Failed | Duplicated | Reordered | Skipped | Missed | Repeated)
}

impl Choice {
    /// Whether the values of a setting have made no difference by `at`, and more happens later.
    /// A figure then plays from there. A choice of actions differs by its actions.
    pub fn is_lead_in(&self, at: Time) -> bool {
        if self.key.is_none() {
            return false;
        }
        let start = |script: &String| {
            let mut run = Run::recording(compile(script).plan?.schedule, Recording::default());
            run.advance_to(at, u32::MAX);
            Some(run)
        };
        let mut runs = Vec::from_iter(self.scripts.iter().filter_map(start));
        let Some(standing) = runs.first().map(Standing::of) else { return false };
        let goes_on = |run: &mut Run| {
            let (end, actions) = (run.schedule().end, &run.schedule().actions);
            actions.iter().any(|action| (at..end).contains(&action.at)) || {
                run.finish();
                Standing::of(run) != standing
            }
        };
        runs.iter().all(|run| Standing::of(run) == standing) && runs.iter_mut().any(goes_on)
    }
}

#[cfg(test)]
mod tests {
    use super::super::choose;
    use super::*;
    use crate::Lang;

    const CALM: &str = "brokers 1..3\ntopic orders replication.factor=3\n\
                        producer web acks=1 rate=100/s\nrun 30s\n";
    const LOSS: &str = "at 5s pause brokers 2..3 for 2s\nat 6s crash broker 1\n";
    const CUT: &str = "at 5s cut broker 3 -> broker 1\n";

    #[test]
    fn an_instant_leads_in_until_the_runs_differ() {
        let lag = "cluster replica.lag.time.max.ms=3s,6s";
        for (actions, choice, millis, is_lead_in) in [
            (LOSS, "web acks=1,all", 0, true),
            (LOSS, "web acks=1,all", 4_000, true),
            (LOSS, "web acks=1,all", 6_000, true),
            (LOSS, "web acks=1,all", 10_000, true),
            (LOSS, "web acks=1,all", 15_000, false),
            (LOSS, "web acks=1,all", 99_000, false),
            (LOSS, "orders replication.factor=1,2,3", 4_500, true),
            (LOSS, "pause brokers 2..3 for 0s,2s", 4_000, false),
            (CUT, lag, 5_500, true),
            (CUT, lag, 10_000, false),
            ("", "web acks=1,all", 4_000, false),
        ] {
            let script = CALM.replace("run", &format!("{actions}run"));
            let chosen = choose(&script, choice, Lang::En).unwrap();
            assert_eq!(chosen.is_lead_in(Time(millis * 1_000)), is_lead_in, "{choice} {millis}");
        }
    }
}
