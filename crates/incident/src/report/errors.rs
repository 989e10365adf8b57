//! The verdict's quotes of errors, whatever their level.

use super::Writer;
use super::verdict::{APART, Statement, first_sentence, said};
use crate::fact::{Kind, Place};
use crate::history::notices::{self, sample};
use crate::read::{Level, Notice};
use crate::time::Millis;
use highwater_words::count;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The list below the verdict has the others.
const ERRORS_MAX: usize = 3;
/// Kafka logs a few exceptions below the level of errors whenever a node stops.
const OFTEN: u64 = 10;

pub(crate) fn code(text: &str, place: Place) -> Statement {
    said(format!("`{}`", sample(text).trim_end_matches('.').replace('`', "'")), [place])
}

pub(crate) fn listed(quotes: impl Iterator<Item = Statement>) -> Statement {
    let (texts, places): (Vec<_>, Vec<_>) = quotes.map(|it| (it.text, it.places)).unzip();
    said(texts.join(", "), places.concat())
}

/// Whether it has no exception that says enough by itself.
fn is_bare(notice: &Notice) -> bool {
    notice.exception.as_ref().is_none_or(|(text, place)| {
        !text.contains(':') && *place != notice.place && notice.kind.is_none()
    })
}

/// The innermost exception, and the message too if the exception has none.
pub(crate) fn quote(notice: &Notice) -> Statement {
    let exception = notice.exception.as_ref().map(|(text, place)| (text, *place));
    let message = is_bare(notice).then_some((&notice.text, notice.place));
    let parts = message.into_iter().chain(exception);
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

    /// With the other groups that have its exception below another message.
    fn with_same_cause(&self, it: &Notice) -> Notice {
        let (mut all, cause) = (it.clone(), it.cause());
        let is_same = |other: &&Notice| {
            !std::ptr::eq(*other, it)
                && other.time > 0
                && !is_bare(it)
                && self.author(other) == self.author(it)
                && other.cause() == cause
        };
        self.incident.notices.iter().filter(is_same).for_each(|other| all.absorb(other.clone()));
        all
    }

    /// `None` for Kafka itself.
    fn author(&self, it: &Notice) -> Option<&'static str> {
        it.program.or((it.kind == Some(Kind::NoZooKeeper)).then_some(self.t.zookeeper_client))
    }

    /// Quotes the latest of a group. Nothing is said of the time between its lines, or after them.
    fn error(&self, it: &Notice, is_first: bool) -> Statement {
        let (t, all) = (self.t, self.with_same_cause(it));
        let what = self.author(it).map_or(t.error_logged.to_owned(), |it| t.error_by(it));
        let Statement { text, places, .. } = quote(all.latest());
        let told = if all.time == 0 || !self.has_times() {
            said(t.quoted(&text), places)
        } else {
            let (times, first) = (count(all.count), self.time(all.time));
            let repeats = match all.count {
                1 => String::new(),
                _ if all.varies => t.similar_errors(&times, &first),
                _ => t.repeats(&times, &first),
            };
            said(t.with_error(&self.time(all.until), &what, &text), places).and(repeats, [])
        };
        let meaning = all.latest().error.filter(|_| is_first).map(|it| it.meaning(self.lang));
        // An error that has been there all along is not the latest failure.
        let failed = (is_first && is_grave(it)).then_some(it.time);
        Statement { failed, ..told.and(meaning.unwrap_or_default(), []) }
    }
}
