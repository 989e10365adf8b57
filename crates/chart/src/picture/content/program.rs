//! The card of a real program. It has what the brokers saw, and nothing from inside the program.

use super::{Card, Instant, Note, Rank};
use crate::look::Tone;
use crate::picture::facts::cast::Program;
use crate::picture::rendered::Node;
use highwater_words::{count, texts};

impl Instant<'_> {
    pub(super) fn program(&self) -> Card {
        let title = self.title(Node::Program).or(self.names().program());
        let notes =
            self.cast.program.as_ref().map(|own| self.program_notes(own)).unwrap_or_default();
        Card { node: Some(Node::Program), title, members: Vec::new(), notes }
    }

    fn program_notes(&self, own: &Program) -> Vec<Note> {
        let (words, x) = (self.words(), texts(self.flow.lang).cluster);
        let (history, id) = (&self.run.history().program, self.facts.partition);
        let acknowledged =
            words.acknowledged(&count(history.acknowledged.at(self.now.time).unwrap_or(0)));
        let mut notes = vec![Note::new(Rank::Cause, Tone::Muted, acknowledged)];
        let counts = [
            (own.lost, Rank::Harm, Tone::Bad, words.lost(&count(own.lost))),
            (own.refused, Rank::Cost, Tone::Warn, x.box_refused(&count(own.refused))),
            (own.fetched, Rank::Cost, Tone::Muted, x.box_fetched(&count(own.fetched))),
        ];
        let counts = counts.into_iter().filter(|(all, ..)| *all > 0);
        notes.extend(counts.map(|(_, rank, tone, text)| Note::new(rank, tone, text)));
        if !self.cast.is_whole
            && history.written.iter().chain(&history.read).any(|other| *other != id)
        {
            notes.push(Note::new(Rank::Cost, Tone::Muted, words.all_partitions));
        }
        let ends = self.run.program_node().zip(self.now.leader);
        let link = ends.map(|(program, leader)| self.probe.link(program, leader));
        notes.extend(link.and_then(|link| self.link_note(link, words.the_leader)));
        notes
    }
}
