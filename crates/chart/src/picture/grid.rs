//! The whole cluster: a column for each broker, rack by rack, and a row for each partition.

mod replicas;
mod rows;

pub(super) use rows::Grid;

use super::card::Chip;
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::parts::Part;
use super::scene::Node;
use super::sketch::Pen;
use crate::palette::slot;
use crate::scene::{Anchor, Rect};
use highwater_protocol::{NodeId, order};
use highwater_words::count;
use replicas::ROLES;

/// The least and the greatest height of a row, and the same for the width of a column.
const ROW: (f64, f64) = (13.0, 26.0);
const COLUMN: (f64, f64) = (17.0, 84.0);
/// The height of the brokers' line, and of each other line above and below the rows.
const HEAD: f64 = 25.0;
const LINE: f64 = 14.0;
/// With enough room that a finger can tell a rack from its brokers.
const RACKS: f64 = 21.0;

struct Columns {
    brokers: Vec<(Option<u16>, NodeId)>,
    left: f64,
    pitch: f64,
    /// How many partitions each broker leads, and which roles occur, in the rows drawn so far.
    leads: Vec<u32>,
    roles: [bool; ROLES.len()],
}

impl Columns {
    fn right(&self) -> f64 {
        self.left + self.brokers.len() as f64 * self.pitch
    }

    fn cell(&self, index: usize, line: Rect) -> Rect {
        let (across, down) = ((self.pitch * 0.2 - 3.0).max(1.0), (line.height * 0.08).max(1.0));
        let x = self.left + index as f64 * self.pitch;
        Rect::from_edges(x + across, line.y + down, x + self.pitch - across, line.bottom() - down)
    }
}

impl Grid {
    /// The height of everything but the rows.
    fn margins(&self) -> f64 {
        HEAD + 2.0 * LINE + if self.has_racks() { RACKS } else { 0.0 }
    }

    /// The least and the greatest height.
    pub fn heights(&self) -> (f64, f64) {
        let rows = self.rows(usize::MAX).len() as f64;
        (self.margins() + rows.min(3.0) * ROW.0, self.margins() + rows * ROW.1)
    }
}

