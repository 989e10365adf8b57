//! An unclean election is a cause only if the harm is smaller without it.

use super::ask;

const ONLY_REPLICA_WIPED: &str = "kafka 0.10
    brokers 1..2
    topic jobs replicas=[2]
    producer feed rate=20/s
    consumer worker group.id=workers
    at 20s stop broker 2
    at 24s wipe broker 2
    at 28s start broker 2
    run 70s";

#[test]
fn an_election_that_changes_nothing_is_not_blamed() {
    let with = |setting: &str| ONLY_REPLICA_WIPED.replace("[2]", &format!("[2] unclean.{setting}"));
    let scripts = [with("leader.election.enable=true"), with("leader.election.enable=false")];
    for script in scripts.iter().map(String::as_str).chain([ONLY_REPLICA_WIPED]) {
        ask("why", script).lacks("unclean");
        ask("run", script).lacks("allows unclean").says(&[
            "Group workers skipped 206 records.",
            "The only replica, on broker 2, was emptied.",
            "auto.offset.reset=latest",
        ]);
    }
}

#[test]
fn an_election_that_loses_the_records_is_blamed() {
    let script = "kafka 0.10
        brokers 1..2
        topic jobs replicas=[1,2]
        producer feed acks=all rate=20/s
        at 10s stop broker 2
        at 20s crash broker 1
        at 28s start broker 2
        at 40s start broker 1
        run 70s";
    ask("why", script).says(&["lost", "allows unclean elections by default"]);
}
