//! A program's members with `group.protocol=consumer` (R10.13, R10.16 to R10.18).

use crate::bench::{Bench, ORDERS};
use crate::groups::{committed, coordinator, fail_over};
use crate::samples::{self, GROUP, OF_ORDERS, TOPIC, enter, report, with};
use highwater_protocol::random::SplitMix64;
use highwater_wire::Notice;
use kafka_protocol::ResponseError::{self, *};
use kafka_protocol::messages::consumer_group_heartbeat_request::TopicPartitions;
use kafka_protocol::messages::{ConsumerGroupHeartbeatRequest as Heartbeat, *};

/// An assignment of both partitions of `orders`.
const BOTH: &str = "\0\0\0\0\0\x01\0\x06orders\0\0\0\x02\0\0\0\0\0\0\0\x01\0\0\0\0";

/// A cluster in which `orders` has two partitions, and the coordinator.
struct Group(Bench, i32);

/// The member's epoch, and the partitions of each topic if the response has an assignment.
type Told = Result<(i32, Option<Vec<Vec<i32>>>), ResponseError>;

fn told(epoch: i32, topics: &[&[i32]]) -> Told {
    Ok((epoch, Some(topics.iter().map(|numbers| numbers.to_vec()).collect())))
}

impl Group {
    fn new() -> Group {
        let script = ORDERS.replace("replicas=[1,2,3]", "partitions=2 replication.factor=3");
        let mut bench = Bench::new(&script);
        let at = coordinator(&mut bench, 1);
        Group(bench, at)
    }

    fn beat(&mut self, request: &Heartbeat) -> Told {
        let response = self.0.ask(self.1, 1, request);
        let topics = response.assignment.map(|own| own.topic_partitions.into_iter());
        let topics = topics.map(|all| all.map(|own| own.partitions).collect());
        let error = ResponseError::try_from_code(response.error_code);
        error.map_or(Ok((response.member_epoch, topics)), Err)
    }

    /// A heartbeat of a member that has these partitions of `orders`.
    fn owning(&mut self, request: Heartbeat, numbers: &[i32]) -> Told {
        let id = self.0.ask(self.1, 12, &samples::metadata("orders")).topics[0].topic_id;
        let owned = with!(TopicPartitions { topic_id: id, partitions: numbers.to_vec() });
        self.beat(&request.with_topic_partitions(Some(vec![owned])))
    }

    fn commit(&mut self, member: &'static str, epoch: i32, number: i32) -> Option<ResponseError> {
        let mut request = samples::commit((&member.into(), epoch), 7);
        request.topics[0].partitions[0].partition_index = number;
        let response = self.0.ask(self.1, 9, &request);
        ResponseError::try_from_code(response.topics[0].partitions[0].error_code)
    }

    /// The partitions that each member is described with.
    fn described(&mut self) -> Vec<Vec<i32>> {
        let request = with!(ConsumerGroupDescribeRequest { group_ids: vec![GROUP] });
        let members = self.0.ask(self.1, 1, &request).groups.remove(0).members.into_iter();
        let topics = members.map(|own| own.assignment.topic_partitions.into_iter());
        topics.map(|all| all.flat_map(|own| own.partitions).collect()).collect()
    }

    fn listed(&mut self) -> String {
        let own = self.0.ask(self.1, 5, &ListGroupsRequest::default()).groups.remove(0);
        format!("{} {}", own.group_type, own.group_state)
    }
}

