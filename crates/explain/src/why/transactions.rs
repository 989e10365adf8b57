//! Why records were reordered, aborted, hidden or exposed, and why an output has an input twice or
//! not at all.

mod libraries;
mod reason;

use super::Harmed;
pub use reason::InTransaction;

use super::look::Change;
use super::{Because, Reason, Setting, Source, Subject, Value, What, Why};
use highwater_protocol::config::{CommitMode, ProducerConfig};
use highwater_protocol::group::GroupId;
use highwater_protocol::transaction::{Decision, Ending, TransactionState};
use highwater_protocol::{Event, NodeId, PartitionId, Time};
use highwater_sim::TraceEvent;
use highwater_sim::history::{TransactionHistory, TransactionSpan};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{RecordRun, TransactionFate};

impl From<InTransaction> for Reason {
    fn from(reason: InTransaction) -> Reason {
        Reason::new(Because::Transaction(reason))
    }
}

impl Why<'_> {
    pub(super) fn delivery_reasons(&self, subject: &Subject, harmed: Harmed) -> Vec<Reason> {
        let Harmed { kind, client, group, .. } = harmed;
        match (kind, group, client.and_then(|node| self.run.producer_index(node))) {
            (Kind::ProcessedOutOfOrder, Some(group), _) => self.former_owner(group, subject),
            (_, Some(group), _) => self.output_reasons(kind, group),
            (Kind::ReadAborted, _, Some(producer)) => self.readers_of_aborted(producer),
            (Kind::Reordered, _, Some(producer)) => self.overtaken(producer, subject),
            (Kind::Aborted, _, Some(producer)) => {
                let until = self.span_at(producer, subject.time).and_then(|it| it.ended);
                let reasons = self.end_of_transaction(
                    producer,
                    (subject.time, until.map_or(Time::NEVER, |it| it.0)),
                );
                // A transaction that its producer has left behind is aborted later.
                if reasons.is_empty() {
                    let ended = self
                        .faults
                        .at(self.run.producer_node(producer), (subject.time, self.run.now()))
                        .map(Reason::from);
                    let later = self.end_of_transaction(producer, (subject.time, Time::NEVER));
                    later.into_iter().chain(ended).collect()
                } else {
                    reasons
                }
            }
            (Kind::ProducerFailed, _, Some(producer))
                if self.transactions_of(producer).is_none() =>
            {
                let library = self.producer_config(producer).client;
                vec![Reason::from(InTransaction::StopsAtGap { library }).when(subject.time)]
            }
            (Kind::ProducerFailed, _, Some(producer)) => {
                self.end_of_transaction(producer, (Time::ZERO, subject.time))
            }
            (_, _, Some(producer)) => self.wrong_marker(producer, subject).unwrap_or_default(),
            (.., None) => Vec::new(),
        }
    }

    fn producer_config(&self, producer: usize) -> &ProducerConfig {
        &self.run.schedule().producers[producer].config
    }

    fn of_producer(
        &self,
        producer: usize,
        key: &'static str,
        of: fn(&ProducerConfig) -> Value,
    ) -> Setting {
        let source = Source::Client(self.run.producer_node(producer));
        Setting::new(
            key,
            of(self.producer_config(producer)),
            of(&ProducerConfig::default()),
            source,
        )
    }

    fn transactions_of(&self, producer: usize) -> Option<&TransactionHistory> {
        self.run
            .history()
            .transactions
            .get(usize::from(self.producer_config(producer).transactional_id?))
    }

    /// The last transaction that a producer had begun by a time.
    fn span_at(&self, producer: usize, time: Time) -> Option<&TransactionSpan> {
        let spans = &self.run.history().producers[producer].transactions;
        spans[..spans.partition_point(|it| it.began <= time)].last().or(spans.first())
    }

    fn overtaken(&self, producer: usize, subject: &Subject) -> Vec<Reason> {
        let (node, config) = (self.run.producer_node(producer), self.producer_config(producer));
        let retry = self.facts().iter().find(|(_, fact)| {
            let TraceEvent::Node(Event::Retried { partition, .. }) = fact.event else {
                return false;
            };
            Some(partition) == subject.partition && fact.node == node && fact.time >= subject.time
        });
        let is_free =
            !config.enable_idempotence && config.max_in_flight_requests_per_connection > 1;
        let Some((id, fact)) = retry.filter(|_| is_free) else { return Vec::new() };
        let reason = Reason::from(InTransaction::Overtaken { producer: node }).at(fact.time, *id);
        let in_flight =
            |it: &ProducerConfig| Value::Number(it.max_in_flight_requests_per_connection.into());
        let reason = reason.by(self.of_producer(
            producer,
            "max.in.flight.requests.per.connection",
            in_flight,
        ));
        vec![reason.by(
            self.of_producer(producer, "enable.idempotence", |it| {
                Value::Flag(it.enable_idempotence)
            }),
        )]
    }

    /// What ended a producer's transaction against its will: the coordinator's last abort within a
    /// time, the loss of its state, or else the producer's first error.
    pub(crate) fn end_of_transaction(
        &self,
        producer: usize,
        (from, to): (Time, Time),
    ) -> Vec<Reason> {
        let (node, own) =
            (self.run.producer_node(producer), self.producer_config(producer).transactional_id);
        let timeout = self.of_producer(producer, "transaction.timeout.ms", |it| {
            Value::Duration(it.transaction_timeout_ms)
        });
        let within = || self.facts().iter().filter(|(_, fact)| (from..=to).contains(&fact.time));
        let aborts = within().rev().filter_map(|(id, fact)| {
            let reason = match fact.event {
                TraceEvent::Node(Event::TransactionTimedOut { id }) if Some(id.0) == own => {
                    Reason::from(InTransaction::TransactionTimedOut).by(timeout)
                }
                TraceEvent::Node(Event::TransactionFenced { id }) if Some(id.0) == own => {
                    InTransaction::TakenOver.into()
                }
                TraceEvent::Node(Event::TransactionsInitialized { .. })
                    if fact.node != node && self.has_id(fact.node, own) =>
                {
                    InTransaction::TakenOver.into()
                }
                _ => return None,
            };
            Some(reason.at(fact.time, *id))
        });
        // A producer is fenced by the first claim after its own.
        let claimed = within().rfind(|(_, fact)| {
            matches!(fact.event, TraceEvent::Node(Event::TransactionsInitialized { .. }))
                && fact.node == node
        });
        let since = claimed.map(|(_, fact)| fact.time);
        let abort = aborts.reduce(|last, earlier| {
            let is_claim =
                |it: &Reason| it.because == Because::Transaction(InTransaction::TakenOver);
            let is_first = is_claim(&last) && is_claim(&earlier) && earlier.time >= since;
            if is_first { earlier } else { last }
        });
        let error = || {
            within().rev().find_map(|(id, fact)| match fact.event {
                TraceEvent::Node(Event::TransactionFailed { error, .. }) if fact.node == node => {
                    Some(
                        Reason::from(InTransaction::TransactionFailed { client: node, error })
                            .at(fact.time, *id),
                    )
                }
                _ => None,
            })
        };
        Vec::from_iter(
            abort.or_else(|| self.state_lost(producer, (from, to))).into_iter().chain(error()),
        )
    }

    fn has_id(&self, node: NodeId, id: Option<u16>) -> bool {
        self.run
            .producer_index(node)
            .is_some_and(|it| self.producer_config(it).transactional_id == id)
    }

    /// An election in a producer's partition of `__transaction_state` that took committed records.
    fn state_lost(&self, producer: usize, (from, to): (Time, Time)) -> Option<Reason> {
        let state = self.transactions_of(producer)?.partition?;
        let committed = &self.partition(state)?.high_watermark;
        self.changes(state)
            .filter(|it| it.moves_leader() && (from..=to).contains(&it.time))
            .find_map(|change| {
                let (coordinator, time) = (change.after.leader?, change.time);
                let is_shorter =
                    Some(self.log_end(state, coordinator, time)) < committed.at(just_before(time));
                is_shorter.then(|| {
                    Reason::from(InTransaction::StateLost { state, coordinator }).when(time)
                })
            })
    }

    /// The election before which the last stable offset had passed an offset, and after which it
    /// had not.
    fn marker_lost(&self, id: PartitionId, offset: i64) -> Option<Reason> {
        let stable = self.run.history().last_stable(id)?;
        let mut points = stable.iter().skip_while(|(_, value)| *value <= offset);
        let (fell, _) = points.find(|(_, value)| *value <= offset)?;
        let change = self.last_change(id, fell, Change::moves_leader)?;
        Some(
            Reason::from(InTransaction::MarkerLost { leader: change.after.leader? })
                .when(change.time),
        )
    }

    /// The markers of a producer's transactional id that a coordinator has skipped.
    fn skipped_markers(
        &self,
        producer: usize,
        from: Time,
    ) -> impl Iterator<Item = (PartitionId, Reason)> {
        let own = self.producer_config(producer).transactional_id;
        self.events((from, Time::NEVER)).filter_map(move |(fact, time, coordinator, event)| {
            let Event::MarkerSkipped { partition, id } = event else { return None };
            let reason = Reason::from(InTransaction::MarkerSkipped { coordinator, partition });
            (Some(id.0) == own).then(|| (partition, reason.at(time, fact)))
        })
    }

    pub(crate) fn skipped_marker(&self) -> Option<Reason> {
        let all = 0..self.run.schedule().producers.len();
        all.filter(|it| self.transactions_of(*it).is_some())
            .find_map(|it| Some(self.skipped_markers(it, Time::ZERO).next()?.1))
    }

    /// Why records hang, or have a marker that contradicts the outcome their application saw.
    fn wrong_marker(&self, producer: usize, subject: &Subject) -> Option<Vec<Reason>> {
        let is_it = |(of, it): &(usize, &RecordRun)| {
            (*of, it.partition, it.produced.0) == (producer, subject.partition, subject.time)
        };
        let (_, records) = super::lives::records_of(self.ledger)
            .filter(|(_, records)| records.transaction.is_some_and(TransactionFate::is_broken))
            .find(is_it)?;
        let (place, spans) = (records.place?, &self.run.history().producers[producer].transactions);
        let span = spans[..spans.partition_point(|it| it.first <= records.first)].last()?;
        let ended = span.ended.map_or(Time::NEVER, |it| it.0);
        let decision = match records.transaction? {
            TransactionFate::Hidden => Some(Decision::Abort),
            TransactionFate::Exposed => Some(Decision::Commit),
            _ => None,
        };
        let late = place.appended.map(|it| it.0).filter(|time| *time > ended);
        let first = self.marker_lost(place.partition, place.offset);
        let skipped = self.skipped_markers(producer, span.began).find(|(id, reason)| {
            // Both an earlier transaction's marker and a later one's are beside the point.
            *id == place.partition
                && reason.time >= place.appended.map(|it| it.0)
                && records.stable.is_none_or(|time| reason.time < Some(time))
        });
        let first = first.or(skipped.map(|(_, reason)| reason));
        let first = first.or(late.map(|time| Reason::from(InTransaction::LateWrite).when(time)));
        let first = first.or_else(|| self.state_lost(producer, (span.began, Time::NEVER)));
        let Some(decision) = decision else {
            let time = first.as_ref().and_then(|it| it.time);
            return Some(
                first
                    .into_iter()
                    .chain([Reason { time, ..InTransaction::NoMarkerComes.into() }])
                    .collect(),
            );
        };
        if let Some(first) = first {
            let time = records.stable.max(first.time);
            return Some(vec![
                first,
                Reason { time, ..InTransaction::DecidedByNext { decision }.into() },
            ]);
        }
        let is_asked = span
            .ended
            .is_some_and(|it| (it.1 == Ending::Committed) == (decision == Decision::Commit));
        let mut states = self.transactions_of(producer)?.states.iter();
        let (time, _) = states.find(|it| {
            (span.began..=ended).contains(&it.0)
                && it.1 == TransactionState::Prepare(decision)
                && !is_asked
        })?;
        Some(vec![Reason::from(InTransaction::LateRequest { decision }).when(*time)])
    }

    fn output_reasons(&self, kind: Kind, group: GroupId) -> Vec<Reason> {
        let schedule = self.run.schedule();
        let outputs = schedule
            .members(group)
            .filter_map(|(index, own)| Some((schedule.output_of(index)?, own)));
        let mut reasons = Vec::new();
        for (producer, member) in outputs {
            let spans = &self.run.history().producers[producer].transactions;
            let abort = spans.iter().find_map(|it| it.ended.filter(|it| it.1 != Ending::Committed));
            if let Some((time, _)) =
                abort.filter(|_| kind == Kind::Unwritten && !self.producer_config(producer).rewind)
            {
                reasons.push(Reason::from(InTransaction::NoRewind).when(time));
            } else if member.config.commit != CommitMode::Transaction {
                reasons.push(InTransaction::OffsetsApart.into());
            } else {
                let skipped = self.skipped_markers(producer, Time::ZERO).next();
                reasons.extend(
                    skipped
                        .map(|(_, reason)| reason)
                        .or_else(|| self.rule_of_library(kind, producer, &member.config)),
                );
            }
        }
        reasons.truncate(1);
        if reasons.is_empty() {
            // A transaction doesn't help if the cluster loses the output, or the offsets.
            let cuts = self.subjects().iter().filter(|own| {
                own.what.loss().is_some() || matches!(own.what, What::Truncated { .. })
            });
            reasons.extend(
                cuts.take(LOSSES_MAX)
                    .flat_map(|own| self.reasons(own))
                    .filter(|own| matches!(own.because, Because::Fault(_))),
            );
        }
        reasons
    }
}

fn just_before(time: Time) -> Time {
    Time(time.0.saturating_sub(1))
}

/// So many losses are searched for the faults behind a harm to an output.
const LOSSES_MAX: usize = 20;
