//! Failures that are added to a script's own cluster.

use highwater_search::{Finding, Harm, Report, Search, Space, numbers};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::pause::resume;
use std::cell::Cell;
use std::pin::pin;

/// Three brokers and 100 records a second.
fn cluster(producer: &str) -> String {
    format!(
        "brokers 1..3\ntopic orders replicas=[1,2,3] min.insync.replicas=2\n\
         producer web {producer} rate=100/s\nrun 30s\n"
    )
}

fn search(script: &str, faults: &str, schedules: u64) -> Search {
    let budget = faults.parse().expect("a budget");
    let space = Space::around(script, budget).expect("a valid script");
    Search { space, numbers: numbers(1, schedules), findings_max: 1 }
}

fn first(search: &Search, report: &Report) -> Finding {
    search.shrunk(report.findings.first().expect("something is found"))
}

#[test]
fn a_failure_that_exceeds_a_limit_is_found() {
    let script = cluster("acks=all") + "expect write outage of web < 5s\n";
    let search_it = search(&script, "crash=1", 200);
    let found = first(&search_it, &search_it.run(1, |_| {}));
    assert!(matches!(found.harm, Harm::Grave(Kind::WriteLimit, 5_000_000..)), "{found:?}");
    assert!(found.script.contains("crash broker"), "{}", found.script);
    let said = found.sentences(highwater_scenario::Lang::En);
    assert!(said[0].contains("your limit is 5 s"), "{said:?}");
}

#[test]
fn an_outage_that_the_end_cuts_short_is_no_finding() {
    let script = cluster("acks=all") + "expect write outage of web < 60s\n";
    assert_eq!(search(&script, "crash=1", 100).run(1, |_| {}).findings, []);
}

#[test]
fn a_limit_that_the_script_leaves_untested_is_found() {
    let script = cluster("acks=all") + "producer idle\nexpect max latency of idle < 1s\n";
    let search_it = search(&script, "crash=1", 10);
    assert_eq!(first(&search_it, &search_it.run(1, |_| {})).harm, Harm::Undecided);
}

/// With `acks=1` a crash is enough, if it comes right after a burst of records. Without bursts the
/// followers of this cluster are always ready for the next batch.
#[test]
fn one_crash_loses_records_with_acks_1() {
    let script = cluster("acks=1");
    let search_it = search(&script, "crash=1", 1_000);
    let found = first(&search_it, &search_it.run(1, |_| {}));
    assert!(matches!(found.harm, Harm::Grave(Kind::Lost, 1..)), "{found:?}");
    let added: Vec<&str> = found.script.lines().filter(|line| !script.contains(line)).collect();
    assert!(
        matches!(added[..], [burst, crash] if burst.contains("produce web")
        && crash.contains("crash broker 1")),
        "{added:?}"
    );
    assert_eq!(search(&script, "crash=1,burst=0", 200).run(1, |_| {}).findings, []);
}

/// A page searches without threads, and gets the same.
#[test]
fn slices_do_not_change_what_is_found() {
    for acks in ["acks=1", "acks=all"] {
        let search = search(&cluster(acks), "crash=1", 300);
        let mut whole = search.run(1, |_| {});
        whole.findings.iter_mut().for_each(|finding| *finding = search.shrunk(finding));
        let done = Cell::new(0);
        let mut work = pin!(search.run_in_slices(|tried| done.set(tried)));
        let mut slices = 0;
        let report = loop {
            slices += 1;
            if let Some(report) = resume(work.as_mut()) {
                break report;
            }
        };
        assert_eq!(report, whole);
        assert_eq!(done.get(), report.schedules);
        assert!(slices > report.schedules);
    }
}

/// Findings and figures are the same for any number of threads.
#[test]
fn threads_do_not_change_what_is_found() {
    for (acks, schedules) in [("acks=1", 300), ("acks=all", 120)] {
        let search = search(&cluster(acks), "crash=1,pause=1", schedules);
        let alone = search.run(1, |_| {});
        assert_eq!(search.run(3, |_| {}), alone);
        assert_eq!(alone.findings.len(), usize::from(acks == "acks=1"));
    }
}

