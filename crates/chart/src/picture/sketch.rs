//! A drawing as a list of SVG elements. An animation compares these from frame to frame.

use crate::look::text::{shortened, text_width};
use crate::scene::{Anchor, Glyph, Rect};
use crate::svg::{Escaped, Num};

/// The lowest first. Within a layer, nothing may depend on the order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Layer {
    Zones,
    Links,
    /// The dashes on links that records have crossed lately.
    Trails,
    Boxes,
    Records,
    Signs,
    Texts,
}

/// How a text looks.
#[derive(Clone, Copy)]
pub(crate) struct Pen<'a> {
    pub class: &'a str,
    pub size: f64,
    pub bold: bool,
    pub anchor: Anchor,
}

impl<'a> Pen<'a> {
    /// The size of a text that names none.
    const SIZE: f64 = 12.0;

    pub fn new(class: &'a str) -> Pen<'a> {
        Pen { class, size: Pen::SIZE, bold: false, anchor: Anchor::Start }
    }

    pub fn bold(self, size: f64) -> Pen<'a> {
        Pen { size, bold: true, ..self }
    }

    pub fn anchored(self, anchor: Anchor) -> Pen<'a> {
        Pen { anchor, ..self }
    }

    pub fn width(&self, text: &str) -> f64 {
        text_width(text, self.size, self.bold)
    }

    /// The least room in which a text is written whole, and not much smaller.
    pub fn least_width(&self, text: &str) -> f64 {
        self.width(text) * 0.88
    }

    /// A sentence in one line, or in two if it would get too small.
    pub fn lines<'t>(&self, sentence: &'t str, room: f64) -> Vec<&'t str> {
        if self.width(sentence) * 0.85 <= room {
            return vec![sentence];
        }
        let signs = sentence.match_indices([' ', '，', '。', '；']);
        let ends = signs.map(|(at, sign)| at + sign.len());
        match ends.take_while(|end| self.width(&sentence[..*end]) <= room).last() {
            Some(end) => vec![sentence[..end].trim_end(), &sentence[end..]],
            None => vec![sentence],
        }
    }

    /// A text within `room`: a little smaller if that is enough, and else shortened too.
    pub fn write(&self, (x, y): (f64, f64), room: f64, text: &str) -> String {
        let fitting = (self.size * room / self.width(text).max(1.0) * 2.0).floor() / 2.0;
        let size = fitting.clamp(self.size * 0.8, self.size);
        let text = shortened(text, size, self.bold, room);
        let (class, bold) = (self.class, if self.bold { " f-b" } else { "" });
        let size =
            if size == Pen::SIZE { String::new() } else { format!(" font-size=\"{}\"", Num(size)) };
        let anchor = match self.anchor {
            Anchor::Start => "",
            Anchor::Middle => " text-anchor=\"middle\"",
            Anchor::End => " text-anchor=\"end\"",
        };
        let (x, y, text) = (Num(x), Num(y), Escaped(&text));
        format!("<text class=\"{class}{bold}\" x=\"{x}\" y=\"{y}\"{size}{anchor}>{text}</text>")
    }
}

pub(crate) fn rounded(class: &str, rect: Rect, radius: f64) -> String {
    let [x, y, width, height, radius] = [rect.x, rect.y, rect.width, rect.height, radius].map(Num);
    format!(
        "<rect class=\"{class}\" x=\"{x}\" y=\"{y}\" width=\"{width}\" height=\"{height}\" \
         rx=\"{radius}\"/>"
    )
}

/// A path that begins at a point.
pub(crate) fn path(class: &str, (x, y): (f64, f64), outline: &str) -> String {
    format!("<path class=\"{class}\" d=\"M{} {}{outline}\"/>", Num(x), Num(y))
}

#[derive(Default)]
pub(crate) struct Sketch {
    pub elements: Vec<(Layer, String)>,
}

impl Sketch {
    pub fn add(&mut self, layer: Layer, element: String) {
        self.elements.push((layer, element));
    }

    pub fn text(&mut self, pen: Pen<'_>, at: (f64, f64), room: f64, text: &str) {
        if !text.is_empty() {
            self.add(Layer::Texts, pen.write(at, room, text));
        }
    }

    pub fn glyph(&mut self, class: &str, at: (f64, f64), glyph: Glyph) {
        self.add(Layer::Texts, path(class, at, glyph.outline()));
    }

    pub fn layer(&self, layer: Layer) -> impl Iterator<Item = &str> {
        let own = self.elements.iter().filter(move |(own, _)| *own == layer);
        own.map(|(_, element)| element.as_str())
    }

    /// All of it, with the trails' dashes moved on by `shift`.
    pub fn markup(&self, shift: f64) -> String {
        use Layer::*;
        let mut out: String = self.layer(Zones).chain(self.layer(Links)).collect();
        out += &format!("<g stroke-dashoffset=\"{}\">", Num(-shift));
        out.extend(self.layer(Trails).chain(["</g>\n"]));
        for layer in [Boxes, Records, Signs, Texts] {
            out.extend(self.layer(layer).flat_map(|element| [element, "\n"]));
        }
        out
    }
}
