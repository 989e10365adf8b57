//! Writes as arrows, the cuts that stand on links, and the messages that are under way.

use super::cells::GAP;
use super::pane::Placed;
use super::sessions::heart;
use super::{Canvas, around, middle};
use crate::look::{CELL, CHIP, SMALL, Tone};
use crate::picture::content::{Instant, Row, Write};
use crate::picture::nodes::node_of;
use crate::picture::rendered::{Node, Party};
use crate::picture::sketch::{Layer, Pen, class, path, rounded};
use crate::picture::trips::{Kind, Trip};
use crate::scale::clamped;
use crate::shapes::{Anchor, Rect};
use crate::svg::Num;
use highwater_protocol::{NodeId, Time};
use highwater_words::count;

pub(super) type Point = (f64, f64);

const CROSS: &str = "m-3.5-3.5 7 7m0-7-7 7";

/// A message on its way, which is straight from point to point.
pub(crate) struct Token {
    pub trip: Trip,
    pub way: Vec<Point>,
    /// Drawn around the origin.
    pub markup: String,
}

impl Token {
    pub(crate) fn place(&self, time: Time) -> Point {
        // A way with corners has only level and upright pieces.
        let length = |pair: &[Point]| (pair[1].0 - pair[0].0).abs() + (pair[1].1 - pair[0].1).abs();
        let mut left = self.trip.share_at(time) * self.way.windows(2).map(length).sum::<f64>();
        for pair in self.way.windows(2) {
            if left < length(pair) {
                let (from, to, share) = (pair[0], pair[1], left / length(pair));
                return (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share);
            }
            left -= length(pair);
        }
        self.way[self.way.len() - 1]
    }
}

/// A disk with a sign on it.
fn badge(tone: Tone, (x, y): Point, sign: &str) -> String {
    rounded(&format!("f-solid {}", class(tone)), around(x - 8.0, y, 16.0, 16.0), 8.0)
        + &path("f-sign f-on", (x, y), sign)
}

/// Records under way.
pub(super) fn parcel(rect: Rect, (text, size): (String, f64)) -> String {
    let pen = Pen { size, ..Pen::new("f-accent").anchored(Anchor::Middle) };
    rounded("f-hollow f-accent", rect, 5.0) + &pen.write((rect.x + rect.width / 2.0, 4.5), &text)
}

/// The same by their number.
fn counted(trip: &Trip) -> String {
    let text = format!("+{}", count(trip.count()));
    let width = Pen::new("").width(&text).ceil() + 8.0;
    parcel(around(-width / 2.0, 0.0, width, 20.0), (text, SMALL))
}

impl Placed<'_> {
    fn row(&self, id: NodeId) -> Option<(&Row, f64)> {
        Some((
            self.log.rows.iter().find(|row| row.broker == id)?,
            self.pane.middle(self.pane.row_of(id)?),
        ))
    }
}

impl Canvas<'_> {
    pub(super) fn messages(&mut self, placed: &Placed, trips: &[Trip]) {
        placed.log.writes.iter().for_each(|write| _ = self.write_arrow(placed, write));
        self.paths(placed, trips);
        for trip in if self.is_still { &[] } else { trips } {
            let straight = |(way, markup): ([Point; 2], String)| Token {
                trip: trip.clone(),
                way: way.into(),
                markup,
            };
            self.drawing.tokens.extend(match trip.kind {
                Kind::Copy | Kind::Confirm | Kind::AskEpoch(_) | Kind::EndEpoch(_) => {
                    self.on_path(placed, trip)
                }
                _ => self.token(placed, trip).map(straight),
            });
        }
    }

    /// From a client's card to the row at `y`, if the card stands beside the logs.
    fn way_in(&self, placed: &Placed, client: Party, y: f64) -> Option<[Point; 2]> {
        let node = node_of(placed.instant.run, client);
        let (_, card) = self.clients.iter().find(|own| own.0 == node)?;
        let from = if card.height < 40.0 {
            middle(*card)
        } else {
            clamped(y, card.y + 16.0, card.bottom() - 16.0)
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

    fn arrow(&mut self, (tone, is_cut): (Tone, bool), from: Point, outline: &str) {
        let cut = if is_cut { " f-cut" } else { "" };
        self.add(Layer::Arrows, path(&format!("f-sign {}{cut}", class(tone)), from, outline));
    }

    /// The sign of a cut, which is the link's button. A picture that stands alone marks a sound
    /// link too.
    pub(super) fn link(
        &mut self,
        instant: &Instant,
        (from, to): (Party, Party),
        at: Point,
        is_cut: bool,
    ) {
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

    fn token(&self, placed: &Placed, trip: &Trip) -> Option<([Point; 2], String)> {
        let x = placed.folds.x(trip.offsets.start);
        // Without a card, a producer's records come from above, into the next empty place.
        let way_in = |client, id| {
            let (row, y) = placed.row(id)?;
            let x = placed.folds.x(row.end) + CELL / 2.0;
            let top = (placed.pane.area.y + 10.0).min(placed.pane.band.y - 13.0).max(10.0);
            Some(self.way_in(placed, client, y).unwrap_or([(x, top), (x, y)]))
        };
        Some(match (trip.kind, trip.from, trip.to) {
            (Kind::Send, client, Party::Broker(id)) => (way_in(client, id)?, counted(trip)),
            (Kind::Acknowledge | Kind::Refuse, Party::Broker(id), client) => {
                let [to, from] = way_in(client, id)?;
                let (tone, sign) = if trip.kind == Kind::Refuse {
                    (Tone::Bad, "m0-4.5v6m0 1.5v2")
                } else {
                    (Tone::Accent, "m-4 0 3 3 5-6")
                };
                ([from, to], badge(tone, (0.0, 0.0), sign))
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
