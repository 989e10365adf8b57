//! The cluster as an SVG that plays by itself, without scripts: SMIL, in a loop.
//!
//! The frames are those of the page. Each element is written once, with the times at which it is
//! shown. Below them lies a still, for readers who ask for less motion and for programs that don't
//! animate.

mod timeline;

use crate::cover::{Cover, HEIGHT, MARGIN, Sheet, WIDTH};
use crate::picture::draw::Token;
use crate::picture::layout::Layout;
use crate::picture::moments::Gravity;
use crate::picture::pace::SECOND;
use crate::picture::sketch::{Layer, Pen, path, rounded};
use crate::picture::trips::Trip;

use crate::picture::{Flow, Motion};
use crate::scale::TimeAxis;
use crate::scene::{Anchor, Rect};
use crate::svg::Num;
use highwater_protocol::{Micros, Time};
use highwater_sim::Run;
use std::collections::BTreeMap;
use timeline::{Timeline, Wall};

/// From one frame to the next. What travels moves smoothly in between.
const FRAME: Wall = 160_000;
/// How long the end is shown before the loop begins again.
const HOLD: Wall = 3 * SECOND;
/// Further messages are left out.
const TRIPS_MAX: usize = 200;
/// A README shows the file smaller than it is, so the picture is enlarged where it has the room.
const ZOOM: f64 = 1.2;
/// The middle of the progress track.
const TRACK: f64 = HEIGHT - 24.0;

/// An SVG document that plays a window of the run, or all of it, in less than a minute.
pub fn animation(
    (flow, run): (&Flow, &Run),
    window: Option<(Time, Time)>,
    cover: &Cover,
    sheet: Sheet,
) -> String {
    let (from, to) = window.unwrap_or((Time::ZERO, run.now()));
    let (heading, top) = cover.heading();
    let stage = Rect::from_edges(MARGIN / 2.0, top + 6.0, WIDTH - MARGIN / 2.0, TRACK - 18.0);
    let is_small =
        f64::from(flow.captioned_height(run, (stage.width / ZOOM) as u32)) * ZOOM <= stage.height;
    let zoom = if is_small { ZOOM } else { 1.0 };
    let layout =
        flow.sheet_layout(run, ((stage.width / zoom).floor(), (stage.height / zoom).floor()));
    let place = format!("translate({} {}) scale({})", Num(stage.x), Num(stage.y), Num(zoom));
    let axis = TimeAxis { from, to: to.max(from + Micros(1)), x0: 90.0, x1: WIDTH - 110.0 };
    let timeline = Timeline::new(flow, run, (from, to));

    let telling = flow.telling((from, to));
    let still = flow.draw(run, &layout, (telling, &Motion::Paused), true);
    let mut out = format!("{heading}<g transform=\"{place}\">\n{}</g>\n", still.sketch.markup());
    out += &track(flow, &axis, axis.x_of(telling), "");

    out += "<style>@media (prefers-reduced-motion:reduce){.f-film{display:none}}</style>\n";
    out += "<g class=\"f-film\"><g opacity=\"0\"><set attributeName=\"opacity\" to=\"1\"/>\n";
    out += &format!(
        "<set id=\"loop\" attributeName=\"visibility\" to=\"visible\" begin=\"0s;loop.end\" \
         dur=\"{}\"/>\n",
        seconds(timeline.length() + HOLD)
    );
    out += &rounded("f-ground", Rect::from_edges(0.0, stage.y, WIDTH, HEIGHT), 0.0);
    let film = Film::shoot(flow, run, &layout, &timeline);
    out += &format!("<g transform=\"{place}\">\n{}</g>\n", film.markup(&timeline));
    let played = timeline.keys().map(|(wall, time)| (wall, axis.x_of(time)));
    out += &track(flow, &axis, axis.x0, &animate("x2", played.collect()));
    out += "</g></g>\n";
    cover.document(sheet, &still.said.join(" "), &out, "")
}

/// The run from left to right, with its turning points, played up to `x`.
fn track(flow: &Flow, axis: &TimeAxis, x: f64, animation: &str) -> String {
    let (left, y) = (Num(axis.x0), Num(TRACK));
    let mut out = path("f-rail", (axis.x0, TRACK), &format!("H{}", Num(axis.x1)));
    let ends = format!("x1=\"{left}\" x2=\"{}\" y1=\"{y}\" y2=\"{y}\"", Num(x));
    out += &format!("<line class=\"f-played\" {ends}>{animation}</line>\n");
    let mut marks: BTreeMap<i64, Gravity> = BTreeMap::new();
    for moment in flow.moments.iter().filter(|it| (axis.from..=axis.to).contains(&it.time)) {
        let gravest = marks.entry((axis.x_of(moment.time) / 4.0).round() as i64);
        gravest.and_modify(|it| *it = moment.gravity.max(*it)).or_insert(moment.gravity);
    }
    for (place, gravity) in marks {
        let class = if gravity >= Gravity::Failure { "f-sign f-bad" } else { "f-sign f-muted" };
        out += &path(class, (place as f64 * 4.0, TRACK - 9.0), "v18");
    }
    let pen = Pen { size: 15.0, ..Pen::new("f-muted") };
    let label = |time: Time| {
        let seconds = format!("{:.3}", Num(time.0 as f64 / SECOND as f64));
        format!("{} s", seconds.trim_end_matches('0').trim_end_matches('.'))
    };
    let first = pen.anchored(Anchor::End);
    out += &first.write((axis.x0 - 12.0, TRACK + 5.0), &label(axis.from));
    out + &pen.write((axis.x1 + 12.0, TRACK + 5.0), &label(axis.to)) + "\n"
}

