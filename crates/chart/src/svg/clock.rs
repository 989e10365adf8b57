//! The instant shown, in charts that don't move.

use super::Num;
use crate::look::SMALL;
use crate::picture::sketch::{Pen, path, rounded};
use crate::shapes::{Anchor, Chart, Class, Rect};
use highwater_protocol::{Time, order};

/// A line that passes behind the chart's labels, and a pill that replaces those of its axis.
/// `wall` is the instant by the wall clock, if the axis shows that.
pub(crate) fn clock(chart: &mut Chart, time: Time, wall: Option<String>) -> String {
    let (x, bottom) = (chart.axis.x_clamped(time), chart.axis_y());
    let pen = Pen::new("f-on").bold(SMALL).anchored(Anchor::Middle);
    let decimals = if chart.axis.to.since(chart.axis.from).0 < 3_000_000 { 3 } else { 1 };
    let text = wall.unwrap_or_else(|| format!("{:.decimals$} s", Num(time.0 as f64 / 1e6)));
    let width = pen.width(&text) + 16.0;
    let left = (x - width / 2.0).min(chart.width - width);
    let pill = Rect { x: left, y: bottom + 3.0, width, height: 22.0 };
    chart.items.retain(|item| {
        item.class != Class::TimeLabel || item.text_box().is_none_or(|it| !it.overlaps(&pill))
    });
    let mut gaps = chart.clock_gaps();
    gaps.retain(|gap| (gap.x..gap.right()).contains(&x));
    order::sort_by(&mut gaps, |one, other| one.y.total_cmp(&other.y));
    let (mut markup, mut y) = (String::new(), chart.plot().y);
    for gap in gaps.iter().chain([&pill]) {
        if y < gap.y {
            markup += &path("f-ink f-thin", (x, y), &format!("V{}", Num(gap.y)));
        }
        y = y.max(gap.bottom());
    }
    markup
        + &rounded("f-ink f-solid", pill, 11.0)
        + &pen.write((left + width / 2.0, bottom + 18.0), &text)
}
