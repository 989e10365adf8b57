//! The lanes of clients: which member of a group has a partition, and when transactions are open.

use super::titled;
use crate::account::Account;
use crate::charts::model::{Band, Lane, Row, Shown, Title, Value, bands, covers, cut, edges};
use crate::claims::{OfGroup, OfProducer, Transaction};
use crate::frame::Frame;
use crate::options::PanelKind;
use crate::shapes::Class;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::transaction::TransactionState;
use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::history::GroupPartition;
use highwater_sim::schedule::{Client, ClientVerb};
use highwater_sim::{Action, History};
use highwater_words::Wordings;

/// The groups that read a partition, each with its index, the one that fared worst first.
pub(in crate::charts) fn of<'a>(
    history: &'a History,
    account: Option<&Account>,
    id: PartitionId,
) -> Vec<(usize, &'a GroupPartition)> {
    let all = history.groups.iter().enumerate();
    let mut all: Vec<_> =
        all.filter_map(|(index, own)| Some((index, own.partition(id)?))).collect();
    let ranked = account.and_then(|it| it.partition(id)).map_or(&[][..], |own| &own.groups);
    order::sort_by_key(&mut all, |(index, _)| ranked.iter().position(|it| it.group == *index));
    all
}

/// The chart "Who reads": the partitions of the only group, or else the groups of the partition.
pub(super) fn groups(frame: &Frame, most: usize) -> Vec<Row<'static>> {
    let (words, names) = (frame.words, frame.names);
    let all =
        frame.partition.map_or(Vec::new(), |it| of(names.history, frame.account, it.partition));
    let Some((first, chosen)) = all.first().copied() else { return Vec::new() };
    let mut title = Title { text: words.readers_title, ..Title::default() };
    let group = &names.history.groups[first];
    let coordinator = coordinator(frame, first);
    let most = most - usize::from(coordinator.is_some());
    let lane = |index: usize, own, names: Vec<String>| Lane {
        owner: Some(words.group(frame.names.group(index))),
        ..Lane::new(PanelKind::Groups, Some(index as u16), names.into(), members(frame, index, own))
    };
    let mut lanes = Vec::new();
    if all.len() == 1 {
        (title.headings, title.value) =
            (words.group(names.group(first)).into(), Some(Value::Lag(first)));
        let has_all = frame.has_overview && group.partitions.len() <= most.min(3);
        for own in group.partitions.iter().filter(|it| has_all || it.partition == chosen.partition)
        {
            let index = names.history.partition(own.partition).map_or(0, |it| it.index);
            lanes.push(lane(first, own, vec![names.partition(own.partition), format!("/{index}")]));
        }
    } else {
        title
            .remarks
            .extend((all.len() > most).then(|| words.groups_more(&(all.len() - most).to_string())));
        for (index, own) in all.into_iter().take(most) {
            lanes.push(lane(
                index,
                own,
                vec![words.group(names.group(index)), names.group(index).to_owned()],
            ));
        }
    }
    let after_first = lanes.iter().filter(|it| it.ids == [first as u16]).count();
    lanes.splice(after_first..after_first, coordinator);
    titled(title, lanes)
}

fn members(frame: &Frame, group: usize, own: &GroupPartition) -> Vec<Band> {
    let (words, names) = (frame.words, frame.names);
    let rebalances = &names.history.groups[group].rebalances;
    let verbs = names.history.actions.iter().filter_map(|(time, index, _)| {
        match names.schedule.actions[*index as usize].action {
            Action::Client(Client::Consumer(of), verb) if verb != ClientVerb::Commit => {
                Some((*time, of, verb))
            }
            _ => None,
        }
    });
    let verbs: Vec<_> = verbs.collect();
    let mut times = edges(rebalances);
    times.extend(own.owners.iter().map(|it| it.0).chain(verbs.iter().map(|it| it.0)));
    // A member that has crashed keeps its partitions until the next rebalance.
    let keeps = |member: u16, (since, now): (Time, Time)| {
        let last = verbs.iter().rfind(|it| it.1 == member && it.0 <= now);
        last == Some(&(since, member, ClientVerb::Crash))
            && !rebalances.iter().any(|it| since <= it.1 && it.0 <= now)
    };
    let state = |time| {
        let owner = match own.owners[..own.owners.partition_point(|it| it.0 <= time)] {
            [.., (_, Some(last)), (at, None)] if keeps(last, (at, time)) => Some(Some(last)),
            ref past => past.last().map(|it| it.1),
        };
        let verb = verbs.iter().rfind(|it| it.0 <= time && Some(it.1) == owner.flatten());
        let (class, value) = match (owner.flatten(), verb.map(|it| it.2), covers(rebalances, time))
        {
            (.., true) if owner.is_none() => (Class::Track, OfGroup::MembersJoin),
            (.., true) => (Class::Rebalance, OfGroup::Rebalance),
            (Some(member), Some(ClientVerb::Crash), _) => {
                (Class::MemberAway, OfGroup::MemberDown(member))
            }
            (Some(member), Some(ClientVerb::Pause), _) => {
                (Class::MemberAway, OfGroup::MemberPaused(member))
            }
            (Some(member), ..) => (Class::Member, OfGroup::Member(member)),
            (None, ..) => (Class::Track, OfGroup::NoMember),
        };
        Shown::Claim(class, value.of(group))
    };
    let claim = |span, statement| frame.labeler.label(own.partition, span, statement);
    let mut bands = bands(frame.window(), times, &state, &claim);
    // A short rebalance is named on the member's band after it.
    let (short, mut began) = (frame.picture.axis.micros_per(60.0), None);
    for band in &mut bands {
        match band.class {
            Class::Rebalance => began = Some(band.span.0),
            Class::Member if began.take().is_some_and(|it| band.span.0.since(it).0 < short) => {
                let both = format!("{} → {}", words.rebalance, band.texts[0]);
                band.texts.insert(0, both);
            }
            _ => {}
        }
    }
    bands
}

