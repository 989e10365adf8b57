//! What an operator does with Kafka's tools.

pub(crate) mod requests;

use crate::bench::{Bench, ORDERS};
use crate::samples::{self, Batch, TRANSACTION, with};
use highwater_sim::ledger::Fate;
use highwater_wire::Notice;
use kafka_protocol::ResponseError::*;
use kafka_protocol::messages::*;
use requests::{PREFERRED, UNCLEAN};

fn write(bench: &mut Bench, acks: i16, batch: Batch) -> i16 {
    let request = samples::produce(acks, batch.bytes()).with_transactional_id(Some(TRANSACTION));
    bench.ask(1, 12, &request).responses[0].partition_responses[0].error_code
}

/// The leader and the replicas, once broker 2 has had time to hear of them.
fn placement(bench: &mut Bench) -> (i32, Vec<i32>) {
    bench.pass(2_000);
    let own = &bench.ask(2, 12, &samples::metadata("orders")).topics[0].partitions[0];
    (own.leader_id.0, own.replica_nodes.iter().map(|id| id.0).collect())
}

fn elect(bench: &mut Bench, kind: i8, numbers: Option<&[i32]>) -> Vec<i16> {
    let topics = bench.ask(2, 2, &requests::elect(kind, numbers)).replica_election_results;
    topics.iter().flat_map(|it| &it.partition_result).map(|it| it.error_code).collect()
}

fn reassign(bench: &mut Bench, target: Option<&[i32]>, may_resize: bool) -> i16 {
    let request = requests::reassign(target).with_allow_replication_factor_change(may_resize);
    bench.ask(2, 1, &request).responses[0].partitions[0].error_code
}

/// Goal: R6.71.
#[test]
fn an_election_has_a_result_for_each_partition() {
    let mut bench = Bench::new(ORDERS);
    let refusals = [UnknownTopicOrPartition.code(), ElectionNotNeeded.code()];
    assert_eq!(elect(&mut bench, PREFERRED, Some(&[7, 0])), refusals);
    assert_eq!(elect(&mut bench, 2, Some(&[0])), [InvalidRequest.code()]);
    assert_eq!(reassign(&mut bench, Some(&[3, 2, 1]), false), 0);
    assert_eq!(placement(&mut bench), (1, vec![3, 2, 1]));
    assert_eq!(elect(&mut bench, PREFERRED, None), [0]);
    assert_eq!(placement(&mut bench).0, 3);
    bench.end();
}

#[test]
fn an_unclean_election_loses_the_same_whoever_asks_for_it() {
    for is_scripted in [true, false] {
        let mut bench = Bench::new("brokers 1..2\ntopic orders replicas=[1,2]\n");
        bench.act("stop broker 2");
        bench.pass(10_000);
        assert_eq!(write(&mut bench, -1, Batch::of(&["a", "b"])), 0);
        bench.act("crash broker 1");
        bench.act("start broker 2");
        bench.pass(15_000);
        assert_eq!(elect(&mut bench, PREFERRED, Some(&[0])), [PreferredLeaderNotAvailable.code()]);
        match is_scripted {
            true => bench.act("elect unclean orders/0"),
            false => assert_eq!(elect(&mut bench, UNCLEAN, Some(&[0])), [0]),
        }
        assert_eq!(placement(&mut bench).0, 2);
        assert_eq!(bench.check("acknowledged records lost = 0"), (false, "2".to_owned()));
        assert_eq!(bench.violations(), [""; 0]);
        let election = bench.end().runs[0].loss.as_ref().and_then(|loss| loss.election);
        assert!(election.is_some_and(|election| election.unclean));
    }
}

#[test]
fn a_reassignment_is_listed_until_it_is_cancelled_or_complete() {
    let mut bench = Bench::new("brokers 1..3\ntopic orders replicas=[1,2]\n");
    let adding = |bench: &mut Bench| -> Vec<i32> {
        let topics =
            bench.ask(1, 0, &with!(ListPartitionReassignmentsRequest { topics: None })).topics;
        topics.iter().flat_map(|it| &it.partitions[0].adding_replicas).map(|id| id.0).collect()
    };
    assert_eq!(write(&mut bench, -1, Batch::of(&["a"])), 0);
    assert_eq!(reassign(&mut bench, None, true), NoReassignmentInProgress.code());
    for target in [&[][..], &[1, 1], &[9], &[-1]] {
        let errors = [true, false].map(|may_resize| reassign(&mut bench, Some(target), may_resize));
        assert_eq!(errors, [InvalidReplicaAssignment.code(); 2]);
    }
    bench.act("pause broker 3 for 3s");
    assert_eq!(reassign(&mut bench, Some(&[1, 3]), false), 0);
    assert_eq!(adding(&mut bench), [3]);
    assert_eq!(reassign(&mut bench, Some(&[1, 2, 3]), false), InvalidReplicationFactor.code());
    assert_eq!(reassign(&mut bench, None, false), 0);
    assert_eq!(placement(&mut bench), (1, vec![1, 2]));
    assert_eq!(reassign(&mut bench, Some(&[3]), true), 0);
    assert_eq!((placement(&mut bench), adding(&mut bench)), ((3, vec![3]), vec![]));
    assert_eq!(bench.violations(), [""; 0]);
    assert_eq!(bench.end().count(Fate::Kept), 1);
}

