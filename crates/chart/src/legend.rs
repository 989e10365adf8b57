//! Every mark that a picture can hold, with a sample and a plain text. The samples are items like
//! those of a picture, so that they cannot look otherwise.

mod texts;

use crate::charts::content::partitions;
use crate::shapes::{Chart, Class, Item, Rect, Shape};
use crate::words::{BANDS, band_names};
use highwater_words::Lang;
use texts::{Mark, SECTIONS, Text};

/// Width of a sample in CSS pixels.
pub const SAMPLE_WIDTH: f64 = 46.0;
/// Height of a sample in CSS pixels.
pub const SAMPLE_HEIGHT: f64 = 18.0;

#[derive(Clone, PartialEq, Debug)]
pub struct LegendEntry {
    /// What it looks like, in a field of [`SAMPLE_WIDTH`] by [`SAMPLE_HEIGHT`].
    pub sample: Vec<Item>,
    /// What a band is called; empty for other marks.
    pub name: String,
    pub text: &'static str,
}

/// The marks of one part of the pictures.
#[derive(Clone, PartialEq, Debug)]
pub struct LegendSection {
    pub title: &'static str,
    pub entries: Vec<LegendEntry>,
}

/// The legend of every picture, in the order in which readers ask.
pub fn legend(lang: Lang) -> Vec<LegendSection> {
    let all = highwater_words::texts(lang);
    let pick = |text: Text| text(all.legend);
    let band = |class: Class, text: &'static str| {
        let names = band_names(all.chart, class, "N");
        LegendEntry { sample: Mark::Field(class).sample(), name: names[0].clone(), text }
    };
    let mark = |(mark, text): &(Mark, Text)| LegendEntry {
        sample: mark.sample(),
        name: match mark {
            Mark::Health(health) => partitions::name(all.chart, *health).to_string(),
            _ => String::new(),
        },
        text: pick(*text),
    };
    let bands = BANDS.iter().map(|(class, _, text)| band(*class, pick(*text)));
    let bands = bands.chain([band(Class::Mixed, all.legend.mixed)]).collect();
    let mut sections = vec![LegendSection { title: all.legend.replicas_heading, entries: bands }];
    sections.extend(SECTIONS.iter().map(|(title, marks)| LegendSection {
        title: pick(*title),
        entries: marks.iter().map(mark).collect(),
    }));
    sections
}

/// The legend of only what these pictures have.
pub fn legend_of(pictures: &[&Chart], lang: Lang) -> Vec<LegendSection> {
    // A sign is known by its shape too.
    let look = |item: &Item| match item.shape {
        Shape::Glyph(glyph, ..) => Some((item.class, Some(glyph))),
        Shape::Text { .. } => None,
        _ => Some((item.class, None)),
    };
    let mut drawn = Vec::new();
    for look in pictures.iter().flat_map(|picture| &picture.items).filter_map(look) {
        if !drawn.contains(&look) {
            drawn.push(look);
        }
    }
    let is_drawn = |entry: &LegendEntry| {
        let mut looks = entry.sample.iter().filter_map(look);
        looks.next_back().is_some_and(|look| drawn.contains(&look))
    };
    let mut sections = legend(lang);
    sections.iter_mut().for_each(|section| section.entries.retain(is_drawn));
    sections.retain(|section| !section.entries.is_empty());
    sections
}

const MIDDLE: (f64, f64) = (SAMPLE_WIDTH / 2.0, SAMPLE_HEIGHT / 2.0);

fn item(class: Class, shape: Shape) -> Item {
    Item { class, broker: None, shape, note: None }
}

/// A rectangle that fills the sample but for its margins.
fn field(margin: f64) -> Rect {
    Rect::from_edges(1.0, margin, SAMPLE_WIDTH - 1.0, SAMPLE_HEIGHT - margin)
}

impl Mark {
    fn sample(&self) -> Vec<Item> {
        let level = |y: f64| vec![(1.0, y), (SAMPLE_WIDTH - 1.0, y)];
        let upright = vec![(MIDDLE.0, 0.0), (MIDDLE.0, SAMPLE_HEIGHT)];
        match *self {
            Mark::Line(class) => vec![item(class, Shape::Line(level(MIDDLE.1)))],
            Mark::Upright(class) => vec![item(class, Shape::Line(upright))],
            Mark::Field(class) => vec![item(class, Shape::Rect(field(2.0)))],
            Mark::Below(line, area) => {
                let rect = Rect::from_edges(1.0, 5.0, SAMPLE_WIDTH - 1.0, SAMPLE_HEIGHT);
                vec![item(area, Shape::Rect(rect)), item(line, Shape::Line(level(5.0)))]
            }
            Mark::Cut(class) => {
                let cut = Rect::from_edges(MIDDLE.0 - 2.5, 2.0, MIDDLE.0 + 2.5, 16.0);
                vec![item(class, Shape::Rect(cut))]
            }
            Mark::Health(health) => Mark::Field(partitions::class(health)).sample(),
            Mark::Arrow(class, head) => {
                let tip = (SAMPLE_WIDTH - 6.0, 15.0);
                let line = item(class, Shape::Line(vec![(6.0, 3.0), tip]));
                let head = head.map(|class| {
                    let outline = vec![tip, (tip.0 - 6.5, tip.1 + 0.8), (tip.0 - 4.9, tip.1 - 4.3)];
                    item(class, Shape::Area(outline))
                });
                std::iter::once(line).chain(head).collect()
            }
            Mark::Sign(class, glyph) => vec![item(class, Shape::Glyph(glyph, MIDDLE.0, MIDDLE.1))],
        }
    }
}
