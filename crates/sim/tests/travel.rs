//! Going from fact to fact, and what an edit leaves as it was.

use crate::common::{finished, recorded};
use crate::random::{Weather, schedules};
use highwater_protocol::{FactId, Micros, NodeId, Time};
use highwater_sim::schedule::TimedAction;
use highwater_sim::series::Series;
use highwater_sim::{Action, Fact, History, Recording, Run, Schedule};
use proptest::prelude::*;

fn chain(all: &[(FactId, Fact)], id: FactId) -> Vec<(FactId, Fact)> {
    let fact = |id: FactId| all.get(id.0 as usize).copied();
    std::iter::successors(fact(id), |(_, of)| fact(of.cause)).take(CHAIN).collect()
}

const CHAIN: usize = 50;

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(12)))]

    /// Goal: every fact is found, kept or not, with its causes and its neighbours.
    #[test]
    fn from_fact_to_fact(
        schedule in schedules(Weather::Stormy),
        samples in prop::collection::vec(any::<u32>(), 6),
    ) {
        let everything = finished(schedule.clone());
        let run = recorded(&schedule, Recording::History);
        let outcome = recorded(&schedule, Recording::Outcome);
        let facts = &everything.trace().facts;
        for unknown in [FactId(facts.len() as u32), FactId::NONE] {
            prop_assert_eq!(run.fact(unknown), None);
        }
        let (id, fact) = facts[samples[0] as usize % facts.len()];
        prop_assert_eq!(outcome.fact(id), Some(fact));
        prop_assert_eq!(run.facts_between(Time(2), Time(1)), []);
        for sample in samples.into_iter().map(|sample| sample as usize % facts.len()).chain([0]) {
            let (id, Fact { time: from, .. }) = facts[sample];
            let causes = chain(facts, id);
            prop_assert_eq!(run.causes(id, 2), &causes[..causes.len().min(2)]);
            prop_assert_eq!(run.causes(id, CHAIN), causes);
            let span = from..=from + Micros::from_millis(400);
            let within = facts.iter().filter(|(_, fact)| span.contains(&fact.time)).copied();
            let found = run.facts_between(*span.start(), *span.end());
            prop_assert_eq!(found, within.collect::<Vec<_>>());
            prop_assert_eq!(run.fact(id), Some(facts[sample].1));
        }
        let kept = run.trace();
        for (id, fact) in kept.facts.iter().take(50) {
            prop_assert_eq!(kept.get(*id), Some(fact));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(12)))]

    /// A look goes on from where the one before it has come to; it sees the same as a first look.
    #[test]
    fn looks_do_not_change_each_other(
        schedule in schedules(Weather::Stormy),
        samples in prop::collection::vec((any::<u32>(), 0..3_u8), 12),
    ) {
        let run = recorded(&schedule, Recording::History);
        let unseen = run.clone();
        for (sample, kind) in samples {
            let fact = FactId(sample % run.trace().count as u32);
            let time = Time(u64::from(sample) % run.now().0);
            let look = |run: &Run| match kind {
                0 => format!("{:?}", run.view_at(time)),
                1 => format!("{:?}", run.fact(fact)),
                _ => format!("{:?}", run.facts_between(time, time)),
            };
            prop_assert_eq!(look(&run), look(&unseen.clone()));
        }
    }
}

/// What a history says of the time before `end`, that instant not included.
fn until(history: &History, end: Time) -> String {
    let series = |series: &Series| -> Vec<(Time, i64)> {
        series.iter().take_while(|(time, _)| *time < end).collect()
    };
    let mut found = String::new();
    for partition in &history.partitions {
        let changes = partition.changes.iter().take_while(|(time, _, _)| *time < end);
        let changes: Vec<_> = changes.collect();
        if changes.is_empty() {
            continue; // It is created later, if at all.
        }
        let min_isr = series(&partition.min_insync_replicas);
        found += &format!("{changes:?} {min_isr:?} {:?}\n", series(&partition.high_watermark));
        for replica in &partition.replicas {
            let states = replica.states.iter().take_while(|(time, _)| *time < end);
            let states: Vec<_> = states.collect();
            let log_end = series(&replica.log_end_offset);
            if !log_end.is_empty() {
                found += &format!("{} {states:?} {log_end:?}\n", replica.broker);
            }
        }
    }
    for producer in &history.producers {
        found += &format!("{:?}", (series(&producer.produced), series(&producer.acknowledged)));
    }
    for consumer in &history.consumers {
        let read = consumer.positions.iter().map(|(_, positions)| series(positions));
        found += &format!("{:?}\n", read.collect::<Vec<_>>());
    }
    found
}

