//! What a message says of the partitions that are looked at, in as few words as possible. Kafka's
//! names, in every language.

use super::subject::Subject;
use highwater_protocol::message::{
    AlterPartition, AlterPartitionResult, Connection, FetchPartition, FetchPartitionResponse,
    FetchResponse, Message, ProducePartition, ProducePartitionResponse,
};
use highwater_protocol::metadata::{MetadataRecord, PartitionRegistration};
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{ErrorCode, NodeId, PartitionId, RecordBatch};
use highwater_sim::Mail;

/// How much a message matters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Importance {
    /// It changes the leader or the ISR, reports such a change, or fails.
    Key,
    /// It carries records, acknowledgements or a new high watermark.
    Data,
    Routine,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Caption {
    pub importance: Importance,
    pub text: String,
    pub about: Vec<PartitionId>,
}

/// The caption of each message; `None` if it isn't about `subject`.
pub(crate) fn captions(mail: &[Mail], subject: &Subject) -> Vec<Option<Caption>> {
    let mut listener = Listener { subject, watermarks: SortedMap::new() };
    let mut all: Vec<Option<Caption>> = mail.iter().map(|mail| listener.caption(mail)).collect();
    // A fetch matters as much as its answer.
    let mut answers: SortedMap<(Connection, u32), Importance> = SortedMap::new();
    for (mail, caption) in mail.iter().zip(&all) {
        if let (Message::FetchResponse(_), Some(caption)) = (&mail.envelope.message, caption) {
            let key = (mail.envelope.connection, mail.envelope.correlation);
            answers.insert(key, caption.importance);
        }
    }
    for (mail, caption) in mail.iter().zip(&mut all) {
        if let (Message::FetchRequest(_), Some(caption)) = (&mail.envelope.message, caption) {
            let key = (mail.envelope.connection, mail.envelope.correlation);
            let importance = answers.get(&key).copied().unwrap_or(Importance::Routine);
            // What an answer says that matters, its request does not.
            caption.importance = importance.max(Importance::Data);
        }
    }
    all
}

struct Listener<'a> {
    subject: &'a Subject,
    /// The latest high watermark sent to each fetcher, by partition.
    watermarks: SortedMap<(NodeId, PartitionId), i64>,
}

fn key(text: impl Into<String>) -> Option<Caption> {
    Some(Caption { importance: Importance::Key, text: text.into(), about: Vec::new() })
}

/// What a response says, or its error.
fn answered(error: ErrorCode, text: impl Into<String>) -> Option<Caption> {
    if error.is_none() { key(text) } else { key(error.name()) }
}

fn routine(text: impl Into<String>) -> Option<Caption> {
    Some(Caption { importance: Importance::Routine, text: text.into(), about: Vec::new() })
}

