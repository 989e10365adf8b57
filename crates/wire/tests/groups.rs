//! A program's members at the one coordinator (R10.14).

use crate::bench::{Bench, ORDERS};
use crate::samples::{self, GROUP, OF_ORDERS, commit, heartbeat, join, leave, sync};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::{
    DeleteGroupsRequest, DescribeGroupsRequest, JoinGroupRequest, JoinGroupResponse,
};
use kafka_protocol::protocol::StrBytes;

const BOTH: &[&str] = &["range", "sticky"];

pub(crate) fn coordinator(bench: &mut Bench, asked: i32) -> i32 {
    bench.ask(asked, 3, &samples::find_coordinator(0, 3)).node_id.0
}

/// Crashes the coordinator, and returns the next.
pub(crate) fn fail_over(bench: &mut Bench, old: i32) -> i32 {
    bench.act(&format!("crash broker {old}"));
    bench.pass(5_000);
    let new = coordinator(bench, old % 3 + 1);
    assert_ne!(new, old);
    new
}

pub(crate) fn committed(bench: &mut Bench, at: i32) -> i64 {
    bench.ask(at, 7, &samples::committed(7)).topics[0].partitions[0].committed_offset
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
    let new = fail_over(&mut bench, old);
    assert_eq!(bench.ask(new, 3, &heartbeat((&one, 2))).error_code, 0);
    assert_eq!(bench.ask(new, 3, &sync((&two, 2), &[])).assignment, "right");
    let own = bench.ask(new, 7, &samples::committed(7)).topics.remove(0).partitions.remove(0);
    assert_eq!((own.committed_offset, own.metadata), (7, Some("note".into())));
    bench.end();
}

/// What a real Kafka 4.3.0 answered.
#[test]
fn odd_joins_and_commits_get_kafkas_answers() {
    let mut bench = Bench::new(ORDERS);
    let (at, nobody) = (coordinator(&mut bench, 1), StrBytes::new());
    let untyped = join(&nobody, BOTH, "").with_protocol_type(nobody.clone());
    assert_eq!(bench.ask(at, 3, &untyped).error_code, 23);
    let stranger = commit((&"who".into(), 3), 1);
    assert_eq!(bench.ask(at, 8, &stranger).topics[0].partitions[0].error_code, 22);
    for offset in [-1, -1_001, i64::MAX, 5] {
        bench.ask(at, 8, &commit((&nobody, -1), offset));
        assert_eq!(committed(&mut bench, at), offset);
    }
    // A leader that never syncs is removed, whatever heartbeats it sends (R10.10).
    let leader = bench.ask(at, 3, &join(&nobody, BOTH, "").with_rebalance_timeout_ms(2_000));
    for error in [0, 25] {
        bench.pass(1_500);
        assert_eq!(bench.ask(at, 3, &heartbeat((&leader.member_id, 1))).error_code, error);
    }
    let request = DescribeGroupsRequest::default().with_groups(vec![GROUP]);
    let own = bench.ask(at, 5, &request).groups.remove(0);
    assert_eq!(
        [&*own.group_state, &*own.protocol_type, &*own.protocol_data],
        ["Empty", "consumer", ""]
    );
    bench.end();
}

fn static_join(instance: &'static str) -> JoinGroupRequest {
    join(&"".into(), BOTH, "").with_group_instance_id(Some(instance.into()))
}

