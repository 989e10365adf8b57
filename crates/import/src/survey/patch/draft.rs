//! The files of a patch while it grows. An edit stays only if it helps, is on the list of safe
//! edits, weakens nothing, and makes no topic fare worse.

use super::edited;
use crate::deployment::Risk;
use crate::drill::{self, DrillChange, DrillReport, Options, part, rollout, weakening};
use crate::survey::{Group, Survey};
use crate::{Input, Setup};
use std::collections::{BTreeMap, BTreeSet};

/// The texts of the files that have changed, by their index among the inputs.
pub(crate) type Texts = BTreeMap<usize, String>;

/// Why a change is not part of the patch.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Refusal {
    /// It is no edit, has its risk already, can't be written, or has no effect.
    NoEdit,
    /// The cluster may have too few brokers.
    UnknownBrokers,
    /// It isn't on the list of safe edits, for this setup or another with the same file.
    Unlisted(Risk),
    /// It lowers a replication factor or a minimum, or allows more risk, in any setup.
    Weakens,
    /// The cluster would fare worse than it does now.
    Unsafe,
    /// So would another setup that has the same file.
    UnsafeForOthers { weakens: bool },
}

pub(crate) struct Draft<'a> {
    survey: &'a Survey<'a>,
    options: &'a Options,
    /// Each group's setup before the patch.
    pub originals: Vec<Setup>,
    pub texts: Texts,
}

pub(crate) fn changes(report: &DrillReport) -> impl Iterator<Item = &DrillChange> {
    let of_findings = report.findings.iter().flat_map(|finding| &finding.changes);
    of_findings.chain(report.remarks.iter().flat_map(|remark| &remark.changes))
}

impl<'a> Draft<'a> {
    pub(crate) fn new(survey: &'a Survey<'a>, options: &'a Options) -> Draft<'a> {
        let originals =
            survey.groups.iter().map(|it| as_drilled(survey, it, survey.inputs)).collect();
        Draft { survey, options, originals, texts: Texts::new() }
    }

    pub(crate) fn report(&self, group: &Group) -> Option<DrillReport> {
        Some(self.drill(group, &self.texts)?.1)
    }

    pub(crate) fn drill(&self, group: &Group, texts: &Texts) -> Option<(Setup, DrillReport)> {
        let mut inputs: Vec<Input> = self.survey.inputs.to_vec();
        texts.iter().for_each(|(file, text)| inputs[*file].text = text);
        let setup = as_drilled(self.survey, group, &inputs);
        let report =
            drill::report(&setup, &group.own(&inputs), self.options, drill::Purpose::Patch).ok()?;
        Some((setup, report))
    }

    /// Makes some of a report's changes. False if it can make none.
    pub(crate) fn advance(&mut self, group: &Group, report: &DrillReport) -> bool {
        // A new line moves those below it, so it needs a drill of its own.
        let (insertions, in_place): (Vec<_>, Vec<_>) = changes(report)
            .filter(|change| !change.edits.is_empty() && change.risk.is_none())
            .partition(|change| change.edits.iter().any(|edit| edit.adds_lines()));
        self.make(group, report, &in_place)
            || insertions.into_iter().any(|change| self.make(group, report, &[change]))
    }

    /// Makes the changes together, or else each half of them.
    fn make(&mut self, group: &Group, report: &DrillReport, changes: &[&DrillChange]) -> bool {
        if let Ok(texts) = self.try_changes(group, report, changes) {
            self.texts = texts;
            return true;
        }
        let (first, second) = changes.split_at(changes.len() / 2);
        !first.is_empty() && self.make(group, report, first) | self.make(group, report, second)
    }

    /// The texts after some changes of a report. No edit gets into a patch in another way.
    pub(crate) fn try_changes(
        &self,
        group: &Group,
        report: &DrillReport,
        made: &[&DrillChange],
    ) -> Result<Texts, Refusal> {
        let next = self.with_changes(group, made).ok_or(Refusal::NoEdit)?;
        let is_changed = |file: &usize| self.texts.get(file) != next.get(file);
        let is_step = made.iter().any(|it| it.risk.is_some());
        let (mut harms_another, mut weakens) = (false, false);
        for (other, original) in self.survey.groups.iter().zip(&self.originals) {
            if !other.files.iter().any(is_changed) {
                continue;
            }
            let (setup, after) = self.drill(other, &next).ok_or(Refusal::NoEdit)?;
            if rollout::needs_unknown_brokers(original, &setup) {
                return Err(Refusal::UnknownBrokers);
            }
            if let Some(risk) = rollout::risk(original, &setup).filter(|_| !is_step) {
                return Err(Refusal::Unlisted(risk));
            }
            let is_safe = rollout::is_safe(original, &setup);
            let is_weaker = weakening::weakens(original, &setup);
            weakens |= is_weaker;
            if !std::ptr::eq(other, group) {
                harms_another |= !is_safe;
            } else if after.cannot_tell.len() > report.cannot_tell.len()
                || made.iter().any(|change| is_left(change, &after))
            {
                return Err(Refusal::NoEdit);
            } else if !is_safe && !is_weaker {
                return Err(Refusal::Unsafe);
            }
        }
        match (harms_another, is_step) {
            (true, _) => Err(Refusal::UnsafeForOthers { weakens }),
            (_, true) => Err(Refusal::NoEdit),
            _ if weakens => Err(Refusal::Weakens),
            _ => Ok(next),
        }
    }

    /// `None` if there is no edit, or one can't be made.
    fn with_changes(&self, group: &Group, changes: &[&DrillChange]) -> Option<Texts> {
        let (mut next, edits) = (self.texts.clone(), changes.iter().flat_map(|it| &it.edits));
        let files: BTreeSet<usize> = edits.clone().map(|edit| edit.place.file).collect();
        for own in &files {
            let file = group.files[*own];
            let Input { name, text } = self.survey.inputs[file];
            let text = self.texts.get(&file).map_or(text, String::as_str);
            let edits = edits.clone().filter(|edit| edit.place.file == *own);
            let is_shared = |variable: &str| self.survey.shared.contains(name, variable);
            next.insert(file, edited(text, edits, &is_shared)?);
        }
        (!files.is_empty()).then_some(next)
    }
}

fn as_drilled(survey: &Survey, group: &Group, inputs: &[Input]) -> Setup {
    part::with_usual_brokers(&survey.setup(group, inputs)).into_owned()
}

/// Whether a report still asks for a change. The lines move with an edit, so they aren't compared.
/// Two settings on one line can have the same message.
fn is_left(change: &DrillChange, report: &DrillReport) -> bool {
    changes(report).any(|asked| {
        (&asked.message, &asked.text) == (&change.message, &change.text)
            && asked.edits.iter().any(|edit| change.edits.iter().any(|own| own.kind == edit.kind))
            && asked.edits.len() >= change.edits.len()
    })
}
