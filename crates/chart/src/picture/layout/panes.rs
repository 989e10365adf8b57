//! The places of a partition's rows, and of the lines of labels above and below them.

use super::cards::Style;
use super::needs::{LogNeeds, Needs};
use super::{EDGE, NARROW, Step};
use crate::look::{COLUMN, CONTROL, LABELS, ROW, ROW_TIGHT};
use crate::picture::parts::Part;
use crate::shapes::Rect;
use highwater_protocol::{NodeId, order};

/// The least height of a row that has a line for notes below its cells.
pub(super) const ROW_WITH_NOTE: f64 = 52.0;
/// The widths of the band's name, of a broker's name and of the notes beside a log.
const BAND: f64 = 26.0;
const NAME: f64 = 80.0;
const NOTES: f64 = 158.0;
/// The width of a name above the role "leader, epoch 12".
const NAME_WITH_EPOCH: f64 = 104.0;
/// A log that would have less than this beside its notes has them below.
const LOG: f64 = 5.0 * COLUMN;

/// The buttons of a broker.
#[derive(Clone, Copy, PartialEq, Default)]
pub(crate) enum Controls {
    #[default]
    None,
    /// Its name is its menu.
    Name,
    Menu,
    Crash,
    CrashAndMenu,
}

impl Controls {
    pub(crate) fn width(self) -> f64 {
        match self {
            Controls::None | Controls::Name => 4.0,
            Controls::Menu => CONTROL + 6.0,
            Controls::Crash => 70.0,
            Controls::CrashAndMenu => CONTROL + 74.0,
        }
    }
}

/// The baselines of a reader's labels. Where height is short, they are the same.
#[derive(Clone, Copy)]
pub(crate) struct ReaderLines {
    pub pointers: f64,
    pub lag: f64,
    /// `None` if those labels stand above the log.
    pub misread: Option<f64>,
}

#[derive(Clone, Default)]
pub(crate) struct Pane {
    /// With its lines of labels.
    pub area: Rect,
    /// All rows, as wide as the ISR's band.
    pub band: Rect,
    /// Each row's broker, after its rack. Empty if the partition is one row.
    pub brokers: Vec<(Option<u16>, NodeId)>,
    /// How many replicas have no row.
    pub hidden: usize,
    pub row: f64,
    /// Where the racks begin, where the brokers' names begin, and where those end. Of two panes
    /// side by side, only the second draws them.
    pub names: Option<[f64; 3]>,
    pub controls: Controls,
    /// Where the cells begin and end, and where the notes beside them end.
    pub left: f64,
    pub right: f64,
    pub end: f64,
    /// How far beyond `right` a log may reach, if none of its cells is folded then.
    pub spare: f64,
    pub has_notes_below: bool,
    /// Whether the rows have room for the brackets of epochs below their cells.
    pub has_epochs: bool,
    /// From one follower's path to the next; 0 if there are none.
    pub path_pitch: f64,
    /// The controller, if it stands beside the rows.
    pub sessions: Option<Rect>,
    /// The baselines of its labels.
    pub heading: Option<f64>,
    pub above: f64,
    pub numbers: Option<f64>,
    pub stable: f64,
    pub marks: f64,
    pub readers: Vec<ReaderLines>,
}

impl Pane {
    pub(crate) fn top(&self, row: usize) -> f64 {
        self.band.y + row as f64 * self.row
    }

    /// The middle of a row's cells.
    pub(crate) fn middle(&self, row: usize) -> f64 {
        let up = match self.has_notes_below {
            true => 6.0,
            false if self.has_epochs && self.row < ROW => 5.0,
            false => 0.0,
        };
        self.top(row) + self.row / 2.0 - up
    }

    pub(crate) fn row_of(&self, broker: NodeId) -> Option<usize> {
        if self.brokers.is_empty() {
            Some(0)
        } else {
            self.brokers.iter().position(|own| own.1 == broker)
        }
    }

    /// Shares the room from `left` to `end` between cells, paths and notes. The rows without a path
    /// have its room for their notes, so the paths take only half of theirs from the cells.
    fn across(&mut self, left: f64, end: f64, is_pair: bool) {
        let (room, followers) = (end - left, self.brokers.len().saturating_sub(1) as f64);
        let most = if room >= 2.0 * NOTES + LOG { 4.0 * COLUMN } else { 2.0 * COLUMN };
        self.path_pitch =
            if followers > 0.0 { (most / followers).min(COLUMN).floor() } else { 0.0 };
        let paths = self.path_pitch * followers;
        let notes = NOTES + paths / 2.0;
        self.has_notes_below =
            room - notes < LOG - if is_pair { COLUMN } else { 0.0 } && self.row >= ROW_WITH_NOTE;
        let beside = match self.has_notes_below {
            false if room - notes >= LOG + COLUMN => notes,
            false if !self.brokers.is_empty() => room * 0.36 + paths / 2.0,
            _ => paths.max(1.5 * COLUMN),
        };
        self.spare = if beside == notes { paths / 2.0 } else { 0.0 };
        (self.left, self.right, self.end) = (left, (end - beside).floor(), end);
    }

    /// Takes the room for the controller from the right. Heartbeats have the place of the notes.
    fn add_sessions(&mut self, top: f64, is_narrow: bool) {
        let (width, way) = if is_narrow { (92.0, 40.0) } else { (136.0, 110.0) };
        let x = self.band.right() - width;
        self.sessions = Some(Rect::from_edges(x, top, x + width, self.band.bottom()));
        self.band.width -= width + 4.0;
        (self.right, self.end) = ((x - way).max(self.left + COLUMN), x - 6.0);
        (self.has_notes_below, self.path_pitch, self.spare) = (true, 0.0, 0.0);
    }

