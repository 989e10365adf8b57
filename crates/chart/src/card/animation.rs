//! The verdict, the cluster and its charts as an SVG that plays by itself, without scripts: SMIL,
//! in a loop.
//!
//! The frames are those of the page. Each element is written once, with the times at which it is
//! shown. Readers who ask for less motion, and programs that don't animate, get a still.

mod stage;
mod timeline;

use super::Card;
use super::sheet::Sheet;
use crate::picture::draw::Token;
use crate::picture::pace::SECOND;
use crate::picture::sketch::Layer;
use crate::picture::trips::Trip;
use crate::picture::{ClusterPicture, Motion};
use crate::svg::{self, Num};
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Micros, Time};
use stage::{MARGIN, SIZE, Stage};
use std::collections::BTreeMap;
use timeline::{Timeline, Wall};

/// From one frame to the next. What travels moves smoothly in between.
const FRAME: Wall = 200_000;
/// How long the end is shown before the loop begins again.
const HOLD: Wall = 2 * SECOND;
/// Further messages are left out.
const TRIPS_MAX: usize = 200;

impl Card<'_> {
    /// An SVG document that plays the window in less than a minute, and is `width` pixels wide. It
    /// begins shortly before the first thing happens. `None` if the run has no partition.
    pub fn animation(&self, width: u32) -> Option<String> {
        let run = self.charts.run();
        let flow = &ClusterPicture::new(
            &self.charts.analysis,
            self.viewpoint.focus,
            self.viewpoint.language,
        )?;
        let (heading, top) = stage::heading(self);
        let stage = Stage::new(self, flow, top);
        let timeline = Timeline::new(flow, run, self.window());
        let telling = flow.telling(self.window());
        let still = stage.draw(telling, &Motion::Paused, true);
        let film = Film::shoot(&stage, &timeline);
        let axis = &stage.charts.axis;
        let moves = slide(timeline.keys().map(|(wall, time)| (wall, axis.x_of(time))).collect());
        let body = format!(
            "<style>@media (prefers-reduced-motion:reduce){{.f-film{{display:none}}\
             .f-still{{opacity:1!important}}}}</style>\n\
             <g transform=\"translate({} {})\">\n<g transform=\"translate(0 {})\">\n{}</g>\n\
             <g class=\"hwf\" font-size=\"12\">\n{}\
             <g class=\"f-still\"><set attributeName=\"opacity\" to=\"0\"/>\n{}{}</g>\n\
             <g class=\"f-film\" opacity=\"0\"><set attributeName=\"opacity\" to=\"1\"/>\n\
             <set id=\"loop\" attributeName=\"visibility\" to=\"visible\" begin=\"0s;loop.end\" \
             dur=\"{}\"/>\n{}{}</g></g></g>\n",
            Num(MARGIN),
            Num(top),
            Num(stage.charts_top),
            svg::render(&stage.charts, self.fixed_theme()),
            stage.clock_mask(),
            still.sketch.markup(),
            stage.clock(telling, &stage.reading(telling), ""),
            seconds(timeline.length() + HOLD),
            film.markup(&timeline),
            stage.clock(timeline.start(), &film.readings(), &moves),
        );
        let sheet = Sheet { size: SIZE, description: still.said.join(" "), heading, body };
        Some(self.document(&sheet, width))
    }
}

/// From when to when something is shown.
type Showings = Vec<(Wall, Wall)>;

#[derive(Default)]
struct Film {
    elements: BTreeMap<(Layer, String), Showings>,
    /// What the clock reads.
    readings: Vec<(String, (Wall, Wall))>,
    /// Each with the times between which it has that way and look.
    tokens: Vec<(Token, (Time, Time))>,
}

impl Film {
    fn shoot(stage: &Stage, timeline: &Timeline) -> Film {
        let mut film = Film::default();
        let mut time = timeline.start();
        while let Some(leg) = timeline.leg_at(time) {
            let motion = Motion::Playing(leg.pace.clone());
            let mut next = leg.to.min(time + Micros((leg.pace.rate * FRAME / SECOND).max(1)));
            let turn = stage.flow.moments.iter().map(|it| it.time).find(|turn| *turn > time);
            next = turn.filter(|_| leg.pace.rate <= SECOND).map_or(next, |turn| next.min(turn));
            let drawing = stage.draw(time, &motion, film.tokens.len() >= TRIPS_MAX);
            // A log grows just when the records arrive.
            next = drawing.tokens.iter().fold(next, |next, own| next.min(own.trip.stops[1].0));
            drawing.tokens.into_iter().for_each(|token| film.keep(token, (time, next)));
            let shown = (timeline.wall(time), timeline.wall(next));
            film.show(drawing.sketch.elements, stage.reading(time), shown);
            time = next;
        }
        let last = stage.draw(time, &Motion::Paused, true).sketch.elements;
        film.show(last, stage.reading(time), (timeline.length(), timeline.length() + HOLD));
        film
    }

    /// Adds a token, or makes it last longer.
    fn keep(&mut self, token: Token, (from, to): (Time, Time)) {
        let name = |trip: &Trip| (trip.kind, trip.request, trip.sent());
        let is_same = |own: &Token| {
            (name(&own.trip), &own.way, &own.markup)
                == (name(&token.trip), &token.way, &token.markup)
        };
        match self.tokens.iter_mut().find(|(own, shown)| shown.1 == from && is_same(own)) {
            Some((_, shown)) => shown.1 = to,
            None => self.tokens.push((token, (from, to))),
        }
    }

    fn show(&mut self, elements: Vec<(Layer, String)>, reading: String, (from, to): (Wall, Wall)) {
        if from == to {
            return;
        }
        match self.readings.last_mut() {
            Some((last, shown)) if *last == reading => shown.1 = to,
            _ => self.readings.push((reading, (from, to))),
        }
        for element in elements.into_iter().filter(|own| own.0 != Layer::Marks) {
            let showings = self.elements.entry(element).or_default();
            match showings.last_mut() {
                Some((_, end)) if *end >= from => *end = to,
                _ => showings.push((from, to)),
            }
        }
    }

    fn readings(&self) -> String {
        self.readings.iter().map(|(text, showing)| shown(&[*showing], text)).collect()
    }

    fn markup(&self, timeline: &Timeline) -> String {
        let mut groups: SortedMap<(Layer, &Showings), String> = SortedMap::new();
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
    let corners = token.way.iter().map(|(x, y)| format!("{} {}", Num(*x), Num(*y)));
    let (trip, way) = (&token.trip, format!("M{}", Vec::from_iter(corners).join("L")));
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

/// Moves its parent sideways, evenly from each place to the next.
fn slide(keys: Vec<(Wall, f64)>) -> String {
    let length = keys.last().map_or(0, |(wall, _)| *wall).max(1);
    let times = keys.iter().map(|(wall, _)| format!("{:.4}", Num(*wall as f64 / length as f64)));
    let values = keys.iter().map(|(_, value)| Num(*value).to_string());
    format!(
        "<animateTransform attributeName=\"transform\" type=\"translate\" values=\"{}\" \
         keyTimes=\"{}\" begin=\"loop.begin\" dur=\"{}\" fill=\"freeze\"/>",
        values.collect::<Vec<_>>().join(";"),
        times.collect::<Vec<_>>().join(";"),
        seconds(length),
    )
}

fn seconds(wall: Wall) -> String {
    format!("{:.2}s", Num(wall as f64 / SECOND as f64))
}
