//! Which of a program's readers has skipped records, and which hasn't.

use crate::bench::{Bench, ORDERS, frame};
use crate::samples::{self, Batch};
use highwater_sim::journal::Socket;
use kafka_protocol::messages::LeaveGroupRequest;
use kafka_protocol::protocol::{Request, StrBytes};
use uuid::Uuid;

/// A consumer or an administrator, with its connections to the leader and to the coordinator.
struct Client {
    id: &'static str,
    leader: Socket,
    coordinator: Socket,
    member: (StrBytes, i32),
}

impl Client {
    fn new(bench: &mut Bench, id: &'static str) -> Client {
        let broker = bench.ask(1, 3, &samples::find_coordinator(0, 3)).node_id.0;
        let (leader, coordinator) = (bench.connect(1), bench.connect(broker));
        Client { id, leader, coordinator, member: ("".into(), -1) }
    }

    fn ask<R: Request>(
        &self,
        bench: &mut Bench,
        (socket, version): (Socket, i16),
        request: &R,
    ) -> R::Response {
        let (plain, length) = (frame(version, request), (self.id.len() as u16).to_be_bytes());
        let named = [&plain[..8], &length[..], self.id.as_bytes(), &plain[10..]].concat();
        bench.cluster.receive(socket, named.into());
        bench.response::<R>(socket, version)
    }

    fn join(&mut self, bench: &mut Bench) {
        let to = (self.coordinator, 3);
        let joined = self.ask(bench, to, &samples::join(&"".into(), &["range"], ""));
        let (id, generation) = (joined.member_id, joined.generation_id);
        let sync = samples::sync((&id, generation), &[(&id, "all")]);
        assert_eq!(self.ask(bench, to, &sync).error_code, 0);
        self.member = (id, generation);
    }

    fn leave(&mut self, bench: &mut Bench) {
        let (id, _) = std::mem::replace(&mut self.member, ("".into(), -1));
        let request = LeaveGroupRequest::default().with_group_id(samples::GROUP).with_member_id(id);
        assert_eq!(self.ask(bench, (self.coordinator, 1), &request).error_code, 0);
    }

    /// Fetches the one record at an offset.
    fn fetch(&self, bench: &mut Bench, offset: i64) {
        let request = samples::fetch(offset, Uuid::nil()).with_max_bytes(1);
        let response = self.ask(bench, (self.leader, 12), &request);
        assert_eq!(response.responses[0].partitions[0].error_code, 0);
    }

    fn commit(&self, bench: &mut Bench, offset: i64) {
        let request = samples::commit((&self.member.0, self.member.1), offset);
        let response = self.ask(bench, (self.coordinator, 8), &request);
        assert_eq!(response.topics[0].partitions[0].error_code, 0);
    }

    /// Joins the group, reads and commits the record at an offset, and leaves.
    fn visit(&mut self, bench: &mut Bench, offset: i64) {
        self.join(bench);
        self.fetch(bench, offset);
        self.commit(bench, offset + 1);
        self.leave(bench);
    }
}

