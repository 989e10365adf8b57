//! Many partitions at a glance: a row for each group with a like history, the worst first, and the
//! racks above them. Pattern and height of a band say the same as its colour.

mod key;
mod racks;

use crate::account::health::{Group, Health, Rest};
use crate::columns::step_points;
use crate::frame::{Frame, MARGIN};
use crate::look::text::{shortened, text_width};
use crate::options::PanelKind;
use crate::pyramid::Pyramid;
use crate::scale::{ValueScale, length_label};
use crate::scene::{Anchor, Class, Glyph, Item, Picture, Rect, Shape};
use crate::topics::ordinary;
use crate::words::{listed, says};
use highwater_protocol::{PartitionId, Time};
use highwater_sim::ledger::{Interval, clipped, total};
use highwater_words::{ChartTexts, count as thousands};

/// From one row to the next.
const PITCH: f64 = 18.0;
const PITCH_LEAST: f64 = 12.0;
/// The part of a picture's height that the overview may take.
const SHARE: f64 = 0.255;
/// Least width and height of a band that is about trouble.
const LEAST: f64 = 2.0;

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

impl Picture {
    /// The rows of [`PanelKind::Overview`] from top to bottom, without those of racks.
    pub fn overview_rows(&self) -> Vec<OverviewRow> {
        let rows = self.panel(PanelKind::Overview).map_or(&[][..], |panel| &panel.rows);
        let of = |class: Class| self.items.iter().filter(move |item| item.class == class);
        let row = |((partition, rect), item): (&(u16, Rect), &Item)| OverviewRow {
            partition: PartitionId(*partition),
            rect: *rect,
            name: item.note.clone().unwrap_or_default(),
            is_chosen: of(Class::ChosenRow).any(|it| it.shape == Shape::Rect(around(*rect))),
        };
        rows.iter().zip(of(Class::OverviewRow)).map(row).collect()
    }
}

/// The frame of the chosen row, which includes its name.
fn around(row: Rect) -> Rect {
    Rect::from_edges(MARGIN - 4.0, row.y - 1.0, row.right() + 2.0, row.bottom() + 1.0)
}

pub(crate) fn class(health: Health) -> Class {
    match health {
        Health::NoLeader => Class::NoLeader,
        Health::Stalled => Class::Stalled,
        Health::ProducerWaits => Class::ProducerWaits,
        Health::IsrReduced => Class::IsrReduced,
        Health::Well => Class::Healthy,
    }
}

pub(crate) fn name(words: &ChartTexts, health: Health) -> &'static str {
    match health {
        Health::NoLeader => words.health_no_leader,
        Health::Stalled => words.health_stalled,
        Health::ProducerWaits => words.health_waits,
        Health::IsrReduced => words.health_reduced,
        Health::Well => words.health_well,
    }
}

/// The same in a picture. Beside consumer groups, "commits" would be taken for theirs.
fn name_in(frame: &Frame, health: Health) -> &'static str {
    match health {
        Health::Stalled if frame.has_groups() => frame.words.health_stuck,
        _ => name(frame.words, health),
    }
}

/// The band of a health within a stretch of a row: the less harm, the thinner.
pub(crate) fn band(health: Health, within: Rect) -> Rect {
    let height = match health {
        Health::Well => 2.0,
        Health::IsrReduced => (within.height / 2.0).floor(),
        _ => within.height,
    };
    Rect { y: within.y + ((within.height - height) / 2.0).floor(), height, ..within }
}

/// The sign of lost records.
pub(crate) fn loss(x: f64, y: f64) -> [(Class, Shape); 2] {
    [(Class::LossDisk, Glyph::Badge), (Class::LossCross, Glyph::SmallCross)]
        .map(|(class, glyph)| (class, Shape::Glyph(glyph, x, y)))
}

fn groups(frame: &Frame) -> usize {
    frame.account.map_or(0, |account| account.groups.len())
}

pub(crate) fn is_useful(frame: &Frame) -> bool {
    groups(frame) > 0 && ordinary(frame.names.history).nth(1).is_some()
}

pub(crate) fn heights(frame: &Frame) -> (f64, f64) {
    let least = key::height(frame) + groups(frame).min(2) as f64 * PITCH_LEAST;
    let all = key::height(frame) + (groups(frame) + racks::shown(frame).len()) as f64 * PITCH;
    let most =
        frame.options.height_wanted.map_or(all, |height| (f64::from(height) * SHARE).floor());
    (least, all.min(most).max(least))
}

