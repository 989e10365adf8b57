//! The table of before and after, and the grid of a sweep.

use crate::engine::{Contrasted, join};
use crate::i18n::Lang;
use crate::state::State;
use crate::text::figures::rough_duration;
use crate::view::{BeforeAfter, Grid, Pair, Sweep, Swept, Variable, View};
use highwater_explain::contrast::Row;
use highwater_explain::sweep::Cell;
use highwater_scenario::vary::{self, Axis};

fn pair(Row { name, cells, trend }: Row) -> Pair {
    Pair { name, cells, is_better: trend.is_ne().then_some(trend.is_lt()) }
}

/// The slowest producer's unchanged latency is left out beside another one's that has grown: the
/// two would seem to disagree.
pub(super) fn results(compared: &Contrasted, lang: Lang) -> Vec<Pair> {
    let (rows, latency) = (compared.contrast.results(lang), highwater_words::diff(lang).latency);
    let is_only = rows.iter().filter(|row| row.name.starts_with(latency)).count() == 1;
    let is_shown = |row: &Row| is_only || row.name != latency || row.trend.is_ne();
    let mut pairs: Vec<Pair> = rows.into_iter().filter(is_shown).map(pair).collect();
    let place = pairs.iter().position(|own| own.name == latency);
    if let Some((place, both)) = place.zip(compared.ordinary_latencies) {
        // The ordinary price stands out, not the exaggerated one.
        let is_better = pairs[place].is_better.take().filter(|_| both[0] < both[1]);
        let name = highwater_words::page(lang).ordinary_latency.to_owned();
        pairs.insert(place + 1, Pair { name, cells: both.map(rough_duration), is_better });
    }
    pairs
}

impl State {
    pub(super) fn before_after(&self) -> View {
        let (lang, before) = (self.lang, &self.before);
        match before.contrasted.as_deref() {
            Some(compared @ Contrasted { contrast, .. }) => View::BeforeAfter(BeforeAfter {
                script: Some(pair(contrast.script(lang))),
                results: results(compared, lang),
                sentence: match (
                    compared.ordinary_latencies,
                    contrast.fate(lang).unwrap_or_default(),
                ) {
                    (Some(_), fate) => join(self.texts().wait_exaggerated, &fate),
                    (None, fate) => fate,
                },
                is_pinned: before.is_pinned,
                parting: contrast.parting.zip(contrast.parting_sentence(lang)),
            }),
            None if before.is_pinned && !self.embed => {
                let sentence = highwater_words::diff(lang).pinned.to_owned();
                View::BeforeAfter(BeforeAfter {
                    sentence,
                    is_pinned: true,
                    ..BeforeAfter::default()
                })
            }
            None => View::Nothing,
        }
    }

    pub(super) fn sweep(&self) -> View {
        let (lang, sweep) = (self.lang, &self.sweep);
        let variable = |axis: &Axis| Variable {
            name: axis.name.clone(),
            label: axis.label(lang),
            values: axis.values.clone(),
        };
        let cell = |cell: &Cell, all: &[Cell]| Swept {
            tone: cell.tone().word().to_owned(),
            words: cell.words(all, lang),
            sentence: cell.sentence(lang),
            can_run: matches!(cell, Cell::Ran(_)),
        };
        let grid = sweep.swept.as_ref().map(|swept| Grid {
            variables: swept.variations.axes.iter().map(variable).collect(),
            cells: swept
                .cells
                .borrow()
                .iter()
                .map(|own| cell(own, &swept.cells.borrow()))
                .collect(),
            runs: swept.variations.runs(),
            is_running: sweep.is_running(),
            opened: sweep.opened(&self.text),
        });
        let mut offered: Vec<_> = vary::offered(&self.text).iter().map(variable).collect();
        // The form begins with the first one, so that should make a difference.
        let deciding = self.done.as_ref().and_then(|done| done.deciding_setting());
        if let Some(place) = offered.iter().position(|it| Some(&*it.name) == deciding) {
            let first = offered.remove(place);
            offered.insert(0, first);
        }
        for varied in grid.iter().flat_map(|grid| &grid.variables) {
            if offered.iter().all(|it| it.name != varied.name) {
                offered.push(varied.clone());
            }
        }
        View::Sweep(Box::new(Sweep { offered, problem: sweep.problem.clone(), grid }))
    }
}
