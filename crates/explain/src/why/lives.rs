//! The life of the records that came to harm, from the ledger: sent, written, acknowledged, read,
//! sent again, truncated.

mod failures;

use highwater_protocol::transaction::Ending;
use highwater_protocol::{
    Acks, ErrorCode, Event, Micros, NodeId, Offset, PartitionId, Time, order,
};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{RecordRun, Span, TransactionFate};
use highwater_sim::{Ledger, TraceEvent, WorldEvent};

use super::loss::both;
use super::{Setting, Value, Why};

/// Records that have the same stage within this time are told together.
const TOGETHER: Micros = Micros::from_secs(5);

highwater_words::words! {
    /// With the name of its text. A stage's `node` is the subject of the sentence.
    pub enum StageKind {
        // Each record that came to harm has exactly one of these. See `counts_records`.
        AckedAlone = "acked_alone",
        Acked = "acked",
        AckedByOnlyReplica = "acked_by_only_replica",
        AckedByIsr = "acked_by_isr",
        AckedByFewer = "acked_by_fewer",
        AckedUnaware = "acked_unaware",
        Unasked = "unasked",
        NeverWritten = "never_written",
        Written = "written",
        WrittenAgain = "written_again",
        WrittenLate = "written_late",
        Expired = "expired",
        Blocked = "blocked",
        UnknownTopic = "unknown_topic",
        OutOfRetries = "out_of_retries",
        Refused = "refused",
        Died = "died",
        // What else happened to records.
        Sent = "sent",
        FirstWritten = "first_written",
        Unanswered = "unanswered",
        Unreplicated = "unreplicated",
        Retried = "retried",
        TooLarge = "too_large",
        Copied = "copied",
        Read = "read",
        Truncated = "truncated",
        Unflushed = "unflushed",
        DiskLost = "disk_lost",
        Stranded = "stranded",
        InLog = "in_log",
        NotInLog = "not_in_log",
        Committed = "committed",
        Aborted = "aborted",
        Cancelled = "cancelled",
        // What the cluster decided.
        Lacked = "lacked",
        Joined = "joined",
        Left = "left",
        Loaded = "loaded",
        Expelled = "expelled",
    }
}

impl StageKind {
    /// The records of these stages add up to the harm.
    pub fn counts_records(self) -> bool {
        self < StageKind::Sent
    }
}

/// Something that happened to a number of records, or a decision of the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Stage {
    pub kind: StageKind,
    pub node: NodeId,
    pub others: Vec<NodeId>,
    pub setting: Option<Setting>,
    pub error: Option<ErrorCode>,
    pub when: Span,
    pub records: u64,
}

impl Stage {
    pub(super) fn new(kind: StageKind, node: NodeId, when: Span) -> Stage {
        Stage { kind, node, others: Vec::new(), setting: None, error: None, when, records: 0 }
    }

    pub(super) fn at(kind: StageKind, node: NodeId, time: Time) -> Stage {
        Stage::new(kind, node, (time, time))
    }

    /// Whether it says that a replica's copy no longer counts.
    pub(crate) fn is_removal(&self) -> bool {
        use StageKind::{DiskLost, Stranded, Truncated, Unflushed};
        matches!(self.kind, Truncated | Stranded | Unflushed | DiskLost)
    }

    /// Whether each node has it for the same records, so that its numbers don't add up.
    pub(crate) fn is_of_a_copy(&self) -> bool {
        self.is_removal() || matches!(self.kind, StageKind::Copied | StageKind::Read)
    }

    fn of(self, records: u64) -> Stage {
        Stage { records, ..self }
    }

    /// Whether the same happened, to whichever records and at whichever time.
    pub(crate) fn is_like(&self, other: &Stage) -> bool {
        let what = |own: &Stage| (own.kind, own.node, own.setting, own.error);
        what(self) == what(other) && self.others == other.others
    }

    fn goes_with(&self, other: &Stage) -> bool {
        self.is_like(other)
            && self.when.0.since(other.when.1).max(other.when.0.since(self.when.1)) <= TOGETHER
    }
}

/// All records, each with the index of its producer.
pub(super) fn records_of(ledger: &Ledger) -> impl Iterator<Item = (usize, &RecordRun)> + Clone {
    let all = ledger.producers.iter().enumerate();
    all.flat_map(|(index, own)| own.runs.iter().map(move |records| (index, records)))
}

