//! The card as a slide of 16:9: the settings, and the cluster above its charts.

use super::Card;
use super::sheet::Sheet;
use super::{fitted, placed};
use crate::charts::Extras;
use crate::picture::sketch::{Pen, rounded};
use crate::picture::{ClusterPicture, Motion};
use crate::pyramid::Cache;
use crate::shapes::{Anchor, Rect};
use crate::svg;

/// In a slide's own units: a presentation's size in points.
pub const SLIDE_WIDTH: u32 = 960;
const WIDTH: f64 = SLIDE_WIDTH as f64;
const HEIGHT: f64 = 540.0;
const MARGIN: f64 = 28.0;
const ROOM: f64 = WIDTH - 2.0 * MARGIN;
const CHIP_ROWS_MAX: usize = 2;
/// The height that the charts get at least, and the share that they get where there is more.
const CHARTS_LEAST: f64 = 170.0;
const CHARTS_SHARE: f64 = 0.48;

impl Card<'_> {
    /// An SVG document that is `width` pixels wide. The cluster is at the instant that shows most.
    pub fn slide(&self, width: u32) -> String {
        let run = self.charts.run();
        let (mut heading, mut bottom) = self.slide_heading();
        let super::Viewpoint { focus, language, .. } = self.viewpoint;
        if let Some(flow) = ClusterPicture::new(&self.charts.analysis, focus, language) {
            let room = HEIGHT - bottom;
            let height = (room - CHARTS_LEAST.max(room * CHARTS_SHARE)).floor();
            let layout = flow.sheet_layout(run, (ROOM, height), true);
            let time = flow.telling(self.window());
            let cluster = flow.draw(run, &layout, (time, &Motion::Paused), true).sketch.markup();
            heading += &placed(MARGIN, bottom + 2.0, &cluster);
            bottom += layout.height;
        }
        // The charts have a margin of their own.
        let left = MARGIN / 2.0;
        let top = bottom + 4.0;
        let options = self.chart_options(WIDTH - 2.0 * left, HEIGHT - 8.0 - top);
        let extras = Extras { fits: true, is_whole: focus.is_whole, graphs: &[], ..self.extras };
        let charts = self.charts.draw(&options, &mut Cache::default(), extras);
        let body = placed(left, top, &svg::render(&charts, self.fixed_theme()));
        let sheet = Sheet { size: (WIDTH, HEIGHT), description: charts.description, heading, body };
        self.document(&sheet, width)
    }

    /// The markup of the heading, and where it ends.
    fn slide_heading(&self) -> (String, f64) {
        let origin = self.origin();
        let release = Pen { size: 15.0, ..Pen::new("f-muted").anchored(Anchor::End) };
        let mut out = release.write((WIDTH - MARGIN, 44.0), &origin);
        let room = ROOM - release.width(&origin) - 12.0;
        out += &fitted(Pen::new("f-ink").bold(28.0), (MARGIN, 44.0), room, &self.texts.title);
        let mut y = 46.0;
        for (sentence, pen) in self.texts.in_short(17.0) {
            for line in pen.wrap(sentence, ROOM, 2).unwrap_or(vec![sentence]) {
                y += pen.size + 6.0;
                out += &fitted(pen, (MARGIN, y), ROOM, line);
            }
        }
        let bottom = self.chips(&mut out, y + 11.0);
        (out.replace("><", ">\n<") + "\n", bottom)
    }

    /// Writes the settings from `top` on, and returns where they end.
    fn chips(&self, out: &mut String, top: f64) -> f64 {
        let pen = Pen { size: 15.0, ..Pen::new("f-ink").anchored(Anchor::Middle) };
        let mut x = 0.0;
        let mut row = 0;
        let mut bottom = top;
        for (i, setting) in self.texts.setup.settings.iter().enumerate() {
            let width_of = |text: &str| (pen.width(text) + 12.0).min(ROOM);
            if x + width_of(setting) > ROOM && row + 1 < CHIP_ROWS_MAX {
                (x, row) = (0.0, row + 1);
            }
            let left = self.texts.setup.settings.len() - i;
            let more = width_of("+99") + 6.0;
            let kept = if left > 1 && row + 1 == CHIP_ROWS_MAX { more } else { 0.0 };
            let is_full = x + width_of(setting) + kept > ROOM;
            let text = if is_full { &format!("+{left}") } else { setting };
            let y = top + row as f64 * 28.0;
            let width = width_of(text);
            let chip = Rect { x: MARGIN + x, y, width, height: 24.0 };
            *out += &rounded("f-chip", chip, 6.0);
            *out += &fitted(pen, (chip.x + width / 2.0, y + 17.0), width, text);
            x += width + 6.0;
            bottom = chip.bottom();
            if is_full {
                break;
            }
        }
        bottom
    }
}
