//! A card that plays: from stop to stop, with time to read at each.

use super::{Poster, texts};
use highwater_explain::tour::{LEG_MAX, Stop, reading_time};
use highwater_protocol::{Micros, Time};

/// How long a frame stays while the clock moves.
const FRAME: Micros = Micros::from_millis(100);
/// The most frames in which the clock moves. They decide the size of the file.
const MOVING_MAX: u64 = 90;
/// How long the first frame and the last one stay.
const REST: Micros = Micros::from_secs(2);

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FilmFrame {
    /// All frames of a film have the same size.
    pub svg: String,
    pub stays: Micros,
}

impl Poster<'_> {
    /// Plays the window, and stops at the notes, or else at `steps`. Programs that don't animate
    /// show the first frame, so that is of the instant `first`.
    pub fn film(&self, first: Time, steps: &[Stop]) -> Vec<FilmFrame> {
        let (start, end) = self.card.window();
        let notes = &self.card.texts.notes;
        let all = if notes.is_empty() { steps } else { notes };
        let stops = Vec::from_iter(all.iter().filter(|stop| (start..=end).contains(&stop.time)));
        let room = stops.iter().map(|stop| texts::told(Some(stop), 0.0).1).fold(0.0, f64::max);
        let frame = |time: Time, moving: Micros| {
            let stop = stops.iter().copied().find(|stop| stop.time == time);
            let stays = stop.map_or(moving, |stop| reading_time(&stop.text).max(REST));
            FilmFrame { svg: self.draw(time, &|top| texts::told(stop, top).0, room), stays }
        };
        let mut frames = vec![frame(first, REST)];
        let times = instants(start, stops.iter().map(|stop| stop.time).chain([end]).collect());
        frames.extend(times.into_iter().map(|it| frame(it, if it == end { REST } else { FRAME })));
        frames
    }
}

/// The start, and the instants on the way to each goal in turn.
fn instants(start: Time, goals: Vec<Time>) -> Vec<Time> {
    let most = (LEG_MAX.0 / FRAME.0).min(MOVING_MAX / goals.len() as u64).max(1);
    let (mut times, mut from) = (vec![start], start);
    for goal in goals {
        let way = goal.since(from).0;
        let count = way.div_ceil(FRAME.0).min(most);
        // The clock's digits are easier to read at whole tenths.
        let unit = if way >= count * FRAME.0 { FRAME.0 } else { 1_000 };
        let between = (1..count).map(|step| Time((from.0 + way / count * step) / unit * unit));
        times.extend(between.filter(|time| *time > from).chain([goal]));
        from = goal;
    }
    times.dedup();
    times
}
