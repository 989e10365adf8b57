//! What a page needs in order to lay a clock, values and handles over the charts.

use super::model::{Texts, Value};
use super::zoom::Zoom;
use crate::look::SMALL;
use crate::look::text::text_width;
use crate::options::PanelKind;
use crate::shapes::{Chart, Class, Item, Rect, Shape};
use crate::words::listed;
use highwater_protocol::{PartitionId, Time};
use highwater_sim::{History, Run};
use highwater_words::{ChartTexts, Lang, count};

/// Internal: the parts of the charts that react, or that follow the clock.
#[derive(Clone, Debug, Default)]
pub struct Overlay {
    pub faults: Vec<FaultName>,
    pub zooms: Vec<Zoom>,
    pub(super) values: Vec<(Rect, Value, Lang)>,
}

/// Internal: the tick and the name of the actions at one place of the time axis.
#[derive(Clone, PartialEq, Debug)]
pub struct FaultName {
    pub rect: Rect,
    /// In full, even if less of it is drawn.
    pub text: String,
    /// When each was carried out, and its place in the schedule.
    pub actions: Vec<(Time, u32)>,
}

/// A row of the overview, for a page that lets its reader choose one.
#[derive(Clone, PartialEq, Debug)]
pub struct OverviewRow {
    /// The worst partition of the row.
    pub partition: PartitionId,
    pub rect: Rect,
    /// Its partitions and what happened to them, in words.
    pub name: String,
    /// Whether the partition that the picture shows is one of them.
    pub is_chosen: bool,
}

impl Overlay {
    /// What stands beside the titles at an instant, each in a box that it fits as small text.
    pub fn values(&self, run: &Run, time: Time) -> Vec<(Rect, String)> {
        let each = self.values.iter().filter_map(|(rect, value, lang)| {
            let mut texts =
                value.at(run.history(), time, highwater_words::chart(*lang))?.into_iter();
            Some((*rect, texts.find(|text| text_width(text, SMALL, false) <= rect.width)?))
        });
        each.collect()
    }
}

impl Value {
    fn at(&self, history: &History, time: Time, words: &ChartTexts) -> Option<Texts> {
        Some(match self {
            Value::Isr(id) => {
                let partition = history.partition(*id)?;
                let state = &partition.change_at(time)?.2.registration;
                let share = words.isr_value(&count(state.isr.len()), &count(state.replicas.len()));
                let minimum = partition.min_insync_replicas.at(time);
                let long = minimum.map(|it| listed(words, &share, words.minimum(&count(it))));
                long.into_iter().chain([share]).collect()
            }
            Value::Committed(id) => {
                let offset = count(history.partition(*id)?.high_watermark.at(time).unwrap_or(0));
                // A group has a committed offset too.
                let long =
                    history.groups.first().map(|_| format!("{} {offset}", words.high_watermark));
                long.into_iter().chain([offset]).collect()
            }
            Value::Lag(group) => {
                let own = history.groups.get(*group)?;
                own.partitions.iter().find_map(|it| it.committed_at(time))?;
                vec![words.mark_behind(&count(own.lag(history, time)))]
            }
            Value::Writes(stops, all) => {
                // An outage that the run ends in still lasts at its last instant.
                let time = time.min(Time(history.now.0.saturating_sub(1)));
                let stopped = stops.iter().filter(|(from, to)| (*from..*to).contains(&time));
                let (some, all) = (count(all - stopped.count()), count(*all));
                vec![words.writes_value(&some, &all), words.isr_value(&some, &all)]
            }
        })
    }
}

impl Chart {
    /// Vertical position of the line of the time axis; its ends are those of [`Chart::axis`].
    /// They don't move when the window does.
    pub fn axis_y(&self) -> f64 {
        match self.items.iter().find(|item| item.class == Class::Axis).map(|item| &item.shape) {
            Some(Shape::Line(points)) => points.first().map_or(0.0, |point| point.1),
            _ => 0.0,
        }
    }

    /// Internal: where the line of a clock is left out: at labels, and in the rows of titles.
    #[doc(hidden)]
    pub fn clock_gaps(&self) -> Vec<Rect> {
        let plot = self.plot();
        let each = self.items.iter().filter_map(|item| {
            let own = item.text_box()?;
            Some(match item.class {
                Class::Heading => {
                    Rect::from_edges(0.0, own.y - 4.0, self.width, own.bottom() + 3.0)
                }
                _ => Rect { x: own.x - 2.0, width: own.width + 4.0, ..own },
            })
        });
        each.filter(|rect| rect.overlaps(&plot)).collect()
    }

    /// The rows of [`PanelKind::Overview`] from top to bottom.
    pub fn overview_rows(&self) -> Vec<OverviewRow> {
        let rows = self.panel(PanelKind::Overview).map_or(&[][..], |panel| &panel.rows);
        let of = |class: Class| self.items.iter().filter(move |item| item.class == class);
        let row = |((partition, rect), item): (&(u16, Rect), &Item)| OverviewRow {
            partition: PartitionId(*partition),
            rect: *rect,
            name: item.note.clone().unwrap_or_default(),
            is_chosen: of(Class::ChosenRow)
                .any(|it| matches!(it.shape, Shape::Rect(own) if own.y == rect.y)),
        };
        rows.iter().zip(of(Class::OverviewRow)).map(row).collect()
    }
}
