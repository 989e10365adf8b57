//! The questions about groups and transactions.

use super::batches::Records;
use super::probe::{Probe, text};
use crate::samples::{self, TOPIC, with};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::*;
use kafka_protocol::protocol::StrBytes;
use serde_json::{Value, json};

pub(crate) const PARTS: [fn(&mut Probe) -> Value; 4] = [joins, members, commits, transactions];

/// A new group.
struct Group<'a>(&'a mut Probe, GroupId);

/// An id and a generation.
type Member<'a> = (&'a str, i32);
const NOBODY: Member = ("", -1);

impl Group<'_> {
    fn new(probe: &mut Probe) -> Group<'_> {
        let id = GroupId(probe.new_name());
        Group(probe, id)
    }

    fn join(&mut self, version: i16, change: fn(&mut JoinGroupRequest)) -> JoinGroupResponse {
        let mut request = samples::join(&"".into(), &["range"], "").with_group_id(self.1.clone());
        request.session_timeout_ms = 10_000;
        change(&mut request);
        self.0.bench.ask(1, version, &request)
    }

    /// Makes it stable in generation 1, and gives the id of its member.
    fn settle(&mut self) -> StrBytes {
        let id = self.join(3, |_| ()).member_id;
        let request = samples::sync((&id, 1), &[(&id, "")]).with_group_id(self.1.clone());
        assert_eq!(self.0.bench.ask(1, 2, &request).error_code, 0);
        id
    }

    fn heartbeat(&mut self, (id, generation): Member) -> i16 {
        let request = samples::heartbeat((&text(id), generation)).with_group_id(self.1.clone());
        self.0.bench.ask(1, 2, &request).error_code
    }

    fn leave(&mut self, id: &str) -> i16 {
        let request = with!(LeaveGroupRequest { group_id: self.1.clone(), member_id: text(id) });
        self.0.bench.ask(1, 2, &request).error_code
    }

    fn describe(&mut self) -> [String; 3] {
        let request = with!(DescribeGroupsRequest { groups: vec![self.1.clone()] });
        let own = self.0.bench.ask(1, 2, &request).groups.remove(0);
        [own.group_state, own.protocol_type, own.protocol_data].map(|it| it.to_string())
    }

    fn commit(&mut self, (id, generation): Member, offset: i64, note: &str) -> i16 {
        let mut request = samples::commit((&text(id), generation), offset);
        (request.group_id, request.topics[0].name) = (self.1.clone(), self.0.topic.clone());
        request.topics[0].partitions[0].committed_metadata = Some(text(note));
        self.0.bench.ask(1, 5, &request).topics[0].partitions[0].error_code
    }

    fn committed(&mut self) -> Value {
        let request = samples::committed(4).with_group_id(self.1.clone());
        let own = self.0.bench.ask(1, 4, &request).topics.remove(0).partitions.remove(0);
        json!([own.committed_offset, own.metadata.as_deref(), own.error_code])
    }
}

fn joins(probe: &mut Probe) -> Value {
    let [old, new] = [3, 4].map(|version| Group::new(probe).join(version, |_| ()));
    let mut error =
        |change: fn(&mut JoinGroupRequest)| Group::new(probe).join(3, change).error_code;
    json!({
        "join": [old.error_code, old.generation_id, old.protocol_name.as_deref()],
        "join v4": [new.error_code, new.generation_id],
        "join short session": error(|it| it.session_timeout_ms = 100),
        "join empty group": error(|it| it.group_id = GroupId::default()),
        "join unknown member": error(|it| it.member_id = "who".into()),
        "join no offers": error(|it| it.protocols.clear()),
        "join empty type": error(|it| it.protocol_type = "".into()),
        "join 300kB": error(|it| {
            it.protocol_type = "connect".into();
            it.protocols[0].metadata = vec![0; 300_000].into();
        }),
    })
}

fn members(probe: &mut Probe) -> Value {
    let mut group = Group::new(probe);
    let (unknown, stranger) = (group.describe(), group.heartbeat(("who", 1)));
    let silent = group.join(3, |it| it.rebalance_timeout_ms = 2_000).member_id;
    let heartbeats = [1_000; 4].map(|pause| {
        group.0.bench.pass(pause);
        group.heartbeat((&silent, 1))
    });
    let mut group = Group::new(probe);
    let id = &*group.settle();
    let [own, later, other] = [(id, 1), (id, 2), ("who", 1)].map(|it| group.heartbeat(it));
    let (stable, refused) =
        (group.describe(), group.join(3, |it| it.protocols[0].name = text("rr")));
    let left = ["who", id, id].map(|id| group.leave(id));
    json!({
        "describe unknown": unknown,
        "leader never syncs": heartbeats[3],
        "heartbeat": [own, later, other, stranger],
        "describe stable": stable,
        "join other assignor": refused.error_code,
        "leave": left,
        "describe empty": [left[1], group.describe()],
    })
}

