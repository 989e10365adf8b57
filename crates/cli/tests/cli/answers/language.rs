//! What is said of roles, of repeated lines, and of a consumer that becomes slow.

use super::{ask, verdict};

const CLUSTER: &str = "topic orders replicas=[1,2,3]\nproducer web acks=all rate=10/s\n";
const MEMBER: &str = "consumer audit group.id=billing auto.offset.reset=earliest";

fn assert_says(answer: &str, words: &str) {
    assert!(answer.contains(words), "no `{words}` in:\n{answer}");
}

#[test]
fn a_story_names_the_broker_and_its_role() {
    let lines = "at 5s restart broker 1\nat 30s crash leader of orders/0\nrun 60s";
    assert_says(&ask("why", &format!("{CLUSTER}{lines}")).0, "The leader, broker 2, was down");
    let cut = "at 10s cut coordinator of group billing <-> all for 30s";
    let story = ask("why --all", &format!("{CLUSTER}{MEMBER}\n{cut}")).0;
    assert_says(&story, "broker 3, which had been replaced as group coordinator");
}

#[test]
fn a_restart_of_a_client_is_told_as_one() {
    let story = |who| ask("why", &format!("{CLUSTER}{MEMBER}\nat 10s restart {who}\nrun 30s")).0;
    assert_says(&story("producer web"), "Producer web was killed and restarted");
    assert_says(&story("consumer audit"), "Consumer audit restarted");
}

#[test]
fn a_role_that_nobody_had_is_in_the_verdict_and_the_story() {
    let script = "topic t replicas=[1]\nproducer p rate=5/s
at 5s crash broker 1 for 25s\nat 20s pause leader of t/0 for 5s\nrun 60s";
    let said = "`pause leader of t/0` at 20 s had no effect, because no broker was the leader then";
    assert_says(&verdict(script).0, said);
    assert_says(&ask("why", script).0, said);
}

#[test]
fn a_role_in_the_list_at_the_other_end_of_its_link_is_passed_over() {
    let script = |others| format!("{CLUSTER}at 5s cut leader of orders/0 <-> {others} for 5s");
    for command in ["run", "compare"] {
        let answer = ask(command, &script("all brokers")).0;
        assert!(!answer.contains("leader of orders/0"), "{answer}");
        assert!(!answer.contains("No effect"), "{answer}");
    }
    assert_says(&verdict(&script("broker 1")).0, "<-> broker 1` at 5 s had no effect");
}

#[test]
fn a_fault_that_only_moves_the_role_is_no_cause() {
    let script = |who| {
        format!(
            "topic t replicas=[1,2,3]\nproducer p acks=all rate=10/s\nat 2s stop broker 1 for 1s
at 30s cut producer p <-> {who} for 20s\nrun 60s"
        )
    };
    let line = "The harm is no smaller without line 3.";
    assert_says(&ask("why --all", &script("leader of t/0")).0, line);
    assert!(!ask("why --all", &script("broker 2")).0.contains(line));
}

#[test]
fn a_repeated_line_is_one_row_and_its_cure_leaves_nothing_of_it() {
    let script = format!("{CLUSTER}at 5s pause broker 3 for 12s every 30s\nrun 2m");
    let story = ask("why", &script).0;
    assert_says(&story, "4 times, for 33 s in all. Until its session expired");
    assert_eq!(story.matches("nothing could be committed").count(), 1, "{story}");
    assert!(!ask("advise --all", &script).0.contains("resume broker 3"));
}

#[test]
fn the_cure_of_a_repeated_fault_on_a_role_names_the_brokers_that_had_it() {
    let script = format!("{CLUSTER}at 5s pause leader of orders/0 for 12s every 30s\nrun 2m");
    let advice = "Find out why brokers 1 and 2 pause, and cure that. Writes aren't held up then.";
    assert_says(&ask("advise", &script).0, advice);
}

#[test]
fn a_slow_consumer_is_named_whether_it_recovers_or_not() {
    let story = |end| {
        let slow = "at 10s slow consumer audit process.time=2s";
        ask("why", &format!("{CLUSTER}{MEMBER}\n{slow} {end}\nrun 60s")).0
    };
    let over = story("for 30s");
    assert_says(&over, "fell behind");
    assert_says(&over, "10–40 s  Consumer audit could handle 0.5 records a second (2 s each)");
    assert!(!story("\nat 30s stop consumer audit").contains("still slow"));
    let lasting = story("");
    assert_says(&lasting, "fell behind");
    assert_says(&lasting, "Find out why consumer audit is slow");
}
