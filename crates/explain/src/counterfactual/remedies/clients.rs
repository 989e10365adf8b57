//! The remedies that change producers and consumers.

use crate::settings::default_of;
use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros, order};
use highwater_scenario::libraries::Library;
use highwater_sim::ledger::harms;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::{ConsumerSpec, ProducerSpec};
use highwater_sim::waits::{Wait, WaitKind, Waiter};

use super::{Edit, Remedies};
use crate::counterfactual::settings::{extremes, round_length, topic_of, written};
use crate::counterfactual::{Change, Measure, Owner, groups};
use crate::diagnosis::RootCause;
use crate::pace::Pace;
use crate::why::{Because, InGroup, InTransaction, Source, StageKind};

const NO_LIMIT: u32 = i32::MAX as u32;
/// Kafka's default for `buffer.memory`.
const BUFFER: u64 = 32 << 20;

pub(super) fn set(producer: &ProducerSpec, key: &'static str, value: &str) -> Change {
    Change::Setting { key, value: value.to_owned(), of: Owner::Producer(producer.name.clone()) }
}

fn unlimited_retries(producer: &ProducerSpec) -> Change {
    set(producer, "retries", &NO_LIMIT.to_string())
}

impl<'a> Remedies<'a> {
    /// The producers that have the harm of a cause, or the one that it follows from.
    fn producers(&self, cause: &RootCause) -> Vec<&'a ProducerSpec> {
        let harmed = cause.evidence.subject.as_ref().and_then(|subject| subject.what.harm());
        let of_records =
            harmed.map(|harmed| harmed.kind).filter(|kind| kind.owner() == harms::Owner::Producer);
        let is_of_writes = |kind: &Kind| {
            matches!(kind, Kind::Failed | Kind::Writes | Kind::Slow)
                || kind.is_limit() && kind.owner() == harms::Owner::Producer
        };
        let kind = of_records.or(cause.kind.filter(is_of_writes));
        let parts = self
            .diagnosis
            .assessment
            .harms
            .iter()
            .filter(|harm| Some(harm.kind) == kind)
            .flat_map(|it| &it.parts);
        let all = order::distinct(parts.map(|part| usize::from(part.of)));
        all.into_iter().map(|index| &self.schedule().producers[index]).collect()
    }

    fn group(&self, cause: &RootCause) -> Option<GroupId> {
        if let Some(Waiter::Group(id) | Waiter::Commits(id)) =
            cause.wait.as_ref().map(|it| it.outage.waiter)
        {
            return Some(id);
        }
        let what = &cause.evidence.subject.as_ref()?.what;
        what.group().or_else(|| self.why.group_of(what.client()?))
    }

    fn members(&self, cause: &RootCause) -> Vec<(u16, &'a ConsumerSpec)> {
        self.group(cause).into_iter().flat_map(|id| self.schedule().members(id)).collect()
    }

    /// A setting for the group of a cause, or for its consumer.
    pub(crate) fn on_reader(&self, cause: &RootCause, key: &'static str, value: &str) -> Edit {
        let client = cause.evidence.subject.as_ref().and_then(|own| own.what.client());
        let member = self.members(cause).first().map(|(index, _)| usize::from(*index));
        let index = member.or(client.and_then(|node| self.why.run().consumer_index(node)));
        let of = index.map(|index| groups::owner(self.schedule(), index));
        Vec::from_iter(of.map(|of| Change::Setting { key, value: value.to_owned(), of }))
    }

    pub(crate) fn retries(&self, cause: &RootCause) -> Edit {
        let few = self.producers(cause).into_iter().filter(|own| own.config.retries < NO_LIMIT);
        let few = few.filter(|own| own.config.acks != Acks::None);
        few.map(unlimited_retries).collect()
    }

    pub(crate) fn acks_all(&self, cause: &RootCause) -> Edit {
        let mut weak = self.producers(cause);
        weak.retain(|own| own.config.acks != Acks::All);
        let acks = weak.iter().map(|own| set(own, "acks", "all"));
        let without = weak.iter().filter(|own| own.config.retries == 0);
        acks.chain(without.map(|own| unlimited_retries(own))).collect()
    }

    pub(crate) fn idempotence(&self, cause: &RootCause) -> Edit {
        let mut plain = self.producers(cause);
        plain.retain(|own| !own.config.enable_idempotence);
        // One edit for all reads more easily, and acks=all changes nothing where it is in force.
        let acks = plain.iter().any(|own| own.config.acks != Acks::All);
        plain.iter().map(|own| Change::Idempotence { producer: own.name.clone(), acks }).collect()
    }

    pub(crate) fn one_in_flight(&self, cause: &RootCause) -> Edit {
        let all =
            self.producers(cause).into_iter().filter(|_| cause.kind != Some(Kind::Duplicated));
        all.map(|own| set(own, "max.in.flight.requests.per.connection", "1")).collect()
    }

    pub(crate) fn sizes(&self, cause: &RootCause) -> Vec<Edit> {
        let schedule = self.schedule();
        let key = ConfigKey::MaxMessageBytes;
        let mut all = Vec::new();
        for spec in self.producers(cause) {
            let (config, Some(topic)) = (&spec.config, topic_of(schedule, spec)) else { continue };
            let limit = extremes(schedule, spec.topic, topic, key).0.unsigned_abs();
            let largest = config.batch_bytes(config.batch_capacity());
            // A round limit, with room for the producer's estimate.
            let enough = (largest + 21).next_power_of_two().to_string();
            let own = config.exceeded_limit().map(|(key, _)| set(spec, key, &enough));
            let of = Owner::Topic(topic.name.clone());
            let of_topic =
                (largest > limit).then(|| Change::Setting { key: key.name(), value: enough, of });
            all.push(own.into_iter().chain(of_topic).collect());
            let is_batch = largest > limit && config.batch_bytes(1) <= limit;
            all.extend(is_batch.then(|| vec![set(spec, "batch.size", &limit.to_string())]));
        }
        all
    }

    pub(crate) fn without_keys(&self, cause: &RootCause) -> Edit {
        let tied = self.producers(cause).into_iter().filter(|_| cause.waits_for(WaitKind::Keys));
        tied.filter(|own| own.config.keys > 0).map(|own| set(own, "keys", "0")).collect()
    }

    pub(crate) fn larger_batches(&self, cause: &RootCause) -> Edit {
        let is_queued =
            matches!(cause.kind, Some(Kind::Slow | Kind::P99Limit | Kind::LatencyLimit))
                && !cause.waits_for(WaitKind::Bandwidth);
        let all = self.producers(cause).into_iter().filter(|_| is_queued);
        all.map(|own| set(own, "batch.size", "1000000")).collect()
    }

    /// A round length that outlasts the run.
    fn whole_run(&self) -> Micros {
        round_length(Micros(self.schedule().end.0))
    }

    /// A timeout that outlasts a producer's outage: Kafka's default, if that is enough.
    fn longer_timeout(&self, own: &ProducerSpec, key: &'static str, now: Micros) -> Change {
        let mut cards = self.diagnosis.assessment.scorecards().of(harms::Owner::Producer);
        let card = cards.find(|card| card.name == own.name);
        let outage = card.map(|card| card.outages.time + card.slow.time).unwrap_or_default();
        let default = default_of(key).filter(|default| *default > now.max(outage));
        set(own, key, &written(default.unwrap_or(round_length(now + outage.max(now)))))
    }

    pub(crate) fn patience(&self, cause: &RootCause) -> Vec<Edit> {
        let all = self.producers(cause);
        let is_blocked = cause.evidence.stage(StageKind::Blocked).is_some();
        let small = all.iter().filter(|own| is_blocked && own.config.buffer_memory < BUFFER);
        let buffers = small.map(|own| set(own, "buffer.memory", &BUFFER.to_string())).collect();
        let longer = cause.evidence.stages.iter().filter_map(|stage| {
            let own = &self.schedule().producers[self.why.run().producer_index(stage.node)?];
            let (key, now) = match stage.kind {
                StageKind::Expired | StageKind::Blocked => {
                    stage.setting.map(|setting| (setting.key, Micros(setting.number())))?
                }
                // With more retries, these records would wait for this timeout.
                StageKind::OutOfRetries if own.config.expires_in_queue => {
                    ("request.timeout.ms", own.config.request_timeout_ms)
                }
                StageKind::OutOfRetries => {
                    let (key, now) = ("delivery.timeout.ms", own.config.delivery_timeout_ms);
                    (Some(now) < default_of(key)).then_some((key, now))?
                }
                _ => return None,
            };
            Some(self.longer_timeout(own, key, now))
        });
        vec![self.retries(cause), buffers, order::each_once(longer)]
    }

    pub(crate) fn keep_up(&self, cause: &RootCause) -> Edit {
        let Some(id) = self.group(cause) else { return Vec::new() };
        let slowest = self.members(cause).iter().map(|(_, spec)| spec.config.process_time).max();
        let half = slowest
            .filter(|time| matches!(cause.kind, Some(Kind::Behind | Kind::LagLimit)) && time.0 > 0)
            .map(|it| it / 2);
        let enough = Pace::if_too_slow(self.schedule(), id).map(|pace| pace.enough()).or(half);
        let group = self.schedule().group_name(id).to_owned();
        Vec::from_iter(
            enough.map(|process_time| Change::Measure(Measure::KeepUp { group, process_time })),
        )
    }

    /// One for each member, if some have none.
    pub(crate) fn more_partitions(&self, cause: &RootCause) -> Edit {
        let members = self.members(cause).len();
        let topic = self.topic(cause).filter(|topic| usize::from(topic.partitions) < members);
        let of = topic.map(|topic| Owner::Topic(topic.name.clone()));
        Vec::from_iter(of.map(|of| Change::Setting {
            key: "partitions",
            value: members.to_string(),
            of,
        }))
    }

    /// If it is the work on a poll that takes too long.
    pub(crate) fn fewer_records(&self, cause: &RootCause) -> Edit {
        let is_silent =
            matches!(cause.because(), Some(Because::Group(InGroup::SessionTimedOut { .. })));
        let is_other_wait = cause.wait.is_some() && !cause.waits_for(WaitKind::Processing);
        let members = self.members(cause);
        let whole = (highwater_protocol::Time::ZERO, self.why.run().now());
        let slow =
            members.iter().filter(|it| self.schedule().longest_process_time(it.0, whole).0 > 0);
        match slow.map(|(_, spec)| &spec.config).find(|it| it.max_poll_records > 1) {
            Some(own) if !is_silent && !is_other_wait => {
                let fewer = (own.max_poll_records.min(500) / 10).max(1);
                self.on_reader(cause, "max.poll.records", &fewer.to_string())
            }
            _ => Vec::new(),
        }
    }

    /// Its default, if that outlasts the member's absence.
    pub(crate) fn longer_timer(&self, cause: &RootCause) -> Edit {
        let Some(setting) = cause.reason.as_ref().and_then(|reason| reason.settings.first()) else {
            return Vec::new();
        };
        let absence = cause
            .evidence
            .fault(|_| true)
            .map(|fault| fault.overlap((fault.time, self.why.run().now())));
        let default =
            default_of(setting.key).filter(|own| own.0 > setting.number() && Some(*own) > absence);
        let enough = absence.map(|away| round_length(away + Micros(setting.number())));
        let value = written(default.or(enough).unwrap_or(self.whole_run()));
        match setting.source {
            _ if setting.key.starts_with("group.") => {
                vec![Change::Setting {
                    key: setting.key,
                    value: "60s".to_owned(),
                    of: Owner::Cluster,
                }]
            }
            Source::Default | Source::Client(_) => self.on_reader(cause, setting.key, &value),
            _ => Vec::new(),
        }
    }

    pub(crate) fn commits(&self, cause: &RootCause) -> Vec<Edit> {
        use InGroup::*;
        let after = self.on_reader(cause, "commit", "after");
        let mut all = match cause.because() {
            Some(Because::Group(CommitsInBackground { .. })) => {
                vec![after, self.on_reader(cause, "enable.auto.offset.store", "false")]
            }
            Some(Because::Group(CommitsAtIntervals { .. })) => {
                vec![after, self.on_reader(cause, "auto.commit.interval.ms", "1s")]
            }
            Some(Because::Group(CommitsFirst { .. } | CommitsOnRequest { .. })) => vec![after],
            Some(Because::Group(CommitsAfterPoll { .. })) => vec![self.fewer_records(cause)],
            Some(Because::Group(CommitWithoutEpoch { .. })) => {
                vec![self.on_reader(cause, "commit.epoch", "true")]
            }
            _ => Vec::new(),
        };
        let is_apart = cause.because() == Some(&Because::Transaction(InTransaction::OffsetsApart));
        all.insert(if is_apart { 0 } else { all.len() }, self.exactly_once(cause));
        all
    }

    fn outputs(&self, cause: &RootCause) -> Vec<(&'a ConsumerSpec, &'a ProducerSpec)> {
        let schedule = self.schedule();
        let own = |(index, member)| Some((member, &schedule.producers[schedule.output_of(index)?]));
        self.members(cause).into_iter().filter_map(own).collect()
    }

    fn exactly_once(&self, cause: &RootCause) -> Edit {
        let outputs = self.outputs(cause);
        let key = "transactional.id";
        let exists = !self.schedule().environment.omitted.not_in_release.contains(&key)
            && outputs
                .iter()
                .all(|(_, own)| Library::find(own.config.client).is_none_or(|it| !it.lacks(key)));
        let apart =
            outputs.iter().filter(|(member, _)| member.config.commit != CommitMode::Transaction);
        let pairs: Vec<_> =
            apart.map(|(member, own)| (member.name.clone(), own.name.clone())).collect();
        Vec::from_iter(
            (exists && !pairs.is_empty()).then_some(Change::Measure(Measure::ExactlyOnce(pairs))),
        )
    }

    pub(crate) fn on_outputs(&self, cause: &RootCause, key: &'static str, value: &str) -> Edit {
        self.outputs(cause).into_iter().map(|(_, own)| set(own, key, value)).collect()
    }

    pub(crate) fn read_committed(&self, cause: &RootCause) -> Edit {
        let topics: Vec<u16> = self.producers(cause).iter().map(|own| own.topic).collect();
        let readers = self.schedule().consumers.iter().filter(|own| {
            topics.contains(&own.topic)
                && own.config.isolation_level != IsolationLevel::ReadCommitted
        });
        let change = |own: &ConsumerSpec| Change::Setting {
            key: "isolation.level",
            value: "read_committed".to_owned(),
            of: Owner::Consumer(own.name.clone()),
        };
        readers.map(change).collect()
    }

    /// The transactional producers that a cause is about.
    fn transactional(&self, cause: &RootCause) -> Vec<&'a ProducerSpec> {
        let open = [WaitKind::OpenTransaction, WaitKind::Takeover];
        let awaited = cause.wait.iter().filter_map(|wait| wait.find(&open)?.peer());
        let awaited = awaited.filter_map(|node| self.why.run().producer_index(node));
        let mut all: Vec<_> = awaited.map(|index| &self.schedule().producers[index]).collect();
        if all.is_empty() {
            all = self
                .outputs(cause)
                .into_iter()
                .map(|it| it.1)
                .chain(self.producers(cause))
                .collect();
        }
        all.retain(|own| own.config.transactional_id.is_some());
        all
    }

    pub(crate) fn own_id(&self, cause: &RootCause) -> Edit {
        let first = self.transactional(cause).into_iter().next().and_then(|own| {
            let names = &self.schedule().environment.transactions.names;
            let id = format!("{}-{}", names[usize::from(own.config.transactional_id?)], own.name);
            Some(set(own, "transactional.id", &id))
        });
        Vec::from_iter(first)
    }

    /// An instance id for a member that came back as a new one.
    pub(crate) fn static_member(&self, cause: &RootCause) -> Edit {
        let waits = self.waits_like(cause).into_iter();
        let old = waits.filter(|it| it.kind == WaitKind::OldMemberSession).filter_map(Wait::peer);
        let members = order::distinct(old.filter_map(|node| self.why.run().consumer_index(node)));
        let specs = members.into_iter().map(|index| &self.schedule().consumers[index]);
        let change = |spec: &ConsumerSpec| Change::Setting {
            key: "group.instance.id",
            value: spec.name.clone(),
            of: Owner::Consumer(spec.name.clone()),
        };
        specs.filter(|spec| spec.config.group_instance_id.is_none()).map(change).collect()
    }

    /// Another instance id for a member that shares its own with a second consumer.
    pub(crate) fn own_instance(&self, cause: &RootCause) -> Option<Change> {
        use InGroup::{InstanceInUse, InstanceTaken};
        let Because::Group(InstanceTaken { member } | InstanceInUse { member }) =
            cause.reason.as_ref()?.because
        else {
            return None;
        };
        let own = &self.schedule().consumers[self.why.run().consumer_index(member)?];
        let id = own.config.group_instance_id.as_ref()?;
        let members = self.schedule().members(own.group()?);
        let holders = members.filter(|(_, it)| it.config.group_instance_id.as_ref() == Some(id));
        (holders.count() > 1).then(|| Change::Setting {
            key: "group.instance.id",
            value: format!("{id}-{}", own.name),
            of: Owner::Consumer(own.name.clone()),
        })
    }

    pub(crate) fn shorter_transactions(&self, cause: &RootCause) -> Edit {
        let long = self.transactional(cause).into_iter().filter(|own| {
            own.config.input.is_none()
                && own.interval.is_some()
                && own.config.transaction_interval > Some(Micros::from_secs(1))
        });
        long.map(|own| set(own, "transaction.interval", "1s")).collect()
    }

    /// Shorter transactions, or a timeout that outlasts the run as far as brokers allow that.
    pub(crate) fn transaction_lengths(&self, cause: &RootCause) -> Vec<Edit> {
        let limits =
            self.schedule().brokers.iter().map(|own| own.config.transaction_max_timeout_ms);
        let most = limits.min().unwrap_or_default();
        let length = most.min(self.whole_run());
        let short = self
            .transactional(cause)
            .into_iter()
            .filter(|own| !(length..=most).contains(&own.config.transaction_timeout_ms));
        let longer = short.map(|own| set(own, "transaction.timeout.ms", &written(length)));
        vec![self.shorter_transactions(cause), self.fewer_records(cause), longer.collect()]
    }

    /// The rack of a follower, for a consumer that can't reach the leader.
    pub(crate) fn near_replica(&self, cause: &RootCause) -> Edit {
        let run = self.why.run();
        let schedule = self.schedule();
        let change = cause.wait.as_ref().and_then(|own| {
            let wait = own.wait.as_ref()?;
            let spec = &schedule.consumers[run.consumer_index(wait.node)?];
            let isr = &self.why.registration(own.outage.partition, own.phase.seen)?.isr;
            let follower = isr.iter().rfind(|node| !wait.peers.contains(node))?;
            let (_, rack) = schedule.racks().find(|(_, rack)| rack.nodes.contains(follower))?;
            let value = rack.name.clone();
            let of = Owner::Consumer(spec.name.clone());
            spec.config.client_rack.is_none().then_some(Change::Setting {
                key: "client.rack",
                value,
                of,
            })
        });
        Vec::from_iter(change)
    }
}
