//! The edits that a patch may make, by the tool that deploys them. Every other change is a step.
//!
//! `docs/reference/setup-files.md` has the same list. Add a row only after reading what the tool
//! does with the edit, and name the place.

use crate::setup::{MIN_ISR, UNCLEAN};
use highwater_words::DrillTexts;
use std::collections::BTreeSet;

/// A topic's number of replicas has no setting, so these stand for the two ways to change it.
const MORE_REPLICAS: &str = "more replicas";
const FEWER_REPLICAS: &str = "fewer replicas";

pub(crate) const OF_NODES: &[&str] = &[
    "default.replication.factor",
    "offsets.topic.replication.factor",
    "transaction.state.log.replication.factor",
    "transaction.state.log.min.isr",
    MIN_ISR,
    UNCLEAN,
];
const OF_TOPICS: &[&str] = &[MIN_ISR, UNCLEAN];
const REPLICAS: &[&str] = &[MORE_REPLICAS, FEWER_REPLICAS];

/// The safe edits. A producer's `acks` is safe too, on the evidence that `drill::rollout` asks for.
const SAFE: &[(Tool, &[&str])] = &[
    // A node reads the file when it restarts: "Updating Broker Configs" in Kafka's manual.
    (Tool::Properties, OF_NODES),
    // Recreates the changed containers, "preserving mounted volumes": the manual of
    // `docker compose up`.
    (Tool::Compose, OF_NODES),
    // Recreates one pod at a time, with its claims: "Update Strategies" in Kubernetes' manual.
    (Tool::StatefulSet, OF_NODES),
    // The same for Bitnami's StatefulSets, which have claims with `persistence.enabled`: the
    // chart's `statefulset.yaml` files.
    (Tool::Chart, OF_NODES),
    // Reconfigures a running node, or restarts its pod: Strimzi's `KafkaRoller`.
    (Tool::Strimzi, OF_NODES),
    // Adds a revision, and the cluster is updated in place: `configuration.go` and `cluster.go` in
    // Terraform's provider for AWS, and "Update requires" for `AWS::MSK::Configuration`.
    (Tool::Msk, OF_NODES),
    // Leaves an existing topic as it is: Kafka's `TopicCommand` and `TopicAdmin`, wurstmeister's
    // `create-topics.sh`, the chart's `provisioning/job.yaml`, Schema Registry's `KafkaStore`, and
    // Spring Cloud Stream's `KafkaTopicProvisioner`.
    (Tool::Creator, REPLICAS),
    (Tool::Creator, OF_TOPICS),
    (Tool::Application, REPLICAS),
    (Tool::Application, OF_TOPICS),
    // Alters the topic's settings in place: `KafkaHandler` in Strimzi's Topic Operator.
    (Tool::StrimziTopic, OF_TOPICS),
    // The same: `Update` in `internal/service/kafka/topic.go` of the provider for AWS.
    (Tool::MskTopic, OF_TOPICS),
    // The same: `topicUpdate` in Mongey's `resource_kafka_topic.go`.
    (Tool::TerraformTopic, OF_TOPICS),
    (Tool::ReassigningTopic, OF_TOPICS),
    // Reassigns the partitions: `topicUpdate` and `customDiff` in that file.
    (Tool::ReassigningTopic, &[MORE_REPLICAS]),
    // Each run of a script starts a new cluster.
    (Tool::Script, OF_NODES),
    (Tool::Script, REPLICAS),
];

/// What puts the settings of a node or a topic into effect. Those that can do most harm come first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Tool {
    /// Any that replaces containers, if the files don't show their data on a persistent volume.
    WithoutVolume,
    /// Amazon MSK, if the cluster stays on one revision of its configuration: an edit adds one.
    PinnedRevision(Option<u32>),
    /// Terraform's `aws_msk_topic`.
    MskTopic,
    /// Terraform's `kafka_topic`.
    TerraformTopic,
    /// The same with Mongey's provider since 0.3, and Kafka since 2.4.
    ReassigningTopic,
    StrimziTopic,
    /// Any that this word of the files tells not to apply an edit.
    Held(&'static str),
    Unknown,
    /// A command that creates a topic unless it exists.
    Creator,
    /// A program that does so for its own use.
    Application,
    Properties,
    Compose,
    StatefulSet,
    Chart,
    Strimzi,
    Msk,
    Script,
}

/// How some settings reach the cluster.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Deployment {
    pub tools: BTreeSet<Tool>,
    /// A hash of the definition of each container that must not be replaced.
    pub fragile: Vec<u64>,
}

/// What a change can do that no patch makes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Risk {
    Of(Tool),
    /// `acks=all` may stop the writes to an existing topic.
    Acks,
    /// It lowers a replication factor or a minimum, or allows more risk.
    Weaker,
}

pub(crate) fn replicas(old: usize, new: usize) -> &'static str {
    if new > old { MORE_REPLICAS } else { FEWER_REPLICAS }
}

fn pin(revision: Option<u32>) -> String {
    revision.map_or("revision".to_owned(), |number| format!("revision = {number}"))
}

impl Tool {
    /// The words of the files that let the cluster differ from them.
    pub(crate) fn hold(self) -> Option<String> {
        match self {
            Tool::PinnedRevision(number) => Some(pin(number)),
            Tool::Held(name) => Some(name.to_owned()),
            _ => None,
        }
    }

    /// What a pass takes for granted, if this tool lets the cluster differ from the files.
    pub(crate) fn assumption(self, t: &DrillTexts) -> Option<String> {
        match self {
            Tool::PinnedRevision(number) => Some(t.assumes_revision(&pin(number))),
            Tool::Held(name) => Some(t.assumes_applied(name)),
            _ => None,
        }
    }
}

impl Deployment {
    /// `None` if the list has this edit for each of the tools.
    pub(crate) fn risk(&self, setting: &str) -> Option<Risk> {
        let is_listed = |tool| SAFE.iter().any(|(own, all)| *own == tool && all.contains(&setting));
        let unlisted = self.tools.iter().copied().find(|tool| !is_listed(*tool));
        unlisted.or(self.tools.is_empty().then_some(Tool::Unknown)).map(Risk::Of)
    }

    /// Whether a tool compares an existing topic's replicas with those in the file.
    pub(crate) fn manages_replicas(&self) -> bool {
        use Tool::{MskTopic, ReassigningTopic, StrimziTopic, TerraformTopic};
        let managers = [MskTopic, TerraformTopic, ReassigningTopic, StrimziTopic];
        managers.iter().any(|tool| self.tools.contains(tool))
    }
}

impl Risk {
    /// The message of a change, with this risk before it.
    pub(crate) fn before(self, change: &str, t: &DrillTexts) -> String {
        match self {
            Risk::Of(Tool::WithoutVolume) => t.risk_volume(change),
            Risk::Of(Tool::MskTopic) => t.risk_msk_topic(change),
            Risk::Of(Tool::TerraformTopic) => t.risk_terraform_topic(change),
            Risk::Of(Tool::StrimziTopic) => t.risk_strimzi_topic(change),
            Risk::Of(Tool::PinnedRevision(number)) => t.risk_revision(&pin(number), change),
            Risk::Of(Tool::Held(name)) => t.risk_held(name, change),
            Risk::Of(_) => t.risk_unknown(change),
            Risk::Weaker => t.risk_weaker(change),
            Risk::Acks => t.risk_acks(change),
        }
    }
}
