//! Taking up and laying down roles (`ReplicaManager.applyDelta`), and the replicas' chores.

use super::{Broker, Timer};
use crate::config::Features;
use crate::event::Event;
use crate::io::Outbox;
use crate::log::UnifiedLog;
use crate::metadata::PartitionRegistration;
use crate::partition::Partition;
use crate::time::Time;
use crate::types::{LeaderEpoch, NodeId, PartitionId};
use std::rc::Rc;

impl Broker {
    /// Brings the replicas in line with the metadata of the `touched` partitions: deletions first,
    /// then leaders, then followers (R1.12). The metadata cache is replaced already.
    pub(super) fn publish(&mut self, touched: &[PartitionId], out: &mut Outbox) {
        let cause = out.cause();
        let me = self.known.id;
        if self.known.features.leader_learns_minimum_first {
            self.reload_changed_configs(out);
        }
        if touched.iter().any(|id| self.known.image.has_deleted(*id)) {
            self.forget_offsets_of_deleted_topics();
        }
        let mut leaders = Vec::new();
        let mut followers = Vec::new();
        for &id in touched {
            out.resume(cause);
            match self.known.image.partition(id) {
                Some(partition) if partition.leader == Some(me) => leaders.push(id),
                Some(partition) if partition.replicas.contains(&me) => followers.push(id),
                _ => self.delete_replica(id, out),
            }
        }
        for id in leaders.iter().chain(&followers) {
            out.resume(cause);
            self.open_log(*id, out);
        }
        for id in leaders {
            out.resume(cause);
            if self.can_serve(id, out) {
                self.become_leader(id, out);
            }
        }
        for id in followers {
            out.resume(cause);
            if self.can_serve(id, out) {
                self.become_follower(id, out);
            }
        }
        // Settings come last: a new leader has looked at its high watermark by the old ones, and
        // looks again when somebody fetches (`BrokerMetadataPublisher`, case s1).
        self.reload_changed_configs(out);
        out.resume(cause);
        if self.zookeeper.is_none() {
            self.report_directories(touched, out);
        }
        self.retire_idle_fetchers(out);
        self.poll_fetchers(out);
    }

    fn registration(&self, id: PartitionId) -> Rc<PartitionRegistration> {
        self.known.image.partition(id).expect("a touched partition is registered").clone()
    }

    fn open_log(&mut self, id: PartitionId, out: &mut Outbox) {
        if self.partition(id).is_some() || self.is_offline(id) {
            return;
        }
        let Some(dir) = self.place_for(id, out) else { return };
        let mut log = UnifiedLog::default();
        log.obey(&self.known.features);
        let topic = self.known.image.partition(id).map(|registration| registration.topic);
        let settings = topic.map_or_else(Default::default, |topic| self.known.settings_of(topic));
        let partition =
            Partition { dir, settings, flushed_at: out.now(), ..Partition::new(id, log) };
        self.partitions.insert(id, partition);
    }

    /// Whether a replica can take up a role: its log is there, and a new epoch can be noted in its
    /// directory (R8.10).
    fn can_serve(&mut self, id: PartitionId, out: &mut Outbox) -> bool {
        let Some(partition) = self.partition(id) else { return false };
        let leads = self.known.image.partition(id).is_some_and(|registration| {
            registration.leader == Some(self.known.id)
                && registration.leader_epoch > partition.leader_epoch
        });
        !leads || self.write_to_log(id, out)
    }

    pub(super) fn delete_replica(&mut self, id: PartitionId, out: &mut Outbox) {
        if let Some(partition) = self.partitions.remove(id) {
            self.stop_fetching(id);
            let emptied = Partition { id, dir: partition.dir, ..Partition::default() };
            self.deleted.note(&emptied, &partition.log.segments, out.now());
            let fact = out.emit(Event::ReplicaDeleted { partition: id });
            let records = partition.log.records();
            out.removed.extend(records.iter().map(|batch| (fact, id, *batch)));
            self.complete_produces(id, out);
            self.complete_fetches(id, out);
        }
    }

    fn become_leader(&mut self, id: PartitionId, out: &mut Outbox) {
        self.stop_fetching(id);
        let registration = self.registration(id);
        let context = self.known.context(out.now());
        let partition = self.partitions.get_mut(id).expect("opened above");
        let change = partition.make_leader(&registration, &context);
        let high_watermark = partition.log.high_watermark();
        if change.new_epoch {
            let start = partition.leading.as_ref().map_or(0, |leading| leading.epoch_start);
            let leader_epoch = registration.leader_epoch;
            out.emit(Event::BecameLeader { partition: id, leader_epoch, start });
            self.load_coordinators(id, out);
        }
        if let Some(replica) = change.forgotten {
            let partition_epoch = registration.partition_epoch;
            out.emit(Event::IsrExpandForgotten { partition: id, replica, partition_epoch });
        }
        if change.high_watermark_rose {
            out.emit(Event::HighWatermark { partition: id, high_watermark });
            self.complete_produces(id, out);
            self.complete_fetches(id, out);
        }
    }

    fn become_follower(&mut self, id: PartitionId, out: &mut Outbox) {
        let registration = self.registration(id);
        let partition = self.partitions.get_mut(id).expect("opened above");
        let (old_leader, old_epoch) = (partition.leader, partition.leader_epoch);
        let change = partition.make_follower(&registration);
        let follows_anew = change.new_epoch
            && self.known.features.follows_anew(old_leader, old_epoch, &registration);
        let leader = registration.leader.filter(|l| self.known.image.broker(*l).is_some());
        // R1.11: while it shuts down a broker stops to follow where it is not wanted any more.
        let leaving = self.lifecycle.is_shutting_down()
            && (registration.leader.is_none() || !registration.isr.contains(&self.known.id));
        if change.new_epoch {
            let leader_epoch = registration.leader_epoch;
            out.emit(Event::BecameFollower { partition: id, leader_epoch, leader });
        }
        if follows_anew || leaving {
            self.stop_fetching(id);
        } else if change.new_epoch {
            self.go_on_fetching(id, registration.leader_epoch);
        }
        if let (true, false, Some(leader)) = (follows_anew, leaving, leader) {
            self.start_fetching(id, leader, out);
        }
        if change.new_epoch {
            self.complete_produces(id, out);
            self.complete_fetches(id, out);
        }
    }

