//! The format of a case: `scenario.json` and `expected.json`.

use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use std::fmt;
use std::path::Path;

/// A scenario and what a real cluster made of it.
#[derive(Clone, Debug)]
pub struct Case {
    /// The scenario's id.
    pub id: String,
    /// Its title, for people.
    pub title: String,
    /// What was played.
    pub scenario: Scenario,
    /// What was recorded: `expected.json`. A section that was not recorded is absent.
    pub expected: Value,
    /// Values that differed between the recorded runs: JSON path, and one value a run.
    pub unstable: Vec<(String, Vec<Value>)>,
}

/// Why a case cannot be read or played.
#[derive(Clone, Debug)]
pub struct CaseError(pub String);

/// What is read of a case, or why it cannot be.
pub(crate) type Result<T, E = CaseError> = std::result::Result<T, E>;

impl fmt::Display for CaseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for CaseError {}

/// `scenario.json`.
#[derive(Clone, Debug, Deserialize)]
pub struct Scenario {
    /// Version of the format.
    #[serde(default = "version")]
    pub format: u32,
    /// Its name; the folder's if it has none.
    #[serde(default)]
    pub id: String,
    /// The recorder's description.
    #[serde(default)]
    pub title: String,
    /// The cluster.
    pub cluster: Cluster,
    /// Topics that exist at time 0.
    #[serde(default)]
    pub topics: Vec<Topic>,
    /// Producers by name, with Kafka's settings.
    #[serde(default)]
    pub producers: BTreeMap<String, Map<String, Value>>,
    /// Consumers by name, with Kafka's settings.
    #[serde(default)]
    pub consumers: BTreeMap<String, Map<String, Value>>,
    /// Members of groups by name, with their settings as a script writes them.
    #[serde(default)]
    pub members: BTreeMap<String, Map<String, Value>>,
    /// What happens, in order of time.
    #[serde(default)]
    pub steps: Vec<Step>,
    /// What only the recorder needs, and what it left out.
    #[serde(default)]
    pub recorder: RecorderNotes,
}

/// What a scenario says to the recorder.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub struct RecorderNotes {
    /// Brokers that are not started before a step does.
    pub start_later: Vec<u16>,
    /// Producers that are not there before their first record.
    pub open_late: Vec<String>,
    /// Producers whose connections are recorded.
    pub watch: Vec<String>,
    /// Whether the final logs tell how many records each batch has.
    pub batches: bool,
}

fn version() -> u32 {
    1
}

fn one_controller() -> Vec<u16> {
    vec![100]
}

/// The cluster of a scenario.
#[derive(Clone, Debug, Deserialize)]
pub struct Cluster {
    /// Broker ids.
    pub brokers: Vec<u16>,
    /// Names of every broker's log directories; without any there is one, which cannot fail alone.
    #[serde(default)]
    pub log_dirs: Vec<String>,
    /// The name of the directory that holds a broker's metadata log, if it is not the first.
    pub metadata_log_dir: Option<String>,
    /// The bytes that a broker reads in a second when it recovers its logs.
    pub disk_read_rate: Option<u64>,
    /// Controller ids.
    #[serde(default = "one_controller")]
    pub controllers: Vec<u16>,
    /// The settings of ZooKeeper, if it takes the place of the controllers.
    pub zookeeper: Option<Map<String, Value>>,
    /// Feature levels.
    #[serde(default)]
    pub features: BTreeMap<String, i64>,
    /// Settings of every node.
    #[serde(default)]
    pub node_config: Map<String, Value>,
}

/// A topic of a scenario.
#[derive(Clone, Debug, Deserialize)]
pub struct Topic {
    /// Its name.
    pub name: String,
    /// Replicas of each partition.
    pub assignment: Option<Vec<Vec<u16>>>,
    /// Number of partitions, where Kafka places the replicas.
    pub partitions: Option<u16>,
    /// Replicas a partition, where Kafka places them.
    pub replication_factor: Option<u16>,
    /// Settings of the topic.
    #[serde(default)]
    pub config: Map<String, Value>,
}

/// One step of a scenario.
#[derive(Clone, Debug, Deserialize)]
pub struct Step {
    /// When, in milliseconds.
    pub at_ms: u64,
    /// What, and its arguments.
    #[serde(flatten)]
    pub action: StepAction,
}

/// Records that are sent in one go.
#[derive(Clone, Debug, Deserialize)]
pub struct Produce {
    pub producer: String,
    pub topic: String,
    /// Without it the keys decide, or else it is 0.
    pub partition: Option<u16>,
    pub count: u32,
    pub mode: Option<String>,
    /// The bytes of each value, if it is padded.
    pub size: Option<u32>,
}

/// Reading for some time.
#[derive(Clone, Debug, Deserialize)]
pub struct Consume {
    pub consumer: String,
    pub topic: String,
    #[serde(default)]
    pub partition: u16,
    pub duration_ms: u64,
    pub from_offset: Option<i64>,
}

