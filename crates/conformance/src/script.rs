//! What a scenario asks for, in the script language. It has no words for a few steps;
//! [`schedule`](crate::schedule) adds those.

use crate::case::{CaseError, Consume, Produce, Result, Scenario, Step, StepAction, Topic};
use crate::timing::STARTUP;
use highwater_protocol::Time;
use highwater_protocol::internal::TopicRole;
use highwater_scenario::diagnostic::{Diagnostic, Lang, Problem};
use serde_json::{Map, Value, json};

/// A line, and the step that it is for.
pub(crate) type Line = (Option<usize>, String);

/// The script of a scenario whose steps happen at `times`.
pub(crate) fn lines(
    release: Option<&str>,
    scenario: &Scenario,
    times: &[Time],
) -> Result<Vec<Line>> {
    let release = release.map(|release| format!("kafka {release}"));
    let mut lines: Vec<Line> =
        release.into_iter().chain(head(scenario, times)?).map(|line| (None, line)).collect();
    for (index, (step, time)) in scenario.steps.iter().zip(times).enumerate() {
        let error = |text: String| CaseError(format!("step {index}: {text}"));
        if is_first_start(scenario, index) {
            continue;
        }
        let Some(words) = words(scenario, &step.action).map_err(error)? else { continue };
        let (count, interval_ms) = match step.action {
            StepAction::Stream { count, interval_ms, .. } => (u64::from(count), interval_ms),
            _ => (1, 0),
        };
        let at = |i: u64| format!("at {}ms {words}", time.0 / 1_000 + i * interval_ms);
        lines.extend((0..count).map(|i| (Some(index), at(i))));
    }
    Ok(lines)
}

/// The cluster, its topics and its clients.
fn head(scenario: &Scenario, times: &[Time]) -> Result<Vec<String>> {
    let cluster = &scenario.cluster;
    let mut own = settings(&cluster.node_config);
    if !cluster.log_dirs.is_empty() {
        own += &format!(" log.dirs={}", cluster.log_dirs.join(","));
    }
    if let Some(dir) = &cluster.metadata_log_dir {
        own += &format!(" metadata.log.dir={dir}");
    }
    own.extend(cluster.disk_read_rate.map(|rate| format!(" log.recovery.rate={rate}B/s")));
    let mut lines = vec![
        format!("startup {STARTUP}"),
        format!("brokers {}", list(&cluster.brokers)),
        match &cluster.zookeeper {
            Some(config) => format!("zookeeper{}", settings(config)),
            None => format!("controllers {}", list(&cluster.controllers)),
        },
        format!("cluster{own}"),
    ];
    for name in ["eligible.leader.replicas.version", "transaction.version"] {
        lines.extend(cluster.features.get(name).map(|level| format!("feature {name}={level}")));
    }
    let combined: Vec<u16> =
        cluster.brokers.iter().copied().filter(|id| cluster.controllers.contains(id)).collect();
    if !combined.is_empty() {
        lines.push(format!("brokers {} process.roles=broker,controller", list(&combined)));
    }
    lines.extend(scenario.topics.iter().map(|spec| format!("topic {}", topic(spec))));
    for (name, config) in &scenario.producers {
        lines.push(producer(scenario, times, name, config)?);
    }
    lines.extend(members(scenario, times));
    for step in &scenario.steps {
        let StepAction::Consume(reading) = &step.action else { continue };
        let Consume { consumer, topic, partition, .. } = reading;
        let unknown = || CaseError(format!("consumer {consumer}: not among the consumers"));
        let config = scenario.consumers.get(consumer).ok_or_else(unknown)?;
        let (name, config) = (reader(reading), settings(config));
        let line = format!("consumer {name} topic={topic} partition={partition}{config}");
        // Until its step it is connected, and reads nothing.
        if !lines.contains(&line) {
            lines.extend([line, format!("at 1500ms stop consumer {name}")]);
        }
    }
    Ok(lines)
}

