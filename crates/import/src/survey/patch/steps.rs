//! The changes that a patch leaves to people. Like ones are one step.

use crate::deployment::Risk;
use crate::drill::DrillChange;
use highwater_words::{DrillTexts, Lang, texts};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Stage {
    BeforeRollout,
    AfterRollout,
    /// The edits that aren't on the list. Several need a reassignment first.
    WithRisk,
    AfterReassignment,
    Producers,
    /// The other steps of a development setup assume its one broker.
    ForProduction,
}

/// What to do, and what to write or to run for that. The latter can have several lines.
pub(crate) type Said = (String, Option<String>);

#[derive(Clone)]
pub(crate) struct Step {
    pub stage: Stage,
    pub change: DrillChange,
    /// Why the patch refused the change, if its message doesn't say.
    pub refusal: Option<Risk>,
    pub harms_others: bool,
}

impl Step {
    fn risk(&self) -> Option<Risk> {
        self.refusal.or(self.change.risk)
    }

    fn is_like(&self, other: &Step, t: &DrillTexts) -> bool {
        let (own, others) = (&self.change, &other.change);
        let is_plan = [t.reassign_all, t.reassign_some].contains(&&*own.message);
        let is_same_work = match own.lines.is_empty() || others.lines.is_empty() {
            true => own.message == others.message && (own.text == others.text || !is_plan),
            false => own.text == others.text || self.risk().is_some(),
        };
        let reasons = |it: &Step| (it.stage, it.risk(), it.harms_others);
        is_same_work && reasons(self) == reasons(other)
    }
}

/// The steps of all setups, numbered in order. Each setup has its name.
pub(crate) fn numbered(setups: &[(&str, Vec<Step>)], lang: Lang) -> Vec<Said> {
    let (t, separator) = (texts(lang).drill, texts(lang).page.list_separator);
    // Several setups can be parts of one cluster, so each stage has the steps of all.
    let mut stages: Vec<Stage> = setups.iter().flat_map(|it| &it.1).map(|it| it.stage).collect();
    stages.sort_unstable();
    stages.dedup();
    let mut all = Vec::new();
    for stage in stages {
        let mut alike: Vec<(Vec<&str>, Vec<Said>)> = Vec::new();
        for (name, steps) in setups {
            let own = joined(steps.iter().filter(|step| step.stage == stage), lang);
            match alike.iter_mut().find(|(_, others)| *others == own) {
                Some((names, _)) => names.push(name),
                None => alike.push((vec![*name], own)),
            }
        }
        for (names, steps) in alike {
            all.extend(steps.into_iter().map(|(message, text)| match setups.len() {
                1 => (message, text),
                _ => (t.of_setup(&names.join(separator), &message), text),
            }));
        }
    }
    (1..).zip(all).map(|(number, (message, text))| (format!("{number}. {message}"), text)).collect()
}

/// Each step takes in the later ones that are like it.
fn joined<'a>(steps: impl Iterator<Item = &'a Step>, lang: Lang) -> Vec<Said> {
    let t = texts(lang).drill;
    let mut groups: Vec<Vec<&Step>> = Vec::new();
    for step in steps {
        match groups.iter_mut().find(|group| group[0].is_like(step, t)) {
            Some(group) => group.push(step),
            None => groups.push(vec![step]),
        }
    }
    groups.iter().map(|group| said(group, lang)).collect()
}

fn said(group: &[&Step], lang: Lang) -> Said {
    let (t, first) = (texts(lang).drill, group[0]);
    let changes: Vec<&DrillChange> = group.iter().map(|step| &step.change).collect();
    let is_at_one_place = changes.iter().all(|it| it.message == first.change.message);
    let (message, lines, risk) = if is_at_one_place {
        let written = distinct(changes.iter().filter_map(|it| it.text.clone()));
        (first.change.message.clone(), written, first.refusal)
    } else if changes.iter().all(|it| it.text == first.change.text) {
        let message = t.change_places(&places(&changes, lang));
        (message, Vec::from_iter(first.change.text.clone()), first.risk())
    } else {
        let line =
            |it: &&DrillChange| Some(format!("{}: {}", places(&[*it], lang), it.text.as_ref()?));
        (t.change_each.to_owned(), distinct(changes.iter().filter_map(line)), first.risk())
    };
    let message = risk.map_or(message.clone(), |risk| risk.before(&message, t));
    let message = if first.harms_others { t.only_here(&message) } else { message };
    (message, (!lines.is_empty()).then(|| lines.join("\n")))
}

/// `a.yaml:4,9, b.yaml:4`. None is left out, since each needs the change.
fn places(changes: &[&DrillChange], lang: Lang) -> String {
    let files = distinct(changes.iter().filter_map(|it| it.file.as_ref()));
    let with_lines = |file: &String| {
        let own = changes.iter().filter(|it| it.file.as_ref() == Some(file));
        let mut lines = distinct(own.flat_map(|it| &it.lines));
        lines.sort_unstable();
        format!("{file}:{}", Vec::from_iter(lines.iter().map(|it| it.to_string())).join(","))
    };
    Vec::from_iter(files.into_iter().map(with_lines)).join(texts(lang).page.list_separator)
}

/// In the order in which they first come.
fn distinct<T: Ord + Clone>(items: impl Iterator<Item = T>) -> Vec<T> {
    let mut seen = std::collections::BTreeSet::new();
    items.filter(|item| seen.insert(item.clone())).collect()
}
