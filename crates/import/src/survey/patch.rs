//! Makes a drill's changes in the files, drills again, and goes on until no safe edit is left. The
//! other changes become steps.

mod draft;
mod lines;
mod steps;
mod tree;

use super::{Group, Survey};
use crate::Setup;
use crate::deployment::Risk;
use crate::drill::edit::{Edit, Kind};
use crate::drill::{DrillCause, DrillChange, Options, rollout, step};
use draft::{Draft, Refusal, changes};
use highwater_scenario::secrets;
use highwater_words::{DrillTexts, texts};
use similar::TextDiff;
use std::collections::BTreeSet;
use std::ops::Range;
use steps::{Said, Stage, Step};

/// One change can call for the next. This ends a chain of changes that undo each other.
const FOLLOW_UPS_MAX: usize = 20;
const CONTEXT: usize = 3;

/// Bytes of a file, and the text that takes their place.
type Splice = (Range<usize>, String);

pub struct Patch {
    /// The name, the old text and the new one of each file that changes.
    pub files: Vec<(String, String, String)>,
    /// What to do besides the patch, numbered in order, with what to write or to run.
    pub steps: Vec<Said>,
}

impl Survey<'_> {
    pub fn patch(&self, options: &Options) -> Patch {
        let (t, mut draft) = (texts(options.lang).drill, Draft::new(self, options));
        // Steps name lines, so they come after the edits of all setups.
        let pending: Vec<_> = self.groups.iter().map(|it| edit(&mut draft, it, t)).collect();
        let mut all = Vec::new();
        for ((group, old), pending) in self.groups.iter().zip(&draft.originals).zip(&pending) {
            all.push((&*group.name, left_over(&draft, group, old, pending, t)));
        }
        let steps = steps::numbered(&all, options.lang);
        let file = |(file, new): (usize, String)| {
            (self.inputs[file].name.to_owned(), self.inputs[file].text.to_owned(), new)
        };
        Patch { files: draft.texts.into_iter().map(file).collect(), steps }
    }
}

/// Makes a setup's edits. Returns the changes of existing topics, which a drill of the new files no
/// longer asks for.
fn edit(draft: &mut Draft, group: &Group, t: &DrillTexts) -> Vec<DrillChange> {
    let (mut report, mut pending) = (draft.report(group), Vec::new());
    let is_for_existing =
        |it: &&DrillChange| [t.existing_topics, t.existing_transactions].contains(&&*it.message);
    for _ in 0..report.iter().flat_map(changes).count() + FOLLOW_UPS_MAX {
        let Some(last) = &report else { break };
        pending.extend(changes(last).filter(is_for_existing).cloned());
        if !draft.advance(group, last) {
            break;
        }
        report = draft.report(group);
    }
    pending
}

/// The changes that are left, and the checks before them.
fn left_over(
    draft: &Draft,
    group: &Group,
    old: &Setup,
    pending: &[DrillChange],
    t: &DrillTexts,
) -> Vec<Step> {
    let Some((setup, report)) = draft.drill(group, &draft.texts) else { return Vec::new() };
    let reassigns = pending.iter().any(|change| change.message == t.existing_topics);
    let say = |stage, message: &str| Step {
        stage,
        change: step(message, None),
        refusal: None,
        harms_others: false,
    };
    let checks = rollout::checks(old, &setup, reassigns, t).into_iter();
    let mut all = Vec::from_iter(checks.map(|check| say(Stage::BeforeRollout, check)));
    let only_broker = report.findings.iter().find(|it| it.cause == DrillCause::OnlyBroker);
    let is_added_below =
        |it: &DrillChange| [t.existing_topics, t.check_first].contains(&&*it.message);
    for change in changes(&report).chain(pending).filter(|change| !is_added_below(change)) {
        let refused = draft.try_changes(group, &report, &[change]).err();
        let refusal = match refused {
            Some(Refusal::Unlisted(risk)) => Some(risk),
            Some(Refusal::Weakens | Refusal::UnsafeForOthers { weakens: true }) => {
                Some(Risk::Weaker)
            }
            _ => None,
        };
        let stage = match (refused, refusal.or(change.risk)) {
            (Some(Refusal::Unsafe | Refusal::UnsafeForOthers { .. }), _) => {
                Stage::AfterReassignment
            }
            _ if change.message == t.move_data => Stage::BeforeRollout,
            _ if change.needs_replicas => Stage::AfterReassignment,
            _ if only_broker.is_some_and(|it| it.changes.contains(change)) => Stage::ForProduction,
            (_, Some(Risk::Acks)) => Stage::Producers,
            (_, Some(Risk::Of(_))) => Stage::WithRisk,
            (_, Some(Risk::Weaker) | None) => Stage::AfterRollout,
        };
        let harms_others = matches!(refused, Some(Refusal::UnsafeForOthers { .. }));
        all.push(Step { stage, change: change.clone(), refusal, harms_others });
    }
    all.extend(reassigns.then(|| say(Stage::AfterRollout, t.reassign_existing)));
    if let Some(first) = all.iter().position(|it| it.stage == Stage::AfterReassignment) {
        all.insert(first, say(Stage::AfterReassignment, t.check_first));
    }
    all
}

