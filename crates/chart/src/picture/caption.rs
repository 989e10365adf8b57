//! The line above the picture: what is happening, and how fast the clock goes.

use super::ClusterPicture;
use super::moments::Gravity;
use super::pace::{Motion, Reason, SECOND};
use super::rendered::Caption;
use super::sketch::Pen;
use super::trips::Kind;
use crate::severity::Severity;
use crate::svg::Num;
use crate::words::listed;
use highwater_protocol::{Micros, Time};
use highwater_words::{Wordings, count};

/// For so long, a turning point matters more to the caption than a followed record.
const NEWS: Micros = Micros::from_millis(500);
/// Turning points that are closer than this are told together, up to [`TOLD_MAX`] of them.
pub(super) const TOGETHER: Micros = Micros::from_millis(200);
pub(super) const TOLD_MAX: usize = 3;
/// How much text a page has room for, in CSS pixels.
const TWO_LINES: f64 = 760.0;

impl ClusterPicture {
    /// The caption, for a page that shows it by itself. Before anything has happened, its text is
    /// empty.
    pub fn caption(&self, time: Time, motion: &Motion) -> Caption {
        self.caption_within(time, motion, |text| Pen::new("").width(text) <= TWO_LINES)
    }

    /// With as many turning points as fit, and at least one.
    pub(crate) fn caption_within(
        &self,
        time: Time,
        motion: &Motion,
        fits: impl Fn(&str) -> bool,
    ) -> Caption {
        let mut all = (2..=TOLD_MAX).rev().map(|most| self.caption_of(time, motion, most));
        all.find(|it| fits(&it.text)).unwrap_or_else(|| self.caption_of(time, motion, 1))
    }

    /// `most` is the number of turning points to tell.
    fn caption_of(&self, time: Time, motion: &Motion, most: usize) -> Caption {
        let (words, chart) = (self.words(), highwater_words::chart(self.lang));
        let (rate, is_slowed, reasons) = match motion {
            Motion::Playing(pace) => (pace.rate, pace.rate < pace.usual, &pace.reasons[..]),
            Motion::Paused => (SECOND, false, &[][..]),
        };
        let speed = match (rate, is_slowed) {
            (..700_000, _) => words.slower(&roughly(SECOND, rate)),
            (_, true) => words.slowed.to_owned(),
            (1_500_000.., false) => words.faster(&roughly(rate, SECOND)),
            _ => String::new(),
        };
        // The first step names the record, and further ones refer to it.
        let worded = |(index, step): (usize, Wordings)| {
            if index == 0 { step.longest() } else { step.shortest() }.to_owned()
        };
        let steps =
            reasons.iter().filter_map(|reason| self.slowed_step(*reason)).enumerate().map(worded);
        let steps = steps.take(most).reduce(|one, other| listed(chart, one, other));
        let mut grave = self.moments.iter().filter(|it| it.gravity > Gravity::Note);
        let is_news = grave.any(|it| (it.time..it.time + NEWS).contains(&time));
        let (text, severity, is_step) = match (steps, self.latest(time, most)) {
            (Some(steps), _) if !is_news => (steps, Severity::Neutral, true),
            (_, Some((Gravity::Failure | Gravity::Loss, text))) => (text, Severity::Bad, false),
            (_, latest) => (latest.map(|it| it.1).unwrap_or_default(), Severity::Neutral, false),
        };
        Caption { text, severity, is_step, speed }
    }

    /// The last turning point, with the gravest of those right before it.
    pub(super) fn latest(&self, time: Time, most: usize) -> Option<(Gravity, String)> {
        let past = &self.moments[..self.moments.partition_point(|moment| moment.time <= time)];
        let last = past.last()?.time;
        let mut told: Vec<_> =
            past[past.partition_point(|it| it.time + TOGETHER < last)..].iter().collect();
        while told.len() > most {
            let least = (0..told.len()).min_by_key(|index| told[*index].gravity)?;
            told.remove(least);
        }
        let chart = highwater_words::chart(self.lang);
        let text = told.iter().map(|it| it.text.clone()).reduce(|a, b| listed(chart, a, b))?;
        // A fault has the instant of its line in the script, and an election that of the story.
        let main = told.iter().rev().max_by_key(|event| event.gravity)?;
        let time = if told[0].gravity == Gravity::Failure { told[0].time } else { main.time };
        let seconds = Num(time.0 as f64 / SECOND as f64);
        let when = match told[0].gravity {
            Gravity::Failure
                if told[0].time.0.is_multiple_of(1_000)
                    && !told[0].time.0.is_multiple_of(100_000) =>
            {
                format!("{} s", format!("{seconds:.3}").trim_end_matches('0'))
            }
            _ => format!("{seconds} s"),
        };
        Some((told.iter().map(|it| it.gravity).max()?, self.words().at(&when, &text)))
    }

    fn slowed_step(&self, reason: Reason) -> Option<Wordings> {
        let words = self.words();
        Some(match reason {
            Reason::Trip(Kind::Send) => words.step_send.into(),
            Reason::Trip(Kind::Copy) => words.step_copy.into(),
            Reason::Trip(Kind::Confirm) => words.step_confirm.into(),
            Reason::Commit => words.step_commit_wordings(),
            Reason::Trip(Kind::Acknowledge) => words.step_acknowledge_wordings(),
            Reason::Trip(Kind::Refuse) => words.step_refuse.into(),
            Reason::Trip(Kind::Read) => words.step_read_wordings(),
            Reason::Failure | Reason::Trip(_) => return None,
        })
    }

    /// The instants at which the caption has told all of some turning points that belong together.
    pub fn turning_points(&self) -> impl Iterator<Item = Time> {
        let groups = self.moments.chunk_by(|one, next| next.time <= one.time + TOGETHER);
        groups.map(|group| group[group.len() - 1].time)
    }

    /// The instant whose caption tells most of what happened after one time and up to another.
    pub fn news(&self, after: Time, until: Time) -> Option<Time> {
        let new = self.moments.iter().filter(|moment| after < moment.time && moment.time <= until);
        let gravest = new.max_by_key(|moment| moment.gravity)?.time;
        self.moments.iter().map(|moment| moment.time).rfind(|time| *time <= gravest + TOGETHER)
    }
}

/// A quotient, rounded to its first digit.
fn roughly(dividend: u64, divisor: u64) -> String {
    let quotient = ((dividend + divisor / 2) / divisor).max(1);
    let unit = 10_u64.pow(quotient.ilog10());
    count((quotient + unit / 2) / unit * unit)
}
