//! Transactions: their records and markers in a log, the last stable offset, the state of each
//! producer's transaction, and who waits for it.

use super::records::{RANGES_MAX, bounds, joined};
use super::waits::WAIT;
use super::{Bracket, Instant, Log, Note, Rank, State};
use crate::claims::{OfLog, OfProducer, OfReader, Transaction};
use crate::look::Tone;
use crate::picture::facts::cast::Reader;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::{Decision, Ending, TransactionState};
use highwater_protocol::{BatchKind, NodeId, Offset};
use highwater_sim::ledger::TransactionFate;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::probe::Countdown;
use std::ops::Range;

impl Instant<'_> {
    pub(super) fn mark_transactions(&self, log: &mut Log) -> Option<()> {
        self.run.history().last_stable(self.facts.partition)?;
        let records = self.probe.log(self.now.leader?, self.facts.partition)?;
        let decided = |wanted: fn(TransactionFate) -> bool| {
            let all = self
                .facts
                .decided
                .0
                .iter()
                .filter(|it| it.stable <= self.now.time && wanted(it.fate));
            joined(all.map(|own| own.offsets.clone()).collect())
        };
        let (aborted, exposed) =
            (decided(TransactionFate::is_aborted), decided(|it| it == TransactionFate::Exposed));
        log.paint(&aborted, State::Aborted);
        log.paint(&exposed, State::Wrong);
        if let Some(offsets) = bounds(&exposed) {
            log.look_at(&offsets, Rank::Harm);
            let harm = log.harm.clone().filter(|_| self.is_about(Kind::Exposed));
            let exposed = || self.note(Rank::Harm, Tone::Bad, OfLog::Exposed(offsets.start));
            let note = harm.unwrap_or_else(exposed);
            log.brackets.push(Bracket { offsets, note });
        }
        if let Some(offsets) = aborted.last().cloned() {
            let note = self.figure(Tone::Muted, OfLog::Aborted(offsets.start));
            log.brackets.push(Bracket { offsets, note });
        }
        let stable = self.now.last_stable_offset.unwrap_or(0);
        let (mut open, mut markers) =
            (Vec::<(NodeId, Range<Offset>)>::new(), [Vec::new(), Vec::new()]);
        for batch in records.since((stable - RANGES_MAX as Offset).max(records.start())) {
            let offsets = batch.base_offset..batch.next_offset();
            match batch.kind {
                BatchKind::Marker(decision) => {
                    open.retain(|(_, own)| {
                        records
                            .run_at(own.start)
                            .is_some_and(|it| it.producer_id != batch.producer_id)
                    });
                    markers[usize::from(decision == Decision::Commit)].push(offsets);
                }
                BatchKind::Transactional => open.push((batch.producer, offsets)),
                _ => {}
            }
        }
        log.paint(&markers[0], State::AbortMarker);
        log.paint(&markers[1], State::CommitMarker);
        let offset = self.unstable_from().filter(|offset| self.steady(*offset) == *offset)?;
        log.last_stable = Some((offset, self.figure(Tone::Reader, OfLog::LastStable(offset))));
        let note = self.open_note(open.first()?.0, offset);
        let open = joined(open.into_iter().map(|own| own.1).collect());
        log.paint(&open, State::Open);
        log.look_at(&open[0], Rank::Cause);
        log.brackets.push(Bracket { offsets: bounds(&open)?, note });
        Some(())
    }

    /// The note on an open transaction, with its timeout if its producer has stopped.
    fn open_note(&self, producer: NodeId, offset: Offset) -> Note {
        let open = || self.note(Rank::Cause, Tone::Warn, OfLog::Open(offset));
        let Some(index) = self.run.producer_index(producer) else { return open() };
        let config = &self.run.schedule().producers[index].config;
        let states = config
            .transactional_id
            .map(|id| &self.run.history().transactions[usize::from(id)].states);
        match states.and_then(|all| all.iter().rfind(|own| own.0 <= self.now.time)) {
            Some((_, TransactionState::Ongoing)) if self.serves(producer) => open(),
            Some(&(since, TransactionState::Ongoing)) => {
                let timer = Countdown { since, length: config.transaction_timeout_ms };
                self.countdown(timer, OfLog::OpenUntil(offset, timer).into()).unwrap_or_else(open)
            }
            _ if self.facts.decided.hangs_at(offset) => {
                self.note(Rank::Harm, Tone::Bad, OfLog::Hanging(offset))
            }
            _ => open(),
        }
    }

    /// The last stable offset, while it is below the high watermark.
    pub(super) fn unstable_from(&self) -> Option<Offset> {
        self.now.last_stable_offset.filter(|it| Some(*it) < self.now.high_watermark)
    }

    /// Where the transaction of a producer stands.
    pub(super) fn transaction_note(&self, producer: usize) -> Option<Note> {
        let (history, time) = (self.run.history(), self.now.time);
        let note = |rank, tone, state| {
            Some(self.note(rank, tone, OfProducer::Transaction(state).of(producer)))
        };
        let id = self.run.schedule().producers[producer].config.transactional_id?;
        let own = &history.transactions[usize::from(id)];
        let coordinator =
            own.partition.and_then(|id| history.partition(id)?.changes_until(time).last());
        match coordinator.and_then(|(.., change)| change.registration.leader) {
            None => return note(Rank::Cause, Tone::Bad, Transaction::NoCoordinator),
            Some(id) if !self.serves(id) => {
                return note(Rank::Cause, Tone::Bad, Transaction::CoordinatorAway(id));
            }
            Some(_) => {}
        }
        let state = own.states[..own.states.partition_point(|it| it.0 <= time)].last();
        if let Some((since, TransactionState::Prepare(decision))) = state
            && time.since(*since) >= WAIT
        {
            return note(Rank::Cause, Tone::Warn, Transaction::LacksMarker(*decision));
        }
        let spans = &history.producers[producer].transactions;
        let last = spans[..spans.partition_point(|it| it.began <= time)].last()?;
        match last.ended.filter(|(ended, _)| *ended <= time).map(|it| it.1) {
            ending @ Some(Ending::Failed | Ending::Unknown) => {
                note(Rank::Cause, Tone::Warn, Transaction::Last(ending))
            }
            ending => note(Rank::Cost, Tone::Muted, Transaction::Last(ending)),
        }
    }

    /// Where a reader of committed records stands at an open transaction.
    pub(super) fn held_at(&self, reader: &Reader) -> Option<Offset> {
        let member = usize::from(self.member_at_work(reader));
        let level = self.run.schedule().consumers[member].config.isolation_level;
        let waits =
            level == IsolationLevel::ReadCommitted && reader.partition == self.facts.partition;
        self.unstable_from().filter(|it| waits && self.now.positions[member].unwrap_or(0) >= *it)
    }

    pub(super) fn stable_note(&self, reader: &Reader) -> Option<Note> {
        let offset = self.held_at(reader).filter(|_| self.is_out(&reader.outages))?;
        let is_for_ever = self.facts.decided.hangs_at(offset);
        let tone = if is_for_ever { Tone::Bad } else { Tone::Reader };
        Some(self.note(
            Rank::Cause,
            tone,
            OfReader::HeldAt { offset, is_for_ever }.of(reader.client()),
        ))
    }
}
