//! What a real program asks of brokers, beyond what the modelled clients do, and the node that
//! stands for the program.
//!
//! The bytes of records, subscriptions and assignments stay outside. Brokers only get their names.

use crate::error_code::ErrorCode;
use crate::io::{Input, Outbox};
use crate::log::Contents;
use crate::message::{AdminRequest, Envelope, ListOffsetsRequest, ListOffsetsResponse};
use crate::metadata::MetadataImage;
use crate::operations::{
    ControllerAnswer, ControllerQuery, LogDirDescription, ProducerDescription,
};
use crate::time::Micros;
use crate::transaction::{Transaction, TransactionKey};
use crate::types::{Offset, PartitionId, ProducerId, RecordBatch};
use std::rc::Rc;

pub use crate::group::calls::{
    AWAY, Commit, GroupDescription, Join, Joined, MemberCall, Newcomer, Offer, Pattern, Report,
    Share, Topics,
};
pub use crate::group::member::Member;

/// No program can connect to a browser, so the page leaves out what only programs ask for.
pub const CAN_CONNECT: bool = !cfg!(all(target_family = "wasm", target_os = "unknown"));

/// Sends the program's requests, and holds each response until the next step.
#[derive(Clone, Debug)]
pub struct StandIn {
    pub last: Input,
}

impl StandIn {
    pub(crate) fn step(&mut self, input: Input, out: &mut Outbox) {
        match &input {
            Input::Message(envelope) if envelope.message.is_request() => {
                out.send(Envelope::clone(envelope));
            }
            Input::Disconnected(connection) => out.close(*connection),
            _ => {}
        }
        self.last = input;
    }
}

/// The name of some bytes. Equal bytes have equal handles, and the default is that of no bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Handle(pub u32);

/// A request that any broker serves.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Query {
    Metadata,
    /// The broker forwards it.
    Controller(ControllerQuery),
    LogDirs,
    Producers(PartitionId),
    /// One transactional id, or else all that the broker coordinates.
    Transactions(Option<TransactionKey>),
    /// InitProducerId without a transactional id.
    ProducerId,
    /// The batches up to the offset that the request asks for, to find a timestamp in them.
    Batches(ListOffsetsRequest),
    /// The records before these offsets, and how long to wait for the followers.
    DeleteRecords(Vec<(PartitionId, Offset)>, Micros),
    LastStableOffsets(Vec<PartitionId>),
    Groups,
    /// The broker forwards it, and nobody waits for the result (`auto.create.topics.enable`).
    Unawaited(AdminRequest),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum QueryAnswer {
    Metadata(Rc<MetadataImage>),
    /// With Kafka's name of the response. Without one in time, the broker answers with `Admin`.
    Controller(&'static str, ControllerAnswer),
    /// `None` for a directory that is offline.
    LogDirs(Vec<Option<LogDirDescription>>),
    Producers(Result<Vec<ProducerDescription>, ErrorCode>),
    Transactions(Result<Vec<Transaction>, ErrorCode>),
    ProducerId(ProducerId),
    Batches(ListOffsetsResponse, Vec<RecordBatch>, Contents),
    /// With the low watermarks.
    DeleteRecords(Vec<(ErrorCode, Offset)>),
    LastStableOffsets(Vec<Option<Offset>>),
    Groups(Result<Vec<GroupDescription>, ErrorCode>),
    /// With Kafka's name of the response.
    Admin(&'static str, ErrorCode),
}

/// Kafka's names of a request and of its response.
type Names = (&'static str, &'static str);

const METADATA: Names = ("MetadataRequest", "MetadataResponse");
const LOG_DIRS: Names = ("DescribeLogDirsRequest", "DescribeLogDirsResponse");
const PRODUCERS: Names = ("DescribeProducersRequest", "DescribeProducersResponse");
const TRANSACTIONS: Names = ("DescribeTransactionsRequest", "DescribeTransactionsResponse");
const PRODUCER_ID: Names = ("InitProducerIdRequest", "InitProducerIdResponse");
const DELETE_RECORDS: Names = ("DeleteRecordsRequest", "DeleteRecordsResponse");
const OFFSETS: Names = ("ListOffsetsRequest", "ListOffsetsResponse");
const GROUPS: Names = ("ListGroupsRequest", "ListGroupsResponse");

impl Query {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Metadata => METADATA.0,
            Self::Controller(query) => query.names().0,
            Self::LogDirs => LOG_DIRS.0,
            Self::Producers(_) => PRODUCERS.0,
            Self::Transactions(_) => TRANSACTIONS.0,
            Self::ProducerId => PRODUCER_ID.0,
            Self::DeleteRecords(..) => DELETE_RECORDS.0,
            Self::Batches(_) | Self::LastStableOffsets(_) => OFFSETS.0,
            Self::Groups => GROUPS.0,
            Self::Unawaited(request) => request.names().0,
        }
    }
}

impl QueryAnswer {
    pub(crate) fn name(&self) -> &'static str {
        match self {
            Self::Metadata(_) => METADATA.1,
            Self::LogDirs(_) => LOG_DIRS.1,
            Self::Producers(_) => PRODUCERS.1,
            Self::Transactions(_) => TRANSACTIONS.1,
            Self::ProducerId(_) => PRODUCER_ID.1,
            Self::DeleteRecords(..) => DELETE_RECORDS.1,
            Self::Batches(..) | Self::LastStableOffsets(_) => OFFSETS.1,
            Self::Groups(_) => GROUPS.1,
            Self::Admin(name, _) | Self::Controller(name, _) => name,
        }
    }
}
