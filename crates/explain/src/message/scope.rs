//! Line one: the worst harm, who was spared, and what became of the data.

use highwater_protocol::Acks;
use highwater_words::{Lang, count, texts};

use super::figures::rough_duration;
use super::{capital, headline, join};
use crate::assessment::scope::{Client, Scope};
use crate::{Assessment, Headline};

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
    #[doc(hidden)]
    pub fn first_line(&self, lang: Lang) -> String {
        let (t, statement) = (texts(lang), self.headline());
        let sentence = match statement {
            Headline::Lost(records) => self.loss(*records, lang),
            Headline::Good if self.scope.has_changes && self.notices.is_empty() => {
                t.reason.never_stopped.to_owned()
            }
            _ if headline::says_nothing_of_data(statement) => {
                let harm = &self.with_spared(self.clause(statement, lang), lang);
                capital(match self.copies_in_line_one() {
                    Some(records) => t.reason.but_copies(harm, &count(records)),
                    None => t.verdict.head_but(harm),
                })
            }
            _ => statement.sentence(lang),
        };
        match self.leading_notice() {
            Some(notice) => join(&headline::notice(notice, lang), &sentence),
            None => sentence,
        }
    }

    /// That nothing was lost would pass for all that there is to say about the data.
    pub(crate) fn copies_in_line_one(&self) -> Option<u64> {
        let (first, mut rest) = (self.headline(), self.statements()[1..].iter());
        let copies = rest.find_map(|own| match own {
            Headline::Duplicated(records) => Some(*records),
            _ => None,
        });
        copies.filter(|_| headline::says_nothing_of_data(first))
    }

    /// A statement that follows the first line.
    pub(crate) fn sentence(&self, statement: &Headline, lang: Lang) -> String {
        capital(self.clause(statement, lang) + texts(lang).why.full_stop)
    }

    fn clause(&self, statement: &Headline, lang: Lang) -> String {
        let all = match statement {
            Headline::WriteOutage(outage) => self.scope.partitions.get(outage.client).copied(),
            _ => None,
        };
        headline::clause(statement, all, lang)
    }

    fn with_spared(&self, clause: String, lang: Lang) -> String {
        let (t, spared) = (texts(lang), &self.scope.spared);
        let name = |(client, name): &(Client, String)| match client {
            Client::Producer => t.why.producer(name),
            Client::Consumer => t.why.consumer(name),
            Client::Group => t.step.group(name),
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
        let has_diverged =
            self.statements().iter().any(|it| matches!(it, Headline::Diverged { .. }));
        let clause = if has_diverged { t.and_diverged(&clause) } else { clause };
        let first = capital(clause + words.why.full_stop);
        rest.map_or_else(|| first.clone(), |rest| join(&first, &rest))
    }
}
