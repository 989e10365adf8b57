//! The run shown beside an earlier one.

use super::run::Done;
use crate::i18n::Lang;
use crate::shared::Shared;
use highwater_chart::{Extras, Ghost, time_of_day};
use highwater_explain::contrast::{Contrast, Side};
use highwater_protocol::Time;

pub struct Contrasted {
    /// No other one on the page has the same.
    pub number: u32,
    pub earlier: Shared<Done>,
    pub contrast: Contrast,
}

impl Contrasted {
    pub fn new(number: u32, earlier: Shared<Done>, later: &Done) -> Contrasted {
        Contrasted { number, contrast: Contrast::new(earlier.side(), later.side()), earlier }
    }
}

impl Done {
    fn side(&self) -> Side<'_> {
        Side { text: &self.text, run: &self.run, outcome: &self.outcome, ledger: &self.ledger }
    }

    /// Calls `draw` with the earlier run and the wall clock, as far as there are any.
    pub fn with_extras<T>(
        &self,
        beside: Option<&Contrasted>,
        lang: Lang,
        draw: impl FnOnce(Extras) -> T,
    ) -> T {
        let beside = beside.map(|it| (&it.earlier, it.contrast.headings(lang)));
        let ghost = beside.as_ref().map(|(earlier, [before, after])| Ghost {
            run: &earlier.run,
            account: &earlier.account,
            headings: [before, after],
        });
        let wall = self.wall.as_ref().map(|clock| |time| clock.at(time));
        let wall = wall.as_ref().map(|wall| wall as &dyn Fn(Time) -> Time);
        draw(Extras { ghost, wall, ..Extras::default() })
    }

    /// An instant by the wall clock, in the replay of an incident.
    pub fn wall_time(&self, time: Time) -> Option<String> {
        Some(time_of_day(self.wall.as_ref()?.at(time), 1_000))
    }
}
