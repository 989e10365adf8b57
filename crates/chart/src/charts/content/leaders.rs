//! Who leads each partition, and how many each broker leads.

use super::{replicas, titled};
use crate::charts::model::{Lane, Row, Shown, Title, bands};
use crate::claims::{OfLog, OfPartitions};
use crate::frame::Frame;
use crate::options::PanelKind;
use crate::shapes::Class;
use crate::topics::ordinary;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{NodeId, Time, order};
use highwater_sim::{PartitionHistory, Series};
use highwater_words::{Wordings, count};

/// Most partitions that get a lane.
const LANES_MAX: usize = 60;

pub(super) fn of_partitions(frame: &Frame) -> Vec<Row<'static>> {
    let (words, history) = (frame.words, frame.names.history);
    let lane = |own: &PartitionHistory| {
        let state = |time| {
            let Some((.., change)) = own.change_at(time) else { return Shown::Nothing };
            let now = &change.registration;
            let leader = now.leader.map(|id| (id, now.replicas.first() == Some(&id)));
            let class = match leader {
                None => Class::HeatNone,
                Some((_, true)) => Class::HeatPreferred,
                Some((_, false)) => Class::HeatOther,
            };
            Shown::Claim(class, OfLog::Leader(leader).into())
        };
        let claim = |span, statement| frame.labeler.label(own.partition, span, statement);
        let bands =
            bands(frame.window(), own.changes.iter().map(|it| it.0).collect(), &state, &claim);
        let names = vec![frame.names.partition(own.partition), format!("/{}", own.index)];
        Lane::new(PanelKind::Leaders, Some(own.partition.0), names.into(), bands)
    };
    let hidden = ordinary(history).skip(LANES_MAX).count();
    let remarks = Wordings::from_iter((hidden > 0).then(|| words.leaders_more(&count(hidden))));
    let title = Title { text: words.leaders, remarks, ..Title::default() };
    titled(title, ordinary(history).take(LANES_MAX).map(lane).collect())
}

/// Whether a few brokers hand partitions to each other, and nothing goes wrong.
pub(super) fn are_the_news(frame: &Frame) -> bool {
    let history = frame.names.history;
    let is_harmless = frame.observed.is_none()
        && frame.account.is_some_and(|it| it.point.is_none() && !it.partitions.is_empty());
    is_harmless
        && history.brokers.len() <= 4
        && ordinary(history).any(|it| it.leaderships(history.now).len() > 1)
}

pub(super) fn counts(frame: &Frame) -> Vec<Row<'static>> {
    let history = frame.names.history;
    let ids = Vec::from_iter(ordinary(history).map(|it| it.partition));
    let brokers: Vec<NodeId> = history.brokers.iter().map(|it| it.broker).collect();
    let lane = |(broker, led): (NodeId, Series)| {
        let state = |time| {
            let some = led.at(time).unwrap_or(0) as usize;
            let class = if some > 0 { Class::LeaderCount } else { Class::Track };
            Shown::Claim(class, OfPartitions::Led(vec![broker], some).of(&ids))
        };
        let claim = |span, statement| frame.claim(span, statement);
        let bands = bands(frame.window(), led.iter().map(|it| it.0).collect(), &state, &claim);
        Lane::new(
            PanelKind::LeaderCount,
            Some(broker.0),
            replicas::names(frame, &[broker.0]),
            bands,
        )
    };
    let lanes = led(&Vec::from_iter(ordinary(history)), &brokers).into_iter().map(lane).collect();
    titled(
        Title { text: frame.words.leader_count, ..Title::default() },
        replicas::merged(frame, lanes),
    )
}

fn led(partitions: &[&PartitionHistory], brokers: &[NodeId]) -> SortedMap<NodeId, Series> {
    let mut changes: Vec<(Time, usize, Option<NodeId>)> = Vec::new();
    for (index, partition) in partitions.iter().enumerate() {
        let leaders = partition.changes.iter().map(|c| (c.0, index, c.2.registration.leader));
        changes.extend(leaders);
    }
    order::sort_by_key(&mut changes, |change| (change.0, change.1));
    let mut leaders: Vec<Option<NodeId>> = vec![None; partitions.len()];
    let Some((start, ..)) = changes.first() else { return SortedMap::new() };
    let none: Series = [(*start, 0)].into_iter().collect();
    let mut counts: SortedMap<NodeId, Series> = SortedMap::new();
    counts.extend(brokers.iter().map(|broker| (*broker, none.clone())));
    for (time, index, leader) in changes {
        let before = std::mem::replace(&mut leaders[index], leader);
        for (broker, change) in [(before, -1), (leader, 1)] {
            let own = broker.filter(|_| before != leader).and_then(|b| counts.get_mut(&b));
            if let Some(count) = own {
                count.push(time, count.last().unwrap_or(0) + change);
            }
        }
    }
    counts
}
