//! The small chart below a figure's picture: faults, the ISR and offsets, without titles. It has
//! only what belongs to the figure's parts.

use super::content::{Content, Squeeze, faults, lines, replicas};
use super::draw::titles::name_class;
use super::model::{Line, Plot, Row, Subject, Title};
use crate::frame::Frame;
use crate::picture::parts::{Part, Parts};
use crate::pyramid::SeriesKey;
use crate::shapes::{Chart, Class};
use highwater_words::count;

/// The height of the plot of offsets, if the chart is given none; and the least.
const PLOT: (f64, f64) = (72.0, 48.0);
/// Kept free at the left for the button that plays: in a wide chart, and in a narrow one.
pub(crate) const BUTTON: (f64, f64) = (52.0, 34.0);

impl Frame<'_> {
    pub(crate) fn timeline(mut self, parts: Parts) -> Chart {
        self.parts = Some(parts);
        let mut plots = Content::new(&mut self).plots;
        let Some(plot) = plots.first_mut() else { return self.lay_out().0 };
        if parts != Parts::ALL {
            reduce(plot, parts);
        }
        let (plot, edge) = (&plots[0], self.edge());
        let rows = rows(&self, plot, parts);
        let numbers = Class::TickLabel.width_of(&count(plot.extent.1)).max(22.0) + 8.0;
        let names = plot.lines.iter().map(|it| name_class(it).width_of(&it.names[0]) + 10.0);
        let (left, right) = match self.is_narrow() {
            true => (BUTTON.1, 4.0),
            false => (BUTTON.0, names.fold(76.0, f64::max).min(110.0)),
        };
        self.picture.axis.x0 = (edge + left + numbers).ceil();
        self.picture.axis.x1 = (self.picture.width - edge - right).floor();
        let rest = |all| f64::from(all) - self.fixed_height(&rows, Squeeze::Tight);
        let height = self.options.height_wanted.map_or(PLOT.0, rest).max(PLOT.1);
        self.place(&rows, Squeeze::Tight, height, &plots);
        if parts != Parts::ALL {
            self.describe_plainly(plot);
        }
        self.picture
    }

    /// The usual description has words that the figure leaves out.
    fn describe_plainly(&mut self, plot: &Plot) {
        let words = self.words;
        let ends = plot.lines.iter().map(|it| {
            words.desc_at_end(&crate::words::says(words, &it.names[0], count(it.last())))
        });
        let harms = plot.marks.iter().map(|it| &it.texts);
        let harms = harms.chain(plot.gaps.iter().take(1).map(|it| &it.texts));
        let sentences = harms.map(|texts| words.desc_mark(&texts[0])).chain(ends);
        self.picture.description = Vec::from_iter(sentences).join(" ");
        let (from, to) = self.window();
        self.picture.title = words.desc_range(&self.time_text(from), &self.time_text(to));
    }
}

fn rows<'p>(frame: &Frame, plot: &'p Plot, parts: Parts) -> Vec<Row<'p>> {
    let mut rows = Vec::new();
    if !plot.subject.headings.is_empty() {
        rows.push(Row::Title(Title { remarks: plot.subject.headings.clone(), ..Title::default() }));
    }
    rows.extend(faults::exist(frame).then_some(Row::Faults));
    if parts.has(Part::Isr) {
        for mut isr in replicas::isrs(frame, &[plot], true) {
            // A minimum of 1 never stops a leader.
            for members in isr.steps.iter_mut().flat_map(|step| &mut step.1) {
                members.minimum.take_if(|minimum| *minimum == 1);
            }
            rows.push(Row::Isr(isr));
        }
    }
    // Sessions change the ISR. Offsets would only distract.
    if !parts.has(Part::Heartbeats) || !parts.has(Part::Isr) || parts.has(Part::HighWatermark) {
        rows.extend(frame.is_narrow().then_some(Row::LineNames(plot)));
        rows.push(Row::Plot(plot));
    }
    rows
}

/// Leaves "written", and the lines that the parts are about.
fn reduce(plot: &mut Plot, parts: Parts) {
    let subject = &plot.subject;
    plot.lines.retain(|line| match line.class {
        Class::HighWatermark => parts.has(Part::HighWatermark),
        Class::GroupOffset | Class::GroupPosition => parts.has(Part::Consumers),
        // It would run beside the high watermark.
        Class::Position => parts.has(Part::Consumers) && !parts.has(Part::HighWatermark),
        _ => false,
    });
    if parts.has(Part::Latency) {
        plot.lines.extend(acknowledged(subject));
    }
    if plot.lines.is_empty() && !parts.has(Part::Acks) {
        plot.lines.extend(slowest_follower(subject));
    }
    plot.lines.push(lines::written(subject));
    plot.lines.iter_mut().for_each(|line| line.note.clone_from(&line.names[0]));
    plot.strays.clear();
    // The reasons of phases and falls have words that a figure may not have explained yet.
    plot.falls.clear();
    plot.gaps.iter_mut().for_each(|gap| gap.phases.clear());
    plot.marks.retain(|marks| {
        parts.has(match marks.classes.0 {
            Class::Lost | Class::AtRisk | Class::Cut => Part::Lost,
            Class::Failed => Part::Acks,
            _ => Part::Consumers,
        })
    });
    if !parts.has(Part::HighWatermark) {
        plot.gaps.clear();
    }
}

/// A producer's count shares the scale of offsets only if it alone writes one partition.
fn acknowledged<'a>(subject: &Subject<'a>) -> Option<Line<'a>> {
    let [producer] = &subject.names.history.producers[..] else { return None };
    let pieces = vec![(SeriesKey::Acknowledged, &producer.acknowledged, subject.window)];
    let names = subject.names.words.acknowledged.into();
    let line = Line::new(Class::HighWatermark, names, String::new(), pieces);
    subject.headings.is_empty().then_some(line)
}

/// The log that is shortest over the run, if there are several. Of equal ones it is the last.
fn slowest_follower<'a>(subject: &Subject<'a>) -> Option<Line<'a>> {
    let all = &subject.partition.replicas;
    let slowest = all.iter().rev().filter(|_| all.len() > 1).min_by_key(|replica| {
        let ends = lines::samples(subject.window).filter_map(|it| replica.log_end_offset.at(it));
        ends.sum::<i64>()
    })?;
    let names = subject.names.words.broker(&slowest.broker.to_string()).into();
    let pieces = vec![lines::log(subject, slowest, subject.window)];
    Some(Line::new(Class::LogEnd, names, String::new(), pieces))
}
