//! A picture as plain data.

use crate::look::text::text_width;
use crate::look::{LARGE, SMALL};
use crate::options::PanelKind;
use crate::scale::{TimeAxis, ValueScale};
use highwater_protocol::NodeId;
use highwater_words::Lang;

/// A picture: what [`svg::render`](crate::svg::render) writes down, and where things are.
#[derive(Clone, PartialEq, Debug)]
pub struct Chart {
    /// Width in CSS pixels.
    pub width: f64,
    /// Height in CSS pixels.
    pub height: f64,
    pub id: String,
    pub language: Lang,
    pub title: String,
    /// What it shows, in sentences, for those who cannot see it.
    pub description: String,
    pub axis: TimeAxis,
    pub panels: Vec<Panel>,
    /// What to draw, the lowest first.
    pub items: Vec<Item>,
}

impl Chart {
    /// From the top of the first panel to the bottom of the last: where a cursor line belongs.
    pub fn plot(&self) -> Rect {
        let top = self.panels.first().map_or(0.0, |p| p.rect.y);
        let bottom = self.panels.last().map_or(self.height, |p| p.rect.bottom());
        Rect { x: self.axis.x0, y: top, width: self.axis.x1 - self.axis.x0, height: bottom - top }
    }

    pub fn panel(&self, kind: PanelKind) -> Option<&Panel> {
        self.panels.iter().find(|panel| panel.kind == kind)
    }

    pub(crate) fn push(&mut self, class: Class, shape: Shape) {
        self.items.push(Item { class, broker: None, shape, note: None });
    }

    /// Sets the height, and lays the ground for everything else.
    pub(crate) fn lay_ground(&mut self, height: f64) {
        self.height = height;
        let ground = Rect { width: self.width, height, ..Rect::default() };
        self.push(Class::Ground, Shape::Rect(ground));
    }

    /// Fills what lies between a line and the `bottom`.
    pub(crate) fn fill_below(&mut self, class: Class, line: &[(f64, f64)], bottom: f64) {
        if let Some((first, last)) = line.first().zip(line.last()) {
            let corners = [(last.0, bottom), (first.0, bottom)];
            self.push(class, Shape::Area([line, &corners].concat()));
        }
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Panel {
    pub kind: PanelKind,
    /// Where it lies, without gutters.
    pub rect: Rect,
    pub scale: Option<ValueScale>,
    /// Its rows from top to bottom: a broker or a partition each.
    pub rows: Vec<(u16, Rect)>,
}

/// A rectangle in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    pub x: f64,
    pub y: f64,
    pub width: f64,
    pub height: f64,
}

impl Rect {
    pub fn from_edges(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect { x: left, y: top, width: right - left, height: bottom - top }
    }

    pub fn right(&self) -> f64 {
        self.x + self.width
    }

    pub fn bottom(&self) -> f64 {
        self.y + self.height
    }

    pub fn contains(&self, other: &Rect) -> bool {
        self.x <= other.x
            && other.right() <= self.right()
            && self.y <= other.y
            && other.bottom() <= self.bottom()
    }