/// What a step does. After `SlowDisk` every write to a broker's files takes so much longer, and
/// after `SlowBroker` its process runs for one part in `by` of the time, until 0 or 1 ends it.
#[derive(Clone, Debug, Deserialize)]
#[serde(tag = "action", rename_all = "snake_case")]
pub enum StepAction {
    Produce(Produce),
    Stream {
        producer: String,
        topic: String,
        partition: u16,
        count: u32,
        interval_ms: u64,
    },
    Consume(Consume),
    Crash {
        node: u16,
    },
    Shutdown {
        node: u16,
    },
    Pause {
        node: u16,
    },
    Resume {
        node: u16,
    },
    Restart {
        node: u16,
    },
    Wipe {
        node: u16,
    },
    FailLogDir {
        node: u16,
        dir: String,
    },
    ReplaceLogDir {
        node: u16,
        dir: String,
    },
    FillDisk {
        node: u16,
    },
    FreeDisk {
        node: u16,
    },
    TruncateLog {
        node: u16,
        topic: String,
        partition: u16,
        offset: i64,
    },
    Cut {
        links: Vec<(u16, u16)>,
        responses_only: Option<bool>,
    },
    Heal {
        links: Vec<(u16, u16)>,
    },
    Slow {
        links: Vec<(u16, u16)>,
        latency_ms: u64,
    },
    SlowDisk {
        node: u16,
        write_ms: u64,
    },
    SlowBroker {
        node: u16,
        by: u32,
    },
    AlterTopicConfig {
        topic: String,
        config: Map<String, Value>,
    },
    ElectLeader {
        topic: String,
        partition: u16,
        election: String,
    },
    Reassign {
        topic: String,
        partition: u16,
        replicas: Option<Vec<u16>>,
        /// In bytes per second.
        throttle: Option<u64>,
    },
    CreateTopic {
        topic_spec: Topic,
    },
    /// `start`, `stop`, `crash`, `pause` or `resume` with `member` in place of `node`.
    Member {
        verb: String,
        member: String,
    },
    DescribeGroups,
    BeginTransaction {
        producer: String,
    },
    CommitTransaction {
        producer: String,
    },
    AbortTransaction {
        producer: String,
    },
    LastStableOffset {
        topic: String,
        partition: u16,
    },
    Look,
    End,
}

impl StepAction {
    /// The name of what an administrator asks for; `None` if the step is not an administrator's.
    pub(crate) fn admin_call(&self) -> Option<&'static str> {
        match self {
            StepAction::AlterTopicConfig { .. } => Some("alter_topic_config"),
            StepAction::ElectLeader { .. } => Some("elect_leader"),
            StepAction::Reassign { .. } => Some("reassign"),
            StepAction::CreateTopic { .. } => Some("create_topic"),
            _ => None,
        }
    }
}

impl Case {
    /// Reads the case in `folder`.
    ///
    /// # Errors
    /// If a file is missing, is not JSON, or is not of this format; the text says which and where.
    pub fn read(folder: &Path) -> Result<Case> {
        let mut scenario = read_scenario(&folder.join("scenario.json"))?;
        if scenario.id.is_empty() {
            let name = folder.canonicalize().unwrap_or_else(|_| folder.to_path_buf());
            let name = name.file_name().map(|name| name.to_string_lossy().into_owned());
            scenario.id = name.unwrap_or_default();
        }
        if scenario.format != 1 {
            return Err(CaseError(format!("format {}: only 1 is known", scenario.format)));
        }
        let expected: Value = read_json(&folder.join("expected.json"))?;
        let unstable = unstable_values(&expected["unstable"]);
        let title = title(folder, &scenario);
        Ok(Case { id: scenario.id.clone(), title, scenario, expected, unstable })
    }
}

/// The title from `titles.txt` beside the case's folder, or else the recorder's.
fn title(folder: &Path, scenario: &Scenario) -> String {
    let titles = std::fs::read_to_string(folder.join("../titles.txt")).unwrap_or_default();
    let title = |line: &str| Some(line.strip_prefix(&scenario.id)?.strip_prefix(": ")?.to_owned());
    let own = || Some(&scenario.title).filter(|title| !title.is_empty()).cloned();
    titles.lines().find_map(title).or_else(own).unwrap_or_else(|| "Untitled case".to_owned())
}

/// A step with a `member` has the action of a step with a node, so it gets a name of its own first.
fn read_scenario(path: &Path) -> Result<Scenario> {
    let mut scenario: Value = read_json(path)?;
    if scenario["members"].is_null() {
        return read_json(path); // its errors name the line
    }
    let steps = scenario["steps"].as_array_mut().into_iter().flatten();
    for step in steps.filter(|step| !step["member"].is_null()) {
        step["verb"] = std::mem::replace(&mut step["action"], "member".into());
    }
    serde_json::from_value(scenario)
        .map_err(|error| CaseError(format!("{}: {error}", path.display())))
}

fn read_json<T: DeserializeOwned>(path: &Path) -> Result<T> {
    let error = |error: &dyn fmt::Display| CaseError(format!("{}: {error}", path.display()));
    let text = std::fs::read_to_string(path).map_err(|e| error(&e))?;
    serde_json::from_str(&text).map_err(|e| error(&e))
}

fn unstable_values(value: &Value) -> Vec<(String, Vec<Value>)> {
    let read = |entry: &Value| {
        let path = entry.get("path")?.as_str()?.to_string();
        Some((path, entry.get("values")?.as_array()?.clone()))
    };
    value.as_array().into_iter().flatten().filter_map(read).collect()
}