/// `None` if one of the edits can't be made, or if a line with a secret would be in the patch.
fn edited<'a>(
    text: &str,
    edits: impl Iterator<Item = &'a Edit>,
    is_shared: lines::IsShared,
) -> Option<String> {
    let splice = |edit: &Edit| match &edit.kind {
        Kind::Insert(..) | Kind::InsertInDocument(..) => tree::splice(text, edit),
        _ => lines::splice(text, edit, is_shared),
    };
    let mut splices: Vec<Splice> = edits.map(splice).collect::<Option<_>>()?;
    splices.sort_by_key(|(range, new)| (range.start, new.clone()));
    splices.dedup_by(|next, kept| next.0.start < kept.0.end || next.0 == kept.0);
    let mut new = text.to_owned();
    for (range, insert) in splices.into_iter().rev() {
        new.replace_range(
            range,
            &if text.contains("\r\n") { insert.replace('\n', "\r\n") } else { insert },
        );
    }
    (new != text && !has_secret(&unified("", text, &new, 0), text)).then_some(new)
}

/// Whether a diff has a line that holds a secret in the file that it changes.
fn has_secret(diff: &str, text: &str) -> bool {
    let lines = |range: Range<usize>| {
        let start = text[..range.start].rfind('\n').map_or(0, |at| at + 1);
        text[start..].lines().take(text[start..range.end].lines().count())
    };
    let secret: BTreeSet<&str> = secrets::find_in_file(text).into_iter().flat_map(lines).collect();
    diff.lines().skip(2).filter_map(|line| line.get(1..)).any(|line| secret.contains(line))
}

fn unified(name: &str, old: &str, new: &str, context: usize) -> String {
    let path = crate::paths::normal(name);
    // `patch` reads a name with spaces only if a tab ends it.
    let end = if path.contains(' ') { "\t" } else { "" };
    let [from, to] =
        ["a", "b"].map(|side| quoted(&format!("{side}/{}", path.trim_start_matches('/'))) + end);
    let diff = TextDiff::from_lines(old, new);
    diff.unified_diff().context_radius(context).header(&from, &to).to_string()
}

/// A name as Git writes it in a diff.
fn quoted(path: &str) -> String {
    let is_special = |c: char| c.is_ascii_control() || c == '"';
    let escaped = |c: char| if is_special(c) { format!("\\{:03o}", c as u8) } else { c.into() };
    match path.contains(is_special) {
        true => format!("\"{}\"", path.chars().map(escaped).collect::<String>()),
        false => path.to_owned(),
    }
}

impl Patch {
    /// Only the lines that change, for people to read.
    pub fn brief(&self) -> String {
        self.files.iter().map(|(name, old, new)| unified(name, old, new, 0)).collect()
    }

    /// A unified diff with as much context as has no secret, and how to apply it if that is none.
    pub fn diff(&self, lang: highwater_words::Lang) -> (String, Option<&'static str>) {
        let (mut all, mut hint) = (String::new(), None);
        for (name, old, new) in &self.files {
            let mut diffs = (1..=CONTEXT).rev().map(|context| unified(name, old, new, context));
            all += &diffs.find(|diff| !has_secret(diff, old)).unwrap_or_else(|| {
                hint = Some(texts(lang).drill.without_context);
                unified(name, old, new, 0)
            });
        }
        (all, hint)
    }
}