    /// Whether two rectangles share more than an edge.
    pub fn overlaps(&self, other: &Rect) -> bool {
        self.x < other.right()
            && other.x < self.right()
            && self.y < other.bottom()
            && other.y < self.bottom()
    }
}

#[derive(Clone, PartialEq, Debug)]
pub struct Item {
    /// What it means; decides how it looks.
    pub class: Class,
    pub broker: Option<NodeId>,
    pub shape: Shape,
    /// A sentence about it, shown when pointed at and read to those who cannot see it.
    pub note: Option<String>,
}

impl Item {
    /// The room that a text takes.
    pub(crate) fn text_box(&self) -> Option<Rect> {
        let Shape::Text { x, y, anchor, text } = &self.shape else { return None };
        let (width, size) = (self.class.width_of(text), self.class.text_size());
        let before = match anchor {
            Anchor::Start => 0.0,
            Anchor::Middle => width / 2.0,
            Anchor::End => width,
        };
        Some(Rect { x: x - before, y: y - size, width, height: size + 4.0 })
    }
}

#[derive(Clone, PartialEq, Debug)]
pub enum Shape {
    /// A rectangle.
    Rect(Rect),
    /// Straight lines from point to point.
    Line(Vec<(f64, f64)>),
    /// A closed outline.
    Area(Vec<(f64, f64)>),
    /// A small sign centred on a point.
    Glyph(Glyph, f64, f64),
    /// One line of text.
    Text {
        /// Anchor.
        x: f64,
        /// Baseline.
        y: f64,
        anchor: Anchor,
        text: String,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

highwater_words::words! {
    /// A small sign of 9 by 9 pixels, with its outline relative to its centre as the data of an SVG
    /// path.
    pub enum Glyph {
        /// A cross: a process killed, power lost.
        Cross = "m-3.5-3.5l7 7m0-7l-7 7",
        /// A square: asked to stop.
        Square = "m-3.5-3.5h7v7h-7z",
        /// A triangle that points right: started, resumed.
        Play = "m-3-4l7 4l-7 4z",
        /// Two bars: paused.
        Pause = "m-2-4v8m4-8v8",
        /// A line with a gap: a link cut.
        Cut = "m-5.5 0h4m0-4v8m3-8v8m0-4h4",
        /// A whole line: a link healed.
        Link = "m-4.5-2v4m0-2h9m0-2v4",
        /// A wave: a link slowed.
        Wave = "m-4.5 1.5c1.5-5 3-5 4.5-1.5c1.5 3.5 3 3.5 4.5-1.5",
        /// A ring: a disk emptied.
        Ring = "m-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0z",
        /// A star: an election asked for.
        Star = "m0-4.5l1.3 3.1l3.2.3l-2.4 2.2l.7 3.3l-2.8-1.7l-2.8 1.7l.7-3.3l-2.4-2.2l3.2-.3z",
        /// A diamond: a setting or an assignment changed.
        Diamond = "m0-4l4 4l-4 4l-4-4z",
        /// A triangle that points up: a command to a client.
        Up = "m-3.5 3h7l-3.5-6z",
        /// A disk: several things at once.
        Disk = "m-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0z",
        /// A triangle that points down: a log cut down.
        Down = "m-4-3h8l-4 6z",
        /// A small disk: something that happened at a node.
        Dot = "m-2.5 0a2.5 2.5 0 1 0 5 0a2.5 2.5 0 1 0-5 0z",
        /// A disk that is large enough for a digit.
        LargeDisk = "m-8 0a8 8 0 1 0 16 0a8 8 0 1 0-16 0z",
    }
}

impl Glyph {
    pub(crate) fn outline(self) -> &'static str {
        self.word()
    }

    /// Whether it consists of lines, which are not filled.
    pub(crate) fn is_open(self) -> bool {
        matches!(
            self,
            Glyph::Cross | Glyph::Pause | Glyph::Cut | Glyph::Link | Glyph::Wave | Glyph::Ring
        )
    }
}

highwater_words::words! {
    /// What an item means; [`svg`](crate::svg) decides how that looks.
    pub enum Class {
        Ground = "bg",
        Heading = "hd",
        Caption = "cap",
        RowName = "row",
        TickLabel = "tick",
        Axis = "ax",
        /// Line across a panel at a tick.
        Grid = "gr",
        Track = "trk",
        /// The tick of a fault.
        FaultLine = "fl",
        ActionLine = "al",
        FaultGlyph = "fg",
        FaultLabel = "ft",
        /// Label of another action.
        ActionLabel = "at",
        Leader = "b-l",
        InSync = "b-i",
        /// A replica out of sync that does not gain.
        OutOfSync = "b-o",
        /// A replica out of sync that catches up.
        CatchingUp = "b-c",
        /// A leader whose broker is down, and the controller has not noticed yet.
        DownLeader = "b-dl",
        /// A replica whose broker is down, and which is still in the ISR.
        DownInSync = "b-di",
        PausedLeader = "b-pl",
        PausedInSync = "b-pi",
        Paused = "b-p",
        /// A replica of a broker that starts and is still in the ISR.
        StartingInSync = "b-si",
        Starting = "b-s",
        /// A replica of a broker that is shutting down.
        Stopping = "b-t",
        Fenced = "b-f",
        /// A replica of a broker that runs and that ZooKeeper does not know.
        Unregistered = "b-u",
        Down = "b-d",
        /// A replica whose disk has failed, of a broker that runs.
        Offline = "b-x",
        /// More changes than there are pixels.
        Mixed = "b-m",
        OnLeader = "t-on",
        OnBand = "t-b",
        /// On a pale band.
        OnTint = "t-i",
        IsrLine = "isr",
        IsrArea = "isra",
        IsrLabel = "isrt",
        MinIsrLine = "min",
        MinIsrLabel = "mint",
        /// Fewer in sync than `min.insync.replicas`.
        BelowMin = "low",
        BelowMinLabel = "lowt",
        /// The plotting area of the ISR.
        IsrPlot = "pl-i",
        /// The plotting area of the offsets.
        OffsetsPlot = "pl-o",
        /// Records below the high watermark.
        Committed = "com",
        LeaderLogEnd = "lle",
        /// Of a follower.
        LogEnd = "leo",
        HighWatermark = "hwm",
        Position = "pos",
        /// Position of every second consumer.
        PositionOther = "pos2",
        /// Records in the leader's log and not committed.
        Uncommitted = "gap",
        Cut = "cut",
        CutLabel = "cutt",
        /// The plate on which a [`Class::CutLabel`] stands.
        CutMark = "m-c",
        /// Lost records, from when they were written to when they were lost.
        Lost = "los",
        LostMark = "m-l",
        LostLabel = "t-ml",
        AtRisk = "rsk",
        AtRiskMark = "m-r",
        /// Time in which a client could not write or read.
        Outage = "out",
        OutageMark = "m-o",
        /// On the plate of an outage, or of records at risk.
        WarningLabel = "t-mw",
        /// From a plate to what it is about.
        Stem = "stem",
        /// Name at a line's end.
        EndName = "en",
        EndNameStrong = "ens",
        /// The lines of a further chart, by their place in it.
        Graph1 = "s-1",
        Graph2 = "s-2",
        Graph3 = "s-3",
        Graph4 = "s-4",
        Graph5 = "s-5",
        GraphLoss = "s-x",
        /// What the script allows at most.
        Limit = "lim",
        LimitLabel = "limt",
        /// Time without an answer to a waiting producer.
        Waiting = "wait",
        WaitingLabel = "waitt",
        AcknowledgedLabel = "ackt",
        RefusedLabel = "reft",
        /// The preferred leader leads.
        HeatPreferred = "h-p",
        HeatOther = "h-o",
        HeatNone = "h-n",
        /// A row of the overview; its note is the row's name.
        OverviewRow = "o-r",
        /// Beside the row of the partition that is shown.
        ChosenRow = "o-c",
        NoLeader = "o-n",
        Stalled = "o-s",
        ProducerWaits = "o-w",
        IsrReduced = "o-i",
        Healthy = "o-h",
        /// Where a row's partitions lost records.
        LossDisk = "o-l",
        LeaderCount = "lc",
        /// Records acknowledged in all under a scheme.
        Total = "tot",
        TotalArea = "tota",
        /// A node's line in a picture of messages.
        Lane = "lane",
        LaneLabel = "lanet",
        Message = "msg",
        /// One that changes the leader or the ISR, or reports such a change.
        MessageKey = "msgk",
        /// Routine: heartbeats, fetches without news.
        MessageFaint = "msgr",
        /// One that waits at a link that is cut, or at a process that is paused.
        MessageHeld = "msgw",
        MessageLost = "msgx",
        MessageHead = "msgh",
        MessageHeldHead = "msgwh",
        MessageLabel = "msgt",
        MessageKeyLabel = "msgkt",
        MessageHeldLabel = "msgwt",
        MessageLostLabel = "msgxt",
        Dot = "dot",
        DotFaint = "dotr",
        DotGrave = "dotx",
        /// What half of the records took at most.
        Median = "p50",
        /// What nearly all took at most.
        Tail = "p99",
        /// Between the first group's committed offset and the high watermark.
        Lag = "g-lag",
        /// The committed offset of the first group.
        GroupOffset = "g-off",
        /// Where that group's member is.
        GroupPosition = "g-pos",
        OtherGroupOffset = "g-off2",
        OtherGroupPosition = "g-pos2",
        /// Records that a group went past, at the instant that it did.
        Skipped = "g-skip",
        SkippedMark = "g-ms",
        /// Records that a group processed again, for as long as that took.
        Repeated = "g-rep",
        RepeatedMark = "g-mr",
        RepeatedLabel = "t-gr",
        /// A group's coordinator.
        Coordinator = "g-co",
        NoCoordinator = "g-none",
        /// The coordinator runs, and its partition can't commit.
        CoordinatorStalled = "g-wait",
        /// The member that has the partition.
        Member = "g-mem",
        Rebalance = "g-reb",
        GroupName = "t-gn",
        GroupEndName = "t-ge",
        /// On a rebalance.
        GroupLabel = "t-gl",
        /// Records that retention has deleted.
        Deleted = "g-del",
        LogStart = "g-ls",
        /// Records that were refused or timed out, for as long as that went on.
        Failed = "fail",
        FailedMark = "m-f",
        FailedLabel = "t-mf",
        ActiveController = "c-on",
        NoController = "c-off",
        /// A line of an earlier run.
        Ghost = "gho",
        /// The last stable offset.
        LastStable = "d-lso",
        /// Between the last stable offset and the high watermark.
        Undecided = "d-open",
        Aborted = "d-abt",
        AbortedMark = "d-ma",
        /// Records that hang in a transaction, or are visible without a commit.
        Misdecided = "d-hang",
        MisdecidedMark = "d-mh",
        Reordered = "d-ord",
        ReorderedMark = "d-mo",
        /// Which partition or run a title is about.
        Subheading = "sub",
        /// A word of a title in the gutter.
        SideTitle = "side",
        TimeLabel = "time",
        /// A member of the ISR whose link to the leader is cut.
        CutInSync = "b-ci",
        /// A leader that has been replaced, and doesn't know.
        Deposed = "b-z",
        /// A member that is down or paused, and still has the partition.
        MemberAway = "g-away",
        /// The inside of a loss that is too large for solid red.
        LostWash = "losw",
        /// Records with a harm that has no class of its own.
        Harmed = "hrm",
        /// The same for a reader's harm.
        Misread = "g-mis",
        HarmMark = "m-h",
        /// The verdict's harm, in amber.
        HarmLabel = "t-mh",
        /// That the harm of an earlier run is gone.
        CureLabel = "t-ok",
        /// A leader that none of its followers can reach.
        CutLeader = "b-cl",
        /// The disk with the number of an outage's phase.
        PhaseBadge = "ph",
        PhaseNumber = "t-ph",
        /// Where the high watermark falls.
        FallMark = "m-fl",
    }
}

impl Class {
    /// Size of its text in CSS pixels.
    pub fn text_size(self) -> f64 {
        use Class::*;
        match self {
            Heading | Subheading | LostLabel | HarmLabel | RepeatedLabel | CureLabel => LARGE,
            _ => SMALL,
        }
    }

