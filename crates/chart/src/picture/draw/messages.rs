//! Writes and fetches as arrows, the cuts that stand on them, and what travels along them.

use super::cells::{GAP, label};
use super::pane::Placed;
use super::sessions::heart;
use super::{Canvas, around, middle};
use crate::look::{CELL, CHIP, LARGE, ROW_TIGHT, SMALL, Tone};
use crate::picture::Motion;
use crate::picture::content::{Instant, Row, Write};
use crate::picture::nodes::node_of;
use crate::picture::parts::Part;
use crate::picture::rendered::{Node, Party};
use crate::picture::sketch::{Layer, Pen, class, path, rounded};
use crate::picture::trips::{Kind, Trip};
use crate::shapes::{Anchor, Rect};
use crate::svg::Num;
use highwater_protocol::{NodeId, Time};
use highwater_words::count;

type Point = (f64, f64);

const CROSS: &str = "m-3.5-3.5 7 7m0-7-7 7";

/// A message on its straight way.
pub struct Token {
    pub trip: Trip,
    pub way: [Point; 2],
    /// Drawn around the origin.
    pub markup: String,
}

impl Token {
    pub fn place(&self, time: Time) -> Point {
        let ([from, to], share) = (self.way, self.trip.share_at(time));
        (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
    }
}

/// A disk with a sign on it.
fn badge(tone: Tone, (x, y): Point, sign: &str) -> String {
    rounded(&format!("f-solid {}", class(tone)), around(x - 8.0, y, 16.0, 16.0), 8.0)
        + &path("f-sign f-on", (x, y), sign)
}

/// Records under way.
fn parcel(rect: Rect, (text, size): (String, f64)) -> String {
    let pen = Pen { size, ..Pen::new("f-accent").anchored(Anchor::Middle) };
    rounded("f-hollow f-accent", rect, 5.0) + &pen.write((rect.x + rect.width / 2.0, 4.5), &text)
}

/// The same by their number, around `x`.
fn counted(trip: &Trip, x: f64) -> String {
    let text = format!("+{}", count(trip.count()));
    let width = Pen::new("").width(&text).ceil() + 8.0;
    parcel(around(x - width / 2.0, 0.0, width, 20.0), (text, SMALL))
}

impl Placed<'_> {
    fn row(&self, id: NodeId) -> Option<(&Row, f64)> {
        Some((
            self.log.rows.iter().find(|row| row.broker == id)?,
            self.pane.middle(self.pane.row_of(id)?),
        ))
    }

    /// The records of a trip, in the columns that they have in every log.
    fn copy(&self, trip: &Trip) -> String {
        let (origin, all) = (self.folds.x(trip.offsets.start), &trip.offsets);
        let parts =
            self.folds.columns().map(|(own, ..)| own.start.max(all.start)..own.end.min(all.end));
        let each = parts.filter(|own| !own.is_empty()).map(|own| {
            let (left, right) = (self.folds.x(own.start), self.folds.x(own.end));
            let rect = around(left - origin, 0.0, right - left - GAP, CELL);
            Some(parcel(rect, label(&own, rect.width)?))
        });
        each.collect::<Option<String>>().unwrap_or_else(|| counted(trip, CELL / 2.0))
    }
}