/// Room that the names of the rows need.
pub(crate) fn names_width(frame: &Frame) -> f64 {
    let all = ordinary(frame.names.history).count();
    let racks = racks::shown(frame).into_iter().map(|rack| rack.name);
    let names = racks.chain([false, true].map(|is_rest| count_name(frame, all, is_rest)));
    names.map(|name| text_width(&name, 11.0, false)).fold(0.0, f64::max)
}

fn count_name(frame: &Frame, count: usize, is_rest: bool) -> String {
    let count = thousands(count);
    match (frame.compact, is_rest) {
        (true, true) => format!("+{count}"),
        (true, false) => format!("×{count}"),
        (false, true) => frame.words.other_partitions(&count),
        (false, false) => frame.words.partitions(&count),
    }
}

pub(crate) fn draw(frame: &mut Frame, index: usize) {
    let (rect, key) = (frame.picture.panels[index].rect, key::height(frame));
    let Some(account) = frame.account else { return };
    // Two rows of partitions come first, then racks that failed, more partitions, the other racks.
    let slots = ((rect.height - key) / PITCH_LEAST) as usize;
    let mut racks = racks::shown(frame);
    let failed = racks.iter().filter(|rack| rack.has_failed()).count();
    let failed = failed.min(slots.saturating_sub(groups(frame).min(2)));
    let groups = account.groups.rows(slots - failed);
    if racks.len() + groups.len() > slots {
        racks.retain(racks::Rack::has_failed);
        racks.truncate(failed);
    }
    let pitch = ((rect.height - key) / (racks.len() + groups.len()) as f64).floor().min(PITCH);
    let height = pitch - (pitch / 6.0).floor();
    let row = |i: usize| Rect { y: rect.y + key + i as f64 * pitch, height, ..rect };
    for (i, rack) in racks.iter().enumerate() {
        write_name(frame, Class::Caption, row(i), &rack.name);
        rack.draw(frame, row(i));
    }
    for (i, (group, rest)) in groups.iter().enumerate() {
        let row = row(racks.len() + i);
        frame.picture.panels[index].rows.push((group.members[0].0, row));
        draw_row(frame, row, group, *rest);
    }
    key::draw(frame, rect);
}

fn write_name(frame: &mut Frame, class: Class, row: Rect, name: &str) {
    let name = shortened(name, 11.0, false, row.x - MARGIN - 8.0);
    frame.text(class, row.x - 8.0, row.y + row.height / 2.0 + 4.0, Anchor::End, name);
}

/// `orders/0 and 7 more: 10 lost, no working leader for 13 s`.
fn described(frame: &Frame, group: &Group) -> String {
    let words = frame.words;
    let mut said = Vec::new();
    said.extend((group.lost() > 0).then(|| words.mark_lost(&thousands(group.lost()))));
    said.extend((group.at_risk > 0).then(|| words.mark_at_risk(&thousands(group.at_risk))));
    let [skipped, repeated] = group.misread;
    said.extend((skipped > 0).then(|| words.mark_skipped(&thousands(skipped))));
    said.extend((repeated > 0).then(|| words.mark_repeated(&thousands(repeated))));
    for health in Health::ALL.into_iter().filter(|health| *health != Health::Well) {
        let time = total(&group.course.intervals(health));
        said.extend(
            (time.0 > 0).then(|| words.health_for(name_in(frame, health), &length_label(time))),
        );
    }
    let said = said.into_iter().reduce(|before, next| listed(words, before, next));
    let worst = frame.names.partition(group.members[0]);
    let who = match group.members.len() - 1 {
        0 => worst,
        more => words.row_of(&worst, &thousands(more)),
    };
    says(words, who, said.as_deref().unwrap_or(words.health_well))
}

fn row_name(frame: &Frame, group: &Group, is_rest: bool) -> String {
    let only = frame.names.history.partition(group.members[0]).filter(|_| group.members.len() == 1);
    let Some(only) = only else { return count_name(frame, group.members.len(), is_rest) };
    let name = frame.row_name(only);
    let fits = text_width(&name, 11.0, false) <= frame.picture.axis.x0 - MARGIN - 8.0;
    if fits { name } else { format!("…/{}", only.index) }
}

