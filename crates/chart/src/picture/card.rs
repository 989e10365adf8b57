//! The box of a client or of the controllers: a title, chips for its processes, and notes.

use super::draw::Drawer;
use super::layout::{LINE, TITLE};
use super::note::{Note, Rank};
use super::parts::Part;
use super::producers::SEND;
use super::scene::Node;
use super::sketch::{Layer, Pen, path, rounded};
use crate::look::text::shortened;
use crate::scene::Class;
use crate::scene::{Anchor, Glyph, Rect};
use crate::words::band_name;
use highwater_protocol::order;
use highwater_sim::Process;

pub(super) const PADDING: f64 = 7.0;
const CHIP: f64 = 16.0;

/// A process that has no box of its own.
pub(super) struct Chip {
    pub node: Node,
    pub label: String,
    pub process: Process,
    /// Its colour; and whether it is filled, as the active controller is.
    pub colour: String,
    pub is_filled: bool,
}

impl Chip {
    fn pen() -> Pen<'static> {
        Pen::new("").bold(10.5)
    }

    fn glyph(&self) -> Option<Glyph> {
        match self.process {
            Process::Down => Some(Glyph::SmallCross),
            Process::Paused => Some(Glyph::Pause),
            Process::Stopping => Some(Glyph::Square),
            Process::Starting => Some(Glyph::Play),
            _ => None,
        }
    }

    fn text(&self) -> String {
        shortened(&self.label, 10.5, true, 84.0)
    }

    /// With room for a sign, so that no chip moves when a process fails.
    fn width(&self) -> f64 {
        Chip::pen().width(&self.text()) + 17.0
    }
}

fn width_of(chips: &[Chip]) -> f64 {
    chips.iter().map(|chip| chip.width() + 3.0).sum()
}

pub(super) struct Card {
    pub rect: Rect,
    /// Without chips, the whole box stands for it. With chips, its title does.
    pub node: Option<Node>,
    /// Its wordings with `|` between them, the longest first.
    pub title: String,
    pub process: Process,
    pub chips: Vec<Chip>,
    pub notes: Vec<Note>,
}

/// The classes of a box whose process is in this state.
pub(super) fn frame_of(process: Process) -> &'static str {
    match process {
        Process::Down => "f-box f-down",
        Process::Paused => "f-box f-late",
        _ => "f-box",
    }
}

