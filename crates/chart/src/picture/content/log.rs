//! One partition at one instant: a row for each replica, its lines, and who writes to it.

use super::{Bracket, Instant, Log, Note, Rank, Row, Source, State, Write};
use crate::claims::{OfLog, OfReplica, Peer};
use crate::look::Tone;
use crate::picture::Motion;
use crate::picture::facts::cast::Refusal;
use crate::picture::pace::SECOND;
use crate::picture::parts::Part;
use crate::picture::rendered::Party;
use crate::picture::trips::{Kind, Trip};
use crate::readout::ReplicaReadout;
use highwater_protocol::{Micros, NodeId, Offset};
use highwater_sim::Process;

/// With more records in a second of the reader's, offsets can't be read.
const READABLE_RATE: i64 = 5;

impl Instant<'_> {
    /// `trips` are the messages that can be seen under way.
    /// A collapsed log has only the leader's row.
    pub(crate) fn log(&self, trips: &[Trip], is_collapsed: bool) -> Log {
        let mut log = Log {
            high_watermark: self
                .high_watermark()
                .filter(|_| !self.is_deleted(self.facts.partition)),
            writes: self.writes(),
            harm: self.harm(Some(self.facts.partition)),
            is_fast: self.blur() > 0,
            ..Log::default()
        };
        let is_shown = |own: &&ReplicaReadout| !is_collapsed || self.now.leader == Some(own.broker);
        log.rows =
            self.now.replicas.iter().filter(is_shown).map(|own| self.row(own, trips)).collect();
        if self.shows(Part::Lost) {
            self.mark_replaced(&mut log);
        }
        if self.shows(Part::Details) {
            self.mark_transactions(&mut log);
            self.mark_failures(&mut log);
            self.mark_output(&mut log);
        }
        self.mark_copies(&mut log);
        if self.shows(Part::Consumers) {
            self.add_readers(&mut log);
        }
        if self.shows(Part::Lost) {
            self.mark_losses(&mut log, trips);
            self.mark_truncations(&mut log);
        }
        for row in &mut log.rows {
            row.notes = self.ranked(std::mem::take(&mut row.notes));
        }
        highwater_protocol::order::sort_by_key(&mut log.brackets, |own| own.note.rank);
        log
    }

    /// While records arrive too fast to be read: how many do so in a glimpse. Otherwise 0.
    fn blur(&self) -> i64 {
        let Motion::Playing(pace) = self.motion else { return 0 };
        let end = |seconds: u64| {
            let time = self.ago(Micros(pace.rate.saturating_mul(seconds)));
            let logs = self.history().replicas.iter();
            logs.filter_map(|own| own.log_end_offset.at(time)).max().unwrap_or(0)
        };
        // A single burst is no rate.
        let rate = (end(0) - end(1)).min(if self.now.time.0 < 2 * pace.rate {
            i64::MAX
        } else {
            end(1) - end(2)
        });
        if rate > READABLE_RATE { rate / 5 + 1 } else { 0 }
    }

    /// An offset as it is drawn. One that would only flicker around the high watermark is drawn
    /// there.
    pub(super) fn steady(&self, offset: Offset) -> Offset {
        let mark = self.now.high_watermark.unwrap_or(0);
        let advances =
            self.history().high_watermark.at(self.ago(self.motion.glimpse() * 2)) < Some(mark);
        if advances && (offset - mark).abs() <= self.blur() { mark } else { offset }
    }

    fn high_watermark(&self) -> Option<(Offset, Note)> {
        let offset = self.now.high_watermark.unwrap_or(0);
        self.shows(Part::HighWatermark)
            .then(|| (offset, self.figure(Tone::Ink, OfLog::HighWatermark(offset))))
    }

    fn row(&self, replica: &ReplicaReadout, trips: &[Trip]) -> Row {
        let (id, end) = (replica.broker, replica.log_end_offset.unwrap_or(0));
        let is_away = replica.state.is_some_and(|own| own.process == Process::Down || own.offline);
        let (is_in_isr, end) =
            (self.now.isr.contains(&id), if is_away { end } else { self.steady(end) });
        let mut spans = vec![(0..end, if is_away { State::Down } else { State::Committed })];
        if !is_away && self.shows(Part::HighWatermark) {
            spans.push((self.committed_in(replica)..end, State::Uncommitted));
        }
        let start = self.probe.log(id, self.facts.partition).map_or(0, |log| log.start());
        spans.push((0..start.min(end), State::Deleted));
        let gets_records =
            trips.iter().any(|own| (own.kind, own.to) == (Kind::Copy, Party::Broker(id)));
        let mut row = Row {
            broker: id,
            role: self.role(replica, gets_records),
            is_in_isr: is_in_isr && self.shows(Part::Isr),
            leads: self.now.leader == Some(id),
            end,
            spans,
            former_end: end,
            source: self.source(replica, trips),
            behind: None,
            alone: None,
            epochs: self.epochs(id, end),
            notes: self.replica_notes(replica),
        };
        row.notes.extend(trips.iter().filter_map(|trip| self.epoch_note(id, trip)));
        if let Some(leader) =
            self.now.leader.filter(|_| !row.leads && !is_away && replica.band.is_some())
        {
            self.follow(&mut row, leader);
        }
        row
    }

    /// Where the committed records of a log end. Outside the ISR, it may have other records than
    /// the leader, and then only its own high watermark counts.
    fn committed_in(&self, replica: &ReplicaReadout) -> Offset {
        let mark = self.now.high_watermark.unwrap_or(0);
        let last = replica.log_end_offset.unwrap_or(0).min(mark) - 1;
        let epoch = |id| Some(self.probe.record(id, self.facts.partition, last)?.leader_epoch);
        let agrees =
            self.now.leader.and_then(epoch).is_none_or(|own| Some(own) == epoch(replica.broker));
        if agrees || self.now.isr.contains(&replica.broker) {
            mark
        } else {
            replica.high_watermark.unwrap_or(0)
        }
    }

    /// The broker that a follower takes for the leader, if that serves it or a cut is in the way.
    fn source(&self, replica: &ReplicaReadout, trips: &[Trip]) -> Option<Source> {
        let (id, partition) = (replica.broker, self.facts.partition);
        let works = |id| {
            let mut replicas = self.now.replicas.iter().filter(|own| own.broker == id);
            self.serves(id) && replicas.any(|own| own.state.is_some_and(|it| !it.offline))
        };
        if !works(id) || replica.band.is_none() || self.probe.acts_as_leader(id, partition) {
            return None;
        }
        let is_cut = |broker| self.probe.link(id, broker).is_cut;
        let known = self.probe.leader_known_to(id, partition);
        let known = known.filter(|it| works(*it) && self.probe.acts_as_leader(*it, partition));
        let broker = known.or(self.now.leader.filter(|it| works(*it) && is_cut(*it)))?;
        let asks = |trip: &Trip| {
            (trip.kind, trip.from, trip.to)
                == (Kind::Confirm, Party::Broker(id), Party::Broker(broker))
        };
        let is_asked =
            trips.iter().any(asks) && replica.log_end_offset > Some(0) && self.blur() == 0;
        Some(Source { broker, is_cut: is_cut(broker), is_asked: is_asked && !is_cut(broker) })
    }

    /// Adds how far behind a follower is, and why.
    fn follow(&self, row: &mut Row, leader: NodeId) {
        let id = row.broker;
        let note =
            |rank, tone, value: OfReplica| self.note(rank, tone, value.of(id)).of(Part::Brokers);
        let leader_end = |time| {
            self.history().replica(leader).and_then(|own| own.log_end_offset.at(time)).unwrap_or(0)
        };
        let ahead = self.steady(leader_end(self.now.time));
        let is_late = self.probe.link(id, leader).is_cut
            || !self.serves(id)
            || row.end < leader_end(self.ago(self.usual_wait()));
        if is_late && row.end < ahead && !self.is_zombie(id) {
            let behind = note(Rank::Cost, Tone::Warn, OfReplica::Behind(ahead - row.end));
            row.behind = Some(Bracket { offsets: row.end..ahead, note: behind });
            let holds_back = self.now.isr.contains(&id)
                && self.now.high_watermark == Some(row.end)
                && self.serves(leader);
            // The whole picture says that in the leader's row.
            if holds_back && !self.shows(Part::Details) {
                let holds = note(Rank::Figure, Tone::Warn, OfReplica::HoldsHighWatermark);
                row.notes.push(holds.of(Part::HighWatermark));
            }
        }
        if let Some(Source { broker, is_cut: true, .. }) = row.source {
            // An isolated leader has the note, since the fault is its own.
            let rank = if self.is_isolated(broker) { Rank::Detail } else { Rank::Harm };
            row.notes.push(note(rank, Tone::Bad, OfReplica::FetchCut(broker)));
            return row.notes.extend(self.heal_note(id, broker));
        }
        let is_behind = row.behind.is_some() || !self.now.isr.contains(&id);
        // Without a working leader, a declared latency explains nothing.
        let is_served = self.serves(leader);
        let least = if is_behind && is_served { Rank::Cost } else { Rank::Detail };
        let link = self.link_note(id, Peer::Leader(leader));
        row.notes.extend(link.map(|note| Note { rank: note.rank.min(least), ..note }));
        // Said only where it can be followed, unless a figure is about fetches.
        let is_slow = !matches!(self.motion, Motion::Playing(pace) if pace.rate >= SECOND / 4);
        let is_calm =
            leader_end(self.now.time) - leader_end(self.ago(Micros(SECOND))) <= READABLE_RATE;
        let is_readable = is_slow && is_calm && is_served || !self.shows(Part::Details);
        if row.source.is_some_and(|source| source.is_asked) && is_readable {
            row.notes.push(note(Rank::Figure, Tone::Accent, OfReplica::AsksFor(row.end)));
            row.notes.push(note(Rank::Figure, Tone::Muted, OfReplica::Confirms(row.end - 1)));
        }
    }

    /// Of two brokers that act as the leader, the one that took a producer's latest record.
    fn destination(&self, producer: NodeId) -> Option<NodeId> {
        const RECENT: Offset = 100;
        let latest = |id| {
            let log = self.probe.log(id, self.facts.partition)?;
            let own = log
                .since((log.end() - RECENT).max(log.start()))
                .filter(|it| it.producer == producer);
            own.last().map(|it| it.first_value + u64::from(it.count))
        };
        let mut old =
            self.now.replicas.iter().map(|own| own.broker).filter(|id| self.is_zombie(*id));
        old.find(|id| latest(*id).is_some() && latest(*id) >= self.now.leader.and_then(latest))
            .or(self.now.leader)
    }

    fn writes(&self) -> Vec<Write> {
        let (id, time) = (self.facts.partition, self.now.time);
        let write = |from: Party, node: NodeId, refusals: &[Refusal]| {
            let to = self.awaited_replica(node).or_else(|| self.destination(node))?;
            let is_refused = refusals.iter().any(|it| {
                (it.broker, it.partition) == (to, id) && (it.during.0..it.during.1).contains(&time)
            });
            let is_cut = self.probe.link(node, to).is_cut;
            (self.probe.process(node) != Process::Down).then_some(Write {
                from,
                to,
                is_cut,
                is_refused,
            })
        };
        let here = self.cast.writers.iter().filter(|own| own.elsewhere.is_none());
        let scripted = here.filter_map(|own| {
            write(
                Party::Producer(own.producer),
                self.run.producer_node(own.producer.into()),
                &own.refusals,
            )
        });
        let program =
            self.cast.program.as_ref().filter(|_| self.run.history().program.written.contains(&id));
        scripted
            .chain(
                program
                    .and_then(|own| write(Party::Program, self.run.program_node()?, &own.refusals)),
            )
            .collect()
    }
}
