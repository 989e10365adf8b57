//! Full disks, long recoveries and throttles.

use super::{ask, on_three, verdict};

fn example(id: &str) -> &'static str {
    highwater_testing::examples::earlier(id).unwrap()
}

#[test]
fn disks_fill_up_one_after_another() {
    let script = example("full-disk");
    verdict(script).says(&[
        "No acknowledged record was lost",
        "full on broker 1",
        "on broker 2",
        "on broker 3",
    ]);
    assert_eq!(super::cause(script, "writes")["settings"][0]["key"], "disk.size");
    ask("advise", script).says(&["Set disk.size", "Set retention.bytes"]);
    ask("render -o -", script).says(&["down, disk full"]);
    ask("render --view cluster --partition orders/0 --at 20s -o -", script)
        .says(&["disk full", "disk 91%"]);
}

#[test]
fn a_run_that_ends_with_full_disks_says_how_to_go_on() {
    verdict(&on_three("cluster disk.size=5kB\nproducer p rate=10/s\nrun 90s")).says(&[
        "No acknowledged record was lost",
        "still out of use",
        "free disk of broker 1",
        "start broker 1",
    ]);
}

#[test]
fn a_full_disk_is_news_even_if_no_client_notices() {
    let script = on_three("at 5s fill disk of broker 2\nrun 30s");
    verdict(&script).begins("A disk was full on broker 2");
    ask("why --all", &script).says(&["left the ISR", "ther files filled a disk of broker 2"]);
}

#[test]
fn a_recovery_starts_over() {
    let script = example("long-recovery");
    ask("why --all", script).says(&[
        "had to recover 8 MB",
        "crashed at 31 s",
        "start over with 8 MB",
    ]);
    ask("advise --all", script).says(&["instead of killing it"]).says(&["segment.bytes=1MiB"]);
    ask("render -o -", script).says(&["starting, recovers 8 MB"]);
}

#[test]
fn only_a_move_whose_lag_grows_never_catches_up() {
    let script = example("throttled-move");
    verdict(script).says(&["broker 3 never catches up", "leader.replication.throttled.rate"]);
    ask("advise", script).says(&["Raise the throttle to 7MB/s."]).lacks("leaving out");
    ask("render -o -", script).says(&["throttled to 1.5 MB/s"]);
    for other in [script.replace("1.5MB/s", "2.1MB/s"), format!("{script}at 58s rate web off")] {
        verdict(&other).says(&["broker 3 is still behind", "held broker 3 back"]).lacks("never");
    }
}

#[test]
fn a_forgotten_throttle_is_no_all_clear() {
    let rest = "producer p rate=10/s record.size=10kB\nat 1s reassign t/0 [1,3,2] throttle=1kB/s
        at 20s stop broker 3 for 40s\nrun 120s";
    verdict(&on_three(rest)).begins("A replica of t/0 was outside the ISR").says(&["never"]);
    ask("advise --all", &on_three(rest)).says(&["Prevents it: remove the throttle of t at 2 s"]);
}

/// The end of a move raises the leader epoch, so that a follower forgets that it has no lag.
#[test]
fn a_throttle_below_one_fetch_a_second_can_stop_writes() {
    let script = "brokers 1..3\ntopic t replicas=[1,2]\nproducer p rate=10/s
        at 20s reassign t/0 [1,3] throttle=1kB/s\nrun 40s";
    verdict(script).begins("Writes stopped").says(&["follower.replication.throttled.rate"]);
    ask("advise --all", script).says(&["Prevents it: raise the throttle to 2MB/s."]);
}

#[test]
fn the_verdict_says_what_is_still_under_way() {
    let script =
        |rest| on_three(&format!("producer p rate=10/s record.size=50kB\n{rest}\nrun 20s"));
    verdict(&script("cluster disk.size=11MB")).says(&["% full, without the indexes"]);
    verdict(&script("cluster disk.size=1TB")).lacks("full");
    verdict(&script("cluster log.recovery.rate=1kB/s\nat 1s crash broker 3 for 1s"))
        .says(&["Broker 3 was still recovering"]);
    verdict(&script("at 5s fill disk of broker 1 for 5s")).lacks("could take effect");
}

#[test]
fn advice_against_a_full_disk_does_not_retain_more() {
    let script = "brokers 1 disk.size=10MB\ntopic t retention.bytes=2MB
        producer p rate=10/s record.size=50kB\nrun 30s";
    ask("advise", script).says(&["retention.bytes=2MB, segment.bytes=2MB"]);
}
