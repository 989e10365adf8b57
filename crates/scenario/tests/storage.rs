//! Full disks (R8.14), and recovery after an unclean stop (R8.4).

use highwater_protocol::Event;
use highwater_scenario::{compile, expect};
use highwater_sim::{Recording, Run, TraceEvent};

/// Runs a script whose expectations, and Kafka's guarantees, must hold.
#[track_caller]
pub(crate) fn checked(script: &str) -> Run {
    let compiled = compile(script);
    let plan = compiled.plan.unwrap_or_else(|| panic!("{:?}", compiled.diagnostics));
    let mut run = Run::checking(plan.schedule, Recording::History);
    run.finish();
    for found in expect::check(&plan.expectations, &run) {
        assert!(found.holds, "{}: {}\n{script}", found.text, found.observed);
    }
    assert_eq!(run.violations().first(), None);
    run
}

/// The whole second of each event of this name.
pub(crate) fn seconds(run: &Run, name: &str) -> Vec<u64> {
    let facts = run.trace().facts.iter().map(|(_, fact)| fact);
    let own = facts.filter(|it| matches!(it.event, TraceEvent::Node(own) if own.name() == name));
    own.map(|fact| fact.time.0 / 1_000_000).collect()
}

const ALONE: &str = "broker 1\ntopic t replicas=[1]\nproducer p rate=10/s record.size=939\n";

#[test]
fn the_only_copy_survives_a_full_disk() {
    for kafka in ["2.8", "4.3"] {
        let run = checked(&format!(
            "kafka {kafka}\n{ALONE}broker 1 disk.size=50kB
            at 20s start broker 1\nat 30s free disk of broker 1\nat 35s start broker 1\nrun 45s
            expect high watermark of t/0 = 50 at 34s
            expect high watermark of t/0 > 400
            expect acknowledged records lost = 0"
        ));
        assert_eq!(seconds(&run, "broker_halted"), [5, 22], "a start without room fails too");
    }
}

/// R8.13: the disk holds 20 kB of retained records, a segment, and two seconds of deleted ones.
#[test]
fn retention_frees_room_only_after_the_delay() {
    let full = |delay| {
        let run = checked(&format!(
            "{ALONE}broker 1 disk.size=60kB log.retention.bytes=20kB log.segment.bytes=10kB
            broker 1 log.retention.check.interval.ms=1s\n{delay}\nrun 20s"
        ));
        seconds(&run, "disk_full")
    };
    assert_eq!(full(""), [6]);
    assert_eq!(full("broker 1 log.segment.delete.delay.ms=1s"), [0; 0]);
    assert_eq!(full("at 1s set topic t file.delete.delay.ms=0"), [0; 0]);
}

#[test]
fn a_replica_that_has_moved_away_takes_room_until_the_delay_is_over() {
    let full = |second| {
        let run = checked(&format!(
            "brokers 1..2\nbroker 1 disk.size=50kB\ntopic t replicas=[1]\ntopic u replicas=[2]
            producer p topic=t record.size=1kB\nproducer q topic=u record.size=1kB
            at 1s produce p 30\nat 1s produce q 30\nat 5s reassign t/0 [2]
            at {second}s reassign u/0 [1]\nrun 80s"
        ));
        seconds(&run, "disk_full")
    };
    assert_eq!((full(20), full(70)), (vec![20], vec![]));
}

/// R8.1.
#[test]
fn a_power_loss_spares_closed_segments() {
    checked(&format!(
        "{ALONE}broker 1 disk.size=1MB log.segment.bytes=10kB power.loss.takes=all
        at 5550ms power-loss broker 1 for 2s\nrun 30s
        expect acknowledged records lost < 10"
    ));
}

#[test]
fn deleting_other_files_leaves_the_size() {
    let run = checked(&format!(
        "{ALONE}broker 1 disk.size=500kB
        at 5s fill disk of broker 1 for 1s\nat 8s start broker 1\nrun 60s"
    ));
    assert_eq!(seconds(&run, "disk_full"), [5, 50]);
}

