//! From offsets to positions.

use highwater_protocol::Offset;

/// The stretch of offsets that the width of the strips stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Scale {
    /// Offset at the left edge.
    pub from: Offset,
    /// Offset at the right edge; above `from`.
    pub to: Offset,
}

impl Scale {
    /// Fewest offsets across the width.
    const LEAST: Offset = 10;

    /// The scale of the whole run, whose longest log ends at `end`. A twentieth stays free at the
    /// right for the figures.
    pub fn whole(end: Offset) -> Scale {
        let end = end.max(Self::LEAST);
        Scale { from: 0, to: end + end / 20 + 1 }
    }

    /// The scale that shows every offset of `marks` and a little to the left of the least.
    pub fn tail(marks: &[Offset]) -> Scale {
        let high = marks.iter().copied().max().unwrap_or(0);
        let low = marks.iter().copied().min().unwrap_or(0);
        let span = (high - low).max(Self::LEAST * 2);
        let from = (high - span - span / 3).max(0);
        Scale { from, to: (high + span / 12 + 1).max(from + Self::LEAST) }
    }

    /// Where an offset stands, in per mille of the width, kept within it.
    pub fn per_mille(&self, offset: Offset) -> i64 {
        let within = offset.clamp(self.from, self.to) - self.from;
        within * 1_000 / (self.to - self.from)
    }

    /// The same as a percentage for style sheets: `37.2%`.
    pub fn percent(&self, offset: Offset) -> String {
        percent(self.per_mille(offset))
    }

    /// The length from one offset to another as a percentage.
    pub fn width(&self, from: Offset, to: Offset) -> String {
        percent(self.per_mille(to) - self.per_mille(from))
    }

    /// Round offsets to label, at most `most` of them, within the scale.
    pub fn ticks(&self, most: i64) -> Vec<Offset> {
        let span = self.to - self.from;
        let mut step = 1;
        'found: loop {
            for factor in [1, 2, 5] {
                if span / (step * factor) < most {
                    step *= factor;
                    break 'found;
                }
            }
            step *= 10;
        }
        let first = (self.from + step - 1) / step;
        (first..=self.to / step).map(|n| n * step).collect()
    }
}

fn percent(per_mille: i64) -> String {
    format!("{}.{}%", per_mille / 10, per_mille % 10)
}
