//! The evidence that `--break` has reached the program: its usual results stop.

use super::Course;
use crate::driver::Driver;
use highwater_protocol::Micros;
use highwater_sim::schedule::ProgramAction;

/// Connections to the dependency may outlast its command for so long.
const LAST_USE: Micros = Micros::from_secs(2);

impl Course<'_> {
    pub(super) fn watch_dependency(&mut self, driver: &Driver) {
        let is_broken = driver.dependency.as_ref().is_some_and(|it| it.is_broken());
        let (Some((since, true)), Some(healthy), true) =
            (driver.switches.last(), self.healthy(), is_broken)
        else {
            self.first_without_dependency = None;
            return;
        };
        if driver.run().now() >= *since + LAST_USE {
            let fed = self.fed(driver);
            let first = *self.first_without_dependency.get_or_insert(fed);
            // A handler may fail after its first write, and then set the id aside.
            let is_usual = self
                .survey
                .due()
                .all(|(_, trace)| healthy.aside(trace).is_none() && trace.retries.is_empty());
            let mut later = self.survey.ids.range(first..).map(|(_, trace)| trace);
            let is_done =
                later.any(|trace| healthy.is_complete(trace) && !trace.results.is_empty());
            self.record.was_unaffected = is_usual && is_done;
            let early = self.survey.ids.range(first..).filter(|(_, trace)| {
                trace.is_committed && !trace.is_done() && trace.retries.is_empty()
            });
            // While results come, an id is missing only if a reading that began after its commit
            // lacks it. Of two readings, one has.
            let may_lag = is_done && self.test.results.is_some();
            let readings = self.survey.readings;
            let early = early.filter(|(number, _)| {
                let at_commit = *self.readings_at_commit.entry(**number).or_insert(readings);
                !may_lag || readings >= at_commit + 2
            });
            let was_killed =
                driver.times_of(ProgramAction::Crash).any(|time| time > *since + LAST_USE);
            self.record.committed_early =
                early.filter(|_| !was_killed).map(|(number, _)| *number).collect();
        }
    }
}
