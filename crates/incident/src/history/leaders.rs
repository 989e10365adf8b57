//! What a leader's proposals show.
//!
//! "Shrinking ISR" is logged before the write, which can fail. Before 2.4 a success isn't logged,
//! but a refusal is. Each write that succeeds raises the version by one.

use super::states::{Sighting, State, Trust, sorted};
use crate::fact::{Fact, Kind, Place, Writer};
use crate::time::{Millis, SECOND};
use std::collections::BTreeMap;

/// A controller that runs answers a proposal within this time.
const ANSWER_MAX: Millis = 5 * SECOND;

/// What a broker knows of a partition that it leads.
#[derive(Default)]
struct Belief<'a> {
    epoch: Option<i32>,
    version: Option<i32>,
    isr: Option<Vec<u32>>,
    /// When it became leader, until its first proposal.
    since: Option<Millis>,
    pending: Option<&'a Fact>,
    /// A proposal was refused, so the next will be too.
    is_stale: bool,
}

struct Found {
    sightings: Vec<Sighting>,
    /// The ISR from which a proposal started whose outcome is unknown.
    doubtful: Option<Sighting>,
    logs_success: bool,
}

/// Drops the proposal with which a broker's lines end, if ZooKeeper has just refused another of its
/// proposals. The next line could refuse this one too.
pub(crate) fn drop_undecided(facts: &mut Vec<Fact>) {
    let mut last: BTreeMap<Writer, (Kind, Option<Place>)> = BTreeMap::new();
    for fact in facts.iter() {
        let was_refused = last.get(&fact.writer).is_some_and(|(kind, _)| *kind == Kind::Refused);
        let undecided = (was_refused && fact.kind == Kind::Proposes).then_some(fact.place);
        last.insert(fact.writer, (fact.kind, undecided));
    }
    facts.retain(|fact| last[&fact.writer].1 != Some(fact.place));
}

/// The states that the facts of one partition show.
pub(crate) fn sightings(facts: &[&Fact], logs_success: bool) -> Vec<Sighting> {
    let mut found = Found { sightings: Vec::new(), doubtful: None, logs_success };
    let mut beliefs: BTreeMap<Writer, Belief> = BTreeMap::new();
    for fact in facts {
        if fact.writer.node().is_some() {
            found.note(beliefs.entry(fact.writer).or_default(), fact);
        }
        if fact.has_state() {
            let trust = if fact.is_old { Trust::Old } else { Trust::Read };
            let witness = (fact.writer, fact.kind);
            found.sightings.push(Sighting { state: State::of(fact), trust, witness });
        }
    }
    beliefs.values_mut().for_each(|belief| found.settle(belief));
    // A leader that was replaced long ago still starts from its old ISR.
    if found.sightings.is_empty() {
        found.sightings.extend(found.doubtful);
    }
    found.sightings.sort_by_key(|sighting| sighting.state.time);
    found.sightings
}

/// A leader doesn't log that its ISR was accepted if the new metadata reach it before the answer.
pub(crate) fn mark_own(states: &mut [State], facts: &[&Fact]) {
    for fact in facts.iter().filter(|fact| fact.kind == Kind::Shrinks) {
        let first = states.partition_point(|state| state.time < fact.time - SECOND);
        let soon = states[first..].iter_mut().take_while(|it| it.time < fact.time + ANSWER_MAX);
        let asked = State::of(fact).whole();
        soon.filter(|it| it.whole() == asked).for_each(|state| state.is_by_leader = true);
    }
}

fn derived(proposal: &Fact, state: State) -> Sighting {
    Sighting { state, trust: Trust::Derived, witness: (proposal.writer, Kind::Proposes) }
}

/// The state from which a proposal starts.
fn start_of(proposal: &Fact, belief: &mut Belief, version: Option<i32>) -> Sighting {
    let time = belief.since.take().unwrap_or(proposal.time);
    let isr = proposal.values.before.clone();
    derived(proposal, State { time, isr, version, ..State::of(proposal) })
}

impl Found {
    fn note<'a>(&mut self, belief: &mut Belief<'a>, fact: &'a Fact) {
        let values = &fact.values;
        match fact.kind {
            Kind::Received | Kind::Leads | Kind::Follows if values.leader_epoch > belief.epoch => {
                self.settle(belief);
                let (epoch, version) = (values.leader_epoch, values.version);
                let (isr, since) = (sorted(&values.isr), Some(fact.time));
                *belief = Belief { epoch, version, isr, since, ..Belief::default() };
            }
            Kind::Proposes | Kind::Shrinks => {
                self.settle(belief);
                belief.pending = Some(fact);
            }
            Kind::Refused => {
                if let Some(proposal) = belief.pending.take().filter(|_| !belief.is_stale) {
                    self.sightings.push(start_of(proposal, belief, values.version));
                    belief.isr = sorted(&proposal.values.before);
                }
                belief.is_stale = true;
            }
            Kind::Updated => {
                let is_its = |it: &&Fact| sorted(&it.values.isr) == sorted(&values.isr);
                let before = values.version.filter(|it| *it > 0).map(|version| version - 1);
                if let Some(proposal) = belief.pending.take().filter(is_its) {
                    self.sightings.push(start_of(proposal, belief, before));
                }
                *belief = Belief { epoch: belief.epoch, ..Belief::default() };
            }
            _ => {}
        }
    }

    /// Nothing has refused the pending proposal.
    fn settle(&mut self, belief: &mut Belief) {
        let Some(proposal) = belief.pending.take() else { return };
        let before = sorted(&proposal.values.before);
        let is_known = belief.isr == before;
        if self.logs_success || belief.is_stale && is_known {
            let start = start_of(proposal, belief, None);
            self.doubtful.get_or_insert(start);
            return;
        }
        if !is_known {
            // A state that isn't in the logs has come between.
            belief.epoch = belief.epoch.filter(|_| belief.isr.is_none());
            belief.version = None;
            let mut start = start_of(proposal, belief, None);
            start.state.leader_epoch = belief.epoch;
            self.sightings.push(start);
        }
        belief.version = belief.version.map(|version| version + 1);
        (belief.isr, belief.since) = (sorted(&proposal.values.isr), None);
        let (leader_epoch, version) = (belief.epoch, belief.version);
        let state = State { leader_epoch, version, ..State::of(proposal) };
        let state = State { is_by_leader: true, is_inferred: true, ..state };
        self.sightings.push(derived(proposal, state));
    }
}