impl Canvas<'_> {
    pub(super) fn messages(&mut self, placed: &Placed, trips: &[Trip]) {
        placed.log.writes.iter().for_each(|write| _ = self.write_arrow(placed, write));
        placed.log.rows.iter().for_each(|row| _ = self.fetch(placed, row));
        for trip in trips {
            if !self.is_still
                && let Some((way, markup)) = self.token(placed, trip)
            {
                self.drawing.tokens.push(Token { trip: trip.clone(), way, markup });
            }
        }
    }

    /// From a client's card to the row at `y`, if the card stands beside the logs.
    fn way_in(&self, placed: &Placed, client: Party, y: f64) -> Option<[Point; 2]> {
        let node = node_of(placed.instant.run, client);
        let (_, card) = self.clients.iter().find(|own| own.0 == node)?;
        let from = if card.height < 40.0 {
            middle(*card)
        } else {
            y.clamp(card.y + 16.0, card.bottom() - 16.0)
        };
        Some([(card.right(), from), (placed.pane.band.x - 2.0, y)])
    }

    fn write_arrow(&mut self, placed: &Placed, write: &Write) -> Option<()> {
        let [from, to] = self.way_in(placed, write.from, placed.row(write.to)?.1)?;
        let tone = if write.is_cut || write.is_refused { Tone::Bad } else { Tone::Muted };
        let curve = format!("c20 0 4 {0} {1} {0}h6", Num(to.1 - from.1), Num(to.0 - from.0 - 6.0));
        self.arrow((tone, write.is_cut), from, &curve);
        self.stroke(tone, to, "m-6-4 6 4-6 4");
        let at = (from.0 + 12.0, from.1.midpoint(to.1));
        self.link(placed.instant, (write.from, Party::Broker(write.to)), at, write.is_cut);
        Some(())
    }

    /// A fetch begins at the follower's next empty place, and points at the leader.
    fn fetch(&mut self, placed: &Placed, row: &Row) -> Option<()> {
        let would_flash = self.is_still && *placed.instant.motion != Motion::Paused;
        let fetch = row.fetch.filter(|own| own.is_cut || !would_flash)?;
        let ((_, from), (leader, to)) = (placed.row(row.broker)?, placed.row(fetch.leader)?);
        let tone = if fetch.is_cut { Tone::Bad } else { Tone::Accent };
        let place = |y| around(placed.folds.x(row.end) + 1.0, y, CELL - 1.0, CELL - 1.0);
        self.add(
            Layer::Records,
            rounded(&format!("f-hollow f-dashed {}", class(tone)), place(from), 5.0),
        );
        self.centred(Pen::new(class(tone)).bold(LARGE), "?", place(from));
        if leader.end <= row.end {
            self.add(Layer::Records, rounded("f-thin f-dashed f-muted", place(to), 5.0));
        }
        let (x, down) = (place(from).x + 14.0, (to - from).signum());
        self.arrow(
            (tone, fetch.is_cut),
            (x, from + 15.0 * down),
            &format!("V{}", Num(to - 16.0 * down)),
        );
        self.stroke(
            tone,
            (x - 4.0, to - 21.0 * down),
            &format!("l4 {} 4 {}", Num(5.0 * down), Num(-5.0 * down)),
        );
        if fetch.is_cut {
            // Between tight rows, the sign would meet a note or a cell.
            let at = match placed.pane.has_notes_below || placed.pane.row < ROW_TIGHT {
                true => (x + 13.0, from - 12.0),
                false => (x, from + (placed.pane.row / 2.0 - 3.0) * down),
            };
            self.link(
                placed.instant,
                (Party::Broker(fetch.leader), Party::Broker(row.broker)),
                at,
                true,
            );
        }
        Some(())
    }

    fn arrow(&mut self, (tone, is_cut): (Tone, bool), from: Point, outline: &str) {
        let cut = if is_cut { " f-cut" } else { "" };
        self.add(Layer::Arrows, path(&format!("f-sign {}{cut}", class(tone)), from, outline));
    }

    /// The sign of a cut, which is the link's button. A picture that stands alone marks a sound
    /// link too.
    fn link(&mut self, instant: &Instant, (from, to): (Party, Party), at: Point, is_cut: bool) {
        if is_cut {
            self.add(Layer::Texts, badge(Tone::Bad, at, CROSS));
            let [one, other] =
                [from, to].map(|party| instant.flow.name_of_party(instant.run, party));
            self.drawing.said.push(instant.words().cut(&one, &other));
        }
        if is_cut || self.layout.stands_alone {
            self.target(
                instant,
                Node::Link(from, to),
                around(at.0 - CHIP / 2.0, at.1, CHIP, CHIP),
                "",
            );
        }
    }

    fn token(&mut self, placed: &Placed, trip: &Trip) -> Option<([Point; 2], String)> {
        let x = placed.folds.x(trip.offsets.start);
        // A message stays between its follower and the next row, and never rests in another log.
        let next_row =
            |follower: f64, leader: f64| follower + placed.pane.row * (leader - follower).signum();
        // Without a card, a producer's records come from above, into the next empty place.
        let way_in = |client, id| {
            let (row, y) = placed.row(id)?;
            let x = placed.folds.x(row.end) + CELL / 2.0;
            let top = (placed.pane.area.y + 10.0).min(placed.pane.band.y - 13.0).max(10.0);
            Some(self.way_in(placed, client, y).unwrap_or([(x, top), (x, y)]))
        };
        Some(match (trip.kind, trip.from, trip.to) {
            (Kind::Send, client, Party::Broker(id)) => (way_in(client, id)?, counted(trip, 0.0)),
            (Kind::Acknowledge | Kind::Refuse, Party::Broker(id), client) => {
                let [to, from] = way_in(client, id)?;
                let (tone, sign) = if trip.kind == Kind::Refuse {
                    (Tone::Bad, "m0-4.5v6m0 1.5v2")
                } else {
                    (Tone::Accent, "m-4 0 3 3 5-6")
                };
                ([from, to], badge(tone, (0.0, 0.0), sign))
            }
            (Kind::Confirm, Party::Broker(id), Party::Broker(leader)) => {
                let ((row, from), (_, to)) = (placed.row(id)?, placed.row(leader)?);
                let (x, down) = (placed.folds.x(row.end) + 15.0, 17.0 * (to - from).signum());
                row.fetch.filter(|own| !own.is_cut)?;
                (
                    [(x, from + down), (x, next_row(from, to) - down)],
                    rounded("f-solid f-accent", around(-3.5, 0.0, 7.0, 7.0), 4.0),
                )
            }
            (Kind::Copy, Party::Broker(leader), Party::Broker(id)) => {
                let ((_, from), (_, to)) = (placed.row(leader)?, placed.row(id)?);
                let middle = x + CELL / 2.0;
                self.add(Layer::Arrows, path("f-trail", (middle, from), &format!("V{}", Num(to))));
                // Between the rows of a narrow log, a copy would cover the notes.
                if self.drawing.sketch.elements.iter().any(|own| own.0 == Layer::Grounds)
                    && placed.instant.shows(Part::Details)
                {
                    return None;
                }
                ([(x, next_row(to, from)), (x, to)], placed.copy(trip))
            }
            (Kind::Read, Party::Broker(id), Party::Consumer(member)) => {
                let mut readers = placed.log.readers.iter().zip(&placed.pane.readers);
                let (_, lines) = readers.find(|own| own.0.members.contains(&member))?;
                // Whole cells would cover the labels below the log.
                let (x, from) = (x - GAP / 2.0, placed.row(id)?.1);
                (
                    [(x, from), (x, lines.pointers - 12.0)],
                    rounded("f-solid f-group", around(-6.0, 0.0, 12.0, 12.0), 3.0),
                )
            }
            (Kind::Heartbeat, Party::Broker(id), _) => {
                (placed.heartbeat_way(id)?, heart((0.0, 0.0)))
            }
            _ => return None,
        })
    }
}
