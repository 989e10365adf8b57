//! Requests and responses, by Kafka's names, and the connections that carry them.

mod admin;
mod broker;
mod client;
mod control;
mod group;
mod transaction;
mod zookeeper;

pub use admin::*;
pub use broker::*;
pub use client::*;
pub use control::*;
pub use group::*;
pub use transaction::*;
pub use zookeeper::*;

use crate::metadata::WrittenRecord;
use crate::program::{Query, QueryAnswer};
use crate::raft::{RaftRequest, RaftResponse};
use crate::types::NodeId;

/// What a connection is used for. Kafka's nodes open separate connections for these, and a server
/// works on one request of a connection at a time (R2.1), so they do not hold each other up.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[repr(u16)]
pub enum Channel {
    /// Producer or consumer to a broker; also a client's metadata requests.
    Client,
    /// Follower to leader, one per fetcher thread (`num.replica.fetchers`).
    Fetcher,
    /// Broker to controller: registration and heartbeats (`BrokerLifecycleManager`).
    Lifecycle,
    /// Broker to controller: AlterPartition and AssignReplicasToDirs.
    Forwarding,
    /// Broker to controller: the metadata log, as a raft observer (KIP-595).
    MetadataLog,
    /// Controller to controller, as voters of the quorum (KIP-595).
    Raft,
    /// Administrator to controller.
    Admin,
    /// Broker to ZooKeeper: the connection of its session.
    ZooKeeper,
    /// The controller in a broker to a broker.
    Control,
    /// Broker to broker: markers, and questions to a transaction's coordinator.
    Transaction,
    /// A real program to a broker. Each of its sockets has a `thread` of its own.
    Program,
}

/// A TCP connection. Both ends use the same name for it, and no name is used twice. `generation`
/// counts the client's reconnections, to distinguish a response on a closed connection from one on
/// the current connection. Each process of a broker counts from a different number.
#[derive(Clone, Copy, Eq, PartialOrd, Ord, Debug)]
#[repr(C)] // `is_like` reads the first four fields as one number
pub struct Connection {
    /// The end that opened it and sends requests.
    pub client: NodeId,
    pub server: NodeId,
    pub channel: Channel,
    /// The number of a follower's fetcher thread. Elsewhere it tells apart the connections of one
    /// client on one channel, such as that of a consumer to its coordinator.
    pub thread: u16,
    /// How many connections of this client, server and channel came before, and which process of
    /// the client opens it: see [`Connection::first`].
    pub generation: u32,
}

impl Connection {
    /// The first connection that process number `incarnation` of the client opens for this. Each
    /// process can open 65,536 before their names could repeat those of the next process.
    pub(crate) fn first(
        client: NodeId,
        server: NodeId,
        channel: Channel,
        incarnation: u32,
    ) -> Connection {
        Connection { client, server, channel, thread: 0, generation: incarnation << 16 }
    }

    /// The `thread` of a producer that has transactions, or that writes a member's output.
    pub(crate) const WRITER: u16 = 2;

    /// Whether a request on it can still arrive after those on its successor (R11.9). Other
    /// connections are simplified: there the old one's requests come first, or never.
    pub fn can_be_overtaken(&self) -> bool {
        (self.channel, self.thread) == (Channel::Client, Connection::WRITER)
    }

    /// Whether one takes the place of the other: they differ at most in their generation.
    #[inline]
    pub fn is_like(&self, other: &Connection) -> bool {
        let number = |&Connection { client, server, channel, thread, .. }: &Connection| {
            let ends = u64::from(client.0) | u64::from(server.0) << 16;
            ends | (channel as u64) << 32 | u64::from(thread) << 48
        };
        number(self) == number(other)
    }
}

impl PartialEq for Connection {
    #[inline]
    fn eq(&self, other: &Connection) -> bool {
        self.is_like(other) && self.generation == other.generation
    }
}

/// What tells a request from all others, and names it in the response.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(C)] // as in `Envelope`
pub struct RequestId {
    pub connection: Connection,
    pub correlation: u32,
}

impl RequestId {
    #[inline(always)]
    pub fn answer(self, message: impl Into<Message>) -> Envelope {
        let RequestId { connection, correlation } = self;
        Envelope { connection, correlation, message: message.into() }
    }
}

/// One message on a connection. A response carries the correlation id of its request.
#[derive(Clone, PartialEq, Eq, Debug)]
#[repr(C)] // `connection` is read eight bytes at a time, so it must be aligned
pub struct Envelope {
    pub connection: Connection,
    pub correlation: u32,
    pub message: Message,
}

// A larger one is copied by a call of `memcpy`, which makes a run several percent slower.
const _: () = assert!(size_of::<Envelope>() <= 128);

