//! From all that could be told to at most six steps, in order of time.

use highwater_protocol::{Micros, order};
use highwater_sim::ledger::DELAY;
use highwater_words::count;

use super::moments::{Moment, NEAR, Source, Weight};
use super::{Step, Story, StoryWriter, sentences_of};
use crate::message::figures::rough_instant;
use crate::message::waits::paragraph;

const STEPS_MAX: usize = 6;
/// So many sentences are told at most.
const MOMENTS_MAX: usize = 8;
/// With more to tell than this, there is no background, and other waits only fill a short story up.
const BACKGROUND_MAX: usize = 6;
const SIDE_MAX: usize = 4;
/// An outage counts from the last record that got through, which is a little before its fault.
const LEAD: Micros = Micros::from_millis(150);

impl StoryWriter<'_> {
    /// Fills in the steps. Returns the places of the obstacles that they tell.
    pub(super) fn tell(&self, story: &mut Story, moments: Vec<Moment>) -> Vec<usize> {
        let mut all = self.without_repeats(moments);
        // A story ends with the recovery.
        if let Some(last) = all.iter_mut().rfind(|own| own.weight == Weight::Recovery) {
            last.weight = Weight::Cause;
        }
        order::sort_by_key(&mut all, |own| own.weight);
        let (mut told, mut room) = (Vec::new(), 0);
        // The beginning of a long background would pass for all of it.
        let has_background =
            all.iter().filter(|own| !own.text.is_empty()).count() <= BACKGROUND_MAX;
        let has_background = has_background || self.worst().is_none();
        for own in all {
            let is_wanted = has_background || own.weight != Weight::Background;
            let most = match own.weight {
                Weight::OfWorstHarm | Weight::OfFurtherHarm if !has_background => SIDE_MAX,
                _ => MOMENTS_MAX,
            };
            let is_told = is_wanted && room < most || own.text.is_empty();
            if own.source == Source::Fault {
                let actions = own.places.iter().map(|place| *place as u32);
                if is_told { &mut story.told } else { &mut story.untold }.extend(actions);
            }
            room += usize::from(is_told && !own.text.is_empty());
            story.left_out += usize::from(!is_told);
            told.extend(is_told.then_some(own));
        }
        let waits = told.iter().filter(|own| own.source == Source::Wait && !own.text.is_empty());
        let obstacles = waits.flat_map(|own| own.places.clone()).collect();
        let mut steps = in_steps(told);
        while steps.len() > STEPS_MAX {
            let cost = |place: &usize| {
                let (one, next) = (&steps[*place], &steps[*place + 1]);
                let is_wait = |own: &Vec<Moment>| own.iter().any(|it| it.source == Source::Wait);
                (
                    is_wait(one) || is_wait(next),
                    one.len() + next.len(),
                    next[0].when.0.since(one[0].when.0),
                )
            };
            let place = (0..steps.len() - 1).min_by_key(cost).unwrap_or(0);
            let next = steps.remove(place + 1);
            steps[place].extend(next);
        }
        story.steps = steps.iter().filter_map(|own| self.step(own, &story.reason)).collect();
        order::sort_by_key(&mut story.steps, |step| step.when.0);
        obstacles
    }

    /// `None` if line two has said it all.
    fn step(&self, moments: &[Moment], reason: &str) -> Option<Step> {
        let sentence = |clause: &String| paragraph([self.closed(clause.clone())]);
        let is_new = |own: &&Moment| sentences_of(reason).all(|it| it != sentence(&own.text));
        let told: Vec<&Moment> = moments.iter().filter(|own| !own.text.is_empty()).collect();
        let mut rest = told.iter().copied().filter(is_new).peekable();
        let mut clauses = Vec::new();
        while let Some(own) = rest.next() {
            let next = rest.next_if(|it| it.who == own.who && own.rest().and(it.rest()).is_some());
            let more = next.and_then(Moment::rest);
            clauses.push(more.map_or(own.text.clone(), |it| self.texts().and(&own.text, it)));
        }
        let text = paragraph(clauses.iter().map(sentence));
        let from = told.iter().map(|own| own.when.0).min()?;
        let to = told.iter().map(|own| own.when.1).max()?;
        let is_wait = moments.iter().any(|own| own.source == Source::Wait) && to.since(from) > LEAD;
        let when = if to.since(from) <= LEAD { (from, from) } else { (from, to) };
        (!text.is_empty()).then_some(Step { when, text, is_wait })
    }

    /// An event that repeats gets one sentence, with its later times.
    fn without_repeats(&self, mut moments: Vec<Moment>) -> Vec<Moment> {
        order::sort_by_key(&mut moments, |own| (own.when.0, own.source));
        let (t, mut all) = (self.texts(), Vec::new());
        while !moments.is_empty() {
            let mut own = moments.remove(0);
            let is_same = |other: &mut Moment| other.text == own.text && !own.text.is_empty();
            let later: Vec<Moment> = moments.extract_if(.., is_same).collect();
            let times = later.iter().filter(|it| it.when.0.since(own.when.0) > NEAR);
            let times = crate::why::each_once(times.map(|it| rough_instant(it.when.0)));
            if !times.is_empty() {
                own.who.clear();
            }
            own.text = match &times[..] {
                [] => own.text,
                [_] | [_, _] => t.again(&own.text, &self.names().list(times.clone())),
                [.., last] => t.often(&own.text, &count(times.len() + 1), last),
            };
            for other in later {
                own.weight = own.weight.min(other.weight);
                own.places.extend(other.places);
            }
            all.push(own);
        }
        all
    }
}

impl Moment {
    /// Its text after the subject.
    fn rest(&self) -> Option<&str> {
        let (who, rest) = self.text.split_at_checked(self.who.len())?;
        let is_subject = !who.is_empty() && who.eq_ignore_ascii_case(&self.who);
        Some(rest.trim_start()).filter(|rest| is_subject && !rest.starts_with('的'))
    }
}

/// What begins at one time is one step, together with the changes that end its wait.
fn in_steps(mut moments: Vec<Moment>) -> Vec<Vec<Moment>> {
    let start = |own: &Moment| match own.source {
        Source::Fault | Source::Records | Source::Turn => own.when.0,
        Source::Wait => own.when.0 + LEAD,
        Source::Outcome => own.when.0 + LEAD + LEAD,
    };
    order::sort_by_key(&mut moments, |own| (start(own), own.source));
    let mut steps: Vec<Vec<Moment>> = Vec::new();
    for own in moments {
        let lasts = |it: &Moment| it.when.1.since(it.when.0) > NEAR;
        let begins = |step: &Vec<Moment>| {
            let ends_with = |it: &Moment| it.when.1.0.abs_diff(own.when.1.0) <= DELAY.0;
            step[0].when.0.0.abs_diff(own.when.0.0) <= NEAR.0
                && (!lasts(&own) || step.iter().filter(|it| lasts(it)).all(ends_with))
        };
        let ends = |step: &Vec<Moment>| {
            let is_end = |it: &Moment| {
                it.source == Source::Wait
                    && own.when.0 <= it.when.1 + NEAR
                    && it.when.1.since(own.when.0) <= DELAY
            };
            own.source == Source::Turn && step.iter().any(is_end)
        };
        match steps.last_mut().filter(|step| ends(step) || begins(step)) {
            Some(step) => step.push(own),
            None => steps.push(vec![own]),
        }
    }
    steps.retain(|step| step.iter().any(|own| !own.text.is_empty()));
    steps
}
