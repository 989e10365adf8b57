//! The panels of a picture, one a module.

pub(crate) mod actions;
pub(crate) mod controllers;
pub(crate) mod groups;
mod isr;
mod leaders;
mod offsets;
pub(crate) mod overview;
pub(crate) mod producers;
pub(crate) mod replicas;

use crate::frame::Frame;
use crate::observed;
use crate::options::PanelKind;

/// The height of the row for the values at the clock's instant.
pub(crate) const CLOCK_ROW: f64 = 15.0;

pub(crate) fn heights(frame: &Frame, kind: PanelKind) -> (f64, f64) {
    match kind {
        PanelKind::Actions => actions::heights(frame),
        PanelKind::Overview => overview::heights(frame),
        PanelKind::Controllers => controllers::HEIGHTS,
        PanelKind::Leaders => leaders::heights(frame),
        PanelKind::LeaderCount => leaders::COUNT_HEIGHTS,
        PanelKind::Replicas => replicas::heights(frame),
        PanelKind::Isr => isr::heights(frame),
        PanelKind::Offsets if frame.observed.is_some() => observed::OFFSETS_HEIGHTS,
        PanelKind::Offsets => offsets::heights(frame),
        PanelKind::Groups => groups::heights(frame),
        PanelKind::Producers => producers::heights(frame),
        // Laid out by the picture that has it.
        PanelKind::Schemes | PanelKind::Messages => (0.0, 0.0),
    }
}

/// Draws the panel at `index`, whose rectangle is set.
pub(crate) fn draw(frame: &mut Frame, index: usize) {
    match frame.picture.panels[index].kind {
        PanelKind::Actions => actions::draw(frame, index),
        PanelKind::Overview => overview::draw(frame, index),
        PanelKind::Controllers => controllers::draw(frame, index),
        PanelKind::Leaders => leaders::draw(frame, index),
        PanelKind::LeaderCount => leaders::draw_count(frame, index),
        PanelKind::Replicas => replicas::draw(frame, index),
        PanelKind::Isr => isr::draw(frame, index),
        PanelKind::Offsets if frame.observed.is_some() => observed::draw_offsets(frame, index),
        PanelKind::Offsets => offsets::draw(frame, index),
        PanelKind::Groups => groups::draw(frame, index),
        PanelKind::Producers => producers::draw(frame, index),
        PanelKind::Schemes | PanelKind::Messages => {}
    }
}
