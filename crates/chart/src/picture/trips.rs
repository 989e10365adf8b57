//! The messages that carry a partition's records, or answer for them, from a replay of the run.

use super::facts::Facts;
use super::parts::Part;
use super::rendered::Party;
use super::{ClusterPicture, Motion};
use highwater_protocol::message::{EpochEndOffset, Message, RequestId, ZooKeeperRequest};
use highwater_protocol::{
    ErrorCode, LeaderEpoch, Micros, NodeId, Offset, PartitionId, RecordBatch, Time,
};
use highwater_sim::view::MessageView;
use highwater_sim::{Mail, MailFate, Run};
use std::cell::{OnceCell, RefCell};
use std::ops::Range;
use std::rc::Rc;

/// Where on its way a message waits at a cut.
const BEFORE_CUT: f64 = 0.35;
/// Where it waits for a paused process, or is dropped.
const BEFORE_END: f64 = 0.88;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Kind {
    /// Records from a producer.
    Send,
    Acknowledge,
    Refuse,
    /// Records for a follower.
    Copy,
    /// A follower's first fetch after it got records.
    Confirm,
    /// Records for a consumer.
    Read,
    Heartbeat,
    /// A follower names the epoch of its last record. Since Kafka 2.7 every fetch does, so only
    /// one that the leader answers with the end of an epoch counts.
    AskEpoch(LeaderEpoch),
    /// The leader's answer. The trip's offsets end where the epoch does.
    EndEpoch(LeaderEpoch),
}

impl Kind {
    fn part(self) -> Part {
        match self {
            Kind::Send | Kind::Copy | Kind::Read => Part::Brokers,
            Kind::Confirm => Part::Fetches,
            Kind::Acknowledge | Kind::Refuse => Part::Acks,
            Kind::Heartbeat => Part::Heartbeats,
            Kind::AskEpoch(_) | Kind::EndEpoch(_) => Part::Epochs,
        }
    }

    /// Whether it goes from a follower to its leader.
    pub(crate) fn is_request(self) -> bool {
        matches!(self, Kind::Confirm | Kind::AskEpoch(_))
    }
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Trip {
    pub kind: Kind,
    pub from: Party,
    pub to: Party,
    /// The offsets of its records. Those of a producer have none yet, and count from 0.
    pub offsets: Range<Offset>,
    pub request: Option<RequestId>,
    /// The records that a producer sends.
    pub batch: Vec<RecordBatch>,
    /// When it is at which share of its way: when it is sent, and when it arrives or is stopped.
    pub stops: [(Time, f64); 2],
    /// When it is taken or dropped; [`Time::NEVER`] if it still waits where the replay ends.
    pub ended: Time,
    pub is_taken: bool,
}

impl Trip {
    pub(crate) fn sent(&self) -> Time {
        self.stops[0].0
    }

    /// How long it moves.
    pub(crate) fn length(&self) -> Micros {
        self.stops[1].0.since(self.sent())
    }

    pub(crate) fn count(&self) -> i64 {
        self.offsets.end - self.offsets.start
    }

    pub(crate) fn share_at(&self, time: Time) -> f64 {
        let [(_, first), (end, last)] = self.stops;
        if time >= end {
            return last;
        }
        first + (last - first) * time.since(self.sent()).0 as f64 / self.length().0 as f64
    }
}

/// The trips around an instant. The last stretch that was replayed is kept.
pub(crate) struct Traffic {
    partition: PartitionId,
    /// How much is replayed at once.
    pub stretch: Micros,
    pub has_heartbeats: bool,
    kept: RefCell<Option<(Time, Rc<[Trip]>)>>,
}

impl Traffic {
    pub(crate) fn new(run: &Run, partition: PartitionId) -> Traffic {
        const EVENTS: u64 = 10_000;
        let stretch = run.now().0.saturating_mul(EVENTS) / run.events().max(1);
        let stretch = Micros(stretch.clamp(20_000, 1_000_000));
        Traffic { partition, stretch, has_heartbeats: false, kept: RefCell::default() }
    }

