//! Topics that are deleted or grow.

use super::{ask, in_full, on_three, verdict};
use crate::tool::highwater;

#[test]
fn a_deletion_is_no_loss_and_no_outage() {
    let script = on_three(
        "producer p
        consumer c
        at 1s produce p 5
        at 2s delete topic t
        at 3s crash broker 1
        expect leader of t = none
        run 15s",
    );
    ask("run", &script)
        .begins("At the end, broker 1 is down. No acknowledged record was lost")
        .says(&["Writes were not interrupted", "Reads were not interrupted"])
        .says(&["Topic t was deleted with its records", "held ", "t/0 is deleted with its topic"]);
    in_full(&script).lacks("no leader").lacks("No leader was left");
    ask("render -o - --view cluster --at 5s", &script).says(&["deleted<"]).lacks("no leader");
}

#[test]
fn a_producer_that_goes_on_is_stopped_by_the_deletion() {
    let script = on_three(
        "topic other replicas=[2,3]
        producer p topic=t rate=2/s
        at 2s crash broker 1
        at 4s delete topic t
        run 20s",
    );
    let answer = ask("run", &script);
    answer.begins("No write has succeeded").says(&["needed t/0, whose topic was deleted"]);
    answer.lacks("no progress for acks=all");
}

#[test]
fn a_producer_without_acks_stops_sending_to_a_deleted_topic() {
    let script = on_three("producer p acks=0 rate=2/s\nat 2s delete topic t\nrun 10s");
    verdict(&script).says(&["No write has succeeded"]);
}

#[test]
fn offsets_that_go_with_their_topic_are_neither_lost_nor_stuck() {
    let script = on_three(
        "topic __consumer_offsets replicas=[1,2,3]
        producer p topic=t rate=2/s
        consumer c topic=t group.id=g
        at 7s stop producer p
        at 8s delete topic t
        at 12s stop broker 1
        run 30s",
    );
    verdict(&script).lacks("lost its committed offset").lacks("stuck");
}

#[test]
fn duplicates_stay_a_harm_after_the_deletion() {
    let script = on_three(
        "producer p enable.idempotence=false request.timeout.ms=1s
        at 1s produce p 1
        at 2s cut broker 1 -> producer p for 2s
        at 2s produce p 1
        at 8s delete topic t
        expect records duplicated = 1
        run 10s",
    );
    assert_eq!(highwater("run -", &script).status, 0);
}

#[test]
fn added_partitions_can_be_named_at_once() {
    let script = on_three(
        "producer p topic=t rate=2/s
        at 1s grow topic t to 3
        at 1s reassign t/2 [3,1]
        at 2s create topic later
        at 3s grow topic t to 2
        expect replicas of t/2 = [1,3]
        expect isr size of later = 1
        run 5s",
    );
    assert_eq!(highwater("run -", &script).status, 0);
    verdict(&script).says(&["`grow topic t to 2` at 3 s had no effect", "new partitions of t"]);
}

#[test]
fn what_cannot_be_grown_or_deleted_is_an_error() {
    for (lines, words) in [
        ("at 1s grow topic t to 1", "above 1"),
        ("at 1s grow topic t to 70000", "E0309"),
        ("at 1s delete topic unknown", "E0301"),
        ("at 1s delete t", "`topic` or"),
        ("at 1s delete topic __consumer_offsets", "your own topics"),
        ("kafka 2.7\nat 1s delete topic t", "only simulated with KRaft"),
    ] {
        let outcome = highwater("run -", &on_three(lines));
        assert!(outcome.status == 2 && outcome.stderr.contains(words), "{}", outcome.stderr);
    }
}
