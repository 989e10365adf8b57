//! A figure's small chart that sets Kafka beside a majority quorum.

use super::{GAP, SchemeRow, description, draw_chart, name_row, width_of};
use crate::charts::draw::faults;
use crate::charts::timeline::BUTTON;
use crate::frame::{AXIS_HEIGHT, Frame};
use crate::look::LINE;
use crate::options::{Options, PanelKind};
use crate::pyramid::Cache;
use crate::shapes::{Chart, Panel, Rect};
use highwater_compare::{Comparison, Figures, Scheme};
use highwater_protocol::PartitionId;
use highwater_sim::Run;

/// The least height of a row's chart.
const STRIP: f64 = 48.0;

/// What Kafka with the script's settings acknowledged, and what a majority did.
pub(crate) struct BesideMajority {
    kafka: Figures,
    majority: Figures,
}

impl BesideMajority {
    pub(crate) fn new(run: &Run, partition: PartitionId) -> Option<BesideMajority> {
        let rows = Comparison::with(run, partition)?.rows;
        let kafka = rows.iter().find(|row| {
            matches!(
                row.scheme,
                Scheme::Kafka { as_written: true, .. } | Scheme::KafkaAsWritten { .. }
            )
        })?;
        let majority = rows.iter().find(|row| row.scheme == Scheme::MajorityQuorum)?;
        Some(BesideMajority { kafka: kafka.figures.clone(), majority: majority.figures.clone() })
    }

    pub(crate) fn chart(&self, run: &Run, options: &Options) -> Chart {
        let words = highwater_words::compare(options.language);
        let rows = [
            SchemeRow::new(words.isr.to_owned(), &self.kafka),
            SchemeRow::new(words.quorum.to_owned(), &self.majority),
        ];
        let mut cache = Cache::default();
        let mut frame = Frame::new(run.history(), run.schedule(), options, &mut cache);
        frame.picture.axis.x0 = if frame.compact { BUTTON.1 } else { BUTTON.0 } + GAP;
        frame.picture.axis.x1 = frame.picture.width - 2.0 * GAP;
        frame.picture.title = frame.words.compared(&frame.names.partition(options.partition));
        frame.picture.description = description(&frame, &rows);

        let axis = frame.picture.axis;
        let across = |top, bottom| Rect::from_edges(axis.x0, top, axis.x1, bottom);
        let fits = rows.iter().all(|row| width_of(&frame, row) <= axis.x1 - axis.x0);
        let names = if fits { LINE } else { 2.0 * LINE };
        let top = faults::HEIGHT + GAP;
        let least = names + STRIP + GAP;
        let wanted = options.height_wanted.map_or(0.0, |all| f64::from(all) - top - AXIS_HEIGHT);
        let each = (wanted / 2.0).max(least);
        let bottom = top + 2.0 * each;

        frame.picture.lay_ground(bottom + AXIS_HEIGHT);
        let rect = across(top, bottom);
        frame.picture.panels =
            vec![Panel { kind: PanelKind::Schemes, rect, scale: None, rows: Vec::new() }];
        frame.time_axis(bottom, bottom);
        for (row, y) in rows.iter().zip([top, top + each]) {
            draw_chart(&mut frame, row, across(y + names, y + each - GAP));
            name_row(&mut frame, row, y, names - LINE);
        }
        faults::draw_until(&mut frame, across(2.0, faults::HEIGHT + 2.0), axis.x1);
        frame.picture
    }
}
