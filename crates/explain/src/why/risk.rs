//! Why acknowledged records are neither safe nor lost.

use super::loss::appended;
use super::{Because, Reason, Subject, What, Why};
use highwater_protocol::NodeId;

impl Why<'_> {
    pub(super) fn risk(&self, subject: &Subject) -> Vec<Reason> {
        let What::AtRisk { producer, first, .. } = subject.what else { return Vec::new() };
        let Some(records) = self.records_at_risk(producer, first) else { return Vec::new() };
        let Some(last) = records.last() else { return Vec::new() };
        let Some(risk) = &last.risk else { return Vec::new() };
        let (now, faults) = (self.run.now(), &self.reading.faults);
        let mut reasons: Vec<Reason> = appended(records.runs()).into_iter().collect();
        reasons.extend(self.acknowledgement(records, producer));
        let leader = subject.partition.and_then(|id| self.registration(id, now)?.leader);
        let replicas = risk.holders.iter().chain(&risk.lacking).copied().chain(leader);
        let failed = replicas.filter_map(|replica: NodeId| self.out_of_service(replica, now));
        reasons.extend(failed.map(Reason::from));
        if risk.holders.is_empty() {
            let cut = leader.and_then(|leader| faults.between(producer, leader, (now, now)));
            reasons.extend(cut.map(Reason::from));
            // Without a controller, nothing says that the broker they go to will stay the leader.
            reasons.extend(self.failed_controllers(now).into_iter().map(Reason::from));
        }
        reasons.push(Reason::new(Because::DependsOn(risk.clone())));
        reasons
    }
}