impl Listener<'_> {
    fn wants(&self, partition: PartitionId) -> bool {
        self.subject.contains(partition)
    }

    fn caption(&mut self, mail: &Mail) -> Option<Caption> {
        match &mail.envelope.message {
            Message::ProduceRequest(request) => {
                let own = request.partitions.iter().filter(|p| self.wants(p.partition));
                let part = |p: &ProducePartition| (Importance::Data, p.partition, values(&p.batch));
                self.combined("Produce", own.map(part).collect())
            }
            Message::ProduceResponse(response) => {
                let own = response.partitions.iter().filter(|p| self.wants(p.partition));
                let failed = own.clone().any(|p| p.error != ErrorCode::None);
                let part = |p: &ProducePartitionResponse| match p.error {
                    ErrorCode::None => {
                        (Importance::Data, p.partition, format!("@{}", p.base_offset))
                    }
                    error => (Importance::Key, p.partition, error.name().to_owned()),
                };
                self.combined(if failed { "" } else { "ack" }, own.map(part).collect())
            }
            Message::FetchRequest(request) => {
                let own = request.partitions.iter().filter(|p| self.wants(p.partition));
                let part = |p: &FetchPartition| {
                    let epoch = match p.current_leader_epoch {
                        -1 => String::new(),
                        epoch => format!(" e{epoch}"),
                    };
                    (Importance::Data, p.partition, format!("@{}{epoch}", p.fetch_offset))
                };
                self.combined("Fetch", own.map(part).collect())
            }
            Message::FetchResponse(response) => self.fetched(mail.envelope.receiver(), response),
            Message::OffsetsForLeaderEpochRequest(request) if self.wants(request.partition) => {
                self.key_of(request.partition, format!("end of e{}?", request.leader_epoch))
            }
            Message::OffsetsForLeaderEpochResponse(answer) if self.wants(answer.partition) => {
                let end = format!("e{} ends @{}", answer.end.leader_epoch, answer.end.end_offset);
                self.key_of(answer.partition, end)
            }
            Message::ListOffsetsRequest(request) if self.wants(request.partition) => {
                routine("ListOffsets")
            }
            Message::ListOffsetsResponse(answer) if self.wants(answer.partition) => {
                routine(format!("@{}", answer.offset))
            }
            other => self.of_the_controller(other),
        }
    }

    fn of_the_controller(&self, message: &Message) -> Option<Caption> {
        match message {
            Message::AlterPartitionRequest(request) => {
                let own = request.partitions.iter().filter(|p| self.wants(p.partition));
                let part = |p: &AlterPartition| {
                    let isr: Vec<NodeId> = p.new_isr.iter().map(|member| member.0).collect();
                    (Importance::Key, p.partition, list(&isr))
                };
                self.combined("AlterPartition", own.map(part).collect())
            }
            Message::AlterPartitionResponse(response) => {
                let own = response.partitions.iter().filter(|p| self.wants(p.partition));
                let part = |p: &AlterPartitionResult| match p.error {
                    ErrorCode::None => {
                        (Importance::Key, p.partition, format!("ISR {}", list(&p.isr)))
                    }
                    error => (Importance::Key, p.partition, error.name().to_owned()),
                };
                self.combined("", own.map(part).collect())
            }
            Message::MetadataFetchResponse(response) => {
                let described = response.records().rev().filter_map(|record| self.describe(record));
                let mut latest: SortedMap<PartitionId, String> = SortedMap::new();
                for (of, text) in described {
                    latest.entry(of).or_insert(text);
                }
                let parts =
                    latest.into_iter().map(|(of, text)| (Importance::Key, of, text)).collect();
                self.combined("", parts).or_else(|| routine("metadata"))
            }
            Message::MetadataFetchRequest(_) => routine("metadata?"),
            Message::BrokerRegistrationRequest(_) => key("BrokerRegistration"),
            Message::BrokerRegistrationResponse(answer) => {
                answered(answer.error, format!("registered e{}", answer.broker_epoch))
            }
            Message::BrokerHeartbeatRequest(request) if request.want_shut_down => {
                key("heartbeat, want shutdown")
            }
            Message::BrokerHeartbeatRequest(_) => routine("heartbeat"),
            Message::BrokerHeartbeatResponse(answer) => match answer.error {
                ErrorCode::None if !answer.should_shut_down => routine("ok"),
                error => answered(error, "should shut down"),
            },
            Message::AdminRequest(_) => key("admin request"),
            Message::AdminResponse(answer) => answered(answer.error, "done"),
            Message::MetadataRequest(_) => routine("Metadata?"),
            Message::MetadataResponse(_) => routine("Metadata"),
            Message::ApiVersionsRequest(_) | Message::ApiVersionsResponse(_) => {
                routine("ApiVersions")
            }
            Message::AssignReplicasToDirsRequest(_) | Message::AssignReplicasToDirsResponse(_) => {
                routine("AssignReplicasToDirs")
            }
            _ => None,
        }
    }

    /// What a message says of several partitions; of those that matter most where some do not.
    fn combined(&self, word: &str, all: Vec<(Importance, PartitionId, String)>) -> Option<Caption> {
        let importance = all.iter().map(|(importance, ..)| *importance).min()?;
        let described = all.into_iter().filter(|(own, ..)| *own == importance);
        let described: Vec<(PartitionId, String)> =
            described.map(|(_, of, text)| (of, text)).collect();
        let about = described.iter().map(|(of, _)| *of).collect();
        Some(Caption { importance, text: self.subject.joined(word, described), about })
    }

    fn fetched(&mut self, fetcher: NodeId, response: &FetchResponse) -> Option<Caption> {
        let mut parts = Vec::new();
        for own in response.partitions.iter().filter(|part| self.subject.contains(part.partition)) {
            let before = self.watermarks.insert((fetcher, own.partition), own.high_watermark);
            let (importance, text) = fetched(own, before);
            parts.push((importance, own.partition, text));
        }
        self.combined("", parts)
    }

    fn key_of(&self, partition: PartitionId, text: String) -> Option<Caption> {
        self.combined("", vec![(Importance::Key, partition, text)])
    }

    fn describe(&self, record: &MetadataRecord) -> Option<(PartitionId, String)> {
        let (MetadataRecord::Partition(partition, registration)
        | MetadataRecord::PartitionChange(partition, registration)) = record
        else {
            return None;
        };
        self.wants(*partition).then(|| (*partition, registered(registration)))
    }
}

fn values(batch: &RecordBatch) -> String {
    let last = batch.first_value + u64::from(batch.count) - 1;
    match batch.count {
        1 => format!("{last}"),
        _ => format!("{}–{last}", batch.first_value),
    }
}

/// Records, where the log diverges, an error, or a new high watermark; else nothing new.
fn fetched(own: &FetchPartitionResponse, before: Option<i64>) -> (Importance, String) {
    if own.error != ErrorCode::None {
        return (Importance::Key, own.error.name().to_owned());
    }
    if let Some(end) = own.diverging_epoch {
        return (
            Importance::Key,
            format!("diverging: e{} ends @{}", end.leader_epoch, end.end_offset),
        );
    }
    let watermark = format!("hw={}", own.high_watermark);
    match (own.records.first(), own.records.last()) {
        (Some(first), Some(last)) => {
            let (first, last) = (first.base_offset, last.next_offset() - 1);
            let range =
                if first == last { format!("{first}") } else { format!("{first}–{last}") };
            (Importance::Data, format!("{range} {watermark}"))
        }
        _ if before.is_some_and(|before| before < own.high_watermark) => {
            (Importance::Data, watermark)
        }
        _ => (Importance::Routine, watermark),
    }
}

/// Leader, epoch and ISR: `1 e0 [1,2,3]`.
pub(crate) fn registered(registration: &PartitionRegistration) -> String {
    let leader = registration.leader.map_or("-".to_string(), |leader| leader.to_string());
    format!("{leader} e{} {}", registration.leader_epoch, list(&registration.isr))
}

/// `[1,2,3]`.
pub(crate) fn list(nodes: &[NodeId]) -> String {
    let ids: Vec<String> = nodes.iter().map(NodeId::to_string).collect();
    format!("[{}]", ids.join(","))
}