fn producer(
    scenario: &Scenario,
    times: &[Time],
    name: &str,
    config: &Map<String, Value>,
) -> Result<String> {
    let sends = |step: &Step| match &step.action {
        StepAction::Produce(Produce { producer, topic, .. })
        | StepAction::Stream { producer, topic, .. } => (producer == name).then(|| topic.clone()),
        _ => None,
    };
    let first = scenario.steps.iter().find_map(sends);
    let topic = first.as_ref();
    let topic = topic.or(scenario.topics.first().map(|topic| &topic.name));
    let topic = topic.filter(|_| !config.contains_key("topic"));
    let topic = topic.map(|topic| format!(" topic={topic}")).unwrap_or_default();
    let begins = |step: &Step| match &step.action {
        StepAction::BeginTransaction { producer } => producer == name,
        _ => false,
    };
    let opened = scenario.steps.iter().position(|step| begins(step) || sends(step).is_some());
    let late = opened.filter(|_| scenario.recorder.open_late.iter().any(|it| it == name));
    let start = late.map(|step| format!(" from {}ms", times[step].0 / 1_000)).unwrap_or_default();
    let size = record_size(scenario, name)?;
    Ok(format!("producer {name}{topic}{size}{}{start}", settings(config)))
}

/// The setting for the `size` of a producer's steps, if they have one.
fn record_size(scenario: &Scenario, name: &str) -> Result<String> {
    let mut sizes = scenario.steps.iter().filter_map(|step| match &step.action {
        StepAction::Produce(produce) if produce.producer == name => Some(produce.size),
        _ => None,
    });
    let first = sizes.next().flatten();
    if sizes.any(|size| size != first) {
        return Err(CaseError(format!("producer {name}: in the model its records have one size")));
    }
    let setting = |value| format!(" record.size={}", stored_size(keys(scenario, name), value));
    Ok(first.map(setting).unwrap_or_default())
}

/// How many keys a producer has.
fn keys(scenario: &Scenario, name: &str) -> u64 {
    let keys = scenario.producers.get(name).and_then(|config| config.get("keys"));
    keys.and_then(|it| it.as_u64().or_else(|| it.as_str()?.parse().ok())).unwrap_or(0)
}

/// The bytes that a record with the longest key takes in a batch (class `DefaultRecord`).
fn stored_size(keys: u64, value: u32) -> u64 {
    // A length is a varint with a sign.
    let with_length = |bytes: u64| bytes + u64::from((2 * bytes + 1).ilog2() / 7 + 1);
    let key = keys.checked_sub(1).map_or(0, |last| format!("key-{last}").len() as u64);
    // Attributes, the deltas of time and offset, and the number of headers take a byte each.
    with_length(4 + with_length(key) + with_length(value.into()))
}

/// The index of the first step of a member, which starts it.
fn first_step(scenario: &Scenario, name: &str) -> Option<usize> {
    let is_own =
        |step: &Step| matches!(&step.action, StepAction::Member { member, .. } if member == name);
    scenario.steps.iter().position(is_own)
}

fn is_first_start(scenario: &Scenario, index: usize) -> bool {
    let StepAction::Member { member, .. } = &scenario.steps[index].action else { return false };
    first_step(scenario, member) == Some(index)
}

/// The members that some step starts, in the order of their names, as Kafka orders them.
fn members(scenario: &Scenario, times: &[Time]) -> impl Iterator<Item = String> {
    scenario.members.iter().filter_map(|(name, config)| {
        let start = times[first_step(scenario, name)?].0 / 1_000;
        let mut config = config.clone();
        for key in ["process.time", "poll.timeout"] {
            config.get_mut(key).into_iter().for_each(|time| *time = json!(format!("{time}ms")));
        }
        Some(format!("consumer {name}{} from {start}ms", settings(&config)))
    })
}

