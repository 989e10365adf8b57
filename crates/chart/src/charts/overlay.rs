//! What a page needs in order to lay a clock, values and handles over the charts.

use super::graphs::PlacedGraph;
use super::model::Value;
use super::zoom::Zoom;
use crate::claims::{Claim, Labeler, OfGroup, OfLog, OfPartitions, Statement};
use crate::look::SMALL;
use crate::look::text::text_width;
use crate::names::Names;
use crate::options::PanelKind;
use crate::readout::{high_watermark, total_lag};
use crate::shapes::{Chart, Class, Item, Rect, Shape};
use crate::terms::Term;
use highwater_protocol::{PartitionId, Time};
use highwater_sim::{History, Run};
use highwater_words::Lang;

/// The parts of the charts that react, or that follow the clock.
#[derive(Clone, Debug, Default)]
pub struct Overlay {
    pub faults: Vec<FaultName>,
    pub zooms: Vec<Zoom>,
    pub terms: Vec<(Term, Rect)>,
    pub graphs: Vec<PlacedGraph>,
    /// The charts that are of the earlier run alone.
    pub earlier: Vec<Rect>,
    /// Those of the labels and tooltips of the later run.
    pub claims: Vec<Claim>,
    pub(super) values: Vec<(Rect, Value, Lang)>,
}

/// The tick and the name of the actions at one place of the time axis.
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
            let (id, statement) = value.at(run.history(), time)?;
            let texts =
                Labeler::new(Names::of(run, *lang), *lang).label(id, (time, time), statement);
            let text = texts.iter().find(|text| text_width(text, SMALL, false) <= rect.width)?;
            Some((*rect, text.clone()))
        });
        let mut values = Vec::from_iter(each);
        for graph in &self.graphs {
            let texts = graph.read(time).into_iter().map(|(_, value)| value);
            values.extend(graph.slots.iter().copied().zip(texts));
        }
        values
    }

    /// What those values claim.
    pub fn claims_at(&self, run: &Run, time: Time) -> Vec<Claim> {
        let each = self.values.iter().filter_map(|(_, value, _)| value.at(run.history(), time));
        each.map(|(partition, statement)| Claim { partition, span: (time, time), statement })
            .collect()
    }
}

impl Value {
    fn at(&self, history: &History, time: Time) -> Option<(PartitionId, Statement)> {
        Some(match self {
            Value::Isr(id) => {
                let partition = history.partition(*id)?;
                let state = &partition.change_at(time)?.2.registration;
                let (size, replicas) = (state.isr.len(), state.replicas.len());
                let minimum = partition.min_insync_replicas.at(time);
                (*id, OfLog::InSync { size, replicas, minimum }.into())
            }
            Value::Committed(id) => {
                let offset = high_watermark(history.partition(*id)?, time).unwrap_or(0);
                (*id, OfLog::Committed(offset).into())
            }
            Value::Lag(group) => {
                let own = history.groups.get(*group)?;
                let first = own.partitions.iter().find(|it| it.committed_at(time).is_some())?;
                (first.partition, OfGroup::TotalLag(total_lag(history, own, time)?).of(*group))
            }
            Value::Writes(ids, stops) => {
                // An outage that the run ends in still lasts at its last instant.
                let time = time.min(Time(history.now.0.saturating_sub(1)));
                let stopped = stops.iter().filter(|(from, to)| (*from..*to).contains(&time));
                (ids[0], OfPartitions::TakeWrites(ids.len() - stopped.count()).of(ids))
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

    /// Where the line of a clock is left out: at labels, and in the rows of titles.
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
