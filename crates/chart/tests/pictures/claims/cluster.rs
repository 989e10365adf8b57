//! Claims about nodes, the controller, and several partitions.

use super::Case;
use super::harms::lost_by;
use highwater_chart::claims::{OfController, OfNode, OfPartitions, Peer, Standing, Trouble};
use highwater_protocol::{Acks, Micros, NodeId, PartitionId, Time};
use highwater_sim::Process;
use highwater_sim::ledger::health::Health;
use highwater_sim::ledger::{DELAY, Interval, Outages, total};
use highwater_sim::probe::Countdown;
use highwater_sim::schedule::USUAL_HANDLING;
use highwater_sim::waits::{Outage, Waiter};
use std::collections::BTreeSet;

pub(crate) fn of_node(case: Case, id: NodeId, value: &OfNode) -> bool {
    let is_named = |peer: Peer| match peer {
        Peer::Leader(id) => case
            .run
            .history()
            .partitions
            .iter()
            .any(|it| case.of(it.partition).leader() == Some(id)),
        Peer::SessionKeeper(id) => case.probe(|probe| probe.session_keeper()) == Some(id),
        Peer::Broker(id) => case.run.schedule().broker(id).is_some(),
    };
    let link = |peer: Peer| case.probe(|probe| probe.link(id, peer.id()));
    let returns = |timer: Countdown, from: Process| {
        let last = Time(timer.end().0 - 1);
        [case, case.at(last)].iter().all(|it| it.process(id) == from)
            && case.at(timer.end()).process(id) != from
    };
    match *value {
        OfNode::Process(process) => case.process(id) == process,
        OfNode::Session(timer) => case.probe(|probe| probe.session(id)) == Some(timer),
        OfNode::NoSession => case.probe(|probe| probe.session(id)).is_none(),
        OfNode::Recovers(bytes, _) => {
            case.process(id) == Process::Starting
                && case.probe(|probe| probe.recovery(id)).unwrap().bytes == bytes
        }
        OfNode::StartsIn(timer) => returns(timer, Process::Down),
        OfNode::ResumesIn(timer) => returns(timer, Process::Paused),
        OfNode::DiskUse(used) => case.probe(|probe| probe.disk_use(id)) == Some(used),
        OfNode::SlowDisk(write) => case.probe(|probe| probe.pace(id)).write == write,
        OfNode::Slowed(factor) => {
            factor > 1 && case.probe(|probe| probe.pace(id)).handling <= USUAL_HANDLING * factor
        }
        OfNode::CutFrom(peer) => is_named(peer) && link(peer).is_cut,
        OfNode::CutFromBrokers(ref all) => all.iter().all(|other| case.is_cut(id, *other)),
        OfNode::Latency(peer, latency) => is_named(peer) && link(peer).latency == latency,
        OfNode::Bandwidth(peer, rate) => is_named(peer) && link(peer).bandwidth == Some(rate),
        OfNode::Waits { kind, ref peers, .. } => {
            let outages = Outage::all(case.ledger).into_iter().map(|it| (it.waiter, it.partition));
            let own =
                case.run.history().partitions.iter().map(|it| (Waiter::Partition, it.partition));
            BTreeSet::from_iter(outages.chain(own)).into_iter().any(|(waiter, partition)| {
                let chain = case.probe(|probe| probe.chain(waiter, partition));
                chain
                    .iter()
                    .any(|wait| (wait.node, wait.kind, &wait.peers[..]) == (id, kind, peers))
            })
        }
        OfNode::Rack(rack) => case.run.racks()[usize::from(rack)].nodes.contains(&id),
        OfNode::Coordinates => {
            let mut offsets =
                case.run.history().groups.iter().filter_map(|it| it.offsets_partition);
            offsets.any(|offsets| case.of(offsets).leader() == Some(id))
        }
    }
}

