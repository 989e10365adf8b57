//! The consumer client.
//!
//! Each partition has a position (`position`), valid, to be validated, or to be reset
//! (`validation`); valid ones are fetched, one request in flight a broker (`fetcher`). A member of
//! a group also has an application that polls, and a coordinator (`member`).

mod fetcher;
mod member;
mod partitions;
mod position;
mod validation;

use crate::client::{Answer, LostRequest, NetworkClient};
use crate::config::{ConsumerConfig, Features};
use crate::group::GroupKey;
use crate::io::{Command, Input, Outbox};
use crate::message::{Connection, Envelope, Message};
use crate::producer::Producer;
use crate::time::Time;
use crate::timer::TimerTable;
use crate::types::{NodeId, Offset, PartitionId};
use fetcher::PendingFetch;
use member::Member;
use position::{FetchState, Partition};
use std::collections::VecDeque;

/// Kafka's consumer does not limit its requests in flight otherwise.
const MAX_IN_FLIGHT: usize = 100;

#[derive(Clone, Copy)]
enum Timer {
    /// A partition has waited long enough after a refusal.
    Retry,
    /// The member of a group has something to do.
    Member,
}

/// A consumer (class `KafkaConsumer`). Without a group, it reads all of its partitions, and its
/// application takes records the moment they arrive.
#[derive(Clone, Debug)]
pub struct Consumer {
    config: ConsumerConfig,
    features: Features,
    pub(crate) network: NetworkClient,
    partitions: partitions::Partitions,
    /// The fetch in flight to each broker, by its index.
    fetches: Vec<PendingFetch>,
    consuming: bool,
    /// The metadata that positions were last compared with.
    metadata_version: u32,
    timers: TimerTable<2>,
    member: Option<Box<Member>>,
    /// The indices of partitions that may have fetched records waiting for a poll, oldest first.
    fetched: VecDeque<u16>,
    /// The producer with which a member's application writes a record for each that it processes.
    output: Option<Box<Producer>>,
}

impl Consumer {
    /// A consumer of `partitions`, each from where the settings say. It knows `bootstrap` and
    /// begins with [`Input::Start`]. `seed` serves the jitter of its retries and the choice of
    /// whom to ask for metadata.
    pub fn new(
        id: NodeId,
        config: ConsumerConfig,
        features: Features,
        partitions: Vec<PartitionId>,
        bootstrap: Vec<NodeId>,
        seed: u64,
    ) -> Consumer {
        let network = config.network(MAX_IN_FLIGHT, &features);
        Consumer {
            partitions: partitions
                .iter()
                .map(|id| Partition::new(*id, config.starts_at_latest))
                .collect(),
            network: NetworkClient::new(id, network, partitions, &bootstrap, seed),
            fetches: Vec::new(),
            consuming: true,
            metadata_version: 0,
            timers: TimerTable::default(),
            member: None,
            fetched: VecDeque::new(),
            output: None,
            features,
            config,
        }
    }

    /// Makes a new consumer that of a later process. Call it before [`Consumer::in_group`].
    #[must_use]
    pub fn restarted(mut self, incarnation: u32) -> Consumer {
        self.network.set_incarnation(incarnation);
        self
    }

    /// Makes a new consumer commit its offsets in a group. If it `subscribes`, it joins the group
    /// and reads the partitions that it is given; otherwise it keeps those that it has (`assign`).
    #[must_use]
    pub fn in_group(mut self, group: GroupKey, subscribes: bool) -> Consumer {
        self.partitions.iter_mut().for_each(Partition::revoke);
        self.member = Some(Box::new(Member::new(&self, group, subscribes)));
        self
    }

    /// Gives a new member a producer for its output (R11.8).
    #[must_use]
    pub fn with_output(mut self, mut producer: Producer) -> Consumer {
        producer.network.thread = Connection::WRITER;
        self.output = Some(Box::new(producer));
        self
    }

    /// The producer of its output.
    pub fn output(&self) -> Option<&Producer> {
        self.output.as_deref()
    }

    /// The application takes this long for each record that it begins from now on.
    pub fn set_process_time(&mut self, time: crate::Micros) {
        self.config.process_time = time;
    }

    pub fn id(&self) -> NodeId {
        self.network.id
    }

    /// The next offset to read in each partition that it has, in the order given at construction.
    pub fn positions(&self) -> Vec<(PartitionId, Offset)> {
        let own = self.partitions.iter().filter(|p| p.state != FetchState::Unassigned);
        own.map(|p| (p.id, p.position.offset)).collect()
    }

