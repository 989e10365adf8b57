//! What helps against full disks, long recoveries and throttles.

use super::operator::reaction_to;
use super::{Edit, Remedies};
use crate::counterfactual::rewrite::Conduct;
use crate::counterfactual::{Change, Measure, Owner};
use crate::diagnosis::{RootCause, Rule};
use highwater_protocol::ChangeCause;
use highwater_protocol::metadata::ConfigKey;
use highwater_protocol::throttle::LISTS;
use highwater_protocol::{Event, NodeId, Time};
use highwater_scenario::literal::written_size;
use highwater_sim::{Action, Run};

/// Since 4.0, Kafka takes no smaller segments (KIP-1030).
const SEGMENT_LEAST: u64 = 1 << 20;

impl Remedies<'_> {
    pub(super) fn storage(&self, cause: &RootCause) -> Vec<Edit> {
        let run = self.why.run();
        let mut waits = cause.wait.iter().flat_map(|wait| wait.waits());
        let Some(wait) = waits.find(|wait| Rule::of_wait(wait.kind) == Some(cause.rule)) else {
            return Vec::new();
        };
        let found = run.history().holdups.iter().find(|(_, node, event)| match event {
            Event::DiskFull { .. } => cause.rule == Rule::Disk && *node == wait.node,
            Event::RecoveryStarted { .. } => cause.rule == Rule::Recovery && *node == wait.node,
            _ => cause.rule == Rule::Throttle && matches!(event, Event::Throttled { .. }),
        });
        let mut all = Vec::new();
        if let Some(&(time, broker, event)) = found {
            all.extend(self.by_hand(time, broker, event));
            all.extend(settings_against(run, broker, event).into_iter().flatten());
        }
        all.extend((cause.rule != Rule::Throttle).then(|| self.three_replicas(cause)));
        all
    }

    /// If a throttle has kept the replicas out of sync that a partition lacks.
    pub(super) fn faster_copying(&self, cause: &RootCause) -> Edit {
        let run = self.why.run();
        let held = run.history().holdups.iter().find(|(time, _, event)| {
            matches!(event, Event::Throttled { .. })
                && event.partition() == cause.partition
                && cause.wait.as_ref().is_some_and(|wait| *time < wait.when.1)
        });
        let edits = held.map(|&(_, broker, event)| settings_against(run, broker, event));
        edits.into_iter().flatten().flatten().next().unwrap_or_default()
    }

    /// What an operator does about what has held a broker up.
    fn by_hand(&self, time: Time, broker: NodeId, event: Event) -> Option<Edit> {
        let run = self.why.run();
        Some(match event {
            Event::DiskFull { by_logs: true, .. } => return None,
            Event::DiskFull { .. } => {
                let at = reaction_to(time);
                let with = ["free disk of", "roll"].map(|it| (at, format!("{it} broker {broker}")));
                self.rewritten(Conduct::FreeDisk(broker.0, at), Vec::new(), with.to_vec())
            }
            Event::RecoveryStarted { .. } => {
                let kills = self.actions(|timed| {
                    let before = Time(timed.at.0.saturating_sub(1));
                    let recovers = |node| run.probe(before, |it| it.recovery(node)).is_some();
                    let is_kill =
                        |action: &Action| matches!(*action, Action::Crash(it) if recovers(it));
                    timed.at <= run.now() && is_kill(&timed.action)
                });
                let kills = kills.into_iter().filter_map(|it| self.why.faults().of_action(it));
                let without = self.actions_of(&Vec::from_iter(kills));
                self.rewritten(Conduct::LetRecover, without, Vec::new())
            }
            _ => {
                let (topic, at) = leftover(run)?;
                let unset = format!("unset topic {topic} {}", LISTS.map(ConfigKey::name).join(" "));
                self.rewritten(Conduct::Unthrottle(topic, at), Vec::new(), vec![(at, unset)])
            }
        })
    }
}

fn set(key: &'static str, value: impl ToString) -> Change {
    Change::Setting { key, value: value.to_string(), of: Owner::Cluster }
}

