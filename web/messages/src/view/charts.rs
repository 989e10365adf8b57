//! The charts and the time line: values at the pointer, a table, marks on the slider, and faults.

use crate::msg::Term;
use crate::text::Num;
pub use highwater_chart::TimeAxis;
use highwater_chart::{Chart, OverviewRow, PanelKind, Rect, Theme, svg};
use highwater_protocol::{Micros, NodeId, PartitionId, Time, order};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// A drawn picture. Lengths are CSS pixels.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Drawing {
    /// Its colours are the page's custom properties.
    pub svg: Rc<str>,
    /// The name of the partition shown.
    pub partition: String,
    pub width: f64,
    pub height: f64,
    pub axis: TimeAxis,
    /// The height at which the line of the time axis runs.
    pub axis_y: f64,
    /// Where the clock's line begins.
    pub top: f64,
    /// The labels behind which that line passes, from top to bottom.
    pub labels: Vec<Bounds>,
    /// The middle of the row of faults.
    pub faults_y: Option<f64>,
    /// The left and the right edge of each name there, from the start of the axis.
    pub fault_names: Rc<[(f64, f64)]>,
    /// The upper and the lower edge of each replica's band.
    pub bands: Vec<(f64, f64)>,
    pub rows: Vec<PartitionRow>,
    pub zooms: Vec<ZoomButton>,
    pub terms: Vec<(Term, Bounds)>,
    /// The further charts, which follow the time axis.
    pub graphs: Vec<GraphButtons>,
    /// Where the last chart ends.
    pub bottom: f64,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GraphButtons {
    /// As in links.
    pub name: String,
    pub title: String,
    /// That of the whole chart.
    pub place: Bounds,
}

/// Left, top, width and height, in CSS pixels.
pub type Bounds = [i32; 4];

pub fn bounds(rect: Rect) -> Bounds {
    [rect.x, rect.y, rect.width, rect.height].map(|length| length.round() as i32)
}

/// The label of a loss.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ZoomButton {
    pub name: String,
    pub window: (Time, Time),
    pub place: Bounds,
}

/// A row of the overview of partitions.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartitionRow {
    /// The name of the partition that it opens.
    pub partition: String,
    /// Its partitions and what happened to them, in words.
    pub words: String,
    pub is_chosen: bool,
    pub top: f64,
    pub height: f64,
}

impl Drawing {
    /// A picture as the page shows it. `name` names a partition.
    pub fn of(picture: &Chart, partition: String, name: impl Fn(PartitionId) -> String) -> Drawing {
        let row = |row: OverviewRow| PartitionRow {
            partition: name(row.partition),
            words: row.name,
            is_chosen: row.is_chosen,
            top: row.rect.y,
            height: row.rect.height,
        };
        let mut labels: Vec<Bounds> = picture.clock_gaps().into_iter().map(bounds).collect();
        order::sort_by_key(&mut labels, |label| label[1]);
        let faults = picture.panel(PanelKind::Actions).map(|panel| panel.rect);
        let rows = picture.panel(PanelKind::Replicas).map_or(&[][..], |panel| &panel.rows);
        Drawing {
            svg: svg::render(picture, Theme::Auto).into(),
            partition,
            width: picture.width,
            height: picture.height,
            axis: picture.axis,
            axis_y: picture.axis_y(),
            top: faults.map_or(picture.plot().y, |row| row.bottom()),
            labels,
            faults_y: faults.map(|row| row.y + row.height / 2.0),
            fault_names: Rc::default(),
            bands: rows.iter().map(|(_, row)| (row.y, row.bottom())).collect(),
            rows: picture.overview_rows().into_iter().map(row).collect(),
            zooms: Vec::new(),
            terms: Vec::new(),
            graphs: Vec::new(),
            bottom: picture.plot().bottom().max(picture.axis_y()),
        }
    }

    /// The middle of the replica's band that is `step` bands from the one at `y`. If there is none
    /// at `y`, the first band.
    pub fn band_near(&self, y: Option<f64>, step: isize) -> Option<f64> {
        let at = y.and_then(|y| self.bands.iter().position(|(top, end)| *top <= y && y <= *end));
        let next = at.map_or(0, |at| at.saturating_add_signed(step).min(self.bands.len() - 1));
        self.bands.get(next).map(|(top, end)| (top + end) / 2.0)
    }

    fn across(&self, time: Time) -> f64 {
        self.axis.x_of(time) / self.width * 100.0
    }

