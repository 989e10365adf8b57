//! What stands above the charts in a picture that leaves its page.

use super::attributes::Attributes;
use super::{Escaped, Num};
use crate::frame::MARGIN;
use crate::look::text::shortened;
use crate::scene::Picture;
use std::fmt::Write;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Heading {
    pub title: String,
    pub sentence: String,
}

/// Height of a heading in CSS pixels.
pub(super) const HEIGHT: f64 = 54.0;

impl Heading {
    /// Writes the heading on a ground of its own, and begins the group of what stands below it.
    pub(super) fn open(&self, out: &mut String, picture: &Picture, attributes: &mut Attributes) {
        let (width, ground) = (picture.width, attributes.of("rect", "bg"));
        let size = format!("width=\"{}\" height=\"{HEIGHT}\"", Num(width));
        let _ = writeln!(out, "<rect class=\"bg\"{ground} {size}/>");
        let lines = [(&self.title, "hd", 16.0, 25.0), (&self.sentence, "stc", 13.0, 46.0)];
        for (text, class, size, y) in lines {
            let text = shortened(text, size, class == "hd", width - 2.0 * MARGIN);
            let (look, x, text) = (attributes.of("text", class), Num(MARGIN), Escaped(&text));
            let _ = write!(out, "<text class=\"{class}\"{look} font-size=\"{size}\" ");
            let _ = writeln!(out, "x=\"{x}\" y=\"{y}\">{text}</text>");
        }
        let _ = writeln!(out, "<g transform=\"translate(0 {HEIGHT})\">");
    }
}
