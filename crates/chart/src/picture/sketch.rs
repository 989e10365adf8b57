//! A drawing as a list of SVG elements. An animation compares these from frame to frame.

use crate::look::text::text_width;
use crate::look::{SMALL, Tone};
use crate::shapes::{Anchor, Rect};
use crate::svg::{Escaped, Num};
use crate::terms::Term;
use highwater_protocol::order;

/// The lowest first. Within a layer, nothing may depend on the order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Layer {
    Band,
    Boxes,
    Arrows,
    Records,
    Lines,
    Signs,
    /// What hides a line behind a text.
    Grounds,
    Texts,
    Pies,
    /// Unseen, with the `data-` marks.
    Marks,
}

pub(crate) fn class(tone: Tone) -> &'static str {
    match tone {
        Tone::Ink => "f-ink",
        Tone::Muted => "f-muted",
        Tone::Accent => "f-accent",
        Tone::Warn => "f-warn",
        Tone::Bad => "f-bad",
        Tone::Reader => "f-group",
    }
}

/// How a text looks.
#[derive(Clone, Copy)]
pub(crate) struct Pen<'a> {
    pub class: &'a str,
    pub size: f64,
    pub bold: bool,
    pub anchor: Anchor,
    /// What explains the text.
    pub term: Option<Term>,
}

impl<'a> Pen<'a> {
    pub(crate) fn new(class: &'a str) -> Pen<'a> {
        Pen { class, size: SMALL, bold: false, anchor: Anchor::Start, term: None }
    }

    pub(crate) fn about(self, term: Term) -> Pen<'a> {
        Pen { term: Some(term), ..self }
    }

    pub(crate) fn bold(self, size: f64) -> Pen<'a> {
        Pen { size, bold: true, ..self }
    }

    pub(crate) fn anchored(self, anchor: Anchor) -> Pen<'a> {
        Pen { anchor, ..self }
    }

    pub(crate) fn width(&self, text: &str) -> f64 {
        text_width(text, self.size, self.bold)
    }

    /// A text in at most so many lines; `None` if it needs more.
    pub(crate) fn wrap<'t>(
        &self,
        mut text: &'t str,
        room: f64,
        most: usize,
    ) -> Option<Vec<&'t str>> {
        let mut lines = Vec::new();
        while self.width(text) > room {
            // Chinese breaks before any ideograph, and a line's first word after an underscore.
            let breaks = text.char_indices().skip(1).filter(|(at, next)| {
                matches!(next, ' ' | '一'..='鿿')
                    || text[..*at].ends_with('_') && !text[..*at].contains([' ', '：'])
            });
            let (end, _) = breaks.take_while(|own| self.width(&text[..own.0]) <= room).last()?;
            // A clause is better kept whole.
            let clause = text[..end].rfind([':', ',']).map(|at| at + 1);
            let is_last =
                |at: &usize| text[*at..].starts_with(' ') && self.width(&text[*at..]) <= room;
            let end = clause.filter(is_last).unwrap_or(end);
            lines.push(text[..end].trim_end());
            text = text[end..].trim_start();
        }
        lines.extend(Some(text).filter(|rest| !rest.is_empty()));
        (lines.len() <= most).then_some(lines)
    }

    pub(crate) fn write(&self, (x, y): (f64, f64), text: &str) -> String {
        let size = self.size;
        let (class, bold) = (self.class, if self.bold { " f-b" } else { "" });
        let size =
            if size == SMALL { String::new() } else { format!(" font-size=\"{}\"", Num(size)) };
        let anchor = match self.anchor {
            Anchor::Start => "",
            Anchor::Middle => " text-anchor=\"middle\"",
            Anchor::End => " text-anchor=\"end\"",
        };
        let (x, y, text) = (Num(x), Num(y), Escaped(text));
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
    pub(crate) fn add(&mut self, layer: Layer, element: String) {
        self.elements.push((layer, element));
    }

    pub(crate) fn markup(&self) -> String {
        let places = order::distinct(
            self.elements.iter().enumerate().map(|(index, own)| (own.0 as usize, index)),
        );
        places.into_iter().flat_map(|(_, index)| [&self.elements[index].1, "\n"]).collect()
    }
}
