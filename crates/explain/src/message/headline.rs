//! The statements of a verdict, in words.

use super::figures::{count, rough_duration, short_instant};
use super::{Names, capital, join, texts};
use crate::assessment::{Assessment, Part};
use crate::headline::{Delivery, Headline, Outage, Tone};
use crate::notice::Notice;
use crate::unfinished::Unfinished;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::{Lang, keys};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::ledger::{Interval, total};
use highwater_sim::schedule::ClientVerb;
use highwater_sim::{Action, Schedule};
use highwater_words::VerdictTexts;

pub(crate) fn first_sentence(statement: &Headline, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    match statement {
        Headline::NotGuaranteed(acks) => t.head_not_guaranteed(&acks.to_string()),
        _ if says_nothing_of_data(statement) => capital(t.head_but(&clause(statement, None, lang))),
        _ => sentence(statement, lang),
    }
}

/// Whether a first line has to add that nothing was lost.
pub(super) fn says_nothing_of_data(statement: &Headline) -> bool {
    !matches!(
        statement,
        Headline::Lost(_)
            | Headline::AtRisk(_)
            | Headline::NoWrites
            | Headline::NotGuaranteed(_)
            | Headline::Good
            | Headline::ExactlyOnce { .. }
            | Headline::Delivery(Delivery { kind: Kind::Unwritten, .. })
            | Headline::Empty
    )
}

/// A statement that follows the first sentence.
pub fn sentence(statement: &Headline, lang: Lang) -> String {
    capital(clause(statement, None, lang) + texts(lang).full_stop)
}

pub(crate) fn notice(notice: &Notice, lang: Lang) -> String {
    capital(notice.clause(lang) + texts(lang).full_stop)
}

/// All that there is to say about a part, in one or a few sentences.
pub fn part(assessment: &Assessment, part: Part, lang: Lang) -> String {
    let t = highwater_words::texts(lang).verdict;
    let sentences = assessment.about(part).map(|statement| assessment.sentence(statement, lang));
    let is_used = assessment.tone_of(part) == Tone::Good;
    let had_outage = assessment.about(Part::Writes).any(|statement| {
        use Headline::{NoLeader, WriteOutage, WritesStopped};
        matches!(statement, WritesStopped { .. } | WriteOutage(_) | NoLeader { .. })
    });
    let is_late = |it: &Notice| matches!(it, Notice::LateReads { .. } | Notice::OnTheirWay { .. });
    let has_lost = assessment.about(Part::Data).any(|it| matches!(it, Headline::Lost(_)));
    let were_late = assessment.notices.iter().any(is_late);
    sentences.reduce(|all, next| join(&all, &next)).unwrap_or_else(|| match part {
        Part::Data if is_used => sentence(&Headline::Good, lang),
        Part::Data => sentence(&Headline::Empty, lang),
        Part::Writes if is_used => t.writes_well.to_owned(),
        Part::Writes => t.writes_untested.to_owned(),
        // A consumer that has caught up misses nothing while its partition is down.
        Part::Reads if is_used && were_late => t.reads_late.to_owned(),
        Part::Reads if is_used && (had_outage || has_lost) => t.reads_caught_up.to_owned(),
        Part::Reads if is_used => t.reads_well.to_owned(),
        Part::Reads => t.reads_untested.to_owned(),
    })
}

/// `partitions` is how many the run has.
pub(super) fn clause(statement: &Headline, partitions: Option<usize>, lang: Lang) -> String {
    use Headline::*;
    let t = highwater_words::texts(lang).verdict;
    match statement {
        Lost(records) => t.lost(&count(*records)),
        AtRisk(records) => t.at_risk(&count(*records)),
        NoWrites => t.no_writes.to_owned(),
        WritesStopped { since, of } if of.is_empty() => t.stopped(&short_instant(*since)),
        WritesStopped { since, of } => {
            t.stopped_of(&short_instant(*since), &of.join(texts(lang).list))
        }
        Diverged { partition, others } => t.diverged(&and_more(partition, *others, t)),
        Duplicated(records) => t.duplicated(&count(*records)),
        Missed { consumer, records } => t.missed(consumer, &count(*records)),
        Failed(records) => t.failed(&count(*records)),
        WriteOutage(outage) => write_outage(outage, partitions, t),
        ReadOutage(outage) => read_outage(outage, t),
        Reordered(records) => t.reordered(&count(*records)),
        Waited(length) => t.waited(&rough_duration(*length)),
        NoLeader { partition, time, others: 0 } => t.no_leader(partition, &rough_duration(*time)),
        NoLeader { time, others, .. } => t.no_leaders(&count(others + 1), &rough_duration(*time)),
        ReadAndGone(records) => t.read_and_gone(&count(*records)),
        NotGuaranteed(acks) => t.not_guaranteed(&acks.to_string()),
        Good => t.good.to_owned(),
        Empty => t.empty.to_owned(),
        Group(statement) => super::groups::clause(statement, lang),
        Delivery(statement) => super::transactions::clause(statement, lang),
        ExactlyOnce { group, inputs, repeated } => {
            super::transactions::exactly_once(group, *inputs, *repeated, lang)
        }
    }
}

