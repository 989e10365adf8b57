//! What the logs say of brokers and controllers, with each event once.

use super::common;
use crate::fact::{Fact, Kind, Place, Writer};
use crate::time::{MOMENT, Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

/// A shutdown goes on for at most this long without a line about it.
pub(crate) const STOPPING: Millis = 300 * SECOND;
/// Timeouts this close together have one cause. A fetch waits for 30 s by default.
const UNANSWERED: Millis = 45 * SECOND;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum What {
    Starts,
    /// It finds that it wasn't shut down cleanly.
    Recovers,
    Ready,
    Stops,
    Stopped,
    Halts,
    StartFails,
    /// It has a log directory without partitions.
    Empty,
    DiskFails,
    /// It learns that its session with ZooKeeper has ended.
    Expired,
    /// A new process of it registers with the controller.
    Registered,
    Fenced,
    Unfenced,
    /// Its node in ZooKeeper is gone.
    Left,
    Joined,
    /// Its last log directory has failed, so it stops.
    NoDisks,
    /// It stops fetching a partition after an error.
    GivesUp,
    /// It gets no answer from ZooKeeper, and has a session again.
    NoZooKeeper,
    HasZooKeeper,
    /// It gets no answer from this node.
    Unanswered(u32),
    /// It is no longer the leader of the controllers.
    Resigns,
}

impl What {
    pub(crate) fn ends_a_process(self) -> bool {
        matches!(self, What::Stops | What::Stopped | What::Halts | What::NoDisks)
    }

    /// Whether the node serves from then on.
    pub(crate) fn is_return(self) -> bool {
        matches!(self, What::Ready | What::Unfenced | What::Joined)
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Event {
    pub time: Millis,
    /// `None` if the line doesn't say whose it is.
    pub node: Option<u32>,
    pub what: What,
    /// As in [`Fact`].
    pub era: u32,
    pub place: Place,
}

#[derive(Default)]
struct Events {
    all: Vec<Event>,
    /// What each node's present process has done.
    processes: BTreeMap<Option<u32>, BTreeMap<What, Millis>>,
    /// The last that a controller said of each broker.
    standing: BTreeMap<u32, What>,
    /// How often each record was written, and how often each controller has replayed it.
    written: BTreeMap<Record, usize>,
    replayed: BTreeMap<Writer, BTreeMap<Record, usize>>,
    members: Option<BTreeSet<u32>>,
}

/// A record about a broker in one of its epochs.
type Record = (Kind, u32, Option<i64>);

pub(crate) fn of(facts: &[Fact]) -> Vec<Event> {
    let mut events = Events::default();
    for fact in facts {
        let (own, other) = (fact.writer.node(), fact.values.broker);
        match fact.kind {
            Kind::Launched | Kind::Starting => events.start(fact),
            Kind::Recovers => events.once(fact, own, What::Recovers),
            Kind::StartFails => events.add(fact, own, What::StartFails),
            Kind::Empty => events.once(fact, own, What::Empty),
            Kind::Stopped => events.once(fact, own, What::Stopped),
            Kind::Ready => events.once(fact, own, What::Ready),
            Kind::Stopping => events.once(fact, own, What::Stops),
            Kind::AsksToStop => events.once(fact, other, What::Stops),
            Kind::Halts | Kind::Ahead => events.once(fact, own, What::Halts),
            Kind::NoDisks => events.once(fact, own, What::NoDisks),
            Kind::DiskFailed => events.once(fact, other.or(own), What::DiskFails),
            Kind::GivesUp => events.give_up(fact),
            Kind::NoZooKeeper | Kind::HasZooKeeper => events.zookeeper(fact),
            Kind::Resigns => events.add(fact, own, What::Resigns),
            _ if common::is_unanswered(fact) => events.unanswered(fact),
            Kind::Expired => events.expire(fact),
            Kind::Fences => events.stand(fact, other, What::Fenced),
            Kind::Unfences => events.stand(fact, other, What::Unfenced),
            Kind::Fenced => events.replay(fact, What::Fenced),
            Kind::Unfenced => events.replay(fact, What::Unfenced),
            Kind::Registered => events.replay(fact, What::Registered),
            Kind::Members => events.members(fact),
            _ => {}
        }
    }
    events.all
}

impl Events {
    fn add(&mut self, fact: &Fact, node: Option<u32>, what: What) {
        self.all.push(Event { time: fact.time, node, what, era: fact.era, place: fact.place });
    }

    fn start(&mut self, fact: &Fact) {
        let node = fact.writer.node();
        let done = self.processes.entry(node).or_default();
        let ends = [What::Ready, What::Stops, What::Halts, What::NoDisks];
        let is_same = done.get(&What::Starts).is_some_and(|time| fact.time - time < MOMENT)
            && !done.keys().any(|what| ends.contains(what));
        if fact.kind == Kind::Launched || !is_same {
            *done = BTreeMap::from([(What::Starts, fact.time)]);
            self.replayed.remove(&fact.writer);
            self.add(fact, node, What::Starts);
        }
    }

    /// ZooKeeper's client and Kafka both log the end of a session.
    fn expire(&mut self, fact: &Fact) {
        let node = fact.writer.node();
        let last = self.processes.entry(node).or_default().insert(What::Expired, fact.time);
        if last.is_none_or(|last| fact.time - last > SECOND) {
            self.add(fact, node, What::Expired);
        }
    }

    /// A failed log directory ends the fetching of its partitions too.
    fn give_up(&mut self, fact: &Fact) {
        let done = self.processes.get(&fact.writer.node());
        if !done.is_some_and(|done| done.contains_key(&What::DiskFails)) {
            self.once(fact, fact.writer.node(), What::GivesUp);
        }
    }

    /// Each time without ZooKeeper has one beginning and one end.
    fn zookeeper(&mut self, fact: &Fact) {
        let node = fact.writer.node();
        if fact.kind == Kind::NoZooKeeper {
            self.once(fact, node, What::NoZooKeeper);
        } else if self.processes.entry(node).or_default().remove(&What::NoZooKeeper).is_some() {
            self.add(fact, node, What::HasZooKeeper);
        }
    }

    /// Several of a node's clients can wait for the same node. One that starts waits for others.
    fn unanswered(&mut self, fact: &Fact) {
        let Some(what) = fact.values.broker.map(What::Unanswered) else { return };
        let done = self.processes.entry(fact.writer.node()).or_default();
        let is_starting = done.contains_key(&What::Starts) && !done.contains_key(&What::Ready);
        let last = done.insert(what, fact.until);
        if !is_starting && last.is_none_or(|last| fact.time - last > UNANSWERED) {
            self.add(fact, fact.writer.node(), what);
        }
    }

    /// Adds what a process does once, however many lines say so.
    fn once(&mut self, fact: &Fact, node: Option<u32>, what: What) {
        let done = self.processes.entry(node).or_default();
        // A process that has halted never gets ready, so this is another one.
        if what == What::Ready
            && [What::Halts, What::NoDisks].iter().any(|it| done.contains_key(it))
        {
            done.clear();
        }
        let is_halting = what == What::Stops
            && [What::Halts, What::NoDisks]
                .iter()
                .any(|it| done.get(it).is_some_and(|time| fact.time - time < STOPPING));
        // After a long time it is another process, whose start is missing.
        let is_once = matches!(what, What::GivesUp | What::NoZooKeeper | What::DiskFails);
        let is_new =
            done.insert(what, fact.time).is_none_or(|last| !is_once && fact.time - last > STOPPING);
        if is_new && !is_halting {
            self.add(fact, node, what);
        }
    }

    fn stand(&mut self, fact: &Fact, broker: Option<u32>, what: What) {
        let Some(broker) = broker else { return };
        if matches!(what, What::Unfenced | What::Joined) {
            // Without its own logs, nothing else says that it runs again.
            self.processes.entry(Some(broker)).or_default().remove(&What::Stops);
        }
        if self.standing.insert(broker, what) != Some(what) {
            self.add(fact, Some(broker), what);
        }
    }

    /// Every controller replays a record, and one that was paused does so late. It is news only if
    /// this controller has replayed it more often than any other.
    fn replay(&mut self, fact: &Fact, what: What) {
        let Some(broker) = fact.values.broker else { return };
        let record = (fact.kind, broker, fact.values.epoch);
        let own = self.replayed.entry(fact.writer).or_default().entry(record).or_default();
        *own += 1;
        let written = self.written.entry(record).or_default();
        if *own > *written {
            *written = *own;
            if !fact.is_old {
                self.stand(fact, Some(broker), what);
            }
        }
    }

    fn members(&mut self, fact: &Fact) {
        let now: BTreeSet<u32> = fact.values.replicas.iter().flatten().copied().collect();
        let mut before = self.members.replace(now.clone()).unwrap_or(now.clone());
        before.extend(fact.values.before.iter().flatten());
        before.difference(&now).for_each(|id| self.stand(fact, Some(*id), What::Left));
        now.difference(&before).for_each(|id| self.stand(fact, Some(*id), What::Joined));
    }
}
