//! A script's settings as programs see them, and what a changed setting does.

use crate::bench::ORDERS;
use crate::kafka::{ONE_BROKER, Probe, Records};
use crate::samples::{self, with};
use highwater_protocol::metadata::ConfigKey;
use highwater_scenario::ast::Value;
use highwater_scenario::compile;
use highwater_scenario::keys::{self, Levels, read_value};
use highwater_wire::Notice;
use kafka_protocol::ResponseError;
use kafka_protocol::messages::ListConfigResourcesRequest;
use kafka_protocol::messages::create_topics_request::CreatableTopicConfig;

const ONE: Records = Records::of(1);

/// Each setting with its value and its source.
fn described(probe: &mut Probe, what: &str) -> Vec<String> {
    let lines = probe.command(&format!("describe {what}"));
    lines.iter().filter_map(|line| Some(line.split_once(" type")?.0.to_owned())).collect()
}

#[test]
fn the_language_has_the_defaults_and_ranges_of_the_table() {
    for own in keys::at_level(Levels::TOPIC).filter(|key| !key.own && key.default != "-") {
        let key = ConfigKey::of_topic(own.name).expect("the controller keeps it");
        assert_eq!(key.topic_default(), Some(own.default));
        for value in ["-1", "0", "1", "1048576", "2147483648", "true"] {
            let is_taken = key.kind().read(value).is_some();
            let is_small_segment = (key, value) == (ConfigKey::SegmentBytes, "1");
            let read = read_value(own.kind, &Value::Word(value.to_owned()));
            assert_eq!(read.is_some(), is_taken || is_small_segment, "{}={value}", own.name);
        }
    }
}

#[test]
fn a_script_with_a_wrong_policy_runs_with_a_warning() {
    let script = "topic orders cleanup.policy=compacted\n";
    let compiled = compile(script);
    assert!(compiled.plan.is_some());
    assert!(compiled.diagnostics.iter().any(|it| &script[it.span.range()] == "compacted"));
}

#[test]
fn a_declared_topic_is_described_as_it_is_written() {
    let settings = "cleanup.policy=compact retention.ms=1s segment.bytes=1kB";
    let probe = &mut Probe::new(&format!("{ONE_BROKER}topic orders {settings}\n"));
    assert_eq!(
        described(probe, "orders cleanup.policy retention.ms"),
        ["cleanup.policy=compact source=1", "retention.ms=1000 source=1"]
    );
    assert_eq!(probe.error(ONE), ResponseError::InvalidRecord.code());
    assert_eq!(probe.error(Records { has_key: true, size: 5_000, ..ONE }), 0);
    probe.bench.pass(5_000);
    assert_eq!(probe.log_start(), 0);
    probe.bench.act("set topic orders cleanup.policy=delete");
    probe.bench.pass(5_000);
    assert_eq!((probe.log_start(), probe.error(ONE)), (1, 0));
}

#[test]
fn the_brokers_file_is_described_and_holds_for_new_topics() {
    let file = "broker 1 log.cleanup.policy=compact log.retention.hours=2 ssl.key.password=secret";
    let probe = &mut Probe::new(&format!("{ONE_BROKER}{file}\n"));
    assert_eq!(
        described(probe, "broker:1 log.retention.check.interval.ms ssl.key.password"),
        ["log.retention.check.interval.ms=1000 source=4", "ssl.key.password=null source=5"]
    );
    let mut request = samples::create("orders", 1);
    let own =
        with!(CreatableTopicConfig { name: "preallocate".into(), value: Some("true".into()) });
    request.topics[0].configs.push(own);
    let all = probe.bench.ask(1, 7, &request).topics.remove(0).configs.expect("it has settings");
    let found = ["cleanup.policy", "retention.ms", "preallocate"]
        .map(|name| all.iter().find(|it| &*it.name == name).and_then(|it| it.value.as_deref()));
    assert_eq!((all.len(), found), (33, ["compact", "7200000", "true"].map(Some)));
    let notice = Notice::NotSimulated { topic: "orders".into(), key: "preallocate".into() };
    assert_eq!(probe.bench.cluster.take_notices(), [notice]);
    probe.bench.pass(10);
    assert_eq!(probe.error(ONE), ResponseError::InvalidRecord.code());
}

/// R8.16
#[test]
fn a_topics_value_comes_before_its_brokers_and_that_before_the_clusters() {
    let (mut probe, too_large) = (Probe::new(ORDERS), ResponseError::MessageTooLarge.code());
    for (change, error) in [
        ("broker: message.max.bytes=10", too_large),
        ("broker:1 message.max.bytes=1000 num.io.threads=9", 0),
        ("orders max.message.bytes=10", too_large),
        ("orders max.message.bytes", 0),
    ] {
        probe.alter(change);
        assert_eq!(probe.error(ONE), error, "{change}");
    }
    assert_eq!(probe.bench.cluster.take_notices(), [Notice::BrokerSetting("num.io.threads")]);
    probe.bench.end();
}

/// R3.21
#[test]
fn a_throttle_holds_a_move_back_until_it_is_deleted() {
    let mut probe = Probe::new("brokers 1..3\ntopic orders replicas=[1]\n");
    (0..5).for_each(|_| assert_eq!(probe.error(Records { size: 900_000, ..ONE }), 0));
    probe.alter("orders leader.replication.throttled.replicas=0:1");
    probe.alter("broker:1 leader.replication.throttled.rate=1000");
    probe.bench.act("reassign orders/0 [1,2]");
    let in_sync = |probe: &mut Probe| {
        probe.bench.pass(5_000);
        probe.bench.ask(1, 12, &samples::metadata("orders")).topics[0].partitions[0].isr_nodes.len()
    };
    assert_eq!(in_sync(&mut probe), 1);
    probe.alter("broker:1 leader.replication.throttled.rate");
    assert_eq!(in_sync(&mut probe), 2);
    probe.bench.end();
}

#[test]
fn resources_are_listed_by_their_kind() {
    let mut probe = Probe::new(ORDERS);
    probe.alter("group:audit consumer.session.timeout.ms=50000");
    let request = with!(ListConfigResourcesRequest { resource_types: vec![4, 32] });
    let all = probe.bench.ask(1, 1, &request).config_resources;
    assert_eq!(Vec::from_iter(all.iter().map(|it| &*it.resource_name)), ["1", "2", "3", "audit"]);
}

/// R8.17
#[test]
fn a_group_has_its_own_heartbeat_and_session() {
    let mut probe = Probe::new(ONE_BROKER);
    probe
        .alter("group:audit consumer.session.timeout.ms=60000 consumer.heartbeat.interval.ms=6000");
    let entered = probe.bench.ask(1, 1, &samples::enter("one"));
    assert_eq!(entered.heartbeat_interval_ms, 6_000);
    for (silence, error) in [(59_000, 0), (61_000, ResponseError::UnknownMemberId.code())] {
        probe.bench.pass(silence);
        let request = samples::report("one", entered.member_epoch);
        assert_eq!(probe.bench.ask(1, 1, &request).error_code, error);
    }
    probe.bench.end();
}
