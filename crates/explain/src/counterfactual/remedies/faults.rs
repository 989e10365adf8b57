//! The remedies that cure a fault or end it sooner. They follow from the faults as they happened.

use highwater_protocol::Micros;
use highwater_protocol::order::{self, each_once};
use highwater_scenario::Names;
use highwater_sim::ledger::harms::Kind;
use highwater_sim::schedule::Endpoint;

use super::operator::reaction_to;
use super::{Edit, Remedies};
use crate::counterfactual::rewrite::{Conduct, Cure};
use crate::why::{Fault, FaultKind};

/// So many cures are tried against a harm, and so many nodes are brought back, each by itself.
const CURES_MAX: usize = 4;
const RETURNS_MAX: usize = 3;
/// A crashed application is started again after this time.
const RESTART: Micros = Micros::from_secs(1);

impl Remedies<'_> {
    pub(super) fn against_faults(&self, kind: Kind) -> Vec<Edit> {
        let all = self.why.faults().in_order();
        let curable = Vec::from_iter(all.iter().filter_map(|it| Some((*it, self.cure_of(it)?))));
        let causes = self.diagnosis.causes(Some(kind)).iter().filter(|cause| cause.amount > 0);
        let waits = causes.flat_map(|cause| &cause.wait);
        let named = each_once(waits.flat_map(|wait| wait.faults.iter().copied()));
        let suspects = [named.clone(), self.nearest(all, kind)].concat();
        let mut edits = Vec::new();
        let mut cured: Vec<Fault> = Vec::new();
        for fault in &suspects {
            let Some(cure) = self.cure_of(fault) else { continue };
            if edits.len() < CURES_MAX && !cured.contains(fault) {
                let same = curable.iter().filter(|it| it.1 == cure).map(|it| it.0);
                let first = if named.contains(fault) { &named[..] } else { &[*fault] };
                let together = with_related(first, &Vec::from_iter(same));
                edits.push(self.cured(cure, &together));
                cured.extend(together);
            }
        }
        let returns =
            each_once(suspects.into_iter()).into_iter().filter_map(|fault| self.sooner(&fault));
        edits.extend(returns.take(RETURNS_MAX));
        edits
    }

    /// The faults to try although no wait names them, those nearest to the harm's start first.
    fn nearest(&self, mut all: Vec<Fault>, kind: Kind) -> Vec<Fault> {
        let harms = &self.diagnosis.assessment.harms;
        let harm = harms.get(kind).filter(|_| harms.is_stated(kind));
        let starts = harm.into_iter().flat_map(|harm| &harm.parts).map(|part| part.when.0);
        let Some(start) = starts.min() else { return Vec::new() };
        order::sort_by_key(&mut all, |fault| fault.time.0.abs_diff(start.0));
        all
    }

    /// A single crash has no cure.
    fn cure_of(&self, fault: &Fault) -> Option<Cure> {
        let zookeeper = Endpoint::Node(self.schedule().controller);
        let mut same = self.why.faults().all.iter().filter(|it| it.kind == fault.kind);
        Some(match fault.kind {
            FaultKind::Paused(_) => Cure::Pauses,
            FaultKind::Crashed(_) if same.nth(1).is_some() => Cure::CrashLoop,
            FaultKind::DiskFilled(_) => Cure::FullDisk,
            FaultKind::SlowDisk(..) | FaultKind::LogDirFailed(_) => Cure::Disk,
            FaultKind::SlowBroker(..) | FaultKind::SlowConsumer(..) => Cure::SlowNode,
            FaultKind::Cut(link)
                if !self.schedule().features.kraft && [link.from, link.to].contains(&zookeeper) =>
            {
                Cure::ZooKeeper
            }
            FaultKind::Cut(_) => Cure::CutLink,
            FaultKind::Slowed(..) => Cure::SlowLink,
            _ => return None,
        })
    }

    fn cured(&self, cure: Cure, faults: &[Fault]) -> Edit {
        let nodes = order::distinct(faults.iter().filter_map(|fault| fault.kind.node()));
        let conduct = Conduct::Cure(cure, self.named(|names| names.nodes(&nodes)), nodes.len());
        self.rewritten(conduct, self.actions_of(faults), Vec::new())
    }

    /// The actions that begin these faults, and those that end only them.
    pub(super) fn actions_of(&self, faults: &[Fault]) -> Vec<u32> {
        let begins = order::distinct(faults.iter().map(|fault| fault.action));
        let others =
            self.why.faults().all.iter().filter(|it| begins.binary_search(&it.action).is_err());
        let needed = order::distinct(others.filter_map(|fault| self.repair_of(fault)));
        let ends = faults.iter().filter_map(|fault| self.repair_of(fault));
        order::distinct(ends.filter(|end| needed.binary_search(end).is_err()).chain(begins))
    }

    /// The index of the first action that undoes a fault.
    pub(super) fn repair_of(&self, fault: &Fault) -> Option<u32> {
        let later = &self.schedule().actions[fault.action as usize..];
        let undo = later[0].action.undo()?;
        Some(fault.action + later.iter().position(|timed| timed.action == undo)? as u32)
    }

    /// Starts a process soon after it went down.
    fn sooner(&self, fault: &Fault) -> Option<Edit> {
        let schedule = self.schedule();
        let is_down = fault.kind.stops_process()
            && !matches!(fault.kind, FaultKind::Paused(_) | FaultKind::Restarted(_));
        let node = fault.kind.node().filter(|_| is_down)?;
        let producer = self.why.run().producer_index(node).map(|index| &schedule.producers[index]);
        let (at, conduct) = if producer.is_some_and(|it| it.config.transactional_id.is_some()) {
            (fault.time + RESTART, Conduct::RestartProducer(self.named(|it| it.writer(node))))
        } else {
            let at = reaction_to(fault.time);
            (at, Conduct::BringBack(self.who(node), at))
        };
        let start =
            Names::new(schedule).action(&schedule.actions[fault.action as usize].action.undo()?);
        let is_sooner = at < fault.until.unwrap_or(schedule.end);
        is_sooner.then(|| self.rewritten(conduct, Vec::new(), vec![(at, start)]))
    }
}

/// Those of `all` that are among `first`, that repeat one of them, or that begin with one of them.
fn with_related(first: &[Fault], all: &[Fault]) -> Vec<Fault> {
    let mut related = Vec::from_iter(all.iter().copied().filter(|it| first.contains(it)));
    loop {
        let kinds = order::distinct(related.iter().map(|fault| fault.kind));
        let times = order::distinct(related.iter().map(|fault| fault.time));
        let more = all
            .iter()
            .filter(|it| kinds.contains(&it.kind) || times.binary_search(&it.time).is_ok());
        let more = Vec::from_iter(more.copied());
        if more.len() == related.len() {
            return more;
        }
        related = more;
    }
}
