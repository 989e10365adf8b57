//! Comparing the run shown with other replication schemes, in slices beside everything else.

use super::{State, Work};
use crate::engine::{Compared, Comparing, Scheme, carry_on};
use crate::shared::Shared;
use highwater_protocol::PartitionId;

/// Simulated events between two looks at the clock.
const EVENTS: u64 = 2_000;

#[derive(Default)]
pub struct Comparison {
    /// Whether a link asks for it, and the run to compare is not done yet.
    pub(super) is_wanted: bool,
    /// The partition that the reader chose to compare.
    pub chosen: Option<PartitionId>,
    work: Option<Comparing>,
    pub stage: Stage,
}

#[derive(Clone, PartialEq, Default)]
pub enum Stage {
    #[default]
    Idle,
    Nothing(PartitionId),
    /// It goes on: rows so far, thousandths done, and the scheme whose turn it is.
    Running(Shared<Compared>, u64, Option<Scheme>),
    Done(Shared<Compared>),
    /// What was found is of an earlier script.
    Stale(Shared<Compared>),
}

impl Comparison {
    /// What the page shows of it depends on these, and on the run.
    pub(crate) fn shown(&self) -> (Stage, Option<PartitionId>) {
        (self.stage.clone(), self.chosen)
    }
}

impl State {
    /// The partition to compare next: unless the reader chose one, that shown on the page, or the
    /// one harmed most if the failures spared that one.
    pub(crate) fn partition_to_compare(&self) -> PartitionId {
        let harmed = || Some(self.done.as_ref()?.harmed_or_worst(self.partition));
        self.comparison.chosen.or_else(harmed).unwrap_or(self.partition)
    }

    pub(super) fn compare(&mut self) {
        let Some(done) = self.done.clone().filter(|_| self.script.runs()) else { return };
        let partition = self.partition_to_compare();
        let this = &mut self.comparison;
        this.work = Comparing::new(&done.run, partition);
        this.stage = match &this.work {
            None => Stage::Nothing(partition),
            Some(work) => {
                Stage::Running(Shared::new(Compared::new(&done, work)), 0, work.current())
            }
        };
        self.soon(Work::Compare);
    }

    pub(super) fn compare_more(&mut self, spare: &mut dyn FnMut() -> bool) {
        let (this, Some(done)) = (&mut self.comparison, &self.done) else { return };
        let (Some(work), Stage::Running(found, ..)) = (&mut this.work, &this.stage) else { return };
        let finished = carry_on(|| work.advance(EVENTS), spare);
        let found = match work.found().rows.len() == found.comparison.rows.len() {
            true => found.clone(),
            false => Shared::new(Compared::new(done, work)),
        };
        if finished {
            this.stage = Stage::Done(found);
            this.work = None;
        } else {
            this.stage = Stage::Running(found, work.thousandths(), work.current());
            self.soon(Work::Compare);
        }
    }

    /// The reader stops it, or the run is another one.
    pub(super) fn leave_comparison(&mut self, stage: fn(Shared<Compared>) -> Stage) {
        let this = &mut self.comparison;
        this.work = None;
        this.stage = match std::mem::take(&mut this.stage) {
            Stage::Running(found, ..) | Stage::Done(found) | Stage::Stale(found)
                if !found.comparison.rows.is_empty() =>
            {
                stage(found)
            }
            _ => Stage::Idle,
        };
    }
}
