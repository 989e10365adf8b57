//! What the slide and the animation share: a page of 16:9 in fixed colours, under a title, the
//! verdict and the settings.

use crate::look::SMALL;
use crate::look::text::shortened;
use crate::picture::sketch::{Pen, rounded};
use crate::shapes::{Anchor, Rect};
use crate::svg::{Escaped, Num, Theme, cluster};
use highwater_explain::Synopsis;
use highwater_explain::headline::Tone;
use highwater_words::Lang;

/// A slide's size in its own units: a presentation's size in points.
pub(crate) const WIDTH: f64 = 960.0;
pub(crate) const HEIGHT: f64 = 540.0;
pub(crate) const MARGIN: f64 = 28.0;
const ROOM: f64 = WIDTH - 2.0 * MARGIN;
const CHIP_ROWS_MAX: usize = 2;

/// What a picture says about itself when it leaves its page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Cover {
    pub title: String,
    /// Whose rules the run follows: `Kafka 4.3`.
    pub release: String,
    /// Its sentences, the most important first.
    pub verdict: Vec<(String, Severity)>,
    /// Such as `acks=1`, the most important first. Those that don't fit are counted.
    pub settings: Vec<String>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Severity {
    Neutral,
    Good,
    Warning,
    Bad,
}

impl Severity {
    /// The colour of a verdict's tone.
    pub fn of(tone: Tone) -> Severity {
        match tone {
            Tone::Neutral => Severity::Neutral,
            Tone::Good => Severity::Good,
            Tone::Fair => Severity::Warning,
            Tone::Bad => Severity::Bad,
        }
    }

    pub(crate) fn class(self) -> &'static str {
        match self {
            Severity::Neutral => "f-ink",
            Severity::Good => "f-good",
            Severity::Warning => "f-warn",
            Severity::Bad => "f-bad",
        }
    }
}

/// How large such a picture is, and in which colours and language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sheet {
    /// In CSS pixels. It only scales the picture.
    pub width: u32,
    pub is_dark: bool,
    pub language: Lang,
}

impl Sheet {
    pub const WIDTH: u32 = WIDTH as u32;

    pub(crate) fn theme(&self) -> Theme {
        if self.is_dark { Theme::Dark } else { Theme::Light }
    }
}

/// A heading within `room`. An author's title can have any length, so it may be a little smaller,
/// and then shortened.
pub(crate) fn fitted(pen: Pen, at: (f64, f64), room: f64, text: &str) -> String {
    let fitting = (pen.size * room / pen.width(text).max(1.0)).floor();
    let size = fitting.clamp((pen.size * 0.8).max(SMALL), pen.size);
    Pen { size, ..pen }.write(at, &shortened(text, size, pen.bold, room))
}

impl Cover {
    /// The cover of a run, which may have another title. It says that it is simulated.
    pub fn of(synopsis: Synopsis, title: Option<&str>, lang: Lang) -> Cover {
        let Synopsis { title: own, release, verdict, settings } = synopsis;
        let verdict = verdict.into_iter().map(|(text, tone)| (text, Severity::of(tone))).collect();
        let release = format!("{} · {release}", highwater_words::tour(lang).simulated("Highwater"));
        Cover { title: title.map_or(own, str::to_owned), release, verdict, settings }
    }

    /// Puts a sentence on an earlier run right below the verdict's first.
    pub fn compare(&mut self, sentence: String) {
        self.verdict.insert(self.verdict.len().min(1), (sentence, Severity::Neutral));
    }

    /// The markup of the heading, and where it ends.
    pub(crate) fn heading(&self) -> (String, f64) {
        let release = Pen { size: 15.0, ..Pen::new("f-muted").anchored(Anchor::End) };
        let mut out = release.write((WIDTH - MARGIN, 44.0), &self.release);
        let room = ROOM - release.width(&self.release) - 12.0;
        out += &fitted(Pen::new("f-ink").bold(28.0), (MARGIN, 44.0), room, &self.title);
        let mut y = 46.0;
        for (i, (sentence, severity)) in self.verdict.iter().take(2).enumerate() {
            let pen = Pen::new(severity.class());
            let pen = if i == 0 { pen.bold(20.0) } else { Pen { size: 17.0, ..pen } };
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
        let (mut x, mut row) = (0.0, 0);
        let mut bottom = top;
        for (i, setting) in self.settings.iter().enumerate() {
            let width_of = |text: &str| (pen.width(text) + 12.0).min(ROOM);
            if x + width_of(setting) > ROOM && row + 1 < CHIP_ROWS_MAX {
                (x, row) = (0.0, row + 1);
            }
            let (left, more) = (self.settings.len() - i, width_of("+99") + 6.0);
            let kept = if left > 1 && row + 1 == CHIP_ROWS_MAX { more } else { 0.0 };
            let is_full = x + width_of(setting) + kept > ROOM;
            let text = if is_full { &format!("+{left}") } else { setting };
            let (y, width) = (top + row as f64 * 28.0, width_of(text));
            let chip = Rect { x: MARGIN + x, y, width, height: 24.0 };
            *out += &rounded("f-chip", chip, 6.0);
            *out += &fitted(pen, (chip.x + width / 2.0, y + 17.0), width, text);
            (x, bottom) = (x + width + 6.0, chip.bottom());
            if is_full {
                break;
            }
        }
        bottom
    }

    /// The whole document. The rules of `picture/style.css` hold in `own`, and not in `other`.
    pub(crate) fn document(
        &self,
        (sheet, size): (Sheet, (f64, f64)),
        about: &str,
        own: &str,
        other: &str,
    ) -> String {
        let (width, height) = (sheet.width, Num(f64::from(sheet.width) * size.1 / size.0));
        let verdict = self.verdict.iter().map(|(sentence, _)| sentence.as_str());
        let setup = format!("{}: {}.", self.release, self.settings.join(", "));
        let description = verdict.chain([setup.as_str(), about]).collect::<Vec<_>>().join(" ");
        let (page_width, page_height) = (Num(size.0), Num(size.1));
        format!(
            "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"hwc\" width=\"{width}\" \
             height=\"{height}\" viewBox=\"0 0 {page_width} {page_height}\" role=\"img\" \
             lang=\"{}\">\n<title>{}</title>\n<desc>{}</desc>\n<style>\n{}</style>\n\
             <g class=\"hwf\" font-size=\"12\">\n{}\n{own}</g>\n{other}</svg>\n",
            sheet.language.tag(),
            Escaped(&self.title),
            Escaped(&description),
            cluster::rules(sheet.theme()),
            rounded("f-ground", Rect { width: size.0, height: size.1, ..Rect::default() }, 0.0),
        )
    }
}
