//! The effect of a change: "With acks=all: lost 10 → 0."

use super::writer::alike;
use super::{Advice, AdviceWriter, Change, Trial};
use crate::contrast::{Measure, Pair, Row, Shift};
use highwater_sim::ledger::harms::{Kind, Scorecards};
use highwater_words::{AdviceTexts, Thing, texts};

impl AdviceWriter<'_> {
    /// Changes in as few words as a button has room for: `acks=all`. Whose setting it is stands
    /// there only if others have it too.
    pub fn label(&self, changes: &[Change]) -> String {
        self.joined(changes, texts(self.lang).advice.list)
    }

    pub(super) fn joined(&self, changes: &[Change], separator: &str) -> String {
        let written = alike(changes).map(|same| {
            let change = &same[0];
            if let Some(retries) = self.retries(same, self.is_only_one(change)) {
                return retries;
            }
            let settings = change.settings().into_iter();
            let settings: Vec<_> = settings
                .map(|(key, new)| format!("{}={new}", change.key(self.schedule, key)))
                .collect();
            let settings = settings.join(separator);
            match self.is_only_one(change) && change.conduct(self.lang).is_none() {
                true => settings,
                false => self.named(same, settings),
            }
        });
        highwater_protocol::order::each_once(written).join(separator)
    }

    /// Unlimited retries in words, with the library's name for them if it has its own.
    pub(super) fn retries(&self, same: &[Change], is_only_one: bool) -> Option<String> {
        let Change::Setting { key: "retries", .. } = same[0] else { return None };
        let t = texts(self.lang).remedy;
        let words = match same[0].key(self.schedule, "retries") {
            "retries" => t.unlimited_retries.to_owned(),
            key => t.unlimited_retries_by(key),
        };
        Some(if is_only_one { words } else { self.named(same, words) })
    }

    /// Whether no other topic or client has such a setting.
    pub(super) fn is_only_one(&self, change: &Change) -> bool {
        match change.whose() {
            Some((Thing::Producer, _)) => self.schedule.producers.len() == 1,
            Some((Thing::Consumer, _)) => self.schedule.consumers.len() == 1,
            Some((Thing::Group, _)) => self.schedule.groups().count() == 1,
            Some((_, name)) => self.schedule.topic_specs().all(|topic| {
                topic.name == name || self.schedule.environment.role_of(&topic.name).is_some()
            }),
            None => true,
        }
    }

    /// The rest of the `diff`: what else gets better, and what gets worse.
    pub(super) fn side_effects(&self, advice: &Advice, trial: &Trial) -> [String; 2] {
        let (texts, lang) = (texts(self.lang).advice, self.lang);
        let Some(after) = &trial.after else { return Default::default() };
        let pair = Pair { before: &advice.before, after };
        let others = pair.measures().into_iter().filter(|it| *it != Measure::of(advice.harm.kind));
        let better = others.map(|it| pair.row(it, lang)).filter(|row| row.trend.is_lt());
        let worse = trial.costs(advice).into_iter().map(|shift| shift.row(lang));
        let change = |Row { name, cells: [old, new], .. }| format!("{name} {old} → {new}");
        let say = |text: fn(&AdviceTexts, &str) -> String, rows: Vec<Row>| {
            let all = Vec::from_iter(rows.into_iter().map(change)).join(texts.separator);
            if all.is_empty() { all } else { text(texts, &all) }
        };
        [say(AdviceTexts::also, better.collect()), say(AdviceTexts::price, worse.collect())]
    }
}

impl Trial {
    /// What is worse with it, also with other seeds and timings; the worst first.
    pub(super) fn costs(&self, advice: &Advice) -> Vec<Shift> {
        let pair = self.after.as_deref().map(|after| Pair { before: &advice.before, after });
        let mut all = pair.map(Pair::prices).unwrap_or_default();
        all.retain(|shift| !self.accidents.contains(&shift.measure));
        // Repeats that the run's end has only put off are no cost of the change.
        let due =
            |cards: &Scorecards| cards.sum(|it| it.amount(Kind::Repeated) + it.left_to_repeat);
        if self.after.as_deref().is_some_and(|after| due(after) <= due(&advice.before)) {
            all.retain(|shift| shift.measure != Measure::Harm(Kind::Repeated));
        }
        all
    }
}
