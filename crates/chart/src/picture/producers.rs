//! The boxes of the producers, and the tray of lost records.

use super::card::{Card, PADDING};
use super::cast::Writer;
use super::draw::Drawer;
use super::note::{Note, Rank, seconds};
use super::parts::Part;
use super::scene::Node;
use super::sketch::{Layer, Pen, path, rounded};
use crate::scale::length_label;
use crate::scene::Rect;
use crate::svg::Num;
use highwater_protocol::Micros;
use highwater_sim::Series;
use highwater_words::count;

/// From one record in the tray to the next.
const PITCH: f64 = 10.0;
/// Records that wait for less than this are simply on their way.
pub(super) const WAIT: Micros = Micros::from_millis(150);

/// The width of the button "Send 1".
pub(super) const SEND: f64 = 54.0;

impl Drawer<'_> {
    pub(super) fn producers(&mut self) {
        for (writer, (index, rect)) in self.flow.cast.writers.iter().zip(&self.layout.producers) {
            let node = Node::Producer(*index);
            let name = self.names().producer(usize::from(*index));
            let letter =
                self.letter((*index).into()).map_or_else(String::new, |own| format!("{own}: "));
            self.card(Card {
                rect: *rect,
                node: Some(node),
                title: format!(
                    "{letter}{}|{letter}{name}|{name}",
                    self.flow.name_of(self.run, node)
                ),
                process: self.probe.process(self.run.producer_node(usize::from(*index))),
                chips: Vec::new(),
                notes: self.producer_notes(writer),
            });
            if self.can_send(node) {
                let (x, y) = (rect.right() - SEND - 2.0, rect.y + 2.0);
                self.target(Node::Send(*index), Rect { x, y, width: SEND, height: 19.0 });
            }
        }
        if self.run.history().producers.is_empty() && self.flow.cast.program.is_none() {
            self.say(&self.name(), &[self.flow.words().no_producer.to_owned()]);
        }
        self.hidden_clients(0, |more| self.flow.words().more_producers(more));
    }

    /// Says how many producers (side 0) or readers (side 1) have no box.
    pub(super) fn hidden_clients(&mut self, side: usize, words: impl Fn(&str) -> String) {
        let (rect, more) = (self.layout.hidden[side], self.flow.cast.hidden[side]);
        if more > 0 {
            let note = Note::new(Rank::Detail, "f-muted", words(&count(more)));
            self.note(&note, (rect.x + PADDING, rect.bottom() - 1.0), rect.width - PADDING);
        }
    }

    fn producer_notes(&self, writer: &Writer) -> Vec<Note> {
        let (words, index) = (self.flow.words(), usize::from(writer.producer));
        let (spec, now) = (&self.run.schedule().producers[index], self.now.producers[index]);
        let node = self.run.producer_node(index);
        let mut notes: Vec<Note> =
            self.process_note(self.probe.process(node)).into_iter().collect();
        let elsewhere = writer.elsewhere.map(|it| words.writes_to(&self.names().partition(it)));
        notes.extend(elsewhere.map(|text| Note::new(Rank::Cause, "f-muted", text)));
        let acks = || {
            Note::new(Rank::Figure, "f-muted", format!("acks={}", spec.config.acks)).of(Part::Acks)
        };
        notes.push(self.transaction_note(index).unwrap_or_else(acks));
        let acknowledged = words.acknowledged(&count(now.acknowledged));
        notes.push(Note::new(Rank::Figure, "f-good", acknowledged).of(Part::Acks));
        if let Some(here) = self.probe.keys_in(node, writer.partition) {
            notes.push(Note::new(
                Rank::Figure,
                "f-muted",
                words.keys(
                    &count(here),
                    &count(spec.config.keys),
                    &self.names().partition(writer.partition),
                ),
            ));
        }
        if let Some(member) = spec.config.input {
            notes.push(Note::new(
                Rank::Cost,
                "f-muted",
                words.output_of(self.names().consumer(member.into())),
            ));
        }
        if let Some((_, late, before)) =
            self.flow.copies.overtaken[index].filter(|own| own.0 <= self.now.time)
        {
            notes.push(Note::new(
                Rank::Harm,
                "f-warn",
                words.written_after(&count(late), &count(before)),
            ));
        }
        if !self.flow.copies.odd.is_empty() {
            let text = if spec.config.enable_idempotence {
                words.idempotent
            } else {
                words.not_idempotent
            };
            notes.push(Note::new(Rank::Cause, "f-ink", text));
        }
        let lost = self.flow.losses.count_at(self.run, self.now.time, &|own, _| own == index);
        if lost > 0 && (self.now.producers.len() > 1 || self.flow.cast.program.is_some()) {
            notes.push(Note::new(Rank::Harm, "f-bad", words.lost(&count(lost))));
        }
        notes.extend(self.unacknowledged_notes(index));
        notes.extend(self.latency_note(index));
        // That holds for the figures above, and not for the outage.
        if writer.is_shared {
            notes.push(Note::new(Rank::Detail, "f-muted", words.all_partitions));
        }
        notes.extend(self.outage_note(&writer.outages, |time| words.no_writes(time)));
        notes.extend(self.wait_note(node, Rank::Cause));
        let link = self.leader_of(writer.partition).filter(|_| writer.elsewhere.is_none());
        let link = link.map(|leader| self.probe.link(node, leader));
        notes.extend(link.and_then(|link| self.link_note(link, words.the_leader)));
        notes
    }

    /// The records of a producer that wait, and those that have failed.
    fn unacknowledged_notes(&self, index: usize) -> impl Iterator<Item = Note> {
        let (words, now, mut notes) = (self.flow.words(), self.now.producers[index], Vec::new());
        let answered = now.acknowledged + now.refused;
        let wait = self.wait(&self.run.history().producers[index].produced, answered);
        if wait >= WAIT {
            let waiting = count(now.produced - answered);
            let wait = length_label(Micros(wait.0 / 100_000 * 100_000));
            notes.push(Note::new(Rank::Cost, "f-warn", words.waiting_for(&waiting, &wait)));
        }
        if now.refused > 0 {
            notes.push(Note::new(Rank::Harm, "f-bad", words.failed(&count(now.refused))));
        }
        notes.into_iter().map(|note| note.of(Part::Acks))
    }

    /// How long the last acknowledged record took, while no other one waits.
    fn latency_note(&self, index: usize) -> Option<Note> {
        let now = self.now.producers[index];
        if !self.shows(Part::Latency) || now.acknowledged != now.produced {
            return None;
        }
        let own = &self.run.history().producers[index];
        let last =
            |series: &Series| Some(series.get(series.count_until(self.now.time).checked_sub(1)?).0);
        let took = last(&own.acknowledged)?.since(last(&own.produced)?);
        let time = match took.0 / 100_000 {
            0 => length_label(took),
            tenths => seconds(tenths),
        };
        let note = Note::new(Rank::Timer, "f-ink", self.flow.words().took(&time));
        Some(note.of(Part::Latency)).filter(|_| now.acknowledged > 0)
    }

    /// How long ago the producer had more records than have an answer now. The oldest record
    /// without one has waited at least so long.
    fn wait(&self, produced: &Series, answered: i64) -> Micros {
        let (mut low, mut high) = (0, produced.count_until(self.now.time));
        let past = high;
        while low < high {
            let middle = low.midpoint(high);
            (low, high) =
                if produced.get(middle).1 > answered { (low, middle) } else { (middle + 1, high) };
        }
        if low < past { self.now.time.since(produced.get(low).0) } else { Micros::ZERO }
    }

    pub(super) fn tray(&mut self) {
        if !self.shows(Part::Lost) {
            return;
        }
        let flow = self.flow;
        let lost = flow.losses.count_at(self.run, self.now.time, &|_, _| true);
        self.said.push(flow.words().lost_so_far(&count(lost)));
        let Some(rect) = self.layout.tray.filter(|_| lost > 0) else { return };
        self.sketch.add(Layer::Boxes, rounded("f-full", rect, 7.0));
        let (pen, text) = (Pen::new("f-bad").bold(14.0), flow.words().lost(&count(lost)));
        let (mut x, mut y) = (rect.x + PADDING, rect.bottom() - 10.0);
        self.sketch.text(pen, (x, rect.y + 17.0), rect.width - 2.0 * PADDING, &text);
        if rect.height < 36.0 {
            (x, y) = (x + pen.width(&text) + 4.0, rect.y + 12.0);
        }
        let across = ((rect.right() - PADDING - x + 2.0) / PITCH) as u64;
        if across > 0 {
            let length = Num(lost.min(across) as f64 * PITCH - 2.0);
            self.sketch.add(Layer::Records, path("f-heap", (x, y), &format!("h{length}")));
        }
    }

    /// Whether a node's box has the button "Send 1". A member's output sends only what it has read.
    pub(super) fn can_send(&self, node: Node) -> bool {
        let Node::Producer(index) = node else { return false };
        !self.layout.has_caption
            && self.run.schedule().producers[usize::from(index)].config.input.is_none()
    }
}
