//! A real program is in the pictures, with what the brokers saw of it.

use crate::flow::values;
use crate::{LANGUAGES, assert_readable, texts};
use highwater_chart::Focus;
use highwater_chart::{Cache, Chart, ClusterPicture, Lang, Options, Theme, first_partition, svg};
use highwater_chart::{Charts, Extras};
use highwater_protocol::group::{CommittedOffset, GroupId, GroupKey, MemberId, NO_GENERATION};
use highwater_protocol::message::{
    AdminRequest, Assignment, GroupRequest, ProducePartition, ProduceRequest,
};
use highwater_protocol::program::{Handle, MemberCall, Query};
use highwater_protocol::topic::Creation;
use highwater_protocol::{
    Acks, BatchKind, Micros, NodeId, PartitionId, ProducerId, RecordBatch, Time,
};
use highwater_sim::Run;
use highwater_sim::journal::{Entry, Outside, Request, Socket};

const SCRIPT: &str = "controller broker.session.timeout.ms=3s\n\
    brokers 1..3 broker.heartbeat.interval.ms=500ms\n\
    at 2s cut broker 1 <-> brokers 2..3\nat 3s crash broker 1\n";

fn started() -> Run {
    Run::new(highwater_scenario::compile_live(SCRIPT).plan.expect("no errors").schedule)
}

fn send(run: &mut Run, broker: u16, request: Request) {
    let socket = Socket { broker: NodeId(broker), slot: broker, serial: broker.into() };
    note(run, Outside::Request(socket, run.journal().len() as u32, request));
}

fn note(run: &mut Run, input: Outside) {
    run.append(Entry { at: Time(run.now().0 + 1), input });
}

fn pass(run: &mut Run, millis: u64) {
    run.advance_to(Time(millis * 1_000), u32::MAX);
}

/// Asks for a topic with one partition on these brokers.
fn create(run: &mut Run, name: &str, brokers: &[u16]) -> PartitionId {
    let assignment = Assignment::Manual(vec![brokers.iter().copied().map(NodeId).collect()]);
    let (name, configs) = (name.into(), Vec::new());
    let creation = Creation { name, partitions: 1, assignment, configs, only_validates: false };
    send(
        run,
        1,
        Request::Query(Query::Unawaited(AdminRequest::CreateTopic(creation.into())).into()),
    );
    PartitionId(run.metadata().partitions.len() as u16)
}

fn write(run: &mut Run, partition: PartitionId, first_value: u64, count: u32) {
    let batch = RecordBatch {
        base_offset: -1,
        first_value,
        count,
        leader_epoch: -1,
        base_sequence: -1,
        record_size: 100,
        producer: run.program_node().expect("the run is live"),
        producer_epoch: -1,
        producer_id: ProducerId::NONE,
        kind: BatchKind::Data,
        continues_batch: false,
    };
    let (partitions, timeout) = (vec![ProducePartition { partition, batch }].into(), Micros(1));
    let request = ProduceRequest { acks: Acks::Leader, timeout, partitions, transaction: None };
    send(run, 1, Request::Produce(request));
}

/// Any partition of `__consumer_offsets` can hold the group.
fn commit(run: &mut Run, name: &str, partition: PartitionId, offset: i64) {
    note(run, Outside::Group(name.into()));
    let holder =
        run.metadata().topic_named("__consumer_offsets").expect("three brokers").partitions[0].0;
    let leader = run.partitions().nth(holder.into()).and_then(|it| it.leader).expect("it is up");
    let offset = CommittedOffset { partition, offset, leader_epoch: -1 };
    let request = GroupRequest {
        group: GroupKey { id: GroupId(0), partition: Some(PartitionId(holder)) },
        member: MemberId { consumer: run.program_node().expect("live"), incarnation: 0 },
        generation: NO_GENERATION,
        instance: None,
        call: MemberCall::Commit(vec![(offset, Handle::default())], None),
    };
    send(run, leader.0, Request::Group(request.into()));
}

