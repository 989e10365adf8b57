//! One replica's rules, one at a time:
//!
//! - `leader isr=1,2`: broker 1 leads replicas 1 to 3 in epoch 0, at 1 s; nobody has fetched yet
//! - `metadata isr=1,2 leader-epoch=E partition-epoch=P`, with `leader=2` of another leader
//! - `append N`, `wait 2s`, `min.insync.replicas N`
//! - `fetch B OFFSET`, with `epoch=E` as another incarnation: follower B has everything below
//! - `behind`: who has fallen behind; `shrink 2,3`, `expand 2`: an ISR is proposed
//! - `answer`: the controller agrees to the last proposal; `error=E` refuses, `leader-epoch=E` and
//!   `partition-epoch=P` are the answer's, `to=P` answers a proposal made in that partition epoch
//! - `broker 2 fenced`, `shutting-down`, `epoch=E` or `gone`: what the leader knows of it
//! - `show`: what the leader knows of ISR and followers
//!
//! Where the high watermark moves, that is told.

use super::print::plain;
use super::requests::{batch, registration};
use super::{Command, duration, nodes, number};
use highwater_protocol::config::Features;
use highwater_protocol::log::UnifiedLog;
use highwater_protocol::message::{
    AlterPartition, AlterPartitionResult, FetchPartition, ReplicaState,
};
use highwater_protocol::metadata::{BrokerRegistration, MetadataImage, PartitionRegistration};
use highwater_protocol::partition::{Context, IsrAnswer, Partition};
use highwater_protocol::{
    Acks, ErrorCode, LeaderRecoveryState, Micros, NodeId, PartitionId, Time, TopicId,
};

const ME: NodeId = NodeId(1);

/// A partition led by broker 1, and what that broker knows.
pub(crate) struct Leader {
    partition: Partition,
    image: MetadataImage,
    now: Time,
    proposal: Option<AlterPartition>,
}

pub(crate) fn run(leader: &mut Option<Leader>, command: &Command) -> String {
    if command.name == "leader" {
        *leader = Some(Leader::new());
    }
    let leader = leader.as_mut().expect("a script begins with its leader");
    let before = leader.partition.log.high_watermark();
    let told = leader.carry_out(command);
    match leader.partition.log.high_watermark() {
        same if same == before => told,
        after => format!("{told}high watermark {after}\n"),
    }
}

impl Leader {
    fn new() -> Leader {
        let broker = |id: u16| BrokerRegistration {
            epoch: 100 + i64::from(id),
            ..registration(NodeId(id), [0])
        };
        Leader {
            partition: Partition::new(PartitionId(0), UnifiedLog::default()),
            image: MetadataImage { brokers: (1..=3).map(broker).collect(), ..Default::default() },
            now: Time::ZERO + Micros::from_secs(1),
            proposal: None,
        }
    }

    fn carry_out(&mut self, command: &Command) -> String {
        let Leader { partition, image, now, proposal } = self;
        let features = Features::default();
        let context = Context {
            broker: ME,
            image,
            features: &features,
            replica_lag_time_max: Micros::from_secs(10),
            replica_lag_max_messages: 4_000,
            now: *now,
        };
        match command.name.as_str() {
            "leader" | "metadata" => {
                let registration = registration_of(command);
                match registration.leader == Some(ME) {
                    true => partition.make_leader(&registration, &context),
                    false => partition.make_follower(&registration),
                };
            }
            "append" => {
                let batch = batch(0, number(command.word(0)));
                partition.append_as_leader(batch, Acks::Leader, &features).expect("it leads");
                partition.advance(&context);
            }
            "wait" => *now += duration(command.word(0)),
            "min.insync.replicas" => {
                partition.settings.min_insync_replicas = number(command.word(0));
            }
            "fetch" => {
                if let Err(error) = fetch(command, partition, &context) {
                    return format!("{error}\n");
                }
            }
            "behind" => {
                let behind = partition.out_of_sync_replicas(&context);
                return plain(&behind.iter().map(|(id, _)| *id).collect::<Vec<_>>()) + "\n";
            }
            "shrink" | "expand" => {
                let who = nodes(command.word(0));
                *proposal = match command.name.as_str() {
                    "shrink" => Some(partition.propose_shrink(&who, 101, &context)),
                    _ => partition.propose_expand(who[0], 101, &context),
                };
                return plain(proposal) + "\n";
            }
            "answer" => {
                let sent = proposal.clone().expect("something was proposed");
                let answer = answer(command, sent, partition);
                if answer == IsrAnswer::Accepted {
                    partition.advance(&context);
                }
                return plain(&answer) + "\n";
            }
            "broker" => {
                let broker = &mut image.brokers[usize::from(command.node(0).0) - 1];
                broker.epoch = command.value("epoch").unwrap_or(broker.epoch);
                broker.fenced |= command.has("fenced");
                broker.in_controlled_shutdown |= command.has("shutting-down");
                if command.has("gone") {
                    broker.broker = NodeId(7);
                }
            }
            "show" => {
                let Some(leading) = &partition.leading else { return "it follows\n".to_owned() };
                let remotes = leading.remotes.iter().map(|remote| plain(remote) + "\n");
                let (epoch, isr) = (partition.partition_epoch, plain(&leading.isr));
                return format!("partition epoch {epoch}, {isr}\n{}", remotes.collect::<String>());
            }
            other => panic!("{other}: no such command"),
        }
        String::new()
    }
}

fn registration_of(command: &Command) -> PartitionRegistration {
    let isr = nodes(command.option("isr").expect("isr=.."));
    let assigned = (1..=3).map(NodeId).collect();
    PartitionRegistration {
        leader: Some(command.value("leader").map_or(ME, NodeId)),
        leader_epoch: command.value("leader-epoch").unwrap_or(0),
        partition_epoch: command.value("partition-epoch").unwrap_or(0),
        ..PartitionRegistration::new((TopicId(0), 0), assigned, vec![0; 3], isr)
    }
}

/// A follower asks for what begins at an offset, and the mark is looked at if that is new.
fn fetch(
    command: &Command,
    partition: &mut Partition,
    context: &Context<'_>,
) -> Result<(), ErrorCode> {
    let id = command.node(0);
    let epoch = command.value("epoch").unwrap_or(100 + i64::from(id.0));
    let fetch = FetchPartition {
        partition: PartitionId(0),
        fetch_offset: number(command.word(1)),
        log_start_offset: 0,
        current_leader_epoch: 0,
        last_fetched_epoch: -1,
        max_bytes: 1_000,
    };
    let follower = ReplicaState { replica_id: id, replica_epoch: epoch };
    let end = partition.log.log_end_offset();
    if partition.note_follower_fetch(follower, &fetch, end, context)?.is_some_and(|f| f.moved) {
        partition.advance(context);
    }
    Ok(())
}

/// The controller answers a proposal.
fn answer(command: &Command, mut sent: AlterPartition, partition: &mut Partition) -> IsrAnswer {
    let next = sent.partition_epoch + 1;
    let result = AlterPartitionResult {
        partition: sent.partition,
        error: command.error(),
        leader: Some(ME),
        leader_epoch: command.value("leader-epoch").unwrap_or(sent.leader_epoch),
        isr: sent.isr(),
        leader_recovery_state: LeaderRecoveryState::Recovered,
        partition_epoch: command.value("partition-epoch").unwrap_or(next),
    };
    sent.partition_epoch = command.value("to").unwrap_or(sent.partition_epoch);
    partition.isr_answered(&sent, &result)
}