    pub fn is_bold(self) -> bool {
        use Class::*;
        let names = [Heading, SideTitle, FaultLabel, ActionLabel, IsrLabel, BelowMinLabel];
        let lines = [EndName, EndNameStrong, GroupEndName, CutLabel, MessageKeyLabel];
        let harms = [LostLabel, HarmLabel, RepeatedLabel, CureLabel];
        let lesser = [FailedLabel, WarningLabel, GroupName, PhaseNumber];
        [&names[..], &lines, &harms, &lesser].iter().any(|all| all.contains(&self))
    }

    pub(crate) fn width_of(self, text: &str) -> f64 {
        text_width(text, self.text_size(), self.is_bold())
    }

    /// What it marks, if it is the box of a mark's label: `data-mark` in the SVG.
    pub fn mark(self) -> Option<&'static str> {
        match self {
            Class::LostMark => Some("lost"),
            Class::AtRiskMark => Some("at-risk"),
            Class::CutMark => Some("truncated"),
            Class::FailedMark => Some("refused"),
            Class::HarmMark => Some("harm"),
            Class::OutageMark => Some("outage"),
            Class::SkippedMark => Some("skipped"),
            Class::RepeatedMark => Some("repeated"),
            Class::AbortedMark => Some("aborted"),
            Class::MisdecidedMark => Some("misdecided"),
            Class::ReorderedMark => Some("reordered"),
            _ => None,
        }
    }

    /// Whose plotting area it is: `data-chart` in the SVG.
    pub(crate) fn chart(self) -> Option<&'static str> {
        match self {
            Class::IsrPlot => Some("isr"),
            Class::OffsetsPlot => Some("offsets"),
            _ => None,
        }
    }
}
