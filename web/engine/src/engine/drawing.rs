//! The charts of a run.

use super::Contrasted;
use super::run::{Control, Done, first_written};
use crate::i18n::Lang;
use crate::view::Size;
use highwater_chart::{Chart, Extras, Focus, Options, Overlay, PanelKind, Theme, svg};
use highwater_protocol::{PartitionId, Time};
use highwater_series::GraphKind;
use std::rc::Rc;

/// The partitions, window, size, language and further charts of a picture.
pub(crate) type Subject = (Focus, (Time, Time), Size, Lang, Vec<GraphKind>);

/// The same, and the number of the earlier run beside it.
pub(super) type Charted = (Subject, Option<u32>);

pub(crate) type Overlaid = (Chart, Overlay);

impl Done {
    /// The charts of a run in this size, in CSS pixels. The last picture is kept, so that a pointer
    /// can read values from it.
    pub(crate) fn charts(&self, subject: Subject, beside: Option<&Contrasted>) -> Rc<Overlaid> {
        let charted = (subject.clone(), beside.map(|it| it.number));
        let mut drawn = self.drawn.borrow_mut();
        if let Some((_, picture)) = drawn.as_ref().filter(|(of, _)| *of == charted) {
            return Rc::clone(picture);
        }
        let (Focus { partition, is_whole }, window, (width, height_wanted), language, graphs) =
            subject;
        let options = Options {
            width,
            height_wanted,
            partition,
            window: Some(window),
            panels: Vec::new(),
            language,
            id: "charts".to_owned(),
        };
        let picture = self.with_extras(beside, language, |extras| {
            let extras = Extras {
                has_clock: true,
                fits: true,
                scrolls: true,
                is_whole,
                graphs: &graphs,
                ..extras
            };
            self.all_charts().with_overlay(&options, &mut self.cache.borrow_mut(), extras)
        });
        Rc::clone(&drawn.insert((charted, Rc::new(picture))).1)
    }

    /// The one chart of a presentation. It ends at the instant shown, and marks the harms at last.
    pub(crate) fn chart_so_far(
        &self,
        partition: PartitionId,
        now: Time,
        (width, height_wanted): Size,
        language: Lang,
    ) -> Overlaid {
        let (panels, id) = (vec![PanelKind::Actions, PanelKind::Offsets], "charts".to_owned());
        let options =
            Options { width, height_wanted, partition, window: None, panels, language, id };
        let cache = &mut self.cache.borrow_mut();
        match now < self.end() {
            true => Chart::presented(&self.run, now, &options, cache),
            false => self.all_charts().with_overlay(&options, cache, Extras::presented()),
        }
    }
}

impl Control {
    /// The charts as far as a run has got. They mark no loss: only the analysis knows of that.
    pub(crate) fn charts(&self, (width, height_wanted): Size, language: Lang) -> Option<String> {
        let run = self.run.borrow();
        let run = run.as_ref()?;
        let mut panels = PanelKind::suited(run.history());
        panels.retain(|kind| {
            matches!(
                kind,
                PanelKind::LeaderCount | PanelKind::Replicas | PanelKind::Isr | PanelKind::Offsets
            )
        });
        let (partition, window) = (first_written(run), Some((Time::ZERO, self.end)));
        let options = Options {
            width,
            height_wanted,
            partition,
            window,
            panels,
            language,
            id: "so-far".to_owned(),
        };
        Some(svg::render(&Chart::so_far(run, &options), Theme::Auto))
    }
}
