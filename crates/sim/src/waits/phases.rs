//! From the chains that a replay sees to a few phases without a gap.

use highwater_protocol::{Micros, PartitionId, Time};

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

    /// The last partition that the chain names up to a wait, or else in all. It can be a
    /// coordinator's, or one that writes queue behind.
    pub fn partition_of(&self, wait: Option<&Wait>) -> Option<PartitionId> {
        let before = self.chain.iter().take_while(|it| Some(*it) != wait);
        before.chain(wait).filter_map(|wait| wait.partition).last()
    }

    pub fn has_same_obstacles(&self, other: &Phase) -> bool {
        self.obstacles().count() == other.obstacles().count() && self.is_part_of(other)
    }

    fn is_part_of(&self, other: &Phase) -> bool {
        self.obstacles().all(|own| other.has(own))
    }

    fn has(&self, wait: &Wait) -> bool {
        self.chain.iter().any(|own| own.is_same(wait))
    }

    fn has_fault(&self) -> bool {
        self.chain.iter().any(|wait| wait.kind.is_fault())
    }

    fn has_new_leader(&self) -> bool {
        self.chain.iter().any(|wait| wait.kind == WaitKind::NewLeader)
    }

    /// Whether its timer has only allowed another attempt, which gets no further in `next`.
    fn is_retried_in_vain(&self, next: &Phase) -> bool {
        let Ending::Timeout(timer) = &self.ending else { return false };
        // Another attempt helps only if it goes elsewhere, or if an obstacle has gone.
        let is_repeated = !self.is_retry() && self.is_part_of(next);
        // Whatever holds the next attempt up for long has an ending of its own.
        let is_held_up = next.length() >= BRIEF && !next.is_retry() && !next.has_new_leader();
        match timer.kind {
            WaitKind::Metadata | WaitKind::IsrChange => is_repeated,
            WaitKind::Backoff => is_held_up,
            kind => kind.is_attempt() && (is_repeated && !self.has_new_leader() || is_held_up),
        }
    }

    /// Whether the leader waits for a new ISR that no controller can confirm.
    fn is_unconfirmed(&self) -> bool {
        use WaitKind::{Controller, ControllerElection, IsrChange, NoController, Quorum};
        let Some(change) = self.chain.iter().position(|wait| wait.kind == IsrChange) else {
            return false;
        };
        // A chain has each wait once, so a follower's session may have led to the controller first.
        let is_controller_out = self.chain.iter().any(|wait| {
            matches!(wait.kind, Controller | ControllerElection | NoController | Quorum)
        });
        change + 1 < self.chain.len() || is_controller_out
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
        let mut new = next.obstacles().filter(|wait| !self.has(wait));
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
        let is_voting = matches!(&own.ending, Ending::Timeout(wait)
            if wait.kind == WaitKind::ControllerElection);
        // A smaller ISR helps only if the controller can confirm it.
        let is_unconfirmed = matches!(&own.ending, Ending::Timeout(wait)
            if wait.kind == WaitKind::Followers)
            && next.is_unconfirmed();
        if own.is_retried_in_vain(&next)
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

    /// The states from its ending's event to its end, and those after its end.
    fn sequel<'a>(&self, states: &'a [Phase]) -> (&'a [Phase], &'a [Phase]) {
        let Merged(phase, _, ended) = self;
        let place = |time| states.partition_point(|state| state.to <= time);
        (&states[place(*ended)..place(phase.to)], &states[place(phase.to)..])
    }

    /// What has ended the phase after its timer, if the end doesn't follow from that timer.
    fn later_ending(&self, states: &[Phase]) -> Option<Ending> {
        let Ending::Timeout(timer) = &self.0.ending else { return None };
        let (sequel, _) = self.sequel(states);
        let last = sequel.last()?;
        let is_action = |state: &Phase| matches!(state.ending, Ending::Action(_));
        // An action removes the fault before the timer has had its effect.
        let repair = sequel.array_windows().find(|[state, next]| {
            is_action(state) && state.has_fault() && !next.has_fault() && next.has(timer)
        });
        if let Some([state, _]) = repair {
            return Some(state.ending.clone());
        }
        // A client that gives a request up gains nothing while it needs the same faulty server.
        let is_server_out = timer.kind.is_attempt()
            && !last.has_new_leader()
            && last
                .chain
                .iter()
                .any(|wait| wait.kind.is_fault() && Some(wait.node) == timer.peer());
        (is_action(last) || is_server_out).then(|| last.ending.clone())
    }

    /// Whether the state after its timer goes on in the next phase, which only adds a fault to it.
    fn reaches_into_next(&self, states: &[Phase]) -> bool {
        let Merged(phase, _, ended) = self;
        let ([state], [next, ..]) = self.sequel(states) else { return false };
        matches!(phase.ending, Ending::Timeout(_))
            && phase.seen < *ended
            && state.is_part_of(next)
            && next.obstacles().all(|wait| state.has(wait) || wait.kind.is_fault())
    }

    /// Whether a client has given its former leader up, only to wait for the new one's ISR.
    fn turns_to_small_isr(&self, states: &[Phase]) -> bool {
        let Merged(phase, _, ended) = self;
        let lacks_replicas =
            |state: &Phase| state.chain.iter().any(|it| it.kind == WaitKind::MinIsr);
        matches!(&phase.ending, Ending::Timeout(timer) if timer.kind.is_attempt())
            && phase.has_new_leader()
            && phase.seen < *ended
            && self.sequel(states).0.last().is_some_and(lacks_replicas)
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
pub(super) fn merged(states: &[Phase]) -> Vec<Phase> {
    let mut all: Vec<Merged> =
        states.iter().map(|state| Merged(state.clone(), state.length(), state.to)).collect();
    all = joined(all, |last, next| last.has_same_obstacles(next));
    all = joined(all, |last, next| {
        last.length() < BRIEF || next.length() < BRIEF && next.ending == Ending::Open
    });
    // Retries cut a wait into many states, so from here on its whole length counts.
    for Merged(phase, longest, _) in &mut all {
        *longest = phase.length();
    }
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
    for place in 1..phases.len() {
        let before = &phases[place - 1];
        if before.reaches_into_next(states) || before.turns_to_small_isr(states) {
            let ended = before.2;
            phases[place - 1].0.to = ended;
            phases[place].0.from = ended;
        }
    }
    let finish = |merged: Merged| {
        let ending = merged.later_ending(states);
        let Merged(mut phase, ..) = merged;
        phase.ending = ending.unwrap_or(phase.ending);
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
