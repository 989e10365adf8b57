//! The statements of a verdict, in words.

use super::figures::count;
use super::figures::rough_duration;
use super::{Names, capital, join, texts};
use crate::assessment::LastState;
use crate::assessment::other_follower_reads;
use crate::assessment::{Assessment, Conclusion, Part};
use crate::notice::Notice;
use crate::unfinished::Unfinished;
use highwater_protocol::Micros;
use highwater_protocol::NodeId;
use highwater_scenario::{Lang, keys};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::ClientVerb;
use highwater_sim::{Action, Schedule};
use highwater_words::VerdictTexts;

pub(crate) fn first_sentence(conclusion: &Conclusion, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    match conclusion {
        Conclusion::NotGuaranteed(acks) => t.head_not_guaranteed(&acks.to_string()),
        _ if conclusion.says_nothing_of_data() => capital(t.head_but(&conclusion.clause(lang))),
        _ => conclusion.sentence(lang),
    }
}

impl Conclusion {
    pub(crate) fn sentence(&self, lang: Lang) -> String {
        capital(self.clause(lang) + texts(lang).full_stop)
    }

    pub(crate) fn clause(&self, lang: Lang) -> String {
        let words = highwater_words::texts(lang);
        match self {
            Conclusion::Harm(harm) => super::harms::clause(harm, lang),
            Conclusion::NotGuaranteed(acks) => words.verdict.not_guaranteed(&acks.to_string()),
            Conclusion::ExactlyOnce { group, inputs, repeated } => {
                let said = words.txn.exactly_once(group, &count(*inputs));
                if *repeated == 0 { said } else { words.txn.although(&said, &count(*repeated)) }
            }
            Conclusion::Good => words.verdict.good.to_owned(),
            Conclusion::Empty => words.verdict.empty.to_owned(),
        }
    }
}

pub(crate) fn notice(notice: &Notice, lang: Lang) -> String {
    capital(notice.clause(lang) + texts(lang).full_stop)
}

/// That records were acknowledged late, if any were.
pub fn late(assessment: &Assessment, lang: Lang) -> Option<String> {
    let cards = assessment.scorecards();
    let records = cards.sum(|card| card.late);
    let longest = rough_duration(Micros(cards.highest(|card| card.latency.max.0)));
    (records > 0).then(|| highwater_words::verdict(lang).late(&count(records), &longest))
}

/// All that there is to say about a part, in one or a few sentences.
pub fn part(assessment: &Assessment, part: Part, lang: Lang) -> String {
    assessment.with_stop(part_so_far(assessment, part, lang), lang)
}

/// The same below line one, which says whether the run was stopped.
pub(crate) fn part_so_far(assessment: &Assessment, part: Part, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    let sentences = assessment.conclusions_on(part).map(|conclusion| conclusion.sentence(lang));
    let is_used = assessment.is_used(part);
    let had_outage =
        [Kind::Writes, Kind::Leaderless].iter().any(|it| assessment.harms.is_stated(*it));
    let has_lost = assessment.harms.is_stated(Kind::Lost);
    let is_waiting =
        assessment.notices.iter().any(|notice| matches!(notice, Notice::OnTheirWay { .. }));
    sentences.reduce(|all, next| join(&all, &next)).unwrap_or_else(|| match part {
        Part::Data if is_used => Conclusion::Good.sentence(lang),
        Part::Data => Conclusion::Empty.sentence(lang),
        Part::Writes if is_used => t.writes_well.to_owned(),
        Part::Writes => t.writes_untested.to_owned(),
        // A consumer that has caught up misses nothing while its partition is down.
        Part::Reads if is_used && is_waiting => t.reads_wait.to_owned(),
        Part::Reads if is_used && (had_outage || has_lost) => t.reads_caught_up.to_owned(),
        Part::Reads if is_used => t.reads_well.to_owned(),
        Part::Reads => t.reads_untested.to_owned(),
    })
}

/// That a run ends in the middle of a failure, and which one.
pub(crate) fn unfinished(unfinished: &Unfinished, last: &LastState, names: &Names) -> String {
    let t = highwater_words::texts(names.lang).verdict;
    let state = |text: fn(&VerdictTexts, &str, &str) -> String, wanted: ClientVerb| {
        let node = |repair: &Action| match (repair, wanted) {
            (Action::Start(node), ClientVerb::Start)
            | (Action::Resume(node), ClientVerb::Resume) => Some(*node),
            (Action::Client(client, verb), _) if *verb == wanted => names.client(*client),
            _ => None,
        };
        let nodes: Vec<NodeId> = unfinished.repairs.iter().filter_map(node).collect();
        (!nodes.is_empty()).then(|| text(t, &names.nodes(&nodes), &count(nodes.len())))
    };
    let down = state(VerdictTexts::is_down, ClientVerb::Start);
    let paused = state(VerdictTexts::is_paused, ClientVerb::Resume);
    let other = |repair: &Action| match repair {
        Action::Throttle(_) => Some(t.throttled.to_owned()),
        Action::ElectLeaders { .. } => Some(t.needs_election.to_owned()),
        Action::SetTopicConfig { .. } => Some(t.minimum_too_high.to_owned()),
        _ => None,
    };
    let others = last.defects(names).into_iter().chain(unfinished.repairs.iter().map(other));
    let states =
        highwater_protocol::order::each_once([down, paused].into_iter().chain(others).flatten());
    match states.is_empty() {
        true => t.unrecovered.to_owned(),
        false => t.unfinished(&names.clauses(states)),
    }
}

/// What to write into the script to see how the failure ends.
pub(crate) fn run_on(unfinished: &Unfinished, schedule: &Schedule, names: &Names) -> String {
    let t = highwater_words::texts(names.lang).verdict;
    let lines = unfinished.lines(schedule).into_iter().map(|line| format!("`{line}`"));
    let lines = names.list(lines.collect());
    match (unfinished.is_stuck, unfinished.can_lose) {
        (true, true) => t.repair_at_a_risk(&lines),
        (true, false) => t.repair_and_run_on(&lines),
        (false, _) => t.run_on(&lines),
    }
}

/// The settings that could decide the result and aren't simulated: a sentence for each part of
/// Kafka that they belong to.
pub fn not_simulated(schedule: &Schedule, names: &Names) -> Vec<String> {
    let words = highwater_words::texts(names.lang);
    let mut parts: Vec<(&str, Vec<String>)> = Vec::new();
    for key in &schedule.environment.omitted.not_simulated {
        // A program's run has its own sentence on ZooKeeper.
        let Some(part) = keys::consequence(key, words) else { continue };
        match parts.iter_mut().find(|(known, _)| *known == part) {
            Some((_, keys)) => keys.push(key.clone()),
            None => parts.push((part, vec![key.clone()])),
        }
    }
    let sentence =
        |(consequence, keys)| words.verdict.not_simulated(&names.list(keys), consequence);
    let library = other_follower_reads(schedule).map(|name| words.cause.follower_reads(name));
    parts.into_iter().map(sentence).chain(library).collect()
}

/// A sentence for each setting whose effect was checked only with Java's client.
pub(crate) fn borrowed(schedule: &Schedule, names: &Names) -> impl Iterator<Item = String> {
    let t = highwater_words::texts(names.lang).txn;
    crate::assessment::borrowed(schedule)
        .into_iter()
        .map(move |(key, libraries)| t.borrowed(key, &names.list(libraries)))
}
