//! What stands around the logs: the ISR's band, racks, and the brokers' names and buttons.

use super::{Canvas, around};
use crate::look::{CHIP, CONTROL, LARGE, SMALL, Tone};
use crate::picture::content::{Instant, Log, Note};
use crate::picture::layout::{Controls, Pane};
use crate::picture::rendered::Node;
use crate::picture::sketch::{Layer, Pen, class, path};
use crate::shapes::{Anchor, Rect};
use crate::svg::Num;
use crate::terms::Term;
use highwater_protocol::NodeId;
use highwater_sim::Process;

impl Canvas<'_> {
    /// One band around the ISR. A row that is not in it, between two that are, is a notch.
    pub(super) fn band(&mut self, instant: &Instant, pane: &Pane, log: &Log) {
        let members =
            log.rows.iter().filter(|row| row.is_in_isr).filter_map(|row| pane.row_of(row.broker));
        let members = highwater_protocol::order::distinct(members);
        let runs = members.chunk_by(|one, next| one + 1 == *next);
        let runs: Vec<_> =
            runs.map(|own| (pane.top(own[0]), pane.top(own[own.len() - 1] + 1))).collect();
        let Some((first, _)) = runs.first() else { return };
        let (x, mut outline) = (pane.band.x, String::new());
        for (index, (top, bottom)) in runs.iter().enumerate() {
            if index > 0 {
                outline += &format!("H{}q-8 0-8 8V{}q0 8 8 8", Num(x + 18.0), Num(top - 8.0));
            }
            outline += &format!(
                "H{}q12 0 12 12V{}q0 12-12 12",
                Num(pane.band.right() - 12.0),
                Num(bottom - 12.0)
            );
            let (name, height) = (instant.words().band_wordings(), bottom - top - 8.0);
            let pen = Pen::new(class(Tone::Accent)).bold(SMALL).about(Term::Isr);
            self.upright(pen, &name, (x + 17.0, top.midpoint(*bottom)), height);
        }
        outline += &format!("H{}q-12 0-12-12V{}q0-12 12-12", Num(x + 12.0), Num(first + 12.0));
        self.add(Layer::Band, path("f-band", (x + 12.0, *first), &outline));
    }

    /// A name that is read from below.
    fn upright(&mut self, pen: Pen, texts: &[String], (x, y): (f64, f64), room: f64) {
        let pen = pen.anchored(Anchor::Middle);
        if let Some(text) = texts.iter().find(|text| pen.width(text) <= room) {
            let turned = format!(" transform=\"rotate(-90 {} {})\">", Num(x), Num(y));
            self.add(Layer::Texts, pen.write((x, y), text).replacen('>', &turned, 1));
            self.drawing.scene.terms.extend(pen.term.zip(Some(around(x - 15.0, y, 22.0, room))));
        }
    }

    /// A bracket with its name around the rows of each rack. `first` is their room in the first
    /// row.
    pub(super) fn racks(&mut self, instant: &Instant, racks: &[Option<u16>], first: Rect) {
        let mut top = first.y;
        for rows in racks.chunk_by(|one, next| one == next) {
            let rect = Rect { y: top, height: first.height * rows.len() as f64, ..first };
            top = rect.bottom();
            let Some(rack) = rows[0] else { continue };
            let tone = if instant.is_rack_down(rack) { Tone::Bad } else { Tone::Muted };
            let bracket = format!("h-4v{}h4", Num(rect.height - 8.0));
            self.add(
                Layer::Signs,
                path(
                    &format!("f-thin {}", class(tone)),
                    (rect.right() - 5.0, rect.y + 4.0),
                    &bracket,
                ),
            );
            let names =
                [instant.name(Node::Rack(rack)), instant.run.schedule().rack_name(rack).to_owned()];
            let pen = Pen::new(class(tone)).bold(SMALL).about(Term::Rack);
            let (y, room) = (super::middle(rect), rect.width - 12.0);
            let down = (tone == Tone::Bad && rect.height >= 36.0)
                .then(|| {
                    self.text(pen, &[instant.names().words.down.into()], (rect.x, y + 12.0), room)
                })
                .flatten();
            if self
                .text(pen, &names, (rect.x, y + if down.is_some() { -3.0 } else { 4.0 }), room)
                .or(down)
                .is_none()
            {
                self.upright(pen, &names, (rect.x + 11.0, y), rect.height - 4.0);
            }
            self.target(instant, Node::Rack(rack), Rect { width: rect.width - 2.0, ..rect }, "");
        }
    }

    /// A broker's name above its role, and its buttons.
    pub(super) fn broker(
        &mut self,
        instant: &Instant,
        pane: &Pane,
        (id, role): (NodeId, &Note),
        hint: &str,
    ) {
        let (Some([_, x, end]), Some(row)) = (pane.names, pane.row_of(id)) else { return };
        let (y, room) = (pane.middle(row), end - x - 4.0);
        let rect = around(x - 2.0, y, room + 2.0, CONTROL);
        if pane.brokers.is_empty() {
            self.partition_name(instant, rect, hint);
        } else {
            let up = if self.note(role, (x, y + 13.0), room).is_some() { -3.0 } else { 5.0 };
            let width =
                self.name(&instant.title(Node::Broker(id)).or(id.to_string()), (x, y + up), room);
            if let Some(width) =
                width.filter(|width| pane.controls == Controls::Name && width + 9.0 <= room)
            {
                self.menu_sign((x + width.ceil() + 3.0, y + up - 5.0));
            }
            self.target(instant, Node::Broker(id), rect, hint);
        }
        if !self.is_clickable {
            return;
        }
        let (words, left) = (instant.words(), self.layout.width - pane.controls.width() + 4.0);
        if matches!(pane.controls, Controls::Crash | Controls::CrashAndMenu) {
            let is_down = instant.probe.process(id) == Process::Down;
            let (node, text) = if is_down {
                (Node::Start(id), words.start)
            } else {
                (Node::Crash(id), words.crash)
            };
            self.button(instant, node, text, (around(left, y, 60.0, CONTROL - 2.0), LARGE));
        }
        if matches!(pane.controls, Controls::Menu | Controls::CrashAndMenu) {
            self.more(instant, id, (self.layout.width - CONTROL - 6.0, y));
        }
    }

    /// The name of a partition that is one row. A click on it opens its replicas.
    fn partition_name(&mut self, instant: &Instant, rect: Rect, hint: &str) {
        let (node, x, y) =
            (Node::Partition(instant.facts.partition), rect.x + 2.0, super::middle(rect));
        let name = Note::name(Term::Partition, Tone::Ink, instant.name(node));
        let index =
            instant.words().partition(&instant.facts.history(instant.run).index.to_string());
        self.name(&name.or(index), (x, y - 3.0), rect.width - 2.0);
        let replicas = instant.replication(&[instant.facts.partition]);
        if let Some(width) = replicas
            .and_then(|note| self.note(&note, (x, y + 13.0), rect.width - 10.0))
            .filter(|_| instant.flow.has_controls)
        {
            self.add(Layer::Signs, path("f-solid f-muted", (x + width + 4.0, y + 6.0), "v6l4-3z"));
        }
        self.target(instant, node, rect, hint);
    }

    /// The button of a broker's menu.
    pub(super) fn more(&mut self, instant: &Instant, id: NodeId, (x, y): (f64, f64)) {
        let rect = around(x, y, CONTROL, CHIP);
        self.add(Layer::Signs, path("f-dots", (rect.x + 11.0, y), "h.1m5 0h.1m5 0h.1"));
        self.target(instant, Node::More(id), rect, "");
    }
}
