//! Members with a `group.instance.id`.

use super::{ask, verdict};

/// Member a has the id `pod` and the only partition.
fn with_member(settings: &str, rest: &str) -> String {
    format!(
        "brokers 1..3\ntopic t replicas=[1,2,3]\nproducer p rate=2/s
        consumer a group.id=g commit=after group.instance.id=pod {settings}\n{rest}\nrun 25s"
    )
}

#[test]
fn a_group_waits_for_a_stopped_member_and_not_for_a_rebalance() {
    let script = |length| {
        let rest = format!("consumer b group.id=g\nat 10s stop consumer a{length}");
        with_member("session.timeout.ms=10s", &rest)
    };
    let answer = ask("why", &script(" for 5s"));
    answer.says(&["Consumer a was down but kept its partitions", "without a rebalance"]);
    assert_eq!(answer.0.matches("rebalance").count(), 1, "{}", answer.0);
    ask("why", &script("")).says(&["kept its partitions", "Until its session expired"]);
}

#[test]
fn a_shared_id_is_named_and_mended() {
    let script = &with_member("", "consumer b group.id=g group.instance.id=pod from 10s");
    verdict(script)
        .says(&["FENCED_INSTANCE_ID", "joined with the group.instance.id of consumer a"]);
    ask("advise", script).says(&["group.instance.id=pod-a"]);
}

#[test]
fn a_member_that_cannot_return_is_reported_though_it_has_no_partition() {
    let script = &with_member("group.protocol=consumer", "at 10s crash consumer a for 1s");
    verdict(script).says(&["UNRELEASED_INSTANCE_ID", "was still in use"]);
}
