//! Transactions: their records and markers in a log, the last stable offset, the state of each
//! producer's transaction, and who waits for it.

use super::records::{RANGES_MAX, bounds, joined};
use super::waits::WAIT;
use super::{Bracket, Instant, Log, Note, Rank, State};
use crate::look::Tone;
use crate::picture::facts::cast::Reader;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::transaction::{Decision, Ending, TransactionState};
use highwater_protocol::{BatchKind, NodeId, Offset};
use highwater_sim::ledger::TransactionFate;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::probe::Countdown;
use highwater_words::count;
use std::ops::Range;

impl Instant<'_> {
    pub(super) fn mark_transactions(&self, log: &mut Log) -> Option<()> {
        self.run.history().last_stable(self.facts.partition)?;
        let (words, records) =
            (self.words(), self.probe.log(self.now.leader?, self.facts.partition)?);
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
            let note = harm.unwrap_or(Note::new(Rank::Harm, Tone::Bad, words.exposed));
            log.brackets.push(Bracket { offsets, note });
        }
        if let Some(offsets) = aborted.last().cloned() {
            log.brackets.push(Bracket { offsets, note: Note::plain(Tone::Muted, words.aborted) });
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
        log.last_stable =
            Some((offset, Note::plain(Tone::Reader, words.line_stable(&count(offset)))));
        let note = self.open_note(open.first()?.0, offset);
        let open = joined(open.into_iter().map(|own| own.1).collect());
        log.paint(&open, State::Open);
        log.look_at(&open[0], Rank::Cause);
        log.brackets.push(Bracket { offsets: bounds(&open)?, note });
        Some(())
    }

    /// The note on an open transaction, with its timeout if its producer has stopped.
    fn open_note(&self, producer: NodeId, offset: Offset) -> Note {
        let (words, time) = (self.words(), self.now.time);
        let open = Note::new(Rank::Cause, Tone::Warn, words.transaction_open);
        let Some(config) =
            self.run.producer_index(producer).map(|it| &self.run.schedule().producers[it].config)
        else {
            return open;
        };
        let states = config
            .transactional_id
            .map(|id| &self.run.history().transactions[usize::from(id)].states);
        match states.and_then(|all| all.iter().rfind(|own| own.0 <= time)) {
            Some(&(since, TransactionState::Ongoing)) => {
                let timer = Countdown { since, length: config.transaction_timeout_ms };
                let note = self.countdown(timer, &|left| words.times_out(left));
                note.filter(|_| !self.serves(producer)).unwrap_or(open)
            }
            _ if self.facts.decided.hangs_at(offset) => {
                Note::new(Rank::Harm, Tone::Bad, words.no_marker)
            }
            _ => open,
        }
    }

    /// The last stable offset, while it is below the high watermark.
    pub(super) fn unstable_from(&self) -> Option<Offset> {
        self.now.last_stable_offset.filter(|it| Some(*it) < self.now.high_watermark)
    }

    /// Where the transaction of a producer stands.
    pub(super) fn transaction_note(&self, producer: usize) -> Option<Note> {
        let (words, history, time) = (self.words(), self.run.history(), self.now.time);
        let id = self.run.schedule().producers[producer].config.transactional_id?;
        let own = &history.transactions[usize::from(id)];
        let coordinator =
            own.partition.and_then(|id| history.partition(id)?.changes_until(time).last());
        match coordinator.and_then(|(.., change)| change.registration.leader) {
            None => {
                return Some(Note::new(Rank::Cause, Tone::Bad, self.names().words.no_coordinator));
            }
            Some(id) if !self.serves(id) => {
                return Some(Note::new(
                    Rank::Cause,
                    Tone::Bad,
                    words.coordinator_away(&id.to_string()),
                ));
            }
            Some(_) => {}
        }
        let state = own.states[..own.states.partition_point(|it| it.0 <= time)].last();
        if let Some((since, TransactionState::Prepare(decision))) = state
            && time.since(*since) >= WAIT
        {
            let text = if *decision == Decision::Commit {
                words.commit_lacks_marker
            } else {
                words.abort_lacks_marker
            };
            return Some(Note::new(Rank::Cause, Tone::Warn, text));
        }
        let spans = &history.producers[producer].transactions;
        let last = spans[..spans.partition_point(|it| it.began <= time)].last()?;
        Some(match last.ended.filter(|(ended, _)| *ended <= time).map(|it| it.1) {
            None => Note::new(Rank::Cost, Tone::Muted, words.transaction_open),
            Some(Ending::Committed) => {
                Note::new(Rank::Cost, Tone::Muted, words.transaction_committed)
            }
            Some(Ending::Aborted) => Note::new(Rank::Cost, Tone::Muted, words.transaction_aborted),
            Some(Ending::Failed | Ending::Unknown) => {
                Note::new(Rank::Cause, Tone::Warn, words.transaction_failed)
            }
        })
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
        let (words, offset) =
            (self.words(), self.held_at(reader).filter(|_| self.is_out(&reader.outages))?);
        Some(match self.facts.decided.hangs_at(offset) {
            true => Note::new(Rank::Cause, Tone::Bad, words.waits_for_ever(&count(offset))),
            false => Note::new(Rank::Cause, Tone::Reader, words.waits_at(&count(offset))),
        })
    }
}