impl Why<'_> {
    /// The stages of the producers' records that have a harm, in order of time.
    pub fn life(&self, kind: Kind) -> Vec<Stage> {
        self.life_of(kind, self.records_with(kind))
    }

    /// The records that have a harm, each with the index of its producer.
    fn records_with(&self, kind: Kind) -> impl Iterator<Item = (usize, &RecordRun)> + Clone {
        let all = records_of(self.ledger);
        all.filter(move |(producer, records)| kind.selects(self.run, *producer, records))
    }

    /// The same stages for some records of a producer, with every harm that they have.
    pub fn life_of_records(&self, producer: usize, records: &RecordRun) -> Vec<Stage> {
        let all = [Kind::Lost, Kind::AtRisk, Kind::Failed, Kind::Duplicated, Kind::Reordered];
        let own = all.into_iter().filter(|kind| kind.selects(self.run, producer, records));
        order::each_once(own.flat_map(|kind| self.life_of(kind, [(producer, records)].into_iter())))
    }

    pub(crate) fn life_of<'r>(
        &self,
        kind: Kind,
        records: impl Iterator<Item = (usize, &'r RecordRun)>,
    ) -> Vec<Stage> {
        let mut all = Vec::new();
        for (producer, records) in records {
            all.extend(match kind {
                Kind::Failed => self.failure(producer, records),
                Kind::Duplicated => self.copies_written(producer, records),
                Kind::Reordered => self.reordering(producer, records),
                _ => [self.entry(kind, producer, records), self.afterlife(producer, records)]
                    .concat(),
            });
            all.extend(self.too_large(producer, records).map(|stage| stage.of(records.count)));
        }
        order::sort_by_key(&mut all, |stage| stage.when.0);
        let mut stages: Vec<Stage> = Vec::new();
        for stage in all.into_iter().filter(|stage| stage.records > 0) {
            match stages.iter_mut().rfind(|known| known.goes_with(&stage)) {
                Some(known) => {
                    (known.when, known.records) =
                        (both(known.when, stage.when), known.records + stage.records)
                }
                None => stages.push(stage),
            }
        }
        stages
    }

    /// How records came into a log, and were acknowledged.
    fn entry(&self, harm: Kind, producer: usize, records: &RecordRun) -> Vec<Stage> {
        use StageKind::*;
        let (node, acks) =
            (self.run.producer_node(producer), self.run.schedule().producers[producer].config.acks);
        let Some((place, leader)) = records.place.and_then(|place| Some((place, place.leader?)))
        else {
            return vec![Stage::new(NeverWritten, node, records.produced).of(records.count)];
        };
        let (id, written) = (place.partition, place.appended.unwrap_or(records.produced));
        let stage = |kind| Stage {
            others: vec![node],
            setting: self.acks(node),
            ..Stage::new(kind, leader, written).of(records.count)
        };
        let (held, answered) = (self.held_by(records), records.answered.unwrap_or(written));
        let replicas = held.had.len() + held.missing.len();
        let first = match acks {
            _ if !matches!(harm, Kind::Lost | Kind::AtRisk)
                || records.transaction == Some(TransactionFate::Hidden) =>
            {
                return vec![stage(Written)];
            }
            Acks::None => stage(Unasked),
            _ if replicas == 1 => stage(AckedByOnlyReplica),
            Acks::Leader if self.copiers(records).count() + 1 == replicas => stage(Acked),
            Acks::Leader => stage(AckedAlone),
            Acks::All
                if held.isr.len() < replicas
                    && held.isr.contains(&leader)
                    && self
                        .registration(id, answered.0)
                        .is_some_and(|state| state.leader == Some(leader))
                    && let Some(minimum) = self
                        .min_isr(id, answered.0)
                        .filter(|own| own.number() <= held.isr.len() as u64) =>
            {
                // An old release behaves the same without having the setting.
                let missing = &self.run.schedule().environment.omitted.not_in_release;
                let setting =
                    Some(minimum).filter(|it| !missing.contains(&it.key)).or(self.acks(node));
                Stage { others: held.isr, setting, when: answered, ..stage(AckedByFewer) }
            }
            _ => Stage { when: answered, ..stage(AckedByIsr) },
        };
        let is_deposed =
            self.registration(id, written.1).is_some_and(|state| state.leader != Some(leader));
        let deposed = self.last_change(id, written.1, |change| {
            change.moves_leader() && change.before.leader == Some(leader)
        });
        let Some(change) = deposed.filter(|_| is_deposed) else {
            return self.by_isr(first, stage(AckedByIsr), (id, place.offset));
        };
        let since = change.time;
        let before = u64::try_from(self.log_end(id, leader, since) - place.offset)
            .unwrap_or(0)
            .min(records.count);
        let later = Stage {
            when: (since.max(written.0), written.1),
            ..stage(AckedUnaware).of(records.count - before)
        };
        // A later election is a stage of all the records.
        let election = records.loss.as_ref().and_then(|loss| loss.election);
        // The controller can elect a broker and fence it in the same instant.
        let last = self.registration(id, since).and_then(|state| state.leader);
        let successor = election.filter(|won| won.time < records.produced.1).and(last);
        let lacked = successor.map(|node| Stage::new(Lacked, node, (since, since)).of(before));
        let earlier = Stage { when: (written.0, since), ..first.of(before) };
        [earlier].into_iter().chain(lacked).chain([later]).collect()
    }

    /// Splits acknowledgements from `offset` on where the ISR became the one that they name. The
    /// earlier ones are `plain`.
    fn by_isr(
        &self,
        stage: Stage,
        plain: Stage,
        (id, offset): (PartitionId, Offset),
    ) -> Vec<Stage> {
        let (from, to) = stage.when;
        let shrunk = self.last_change(id, to, |it| it.before.isr != it.after.isr);
        let shrunk = shrunk.filter(|it| stage.kind == StageKind::AckedByFewer && it.time > from);
        let split = shrunk.and_then(|change| {
            let committed = self.partition(id)?.high_watermark.at(change.time)?;
            Some((change.time, u64::try_from(committed - offset).ok()?.min(stage.records)))
        });
        let Some((since, before)) = split else { return vec![stage] };
        let earlier = Stage { when: (from, since), ..plain.of(before) };
        vec![earlier, Stage { when: (since, to), records: stage.records - before, ..stage }]
    }

    /// Who read records, how their transaction ended, and where they were removed.
    fn afterlife(&self, producer: usize, records: &RecordRun) -> Vec<Stage> {
        let at = Stage::at;
        let read = |(consumer, when): &(u16, Span)| {
            Stage::new(StageKind::Read, self.run.consumer_node((*consumer).into()), *when)
        };
        let mut stages: Vec<Stage> = records.read.iter().map(read).collect();
        stages.extend(
            self.copiers(records).map(|(node, when)| Stage::new(StageKind::Copied, node, when)),
        );
        let spans = &self.run.history().producers[producer].transactions;
        stages.extend(
            match spans[..spans.partition_point(|span| span.first <= records.first)]
                .last()
                .and_then(|span| span.ended)
            {
                Some((time, Ending::Committed)) => {
                    Some(at(StageKind::Committed, self.run.producer_node(producer), time))
                }
                Some((time, Ending::Aborted)) => {
                    Some(at(StageKind::Aborted, self.run.producer_node(producer), time))
                }
                _ => None,
            },
        );
        if records.transaction == Some(TransactionFate::Failed) {
            let own = self.run.schedule().producers[producer].config.transactional_id;
            let ended = spans[..spans.partition_point(|span| span.first <= records.first)]
                .last()
                .and_then(|span| span.ended);
            let mut later =
                self.events((records.produced.1, ended.map_or(Time::NEVER, |own| own.0)));
            stages.extend(later.find_map(|(_, time, node, event)| match event {
                Event::TransactionFenced { id } | Event::TransactionTimedOut { id }
                    if Some(id.0) == own =>
                {
                    Some(at(StageKind::Cancelled, node, time))
                }
                _ => None,
            }));
        }
        if let Some(loss) = &records.loss {
            stages.extend(
                loss.election
                    .filter(|won| won.time >= records.produced.1)
                    .map(|won| at(StageKind::Lacked, won.leader, won.time)),
            );
            stages.extend(loss.cuts.iter().filter_map(|cut| self.run.fact(*cut)).map(|fact| {
                let kind = match fact.event {
                    TraceEvent::Node(Event::Truncated { .. }) => StageKind::Truncated,
                    TraceEvent::World(WorldEvent::PowerLost { .. }) => StageKind::Unflushed,
                    _ => StageKind::DiskLost,
                };
                at(kind, fact.node, fact.time)
            }));
            stages.extend(
                loss.stranded.iter().map(|broker| at(StageKind::Stranded, *broker, self.run.now())),
            );
        }
        stages.into_iter().map(|stage| stage.of(records.count)).collect()
    }

    fn copies_written(&self, producer: usize, records: &RecordRun) -> Vec<Stage> {
        let node = self.run.producer_node(producer);
        let places = records.place.iter().map(|place| (StageKind::FirstWritten, place));
        let places =
            places.chain(records.copies.iter().map(|copy| (StageKind::WrittenAgain, &copy.place)));
        let written = places.map(|(kind, place)| Stage {
            others: vec![node],
            ..Stage::new(
                kind,
                place.leader.unwrap_or(node),
                place.appended.unwrap_or(records.produced),
            )
        });
        let retries =
            records.copies.iter().filter_map(|copy| self.run.fact(copy.retry?)).filter_map(
                |fact| match fact.event {
                    TraceEvent::Node(Event::Retried { error, .. }) => {
                        Some(self.retry(node, fact.time, error))
                    }
                    _ => None,
                },
            );
        written.chain(retries).map(|stage| stage.of(records.count)).collect()
    }

    fn reordering(&self, producer: usize, records: &RecordRun) -> Vec<Stage> {
        let node = self.run.producer_node(producer);
        let written = records
            .place
            .and_then(|place| place.leader.zip(place.appended))
            .unwrap_or((node, records.produced));
        let retry =
            self.events((records.produced.0, written.1.1)).find_map(|(_, time, who, event)| {
                match event {
                    Event::Retried { first, error, .. }
                        if who == node && (records.first..records.end()).contains(&first) =>
                    {
                        Some(self.retry(node, time, error))
                    }
                    _ => None,
                }
            });
        let stages = [
            Stage::new(StageKind::Sent, node, records.produced),
            Stage::new(StageKind::WrittenLate, written.0, written.1),
        ];
        stages.into_iter().chain(retry).map(|stage| stage.of(records.count)).collect()
    }

    /// The followers that copied lost records, and when.
    fn copiers(&self, records: &RecordRun) -> impl Iterator<Item = (NodeId, Span)> {
        let cuts = records.loss.iter().flat_map(|loss| &loss.cuts);
        let holders = cuts
            .filter_map(|cut| Some(self.run.fact(*cut)?.node))
            .chain(records.loss.iter().flat_map(|loss| loss.stranded.iter().copied()));
        order::each_once(holders).into_iter().filter_map(|node| {
            let place = records.place.filter(|place| place.leader != Some(node))?;
            let ends = &self.partition(place.partition)?.replica(node)?.log_end_offset;
            let had = |count: u64| ends.reached(place.offset + count as i64, place.appended?.0);
            // With acks=all, the copy is told after the acknowledgement that follows it at once.
            let (first, last) = (had(1)?, had(records.count)?);
            let answered = records
                .answered
                .map(|when| when.0)
                .filter(|time| time.since(first) < super::phases::AT_ONCE);
            let first = first.max(answered.unwrap_or(first));
            Some((node, (first, last.max(first))))
        })
    }

    /// A producer's retry, with the client's or the leader's timeout if one ran out.
    fn retry(&self, node: NodeId, time: Time, error: ErrorCode) -> Stage {
        let stage = |kind| Stage::at(kind, node, time);
        let of_client = Setting::of_producer(self.run, node, "request.timeout.ms", |config| {
            Value::Duration(config.request_timeout_ms)
        });
        // A timeout closes the connection, and so fails the later requests too.
        let mut own = self.events((time, time)).filter(|(_, _, who, _)| *who == node);
        if own.any(|(.., event)| matches!(event, Event::RequestTimedOut { .. })) {
            return Stage { setting: of_client, ..stage(StageKind::Unanswered) };
        }
        if error != ErrorCode::RequestTimedOut {
            return Stage { error: Some(error), ..stage(StageKind::Retried) };
        }
        let spec = self.run.producer_index(node).map(|index| &self.run.schedule().producers[index]);
        let setting = match spec.and_then(|spec| spec.config.ack_timeout_ms) {
            Some(_) => Setting::of_producer(self.run, node, "ack.timeout.ms", |config| {
                Value::Duration(config.ack_timeout_ms.unwrap_or(config.request_timeout_ms))
            }),
            None => of_client,
        };
        Stage { setting, ..stage(StageKind::Unreplicated) }
    }
}
