//! One instant as SVG: the boxes, the links, and what is under way on them.

use super::Flow;
use super::layout::{Layout, Needs};
use super::pace::{Pace, SECOND};
use super::parts::Part;
use super::scene::{Node, Party, Scene, Target};
use super::sketch::{Layer, Pen, Sketch, path, rounded};
use super::trips::{Kind, Trip};
use super::ways::Way;
use crate::names::Names;
use crate::palette::slot;
use crate::readout::{Readout, readout};
use crate::scene::{Anchor, Glyph, Rect};
use crate::svg::{Escaped, Num};
use crate::words::listed;
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{Micros, NodeId, PartitionId, Time};
use highwater_sim::probe::Probe;
use highwater_sim::{Process, Run};
use highwater_words::count;
use std::rc::Rc;

/// How far a trail's dashes move in a second, and their distance in `style.css`.
pub(crate) const DASH_SPEED: u64 = 70;
const DASH_PERIOD: u64 = 14;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Motion {
    /// The clock stands: every message is drawn where it is.
    Paused,
    /// Messages are drawn if they take long enough to be seen.
    Playing(Pace),
}

impl Motion {
    /// The least time of the run that a reader can see.
    pub(super) fn glimpse(&self) -> Micros {
        match self {
            Motion::Paused => Micros::ZERO,
            Motion::Playing(pace) => pace.glimpse(),
        }
    }
}

/// What the parts of a drawing share.
pub(super) struct Drawer<'a> {
    pub flow: &'a Flow,
    pub run: &'a Run,
    pub layout: &'a Layout,
    pub probe: &'a Probe<'a>,
    pub motion: &'a Motion,
    pub now: Readout,
    pub sketch: Sketch,
    pub said: Vec<String>,
    pub waits: Vec<highwater_sim::waits::Wait>,
    pub scene: Scene,
}

/// All of an instant but what is under way.
pub(crate) struct Drawing {
    pub sketch: Sketch,
    /// What was drawn, in sentences.
    pub description: String,
    scene: Scene,
}

impl Flow {
    /// The cluster at an instant, in a size in CSS pixels: an `<svg>` element for a page that has
    /// the rules of `picture/style.css`. Nothing travels in a picture that is `still`.
    pub fn picture(
        &self,
        run: &Run,
        time: Time,
        size: (u32, u32),
        motion: &Motion,
        still: bool,
    ) -> String {
        self.compose((run, time), size, (motion, still), true).svg
    }

    /// Internal: the same without a caption, and with what can be clicked.
    #[doc(hidden)]
    pub fn scene(
        &self,
        run: &Run,
        time: Time,
        size: (u32, u32),
        motion: &Motion,
        still: bool,
    ) -> Scene {
        self.compose((run, time), size, (motion, still), false)
    }

    /// The height that suits a picture of this width.
    pub(crate) fn natural_height(&self, run: &Run, width: u32) -> u32 {
        Layout::natural_height(width.into(), &self.cast, self.needs(run, true)) as u32
    }

    fn compose(
        &self,
        (run, time): (&Run, Time),
        (width, height): (u32, u32),
        (motion, still): (&Motion, bool),
        has_caption: bool,
    ) -> Scene {
        let size = (width.max(1).into(), height.max(1).into());
        let layout = Layout::new(size, &self.cast, self.needs(run, has_caption));
        let Drawing { sketch, description, scene } = self.draw(run, &layout, time, motion);
        let usual = if let Motion::Playing(pace) = motion { pace.usual } else { SECOND };
        let tenths = time.0 * DASH_SPEED * 10 / usual.max(SECOND) % (DASH_PERIOD * 10);
        let mut body = sketch.markup(if still { 0.0 } else { tenths as f64 / 10.0 });
        for (trip, way) in self.under_way(run, &layout, time, motion).iter().filter(|_| !still) {
            let ((mut x, y), label) = (way.at(trip.share_at(time)), self.numbers(run, trip));
            if let Some(label) = &label {
                let half = Pen::new("").bold(11.0).width(label) / 2.0 + 6.0;
                x = x.min(layout.width - half).max(half);
            }
            let at = format!("translate({} {})", Num(x), Num(y));
            let token = self.token(trip, label);
            body += &format!("<g class=\"f-trip\" transform=\"{at}\">{token}</g>\n");
        }
        let svg = format!(
            "<svg class=\"hwf\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {} {}\" \
             font-size=\"12\" role=\"img\" aria-label=\"{}\">\n{body}</svg>",
            Num(layout.width),
            Num(layout.height),
            Escaped(&description),
        );
        Scene { svg, ..scene }
    }

