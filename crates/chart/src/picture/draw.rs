//! Puts the content of an instant into the places of a layout.

mod brokers;
mod caption;
mod cards;
mod cells;
mod epochs;
mod grid;
mod labels;
mod messages;
mod pane;
mod paths;
mod pointers;
mod replaced;
mod sessions;

pub(crate) use messages::Token;

use super::Motion;
use super::content::{Instant, Note};
use super::layout::Layout;
use super::parts::Part;
use super::rendered::{Node, RenderedCluster, Target};
use super::sketch::{Layer, Sketch, rounded};
use crate::shapes::Rect;
use crate::svg::Escaped;
use crate::words::listed;
use highwater_protocol::Offset;
use highwater_words::count;
use labels::{Line, Side};

#[derive(Default)]
pub(crate) struct Drawing {
    pub sketch: Sketch,
    /// What is under way.
    pub tokens: Vec<Token>,
    /// What was drawn or had no room, in sentences.
    pub said: Vec<String>,
    pub(super) scene: RenderedCluster,
}

pub(super) struct Canvas<'a> {
    pub drawing: Drawing,
    pub is_clickable: bool,
    /// Whether the run before the one that is being drawn has lost records by now.
    pub had_losses: bool,
    /// Whether it loses any at all.
    pub is_beside_loss: bool,
    layout: &'a Layout,
    is_still: bool,
    /// What labels have taken of their lines: the baseline, and from where to where.
    taken: Vec<(f64, f64, f64)>,
    /// Where the verdict's harm is named in the log that is being drawn.
    point: Option<Rect>,
    /// The places of the cards.
    clients: Vec<(Node, Rect)>,
    /// Urgent notes of cards that have given way.
    remarks: Vec<Note>,
    /// The notes below cells.
    grounds: Vec<Rect>,
    /// How many cells a log's tip gets, if the reader has chosen that.
    pub tip_cells: Option<Offset>,
}

impl<'a> Canvas<'a> {
    pub(crate) fn new(layout: &'a Layout, is_still: bool) -> Canvas<'a> {
        let (drawing, taken, clients, remarks) = Default::default();
        Canvas {
            drawing,
            is_clickable: true,
            had_losses: false,
            is_beside_loss: false,
            layout,
            is_still,
            taken,
            point: None,
            clients,
            remarks,
            grounds: Vec::new(),
            tip_cells: None,
        }
    }

    /// Writes the remarks into what is left of the lines of labels, and ends the description.
    pub(crate) fn conclude(&mut self, instant: &Instant) {
        let layout = self.layout;
        let table = layout
            .table
            .as_ref()
            .filter(|own| own.harm != own.troubles)
            .map(|table| Line { y: table.harm, from: 2.0, to: layout.width - 2.0 });
        let own = layout.panes.last().map(|pane| Line::of(pane, pane.above));
        let strip = layout.cards.lines.last().map(|(_, rect)| Line::within(*rect));
        highwater_protocol::order::sort_by_key(&mut self.remarks, |note| note.rank);
        for note in std::mem::take(&mut self.remarks).iter().take(2) {
            [strip, table, own]
                .into_iter()
                .flatten()
                .any(|line| self.label(note, line, 0.0, &[Side::Near]));
        }
        if instant.shows(Part::Lost) {
            self.drawing.said.push(instant.words().lost_so_far(&count(instant.lost(None))));
        }
        self.keep_claims(instant);
    }

    pub(crate) fn keep_claims(&mut self, instant: &Instant) {
        self.drawing.scene.claims.append(&mut instant.labeler.take_claims());
    }

    fn add(&mut self, layer: Layer, element: String) {
        self.drawing.sketch.add(layer, element);
    }

    /// Adds a sentence to the description, and returns it.
    fn say(&mut self, instant: &Instant, name: &str, parts: &[&str], notes: &[Note]) -> String {
        let parts = parts.iter().copied().chain(notes.iter().map(Note::longest));
        let parts = parts.filter(|part| !part.is_empty()).map(str::to_owned);
        let text = parts.reduce(|one, other| listed(instant.names().words, one, other));
        let sentence = instant.words().said(name, &text.unwrap_or_default());
        self.drawing.said.push(sentence.clone());
        sentence
    }

    /// Lets a node be clicked within `rect`.
    fn target(&mut self, instant: &Instant, node: Node, rect: Rect, hint: &str) {
        self.offer(new_target(instant, node, rect, hint));
    }

    /// A page puts a target's marks on its own button. A picture that stands alone has them itself.
    fn offer(&mut self, target: Target) {
        if self.layout.stands_alone {
            self.marked(&target, ["data-node", "data-state"]);
            target.parts.iter().for_each(|part| self.marked(part, ["data-replica", "data-role"]));
        } else if self.is_clickable
            && self.drawing.scene.targets.iter().all(|known| known.mark != target.mark)
        {
            self.drawing.scene.targets.push(target);
        }
    }

    fn marked(&mut self, target: &Target, [name, state]: [&str; 2]) {
        let mut marks = format!(" {name}=\"{}\"", Escaped(&target.mark));
        if !target.state.is_empty() {
            marks += &format!(" {state}=\"{}\"", target.state);
        }
        self.add(
            Layer::Marks,
            rounded("f-node", target.rect, 6.0).replacen("/>", &(marks + "/>"), 1),
        );
    }
}

fn new_target(instant: &Instant, node: Node, rect: Rect, hint: &str) -> Target {
    let hint = if *instant.motion == Motion::Paused { hint.to_owned() } else { String::new() };
    let (mark, name, state) = (instant.mark(node), instant.name(node), instant.state_mark(node));
    Target { node, mark, name, hint, rect, state, parts: Vec::new() }
}

fn middle(rect: Rect) -> f64 {
    rect.y + rect.height / 2.0
}

/// A rectangle around a line.
fn around(x: f64, y: f64, width: f64, height: f64) -> Rect {
    Rect { x, y: y - height / 2.0, width, height }
}
