//! A chart's title, and what stands beside it.

use super::{baseline, fitting};
use crate::charts::model::{Line, Plot, Row, Title};
use crate::frame::Frame;
use crate::look::LINE;
use crate::shapes::{Anchor, Class, Rect, Shape};
use highwater_protocol::order;
use highwater_words::count;
use std::cmp::Reverse;

const BETWEEN: f64 = 10.0;
/// The room for the longest value of the ISR.
const VALUE: f64 = 104.0;
/// The piece of a line before its name.
const SAMPLE: f64 = 14.0;
/// From one line of a title in the gutter to the next.
const PITCH: f64 = 14.0;

pub(super) fn draw(frame: &mut Frame, title: &Title, rect: Rect) {
    let (mut x, y) = (frame.edge(), rect.bottom() - 6.0);
    let mut right = title.plot.map_or(frame.picture.width - x, |plot| name_lines(frame, plot, y));
    if let Some(total) = total_in_title(frame, &title.total) {
        right = frame.picture.axis.x1;
        frame.text(Class::HarmLabel, right, y, Anchor::End, total);
        right -= Class::HarmLabel.width_of(total) + BETWEEN;
    }
    let name = Rect {
        x,
        y: rect.bottom() - LINE - 4.0,
        width: Class::Heading.width_of(title.text),
        height: LINE + 4.0,
    };
    frame.overlay.terms.extend(title.term.map(|term| (term, name)));
    let value = title.value.as_ref().filter(|_| frame.extras.has_clock);
    let parts = [
        (Class::Heading, &[title.text.to_owned()][..]),
        (Class::Subheading, &title.headings),
        (Class::Caption, if value.is_some() { &[] } else { &title.remarks }),
    ];
    for (class, texts) in parts {
        if let Some(text) = fitting(texts, class, right - x).filter(|it| !it.is_empty()) {
            frame.text(class, x, y, Anchor::Start, text);
            x += class.width_of(text) + BETWEEN;
        }
    }
    let taken = x + if value.is_some() { VALUE } else { 0.0 };
    frame.beside_title = Rect::from_edges(taken, y - 12.0, right, y);
    if let Some(value) = value {
        let rect = Rect { x, y: y - 12.0, width: right - x, height: LINE };
        frame.overlay.values.push((rect, value.clone(), frame.options.language));
    }
}

/// The verdict's harm in all, if a title has room for it. On one band, it would seem to be that
/// band's.
pub(super) fn total_in_title<'t>(frame: &Frame, total: &'t [String]) -> Option<&'t String> {
    const TITLE: f64 = 330.0;
    let has_titles = frame.parts.is_none() && !frame.is_narrow();
    fitting(total, Class::HarmLabel, frame.picture.axis.x1 - TITLE).filter(|_| has_titles)
}

/// The width of a title in the gutter, where each word has a line.
pub(in crate::charts) fn width_beside(title: &str) -> f64 {
    title.split(' ').map(|word| Class::SideTitle.width_of(word)).fold(0.0, f64::max)
}

pub(super) fn draw_beside(frame: &mut Frame, title: &str, headings: &[String], row: Rect) {
    let mut lines = Vec::from_iter(title.split(' ').map(|word| (Class::SideTitle, word)));
    let heading = fitting(headings, Class::Caption, row.x - frame.edge() - 4.0);
    lines.extend(heading.map(|it| (Class::Caption, &**it)));
    lines.truncate((row.height / PITCH) as usize);
    let mut y = baseline(row) - PITCH * (lines.len() as f64 - 1.0) / 2.0;
    for (class, text) in lines {
        frame.text(class, frame.edge(), y, Anchor::Start, text);
        y += PITCH;
    }
}

/// The class of a line's name.
pub(in crate::charts) fn name_class(line: &Line) -> Class {
    match line.class {
        Class::HighWatermark => Class::EndNameStrong,
        Class::LeaderLogEnd => Class::EndName,
        Class::GroupOffset | Class::GroupPosition | Class::Position | Class::LastStable => {
            Class::GroupEndName
        }
        _ => Class::CutLabel,
    }
}

/// The first lines of a plot in the order in which they end, the highest first. Of those that end
/// alike, the one that can't be lower comes first.
pub(super) fn in_order<'p>(plot: &'p Plot, count: usize) -> Vec<&'p Line<'p>> {
    let mut lines = Vec::from_iter(plot.lines.iter().take(count));
    order::sort_by_key(&mut lines, |it| {
        (Reverse(it.last()), it.class != Class::LeaderLogEnd, it.class == Class::LogStart)
    });
    lines
}

fn name<'l>(line: &'l Line) -> &'l str {
    fitting(&line.names, name_class(line), 100.0).map_or("", String::as_str)
}

fn name_width(line: &Line) -> f64 {
    SAMPLE + name_class(line).width_of(name(line)) + 6.0
}

/// How many of a plot's lines one row can name.
pub(super) fn nameable(frame: &Frame, plot: &Plot) -> usize {
    let mut room = frame.picture.width - 2.0 * frame.edge() + 2.0;
    let fits = |line: &&Line| {
        room -= name_width(line);
        room >= 0.0
    };
    plot.lines.iter().take_while(fits).count()
}

/// Without a margin, lines are named beside their title, or else in a row below it.
pub(in crate::charts) fn take_line_names(frame: &Frame, rows: &mut Vec<Row>) {
    for index in (1..rows.len()).rev() {
        let Row::Plot(plot @ Plot { subject, lines, .. }) = rows[index] else { continue };
        let title = rows[..index].iter_mut().rev().find_map(|row| match row {
            Row::Title(title) => Some(title),
            _ => None,
        });
        // The title names an only line.
        let Some(title) = title.filter(|_| lines.len() > 1) else { continue };
        let heading =
            title.headings.first().map_or(0.0, |it| Class::Subheading.width_of(it) + BETWEEN);
        let value = Class::Caption.width_of(&count(subject.partition.high_watermark.highest()));
        let taken = Class::Heading.width_of(title.text) + BETWEEN + heading + value + 4.0;
        match taken + lines.iter().map(name_width).sum::<f64>() + 2.0 * frame.edge()
            <= frame.picture.width
        {
            true => title.plot = Some(plot),
            false => rows.insert(index, Row::LineNames(plot)),
        }
    }
}

/// Names a plot's lines at the right end of a row. Returns where the names begin.
pub(super) fn name_lines(frame: &mut Frame, plot: &Plot, y: f64) -> f64 {
    let mut right = frame.picture.axis.x1;
    for line in in_order(plot, nameable(frame, plot)).into_iter().rev() {
        frame.text(name_class(line), right, y, Anchor::End, name(line));
        right -= name_width(line);
        let sample = vec![(right + 6.0, y - 4.0), (right + 3.0 + SAMPLE, y - 4.0)];
        frame.picture.push(line.class, Shape::Line(sample));
    }
    right
}
