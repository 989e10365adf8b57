//! How long a member of a group takes for a record, which can change during a run.

use super::{Action, Schedule};
use highwater_protocol::{Micros, Time};

impl Schedule {
    /// A consumer's `process.time` at an instant.
    pub fn process_time(&self, consumer: u16, time: Time) -> Micros {
        self.longest_process_time(consumer, (time, time))
    }

    /// The longest one that it has from one instant to another.
    pub fn longest_process_time(&self, consumer: u16, (from, to): (Time, Time)) -> Micros {
        let usual = self.consumers[usize::from(consumer)].config.process_time;
        let mut longest = usual;
        for timed in self.actions.iter().take_while(|timed| timed.at <= to) {
            if let Action::SlowConsumer(own, time) = timed.action
                && own == consumer
            {
                let time = time.unwrap_or(usual);
                longest = if timed.at <= from { time } else { longest.max(time) };
            }
        }
        longest
    }
}
