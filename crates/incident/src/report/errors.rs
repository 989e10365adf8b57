//! The verdict's quotes of errors, whatever their level.

use super::Writer;
use super::verdict::{APART, Statement, first_sentence, said};
use super::writer::length;
use crate::fact::{Kind, Place};
use crate::history::notices::{self, sample};
use crate::read::{Level, Notice};
use crate::time::{MOMENT, Millis};
use highwater_explain::message::join;
use highwater_words::count;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The list below the verdict has the others.
const ERRORS_MAX: usize = 3;
/// Kafka logs a few exceptions below the level of errors whenever a node stops.
const OFTEN: u64 = 10;

pub fn code(text: &str, place: Place) -> Statement {
    said(format!("`{}`", sample(text).trim_end_matches('.').replace('`', "'")), [place])
}

pub fn listed(quotes: impl Iterator<Item = Statement>) -> Statement {
    let (texts, places): (Vec<_>, Vec<_>) = quotes.map(|it| (it.text, it.places)).unzip();
    said(texts.join(", "), places.concat())
}

/// The innermost exception, and the message too if the exception has none.
pub fn quote(notice: &Notice) -> Statement {
    let exception = notice.exception.as_ref().map(|(text, place)| (text, *place));
    let is_bare = exception.is_none_or(|(text, place)| {
        !text.contains(':') && place != notice.place && notice.kind.is_none()
    });
    let parts = is_bare.then_some((&notice.text, notice.place)).into_iter().chain(exception);
    listed(parts.map(|(text, place)| code(text, place)))
}

fn is_grave(it: &Notice) -> bool {
    it.level == Level::Error
        || it.count >= OFTEN
        || it.error.is_some_and(|it| it.is_grave())
        || it.is_ominous()
        || it.kind == Some(Kind::NoZooKeeper)
}

impl Writer<'_> {
    /// What the catalogue says of a text, in one sentence.
    pub(super) fn meaning(&self, text: &str) -> String {
        let error = notices::entry(text).map(|it| it.meaning(self.lang));
        first_sentence(error.unwrap_or_default()).to_owned()
    }

    /// The grave before the others, and then the latest first. Of the many errors that come with
    /// a failure that is `told`, only the grave ones with an exception are.
    pub(super) fn errors(&self, told: &[Statement]) -> Vec<Statement> {
        let notices = self.incident.notices.iter();
        let mut all = Vec::from_iter(notices.filter(|it| it.is_error() || it.is_ominous()));
        let end = all.iter().map(|it| it.until).max().unwrap_or(0);
        all.sort_by_cached_key(|it| {
            let is_cause = it.error.is_some_and(|it| it.is_grave());
            let weight = (is_cause, it.level, it.program.is_none(), it.count);
            (!is_grave(it), (end - it.until) / APART, Reverse(weight))
        });
        let mut causes = BTreeSet::new();
        let is_new = |it: &&Notice| {
            let is_telling = it.exception.is_some() || it.kind == Some(Kind::NoZooKeeper);
            let repeats = |row: &Statement| {
                row.failed.is_some_and(|time| time.abs_diff(it.until) as Millis <= APART)
                    && (!is_telling
                        || !is_grave(it)
                        || row.text.contains(quote(it).text.trim_matches('`')))
            };
            !matches!(it.kind, Some(Kind::StartFails | Kind::NoDisks | Kind::Routine))
                && !told.iter().any(repeats)
                && (it.exception.is_none() || causes.insert(it.cause()))
        };
        let latest = all.into_iter().filter(is_new).take(ERRORS_MAX).enumerate();
        latest.map(|(index, it)| self.error(it, index == 0)).collect()
    }

    fn error(&self, it: &Notice, is_first: bool) -> Statement {
        let t = self.t;
        let client = (it.kind == Some(Kind::NoZooKeeper)).then_some(t.zookeeper_client);
        let what = it.program.or(client).map_or(t.error_logged.to_owned(), |it| t.error_by(it));
        let (Statement { text, places, .. }, from) = (quote(it), self.time(it.time));
        let (to, length) = (self.time(it.until), length(it.until - it.time));
        let text = match it.count {
            _ if it.time == 0 || !self.has_times() => t.quoted(&text),
            1 => t.with_error(&from, &what, &text),
            times if from == to => {
                join(&t.with_error(&from, &what, &text), &t.repeats(&count(times), &from))
            }
            times => t.with_errors(&what, &count(times), &length, &from, &to, &text),
        };
        let goes_on = it.until - it.time > APART && self.incident.span.1 - it.until < MOMENT;
        let meaning = it.error.filter(|_| is_first).map_or("", |it| it.meaning(self.lang));
        // An error that has been there all along is not the latest failure.
        let failed = (is_first && is_grave(it)).then_some(it.time);
        Statement {
            failed,
            ..said(text, places).and(if goes_on { t.to_the_end } else { "" }, []).and(meaning, [])
        }
    }
}
