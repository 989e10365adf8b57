//! Recovery of the logs after an unclean stop (`LogManager.loadLogs`, `LogLoader`; R8.4).

use super::{Broker, Storage, Timer};
use crate::event::Event;
use crate::io::Outbox;
use crate::time::{Micros, Time};
use std::mem::replace;
use std::rc::Rc;

/// How the next process would find a log directory.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Closure {
    /// With its clean-shutdown marker (R8.3).
    Clean,
    Unclean,
    /// In the middle of a recovery.
    Interrupted,
}

/// A recovery that is under way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Recovery {
    pub bytes: u64,
    pub since: Time,
    /// With `log.load.time`.
    pub length: Micros,
    /// Whether the last process had begun it too.
    pub is_repeated: bool,
}

impl Broker {
    pub fn recovery(&self) -> Option<Recovery> {
        self.recovery
    }

    /// With KRaft, the first metadata set off the loading of logs (`BrokerMetadataPublisher`).
    /// Without a rate of recovery, `log.load.time` counts from the start of the process.
    pub(super) fn loading_awaits_metadata(&self) -> bool {
        self.known.config.log_recovery_rate > 0
            && self.zookeeper.is_none()
            && self.observer.catch_up_to.is_none()
    }

    pub(super) fn load_logs(&mut self, out: &mut Outbox) {
        let recovered = out.now() + self.begin_recovery(out);
        self.schedule_tasks(recovered);
        self.set(Timer::LogLoad, recovered + self.known.config.log_load_time);
    }

    /// Returns how much longer the start takes. Each directory has threads of its own, and a thread
    /// takes one log after the other.
    pub(super) fn begin_recovery(&mut self, out: &mut Outbox) -> Micros {
        let config = &self.known.config;
        if config.log_recovery_rate == 0 {
            return Micros::ZERO;
        }
        let (mut bytes, mut longest, mut is_repeated) = (0, 0, false);
        for (index, dir) in (0..).zip(&mut self.dirs) {
            let found = replace(&mut dir.closure, Closure::Unclean);
            if found == Closure::Clean {
                continue;
            }
            let mut threads = vec![0; config.num_recovery_threads_per_data_dir.max(1).into()];
            for partition in self.partitions.iter_mut().filter(|own| own.dir == index) {
                let size = Rc::make_mut(partition).log.segments.recover();
                let thread = threads.iter_mut().min().expect("there is a thread");
                *thread += size;
                (bytes, longest) = (bytes + size, longest.max(*thread));
                dir.closure = Closure::Interrupted;
            }
            is_repeated |= found == Closure::Interrupted;
        }
        let time = Micros(longest.saturating_mul(1_000_000) / config.log_recovery_rate);
        if bytes > 0 {
            let (since, length) = (out.now(), time + config.log_load_time);
            self.recovery = Some(Recovery { bytes, since, length, is_repeated });
            out.emit(Event::RecoveryStarted { bytes });
        }
        time
    }

    pub(super) fn end_recovery(&mut self) {
        self.recovery = None;
        self.dirs.iter_mut().for_each(|dir| dir.closure = Closure::Unclean);
    }

    /// `log.flush.offset.checkpoint.interval.ms` (R8.6).
    pub(super) fn checkpoint_recovery_points(&mut self, out: &mut Outbox) {
        let period = self.known.config.log_flush_offset_checkpoint_interval_ms;
        self.set(Timer::RecoveryPointCheckpoint, out.now() + period);
        self.write_to_all(|_, _| true, out);
        self.write_recovery_points();
    }

    /// A clean stop marks each directory that needs no recovery any more (`LogManager.shutdown`).
    pub(super) fn close_log_dirs(&mut self) {
        if self.loading_awaits_metadata() {
            return;
        }
        self.write_recovery_points();
        for dir in self.dirs.iter_mut().filter(|dir| dir.is_in_order()) {
            dir.closure = Closure::Clean;
        }
    }

    fn write_recovery_points(&mut self) {
        if self.known.config.log_recovery_rate == 0 {
            return;
        }
        for partition in self.partitions.iter_mut() {
            if self.dirs[usize::from(partition.dir)].is_in_order() {
                let log = &mut Rc::make_mut(partition).log;
                log.segments.checkpoint_recovery_point(log.flushed_offset());
            }
        }
    }
}

impl Storage {
    /// The next start counts as one after a crash (R8.3).
    pub fn delete_shutdown_markers(&mut self) {
        self.clean_shutdown = None;
        for dir in self.dirs.iter_mut().filter(|dir| dir.closure == Closure::Clean) {
            dir.closure = Closure::Unclean;
        }
    }
}