fn draw_row(frame: &mut Frame, row: Rect, group: &Group, rest: Option<&Rest>) {
    let (words, axis) = (frame.words, frame.picture.axis);
    write_name(frame, Class::EndName, row, &row_name(frame, group, rest.is_some()));
    frame.noted(Class::OverviewRow, Shape::Rect(row), described(frame, group));
    let mut signs: Vec<(f64, u64)> = Vec::new();
    for (time, count) in group.losses.iter().filter(|it| (axis.from..=frame.end).contains(&it.0)) {
        match signs.last_mut() {
            Some(last) if axis.x_of(*time) - last.0 < 14.0 => last.1 += count,
            _ => signs.push((axis.x_of(*time), *count)),
        }
    }
    match rest {
        Some(rest) => draw_shares(frame, row, rest),
        None => draw_bands(frame, row, group, &signs),
    }
    if frame.partition.is_some_and(|shown| group.members.contains(&shown.partition)) {
        frame.picture.push(Class::ChosenRow, Shape::Rect(around(row)));
    }
    for (x, count) in signs {
        let [disk, cross] = loss(x, row.y + row.height / 2.0);
        frame.noted(disk.0, disk.1, words.mark_lost(&thousands(count)));
        frame.picture.push(cross.0, cross.1);
    }
}

/// The bands of a row, with names that keep clear of the `signs` of losses.
fn draw_bands(frame: &mut Frame, row: Rect, group: &Group, signs: &[(f64, u64)]) {
    // The worst is drawn last: made wide enough to see, it covers what is beside it.
    for health in Health::ALL.into_iter().rev() {
        for (stretch, (from, to)) in stretches(frame, row, &group.course.intervals(health)) {
            let note = frame.during(name_in(frame, health), from, to);
            frame.noted(class(health), Shape::Rect(band(health, stretch)), note);
            let is_free = |left: f64, right: f64| {
                !signs.iter().any(|(x, _)| left < x + 7.0 && x - 7.0 < right)
            };
            if health < Health::IsrReduced && row.height >= 12.0 {
                let on = if health == Health::NoLeader { Class::OnNoLeader } else { Class::OnBand };
                write_on(frame, on, stretch, name_in(frame, health), &is_free);
            }
        }
    }
}

/// Stacks the healths of partitions that are not alike: each is as high as its share of them.
fn draw_shares(frame: &mut Frame, row: Rect, rest: &Rest) {
    let (axis, bottom) = (frame.picture.axis, row.bottom());
    let scale = ValueScale { low: 0.0, high: rest.all.members.len() as f64, bottom, top: row.y };
    let ground = Rect::from_edges(row.x, bottom - LEAST, axis.x_of(frame.end), bottom);
    frame.picture.push(Class::Healthy, Shape::Rect(ground));
    // The counts end with the run, where they are 0.
    let span = (axis.from, Time(frame.end.0.saturating_sub(1)));
    for health in Health::ALL.into_iter().rev().skip(1) {
        let counts = &rest.counts[health as usize];
        let mut edge = step_points(counts, &Pyramid::default(), &axis, &scale, span);
        edge.iter_mut().filter(|it| it.1 < bottom).for_each(|it| it.1 = it.1.min(bottom - LEAST));
        if frame.account.is_some_and(|account| account.groups.healths.contains(&health)) {
            frame.picture.fill_below(class(health), &edge, bottom);
        }
    }
}

/// Where intervals lie in a row. Each can be seen; those that touch are one.
pub(super) fn stretches(frame: &Frame, row: Rect, intervals: &[Interval]) -> Vec<(Rect, Interval)> {
    let axis = frame.picture.axis;
    let mut found: Vec<(Rect, Interval)> = Vec::new();
    for (from, to) in clipped(intervals, (axis.from, frame.end)) {
        let x = axis.x_of(from).min(axis.x1 - LEAST);
        let right = axis.x_of(to).max(x + LEAST);
        match found.last_mut() {
            Some((last, during)) if x <= last.right() => {
                (last.width, during.1) = (right - last.x, to)
            }
            _ => found.push((Rect { x, width: right - x, ..row }, (from, to))),
        }
    }
    found
}

/// Writes on a band, if the text fits and the stretch that it would take `is_free`.
fn write_on(
    frame: &mut Frame,
    class: Class,
    band: Rect,
    text: &str,
    is_free: &dyn Fn(f64, f64) -> bool,
) {
    let (x, width) = (band.x + 5.0, text_width(text, 11.0, class.is_bold()));
    if width + 10.0 <= band.width && is_free(x, x + width) {
        frame.text(class, x, band.y + band.height / 2.0 + 4.0, Anchor::Start, text);
    }
}