    fn needs(&self, run: &Run, has_caption: bool) -> Needs {
        let has_quorum = run.schedule().voters.len() > 1;
        Needs {
            grid: self.grid.as_ref().map(|grid| grid.heights()),
            has_caption,
            // Chosen parts keep their places, whatever a control changes.
            has_tray: self.losses.end().is_some() || !self.parts.is_whole(),
            parts: self.parts,
            has_quorum,
        }
    }

    /// That of a picture with a caption.
    pub(crate) fn layout(&self, run: &Run, size: (f64, f64)) -> Layout {
        Layout::new(size, &self.cast, self.needs(run, true))
    }

    pub(crate) fn draw(&self, run: &Run, layout: &Layout, time: Time, motion: &Motion) -> Drawing {
        let now = readout(run.history(), self.partition, time).expect("it was made of this run");
        let trips = self.trips(run, time);
        run.probe(time, |probe| {
            let (sketch, said, scene, waits) = Default::default();
            let mut drawer =
                Drawer { flow: self, run, layout, probe, motion, now, sketch, said, scene, waits };
            if self.parts.has(Part::Details) {
                drawer.waits = drawer.chains();
            }
            drawer.caption();
            drawer.program();
            drawer.producers();
            match &self.grid {
                Some(grid) => drawer.grid(grid),
                None => {
                    drawer.zones();
                    drawer.replicas();
                }
            }
            drawer.controllers();
            drawer.readers();
            drawer.links(&trips);
            drawer.wait_lines();
            drawer.tray();
            let Drawer { sketch, said, scene, .. } = drawer;
            Drawing { sketch, description: said.join(" "), scene }
        })
    }

    /// The picture of the whole cluster shows no messages.
    fn trips(&self, run: &Run, time: Time) -> Rc<[Trip]> {
        if self.grid.is_some() { Rc::default() } else { self.traffic.around(run, time) }
    }

    pub(crate) fn under_way(
        &self,
        run: &Run,
        layout: &Layout,
        time: Time,
        motion: &Motion,
    ) -> Vec<(Trip, Way)> {
        let is_shown = |trip: &Trip| {
            self.parts.has(part_of(trip.kind))
                && trip.sent() < time
                && time < trip.ended
                && trip.ended.since(trip.sent()) >= motion.glimpse()
        };
        let trips = self.trips(run, time);
        let shown = trips.iter().cloned().chain(self.losses.falls()).filter(is_shown);
        shown.filter_map(|trip| layout.way(trip.from, trip.to).map(|way| (trip, way))).collect()
    }

    /// What travels, around the origin. Records have a label, or else their count.
    pub(crate) fn token(&self, trip: &Trip, label: Option<String>) -> String {
        let disk = |class: &str, radius: u8| format!("<circle class=\"{class}\" r=\"{radius}\"/>");
        let colour = match (trip.kind, trip.from, trip.to) {
            (Kind::Acknowledge, ..) => {
                return disk("f-token f-good", 9) + &path("f-tick", (-4.0, 0.0), "l3 3 5-6");
            }
            (Kind::Refuse, ..) => {
                return disk("f-token f-bad", 9)
                    + &path("f-tick", (0.0, 0.0), Glyph::Cross.outline());
            }
            (Kind::Confirm, Party::Broker(id), _) => {
                return disk(&format!("f-ask r{}", slot(id)), 5);
            }
            (Kind::Lose, ..) => "f-bad".to_owned(),
            (_, Party::Broker(id), _) | (.., Party::Broker(id)) => format!("r{}", slot(id)),
            _ => String::new(),
        };
        let text = label.unwrap_or_else(|| count(trip.count()));
        let on = format!("f-on {colour}");
        let pen = Pen::new(&on).bold(11.0).anchored(Anchor::Middle);
        let width = pen.width(&text) + 11.0;
        let rect = Rect { x: -width / 2.0, y: -9.5, width, height: 19.0 };
        rounded(&format!("f-token {colour}"), rect, 4.0) + &pen.write((0.0, 4.0), width, &text)
    }

