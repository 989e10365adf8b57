//! The card of a real program. It has what the brokers saw, and nothing from inside the program.

use super::{Card, Instant, Note, Rank};
use crate::claims::{OfProgram, Peer, Statement};
use crate::look::Tone;
use crate::picture::facts::cast::Program;
use crate::picture::rendered::Node;

impl Instant<'_> {
    pub(super) fn program(&self) -> Card {
        let title = self.title(Node::Program).or(self.names().program());
        let notes =
            self.cast.program.as_ref().map(|own| self.program_notes(own)).unwrap_or_default();
        Card { node: Some(Node::Program), title, members: Vec::new(), notes }
    }

    fn program_notes(&self, own: &Program) -> Vec<Note> {
        let (history, id) = (&self.run.history().program, self.facts.partition);
        let note = |rank, tone, value| self.note(rank, tone, Statement::Program(value));
        let acknowledged = history.acknowledged.at(self.now.time).unwrap_or(0);
        let mut notes = vec![note(Rank::Cause, Tone::Muted, OfProgram::Acknowledged(acknowledged))];
        let counts = [
            (own.lost, Rank::Harm, Tone::Bad, OfProgram::Lost(own.lost)),
            (own.refused, Rank::Cost, Tone::Warn, OfProgram::Refused(own.refused)),
            (own.fetched, Rank::Cost, Tone::Muted, OfProgram::Fetched(own.fetched)),
        ];
        let counts = counts.into_iter().filter(|(all, ..)| *all > 0);
        notes.extend(counts.map(|(_, rank, tone, value)| note(rank, tone, value)));
        if !self.cast.is_whole
            && history.written.iter().chain(&history.read).any(|other| *other != id)
        {
            notes.push(self.all_partitions(Rank::Cost));
        }
        let ends = self.run.program_node().zip(self.now.leader);
        notes.extend(
            ends.and_then(|(program, leader)| self.link_note(program, Peer::Leader(leader))),
        );
        notes
    }
}
