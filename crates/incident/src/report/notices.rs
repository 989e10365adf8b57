//! The list of errors and warnings, in groups.

use super::{Account, LineReport, Writer};
use crate::history::notices::sample;
use crate::read::Notice;
use highwater_words::{Lang, count, texts};
use serde::Serialize;

/// Warnings or errors that differ only in their values.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NoticeReport {
    /// `error`, `warning`, or `info` for an error that was logged below those levels.
    pub level: String,
    /// How many there are.
    pub count: u64,
    /// When the first was logged; `null` if it has no time.
    pub first: Option<String>,
    /// The same for the last.
    pub last: Option<String>,
    /// The first one's message. A long one lacks its middle.
    pub text: String,
    /// Its name for `highwater lookup`; `null` if the catalogue lacks it.
    pub error: Option<String>,
    /// What it means; `null` if the catalogue lacks it.
    pub meaning: Option<String>,
    /// Whether the catalogue has it, or it is a part of the history.
    pub understood: bool,
    /// The first one's innermost exception.
    pub exception: Option<String>,
    /// The line of that exception, in the same file.
    pub exception_line: Option<u32>,
    /// The latest one, if they aren't all the same. Otherwise `null`.
    pub latest: Option<QuoteReport>,
    #[serde(flatten)]
    pub source: LineReport,
}

/// One warning or error of a group.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct QuoteReport {
    /// Its message. A long one lacks its middle.
    pub text: String,
    /// Its name for `highwater lookup`; `null` if the catalogue lacks it.
    pub error: Option<String>,
    /// What it means; `null` if the catalogue lacks it.
    pub meaning: Option<String>,
    /// Its innermost exception.
    pub exception: Option<String>,
    /// The line of that exception, in the same file.
    pub exception_line: Option<u32>,
    #[serde(flatten)]
    pub source: LineReport,
}

impl Writer<'_> {
    pub(super) fn notice(&self, notice: &Notice) -> NoticeReport {
        let time = |time| (time > 0 && self.has_times()).then(|| crate::time::exact(time));
        let first = self.quote(notice);
        NoticeReport {
            level: format!("{:?}", notice.level).to_lowercase(),
            count: notice.count,
            first: time(notice.time),
            last: time(notice.until),
            text: first.text,
            error: first.error,
            meaning: first.meaning,
            understood: notice.error.is_some() || notice.kind.is_some(),
            exception: first.exception,
            exception_line: first.exception_line,
            latest: notice.varies.then(|| self.quote(notice.latest())),
            source: first.source,
        }
    }

    fn quote(&self, notice: &Notice) -> QuoteReport {
        QuoteReport {
            text: sample(&notice.text),
            error: notice.error.map(|error| error.name.to_owned()),
            meaning: notice.error.map(|error| error.meaning(self.lang).to_owned()),
            exception: notice.exception.as_ref().map(|(text, _)| sample(text)),
            exception_line: notice.exception.as_ref().map(|(_, place)| place.line),
            source: self.source(notice.place),
        }
    }
}

impl Account {
    /// What goes before a group's quote: `3 × (03:10:12–03:11:00)`, with dates if the logs span
    /// several. It says so if the lines differ.
    pub fn how_often(&self, notice: &NoticeReport, lang: Lang) -> String {
        let skipped = if self.report.start[..10] == self.report.end[..10] { 11 } else { 0 };
        let mut times =
            Vec::from_iter(notice.first.iter().chain(&notice.last).map(|it| &it[skipped..19]));
        times.dedup();
        let times = format!("{} × ({})", count(notice.count), times.join("–")).replace(" ()", "");
        if notice.latest.is_some() { texts(lang).incident.similar_lines(&times) } else { times }
    }
}

impl NoticeReport {
    /// The one that stands for the group: the latest, if they differ.
    pub fn quote(&self) -> QuoteReport {
        let NoticeReport {
            text, error, meaning, exception, exception_line, source, latest, ..
        } = self.clone();
        latest.unwrap_or(QuoteReport { text, error, meaning, exception, exception_line, source })
    }
}

impl QuoteReport {
    /// Its exception, unless `text` has that already.
    pub fn cause(&self) -> Option<(&str, LineReport)> {
        let text = self.exception.as_deref().filter(|text| !self.text.contains(text))?;
        Some((text, LineReport { file: self.source.file.clone(), line: self.exception_line? }))
    }
}