    /// Among chosen parts, records travel with the numbers of their cells instead of their count.
    fn numbers(&self, run: &Run, trip: &Trip) -> Option<String> {
        let (first, last) = match trip.from {
            _ if self.parts.is_whole() || trip.kind == Kind::Lose => return None,
            Party::Broker(id) => run.probe(trip.sent(), |probe| {
                let number = |offset| Some(probe.record(id, self.partition, offset)?.first_value);
                number(trip.offsets.start).zip(number(trip.offsets.end - 1))
            })?,
            _ => {
                let (first, last) = trip.batch.first().zip(trip.batch.last())?;
                (
                    first.first_value,
                    last.slice(last.next_offset() - 1, last.next_offset()).first_value,
                )
            }
        };
        Some(if first == last { first.to_string() } else { format!("{first}–{last}") })
    }

    /// Internal: what a node is called, such as `broker 1`.
    #[doc(hidden)]
    pub fn name_of(&self, run: &Run, node: Node) -> String {
        let (names, words, schedule) = (super::names(run, self.lang), self.words(), run.schedule());
        match node {
            Node::Broker(id) => names.words.broker(&id.to_string()),
            Node::Controller(_) if !schedule.features.kraft => "ZooKeeper".to_owned(),
            Node::Controller(_) if schedule.voters.len() <= 1 => names.words.controller.to_owned(),
            Node::Controller(address) => {
                names.words.named_controller(&schedule.node_id(address).to_string())
            }
            Node::Rack(rack) => names.words.rack(schedule.rack_name(rack)),
            Node::Producer(index) => words.producer(names.producer(index.into())),
            Node::Consumer(index) => words.consumer(names.consumer(index.into())),
            Node::Group(index) => names.words.group(names.group(index.into())),
            Node::Link(one, other) => {
                words.link(&self.name_of_party(run, one), &self.name_of_party(run, other))
            }
            Node::NewGroup => words.new_group.to_owned(),
            Node::Send(index) => names.words.says(words.send_one, names.producer(index.into())),
            Node::Partition(id) => names.partition(id),
            Node::Log(id) | Node::Record(id, _) => {
                words.records_of(&self.name_of(run, Node::Broker(id)))
            }
            Node::Cluster => words.whole.to_owned(),
            Node::Program => highwater_words::texts(self.lang).why.program(names.program()),
        }
    }

    pub(super) fn name_of_party(&self, run: &Run, party: Party) -> String {
        match node_of(run, party) {
            Node::Controller(_) if run.schedule().features.kraft => {
                self.words().the_controller.to_owned()
            }
            node => self.name_of(run, node),
        }
    }
}

fn part_of(kind: Kind) -> Part {
    match kind {
        Kind::Send | Kind::Copy | Kind::Read => Part::Brokers,
        Kind::Confirm => Part::Fetches,
        Kind::Acknowledge | Kind::Refuse => Part::Acks,
        Kind::Lose => Part::Lost,
    }
}

fn node_of(run: &Run, party: Party) -> Node {
    match party {
        Party::Producer(index) => Node::Producer(index),
        Party::Broker(id) => Node::Broker(id),
        Party::Consumer(index) => Node::Consumer(index),
        Party::Program => Node::Program,
        Party::Controller | Party::Tray => Node::Controller(run.schedule().controller),
    }
}

