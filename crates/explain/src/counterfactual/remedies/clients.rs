//! The remedies that change producers and consumers.

use highwater_protocol::config::CommitMode;
use highwater_protocol::group::GroupId;
use highwater_protocol::message::IsolationLevel;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::{Acks, Micros, order};
use highwater_scenario::libraries::Library;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::{ConsumerSpec, ProducerSpec};
use highwater_sim::waits::{WaitKind, Waiter};

use super::{Edit, Remedies};
use crate::counterfactual::pace::Pace;
use crate::counterfactual::settings::{extremes, topic_of, written};
use crate::counterfactual::{Change, Measure, Owner, groups};
use crate::why::{Because, InGroup, InTransaction, Root, Source, StageKind, What, default_of};

const NO_LIMIT: u32 = i32::MAX as u32;
/// Kafka's default for `buffer.memory`.
const BUFFER: u64 = 32 << 20;

fn set(producer: &ProducerSpec, key: &'static str, value: &str) -> Change {
    Change::Setting { key, value: value.to_owned(), of: Owner::Producer(producer.name.clone()) }
}

impl<'a> Remedies<'a> {
    /// The producers that have the harm of a root, or the one that it follows from.
    fn producers(&self, root: &Root) -> Vec<&'a ProducerSpec> {
        let kind = match root.evidence.subject.as_ref().map(|subject| &subject.what) {
            Some(What::Lost { .. }) => Some(Kind::Lost),
            Some(What::AtRisk { .. }) => Some(Kind::AtRisk),
            Some(What::Duplicated { .. }) => Some(Kind::Duplicated),
            Some(What::Delivery { kind, group: None, .. }) => Some(*kind),
            _ => root.kind.filter(|kind| matches!(kind, Kind::Failed | Kind::Writes | Kind::Slow)),
        };
        let parts =
            self.why.harms().filter(|harm| Some(harm.kind) == kind).flat_map(|it| &it.parts);
        let all = order::distinct(parts.map(|part| usize::from(part.of)));
        all.into_iter().map(|index| &self.schedule().producers[index]).collect()
    }

    fn group(&self, root: &Root) -> Option<GroupId> {
        if let Some(Waiter::Group(id) | Waiter::Commits(id)) =
            root.wait.as_ref().map(|it| it.1.outage.waiter)
        {
            return Some(id);
        }
        let what = &root.evidence.subject.as_ref()?.what;
        what.group().or_else(|| self.why.group_of(what.client()?))
    }

    fn members(&self, root: &Root) -> Vec<(u16, &'a ConsumerSpec)> {
        self.group(root).into_iter().flat_map(|id| self.schedule().members(id)).collect()
    }

    /// A setting for the group of a root, or for its consumer.
    pub(super) fn on_reader(&self, root: &Root, key: &'static str, value: &str) -> Edit {
        let client = root.evidence.subject.as_ref().and_then(|own| own.what.client());
        let member = self.members(root).first().map(|(index, _)| usize::from(*index));
        let index = member.or(client.and_then(|node| self.why.run().consumer_index(node)));
        let of = index.map(|index| groups::owner(self.schedule(), index));
        Vec::from_iter(of.map(|of| Change::Setting { key, value: value.to_owned(), of }))
    }

    pub(super) fn retries(&self, root: &Root) -> Edit {
        let few = self.producers(root).into_iter().filter(|own| own.config.retries < NO_LIMIT);
        let few = few.filter(|own| own.config.acks != Acks::None);
        few.map(|own| Change::Retries { producer: own.name.clone() }).collect()
    }

    pub(super) fn acks_all(&self, root: &Root) -> Edit {
        let mut weak = self.producers(root);
        weak.retain(|own| own.config.acks != Acks::All);
        let acks =
            weak.iter().map(|own| Change::Acks { producer: own.name.clone(), acks: Acks::All });
        let without = weak.iter().filter(|own| own.config.retries == 0);
        acks.chain(without.map(|own| Change::Retries { producer: own.name.clone() })).collect()
    }

    pub(super) fn idempotence(&self, root: &Root) -> Edit {
        let mut plain = self.producers(root);
        plain.retain(|own| !own.config.enable_idempotence);
        // One edit for all reads more easily, and acks=all changes nothing where it is in force.
        let acks = plain.iter().any(|own| own.config.acks != Acks::All);
        plain.iter().map(|own| Change::Idempotence { producer: own.name.clone(), acks }).collect()
    }

    pub(super) fn one_in_flight(&self, root: &Root) -> Edit {
        let all = self.producers(root).into_iter().filter(|_| root.kind != Some(Kind::Duplicated));
        all.map(|own| set(own, "max.in.flight.requests.per.connection", "1")).collect()
    }

    pub(super) fn sizes(&self, root: &Root) -> Vec<Edit> {
        let (schedule, key, mut all) = (self.schedule(), ConfigKey::MaxMessageBytes, Vec::new());
        for spec in self.producers(root) {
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

    pub(super) fn without_keys(&self, root: &Root) -> Edit {
        let tied = self.producers(root).into_iter().filter(|_| root.waits_for(WaitKind::Keys));
        tied.filter(|own| own.config.keys > 0).map(|own| set(own, "keys", "0")).collect()
    }

    pub(super) fn larger_batches(&self, root: &Root) -> Edit {
        let is_queued = root.kind == Some(Kind::Slow) && !root.waits_for(WaitKind::Bandwidth);
        let all = self.producers(root).into_iter().filter(|_| is_queued);
        all.map(|own| set(own, "batch.size", "1000000")).collect()
    }

    /// A whole number of minutes that outlasts the run.
    fn whole_run(&self) -> Micros {
        Micros(self.schedule().end.0.next_multiple_of(60_000_000))
    }

    pub(super) fn patience(&self, root: &Root) -> Vec<Edit> {
        let (all, stages) = (self.producers(root), &root.evidence.stages);
        let small = all.iter().filter(|own| {
            own.config.buffer_memory < BUFFER && root.evidence.stage(StageKind::Blocked).is_some()
        });
        let timers =
            stages.iter().filter(|own| matches!(own.kind, StageKind::Expired | StageKind::Blocked));
        let longer = timers.filter_map(|stage| {
            let (setting, index) = stage.setting.zip(self.why.run().producer_index(stage.node))?;
            let length = written(Micros(setting.number()) + self.whole_run());
            Some(set(&self.schedule().producers[index], setting.key, &length))
        });
        let buffers = small.map(|own| set(own, "buffer.memory", &BUFFER.to_string())).collect();
        vec![self.retries(root), buffers, crate::why::each_once(longer)]
    }

    pub(super) fn keep_up(&self, root: &Root) -> Edit {
        let Some(id) = self.group(root) else { return Vec::new() };
        let slowest = self.members(root).iter().map(|(_, spec)| spec.config.process_time).max();
        let half =
            slowest.filter(|time| root.kind == Some(Kind::Behind) && time.0 > 0).map(|it| it / 2);
        let enough = Pace::if_too_slow(self.schedule(), id).map(|pace| pace.enough()).or(half);
        let group = self.schedule().group_name(id).to_owned();
        Vec::from_iter(
            enough.map(|process_time| Change::Measure(Measure::KeepUp { group, process_time })),
        )
    }

    /// One for each member, if some have none.
    pub(super) fn more_partitions(&self, root: &Root) -> Edit {
        let members = self.members(root).len();
        let topic = self.topic(root).filter(|topic| usize::from(topic.partitions) < members);
        let of = topic.map(|topic| Owner::Topic(topic.name.clone()));
        Vec::from_iter(of.map(|of| Change::Setting {
            key: "partitions",
            value: members.to_string(),
            of,
        }))
    }

    /// If it is the work on a poll that takes too long.
    pub(super) fn fewer_records(&self, root: &Root) -> Edit {
        let is_silent =
            matches!(root.because(), Some(Because::Group(InGroup::SessionTimedOut { .. })));
        let is_other_wait = root.wait.is_some() && !root.waits_for(WaitKind::Processing);
        let members = self.members(root);
        let mut configs = members.iter().map(|(_, spec)| &spec.config);
        match configs.find(|it| it.process_time > Micros::ZERO && it.max_poll_records > 1) {
            Some(own) if !is_silent && !is_other_wait => {
                let fewer = (own.max_poll_records.min(500) / 10).max(1);
                self.on_reader(root, "max.poll.records", &fewer.to_string())
            }
            _ => Vec::new(),
        }
    }

    /// Its default, if that outlasts the member's absence.
    pub(super) fn longer_timer(&self, root: &Root) -> Edit {
        let Some(setting) = root.reason.as_ref().and_then(|reason| reason.settings.first()) else {
            return Vec::new();
        };
        let absence = root
            .evidence
            .fault(|_| true)
            .map(|fault| fault.overlap((fault.time, self.why.run().now())));
        let default =
            default_of(setting.key).filter(|own| own.0 > setting.number() && Some(*own) > absence);
        let value = written(default.unwrap_or(self.whole_run()));
        match setting.source {
            _ if setting.key.starts_with("group.") => {
                vec![Change::Setting {
                    key: setting.key,
                    value: "60s".to_owned(),
                    of: Owner::Cluster,
                }]
            }
            Source::Default | Source::Client(_) => self.on_reader(root, setting.key, &value),
            _ => Vec::new(),
        }
    }

    pub(super) fn commits(&self, root: &Root) -> Vec<Edit> {
        use InGroup::*;
        let after = self.on_reader(root, "commit", "after");
        let mut all = match root.because() {
            Some(Because::Group(CommitsInBackground { .. })) => {
                vec![after, self.on_reader(root, "enable.auto.offset.store", "false")]
            }
            Some(Because::Group(CommitsAtIntervals { .. })) => {
                vec![after, self.on_reader(root, "auto.commit.interval.ms", "1s")]
            }
            Some(Because::Group(CommitsFirst { .. } | CommitsOnRequest { .. })) => vec![after],
            Some(Because::Group(CommitsAfterPoll { .. })) => vec![self.fewer_records(root)],
            Some(Because::Group(CommitWithoutEpoch { .. })) => {
                vec![self.on_reader(root, "commit.epoch", "true")]
            }
            _ => Vec::new(),
        };
        let is_apart = root.because() == Some(&Because::Transaction(InTransaction::OffsetsApart));
        all.insert(if is_apart { 0 } else { all.len() }, self.exactly_once(root));
        all
    }

    fn outputs(&self, root: &Root) -> Vec<(&'a ConsumerSpec, &'a ProducerSpec)> {
        let schedule = self.schedule();
        let own = |(index, member)| Some((member, &schedule.producers[schedule.output_of(index)?]));
        self.members(root).into_iter().filter_map(own).collect()
    }

    fn exactly_once(&self, root: &Root) -> Edit {
        let (outputs, key) = (self.outputs(root), "transactional.id");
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

    pub(super) fn on_outputs(&self, root: &Root, key: &'static str, value: &str) -> Edit {
        self.outputs(root).into_iter().map(|(_, own)| set(own, key, value)).collect()
    }

    pub(super) fn read_committed(&self, root: &Root) -> Edit {
        let topics: Vec<u16> = self.producers(root).iter().map(|own| own.topic).collect();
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

    /// The transactional producers that a root is about.
    fn transactional(&self, root: &Root) -> Vec<&'a ProducerSpec> {
        let awaited = root.wait.iter().flat_map(|(obstacle, _)| &obstacle.nodes);
        let awaited = awaited.filter_map(|node| self.why.run().producer_index(*node));
        let mut all: Vec<_> = awaited.map(|index| &self.schedule().producers[index]).collect();
        if all.is_empty() {
            all =
                self.outputs(root).into_iter().map(|it| it.1).chain(self.producers(root)).collect();
        }
        all.retain(|own| own.config.transactional_id.is_some());
        all
    }

    pub(super) fn own_id(&self, root: &Root) -> Edit {
        let first = self.transactional(root).into_iter().next().and_then(|own| {
            let names = &self.schedule().environment.transactions.names;
            let id = format!("{}-{}", names[usize::from(own.config.transactional_id?)], own.name);
            Some(set(own, "transactional.id", &id))
        });
        Vec::from_iter(first)
    }

    /// Another instance id for a member that shares its own with a second consumer.
    pub(super) fn own_instance(&self, root: &Root) -> Option<Change> {
        use InGroup::{InstanceInUse, InstanceTaken};
        let Because::Group(InstanceTaken { member } | InstanceInUse { member }) =
            root.reason.as_ref()?.because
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

    pub(super) fn shorter_transactions(&self, root: &Root) -> Edit {
        let long = self.transactional(root).into_iter().filter(|own| {
            own.config.input.is_none()
                && own.interval.is_some()
                && own.config.transaction_interval > Some(Micros::from_secs(1))
        });
        long.map(|own| set(own, "transaction.interval", "1s")).collect()
    }

    /// Shorter transactions, or a timeout that outlasts the run as far as brokers allow that.
    pub(super) fn transaction_lengths(&self, root: &Root) -> Vec<Edit> {
        let limits =
            self.schedule().brokers.iter().map(|own| own.config.transaction_max_timeout_ms);
        let most = limits.min().unwrap_or_default();
        let length = most.min(self.whole_run());
        let short = self
            .transactional(root)
            .into_iter()
            .filter(|own| !(length..=most).contains(&own.config.transaction_timeout_ms));
        let longer = short.map(|own| set(own, "transaction.timeout.ms", &written(length)));
        vec![self.shorter_transactions(root), self.fewer_records(root), longer.collect()]
    }

    /// The rack of a follower, for a consumer that can't reach the leader.
    pub(super) fn near_replica(&self, root: &Root) -> Edit {
        let (run, schedule) = (self.why.run(), self.schedule());
        let change = root.wait.as_ref().and_then(|(_, hold)| {
            let wait = hold.wait.as_ref()?;
            let spec = &schedule.consumers[run.consumer_index(wait.node)?];
            let isr = &self.why.registration(hold.outage.partition, hold.phase.seen)?.isr;
            let follower = isr.iter().rfind(|node| !wait.peers.contains(node))?;
            let (_, rack) = schedule.racks().find(|(_, rack)| rack.nodes.contains(follower))?;
            let (value, of) = (rack.name.clone(), Owner::Consumer(spec.name.clone()));
            spec.config.client_rack.is_none().then_some(Change::Setting {
                key: "client.rack",
                value,
                of,
            })
        });
        Vec::from_iter(change)
    }
}