fn commits(probe: &mut Probe) -> Value {
    assert_eq!(probe.on(&TOPIC).create("", 1, 1), 0);
    let mut group = Group::new(probe);
    let id = &*group.settle();
    let by_members = [(id, 1), (id, 2), ("who", 1), NOBODY].map(|it| group.commit(it, 1, ""));
    let mut group = Group::new(probe);
    let odd = [-1, -1_001, i64::MAX, 5].map(|it| (group.commit(NOBODY, it, ""), group.committed()));
    json!({
        "commit member": by_members,
        "commit odd offsets": odd,
        "commit unknown group": Group::new(probe).commit(("who", 3), 1, ""),
        "commit long note": Group::new(probe).commit(NOBODY, 1, &"x".repeat(5_000)),
        "committed none": Group::new(probe).committed(),
        "commit unknown topic": Group::new(probe.on("nope")).commit(NOBODY, 1, ""),
    })
}

/// A new transactional id with its producer's id and epoch, on a new topic.
struct Producer<'a>(&'a mut Probe, TransactionalId, (i64, i16));

/// Asks again while an earlier transaction is ending.
fn patiently<T>(ask: impl FnMut() -> T, error: fn(&T) -> i16) -> T {
    let is_final = |it: &T| error(it) != ResponseError::ConcurrentTransactions.code();
    std::iter::repeat_with(ask).take(100).find(is_final).expect("it ends")
}

fn init(probe: &mut Probe, id: &str, timeout: i32) -> InitProducerIdResponse {
    let request = samples::init(Some(text(id).into())).with_transaction_timeout_ms(timeout);
    patiently(|| probe.bench.ask(1, 1, &request), |it| it.error_code)
}

impl Producer<'_> {
    fn add(&mut self, topic: TopicName, producer: i64) -> i16 {
        use add_partitions_to_txn_request::AddPartitionsToTxnTopic;
        let topic = with!(AddPartitionsToTxnTopic { name: topic, partitions: vec![0] });
        let request = with!(AddPartitionsToTxnRequest {
            v3_and_below_transactional_id: self.1.clone(),
            v3_and_below_producer_id: ProducerId(producer),
            v3_and_below_producer_epoch: self.2.1,
            v3_and_below_topics: vec![topic],
        });
        let topics = self.0.bench.ask(1, 2, &request).results_by_topic_v3_and_below;
        topics[0].results_by_partition[0].partition_error_code
    }

    fn write(&mut self, sequence: i32, attributes: i16) -> i16 {
        let producer = (self.2.0, self.2.1, sequence);
        let batch = Records { producer, attributes, ..Records::of(1) }.bytes();
        self.0.produce(batch, |it| it.transactional_id = Some(self.1.clone())).error_code
    }

    fn step(&mut self, step: &str) -> Value {
        const TRANSACTIONAL: i16 = 0x10;
        let read = |probe: &mut Probe| probe.fetch(0, |it| it.isolation_level = 1).remove(0);
        match step {
            "add" => json!(self.add(self.0.topic.clone(), self.2.0)),
            "add-unknown" => json!(self.add(text("nope").into(), self.2.0)),
            "add-as-other" => json!(self.add(self.0.topic.clone(), self.2.0 + 9)),
            "write" => json!(self.write(0, TRANSACTIONAL)),
            "write-next" => json!(self.write(1, TRANSACTIONAL)),
            "write-plain" => json!(self.write(1, 0)),
            "commit" | "abort" => {
                let request = samples::end(self.2, step == "commit");
                let request = request.with_transactional_id(self.1.clone());
                json!(patiently(|| self.0.bench.ask(1, 2, &request).error_code, |it| *it))
            }
            "init" => json!(init(self.0, &self.1, 60_000).producer_epoch),
            "wait" => {
                self.0.bench.pass(1_000);
                Value::Null
            }
            "marks" => {
                let own = read(self.0);
                json!([own.high_watermark, own.last_stable_offset])
            }
            "stable" => json!(self.0.offset(-1, 1).2),
            "aborted" => {
                let all = read(self.0).aborted_transactions.unwrap_or_default();
                all.iter().map(|own| own.first_offset).collect()
            }
            _ => panic!("{step} is no step"),
        }
    }
}

fn transactions(probe: &mut Probe) -> Value {
    let refused = [("z", 1_000_000), ("z", 0), ("", 60_000)];
    let refused = refused.map(|(id, timeout)| init(probe, id, timeout).error_code);
    let mut run = |steps: &str| {
        let id = probe.fresh("").new_name();
        let own = init(probe, &id, 60_000);
        let mut producer = Producer(probe, id.into(), (own.producer_id.0, own.producer_epoch));
        Vec::from_iter(steps.split(' ').map(|step| producer.step(step)))
    };
    json!({
        "txn timeout": refused,
        "txn commit": run("add write marks stable commit wait marks commit abort"),
        "txn abort": run("add write abort wait aborted"),
        "txn not added": run("write")[0],
        "txn end empty": run("commit abort"),
        "txn fenced": run("add write init write-next add commit"),
        "txn plain write inside": run("add write write-plain"),
        "txn unknown topic": run("add-unknown")[0],
        "txn wrong pid": run("add-as-other")[0],
        "txn late write": run("add write commit wait write-next"),
    })
}