    pub(crate) fn step(&mut self, input: &Input<&Envelope>, out: &mut Outbox) {
        if let Some(output) = &mut self.output {
            let is_its = match input {
                Input::Message(Envelope { connection, .. }) | Input::Disconnected(connection) => {
                    connection.thread == Connection::WRITER
                }
                Input::Command(Command::Kill) => return output.die(out),
                Input::Command(command) => matches!(command, Command::EndTransaction(_)),
                Input::Start | Input::Timeout => true,
            };
            if is_its {
                output.step(input, out);
                return self.run(out);
            }
        }
        match input {
            Input::Start | Input::Timeout => {}
            Input::Message(envelope) if member::is_coordinators(&envelope.connection) => {
                self.as_member(|member, consumer| member.receive(consumer, envelope, out));
            }
            Input::Disconnected(connection) if member::is_coordinators(connection) => {
                self.as_member(|member, consumer| member.disconnected(consumer, *connection, out));
            }
            Input::Command(command @ (Command::Shutdown | Command::Commit)) => {
                self.as_member(|member, _| member.command(command));
            }
            Input::Message(envelope) => {
                if let Some(answer) = self.network.receive(envelope, out) {
                    self.handle_answer(answer, out);
                }
            }
            Input::Disconnected(connection) => self.network.disconnected(*connection, out),
            Input::Command(Command::SetConsuming(on)) => self.consuming = *on,
            Input::Command(_) => unreachable!("this command is not for a consumer"),
        }
        self.run(out);
    }

    pub(crate) fn next_timeout(&self) -> Time {
        let output = self.output.as_ref().map_or(Time::NEVER, |it| it.next_timeout());
        self.timers.next_timeout().min(self.network.next_timeout()).min(output)
    }

    /// Lets the member work on the rest of the consumer, if this is a member.
    fn as_member(&mut self, work: impl FnOnce(&mut Member, &mut Consumer)) {
        if let Some(mut member) = self.member.take() {
            work(&mut member, self);
            self.member = Some(member);
        }
    }

    fn handle_answer(&mut self, answer: Answer<'_>, out: &mut Outbox) {
        let Answer { broker, correlation, message } = answer;
        match message {
            Message::FetchResponse(response) => {
                self.handle_fetch(broker, correlation, response, out);
            }
            Message::OffsetsForLeaderEpochResponse(response) => {
                self.handle_epoch_end(broker, correlation, *response, out);
            }
            Message::ListOffsetsResponse(response) => {
                self.handle_offset(broker, correlation, *response, out);
            }
            Message::GroupResponse(response) => {
                self.as_member(|member, consumer| member.found(consumer, response, out));
            }
            message => unreachable!("{} does not answer a consumer", message.name()),
        }
    }

    fn handle_lost(&mut self, now: Time, lost: LostRequest) {
        self.lose_fetch(now, lost);
        self.as_member(|member, consumer| member.lose_search(consumer, lost, now));
        if let Some((place, _)) = self.asker(lost.broker, lost.correlation) {
            self.partitions[place].refused(now, self.config.retry_backoff_ms);
        }
    }

    /// Does what is due; one turn of Kafka's `poll`.
    fn run(&mut self, out: &mut Outbox) {
        let cause = out.cause();
        self.network.expire_requests(out);
        while let Some(lost) = self.network.lost.pop_front() {
            self.handle_lost(out.now(), lost);
        }
        out.resume(cause);
        self.network.maybe_update_metadata(out);
        self.follow_metadata();
        self.timers.stop(Timer::Retry as usize);
        self.as_member(|member, consumer| {
            let next = member.run(consumer, out);
            consumer.timers.set(Timer::Member as usize, next);
        });
        if self.consuming {
            self.fix_positions(out);
            self.send_fetches(out);
            // Either may have found that a leader is unknown.
            self.network.maybe_update_metadata(out);
        }
    }

    fn checks_positions(&self) -> bool {
        self.config.validates(&self.features)
    }

    /// Compares positions with the metadata, if those have changed (R9.6).
    fn follow_metadata(&mut self) {
        let metadata = &self.network.metadata;
        if metadata.version == self.metadata_version {
            return;
        }
        self.metadata_version = metadata.version;
        let checks = self.checks_positions();
        for (place, partition) in self.partitions.iter_mut().enumerate() {
            if let Some(leader) = metadata.leader(place) {
                let retry_at = partition.retry_at;
                partition.follow_leader(leader, metadata.leader_epoch(place), checks);
                if self.config.pauses_after_failed_fetch {
                    partition.retry_at = retry_at;
                }
            }
        }
    }
}
