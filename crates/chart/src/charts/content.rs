//! What the charts show, and what of it gives way first.

mod controllers;
pub(super) mod faults;
mod gaps;
mod leaders;
pub(super) mod lines;
mod marks;
pub(crate) mod partitions;
pub(super) mod readers;
pub(super) mod replicas;
pub(crate) mod segments;

use super::model::{Lane, Plot, Row, Subject, Title, Value};
use crate::claims::Labeler;
use crate::frame::Frame;
use crate::names::Names;
use crate::options::PanelKind;
use crate::terms::Term;
use crate::topics::ordinary;
use crate::words::listed;
use highwater_sim::PartitionHistory;
use highwater_words::count;
use std::rc::Rc;

/// How short of height the charts are. Each step includes those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Squeeze {
    None,
    /// Equal lanes merge, and there are fewer of partitions and clients.
    Merged,
    Tight,
    /// Leaders go.
    NoExtras,
    /// The ISR's step plot replaces the brokers' lanes.
    NoBrokers,
    FewLanes,
    NoLanes,
    /// The titles stand beside the plots.
    Low,
    /// Of two partitions or runs, one is left.
    Single,
}

pub(super) struct Content<'a> {
    kinds: Vec<PanelKind>,
    /// One, or two that are stacked.
    pub plots: Vec<Plot<'a>>,
    brokers: Vec<Lane>,
}

impl<'a> Content<'a> {
    pub(crate) fn new(frame: &mut Frame<'a>) -> Content<'a> {
        let kinds = match frame.options.panels.is_empty() {
            true => PanelKind::suited(frame.names.history),
            false => frame.options.panels.clone(),
        };
        let mut plots: Vec<Plot> =
            subjects(frame).into_iter().map(|it| lines::plot(frame, it)).collect();
        plots.iter_mut().for_each(marks::add);
        let mut brokers = Vec::new();
        match &mut plots[..] {
            [one, other] => {
                one.extent = (one.extent.0.min(other.extent.0), one.extent.1.max(other.extent.1));
                other.extent = one.extent;
                marks::add_cure(one, other);
            }
            [only] if kinds.contains(&PanelKind::Replicas) => {
                brokers = replicas::lanes(frame, &only.subject)
            }
            _ => {}
        }
        Content { kinds, plots, brokers }
    }

    fn has(&self, kind: PanelKind) -> bool {
        self.kinds.contains(&kind)
    }

    /// From top to bottom.
    pub(crate) fn rows(&self, frame: &Frame, squeeze: Squeeze) -> Vec<Row<'_>> {
        let is_chosen =
            |it: &Plot| frame.partition.is_some_and(|own| std::ptr::eq(own, it.subject.partition));
        let plots = self.plots.iter().filter(|it| squeeze < Squeeze::Single || is_chosen(it));
        let plots: Vec<&Plot> = plots.collect();
        // Where nothing else was asked for, there is nothing to give way to.
        let has_main = [PanelKind::Replicas, PanelKind::Isr, PanelKind::Offsets]
            .iter()
            .any(|it| self.has(*it));
        let shows = |kind, until| self.has(kind) && (squeeze < until || !has_main);
        let most = match squeeze {
            Squeeze::None => 6,
            _ if squeeze < Squeeze::FewLanes => 4,
            _ => 2,
        };
        let (mut rows, mut clients) = (Vec::new(), Vec::new());
        let is_pair = frame.extras.is_whole && ordinary(frame.names.history).nth(2).is_none();
        if shows(PanelKind::Overview, Squeeze::NoLanes) && frame.has_overview && !is_pair {
            rows = match frame.options.panels.is_empty() && leaders::are_the_news(frame) {
                true => leaders::counts(frame),
                false => partitions::chart(frame, most),
            };
        }
        if shows(PanelKind::Leaders, Squeeze::NoExtras) {
            rows.extend(leaders::of_partitions(frame));
        }
        if shows(PanelKind::LeaderCount, Squeeze::NoExtras) {
            rows.extend(leaders::counts(frame));
        }
        if shows(PanelKind::Groups, Squeeze::NoLanes) {
            clients.extend(readers::groups(frame, most));
            clients.extend(readers::transactions(frame, most / 2));
        }
        let controller =
            controllers::lane(frame).filter(|_| shows(PanelKind::Controllers, Squeeze::NoLanes));
        let lanes = self.broker_lanes(frame, squeeze, rows.is_empty() && clients.is_empty());
        // The faults stand above the first chart, so that is the one in which something happens.
        if controller.is_none()
            && !plots.iter().any(|it| segments::has_changes(it.subject.partition))
        {
            rows.append(&mut clients);
        }
        rows.extend(self.replicas(frame, &plots, controller, lanes, squeeze));
        rows.append(&mut clients);
        for plot in plots.iter().filter(|_| self.has(PanelKind::Offsets)) {
            rows.extend([Row::Title(offsets_title(frame, plot)), Row::Plot(plot)]);
        }
        // Without rows for titles, a second ISR is known by the plot below it.
        if let ([_, Row::Isr(_), Row::Isr(_), _, _, _, _], Squeeze::Low) = (&rows[..], squeeze) {
            rows[2..6].rotate_left(1);
        }
        if self.has(PanelKind::Actions) && (frame.extras.has_clock || faults::exist(frame)) {
            rows.insert(rows.len().min(1), Row::Faults);
        }
        rows
    }

