//! An analysis with its trials done, and the work that leads there.

use std::cell::Cell;
use std::ops::Deref;
use std::pin::Pin;
use std::rc::Rc;

use highwater_sim::pause::at_once;
use highwater_trials::Runner;

use crate::analysis::Analysis;
use crate::causes::Causes;
use crate::diagnosis::Diagnosis;
use crate::luck::Luck;
use crate::why::Why;

/// It is made once for a run, and never changes. Every reason and every blamed fault comes from it.
#[derive(Debug)]
#[non_exhaustive]
pub struct Diagnosed {
    pub analysis: Rc<Analysis>,
    pub causes: Causes,
    pub diagnosis: Diagnosis,
    pub luck: Option<Luck>,
}

impl Diagnosed {
    /// Runs the trials with their whole budget, and without pauses.
    pub fn new(analysis: &Rc<Analysis>) -> Diagnosed {
        at_once(Inquiry::new(analysis).diagnose())
    }

    /// It has the phases of the outages, but blames no fault for a harm to records.
    pub fn without_trials(analysis: &Rc<Analysis>) -> Diagnosed {
        at_once(Inquiry::new(analysis).limited(0).diagnose())
    }

    /// Its explanations of harms name only faults that trials have confirmed.
    pub fn why(&self) -> Why<'_> {
        self.analysis.why().with_causes(&self.causes)
    }
}

impl Deref for Diagnosed {
    type Target = Analysis;

    fn deref(&self) -> &Analysis {
        &self.analysis
    }
}

/// The work of diagnosing a run, for callers that limit it or show its progress.
pub struct Inquiry {
    analysis: Rc<Analysis>,
    runner: Runner,
}

impl Inquiry {
    pub fn new(analysis: &Rc<Analysis>) -> Inquiry {
        let harms = Vec::from_iter(analysis.assessment.harms.stated().cloned());
        let runner = Runner::new(&analysis.run, &analysis.plan.action_lines, &harms);
        Inquiry { analysis: Rc::clone(analysis), runner }
    }

    /// Lowers the budget to this many events.
    pub fn limited(mut self, events: u64) -> Inquiry {
        self.runner.limit(events);
        self
    }

    /// Runs trials on so many threads. The result is the same on any number.
    pub fn on_threads(mut self, threads: usize) -> Inquiry {
        self.runner.set_threads(threads);
        self
    }

    /// The events spent, which go on changing, and the budget.
    pub fn progress(&self) -> (Rc<Cell<u64>>, u64) {
        self.runner.progress()
    }

    /// Pauses after each moment of work. Without the box, each crate that awaits the work would
    /// compile its own copy.
    #[inline(never)]
    pub fn diagnose(self) -> Pin<Box<dyn Future<Output = Diagnosed>>> {
        Box::pin(self.work())
    }

    async fn work(self) -> Diagnosed {
        let Inquiry { analysis, mut runner } = self;
        let causes = Causes::find(&mut runner, &analysis.run, &analysis.assessment.harms).await;
        let luck = Luck::find(&mut runner, &analysis).await;
        drop(runner);
        let diagnosis = analysis.why_in_slices().await.with_causes(&causes).diagnose().await;
        Diagnosed { analysis, causes, diagnosis, luck }
    }
}