/// A finding made during a run does the same harm when its script runs from the start.
#[test]
fn findings_are_what_their_scripts_do() {
    let mut search =
        search(&cluster("acks=1"), "crash=1,restart=1,pause=1,cut=1,slow=1,power-loss=1", 400);
    search.findings_max = usize::MAX;
    let report = search.run(2, |_| {});
    assert!(report.findings.len() > 10, "{}", report.findings.len());
    for finding in &report.findings {
        let plan = highwater_scenario::compile(&finding.script).plan.expect("a script");
        let mut run = highwater_sim::Run::new(plan.schedule);
        run.finish();
        let lost = run.outcome().producers.iter().map(|producer| producer.lost).sum();
        assert_eq!(finding.harm, Harm::Grave(Kind::Lost, lost), "{}", finding.script);
    }
}

/// Failed expectations are findings too, and the script's own harm comes first.
#[test]
fn expectations_are_looked_at() {
    let script = cluster("acks=all") + "expect leader of orders/0 = 1\n";
    let search_it = search(&script, "crash=1", 1_000);
    let found = first(&search_it, &search_it.run(1, |_| {}));
    assert_eq!(found.harm, Harm::Unmet("leader of orders/0 = 1".to_owned()));
    let own = script.replace("run 30s", "at 3s crash broker 1\nrun 30s");
    let search_own = search(&own, "crash=1", 1_000);
    let found = first(&search_own, &search_own.run(1, |_| {}));
    assert!(found.adds_nothing());
    assert_eq!(found.script, own);
}

/// A loss that a KIP prevents: found in the release before it, but not in the one after.
fn check_known_loss([old, new]: [&str; 2], script: &str, faults: &str) {
    let of = |release: &str| format!("kafka {release}\n{script}");
    for seed in 0..highwater_testing::cases(4) {
        let mut search_old = search(&of(old), faults, 0);
        search_old.numbers = numbers(seed, 20_000);
        let found = first(&search_old, &search_old.run(2, |_| {}));
        assert!(found.script.lines().filter(|line| line.starts_with("at ")).count() <= 4);
        let fixed = found.script.replace(&format!("kafka {old}"), &format!("kafka {new}"));
        assert_eq!(search(&fixed, faults, 1).run(1, |_| {}).findings, [], "{}", found.script);
    }
    assert_eq!(
        search(&of(new), faults, highwater_testing::cases(500).into()).run(2, |_| {}).findings,
        []
    );
}

/// Leadership soon returns to the preferred replica.
const ZOOKEEPER: &str = "zookeeper tickTime=500ms\n\
    brokers 1..3 zookeeper.session.timeout.ms=2s unclean.leader.election.enable=false \
    leader.imbalance.check.interval.seconds=1s\n\
    topic orders replicas=[1,2,3] min.insync.replicas=2\nrun 30s\n";

/// A producer that doesn't repeat what failed: others write at the same offsets.
const DIVERGED: &str = "producer web acks=all rate=10/s\nexpect diverged of orders/0 = none\n";

/// KIP-101: a follower truncated its log to its own high watermark, then it was elected.
#[test]
fn truncation_to_the_high_watermark_loses_records() {
    let script = format!("{ZOOKEEPER}producer web acks=all rate=100/s retries=100\n");
    check_known_loss(["0.10.2", "0.11"], &script, "crash=2");
}

/// KIP-279: a leader that missed an election is elected again, and the one in between keeps other
/// records at the same offsets. KIP-320's rule is in force, since it prevents other losses.
#[test]
fn fast_elections_let_logs_diverge() {
    let script = format!("feature requests-fenced-by-leader-epoch=on\n{ZOOKEEPER}{DIVERGED}");
    check_known_loss(["1.1", "2.0"], &script, "restart=2,cut=1");
}

