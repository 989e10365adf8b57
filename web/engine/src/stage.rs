//! What each broker is to a partition at one instant. Nothing here knows the browser.

mod status;

pub(crate) use status::Status;

use highwater_protocol::PartitionId;
use highwater_protocol::broker::ReplicaView;
use highwater_sim::view::BrokerView;
use highwater_sim::{ClusterView, History, Process, ReplicaState, Role};

/// Ascending by the brokers' ids.
pub(crate) fn statuses(
    view: &ClusterView,
    history: &History,
    partition: PartitionId,
) -> Vec<Status> {
    let read = highwater_chart::readout(history, partition, view.time);
    let status = |broker: &BrokerView| {
        let own = read.iter().flat_map(|read| &read.replicas).find(|it| it.broker == broker.broker);
        let (process, role) = (broker.process, Role::Unassigned);
        let none = ReplicaState { process, fenced: false, offline: false, role };
        let state = own.and_then(|own| own.state).unwrap_or(none);
        let believes =
            log_of(broker, partition).filter(|log| log.is_leader).map(|log| log.leader_epoch);
        match is_offline(broker, partition) && state.role != Role::Unassigned {
            true => Status::Offline,
            false => Status::new(state, own.and_then(|own| own.band), believes),
        }
    };
    view.brokers.iter().map(status).collect()
}

/// Whether a process runs without its replica, since the disk of a log directory has failed.
fn is_offline(broker: &BrokerView, partition: PartitionId) -> bool {
    let runs = matches!(broker.process, Process::Running | Process::Stopping);
    let failed = || broker.log_dirs.iter().any(|dir| dir.failed);
    let is_without = || log_of(broker, partition).is_none();
    runs && (broker.offline.contains(&partition) || (failed() && is_without()))
}

pub(crate) fn log_of(broker: &BrokerView, partition: PartitionId) -> Option<&ReplicaView> {
    broker.replicas.iter().find(|replica| replica.partition == partition)
}
