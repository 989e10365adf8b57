//! Colours, sizes and spacing of the picture and the charts. Lengths are CSS pixels.

pub(crate) mod text;

/// The size of most text. Nothing is smaller: what doesn't fit is left out.
pub(crate) const SMALL: f64 = 12.0;
/// The size of names, titles and the harm.
pub(crate) const LARGE: f64 = 14.0;
/// From one line of small text to the next.
pub(crate) const LINE: f64 = 16.0;

/// An offset in a log, and the cell in it.
pub(crate) const COLUMN: f64 = 32.0;
pub(crate) const CELL: f64 = 29.0;
/// A broker in the picture, and the same where height is short.
pub(crate) const ROW: f64 = 62.0;
pub(crate) const ROW_TIGHT: f64 = 44.0;
/// The last step before the picture scrolls.
pub(crate) const ROW_LEAST: f64 = 36.0;
/// A line of labels above or below a log.
pub(crate) const LABELS: f64 = 19.0;
/// The height of a button, and of a small one.
pub(crate) const CONTROL: f64 = 32.0;
pub(crate) const CHIP: f64 = 24.0;
pub(crate) const CHIP_GAP: f64 = 4.0;

/// A broker in the charts.
pub(crate) const LANE: f64 = 22.0;
pub(crate) const LANE_TIGHT: f64 = 18.0;
/// Above the title of a chart that follows another.
pub(crate) const CHART_GAP: f64 = 12.0;
/// The least thickness of a loss in the charts.
pub(crate) const LOSS: f64 = 6.0;

/// A colour, by the state that it means. It always comes with a word or a shape.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Tone {
    Ink,
    /// Grey: down, out, or of less interest.
    Muted,
    /// Blue: committed, leader.
    Accent,
    /// Amber: waiting, at risk, duplicated.
    Warn,
    /// Red: lost, a fault, below the minimum.
    Bad,
    /// Purple: consumers.
    Reader,
}
