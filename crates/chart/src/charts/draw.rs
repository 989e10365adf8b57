//! From rows to shapes. Each label has its place, and is the longest of its texts that fits there.

pub(crate) mod faults;
pub(super) mod graph;
mod isr;
mod labels;
pub(super) mod lanes;
mod phases;
mod plot;
mod points;
pub(super) mod titles;

use super::model::{Plot, Row};
use crate::frame::Frame;
use crate::shapes::{Anchor, Class, Rect, Shape};
use highwater_sim::ledger::Interval;

/// From the time axis to the names on both sides of it.
const BESIDE: f64 = 8.0;

/// `plots` are all that share a scale. In charts that are low, the titles stand in the gutter.
pub(super) fn row(frame: &mut Frame, row: &Row, rect: Rect, plots: &[Plot], is_low: bool) {
    match row {
        Row::Title(_) if is_low => {}
        Row::Title(title) => titles::draw(frame, title, rect),
        Row::Faults => faults::draw(frame, rect),
        Row::Lane(lane) => lanes::draw(frame, lane, rect),
        Row::Isr(own) => {
            frame
                .overlay
                .earlier
                .extend((own.subject.is_earlier && !own.names.is_empty()).then_some(rect));
            isr::draw(frame, own, rect, is_low);
        }
        Row::LineNames(plot) => _ = titles::name_lines(frame, plot, rect.bottom() - 5.0),
        Row::Plot(own) => {
            frame.picture.push(Class::OffsetsPlot, Shape::Rect(rect));
            frame.overlay.earlier.extend(own.subject.is_earlier.then_some(rect));
            if is_low {
                titles::draw_beside(frame, own.title(), &own.subject.headings, rect);
            }
            match frame.observed {
                Some(_) => points::draw(frame, own.subject.partition, rect, is_low),
                None => plot::draw(frame, own, rect, plots, is_low),
            }
        }
    }
}

fn fitting(texts: &[String], class: Class, room: f64) -> Option<&String> {
    texts.iter().find(|text| class.width_of(text) <= room)
}

/// The baseline of small text in the middle of a row.
fn baseline(row: Rect) -> f64 {
    row.y + row.height / 2.0 + 4.0
}

impl Frame<'_> {
    /// The part of a row that a span takes, no narrower than `least`.
    fn stretch(&self, row: Rect, (from, to): Interval, least: f64) -> Rect {
        let axis = self.picture.axis;
        let x = axis.x_clamped(from).min(axis.x1 - least);
        Rect { x, width: (axis.x_clamped(to) - x).max(least), ..row }
    }

    /// Returns whether a text fits.
    fn write_in_gutter(&mut self, class: Class, texts: &[String], y: f64) -> bool {
        let x = self.picture.axis.x0 - BESIDE;
        fitting(texts, class, x).map(|text| self.text(class, x, y, Anchor::End, text)).is_some()
    }

    fn write_in_margin(&mut self, class: Class, texts: &[String], y: f64) {
        let x = self.picture.axis.x1 + BESIDE;
        if let Some(text) = fitting(texts, class, self.picture.width - x) {
            self.text(class, x, y, Anchor::Start, text);
        }
    }

    fn write_on(&mut self, class: Class, texts: &[String], band: Rect) {
        if let Some(text) = fitting(texts, class, band.width - 2.0) {
            let indent = ((band.width - class.width_of(text)) * 0.6).min(7.0);
            self.text(class, band.x + indent, baseline(band), Anchor::Start, text);
        }
    }
}
