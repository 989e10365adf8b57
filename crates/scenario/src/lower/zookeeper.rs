//! The simulated ZooKeeper can't manage a real program's topics, so a controller takes its place.

use super::settings::Read;
use super::{Lowering, Plan, apply};
use crate::generation;
use highwater_protocol::Micros;
use highwater_protocol::config::Features;

const CONNECT: &str = "zookeeper.connect";

/// Whether the script has ZooKeeper, and its plan has a controller of Kafka 4.0.
pub fn replaces_zookeeper(plan: &Plan) -> bool {
    let Plan { schedule, .. } = plan;
    schedule.features.kraft
        && schedule.environment.omitted.not_simulated.iter().any(|it| it == CONNECT)
}

impl Lowering<'_> {
    /// This comes last, so the script is read with its own release's settings and defaults, and
    /// ZooKeeper's faults happen to the controller. `switches` are those of its `feature` lines.
    pub(super) fn replace_zookeeper(&mut self, switches: &[Read]) {
        let (own, Ok(newer)) = (self.features, generation::find("4.0")) else { return };
        if own.kraft {
            return;
        }
        // Programs feel these rules, and they don't depend on who keeps the metadata.
        self.features = Features {
            high_watermark_frozen_below_min_isr: own.high_watermark_frozen_below_min_isr,
            min_isr_capped_by_replicas: own.min_isr_capped_by_replicas,
            errors_name_the_leader: own.errors_name_the_leader,
            new_group_coordinator: own.new_group_coordinator,
            offsets_topic_needs_its_replicas: own.offsets_topic_needs_its_replicas,
            transactions_bump_epochs: own.transactions_bump_epochs,
            ..newer.features()
        };
        for read in switches.iter().filter(|read| read.key.name != "kraft") {
            apply::feature(&mut self.features, read);
        }
        // A client of ZooKeeper sends a heartbeat after a third of its session.
        let sessions = self.brokers.iter().map(|it| it.config.zookeeper_session_timeout_ms);
        let session = sessions.max().unwrap_or_default();
        self.controller_config.broker_session_timeout_ms = session;
        for broker in &mut self.brokers {
            let interval = &mut broker.config.broker_heartbeat_interval_ms;
            *interval = Micros(interval.0.min(session.0 / 3));
        }
        self.note_not_simulated(CONNECT);
    }
}
