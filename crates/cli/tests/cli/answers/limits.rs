//! A known difference from Kafka is named in the verdicts that it can turn, and in no others.

use super::{ask, on_three, verdict};

#[test]
fn a_power_loss_that_takes_old_records_names_the_missing_flush() {
    let script = |second| {
        on_three(&format!(
            "cluster power.loss.takes=all\nproducer p\nat 1s produce p 5
            at {second}s power-loss brokers 1..3 for 5s\nrun 90s"
        ))
    };
    verdict(&script(50)).begins("5 acknowledged records were lost").says(&["Linux flushes"]);
    verdict(&script(10)).begins("5 acknowledged records were lost").lacks("Linux flushes");
}

#[test]
fn a_start_with_large_logs_names_the_missing_recovery() {
    let script = |size, verb| {
        on_three(&format!(
            "producer p rate=100/s record.size={size}\nat 10s {verb} broker 3 for 5s\nrun 40s"
        ))
    };
    verdict(&script("600kB", "crash")).says(&["set log.recovery.rate"]);
    verdict(&script("600kB", "stop")).lacks("log.recovery.rate");
    verdict(&script("1kB", "crash")).lacks("log.recovery.rate");
}

#[test]
fn a_disk_that_was_nearly_full_names_what_is_not_counted() {
    let script = |size| {
        on_three(&format!(
            "cluster disk.size={size} log.retention.ms=1s log.segment.delete.delay.ms=0
            cluster log.retention.check.interval.ms=5s
            producer p record.size=1kB\nat 1s produce p 90\nrun 40s"
        ))
    };
    verdict(&script("100kB")).says(&["% full, without the indexes"]);
    verdict(&script("1MB")).lacks("indexes");
}

#[test]
fn a_setting_that_is_not_simulated_is_named_where_it_can_decide() {
    for (setting, occasion) in [
        ("compression.type=zstd", "cluster disk.size=1GB"),
        ("compression.type=zstd", "network bandwidth=1MB/s"),
        ("socket.connection.setup.timeout.ms=1000", "at 1s cut broker 2 <-> broker 3"),
    ] {
        let script = on_three(&format!("producer p rate=5/s {setting}\nrun 5s\n"));
        verdict(&script).lacks("doesn't simulate");
        let key = setting.split('=').next().unwrap();
        verdict(&(script + occasion)).says(&["doesn't simulate", key]);
    }
}

#[test]
fn an_outage_behind_another_connection_names_the_shared_link() {
    let script = |replicas| {
        format!(
            "brokers 1..3\ntopic big replicas=[1,3]\ntopic small replicas={replicas}
            link broker 1 -> broker 3 bandwidth=50kB/s
            producer p topic=big record.size=900kB\nproducer q topic=small rate=5/s
            at 5s produce p 1\nrun 40s"
        )
    };
    verdict(&script("[3,1]")).says(&["connections share a narrow link"]);
    let racks = script("[3,1]")
        .replace("brokers 1..3", "brokers 1..2 broker.rack=a\nbroker 3 broker.rack=b")
        .replace("broker 1 -> broker 3", "rack a -> rack b");
    verdict(&racks).says(&["connections share a narrow link"]);
    verdict(&script("[3,2]")).lacks("share a narrow link");
}

#[test]
fn a_setting_that_is_not_simulated_keeps_a_run_without_faults_from_green() {
    let script = "topic t cleanup.policy=compact\nproducer p rate=5/s\nrun 5s";
    ask("run --json", script).says(&["\"tone\": \"neutral\""]);
}

#[test]
fn a_coordinators_slow_disk_is_named() {
    let script = |broker, latency| {
        format!(
            "brokers 1..4\ntopic t replicas=[1,2]\ntopic __consumer_offsets replicas=[4]
            producer p rate=5/s\nconsumer c group.id=g
            at 10s slow disk of broker {broker} latency={latency} for 10s\nrun 30s"
        )
    };
    verdict(&script(4, "400ms")).says(&["only some of a coordinator's writes"]);
    verdict(&script(4, "20ms")).lacks("coordinator's writes");
    verdict(&script(3, "400ms")).lacks("coordinator's writes");
}