    /// At least those that are under way at a time.
    fn around(&self, run: &Run, time: Time) -> Rc<[Trip]> {
        let start = Time(time.0 / self.stretch.0 * self.stretch.0);
        let mut kept = self.kept.borrow_mut();
        if let Some((_, trips)) = kept.as_ref().filter(|(of, _)| *of == start) {
            return Rc::clone(trips);
        }
        // A fetch confirms the records that came before it.
        let from = Time(start.0.saturating_sub(self.stretch.0 / 2));
        let trips = self.between(run, from, start + self.stretch);
        Rc::clone(&kept.insert((start, trips.into())).1)
    }

    /// In the order of sending.
    pub(crate) fn between(&self, run: &Run, from: Time, to: Time) -> Vec<Trip> {
        // Only its answer shows that a fetch was a question, so the replay goes on for that.
        let replicas =
            run.history().partition(self.partition).into_iter().flat_map(|it| &it.replicas);
        let mut truncations = replicas.flat_map(|it| &it.truncations);
        let is_near = truncations.any(|it| (to..to + self.stretch * 3).contains(&it.0));
        let to = if is_near { to + self.stretch } else { to }.min(run.now());
        let at_end: OnceCell<Vec<MessageView>> = OnceCell::new();
        let mut supplied: Vec<Party> = Vec::new();
        let mut trips = Vec::new();
        let mails = run.mail_between(from, to);
        let questions = Vec::from_iter(mails.iter().filter_map(|it| answered(it, self.partition)));
        for mail in &mails {
            let envelope = &mail.envelope;
            let ends = (envelope.sender(), envelope.receiver());
            let (sender, receiver) = (party(run, ends.0), party(run, ends.1));
            let (connection, correlation) = (envelope.connection, envelope.correlation);
            let request = RequestId { connection, correlation };
            let is_question = questions.contains(&(ends.0, request));
            let between = (sender, receiver);
            let load = about_epoch(&envelope.message, self.partition, between, is_question)
                .or_else(|| load(&envelope.message, self.partition, receiver));
            let Some((kind, offsets)) = load else { continue };
            match kind {
                Kind::Heartbeat if !self.has_heartbeats => continue,
                Kind::Copy => supplied.push(receiver),
                Kind::Confirm if !supplied.contains(&sender) => continue,
                Kind::Confirm => supplied.retain(|follower| *follower != sender),
                _ => {}
            }
            let due = || {
                let all = at_end.get_or_init(|| run.view_at(to).map_or(Vec::new(), |v| v.messages));
                let own = all.iter().find(|it| (it.from, it.to) == ends && it.sent == mail.sent);
                own.map_or(Time::NEVER, |own| own.arrives)
            };
            let stop = stop(mail, due);
            let arrives = if stop.1 < 1.0 { Time::NEVER } else { stop.0 };
            trips.push(Trip {
                kind,
                from: sender,
                to: receiver,
                offsets,
                request: Some(request),
                batch: produced(&envelope.message, self.partition),
                stops: [(mail.sent, 0.0), stop],
                ended: mail.ended().unwrap_or(arrives),
                is_taken: matches!(mail.fate, MailFate::Taken(..)),
            });
        }
        trips
    }
}

impl ClusterPicture {
    /// The messages that move for long enough to be seen. One that is held up is not drawn: the
    /// cut or the pause is.
    pub(super) fn under_way(
        &self,
        run: &Run,
        facts: &Facts,
        (time, motion): (Time, &Motion),
    ) -> Vec<Trip> {
        let is_shown = |trip: &&Trip| {
            self.parts.has(trip.kind.part())
                && trip.sent() < time
                && time < trip.stops[1].0
                && trip.length() >= motion.glimpse()
        };
        facts.traffic.around(run, time).iter().filter(is_shown).cloned().collect()
    }
}

/// When and where a message stops moving. `due` is when one arrives that is still under way.
fn stop(mail: &Mail, due: impl FnOnce() -> Time) -> (Time, f64) {
    match (mail.held, mail.waited, mail.fate) {
        (Some(since), ..) => (since, BEFORE_CUT),
        (_, Some(since), _) | (.., MailFate::Lost(since)) => (since, BEFORE_END),
        (.., MailFate::Taken(time, _)) => (time, 1.0),
        (.., MailFate::UnderWay) => match due() {
            Time::NEVER => (mail.sent, BEFORE_CUT),
            time => (time, 1.0),
        },
    }
}

fn party(run: &Run, node: NodeId) -> Party {
    match (run.producer_index(node), run.consumer_index(node)) {
        (Some(index), _) => Party::Producer(index as u16),
        (_, Some(index)) => Party::Consumer(index as u16),
        _ if run.program_node() == Some(node) => Party::Program,
        _ => Party::Broker(node),
    }
}

/// Where a response to a fetch says that a follower's log diverges.
fn diverging(message: &Message, id: PartitionId) -> Option<EpochEndOffset> {
    let Message::FetchResponse(response) = message else { return None };
    response.partitions.iter().find(|it| it.partition == id)?.diverging_epoch
}

/// The follower and the fetch that such a response is for.
fn answered(mail: &Mail, id: PartitionId) -> Option<(NodeId, RequestId)> {
    let (connection, correlation) = (mail.envelope.connection, mail.envelope.correlation);
    diverging(&mail.envelope.message, id)?;
    Some((mail.envelope.receiver(), RequestId { connection, correlation }))
}

/// A question or an answer between two brokers on where an epoch ends.
fn about_epoch(
    message: &Message,
    id: PartitionId,
    between: (Party, Party),
    is_question: bool,
) -> Option<(Kind, Range<Offset>)> {
    let (Party::Broker(_), Party::Broker(_)) = between else { return None };
    let end = match message {
        Message::FetchRequest(request) if is_question => {
            let own = request.partitions.iter().find(|it| it.partition == id)?;
            return Some((Kind::AskEpoch(own.last_fetched_epoch), 0..0));
        }
        Message::OffsetsForLeaderEpochRequest(request) if request.partition == id => {
            return (request.leader_epoch >= 0)
                .then_some((Kind::AskEpoch(request.leader_epoch), 0..0));
        }
        Message::OffsetsForLeaderEpochResponse(response) if response.partition == id => {
            response.end
        }
        _ => diverging(message, id)?,
    };
    let is_known = end.leader_epoch >= 0 && end.end_offset >= 0;
    is_known.then_some((Kind::EndEpoch(end.leader_epoch), end.end_offset..end.end_offset))
}

/// What a message has for a partition, if it is drawn.
fn load(message: &Message, id: PartitionId, receiver: Party) -> Option<(Kind, Range<Offset>)> {
    match message {
        Message::ProduceRequest(_) => {
            let count = produced(message, id).iter().map(|run| Offset::from(run.count)).sum();
            (count > 0).then_some((Kind::Send, 0..count))
        }
        Message::ProduceResponse(response) => {
            let own = response.partitions.iter().find(|it| it.partition == id)?;
            let kind = if own.error == ErrorCode::None { Kind::Acknowledge } else { Kind::Refuse };
            Some((kind, own.base_offset..own.base_offset))
        }
        Message::FetchRequest(request) if request.replica.is_some() => {
            let offset = request.partitions.iter().find(|it| it.partition == id)?.fetch_offset;
            Some((Kind::Confirm, offset..offset))
        }
        Message::FetchResponse(response) => {
            let records = &response.partitions.iter().find(|it| it.partition == id)?.records;
            let (first, last) = (records.iter().next()?, records.iter().last()?);
            let kind = if matches!(receiver, Party::Broker(_)) { Kind::Copy } else { Kind::Read };
            Some((kind, first.base_offset..last.next_offset()))
        }
        Message::BrokerHeartbeatRequest(_) => Some((Kind::Heartbeat, 0..0)),
        Message::ZooKeeperRequest(request) if matches!(**request, ZooKeeperRequest::Ping) => {
            Some((Kind::Heartbeat, 0..0))
        }
        _ => None,
    }
}

fn produced(message: &Message, id: PartitionId) -> Vec<RecordBatch> {
    let Message::ProduceRequest(request) = message else { return Vec::new() };
    request.partitions.iter().filter(|own| own.partition == id).map(|own| own.batch).collect()
}
