//! One partition at one instant: a row for each replica, its lines, and who writes to it.

use super::{Bracket, Fetch, Instant, Log, Note, Rank, Row, State, Write};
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
use highwater_words::count;

/// With more records in a second of the reader's, offsets can't be read.
const READABLE_RATE: i64 = 5;

impl Instant<'_> {
    /// `trips` are the messages that can be seen under way.
    /// A collapsed log has only the leader's row.
    pub fn log(&self, trips: &[Trip], is_collapsed: bool) -> Log {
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
            self.mark_losses(&mut log);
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
        let (words, offset) = (self.words(), self.now.high_watermark.unwrap_or(0));
        // Groups and transactions commit too.
        let is_ambiguous = !self.now.groups.is_empty()
            || self.cast.program.is_some()
            || self.run.history().last_stable(self.facts.partition).is_some();
        let text = if is_ambiguous {
            words.line_mark(&count(offset))
        } else {
            words.line_committed(&count(offset))
        };
        self.shows(Part::HighWatermark).then(|| (offset, Note::plain(Tone::Ink, text)))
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
            fetch: None,
            behind: None,
            alone: None,
            notes: self.replica_notes(replica),
        };
        if let Some(leader) =
            self.now.leader.filter(|_| !row.leads && !is_away && replica.band.is_some())
        {
            self.follow(&mut row, leader, trips);
        }
        // Their copies would cover the measure.
        if gets_records && !self.shows(Part::Details) {
            row.behind = None;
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

    /// Adds a follower's fetch, and how far behind it is.
    fn follow(&self, row: &mut Row, leader: NodeId, trips: &[Trip]) {
        let (words, id) = (self.words(), row.broker);
        let link = self.probe.link(id, leader);
        let leader_end = |time| {
            self.history().replica(leader).and_then(|own| own.log_end_offset.at(time)).unwrap_or(0)
        };
        let ahead = self.steady(leader_end(self.now.time));
        let is_late =
            link.is_cut || !self.serves(id) || row.end < leader_end(self.ago(self.usual_wait()));
        let fetches = self.serves(id) && !self.probe.acts_as_leader(id, self.facts.partition);
        if is_late && row.end < ahead && (fetches || !self.serves(id)) {
            let note = Note::new(Rank::Cost, Tone::Warn, words.behind(&count(ahead - row.end)));
            row.behind = Some(Bracket { offsets: row.end..ahead, note: note.of(Part::Brokers) });
            let holds_back = self.now.isr.contains(&id)
                && self.now.high_watermark == Some(row.end)
                && self.serves(leader);
            // The whole picture says that in the leader's row.
            if holds_back && !self.shows(Part::Details) {
                row.notes.push(Note::plain(Tone::Warn, words.holds_back).of(Part::HighWatermark));
            }
        }
        if link.is_cut && fetches {
            row.fetch = Some(Fetch { leader, is_cut: true });
            row.notes.push(Note::new(Rank::Harm, Tone::Bad, words.fetch_cut).of(Part::Brokers));
            return row.notes.extend(self.heal_note(id, leader));
        }
        let is_behind = row.behind.is_some() || !self.now.isr.contains(&id);
        // Without a working leader, a declared latency explains nothing.
        let is_served = self.serves(leader);
        let least = if is_behind && is_served { Rank::Cost } else { Rank::Detail };
        row.notes.extend(
            self.link_note(link, words.the_leader)
                .map(|note| Note { rank: note.rank.min(least), ..note }),
        );
        let asks = |trip: &Trip| {
            (trip.kind, trip.from, trip.to)
                == (Kind::Confirm, Party::Broker(id), Party::Broker(leader))
        };
        if trips.iter().any(asks) && row.end > 0 && self.blur() == 0 {
            row.fetch = Some(Fetch { leader, is_cut: false });
            // Said only where it can be followed, unless a figure is about fetches.
            let is_slow = !matches!(self.motion, Motion::Playing(pace) if pace.rate >= SECOND / 4);
            let is_calm =
                leader_end(self.now.time) - leader_end(self.ago(Micros(SECOND))) <= READABLE_RATE;
            if is_slow && is_calm && is_served || !self.shows(Part::Details) {
                row.notes.push(Note::plain(Tone::Accent, words.asks_for(&count(row.end))));
                row.notes.push(Note::plain(Tone::Muted, words.so_confirms(&count(row.end - 1))));
            }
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
