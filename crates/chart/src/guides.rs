//! Grid lines and the lines of actions leave a gap for each label in their way.

use crate::look::text::text_width;
use crate::scene::{Anchor, Class, Item, Picture, Rect, Shape};
use highwater_protocol::order;

/// Shorter pieces of a line are left out.
const LEAST: f64 = 4.0;

/// The room that a text takes, with a margin.
fn around(item: &Item) -> Option<Rect> {
    let Shape::Text { x, y, anchor, text } = &item.shape else { return None };
    let width = text_width(text, item.class.text_size(), item.class.is_bold());
    let left = match anchor {
        Anchor::Start => *x,
        Anchor::Middle => x - width / 2.0,
        Anchor::End => x - width,
    };
    Some(Rect::from_edges(left - 2.0, y - 10.0, left + width + 2.0, y + 3.0))
}

/// `reserved` is where the page writes labels of its own.
pub(crate) fn interrupt(picture: &mut Picture, reserved: Option<Rect>) {
    use Class::{ActionLine, FaultLine, Grid, Parting};
    let labels: Vec<Rect> = picture.items.iter().filter_map(around).chain(reserved).collect();
    for item in std::mem::take(&mut picture.items) {
        let (Grid | FaultLine | ActionLine | Parting, Shape::Line(ends)) =
            (item.class, &item.shape)
        else {
            picture.items.push(item);
            continue;
        };
        let line = Rect::from_edges(ends[0].0, ends[0].1, ends[1].0, ends[1].1);
        let is_level = line.width > line.height;
        let along = |it: &Rect| if is_level { (it.x, it.right()) } else { (it.y, it.bottom()) };
        let point = |at: f64| if is_level { (at, line.y) } else { (line.x, at) };
        let mut gaps: Vec<_> = labels.iter().filter(|it| it.overlaps(&line)).map(along).collect();
        order::sort_by_key(&mut gaps, |gap| gap.0 as u64);
        let (mut from, end) = along(&line);
        gaps.push((end, end));
        for (to, next) in gaps {
            if to - from >= LEAST {
                let shape = Shape::Line(vec![point(from), point(to)]);
                picture.items.push(Item { shape, note: item.note.clone(), ..item });
            }
            from = from.max(next);
        }
    }
}
