//! From a series of any length to at most a few points a pixel column: exactly its extremes.

use crate::pyramid::Pyramid;
use crate::scale::{TimeAxis, ValueScale, clamped};
use highwater_protocol::Time;
use highwater_sim::Series;

/// A run of a step line as points: from `from`, or where the series begins, to `to`.
///
/// Exact where there are no more points than pixels; else each column of a pixel spans exactly
/// from its least to its greatest value.
pub(crate) fn step_points(
    series: &Series,
    pyramid: &Pyramid,
    axis: &TimeAxis,
    scale: &ValueScale,
    (from, to): (Time, Time),
) -> Vec<(f64, f64)> {
    let (from, to) = (from.max(axis.from), to.min(axis.to));
    let first = series.count_until(from);
    let last = series.count_until(to);
    let mut points = Vec::new();
    let mut y = first.checked_sub(1).map(|i| scale.y_of(series.get(i).1));
    if from > to || (y.is_none() && first == last) {
        return points;
    }
    if let Some(y) = y {
        points.push((axis.x_of(from), y));
    }
    let (x_from, x_to) = (axis.x_of(from), axis.x_of(to));
    let mut step = |x: f64, ys: &[f64]| {
        if let Some(y) = y {
            points.push((x, y));
        }
        points.extend(ys.iter().map(|y| (x, *y)));
        y = ys.last().copied();
    };
    if (last - first) as f64 <= 2.0 * (x_to - x_from) {
        for (time, value) in series.range(first..last) {
            step(axis.x_of(time), &[scale.y_of(value)]);
        }
    } else {
        // Columns begin at multiples of their width, so that they do not shimmer when the window
        // moves.
        let width = pyramid.column_width(axis.micros_per(1.0));
        let start = from.0 / width * width;
        let count = (to.0 - start) / width + 1;
        let found = pyramid.columns(series, Time(start), width, count as usize);
        for (i, column) in (0..).zip(found) {
            let Some(column) = column else { continue };
            let x = clamped(axis.x_of(Time(start + width * i + width / 2)), x_from, x_to);
            let ends = [column.high, column.low, column.last].map(|value| scale.y_of(value));
            match column.last {
                _ if column.low == column.high => step(x, &ends[2..]),
                last if last == column.low => step(x, &ends[..2]),
                last if last == column.high => step(x, &[ends[1], ends[0]]),
                _ => step(x, &ends),
            }
        }
    }
    if let (Some(y), Some(end)) = (y, points.last().map(|p| p.0))
        && end < x_to
    {
        points.push((x_to, y));
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_line_touches_its_extremes_and_little_else() {
        let mut series = Series::default();
        for i in 0..100_000u64 {
            series.push(Time(i * 10), if i == 70_000 { 999_999 } else { i as i64 });
        }
        let axis = TimeAxis { from: Time(0), to: Time(1_000_000), x0: 0.0, x1: 500.0 };
        let scale = ValueScale { low: 0.0, high: 1_000_000.0, bottom: 1_000_000.0, top: 0.0 };
        let pyramid = Pyramid::new(&series);
        let points = step_points(&series, &pyramid, &axis, &scale, (axis.from, axis.to));
        assert!(points.len() <= 4 * 500 + 2, "{}", points.len());
        assert!(points.iter().any(|p| p.1 == 1.0), "the peak is drawn");
        assert_eq!(points.last(), Some(&(500.0, 1_000_000.0 - 99_999.0)));
    }
}