fn facts_until(run: &Run, end: Time) -> &[(FactId, Fact)] {
    let facts = &run.trace().facts;
    &facts[..facts.partition_point(|(_, fact)| fact.time < end)]
}

/// An edit of a schedule that changes nothing before `time`.
fn edited(schedule: &Schedule, time: Time, edit: u8, node: u16) -> Schedule {
    let mut schedule = schedule.clone();
    let later = schedule.actions.partition_point(|timed| timed.at < time);
    let add = |schedule: &mut Schedule, action| {
        schedule.actions.insert(later, TimedAction { at: time, action });
    };
    match edit {
        0 => add(&mut schedule, Action::Crash(NodeId(node))),
        1 => add(&mut schedule, Action::PowerLoss(NodeId(node))),
        2 => add(&mut schedule, Action::Produce { producer: 0, partition: None, count: 7 }),
        3 => add(
            &mut schedule,
            Action::CreateTopic(crate::common::topic("late", vec![vec![NodeId(1)]])),
        ),
        4 => schedule.actions.truncate(later),
        5 => schedule.end = time + Micros(1),
        6 => schedule.actions[later..].iter_mut().for_each(|timed| timed.at += Micros(1_234)),
        _ => schedule.end += Micros::from_secs(1),
    }
    schedule
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(60)))]

    /// Goal: whatever is changed from an instant on leaves all that was before as it was.
    #[test]
    fn a_fork_shares_its_past(
        schedule in schedules(Weather::Stormy),
        time in (0..30_000_000_u64).prop_map(Time),
        (edit, node) in (0..8_u8, 1..4_u16),
        look in any::<u64>(),
    ) {
        let fork = finished(edited(&schedule, time, edit, node));
        let run = finished(schedule);
        prop_assert_eq!(facts_until(&run, time), facts_until(&fork, time));
        prop_assert_eq!(until(run.history(), time), until(fork.history(), time));
        if time > Time::ZERO {
            let look = Time(look % time.0);
            prop_assert_eq!(run.view_at(look), fork.view_at(look));
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(highwater_testing::cases(40)))]

    /// Goal: if the future of a run is changed, it equals a run of the changed schedule.
    #[test]
    fn a_future_can_be_changed(
        schedule in schedules(Weather::Stormy),
        time in (0..30_000_000_u64).prop_map(Time),
        (edit, node) in (0..4_u8, 1..4_u16),
        turning_points in 1..9_u32,
    ) {
        let mut run = Run::checking(schedule.clone(), Recording::History);
        if !run.advance_to(time, turning_points) {
            prop_assert!(run.now() <= time && run.course().turning_points >= turning_points);
        }
        let next = run.now() + Micros(1);
        let edited = edited(&schedule, next, [0, 1, 2, 6][usize::from(edit)], node);
        let past = schedule.actions.len() - run.future().len();
        run.set_future(edited.actions[past..].to_vec());
        run.finish();
        let mut whole = Run::checking(edited, Recording::History);
        whole.finish();
        prop_assert_eq!((run.trace().hash, run.events()), (whole.trace().hash, whole.events()));
        prop_assert_eq!(run.violations(), whole.violations());
        prop_assert_eq!(run.course().hash(), whole.course().hash());
        prop_assert_eq!(run.view_at(time), whole.view_at(time));
    }
}
