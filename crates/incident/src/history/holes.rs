//! Times for which lines are sure to be missing. Nothing is inferred across them.

use super::events::{Event, STOPPING, What};
use super::{Incident, Span};
use crate::fact::{Fact, Kind, Place};
use crate::time::{Millis, SECOND};

/// A process logs for this long before it says that it starts, and after it has stopped.
const MARGIN: Millis = 30 * SECOND;

#[derive(Clone, Copy, Debug)]
pub(crate) struct Hole {
    pub span: Span,
    /// A line at its edge.
    pub place: Place,
}

pub(crate) fn of(incident: &Incident, facts: &[Fact]) -> Vec<Hole> {
    let mut all = Vec::new();
    for (node, activity) in &incident.activity {
        let own = incident.events.iter().filter(|event| event.node == Some(*node));
        let serves = facts.iter().filter(|it| {
            it.writer.node() == Some(*node)
                && matches!(it.kind, Kind::Elected | Kind::Leads | Kind::Received)
        });
        let serves: Vec<Millis> = serves.map(|fact| fact.time).collect();
        all.extend(of_node(&own.collect::<Vec<_>>(), activity, &serves, &incident.failed));
    }
    // With ZooKeeper, each epoch has a controller.
    for pair in incident.elections.windows(2).filter(|_| incident.cluster.has_zookeeper) {
        let hole = Hole { span: (pair[0].time, pair[1].time), place: pair[1].place };
        all.extend((pair[1].epoch > pair[0].epoch + 1).then_some(hole));
    }
    all.sort_by_key(|hole| hole.span);
    all
}

/// A node that logs after its stop has started, and one that starts cleanly has stopped. `serves`
/// are the times at which it took a role.
fn of_node(events: &[&Event], activity: &[Span], serves: &[Millis], failed: &[Span]) -> Vec<Hole> {
    let is_failed =
        |(from, to): Span| failed.iter().any(|it| it.0 - MARGIN <= from && to <= it.1 + MARGIN);
    let lines_within = |from: Millis, to: Millis| {
        let later = activity[activity.partition_point(|it| it.1 <= from)..].iter();
        later.take_while(move |it| from < to && it.0 < to).filter(|it| !is_failed(**it))
    };
    let (mut all, mut earlier) = (Vec::new(), &events[..0]);
    let lives: Vec<&[&Event]> = events.chunk_by(|_, next| next.what != What::Starts).collect();
    for (index, life) in lives.iter().enumerate() {
        let first = life[0];
        let recovers = life.iter().any(|it| it.what == What::Recovers);
        let has_ended =
            earlier.iter().any(|it| it.what.ends_a_process() || it.what == What::StartFails);
        let last = lines_within(Millis::MIN, first.time - MARGIN).last();
        if let Some((_, last)) =
            last.filter(|_| first.what == What::Starts && !has_ended && !recovers)
        {
            all.push(Hole { span: (first.time.min(*last), first.time), place: first.place });
        }
        let next = lives.get(index + 1).map_or(Millis::MAX, |next| next[0].time);
        if let Some(at) = life.iter().position(|it| it.what.ends_a_process()) {
            let (stop, later) = (life[at], &life[at..]);
            let stopped =
                later.iter().find(|it| it.what.ends_a_process() && it.what != What::Stops);
            let quiet =
                stopped.map_or(Millis::MAX, |it| it.time + MARGIN).min(stop.time + STOPPING);
            let end = stopped.map_or(stop.time + MARGIN, |it| it.time + SECOND);
            let has_role = serves
                .get(serves.partition_point(|it| *it <= end))
                .is_some_and(|it| *it < next && !is_failed((*it, *it)));
            let is_back = has_role
                || lines_within(quiet, next - MARGIN).next().is_some()
                || later.iter().any(|it| it.what == What::Ready);
            all.extend(is_back.then_some(Hole { span: (stop.time, next), place: stop.place }));
        }
        earlier = life;
    }
    all
}

impl Incident {
    pub(crate) fn has_hole_in(&self, (from, to): Span) -> bool {
        self.holes.iter().any(|hole| hole.span.0 < to && from < hole.span.1)
    }
}
