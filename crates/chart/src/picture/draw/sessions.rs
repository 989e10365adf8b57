//! The controller beside the brokers: the way of each one's heartbeats, and its session as a bar.

use super::labels::Line;
use super::pane::Placed;
use super::{Canvas, around};
use crate::look::{COLUMN, SMALL};
use crate::picture::rendered::Node;
use crate::picture::sketch::{Layer, Pen, class, path, rounded};
use crate::shapes::Rect;
use crate::svg::Num;
use crate::terms::Term;
use highwater_protocol::NodeId;

const PADDING: f64 = 6.0;

pub(super) fn heart((x, y): (f64, f64)) -> String {
    path("f-solid f-accent", (x, y + 7.0), "l-7-7a4.5 4.5 0 0 1 7-5.5a4.5 4.5 0 0 1 7 5.5z")
}

impl Placed<'_> {
    /// From the end of the logs to the controller.
    pub(super) fn heartbeat_way(&self, id: NodeId) -> Option<[(f64, f64); 2]> {
        let end = self.log.rows.iter().map(|row| row.former_end).max()?;
        let y = self.pane.middle(self.pane.row_of(id)?);
        Some([(self.folds.x(end) + PADDING, y), (self.pane.sessions?.x - 2.0, y)])
    }
}

impl Canvas<'_> {
    pub(super) fn sessions(&mut self, placed: &Placed) -> Option<()> {
        let Placed { instant, pane, .. } = placed;
        let (rect, words) = (pane.sessions?, instant.words());
        let (x, room) = (rect.x + PADDING, rect.width - 2.0 * PADDING);
        let title = instant.title(Node::Controller(instant.run.schedule().controller));
        let is_quorum = instant.run.schedule().voters.len() > 1;
        let title = if is_quorum { title.reworded(&|_| words.quorum.to_owned()) } else { title };
        self.add(Layer::Boxes, rounded("f-box", rect, 8.0));
        self.name(&title, (x, rect.y + 18.0), room);

        let pen = Pen::new("f-accent").bold(SMALL).about(Term::Session);
        let left = rect.x - pen.width(words.heartbeats).ceil() - 2.0 * PADDING;
        let first = pane.brokers.iter().position(|own| instant.serves(own.1));
        let first = first.filter(|_| left - pane.right >= COLUMN);
        let y = first.map_or(pane.above, |row| pane.middle(row) - 11.0);
        self.put(pen, (left, y), words.heartbeats);
        self.take(Line::of(pane, y), left - PADDING, rect.right());

        for (_, id) in &pane.brokers {
            let [from, (end, y)] = placed.heartbeat_way(*id)?;
            if instant.serves(*id) {
                self.add(Layer::Arrows, path("f-trail", from, &format!("H{}", Num(end))));
                self.add(Layer::Arrows, path("f-sign f-accent", (end, y), "m-6-4 6 4-6 4"));
            }
            let bar = around(x, y, room, 8.0);
            self.add(Layer::Records, rounded("f-solid f-grey", bar, 4.0));
            let Some(note) = instant.session_note(*id) else { continue };
            if let Some(share) = note.left {
                let rest = Rect { width: (room * share).ceil(), ..bar };
                self.add(
                    Layer::Signs,
                    rounded(&format!("f-solid {}", class(note.tone)), rest, 4.0),
                );
            }
            self.text(
                Pen::new(class(note.tone)).about(note.term),
                &note.wordings,
                (x, y + 19.0),
                room + 4.0,
            );
            self.say(instant, &instant.name(Node::Broker(*id)), &[note.longest()], &[]);
        }
        Some(())
    }
}