fn draw(run: &Run, options: &Options, is_whole: bool) -> (String, Chart) {
    let plan = highwater_scenario::compile_live(SCRIPT).plan.expect("no errors");
    let analysis = highwater_explain::Analysis::new(SCRIPT, plan, run.clone());
    let focus = Focus { partition: options.partition, is_whole };
    let flow = ClusterPicture::new(&analysis, focus, options.language);
    let cluster = svg::cluster((&flow.expect("it exists"), run), run.now(), options, Theme::Auto);
    let diagnosed = highwater_explain::Diagnosed::without_trials(&analysis);
    let extras = Extras { is_whole: true, ..Extras::default() };
    (cluster, Charts::diagnosed(&diagnosed).draw(options, &mut Cache::default(), extras))
}

fn assert_has(text: &str, wanted: &[&str]) {
    wanted.iter().for_each(|wanted| assert!(text.contains(wanted), "no {wanted:?} in {text}"));
}

#[test]
fn a_program_is_drawn_with_its_losses_and_commits() {
    let mut run = started();
    create(&mut run, "nowhere", &[9]);
    let partition = create(&mut run, "orders", &[1, 2, 3]);
    pass(&mut run, 1_000);
    write(&mut run, partition, 0, 20);
    commit(&mut run, "<a|b>", partition, 12);
    pass(&mut run, 2_500);
    write(&mut run, partition, 20, 7);
    pass(&mut run, 2_900);
    assert_eq!(first_partition(run.history()), partition, "neither internal nor refused");
    assert!(!ClusterPicture::has_several(&run));

    let options =
        Options { partition, window: Some((Time::ZERO, Time(10_000_000))), ..<_>::default() };
    let (cluster, _) = draw(&run, &options, false);
    assert_has(
        &values(&cluster, "data-node").join(" "),
        &["program-app", "link-program-app-broker-1"],
    );
    assert_has(
        &cluster,
        &["27 acknowledged", "7 acknowledged, only here", "committed offset 12<", "&lt;a|b&gt;"],
    );

    pass(&mut run, 9_000);
    let (cluster, charts) = draw(&run, &options, false);
    assert_has(&cluster, &["program app: 27 acknowledged, 7 lost", "Records lost so far: 7."]);
    assert_has(&cluster, &["log end 27, 7 lost", "link-program-app-broker-2"]);
    let labels = texts(&charts).map(|(.., text)| text).collect::<Vec<_>>().join("\n");
    assert_has(&labels, &["7 lost", "group <a|b>'s"]);
    assert_has(&charts.description, &["27 acknowledged", "offset of <a|b>: 12"]);

    for (language, width) in LANGUAGES.into_iter().zip([358, 655, 300]) {
        let (whole, charts) = draw(&run, &Options { language, width, ..options.clone() }, true);
        assert_readable(&charts);
        assert!(whole.contains("orders/0") && !whole.contains("nowhere") && !whole.contains("__"));
    }
}

#[test]
fn a_cluster_can_be_drawn_before_its_first_request() {
    let (cluster, _) = draw(&started(), &Options { language: Lang::En, ..<_>::default() }, false);
    assert_has(&cluster, &["program app: 0 acknowledged."]);
}

#[test]
fn a_line_break_in_a_name_leaves_the_styles_in_place() {
    let mut run = started();
    let partition = create(&mut run, "orders", &[1, 2, 3]);
    pass(&mut run, 1_000);
    write(&mut run, partition, 0, 20);
    commit(&mut run, "two>\nlines", partition, 12);
    pass(&mut run, 1_500);
    let (cluster, _) = draw(&run, &Options { partition, ..<_>::default() }, false);
    let (root, rest) = cluster.split_once('>').expect("it has a tag");
    assert!(root.contains("lines") && rest.starts_with("\n<style>"), "{root}");
}
