//! The charts of a cluster's logs. They take the same messages and queries as those of a run.

use crate::fragment;
use highwater_chart::{Chart, Options, time_of_day};
use highwater_incident::Incident;
use highwater_protocol::{Micros, PartitionId, Time};
use highwater_web_messages::msg::{Msg, SPEED_ONE, Step};
use highwater_web_messages::view::{
    ChartPoint, Drawing, Page, Query, Readout, ShownRun, Size, View,
};
use highwater_web_messages::window::{Span, fitted};
use highwater_web_messages::wire::{Request, Response};
use highwater_words::{Lang, texts};

/// An event is shown with so much time before and after it.
const AROUND: Micros = Micros::from_secs(20);

pub struct Charted {
    incident: Incident,
    lang: Lang,
    partition: String,
    /// The times of the events, ascending.
    events: Vec<Time>,
    whole: Span,
    /// `None` for the whole.
    window: Option<Span>,
    time: Time,
    drawn: Option<((String, Span, Size), Chart, Drawing)>,
    /// Each query with its number and its last answer.
    watched: Vec<(u32, Query, Option<View>)>,
    handled: u32,
}

impl Charted {
    pub(crate) fn new(
        incident: Incident,
        partition: String,
        events: Vec<Time>,
        lang: Lang,
    ) -> Charted {
        let charts = incident.charts();
        let (whole, window) = ((charts.after_start(Time::ZERO), charts.last()), charts.window());
        let (time, window) = (window.0, Some(window).filter(|window| *window != whole));
        let (drawn, watched, handled) = (None, Vec::new(), 0);
        Charted { incident, lang, partition, events, whole, window, time, drawn, watched, handled }
    }

    pub fn hear(&mut self, requests: Vec<Request>) -> Response {
        for request in requests {
            match request {
                Request::Msg(msg) => {
                    self.handled += u32::from(msg.is_awaited());
                    self.handle(msg);
                }
                Request::Watch(number, query) => self.watched.push((number, query, None)),
                Request::Unwatch(number) => self.watched.retain(|(own, ..)| *own != number),
                _ => {}
            }
        }
        let (mut watched, mut views) = (std::mem::take(&mut self.watched), Vec::new());
        for (number, query, last) in &mut watched {
            // A replay takes long, and doesn't change.
            let view = (last.is_none() || *query != Query::Replay).then(|| self.answer(query));
            if let Some(view) = view.filter(|view| last.as_ref() != Some(view)) {
                views.push((*number, last.insert(view).clone()));
            }
        }
        self.watched = watched;
        Response { handled: self.handled, views, ..Response::default() }
    }

    fn window(&self) -> Span {
        self.window.unwrap_or(self.whole)
    }

    fn handle(&mut self, msg: Msg) {
        match msg {
            Msg::Seek(time) => self.seek(time),
            Msg::Step(step) => self.seek(self.after(step)),
            Msg::Window(change) => {
                self.window = change.applied(self.window(), self.time, self.whole);
                self.time = self.time.clamp(self.window().0, self.window().1);
            }
            Msg::PartitionNamed(name) => self.choose(name),
            Msg::Moment(time, partition) => {
                partition.into_iter().for_each(|name| self.choose(name));
                self.window =
                    fitted(time.0 as f64 - AROUND.0 as f64, 2.0 * AROUND.0 as f64, self.whole);
                self.seek(time);
            }
            _ => {}
        }
    }

    fn choose(&mut self, partition: String) {
        if self.incident.charts().partitions().contains(&partition) {
            self.partition = partition;
        }
    }

    /// The window follows the instant.
    fn seek(&mut self, time: Time) {
        let (from, to) = self.window();
        self.time = time.clamp(self.whole.0, self.whole.1);
        if !(from..=to).contains(&self.time) {
            let length = to.since(from).0 as f64;
            self.window = fitted(self.time.0 as f64 - length / 2.0, length, self.whole);
        }
    }

    fn after(&self, step: Step) -> Time {
        let (mut events, (first, last)) = (self.events.iter().copied(), self.whole);
        match step {
            Step::PreviousEvent | Step::Message(false) => {
                events.rfind(|time| *time < self.time).unwrap_or(first)
            }
            Step::NextEvent | Step::Message(true) => {
                events.find(|time| *time > self.time).unwrap_or(last)
            }
            Step::By(micros) => Time(self.time.0.saturating_add_signed(micros)),
            Step::Start => first,
            Step::End => last,
        }
    }

    fn answer(&mut self, query: &Query) -> View {
        let view = match query {
            Query::Page => Some(self.page()),
            Query::Charts(size) => {
                self.draw(*size).map(|(_, drawing)| View::Charts(drawing.clone()))
            }
            Query::Readout(size, point) => self.readout(*size, *point).map(View::Readout),
            Query::Picture(..) => self
                .draw((Options::default().width, None))
                .map(|(_, it)| View::Picture(it.svg.clone())),
            Query::Replay => self
                .incident
                .replay(self.lang)
                .and_then(|it| fragment(&it.script))
                .map(View::Replay),
            _ => None,
        };
        view.unwrap_or_default()
    }

    fn page(&self) -> View {
        let run = ShownRun {
            time: self.time,
            clock: Some(time_of_day(self.time, 1_000)),
            end: self.whole.1,
            speed: SPEED_ONE,
            zoomed: self.window.is_some(),
            ..ShownRun::default()
        };
        View::Page(Box::new(Page {
            name: self.partition.clone().into(),
            run: Some(run),
            ..Page::default()
        }))
    }

    fn draw(&mut self, size: Size) -> Option<(&Chart, &Drawing)> {
        let wanted = (self.partition.clone(), self.window(), size);
        if size.0 > 0 && self.drawn.as_ref().is_none_or(|(subject, ..)| *subject != wanted) {
            let (id, window, charts) =
                ("incident".to_owned(), Some(wanted.1), self.incident.charts());
            let options = Options {
                width: size.0,
                height_wanted: size.1,
                window,
                language: self.lang,
                id,
                ..Options::default()
            };
            let (picture, names) =
                (charts.picture(Some(&self.partition), &options)?, charts.names(&self.partition));
            let name = |id: PartitionId| names[usize::from(id.0)].clone();
            let drawing = Drawing::of(&picture, self.partition.clone(), name);
            self.drawn = Some((wanted, picture, drawing));
        }
        self.drawn.as_ref().filter(|_| size.0 > 0).map(|(_, picture, drawing)| (picture, drawing))
    }

    fn readout(&mut self, size: Size, point: ChartPoint) -> Option<Readout> {
        let (shown, t) = (self.time, texts(self.lang));
        let (picture, _) = self.draw(size)?;
        let (time, across) = match point {
            ChartPoint::Under(x, _) => (picture.axis.time_at(x), x),
            ChartPoint::Shown(_) => (shown, picture.axis.x_of(shown)),
        };
        let note = point.y().and_then(|y| picture.note_at(across, y)).map(str::to_owned);
        let unknown = || t.chart.unknown.to_owned();
        let [leader, isr] = match self.incident.charts().state_at(&self.partition, time) {
            Some((leader, isr)) => [
                leader.map_or(t.page.no_leader.to_owned(), |id| t.page.broker(&id.to_string())),
                format!("{isr:?}"),
            ],
            None => [unknown(), unknown()],
        };
        let (when, replicas, more) = (time_of_day(time, 1_000), Vec::new(), Vec::new());
        Some(Readout { time, when, note, leader, isr, committed: unknown(), replicas, more })
    }
}
