//! A lane: its name, and a band with a word for each state.

use super::baseline;
use crate::charts::model::{Band, Lane, Summary};
use crate::claims::OfPartitions;
use crate::frame::Frame;
use crate::look::LOSS;
use crate::options::PanelKind;
use crate::shapes::{Class, Rect, Shape};
use crate::words::says;
use highwater_protocol::NodeId;
use highwater_words::count;

/// A lane without the space below it.
pub(in crate::charts) fn inner(row: Rect) -> Rect {
    Rect { height: row.height - 2.0, ..row }
}

pub(super) fn draw(frame: &mut Frame, lane: &Lane, row: Rect) {
    let (row, (from, to)) = (inner(row), frame.window());
    let is_chosen = lane.summary.as_ref().is_some_and(|it| it.is_chosen);
    let is_named = frame.write_in_gutter(
        if is_chosen { Class::IsrLabel } else { Class::RowName },
        &lane.names,
        baseline(row),
    );
    let mut losses: Vec<(Rect, u64)> = Vec::new();
    if let Some(Summary { sentence, losses: all, .. }) = &lane.summary {
        frame.noted(Class::OverviewRow, Shape::Rect(row), sentence.clone());
        for (time, records) in all.iter().filter(|it| (from..=to).contains(&it.0)) {
            let rect = frame.stretch(row, (*time, *time), LOSS);
            match losses.last_mut() {
                Some(last) if last.0.overlaps(&rect) => last.1 += records,
                _ => losses.push((rect, *records)),
            }
        }
    }
    if is_chosen {
        frame
            .picture
            .push(Class::ChosenRow, Shape::Rect(Rect { x: row.x - 4.0, width: 2.0, ..row }));
    }
    draw_bands(frame, lane, row, is_named, &losses);
    let members = lane.summary.as_ref().map_or(&[][..], |summary| &summary.members);
    if let Some(all) = losses.iter().map(|it| it.1).reduce(|a, b| a + b) {
        let texts = frame.claim((from, to), OfPartitions::Lost(all).of(members));
        frame.write_in_margin(Class::BelowMinLabel, &texts, baseline(row));
    }
    for (rect, records) in losses {
        frame.noted(Class::LossDisk, Shape::Rect(rect), frame.words.mark_lost(&count(records)));
    }
}

/// Their words keep clear of the `losses`, and begin with the lane's name if the gutter lacks it.
fn draw_bands(frame: &mut Frame, lane: &Lane, row: Rect, is_named: bool, losses: &[(Rect, u64)]) {
    let broker =
        lane.ids.first().filter(|_| lane.kind == PanelKind::Replicas).map(|id| NodeId(*id));
    let mut free = row.x;
    for (span, index) in frame.thinned(&Vec::from_iter(lane.bands.iter().map(|it| it.span))) {
        let many = Band::new(span, Class::Mixed, frame.words.many_changes.into());
        let band = index.map_or(&many, |index| &lane.bands[index]);
        // Most rebalances take less than a pixel, and must be seen all the same.
        let own =
            frame.stretch(row, band.span, if band.class == Class::Rebalance { 4.0 } else { 0.0 });
        let left = if own.x - free < 2.0 { free } else { own.x };
        if own.right() - left < 2.0 {
            continue;
        }
        let mut rect = Rect { x: left, width: own.right() - left - 1.0, ..row };
        free = own.right();
        let note = frame.during(
            says(frame.words, lane.owner.as_ref().unwrap_or(&lane.names[0]), &band.note),
            band.span.0,
            band.span.1,
        );
        frame.of_broker(band.class, broker, Shape::Rect(rect), Some(note));
        for (loss, _) in losses {
            if loss.overlaps(&rect) {
                let (before, after) = (loss.x - rect.x, rect.right() - loss.right());
                (rect.x, rect.width) =
                    if before > after { (rect.x, before) } else { (loss.right(), after) };
            }
        }
        let (class, mut texts) = (label_class(band.class), band.texts.clone());
        if !is_named {
            texts.insert(0, says(frame.words, &lane.names[0], &band.texts[0]));
        }
        frame.write_on(class, &texts, rect);
    }
}

/// The class of the text on a band.
fn label_class(band: Class) -> Class {
    use Class::*;
    match band {
        Leader => OnLeader,
        InSync | ActiveController | Coordinator | Healthy | HeatPreferred | LeaderCount
        | Rebalance | Mixed => OnTint,
        DownLeader | DownInSync | Offline | Deposed | CutLeader | NoController | NoCoordinator
        | NoLeader | HeatNone | MemberAway => RefusedLabel,
        PausedLeader | PausedInSync | StartingInSync | CutInSync | Stalled | ProducerWaits
        | CoordinatorStalled | Undecided => WaitingLabel,
        Member => GroupLabel,
        _ => Caption,
    }
}
