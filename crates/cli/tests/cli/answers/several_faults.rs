//! Rows of runs in which one fault meets another.

use super::{ask, on_three};

#[test]
fn a_request_that_times_out_ends_no_wait_for_replicas() {
    let script = "topic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=10/s
        at 5s power-loss broker 1\nat 25s stop broker 2 for 25s\nrun 70s";
    ask("why", script)
        .says(&["25–50 s", "needed 2 in-sync replicas", "Until broker 2 was started."])
        .lacks("timed out");
}

#[test]
fn a_replica_on_a_failed_disk_is_not_catching_up() {
    let script = "brokers 1..3 log.dirs=d1,d2
        topic t partitions=4 replication.factor=3 min.insync.replicas=2
        producer p rate=40/s keys=40
        at 5s fail log dir d2 of broker 1\nat 30s stop broker 2 for 20s\nrun 70s";
    ask("why", script)
        .says(&["30–50 s", "Broker 2 was down.", "had failed on broker 1."])
        .lacks("catch up with");
}

#[test]
fn a_commit_is_stuck_from_when_it_was_due() {
    let script = "brokers 1..3\ntopic raw partitions=2 replication.factor=3 min.insync.replicas=2
        topic enriched partitions=2 replication.factor=3 min.insync.replicas=2
        producer source topic=raw rate=30/s
        consumer worker topic=raw group.id=enrich auto.offset.reset=earliest commit=transaction \
        isolation.level=read_committed
        producer out topic=enriched input=worker transactional.id=enrich-1
        at 20s crash broker 1 for 20s\nrun 50s";
    ask("why", script).lacks("couldn't commit for 2").says(&["couldn't commit for 8"]);
}

#[test]
fn a_slow_member_that_missed_its_poll_has_that_setting_in_line_two() {
    let script = on_three(
        "producer p rate=20/s
        consumer c group.id=g max.poll.interval.ms=10s max.poll.records=100 commit=after
        at 10s slow consumer c process.time=500ms for 50s\nrun 90s",
    );
    ask("why", &script).line(2).says(&["could handle 2 records", "max.poll.interval.ms (10 s)"]);
}

#[test]
fn a_pause_has_one_row() {
    let script =
        on_three("producer p acks=0 rate=20/s\nat 5s pause broker 1\nat 9s crash broker 1");
    ask("why", &(script + "\nrun 30s"))
        .says(&["broker 1, was paused"])
        .lacks("s  Broker 1 was paused");
}

#[test]
fn the_cost_of_a_later_commit_is_that_records_are_repeated() {
    let script = on_three(
        "producer p rate=10/s
        consumer c group.id=g commit=before process.time=40ms session.timeout.ms=10s
        at 20s produce p 180\nat 23s crash consumer c for 5s\nrun 60s",
    );
    ask("why", &script).says(&["commit=after", "records are repeated"]);
}

#[test]
fn nobody_is_told_to_catch_up_without_a_leader() {
    let script = "brokers 1..3\ntopic t replicas=[2]\nproducer p rate=5/s
        at 5s crash broker 2\nat 8s wipe broker 2\nat 20s start broker 2\nrun 50s";
    ask("advise", script).says(&["Give t 3 replicas"]).lacks("catch up");
}

#[test]
fn a_setting_of_two_clients_is_advised_once() {
    let script = "kafka 3.9\nbrokers 1..3\ntopic t partitions=3 replication.factor=3
        producer p rate=30/s\nconsumer c group.id=g\nat 10s pause broker 2 for 15s\nrun 50s";
    ask("advise", script).says(&["request.timeout.ms=10s"]).lacks("10s and request.timeout.ms");
}

#[test]
fn a_new_leader_lacks_each_record_once() {
    let script = on_three(
        "producer p acks=1 rate=100/s\nat 5s cut broker 1 -> brokers 2,3 for 10s
        at 10s stop broker 1 for 20s\nrun 50s",
    );
    ask("why", &script).begins("50").says(&["became leader without 50"]);
}

#[test]
fn acknowledgements_name_the_isr_of_their_time_and_the_power_loss_has_a_row() {
    let script = "kafka 3.6\nbrokers 1..3 power.loss.takes=all
        topic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=10/s
        at 10s stop broker 3 until 55s\nat 20s crash broker 2 until 60s
        at 35s power-loss broker 1 until 48s\nrun 80s";
    ask("why", script).says(&["0–10 s", "(acks=all)", "10.1–19.9 s", "ISR [1, 2]", "lost power"]);
}

#[test]
fn writes_that_are_in_the_log_failed_for_the_reason_of_their_wait() {
    let script = on_three(
        "producer p rate=10/s request.timeout.ms=10s delivery.timeout.ms=40s
        at 5s crash controller 100 until 65s\nat 10s cut broker 3 <-> broker 1 until 100s
        run 110s",
    );
    let answer = ask("why", &script);
    answer.says(&["in the log all the same"]).line(2).says(&["The controller was down"]);
}

#[test]
fn a_producer_is_fenced_by_the_first_claim() {
    let script = on_three(
        "producer old transactional.id=x\nproducer new transactional.id=x
        at 5s begin transaction old\nat 5s produce old 10\nat 15s restart producer new
        at 27s commit transaction old\nrun 40s",
    );
    ask("why", &script).says(&["0.1 s", "Another process claimed"]).lacks("15 s");
}

#[test]
fn no_request_reaches_a_broker_that_is_down_and_one_write_splits_no_outage() {
    let script = on_three(
        "producer p enable.idempotence=false rate=100/s keys=10
        at 15s cut broker 1 -> producer p for 10s\nat 17s crash broker 1 for 30s\nrun 60s",
    );
    let answer = ask("why", &script);
    answer.begins("Writes stopped for").line(2).says(&["was down"]).lacks("reached broker 1");
}

#[test]
fn duplicates_in_line_one_get_their_own_reason() {
    let script = on_three(
        "topic u replicas=[2,3,1]\nproducer p topic=t rate=40/s
        consumer c topic=t group.id=g session.timeout.ms=10s\nproducer o topic=u input=c
        at 27s crash consumer c for 4s\nat 50s crash broker 2 for 20s\nrun 80s",
    );
    ask("why", &script).begins("Writes of producer p").says(&["written twice", "in two steps"]);
}

#[test]
fn a_static_member_that_restarts_without_harm_keeps_its_place() {
    let script = on_three(
        "producer p rate=10/s\nconsumer c group.id=g group.instance.id=c
        at 10s restart consumer c\nrun 30s",
    );
    ask("why", &script).line(2).says(&["restarted", "A static member doesn't leave"]);
}

#[test]
fn a_consumer_has_not_read_what_lies_before_its_start() {
    let script = "brokers 1..3\ntopic t replicas=[1,2] unclean.leader.election.enable=true
        producer p rate=20/s\nconsumer c group.id=g
        at 3s crash broker 2\nat 18s crash broker 1\nat 22s start broker 2\nrun 50s";
    ask("why", script).says(&["134 processed records", "Consumer c read 134 records"]);
}

#[test]
fn a_leader_that_is_cut_off_from_all_is_no_trouble_of_the_client() {
    let script = on_three(
        "producer p rate=50/s\nconsumer c group.id=g\nat 5s cut broker 1 <-> all for 15s
        at 24s pause consumer c for 4s\nrun 45s",
    );
    ask("why", &script).says(&["couldn't reach the leader"]).lacks("client's trouble");
    ask("why --all", &script.replace("50/s", "50/s acks=1")).lacks("stuck for 7.9 s");
}
