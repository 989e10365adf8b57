//! Line one: the worst harm, who was spared, and what became of the data.

use highwater_protocol::Acks;
use highwater_sim::ledger::harms::{Kind, Owner};
use highwater_words::{Lang, count, texts};

use super::figures::{coarse_instant, rough_duration};
use super::{capital, headline, join};
use crate::assessment::scope::{Held, Scope};
use crate::assessment::{Assessment, Conclusion};

/// More clients or topics are only counted.
const NAMES_MAX: usize = 2;

fn listed(names: &[String], lang: Lang) -> String {
    match names {
        [first, last] => texts(lang).why.and(first, last),
        _ => names.join(texts(lang).why.list),
    }
}

impl Assessment {
    /// The first line of the verdict: the worst news, and what became of the data.
    pub fn first_line(&self, lang: Lang) -> String {
        let t = texts(lang);
        let first = self.first();
        let sentence = match first {
            Conclusion::Harm(harm) if harm.impact.kind == Kind::Lost => {
                self.loss(harm.amount(), lang)
            }
            _ if self.says_writes_never_stopped() => t.reason.never_stopped.to_owned(),
            _ if first.says_nothing_of_data() => {
                let harm = &self.with_spared(first.clause(lang), lang);
                capital(match self.repeats_in_line_one() {
                    Some(repeats) if repeats.impact.kind.is_of_output() => {
                        t.reason.but_outputs(harm, &count(repeats.amount()))
                    }
                    Some(repeats) => t.reason.but_copies(harm, &count(repeats.amount())),
                    None => self.with_what_held(harm, lang),
                })
            }
            _ => headline::first_sentence(first, lang),
        };
        let news = match self.leading_notice() {
            Some(notice) => Some(headline::notice(notice, lang)),
            None => self.last_state.line(None, lang).filter(|_| self.leads_with_last_state()),
        };
        self.with_stop(news.map_or(sentence.clone(), |news| join(&news, &sentence)), lang)
    }

    /// Whether line one says of writes too that all was well.
    pub(crate) fn says_writes_never_stopped(&self) -> bool {
        *self.first() == Conclusion::Good
            && self.scope.has_changes
            && self.notices.is_empty()
            && self.last_state.is_well()
    }

    /// That the run was stopped, if it was.
    pub fn stop(&self, lang: Lang) -> Option<String> {
        let (now, end) = self.stopped?;
        Some(texts(lang).reason.stopped(&coarse_instant(now), &coarse_instant(end)))
    }

    /// Limits what is said about a stopped run to the time before its stop.
    pub(crate) fn with_stop(&self, said: String, lang: Lang) -> String {
        match self.stop(lang) {
            Some(stop) => join(&stop, &texts(lang).reason.until_then(&said)),
            None => said,
        }
    }

    fn with_what_held(&self, harm: &str, lang: Lang) -> String {
        let t = texts(lang);
        match self.scope.held {
            _ if self.has_exactly_once_in_line_one() => t.reason.and_exactly_once(harm),
            Some(Held::NoRepeats) => t.reason.and_no_repeats(harm),
            Some(Held::Transactions) => t.reason.and_committed(harm),
            None => t.verdict.head_but(harm),
        }
    }

    fn with_spared(&self, clause: String, lang: Lang) -> String {
        let (t, spared) = (texts(lang), &self.scope.spared);
        let name = |(client, name): &(Owner, String)| match client {
            Owner::Producer => t.why.producer(name),
            Owner::Consumer => t.why.consumer(name),
            Owner::Group | Owner::Partition => t.step.group(name),
        };
        let who = match spared.len() {
            0 => return clause,
            1..=NAMES_MAX => listed(&Vec::from_iter(spared.iter().map(name)), lang),
            many => t.step.clients(&count(many)),
        };
        t.reason.spared(&clause, &who, &count(spared.len()))
    }

    fn loss(&self, records: u64, lang: Lang) -> String {
        let (words, Scope { by_acks, topics, .. }) = (texts(lang), &self.scope);
        let (t, all) = (words.reason, &count(records));
        let is_unasked = by_acks.iter().any(|(acks, lost)| *acks == Acks::None && *lost > 0);
        let lost = if is_unasked { t.records_lost(all) } else { words.verdict.lost(all) };
        let share = |(acks, own): &(Acks, u64)| match *own {
            0 => t.none_with(&acks.to_string()),
            own if own == records => t.all_with(&acks.to_string(), all),
            own => t.some_with(&count(own), &acks.to_string()),
        };
        let (clause, rest) = match (&by_acks[..], topics) {
            ([(Acks::All | Acks::Leader, _)], Some(topics)) => {
                let spared = match topics.spared.len() {
                    ..=NAMES_MAX => {
                        t.topic(&listed(&topics.spared, lang), &count(topics.spared.len()))
                    }
                    many => words.cause.other_topics(&count(many)),
                };
                let rest = match topics.longer {
                    Some(longer) => t.lost_none_but(&spared, &rough_duration(longer)),
                    None => t.lost_none(&spared),
                };
                (t.topic_lost(&topics.lost, all), Some(capital(rest)))
            }
            ([(Acks::All, _)], _) => (t.despite(&lost), None),
            ([] | [_], _) if !is_unasked => (lost, None),
            (shares, _) => (
                t.by_acks(
                    &lost,
                    &Vec::from_iter(shares.iter().map(share)).join(words.why.clause_list),
                ),
                None,
            ),
        };
        let has_diverged = self.harms.is_stated(Kind::Diverged);
        let clause = if has_diverged { t.and_diverged(&clause) } else { clause };
        let first = capital(clause + words.why.full_stop);
        rest.map_or_else(|| first.clone(), |rest| join(&first, &rest))
    }
}
