//! Ids that the program puts into other topics than usual: dead letters and retries.

use super::survey::{Profile, existing, is_working_topic, lane, numbers, topic_of};
use super::trial::Trial;
use super::{Test, base64};
use crate::driver::Driver;
use highwater_explain::message::figures::count;
use highwater_wire::{Ids, Origin, Standing, Stored};
use highwater_words::texts;
use std::collections::{BTreeMap, BTreeSet};

fn is_declared(test: &Test, name: &str) -> bool {
    test.dead_letters.iter().any(|declared| declared == name)
}

pub(crate) fn is_dead_letter_topic(test: &Test, name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    is_declared(test, name)
        || lower.split(['.', '-', '_']).any(|word| ["dlt", "dlq"].contains(&word))
        || lower.replace(['.', '-', '_'], "").contains("deadletter")
}

fn is_named_for_retries(name: &str) -> bool {
    let lower = name.to_ascii_lowercase();
    lower.contains("retry") || lower.contains("retries")
}

/// For a topic that the program both writes and reads.
pub(crate) fn may_hold_retries(test: &Test, name: &str, healthy: Option<&Profile>) -> bool {
    (is_named_for_retries(name) || healthy.is_some_and(|it| it.is_new(name)))
        && !is_dead_letter_topic(test, name)
}

/// Whether a record has an input's sample with this id. Spaces and backslashes don't count, since a
/// dead letter may format or escape the original. What `--send` has sent is unknown.
fn keeps_sample(test: &Test, origin: Origin, (ids, number): (Ids, u32)) -> bool {
    let Origin::Program(record) = origin else { return false };
    let [key, value] = [record.key, record.value].map(Option::unwrap_or_default);
    let mut bytes = [key, value, record.headers].concat();
    bytes.extend(base64::decoded(value).flatten());
    let bare = |bytes: &[u8]| {
        String::from_utf8_lossy(bytes).replace(|it: char| it.is_whitespace() || it == '\\', "")
    };
    let text = bare(&bytes);
    test.samples.values().any(|it| text.contains(&bare(&ids.fill(&it.value, number.into()))))
}

/// For each id, the new dead-letter topics that have its record, and not only the id.
pub(crate) type Copies = BTreeMap<u32, BTreeSet<String>>;

pub(crate) fn copies(test: &Test, driver: &Driver, ids: Ids, healthy: &Profile) -> Copies {
    let (run, mut copies) = (driver.run(), Copies::new());
    for own in existing(run) {
        let topic = topic_of(run, own);
        if !healthy.is_new(topic) || !is_dead_letter_topic(test, topic) {
            continue;
        }
        driver.cluster().read_log(own.partition, |Stored { standing, origin, .. }| {
            for number in numbers(ids, origin) {
                if standing == Standing::Committed && keeps_sample(test, origin, (ids, number)) {
                    copies.entry(number).or_default().insert(topic.to_owned());
                }
            }
        });
    }
    copies
}

/// The topic that has an id's dead letter.
fn letter_topic<'a>(
    test: &Test,
    (trial, healthy): (&'a Trial, &Profile),
    number: u32,
) -> Option<&'a String> {
    let topics = &trial.survey.ids[&number].topics;
    let declared = topics.iter().find(|topic| healthy.is_new(topic) && is_declared(test, topic));
    declared.or_else(|| topics.intersection(trial.copies.get(&number)?).next())
}

/// Ids that lack their results, and are only in a new topic that isn't known to keep their records.
/// A control run with the same ids can show that this is their usual way.
pub(crate) fn stranded<'a>(
    test: &Test,
    (trial, healthy): (&'a Trial, &Profile),
    control: Option<&Trial>,
) -> BTreeMap<u32, &'a String> {
    let is_usual = |number: &u32, topic: &String| {
        let trace = control.and_then(|it| it.survey.ids.get(number));
        trace.is_some_and(|it| it.topics.contains(topic))
    };
    let open = trial.survey.due().filter(|(number, trace)| {
        !healthy.has_all_results(trace)
            && !trace.awaits_retry
            && letter_topic(test, (trial, healthy), *number).is_none()
    });
    open.filter_map(|(number, trace)| Some((number, healthy.aside(trace)?)))
        .filter(|(number, topic)| !is_usual(number, topic))
        .collect()
}

/// Why [`stranded`] ids may be lost.
pub(crate) fn stranded_doubt(test: &Test, stranded: &BTreeMap<u32, &String>) -> Option<String> {
    let (x, topic) = (texts(test.lang).service, stranded.values().next()?);
    let ids = count(stranded.values().filter(|it| *it == topic).count() as u64);
    Some(match is_dead_letter_topic(test, topic) {
        true => x.partial_letters(&ids, topic),
        false if is_named_for_retries(topic) => x.unread_retries(&ids, topic),
        false => x.undeclared_letters(&ids, topic),
    })
}

/// One for each topic that accounts for ids.
pub(crate) fn notes(
    test: &Test,
    (trial, healthy): (&Trial, &Profile),
    stranded: &BTreeMap<u32, &String>,
) -> Vec<String> {
    let (t, mut counts) = (texts(test.lang), BTreeMap::<&String, u64>::new());
    for (number, trace) in trial.survey.due().filter(|(number, _)| !stranded.contains_key(number)) {
        let letters = letter_topic(test, (trial, healthy), number);
        if let Some(topic) = letters.or(healthy.aside(trace)) {
            *counts.entry(topic).or_default() += 1;
        }
    }
    counts.into_iter().map(|(topic, ids)| t.service.set_aside(&count(ids), topic)).collect()
}

/// Why these ids, which have no result, may be dead letters and not lost.
pub(crate) fn doubt(
    test: &Test,
    (trial, healthy): (&Trial, &Profile),
    missing: &[u32],
) -> Option<String> {
    read_again(test, trial, missing).or_else(|| unreadable(test, (trial, healthy), missing))
}

/// A program may read its own dead letters, only to log them.
fn read_again(test: &Test, trial: &Trial, missing: &[u32]) -> Option<String> {
    let unclear_topic = |number: &u32| {
        let places = trial.survey.ids[number].retries.iter();
        let mut topics = places.map(|(id, _)| lane(trial.ended.driver.run(), *id).0);
        let is_input = |topic: &str| test.scripts.inputs.iter().any(|it| it.topic == topic);
        topics.find(|topic| !is_named_for_retries(topic) && !is_input(topic))
    };
    let topics: Vec<_> = missing.iter().map(unclear_topic).collect::<Option<_>>()?;
    Some(texts(test.lang).service.read_again(&count(topics.len() as u64), topics.first()?))
}

/// A dead letter may be compressed or encrypted, or have only its record's offset.
fn unreadable(
    test: &Test,
    (trial, healthy): (&Trial, &Profile),
    missing: &[u32],
) -> Option<String> {
    let (survey, missing) = (&trial.survey, missing.len() as u64);
    let is_new = |topic: &String| !healthy.outputs.contains(topic) && !is_working_topic(topic);
    survey.without_id.iter().filter(|(topic, _)| is_new(topic)).find_map(|(topic, records)| {
        // The dead letter of a malformed record has no id either.
        let records = u64::from(*records).saturating_sub(survey.malformed.len() as u64);
        let enough = if is_dead_letter_topic(test, topic) { 1 } else { missing };
        (missing > 0 && records >= enough).then(|| {
            texts(test.lang).service.unreadable_letters(&count(missing), topic, &count(records))
        })
    })
}
