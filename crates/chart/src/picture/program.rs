//! The box of a real program. It has what the brokers saw, and nothing from inside the program.

use super::card::Card;
use super::cast::Refusal;
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::scene::Node;
use crate::program::commits;
use crate::words::says;
use highwater_sim::ledger::{Fate, ProgramLedger};
use highwater_sim::{Process, Series};
use highwater_words::{count, texts};

/// Its counts are those at the end of the run so far, which is the instant that a live page shows.
pub(super) struct Program {
    lost: u64,
    refused: u64,
    fetched: u64,
    pub refusals: Vec<Refusal>,
}

impl Program {
    pub fn new(ledger: &ProgramLedger) -> Program {
        Program {
            lost: ledger.count(Fate::Lost),
            refused: ledger.refusals.iter().map(|(_, batches)| batches).sum(),
            fetched: ledger.fetched,
            refusals: Vec::new(),
        }
    }
}

impl Drawer<'_> {
    pub(super) fn program(&mut self) {
        let (Some(own), Some(rect)) = (&self.flow.cast.program, self.layout.program) else {
            return;
        };
        let title = self.flow.name_of(self.run, Node::Program);
        self.card(Card {
            rect,
            node: Some(Node::Program),
            title: format!("{title}|{}", self.names().program()),
            process: Process::Running,
            chips: Vec::new(),
            notes: self.program_notes(own),
        });
    }

    fn program_notes(&self, own: &Program) -> Vec<Note> {
        let (words, x) = (self.flow.words(), texts(self.flow.lang).cluster);
        let (history, id) = (&self.run.history().program, self.flow.partition);
        let acknowledged = words.acknowledged(&self.figure(&history.acknowledged));
        let mut notes = vec![Note::new(Rank::Cause, "f-good", acknowledged)];
        let counts = [
            (own.lost, Rank::Harm, "f-bad", words.lost(&count(own.lost))),
            (own.refused, Rank::Cost, "f-warn", x.box_refused(&count(own.refused))),
            (own.fetched, Rank::Cost, "f-ink", x.box_fetched(&count(own.fetched))),
        ];
        let counts = counts.into_iter().filter(|(all, ..)| *all > 0);
        notes.extend(counts.map(|(_, rank, class, text)| Note::new(rank, class, text)));
        if !self.flow.cast.is_whole {
            if history.written.iter().chain(&history.read).any(|other| *other != id) {
                notes.push(Note::new(Rank::Cost, "f-muted", words.all_partitions));
            }
            let groups = commits(self.run.history(), id).into_iter();
            notes.extend(groups.map(|(group, offsets)| self.commit_note(group, offsets)));
        }
        let ends = self.run.program_node().zip(self.now.leader);
        let link = ends.map(|(program, leader)| self.probe.link(program, leader));
        notes.extend(link.and_then(|link| self.link_note(link, words.the_leader)));
        notes
    }

    fn commit_note(&self, group: usize, offsets: &Series) -> Note {
        // The program chooses the name, and `|` stands between the wordings of a note.
        let (chart, name) = (self.names().words, self.names().group(group).replace('|', "¦"));
        let short = crate::look::text::shortened(&name, 11.5, false, 48.0);
        let all =
            [chart.group_offset(&name), chart.offset_short(&name), chart.offset_short(&short)];
        let all = all.map(|text| says(chart, text, self.figure(offsets)));
        Note::new(Rank::Figure, "f-group", all.join("|"))
    }

    fn figure(&self, series: &Series) -> String {
        count(series.at(self.now.time).unwrap_or(0))
    }
}