impl Drawer<'_> {
    pub(super) fn grid(&mut self, grid: &Grid) {
        let (area, words) = (self.layout.grid, self.flow.words());
        let room = area.height - grid.margins();
        let rows = grid.rows((room / ROW.0 + 0.1) as usize);
        let pen = Pen { size: 11.0, ..Pen::new("f-muted") };
        let names = rows.iter().map(|row| pen.width(&self.row_name(row))).fold(50.0, f64::max);
        let mut columns = self.columns(grid, (names + 8.0).min(area.width / 4.0));
        let (top, height) =
            (area.y + grid.margins() - 2.0 * LINE, (room / rows.len() as f64).min(ROW.1));
        let bottom = top + height * rows.len() as f64;
        let mut x = columns.left;
        for zone in columns.brokers.chunk_by(|one, next| one.0 == next.0) {
            let width = zone.len() as f64 * columns.pitch;
            let all = Rect::from_edges(x + 5.0, area.y + 1.0, x + width - 5.0, bottom);
            if let Some(rack) = zone[0].0 {
                self.rack(
                    rack,
                    Rect { x: x + 1.0, width: width - 2.0, height: LINE - 1.0, ..all },
                    all,
                );
            }
            x += width;
        }
        let head = Rect { y: top - HEAD, height: HEAD - 1.0, ..area };
        let mut troubles = Vec::new();
        for (index, (_, id)) in columns.brokers.iter().enumerate() {
            troubles.extend(self.column_head(*id, columns.cell(index, head), grid));
        }
        for (index, row) in rows.iter().enumerate() {
            self.grid_row(
                grid,
                row,
                Rect { y: top + index as f64 * height, height, ..area },
                &mut columns,
            );
        }
        let (right, hidden) = (columns.right() + 6.0, grid.brokers.len() - columns.brokers.len());
        let beside = if hidden > 0 {
            format!("+{}", self.names().words.brokers(&count(hidden)))
        } else if self.shows_clients() {
            words.grid_clients.to_owned()
        } else {
            String::new()
        };
        self.sketch.text(pen, (right, top - 9.0), area.right() - right, &beside);
        for (text, y) in [(words.grid_broker, top - 9.0), (words.grid_leads, bottom + LINE - 1.0)] {
            self.sketch.text(pen, (area.x + 2.0, y), columns.left - area.x, text);
        }
        for (index, leads) in columns.leads.iter().enumerate() {
            let x = columns.left + (index as f64 + 0.5) * columns.pitch;
            self.sketch.text(
                pen.anchored(Anchor::Middle),
                (x, bottom + LINE - 1.0),
                columns.pitch,
                &count(*leads),
            );
            self.say(
                &self.flow.name_of(self.run, Node::Broker(columns.brokers[index].1)),
                &[words.leads(&count(*leads))],
            );
        }
        self.grid_key(troubles, &columns, bottom + 2.0 * LINE - 1.0);
    }

    fn shows_clients(&self) -> bool {
        self.shows(Part::Producers) || self.shows(Part::Consumers)
    }

    /// Where not all brokers fit, those come first that the script does something to.
    fn columns(&self, grid: &Grid, names: f64) -> Columns {
        let (area, mut brokers) = (self.layout.grid, grid.brokers.clone());
        let room = area.width - names - (area.width * 0.3).min(220.0);
        let most = (room / COLUMN.0).max(1.0) as usize;
        if brokers.len() > most {
            let touched = order::distinct(
                self.run.schedule().actions.iter().filter_map(|own| own.action.node()),
            );
            order::sort_by_key(&mut brokers, |(_, id)| !touched.contains(id));
            brokers = order::distinct(brokers.into_iter().take(most));
        }
        let (pitch, leads) = ((room / brokers.len() as f64).min(COLUMN.1), vec![0; brokers.len()]);
        Columns { brokers, left: area.x + names, pitch, leads, roles: Default::default() }
    }

    /// Draws a broker. Returns the most urgent of its troubles, with its name.
    fn column_head(&mut self, id: NodeId, rect: Rect, grid: &Grid) -> Option<Note> {
        let (node, process) = (Node::Broker(id), self.probe.process(id));
        let name = |id| self.flow.name_of(self.run, Node::Broker(id));
        let link = grid.brokers.iter().find_map(|(_, other)| {
            let link =
                Some(self.probe.link(id, *other)).filter(|link| link.is_cut && *other > id)?;
            self.link_note(link, &name(*other))
        });
        let name = name(id);
        self.chip(
            &Chip {
                node,
                label: id.to_string(),
                process,
                colour: format!("r{}", slot(id)),
                is_filled: false,
            },
            rect,
        );
        if let Some(state) = self.process_note(process) {
            self.say(&name, &[state.longest().to_owned()]);
        }
        let session = self.silent_broker(id).filter(|_| self.shows(Part::Controller));
        let left = session.and_then(|session| self.fuse(rect, session));
        let session =
            left.map(|left| Note::new(Rank::Timer, "f-warn", self.flow.words().session(&left)));
        let note = session.or(self.machine_notes(id).pop()).or(link)?;
        self.say(&name, &[note.longest().to_owned()]);
        Some(
            Note::new(
                note.rank.max(Rank::Cause),
                "f-warn",
                self.names().words.says(&name, note.longest()),
            )
            .of(Part::Brokers),
        )
    }

    /// The last line: the brokers' troubles, and the meanings of the letters in the room that is
    /// left.
    fn grid_key(&mut self, mut notes: Vec<Note>, columns: &Columns, y: f64) {
        let (area, words, chart) = (self.layout.grid, self.flow.words(), self.names().words);
        let meanings = [
            words.eligible,
            words.being_added,
            words.grid_out,
            chart.leader,
            words.being_removed,
            chart.in_sync,
        ];
        notes.truncate(if area.width > 600.0 { 2 } else { 1 });
        for index in (0..ROLES.len()).filter(|index| columns.roles[*index]) {
            let meaning = meanings[index].split('|').next().unwrap_or_default();
            notes.push(
                Note::new(Rank::Detail, "f-muted", chart.says(ROLES[index].1, meaning))
                    .of(Part::Brokers),
            );
        }

        self.notes_in_line(&notes, (area.x, area.right()), y);
    }
}
