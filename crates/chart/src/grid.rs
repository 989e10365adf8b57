//! The table of a sweep as its reader sees it, and as a picture.

use crate::look::{LARGE, SMALL, text::shortened};
use crate::palette::colours;
use crate::picture::sketch::Pen;
use crate::svg::{Escaped, Num};
use highwater_words::Lang;

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Grid {
    /// The good news and the bad news. Both are empty until all cells are known.
    pub headline: [String; 2],
    /// What was tried, and what wasn't.
    pub notes: Vec<String>,
    /// What the rows vary.
    pub corner: String,
    pub columns: Vec<Heading>,
    pub rows: Vec<String>,
    /// Row by row. `None` until it has run.
    pub cells: Vec<Option<Cell>>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Heading {
    pub name: String,
    /// What sets it apart.
    pub detail: String,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Cell {
    pub shade: Shade,
    /// The worst first, and never empty.
    pub lines: Vec<String>,
}

highwater_words::words! {
    /// How a cell looks. Its words say the same.
    #[derive(Default)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
    pub enum Shade {
        /// It has no run.
        #[default]
        Void = "void",
        Neutral = "neutral",
        Good = "good",
        Fair = "fair",
        /// Records failed or are at risk, or clients waited for half a minute.
        Serious = "serious",
        Bad = "bad",
    }
}

const MARGIN: f64 = 20.0;
const PADDING: f64 = 10.0;
const GAP: f64 = 3.0;
/// The widest that a column, and the rows' names, can be.
const COLUMN: f64 = 250.0;
const NAMES: f64 = 310.0;
const WIDTH_LEAST: f64 = 480.0;

/// A text, its size, its weight and the name of its colour.
type Words<'a> = (&'a str, f64, bool, &'static str);

impl Grid {
    /// Each row's name with its cells.
    pub fn by_rows(&self) -> impl Iterator<Item = (&String, &[Option<Cell>])> {
        self.rows.iter().zip(self.cells.chunks(self.columns.len().max(1)))
    }

    /// An SVG document.
    pub fn picture(&self, lang: Lang, is_dark: bool) -> String {
        let mut sheet = Sheet { colours: colours(is_dark), body: String::new() };
        let names = self.rows.iter().chain([&self.corner]);
        let widest = names.map(|name| crate::text_width(name, LARGE, false)).fold(0.0, f64::max);
        let left = MARGIN + widest.min(NAMES) + PADDING * 2.0;
        let x_of = |column: usize| left + column as f64 * (COLUMN + GAP);
        let width = (x_of(self.columns.len()) + MARGIN).max(WIDTH_LEAST);
        let [good, bad] = &self.headline;
        let headline = [(&**good, 20.0, true, "ink"), (&**bad, 20.0, true, "bad")];
        let mut y = MARGIN + sheet.write(&headline, (MARGIN, MARGIN), width - MARGIN * 2.0);
        let corner = [(&*self.corner, SMALL, false, "muted")];
        let mut height = sheet.write(&corner, (MARGIN, y + PADDING), NAMES);
        for (column, Heading { name, detail }) in self.columns.iter().enumerate() {
            let words = [(&**name, LARGE, true, "ink"), (&**detail, SMALL, false, "muted")];
            let place = (x_of(column) + PADDING, y + PADDING);
            height = height.max(sheet.write(&words, place, COLUMN - PADDING * 2.0));
        }
        y += height + PADDING * 1.5;
        for (name, cells) in self.by_rows() {
            y += sheet.row(name, cells, y, &x_of, lang) + GAP;
        }
        let origin = highwater_words::tour(lang).simulated("Highwater");
        let notes = self.notes.iter().chain([&origin]).map(|it| (&**it, SMALL, false, "muted"));
        y += sheet.write(&Vec::from_iter(notes), (MARGIN, y + PADDING), width - MARGIN * 2.0);
        let (width, height) = (Num(width.ceil()), Num((y + PADDING + MARGIN).ceil()));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" font-family=\"{}\" lang=\"{}\">\n\
             <title>{}</title>\n<rect width=\"100%\" height=\"100%\" fill=\"{}\"/>\n{}</svg>\n",
            crate::svg::font_family(lang),
            lang.tag(),
            Escaped([&**good, bad, &self.corner].join(" ").trim()),
            sheet.colour("panel"),
            sheet.body,
        )
    }
}

struct Sheet {
    colours: Vec<(&'static str, &'static str)>,
    body: String,
}

impl Sheet {
    fn colour(&self, name: &str) -> &'static str {
        self.colours.iter().find(|own| own.0 == name).map_or("none", |own| own.1)
    }

    /// Writes paragraphs below each other. Returns their height.
    fn write(&mut self, all: &[Words], (x, top): (f64, f64), room: f64) -> f64 {
        let mut y = top;
        for &(text, size, bold, colour) in all {
            let text = &text.replace('`', "");
            let pen = Pen { size, bold, ..Pen::new("") };
            for line in pen.wrap(text, room, usize::MAX).unwrap_or_else(|| vec![text]) {
                y += size + 4.0;
                self.body += &format!(
                    "<text x=\"{}\" y=\"{}\" font-size=\"{size}\" font-weight=\"{}\" \
                     fill=\"{}\">{}</text>\n",
                    Num(x),
                    Num(y - 4.0),
                    if bold { 700 } else { 400 },
                    self.colour(colour),
                    Escaped(&shortened(line, size, bold, room)),
                );
            }
        }
        y - top
    }

    /// Returns its height.
    fn row(
        &mut self,
        name: &str,
        cells: &[Option<Cell>],
        top: f64,
        x_of: &dyn Fn(usize) -> f64,
        lang: Lang,
    ) -> f64 {
        let lines = vec![highwater_words::sweep(lang).not_run.to_owned()];
        let missing = Cell { shade: Shade::Void, lines };
        let cells = Vec::from_iter(cells.iter().map(|cell| cell.as_ref().unwrap_or(&missing)));
        let (behind, y) = (self.body.len(), top + PADDING * 0.7);
        let mut height = self.write(&[(name, LARGE, false, "ink")], (MARGIN, y), NAMES);
        for (column, Cell { shade, lines }) in cells.iter().enumerate() {
            let first = (&*lines[0], LARGE, *shade >= Shade::Serious, look(*shade).0);
            let rest = lines[1..].iter().map(|line| (&**line, SMALL, false, "ink"));
            let words = Vec::from_iter([first].into_iter().chain(rest));
            let place = (x_of(column) + PADDING, y);
            height = height.max(self.write(&words, place, COLUMN - PADDING * 2.0));
        }
        height += PADDING * 1.6;
        let ground = |(column, cell): (usize, &&Cell)| {
            format!(
                "<rect x=\"{}\" y=\"{}\" width=\"{COLUMN}\" height=\"{}\" rx=\"6\" fill=\"{}\"/>\n",
                Num(x_of(column)),
                Num(top),
                Num(height),
                self.colour(look(cell.shade).1),
            )
        };
        let grounds = String::from_iter(cells.iter().enumerate().map(ground));
        self.body.insert_str(behind, &grounds);
        height
    }
}

/// The colours of its first line and of its ground.
fn look(shade: Shade) -> (&'static str, &'static str) {
    match shade {
        Shade::Void => ("muted", "panel"),
        Shade::Neutral => ("ink", "track"),
        Shade::Good => ("ok", "track"),
        Shade::Fair | Shade::Serious => ("warn", "warn-wash"),
        Shade::Bad => ("bad", "bad-wash"),
    }
}
