//! The legend of a run's charts.

use super::run::Done;
use crate::i18n::Lang;
use highwater_chart::{Chart, LegendSection, Options, legend_of};
use highwater_protocol::{PartitionId, Time};

impl Done {
    /// What is in the picture of the whole run, or in that of a window, which can show more.
    pub(crate) fn legend(
        &self,
        partition: PartitionId,
        window: (Time, Time),
        lang: Lang,
    ) -> Vec<LegendSection> {
        let (history, schedule) = (self.run.history(), self.run.schedule());
        let mut cache = self.charts.borrow_mut();
        let [whole, part] = [None, Some(window)].map(|window| {
            let options = Options { partition, window, ..Options::default() };
            Chart::with_account(history, schedule, &self.account, &options, &mut cache)
        });
        legend_of(&[&whole, &part], lang)
    }
}
