//! Replays outages, and asks the nodes as it goes: at each action, at each timer of a chain, at
//! each decision of the controller, and at short intervals in between.

use highwater_protocol::group::GroupId;
use highwater_protocol::{Micros, PartitionId, Time, order};

use super::phases::merged;
use super::{Ending, Phase, Timeout, Wait, WaitKind, Waiter, chain};
use crate::history::Interval;
use crate::ledger::Ledger;
use crate::ledger::harms::{Kind, Part};
use crate::pause::{at_once, pause};
use crate::recording::recorder::action_of;
use crate::replay::travel::staged;
use crate::world::layout::Layout;
use crate::world::{Turn, World};
use crate::{Run, TraceEvent};

/// The interval between two questions: at least this, and this part of the outage.
const STEP: Micros = Micros::from_millis(20);
const STEPS_MAX: u64 = 4_000;
/// Turns and questions between two pauses.
const SLICE: usize = 4_000;

/// A time in which a waiter got nowhere in a partition.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Outage {
    pub waiter: Waiter,
    pub partition: PartitionId,
    pub when: Interval,
}

/// The work of finding phases. It doesn't borrow the run.
pub struct Replay {
    layout: Layout,
    end: Time,
    /// The latest first, like `snapshots`.
    outages: Vec<Outage>,
    snapshots: Vec<World>,
}

impl Run {
    /// The phases of one outage.
    pub fn phases(&self, outage: Outage) -> Vec<Phase> {
        at_once(Replay::new(self, vec![outage]).phases())
            .pop()
            .map(|(_, phases)| phases)
            .unwrap_or_default()
    }
}

impl Replay {
    pub fn new(run: &Run, mut outages: Vec<Outage>) -> Replay {
        outages.retain(|outage| outage.when.0 < outage.when.1 && outage.when.1 <= run.now());
        order::sort_by_key(&mut outages, |outage| (outage.when.0, *outage));
        outages.dedup();
        let (mut snapshots, mut reached) = (Vec::new(), None);
        for Outage { when: (from, to), .. } in &outages {
            match run.snapshots.as_ref().map(|all| all.before(*from)) {
                Some(snapshot) if Some(snapshot.now) > reached => snapshots.push(snapshot.clone()),
                None if reached.is_none() => snapshots.push(staged(&run.layout)),
                _ => {}
            }
            reached = reached.max(Some(*to));
        }
        outages.reverse();
        snapshots.reverse();
        Replay { layout: run.layout.clone(), end: run.now(), outages, snapshots }
    }

    /// Each outage with its phases, in the order of [`Outage`].
    pub async fn phases(mut self) -> Vec<(Outage, Vec<Phase>)> {
        let (mut done, mut watches, mut work) = (Vec::new(), Vec::<Watch>::new(), 0);
        let Some(mut world) = self.snapshots.pop() else { return done };
        while let Some(mut now) = watches
            .iter()
            .map(|watch| watch.due)
            .chain(self.outages.last().map(|next| next.when.0))
            .min()
        {
            if let Some(later) = self.snapshots.pop_if(|snapshot| snapshot.now <= now) {
                world = later;
            }
            let (mut action, mut is_news) = (None, false);
            while let Some((done, has_decided)) = turn(&self.layout, &mut world, now) {
                if (done.is_some() || has_decided) && !watches.is_empty() {
                    (now, action, is_news) = (world.now, action.or(done), true);
                }
                work += 1;
                if work > SLICE {
                    work = 0;
                    pause().await;
                }
            }
            while let Some(outage) = self.outages.pop_if(|next| next.when.0 <= now) {
                watches.push(Watch { outage, states: Vec::new(), due: now });
            }
            for watch in watches.iter_mut().filter(|watch| is_news || watch.due <= now) {
                let Outage { waiter, partition, .. } = watch.outage;
                watch.note(
                    now,
                    chain(&self.layout, &world, now, (waiter, partition)),
                    action,
                    self.end,
                );
                work += 1;
            }
            let over = watches.extract_if(.., |watch| watch.outage.when.1 <= now);
            done.extend(over.map(|watch| (watch.outage, merged(&watch.states))));
        }
        order::sort_by_key(&mut done, |(outage, _)| *outage);
        done
    }
}

/// Takes a turn, if one is due. Returns its action, and whether a partition has changed.
fn turn(layout: &Layout, world: &mut World, end: Time) -> Option<(Option<u32>, bool)> {
    let turn = Some(world.turn(layout, end)).filter(|turn| *turn != Turn::Over)?;
    let has_decided = !world.outbox.changes.is_empty();
    if let Turn::Stepped(process) = turn {
        world.settle(layout, process);
    }
    world.outbox.removed.clear();
    let action = world.news.drain(..).find_map(|(_, fact)| match fact.event {
        TraceEvent::World(event) => action_of(&event),
        TraceEvent::Node(_) => None,
    });
    let is_load = |index: &u32| {
        layout.schedule.actions[*index as usize].action.kind() == crate::ActionKind::Workload
    };
    Some((action.filter(|index| !is_load(index)), has_decided))
}

