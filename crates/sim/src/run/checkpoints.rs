//! Copies of runs on their way. A run of a changed schedule starts from the last copy before its
//! first difference.

use super::Run;
use crate::schedule::Schedule;
use highwater_protocol::Time;
use std::rc::Rc;

const COUNT_MAX: usize = 64;
pub const BYTES_MAX: u64 = 100_000_000;

/// Ascending by time, each with its bytes. All have recorded and checked alike.
#[derive(Clone, Debug, Default)]
pub struct Checkpoints(Vec<(Rc<Run>, u64)>);

impl Checkpoints {
    /// Keeps a copy of a run that is under way, and only the copies of its own past. If there is no
    /// room, the copies that save the least time go first.
    pub fn keep(&mut self, run: &Run) {
        let bytes = run.bytes_of_copy();
        if bytes > BYTES_MAX || run.done || run.is_cut_short() {
            return;
        }
        self.0.retain(|(own, _)| {
            own.now() < run.now().min(own.schedule().first_difference(run.schedule()))
        });
        let mut kept: Vec<(Time, u64)> = self
            .0
            .iter()
            .map(|(own, bytes)| (own.now(), *bytes))
            .chain([(run.now(), bytes)])
            .collect();
        while kept.len() > COUNT_MAX || kept.iter().map(|(_, bytes)| bytes).sum::<u64>() > BYTES_MAX
        {
            let time = |index: usize| kept.get(index).map_or(run.schedule().end, |(time, _)| *time);
            // For a change before the next copy, a copy saves the time since the last one.
            let saved = |&index: &usize| {
                let since = time(index).since(index.checked_sub(1).map_or(Time::ZERO, time));
                since.as_millis() * time(index + 1).since(time(index)).as_millis()
            };
            let least = (0..kept.len()).min_by_key(saved).expect("one copy fits");
            if kept.remove(least).0 == run.now() {
                return;
            }
        }
        self.0.retain(|(own, bytes)| kept.contains(&(own.now(), *bytes)));
        self.0.push((Rc::new(run.clone()), bytes));
    }

    /// A run of this schedule that is under way already, and not beyond `time`.
    pub fn resume(&self, schedule: &Schedule, time: Time) -> Option<Run> {
        let mut runs = self.0.iter().map(|(run, _)| &**run).filter(|run| run.now() <= time);
        let mut run =
            runs.rfind(|run| run.now() < run.schedule().first_difference(schedule))?.clone();
        run.layout.schedule.end = schedule.end;
        run.layout.schedule.limits.clone_from(&schedule.limits);
        run.set_future(schedule.as_written().actions[run.world.next_action..].iter().cloned());
        Some(run)
    }
}

impl Run {
    /// This run, ready to go on until the end of a schedule that only lasts longer.
    pub fn lengthened(mut self, longer: &Schedule) -> Option<Run> {
        let own = self.schedule().as_written();
        if own.first_difference(longer) < own.end || own.actions != longer.actions {
            return None;
        }
        (self.layout.schedule.end, self.done) = (longer.end, false);
        Some(self)
    }
}

impl Schedule {
    /// Before this instant, the runs of two schedules are the same.
    pub fn first_difference(&self, other: &Schedule) -> Time {
        let (own, other) = (self.as_written(), other.as_written());
        // Without `..`, so that a new field can't be forgotten.
        let Schedule {
            seed,
            end,
            features,
            controller,
            voters,
            controller_config,
            brokers,
            topics,
            producers,
            consumers,
            environment,
            actions,
            limits: _,
        } = &*own;
        let starts_alike = (seed, features, environment)
            == (&other.seed, &other.features, &other.environment)
            && (controller, voters, controller_config)
                == (&other.controller, &other.voters, &other.controller_config)
            && (brokers, topics, producers, consumers)
                == (&other.brokers, &other.topics, &other.producers, &other.consumers)
            && self.topic_specs().eq(other.topic_specs())
            && self.has_retention() == other.has_retention();
        if !starts_alike {
            return Time::ZERO;
        }
        let same =
            actions.iter().zip(&other.actions).take_while(|(own, other)| own == other).count();
        let next = actions.get(same).into_iter().chain(other.actions.get(same));
        next.map(|timed| timed.at).fold(other.end.min(*end), Time::min)
    }
}
