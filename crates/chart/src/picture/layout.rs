//! Where the boxes stand: in three columns, or below each other where that leaves them larger.

use super::cast::Cast;
use super::parts::{self, Parts};
use crate::scene::Rect;
use highwater_protocol::NodeId;

pub(super) const MARGIN: f64 = 8.0;
/// From one line of a box to the next.
pub(super) const LINE: f64 = 14.0;
/// The height of a box with only its title.
pub(super) const TITLE: f64 = 23.0;
/// Between two boxes.
const GAP: f64 = 4.0;
/// The height of the key above the logs, and of a rack's line.
const KEY: f64 = 17.0;
pub(super) const ZONE: f64 = 18.0;
/// The least and the greatest height of a replica.
const ROW: (f64, f64) = (35.0, 64.0);
/// The greatest height of one that needs no line for notes.
const PLAIN_ROW: f64 = 44.0;
const TRAY: f64 = 24.0;
/// The least widths with three columns and with one.
const WIDE: f64 = 610.0;
const NARROW: f64 = 330.0;
/// The same for chosen parts in two columns, and the room for a message between two of those.
const PAIR: f64 = 580.0;
const WAY: f64 = 46.0;

/// What a layout must have room for, beside the cast.
#[derive(Clone, Copy)]
pub(super) struct Needs {
    pub has_caption: bool,
    pub has_tray: bool,
    pub has_quorum: bool,
    pub parts: Parts,
    /// The least and the greatest height of the grid of the whole cluster.
    pub grid: Option<(f64, f64)>,
}

/// Lengths are in units of which one is [`Layout::scale`] pixels.
#[derive(Default)]
pub(crate) struct Layout {
    pub scale: f64,
    pub width: f64,
    pub height: f64,
    pub is_narrow: bool,
    pub has_caption: bool,
    pub program: Option<Rect>,
    pub producers: Vec<(u16, Rect)>,
    /// Each with its members.
    pub readers: Vec<(Vec<u16>, Rect)>,
    /// The lines that count the producers and the readers without a box.
    pub hidden: [Rect; 2],
    /// Free for a first reader.
    pub vacancy: Option<Rect>,
    pub controller: Option<Rect>,
    pub tray: Option<Rect>,
    pub grid: Rect,
    pub key: Option<Rect>,
    /// For each zone its line, and all of it.
    pub zones: Vec<(Rect, Rect)>,
    pub replicas: Vec<(NodeId, Rect)>,
    /// How far the ways between replicas swing out.
    pub swing: f64,
}

#[derive(Clone, Copy, PartialEq)]
enum Part {
    Program,
    Producer(usize),
    Reader(usize),
    Hidden(usize),
    Vacancy,
    Controller,
    Tray,
    Key,
    Grid,
    Zone(usize),
    Replica(usize, NodeId),
}

impl Part {
    fn belongs_to(self) -> parts::Part {
        match self {
            Part::Program | Part::Producer(_) | Part::Hidden(0) => parts::Part::Producers,
            Part::Reader(_) | Part::Hidden(_) => parts::Part::Consumers,
            Part::Vacancy => parts::Part::Details,
            Part::Controller => parts::Part::Controller,
            Part::Tray => parts::Part::Lost,
            Part::Key => parts::Part::HighWatermark,
            Part::Grid | Part::Zone(_) | Part::Replica(..) => parts::Part::Brokers,
        }
    }
}

/// A part with its least and its greatest height.
type Wish = (Part, f64, f64);

fn least(column: &[Wish]) -> f64 {
    column.iter().map(|(_, least, _)| least + GAP).sum()
}

