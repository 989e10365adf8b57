//! A scenario as the recorded release of Kafka understood it.

use crate::case::{Case, Scenario};
use highwater_scenario::{generation, keys};

impl Case {
    /// The release of Kafka that was recorded, such as `3.9.2`, if the recording names it.
    pub fn kafka_version(&self) -> Option<&str> {
        self.expected["kafka_version"].as_str()
    }
}

/// The scenario without the settings that its release doesn't have. Kafka's nodes and clients
/// ignore those, so one scenario can be recorded on many releases.
pub(crate) fn scenario(case: &Case) -> Scenario {
    let mut scenario = case.scenario.clone();
    // An unknown release is refused with its line of the script.
    let Some(Ok(release)) = case.kafka_version().map(generation::find) else { return scenario };
    let has = |name: &str| keys::find(name).is_none_or(|key| release.has(key));
    let Scenario { cluster, producers, consumers, members, .. } = &mut scenario;
    let clients = [producers, consumers, members].into_iter().flat_map(|all| all.values_mut());
    // Other libraries don't come with a release.
    let java = clients.filter(|config| config.get("client").is_none_or(|name| name == "java"));
    for config in java.chain([&mut cluster.node_config]) {
        config.retain(|name, _| has(name));
    }
    cluster.features.retain(|name, level| *level != 0 || has(name));
    scenario
}
