//! A picture as a short list of its shapes, which a person can review.

use highwater_chart::svg::Num;
use highwater_chart::{Chart, Item, Shape};
use std::collections::BTreeSet;

/// Shapes of one kind that are listed one by one. More are counted.
const LISTED_MAX: usize = 3;
const COLUMNS: usize = 140;

/// What the picture says, then a paragraph for each class and broker: where its shapes are, and
/// their words. The last line has the checksum of `svg`, so that no change passes unnoticed.
pub(crate) fn of(picture: &Chart, svg: &str) -> String {
    let mut lines = vec![format!("{} x {}", Num(picture.width), Num(picture.height))];
    lines.push(picture.title.clone());
    lines.extend(wrapped(picture.description.split_inclusive(' '), ""));
    lines.push(String::new());
    let mut kinds = Vec::new();
    for kind in picture.items.iter().map(|item| (item.class, item.broker)) {
        if !kinds.contains(&kind) {
            kinds.push(kind);
        }
    }
    for (class, broker) in kinds {
        let items = picture.items.iter().filter(|it| (it.class, it.broker) == (class, broker));
        let items: Vec<&Item> = items.collect();
        let broker = broker.map_or(String::new(), |id| format!(" of broker {}", id.0));
        lines.push(format!("{class:?}{broker}: {}", places(&items)));
        lines.extend(words(&items));
    }
    lines.push(format!("\nSVG: {} bytes, checksum {:08x}\n", svg.len(), checksum(svg)));
    lines.join("\n")
}

fn places(items: &[&Item]) -> String {
    if items.len() > LISTED_MAX {
        let all: Vec<_> = items.iter().flat_map(|item| points(&item.shape)).collect();
        return format!("{} shapes {}", items.len(), extent(&all));
    }
    let place = |item: &&Item| match (&item.shape, points(&item.shape)) {
        (Shape::Text { x, y, .. }, _) => format!("text at {}", point((*x, *y))),
        (Shape::Glyph(glyph, x, y), _) => format!("{glyph:?} at {}", point((*x, *y))),
        (Shape::Rect(_), corners) => format!("box {}", bounds(&corners)),
        (Shape::Line(_), all) => format!("line of {} points {}", all.len(), extent(&all)),
        (Shape::Area(_), all) => format!("area of {} points {}", all.len(), extent(&all)),
    };
    items.iter().map(place).collect::<Vec<_>>().join("; ")
}

fn points(shape: &Shape) -> Vec<(f64, f64)> {
    match shape {
        Shape::Rect(rect) => vec![(rect.x, rect.y), (rect.right(), rect.bottom())],
        Shape::Line(points) | Shape::Area(points) => points.clone(),
        Shape::Glyph(_, x, y) | Shape::Text { x, y, .. } => vec![(*x, *y)],
    }
}

fn point((x, y): (f64, f64)) -> String {
    format!("{},{}", Num(x), Num(y))
}

fn bounds(points: &[(f64, f64)]) -> String {
    let corner = |pick: fn(f64, f64) -> f64| {
        let picked = points.iter().copied().reduce(|a, b| (pick(a.0, b.0), pick(a.1, b.1)));
        point(picked.unwrap_or_default())
    };
    format!("{} to {}", corner(f64::min), corner(f64::max))
}

/// The bounds, and a checksum that shows a change within them.
fn extent(points: &[(f64, f64)]) -> String {
    if points.len() <= 2 {
        return format!("in {}", bounds(points));
    }
    let all: Vec<String> = points.iter().copied().map(point).collect();
    format!("in {} #{:04x}", bounds(points), checksum(&all.join(" ")) >> 16)
}

/// Every distinct text, then the first few notes.
fn words(items: &[&Item]) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let texts = items.iter().filter_map(|item| match &item.shape {
        Shape::Text { text, .. } if seen.insert(text) => Some(format!("\"{text}\" ")),
        _ => None,
    });
    let texts: Vec<String> = texts.collect();
    let mut lines = wrapped(texts.iter().map(String::as_str), "    ");
    let mut notes: Vec<&String> = items.iter().filter_map(|item| item.note.as_ref()).collect();
    notes.dedup();
    let listed = notes.iter().take(LISTED_MAX).flat_map(|note| note.lines());
    lines.extend(listed.map(|note| format!("    note: {note}")));
    if notes.len() > LISTED_MAX {
        lines.push(format!("    further notes: {}", notes.len() - LISTED_MAX));
    }
    lines
}

fn wrapped<'a>(pieces: impl Iterator<Item = &'a str>, indent: &str) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for piece in pieces {
        match lines.last_mut() {
            Some(line) if line.chars().chain(piece.chars()).count() <= COLUMNS => *line += piece,
            _ => lines.push(format!("{indent}{piece}")),
        }
    }
    lines.iter().map(|line| line.trim_end().to_owned()).collect()
}

/// FNV-1a: the standard library's hash may change with the compiler.
fn checksum(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}