    /// Gives out the baselines below the rows.
    fn below(&mut self, needs: &Needs, log: &LogNeeds, step: Step) {
        let mut y = self.band.bottom() - 4.0;
        let mut next = || {
            y += LABELS;
            y
        };
        self.numbers = log.has_numbers.then(&mut next);
        let has_margin = self.end - self.right >= 4.0 * COLUMN;
        let has_marks = needs.parts.has(Part::HighWatermark) || needs.is_collapsed;
        self.stable = if has_marks { next() } else { self.above.min(self.band.bottom() - 4.0) };
        self.marks = if log.has_transactions && !has_margin { next() } else { self.stable };
        let has_above = self.above < self.band.y;
        // With its name at its right, the high watermark leaves its line to the first reader.
        let shares =
            has_marks && has_margin && !log.has_transactions && (has_above || needs.is_figure());
        for (index, reader) in log.readers.iter().enumerate() {
            let pointers = if index == 0 && shares { self.marks } else { next() };
            let lag = if reader.is_group { next() } else { pointers };
            let misread = match reader.misreads {
                true if self.brokers.is_empty() && has_above && index == 0 => None,
                true if !(step.is_tight && reader.is_group) => Some(next()),
                _ => Some(lag),
            };
            self.readers.push(ReaderLines { pointers, lag, misread });
        }
        self.above = self.above.min(self.marks);
        self.area.height = y + 5.0 - self.area.y;
    }
}

/// Whether a log has a line for brackets, the harm, and the remarks of cards that have given way.
fn has_line_above(needs: &Needs, step: Step, has_heading: bool, width: f64) -> bool {
    let has_brackets = needs.logs.iter().any(|own| own.has_numbers || own.has_transactions);
    match () {
        _ if has_heading => has_brackets && !step.is_tight,
        _ if has_brackets || needs.is_collapsed || needs.has_heartbeats => true,
        _ if needs.is_figure() => needs.parts.has(Part::Lost) || step.cards == Style::Buttons,
        _ => !step.is_tight || width < NARROW,
    }
}

pub(super) fn all(needs: &Needs, step: Step, (x, mut top): (f64, f64), width: f64) -> Vec<Pane> {
    let controls = match width {
        _ if !needs.has_controls => Controls::None,
        _ if needs.is_presented => Controls::Crash,
        ..NARROW => Controls::Name,
        _ if needs.is_figure() && !needs.is_collapsed => Controls::CrashAndMenu,
        760.0.. if !needs.is_collapsed => Controls::CrashAndMenu,
        _ => Controls::Menu,
    };
    let kept = if needs.is_collapsed { 0 } else { needs.brokers.len() - step.merges };
    let brokers = order::distinct(needs.brokers[..kept].iter().copied());
    let row = if needs.is_collapsed { step.row.min(ROW_WITH_NOTE) } else { step.row };
    let (is_pair, band, right) =
        (needs.is_pair(width), if needs.parts.has(Part::Isr) { BAND } else { 6.0 }, width - EDGE);
    let racks = if is_pair { x } else { x + band };
    let name = racks + needs.racks(width);
    let name_width = match width {
        ..NARROW => NAME - 4.0,
        _ if needs.has_epochs && !is_pair => NAME_WITH_EPOCH,
        _ => NAME,
    };
    let names = [racks, name, name + name_width];
    let has_heading = needs.logs.len() > 1 && !needs.is_collapsed || needs.compares;
    let has_above = has_line_above(needs, step, has_heading, width);
    let mut panes = vec![Pane::default(); needs.logs.len()];
    // Below each other, the log with the harm comes first: the other may be out of sight.
    let first = if needs.is_collapsed { 0 } else { needs.worst };
    for (index, log) in needs.logs.iter().enumerate().cycle().skip(first).take(panes.len()) {
        let y = top + f64::from(u8::from(has_heading) + u8::from(has_above)) * (LABELS + 4.0);
        let mut pane = Pane {
            band: Rect::from_edges(x, y, right, y + row * kept.max(1) as f64),
            brokers: brokers.clone(),
            hidden: if needs.is_collapsed { 0 } else { step.merges },
            row,
            names: (!is_pair || index == 1).then_some(names),
            controls,
            has_epochs: needs.has_epochs && row >= ROW_TIGHT,
            heading: has_heading.then_some(top + LABELS - 4.0),
            above: if y > top { y - 8.0 } else { f64::MAX },
            ..Pane::default()
        };
        if is_pair {
            let half = ((right - controls.width() - names[2]) / 2.0).floor();
            (pane.band.x, pane.band.width) = (names[2] + half * index as f64, half - 8.0);
            pane.across(pane.band.x + band, pane.band.right() - 4.0, true);
        } else {
            pane.across(names[2], right - controls.width(), false);
        }
        if needs.has_heartbeats {
            pane.add_sessions(top, width < NARROW);
        } else if needs.is_figure() && pane.has_notes_below && kept <= 2 {
            pane.right = pane.end - COLUMN;
        }
        pane.area = Rect { y: top, ..pane.band };
        pane.below(needs, log, step);
        top = if is_pair { top } else { pane.area.bottom() };
        panes[index] = pane;
    }
    panes
}
