//! The card's usual layout: the cluster beside its charts, a note, and the origin.

use super::clusters::{self, Cluster};
use super::{Card, placed, texts};
use crate::charts::Extras;
use crate::charts::overlay::Overlay;
use crate::observed::time_of_day;
use crate::picture::sketch::{Pen, path};
use crate::pyramid::Cache;
use crate::shapes::Chart;
use crate::svg::clock::clock;
use crate::svg::{self, Escaped, Num};
use highwater_explain::tour;
use highwater_protocol::Time;

/// In CSS pixels.
pub(super) const WIDTH: f64 = 1024.0;
pub(super) const MARGIN: f64 = 20.0;
pub(super) const ROOM: f64 = WIDTH - 2.0 * MARGIN;
const GAP: f64 = 20.0;
/// The least height of the charts: of one run's, and of two.
const CHARTS: [f64; 2] = [280.0, 380.0];

/// It is laid out once, so that nothing moves from one instant to the next.
pub struct Poster<'a> {
    pub(super) card: &'a Card<'a>,
    /// The earlier run's stands above this run's. A run without a partition has none.
    clusters: Vec<Cluster<'a>>,
    charts: Chart,
    overlay: Overlay,
}

impl Card<'_> {
    pub fn poster(&self) -> Poster<'_> {
        let clusters = Cluster::all(&self.charts.analysis, self.extras.ghost, self.viewpoint);
        let least = CHARTS[usize::from(self.extras.ghost.is_some())];
        let height = clusters.iter().map(Cluster::height).sum::<f64>().max(least);
        let width = if clusters.is_empty() { ROOM } else { ROOM - clusters::WIDTH - GAP };
        let options = self.chart_options(width, height);
        let is_whole = self.viewpoint.focus.is_whole;
        let extras = Extras { has_clock: true, fits: true, is_whole, ..self.extras };
        let (charts, overlay) = self.charts.with_overlay(&options, &mut Cache::default(), extras);
        Poster { card: self, clusters, charts, overlay }
    }
}

impl Poster<'_> {
    /// The instant that shows most, or the note that is nearest to it.
    pub fn telling(&self) -> Time {
        let (from, to) = self.card.window();
        let best = self.clusters.last().map_or(to, |cluster| cluster.flow.telling((from, to)));
        let notes = self.card.texts.notes.iter().map(|note| note.time);
        tour::nearest(notes.filter(|time| (from..=to).contains(time)), best)
    }

    /// An SVG document of one instant, with its note or else the rows of the answer.
    pub fn still(&self, time: Time) -> String {
        let note = self.card.texts.notes.iter().find(|note| note.time == time);
        let below = |top| match note {
            Some(_) => texts::told(note, top),
            None => self.card.texts.table(top),
        };
        self.draw(time, &|top| below(top).0, below(0.0).1)
    }

    /// `words` draws what stands below the charts, from a top on, and `room` is kept for that.
    pub(super) fn draw(&self, time: Time, words: &dyn Fn(f64) -> String, room: f64) -> String {
        let (heading, top) = self.card.texts.heading();
        let mut clusters = String::new();
        let mut below = top;
        for cluster in &self.clusters {
            clusters += &placed(MARGIN, below, &cluster.draw(time));
            below += cluster.height();
        }
        let charts = &self.charts;
        let bottom = below.max(top + charts.height) + 4.0;
        let height = (bottom + room + 36.0).ceil();
        let body = [
            format!("<title>{}</title>\n", Escaped(&self.card.texts.title)),
            format!(
                "<desc>{}</desc>\n",
                Escaped(&Vec::from_iter(self.card.texts.lines()).join(" "))
            ),
            heading,
            clusters,
            placed(WIDTH - MARGIN - charts.width, top, &self.charts_at(time)),
            words(bottom),
            self.card.texts.footer(time, height - 16.0, self.card.viewpoint.language),
        ];
        let (width, height) = (Num(WIDTH), Num(height));
        let picture = format!(
            "<svg class=\"hwf\" width=\"{width}\" height=\"{height}\" \
             viewBox=\"0 0 {width} {height}\" font-size=\"12\" role=\"img\">\n{}</svg>",
            body.concat()
        );
        svg::styled(&picture, "hw-card", self.card.viewpoint.language, self.card.viewpoint.theme)
    }

    /// The charts with their clock, their values and the marks of the notes.
    fn charts_at(&self, time: Time) -> String {
        let mut chart = self.charts.clone();
        let (from, to) = self.card.window();
        let wall = self.card.extras.wall.map(|wall| time_of_day(wall(time), 1_000));
        let clock = clock(&mut chart, time, wall);
        let mut markup = svg::render(&chart, self.card.viewpoint.theme);
        for (place, value) in self.overlay.values(self.card.charts.run(), time) {
            markup += &Pen::new("f-muted").write((place.x, place.y + 12.0), &value);
        }
        for note in self.card.texts.notes.iter().filter(|note| (from..=to).contains(&note.time)) {
            let tip = (chart.axis.x_of(note.time), chart.axis_y() - 7.0);
            markup += &path("f-hollow f-ink", tip, "l5 5l-5 5l-5 -5z");
        }
        markup + &clock
    }
}
