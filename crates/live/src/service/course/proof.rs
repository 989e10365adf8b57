//! The evidence that a service works again: a usual result for input that came after the faults,
//! and a commit past such input, if it committed before.

use super::{Course, Halt, Step};
use crate::driver::Driver;
use crate::service::survey::refetches;

impl Course<'_> {
    fn lacks_commit(&self) -> bool {
        let commits = self.record.has_committed || self.healthy().is_some_and(|it| it.commits);
        commits && !self.survey.has_commit_from(self.record.first_later)
    }

    fn is_proven(&self) -> bool {
        let first = self.record.first_later;
        !self.lacks_commit() && self.healthy().is_some_and(|it| it.works_from(&self.survey, first))
    }

    pub(super) fn begin_proof(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        if self.is_proven() {
            self.begin_drain(driver);
            return Ok(());
        }
        self.enter(Step::Proving, driver);
        self.backlog = self.fed(driver);
        // A program may commit only after so many records.
        self.feed(driver)
    }

    pub(super) fn await_proof(&mut self, driver: &mut Driver) -> Result<(), Halt> {
        // A long batch may still be under way.
        let earlier = self.survey.ids.range(..self.backlog);
        self.progress(earlier.filter(|(_, it)| !it.results.is_empty()).count() as u64);
        if !self.is_proven() && self.seen_idle(driver) <= self.patience() {
            return Ok(());
        }
        if self.lacks_commit() {
            self.record.uncommitted = Some(self.idle);
            // Otherwise it may only commit seldom.
            if refetches(driver).any(|time| time >= self.since) {
                return Err(Halt::Stalled(self.idle));
            }
        }
        self.begin_drain(driver);
        Ok(())
    }

    fn begin_drain(&mut self, driver: &mut Driver) {
        self.stop_feeding(driver);
        self.enter(Step::Draining, driver);
    }
}
