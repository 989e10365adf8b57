//! One partition: its heading, and each row with its cells and its note.

use super::labels::{Line, Side, fit, pen, wrapped};
use super::paths::{self, Path};
use super::{Canvas, around, new_target};
use crate::claims::{OfHarm, OfReplica};
use crate::look::{CELL, CHIP, COLUMN, LINE, Tone};
use crate::picture::content::grid::role_mark;
use crate::picture::content::{Bracket, Instant, Log, Note, Rank, Row};
use crate::picture::layout::Pane;
use crate::picture::layout::folds::{Folds, labels};
use crate::picture::parts::Part;
use crate::picture::rendered::{Node, Target};
use crate::picture::sketch::{Layer, rounded};
use crate::picture::trips::Trip;
use crate::shapes::Rect;
use crate::terms::Term;
use highwater_words::count;

/// From a cell or a line to the note beside it.
const BESIDE: f64 = 6.0;

/// A log in its place.
pub(super) struct Placed<'a> {
    pub instant: &'a Instant<'a>,
    pub pane: &'a Pane,
    pub log: &'a Log,
    pub folds: Folds,
    pub paths: Vec<Path>,
}

impl Placed<'_> {
    /// Whether the brokers' names stand outside, for two logs.
    fn shares_names(&self) -> bool {
        self.pane.names.is_none_or(|names| names[2] <= self.pane.band.x)
    }

    /// Where the lines and paths begin and end that cross a row after its `own` cells.
    fn obstacles(&self, index: usize, own: f64) -> (f64, f64) {
        let Placed { pane, log, folds, .. } = self;
        let lines = [&log.high_watermark, &log.last_stable].into_iter().flatten();
        let lines =
            lines.filter(|_| index >= self.first_marked()).map(|line| (folds.x(line.0), 0.0));
        let paths = self.paths.iter().filter(|path| path.rows.contains(&index));
        let paths =
            paths.map(|path| (path.x - pane.path_pitch / 2.0, pane.path_pitch - BESIDE / 2.0));
        let (mut next, mut last) = (pane.end, own);
        for (x, width) in lines.chain(paths).filter(|(x, width)| x + width > own) {
            (next, last) = (next.min(x), last.max(x + width));
        }
        (next, last)
    }

    /// The first row that the high watermark's line crosses.
    pub(crate) fn first_marked(&self) -> usize {
        let members = self.log.rows.iter().filter(|row| row.is_in_isr);
        members.filter_map(|row| self.pane.row_of(row.broker)).min().unwrap_or(0)
    }
}