/// R10.15.
#[test]
fn a_static_member_returns_without_a_rebalance_and_fences_its_predecessor() {
    let mut bench = Bench::new(ORDERS);
    let at = coordinator(&mut bench, 1);
    let first = bench.ask(at, 5, &static_join("pod")).member_id;
    bench.ask(at, 3, &sync((&first, 1), &[(&first, "all")]));
    let second = bench.ask(at, 5, &static_join("pod"));
    assert_eq!((second.generation_id, &second.leader, second.members.len()), (1, &first, 0));

    let at = fail_over(&mut bench, at);
    let old = heartbeat((&first, 1)).with_group_instance_id(Some("pod".into()));
    let fenced = ResponseError::FencedInstanceId.code();
    assert_eq!(bench.ask(at, 3, &old).error_code, fenced);
    let old = commit((&first, 1), 1).with_group_instance_id(Some("pod".into()));
    assert_eq!(bench.ask(at, 8, &old).topics[0].partitions[0].error_code, fenced);
    assert_eq!(bench.ask(at, 3, &leave(&first, Some("pod"))).members[0].error_code, fenced);

    let third = bench.ask(at, 9, &static_join("pod"));
    assert_eq!((third.skip_assignment, &third.leader), (true, &third.member_id));
    assert_eq!(bench.ask(at, 3, &sync((&third.member_id, 1), &[])).assignment, "all");
    for error in [0, ResponseError::UnknownMemberId.code()] {
        assert_eq!(bench.ask(at, 3, &leave("", Some("pod"))).members[0].error_code, error);
    }
    bench.end();
}

#[test]
fn a_static_member_that_misses_a_rebalance_stays_but_does_not_lead() {
    let mut bench = Bench::new(ORDERS);
    let at = coordinator(&mut bench, 1);
    let silent = bench.ask(at, 5, &static_join("one")).member_id;
    bench.ask(at, 3, &sync((&silent, 1), &[]));
    let next = bench.ask(at, 5, &static_join("two"));
    assert_eq!((next.generation_id, next.members.len(), next.leader), (2, 2, next.member_id));
    bench.end();
}

/// R10.7.
#[test]
fn only_what_no_member_uses_is_deleted_and_it_stays_deleted() {
    for is_whole in [false, true] {
        let mut bench = Bench::new(ORDERS);
        let at = coordinator(&mut bench, 1);
        let delete = |bench: &mut Bench, at| {
            if is_whole {
                let request = DeleteGroupsRequest::default().with_groups_names(vec![GROUP]);
                return bench.ask(at, 2, &request).results[0].error_code;
            }
            let own = bench.ask(at, 0, &samples::delete_offset());
            own.topics.first().map_or(own.error_code, |topic| topic.partitions[0].error_code)
        };
        let unknown = ResponseError::GroupIdNotFound.code();
        assert_eq!(delete(&mut bench, at), unknown);
        bench.ask(at, 8, &commit((&"".into(), -1), 7));
        let member = bench.ask(at, 3, &join(&"".into(), BOTH, OF_ORDERS)).member_id;
        let in_use = match is_whole {
            true => ResponseError::NonEmptyGroup,
            false => ResponseError::GroupSubscribedToTopic,
        };
        assert_eq!((delete(&mut bench, at), committed(&mut bench, at)), (in_use.code(), 7));
        bench.ask(at, 3, &leave(&member, None));
        assert_eq!((delete(&mut bench, at), committed(&mut bench, at)), (0, -1));
        let at = fail_over(&mut bench, at);
        assert_eq!(committed(&mut bench, at), -1);
        assert_eq!(delete(&mut bench, at), if is_whole { unknown } else { 0 });
        bench.end();
    }
}

#[test]
fn a_program_cannot_change_a_group_of_the_script() {
    let mut bench =
        Bench::new(&format!("{ORDERS}consumer c group.id=audit group.instance.id=pod\n"));
    bench.pass(1_000);
    let (at, refused) =
        (coordinator(&mut bench, 1), ResponseError::GroupAuthorizationFailed.code());
    assert_eq!(bench.ask(at, 3, &leave("", Some("pod"))).error_code, refused);
    assert_eq!(bench.ask(at, 0, &samples::delete_offset()).error_code, refused);
    assert_eq!(bench.ask(at, 1, &samples::enter("one")).error_code, refused);
    let request = DescribeGroupsRequest::default().with_groups(vec![GROUP]);
    let member = bench.ask(at, 5, &request).groups.remove(0).members.remove(0);
    assert_eq!(member.group_instance_id, Some("pod".into()));
    bench.end();
}
