//! A program's members at the one coordinator (R10.14).

use crate::bench::{Bench, ORDERS};
use crate::samples::{self, commit, heartbeat, join, sync};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{JoinGroupRequest, JoinGroupResponse};
use kafka_protocol::protocol::StrBytes;

const BOTH: &[&str] = &["range", "sticky"];

fn coordinator(bench: &mut Bench, asked: i32) -> i32 {
    bench.ask(asked, 3, &samples::find_coordinator(0, 3)).node_id.0
}

fn new_id(bench: &mut Bench, broker: i32) -> StrBytes {
    let response = bench.ask(broker, 5, &join(&"".into(), BOTH, ""));
    assert_eq!(response.error_code, ResponseError::MemberIdRequired.code());
    response.member_id
}

/// The second request starts a rebalance, and the first member then joins it.
fn rebalance(bench: &mut Bench, at: i32, joins: [JoinGroupRequest; 2]) -> [JoinGroupResponse; 2] {
    let socket = bench.connect(at);
    bench.send(socket, 5, &joins[1]);
    assert_eq!(bench.within(100, socket), None);
    [bench.ask(at, 5, &joins[0]), bench.response::<JoinGroupRequest>(socket, 5)]
}

/// A stable group of two in generation 2, with its coordinator and its members.
fn group() -> (Bench, i32, [StrBytes; 2]) {
    let mut bench = Bench::new(ORDERS);
    let at = coordinator(&mut bench, 1);
    let one = new_id(&mut bench, at);
    assert_eq!(bench.ask(at, 5, &join(&one, BOTH, "")).protocol_name, Some("range".into()));
    bench.ask(at, 3, &sync((&one, 1), &[(&one, "all")]));
    let two = new_id(&mut bench, at);
    let [leader, other] =
        rebalance(&mut bench, at, [join(&one, BOTH, ""), join(&two, &["sticky"], "")]);
    assert_eq!((leader.generation_id, leader.protocol_name), (2, Some("sticky".into())));
    assert_eq!((leader.members.len(), other.members.len(), other.leader), (2, 0, one.clone()));
    bench.ask(at, 3, &sync((&one, 2), &[(&one, "left"), (&two, "right")]));
    assert_eq!(bench.ask(at, 3, &sync((&two, 2), &[])).assignment, "right");
    (bench, at, [one, two])
}

#[test]
fn a_member_needs_a_known_id_and_an_assignor_in_common() {
    let (mut bench, at, [one, _]) = group();
    let strange = bench.ask(at, 5, &join(&"".into(), &["roundrobin"], ""));
    assert_eq!(strange.error_code, ResponseError::InconsistentGroupProtocol.code());
    let unknown = bench.ask(at, 5, &join(&"made-up".into(), BOTH, ""));
    assert_eq!(unknown.error_code, ResponseError::UnknownMemberId.code());
    let stale = bench.ask(at, 3, &heartbeat((&one, 1)));
    assert_eq!(stale.error_code, ResponseError::IllegalGeneration.code());
    assert_eq!(bench.ask(at, 3, &heartbeat((&one, 2))).error_code, 0);
    bench.end();
}

#[test]
fn only_a_changed_subscription_starts_a_rebalance() {
    let (mut bench, at, [one, two]) = group();
    assert_eq!(bench.ask(at, 5, &join(&two, &["sticky"], "")).generation_id, 2);
    let joins = [join(&one, BOTH, ""), join(&two, &["sticky"], "gave up a partition")];
    let [leader, _] = rebalance(&mut bench, at, joins);
    assert_eq!(leader.generation_id, 3);
    assert_eq!(leader.members[1].metadata, "gave up a partition");
    bench.end();
}

#[test]
fn members_assignments_and_offsets_survive_the_coordinator() {
    let (mut bench, old, [one, two]) = group();
    assert_eq!(bench.ask(old, 8, &commit((&one, 2), 7)).topics[0].partitions[0].error_code, 0);
    bench.act(&format!("crash broker {old}"));
    bench.pass(5_000);
    let new = coordinator(&mut bench, old % 3 + 1);
    assert_ne!(new, old);
    assert_eq!(bench.ask(new, 3, &heartbeat((&one, 2))).error_code, 0);
    assert_eq!(bench.ask(new, 3, &sync((&two, 2), &[])).assignment, "right");
    let own = bench.ask(new, 7, &samples::committed(7)).topics.remove(0).partitions.remove(0);
    assert_eq!((own.committed_offset, own.metadata), (7, Some("note".into())));
    bench.end();
}