    /// The row of the overview at a height.
    pub fn row_at(&self, y: f64) -> Option<&PartitionRow> {
        self.rows.iter().find(|row| (row.top - 1.0..=row.top + row.height + 1.0).contains(&y))
    }

    /// Where a horizontal position is on the time axis, from 0 to 1.
    pub fn share(&self, x: f64) -> f64 {
        (x - self.axis.x0) / (self.axis.x1 - self.axis.x0)
    }

    /// Style of a line through all panels at an instant.
    pub fn cursor(&self, time: Time) -> String {
        let (top, height) = (Num(self.top), Num(self.bottom - self.top));
        format!("left:{:.3}%;top:{top:.0}px;height:{height:.0}px", Num(self.across(time)))
    }

    /// The upper and the lower end of each piece of the clock's line at `x`.
    pub fn clock_line(&self, x: i32) -> Vec<(i32, i32)> {
        let (mut pieces, mut from, end) = (Vec::new(), self.top as i32, self.bottom as i32);
        for &[left, top, width, height] in &self.labels {
            if (left..=left + width).contains(&x) {
                pieces.push((from, top.min(end)));
                from = from.max(top + height);
            }
        }
        pieces.push((from, end));
        // A shorter piece would look like an accent on a label.
        pieces.retain(|(from, to)| to - from > 4);
        pieces
    }

    /// Style of a box beside that line, on the side with more room. In a narrow picture, the box is
    /// above or below the height `y`.
    pub fn beside(&self, time: Time, y: Option<f64>) -> String {
        const NARROW: f64 = 560.0;
        let across = self.across(time);
        let further = y.filter(|y| *y > self.axis_y && !self.graphs.is_empty());
        let edge = match further {
            Some(y) => format!("top:{}px;translate:0 -100%", Num(y - 12.0)),
            None if self.width >= NARROW => String::new(),
            None if y.is_some_and(|y| y > self.axis_y / 2.0) => "top:4px".to_owned(),
            None => "top:auto;bottom:4px".to_owned(),
        };
        match across > 55.0 {
            _ if self.width < NARROW => format!("left:4px;right:4px;{edge}"),
            true => format!("right:calc({:.3}% + 10px);{edge}", Num(100.0 - across)),
            false => format!("left:calc({:.3}% + 10px);{edge}", Num(across)),
        }
    }
}

/// The width of a picture, and its height if that is limited.
pub type Size = (u32, Option<u32>);

/// A point of the charts whose values are shown.
#[derive(Clone, Copy, PartialEq, Debug, Serialize, Deserialize)]
pub enum ChartPoint {
    /// The place of the mouse.
    Under(f64, f64),
    /// The instant shown, at this height.
    Shown(Option<f64>),
}

impl ChartPoint {
    /// Its height.
    pub fn y(self) -> Option<f64> {
        match self {
            ChartPoint::Under(_, y) => Some(y),
            ChartPoint::Shown(y) => y,
        }
    }
}

/// The values of the charts at an instant.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Readout {
    pub time: Time,
    /// The same in words.
    pub when: String,
    pub note: Option<String>,
    /// Empty over a further chart, whose lines are in `more`.
    pub leader: String,
    pub isr: String,
    pub committed: String,
    /// Each broker with its role and the end of its log.
    pub replicas: Vec<(NodeId, String, String)>,
    /// The log start offset and each consumer group: a name, and lines about it.
    pub more: Vec<(String, Vec<String>)>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChartsTable {
    pub partition: String,
    /// The headings of the columns after the high watermark.
    pub more: Vec<String>,
    pub rows: Vec<ChartsRow>,
    /// The number of further rows, and the time of the first.
    pub hidden: Option<(usize, Time)>,
}

/// The events of an instant, and the state after it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ChartsRow {
    pub time: Time,
    pub said: Vec<String>,
    /// Leader, ISR, high watermark, and the committed offset of each group.
    pub state: Vec<String>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Mark {
    pub time: Time,
    /// Distance from the left end of the slider in CSS pixels.
    pub x: f64,
    pub late: bool,
    pub said: Vec<String>,
}

/// A fault of the script, or an action that ends one.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Fault {
    /// Its line in the script, from 1.
    pub line: u32,
    pub time: Time,
    pub length: Option<Micros>,
    /// Such as `Crash broker 1`.
    pub words: String,
}

impl Fault {
    pub fn end(&self) -> Option<Time> {
        self.length.map(|length| self.time + length)
    }
}