#[test]
fn a_partition_moves_once_its_owner_has_given_it_up_even_across_a_failover() {
    let mut group = Group::new();
    assert_eq!(group.beat(&enter("one")), told(1, &[&[0, 1]]));
    assert_eq!(group.beat(&enter("two")), told(2, &[]));
    assert_eq!(group.beat(&report("one", 1)), told(1, &[&[0]]));
    assert_eq!(group.beat(&report("one", 1)), Ok((1, None)));
    assert_eq!(group.described(), [vec![0, 1], vec![]]);
    let lacks_topics = report("one", 1).with_rebalance_timeout_ms(10_000);
    assert_eq!(group.owning(lacks_topics, &[0, 1]), Ok((1, None)));
    assert_eq!(group.beat(&report("two", 2)), Ok((2, None)));
    group.1 = fail_over(&mut group.0, group.1);
    assert_eq!(group.listed(), "consumer Reconciling");
    assert_eq!(group.owning(report("one", 1), &[0]), Ok((2, None)));
    assert_eq!(group.beat(&report("two", 2)), told(2, &[&[1]]));
    assert_eq!(group.listed(), "consumer Stable");
    assert_eq!(group.owning(report("one", 1), &[0, 1]), Err(FencedMemberEpoch));
    group.0.end();
}

/// R10.4.
#[test]
fn an_old_epoch_commits_only_what_its_member_has_had_since() {
    let mut group = Group::new();
    assert!(group.beat(&enter("one")).and(group.beat(&enter("two"))).is_ok());
    assert_eq!(group.owning(report("one", 1), &[0]), told(2, &[&[0]]));
    assert_eq!(group.beat(&report("two", -1)), Ok((-1, None)));
    assert_eq!(group.beat(&report("one", 2)), told(3, &[&[0, 1]]));
    assert_eq!(group.owning(report("one", 1), &[0]), Err(FencedMemberEpoch));
    let stale = Some(StaleMemberEpoch);
    for (epoch, number, error) in [(1, 0, None), (1, 1, stale), (3, 1, None), (4, 0, stale)] {
        assert_eq!(group.commit("one", epoch, number), error, "{epoch}, {number}");
    }
    assert_eq!(group.commit("two", 2, 1), Some(UnknownMemberId));
    let mut fetch = samples::committed(9);
    (fetch.groups[0].member_id, fetch.groups[0].member_epoch) = (Some("one".into()), 2);
    assert_eq!(group.0.ask(group.1, 9, &fetch).groups[0].error_code, StaleMemberEpoch.code());
    group.0.end();
}

/// R10.16.
#[test]
fn a_static_member_is_replaced_only_after_it_has_left() {
    let mut group = Group::new();
    let mut beat = |own: Heartbeat| group.beat(&own.with_instance_id(Some("pod".into())));
    assert_eq!(beat(enter("one")), told(1, &[&[0, 1]]));
    assert_eq!(beat(enter("two")), Err(UnreleasedInstanceId));
    assert_eq!(beat(report("one", -2)), Ok((-2, None)));
    assert_eq!(beat(enter("two")), told(1, &[&[0, 1]]));
    assert_eq!(beat(report("one", 1)), Err(FencedInstanceId));
    group.0.end();
}

/// R10.17, R10.7.
#[test]
fn a_subscription_follows_topics_that_appear_grow_and_go() {
    let by_name =
        enter("one").with_subscribed_topic_names(Some(vec![TOPIC, TopicName("new".into())]));
    let by_pattern =
        |text: &'static str| enter("one").with_subscribed_topic_regex(Some(text.into()));
    // The last one would match `newer` too if its dots weren't quoted.
    for join in [by_name, by_pattern("n.w"), by_pattern(r"\Qne\E\w|\\Q|\Qnew..")] {
        let mut group = Group::new();
        assert_eq!(group.beat(&join), told(1, &[&[0, 1]]));
        assert_eq!(group.commit("one", 1, 0), None);
        for name in ["new", "newer"] {
            group.0.ask(1, 5, &samples::create(name, 3));
        }
        group.0.pass(100);
        assert_eq!(group.beat(&report("one", 1)), told(2, &[&[0, 1], &[0, 1]]));
        let grown = with!(create_partitions_request::CreatePartitionsTopic {
            name: TOPIC,
            count: 3,
            assignments: None,
        });
        group.0.ask(1, 3, &with!(CreatePartitionsRequest { topics: vec![grown] }));
        group.0.pass(100);
        assert_eq!(group.beat(&report("one", 2)), told(3, &[&[0, 1, 2], &[0, 1]]));
        group.0.ask(1, 5, &with!(DeleteTopicsRequest { topic_names: vec![TOPIC] }));
        group.0.pass(100);
        assert_eq!(group.described(), [[0, 1]]);
        assert_eq!(group.beat(&report("one", 3)), told(3, &[&[0, 1]]));
        assert_eq!(group.0.ask(group.1, 9, &samples::committed(9)).groups[0].topics, []);
        let next = fail_over(&mut group.0, group.1);
        assert_eq!(group.0.ask(next, 9, &samples::committed(9)).groups[0].topics, []);
        group.0.end();
    }
}