/// The simulator's consumers read one partition each: the name of the one that reads for a step.
pub(crate) fn reader(Consume { consumer, topic, partition, .. }: &Consume) -> String {
    format!("{consumer}-{topic}-{partition}")
}

fn topic(Topic { name, assignment, partitions, replication_factor, config }: &Topic) -> String {
    let said = |key, value: Option<String>| {
        value.map(|value| format!(" {key}={value}")).unwrap_or_default()
    };
    let place = match assignment {
        Some(lists) => format!(" replicas={}", json!(lists)),
        None => {
            let partitions = said("partitions", partitions.map(|count| count.to_string()));
            partitions + &said("replication.factor", replication_factor.map(|f| f.to_string()))
        }
    };
    // An internal topic is compacted in a script too, without saying so.
    let mut config = config.clone();
    config.retain(|key, _| TopicRole::of_name(name).is_none() || key != "cleanup.policy");
    format!("{name}{place}{}", settings(&config))
}

fn settings(settings: &Map<String, Value>) -> String {
    // The paths of the recorder's machine; `cluster` names the directories.
    let is_path = |key: &str| ["log.dirs", "metadata.log.dir"].contains(&key);
    let value = |value: &Value| match value {
        Value::String(text) => text.clone(),
        number => number.to_string().trim_end_matches(".0").to_owned(),
    };
    let own = settings.iter().filter(|(key, _)| !is_path(key));
    own.map(|(key, set)| format!(" {key}={}", value(set))).collect()
}

fn list(ids: &[u16]) -> String {
    ids.iter().map(u16::to_string).collect::<Vec<_>>().join(",")
}

/// What happens in a step, or why the model cannot do it; `None` if the language has no words for
/// it.
fn words(scenario: &Scenario, action: &StepAction) -> Result<Option<String>, String> {
    use StepAction as S;
    let cluster = &scenario.cluster;
    let node = |id: &u16| match cluster.controllers.contains(id) && !cluster.brokers.contains(id) {
        true => format!("controller {id}"),
        false => format!("broker {id}"),
    };
    Ok(Some(match action {
        S::Produce(Produce { mode: Some(mode), count, .. }) if mode != "batch" && *count > 1 => {
            return Err(format!(
                "mode {mode}: not known to the model, which sends records in one go"
            ));
        }
        S::Produce(Produce { producer, partition, count, .. }) => match partition {
            None if keys(scenario, producer) > 0 => format!("produce {producer} {count}"),
            _ => format!("produce {producer} {count} partition={}", partition.unwrap_or(0)),
        },
        S::Stream { producer, partition, .. } => {
            format!("produce {producer} 1 partition={partition}")
        }
        S::Consume(Consume { from_offset: Some(_), .. }) => {
            let text =
                "from_offset: not known to the model, whose consumers go on where they stand";
            return Err(text.to_owned());
        }
        S::Consume(reading) => {
            format!("start consumer {} for {}ms", reader(reading), reading.duration_ms)
        }
        S::Member { verb, member } => format!("{verb} consumer {member}"),
        S::Look | S::DescribeGroups | S::LastStableOffset { .. } => return Ok(None),
        S::BeginTransaction { producer } => format!("begin transaction {producer}"),
        S::CommitTransaction { producer } => format!("commit transaction {producer}"),
        S::AbortTransaction { producer } => format!("abort transaction {producer}"),
        S::Crash { node: id } => format!("crash {}", node(id)),
        S::Shutdown { node: id } => format!("stop {}", node(id)),
        S::Pause { node: id } => format!("pause {}", node(id)),
        S::Resume { node: id } => format!("resume {}", node(id)),
        S::Restart { node: id } => format!("start {}", node(id)),
        S::Wipe { node: id } => format!("wipe {}", node(id)),
        S::FailLogDir { node: id, dir } => format!("fail log dir {dir} of {}", node(id)),
        S::ReplaceLogDir { node: id, dir } => format!("replace log dir {dir} of {}", node(id)),
        S::FillDisk { node: id } => format!("fill disk of {}", node(id)),
        S::FreeDisk { node: id } => format!("free disk of {}", node(id)),
        S::Reassign { topic, partition, replicas: Some(ids), throttle: Some(rate) } => {
            format!("reassign {topic}/{partition} [{}] throttle={rate}B/s", list(ids))
        }
        S::SlowDisk { node: id, write_ms } => {
            format!("slow disk of {} latency={write_ms}ms", node(id))
        }
        S::SlowBroker { node: id, by } => format!("slow {} by {by}", node(id)),
        S::AlterTopicConfig { topic, config } => {
            format!("set topic {topic}{}", settings(config))
        }
        S::ElectLeader { topic, partition, election } => {
            format!("elect {election} {topic}/{partition}")
        }
        S::CreateTopic { topic_spec } => format!("create topic {}", topic(topic_spec)),
        S::TruncateLog { .. }
        | S::Cut { .. }
        | S::Slow { .. }
        | S::Heal { .. }
        | S::Reassign { .. }
        | S::End => {
            return Ok(None);
        }
    }))
}

