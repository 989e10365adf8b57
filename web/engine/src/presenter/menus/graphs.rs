//! The menu "Chart": the further charts, and the data of any chart.

use super::rows::{button, disabled, rule, submenu};
use super::{Menus, Rows};
use crate::msg::Msg;
use crate::text::figures::short_instant;
use crate::view::MenuRow;
use highwater_protocol::order;
use highwater_series::GraphKind;

impl Menus<'_> {
    pub(super) fn graphs(&self) -> Rows {
        let (words, shown) = (highwater_words::graph(self.lang), self.state.graphs());
        let monitor = &self.done.all_charts().graphs.monitor;
        let row = |kind: GraphKind, hint: &str| -> MenuRow {
            let tick = if shown.contains(&kind) { "✓ " } else { "" };
            let title = [tick, kind.title(self.lang)].concat();
            button(kind.word(), &title, hint, Msg::ToggleGraph(kind.word().to_owned()))
        };
        let (mut rows, mut changed, mut unchanged) = (Vec::new(), Vec::new(), Vec::new());
        for kind in GraphKind::further().filter(|kind| monitor.has(*kind)) {
            let own = monitor.metrics().iter().filter(|own| own.metric.what == kind);
            match own.filter_map(|own| own.first_change()).min() {
                _ if !kind.is_metric() => rows.push(row(kind, "")),
                Some(time) => {
                    let hint = words.changes_at(kind.word(), &short_instant(time));
                    changed.push((time, row(kind, &hint)));
                }
                None => unchanged.push(row(kind, kind.word())),
            }
        }
        let save = |name: &str, title| button(name, title, "", Msg::SaveCsv(name.to_owned()));
        let saved = [GraphKind::Isr, GraphKind::Offsets].into_iter().chain(shown.iter().copied());
        let mut saved = Vec::from_iter(
            saved.filter(|it| monitor.has(*it)).map(|it| save(it.word(), it.title(self.lang))),
        );
        saved.push(save("all", words.all));
        rows.push(rule());
        if changed.is_empty() {
            rows.push(disabled("ChangedMetrics", self.x.metrics_none, ""));
        }
        order::sort_by_key(&mut changed, |(time, _)| *time);
        let changed = changed.into_iter().map(|(_, row)| row).collect();
        let more = [
            ("ChangedMetrics", words.changed, changed),
            ("OtherMetrics", words.unchanged, unchanged),
            ("Csv", words.save, saved),
        ];
        let more = more.into_iter().filter(|(.., rows)| !rows.is_empty());
        rows.extend(more.map(|(id, words, rows)| submenu(id, words, rows)));
        rows
    }
}
