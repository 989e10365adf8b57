//! Why a run can't be judged at all, and what the user should change.

use super::Test;
use super::aside::is_dead_letter_topic;
use super::commands::FIRST_PROBE;
use super::course::Halt;
use super::start;
use super::survey::{lane, listed};
use super::trial::Trial;
use crate::circumstances::Exit;
use crate::driver::Shortage;
use crate::notices;
use highwater_explain::message::figures::{count, rough_duration, short_instant};
use highwater_protocol::Micros;
use highwater_wire::SOCKETS_MAX;
use highwater_words::{Texts, texts};
use std::collections::BTreeSet;

/// A delay of the brokers after which a program's timeouts can't be held against it.
const BEHIND_MAX: Micros = Micros::from_secs(5);

/// Why a run can't be judged, and what to change. `None` if it can.
pub(crate) fn flaw(test: &Test, trial: &Trial) -> Option<String> {
    let (t, driver) = (texts(test.lang), &trial.ended.driver);
    let (x, around, now) = (t.service, driver.circumstances(), short_instant(driver.run().now()));
    if let Some(limit) = around.limit {
        return Some(t.cluster.limit(&now, &notices::limit(limit, t.cluster)));
    }
    match driver.shortage {
        Some(Shortage::Sockets) => return Some(x.leaks(&count(SOCKETS_MAX as u64))),
        Some(Shortage::Files) => return Some(t.cluster.out_of_files.to_owned()),
        None => {}
    }
    let unconnected = (!driver.run().is_connected()).then(|| {
        around.notices.first().cloned().unwrap_or_else(|| t.cluster.nothing_connected.to_owned())
    });
    let idle = |symptom: String| start::explain(symptom, false, trial, t);
    Some(match &trial.record.halt {
        Some(Halt::Interrupted) => x.interrupted.to_owned(),
        None if !trial.record.is_over => x.ended_early.to_owned(),
        Some(Halt::Exited(exit)) => start::explain(exited(test, exit), true, trial, t),
        Some(Halt::HookFailed(sentence)) => sentence.clone(),
        Some(Halt::NoResult) if trial.accepted.is_empty() && trial.refusal.is_some() => {
            idle(x.send_failed(trial.refusal.as_deref().unwrap_or_default()))
        }
        Some(Halt::NeverRead) => idle(unconnected.unwrap_or_else(|| never_read(test, trial, t))),
        Some(Halt::NoResult) => idle(unconnected.unwrap_or_else(|| no_result(test, trial, t))),
        Some(Halt::Survived) if test.hooks.kill.is_some() => x.survived_kill.to_owned(),
        Some(Halt::Survived) => x.survived.to_owned(),
        Some(Halt::OutOfIds) => x.out_of_ids(&count(u64::from(FIRST_PROBE))),
        Some(Halt::NoRequest) => x.no_request.to_owned(),
        Some(Halt::Unavailable) => x.unavailable.to_owned(),
        Some(Halt::Unreadable(error)) => x.results_failed(error),
        Some(Halt::WrongLine(message)) => x.wrong_line(message),
        Some(Halt::NeverEnded) if !test.is_job() => x.too_slow(&now),
        Some(Halt::NeverEnded) => {
            match read_topics(trial).first().filter(|_| trial.record.faults.is_none()) {
                Some(topic) => x.needs_input(topic),
                None => idle(
                    unconnected
                        .filter(|_| trial.record.faults.is_none())
                        .unwrap_or_else(|| x.never_ended(&now)),
                ),
            }
        }
        _ if around.behind >= BEHIND_MAX => t.cluster.jumped(&rough_duration(around.behind)),
        _ if trial.survey.is_partial => x.unavailable.to_owned(),
        Some(Halt::Stalled(_)) | None => return None,
    })
}

fn exited(test: &Test, exit: &Exit) -> String {
    let x = texts(test.lang).service;
    match exit {
        Exit::Failed(status) => x.failed_early(status),
        _ if test.is_job() => x.done_early.to_owned(),
        _ => x.exited_early.to_owned(),
    }
}

pub(crate) fn read_topics(trial: &Trial) -> Vec<String> {
    let run = trial.ended.driver.run();
    let names = run.history().program.read.iter().map(|id| lane(run, *id).0);
    Vec::from_iter(BTreeSet::from_iter(names))
}