/// Why a line cannot be played, if a diagnostic says so.
pub(crate) fn refusal((step, line): &Line, diagnostic: &Diagnostic) -> Option<CaseError> {
    let decides_nothing = match &diagnostic.problem {
        Problem::IgnoredKey { key }
        | Problem::KeySince { key, .. }
        | Problem::KeyUntil { key, .. } => decides_nothing(key) && !line.contains(" set topic "),
        other => other.code().starts_with('W'),
    };
    let place = step.map(|step| format!("step {step}: ")).unwrap_or_default();
    let message = diagnostic.message(Lang::En);
    (!decides_nothing).then(|| CaseError(format!("{place}{line}: {message}")))
}

/// The same for each line with one of the settings that a diagnostic calls harmless. They don't
/// change a verdict, but some change details that a recording has.
pub(crate) fn refusal_of_harmless(lines: &[Line], diagnostic: &Diagnostic) -> Option<CaseError> {
    let Problem::HarmlessKeys { keys } = &diagnostic.problem else { return None };
    keys.split(", ").map(|key| key.trim_matches('`')).find_map(|key| {
        let problem = Problem::IgnoredKey { key: key.to_owned() };
        let ignored = Diagnostic { problem, ..diagnostic.clone() };
        let mut own = lines.iter().filter(|(_, line)| line.contains(&format!(" {key}=")));
        own.find_map(|line| refusal(line, &ignored))
    })
}

/// Whether a setting that Highwater does not simulate decides nothing of what is recorded: sizes of
/// pools and buffers, what is kept for longer than a recording takes, and parts of Kafka that no
/// step uses.
fn decides_nothing(key: &str) -> bool {
    const PREFIXES: &str = "compression. connections. controller.quorum.retry. delegation.token. \
        group. index. log.cleaner. log.index. log.retention. log.roll. log.segment. log4j \
        max.connection message. metadata.log. metrics. num. offsets. \
        queued.max. quota. retention. segment. share. socket. telemetry. transaction.";
    // Topics are created by steps, whatever `auto.create.topics.enable` says; telemetry has a
    // connection of its own, which nothing else uses (R2.42); a call of a consumer that gives up is
    // the recorder's affair.
    const KEYS: &str = "auto.create.topics.enable background.threads default.api.timeout.ms \
        delete.topic.enable enable.auto.commit enable.metrics.push fetch.max.bytes \
        leader.imbalance.per.broker.percentage log.initial.task.delay.ms \
        metadata.max.idle.ms metadata.max.retention.bytes metadata.max.retention.ms";
    PREFIXES.split(' ').any(|prefix| key.starts_with(prefix))
        || KEYS.split(' ').any(|known| known == key)
}
