//! A picture as a standalone SVG document.

mod attributes;
pub(crate) mod clock;
pub(crate) mod cluster;
mod heading;
mod origin;
mod still;
mod style;

use crate::look::SMALL;
use crate::shapes::{Anchor, Chart, Item, Shape};
use attributes::Attributes;
use highwater_words::Lang;
use std::fmt::Write;

pub use cluster::{cluster, styled};
pub use heading::Heading;
pub use origin::{with_line, with_origin};
pub use still::{Still, figure};

/// Which colours an SVG takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Theme {
    /// Light or dark as the reader prefers; a page's `--hw-*` properties override each colour.
    #[default]
    Auto,
    /// Light, in plain colours: also for programs that know no CSS properties.
    Light,
    Dark,
}

/// Writes a picture as an SVG document that stands alone: file, `<img>`, or inline in a page.
pub fn render(picture: &Chart, theme: Theme) -> String {
    document(picture, theme, None)
}

/// Writes the same under a heading, for where a picture goes without its page.
pub fn render_under(heading: &Heading, picture: &Chart, theme: Theme) -> String {
    document(picture, theme, Some(heading))
}

fn document(picture: &Chart, theme: Theme, heading: Option<&Heading>) -> String {
    let mut out = String::with_capacity(64 * 1024);
    let above = heading.map_or(0.0, |it| it.height(picture.width));
    let (width, height) = (Num(picture.width), Num(picture.height + above));
    let id = &id_of(picture);
    let [x0, x1, top, bottom] =
        [picture.axis.x0, picture.axis.x1, picture.plot().y, picture.axis_y()].map(Num);
    let fonts = font_family(picture.language);
    let plain = style::rules(Theme::Light, &picture.items);
    let mut attributes = Attributes::new(&plain);
    let _ = writeln!(
        out,
        "<svg xmlns=\"http://www.w3.org/2000/svg\" id=\"{id}\" class=\"hwc\" width=\"{width}\" \
         height=\"{height}\" viewBox=\"0 0 {width} {height}\" fill=\"none\" font-size=\"12\" \
         font-family=\"{fonts}\" \
         data-axis=\"{x0} {x1} {top} {bottom}\" role=\"img\" lang=\"{}\" \
         aria-labelledby=\"{id}-t {id}-d\">",
        picture.language.tag()
    );
    let _ = writeln!(
        out,
        "<title id=\"{id}-t\">{}</title>",
        Escaped(heading.map_or(&picture.title, |heading| &heading.title))
    );
    let _ = writeln!(out, "<desc id=\"{id}-d\">{}</desc>", Escaped(&picture.description));
    out.push_str(&style::stylesheet(id, theme, &picture.items));
    if let Some(heading) = heading {
        heading.open(&mut out, picture, &mut attributes);
    }
    for item in &picture.items {
        write_item(&mut out, item, &mut attributes);
    }
    out.push_str(if heading.is_some() { "</g>\n</svg>\n" } else { "</svg>\n" });
    out
}

/// Writes parts of pictures, each an `<svg>` of this size: first what they share, then each. All of
/// it belongs into one element with this `id`; its own texts need a font of their own.
pub fn parts(id: &str, parts: &[Vec<Item>], (width, height): (f64, f64)) -> (String, Vec<String>) {
    let items: Vec<Item> = parts.iter().flatten().cloned().collect();
    let plain = style::rules(Theme::Light, &items);
    let mut attributes = Attributes::new(&plain);
    let shared = style::stylesheet(id, Theme::Auto, &items);
    let (width, height) = (Num(width), Num(height));
    let mut part = |items: &Vec<Item>| {
        let mut out = format!(
            "<svg width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
             fill=\"none\" aria-hidden=\"true\">"
        );
        items.iter().for_each(|item| write_item(&mut out, item, &mut attributes));
        out.push_str("</svg>");
        out
    };
    let each = parts.iter().map(&mut part).collect();
    (shared, each)
}

/// The picture's own id, or one made from what it shows: two pictures of a page do not share it.
fn id_of(picture: &Chart) -> String {
    if !picture.id.is_empty() {
        return picture.id.clone();
    }
    let size = format!("{}x{}", Num(picture.width), Num(picture.height));
    let parts = [&picture.title, &picture.description, picture.language.tag(), &size];
    let bytes = parts.iter().flat_map(|part| part.bytes());
    // FNV-1a.
    let hash = bytes
        .fold(0x811c_9dc5_u32, |hash, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193));
    format!("hw-{hash:x}")
}

