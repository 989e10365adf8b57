//! Consumer groups, clients that fail, retention and transactions. Each script in `groups/` and
//! `transactions/` says what it shows, and expects it.

use highwater_scenario::{compile, expect};
use highwater_sim::{Recording, Run};
use std::path::Path;

#[test]
fn scripts_with_groups_do_what_they_expect() {
    check_scripts("tests/groups");
}

#[test]
fn scripts_with_transactions_do_what_they_expect() {
    check_scripts("tests/transactions");
}

/// They follow `TransactionsTest` and `TransactionsBounceTest`, with partitions in place of topics.
#[test]
fn scripts_after_kafkas_own_tests_do_what_they_expect() {
    check_scripts("tests/kafka-tests");
}

fn check_scripts(folder: &str) {
    let mut problems = String::new();
    for entry in Path::new(env!("CARGO_MANIFEST_DIR")).join(folder).read_dir().unwrap() {
        let path = entry.unwrap().path();
        let (name, text) = (path.file_name().unwrap(), std::fs::read_to_string(&path).unwrap());
        let compiled = compile(&text);
        if compiled.diagnostics.is_empty() == text.contains("It is warned of") {
            problems += &format!("{name:?}: {:?}\n", compiled.diagnostics);
        }
        let Some(plan) = compiled.plan else { continue };
        assert!(!plan.expectations.is_empty(), "{name:?}");
        let mut run = Run::checking(plan.schedule.clone(), Recording::History);
        run.finish();
        for failed in expect::check(&plan.expectations, &run).iter().filter(|it| !it.holds) {
            problems += &format!("{name:?}: {}: {}\n", failed.text, failed.observed);
        }
        assert_eq!(run.violations(), [], "{name:?}");
        let mut bare = Run::recording(plan.schedule, Recording::Outcome);
        bare.finish();
        assert_eq!((bare.outcome(), bare.trace().hash), (run.outcome(), run.trace().hash));
    }
    assert!(problems.is_empty(), "\n{problems}");
}

/// R10.1, R10.2: only the partitions with a group exist, under their real numbers.
#[test]
fn unused_partitions_of_the_offsets_topic_cost_nothing() {
    let script = "topic orders\nconsumer a group.id=billing\nconsumer b group.id=audit\nrun 1s";
    let run = Run::new(compile(script).plan.unwrap().schedule);
    let partitions = run.history().partitions.iter().map(|it| (it.topic.0, it.index));
    assert_eq!(partitions.collect::<Vec<_>>(), [(0, 0), (1, 5), (1, 9)]);
    assert!(run.partitions().skip(1).all(|it| it.replicas.len() == 3));
}

/// Settings of groups and of retention change nothing where they have no effect.
#[test]
fn a_script_without_groups_or_old_records_runs_as_without_their_settings() {
    let hash = |cluster: &str, topic: &str, consumer: &str| {
        let script = format!(
            "cluster num.partitions=2 {cluster}\ntopic orders replication.factor=3 {topic}\n\
             producer web rate=50/s\nconsumer a {consumer}\nat 2s crash broker 1 for 3s\nrun 20s"
        );
        let mut run = Run::new(compile(&script).plan.unwrap().schedule);
        run.finish();
        run.trace().hash
    };
    let cluster = "offsets.topic.replication.factor=1 log.retention.hours=1 log.retention.bytes=-1";
    let with = hash(cluster, "retention.ms=-1 segment.bytes=1MB", "max.poll.records=1");
    assert_eq!(with, hash("", "", ""));
}

/// The member repeats 10 records in a second, and goes on with new ones much later.
#[test]
fn a_repeat_ends_with_its_last_record() {
    let script = "topic orders\nproducer web\n\
        consumer a group.id=g commit=never auto.offset.reset=earliest process.time=100ms\n\
        at 5s produce web 10\nat 8s stop consumer a for 1s\nat 30s produce web 10\nrun 35s";
    let mut run = Run::new(compile(script).plan.unwrap().schedule);
    run.finish();
    let ledger = run.ledger();
    let [repeat] = &ledger.groups[0].repeated[..] else { panic!("{:?}", ledger.groups) };
    assert_eq!((ledger.groups[0].processed, repeat.offsets.count()), (30, 10));
    assert_eq!(repeat.times.1.since(repeat.times.0).as_millis(), 900);
}

/// R8.11: whether the only replica leads again with an empty disk is a race, as on real clusters.
#[test]
fn a_wiped_replica_leads_again_by_chance() {
    let leads = |seed: &u64| {
        let script = format!(
            "seed {seed}\ntopic orders replicas=[2]\nat 5s crash broker 2 for 15s\n\
             at 10s wipe broker 2\nrun 40s"
        );
        let mut run = Run::new(compile(&script).plan.unwrap().schedule);
        run.finish();
        run.partitions().all(|partition| partition.leader.is_some())
    };
    let count = (1..=32).filter(leads).count();
    assert!((8..=24).contains(&count), "{count}");
}