pub(crate) fn of_controller(case: Case, value: &OfController) -> bool {
    let (history, schedule) = (case.run.history(), case.run.schedule());
    let active = |case: Case| match history.controllers.iter().rfind(|it| it.0 <= case.time) {
        Some((_, active, _)) => *active,
        None => Some(schedule.controller)
            .filter(|id| history.controllers.is_empty() && case.serves(*id)),
    };
    let running = schedule.voters.iter().filter(|id| case.serves(**id)).count();
    let can_elect = || {
        let has_keeper = case.probe(|probe| probe.session_keeper()).is_some();
        has_keeper && (schedule.voters.is_empty() || 2 * running > schedule.voters.len())
    };
    match *value {
        OfController::Elects => can_elect(),
        OfController::HasElected(id) => can_elect() && case.leader() == Some(id),
        OfController::NoElections => !can_elect(),
        OfController::InBroker(id) => active(case) == Some(id),
        OfController::Active(id) => {
            case.always(|it| active(it).is_some_and(|own| id.is_none_or(|id| id == own)))
        }
        OfController::NoneActive => active(case).is_none() || !can_elect(),
        OfController::NoneActiveFor => case.always(|it| active(it).is_none()),
        OfController::Running { up, all } => (up, all) == (running, schedule.voters.len()),
        OfController::MissesHeartbeats(ref ids) => ids.iter().all(|id| {
            let keeper = case.probe(|probe| probe.session_keeper()).unwrap();
            let session = case.probe(|probe| probe.session(*id)).unwrap();
            let interval = schedule.broker(*id).unwrap().config.broker_heartbeat_interval_ms;
            !case.serves(*id)
                || case.is_cut(*id, keeper)
                || case.time.since(session.since) > interval.min(session.length / 3)
        }),
        OfController::Registered { ref isr, epoch } => {
            case.isr().iter().eq(isr) && case.state().unwrap().leader_epoch == epoch
        }
    }
}

fn write_outages(case: Case) -> impl Iterator<Item = Interval> {
    let all = case.ledger.producers.iter().map(|own| &own.outages);
    all.flat_map(move |own: &Outages| own.of_partition(case.id()).iter().copied())
}

fn is_out(case: Case) -> bool {
    write_outages(case).any(|(from, to)| (from..=to).contains(&case.time))
}

pub(crate) fn refuses(case: Case) -> bool {
    let mut producers = case.run.schedule().producers.iter();
    case.is_short()
        && producers.any(|it| it.topic == case.own.topic.0 && it.config.acks == Acks::All)
}

fn has(case: Case, trouble: Trouble) -> bool {
    match trouble {
        Trouble::NoLeader => case.leader().is_none(),
        Trouble::LeaderAway => case.leader().is_some_and(|id| !case.serves(id)),
        Trouble::TooFew(size, minimum) => {
            (size, minimum) == (case.isr().len() as i64, case.value(&case.own.min_insync_replicas))
                && size < minimum
        }
        Trouble::Outage => is_out(case),
    }
}

fn stands(case: Case, id: NodeId, standing: Standing) -> bool {
    let (state, serves) = (case.state().unwrap(), case.serves(id));
    let (leads, is_in_isr) = (state.leader == Some(id), state.isr.contains(&id));
    match standing {
        Standing::LeaderAway => leads && !serves,
        Standing::OldLeader => !leads && case.probe(|probe| probe.acts_as_leader(id, case.id())),
        Standing::Awaited => is_in_isr && !serves,
        Standing::Eligible => state.elr.contains(&id),
        Standing::Down => case.process(id) == Process::Down,
        Standing::Paused => case.process(id) == Process::Paused,
        Standing::Starting => case.process(id) == Process::Starting,
        Standing::Adding => state.adding_replicas.contains(&id),
        Standing::Out => !is_in_isr,
        Standing::Leader => leads && serves,
        Standing::Removing => state.removing_replicas.contains(&id),
        Standing::InSync => is_in_isr && serves,
    }
}