fn never_read(test: &Test, trial: &Trial, t: &Texts) -> String {
    let inputs = Vec::from_iter(test.scripts.inputs.iter().map(|input| input.topic.as_str()));
    match &read_topics(trial)[..] {
        [] => t.service.never_read(&inputs.join(t.verdict.list)),
        others => {
            t.service.reads_others(&inputs.join(t.verdict.list), &others.join(t.verdict.list))
        }
    }
}

fn no_result(test: &Test, trial: &Trial, t: &Texts) -> String {
    let x = t.service;
    match (&trial.unreadable, &test.results) {
        (Some(error), _) => x.results_failed(error),
        (None, Some(_)) if test.is_job() => x.no_lines.to_owned(),
        (None, Some(_)) => x.no_id_printed(&trial.ids.name(0)),
        _ if !trial.other_topics.is_empty() => x.only_others(&listed(&trial.other_topics, t)),
        _ if trial.ended.report.acknowledged == 0 => x.wrote_nothing.to_owned(),
        _ => x.no_id_written(&trial.ids.name(0)),
    }
}

/// Says so if ids reached a result while the program was stopped. After a first run, topics that
/// got them are taken for input.
fn foreign_results(trial: &Trial, t: &Texts) -> Option<String> {
    if trial.absent.iter().any(|trace| trace.results.contains_key("")) {
        return Some(t.service.results_without.to_owned());
    }
    let new = &trial.others().topics - &trial.other_topics;
    let is_surprise = !new.is_empty() && !trial.other_topics.is_empty();
    is_surprise.then(|| t.service.more_others(&listed(&new, t)))
}

/// Says so if the program ends with many more connections than it had `earlier`. There is room for
/// each to be replaced, and for one more client with a coordinator.
pub(crate) fn leak(test: &Test, trial: &Trial, earlier: usize) -> Option<String> {
    let brokers = trial.ended.driver.run().schedule().brokers.len();
    let (last, most) = (trial.record.last_connections, 2 * earlier + brokers + 2);
    (last > most.max(test.connections) && !test.is_job()).then(|| {
        let [earlier, last] = [earlier, last].map(|it| it.to_string());
        texts(test.lang).service.connections_grow(&earlier, &last)
    })
}

/// The same as [`flaw`], for a run without faults.
pub(crate) fn healthy_flaw(test: &Test, trial: &Trial) -> Option<String> {
    let (t, due) = (texts(test.lang), trial.survey.due());
    let waiting = due.clone().filter(|(_, it)| it.waits && it.results.is_empty()).count();
    let is_empty = if test.is_job() { trial.items.all == 0 } else { !trial.survey.has_results };
    let flaw = flaw(test, trial).or_else(|| foreign_results(trial, t));
    let topics = trial.survey.topics_with_ids();
    let is_rejected =
        test.results.is_none() && topics.iter().all(|it| is_dead_letter_topic(test, it));
    let symptom = || match trial.ended.driver.run().is_connected() {
        false => Some(t.cluster.nothing_connected.to_owned()),
        true if is_empty => Some(no_result(test, trial, t)),
        true if test.is_job() => old_lines(test, trial),
        true if is_rejected => Some(t.service.only_dead_letters(&listed(&topics, t))),
        true if trial.record.bypasses_kafka => Some(match topics.is_empty() {
            true => t.service.no_id_in_kafka.to_owned(),
            false => t.service.results_unread(&listed(&topics, t)),
        }),
        true if due.clone().all(|(_, it)| it.results.is_empty()) => Some(
            trial
                .refusal
                .as_ref()
                .map_or_else(|| no_result(test, trial, t), |it| t.service.send_failed(it)),
        ),
        true => (waiting * 4 > due.clone().count() * 3).then(|| {
            t.service
                .stopped_when_healthy(&count(waiting as u64), &count(due.clone().count() as u64))
        }),
    };
    flaw.or_else(|| Some(start::explain(symptom()?, false, trial, t)))
}

/// A job's lines have no ids, so those of earlier runs can't be told from them.
pub(crate) fn old_lines(test: &Test, trial: &Trial) -> Option<String> {
    let has_lines = trial.record.first_reading.as_ref().is_some_and(|it| !it.lines.is_empty());
    has_lines.then(|| texts(test.lang).service.old_lines.to_owned())
}
