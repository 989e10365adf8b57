//! From the chains that a replay sees to a few phases without a gap.

use highwater_protocol::{Micros, Time};

use super::{Wait, WaitKind};

/// A state that lasts less is a step on the way to the next one, such as a commit of metadata.
const BRIEF: Micros = Micros::from_millis(150);
/// The event that ends a phase takes effect within this time.
const SEQUEL: Micros = Micros::from_millis(350);
/// With Kafka's default pauses, a client that has nothing in its way gets through within this time.
const RETRIES: Micros = Micros::from_millis(2_500);

/// A time in which the same obstacles were in the way.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Phase {
    pub from: Time,
    pub to: Time,
    /// Empty if it is unknown.
    pub chain: Vec<Wait>,
    /// An instant at which the nodes gave these answers.
    pub seen: Time,
    pub ending: Ending,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Ending {
    /// The timer of this wait ran out.
    Timeout(Box<Wait>),
    /// An action of the script, by its index.
    Action(u32),
    /// A node got what it had waited for.
    Progress,
    /// The run ended first.
    Open,
}

impl Phase {
    pub fn length(&self) -> Micros {
        self.to.since(self.from)
    }

    /// The chain without the attempts that come and go.
    pub fn obstacles(&self) -> impl DoubleEndedIterator<Item = &Wait> {
        self.chain.iter().filter(|wait| !wait.kind.is_attempt())
    }

    /// The wait that names the phase: the one whose timer ended it, or else the last rule of Kafka
    /// before the first fault.
    pub fn main(&self) -> Option<&Wait> {
        if let Ending::Timeout(wait) = &self.ending {
            return Some(wait);
        }
        let rule = self.obstacles().take_while(|wait| !wait.kind.is_fault()).last();
        let remedy = || self.obstacles().find(|wait| !wait.kind.is_fault());
        rule.or_else(remedy).or(self.obstacles().next()).or(self.chain.first())
    }

    pub fn name(&self) -> &'static str {
        self.main().map_or("unknown", |wait| wait.kind.name())
    }

    pub fn setting(&self) -> Option<&'static str> {
        let Ending::Timeout(wait) = &self.ending else { return None };
        wait.setting()
    }

    pub fn has_same_obstacles(&self, other: &Phase) -> bool {
        self.obstacles().count() == other.obstacles().count() && self.is_part_of(other)
    }

    fn is_part_of(&self, other: &Phase) -> bool {
        self.obstacles().all(|own| other.obstacles().any(|wait| wait.is_same(own)))
    }

    /// Whether nothing was in the way but the time until the next attempt.
    pub fn is_retry(&self) -> bool {
        use WaitKind::{Commit, GroupCoordinator, NewLeader, Output, TransactionCoordinator};
        self.obstacles().all(|wait| {
            matches!(
                wait.kind,
                NewLeader | GroupCoordinator | Commit | TransactionCoordinator | Output
            )
        })
    }

    /// Whether no more has changed than that a broker's shutdown or start took its next step.
    fn goes_on_in(&self, next: &Phase) -> bool {
        let mut new =
            next.obstacles().filter(|wait| !self.obstacles().any(|own| own.is_same(wait)));
        self.has_same_obstacles(next)
            || self.ending == Ending::Progress
                && !self.is_retry()
                && self.is_part_of(next)
                && new.all(|wait| matches!(wait.kind, WaitKind::Down | WaitKind::Registration))
    }
}

/// A phase that is being put together, with the length of the state whose chain it has, and the
/// time of its ending's event.
struct Merged(Phase, Micros, Time);

impl Merged {
    fn append(&mut self, Merged(next, longest, ended): Merged) {
        let own = &mut self.0;
        // Another attempt helps only if it goes elsewhere, or if an obstacle has gone.
        let is_vain = matches!(&own.ending, Ending::Timeout(wait) if wait.kind.is_attempt())
            && !own.is_retry()
            && own.is_part_of(&next)
            && own.obstacles().all(|wait| wait.kind != WaitKind::NewLeader);
        let is_voting = matches!(&own.ending, Ending::Timeout(wait)
            if wait.kind == WaitKind::ControllerElection);
        // A smaller ISR helps only if the controller can confirm it.
        let is_unconfirmed = matches!(&own.ending, Ending::Timeout(wait)
            if wait.kind == WaitKind::Followers)
            && next.chain.iter().rev().skip(1).any(|wait| wait.kind == WaitKind::IsrChange);
        if is_vain
            || is_unconfirmed
            || is_voting
            || next.to.since(self.2) >= SEQUEL
            || next.ending.weight() > own.ending.weight()
        {
            (own.ending, self.2) = (next.ending, ended);
        }
        own.to = next.to;
        if longest > self.1 {
            (own.chain, own.seen, self.1) = (next.chain, next.seen, longest);
        }
    }
}

impl Ending {
    /// Of several events at a phase's end, the first with the greatest weight has ended it.
    pub(super) fn weight(&self) -> u8 {
        use WaitKind::{Backoff, ControllerElection, Heartbeat};
        match self {
            Ending::Progress => 0,
            Ending::Timeout(wait)
                if wait.kind.is_attempt()
                    || matches!(wait.kind, Backoff | ControllerElection | Heartbeat) =>
            {
                1
            }
            Ending::Action(_) => 2,
            Ending::Timeout(_) => 3,
            Ending::Open => 4,
        }
    }
}

/// Merges retries and brief states.
pub(super) fn merged(states: Vec<Phase>) -> Vec<Phase> {
    let mut all: Vec<Merged> = states
        .into_iter()
        .map(|state| {
            let (length, end) = (state.length(), state.to);
            Merged(state, length, end)
        })
        .collect();
    all = joined(all, |last, next| last.has_same_obstacles(next));
    all = joined(all, |last, next| {
        last.length() < BRIEF || next.length() < BRIEF && next.ending == Ending::Open
    });
    all = joined(all, |last, next| {
        last.goes_on_in(next) || last.is_retry() && next.is_retry() || next.length() < BRIEF
    });
    let mut phases: Vec<Merged> = Vec::new();
    for next in all {
        let is_interlude = matches!(&phases[..], [.., Merged(before, ..), Merged(between, ..)]
            if before.has_same_obstacles(&next.0)
                && between.length() < RETRIES.min(before.length() + next.0.length())
                && !matches!(between.ending, Ending::Action(_)));
        phases.pop_if(|_| is_interlude);
        match phases.last_mut().filter(|_| is_interlude) {
            Some(before) => before.append(next),
            None => phases.push(next),
        }
    }
    let finish = |Merged(mut phase, ..)| {
        if phase.is_retry()
            && phase.length() > RETRIES
            && !matches!(phase.ending, Ending::Timeout(_))
        {
            phase.chain.clear();
        }
        phase
    };
    phases.into_iter().map(finish).collect()
}

fn joined(all: Vec<Merged>, joins: fn(&Phase, &Phase) -> bool) -> Vec<Merged> {
    let mut joined: Vec<Merged> = Vec::new();
    for next in all {
        match joined.last_mut().filter(|last| joins(&last.0, &next.0)) {
            Some(last) => last.append(next),
            None => joined.push(next),
        }
    }
    joined
}
