//! The lanes of clients: which member of a group has a partition, and when transactions are open.

use super::titled;
use crate::account::Account;
use crate::charts::model::{Band, Lane, Row, Title, Value, bands, covers, cut, edges, split};
use crate::frame::Frame;
use crate::options::PanelKind;
use crate::scale::length_label;
use crate::shapes::Class;
use crate::words::listed;
use highwater_protocol::internal::TopicRole;
use highwater_protocol::transaction::{Decision, TransactionState};
use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::history::{GroupHistory, GroupPartition};
use highwater_sim::schedule::{Client, ClientVerb};
use highwater_sim::{Action, History};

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
    let coordinator = coordinator(frame, group, names.group(first));
    let most = most - usize::from(coordinator.is_some());
    let lane = |index: usize, own, names| Lane {
        owner: Some(words.group(frame.names.group(index))),
        ..Lane::new(PanelKind::Groups, Some(index as u16), names, members(frame, index, own))
    };
    let mut lanes = Vec::new();
    if all.len() == 1 {
        (title.headings, title.value) =
            (vec![words.group(names.group(first))], Some(Value::Lag(first)));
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
    let mut bands = bands(frame.window(), times, &|time| {
        let owner = match own.owners[..own.owners.partition_point(|it| it.0 <= time)] {
            [.., (_, Some(last)), (at, None)] if keeps(last, (at, time)) => Some(Some(last)),
            ref past => past.last().map(|it| it.1),
        };
        let name = owner.flatten().map(|index| names.consumer(index.into()));
        let verb = verbs.iter().rfind(|it| it.0 <= time && Some(it.1) == owner.flatten());
        match (name, verb.map(|it| it.2), covers(rebalances, time)) {
            (.., true) if owner.is_none() => (Class::Track, split(words.members_join)),
            (.., true) => (Class::Rebalance, split(words.rebalance)),
            (Some(name), Some(ClientVerb::Crash), _) => {
                (Class::MemberAway, split(&words.member_down(name)))
            }
            (Some(name), Some(ClientVerb::Pause), _) => {
                (Class::MemberAway, split(&words.member_paused(name)))
            }
            (Some(name), ..) => (Class::Member, vec![words.named_consumer(name), name.to_owned()]),
            (None, ..) => (Class::Track, split(words.no_member)),
        }
    });
    // A short rebalance is named on the member's band after it.
    let (short, mut began) = (frame.picture.axis.micros_per(60.0), None);
    for band in &mut bands {
        match band.class {
            Class::Rebalance => began = Some(band.span.0),
            Class::Member if began.take().is_some_and(|it| band.span.0.since(it).0 < short) => {
                band.texts.insert(0, format!("{} → {}", words.rebalance, band.texts[0]));
            }
            _ => {}
        }
    }
    bands
}

/// `None` if it works on one broker all the time.
fn coordinator(frame: &Frame, group: &GroupHistory, name: &str) -> Option<Lane> {
    let (words, leaders) = (frame.words, group.coordinators(frame.names.history));
    let account =
        frame.account.zip(group.offsets_partition).and_then(|(all, id)| all.partition(id));
    let (absent, stalled) = account.map_or((&[][..], &[][..]), |it| (&it.no_leader, &it.stuck));
    if matches!(leaders[..], [(_, Some(_))]) && stalled.is_empty() {
        return None;
    }
    let state = |time: Time| {
        let leader = leaders.iter().rfind(|(span, _)| span.0 <= time).and_then(|it| it.1);
        let (none, fails) =
            (words.no_coordinator.to_owned(), words.offset_commits_stall.to_owned());
        match leader.map(|id| id.to_string()) {
            None => (Class::NoCoordinator, vec![none]),
            Some(id) if covers(absent, time) => {
                (Class::NoCoordinator, vec![words.coordinator_away(&id), none])
            }
            Some(id) if covers(stalled, time) => {
                (Class::CoordinatorStalled, vec![listed(words, words.broker(&id), &fails), fails])
            }
            Some(id) => (Class::Coordinator, vec![words.coordinator(&id), words.broker(&id), id]),
        }
    };
    let times = [edges(absent), edges(stalled), leaders.iter().map(|(span, _)| span.0).collect()];
    let bands = bands(frame.window(), times.concat(), &state);
    Some(Lane {
        owner: Some(words.group(name)),
        ..Lane::new(PanelKind::Groups, None, split(words.coordinator_lane), bands)
    })
}

/// The chart "Transactions": a lane for each transactional id, as its coordinator saw it.
pub(super) fn transactions(frame: &Frame, most: usize) -> Vec<Row<'static>> {
    let (words, history) = (frame.words, frame.names.history);
    let ids = &frame.names.schedule.environment.keys(TopicRole::Transactions).names;
    let each = history.transactions.iter().zip(ids).take(most).map(|(own, id)| {
        let is_open =
            |state| matches!(state, TransactionState::Ongoing | TransactionState::Prepare(_));
        let mut states = own.states.clone();
        states.dedup_by(|next, kept| is_open(next.1) && is_open(kept.1));
        let state = |time: Time| {
            let (past, later) = states.split_at(states.partition_point(|it| it.0 <= time));
            match past.last() {
                Some((since, state)) if is_open(*state) => {
                    let length = later.first().map_or(history.now, |it| it.0).since(*since);
                    (Class::Undecided, split(&words.open_for(&length_label(length))))
                }
                Some((_, TransactionState::Complete(Decision::Commit))) => {
                    (Class::Track, split(words.ends_committed))
                }
                Some((_, TransactionState::Complete(_))) => {
                    (Class::Track, split(words.ends_aborted))
                }
                _ => (Class::Track, Vec::new()),
            }
        };
        let spans = frame.thinned(&cut(frame.window(), states.iter().map(|it| it.0).collect()));
        let bands = spans.into_iter().map(|(span, single)| {
            let (class, texts) = if single.is_some() {
                state(span.0)
            } else {
                (Class::Track, split(words.many_transactions))
            };
            Band::new(span, class, texts)
        });
        let bands = bands.filter(|band| !band.texts.is_empty()).collect();
        Lane::new(PanelKind::Groups, None, vec![id.clone()], bands)
    });
    let hidden = history.transactions.len().saturating_sub(most);
    let remarks = Vec::from_iter((hidden > 0).then(|| words.groups_more(&hidden.to_string())));
    titled(Title { text: words.transactions_title, remarks, ..Title::default() }, each.collect())
}
