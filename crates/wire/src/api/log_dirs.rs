//! A broker's log directories.

use super::by_topic::{Selection, grouped, named};
use crate::Notice;
use crate::call::{Answers, Call, Later, State, code};
use highwater_protocol::operations::LogDirDescription;
use highwater_protocol::program::{Query, QueryAnswer};
use highwater_protocol::{ErrorCode, NodeId, PartitionId};
use kafka_protocol::ResponseError;
use kafka_protocol::messages::alter_replica_log_dirs_response::{
    AlterReplicaLogDirPartitionResult, AlterReplicaLogDirTopicResult,
};
use kafka_protocol::messages::describe_log_dirs_response::{
    DescribeLogDirsPartition, DescribeLogDirsResult, DescribeLogDirsTopic,
};
use kafka_protocol::messages::{
    AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse, DescribeLogDirsRequest,
    DescribeLogDirsResponse,
};

/// A directory's path, and its description unless it is offline.
type LogDir = (String, Option<LogDirDescription>);

/// Kafka's paths are absolute, while a script may have names such as `d1`.
fn log_dirs(state: &State, broker: NodeId, answers: &mut Answers) -> Vec<LogDir> {
    let QueryAnswer::LogDirs(all) = answers.query() else { unreachable!("they were asked for") };
    let spec = state.run.schedule().broker(broker).expect("it has answered");
    (0..=u8::MAX)
        .map(|dir| format!("/{}", spec.log_dir(dir).trim_start_matches('/')))
        .zip(all)
        .collect()
}

pub(super) fn describe(
    call: &mut Call,
    request: DescribeLogDirsRequest,
) -> impl Later<DescribeLogDirsResponse> + use<> {
    call.query(Query::LogDirs);
    let broker = call.socket.broker;
    let (state, topics) = (&*call.state, request.topics.map(Vec::into_iter));
    let wanted =
        Selection::new(topics.map(|all| all.map(|it| named(state, &it.topic, it.partitions))));
    move |state: &mut State, answers: &mut Answers| {
        let partition = |number, bytes: u64| {
            let own = DescribeLogDirsPartition::default().with_partition_index(number);
            own.with_partition_size(bytes as i64)
        };
        let topic =
            |(name, all)| DescribeLogDirsTopic::default().with_name(name).with_partitions(all);
        let result = |(path, dir): LogDir| {
            let own = DescribeLogDirsResult::default().with_log_dir(path.into());
            let Some(dir) = dir else {
                return own.with_error_code(code(ErrorCode::KafkaStorageError));
            };
            let logs = dir.logs.into_iter().filter(|it| wanted.has(it.0));
            // Kafka reports this of a file system that has no limit.
            let bytes = |count: Option<u64>| count.map_or(i64::MAX, |it| it as i64);
            own.with_topics(grouped(state, logs, partition).map(topic).collect())
                .with_total_bytes(bytes(dir.total_bytes))
                .with_usable_bytes(bytes(dir.usable_bytes))
        };
        let results = log_dirs(state, broker, answers).into_iter().map(result).collect();
        DescribeLogDirsResponse::default().with_results(results)
    }
}

/// A plan for a reassignment can name the directory of each replica. No log moves between the
/// directories of one broker, so this succeeds only where none has to.
pub(super) fn alter(
    call: &mut Call,
    request: AlterReplicaLogDirsRequest,
) -> impl Later<AlterReplicaLogDirsResponse> + use<> {
    call.query(Query::LogDirs);
    let broker = call.socket.broker;
    move |state: &mut State, answers: &mut Answers| {
        let (dirs, mut response) =
            (log_dirs(state, broker, answers), AlterReplicaLogDirsResponse::default());
        for wanted in request.dirs {
            for topic in wanted.topics {
                let (name, slots) = named(state, &topic.name, topic.partitions);
                let mut result = AlterReplicaLogDirTopicResult::default().with_topic_name(name);
                for (number, id) in slots {
                    let checked = id.and_then(|id| {
                        check_place(state, &dirs, &wanted.path, id).map_err(|it| it.code())
                    });
                    let own = AlterReplicaLogDirPartitionResult::default();
                    let own = own.with_error_code(checked.err().unwrap_or(0));
                    result.partitions.push(own.with_partition_index(number));
                }
                response.results.push(result);
            }
        }
        response
    }
}

fn check_place(
    state: &mut State,
    dirs: &[LogDir],
    path: &str,
    id: PartitionId,
) -> Result<(), ResponseError> {
    let has_log = |dir: &LogDirDescription| dir.logs.iter().any(|it| it.0 == id);
    let (_, wanted) = dirs.iter().find(|it| it.0 == path).ok_or(ResponseError::LogDirNotFound)?;
    if has_log(wanted.as_ref().ok_or(ResponseError::KafkaStorageError)?) {
        return Ok(());
    }
    if !dirs.iter().flat_map(|it| &it.1).any(has_log) {
        return Err(ResponseError::ReplicaNotAvailable);
    }
    state.notices.insert(Notice::LogDirMove);
    Err(ResponseError::PolicyViolation)
}
