//! The end of a service's healthy run: it is stopped, and a few more ids are fed. Whatever they
//! reach isn't the service's work.

use super::{Course, Halt, Step};
use crate::driver::Driver;
use crate::service::commands::Pace;
use crate::service::survey::inputs;
use highwater_protocol::Micros;

/// A launcher may end before its service has, and other clients may stay connected.
const CLOSING_MAX: Micros = Micros::from_secs(10);
/// The least number of ids. Each partition of the input gets one.
const IDS: u32 = 3;
const QUIET: Micros = Micros::from_secs(1);

impl Course<'_> {
    pub(super) fn stop_program(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        // `--results` may need the service.
        self.record.last_reading = self.commands.board().reading.clone();
        self.enter(Step::Stopping, driver);
        // Without a start to come, the run would end with the program.
        self.add(&format!("stop program {} for 1h", self.test.scripts.program), driver)
    }

    pub(super) fn await_stop(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        let has_ended = driver.presence.as_ref().is_some_and(|it| it.is_silence_expected());
        self.progress(has_ended.into());
        if !has_ended || driver.is_closing() && self.idle <= CLOSING_MAX {
            return Ok(());
        }
        driver.listen_anew();
        self.enter(Step::Absent, driver);
        let first = self.fed(driver);
        self.record.first_absent = Some(first);
        self.commands.board().pace = Pace::Until(first + IDS);
        let partitions = inputs(self.test, driver.run()).map(|own| u32::from(own.index) + 1).max();
        let count = partitions.unwrap_or(0).max(IDS);
        self.each_feed(|feed| format!("produce {feed} {count}"), driver)
    }

    /// Whether all ids are sent, and `--results` has had the time to print them.
    pub(super) fn has_settled(&mut self) -> bool {
        if self.is_sending() {
            self.idle = Micros::ZERO;
        }
        let readings = self.commands.board().readings;
        if self.idle <= QUIET + self.latency() * 2 {
            self.readings = readings;
            return false;
        }
        // The second of those readings began after the wait.
        self.test.results.is_none() || readings >= self.readings + 2
    }
}
