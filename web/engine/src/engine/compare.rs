//! A run beside the same schedule under other replication schemes, compared in slices.

use super::run::Done;
use crate::i18n::Lang;
use crate::shared::Shared;
use highwater_chart::{Chart, Options, SchemeRow, Theme, svg};
use highwater_compare::{Comparing, Comparison, Scheme};
use highwater_protocol::Time;
use std::rc::Rc;

#[derive(Clone)]
pub struct Compared {
    done: Shared<Done>,
    pub comparison: Comparison,
    pub wanted: usize,
}

/// A scheme's name without the mark of the script's own.
pub(crate) fn scheme_name(scheme: Scheme, lang: Lang) -> String {
    scheme.name(lang).trim_end_matches(" *").to_owned()
}

impl Compared {
    pub(crate) fn new(done: &Shared<Done>, comparing: &Comparing) -> Compared {
        let (comparison, wanted) = (comparing.found().clone(), comparing.rows_wanted());
        Compared { done: done.clone(), comparison, wanted }
    }

    /// Records handed to producers under the scheme that got most, until when, and the seed.
    pub(crate) fn subject(&self) -> (u64, Time, u64) {
        let produced = self.comparison.rows.iter().map(|row| row.figures.produced).max();
        let schedule = &self.done.plan.schedule;
        (produced.unwrap_or(0), schedule.end, schedule.seed)
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.comparison.rows.len() == self.wanted
    }

    pub(crate) fn notes(&self, lang: Lang) -> Vec<String> {
        let schedule = &self.done.plan.schedule;
        self.comparison.notes.iter().map(|note| note.text(schedule, lang)).collect()
    }

    /// The chart, its colours taken from the page's tokens.
    pub(crate) fn draw(&self, width: u32, lang: Lang) -> Rc<str> {
        let rows = self.comparison.rows.iter();
        let rows = rows.map(|row| SchemeRow::new(scheme_name(row.scheme, lang), &row.figures));
        let rows: Vec<SchemeRow<'_>> = rows.collect();
        let options =
            Options { width, language: lang, id: "schemes".to_owned(), ..Options::default() };
        let schedule = &self.done.plan.schedule;
        let picture = Chart::comparing(&rows, &self.comparison.partition, schedule, &options);
        svg::render(&picture, Theme::Auto).into()
    }
}