/// KIP-320: a follower that heard of no election went on fetching from a leader that had been
/// replaced, had truncated its log, and was elected again.
#[test]
fn a_follower_that_misses_elections_lets_logs_diverge() {
    let script = format!("{ZOOKEEPER}{DIVERGED}");
    check_known_loss(["2.0", "2.1"], &script, "cut=2");
}

/// KIP-966: the last replica in sync lost its power. Others had every committed record, but could
/// not be elected.
#[test]
fn the_last_replica_standing_loses_records() {
    let script = "brokers 1..3 broker.heartbeat.interval.ms=300ms replica.lag.time.max.ms=2s\n\
        controller broker.session.timeout.ms=3s\n\
        topic orders replicas=[1,2,3] min.insync.replicas=2\n\
        producer web acks=all rate=100/s\nrun 30s\n";
    check_known_loss(["4.0", "4.1"], script, "pause=2,power-loss=1");
}

/// Two replicas in one rack lose their unflushed records together; in two racks they don't.
#[test]
fn the_failure_of_a_rack_loses_what_only_it_has() {
    let script = |replicas: &str| {
        format!(
            "brokers 1..2 broker.rack=a\nbroker 3 broker.rack=b\n\
             topic orders replicas={replicas} min.insync.replicas=2\n\
             producer web acks=all rate=10/s\nrun 30s\n"
        )
    };
    let together = search(&script("[1,2]"), "rack=1", 200);
    let found = first(&together, &together.run(1, |_| {}));
    assert!(matches!(found.harm, Harm::Grave(Kind::Lost, 1..)), "{found:?}");
    assert!(found.script.contains("power-loss rack a"), "{}", found.script);
    let apart = search(&script("[1,3]"), "rack=1", 60).run(1, |_| {});
    assert!(apart.findings.is_empty() && apart.covered.elections > 0, "{apart:?}");
}

#[test]
fn a_search_says_if_no_rack_failed() {
    let summary = |script: &str, faults: &str| {
        let search = search(script, faults, 2);
        search.summary(&search.run(1, |_| {}), Default::default()).join(" ")
    };
    let plain = cluster("acks=all");
    assert!(summary(&plain, "rack=1").contains("The script has no racks"));
    assert!(
        summary(&format!("{plain}broker 1 broker.rack=a"), "pause=1")
            .contains("whole rack was not")
    );
    assert!(!summary(&plain, "pause=1").contains("rack"));
}

/// A healthy group that commits offsets without their leader epoch, on a topic that allows unclean
/// elections.
const BARE_COMMITS: &str = "topic __consumer_offsets replicas=[3]
topic orders replicas=[1,2] unclean.leader.election.enable=true
producer web rate=10/s
consumer audit group.id=audit commit.epoch=false auto.offset.reset=earliest
run 60s
";

/// It takes an unclean election, and a member that starts anew from its committed offset.
#[test]
fn a_committed_offset_beyond_what_survived_is_found_to_skip_records() {
    let search = search(BARE_COMMITS, "crash=2", 10_000);
    let report = search.run(2, |_| {});
    let found = first(&search, &report);
    assert!(matches!(found.harm, Harm::Grave(Kind::Skipped, 1..)), "{found:?}");
    let said = found.sentences(highwater_scenario::Lang::En).join(" ");
    assert!(said.contains("committed offset has no leader epoch"), "{said}");
    assert!(
        matches!(report.findings[1].harm, Harm::Grave(Kind::Lost, _)),
        "the loss is reported too"
    );
    let with_epoch = found.script.replace("commit.epoch=false", "commit.epoch=true");
    let again = self::search(&with_epoch, "crash=2", 1);
    let harm = again.finding(again.numbers.start).map(|finding| finding.harm);
    assert!(
        matches!(harm, Some(Harm::Grave(Kind::Lost, _))),
        "with the epoch, nothing is skipped: {harm:?}"
    );
}
