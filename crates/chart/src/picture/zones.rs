//! Racks around their replicas, and the brokers that have no replica.

use super::card::Chip;
use super::cast::Zone;
use super::draw::Drawer;
use super::note::{Note, Rank};
use super::scene::Node;
use super::sketch::{Layer, Pen, rounded};
use crate::palette::slot;
use crate::scene::Rect;
use highwater_protocol::NodeId;
use highwater_sim::Process;
use highwater_sim::schedule::Endpoint;

impl Drawer<'_> {
    pub(super) fn zones(&mut self) {
        let zones = self.flow.cast.zones.iter().zip(&self.layout.zones);
        for (zone, (line, all)) in zones.filter(|(zone, _)| zone.has_line()) {
            let y = line.bottom() - 14.0;
            let (left, right) = match zone.rack {
                Some(rack) => self.rack(rack, *line, *all),
                None => self.others_label(*line),
            };
            let chips = self.other_brokers(zone);
            self.chips(&chips, (left + 6.0, right), y);
        }
    }

    fn others_label(&mut self, line: Rect) -> (f64, f64) {
        let (pen, text) = (Pen::new("f-muted"), self.flow.words().without_replica);
        self.sketch.text(pen, (line.x + 2.0, line.bottom() - 2.0), line.width, text);
        (line.x + pen.width(text), line.right())
    }

    /// Draws a rack's frame, name and controllers. Returns what is left of its line.
    pub(super) fn rack(&mut self, rack: u16, line: Rect, all: Rect) -> (f64, f64) {
        let (schedule, node, y) = (self.run.schedule(), Node::Rack(rack), line.bottom() - 2.0);
        let nodes = Endpoint::Rack(rack).rack_nodes(&schedule.environment.racks);
        let is_down = self.is_rack_down(rack);
        let frame =
            Rect::from_edges(all.x - 4.0, all.y - 1.5, all.right() + 4.0, all.bottom() + 2.0);
        let outline = rounded(if is_down { "f-zone f-gone" } else { "f-zone" }, frame, 8.0);
        let name = self.flow.name_of(self.run, node);
        let pen = Pen::new(if is_down { "f-bad" } else { "f-ink" }).bold(11.5);
        let room = if self.flow.grid.is_some() { line.width - 4.0 } else { line.width / 2.0 };
        let name = if pen.least_width(&name) > room { schedule.rack_name(rack) } else { &name };
        let width = pen.width(name).min(room);
        let outline =
            self.marked(node, Rect { width: (width + 8.0).min(line.width), ..line }, outline);
        self.sketch.add(Layer::Zones, outline);
        self.sketch.text(pen, (line.x + 3.0, y), width, name);
        let controllers = schedule.controller_ids().into_iter().filter(|id| nodes.contains(id));
        let ids: Vec<String> = controllers.map(|id| id.to_string()).collect();
        let text = self.flow.words().with_controllers(&ids.join(", "), &ids.len().to_string());
        let notes: Vec<Note> = (!ids.is_empty())
            .then(|| Note::new(Rank::Detail, "f-muted", text))
            .into_iter()
            .collect();
        let left = line.x + width + 4.0;
        (left, self.notes_in_line(&notes, (left + 50.0, line.right() - 3.0), y))
    }

    fn other_brokers(&self, zone: &Zone) -> Vec<Chip> {
        let chip = |id: &NodeId| Chip {
            node: Node::Broker(*id),
            label: match zone.others.len() {
                1 => self.flow.name_of(self.run, Node::Broker(*id)),
                _ => id.to_string(),
            },
            process: self.probe.process(*id),
            colour: format!("r{}", slot(*id)),
            is_filled: false,
        };
        zone.others.iter().map(chip).collect()
    }

    pub(super) fn is_rack_down(&self, rack: u16) -> bool {
        let nodes = Endpoint::Rack(rack).rack_nodes(&self.run.schedule().environment.racks);
        nodes.iter().all(|id| self.probe.process(*id) == Process::Down)
    }
}