#[test]
fn an_invalid_heartbeat_makes_no_group() {
    let mut group = Group::new();
    for (request, error) in [
        (enter(""), InvalidRequest),
        (report("one", 0), InvalidRequest),
        (report("one", -2), InvalidRequest),
        (report("one", 1), GroupIdNotFound),
        (enter("one").with_server_assignor(Some("sticky".into())), UnsupportedAssignor),
        (enter("one").with_subscribed_topic_regex(Some("a)(b".into())), InvalidRegularExpression),
    ] {
        assert_eq!(group.beat(&request), Err(error));
    }
    assert_eq!(group.0.cluster.take_notices(), []);
    let letters = enter("one").with_subscribed_topic_regex(Some(r"\p{L}+".into()));
    assert_eq!(group.beat(&letters), Err(InvalidRegularExpression));
    assert_eq!(group.0.cluster.take_notices(), [Notice::UnicodeClass]);
    let request =
        with!(ConsumerGroupDescribeRequest { group_ids: vec![GroupId::default(), GROUP] });
    let errors = group.0.ask(group.1, 1, &request).groups.into_iter().map(|own| own.error_code);
    assert_eq!(Vec::from_iter(errors), [InvalidGroupId.code(), GroupIdNotFound.code()]);
    group.0.end();
}

/// R10.18.
#[test]
fn a_group_changes_its_protocol_while_it_has_members() {
    const FIRST: &[u8] = b"\0\0\0\0\0\x01\0\x06orders\0\0\0\x01\0\0\0\0\xff\xff\xff\xff";
    let mut group = Group::new();
    let at = group.1;
    let old = group.0.ask(at, 3, &samples::join(&"".into(), &["range"], OF_ORDERS)).member_id;
    group.0.ask(at, 3, &samples::sync((&old, 1), &[(&old, BOTH)]));
    let rejoin = |group: &mut Group, generation| {
        let response = group.0.ask(at, 3, &samples::heartbeat((&old, generation)));
        assert_eq!(response.error_code, RebalanceInProgress.code());
        let own = group.0.ask(at, 5, &samples::join(&old, &["range"], OF_ORDERS));
        (own.generation_id, own.leader == old)
    };
    assert_eq!(group.beat(&enter("new")), told(2, &[]));
    assert_eq!(rejoin(&mut group, 1), (2, false));
    assert_eq!(group.0.ask(at, 3, &samples::sync((&old, 2), &[])).assignment, FIRST);
    assert_eq!(group.beat(&report("new", 2)), told(2, &[&[1]]));
    assert_eq!(group.listed(), "consumer Stable");
    group.0.ask(at, 8, &samples::commit((&old, 2), 7));

    assert_eq!(group.beat(&report("new", -1)), Ok((-1, None)));
    assert_eq!(rejoin(&mut group, 2), (3, true));
    assert_eq!(group.listed(), "classic CompletingRebalance");
    assert_eq!(committed(&mut group.0, at), 7);
    group.0.end();
}

