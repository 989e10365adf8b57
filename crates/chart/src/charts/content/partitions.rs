//! Many partitions at a glance: a lane for each group with a like history, the worst first.

use super::titled;
use crate::account::Account;
use crate::account::health::{Group, Health};
use crate::charts::model::{
    Band, Lane, Row, Summary, Texts, Title, Value, bands, covers, edges, split,
};
use crate::frame::Frame;
use crate::options::PanelKind;
use crate::scale::length_label;
use crate::shapes::Class;
use crate::topics::ordinary;
use crate::words::{listed, says};
use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::ledger::{Interval, merged, total};
use highwater_words::{ChartTexts, count as thousands};

pub(super) fn chart(frame: &Frame, most: usize) -> Vec<Row<'static>> {
    let all: Vec<PartitionId> = ordinary(frame.names.history).map(|it| it.partition).collect();
    let Some(account) = frame.account.filter(|_| all.len() > 1) else { return Vec::new() };
    let lane = |(group, is_rest): (&Group, bool)| {
        let (names, mut bands) = (names(frame, group, is_rest), course(frame, account, group));
        // The rest are not alike, and their lane shows the worst of them.
        for band in bands
            .iter_mut()
            .filter(|it| is_rest && !matches!(it.class, Class::Healthy | Class::Track))
        {
            let short = (band.class == Class::ProducerWaits).then_some(frame.words.mark_no_writes);
            let texts =
                [&*band.note].into_iter().chain(short).map(|it| frame.words.some_of_them(it));
            *band = Band::new(band.span, band.class, texts.collect());
        }
        let is_chosen = frame.partition.is_some_and(|it| group.members.contains(&it.partition));
        let summary =
            Summary { sentence: described(frame, group), is_chosen, losses: group.losses.clone() };
        Lane {
            summary: Some(summary),
            ..Lane::new(PanelKind::Overview, Some(group.members[0].0), names, bands)
        }
    };
    let mut title = Title { text: frame.words.overview, ..Title::default() };
    if !frame.names.history.producers.is_empty() {
        let stops = all.iter().flat_map(|id| match account.partition(*id) {
            Some(own) if !own.is_written => own.stuck.clone(),
            _ => stops(account, &[*id]),
        });
        (title.text, title.value) =
            (frame.words.writes_title, Some(Value::Writes(stops.collect(), all.len())));
    }
    titled(title, account.groups.rows(most).into_iter().map(lane).collect())
}

/// Each outage of writes in these partitions.
fn stops(account: &Account, ids: &[PartitionId]) -> Vec<Interval> {
    let own = ids.iter().filter_map(|id| account.partition(*id));
    own.flat_map(|it| &it.no_writes).map(|it| it.interval).collect()
}

/// What producers saw of a group. Where they saw nothing, its health.
fn course(frame: &Frame, account: &Account, group: &Group) -> Vec<Band> {
    let (words, each) = (frame.words, stops(account, &group.members));
    let is_written =
        group.members.iter().filter_map(|id| account.partition(*id)).any(|it| it.is_written);
    // Trouble begins a moment before a producer notices it.
    let stopped = merged([&each, group.course.or_worse(Health::NoLeader)].concat());
    let index = |time: Time| stopped.partition_point(|(_, to)| *to <= time);
    let mut longest = vec![None; stopped.len() + 1];
    for (from, to) in each {
        longest[index(from)] = longest[index(from)].max(Some(to.since(from)));
    }
    let mut times = edges(&stopped);
    times.extend(Health::ALL.iter().flat_map(|it| edges(group.course.or_worse(*it))));
    bands(frame.window(), times, &|time| {
        if let Some(length) = longest[index(time)].filter(|_| covers(&stopped, time)) {
            let length = length_label(length);
            let mut texts = split(&words.no_writes_up_to(&length));
            if group.members.len() == 1 {
                texts[0] = words.no_writes(&length);
            }
            return (Class::ProducerWaits, texts);
        }
        match Health::ALL.into_iter().find(|it| covers(group.course.or_worse(*it), time)) {
            Some(health) if is_written && health >= Health::IsrReduced => {
                (Class::Healthy, split(words.takes_writes))
            }
            Some(Health::NoLeader) => (
                Class::NoLeader,
                vec![words.health_no_leader.to_owned(), words.mark_no_writes.to_owned()],
            ),
            Some(health) => (class(health), split(name_in(frame, health))),
            None => {
                (Class::Track, frame.observed.map(|_| split(words.unknown)).unwrap_or_default())
            }
        }
    })
}