/// Five batches of one record, and two clients.
fn start(ids: [&'static str; 2]) -> (Bench, [Client; 2]) {
    let mut bench = Bench::new(ORDERS);
    for _ in 0..5 {
        bench.ask(1, 9, &samples::produce(-1, Batch::of(&["a"]).bytes()));
    }
    let clients = ids.map(|id| Client::new(&mut bench, id));
    (bench, clients)
}

/// How many records were gone past, and how many of them were committed past.
fn missed(bench: Bench) -> (u64, u64) {
    let ledger = bench.end();
    (ledger.unfetched.iter().map(|(_, count)| count).sum(), ledger.skipped)
}

#[test]
fn a_second_reader_hides_no_skip() {
    for joins in [false, true] {
        let (mut bench, [mut service, audit]) = start(["service", "audit"]);
        if joins {
            service.join(&mut bench);
        }
        service.fetch(&mut bench, 0);
        service.commit(&mut bench, 5);
        (0..5).for_each(|offset| audit.fetch(&mut bench, offset));
        assert_eq!(missed(bench), (4, 4));
    }
}

/// How many records were fetched only after their commit, and whether reads could hide a skip.
fn doubts(bench: Bench) -> (u64, bool) {
    let ledger = bench.end();
    assert_eq!(ledger.skipped, 0);
    (ledger.fetched_after_commit, !ledger.read_under_one_id.is_empty())
}

#[test]
fn a_later_reader_with_the_same_client_id_leaves_a_skip_in_doubt() {
    for (joins, read, late) in [(false, 1, 4), (true, 1, 4), (true, 5, 0)] {
        let (mut bench, [mut service, audit]) = start(["rdkafka"; 2]);
        if joins {
            service.join(&mut bench);
        }
        (0..read).for_each(|offset| service.fetch(&mut bench, offset));
        service.commit(&mut bench, 5);
        (0..5).for_each(|offset| audit.fetch(&mut bench, offset));
        assert_eq!(doubts(bench), (late, true));
    }
}

#[test]
fn an_earlier_reader_with_the_same_client_id_is_noticed() {
    for (id, commits) in [("rdkafka", true), ("rdkafka", false), ("audit", true)] {
        let (mut bench, [mut service, audit]) = start(["rdkafka", id]);
        (0..5).for_each(|offset| audit.fetch(&mut bench, offset));
        service.join(&mut bench);
        service.fetch(&mut bench, 0);
        if commits {
            service.commit(&mut bench, 1);
        }
        assert_eq!(doubts(bench), (0, id == "rdkafka" && commits));
    }
}

#[test]
fn a_member_that_resumes_or_seeks_back_raises_no_doubt() {
    let (mut bench, [mut before, mut after]) = start(["service"; 2]);
    before.join(&mut bench);
    (0..4).for_each(|offset| before.fetch(&mut bench, offset));
    before.commit(&mut bench, 2);
    before.leave(&mut bench);
    after.join(&mut bench);
    (2..5).for_each(|offset| after.fetch(&mut bench, offset));
    after.commit(&mut bench, 5);
    assert_eq!(doubts(bench), (0, false));

    let (mut bench, [seeker, _]) = start(["seeker"; 2]);
    seeker.fetch(&mut bench, 0);
    seeker.commit(&mut bench, 5);
    (0..5).for_each(|offset| seeker.fetch(&mut bench, offset));
    assert_eq!(doubts(bench), (0, false));
}

#[test]
fn records_before_a_groups_start_or_reset_are_not_fetched_late() {
    let (mut bench, [mut service, audit]) = start(["rdkafka"; 2]);
    service.visit(&mut bench, 1);
    audit.commit(&mut bench, 4);
    service.visit(&mut bench, 4);
    (0..5).for_each(|offset| audit.fetch(&mut bench, offset));
    assert_eq!(doubts(bench).0, 0);
}

#[test]
fn members_with_different_ids_skip_only_what_neither_fetched() {
    for (last, skipped) in [(2, 0), (4, 2)] {
        let (mut bench, [mut one, mut two]) = start(["one", "two"]);
        one.visit(&mut bench, 0);
        two.visit(&mut bench, 1);
        one.visit(&mut bench, last);
        assert_eq!(missed(bench), (skipped, skipped));
    }
}

#[test]
fn a_reset_of_offsets_is_no_skip_even_under_the_same_client_id() {
    for id in ["admin", "service"] {
        let (mut bench, [mut service, admin]) = start(["service", id]);
        service.visit(&mut bench, 0);
        admin.commit(&mut bench, 4);
        service.visit(&mut bench, 4);
        let ledger = bench.end();
        assert_eq!((ledger.unfetched, ledger.skipped, ledger.reset_past), (vec![], 0, 3));
    }
}

#[test]
fn a_reset_that_is_taken_back_passes_no_record() {
    let (mut bench, [mut service, admin]) = start(["service", "admin"]);
    service.visit(&mut bench, 0);
    admin.commit(&mut bench, 4);
    admin.commit(&mut bench, 0);
    assert_eq!(bench.end().reset_past, 0);
}

#[test]
fn a_deleted_offset_lets_a_group_start_anew_and_hides_no_earlier_skip() {
    for (committed, skipped) in [(1, 0), (2, 1)] {
        let (mut bench, [mut before, mut after]) = start(["service"; 2]);
        before.join(&mut bench);
        before.fetch(&mut bench, 0);
        before.commit(&mut bench, committed);
        before.leave(&mut bench);
        after.ask(&mut bench, (after.coordinator, 0), &samples::delete_offset());
        after.visit(&mut bench, 4);
        assert_eq!(missed(bench), (skipped, skipped));
    }
}

#[test]
fn a_static_member_of_the_new_protocol_skips_like_any_other() {
    let (mut bench, [own, _]) = start(["service"; 2]);
    let join = samples::enter("one").with_instance_id(Some("pod".into()));
    let epoch = own.ask(&mut bench, (own.coordinator, 1), &join).member_epoch;
    own.fetch(&mut bench, 0);
    let commit =
        samples::commit((&"one".into(), epoch), 5).with_group_instance_id(join.instance_id);
    own.ask(&mut bench, (own.coordinator, 9), &commit);
    assert_eq!(missed(bench), (4, 4));
}

#[test]
fn a_start_at_the_end_is_no_skip_even_under_the_same_client_id() {
    for id in ["other", "service"] {
        let (mut bench, [mut service, other]) = start(["service", id]);
        other.fetch(&mut bench, 0);
        service.join(&mut bench);
        service.fetch(&mut bench, 5);
        service.commit(&mut bench, 5);
        assert_eq!(missed(bench), (0, 0));
    }
}

#[test]
fn a_member_that_restarts_further_on_skips() {
    let (mut bench, [mut before, mut after]) = start(["service"; 2]);
    before.join(&mut bench);
    before.fetch(&mut bench, 0);
    before.leave(&mut bench);
    after.visit(&mut bench, 4);
    assert_eq!(missed(bench), (3, 3));
}

#[test]
fn a_seek_goes_past_records_without_committing_past_them() {
    let (mut bench, [seeker, _]) = start(["seeker"; 2]);
    seeker.fetch(&mut bench, 0);
    seeker.fetch(&mut bench, 3);
    assert_eq!(missed(bench), (2, 0));
}
