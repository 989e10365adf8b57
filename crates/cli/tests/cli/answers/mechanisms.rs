//! The links of a story that are easy to leave out: what began a wait, and which records had which
//! fate.

use super::stories::with_minimum;
use super::{ask, in_full};

#[test]
fn a_hurried_roll_has_its_steps() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 5s roll brokers 1..3 wait=1s
        run 40s",
    );
    ask("why", script).says(&[
        "t/0 had no leader",
        "Broker 3 had been stopped while broker 1 was out of the ISR",
        "only when the last one is back in sync",
    ]);
}

#[test]
fn a_small_delay_builds_a_queue() {
    let script = &with_minimum(
        "producer p rate=100/s record.size=1kB
        at 5s slow broker 1 <-> broker 2 latency=700ms for 20s
        run 40s",
    );
    ask("why", script).says(&["a delay of 700 ms", "Broker 2 was in the ISR, and acks=all waits"]);
    ask("advise --all", script).says(&["batch.size"]);
}

#[test]
fn a_producer_without_acks_sends_into_a_dead_connection() {
    let script = &with_minimum(
        "producer p acks=0 rate=8/s
        at 5s power-loss broker 1 for 25s
        run 45s",
    );
    ask("why --all", script)
        .says(&["went on sending", "Broker 2 led", "was started"])
        .lacks("kept trying");
    ask("advise", script).says(&["acks=all"]).lacks("Also: no leader");
}

#[test]
fn a_write_to_zookeeper_holds_the_partition() {
    let script = "kafka 2.3
        topic t replicas=[2,1,3]
        producer p acks=1 rate=8/s
        at 5s cut broker 2 <-> zookeeper for 35s
        run 50s";
    ask("why --all", script).says(&["writing another ISR to ZooKeeper", "partition's lock"]);
}

#[test]
fn a_removed_member_repeats_records_when_it_wakes() {
    let script = &with_minimum(
        "producer p rate=8/s
        consumer a group.id=g session.timeout.ms=10s
        consumer b group.id=g session.timeout.ms=10s
        at 12s pause consumer a for 30s
        run 60s",
    );
    in_full(script).says(&["records again", "again: offsets"]);
    ask("advise --all", script).says(&["session.timeout.ms=45s"]).lacks("session.timeout.ms=6s");
}

#[test]
fn a_new_member_begins_a_rebalance() {
    let script = &with_minimum(
        "producer p rate=8/s
        consumer a group.id=g
        consumer b group.id=g
        consumer c group.id=g from 20s
        at 12s crash consumer b
        run 70s",
    );
    ask("why --all", script).says(&["Consumer c had joined", "rebalance waited for consumer b"]);
}

#[test]
fn a_reset_skips_more_than_retention_deleted() {
    let script = "brokers 1..3 log.retention.check.interval.ms=2s
        topic t replicas=[1] retention.ms=10s segment.ms=3s
        producer p rate=8/s
        consumer a group.id=g
        at 10s stop consumer a for 35s
        run 60s";
    ask("why", script).says(&[
        "retention.ms (10 s) deleted",
        "latest skipped the rest too",
        "below offset 295",
        "Offset 80 was not in the log",
        "offset 385",
    ]);
}

#[test]
fn a_transaction_can_be_given_more_time() {
    let script = &with_minimum(
        "producer p transactional.id=x transaction.timeout.ms=5s
        at 2s begin transaction p
        at 2s produce p 9
        at 25s commit transaction p
        run 40s",
    );
    ask("why --all", script).says(&["raises the producer's epoch"]);
    ask("advise --all", script).says(&["were aborted", "Prevents it: transaction.timeout.ms=60s"]);
}

#[test]
fn the_coordinators_log_has_its_own_minimum() {
    let script = &with_minimum(
        "cluster transaction.state.log.min.isr=3
        producer p transactional.id=x rate=8/s
        at 6s stop broker 3 for 20s
        run 40s",
    );
    ask("why --all", script).says(&["(transaction.state.log.min.isr)"]);
    ask("advise --all", script).says(&["transaction.state.log.min.isr=2"]);
}

#[test]
fn zookeeper_gives_new_sessions_after_a_restart() {
    let script = "kafka 2.7
        topic t replicas=[1,2,3]
        producer p rate=8/s
        at 4s crash zookeeper for 15s
        at 8s crash broker 1
        run 60s";
    ask("why", script).says(&["which ZooKeeper began anew"]).lacks("last heartbeat");
}

#[test]
fn a_cut_off_member_changes_no_leader_and_is_removed() {
    let script = &with_minimum(
        "producer p rate=8/s
        consumer a group.id=g
        at 8s cut consumer a <-> all for 55s
        run 80s",
    );
    ask("why --all", script)
        .says(&["couldn't reach the leader", "had removed consumer a after session.timeout.ms"]);
}

#[test]
fn a_leader_that_writes_to_zookeeper_cannot_commit() {
    let script = "kafka 2.3
        topic t replicas=[2,1,3]
        producer p acks=all rate=8/s
        at 4s cut zookeeper <-> all for 35s
        at 9s crash broker 3
        run 60s";
    ask("why --all", script).says(&["partition's lock"]).lacks("could have committed");
}

#[test]
fn a_leader_without_its_followers_can_be_stopped() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 5s cut broker 1 <-> brokers 2..3 for 50s
        run 70s",
    );
    ask("advise --all", script).says(&["stop broker 1 at 10 s"]);
}