const TWO_DIRS: &str = "broker 1 log.dirs=d1,d2\ntopic t replicas=[[1],[1]]\nproducer p rate=10/s
    at 5s fill log dir d2 of broker 1 for 25s\nrun 60s\n";

#[test]
fn a_full_directory_is_offline_until_a_start_with_room() {
    checked(&format!(
        "{TWO_DIRS}expect leader of t/1 = none\nexpect acknowledged records lost = 0"
    ));
    checked(&format!(
        "{TWO_DIRS}at 10s roll broker 1\nat 40s roll broker 1
        expect leader of t/0 = 1 at 9s\nexpect leader of t/1 = none at 9s
        expect leader of t/0 = 1 at 39s\nexpect leader of t/1 = none at 39s
        expect leader of t/1 = 1\nexpect acknowledged records lost = 0"
    ));
}

#[test]
fn a_full_disk_can_still_break() {
    checked(&format!(
        "{TWO_DIRS}at 9s fail log dir d2 of broker 1\nexpect acknowledged records lost = 25"
    ));
}

/// Two logs of 50 kB. Returns the kB of each recovery, and when the logs were last loaded.
fn recovery(rest: &str) -> (Vec<u64>, u64) {
    let run = checked(&format!(
        "broker 1 log.recovery.rate=5kB/s\ntopic t replicas=[[1],[1]]
        producer p rate=20/s count=100 record.size=939\n{rest}\nrun 60s"
    ));
    let sizes = run.history().holdups.iter().filter_map(|(.., event)| match event {
        Event::RecoveryStarted { bytes } => Some(bytes / 1_000),
        _ => None,
    });
    (sizes.collect(), seconds(&run, "log_loaded").pop().expect("it has started"))
}

/// The new process takes its first step at 10 s.
const CRASH: &str = "at 7s crash broker 1 for 1s\n";

#[test]
fn only_an_unclean_stop_needs_recovery() {
    for kafka in ["kafka 2.8", "kafka 4.3"] {
        assert_eq!(recovery(&format!("{kafka}\nat 7s stop broker 1 for 1s")), (vec![], 10));
    }
    assert_eq!(recovery(CRASH), (vec![100], 20));
    let deleted = "at 6s stop broker 1 for 2s\nat 7s delete clean-shutdown file of broker 1";
    assert_eq!(recovery(deleted), (vec![100], 20));
}

#[test]
fn recovery_waits_for_metadata() {
    let alone = format!("{CRASH}at 7s crash controller for 20s\n");
    for more in ["", "at 12s stop broker 1 for 1s"] {
        let (sizes, end) = recovery(&format!("{alone}{more}"));
        assert!(sizes == [100] && end >= 37, "{sizes:?} until {end} s");
    }
}

#[test]
fn a_thread_recovers_one_log_at_a_time() {
    let end = |line: &str| recovery(&format!("{CRASH}{line}")).1;
    assert_eq!(end("kafka 3.9"), 30);
    assert_eq!(end("kafka 3.9\ncluster log.dirs=d1,d2"), 20);
    assert_eq!(end("cluster num.recovery.threads.per.data.dir=8"), 20);
}

#[test]
fn an_interrupted_recovery_starts_over() {
    for verb in ["crash", "stop"] {
        assert_eq!(
            recovery(&format!("{CRASH}at 17s {verb} broker 1 for 1s")),
            (vec![100, 100], 30)
        );
    }
}

#[test]
fn recovery_reads_whole_segments_from_the_checkpoint() {
    let size = |settings: &str| recovery(&format!("{CRASH}cluster {settings}")).0;
    let often = "log.flush.offset.checkpoint.interval.ms=1s";
    assert_eq!(size("log.segment.bytes=20kB"), [100]);
    assert_eq!(size(&format!("log.segment.bytes=20kB {often}")), [20]);
    assert_eq!(size(&format!("log.flush.interval.messages=1 {often}")), [100]);
}