/// The parts of the three columns: producers, replicas, and the rest.
fn columns(cast: &Cast, needs: Needs, is_narrow: bool) -> [Vec<Wish>; 3] {
    let card = |part, least: u8, most: u8| {
        // A box across the whole width has two lines side by side.
        let lines = |count: u8| f64::from(if is_narrow { count.div_ceil(2) } else { count });
        (part, TITLE + lines(least) * LINE, TITLE + lines(most) * LINE)
    };
    let hidden = |side: usize| (cast.hidden[side] > 0).then_some((Part::Hidden(side), 10.0, 10.0));
    let producer = |index: usize| {
        let own = &cast.writers[index];
        let troubles = u8::from(!own.outages.is_empty()) + u8::from(!own.refusals.is_empty());
        match (needs.parts.is_whole(), needs.parts.has(parts::Part::Acks)) {
            (true, _) => card(Part::Producer(index), 2, 3 + troubles + u8::from(own.is_shared)),
            (_, true) => card(Part::Producer(index), 4, 4),
            (_, false) => card(Part::Producer(index), 0, 0),
        }
    };
    let mut left = Vec::from_iter(cast.program.as_ref().map(|_| card(Part::Program, 4, 8)));
    left.extend((0..cast.writers.len()).map(producer).chain(hidden(0)));
    let mut tray =
        needs.has_tray.then_some((Part::Tray, TRAY, if is_narrow { TRAY } else { 40.0 }));
    // Among chosen parts in one column, an empty tray would be a gap in the middle.
    let is_whole = needs.parts.is_whole();
    left.extend(tray.take_if(|_| is_whole || !is_narrow));
    let noted = [parts::Part::Isr, parts::Part::Controller, parts::Part::Lost];
    let has_group = cast.readers.iter().any(|own| own.group.is_some());
    let has_notes = has_group || noted.into_iter().any(|it| needs.parts.has(it));
    let row = if has_notes { ROW.1 } else { PLAIN_ROW };
    let mut middle = vec![
        needs
            .grid
            .map_or((Part::Key, KEY - GAP, KEY - GAP), |(least, most)| (Part::Grid, least, most)),
    ];
    for (index, zone) in cast.zones.iter().enumerate() {
        let line = zone.has_line().then_some((Part::Zone(index), ZONE - GAP, ZONE));
        let rows = zone.replicas.iter().map(|id| (Part::Replica(index, *id), ROW.0, row));
        match zone.rack {
            Some(_) => middle.extend(line.into_iter().chain(rows)),
            None => middle.extend(rows.chain(line)),
        }
    }
    let most = if needs.has_quorum { 3 } else { 2 };
    let mut right = vec![card(Part::Controller, if needs.has_quorum { 2 } else { 1 }, most)];
    right.extend(cast.readers.iter().enumerate().map(|(index, own)| match own.group {
        Some(_) if !is_whole => card(Part::Reader(index), 4, if is_narrow { 6 } else { 4 }),
        None if !is_whole => card(Part::Reader(index), 2, 2),
        Some(_) => {
            card(Part::Reader(index), if is_narrow { 4 } else { 2 }, if is_narrow { 8 } else { 6 })
        }
        None => card(Part::Reader(index), 1, 3),
    }));
    right.extend(hidden(1).or(
        (cast.readers.is_empty() && !cast.is_whole && !is_narrow).then_some((
            Part::Vacancy,
            0.0,
            30.0,
        )),
    ));
    right.extend(tray);
    let mut all = [left, middle, right];
    all.iter_mut().for_each(|column| column.retain(|wish| needs.parts.has(wish.0.belongs_to())));
    all
}

/// The height of the caption.
fn top(needs: Needs, is_narrow: bool) -> f64 {
    match (needs.has_caption, is_narrow) {
        (false, _) => 2.0,
        _ if !needs.parts.is_whole() => 38.0,
        (true, false) => 28.0,
        (true, true) => 46.0,
    }
}

/// Whether chosen parts stand below each other, and their scale. They fill the width.
fn filling(width: f64, cast: &Cast, needs: Needs) -> (bool, f64) {
    let is_pair = columns(cast, needs, false)[2].is_empty();
    let wide = if is_pair { PAIR } else { WIDE + WAY };
    if width < wide * 0.95 {
        (true, (width / NARROW).min(1.3))
    } else {
        (false, (width / wide).min(1.4))
    }
}

impl Layout {
    pub(super) fn new(size: (f64, f64), cast: &Cast, needs: Needs) -> Layout {
        let (top, is_whole) = (|is_narrow| top(needs, is_narrow), needs.parts.is_whole());
        let (mut beside, below) = (columns(cast, needs, false), columns(cast, needs, true));
        // The charts have the high watermark too, so its key gives way first.
        if is_whole && needs.grid.is_none() && top(false) + least(&beside[1]) > size.1 * 1.05 {
            beside[1].remove(0);
        }
        // The grid gets the third column, if all boxes fit into the first.
        if needs.grid.is_some()
            && top(false) + least(&beside[0]) + least(&beside[2]) + 2.0 * LINE <= size.1
        {
            let right = std::mem::take(&mut beside[2]);
            beside[0].extend(right);
        }
        // Boxes lose notes before all text gets smaller.
        for side in [0, 2] {
            if top(false) + least(&beside[side]) > size.1 {
                beside[side].iter_mut().for_each(|wish| wish.1 = wish.1.min(TITLE + LINE));
            }
        }
        let tallest = beside.iter().map(|it| least(it)).fold(0.0, f64::max);
        let wide = (size.0 / WIDE).min(size.1 / (top(false) + tallest));
        let narrow = (size.0 / NARROW).min(size.1 / (top(true) + least(&below.concat())));
        let is_narrow = narrow.min(1.0) > wide.min(1.0);
        let liked = (size.0 / 920.0).min(size.1 / 280.0).clamp(1.0, 1.35);
        let scale = liked.min(if is_narrow { narrow } else { wide });
        let (is_narrow, scale) =
            if is_whole { (is_narrow, scale) } else { filling(size.0, cast, needs) };
        let (width, height, has_caption) = (size.0 / scale, size.1 / scale, needs.has_caption);
        let mut layout =
            Layout { scale, width, height, is_narrow, has_caption, ..Layout::default() };
        let area = Rect::from_edges(MARGIN, top(is_narrow), width - MARGIN, height);
        if is_narrow {
            layout.swing = 26.0;
            let column = Rect::from_edges(area.x + 24.0, area.y, area.right() - 28.0, height);
            layout.fill(cast, if needs.grid.is_some() { area } else { column }, &below.concat());
            return layout;
        }
        let way = match needs.grid {
            Some(_) => 6.0,
            None if is_whole => (width * 0.052).min(80.0),
            None => WAY,
        };
        let (left, right) = match beside[2].is_empty() {
            is_pair if !is_whole && needs.grid.is_none() => {
                let left = if beside[0].is_empty() { -way } else { 112.0 };
                (left, if is_pair { -12.0 } else { 150.0 })
            }
            true if beside[0].is_empty() && !is_whole => (-way, -way - 10.0),
            true => ((width * 0.24).clamp(156.0, 230.0), -way - 10.0),
            false => ((width * 0.18).clamp(128.0, 170.0), (width * 0.22).clamp(150.0, 240.0)),
        };
        layout.swing = way * 0.62;
        let (from, to) = (area.x + left + way, area.right() - right - way - 10.0);
        layout.fill(cast, Rect { width: left, ..area }, &beside[0]);
        layout.fill(cast, Rect::from_edges(from, area.y, to, height), &beside[1]);
        layout.fill(cast, Rect { x: area.right() - right, width: right, ..area }, &beside[2]);
        layout
    }