fn write_item(out: &mut String, item: &Item, attributes: &mut Attributes) {
    let classes = classes(item);
    let element = match item.shape {
        Shape::Rect(_) => "rect",
        Shape::Text { .. } => "text",
        _ => "path",
    };
    let _ = write!(out, "<{element} class=\"{classes}\"{}", attributes.of(element, &classes));
    if let Some(chart) = item.class.chart() {
        let _ = write!(out, " data-chart=\"{chart}\"");
    }
    if let Some(mark) = item.class.mark() {
        let _ = write!(out, " data-mark=\"{mark}\"");
    }
    match &item.shape {
        Shape::Rect(rect) => {
            let (x, y) = (Num(rect.x), Num(rect.y));
            let (w, h) = (Num(rect.width), Num(rect.height));
            let _ = write!(out, " x=\"{x}\" y=\"{y}\" width=\"{w}\" height=\"{h}\"");
        }
        Shape::Line(points) | Shape::Area(points) => {
            out.push_str(" d=\"");
            write_path(out, points);
            let is_closed = matches!(item.shape, Shape::Area(_)) && !points.is_empty();
            out.push_str(if is_closed { "z\"" } else { "\"" });
        }
        Shape::Glyph(glyph, x, y) => {
            let _ = write!(out, " d=\"M{} {}{}\"", Num(*x), Num(*y), glyph.outline());
        }
        Shape::Text { x, y, anchor, text } => {
            let anchor = match anchor {
                Anchor::Start => "",
                Anchor::Middle => " text-anchor=\"middle\"",
                Anchor::End => " text-anchor=\"end\"",
            };
            if item.class.text_size() != SMALL {
                let _ = write!(out, " font-size=\"{}\"", Num(item.class.text_size()));
            }
            if item.class.is_bold() {
                out.push_str(" font-weight=\"600\"");
            }
            let (x, y, text) = (Num(*x), Num(*y), Escaped(text));
            let _ = write!(out, " x=\"{x}\" y=\"{y}\"{anchor}>{text}");
        }
    }
    // A text has begun what it holds, the others have not.
    let (begin, end) = if element == "text" { ("", "</text>\n") } else { (">", "/>\n") };
    match &item.note {
        Some(note) => {
            let _ = writeln!(out, "{begin}<title>{}</title></{element}>", Escaped(note));
        }
        None => out.push_str(end),
    }
}

/// A path through `points`; level and upright pieces in their short forms.
fn write_path(out: &mut String, points: &[(f64, f64)]) {
    let mut before: Option<(i64, i64)> = None;
    for point in points {
        let now = (tenths(point.0), tenths(point.1));
        let _ = match before {
            None => write!(out, "M{} {}", Tenths(now.0), Tenths(now.1)),
            Some(old) if old == now => continue,
            Some(old) if old.1 == now.1 => write!(out, "H{}", Tenths(now.0)),
            Some(old) if old.0 == now.0 => write!(out, "V{}", Tenths(now.1)),
            Some(_) => write!(out, "L{} {}", Tenths(now.0), Tenths(now.1)),
        };
        before = Some(now);
    }
}

fn classes(Item { class, shape, .. }: &Item) -> String {
    let mut classes = class.word().to_string();
    if let Shape::Glyph(glyph, ..) = shape
        && glyph.is_open()
    {
        classes.push_str(" open");
    }
    classes
}

fn tenths(value: f64) -> i64 {
    (value * 10.0).round() as i64
}

/// A coordinate with at most one decimal, or with as many as the format says: `{:.3}`. A program
/// that writes all its fractions this way doesn't contain the formatting of `f64`.
#[derive(Clone, Copy, Debug)]
pub struct Num(pub f64);

impl std::fmt::Display for Num {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Some(decimals) = f.precision() else { return Tenths(tenths(self.0)).fmt(f) };
        let one = 10_u64.pow(decimals as u32);
        let units = (self.0.abs() * one as f64).round() as u64;
        let sign = if self.0 < 0.0 && units > 0 { "-" } else { "" };
        match decimals {
            0 => write!(f, "{sign}{units}"),
            _ => write!(f, "{sign}{}.{:0decimals$}", units / one, units % one),
        }
    }
}

/// A number of tenths; `f64`'s own formatting is many times slower.
struct Tenths(i64);

impl std::fmt::Display for Tenths {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let sign = if self.0 < 0 { "-" } else { "" };
        let (whole, rest) = (self.0.unsigned_abs() / 10, self.0.unsigned_abs() % 10);
        match rest {
            0 => write!(f, "{sign}{whole}"),
            _ => write!(f, "{sign}{whole}.{rest}"),
        }
    }
}

pub(crate) fn font_family(lang: Lang) -> String {
    let chinese = match lang {
        Lang::ZhHant => "'PingFang TC','Microsoft JhengHei','Noto Sans CJK TC'",
        _ => "'PingFang SC','Microsoft YaHei','Noto Sans CJK SC'",
    };
    format!("Arial,'Liberation Sans',Arimo,Helvetica,{chinese},sans-serif")
}

/// Text with XML's special characters replaced and what XML forbids left out.
pub(crate) struct Escaped<'a>(pub &'a str);

impl std::fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for c in self.0.chars() {
            match c {
                '&' => f.write_str("&amp;")?,
                '<' => f.write_str("&lt;")?,
                '>' => f.write_str("&gt;")?,
                '"' => f.write_str("&quot;")?,
                '\n' | '\t' => f.write_char(c)?,
                c if c.is_control() || matches!(c, '\u{fffe}' | '\u{ffff}') => {}
                c => f.write_char(c)?,
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn coordinates_have_at_most_one_decimal() {
        let all = [0.0, 12.34, -0.04, -7.25, 100.0, 0.96].map(|v| Num(v).to_string());
        assert_eq!(all, ["0", "12.3", "0", "-7.3", "100", "1"]);
    }

    #[test]
    fn a_format_can_ask_for_more_decimals_or_none() {
        let all = [12.0456, -0.0004, -7.9996].map(|v| format!("{0:.3} {0:.0}", Num(v)));
        assert_eq!(all, ["12.046 12", "0.000 0", "-8.000 -8"]);
    }

    #[test]
    fn names_cannot_break_out_of_the_document() {
        let text = Escaped("<script>\"a\" & \u{1}b</script>").to_string();
        assert_eq!(text, "&lt;script&gt;&quot;a&quot; &amp; b&lt;/script&gt;");
    }

    #[test]
    fn paths_are_short() {
        let mut out = String::new();
        write_path(&mut out, &[(0.0, 5.0), (10.0, 5.0), (10.0, 2.0), (10.02, 2.0), (12.0, 3.0)]);
        assert_eq!(out, "M0 5H10V2L12 3");
    }
}
