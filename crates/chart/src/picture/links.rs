//! The links between the boxes: whether they are cut, slow or in use.

use super::draw::Drawer;
use super::scene::{Node, Party};
use super::sketch::{Layer, path, rounded};
use super::trips::{Kind, Trip};
use super::ways::Way;
use crate::palette::slot;
use crate::scene::{Glyph, Rect};
use highwater_protocol::NodeId;
use highwater_sim::Process;
use highwater_sim::probe::LinkState;

/// Where on its way a link has its sign. Links that begin together have parted there.
pub(super) const SIGN: f64 = 0.7;

impl Drawer<'_> {
    /// The links to and from the leader, and any other that records are on or have crossed lately.
    pub(super) fn links(&mut self, trips: &[Trip]) {
        let (flow, time) = (self.flow, self.now.time);
        let mut links: Vec<(Party, Party, Way, bool)> = Vec::new();
        let mut add = |from: Party, to: Party, is_busy: bool| {
            let Some(way) = self.layout.way(from, to) else { return };
            match links.iter_mut().find(|link| link.2 == way) {
                Some(link) => link.3 |= is_busy,
                None => links.push((from, to, way, is_busy)),
            }
        };
        if let Some(leader) = self.now.leader.map(Party::Broker) {
            let writers = flow.cast.writers.iter().filter(|it| it.elsewhere.is_none());
            writers.for_each(|it| add(Party::Producer(it.producer), leader, false));
            let assigned = self.now.replicas.iter().filter(|replica| replica.band.is_some());
            let others = assigned.map(|it| Party::Broker(it.broker)).filter(|it| *it != leader);
            let readers =
                flow.cast.readers.iter().map(|it| Party::Consumer(self.member_at_work(it)));
            others.chain(readers).for_each(|other| add(leader, other, false));
            let program = &self.run.history().program;
            if program.written.contains(&flow.partition) {
                add(Party::Program, leader, false);
            }
            if program.read.contains(&flow.partition) {
                add(leader, Party::Program, false);
            }
        }
        for trip in trips {
            let has_records = matches!(trip.kind, Kind::Send | Kind::Copy | Kind::Read);
            if has_records && trip.sent() <= time && time.since(trip.ended) < flow.traffic.trail() {
                add(trip.from, trip.to, trip.ended <= time && trip.is_taken);
            }
        }
        for (from, to, way, is_busy) in links {
            self.link((from, to), way, is_busy);
        }
        for (id, _) in &self.layout.replicas {
            self.heartbeats(*id);
        }
    }

    fn address(&self, party: Party) -> Option<NodeId> {
        match party {
            Party::Producer(index) => Some(self.run.producer_node(usize::from(index))),
            Party::Consumer(index) => Some(self.run.consumer_node(usize::from(index))),
            Party::Broker(id) => Some(id),
            Party::Controller => self.session_keeper(),
            Party::Program => self.run.program_node(),
            Party::Tray => None,
        }
    }

    fn state_of(&self, (from, to): (Party, Party)) -> LinkState {
        let ends = self.address(from).zip(self.address(to));
        ends.map(|(from, to)| self.probe.link(from, to)).unwrap_or_default()
    }

    /// A broker's link to the controller is drawn only while something is wrong with it.
    fn heartbeats(&mut self, id: NodeId) {
        let ends = (Party::Broker(id), Party::Controller);
        let (state, Some(way)) = (self.state_of(ends), self.layout.way(ends.0, ends.1)) else {
            return;
        };
        if state.is_cut || self.slowness(state).is_some() {
            self.line(ends, way, state, false);
        } else if self.silent_broker(id).is_some() {
            self.sketch.add(Layer::Links, format!("<path class=\"f-link f-silent\" d=\"{way}\"/>"));
        }
    }

    fn link(&mut self, ends: (Party, Party), way: Way, is_busy: bool) {
        let is_down =
            |party| self.address(party).is_some_and(|it| self.probe.process(it) == Process::Down);
        let (is_dead, state) = (is_down(ends.0) || is_down(ends.1), self.state_of(ends));
        self.line(ends, way, state, is_dead);
        if is_dead || state.is_cut {
            return;
        }
        let [.., (before, _), end] = way.0;
        let head = if before < end.0 { "l-7-4v8z" } else { "l7-4v8z" };
        self.sketch.add(Layer::Signs, path("f-head", end, head));
        if self.is_refusing(ends) {
            self.badge(way.at(0.4), "f-bad", Glyph::SmallCross);
        } else if let (true, (Party::Broker(id), _) | (_, Party::Broker(id))) = (is_busy, ends) {
            let trail = format!("<path class=\"f-trail r{}\" d=\"{way}\"/>", slot(id));
            self.sketch.add(Layer::Trails, trail);
        }
    }

    fn is_refusing(&self, ends: (Party, Party)) -> bool {
        let (cast, (from, Party::Broker(id))) = (&self.flow.cast, ends) else { return false };
        let own = cast.writers.iter().filter(|it| Party::Producer(it.producer) == from);
        let program = cast.program.iter().filter(|_| from == Party::Program);
        let mut refusals =
            own.map(|it| &it.refusals).chain(program.map(|it| &it.refusals)).flatten();
        let is_now = |(from, to)| (from..to).contains(&self.now.time);
        refusals
            .any(|it| (it.broker, it.partition) == (id, self.flow.partition) && is_now(it.during))
    }

    /// A link's line, with a sign if it is cut or slow.
    fn line(&mut self, (from, to): (Party, Party), way: Way, state: LinkState, is_dead: bool) {
        let (x, y) = way.at(SIGN);
        let class = if state.is_cut {
            self.badge((x, y), "f-bad", Glyph::Cut);
            let [one, other] = [from, to].map(|party| self.flow.name_of_party(self.run, party));
            self.said.push(self.flow.words().cut(&one, &other));
            "f-link f-cut"
        } else if self.slowness(state).is_some() {
            self.badge((x, y), "f-warn", Glyph::Wave);
            "f-link f-slow"
        } else if is_dead {
            "f-link f-dead"
        } else {
            "f-link"
        };
        let line = format!("<path class=\"{class}\" d=\"{way}\"/>");
        let rect = self.button_on(way);
        let line = self.marked(Node::Link(from, to), rect, line);
        self.sketch.add(Layer::Links, line);
    }

    /// The button of a link is at its sign, unless that of another link is in the way.
    fn button_on(&self, way: Way) -> Rect {
        const SIDE: f64 = 24.0;
        let (scale, side) = (self.layout.scale, SIDE / self.layout.scale);
        let around =
            |(x, y)| Rect { x: x - side / 2.0, y: y - side / 2.0, width: side, height: side };
        let places = [SIGN, 0.85, 0.5, 0.3, 0.15].map(|share| around(way.at(share)));
        let is_free = |own: &Rect| {
            let mut links =
                self.scene.targets.iter().filter(|other| matches!(other.node, Node::Link(..)));
            links.all(|other| {
                (other.rect.x - own.x * scale).abs().max((other.rect.y - own.y * scale).abs())
                    > SIDE
            })
        };
        places.into_iter().find(is_free).unwrap_or(places[0])
    }

    fn badge(&mut self, (x, y): (f64, f64), class: &str, glyph: Glyph) {
        let ground = Rect { x: x - 9.0, y: y - 9.0, width: 18.0, height: 18.0 };
        self.sketch.add(Layer::Signs, rounded(&format!("f-token {class}"), ground, 9.0));
        self.sketch.glyph("f-tick", (x, y), glyph);
    }
}
