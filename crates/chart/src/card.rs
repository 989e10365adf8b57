//! The picture that travels: a title, the verdict with its reason, the cluster and its charts. It
//! has three layouts, which all say the same: a poster, a slide and an animation.

mod animation;
mod clusters;
mod film;
mod poster;
mod setup;
mod sheet;
mod slide;
mod texts;

pub use film::FilmFrame;
pub use poster::Poster;
pub use setup::Setup;
pub use slide::SLIDE_WIDTH;
pub use texts::CardTexts;

use crate::charts::{Charts, Extras};
use crate::look::SMALL;
use crate::look::text::shortened;
use crate::options::Options;
use crate::picture::Focus;
use crate::picture::sketch::Pen;
use crate::scale::clamped;
use crate::svg::{Num, Theme};
use highwater_protocol::Time;
use highwater_words::Lang;

/// What of a run a card shows, and how.
#[derive(Clone, Copy)]
pub struct Viewpoint {
    pub focus: Focus,
    pub window: Option<(Time, Time)>,
    pub theme: Theme,
    pub language: Lang,
}

pub struct Card<'a> {
    pub charts: &'a Charts,
    pub texts: CardTexts,
    pub viewpoint: Viewpoint,
    pub extras: Extras<'a>,
}

impl Card<'_> {
    pub fn window(&self) -> (Time, Time) {
        self.viewpoint.window.unwrap_or((Time::ZERO, self.charts.run().now()))
    }

    fn chart_options(&self, width: f64, height: f64) -> Options {
        let Viewpoint { focus, window, language, .. } = self.viewpoint;
        Options {
            width: width as u32,
            height_wanted: Some(height as u32),
            partition: focus.partition,
            window,
            language,
            ..Options::default()
        }
    }
}

/// A heading within `room`. An author's title can have any length, so it may be a little smaller,
/// and then shortened.
fn fitted(pen: Pen, at: (f64, f64), room: f64, text: &str) -> String {
    let fitting = (pen.size * room / pen.width(text).max(1.0)).floor();
    let size = clamped(fitting, (pen.size * 0.8).max(SMALL), pen.size);
    Pen { size, ..pen }.write(at, &shortened(text, size, pen.bold, room))
}

fn placed(x: f64, y: f64, markup: &str) -> String {
    format!("<g transform=\"translate({} {})\">\n{markup}</g>\n", Num(x), Num(y))
}
