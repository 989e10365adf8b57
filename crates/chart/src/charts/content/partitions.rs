//! Many partitions at a glance: a lane for each group with a like history, the worst first.

use super::titled;
use crate::account::Account;
use crate::account::health::{Group, Health};
use crate::charts::model::{Band, Lane, Row, Shown, Summary, Title, Value, bands, covers, edges};
use crate::claims::OfPartitions;
use crate::frame::Frame;
use crate::options::PanelKind;
use crate::shapes::Class;
use crate::topics::ordinary;
use highwater_protocol::{Micros, PartitionId, Time, order};
use highwater_sim::ledger::{merged, total};
use highwater_words::{ChartTexts, Wordings, count as thousands};

pub(super) fn chart(frame: &Frame, most: usize) -> Vec<Row<'static>> {
    let all: Vec<PartitionId> = ordinary(frame.names.history).map(|it| it.partition).collect();
    let Some(account) = frame.account.filter(|_| all.len() > 1) else { return Vec::new() };
    let lane = |(group, is_rest): (&Group, bool)| {
        let (names, mut bands) = (names(frame, group, is_rest), course(frame, account, group));
        // The rest are not alike, and their lane shows the worst of them.
        let is_exact =
            |class| matches!(class, Class::Healthy | Class::Track | Class::ProducerWaits);
        for band in bands.iter_mut().filter(|it| is_rest && !is_exact(it.class)) {
            *band = Band::new(band.span, band.class, frame.words.some_of_them(&band.note).into());
        }
        let is_chosen = frame.partition.is_some_and(|it| group.members.contains(&it.partition));
        let summary = Summary {
            sentence: described(frame, group),
            is_chosen,
            losses: group.losses.clone(),
            members: group.members.clone(),
        };
        Lane {
            summary: Some(summary),
            ..Lane::new(PanelKind::Overview, Some(group.members[0].0), names, bands)
        }
    };
    let mut title = Title { text: frame.words.overview, ..Title::default() };
    if !frame.names.history.producers.is_empty() {
        let stops = all
            .iter()
            .flat_map(|id| match account.partition(*id) {
                Some(own) if !own.is_written => merged([&own.stuck[..], &own.refusing].concat()),
                Some(own) => {
                    merged([&own.no_writes.any[..], &own.no_leader, &own.refusing].concat())
                }
                None => Vec::new(),
            })
            .collect();
        (title.text, title.value) = (frame.words.writes_title, Some(Value::Writes(all, stops)));
    }
    titled(title, account.groups.rows(most).into_iter().map(lane).collect())
}

/// What producers saw of a group. Where they saw nothing, its health.
fn course(frame: &Frame, account: &Account, group: &Group) -> Vec<Band> {
    let words = frame.words;
    let members = Vec::from_iter(group.members.iter().filter_map(|id| account.partition(*id)));
    let is_written = members.iter().any(|it| it.is_written);
    // Trouble begins a moment before a producer notices it.
    let each = members.iter().flat_map(|it| &it.no_writes.any);
    let stopped = merged(each.chain(group.course.or_worse(Health::NoLeader)).copied().collect());
    let index = |time: Time| stopped.partition_point(|(_, to)| *to <= time);
    // For each stretch: how many partitions stop in it, and their longest outage.
    let mut stops = vec![(0, Micros::ZERO); stopped.len() + 1];
    for own in &members {
        for within in own.no_writes.any.chunk_by(|one, next| index(one.0) == index(next.0)) {
            let (count, longest) = &mut stops[index(within[0].0)];
            *count += 1;
            *longest = within.iter().map(|(from, to)| to.since(*from)).fold(*longest, Micros::max);
        }
    }
    let mut times = edges(&stopped);
    times.extend(members.iter().flat_map(|it| edges(&it.refusing)));
    times.extend(Health::ALL.iter().flat_map(|it| edges(group.course.or_worse(*it))));
    let state = |time| {
        let health = Health::ALL.into_iter().find(|it| covers(group.course.or_worse(*it), time));
        let stop = Some(stops[index(time)]).filter(|it| it.0 > 0 && covers(&stopped, time));
        let refusing = members.iter().filter(|it| covers(&it.refusing, time)).count();
        let (class, value) = match (stop, health) {
            (Some((some, length)), _) => {
                (Class::ProducerWaits, OfPartitions::NoWrites(some, length))
            }
            (_, None) if frame.observed.is_some() => {
                return Shown::Words(Class::Track, words.unknown.into());
            }
            (_, None) => return Shown::Nothing,
            (_, Some(health)) if health != Health::NoLeader && refusing > 0 => {
                (Class::ProducerWaits, OfPartitions::RefuseWrites(refusing))
            }
            (_, Some(health)) if is_written && health >= Health::IsrReduced => {
                (Class::Healthy, OfPartitions::AllTakeWrites)
            }
            (_, Some(health)) => (class(health), OfPartitions::Health(health)),
        };
        Shown::Claim(class, value.of(&group.members))
    };
    bands(frame.window(), times, &state, &|span, statement| frame.claim(span, statement))
}

/// `orders/0`, `clicks 0,1,3`, `orders, all 6`, `12 partitions`.
fn names(frame: &Frame, group: &Group, is_rest: bool) -> Wordings {
    let (words, history, count) =
        (frame.words, frame.names.history, thousands(group.members.len()));
    let own = Vec::from_iter(group.members.iter().filter_map(|id| history.partition(*id)));
    if let [only] = own[..] {
        return vec![frame.names.partition(only.partition), format!("/{}", only.index)].into();
    }
    let (topic, mut names) = (own[0].topic, Wordings::default());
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

fn described(frame: &Frame, group: &Group) -> String {
    let [skipped, repeated] = group.misread;
    let troubles = Health::ALL.into_iter().filter(|health| *health != Health::Well);
    let times = troubles.map(|health| (health, total(&group.course.intervals(health))));
    let records = [group.lost(), group.at_risk, skipped, repeated];
    let summary = OfPartitions::Summary(records, times.filter(|it| it.1.0 > 0).collect());
    frame
        .claim((Time::ZERO, frame.names.history.now), summary.of(&group.members))
        .longest()
        .to_owned()
}
