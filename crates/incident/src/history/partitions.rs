//! Each partition's states, offsets and truncations.

use super::Span;
use super::cluster::Cluster;
use super::continuity::Continuity;
use super::events::{Event, What};
use super::leaders;
use super::lifetimes::{self, Lifetime};
use super::risks::{self, Truncation};
use super::states::{self, State, sorted};
use crate::fact::{Fact, Kind, Leader, Place};
use crate::time::{MOMENT, Millis, SECOND};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default)]
pub(crate) struct Partition {
    pub topic: String,
    pub index: u16,
    pub states: Vec<State>,
    /// Its `min.insync.replicas` from when on. The first also holds before. Empty if unknown.
    pub min_isr: Vec<(Millis, u32)>,
    pub offsets: Vec<Offsets>,
    pub truncations: Vec<Truncation>,
    pub continuity: Continuity,
    /// The lines that report a problem with it, and give no state.
    pub errors: Vec<Fact>,
    /// Whether changes are missing after its last state. Only lines beyond a window can show that.
    pub ends_in_gap: bool,
}

/// What a line says of a replica's log.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Offsets {
    pub time: Millis,
    pub broker: u32,
    pub log_end: i64,
}

impl Partition {
    /// `orders/0`
    pub(crate) fn name(&self) -> String {
        format!("{}/{}", self.topic, self.index)
    }

    pub(crate) fn says_anything(&self) -> bool {
        let continues = self.continuity.resets.is_empty() && self.continuity.unseen.is_empty();
        !(self.states.is_empty()
            && self.truncations.is_empty()
            && self.errors.is_empty()
            && continues)
    }

    pub(crate) fn errors_of(&self, kind: Kind) -> impl Iterator<Item = &Fact> {
        self.errors.iter().filter(move |fact| fact.kind == kind)
    }

    /// Every broker that is known to have had a replica.
    pub(crate) fn brokers(&self) -> BTreeSet<u32> {
        let mut all: BTreeSet<u32> = self.offsets.iter().map(|it| it.broker).collect();
        for state in &self.states {
            all.extend(state.replicas.iter().chain(&state.isr).flatten());
            all.extend(state.leader.node());
        }
        all
    }

    /// Each state with its time, and whether changes are missing within that.
    pub(crate) fn stretches(&self, end: Millis) -> impl Iterator<Item = (&State, Span, bool)> {
        self.states.iter().enumerate().map(move |(index, state)| {
            let next = self.states.get(index + 1);
            let until = next.map_or(end.max(state.time), |next| next.time);
            let until = state.ends.map_or(until, |ends| ends.min(until).max(state.time));
            (
                state,
                (state.time, until),
                next.map_or(self.ends_in_gap, |next| next.follows_gap || next.is_doubtful),
            )
        })
    }

    /// When its leader or ISR is unknown, after its first state.
    pub(crate) fn gaps(&self, end: Millis) -> Vec<Span> {
        let all = self.stretches(end).filter(|(state, _, gap)| *gap || state.whole().is_none());
        all.map(|(_, span, _)| span).collect()
    }

    /// Whether a replica has truncated below its high watermark, or a leader has begun below one.
    pub(crate) fn loses_committed(&self) -> bool {
        self.truncations.iter().any(|it| it.committed.is_some())
            || !self.continuity.short_leaders.is_empty()
    }

    /// Each state but a lifetime's first, after the one before it.
    pub(crate) fn changes(&self) -> impl Iterator<Item = (&State, &State)> {
        self.states.iter().zip(self.states.iter().skip(1)).filter(|(before, state)| {
            before.ends.is_none() && !before.is_doubtful && !state.is_doubtful
        })
    }
}

/// What all partitions have in common.
struct Surroundings<'a> {
    cluster: &'a Cluster,
    fencings: Vec<&'a Event>,
    starts: Vec<&'a Event>,
    /// The last line of each cluster that another has followed.
    ends: BTreeMap<u32, Millis>,
}

pub(crate) fn of(facts: &[Fact], events: &[Event], cluster: &Cluster) -> Vec<Partition> {
    let mut by_name: BTreeMap<(&str, u16), Vec<&Fact>> = BTreeMap::new();
    for fact in facts.iter().filter(|it| !matches!(it.kind, Kind::Settings | Kind::Recovers)) {
        match (fact.values.topic.as_deref(), fact.values.index) {
            (Some(topic), Some(index)) => by_name.entry((topic, index)).or_default().push(fact),
            (Some(topic), None) if matches!(fact.kind, Kind::Deleting | Kind::Deleted) => {
                by_name
                    .range_mut((topic, 0)..=(topic, u16::MAX))
                    .for_each(|(_, own)| own.push(fact));
            }
            _ => {}
        }
    }
    let those = |kinds: &[What]| events.iter().filter(|it| kinds.contains(&it.what)).collect();
    let lasts = facts.windows(2).filter(|pair| pair[0].era != pair[1].era);
    let around = Surroundings {
        cluster,
        fencings: those(&[What::Fenced]),
        starts: those(&[What::Starts, What::Recovers, What::Empty, What::Ready, What::Stops]),
        ends: lasts.map(|pair| (pair[0].era, pair[0].time)).collect(),
    };
    let all = by_name.into_iter().map(|(name, facts)| partition(name, &facts, &around));
    all.filter(Partition::says_anything).collect()
}

