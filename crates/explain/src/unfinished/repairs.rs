//! The repairs beyond [`Run::repairs`]: those of clients, of settings, of disks and of slowness.

use crate::faults::{FaultKind, Faults};
use crate::settings::{ConfigChanges, Setting};
use highwater_protocol::group::GroupId;
use highwater_protocol::metadata::{ConfigKey, ConfigResource};
use highwater_protocol::throttle::{LISTS, Throttle};
use highwater_protocol::{Acks, PartitionId, order};
use highwater_sim::ledger::harms::Throttled;
use highwater_sim::ledger::{Ledger, Outages};
use highwater_sim::schedule::{Client, ClientVerb};
use highwater_sim::{Action, Run};

/// What brings back the clients whose outage is their own crash or pause. A group needs that only
/// if no other member runs.
pub(super) fn client_repairs(run: &Run, ledger: &Ledger, waiting: &[GroupId]) -> Vec<Action> {
    let mut actions = run.schedule().actions.iter();
    if !actions.any(|timed| matches!(timed.action, Action::Client(..))) {
        return Vec::new();
    }
    let faults = Faults::of(run);
    let repair = |client| Some(client_repair(run, &faults, client)?.1);
    let is_out = |outages: &Outages| outages.lasts_until(run.now());
    let producers = (0..).zip(&ledger.producers).filter(|(_, own)| is_out(&own.outages));
    let consumers = (0..).zip(&ledger.consumers).filter(|(_, own)| is_out(&own.outages));
    let alone = producers
        .map(|it| Client::Producer(it.0))
        .chain(consumers.map(|it| Client::Consumer(it.0)));
    let of_group = |group: &GroupId| {
        let members = run.schedule().members(*group);
        members.map(|(index, _)| repair(Client::Consumer(index))).collect::<Option<Vec<Action>>>()
    };
    alone.filter_map(repair).chain(waiting.iter().filter_map(of_group).flatten()).collect()
}

/// What brings back the clients that failed with their racks, unless it is among `known`.
pub(super) fn rack_clients(run: &Run, known: &[Action]) -> Vec<Action> {
    let mut repairs = Vec::new();
    if run.racks().iter().any(|rack| !rack.clients.is_empty()) {
        let (faults, together) = (Faults::of(run), run.rack_actions());
        for client in run.racks().iter().flat_map(|rack| &rack.clients) {
            let Some((action, repair)) = client_repair(run, &faults, *client) else { continue };
            if together.iter().any(|(all, _)| all.contains(&action)) && !known.contains(&repair) {
                repairs.push(repair);
            }
        }
    }
    repairs
}

/// The index of the action that keeps a client down or paused, and what ends that.
fn client_repair(run: &Run, faults: &Faults, client: Client) -> Option<(usize, Action)> {
    let node = run.client_node(client);
    let fault = faults.last_at(node, run.now()).filter(|fault| fault.until.is_none())?;
    let is_paused = fault.kind == FaultKind::Paused(node);
    let verb = if is_paused { ClientVerb::Resume } else { ClientVerb::Start };
    Some((fault.action as usize, Action::Client(client, verb)))
}

/// Lowers each `min.insync.replicas` that stops writes because a partition has fewer replicas.
/// Since 3.7 Kafka does that by itself.
pub(super) fn lower_minimums(run: &Run, ledger: &Ledger) -> Vec<Action> {
    let (key, now) = (ConfigKey::MinInsyncReplicas, run.now());
    let changes = ConfigChanges::of(run);
    let too_few = |id: PartitionId| {
        let state = &run.history().partition(id)?.change_at(now)?.2.registration;
        let (wanted, replicas) =
            (Setting::of_topic(run, &changes, id, key, now)?, state.replicas.len());
        let minimum = run.schedule().features.effective_min_isr(wanted.number() as usize, replicas);
        (replicas < minimum).then_some((state.topic.0, replicas as i64))
    };
    let producers = run.schedule().producers.iter().zip(&ledger.producers);
    let waiting = producers.filter(|(spec, _)| spec.config.acks == Acks::All);
    let outages = waiting.flat_map(|(_, own)| &own.outages.partitions);
    let lasting = outages.filter(|(_, own)| own.last().is_some_and(|(_, to)| *to == now));
    let mut topics: Vec<(u16, i64)> = lasting.filter_map(|(id, _)| too_few(*id)).collect();
    order::sort(&mut topics);
    topics.dedup_by_key(|(topic, _)| *topic);
    let set = |(topic, replicas)| Action::SetTopicConfig { topic, key, value: Some(replicas) };
    topics.into_iter().map(set).collect()
}

/// What gives the slow brokers, disks and consumers their usual speed again.
pub(super) fn speed_ups(run: &Run) -> Vec<Action> {
    not_undone(run, |undo| {
        matches!(undo, Action::SlowDisk(..) | Action::SlowBroker(..) | Action::SlowConsumer(..))
    })
}

/// Empties the lists of a topic with a throttled replica that doesn't catch up.
pub(super) fn lifted_throttles(run: &Run) -> Vec<Action> {
    let held = Throttled::all(run).into_iter().find(|held| held.falls_behind);
    let Some(own) = held.and_then(|held| run.history().partition(held.partition)) else {
        return Vec::new();
    };
    let resource = ConfigResource::Topic(own.topic);
    LISTS.map(|key| Action::Throttle(Throttle::Set { resource, key, values: Vec::new() })).into()
}

/// Replaces the failed disks of the brokers that these repairs start. They may not run without.
pub(super) fn new_disks(run: &Run, repairs: &[Action]) -> Vec<Action> {
    not_undone(run, |undo| match undo {
        Action::ReplaceLogDir { node, .. } => repairs.contains(&Action::Start(*node)),
        _ => false,
    })
}

/// The wanted actions that would undo one of the script's, and that haven't followed it yet.
pub(crate) fn not_undone(run: &Run, is_wanted: impl Fn(&Action) -> bool) -> Vec<Action> {
    let mut open = Vec::new();
    for timed in run.schedule().actions.iter().take_while(|timed| timed.at <= run.now()) {
        open.retain(|undo| *undo != timed.action);
        open.extend(timed.action.undo().filter(|undo| is_wanted(undo) && !open.contains(undo)));
    }
    open
}
