//! What is at a point of a picture.

use crate::scale::clamped;
use crate::shapes::{Chart, Item, Rect, Shape};

/// The square of the distance from a point to a line through `points`; a single one is a dot.
pub(crate) fn distance(points: &[(f64, f64)], x: f64, y: f64) -> f64 {
    let to = |(px, py): (f64, f64)| (px - x) * (px - x) + (py - y) * (py - y);
    let segments = points.windows(2).map(|pair| {
        let ((ax, ay), (bx, by)) = (pair[0], pair[1]);
        let (dx, dy) = (bx - ax, by - ay);
        let length = dx * dx + dy * dy;
        let share = if length > 0.0 { ((x - ax) * dx + (y - ay) * dy) / length } else { 0.0 };
        let share = clamped(share, 0.0, 1.0);
        to((ax + share * dx, ay + share * dy))
    });
    segments.chain(points.iter().map(|point| to(*point))).fold(f64::INFINITY, f64::min)
}

/// Whether a point lies within an outline: a ray to the right crosses it an odd number of times.
fn encloses(outline: &[(f64, f64)], x: f64, y: f64) -> bool {
    let next = outline.iter().cycle().skip(1);
    let crossed = outline.iter().zip(next).filter(|((ax, ay), (bx, by))| {
        (*ay > y) != (*by > y) && x < (bx - ax) * (y - ay) / (by - ay) + ax
    });
    crossed.count() % 2 == 1
}

impl Chart {
    /// Farthest that a pointer may be from a line or a sign that it means, in CSS pixels.
    const REACH: f64 = 5.0;

    /// What is said of the uppermost thing at a point that has a sentence of its own.
    pub fn note_at(&self, x: f64, y: f64) -> Option<&str> {
        let near = |points: &[(f64, f64)]| distance(points, x, y) <= Self::REACH * Self::REACH;
        let hit = |item: &Item| match &item.shape {
            Shape::Rect(rect) => rect.contains(&Rect { x, y, width: 0.0, height: 0.0 }),
            Shape::Line(points) => near(points),
            Shape::Area(outline) => encloses(outline, x, y),
            Shape::Glyph(_, glyph_x, glyph_y) => near(&[(*glyph_x, *glyph_y)]),
            Shape::Text { .. } => item
                .text_box()
                .is_some_and(|it| it.contains(&Rect { x, y, width: 0.0, height: 0.0 })),
        };
        let noted = self.items.iter().rev().filter(|item| item.note.is_some());
        noted.into_iter().find(|item| hit(item)).and_then(|item| item.note.as_deref())
    }
}