#[expect(clippy::too_many_lines, reason = "a flat match over all claims")]
pub(crate) fn of_partitions(case: Case, ids: &[PartitionId], value: &OfPartitions) -> bool {
    let each = |case: Case<'_>, holds: &dyn Fn(Case) -> bool| {
        ids.iter().map(|id| case.of(*id)).filter(|it| it.state().is_some() && holds(*it)).count()
    };
    let existing = each(case, &|_| true);
    // With ZooKeeper, a broker can lead before it has finished starting.
    let leads_early = |it: Case| {
        it.leader().is_some_and(|id| {
            it.process(id) == Process::Starting && it.probe(|now| now.acts_as_leader(id, it.id()))
        })
    };
    let can_write = |it: Case| (it.has_working_leader() || leads_early(it)) && !refuses(it);
    match *value {
        OfPartitions::Replicas(all) => {
            each(case, &|it| it.state().unwrap().replicas.len() == all) == existing
        }
        OfPartitions::Registered { leader, ref isr } => {
            each(case, &|it| it.leader() == Some(leader) && it.state().unwrap().isr == *isr) == 1
        }
        OfPartitions::SmallestIsr { size, is_short } => {
            each(case, &|it| it.isr().len() < size) == 0
                && (existing == 0 || each(case, &|it| it.isr().len() == size) > 0)
                && (!is_short || each(case, &|it| it.isr().len() == size && it.is_short()) > 0)
        }
        OfPartitions::Troubled(trouble, alike) => each(case, &|it| has(it, trouble)) >= alike,
        OfPartitions::Lost(records) => {
            let by =
                |time| ids.iter().map(|id| lost_by(case.at(time), Some(*id), None).1).sum::<u64>();
            (1..=by(case.span.1)).contains(&records)
        }
        OfPartitions::Owners(ref members, is_away) => {
            let read = case.run.history().groups.iter().flat_map(|group| &group.partitions);
            let here = read.filter(|own| ids.contains(&own.partition));
            let owners = here.filter_map(|own| own.owners.iter().rfind(|it| it.0 <= case.time)?.1);
            let all_serve =
                members.iter().all(|it| case.serves(case.run.consumer_node((*it).into())));
            BTreeSet::from_iter(owners).iter().eq(members) && is_away != all_serve
        }
        OfPartitions::Led(ref brokers, led) => case.always(|now| {
            each(now, &|it| it.leader().is_some_and(|id| brokers.contains(&id))) == led
        }),
        OfPartitions::Cell { ref brokers, standing, alike, outside, all } => {
            let has = |it: Case, id| {
                it.state().is_some_and(|it| it.replicas.contains(&id) || it.elr.contains(&id))
            };
            let count = |holds: &dyn Fn(Case, NodeId) -> bool| {
                brokers
                    .iter()
                    .map(|id| each(case, &|it| has(it, *id) && holds(it, *id)))
                    .sum::<usize>()
            };
            let standing_so = count(&|it, id| stands(it, id, standing));
            // "Leads 2, follows 3" says what the others do too.
            let leads = matches!(standing, Standing::Leader | Standing::LeaderAway);
            let leading = count(&|it, id| it.leader() == Some(id));
            count(&|_, _| true) == all
                && count(&|it, id| !it.isr().contains(&id)) == outside
                && standing_so >= alike
                && (!leads || brokers.len() > 1 || leading == alike)
        }
        OfPartitions::TakeWrites(some) => {
            let case = case.at(case.time.min(Time(case.run.now().0 - 1)));
            let stuck = |it: Case| &case.ledger.partitions[usize::from(it.id().0)].stuck;
            let is_stuck =
                |it: Case| stuck(it).iter().any(|(from, to)| (*from..*to).contains(&it.time));
            let least = each(case, &|it| can_write(it) && !is_out(it) && !is_stuck(it));
            (least..=each(case, &can_write)).contains(&some)
        }
        OfPartitions::NoWrites(some, length) => {
            let stops = |id: &PartitionId| super::harms::stops(case.of(*id));
            let (mut outages, (from, to)) = (ids.iter().flat_map(stops), case.span);
            let stopped =
                ids.iter().filter(|id| stops(id).iter().any(|it| it.0 < to && from < it.1));
            let is_zoomed = from.0 == case.run.now().0 / 4 || to.0 == case.run.now().0 * 3 / 4;
            outages.any(|it| it.1.since(it.0) == length && (is_zoomed || it.0 < to && from < it.1))
                && (stopped.clone().count() == some || is_zoomed && stopped.count() < some)
        }
        OfPartitions::RefuseWrites(some) => case.always(|now| each(now, &refuses) == some),
        OfPartitions::AllTakeWrites => case.always(|now| each(now, &|it| !can_write(it)) == 0),
        OfPartitions::Health(health) => case.always(|now| has_health(now, ids, health)),
        OfPartitions::Summary([lost, ..], ref times) => {
            let end = case.at(case.run.now());
            ids.iter().map(|id| lost_by(end, Some(*id), None).1).sum::<u64>() == lost
                && times.iter().all(|(health, time)| {
                    *health != Health::NoLeader || is_leaderless_for(case, ids, *time)
                })
        }
    }
}

fn has_health(case: Case, ids: &[PartitionId], health: Health) -> bool {
    let mut all = ids.iter().map(|id| case.of(*id)).filter(|it| it.state().is_some());
    let is_reduced = |it: Case| it.isr().len() < it.state().unwrap().replicas.len();
    let stalled = |it: Case| &case.ledger.partitions[usize::from(it.id().0)].stalled;
    let is_stalled =
        |it: Case| stalled(it).iter().any(|(from, to)| (*from..=*to).contains(&it.time));
    match health {
        Health::NoLeader => all.any(|it| !it.has_working_leader()),
        Health::Stalled => all.any(is_stalled),
        Health::ProducerWaits => all.any(|it| is_out(it) || is_stalled(it)),
        Health::IsrReduced => all.any(is_reduced),
        Health::Well => all.all(|it| it.has_working_leader() && !is_reduced(it)),
    }
}

fn is_leaderless_for(case: Case, ids: &[PartitionId], time: Micros) -> bool {
    let each =
        ids.iter().map(|id| total(&case.ledger.partitions[usize::from(id.0)].no_working_leader));
    time <= Micros(each.map(|it| it.0).sum()) + DELAY
}
