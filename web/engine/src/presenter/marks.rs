//! The stops of the slider: the script's actions and the controller's. And the legend.

use super::Snapshot;
use crate::engine::Done;
use crate::i18n::Lang;
use crate::stage::Status;
use crate::text::instant;
use crate::view::{LEGEND, Legend, Mark, Sample, View};
use highwater_chart::{
    ActionSign, SAMPLE_HEIGHT, SAMPLE_WIDTH, TimeAxis, action_signs, legend, svg,
};
use highwater_protocol::{FactId, PartitionId, Time};

/// Marks closer than this are joined, in CSS pixels.
const APART: f64 = 11.0;

impl Snapshot<'_> {
    /// The marks of a slider of this width, in the order of time.
    pub(crate) fn marks(&self, width: u32) -> View {
        let (done, history) = (self.done, self.done.run.history());
        if width == 0 {
            return View::Nothing;
        }
        let (from, to) = (self.window.0, self.window.1.max(Time(1)));
        let axis = TimeAxis { from, to, x0: 0.0, x1: f64::from(width) };
        let mark = |time, x, said| {
            let late = x > axis.x1 / 2.0;
            Mark { time, x, late, said }
        };
        let writer = done.fact_writer(self.lang);
        let timed = |time, said: &str| format!("{}{}{said}", instant(time), self.x.colon);
        let action = |found: ActionSign| {
            let said = found.actions.iter().map(|(at, i)| timed(*at, &writer.action(*i)));
            let time = found.actions.first().map_or(Time::ZERO, |(time, _)| *time);
            mark(time, found.x, said.collect())
        };
        let signs = action_signs(history, done.run.schedule(), &axis, APART);
        let mut marks: Vec<Mark> = signs.into_iter().map(action).collect();
        let partition = history.partition(self.partition);
        let changes = partition.map_or(&[][..], |partition| &partition.changes);
        let actions = marks.len();
        for change in changes.iter().skip(1).filter(|change| (from..=to).contains(&change.0)) {
            let (time, fact, _) = *change;
            let (x, said) = (axis.x_of(time), timed(time, &self.sentence(fact)));
            match marks[actions..].last_mut() {
                Some(last) if x - last.x < APART => last.said.push(said),
                _ => marks.push(mark(time, x, vec![said])),
            }
        }
        View::Marks(marks)
    }

    /// A fact as text.
    fn sentence(&self, id: FactId) -> String {
        let facts = self.done.facts();
        let found = facts.binary_search_by_key(&id, |(id, _)| *id).ok().map(|i| &facts[i].1);
        let writer = self.done.fact_writer(self.lang);
        found.map_or_else(String::new, |fact| writer.sentence(id, fact))
    }
}

/// What the marks in the charts of a run mean, and those of the other views. Without a run, what
/// every mark means.
pub(crate) fn explained(
    done: Option<&Done>,
    partition: PartitionId,
    window: (Time, Time),
    lang: Lang,
) -> View {
    let mut sections = legend(lang);
    // The last section is about the requests and the comparison, which are drawn on demand.
    let others = sections.pop();
    let mut sections = done.map_or(sections, |done| done.legend(partition, window, lang));
    let count = sections.len();
    sections.extend(others);
    let entries = sections.iter().flat_map(|section| &section.entries);
    let samples: Vec<_> = entries.map(|entry| entry.sample.clone()).collect();
    let (shared, each) = svg::parts(LEGEND, &samples, (SAMPLE_WIDTH, SAMPLE_HEIGHT));
    let mut each = each.into_iter();
    let charts = sections.iter().map(|section| {
        let samples = section.entries.iter().zip(&mut each).map(|(entry, svg)| Sample {
            svg,
            name: entry.name.clone().into(),
            text: entry.text.into(),
        });
        (section.title.into(), samples.collect())
    });
    let mut charts: Vec<_> = charts.collect();
    View::Legend(Legend {
        others: charts.split_off(count),
        charts,
        shared,
        statuses: Status::ALL.map(|status| (status.sign().into(), status.words(lang))).into(),
    })
}
