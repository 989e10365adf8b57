//! The effect of a change: "With acks=all, 0 records were lost instead of 10."

use super::writer::{named, price_of};
use super::{AdviceWriter, Change, Figures, Harm, HarmKind, Price, ProducerFigures};
use crate::message::figures::{count, rough_duration};
use highwater_protocol::Micros;
use highwater_words::{AdviceTexts, Thing, texts};

/// Less time without a leader than this is not worth a word beside the harm itself.
const LEADERLESS_MIN: Micros = Micros::from_secs(1);

impl AdviceWriter<'_> {
    /// Changes in as few words as a button has room for: `acks=all`. Whose setting it is stands
    /// there only if others have it too.
    pub fn label(&self, changes: &[Change]) -> String {
        self.joined(changes, texts(self.lang).advice.list)
    }

    fn joined(&self, changes: &[Change], separator: &str) -> String {
        let texts = texts(self.lang).advice;
        let written = changes.iter().map(|change| {
            let settings = change.settings().into_iter();
            let settings: Vec<_> = settings.map(|(key, new)| format!("{key}={new}")).collect();
            let settings = settings.join(separator);
            match self.is_only_one(change) && change.conduct(texts).is_none() {
                true => settings,
                false => named(change, settings, texts),
            }
        });
        written.collect::<Vec<_>>().join(separator)
    }

    /// What changes made with the schedule had for effect, by the figures of the runs before and
    /// after. The harm that they are against comes first, then what got worse, then the latency.
    pub fn effect(
        &self,
        changes: &[Change],
        harm: Harm,
        (before, after): (&Figures, &Figures),
    ) -> String {
        let texts = texts(self.lang).advice;
        let effects = effects(harm, before, after, texts).join(texts.effect_and);
        // What an operator does is a sentence of its own.
        let what = match changes.iter().any(|change| change.conduct(texts).is_some()) {
            true => texts.effect_change.to_owned(),
            false => self.joined(changes, texts.effect_also),
        };
        // `effects` has already named every trade-off except the latency.
        let price = Price { latency: Price::new(harm, before, after).latency, ..Price::default() };
        texts.effect(&what, &effects) + &price_of(&price, false, texts)
    }

    /// Whether no other topic or client has such a setting.
    fn is_only_one(&self, change: &Change) -> bool {
        match change.whose() {
            Some((Thing::Producer, _)) => self.schedule.producers.len() == 1,
            Some((Thing::Consumer, _)) => self.schedule.consumers.len() == 1,
            Some(_) => self.schedule.topic_specs().count() == 1,
            None => true,
        }
    }
}

/// What is otherwise after a change against `harm`.
fn effects(harm: Harm, before: &Figures, after: &Figures, texts: &AdviceTexts) -> Vec<String> {
    let is_failed = harm.kind == HarmKind::Failed;
    type Of = fn(&ProducerFigures) -> u64;
    type Text = fn(&AdviceTexts, &str, &str) -> String;
    let records: [(bool, Of, Text); 6] = [
        (harm.kind == HarmKind::Lost, |own| own.lost, AdviceTexts::effect_lost),
        (harm.kind == HarmKind::AtRisk, |own| own.at_risk, AdviceTexts::effect_at_risk),
        (harm.kind == HarmKind::Duplicated, |own| own.duplicated, AdviceTexts::effect_duplicated),
        (is_failed, |own| own.refused, AdviceTexts::effect_refused),
        (is_failed, |own| own.timed_out, AdviceTexts::effect_timed_out),
        (is_failed, |own| own.pending, AdviceTexts::effect_pending),
    ];
    let (mut against, mut worse) = (Vec::new(), Vec::new());
    for (selected, of, text) in records {
        let (before, after) = (before.sum(of), after.sum(of));
        let written = || text(texts, &count(before), &count(after));
        match selected {
            true if before > 0 => against.push(written()),
            _ if after > before => worse.push(written()),
            _ => {}
        }
    }
    let time = |(before, after): (Micros, Micros)| {
        texts.effect_leaderless(&rough_duration(before), &rough_duration(after))
    };
    if matches!(harm.kind, HarmKind::Waited | HarmKind::Unread) {
        let of = |figures: &Figures| rough_duration(Micros(figures.amount(harm)));
        let (before, after) = (of(before), of(after));
        against.push(match harm.kind {
            HarmKind::Waited => texts.effect_waited(&before, &after),
            _ => texts.effect_unread(&before, &after),
        });
    }
    if harm.kind == HarmKind::Leaderless {
        against.push(time((Micros(before.amount(harm)), Micros(after.amount(harm)))));
    } else if Price::new(harm, before, after).leaderless >= LEADERLESS_MIN {
        worse.push(time((before.leaderless(), after.leaderless())));
    }
    against.extend(worse);
    against
}
