//! What stands above the charts in a picture that leaves its page.

use super::attributes::Attributes;
use super::{Num, write_item};
use crate::frame::MARGIN;
use crate::shapes::{Anchor, Chart, Class, Item, Rect, Shape};
use std::fmt::Write;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Heading {
    pub title: String,
    pub sentence: String,
}

/// From one line to the next.
const PITCH: f64 = 20.0;

impl Heading {
    fn lines(&self, width: f64) -> Vec<(Class, &str)> {
        let mut lines = Vec::new();
        for (class, mut rest) in
            [(Class::Heading, &*self.title), (Class::Subheading, &*self.sentence)]
        {
            while !rest.is_empty() {
                let ends = rest.char_indices().map(|(i, c)| i + c.len_utf8());
                let fitting =
                    ends.take_while(|end| class.width_of(&rest[..*end]) <= width - 2.0 * MARGIN);
                let most = fitting.last().unwrap_or(rest.len());
                // A line ends at a space, or anywhere in Chinese.
                let space = rest[..most]
                    .rfind(' ')
                    .filter(|_| rest[most..].starts_with(|c: char| c.is_ascii()));
                let (line, more) = rest.split_at(space.unwrap_or(most));
                lines.push((class, line));
                rest = more.trim_start();
            }
        }
        lines
    }

    pub(super) fn height(&self, width: f64) -> f64 {
        PITCH * self.lines(width).len() as f64 + 14.0
    }

    /// Writes the heading on a ground of its own, and begins the group of what stands below it.
    pub(super) fn open(&self, out: &mut String, picture: &Chart, attributes: &mut Attributes) {
        let (width, height) = (picture.width, self.height(picture.width));
        let mut write = |class, shape| {
            write_item(out, &Item { class, broker: None, shape, note: None }, attributes)
        };
        write(Class::Ground, Shape::Rect(Rect { width, height, ..Rect::default() }));
        for (i, (class, text)) in (1..).zip(self.lines(width)) {
            write(
                class,
                Shape::Text {
                    x: MARGIN,
                    y: 4.0 + PITCH * f64::from(i),
                    anchor: Anchor::Start,
                    text: text.to_owned(),
                },
            );
        }
        let _ = writeln!(out, "<g transform=\"translate(0 {})\">", Num(height));
    }
}