impl Canvas<'_> {
    /// The `heading` of one of two runs takes the place of the partition's name.
    pub(crate) fn pane(
        &mut self,
        instant: &Instant,
        pane: &Pane,
        heading: Option<&str>,
        trips: &[Trip],
    ) {
        let log = &instant.log(trips, pane.brokers.is_empty());
        let folds = Folds::new(log, pane, self.tip_cells);
        let paths = paths::all(pane, log, &folds, trips);
        let placed = &Placed { instant, pane, log, folds, paths };
        self.point = None;
        self.heading(placed, heading);
        self.band(instant, pane, log);
        if let Some([x, end, _]) = pane.names {
            let racks = Vec::from_iter(pane.brokers.iter().map(|own| own.0));
            self.racks(
                instant,
                &racks,
                Rect { x, y: pane.band.y, width: end - x, height: pane.row },
            );
        }
        self.sessions(placed);
        log.rows.iter().for_each(|row| self.row(placed, row));
        for (_, id) in
            pane.brokers.iter().filter(|own| log.rows.iter().all(|row| row.broker != own.1))
        {
            self.broker(instant, pane, (*id, &instant.broker_state(*id)), "");
        }
        self.messages(placed, trips);
        self.labels(placed);
        if let Some(rect) =
            self.point.filter(|_| instant.lost(None) > 0 && instant.flow.has_all_controls())
        {
            self.target(instant, Node::Lost, rect, "");
        }
        if pane.hidden > 0 {
            let note = Note::name(
                Term::Hidden,
                Tone::Muted,
                instant.words().more_replicas(&count(pane.hidden)),
            );
            self.label(&note, Line::of(pane, pane.marks), 0.0, &[Side::Near]);
        }
    }

    fn heading(&mut self, Placed { instant, pane, log, .. }: &Placed, own: Option<&str>) {
        let (id, mut width) = (instant.facts.partition, 0.0);
        let (node, name) = (Node::Partition(id), instant.names().partition(id));
        let replica = |row: &Row| {
            let rect = around(pane.left, pane.middle(pane.row_of(row.broker)?), COLUMN, CELL);
            let (mark, state) = (
                format!("{name}@{}", row.broker),
                role_mark(instant.registration(id)?, row.broker)?,
            );
            Some(Target { mark, state, ..new_target(instant, node, rect, "") })
        };
        let parts: Vec<Target> = log.rows.iter().filter_map(replica).collect();
        if pane.heading.is_some() || instant.flow.cast.is_whole {
            let replicas = instant.replication(&[id]);
            self.say(instant, own.unwrap_or(&name), &[], replicas.as_slice());
        }
        if let Some(y) = pane.heading {
            let short = own.and_then(|own| own.split([':', '：']).next()).unwrap_or_default();
            let note = own.map_or_else(
                || instant.heading(),
                |own| Note::name(Term::Run, Tone::Ink, own).or(short),
            );
            width = self
                .name(
                    &note,
                    (pane.area.x + 4.0, y),
                    pane.area.width * if own.is_some() { 0.6 } else { 0.4 },
                )
                .unwrap_or(CHIP)
                .ceil()
                + 8.0;
            self.take(Line::of(pane, y), pane.area.x, pane.area.x + width + 8.0);
            if self.had_losses && instant.flow.losses.end().is_none() {
                let none = OfHarm::Lost { within: Some(id), records: 0, is_all: true };
                let note = instant.figure(Tone::Ink, none);
                self.label(&note, Line::of(pane, y), 0.0, &[Side::Near]);
            }
        }
        if own.is_none() && pane.heading.is_some() {
            let rect = Rect { width, height: CHIP, ..pane.area };
            self.offer(Target { parts, ..new_target(instant, node, rect, "") });
        } else if self.layout.stands_alone {
            parts.iter().for_each(|part| self.marked(part, ["data-replica", "data-role"]));
        }
    }

    fn row(&mut self, placed: &Placed, row: &Row) {
        let (Placed { instant, pane, folds, .. }, id) = (placed, row.broker);
        let own = instant.now.replicas.iter().find(|own| own.broker == id);
        let band = own.and_then(|own| own.band).filter(|_| instant.shows(Part::Details));
        let band = band.map(|band| instant.claim(OfReplica::State(band).of(id)));
        let role = band.as_ref().unwrap_or(&row.role.wordings).longest();
        let end = own.and_then(|own| own.log_end_offset).unwrap_or(0);
        let end = instant.claim(OfReplica::LogEnd(end).of(id));
        let source = row.source.filter(|source| !source.is_cut);
        let source = source.map(|it| instant.claim(OfReplica::CopiesFrom(it.broker).of(id)));
        let source = source.unwrap_or_default();
        let [behind, alone] =
            [&row.behind, &row.alone].map(|own| own.as_ref().map_or("", |own| own.note.longest()));
        let epoch = |own: &Bracket| {
            let [offsets, _] = labels(&own.offsets);
            instant.words().with_detail(own.note.longest(), &offsets)
        };
        let epochs = Vec::from_iter(row.epochs.iter().map(epoch)).join(", ");
        let hint = self.say(
            instant,
            &instant.name(Node::Broker(id)),
            &[role, &epochs, end.longest(), source.longest(), behind, alone],
            &row.notes,
        );
        let Some(index) = pane.row_of(id) else { return };
        // A narrow log has room for the urgent notes only, unless a figure has chosen its parts.
        let is_narrow =
            placed.shares_names() || pane.has_notes_below && instant.shows(Part::Details);
        let least = if is_narrow { Rank::Cost } else { Rank::Figure };
        let mut notes: Vec<&Note> = row.notes.iter().filter(|note| note.rank <= least).collect();
        let is_free_above =
            index == 0 && placed.log.harm.is_none() && placed.log.brackets.is_empty();
        if let Some(alone) =
            row.alone.as_ref().filter(|own| !(is_free_above && self.bracket(placed, own)))
        {
            notes.insert(notes.partition_point(|note| note.rank <= Rank::Harm), &alone.note);
        }
        let role = if placed.shares_names() { &instant.broker_state(id) } else { &row.role };
        self.broker(instant, pane, (id, role), &hint);
        let is_told =
            notes.iter().take(2).any(|note| note.part == Part::Lost && note.tone == Tone::Accent);
        if role.wordings != row.role.wordings
            && (row.leads && !is_told || notes.is_empty() && !row.is_in_isr)
        {
            notes.insert(notes.partition_point(|note| note.rank == Rank::Point), &row.role);
        }
        let cells = self.cells(instant, row, folds, pane.middle(index));
        if self.is_clickable && instant.facts.partition == instant.flow.partition {
            let rect = around(pane.left, pane.middle(index), pane.right - pane.left, CELL);
            let shares =
                cells.into_iter().map(|(right, last)| ((right - rect.x) / rect.width, last));
            self.drawing.scene.cells.push((id, shares.collect()));
            self.target(instant, Node::Log(id), rect, "");
        }
        self.row_notes(placed, (row, index), notes);
    }

    /// A row's note stands right after its last cell if nothing is in the way, and else after all
    /// logs. The gap between the two shows how far behind the replica is.
    fn row_notes<'n>(
        &mut self,
        placed: &Placed,
        (row, index): (&'n Row, usize),
        mut notes: Vec<&'n Note>,
    ) {
        let Placed { pane, log, folds, .. } = placed;
        let (own, y) = (folds.x(row.former_end), pane.middle(index));
        let (next, mut last) = placed.obstacles(index, own);
        let ends_here = |path: &&Path| [path.follower, path.source.broker].contains(&row.broker);
        let path = placed.paths.iter().find(ends_here);
        let mut is_gap_free = path.is_none();
        if let Some(behind) = &row.behind {
            let leader = log.rows.iter().filter(|other| other.leads);
            last = leader.fold(last, |last, leader| last.max(folds.x(leader.end)));
            let note = behind.note.clone().or(count(behind.offsets.end - behind.offsets.start));
            let (from, to) = (own + 3.0, next.min(folds.x(behind.offsets.end)) - 7.0);
            // Nothing travels on a path that is cut, so the note can stand on it.
            let is_written = match path.map(|path| path.source.is_cut) {
                Some(true) => {
                    self.note(&behind.note, (from + 8.0, y - 5.0), to - from - 8.0).is_some()
                }
                Some(false) => false,
                None => self.measure(&note, (from, to), y + 4.0),
            };
            is_gap_free &= !is_written;
            notes.extend((!is_written).then_some(&behind.note));
        }
        if pane.sessions.is_some() {
            return self.notes_below(placed, (row, y), &notes);
        }
        let is_whole =
            |note: &Note, room| fit(note, room).is_some_and(|own| own.0 == note.longest());
        let in_gap = is_gap_free
            && (notes.iter().take(2).all(|note| is_whole(note, next - own - 2.0 * BESIDE))
                || next - own > pane.end - last + BESIDE);
        let (x, room) = if in_gap {
            (own + BESIDE, next - own - 2.0 * BESIDE)
        } else {
            (last + BESIDE, pane.end - last - BESIDE)
        };
        if pane.has_notes_below && !notes.iter().take(2).all(|note| is_whole(note, room)) {
            let is_beside =
                notes[0].rank == Rank::Point && self.note(notes[0], (x, y + 5.0), room).is_some();
            return self.notes_below(placed, (row, y), &notes[usize::from(is_beside)..]);
        }
        self.notes_beside(notes, (x, y), room);
    }

    /// Two notes, or the first on both lines if it is alone or needs them.
    fn notes_beside(&mut self, mut notes: Vec<&Note>, (x, y): (f64, f64), room: f64) {
        if let Some(first) = notes.first().filter(|own| own.rank != Rank::Point)
            && (notes.len() == 1 || fit(first, room).is_none())
            && let Some([one, two]) = wrapped(first, room, 2).as_deref()
        {
            self.write(first, (one, room), (x, y - 3.0));
            return self.write(first, (two, room), (x, y - 3.0 + LINE));
        }
        notes.retain(|note| fit(note, room).is_some());
        let first = if notes.len() > 1 { y - 3.0 } else { y + 5.0 };
        for (note, y) in notes.into_iter().zip([first, first + LINE]) {
            self.note(note, (x, y), room);
        }
    }

    /// Lines and arrows pass behind these.
    fn notes_below(&mut self, placed: &Placed, (row, y): (&Row, f64), notes: &[&Note]) {
        let Placed { pane, folds, instant, .. } = placed;
        let (mut x, y) = (pane.left, y + CELL / 2.0 + 12.5);
        let second = notes.get(1).map(|own| pen(own).width(own.wordings.shortest()) + 26.0);
        for (note, kept) in notes.iter().zip([second.unwrap_or(0.0), 0.0]) {
            let Some(wording) = fit(note, pane.end - x - kept).or_else(|| fit(note, pane.end - x))
            else {
                continue;
            };
            // In a figure, an only note stands below the last records, which it is about.
            if notes.len() == 1 && !instant.shows(Part::Details) {
                x = x.max(folds.x(row.former_end).min(pane.end) - wording.1 - 4.0);
            }
            let ground = if row.is_in_isr { "f-wash" } else { "f-ground" };
            let rect = around(x - 2.0, y - 4.0, wording.1 + 4.0, 14.0);
            self.add(Layer::Grounds, rounded(ground, rect, 0.0));
            self.grounds.push(rect);
            self.write(note, wording, (x, y));
            x += wording.1 + 8.0;
        }
    }
}
