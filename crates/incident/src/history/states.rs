//! The states of one partition in order, from sightings by any number of nodes.
//!
//! The version orders states wherever a line has it. Other states go between those, by their leader
//! epoch and then by time, and only where a version is free.

use crate::fact::{Fact, Kind, Leader, Place, Writer};
use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;

/// How far after its time's place a state is looked for, in states.
const AHEAD: usize = 8;
const LATE_MAX: Millis = 600 * SECOND;

#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    /// When it was first logged. It began then, or earlier.
    pub time: Millis,
    pub place: Place,
    pub leader: Leader,
    pub leader_epoch: Option<i32>,
    pub version: Option<i32>,
    pub isr: Option<Vec<u32>>,
    pub replicas: Option<Vec<u32>>,
    pub elr: Option<Vec<u32>>,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
    pub is_recovering: bool,
    /// Its leader asked for it. Otherwise the controller made it, or no line says.
    pub is_by_leader: bool,
    /// No line has it as a state that was written.
    pub is_inferred: bool,
    /// The epochs show that changes are missing before it.
    pub follows_gap: bool,
    /// It was logged so long after the next one that it may be of a later topic of the same name.
    pub is_doubtful: bool,
    /// When the partition was deleted in this state, or when the logs lose sight of it.
    pub ends: Option<Millis>,
}

/// How far a sighting can be trusted, the best first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Trust {
    Read,
    /// A leader's proposal that nothing refused, or the ISR that it started from.
    Derived,
    /// Replayed long after it was written.
    Old,
}

pub(crate) struct Sighting {
    pub state: State,
    pub trust: Trust,
    /// The sightings of one witness are in the order in which the states were written.
    pub witness: (Writer, Kind),
}

pub(crate) fn sorted(ids: &Option<Vec<u32>>) -> Option<Vec<u32>> {
    let mut ids = ids.clone()?;
    ids.sort_unstable();
    Some(ids)
}

fn agree<T: PartialEq>(one: Option<T>, other: Option<T>) -> bool {
    one.zip(other).is_none_or(|(one, other)| one == other)
}

impl State {
    pub(crate) fn of(fact: &Fact) -> State {
        let values = fact.values.clone();
        let is_own = matches!(fact.kind, Kind::Leads | Kind::Updated | Kind::Proposes);
        let own = fact.writer.node().filter(|_| is_own || fact.kind == Kind::Shrinks);
        State {
            time: fact.time,
            place: fact.place,
            leader: own.map_or(values.leader, Leader::Node),
            leader_epoch: values.leader_epoch,
            version: values.version,
            isr: values.isr,
            replicas: values.replicas,
            elr: values.elr,
            adding: values.adding,
            removing: values.removing,
            is_recovering: values.is_recovering,
            is_by_leader: matches!(fact.kind, Kind::Updated | Kind::Altered),
            ..State::default()
        }
    }

    /// Its leader and its ISR in ascending order, if both are known.
    pub(crate) fn whole(&self) -> Option<(Leader, Vec<u32>)> {
        (self.leader != Leader::Unknown).then_some((self.leader, sorted(&self.isr)?))
    }

    fn known_leader(&self) -> Option<Leader> {
        (self.leader != Leader::Unknown).then_some(self.leader)
    }

    fn can_be(&self, other: &State) -> bool {
        agree(self.known_leader(), other.known_leader())
            && agree(self.leader_epoch, other.leader_epoch)
            && agree(sorted(&self.isr), sorted(&other.isr))
    }

    /// Adds what another sighting of the same state knows.
    fn absorb(&mut self, other: State, is_timely: bool) {
        let is_earlier = is_timely && other.time < self.time;
        if other.isr.is_some() && (self.isr.is_none() || is_earlier && !other.is_inferred) {
            (self.place, self.is_inferred) = (other.place, other.is_inferred);
        }
        self.is_inferred &= other.is_inferred || other.isr.is_none();
        self.time = if is_earlier { other.time } else { self.time };
        self.leader = self.known_leader().unwrap_or(other.leader);
        self.leader_epoch = self.leader_epoch.or(other.leader_epoch);
        self.isr = self.isr.take().or(other.isr);
        self.replicas = self.replicas.take().or(other.replicas);
        self.elr = self.elr.take().or(other.elr);
        if self.adding.is_empty() && self.removing.is_empty() {
            (self.adding, self.removing) = (other.adding, other.removing);
        }
        self.is_recovering |= other.is_recovering;
        self.is_by_leader |= other.is_by_leader;
    }

    pub(crate) fn is_next_after(&self, before: &State) -> bool {
        before.version.is_some_and(|version| self.version == Some(version + 1))
    }
}

/// `sightings` are in the order of time.
pub(crate) fn in_order(sightings: Vec<Sighting>, has_zookeeper: bool) -> Vec<State> {
    let (numbered, mut others): (Vec<_>, Vec<_>) =
        sightings.into_iter().partition(|it| it.state.version.is_some());
    let mut states = by_version(numbered);
    fill(&mut states, has_zookeeper);
    // A leader's own changes come first, since it logs them all and on time.
    others.sort_by_key(|it| (it.state.isr.is_none(), it.trust != Trust::Derived));
    let mut cursors = BTreeMap::new();
    for sighting in others.into_iter().filter(|it| it.trust != Trust::Old) {
        let cursor = cursors.entry(sighting.witness).or_insert(Millis::MIN);
        *cursor = place(&mut states, sighting.state, *cursor);
    }
    keep_times_in_order(&mut states);
    number(&mut states);
    fill(&mut states, has_zookeeper);
    states
}

