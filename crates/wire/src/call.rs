//! One request on its way: the messages that it becomes, and how their answers become its response.

use crate::frame::Closing;
use crate::names::Names;
use crate::payloads::Payloads;
use crate::topics::Topics;
use crate::{Notice, Samples, Sighting};
use bytes::Bytes;
use highwater_protocol::message::{AdminRequest, GroupResponse, Message, TransactionResponse};
use highwater_protocol::metadata::MetadataImage;
use highwater_protocol::operations::{ControllerAnswer, ControllerQuery};
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::{ErrorCode, Micros, NodeId, Time};
use highwater_sim::Run;
use highwater_sim::journal::{Entry, Outside, Request, Socket};
use kafka_protocol::messages::BrokerId;
use kafka_protocol::protocol::StrBytes;
use std::collections::BTreeSet;
use std::rc::Rc;

pub(crate) const HOST: StrBytes = StrBytes::from_static_str("127.0.0.1");

/// The run, and all that translating has to remember beside it.
pub(crate) struct State {
    pub run: Run,
    pub topics: Topics,
    pub names: Names,
    pub payloads: Payloads,
    /// The port of each broker.
    pub ports: Vec<(NodeId, u16)>,
    /// When the cluster was made, in milliseconds since 1970.
    pub made: i64,
    /// The time of day at the run's time zero, in microseconds since 1970.
    pub clock: i64,
    /// The same in milliseconds, as it was first known. Scripted records keep their timestamps.
    pub began: Option<i64>,
    pub notices: BTreeSet<Notice>,
    pub samples: Samples,
    /// `None` unless they are wanted.
    pub sightings: Option<Vec<(Time, Sighting)>>,
}

impl State {
    pub(crate) fn sight(&mut self, sighting: Sighting) {
        if let Some(all) = &mut self.sightings {
            all.push((self.run.now(), sighting));
        }
    }

    /// Adds to the journal, just after the present.
    pub(crate) fn append(&mut self, input: Outside) {
        self.run.append(Entry { at: Time(self.run.now().0 + 1), input });
    }

    /// An instant of the run, in milliseconds since 1970.
    pub(crate) fn timestamp(&self, time: Time) -> i64 {
        self.clock.saturating_add_unsigned(time.0) / 1_000
    }

    pub(crate) fn port(&self, broker: NodeId) -> i32 {
        self.ports.iter().find(|it| it.0 == broker).map_or(-1, |it| it.1.into())
    }

    pub(crate) fn rack(&self, broker: NodeId) -> Option<StrBytes> {
        let schedule = self.run.schedule();
        Some(text(schedule.rack_name(schedule.broker(broker)?.config.broker_rack?)))
    }
}

/// A request that is being translated.
pub(crate) struct Call<'a> {
    pub state: &'a mut State,
    pub socket: Socket,
    pub version: i16,
    pub client: String,
    pub requests: Vec<Request>,
}

impl Call<'_> {
    pub(crate) fn ask(&mut self, request: Request) {
        self.requests.push(request);
    }

    pub(crate) fn query(&mut self, query: Query) {
        self.ask(Request::Query(Box::new(query)));
    }

    /// Changes that follow each other go to the controller as one request.
    pub(crate) fn admin(&mut self, request: AdminRequest) {
        if let Some(Request::Query(last)) = self.requests.last_mut()
            && let Query::Controller(ControllerQuery::Changes(all)) = &mut **last
        {
            return all.push(request);
        }
        self.query(Query::Controller(ControllerQuery::Changes(vec![request])));
    }

    pub(crate) fn notice(&mut self, notice: Notice) {
        self.state.notices.insert(notice);
    }
}

/// Makes a response once the broker has answered each message of a [`Call`].
pub(crate) trait Later<R>: FnOnce(&mut State, &mut Answers) -> R + 'static {}

impl<R, F: FnOnce(&mut State, &mut Answers) -> R + 'static> Later<R> for F {}

/// The same, with the frame of the response.
pub(crate) type Finish = Box<dyn Later<Result<Bytes, Closing>>>;

/// The broker's answers, in the order of the questions.
pub(crate) struct Answers(pub std::vec::IntoIter<Message>);

/// Takes the next answer, which has this form because of its question.
macro_rules! next {
    ($answers:expr, $form:pat => $value:expr) => {
        match $answers.0.next() {
            Some($form) => $value,
            other => unreachable!("a broker has answered with {other:?}"),
        }
    };
}
pub(crate) use next;

impl Answers {
    pub(crate) fn query(&mut self) -> QueryAnswer {
        next!(self, Message::QueryAnswer(answer) => *answer)
    }

    pub(crate) fn admin(&mut self) -> ErrorCode {
        let [Message::QueryAnswer(answer), ..] = self.0.as_mut_slice() else {
            unreachable!("the controller was asked")
        };
        let QueryAnswer::Controller(_, ControllerAnswer::Errors(errors)) = &mut **answer else {
            unreachable!("changes were asked for")
        };
        let error = errors.remove(0);
        if errors.is_empty() {
            self.0.next();
        }
        error
    }

    pub(crate) fn group(&mut self) -> GroupResponse {
        next!(self, Message::GroupResponse(response) => *response)
    }

    pub(crate) fn transaction(&mut self) -> TransactionResponse {
        next!(self, Message::TransactionResponse(response) => response)
    }

    pub(crate) fn image(&mut self, state: &mut State) -> Rc<MetadataImage> {
        let QueryAnswer::Metadata(image) = self.query() else { unreachable!("it was asked for") };
        state.topics.asked = Some(Rc::clone(&image));
        image
    }
}

/// Kafka's number of an error.
pub(crate) fn code(error: ErrorCode) -> i16 {
    error as i16
}

pub(crate) fn text(text: &str) -> StrBytes {
    text.to_owned().into()
}

pub(crate) fn millis(count: i32) -> Micros {
    Micros::from_millis(count.max(0).unsigned_abs().into())
}

pub(crate) fn broker_id(broker: impl Into<Option<NodeId>>) -> BrokerId {
    BrokerId(broker.into().map_or(-1, |id| id.0.into()))
}

pub(crate) fn broker_ids(brokers: &[NodeId]) -> Vec<BrokerId> {
    brokers.iter().copied().map(broker_id).collect()
}
