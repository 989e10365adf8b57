//! Which further charts the page shows, and their data as a file.

use super::State;
use crate::msg::Effect;
use crate::text::snippet;
use highwater_series::GraphKind;

impl State {
    /// Until the reader or a link chooses, they are those that show the harm. A frame has no room
    /// for those.
    pub(crate) fn graphs(&self) -> Vec<GraphKind> {
        let done = self.done.as_ref().filter(|_| !self.embed && !self.is_guest);
        let telling = || Some(done?.all_charts().graphs.monitor.telling());
        self.chosen_graphs.clone().or_else(telling).unwrap_or_default()
    }

    pub(super) fn toggle_graph(&mut self, name: &str) {
        let (Some(kind), mut all) = (GraphKind::named(name), self.graphs()) else { return };
        if all.extract_if(.., |shown| *shown == kind).count() == 0 {
            all.push(kind);
            self.effects.push(Effect::Reveal(format!("graph-{name}")));
        }
        (self.chosen_graphs, self.overlay) = (Some(all), None);
    }

    /// Saves the data of the chart with this name, or else of all charts.
    pub(super) fn save_csv(&mut self, name: &str) -> Option<()> {
        self.overlay = None;
        let only = GraphKind::from_word(name);
        let kinds = GraphKind::all().filter(|kind| only.is_none_or(|only| only == *kind));
        let monitor = &self.done.as_ref()?.all_charts().graphs.monitor;
        let table = monitor.table(&Vec::from_iter(kinds), self.partition, None, self.lang).ok()?;
        let file = format!("{}-{name}.csv", snippet::file_name(&self.title_for_others()));
        self.effects.push(Effect::SaveText(table.csv(), file));
        Some(())
    }
}
