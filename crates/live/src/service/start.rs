//! Why a program doesn't get going: what it asked the brokers for, and what it printed.

use super::survey::{fetches, is_committed, lane, listed, partition_name};
use super::trial::Trial;
use crate::driver::Driver;
use crate::shell::quoted;
use highwater_protocol::{Offset, PartitionId, Time};
use highwater_wire::Sighting;
use highwater_words::Texts;
use std::collections::{BTreeMap, BTreeSet};

/// A record that was fetched so often isn't only slow to handle.
const ATTEMPTS_MIN: usize = 3;

/// The topics that the program has asked for before they existed, each with the first time.
fn unknown_topics(driver: &Driver) -> BTreeMap<String, Time> {
    let asked = driver.cluster().sightings().iter().rev().filter_map(|(time, it)| match it {
        Sighting::UnknownTopic(name) => Some((name.clone(), *time)),
        _ => None,
    });
    asked.collect()
}

/// Those of them that still don't exist.
pub(crate) fn missing_topics(driver: &Driver) -> BTreeMap<String, Time> {
    let mut all = unknown_topics(driver);
    all.retain(|name, _| driver.run().metadata().topic_named(name).is_none());
    all
}

/// A program may also exit because a topic is only created by its request.
fn wanted_topics(driver: &Driver, has_exited: bool) -> BTreeSet<String> {
    let (run, program) = (driver.run(), &driver.run().history().program);
    let used =
        BTreeSet::from_iter(program.read.iter().chain(&program.written).map(|id| lane(run, *id).0));
    match has_exited {
        true => unknown_topics(driver).into_keys().filter(|name| !used.contains(name)).collect(),
        false => missing_topics(driver).into_keys().collect(),
    }
}

/// The first input, if the program has fetched it, shows signs of failing, and has done no work.
fn failed_input(trial: &Trial) -> Option<(PartitionId, Offset)> {
    let (driver, mut due) = (&trial.ended.driver, trial.survey.due());
    let place = *due.find_map(|(_, trace)| trace.places.first())?;
    let has_worked = trial.survey.has_results || trial.ended.report.acknowledged > 0;
    let attempts = fetches(driver, place).len();
    let has_failed = attempts >= ATTEMPTS_MIN || driver.output.most_frequent_error().is_some();
    (attempts > 0 && has_failed && !has_worked).then_some(place)
}

/// Whether the program has committed its input, and has done nothing with it that the tool can see.
fn ignores_input(trial: &Trial) -> bool {
    let is_silent = !trial.survey.has_results && trial.ended.report.acknowledged == 0;
    is_silent && trial.survey.has_commit_from(0)
}

/// `symptom` says how the run ended, and what to change if nothing more is known.
pub(crate) fn explain(symptom: String, has_exited: bool, trial: &Trial, t: &Texts) -> String {
    let (driver, x) = (&trial.ended.driver, t.service);
    let (wanted, input) = (wanted_topics(driver, has_exited), failed_input(trial));
    let topics = wanted.first().map(|first| x.missing_topics(&listed(&wanted, t), first));
    let obstacle = input.filter(|place| !is_committed(driver.run(), *place));
    let obstacle = obstacle
        .map(|(id, offset)| x.never_past(&partition_name(driver.run(), id), &offset.to_string()));
    let may_need_sample = input.is_some() || ignores_input(trial);
    let sample = (may_need_sample && topics.is_none()).then(|| x.other_sample.to_owned());
    let printed = match has_exited {
        true => driver.output.last_words().map(|line| x.it_printed(&quoted(&line))),
        false => driver.output.most_frequent_error().map(|line| x.frequent_error(&quoted(&line))),
    };
    // Advice such as "add `--results`" would mislead, since the program never got that far.
    let is_stuck = obstacle.is_some() && !has_exited && trial.unreadable.is_none();
    let symptom = if is_stuck { x.gave_no_result.to_owned() } else { symptom };
    let others = [topics, obstacle, sample, printed].into_iter().flatten();
    others.fold(symptom, |all, sentence| t.cluster.and_why(&all, &sentence))
}
