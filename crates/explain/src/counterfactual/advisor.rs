//! Tries one change after the other, in slices.

use super::lab::{EVENTS_PER_PAUSE, Lab};
use super::measures::whole_edit;
use super::remedies::{Edit, Remedies};
use super::summary::Opening;
use super::{Advice, Change, Harm, Helps, Tier, Trial};
use crate::assessment::LastState;
use crate::why::Bug;
use crate::{Analysis, Diagnosed};
use highwater_protocol::order;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::pause::Task;
use highwater_words::Thing;
use std::rc::Rc;

/// So many pairs of changes are run against a harm at most. Single changes are always run.
const PAIRS_MAX: usize = 12;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Work {
    More,
    Done,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Candidate {
    Own,
    Pair,
    /// An edit against another harm. It is listed only if it helps.
    Other,
}

/// Finds out what would have helped against each harm of a run.
pub struct Advisor {
    lab: Rc<Lab>,
    pub(super) schedule: highwater_sim::Schedule,
    advice: Vec<Advice>,
    /// The one ranking of the run: each edit with the harm that it is against.
    pub(super) edits: Vec<(Kind, Edit)>,
    pub(super) opening: Option<Opening>,
    /// The harm that line one names after the first.
    pub(super) second: Option<Kind>,
    /// The bug behind that harm alone, and the release that fixes it.
    pub(super) upgrade: Option<(Bug, String)>,
    pub(super) last_state: LastState,
    /// The harm that is looked at, by its place in `advice`.
    pub(super) current: usize,
    /// What is still to be tried for it. The last one is next, or under way.
    waiting: Vec<(Candidate, Edit)>,
    work: Option<Task<Option<Trial>, ()>>,
}

impl Advisor {
    /// Begins to look for advice on a finished run. The run is made anew with other settings, from
    /// its own seed and the next ones.
    pub fn new(diagnosed: &Diagnosed) -> Advisor {
        let Analysis { script: text, plan, .. } = &*diagnosed.analysis;
        let lab = Rc::new(Lab::new(diagnosed));
        let before = lab.before();
        let diagnosis = &diagnosed.diagnosis;
        let why = &diagnosed.why();
        let remedies = Remedies { why, diagnosis, script: Some((text, plan)) };
        let assessment = &diagnosis.assessment;
        let second = assessment.second_kind();
        let mut kinds: Vec<Kind> = diagnosis.harms.iter().map(|harm| harm.kind).collect();
        order::sort_by_key(&mut kinds, |kind| {
            let is_first = Some(*kind) == assessment.first_kind();
            (!is_first, Some(*kind) != second, !assessment.harms.is_stated(*kind))
        });
        // A normal wait needs no edit, so its timers come after all others.
        if diagnosis.normal.is_some_and(|normal| !normal.is_all) {
            kinds.rotate_left(1);
        }
        let has_own_bug = second == Some(Kind::Diverged)
            && diagnosis.lead().is_some_and(|cause| cause.bug.is_none());
        let bug =
            diagnosis.causes(second).first().and_then(|cause| cause.bug).filter(|_| has_own_bug);
        let edits = kinds.into_iter().flat_map(|kind| {
            let each = remedies.against(kind).into_iter();
            each.map(move |edit| (kind, whole_edit(&edit, text, plan)))
        });
        let advice = |harm: Harm| Advice {
            harm,
            amount: harm.amount(&before),
            before: before.clone(),
            singles: Vec::new(),
            pairs: Vec::new(),
            is_incomplete: false,
        };
        let mut advisor = Advisor {
            lab,
            schedule: plan.schedule.clone(),
            edits: edits.collect(),
            opening: Opening::of(diagnosis, plan),
            second,
            upgrade: bug.and_then(|bug| Some((bug, bug.fixed_after(plan.generation)?))),
            last_state: assessment.last_state.clone(),
            advice: Harm::all(&before).into_iter().map(advice).collect(),
            current: 0,
            waiting: Vec::new(),
            work: None,
        };
        advisor.begin_harm();
        advisor
    }

    pub fn advice(&self) -> &[Advice] {
        &self.advice
    }

    /// A copy that has what was found, and tries nothing more.
    pub fn findings(&self) -> Advisor {
        Advisor {
            lab: Rc::clone(&self.lab),
            advice: self.advice.clone(),
            edits: self.edits.clone(),
            opening: self.opening.clone(),
            upgrade: self.upgrade.clone(),
            last_state: self.last_state.clone(),
            current: self.advice.len(),
            schedule: self.schedule.clone(),
            waiting: Vec::new(),
            work: None,
            ..*self
        }
    }

    /// How many harms were looked at, and how many there are.
    pub fn progress(&self) -> (usize, usize) {
        (self.current, self.advice.len())
    }

    /// Does the work of about this many simulated events.
    pub fn advance(&mut self, events: u64) -> Work {
        for _ in 0..events.div_ceil(EVENTS_PER_PAUSE) {
            if self.current >= self.advice.len() {
                return Work::Done;
            }
            self.step();
        }
        Work::More
    }

    pub fn finish(&mut self) {
        while self.advance(1_000_000) == Work::More {}
    }

    /// Whether a pair or a setting may still do more against the harm at this place.
    pub(super) fn awaits_better(&self, place: usize) -> bool {
        let advice = &self.advice[place];
        let is_cured =
            || advice.singles.iter().any(|it| it.cures(advice) && !it.weakens_durability);
        let is_early = |(candidate, edit): &(Candidate, Edit)| {
            let may_lead = edit[0].tier() == Tier::Beforehand || advice.harm.kind.is_limit();
            *candidate != Candidate::Other && may_lead
        };
        place > self.current
            || place == self.current && self.waiting.iter().any(is_early) && !is_cured()
    }

    /// What can be decided beforehand comes first, then its pairs, and other harms' edits last.
    fn begin_harm(&mut self) {
        let Some(advice) = self.advice.get_mut(self.current) else { return };
        let own = self.edits.iter().filter(|(kind, _)| *kind == advice.harm.kind).map(|it| &it.1);
        let own = order::each_once(own);
        let (early, late) =
            own.split_at(own.partition_point(|it| it[0].tier() == Tier::Beforehand));
        let pairs = pairs_of(early);
        advice.is_incomplete = pairs.len() > PAIRS_MAX;
        let mut others = order::each_once(self.edits.iter().map(|(_, edit)| edit));
        others.retain(|edit| !own.contains(edit));
        order::sort_by_key(&mut others, |edit| edit[0].tier() == Tier::Return);
        let single = |candidate| move |edit: &&Edit| (candidate, (*edit).clone());
        self.waiting = Vec::from_iter(early.iter().map(single(Candidate::Own)));
        self.waiting.extend(pairs.into_iter().take(PAIRS_MAX).map(|it| (Candidate::Pair, it)));
        self.waiting.extend(late.iter().map(single(Candidate::Own)));
        self.waiting.extend(others.iter().map(single(Candidate::Other)));
        self.waiting.reverse();
    }

    /// Works until the next pause.
    fn step(&mut self) {
        let Some((candidate, edit)) = self.waiting.last() else {
            self.current += 1;
            return self.begin_harm();
        };
        let candidate = *candidate;
        if self.work.is_none() && self.is_worth_trying(candidate, edit) {
            let (lab, edit) = (Rc::clone(&self.lab), edit.clone());
            let harm = self.advice[self.current].harm;
            self.work = Some(Task::new((), |_| async move { lab.trial(harm, edit).await }));
        }
        if let Some(work) = &mut self.work {
            let Some(trial) = work.carry_on(&mut || false) else { return };
            trial.into_iter().for_each(|trial| self.conclude(candidate, trial));
        }
        self.work = None;
        self.waiting.pop();
    }

    fn is_worth_trying(&self, candidate: Candidate, edit: &[Change]) -> bool {
        let Advice { harm, singles, .. } = &self.advice[self.current];
        if candidate == Candidate::Pair {
            // A wait can seldom be prevented, so it is enough to shorten it.
            let is_wait = harm.kind.is_wait() && !harm.kind.is_limit();
            let enough = if is_wait { Helps::Partly } else { Helps::Fully };
            return singles.iter().all(|single| match single.weakens_durability {
                true => !single.changes.iter().all(|change| edit.contains(change)),
                false => single.helps > enough,
            });
        }
        // Where the layout is the cause, a quicker return is no remedy.
        let mut tried = self.advice.iter().flat_map(|advice| &advice.singles);
        edit[0].tier() != Tier::Return
            || !tried.any(|trial| trial.helps != Helps::Not && trial.changes[0].is_of_layout())
    }

    fn conclude(&mut self, candidate: Candidate, trial: Trial) {
        self.advice.iter_mut().for_each(|advice| advice.before = self.lab.before());
        let advice = &mut self.advice[self.current];
        let best = advice.singles.iter().filter(|it| !it.weakens_durability).map(|it| it.helps);
        let trials = match candidate {
            Candidate::Pair if trial.helps >= best.min().unwrap_or(Helps::Not) => return,
            Candidate::Other if trial.helps == Helps::Not => return,
            Candidate::Pair => &mut advice.pairs,
            Candidate::Own | Candidate::Other => &mut advice.singles,
        };
        trials.push(trial);
        order::sort_by_key(trials, |trial| trial.weakens_durability);
    }
}

/// What an edit is for. Two edits belong together if they are for the same.
#[derive(PartialEq)]
enum Purpose {
    /// Such as retries and timeouts.
    Sending,
    /// Such as `acks`, replicas and racks.
    Keeping,
    Reading,
}

fn purpose(edit: &Edit) -> Purpose {
    match (edit[0].whose(), edit[0].setting().0) {
        (_, "acks" | "enable.idempotence") => Purpose::Keeping,
        (Some((Thing::Producer, _)), _) => Purpose::Sending,
        (Some((Thing::Consumer | Thing::Group, _)), _) | (_, "partitions") => Purpose::Reading,
        _ => Purpose::Keeping,
    }
}

fn pairs_of(edits: &[&Edit]) -> Vec<Edit> {
    let mut pairs = Vec::new();
    for (place, first) in edits.iter().enumerate() {
        for second in edits[place + 1..].iter().filter(|it| purpose(it) == purpose(first)) {
            if !first.iter().any(|one| second.iter().any(|it| it.is_of_same_setting(one))) {
                pairs.push([&first[..], second].concat());
            }
        }
    }
    pairs
}