/// R10.18.
#[test]
fn a_static_member_changes_its_protocol_and_back_without_a_rebalance() {
    let mut group = Group::new();
    let (at, pod) = (group.1, || Some("pod".into()));
    let join = samples::join(&"".into(), &["range"], OF_ORDERS).with_group_instance_id(pod());
    let old = group.0.ask(at, 5, &join).member_id;
    group.0.ask(at, 3, &samples::sync((&old, 1), &[(&old, BOTH)]));

    assert_eq!(group.beat(&enter("new").with_instance_id(pod())), told(1, &[&[0, 1]]));
    assert_eq!(group.listed(), "consumer Stable");
    assert_eq!(group.beat(&report("new", -2).with_instance_id(pod())), Ok((-2, None)));

    let back = group.0.ask(at, 5, &join);
    assert_eq!((back.generation_id, back.leader.as_str()), (1, ""));
    assert_eq!(group.listed(), "classic Stable");
    let synced = group.0.ask(at, 3, &samples::sync((&back.member_id, 1), &[]));
    assert!(synced.assignment.starts_with(&BOTH.as_bytes()[..BOTH.len() - 4]), "{synced:?}");
    group.1 = fail_over(&mut group.0, at);
    assert_eq!(group.0.ask(group.1, 3, &samples::heartbeat((&back.member_id, 1))).error_code, 0);
    group.0.end();
}

#[test]
fn a_classic_member_is_described_with_its_partitions_during_a_rebalance() {
    let Group(mut bench, at) = Group::new();
    let join = samples::join(&"".into(), &["range"], OF_ORDERS);
    let old = bench.ask(at, 3, &join).member_id;
    bench.ask(at, 3, &samples::sync((&old, 1), &[(&old, BOTH)]));
    let newcomer = bench.connect(at);
    bench.send(newcomer, 3, &join);
    bench.pass(50);
    let own =
        bench.ask(at, 5, &with!(DescribeGroupsRequest { groups: vec![GROUP] })).groups.remove(0);
    assert_eq!(own.group_state.as_str(), "PreparingRebalance");
    assert_eq!(Vec::from_iter(own.members.iter().map(|it| &it.member_assignment)), [BOTH, ""]);
    bench.end();
}

/// Members of both protocols come and go at random, and take each other's instance ids.
#[test]
fn no_partition_has_two_owners_and_a_deserted_group_becomes_empty() {
    let (Group(mut bench, at), mut random) = (Group::new(), SplitMix64::new(1));
    let describe = with!(ConsumerGroupDescribeRequest { group_ids: vec![GROUP] });
    let mut shared = 0;
    for _ in 0..600 {
        let members = bench.ask(at, 1, &describe).groups.remove(0).members;
        let topics = || members.iter().flat_map(|own| &own.assignment.topic_partitions);
        for number in [0, 1] {
            assert!(topics().filter(|own| own.partitions.contains(&number)).count() <= 1);
        }
        shared += usize::from(topics().count() == 2);
        let own = members.get(random.below(3) as usize).cloned().unwrap_or_default();
        let instance = (random.below(2) == 0).then(|| "pod".into());
        let name = ["one", "two", "three"][random.below(3) as usize];
        let beat = report("", own.member_epoch).with_member_id(own.member_id.clone());
        let (beat, socket) = (beat.with_instance_id(own.instance_id), bench.connect(at));
        let join = samples::join(&own.member_id, &["range"], OF_ORDERS);
        match random.below(8) {
            0 => bench.send(socket, 1, &enter(name).with_instance_id(instance)),
            1 => bench.send(socket, 5, &join.with_group_instance_id(instance)),
            2 => bench.send(socket, 3, &join),
            3 => bench.send(socket, 3, &samples::sync((&own.member_id, own.member_epoch), &[])),
            4 => bench.send(socket, 3, &samples::leave(&own.member_id, None)),
            5 => bench.send(socket, 1, &beat.with_member_epoch(-2)),
            _ => bench.send(socket, 1, &beat.with_topic_partitions(Some(Vec::new()))),
        }
        bench.pass(50);
        bench.cluster.close(socket);
    }
    assert!(shared > 10, "only {shared} times did two members have partitions");
    bench.pass(120_000);
    let mut group = Group(bench, at);
    assert!(group.listed().ends_with("Empty"));
    group.0.end();
}