    /// The height at which nothing has to give way, in a picture of this width with a caption.
    pub(super) fn natural_height(width: f64, cast: &Cast, needs: Needs) -> f64 {
        let most = |column: &[Wish]| column.iter().map(|(.., most)| most + GAP).sum::<f64>();
        let (is_narrow, scale) = match needs.parts.is_whole() {
            true => (width < WIDE * 0.9, 1.0),
            false => filling(width, cast, needs),
        };
        let all = columns(cast, needs, is_narrow);
        let tallest = all.iter().map(|it| most(it)).fold(0.0, f64::max);
        scale * (top(needs, is_narrow) + if is_narrow { most(&all.concat()) } else { tallest })
    }

    /// Puts the parts below each other in the middle of a column, each as high as there is room.
    fn fill(&mut self, cast: &Cast, column: Rect, parts: &[Wish]) {
        let wanted: f64 = parts.iter().map(|(_, least, most)| most - least).sum();
        let spare = (column.height - least(parts)).max(0.0);
        let share = (spare / wanted.max(1.0)).min(1.0);
        let gap = GAP + ((spare - wanted).max(0.0) / (parts.len() + 2) as f64).min(8.0);
        let taken = least(parts) + share * wanted + (gap - GAP) * parts.len() as f64;
        let mut y = column.y + (column.height - taken).max(0.0) / 2.0;
        for (part, least, most) in parts {
            let height = least + share * (most - least);
            self.place(cast, *part, Rect { y: y.round(), height: height.round(), ..column });
            y += height + if matches!(part, Part::Key | Part::Zone(_)) { GAP } else { gap };
        }
    }

    fn place(&mut self, cast: &Cast, part: Part, rect: Rect) {
        if let Part::Zone(zone) | Part::Replica(zone, _) = part {
            self.zones.resize(self.zones.len().max(zone + 1), (rect, rect));
            let all = &mut self.zones[zone].1;
            all.height = rect.bottom() - all.y;
        }
        match part {
            Part::Program => self.program = Some(rect),
            Part::Producer(index) => self.producers.push((cast.writers[index].producer, rect)),
            Part::Reader(index) => self.readers.push((cast.readers[index].members.clone(), rect)),
            Part::Hidden(side) => self.hidden[side] = rect,
            Part::Vacancy => self.vacancy = Some(rect).filter(|_| rect.height >= 24.0),
            Part::Controller => self.controller = Some(rect),
            Part::Tray => self.tray = Some(rect),
            Part::Grid => self.grid = rect,
            Part::Key => self.key = Some(rect),
            Part::Zone(index) => self.zones[index].0 = rect,
            Part::Replica(_, id) => self.replicas.push((id, rect)),
        }
    }

    /// Whether a replica's notes have a line of their own, below its log.
    pub(super) fn has_note_line(replica: Rect) -> bool {
        replica.height >= 45.0
    }

    /// Where a replica's records are drawn, and beside them the end of its log.
    pub(super) fn log(replica: Rect) -> Rect {
        let below = match Layout::has_note_line(replica) {
            true => (replica.height - 33.0).clamp(16.0, 19.0),
            false => 5.0,
        };
        let height = (replica.height - 20.0 - below).min(22.0);
        Rect { x: replica.x + 8.0, y: replica.y + 20.0, width: replica.width - 16.0, height }
    }
}

pub(super) fn middle(rect: Rect) -> f64 {
    rect.y + rect.height / 2.0
}