fn partition((topic, index): (&str, u16), facts: &[&Fact], around: &Surroundings) -> Partition {
    let cluster = around.cluster;
    let listed = cluster.setup.topics.iter().filter(|it| it.name == topic);
    let mut listed = listed.flat_map(|it| &it.partitions);
    let listed = listed.find(|it| it.number == u32::from(index)).map(|it| &it.replicas);
    let (topic, min_isr) = (topic.to_owned(), cluster.min_isr(topic));
    let mut all = Partition { topic, index, min_isr, ..Partition::default() };
    let lives = lifetimes::of(facts);
    for (number, life) in lives.iter().enumerate() {
        let (facts, later) = (&life.facts, &lives[number + 1..]);
        let sightings = leaders::sightings(facts, cluster.logs_success);
        let mut states = states::in_order(sightings, cluster.has_zookeeper);
        let end = around.end_of(life, states.last(), later.first());
        leaders::mark_own(&mut states, facts);
        let within = around.fencings.partition_point(|it| end.is_none_or(|end| it.time <= end));
        add_losses_of_leader(&mut states, &around.fencings[..within], cluster);
        states::fill(&mut states, cluster.has_zookeeper);
        let assigned = facts.iter().filter(|it| matches!(it.kind, Kind::Created | Kind::Record));
        let first = assigned.filter_map(|fact| fact.values.replicas.as_ref()).next();
        assign(&mut states, first.or(listed));
        states.last_mut().into_iter().for_each(|last| last.ends = end);
        all.continuity.check(life, &states, &around.starts);
        all.continuity.end(life, later, &around.starts);
        for state in states {
            let time = all.states.last().map_or(state.time, |last| state.time.max(last.time));
            all.states.push(State { time, ..state });
        }
        let (offsets, truncations) = risks::logs(facts);
        all.offsets.extend(offsets);
        all.truncations.extend(truncations);
        all.errors.extend(facts.iter().filter(|it| it.kind.is_error()).map(|it| (*it).clone()));
    }
    all
}

impl Surroundings<'_> {
    /// `None` if the last state holds to the end of the logs.
    fn end_of(
        &self,
        life: &Lifetime,
        last: Option<&State>,
        next: Option<&Lifetime>,
    ) -> Option<Millis> {
        let latest = life.facts.iter().rfind(|it| it.has_state() && !it.is_old);
        let seen = latest.map_or(last?.time, |it| it.time);
        let is_own =
            |id: u32| last.is_some_and(|it| it.leader.node().is_none_or(|leader| leader == id));
        let is_back = |it: &&&Event| {
            it.what == What::Ready && it.time > seen + MOMENT && it.node.is_none_or(is_own)
        };
        let all = [
            life.deleted,
            life.removed().filter(|it| it.writer.node().is_none_or(is_own)).map(|it| it.time),
            self.ends.get(&life.era).copied(),
            next.filter(|next| next.era == life.era && life.deleted.is_none()).map(|_| seen),
            // Its broker has returned, and no line says with what.
            self.starts.iter().find(is_back).map(|it| it.time),
        ];
        all.into_iter().flatten().min()
    }
}

/// Gives each state the replicas last named, in the order of the assignment: some lines sort them.
fn assign(states: &mut [State], first: Option<&Vec<u32>>) {
    let named = states.iter().find_map(|state| state.replicas.clone());
    let mut replicas = first.cloned().or(named);
    for state in states {
        if sorted(&state.replicas) != sorted(&replicas) {
            replicas = state.replicas.take().or(replicas);
        }
        // Otherwise the partition was reassigned, and no line says where to.
        let members = state.isr.iter().flatten();
        let fits = |all: &Vec<u32>| members.clone().all(|member| all.contains(member));
        state.replicas = replicas.clone().filter(fits);
    }
}

/// When KRaft fences the last member of an ISR, no broker may be left to log the new state. It
/// has no leader. With eligible leader replicas its ISR is empty; otherwise that broker stays.
fn add_losses_of_leader(states: &mut Vec<State>, fencings: &[&Event], cluster: &Cluster) {
    for index in (0..states.len()).rev() {
        let (state, next) = (&states[index], states.get(index + 1));
        let Some((leader, version)) = state.leader.node().zip(state.version) else { continue };
        if state.isr.as_deref() != Some(&[leader]) {
            continue;
        }
        let until = next.map_or(Millis::MAX, |next| next.time + SECOND);
        let later = &fencings[fencings.partition_point(|it| it.time <= state.time)..];
        let mut within = later.iter().take_while(|it| it.time <= until);
        let Some(fencing) = within.find(|it| it.node == Some(leader)) else { continue };
        let isr = cluster.has_elr.map(|has_elr| if has_elr { Vec::new() } else { vec![leader] });
        let time = fencing.time.min(until.saturating_sub(SECOND));
        let lost = loss(state, (time, fencing.place), isr);
        match next {
            Some(next)
                if next.is_next_after(state)
                    && next.leader == Leader::None
                    && next.isr.is_none() =>
            {
                states[index + 1] = lost;
            }
            Some(next) if next.is_next_after(state) => {}
            // The one change between must be this one, unless an ELR could have taken over.
            Some(next)
                if next.version > Some(version) && next.leader_epoch > state.leader_epoch =>
            {
                let is_heir = |id: u32| id != leader && cluster.has_elr != Some(false);
                if !next.leader.node().is_some_and(is_heir) || next.is_recovering {
                    states.insert(index + 1, lost);
                }
            }
            None if state.elr.as_ref().is_some_and(Vec::is_empty) => states.push(lost),
            None if cluster.has_elr == Some(false) => states.push(lost),
            _ => {}
        }
    }
}

fn loss(before: &State, (time, place): (Millis, Place), isr: Option<Vec<u32>>) -> State {
    State {
        time,
        place,
        leader: Leader::None,
        leader_epoch: before.leader_epoch.map(|epoch| epoch + 1),
        version: before.version.map(|version| version + 1),
        isr,
        is_inferred: true,
        ..State::default()
    }
}