/// `orders/0`, `clicks 0,1,3`, `orders, all 6`, `12 partitions`.
fn names(frame: &Frame, group: &Group, is_rest: bool) -> Texts {
    let (words, history, count) =
        (frame.words, frame.names.history, thousands(group.members.len()));
    let own = Vec::from_iter(group.members.iter().filter_map(|id| history.partition(*id)));
    if let [only] = own[..] {
        return vec![frame.names.partition(only.partition), format!("/{}", only.index)];
    }
    let (topic, mut names) = (own[0].topic, Vec::new());
    if !is_rest && own.iter().all(|it| it.topic == topic) {
        let name = frame.names.topic(topic);
        if ordinary(history).filter(|it| it.topic == topic).count() == own.len() {
            names.extend([words.whole_topic(name, &count), name.to_owned()]);
        } else if own.len() <= 6 {
            let numbers = order::distinct(own.iter().map(|it| it.index));
            names.push(format!(
                "{name} {}",
                Vec::from_iter(numbers.iter().map(u16::to_string)).join(",")
            ));
        }
        names.push(format!("{name} ×{count}"));
    }
    names.push(if is_rest { words.other_partitions(&count) } else { words.partitions(&count) });
    names.push(format!("×{count}"));
    names
}

pub(crate) fn class(health: Health) -> Class {
    match health {
        Health::NoLeader => Class::NoLeader,
        Health::Stalled => Class::Stalled,
        Health::ProducerWaits => Class::ProducerWaits,
        Health::IsrReduced => Class::IsrReduced,
        Health::Well => Class::Healthy,
    }
}

pub(crate) fn name(words: &ChartTexts, health: Health) -> &'static str {
    match health {
        Health::NoLeader => words.health_no_leader,
        Health::Stalled => words.health_stalled,
        Health::ProducerWaits => words.health_waits,
        Health::IsrReduced => words.health_reduced,
        Health::Well => words.health_well,
    }
}

/// The same in a picture. Beside consumer groups, "commits" would be taken for theirs.
fn name_in(frame: &Frame, health: Health) -> &'static str {
    match health {
        Health::Stalled if frame.has_groups() => frame.words.health_stuck,
        _ => name(frame.words, health),
    }
}

/// `orders/0 and 7 more: 10 lost, no working leader for 13 s`.
fn described(frame: &Frame, group: &Group) -> String {
    let words = frame.words;
    let mut said = Vec::new();
    said.extend((group.lost() > 0).then(|| words.mark_lost(&thousands(group.lost()))));
    said.extend((group.at_risk > 0).then(|| words.mark_at_risk(&thousands(group.at_risk))));
    let [skipped, repeated] = group.misread;
    said.extend((skipped > 0).then(|| words.mark_skipped(&thousands(skipped))));
    said.extend((repeated > 0).then(|| words.mark_repeated(&thousands(repeated))));
    for health in Health::ALL.into_iter().filter(|health| *health != Health::Well) {
        let time = total(&group.course.intervals(health));
        said.extend(
            (time.0 > 0).then(|| words.health_for(name_in(frame, health), &length_label(time))),
        );
    }
    let said = said.into_iter().reduce(|before, next| listed(words, before, next));
    let worst = frame.names.partition(group.members[0]);
    let who = match group.members.len() - 1 {
        0 => worst,
        more => words.row_of(&worst, &thousands(more)),
    };
    says(words, who, said.as_deref().unwrap_or(words.health_well))
}