macro_rules! messages {
    (
        requests { $($(#[$request_meta:meta])* $request:ident($question:ty),)* }
        responses { $($(#[$response_meta:meta])* $response:ident($answer:ty),)* }
    ) => {
        /// A request or a response. Its content turns into it by `From`.
        #[derive(Clone, PartialEq, Eq, Debug)]
        // A tag of its own is faster to read. A shorter one makes the compiler copy the fields in
        // unaligned pieces, and reading them right afterwards stalls the processor.
        #[repr(u64)]
        pub enum Message {
            $($(#[$request_meta])* $request($question),)*
            $($(#[$response_meta])* $response($answer),)*
        }

        impl Message {
            /// Whether it travels from the connection's client to its server.
            pub fn is_request(&self) -> bool {
                matches!(self, $(Message::$request(_))|*)
            }

            fn variant(&self) -> &'static str {
                match self {
                    $(Message::$request(_) => stringify!($request),)*
                    $(Message::$response(_) => stringify!($response),)*
                }
            }
        }

        messages! {
            $($(#[$request_meta])* $request($question),)*
            $($(#[$response_meta])* $response($answer),)*
        }
    };
    ($($(#[$meta:meta])* $variant:ident($content:ty),)*) => {
        $($(#[$meta])* impl From<$content> for Message {
            #[inline(always)]
            fn from(content: $content) -> Message {
                Message::$variant(content)
            }
        })*
    };
}

messages! {
    requests {
        ApiVersionsRequest(ApiVersionsRequest),
        ProduceRequest(ProduceRequest),
        FetchRequest(FetchRequest),
        /// A fetch with the session epoch -1: its response has every partition, in its order.
        SessionlessFetchRequest(Box<FetchRequest>),
        ListOffsetsRequest(ListOffsetsRequest),
        OffsetsForLeaderEpochRequest(OffsetsForLeaderEpochRequest),
        MetadataRequest(MetadataRequest),
        BrokerRegistrationRequest(BrokerRegistrationRequest),
        BrokerHeartbeatRequest(BrokerHeartbeatRequest),
        AlterPartitionRequest(AlterPartitionRequest),
        AssignReplicasToDirsRequest(AssignReplicasToDirsRequest),
        MetadataFetchRequest(MetadataFetchRequest),
        RaftRequest(RaftRequest),
        AdminRequest(AdminRequest),
        ControlRequest(Box<ControlRequest>),
        ControlledShutdownRequest(ControlledShutdownRequest),
        ZooKeeperRequest(Box<ZooKeeperRequest>),
        GroupRequest(Box<GroupRequest>),
        TransactionRequest(Box<TransactionRequest>),
        WriteTxnMarkersRequest(Box<ProduceRequest>),
        Query(Box<Query>),
    }
    responses {
        ApiVersionsResponse(ApiVersionsResponse),
        ProduceResponse(ProduceResponse),
        FetchResponse(FetchResponse),
        ListOffsetsResponse(ListOffsetsResponse),
        OffsetsForLeaderEpochResponse(OffsetsForLeaderEpochResponse),
        MetadataResponse(MetadataResponse),
        BrokerRegistrationResponse(BrokerRegistrationResponse),
        BrokerHeartbeatResponse(BrokerHeartbeatResponse),
        AlterPartitionResponse(AlterPartitionResponse),
        AssignReplicasToDirsResponse(AssignReplicasToDirsResponse),
        MetadataFetchResponse(MetadataFetchResponse),
        RaftResponse(Box<RaftResponse>),
        AdminResponse(AdminResponse),
        ControlResponse(ControlResponse),
        ControlledShutdownResponse(ControlledShutdownResponse),
        ZooKeeperResponse(Box<ZooKeeperResponse>),
        WatchedEvent(Watch),
        GroupResponse(Box<GroupResponse>),
        TransactionResponse(TransactionResponse),
        WriteTxnMarkersResponse(Box<ProduceResponse>),
        QueryAnswer(Box<QueryAnswer>),
    }
}

impl Message {
    /// Kafka's name of the request or response.
    pub fn name(&self) -> &'static str {
        match self {
            Message::SessionlessFetchRequest(_) => "FetchRequest",
            Message::RaftRequest(request) => request.name(),
            Message::RaftResponse(response) => response.name(),
            Message::ControlRequest(request) => request.kind.name(),
            Message::ZooKeeperRequest(request) => request.name(),
            Message::GroupRequest(request) => request.name(),
            Message::GroupResponse(response) => response.name(),
            Message::TransactionRequest(request) => request.call.names().0,
            Message::TransactionResponse(response) => response.name,
            Message::Query(query) => query.name(),
            Message::QueryAnswer(answer) => answer.name(),
            other => other.variant(),
        }
    }

    /// Bytes of records it carries, for links with a bandwidth.
    pub fn payload_bytes(&self) -> u64 {
        let sum = |batches: &[crate::types::RecordBatch]| -> u64 {
            batches.iter().map(crate::types::RecordBatch::bytes).sum()
        };
        match self {
            Message::ProduceRequest(r) => r.partitions.iter().map(|p| p.batch.bytes()).sum(),
            Message::FetchResponse(r) => r.partitions.iter().map(|p| sum(&p.records)).sum(),
            Message::RaftResponse(r) => r.records().map(WrittenRecord::payload_bytes).sum(),
            _ => 0,
        }
    }
}

impl Envelope {
    /// Who sends it: the client a request, the server a response.
    pub fn sender(&self) -> NodeId {
        if self.message.is_request() { self.connection.client } else { self.connection.server }
    }

    #[inline(always)]
    pub(crate) fn id(&self) -> RequestId {
        RequestId { connection: self.connection, correlation: self.correlation }
    }

    pub fn receiver(&self) -> NodeId {
        if self.message.is_request() { self.connection.server } else { self.connection.client }
    }
}