impl<'a> Drawer<'a> {
    pub fn names(&self) -> Names<'a> {
        super::names(self.run, self.flow.lang)
    }

    /// That of the partition, or of the whole cluster.
    pub fn name(&self) -> String {
        let is_whole = self.flow.grid.is_some();
        self.flow.name_of(
            self.run,
            if is_whole { Node::Cluster } else { Node::Partition(self.flow.partition) },
        )
    }

    /// A partition as the controller has it; `None` before it exists.
    pub fn registration(&self, id: PartitionId) -> Option<&'a PartitionRegistration> {
        Some(&self.run.history().partition(id)?.changes_until(self.now.time).last()?.2.registration)
    }

    pub fn leader_of(&self, id: PartitionId) -> Option<NodeId> {
        self.registration(id)?.leader
    }

    pub fn say(&mut self, name: &str, parts: &[String]) {
        let parts = parts.iter().filter(|part| !part.is_empty()).cloned();
        let text = parts.reduce(|one, other| listed(self.names().words, one, other));
        self.said.push(self.flow.words().said(name, &text.unwrap_or_default()));
    }

    /// Adds the box of a node, which can be clicked within `rect`.
    pub fn node(&mut self, node: Node, rect: Rect, element: String) {
        let element = self.marked(node, rect, element);
        self.sketch.add(Layer::Boxes, element);
    }

    /// The element with the node's marks. A page puts those on its own button instead.
    pub fn marked(&mut self, node: Node, rect: Rect, element: String) -> String {
        if !self.layout.has_caption {
            self.target(node, rect);
            return element;
        }
        let mut marks = format!(" data-node=\"{}\"", Escaped(&self.mark(node)));
        let state = self.state_mark(node);
        if !state.is_empty() {
            marks += &format!(" data-state=\"{state}\"");
        }
        element.replacen("/>", &(marks + "/>"), 1)
    }

    pub fn target(&mut self, node: Node, rect: Rect) {
        self.scene.targets.push(self.new_target(node, rect));
    }

    pub fn new_target(&self, node: Node, rect: Rect) -> Target {
        let [x, y, width, height] =
            [rect.x, rect.y, rect.width, rect.height].map(|it| it * self.layout.scale);
        let (mark, name) = (self.mark(node), self.flow.name_of(self.run, node));
        let (rect, state) = (Rect { x, y, width, height }, self.state_mark(node));
        Target { node, mark, name, rect, state, parts: Vec::new() }
    }

    fn state_mark(&self, node: Node) -> &'static str {
        let process = match node {
            Node::Broker(id) | Node::Controller(id) => self.probe.process(id),
            Node::Producer(index) => self.probe.process(self.run.producer_node(index.into())),
            Node::Consumer(index) => self.probe.process(self.run.consumer_node(index.into())),
            Node::Rack(rack) if self.is_rack_down(rack) => Process::Down,
            _ => Process::Running,
        };
        match process {
            Process::Down => "down",
            Process::Paused => "paused",
            _ => "",
        }
    }

    fn mark(&self, node: Node) -> String {
        let (names, schedule) = (self.names(), self.run.schedule());
        match node {
            Node::Broker(id) => format!("broker-{id}"),
            Node::Controller(_) if !schedule.features.kraft => "zookeeper".to_owned(),
            Node::Controller(address) => format!("controller-{}", schedule.node_id(address)),
            Node::Rack(rack) => format!("rack-{}", schedule.rack_name(rack)),
            Node::Producer(index) => format!("producer-{}", names.producer(index.into())),
            Node::Consumer(index) => format!("consumer-{}", names.consumer(index.into())),
            Node::Group(index) => format!("group-{}", names.group(index.into())),
            Node::Link(one, other) => {
                let [one, other] = [one, other].map(|party| self.mark(node_of(self.run, party)));
                format!("link-{one}-{other}")
            }
            Node::NewGroup => "new-group".to_owned(),
            Node::Send(index) => format!("send-{}", names.producer(index.into())),
            Node::Partition(id) => format!("partition-{}", names.partition(id)),
            Node::Log(id) | Node::Record(id, _) => format!("log-{id}"),
            Node::Cluster => "cluster".to_owned(),
            Node::Program => format!("program-{}", names.program()),
        }
    }
}
