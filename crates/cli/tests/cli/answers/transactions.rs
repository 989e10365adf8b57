//! Skipped markers, calls that time out, and the guarantees that a library doesn't give.

use super::{ask, verdict};

fn script(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../scenario/tests/transactions");
    std::fs::read_to_string(format!("{folder}/{name}.hw")).unwrap()
}

#[test]
fn a_skipped_marker_is_named_whichever_way_it_ends() {
    let exposed = script("skipped-marker");
    let hidden = include_str!("../../../../scenario/presets/skipped-marker.hw");
    verdict(hidden).says(&["3 acknowledged records were lost", "KAFKA-20734"]);
    ask("why", hidden).says(&["KAFKA-20734", "was an abort"]);
    ask("why", &exposed).says(&["KAFKA-20734", "was a commit"]);
    ask("advise --all", hidden).says(&["Prevents it", "Kafka 4.2"]);
    verdict(&exposed.replace("abort transaction", "commit transaction")).says(&["KAFKA-20734"]);
    ask("why", &script("skipped-marker-42")).lacks("KAFKA-20734");
}

#[test]
fn a_commit_that_waits_is_a_harm() {
    let never = script("commit-never");
    verdict(&never).says(&["since 5", "had not ended"]).lacks("not interrupted");
    ask("why", &never).says(&["__transaction_state"]);
    verdict(&script("commit-blocks")).says(&["TimeoutException"]).lacks("had not ended");
}

#[test]
fn a_backlog_is_no_stall_but_a_cut_is() {
    verdict(&script("busy")).lacks("stalled");
    verdict(&(script("busy") + "at 0s cut consumer c <-> broker 2 for 70s")).says(&["stalled"]);
}

#[test]
fn the_rule_of_a_library_is_the_reason() {
    for (name, words) in [
        ("kafkajs-zombie", "without the member's generation"),
        ("kafka-go-reads-aborted", "even with read_committed"),
        ("spring-after-timeout", "didn't seek back"),
        ("rdkafka-fatal", "every later send fails"),
    ] {
        ask("why --all", &script(name)).says(&[words]).lacks("exactly once");
    }
}

#[test]
fn an_all_clear_says_if_it_rests_on_java() {
    let with = |library| verdict(&script("kafkajs-zombie").replace("kafkajs", library));
    with("franz-go").says(&["exactly once", "rests on the Java client's behaviour", "franz-go"]);
    with("java").says(&["exactly once"]).lacks("rests on");
}

#[test]
fn advice_offers_nothing_that_the_library_lacks() {
    let duplicates = script("kafka-go-dups");
    ask("advise", &duplicates).lacks("enable.idempotence");
    // Sarama waits 30 s for a response.
    let longer = duplicates.replace("kafka-go", "sarama").replace("for 15s", "for 35s");
    ask("advise", &longer).says(&["Producer.Idempotent"]);
    ask("advise", &script("kafka-go-transactions")).lacks("one transaction for");
    ask("advise", &script("kafkajs-zombie")).lacks("max.poll.records");
}

#[test]
fn a_timeout_above_the_limit_is_brought_down() {
    ask("advise", &script("lower-maximum"))
        .says(&["transaction.max.timeout.ms", "Set transaction.timeout.ms=10s"]);
}

#[test]
fn a_commit_that_timed_out_can_still_happen() {
    let script = "topic t replicas=[1]
        topic __transaction_state replicas=[2,3]
        producer p transactional.id=p max.block.ms=5s
        at 1s produce p 3
        at 2s stop broker 3 for 20s
        at 5s commit transaction p
        run 40s";
    verdict(script).says(&["TimeoutException", "committed all the same"]);
}

#[test]
fn a_search_without_a_finding_names_the_skipped_marker() {
    let script = |kafka| format!("kafka {kafka}\ntopic t\nproducer p transactional.id=p rate=1/s");
    let search = |kafka| ask("search --faults pause=1 --schedules 2", &script(kafka));
    search("4.3").says(&["KAFKA-20734"]);
    search("4.2").lacks("KAFKA-20734");
}