impl Drawer<'_> {
    /// The note on a process that is down or paused.
    pub(super) fn process_note(&self, process: Process) -> Option<Note> {
        let (class, band) = match process {
            Process::Down => ("f-bad", Class::Down),
            Process::Paused => ("f-warn", Class::Paused),
            _ => return None,
        };
        Some(Note::new(Rank::Harm, class, band_name(band, self.flow.lang)).of(Part::Brokers))
    }

    pub(super) fn card(&mut self, card: Card) {
        let Card { rect, node, title, process, chips, notes } = card;
        let (left, room, pen) =
            (rect.x + PADDING, rect.width - 2.0 * PADDING, Pen::new("f-ink").bold(12.5));
        let button = if node.is_some_and(|node| self.can_send(node)) { SEND - 4.0 } else { 0.0 };
        let beside = room - width_of(&chips) - button;
        let fitting = |room: f64| title.split('|').find(|it| pen.least_width(it) <= room);
        let is_beside = chips.is_empty() || fitting(beside).is_some();
        let title_room = if is_beside { beside } else { room };
        let name = fitting(title_room).or(title.rsplit('|').next()).unwrap_or_default();
        let outline = rounded(frame_of(process), rect, 7.0);
        let width = pen.width(name).min(title_room) + PADDING;
        let target =
            if chips.is_empty() { rect } else { Rect { width, height: TITLE - 2.0, ..rect } };
        match node {
            Some(node) => self.node(node, target, outline),
            None => self.sketch.add(Layer::Boxes, outline),
        }
        self.sketch.text(pen, (left, rect.y + 15.5), title_room, name);
        let mut top = rect.y + TITLE - 4.0;
        if is_beside {
            self.chips(&chips, (left + beside + 3.0, left + room + 3.0), rect.y + 3.5);
        } else {
            self.chips(&chips, (left, left + room + 3.0), top + 1.0);
            top += CHIP + 1.0;
        }
        let notes = self.chosen(notes);
        let said: Vec<String> = notes.iter().map(|note| note.longest().to_owned()).collect();
        self.say(title.split('|').next().unwrap_or_default(), &said);
        self.notes_in_rows(&notes, Rect::from_edges(left, top, left + room, rect.bottom() - 3.0));
    }

    /// The most urgent notes that fit, in their own order. A wide box has two columns.
    fn notes_in_rows(&mut self, notes: &[Note], area: Rect) {
        let columns = if area.width > 240.0 { 2 } else { 1 };
        let column = (area.width + 6.0) / f64::from(columns);
        // Each note's first cell, and how many it takes; and how many cells that makes.
        let place = |chosen: &[usize]| {
            let mut next: u32 = 0;
            let places = chosen.iter().map(|index| {
                let cells = if notes[*index].least_width() > column - 6.0 { columns } else { 1 };
                next = next.next_multiple_of(cells) + cells;
                (*index, next - cells, cells)
            });
            (places.collect::<Vec<_>>(), next)
        };
        let mut chosen: Vec<usize> = (0..notes.len()).collect();
        while place(&chosen).1 > (area.height / LINE + 0.1) as u32 * columns {
            let mut ranked = chosen.clone();
            order::sort_by_key(&mut ranked, |index| notes[*index].rank);
            chosen.retain(|index| Some(index) != ranked.last());
        }
        for (index, cell, cells) in place(&chosen).0 {
            let x = area.x + f64::from(cell % columns) * column;
            let y = area.y + f64::from(cell / columns + 1) * LINE - 2.0;
            self.note(&notes[index], (x, y), f64::from(cells) * column - 6.0);
        }
    }

    /// Draws chips from `left` on, and counts those that don't fit before `right`.
    pub(super) fn chips(&mut self, chips: &[Chip], (mut left, right): (f64, f64), y: f64) {
        for (index, chip) in chips.iter().enumerate() {
            let is_all = width_of(&chips[index..]) <= right - left + 0.1;
            if !is_all && chip.width() + 30.0 > right - left {
                let (pen, rest) = (Pen::new("f-muted"), format!("+{}", chips.len() - index));
                return self.sketch.text(pen, (left, y + 12.0), right - left, &rest);
            }
            self.chip(chip, Rect { x: left, y, width: chip.width(), height: CHIP });
            left += chip.width() + 3.0;
        }
    }

    pub(super) fn chip(&mut self, chip: &Chip, rect: Rect) {
        let colour = &chip.colour;
        let (frame, ink) = match chip.process {
            Process::Down => ("f-box f-down".to_owned(), "f-bad".to_owned()),
            Process::Paused | Process::Stopping | Process::Starting => {
                ("f-box f-late".to_owned(), "f-warn".to_owned())
            }
            _ if chip.is_filled => (format!("f-pill {colour}"), format!("f-on {colour}")),
            _ => ("f-box".to_owned(), colour.clone()),
        };
        let outline = rounded(&frame, rect, 5.0);
        let outline = self.marked(chip.node, rect, outline);
        self.sketch.add(Layer::Signs, outline);
        let mut x = rect.x + rect.width / 2.0;
        if let Some(glyph) = chip.glyph().filter(|_| rect.width >= chip.width() - 2.0) {
            let at = (rect.x + 7.0, rect.y + rect.height / 2.0);
            self.sketch.add(Layer::Texts, path(&format!("f-sign {ink}"), at, glyph.outline()));
            x += 4.5;
        }
        let pen = Pen { class: &ink, ..Chip::pen().anchored(Anchor::Middle) };
        self.sketch.text(pen, (x, rect.y + rect.height / 2.0 + 4.0), rect.width, &chip.text());
    }
}
