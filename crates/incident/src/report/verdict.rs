//! The verdict, in three parts: the harm that lines prove, the lives of processes, and errors. Each
//! sentence has its lines.

use super::Writer;
use super::rows::Row;
use crate::fact::Place;
use crate::read::Level;
use crate::time::{Millis, SECOND};
use highwater_explain::headline::Tone;
use highwater_explain::message::join;

/// Failures that are further apart belong to different incidents.
pub(crate) const APART: Millis = 600 * SECOND;

/// A sentence, and the lines that support it.
#[derive(Clone, Default)]
pub(crate) struct Statement {
    pub text: String,
    pub places: Vec<Place>,
    /// Its time, if it is about a failure.
    pub failed: Option<Millis>,
    /// Whether it quotes a fatal error, or its node is still down. That says more than an outage.
    pub is_urgent: bool,
}

pub(crate) fn said(text: impl Into<String>, places: impl IntoIterator<Item = Place>) -> Statement {
    Statement::default().and(text, places)
}

impl Statement {
    pub(crate) fn and(
        mut self,
        text: impl Into<String>,
        places: impl IntoIterator<Item = Place>,
    ) -> Statement {
        let parts = [self.text, text.into()].into_iter().filter(|it| !it.is_empty());
        self.text = parts.reduce(|one, next| join(&one, &next)).unwrap_or_default();
        self.places.extend(places);
        self.places.dedup();
        self
    }
}

impl Writer<'_> {
    /// With its tone, and the loss as the JSON has it. `pattern` is the first known pattern.
    pub(super) fn verdict(
        &self,
        rows: &[Row],
        pattern: Option<(&str, Place)>,
    ) -> (Vec<Statement>, Tone, &'static str) {
        let (loss, fate) = self.fate(rows);
        let mut fate = Some(fate);
        let mut lines = Vec::from_iter(fate.take_if(|_| matches!(loss, "lost" | "possible")));
        lines.extend(self.losses());
        // Nothing comes before a proven loss.
        let top = if loss == "lost" { lines.len() } else { 0 };
        lines.extend(self.outages());
        let lives = self.latest(rows, &lines);
        let has_failed = lines.iter().chain(&lives).any(|it| it.failed.is_some());
        lines.extend(pattern.filter(|_| !has_failed).map(|(text, place)| Statement {
            failed: Some(self.incident.span.1),
            ..said(first_sentence(text).to_owned(), [place])
        }));
        lines.extend(lives);
        lines.extend(self.errors(&lines));

        let rank = |it: &Statement| Some(it.failed? + if it.is_urgent { 2 * APART } else { 0 });
        let failures = lines.iter().enumerate().filter_map(|(at, it)| Some((at, rank(it)?)));
        let lead = failures.reduce(|lead, it| if it.1 > lead.1 + APART { it } else { lead });
        if let Some((at, _)) = lead.filter(|(at, _)| *at > top) {
            lines[top..=at].rotate_right(1);
        }
        let second = lines.len().min(1);
        lines.splice(second..second, self.flaws().into_iter().map(|it| said(it, [])));
        lines.extend(fate.into_iter().chain(self.truncations()));
        let tone = match loss {
            "lost" => Tone::Bad,
            _ if lead.is_some()
                || self.incident.notices.iter().any(|it| it.level == Level::Error) =>
            {
                Tone::Fair
            }
            _ => Tone::Neutral,
        };
        (lines, tone, loss)
    }
}

pub(crate) fn first_sentence(text: &str) -> &str {
    let ends = [text.find(". ").map(|at| at + 1), text.find('。').map(|at| at + '。'.len_utf8())];
    &text[..ends.into_iter().flatten().min().unwrap_or(text.len())]
}