#[test]
fn a_second_producer_waits_for_the_id() {
    let script = &with_minimum(
        "producer p transactional.id=x rate=20/s
        producer q transactional.id=x rate=20/s from 15.2s
        run 30s",
    );
    ask("why", script).says(&["Producer q claimed the same"]).lacks("can't tell");
    ask("advise", script).says(&["transactional.id=x-"]);
}

#[test]
fn offsets_in_a_transaction_wait_for_both_coordinators() {
    let script = &with_minimum(
        "topic u replicas=[2,3,1]
        producer p rate=30/s topic=t
        consumer a topic=t group.id=g auto.offset.reset=earliest process.time=20ms
        producer o topic=u input=a transactional.id=o
        at 15s crash broker 2
        run 35s",
    );
    in_full(script).says(&["broker.session.timeout.ms"]).lacks("can't tell");
}

#[test]
fn one_more_replica_keeps_the_placement() {
    let script = "brokers 1..3
        topic t partitions=3 replication.factor=1
        producer p rate=8/s
        at 5s crash broker 2 for 40s
        run 60s";
    ask("advise --json", script).says(&["replication.factor=3", "replicas=[["]);
}

#[test]
fn an_upgrade_is_no_cure_for_a_single_replica() {
    for more in ["", "consumer b group.id=audit\nconsumer c group.id=mail"] {
        let script = format!(
            "kafka 2.8
            brokers 1..3 offsets.topic.replication.factor=1
            topic orders replicas=[1,2,3]
            producer web acks=all rate=10/s
            consumer a group.id=billing
            {more}
            at 10s stop broker 2
            run 90s"
        );
        let answer = ask("advise --all", &script);
        answer.says(&["Prevents it: give __consumer_offsets 3 replicas"]).lacks("Kafka 4");
    }
}

#[test]
fn a_new_process_registers_before_the_next_check() {
    let script = "brokers 1..3
        topic t replicas=[3,1,2]
        producer p rate=8/s
        at 15s crash broker 3 for 5s
        run 35s";
    ask("why --all", script)
        .says(&["broker.session.timeout.ms (9 s) ran out at 23.8 s.", "refused to register"]);
}

#[test]
fn a_member_that_had_committed_everything_reads_on_after_a_cut() {
    let script = &with_minimum(
        "producer p rate=10/s
        consumer a group.id=g enable.auto.commit=false
        consumer b group.id=g enable.auto.commit=false
        at 20.05s cut consumer a <-> all for 50s
        run 90s",
    );
    ask("why", script).says(&["Consumer a went on"]).lacks("had got further");
}

#[test]
fn a_deposed_leader_holds_the_producer_until_its_timeout() {
    let script = &with_minimum(
        "producer p rate=8/s
        at 6s cut broker 1 <-> controller
        run 60s",
    );
    ask("why --all", script).says(&[
        "request.timeout.ms (30 s) ran out",
        "Broker 2 became the leader",
        "without a heartbeat",
    ]);
}

#[test]
fn a_reassignment_that_ends_an_outage_is_its_remedy() {
    let script = "brokers 1..3
        topic t replicas=[1,2] min.insync.replicas=2
        producer p rate=8/s
        at 5s crash broker 2
        at 35s reassign t/0 [1,3]
        run 50s";
    ask("why --all", script).says(&["Until the administrator ran"]).lacks("no smaller without");
}

#[test]
fn a_stop_without_a_handover_names_its_setting() {
    let script = "brokers 1..3 controlled.shutdown.enable=false
        topic t replicas=[1,2,3]
        producer p rate=8/s
        at 5s stop broker 1
        run 30s";
    ask("why", script).says(&["controlled.shutdown.enable=false"]);
    ask("advise --all", script).says(&["Prevents it: controlled.shutdown.enable=true"]);
}

#[test]
fn a_poll_that_outlasts_its_transaction_is_a_loop() {
    let script = &with_minimum(
        "topic u replicas=[2,3,1]
        producer p topic=t rate=5/s
        consumer a topic=t group.id=g process.time=80ms
        producer o topic=u input=a transactional.id=o transaction.timeout.ms=5s
        at 10s produce p 280
        run 120s",
    );
    ask("why", script)
        .says(&["transaction.timeout.ms (5 s)", "max.poll.records (500)", "stuck in a loop"])
        .lacks("can't tell");
    ask("advise", script).says(&["max.poll.records=50"]);
}

#[test]
fn a_timeout_of_the_leader_is_not_the_clients() {
    let script = &with_minimum(
        "producer p client=librdkafka request.timeout.ms=2s rate=8/s
        at 5s pause broker 3 for 7s
        run 20s",
    );
    ask("why --all", script).says(&["REQUEST_TIMED_OUT"]).lacks("after socket.timeout.ms");
}

#[test]
fn a_cure_of_one_harm_is_offered_for_another() {
    let script = &with_minimum(
        "topic u replicas=[2,1]
        topic __transaction_state replicas=[2,3] min.insync.replicas=2
        producer p topic=t rate=8/s
        consumer a topic=t group.id=g
        producer o topic=u input=a transactional.id=o
        at 10s stop broker 3 for 25s
        run 50s",
    );
    ask("advise", script).says(&["__transaction_state"]).lacks("Nothing that was tried");
}
