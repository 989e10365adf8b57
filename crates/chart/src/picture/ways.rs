//! The ways between the boxes.

use super::layout::{Layout, middle};
use super::scene::Party;
use crate::scene::Rect;
use crate::svg::Num;
use highwater_protocol::NodeId;
use std::fmt;

type Point = (f64, f64);

impl Layout {
    /// `None` if an end has no box.
    pub fn way(&self, from: Party, to: Party) -> Option<Way> {
        let row = |id: NodeId| self.replicas.iter().position(|(own, _)| *own == id);
        let replica = |id: NodeId| row(id).map(|row| self.replicas[row].1);
        let producer = |index: u16| self.producers.iter().find(|it| it.0 == index).map(|it| it.1);
        let left = |rect: Rect| (rect.x, middle(rect));
        let right = |rect: Rect| (rect.right(), middle(rect));
        Some(match (from, to) {
            (Party::Producer(index), Party::Broker(id)) if self.is_narrow => {
                Way::bow(left(producer(index)?), left(replica(id)?), -self.swing * 0.75)
            }
            (Party::Producer(index), Party::Broker(id)) => {
                Way::across(right(producer(index)?), left(replica(id)?))
            }
            (Party::Program, Party::Broker(id)) => self.of_program(replica(id)?, -1.0)?,
            (Party::Broker(id), Party::Program) => self.of_program(replica(id)?, 1.0)?.reversed(),
            (Party::Broker(_), Party::Producer(_)) => self.way(to, from)?.reversed(),
            (Party::Broker(one), Party::Broker(other)) => {
                let apart = row(one)?.abs_diff(row(other)?) as f64;
                let share = 0.45 + 0.55 * apart / (self.replicas.len() - 1).max(1) as f64;
                Way::bow(right(replica(one)?), right(replica(other)?), self.swing * share)
            }
            (Party::Broker(id), Party::Consumer(index)) => {
                let reader = self.readers.iter().find(|(members, _)| members.contains(&index))?.1;
                match self.is_narrow {
                    true => Way::bow(right(replica(id)?), right(reader), self.swing + 5.0),
                    false => Way::across(right(replica(id)?), left(reader)),
                }
            }
            (Party::Broker(id), Party::Controller) => {
                let (broker, end) = (replica(id)?, left(self.controller?));
                match self.is_narrow {
                    true => Way::bow((broker.x, broker.bottom() - 9.0), end, -self.swing * 0.6),
                    false => Way::across((broker.right(), broker.y + 9.0), end),
                }
            }
            (_, Party::Tray) => {
                let start = match from {
                    Party::Broker(id) => (replica(id)?.right() - 70.0, middle(replica(id)?)),
                    Party::Producer(index) => right(producer(index)?),
                    Party::Program => right(self.program?),
                    _ => return None,
                };
                let tray = self.tray?;
                let end = (tray.x + tray.width / 2.0, middle(tray));
                Way([start, (end.0, start.1), (end.0, start.1), end])
            }
            _ => return None,
        })
    }

    /// A program's writes (`side` -1) run above its reads (1).
    fn of_program(&self, replica: Rect, side: f64) -> Option<Way> {
        let (own, shift) = (self.program?, side * 9.0);
        let end = (replica.x, middle(replica) + shift);
        Some(match self.is_narrow {
            true => Way::bow((own.x, middle(own) - shift), end, -self.swing * 0.7 - side * 5.0),
            false => Way::across((own.right(), middle(own) + shift), end),
        })
    }
}

/// A cubic Bézier curve. It is displayed as the data of a path.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Way(pub [Point; 4]);

impl Way {
    fn across(from: Point, to: Point) -> Way {
        let x = (from.0 + to.0) / 2.0;
        Way([from, (x, from.1), (x, to.1), to])
    }

    /// Out to one side by `swing`, and back.
    fn bow(from: Point, to: Point, swing: f64) -> Way {
        let x = from.0 + swing * 4.0 / 3.0;
        Way([from, (x, from.1), (x, to.1), to])
    }

    fn reversed(mut self) -> Way {
        self.0.reverse();
        self
    }

    pub fn at(&self, share: f64) -> Point {
        let rest = 1.0 - share;
        let outer = [rest * rest * rest, share * share * share];
        let weights = [outer[0], 3.0 * rest * rest * share, 3.0 * rest * share * share, outer[1]];
        let add =
            |sum: Point, (point, w): (&Point, f64)| (sum.0 + point.0 * w, sum.1 + point.1 * w);
        self.0.iter().zip(weights).fold((0.0, 0.0), add)
    }
}

impl fmt::Display for Way {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut points = ["M", "C", " ", " "].into_iter().zip(self.0);
        points.try_for_each(|(before, (x, y))| write!(f, "{before}{} {}", Num(x), Num(y)))
    }
}