/// From when to when something is shown.
type Showings = Vec<(Wall, Wall)>;

#[derive(Default)]
struct Film {
    elements: BTreeMap<(Layer, String), Showings>,
    /// Each with the times between which it has that way and look.
    tokens: Vec<(Token, (Time, Time))>,
}

impl Film {
    fn shoot(flow: &Flow, run: &Run, layout: &Layout, timeline: &Timeline) -> Film {
        let mut film = Film::default();
        let mut time = timeline.start();
        while let Some(leg) = timeline.leg_at(time) {
            let motion = Motion::Playing(leg.pace.clone());
            let mut next = leg.to.min(time + Micros((leg.pace.rate * FRAME / SECOND).max(1)));
            let turn = flow.moments.iter().map(|it| it.time).find(|turn| *turn > time);
            next = turn.filter(|_| leg.pace.rate <= SECOND).map_or(next, |turn| next.min(turn));
            let drawing = flow.draw(run, layout, (time, &motion), film.tokens.len() >= TRIPS_MAX);
            // A log grows just when the records arrive.
            next = drawing.tokens.iter().fold(next, |next, own| next.min(own.trip.stops[1].0));
            drawing.tokens.into_iter().for_each(|token| film.keep(token, (time, next)));
            film.show(drawing.sketch.elements, (timeline.wall(time), timeline.wall(next)));
            time = next;
        }
        let last = flow.draw(run, layout, (time, &Motion::Paused), true).sketch.elements;
        film.show(last, (timeline.length(), timeline.length() + HOLD));
        film
    }

    /// Adds a token, or makes it last longer.
    fn keep(&mut self, token: Token, (from, to): (Time, Time)) {
        let name = |trip: &Trip| (trip.kind, trip.request, trip.sent());
        let is_same = |own: &Token| {
            (name(&own.trip), own.way, &own.markup) == (name(&token.trip), token.way, &token.markup)
        };
        match self.tokens.iter_mut().find(|(own, shown)| shown.1 == from && is_same(own)) {
            Some((_, shown)) => shown.1 = to,
            None => self.tokens.push((token, (from, to))),
        }
    }

    fn show(&mut self, elements: Vec<(Layer, String)>, (from, to): (Wall, Wall)) {
        for element in elements.into_iter().filter(|own| from < to && own.0 != Layer::Marks) {
            let showings = self.elements.entry(element).or_default();
            match showings.last_mut() {
                Some((_, end)) if *end >= from => *end = to,
                _ => showings.push((from, to)),
            }
        }
    }

    fn markup(&self, timeline: &Timeline) -> String {
        let mut groups: BTreeMap<(Layer, &Showings), String> = BTreeMap::new();
        for ((layer, element), showings) in &self.elements {
            *groups.entry((*layer, showings)).or_default() += element;
        }
        let still = groups.iter().map(|((_, showings), elements)| shown(showings, elements));
        still
            .chain(self.tokens.iter().map(|(token, times)| travel(timeline, token, *times)))
            .collect()
    }
}

fn travel(timeline: &Timeline, token: &Token, (from, to): (Time, Time)) -> String {
    let (trip, [start, end]) = (&token.trip, token.way);
    let way = format!("M{} {}L{} {}", Num(start.0), Num(start.1), Num(end.0), Num(end.1));
    let (first, last) = (timeline.wall(from), timeline.wall(to));
    if first == last {
        return String::new();
    }
    let stop = trip.stops[1].0.clamp(from, to);
    let turns = timeline.keys().map(|(_, time)| time).filter(|time| from < *time && *time < stop);
    let times: Vec<Time> = [from].into_iter().chain(turns).chain([stop, to]).collect();
    let list = |of: &dyn Fn(Time) -> f64| {
        times.iter().map(|time| format!("{:.3}", Num(of(*time)))).collect::<Vec<_>>().join(";")
    };
    let points = list(&|time| trip.share_at(time));
    let keys = list(&|time| (timeline.wall(time) - first) as f64 / (last - first) as f64);
    let motion = format!(
        "<animateMotion path=\"{way}\" calcMode=\"linear\" keyPoints=\"{points}\" \
         keyTimes=\"{keys}\" begin=\"loop.begin+{}\" dur=\"{}\"/>",
        seconds(first),
        seconds(last - first),
    );
    shown(&[(first, last)], &(motion + &token.markup))
}

fn shown(showings: &[(Wall, Wall)], elements: &str) -> String {
    let mut out = String::from("<g display=\"none\">");
    for (from, to) in showings {
        let (begin, length) = (seconds(*from), seconds(to - from));
        out += &format!(
            "<set attributeName=\"display\" to=\"inline\" begin=\"loop.begin+{begin}\" \
             dur=\"{length}\"/>"
        );
    }
    out + elements + "</g>\n"
}

/// Moves an attribute evenly from each value to the next.
fn animate(attribute: &str, keys: Vec<(Wall, f64)>) -> String {
    let length = keys.last().map_or(0, |(wall, _)| *wall).max(1);
    let times = keys.iter().map(|(wall, _)| format!("{:.4}", Num(*wall as f64 / length as f64)));
    let values = keys.iter().map(|(_, value)| Num(*value).to_string());
    format!(
        "<animate attributeName=\"{attribute}\" values=\"{}\" keyTimes=\"{}\" \
         begin=\"loop.begin\" dur=\"{}\" fill=\"freeze\"/>",
        values.collect::<Vec<_>>().join(";"),
        times.collect::<Vec<_>>().join(";"),
        seconds(length),
    )
}

fn seconds(wall: Wall) -> String {
    format!("{:.2}s", Num(wall as f64 / SECOND as f64))
}