#[test]
fn without_a_controller_an_election_times_out() {
    let mut bench = Bench::new("brokers 1..2 request.timeout.ms=1s\ntopic orders replicas=[1,2]\n");
    bench.act("crash controller");
    assert_eq!(elect(&mut bench, PREFERRED, Some(&[0])), [RequestTimedOut.code()]);
    bench.end();
}

/// Goal: R6.72.
#[test]
fn the_quorum_is_described_by_its_present_leader() {
    let mut bench = Bench::new(
        "brokers 1..3 process.roles=broker,controller\nbroker 4\ntopic orders replicas=[1,2]\n",
    );
    let describe = |bench: &mut Bench| {
        bench.pass(10_000);
        bench.ask(4, 2, &requests::quorum()).topics.remove(0).partitions.remove(0)
    };
    let before = describe(&mut bench);
    let voters = before.current_voters.iter().map(|it| (it.replica_id.0, it.log_end_offset));
    assert_eq!(Vec::from_iter(voters), [1, 2, 3].map(|id| (id, before.high_watermark)));
    assert_eq!(Vec::from_iter(before.observers.iter().map(|it| it.replica_id.0)), [4]);
    bench.act("crash broker 1");
    let after = describe(&mut bench);
    assert!(after.leader_epoch > before.leader_epoch && after.leader_id != before.leader_id);
    let silent = after.current_voters.iter().filter(|it| it.last_fetch_timestamp == -1);
    assert_eq!(Vec::from_iter(silent.map(|it| it.replica_id.0)), [1]);
    bench.end();
}

#[test]
fn log_directories_show_their_logs_their_room_and_their_failure() {
    let script = "brokers 1..2 log.dirs=d1,d2 disk.size=1MB\ntopic orders replicas=[1]\n";
    let (mut bench, batch) = (Bench::new(script), Batch::of(&["a"]));
    assert_eq!(write(&mut bench, -1, batch), 0);
    let (dirs, size) = (bench.ask(1, 4, &requests::log_dirs()).results, batch.bytes().len() as i64);
    assert_eq!((dirs[0].log_dir.as_str(), dirs[1].topics.len()), ("/d1", 0));
    assert_eq!(dirs[0].topics[0].partitions[0].partition_size, size);
    assert_eq!(dirs[0].total_bytes - dirs[0].usable_bytes, size);
    for (broker, path, error) in [
        (1, "/d1", 0),
        (1, "/d2", PolicyViolation.code()),
        (1, "/d3", LogDirNotFound.code()),
        (2, "/d1", ReplicaNotAvailable.code()),
    ] {
        let response = bench.ask(broker, 2, &requests::place(path));
        assert_eq!(response.results[0].partitions[0].error_code, error, "{path} of {broker}");
    }
    assert_eq!(bench.cluster.take_notices(), [Notice::LogDirMove]);
    bench.act("fail log dir d2 of broker 1");
    bench.pass(16_000);
    let dirs = bench.ask(1, 4, &requests::log_dirs()).results;
    assert_eq!((dirs[0].error_code, dirs[1].error_code), (0, KafkaStorageError.code()));
    bench.end();
}

/// Producer 1 has written two records in a transaction, which broker 1 coordinates.
fn with_open_transaction() -> Bench {
    let mut bench = Bench::new(
        "brokers 1..3\ntopic orders replicas=[1,2]\ntopic __transaction_state replicas=[1,2,3]\n",
    );
    assert_eq!(bench.ask(1, 5, &samples::init(Some(TRANSACTION))).producer_id.0, 1);
    let batch = Batch { producer: (1, 0, 0), is_transactional: true, ..Batch::of(&["a", "b"]) };
    assert_eq!(write(&mut bench, -1, batch), 0);
    bench
}

/// Goal: R2.21.
#[test]
fn a_plain_write_inside_a_transaction_is_refused() {
    let mut bench = with_open_transaction();
    let plain = Batch { producer: (1, 0, 2), ..Batch::of(&["c"]) };
    assert_eq!(write(&mut bench, -1, plain), InvalidTxnState.code());
    assert_eq!(bench.end().acknowledged(), 2);
}

