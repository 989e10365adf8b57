//! A cluster, and a client's side of it.

use bytes::{Buf, Bytes, BytesMut};
use highwater_protocol::{Micros, NodeId};
use highwater_scenario::{compile_live, expect};
use highwater_sim::journal::Socket;
use highwater_sim::ledger::ProgramLedger;
use highwater_sim::{Recording, Run, Schedule};
use highwater_wire::{Closing, Cluster, Output};
use kafka_protocol::messages::{RequestHeader, ResponseHeader};
use kafka_protocol::protocol::{Decodable, Encodable, HeaderVersion, Request};
use std::collections::{BTreeMap, VecDeque};

pub(crate) const ORDERS: &str = "\
controller broker.session.timeout.ms=3s
brokers 1..3 broker.heartbeat.interval.ms=500ms group.initial.rebalance.delay.ms=0
cluster offsets.topic.num.partitions=1 transaction.state.log.num.partitions=1
topic orders replicas=[1,2,3] min.insync.replicas=2
";

/// A response, or why the connection was closed.
pub(crate) type Answer = Result<Bytes, Option<Closing>>;

pub(crate) struct Bench {
    pub cluster: Cluster,
    script: String,
    answers: BTreeMap<Socket, VecDeque<Answer>>,
}

fn schedule(script: &str) -> Schedule {
    let compiled = compile_live(script);
    compiled.plan.unwrap_or_else(|| panic!("{:?}", compiled.diagnostics)).schedule
}

/// A request without its length.
pub(crate) fn frame<R: Request>(version: i16, request: &R) -> Bytes {
    let header = RequestHeader::default().with_request_api_key(R::KEY);
    let mut bytes = BytesMut::new();
    let header = header.with_request_api_version(version).with_correlation_id(7);
    header.encode(&mut bytes, R::header_version(version)).expect("it is a header");
    let encoded = request.encode(&mut bytes, version);
    encoded.unwrap_or_else(|error| panic!("request {} in version {version}: {error}", R::KEY));
    bytes.freeze()
}

pub(crate) fn decode<R: Request>(version: i16, mut bytes: Bytes) -> R::Response {
    assert_eq!(bytes.get_u32() as usize, bytes.len());
    let header = ResponseHeader::decode(&mut bytes, R::Response::header_version(version));
    assert_eq!(header.expect("it has a header").correlation_id, 7);
    let response = R::Response::decode(&mut bytes, version).expect("it is a response");
    assert!(bytes.is_empty());
    response
}

impl Bench {
    pub(crate) fn new(script: &str) -> Bench {
        let schedule = schedule(script);
        let ports = schedule.brokers.iter().map(|it| (it.id, 9_000 + it.id.0)).collect();
        let cluster = Cluster::new(Run::new(schedule), ports, 1_000);
        Bench { cluster, script: script.to_owned(), answers: BTreeMap::new() }
    }

    pub(crate) fn connect(&mut self, broker: i32) -> Socket {
        self.cluster.accept(NodeId(broker as u16)).expect("there is room")
    }

    pub(crate) fn pass(&mut self, millis: u64) {
        self.cluster.advance(self.cluster.run().now() + Micros::from_millis(millis));
        for output in self.cluster.take_outputs() {
            let (socket, answer) = match output {
                Output::Write(socket, bytes, _) => (socket, Ok(bytes)),
                Output::Close(socket, reason) => (socket, Err(reason)),
            };
            self.answers.entry(socket).or_default().push_back(answer);
        }
    }

    /// Lets a line of script happen now.
    pub(crate) fn act(&mut self, action: &str) {
        self.script += &format!("at {}ms {action}\n", self.cluster.run().now().0 / 1_000 + 1);
        assert!(self.cluster.run_mut().add_actions(&schedule(&self.script)));
        self.pass(1);
    }

    pub(crate) fn send<R: Request>(&mut self, socket: Socket, version: i16, request: &R) {
        self.cluster.receive(socket, frame(version, request));
    }

    /// The next answer on a socket, if it comes within this time.
    pub(crate) fn within(&mut self, millis: u64, socket: Socket) -> Option<Answer> {
        (0..millis).find_map(|_| {
            self.pass(1);
            self.answers.get_mut(&socket)?.pop_front()
        })
    }

    pub(crate) fn response<R: Request>(&mut self, socket: Socket, version: i16) -> R::Response {
        let answer = self.within(20_000, socket).expect("an answer comes");
        decode::<R>(version, answer.expect("the connection stays open"))
    }

    /// Asks on a new connection.
    pub(crate) fn ask<R: Request>(
        &mut self,
        broker: i32,
        version: i16,
        request: &R,
    ) -> R::Response {
        let socket = self.connect(broker);
        self.send(socket, version, request);
        let response = self.response::<R>(socket, version);
        self.cluster.close(socket);
        response
    }

    /// Whether an expectation would hold if the run ended now, and the value that it finds.
    pub(crate) fn check(&self, expectation: &str) -> (bool, String) {
        let compiled = compile_live(&format!("{}expect {expectation}\n", self.script));
        let (plan, mut replay) = (compiled.plan.expect("it compiles"), self.replay());
        // The expectation can name a topic that no other line does.
        assert!(replay.add_actions(&plan.schedule));
        replay.advance_to(self.cluster.run().now(), u32::MAX);
        replay.stop();
        let checked = expect::check(&plan.expectations, &replay).remove(0);
        (checked.holds, checked.observed.to_string())
    }

    /// What the checks of Kafka's guarantees find in the run so far.
    pub(crate) fn violations(&self) -> Vec<String> {
        let mut checked = Run::checking(schedule(&self.script), Recording::History);
        self.cluster.run().journal().iter().for_each(|entry| checked.append(entry.clone()));
        checked.advance_to(self.cluster.run().now(), u32::MAX);
        checked.violations().iter().map(|violation| format!("{violation:?}")).collect()
    }

    fn replay(&self) -> Run {
        let mut replay = Run::new(schedule(&self.script));
        self.cluster.run().journal().iter().for_each(|entry| replay.append(entry.clone()));
        replay
    }

    /// Ends the run, and checks that its script and its journal give the same one, whose past can
    /// be visited too.
    pub(crate) fn end(mut self) -> ProgramLedger {
        self.pass(100);
        let (mut replay, run) = (self.replay(), self.cluster.run_mut());
        run.stop();
        let half = highwater_protocol::Time(run.now().0 / 2);
        replay.advance_to(half, u32::MAX);
        assert_eq!(Some(replay.view()), run.view_at(half));
        replay.advance_to(run.now(), u32::MAX);
        replay.stop();
        assert_eq!(replay.trace().hash, run.trace().hash);
        assert_eq!(replay.program_ledger(), run.program_ledger());
        run.program_ledger()
    }
}