fn by_version(mut sightings: Vec<Sighting>) -> Vec<State> {
    sightings.sort_by_key(|sighting| sighting.trust);
    let mut states: BTreeMap<Option<i32>, State> = BTreeMap::new();
    for Sighting { state, trust, .. } in sightings {
        let before = states.range(..state.version).next_back().map(|(_, before)| before);
        let is_stale = before.is_some_and(|before| before.leader_epoch > state.leader_epoch)
            && state.leader_epoch.is_some();
        // An old record helps only as the state before the first change that the logs have.
        let is_needed = states.contains_key(&state.version.map(|version| version + 1));
        match (states.get_mut(&state.version), trust) {
            (Some(known), _) if known.can_be(&state) => known.absorb(state, trust != Trust::Old),
            (Some(_), _) => {}
            (None, Trust::Derived) if is_stale => {}
            (None, Trust::Old) if !is_needed => {}
            (None, _) => drop(states.insert(state.version, state)),
        }
    }
    let mut states: Vec<State> = states.into_values().collect();
    keep_times_in_order(&mut states);
    states
}

/// A state began before the next one did, however late it was logged.
fn keep_times_in_order(states: &mut [State]) {
    for index in (1..states.len()).rev() {
        states[index - 1].is_doubtful |= states[index - 1].time - states[index].time > LATE_MAX;
        states[index - 1].time = states[index - 1].time.min(states[index].time);
    }
}

/// Adds a state without a version, unless it is known. `cursor` is the time of the state that its
/// witness saw last. Returns the next cursor.
fn place(states: &mut Vec<State>, mut state: State, cursor: Millis) -> Millis {
    let epoch = state.leader_epoch;
    let order = |other: &State| other.leader_epoch.zip(epoch).map(|(other, own)| other.cmp(&own));
    let first = states.partition_point(|other| other.time < cursor);
    let mut at = states.partition_point(|other| other.time <= state.time);
    while at > 0 && order(&states[at - 1]).is_some_and(|it| it.is_gt()) {
        at -= 1;
    }
    while states.get(at).is_some_and(|other| order(other).is_some_and(|it| it.is_lt())) {
        at += 1;
    }
    let is_same = |index: &usize| {
        let other = &states[*index];
        let is_near = (*index + 1 == at || *index == at) && other.time < state.time + 10 * SECOND;
        // Its leader can have changed since, in a line that is missing.
        let is_old = other.leader == Leader::Unknown && other.time < state.time - 10 * SECOND;
        other.can_be(&state) && (order(other).is_some() || is_near && !is_old)
    };
    if let Some(index) = (first..states.len().min(at + AHEAD)).find(is_same) {
        // Without an ISR, it may be an earlier state of the same epoch.
        let is_timely = index == at && (state.isr.is_some() || !states[index].is_by_leader);
        if is_timely || index != at || states[index].time < state.time + SECOND {
            states[index].absorb(state, is_timely);
            return states[index].time;
        }
    }
    let is_stale = states.get(at).is_some_and(|next| next.time < state.time - SECOND);
    if !has_room(states, at) || state.is_inferred && is_stale {
        return cursor;
    }
    let earliest = at.checked_sub(1).map_or(Millis::MIN, |before| states[before].time);
    state.time = state.time.min(states.get(at).map_or(Millis::MAX, |it| it.time)).max(earliest);
    states.insert(at, state);
    states[at].time
}

/// Whether the versions around a place leave room for another state.
fn has_room(states: &[State], at: usize) -> bool {
    let version = |(passed, state): (usize, &State)| Some((passed as i64, state.version?));
    let before = states[..at].iter().rev().take(100).enumerate().find_map(version);
    let after = states[at..].iter().take(100).enumerate().find_map(version);
    let (left, low) = before.unwrap_or((at.min(100) as i64, -1));
    after.is_none_or(|(right, high)| i64::from(high) - i64::from(low) - 1 > left + right)
}

/// Gives versions to the states that fill the room between two others exactly.
fn number(states: &mut [State]) {
    let mut before: Option<(usize, i32)> = None;
    for index in 0..states.len() {
        let Some(version) = states[index].version else { continue };
        if let Some((start, low)) = before {
            let is_full = (version - low) as usize == index - start;
            for (state, number) in states[start + 1..index].iter_mut().zip(low + 1..) {
                state.version = is_full.then_some(number);
            }
            states[start + 1].follows_gap = !is_full;
        }
        before = Some((index, version));
    }
}

/// Fills in what a state must share with the one before it, and marks gaps in the leader epochs.
pub(crate) fn fill(states: &mut [State], has_zookeeper: bool) {
    for index in 1..states.len() {
        let [before, state] = &mut states[index - 1..=index] else { continue };
        let is_next = state.is_next_after(before);
        if state.is_by_leader && is_next {
            state.leader = state.known_leader().unwrap_or(before.leader);
            // Before 3.6, KRaft starts a new leader epoch when the ISR shrinks.
            let has_grown = before.isr.as_ref().zip(state.isr.as_ref());
            if has_zookeeper || has_grown.is_some_and(|(old, new)| new.len() > old.len()) {
                state.leader_epoch = state.leader_epoch.or(before.leader_epoch);
            }
        }
        let epochs = before.leader_epoch.zip(state.leader_epoch);
        if epochs.is_some_and(|(old, new)| old == new) {
            state.leader = state.known_leader().unwrap_or(before.leader);
            // Without a leader nobody joins the ISR, and its last member can't leave.
            let is_stuck = state.leader == Leader::None && is_next;
            if is_stuck && state.isr.is_none() {
                state.isr = before.isr.clone().filter(|isr| isr.len() <= 1);
                state.is_inferred = state.isr.is_some();
            }
        }
        let is_unnumbered = before.version.is_none() || state.version.is_none();
        state.follows_gap |= is_unnumbered && epochs.is_some_and(|(old, new)| new > old + 1);
        state.follows_gap &= !is_next;
    }
}