fn and_more(partition: &str, others: usize, t: &VerdictTexts) -> String {
    match others {
        0 => partition.to_owned(),
        _ => t.more_partitions(partition, &count(others)),
    }
}

fn write_outage(outage: &Outage, all: Option<usize>, t: &VerdictTexts) -> String {
    let (name, length) = (outage.name.as_deref().unwrap_or_default(), length(outage, t));
    let text = match (&outage.name, &outage.partitions) {
        (None, None) => VerdictTexts::write_outage,
        (Some(_), None) => VerdictTexts::write_outage_of,
        (None, Some(_)) => VerdictTexts::write_outage_in,
        (Some(_), Some(_)) => VerdictTexts::write_outage_of_in,
    };
    let partitions = match (outage.partitions.as_ref().map(|it| it.count), all) {
        (Some(some @ 2..), Some(all)) if some < all => t.some_partitions(&count(some), &count(all)),
        _ => partitions(outage, t),
    };
    let said = text(t, name, &partitions, &length);
    if outage.others == 0 { said } else { t.more_producers(&said, &count(outage.others)) }
}

fn read_outage(outage: &Outage, t: &VerdictTexts) -> String {
    let (name, length) = (outage.name.as_deref().unwrap_or_default(), length(outage, t));
    let said = match outage.partitions {
        Some(_) => t.read_outage_in(name, &partitions(outage, t), &length),
        None => t.read_outage(name, "", &length),
    };
    if outage.others == 0 { said } else { t.more_consumers(&said, &count(outage.others)) }
}

pub(super) fn partitions(outage: &Outage, t: &VerdictTexts) -> String {
    match &outage.partitions {
        Some(affected) if affected.count > 1 => t.partitions(&count(affected.count)),
        Some(affected) => affected.worst.clone(),
        None => String::new(),
    }
}

/// `for 8.2 s`
pub(super) fn length(outage: &Outage, t: &VerdictTexts) -> String {
    let all = rough_duration(total(&outage.intervals));
    let is_of_several = outage.partitions.as_ref().is_some_and(|it| it.count > 1);
    match outage.intervals[..] {
        [_] if is_of_several => t.for_up_to(&all),
        _ if is_of_several => t.for_up_to_in_all(&all),
        [only] => stretch(only, outage.end, t),
        _ => t.for_often(&all, &rough(outage.end), &count(outage.intervals.len())),
    }
}

/// The same for one interval of a run that ended at `end`.
pub(super) fn stretch((from, to): Interval, end: Time, t: &VerdictTexts) -> String {
    let length = rough_duration(to.since(from));
    match to == end {
        true => t.for_the_rest(&length, &rough(from)),
        false => t.for_so_long(&length),
    }
}

fn rough(time: Time) -> String {
    super::figures::rough_instant(time)
}

/// That a run ends in the middle of a failure, and which one.
pub fn unfinished(unfinished: &Unfinished, names: &Names) -> String {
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
        Action::HealAll => Some(t.link_fails.to_owned()),
        Action::SlowDisk(..) | Action::SlowBroker(..) => Some(t.broker_slow.to_owned()),
        Action::FreeDisk { .. } => Some(t.disk_full.to_owned()),
        Action::Restart { .. } => Some(t.dir_offline.to_owned()),
        Action::Throttle(_) => Some(t.throttled.to_owned()),
        Action::ElectLeaders { .. } => Some(t.needs_election.to_owned()),
        Action::SetTopicConfig { .. } => Some(t.minimum_too_high.to_owned()),
        _ => None,
    };
    let others = unfinished.repairs.iter().map(other);
    let states = crate::why::each_once([down, paused].into_iter().chain(others).flatten());
    match states.is_empty() {
        true => t.unrecovered.to_owned(),
        false => t.unfinished(&names.clauses(states)),
    }
}

/// What to write into the script to see how the failure ends.
pub fn run_on(unfinished: &Unfinished, schedule: &Schedule, names: &Names) -> String {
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

/// A library other than Kafka's own with which a consumer may read from a follower.
pub(crate) fn other_follower_reads(schedule: &Schedule) -> Option<&'static str> {
    let configs = schedule.consumers.iter().map(|spec| &spec.config);
    let mut libraries = configs.filter(|it| it.client_rack.is_some()).map(|it| it.client);
    libraries.find(|name| !matches!(*name, "java" | "spring"))
}
