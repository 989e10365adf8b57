//! The remedies of a diagnosis as edits of its script. `rules` lists those of each rule, and the
//! other modules have the means.

mod clients;
mod cluster;
mod faults;
mod limits;
mod operator;
mod rules;
mod storage;

use highwater_protocol::order::{self, each_once};
use highwater_scenario::Plan;
use highwater_sim::Schedule;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::TopicSpec;
use highwater_sim::waits::Wait;

use super::Change;
use super::settings::is_timeout;
use crate::diagnosis::{Diagnosis, Remedy, RootCause};
use crate::why::Why;

/// Changes that are made together. An empty one is left out.
pub(crate) type Edit = Vec<Change>;

pub(crate) struct Remedies<'a> {
    pub why: &'a Why<'a>,
    pub diagnosis: &'a Diagnosis,
    /// Without it, there are only the remedies that are settings.
    pub script: Option<(&'a str, &'a Plan)>,
}

impl<'a> Remedies<'a> {
    fn schedule(&self) -> &'a Schedule {
        self.why.run().schedule()
    }

    fn topic(&self, cause: &RootCause) -> Option<&'a TopicSpec> {
        let id = cause.decisive_partition()?;
        self.schedule().topic_specs().nth(self.why.run().history().partition(id)?.topic.0.into())
    }

    /// The waits of every client that the same rule held up at the time of a cause.
    fn waits_like(&self, cause: &RootCause) -> Vec<&'a Wait> {
        let Some(own) = &cause.wait else { return Vec::new() };
        let same = self.diagnosis.waits.iter().filter(|other| other.rule == cause.rule);
        let same = same.flat_map(|other| &other.wait);
        let then = same.filter(|it| it.when.0 <= own.when.1 && own.when.0 <= it.when.1);
        then.flat_map(|it| it.waits()).collect()
    }

    /// The edits against a harm, by their tiers, and within those in the order of its remedies.
    pub(crate) fn against(&self, kind: Kind) -> Vec<Edit> {
        let Some(harm) = self.diagnosis.harm(kind) else { return Vec::new() };
        let edits = harm.remedies.iter().flat_map(|remedy| match *remedy {
            Remedy::Against { rule, cause } => {
                self.against_rule(&RootCause { rule, ..harm.causes[cause].clone() })
            }
            Remedy::LeaveOut(action) => vec![self.leave_out(action, kind)],
        });
        let edits = edits.chain(self.against_limit(kind)).chain(self.against_faults(kind));
        let is_known = |change: &Change| {
            change.library(self.schedule()).is_none_or(|it| !it.lacks(change.setting().0))
        };
        let edits = edits.map(|edit| Vec::from_iter(edit.into_iter().filter(is_known)));
        let mut edits = each_once(edits.filter(|edit| !edit.is_empty()));
        // A write that only waits longer is still held up.
        let is_patience = |change: &Change| kind == Kind::Failed && is_timeout(change.setting().0);
        order::sort_by_key(&mut edits, |edit| (edit[0].tier(), is_patience(&edit[0])));
        edits
    }

    fn against_rule(&self, cause: &RootCause) -> Vec<Edit> {
        let mut all = self.of_rule(cause);
        all.extend(Vec::from_iter(all.iter().filter_map(|it| self.within_limit(cause.kind?, it))));
        // Whatever is done about a wait, a leader that moves fails a write without retries.
        if cause.kind == Some(Kind::Failed) && cause.wait.is_some() {
            for edit in all.iter_mut().filter(|edit| !edit.is_empty()) {
                edit.extend(self.retries(cause));
            }
        }
        all
    }
}
