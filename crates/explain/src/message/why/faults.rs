//! What happened to nodes and links, in words.

use super::Sentences;
use crate::figures::{count, duration, short_instant};
use crate::why::{Fault, FaultKind};
use highwater_protocol::NodeId;

impl Sentences {
    /// Whom faults that are alike happened to, how many those are, and the racks that they belong
    /// to if more than these nodes was hit.
    fn targets(&self, similar: &[Fault]) -> (String, usize, Option<String>) {
        let links = similar.iter().filter_map(|fault| match fault.kind {
            FaultKind::Cut(link) | FaultKind::Slowed(link, _) => Some(link),
            _ => None,
        });
        let nodes: Vec<NodeId> = similar.iter().filter_map(|fault| fault.kind.node()).collect();
        let racks = self.names.racks_hit(similar[0].action, &nodes).unwrap_or_default();
        let in_racks: usize = racks.iter().map(|rack| rack.nodes.len()).sum();
        let (names, many) = match nodes.len() {
            0 => (self.names.links(&links.collect::<Vec<_>>()), similar.len()),
            all if all == in_racks => (self.names.whole_racks(&racks), racks.len()),
            _ => (self.names.nodes(&nodes), similar.len()),
        };
        (names, many, (in_racks > nodes.len()).then(|| self.names.whole_racks(&racks)))
    }

    /// `restart` of a client or a controller takes it down, and starts it at the same instant.
    fn is_restart(&self, similar: &[Fault]) -> bool {
        let is_broker = |node| self.names.log_dirs.iter().any(|(broker, _)| *broker == node);
        similar.iter().all(|it| it.until == Some(it.time) && !it.kind.node().is_some_and(is_broker))
    }

    /// Faults that are alike, without their time: `brokers 2 and 3 were paused`.
    pub(in crate::message) fn happened(&self, similar: &[Fault]) -> String {
        let t = highwater_words::step(self.lang());
        let (who, many, racks) = self.targets(similar);
        let (who, many) = (&who, &count(many));
        let said = match similar[0].told() {
            FaultKind::Crashed(_) if self.is_restart(similar) => t.killed(who),
            FaultKind::Stopped(_) if self.is_restart(similar) => t.restarted(who),
            FaultKind::Crashed(_) => t.crashed(who),
            FaultKind::LostPower(_) => t.lost_power(who),
            FaultKind::Stopped(_) => t.shut_down(who),
            FaultKind::Restarted(_) => t.restarted(who),
            FaultKind::Wiped(_) => t.wiped(who),
            FaultKind::LostTail(_) => t.lost_tail(who),
            FaultKind::LogDirFailed(_) => t.log_dir_failed(who),
            FaultKind::DiskFilled(_) => t.disk_filled(who),
            FaultKind::Paused(_) => t.paused(who, many),
            FaultKind::Cut(_) => t.cut(who, many),
            FaultKind::Slowed(_, latency) => t.slowed(who, &duration(latency), many),
            FaultKind::SlowDisk(_, latency) => t.slow_disk(who, &duration(latency), many),
            FaultKind::SlowBroker(_, factor) => t.slow_broker(who, &count(factor), many),
            FaultKind::SlowConsumer(_, each) => t.slow_consumer(who, &duration(each)),
        };
        racks.map_or_else(|| said.clone(), |racks| self.texts().with_rack(&said, &racks))
    }

    /// The same with their time: `brokers 2 and 3 were paused from 5 s to 7 s`.
    pub(in crate::message) fn faults(&self, similar: &[Fault]) -> String {
        let t = highwater_words::step(self.lang());
        let Fault { time, until, kind, .. } = similar[0];
        let (said, time) = (&self.happened(similar), &short_instant(time));
        match until {
            _ if !kind.lasts() => t.at(said, time),
            Some(until) => t.from_to(said, time, &short_instant(until)),
            None => t.since(said, time),
        }
    }
}
