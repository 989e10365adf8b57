//! From what was counted to findings that people read.

use super::changes::Changes;
use super::cluster::Cluster;
use super::doubts::Doubts;
use super::report::{DrillCause as Cause, DrillFinding, DrillTopic, DrillWhen as When};
use super::subject::{Role, Subject, server_setting};
use super::trials::{Key, Member, Tallies, Tally, Trial};
use super::wording::Wording;
use super::{example, part};
use crate::formats::SMALLRYE;
use crate::setup::{Origin, Setting};
use std::collections::{BTreeMap, BTreeSet};

/// The worst first: a loss, then what has stopped already, then by cause.
pub(crate) fn of(
    tallies: &Tallies,
    trials: &[Trial],
    changes: &Changes,
    words: &Wording,
    doubts: &Doubts,
) -> Vec<DrillFinding> {
    let mut sorted: Vec<(&Key, &Tally)> = tallies.iter().collect();
    sorted.sort_by_key(|(key, tally)| (!tally.effect.loses, key.when > When::Plan, **key));
    let finding = |(key, tally): (&Key, &Tally)| {
        let cluster = changes.cluster;
        let own: Vec<&Trial> = tally.trials.iter().map(|trial| &trials[*trial]).collect();
        let topics = topics(cluster, tally);
        let mut details = vec![words.reason(key)];
        details.extend((key.role == Role::Offsets).then(|| words.texts.of_offsets.to_owned()));
        details.extend(words.affected(&topics));
        details.extend(words.groups(&groups(cluster, tally)));
        let subject = tally.witness.as_ref().map(|(.., it)| &cluster.subjects[it.subject]);
        let settings = subject.map(|subject| deciding(cluster, key.cause, subject));
        details.extend(settings.iter().flatten().map(|setting| changes.files.source(setting)));
        let origins = settings.iter().flatten().map(|setting| setting.origin);
        let is_quarkus = origins.clone().any(|it| it == Origin::Default(SMALLRYE));
        details.extend(is_quarkus.then(|| words.texts.quarkus_transactions.to_owned()));
        let is_used =
            cluster.setup.clients.iter().any(|it| it.settings.get("transactional.id").is_some());
        if key.role == Role::Transactions && !is_used {
            details.push(words.texts.only_with_transactions.to_owned());
        }
        let counts =
            matches!(key.cause, Cause::OneReplica | Cause::HighMinimum | Cause::TooFewBrokers);
        let factor = subject
            .filter(|it| counts && it.unplaced > 0)
            .map(|it| it.topic.replication_factor.origin);
        let origins = origins.chain(factor);
        if doubts.decide(key.cause, origins.clone()) || part::may_undo(cluster.setup, key, origins)
        {
            return None;
        }
        let title = |trials: &[&Trial]| words.title(key, &tally.effect, trials);
        let shown = tally.witness.as_ref().map_or(own[0], |(_, trial, _)| &trials[*trial]);
        Some(DrillFinding {
            setup: String::new(),
            cause: key.cause,
            when: key.when,
            new: true,
            loses: tally.effect.loses,
            stops: tally.effect.stops.iter().copied().collect(),
            title: title(&own),
            details,
            topics,
            changes: changes.against(key, tally),
            script: example::script(cluster, key, tally, shown, &title(&[shown]), words.lang),
        })
    };
    sorted.into_iter().filter_map(finding).collect()
}

fn topics(cluster: &Cluster, tally: &Tally) -> Vec<DrillTopic> {
    let mut counts: BTreeMap<usize, u64> = BTreeMap::new();
    for member in &tally.members {
        *counts.entry(member.subject(cluster)).or_default() += member.count(cluster);
    }
    let topic = |(subject, partitions): (usize, u64)| {
        let subject = &cluster.subjects[subject];
        let name = if subject.is_default() { String::new() } else { subject.topic.name.clone() };
        DrillTopic { name, partitions }
    };
    counts.into_iter().map(topic).collect()
}

/// The files' groups whose listed partition of `__consumer_offsets` is among a finding's.
fn groups<'a>(cluster: &Cluster<'a>, tally: &Tally) -> BTreeSet<&'a str> {
    let Some(subject) = cluster.subjects.iter().position(|it| it.role == Role::Offsets) else {
        return BTreeSet::new();
    };
    let topic = &cluster.subjects[subject].topic;
    let is_listed = topic.is_listed();
    let member = |group: &str| {
        let key = (subject, topic.partition_of(group)?);
        let found = cluster.partitions.binary_search_by_key(&key, |it| (it.subject, it.number));
        found.ok().map(Member::Placed)
    };
    let is_affected = |group: &&str| member(group).is_some_and(|it| tally.members.contains(&it));
    cluster.setup.groups().filter(|group| is_listed && is_affected(group)).collect()
}

/// The settings behind a cause. People often haven't chosen them.
fn deciding(cluster: &Cluster, cause: Cause, subject: &Subject) -> Vec<Setting> {
    let default = server_setting(cluster.setup, subject.role.factor_setting());
    let is_default =
        subject.unplaced > 0 && default.origin == subject.topic.replication_factor.origin;
    let factor = is_default.then_some(default);
    let minimum = match subject.unplaced {
        0 => subject.minimum.clone(),
        _ => Setting { name: subject.role.minimum_setting(), ..subject.minimum.clone() },
    };
    match cause {
        Cause::WeakAcks => {
            subject.weak.iter().take(1).filter_map(|it| it.settings.get("acks").cloned()).collect()
        }
        Cause::UncleanElection => vec![subject.unclean.clone()],
        Cause::OneReplica | Cause::TooFewBrokers => factor.into_iter().collect(),
        Cause::HighMinimum | Cause::SameRack | Cause::TooManyDown => {
            factor.into_iter().chain([minimum]).collect()
        }
        Cause::OutOfSync => vec![minimum],
        Cause::OnlyBroker
        | Cause::NoMajority
        | Cause::StuckPlan
        | Cause::UnknownVoters
        | Cause::OutsideVolume => Vec::new(),
    }
}