fn settings_against(run: &Run, broker: NodeId, event: Event) -> Vec<Option<Edit>> {
    let (schedule, history) = (run.schedule(), run.history());
    let Some(config) = schedule.broker(broker).map(|spec| &spec.config) else { return Vec::new() };
    let logs = history.partitions.iter().filter(|own| own.replica(broker).is_some());
    let logs = logs.count().max(1) as u64;
    let inflow: u64 =
        (0..schedule.topic_specs().count() as u16).map(|it| schedule.inflow(it)).sum();
    match event {
        Event::DiskFull { by_logs: true, .. } => {
            let largest = schedule.brokers.iter().map(|it| it.config.disk_size).max().unwrap_or(0);
            let needed = largest.saturating_mul(2).max(inflow * (schedule.end.0 / 1_000_000 + 1));
            // A log can have one segment more than it retains, and grows until the next check.
            let limits = schedule.topic_specs().map(|topic| {
                crate::settings::topic_value(schedule, topic, ConfigKey::RetentionBytes)
                    .unsigned_abs()
            });
            let limit = limits.fold(config.log_retention_bytes, u64::min).max(SEGMENT_LEAST);
            let kept = limit.min(config.disk_size / logs / 3 / SEGMENT_LEAST * SEGMENT_LEAST);
            let size = written_size(kept.min(1 << 30));
            let retention = vec![
                set("retention.bytes", &size),
                set("segment.bytes", &size),
                set("file.delete.delay.ms", "1s"),
                set("log.retention.check.interval.ms", "1s"),
            ];
            let larger = Change::Measure(Measure::LargerDisks(round_up(needed)));
            vec![(kept > 0).then_some(retention), Some(vec![larger])]
        }
        Event::DiskFull { .. } => Vec::new(),
        Event::RecoveryStarted { bytes } => {
            let threads = logs.min(16) as u16;
            let segment = (bytes / logs / 10).next_multiple_of(SEGMENT_LEAST).max(SEGMENT_LEAST);
            let smaller = vec![
                set("segment.bytes", written_size(segment)),
                set("log.flush.offset.checkpoint.interval.ms", "1s"),
            ];
            let more = vec![set("num.recovery.threads.per.data.dir", threads)];
            let is_more = threads > config.num_recovery_threads_per_data_dir;
            vec![is_more.then_some(more), (segment < bytes).then_some(smaller)]
        }
        _ => {
            // Every follower takes the inflow from the leader's rate, and the backlog comes on top.
            let replicas = history.partitions.iter().map(|own| own.replicas.len() as u64).max();
            let rates = history.holdups.iter().filter_map(|(.., event)| match event {
                Event::Throttled { rate, .. } => Some(rate.saturating_mul(4)),
                _ => None,
            });
            let needed = rates.fold(2 * inflow * replicas.unwrap_or(1), u64::max);
            // Below this, a single fetch stops the copying for more than a second.
            let least = u64::from(config.replica_fetch_max_bytes);
            vec![Some(vec![set("throttle", written_size(round_up(needed.max(least))) + "/s")])]
        }
    }
}

/// A topic whose throttle held a replica back after no move needed it any more, and since when.
fn leftover(run: &Run) -> Option<(String, Time)> {
    let mut holdups = run.history().holdups.iter().rev();
    let (held, id) = holdups.find_map(|(time, _, event)| Some((*time, event.partition()?)))?;
    let own = run.history().partition(id)?;
    let at = match own.changes.iter().rposition(|it| it.2.cause == ChangeCause::Reassignment) {
        Some(last) => {
            let ended =
                own.changes[last..].iter().find(|it| !it.2.registration.is_reassigning())?;
            Time(ended.0.0.next_multiple_of(1_000_000))
        }
        None => Time::ZERO,
    };
    let topic = run.schedule().topic_specs().nth(own.topic.0.into())?.name.clone();
    (at < held).then_some((topic, at))
}

/// To one digit and zeros.
fn round_up(number: u64) -> u64 {
    let number = number.clamp(1, 1 << 60);
    number.next_multiple_of(10_u64.pow(number.ilog10()))
}
