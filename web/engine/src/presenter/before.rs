//! The table of before and after.

use crate::engine::{Contrasted, join};
use crate::i18n::Lang;
use crate::state::State;
use crate::text::figures::rough_duration;
use crate::view::{BeforeAfter, Pair, View};
use highwater_explain::contrast::Row;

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
}