/// Goal: R11.15.
#[test]
fn only_its_coordinator_describes_and_lists_a_transaction() {
    let mut bench = with_open_transaction();
    let all = bench.ask(1, 0, &requests::transactions()).transaction_states;
    let errors = Vec::from_iter(all.iter().map(|it| it.error_code));
    assert_eq!(errors, [0, InvalidRequest.code(), TransactionalIdNotFound.code()]);
    assert_eq!((all[0].transaction_state.as_str(), all[0].topics.len()), ("Ongoing", 1));
    let elsewhere = bench.ask(2, 0, &requests::transactions()).transaction_states;
    assert_eq!(elsewhere[0].error_code, NotCoordinator.code());
    bench.pass(5_000);
    let any = ListTransactionsRequest::default;
    for (broker, request, counts) in [
        (1, any(), (1, 0)),
        (2, any(), (0, 0)),
        (1, any().with_transactional_id_pattern(Some("t.*".into())), (1, 0)),
        (1, any().with_transactional_id_pattern(Some("t".into())), (0, 0)),
        (1, any().with_state_filters(vec!["Ongoing".into()]), (1, 0)),
        (1, any().with_state_filters(vec!["Empty".into(), "Open".into()]), (0, 1)),
        (1, any().with_producer_id_filters(vec![ProducerId(2)]), (0, 0)),
        (1, any().with_duration_filter(4_000), (1, 0)),
        (1, any().with_duration_filter(8_000), (0, 0)),
    ] {
        let listed = bench.ask(broker, 2, &request);
        let found = (listed.transaction_states.len(), listed.unknown_state_filters.len());
        assert_eq!(found, counts, "{request:?}");
    }
    bench.end();
}

#[test]
fn an_abort_by_an_operator_loses_what_the_producer_then_commits() {
    let mut bench = with_open_transaction();
    let described = |bench: &mut Bench| {
        let response = bench.ask(2, 0, &requests::producers());
        let own = &response.topics[0].partitions[0].active_producers[0];
        assert_eq!((own.producer_id.0, own.last_sequence, own.last_timestamp), (1, 1, 5_001));
        (own.coordinator_epoch, own.current_txn_start_offset)
    };
    assert_eq!(described(&mut bench), (-1, 0));
    for (broker, error) in [(2, NotLeaderOrFollower.code()), (1, 0)] {
        let response = bench.ask(broker, 1, &requests::abort((1, 0)));
        assert_eq!(response.markers[0].topics[0].partitions[0].error_code, error);
    }
    assert_eq!(described(&mut bench), (0, -1));
    assert_eq!(bench.ask(1, 5, &samples::end((1, 0), true)).error_code, 0);
    assert_eq!(bench.end().count(Fate::Lost), 2);
}

#[test]
fn without_an_authorizer_there_are_no_acls_and_everything_is_allowed() {
    let mut bench = Bench::new(ORDERS);
    let acls = bench.ask(1, 3, &DescribeAclsRequest::default());
    assert_eq!(acls.error_code, SecurityDisabled.code());
    for (is_wanted, operations) in [(true, (3_576, 8_096)), (false, (i32::MIN, i32::MIN))] {
        let request =
            samples::metadata("orders").with_include_topic_authorized_operations(is_wanted);
        let topic = bench.ask(1, 12, &request).topics[0].topic_authorized_operations;
        let request =
            with!(DescribeClusterRequest { include_cluster_authorized_operations: is_wanted });
        assert_eq!((topic, bench.ask(1, 1, &request).cluster_authorized_operations), operations);
    }
    bench.end();
}

#[test]
fn the_features_are_those_of_the_release() {
    for (release, levels) in [("4.0", &[25, 2, 1][..]), ("4.3", &[30, 2, 1, 1])] {
        let mut bench = Bench::new(&format!("kafka {release}\n{ORDERS}"));
        let response = bench.ask(1, 3, &ApiVersionsRequest::default());
        let found = response.finalized_features.iter().map(|it| it.max_version_level);
        assert_eq!(Vec::from_iter(found), levels);
        assert!(response.supported_features.iter().all(|it| it.min_version > 0));
    }
}

/// Goal: I24. The leader loads its empty log before the follower has created one.
#[test]
fn a_replica_without_a_log_lacks_nothing_of_an_empty_partition() {
    let mut bench = Bench::new(
        "brokers 1..2
at 1s crash broker 2
at 2s create topic orders replicas=[1,2]
at 3s crash broker 1 for 1s
",
    );
    bench.pass(20_000);
    assert_eq!(bench.violations(), [""; 0]);
}