    /// Beside other lanes, those of brokers to which nothing happens are left out.
    fn broker_lanes(&self, frame: &Frame, squeeze: Squeeze, is_alone: bool) -> Vec<Lane> {
        let is_asked = !frame.options.panels.is_empty() && !frame.extras.fits;
        let is_telling = is_alone || frame.partition.is_some_and(segments::has_changes);
        let is_needed =
            !self.has(PanelKind::Isr) && (squeeze < Squeeze::Low || !self.has(PanelKind::Offsets));
        let stays = is_asked || is_needed || is_telling && squeeze < Squeeze::NoBrokers;
        let lanes = if stays { self.brokers.clone() } else { Vec::new() };
        match squeeze >= Squeeze::Merged || lanes.len() > 4 {
            true => replicas::merged(frame, lanes),
            false => lanes,
        }
    }

    /// The chart "In-sync replicas".
    fn replicas(
        &self,
        frame: &Frame,
        plots: &[&Plot<'a>],
        controller: Option<Lane>,
        lanes: Vec<Lane>,
        squeeze: Squeeze,
    ) -> Vec<Row<'_>> {
        let mut title =
            Title { text: frame.words.isr_title, term: Some(Term::Isr), ..Title::default() };
        let is_plotted =
            lanes.is_empty() || squeeze == Squeeze::None && replicas::dips_briefly(frame);
        let isrs = replicas::isrs(frame, plots, is_plotted);
        if let ([_], Some(Plot { subject, .. })) = (&isrs[..], plots.last()) {
            title.value = Some(Value::Isr(subject.id()));
            let minimum = subject.partition.min_insync_replicas.at(frame.end);
            title.remarks.extend(minimum.map(|it| frame.words.minimum(&count(it))));
        }
        if is_plotted && !frame.is_narrow() {
            title.remarks.clear();
        }
        if let [only] = plots {
            title.headings.clone_from(&only.subject.headings);
        }
        let mut rows = vec![Row::Title(title)];
        rows.extend(controller.into_iter().chain(lanes).map(Row::Lane));
        rows.extend(isrs.into_iter().filter(|_| self.has(PanelKind::Isr)).map(Row::Isr));
        if rows.len() > 1 { rows } else { Vec::new() }
    }
}

/// A title with its lanes; nothing without any.
fn titled(title: Title<'static>, lanes: Vec<Lane>) -> Vec<Row<'static>> {
    let title = (!lanes.is_empty()).then_some(Row::Title(title));
    title.into_iter().chain(lanes.into_iter().map(Row::Lane)).collect()
}

fn offsets_title(frame: &Frame, plot: &Plot) -> Title<'static> {
    let (words, Plot { subject, total, .. }) = (frame.words, plot);
    let unknown = |_| vec![words.known_offsets.to_owned(), words.unknown.to_owned()].into();
    Title {
        text: plot.title(),
        headings: subject.headings.clone(),
        remarks: frame.observed.map(unknown).unwrap_or_default(),
        value: (!subject.is_earlier).then(|| Value::Committed(subject.id())),
        plot: None,
        total: total.clone(),
        term: Some(if plot.has_group() { Term::CommittedOffset } else { Term::HighWatermark }),
    }
}

/// The chosen partition; before it that of an earlier run, or with it the only other one.
fn subjects<'a>(frame: &Frame<'a>) -> Vec<Subject<'a>> {
    let (names, axis) = (frame.names, frame.picture.axis);
    let Some(chosen) = frame.partition else { return Vec::new() };
    let subject = |partition, headings: Vec<String>| Subject {
        labeler: Rc::clone(&frame.labeler),
        names,
        partition,
        account: frame.account,
        headings: headings.into(),
        is_earlier: false,
        window: frame.window(),
    };
    let name = names.partition(chosen.partition);
    let few: Vec<&PartitionHistory> = ordinary(names.history).take(3).collect();
    let is_only = few.iter().map(|it| it.partition).eq([chosen.partition]);
    if let Some(ghost) = frame.extras.ghost {
        let (names, t) = (
            Names::of(ghost.charts.run(), frame.options.language),
            highwater_words::diff(frame.options.language),
        );
        let headings = |own: &str, plain: &str| {
            let own = if own.is_empty() { plain } else { own };
            let long = (!is_only).then(|| listed(frame.words, &name, own));
            long.into_iter().chain([own.to_owned(), plain.to_owned()]).collect()
        };
        let mut all = names.history.partitions.iter().filter(|it| it.index == chosen.index);
        if let Some(partition) = all.find(|it| names.partition(it.partition) == name) {
            let window = (axis.from, ghost.charts.run().now().clamp(axis.from, axis.to));
            let before = subject(partition, headings(ghost.headings[0], t.before));
            let labeler = Rc::new(Labeler::new(names, frame.options.language));
            let before = Subject {
                labeler,
                names,
                account: Some(&ghost.charts.account),
                is_earlier: true,
                window,
                ..before
            };
            return vec![before, subject(chosen, headings(ghost.headings[1], t.after))];
        }
    }
    let numbered =
        |it: &PartitionHistory| vec![names.partition(it.partition), format!("/{}", it.index)];
    let has_both = frame.extras.is_whole && few.iter().any(|it| it.partition == chosen.partition);
    match few[..] {
        [one, other] if has_both && one.topic != other.topic => {
            let topic = |it: &'a PartitionHistory| {
                let name = names.topic(it.topic);
                subject(it, vec![frame.words.topic_heading(name), name.to_owned()])
            };
            vec![topic(one), topic(other)]
        }
        // A group has a lane for each partition instead.
        [one, other] if has_both && names.history.groups.is_empty() => {
            vec![subject(one, numbered(one)), subject(other, numbered(other))]
        }
        _ => vec![subject(chosen, if is_only { Vec::new() } else { numbered(chosen) })],
    }
}