/// `None` if it works on one broker all the time.
fn coordinator(frame: &Frame, index: usize) -> Option<Lane> {
    let (group, name) = (&frame.names.history.groups[index], frame.names.group(index));
    let (words, leaders) = (frame.words, group.coordinators(frame.names.history));
    let account =
        frame.account.zip(group.offsets_partition).and_then(|(all, id)| all.partition(id));
    let (absent, stalled) = account.map_or((&[][..], &[][..]), |it| (&it.no_leader, &it.stuck));
    if matches!(leaders[..], [(_, Some(_))]) && stalled.is_empty() {
        return None;
    }
    let state = |time: Time| {
        let leader = leaders.iter().rfind(|(span, _)| span.0 <= time).and_then(|it| it.1);
        let (class, value) = match leader {
            None => (Class::NoCoordinator, OfGroup::NoCoordinator),
            Some(id) if covers(absent, time) => {
                (Class::NoCoordinator, OfGroup::CoordinatorAway(id))
            }
            Some(id) if covers(stalled, time) => {
                (Class::CoordinatorStalled, OfGroup::CommitsFail(id))
            }
            Some(id) => (Class::Coordinator, OfGroup::Coordinator(id)),
        };
        Shown::Claim(class, value.of(index))
    };
    let times = [edges(absent), edges(stalled), leaders.iter().map(|(span, _)| span.0).collect()];
    let bands = bands(frame.window(), times.concat(), &state, &|span, it| frame.claim(span, it));
    Some(Lane {
        owner: Some(words.group(name)),
        ..Lane::new(PanelKind::Groups, None, words.coordinator_lane.into(), bands)
    })
}

/// The chart "Transactions": a lane for each transactional id, as its coordinator saw it.
pub(super) fn transactions(frame: &Frame, most: usize) -> Vec<Row<'static>> {
    let (words, history) = (frame.words, frame.names.history);
    let ids = &frame.names.schedule.environment.keys(TopicRole::Transactions).names;
    let each =
        history.transactions.iter().zip(ids).zip(0..).take(most).map(|((own, id), number)| {
            let mut producers = frame.names.schedule.producers.iter();
            let producer = producers.position(|it| it.config.transactional_id == Some(number));
            let producer = producer.unwrap_or(frame.names.schedule.producers.len());
            let is_open =
                |state| matches!(state, TransactionState::Ongoing | TransactionState::Prepare(_));
            let mut states = own.states.clone();
            states.dedup_by(|next, kept| is_open(next.1) && is_open(kept.1));
            let state = |time: Time| {
                let (past, later) = states.split_at(states.partition_point(|it| it.0 <= time));
                match past.last() {
                    Some((since, state)) if is_open(*state) => {
                        let length = later.first().map_or(history.now, |it| it.0).since(*since);
                        Some((Class::Undecided, Transaction::OpenFor(length)))
                    }
                    Some((_, TransactionState::Complete(decision))) => {
                        Some((Class::Track, Transaction::Complete(*decision)))
                    }
                    _ => None,
                }
            };
            let spans = frame.thinned(&cut(frame.window(), states.iter().map(|it| it.0).collect()));
            let bands = spans.into_iter().filter_map(|(span, single)| {
                if single.is_none() {
                    return Some(Band::new(span, Class::Track, words.many_transactions.into()));
                }
                let (class, state) = state(span.0)?;
                Some(Band::new(
                    span,
                    class,
                    frame.claim(span, OfProducer::Transaction(state).of(producer)),
                ))
            });
            Lane::new(PanelKind::Groups, None, id.clone().into(), bands.collect())
        });
    let hidden = history.transactions.len().saturating_sub(most);
    let remarks = Wordings::from_iter((hidden > 0).then(|| words.groups_more(&hidden.to_string())));
    titled(Title { text: words.transactions_title, remarks, ..Title::default() }, each.collect())
}