struct Watch {
    outage: Outage,
    /// The last one is still going on.
    states: Vec<Phase>,
    /// When to ask next.
    due: Time,
}

impl Watch {
    fn note(&mut self, now: Time, chain: Vec<Wait>, action: Option<u32>, end: Time) {
        let (from, to) = self.outage.when;
        let step = STEP.0 * (to.since(from).0 / STEPS_MAX).div_ceil(STEP.0).max(1);
        let timers =
            chain.iter().filter_map(|wait| Some(wait.timeout?.due)).filter(|due| *due > now);
        self.due = timers.fold(to.min(Time((now.0 + 1).next_multiple_of(step))), Time::min);
        if let Some(last) = self.states.last_mut() {
            // A timer that was put off has not run out.
            let runs_on = |wait: &Wait| {
                chain.iter().any(|next| {
                    next.is_same(wait)
                        && next.timeout.map(|own| own.since) == wait.timeout.map(|own| own.since)
                })
            };
            let expired = last.chain.iter().rfind(|wait| {
                wait.timeout.is_some_and(|own| own.due == now)
                    && !runs_on(wait)
                    && takes_effect(wait, &chain)
            });
            let expired = expired
                .cloned()
                .or_else(|| lapsed_session(&last.chain, &chain, now).filter(|_| action.is_none()));
            last.to = now;
            let events = [
                (now == end).then_some(Ending::Open),
                action.map(Ending::Action),
                expired.map(|wait| Ending::Timeout(Box::new(wait))),
            ];
            last.ending =
                events.into_iter().flatten().max_by_key(Ending::weight).unwrap_or(Ending::Progress);
            let is_same = last.chain.len() == chain.len()
                && last.chain.iter().zip(&chain).all(|(old, new)| old.is_same(new));
            if is_same && last.ending == Ending::Progress && now < to {
                (last.chain, last.seen) = (chain, now);
                return;
            }
        }
        if now < to {
            self.states.push(Phase { from: now, to, chain, seen: now, ending: Ending::Open });
        }
    }
}

/// A leader's check of its followers ends no wait by itself. It works only through a smaller ISR,
/// so the chain `after` it has to wait for that.
fn takes_effect(expired: &Wait, after: &[Wait]) -> bool {
    let is_shrinking = |wait: &Wait| {
        matches!(wait.kind, WaitKind::IsrChange | WaitKind::IsrWrite) && wait.node == expired.node
    };
    expired.kind != WaitKind::Followers || after.iter().any(is_shrinking)
}

/// A new process can register once the old session is over, before the controller's next check.
fn lapsed_session(before: &[Wait], after: &[Wait], now: Time) -> Option<Wait> {
    let broker = before.iter().find(|wait| wait.kind == WaitKind::Registration)?.node;
    let session = before.iter().find(|wait| {
        matches!(wait.kind, WaitKind::BrokerSession | WaitKind::NewBrokerSession)
            && wait.peers == [broker]
    })?;
    let timeout = session.timeout.map(|own| Timeout { due: own.since + own.length, ..own })?;
    let runs_on = after.iter().any(|next| next.is_same(session) && next.timeout == session.timeout);
    (timeout.due <= now && !runs_on).then(|| session.clone().until(timeout))
}

impl Outage {
    /// The time of waiting that a part of a harm is, if it is one.
    pub fn of(kind: Kind, part: &Part) -> Option<Outage> {
        let waiter = Waiter::of(kind, part.of)?;
        Some(Outage { waiter, partition: part.partition?, when: part.when })
    }

    /// Every outage of every client.
    pub fn all(ledger: &Ledger) -> Vec<Outage> {
        let producers =
            (0..).map(Waiter::Producer).zip(ledger.producers.iter().map(|own| &own.outages));
        let consumers =
            (0..).map(Waiter::Consumer).zip(ledger.consumers.iter().map(|own| &own.outages));
        let groups =
            (0..).map(GroupId).map(Waiter::Group).zip(ledger.groups.iter().map(|own| &own.outages));
        let mut all = Vec::new();
        for (waiter, outages) in producers.chain(consumers).chain(groups) {
            for (partition, times) in &outages.partitions {
                all.extend(times.iter().map(|when| Outage {
                    waiter,
                    partition: *partition,
                    when: *when,
                }));
            }
        }
        all
    }

    pub fn length(&self) -> Micros {
        self.when.1.since(self.when.0)
    }
}
