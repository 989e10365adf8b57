//! Where a known difference from a real cluster can have turned the verdict on this run.

use super::Notice;
use highwater_protocol::{Micros, NodeId, Time, order};
use highwater_sim::ledger::Ledger;
use highwater_sim::schedule::Endpoint;
use highwater_sim::{Action, PartitionHistory, Run, TraceEvent, WorldEvent};

/// Linux writes dirty pages back after this time (`vm.dirty_expire_centisecs`).
const WRITEBACK: Micros = Micros::from_secs(30);
/// A real broker needs several seconds to check so many bytes after a crash.
const LARGE_LOGS: u64 = 500_000_000;
/// A transaction or a rebalance takes about four writes, which then add up to an outage.
const SLOW_WRITE: Micros = Micros::from_millis(250);

/// A power loss took lost records that a real machine would have written back by then.
pub(super) fn old_pages(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let is_power_loss = |time: Time| {
        let mut all = run.schedule().actions.iter();
        all.any(|timed| timed.at == time && matches!(timed.action, Action::PowerLoss(_)))
    };
    let mut lost = ledger.producers.iter().flat_map(|own| &own.runs).filter(|it| it.is_lost());
    let has_old = lost.any(|records| {
        let cuts = records.loss.iter().flat_map(|loss| &loss.cuts);
        cuts.filter_map(|cut| run.trace().get(*cut)).any(|fact| {
            matches!(fact.event, TraceEvent::World(WorldEvent::PowerLost { .. }))
                && records.answered.is_some_and(|(first, _)| fact.time.since(first) > WRITEBACK)
                && is_power_loss(fact.time)
        })
    });
    has_old.then_some(Notice::OldPages)
}

/// A client had an outage, and two brokers copy from each other while some link is narrow. The
/// fetch requests of one then wait behind its responses to the other.
pub(super) fn shared_link(run: &Run, ledger: &Ledger) -> Option<Notice> {
    let environment = &run.schedule().environment;
    let is_node = |end| matches!(end, Endpoint::Node(_) | Endpoint::Rack(_) | Endpoint::Everyone);
    let mut links =
        environment.links.iter().filter(|it| is_node(it.link.from) && is_node(it.link.to));
    environment.bandwidth.or_else(|| links.find_map(|it| it.bandwidth))?;
    let states = run.history().partitions.iter().filter_map(|own| own.changes.first());
    let copies = order::distinct(states.flat_map(|(.., change)| {
        let state = &change.registration;
        state.replicas.iter().filter_map(|follower| Some((state.leader?, *follower)))
    }));
    copies.iter().find(|&&(from, to)| from != to && copies.contains(&(to, from)))?;
    let mut outages = (ledger.producers.iter().map(|own| &own.outages))
        .chain(ledger.consumers.iter().map(|own| &own.outages))
        .chain(ledger.groups.iter().map(|own| &own.outages));
    outages.any(|own| !own.is_empty()).then_some(Notice::SharedLink)
}

/// A broker with large logs started after a crash, and the script gives recovery no time.
pub(super) fn instant_recovery(run: &Run) -> Option<Notice> {
    let (schedule, history) = (run.schedule(), run.history());
    let bytes = |broker: NodeId, time: Time| {
        let each = history.partitions.iter().filter_map(|own| {
            let writers = schedule.producers.iter().filter(|it| it.topic == own.topic.0);
            let size = writers.map(|it| it.config.record_size).min()?;
            Some(own.replica(broker)?.log_end_offset.at(time)?.unsigned_abs() * u64::from(size))
        });
        each.sum::<u64>()
    };
    history.actions.iter().find_map(|&(time, index, _)| {
        let Action::Start(broker) = schedule.actions[index as usize].action else { return None };
        let is_it = schedule.broker(broker)?.config.log_recovery_rate == 0
            && !history.was_asked_to_stop(schedule, broker, time)
            && bytes(broker, time) >= LARGE_LOGS;
        is_it.then_some(Notice::InstantRecovery { broker })
    })
}

/// A broker with a slow disk was a coordinator. A real one also waits for the writes that no
/// request asks for, and can write for several requests at once.
pub(super) fn slow_coordinator(run: &Run) -> Option<Notice> {
    let (schedule, history) = (run.schedule(), run.history());
    let groups = history.groups.iter().map(|own| own.offsets_partition);
    let used = groups.chain(history.transactions.iter().map(|own| own.partition)).flatten();
    let terms = used.filter_map(|id| history.partition(id));
    let terms = terms.flat_map(|own| own.leaderships(history.now));
    let mut changes = history.actions.iter().filter_map(|&(time, index, _)| {
        let Action::SlowDisk(broker, write) = schedule.actions[index as usize].action else {
            return None;
        };
        Some((time, broker, write))
    });
    while let Some((from, broker, write)) = changes.next() {
        let until = changes.clone().find(|it| it.1 == broker).map_or(history.now, |it| it.0);
        let mut own = terms.clone().filter(|(_, leader)| *leader == Some(broker));
        if write >= SLOW_WRITE && own.any(|((began, ended), _)| began < until && from < ended) {
            return Some(Notice::SlowCoordinator { broker });
        }
    }
    None
}

/// A script's clients create no topic on demand.
pub(super) fn deleted(run: &Run) -> Option<Notice> {
    used_topic(run, |own| own.deleted_at().is_some()).map(|topic| Notice::Deleted { topic })
}

/// They keep the partitions that exist from the start.
pub(super) fn grown(run: &Run) -> Option<Notice> {
    let is_added = |own: &PartitionHistory| own.changes.first().is_some_and(|it| it.0 > Time::ZERO);
    used_topic(run, is_added).map(|topic| Notice::Grown { topic })
}

/// The first topic that has a client and such a partition.
fn used_topic(run: &Run, is_such: fn(&PartitionHistory) -> bool) -> Option<String> {
    let schedule = run.schedule();
    let mut such = run.history().partitions.iter().filter(|own| is_such(own));
    let used = such.find(|own| {
        schedule.producers.iter().any(|spec| spec.topic == own.topic.0)
            || schedule.consumers.iter().any(|spec| spec.topic == own.topic.0)
    })?;
    Some(schedule.topic_name(used.topic).to_owned())
}
