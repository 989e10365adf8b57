//! The evidence that `--results` prints what the service has read from Kafka, and no log of
//! `--send`: ids that it can't fetch must not be printed.

use super::{BURST, Course, Halt, Step};
use crate::driver::Driver;
use crate::service::commands::Pace;
use highwater_protocol::Micros;

const IDS: u32 = 3;
/// A command that reads from Kafka itself is held too, and so prints nothing.
const WAIT_MAX: Micros = Micros::from_secs(8);

impl Course<'_> {
    pub(super) fn withhold(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        self.enter(Step::Withholding, driver);
        self.add("hold fetch responses", driver)?;
        self.backlog = self.fed(driver);
        self.commands.board().pace = Pace::Until(self.backlog + IDS);
        Ok(())
    }

    pub(super) fn watch_withheld(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        if !self.has_settled() && self.idle <= WAIT_MAX + self.latency() * 2 {
            return Ok(());
        }
        let reading = self.commands.board().reading.clone();
        let withheld = self.backlog..self.backlog + IDS;
        self.record.bypasses_kafka = reading.is_some_and(|it| it.ids.range(withheld).count() > 0);
        // This wait says nothing about the program's speed.
        self.record.last_result = Some(driver.run().now());
        self.add("release fetch responses", driver)?;
        self.burst(self.fed(driver) + BURST, driver)
    }
}
