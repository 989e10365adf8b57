//! What keeps a drill from answering. Neither a pass nor a finding may rest on a guess.

use super::Purpose;
use super::report::{DrillCause as Cause, DrillDoubt, DrillReport};
use crate::note::{Doubt, Note, Problem};
use crate::paths;
use crate::setup::{Format, Origin, Setup};
use highwater_words::{Lang, texts};

pub(crate) struct Doubts<'a> {
    pub notes: Vec<&'a Note>,
    /// Those that prevent only a pass.
    pub beside: Vec<&'a Note>,
    worst: Option<Doubt>,
}

impl<'a> Doubts<'a> {
    pub(crate) fn of(setup: &'a Setup) -> Doubts<'a> {
        let has = |format| setup.files.iter().any(|file| file.format == Some(format));
        let doubt = |note: &Note| match note.place.and_then(|it| setup.files[it.file].format) {
            // The cluster's own word counts for more than its image.
            _ if has(Format::Log)
                && matches!(note.problem, Problem::UnknownImage | Problem::NotFollowed { .. }) =>
            {
                None
            }
            // Nothing else shows what a failure does to the files' groups.
            _ if note.problem == Problem::NoOffsetsTopic => {
                (setup.home.is_none() && setup.groups().next().is_some()).then_some(Doubt::Beside)
            }
            // A skipped line of any other file leaves the nodes as they are.
            Some(Format::Compose | Format::Kubernetes | Format::Strimzi | Format::HelmValues) => {
                note.doubt()
            }
            Some(Format::Msk | Format::Terraform | Format::Variables) => note.doubt(),
            _ => note.doubt().map(|doubt| match note.problem {
                Problem::UnreadableLine | Problem::UnreadableRest => Doubt::Value,
                _ => doubt,
            }),
        };
        let all = setup.notes.iter().filter(|note| doubt(note).is_some());
        let (beside, notes): (Vec<&Note>, Vec<&Note>) =
            all.partition(|it| doubt(it) == Some(Doubt::Beside));
        Doubts { worst: notes.iter().filter_map(|note| doubt(note)).max(), notes, beside }
    }

    /// Adds the notes to a report that has its findings: each as what is missing, as accepted, or
    /// as a warning. Of those that differ only in their line, the first stands for all.
    pub(crate) fn add_to(
        &self,
        report: &mut DrillReport,
        setup: &Setup,
        purpose: Purpose,
        lang: Lang,
    ) {
        let (t, fails) = (texts(lang).drill, report.findings.iter().any(|it| it.new));
        for note in setup.notes.iter().filter(|note| !note.is_in_drill()) {
            let (message, is_beside) =
                (note.message(&setup.files, lang), self.beside.contains(&note));
            let counts = match purpose {
                Purpose::Patch if is_beside => false,
                Purpose::Survey { is_covered: true, .. } if note.problem == Problem::NoCluster => {
                    false
                }
                _ => is_beside || self.notes.contains(&note),
            };
            let file = note.place.map_or("", |at| paths::base(&setup.files[at.file].name));
            let doubt = DrillDoubt {
                setup: String::new(),
                file: file.to_owned(),
                reason: note.problem.id(),
            };
            match purpose {
                _ if !counts => {}
                _ if report.doubts.contains(&doubt) => continue,
                Purpose::Survey { accepts, .. } if accepts(&doubt) => {
                    report.not_judged.push(t.of_setup(t.known, &message))
                }
                _ if is_beside && (fails || note.place.is_none() && !self.notes.is_empty()) => {}
                _ => report.cannot_tell.push(message.clone()),
            }
            report.doubts.extend(counts.then_some(doubt));
            report.warnings.push(message);
        }
    }

    pub(crate) fn has_open_nodes(&self) -> bool {
        self.worst == Some(Doubt::Nodes)
    }

    /// Whether a finding could be wrong for what is missing. `origins` are those of the values
    /// behind it.
    pub(crate) fn decide(&self, cause: Cause, mut origins: impl Iterator<Item = Origin>) -> bool {
        let Some(worst) = self.worst else { return false };
        let counts_nodes = matches!(
            cause,
            Cause::OnlyBroker | Cause::NoMajority | Cause::TooFewBrokers | Cause::SameRack
        );
        let is_open = |note: &&Note| match &note.problem {
            Problem::Unresolved { name } | Problem::BadValue { name } => {
                cause != Cause::WeakAcks || name.ends_with("acks")
            }
            _ => cause != Cause::WeakAcks,
        };
        let is_guess = |origin: Origin| match origin {
            Origin::File(_) | Origin::Chosen => false,
            Origin::Inferred(place) => self.notes.iter().any(|note| note.place == Some(place)),
            Origin::Default(_) | Origin::Assumed if worst == Doubt::Value => {
                matches!(cause, Cause::WeakAcks | Cause::UncleanElection)
                    && self.notes.iter().any(is_open)
            }
            Origin::Default(_) | Origin::Assumed => self.notes.iter().any(is_open),
        };
        counts_nodes && self.has_open_nodes() || origins.any(is_guess)
    }
}