    /// A log gets its settings when it is opened or loaded, so only new settings concern all logs.
    /// With ZooKeeper, a loaded log's topic can become known later.
    fn reload_changed_configs(&mut self, out: &mut Outbox) {
        out.settings_read = true;
        if self.zookeeper.is_some() || self.configs_read != self.known.image.configs {
            self.reload_configs(out);
        }
    }

    /// Takes over the settings in force for each topic.
    pub(super) fn reload_configs(&mut self, out: &mut Outbox) {
        out.settings_read = true;
        self.notice_throttles(out.now());
        self.configs_read.clone_from(&self.known.image.configs);
        let mut last = None;
        for partition in self.partitions.iter_mut() {
            let Some(registration) = self.known.image.partition(partition.id) else { continue };
            // The next partition is mostly one of the same topic.
            let topic = registration.topic;
            let settings = match last {
                Some((of, settings)) if of == topic => settings,
                _ => self.known.settings_of(topic),
            };
            last = Some((topic, settings));
            if partition.settings != settings {
                Rc::make_mut(partition).settings = settings;
            }
        }
    }

    /// Tells the controller which replicas are in another directory than it thinks (R8.11).
    fn report_directories(&mut self, touched: &[PartitionId], out: &mut Outbox) {
        if !self.known.features.replicas_have_directories {
            return;
        }
        let elsewhere = |id: &PartitionId| {
            let directory = self.dirs[usize::from(self.partition(*id)?.dir)].id;
            let recorded = self.known.image.partition(*id)?.directory(self.known.id)?;
            (recorded != directory).then_some((*id, directory))
        };
        let moved: Vec<(PartitionId, u32)> = touched.iter().filter_map(elsewhere).collect();
        if !moved.is_empty() {
            self.submit_directories(&moved, out);
        }
    }

    /// Looks for members of the ISR that have fallen behind (R5.1).
    pub(super) fn isr_tick(&mut self, out: &mut Outbox) {
        let now = out.now();
        self.set(Timer::IsrTick, now + self.known.isr_tick_period());
        let cause = out.cause();
        let own_epoch = self.lifecycle.broker_epoch;
        let mut proposals = Vec::new();
        for partition in self.partitions.iter_mut() {
            let context = self.known.context(now);
            let behind = partition.out_of_sync_replicas(&context);
            if behind.is_empty() {
                continue;
            }
            let handlers = self.handlers.as_mut();
            if handlers.is_some_and(|handlers| handlers.holds_up_isr_tick(partition.id, now)) {
                break;
            }
            out.resume(cause);
            for (replica, last_caught_up) in &behind {
                let caught_up = last_caught_up.unwrap_or(Time::NEVER);
                let (partition, replica) = (partition.id, *replica);
                out.emit(Event::IsrShrinkProposed { partition, replica, caught_up });
            }
            let leaving: Vec<NodeId> = behind.iter().map(|(replica, _)| *replica).collect();
            proposals.push(Rc::make_mut(partition).propose_shrink(&leaving, own_epoch, &context));
        }
        for proposal in proposals {
            self.submit_alter_partition(proposal, out);
        }
    }

    pub(super) fn checkpoint_high_watermarks(&mut self, out: &mut Outbox) {
        let period = self.known.config.replica_high_watermark_checkpoint_interval_ms;
        self.set(Timer::HighWatermarkCheckpoint, out.now() + period);
        self.write_to_all(|broker, dir| broker.partitions.iter().any(|p| p.dir == dir), out);
        for partition in self.partitions.iter_mut() {
            if !partition.log.is_checkpointed() {
                Rc::make_mut(partition).log.checkpoint_high_watermark();
            }
        }
    }

    /// Flushes the logs that were not flushed for `flush.ms` (`LogManager.flushDirtyLogs`).
    pub(super) fn flush_old(&mut self, out: &mut Outbox) {
        let now = out.now();
        self.set(Timer::Flush, now + self.known.config.log_flush_scheduler_interval_ms);
        let old =
            |p: &Partition| now.0.saturating_sub(p.flushed_at.0) >= p.settings.flush_interval.0;
        let dirty = |p: &Partition| p.log.flushed_offset() < p.log.log_end_offset();
        let selected = |p: &&Partition| old(p) && dirty(p);
        let due: Vec<PartitionId> = self.partitions.iter().filter(selected).map(|p| p.id).collect();
        let cause = out.cause();
        for id in due {
            out.resume(cause);
            if self.partition(id).is_some() && self.write_to_log(id, out) {
                let partition = self.partitions.get_mut(id).expect("hosted");
                partition.log.flush();
                partition.flushed_at = now;
            }
        }
    }
}

impl Features {
    /// Whether a follower starts over at a new leader epoch: always now, else for another leader
    /// or after an epoch that it missed (R7.11).
    fn follows_anew(
        &self,
        leader: Option<NodeId>,
        epoch: LeaderEpoch,
        registration: &PartitionRegistration,
    ) -> bool {
        let skipped = epoch < 0 || registration.leader_epoch > epoch + 1;
        self.follows_anew_in_every_epoch
            || leader != registration.leader
            || (self.follows_anew_after_skipped_epoch && skipped)
    }
}
