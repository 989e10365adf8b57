//! What a chart's nodes have around them: volumes, ZooKeeper, other controllers, and their updates.

use super::{Chart, Values, of_any_group};
use crate::deployment::Tool;
use crate::formats::{kubernetes, server};
use crate::note::Problem;
use crate::reader::Reader;
use crate::setup::{Metadata, Roles};
use crate::syntax::{Entry, below};

/// The values that replace the chart's own list of controllers.
const QUORUMS: [&str; 2] = ["kraft.controllerQuorumVoters", "controller.quorumBootstrapServers"];

impl Values {
    /// What the keys of each StatefulSet's values start with.
    fn groups(&self) -> &'static [&'static str] {
        if self.chart <= Chart::Until23 { &[""] } else { &["controller.", "broker."] }
    }

    pub(super) fn note_storage(&self, reader: &mut Reader) {
        let has_only_controllers = self.flag("controller.controllerOnly", false).value;
        let mut noted = Vec::new();
        for group in self.groups() {
            let problem = Problem::ephemeral(*group != "controller." || !has_only_controllers);
            let enabled = self.get(&format!("{group}persistence.enabled"));
            if let Some(entry) =
                enabled.filter(|it| it.value == "false" && !noted.contains(&problem))
            {
                noted.push(problem.clone());
                reader.note(entry.place, problem);
            }
        }
    }

    /// What keeps an upgrade from some of the pods.
    pub(super) fn hold(&self) -> Option<Tool> {
        let strategy = |group| below(&self.entries, &format!("{group}updateStrategy."));
        let mut all = self.groups().iter().map(strategy);
        all.find_map(|it| kubernetes::hold_of_strategy(&it)).map(Tool::Held)
    }

    /// Records a list with more controllers than the chart runs.
    pub(super) fn count_controllers(&self, reader: &mut Reader) {
        let own = reader.nodes.values().filter(|it| it.roles.value != Roles::Broker).count();
        let is_kraft = reader.metadata.is_some_and(|it| it.value == Metadata::KRaft);
        for name in QUORUMS.into_iter().filter(|_| is_kraft) {
            if let Some(list) = self.get(name).filter(|it| server::list(&it.value).count() > own) {
                reader.named.outside = Some((name, list.place));
            }
        }
    }

    /// The chart's version may be a guess, so the keys of every version count.
    pub(super) fn keeps_data(&self) -> bool {
        let mount = self.entries.iter().rfind(|it| it.key.ends_with("persistence.mountPath"));
        let mount = mount.map_or("/bitnami/kafka", |it| &it.value);
        let keeps = |Entry { key, value, .. }: &Entry| {
            match of_any_group(key) {
                "persistence.enabled" => value == "true",
                // A whole file of settings without `log.dirs` has Kafka's folder in `/tmp`.
                "config" | "logsDirs" | "KAFKA_CFG_LOG_DIRS" => value.contains(mount),
                _ => {
                    !key.contains("log.dir") && !value.contains("log.dir") || value.contains(mount)
                }
            }
        };
        // A later value replaces an earlier one.
        self.entries.iter().all(|it| keeps(it) || self.get(&it.key).is_none_or(keeps))
            && self.variables("extraEnvVars").iter().all(keeps)
    }

    /// The chart's own ZooKeeper has one server by default.
    pub(super) fn count_zookeepers(&self, reader: &mut Reader) {
        let is_own = self.flag("zookeeper.enabled", self.chart == Chart::Until21).value;
        let count = self.get("zookeeper.replicaCount");
        let is_few = count.is_none_or(|count| ["1", "2"].contains(&&*count.value));
        let line = count.or(self.get("zookeeper.enabled")).or(self.entries.first());
        if let Some(line) = line.filter(|_| is_own && is_few) {
            reader.note_zookeeper(line.place);
        }
        let is_external =
            |it: &&Entry| it.key.starts_with("externalZookeeper.servers") && !it.value.is_empty();
        let uses_it = !is_own && reader.metadata.is_some_and(|it| it.value == Metadata::ZooKeeper);
        if let Some(entry) = self.entries.iter().rfind(is_external).filter(|_| uses_it) {
            reader.named.outside = Some(("externalZookeeper.servers", entry.place));
        }
    }
}
