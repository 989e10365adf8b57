//! The key of the overview: what its bands mean, as far as the run has them.

use super::{band, class, loss, name_in};
use crate::account::health::Health;
use crate::frame::{Frame, MARGIN};
use crate::look::text::text_width;
use crate::scene::{Anchor, Class, Rect, Shape};

const LINE: f64 = 13.0;
const SAMPLE: f64 = 13.0;
/// Space after an entry.
const AFTER: f64 = 8.0;

/// A health, or `None` for lost records; and its name.
type Entry = (Option<Health>, &'static str);

fn width(entries: &[Entry]) -> f64 {
    entries.iter().map(|(_, text)| SAMPLE + 4.0 + text_width(text, 11.0, false) + AFTER).sum()
}

/// The entries, the worst first, in lines that fit the picture.
fn lines(frame: &Frame) -> Vec<Vec<Entry>> {
    let Some(groups) = frame.account.map(|account| &account.groups) else { return Vec::new() };
    let lost = groups.has_losses().then_some((None, frame.words.health_lost));
    let healths = groups.healths.iter().map(|health| (Some(*health), name_in(frame, *health)));
    let mut lines: Vec<Vec<Entry>> = Vec::new();
    for entry in lost.into_iter().chain(healths) {
        let room = frame.picture.width - 2.0 * MARGIN + AFTER - width(&[entry]);
        match lines.last_mut().filter(|line| width(line) <= room) {
            Some(line) => line.push(entry),
            // A green line is understood without a line of text for it alone.
            None if entry.0 == Some(Health::Well) && groups.healths.len() > 1 => {}
            None => lines.push(vec![entry]),
        }
    }
    lines
}

/// What it takes of the panel. Its first line is that of the heading, if there is one.
pub(super) fn height(frame: &Frame) -> f64 {
    let above = if frame.has_headings { LINE } else { 2.0 };
    (lines(frame).len() as f64 * LINE - above).max(0.0)
}

/// Draws it at the right; the heading too, if that leaves room.
pub(super) fn draw(frame: &mut Frame, rect: Rect) {
    let mut y = if frame.has_headings { rect.y - 6.0 } else { rect.y + 7.0 };
    let lines = lines(frame);
    let left = rect.right() + AFTER - lines.iter().map(|line| width(line)).fold(0.0, f64::max);
    let heading = frame.words.overview;
    if frame.has_headings && MARGIN + text_width(heading, 11.0, true) + AFTER <= left {
        frame.heading(rect, heading, "");
    }
    for line in lines {
        let mut x = left;
        for (health, text) in line {
            let sample = Rect { x, y: y - 9.0, width: SAMPLE, height: 10.0 };
            let shapes = match health {
                Some(health) => vec![(class(health), Shape::Rect(band(health, sample)))],
                None => loss(x + SAMPLE / 2.0, y - 4.0).to_vec(),
            };
            shapes.into_iter().for_each(|(class, shape)| frame.picture.push(class, shape));
            frame.text(Class::Caption, x + SAMPLE + 4.0, y, Anchor::Start, text);
            x += width(&[(health, text)]);
        }
        y += LINE;
    }
}
