//! Replication throttles.

use crate::storage::{checked, seconds};
use highwater_protocol::Time;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::throttle::{LISTS, RATES, written};
use highwater_scenario::compile;
use highwater_sim::Action;

/// 100 kB a second, in fetches of as much.
const LOAD: &str = "brokers 1..3 replica.fetch.max.bytes=100kB\ntopic t replicas=[1,2]
    producer p rate=5/s record.size=19939\nrun 90s\n";

/// When the move is complete.
fn moved(lines: &str) -> Option<u64> {
    seconds(&checked(&format!("{LOAD}{lines}")), "replica_deleted").pop()
}

/// R3.21.
#[test]
fn followers_in_sync_count_at_the_leader_but_are_not_held_back() {
    for kafka in ["2.4", "4.3"] {
        let at = |rate| {
            moved(&format!(
                "kafka {kafka}\nat 30s reassign t/0 [1,3] throttle={rate}kB/s
                expect high watermark of t/0 >= 449"
            ))
        };
        assert_eq!(at(150), None);
        assert!(at(300).is_some_and(|end| (42..62).contains(&end)), "{:?}", at(300));
    }
}

/// R3.21: 3 MB are missing, and 100 kB a second are left for them.
#[test]
fn a_followers_rate_needs_its_replica_in_the_list() {
    let listed = |list| {
        moved(&format!(
            "cluster follower.replication.throttled.rate=200000\nat 30s reassign t/0 [1,3]
            at 1s set topic t follower.replication.throttled.replicas={list}"
        ))
    };
    assert_eq!(listed("0:1,1:3"), Some(30));
    for list in ["0:3", "[0:2,0:3]", "*"] {
        assert!(listed(list).is_some_and(|end| (54..64).contains(&end)), "{:?}", listed(list));
    }
}

#[test]
fn a_change_takes_effect_during_the_move() {
    let [lists, rates] = [LISTS, RATES].map(|keys| keys.map(ConfigKey::name).join(" "));
    let after =
        |line: &str| moved(&format!("at 30s reassign t/0 [1,3] throttle=1000\nat 50s {line}"));
    for line in [
        format!("unset topic t {lists}"),
        format!("unset brokers 1..3 {rates}"),
        "reassign t/0 [1,3] throttle=1GB/s".to_owned(),
    ] {
        assert!(after(&line).is_some_and(|end| (50..=51).contains(&end)), "{line}");
    }
    assert_eq!(after(&format!("unset cluster {rates}")), None, "the brokers have their own");
}

/// R3.22: of 1 MB.
#[test]
fn a_leader_begins_with_a_burst_and_a_follower_gets_a_fetch_in_each_window() {
    let with = |side, rate| {
        moved(&format!(
            "at 9900ms rate p off\nat 20s reassign t/0 [1,3]\nbroker 3 replica.fetch.max.bytes=400kB
            cluster {side}.replication.throttled.rate={rate}
            at 19s set topic t {side}.replication.throttled.replicas=*"
        ))
    };
    assert_eq!(with("leader", 100_000), Some(20));
    assert_eq!(with("follower", 1), Some(42));
}

/// R3.22: each batch of 50 kB counts as 60 kB. The leader can park a fetch for 500 ms more.
#[test]
fn the_cut_end_of_a_fetch_counts() {
    checked(
        "brokers 1..2 replica.fetch.max.bytes=60kB replica.fetch.backoff.ms=300
        topic t replicas=[1]\nproducer p record.size=50kB\nat 0s produce p 20
        at 4s reassign t/0 [2] throttle=10000\nrun 20s
        expect log end of t/0 on broker 2 = 1 at 9900ms
        expect log end of t/0 on broker 2 = 2 at 15900ms
        expect log end of t/0 on broker 2 = 3 at 17100ms",
    );
}

#[test]
fn a_kafka_without_throttles_moves_at_full_speed() {
    let plan = compile(&format!("kafka 0.9\n{LOAD}at 1s reassign t/0 [1,3] throttle=1")).plan;
    let actions = plan.unwrap().schedule.actions;
    assert!(matches!(&actions[..], [it] if matches!(it.action, Action::Reassign { .. })));
}

/// R3.23.
#[test]
fn the_tool_lists_the_replicas_of_every_move() {
    let run = checked(
        "brokers 1..5\ntopic t replicas=[[1,2],[2,1]]\nat 1s pause broker 3
        at 2s reassign t/0 [1,3] throttle=5\nat 2s reassign t/1 [4,1] throttle=7",
    );
    let configs = run.view().metadata.configs;
    let values =
        |key| written(key, &Vec::from_iter(configs.iter().filter(|it| it.1 == key).map(|it| it.2)));
    assert_eq!(LISTS.map(values), ["0:1,0:2,1:1,1:2", "0:3,1:4"]);
    assert_eq!(RATES.map(values), ["7,7,7,7"; 2]);
}

#[test]
fn what_earlier_releases_ignored_is_no_error() {
    for line in [
        "cluster leader.replication.throttled.rate=fast num.recovery.threads.per.data.dir=0",
        "kafka 0.9\ncluster leader.replication.throttled.rate=1",
        "controller follower.replication.throttled.rate=1 num.recovery.threads.per.data.dir=1",
        "broker 1 leader.replication.throttled.replicas=*",
        "topic u leader.replication.throttled.replicas=all",
        "at 1s set cluster num.recovery.threads.per.data.dir=4",
    ] {
        let compiled = compile(&format!("topic t\n{line}"));
        assert!(compiled.plan.is_some() && !compiled.diagnostics.is_empty(), "{line}");
    }
}

/// R3.2: a response of 10 MiB has room for eleven of the sixty batches.
#[test]
fn a_throttle_holds_over_many_partitions() {
    let run = checked(&format!(
        "brokers 1..3 leader.replication.throttled.rate=1MB/s
        brokers 1..3 follower.replication.throttled.rate=1MB/s
        topic t replicas=[{}] leader.replication.throttled.replicas=* \
        follower.replication.throttled.replicas=*
        producer p record.size=900kB buffer.memory=100MB
        at 1s stop broker 2\nat 10s produce p 60\nat 30s start broker 2\nrun 100s",
        ["[1,2]"; 60].join(",")
    ));
    let copied = |second: u64| -> i64 {
        let ends = run.history().partitions.iter().map(|own| &own.replicas[1].log_end_offset);
        ends.filter_map(|end| end.at(Time(second * 1_000_000))).sum()
    };
    assert_eq!([35, 40, 100].map(copied), [11, 11, 60]);
    assert!(copied(60) < 60);
}

/// R3.2: t/1's batch is beyond the limit of a partition, so it comes only as a response's first.
#[test]
fn a_busy_partition_starves_no_other() {
    for partitions in [2, 9] {
        checked(&format!(
            "brokers 1..2 replica.fetch.max.bytes=10kB
            topic t replicas=[{}]
            network latency=20ms
            producer busy acks=1 rate=1000/s keys=1
            producer large record.size=50kB
            consumer c max.partition.fetch.bytes=10kB
            at 2s produce large {partitions}
            run 5s
            expect acknowledged of large = {partitions}",
            vec!["[1,2]"; partitions].join(",")
        ));
    }
}
