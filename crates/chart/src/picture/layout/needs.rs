//! What a layout must have room for at any instant of a run.

use super::NARROW;
use super::cards::chip_rows;
use crate::look::SMALL;
use crate::look::text::text_width;
use crate::picture::ClusterPicture;
use crate::picture::facts::cast::Role;
use crate::picture::facts::grid::Grid;
use crate::picture::facts::{Facts, Form, is_touched, rack_of};
use crate::picture::parts::{Part, Parts};
use crate::picture::rendered::Node;
use crate::program::commits;
use highwater_protocol::{NodeId, order};
use highwater_sim::Run;
use highwater_sim::schedule::Client;

/// In a figure with chosen parts, so many brokers without a replica have a row. More share a card.
const EMPTY_ROWS_MAX: usize = 3;

pub(crate) struct Needs<'a> {
    pub has_caption: bool,
    pub(super) can_scroll: bool,
    pub(super) has_controls: bool,
    pub(super) is_presented: bool,
    pub(super) has_epochs: bool,
    /// Whether the logs are of two runs.
    pub(super) compares: bool,
    pub(super) parts: Parts,
    pub(super) has_heartbeats: bool,
    pub(super) has_groups: bool,
    pub(super) cards: Vec<CardNeeds>,
    pub(super) logs: Vec<LogNeeds>,
    /// The log with the verdict's harm.
    pub(super) worst: usize,
    /// Those with a row, each with its rack. The ones that matter least are last.
    pub(super) brokers: Vec<(Option<u16>, NodeId)>,
    /// The width of the longest name of a rack; 0 without racks.
    pub(super) rack_width: f64,
    /// Whether each log has one row, instead of one for each broker.
    pub(super) is_collapsed: bool,
    pub(super) grid: Option<&'a Grid>,
}

#[derive(Clone, Copy)]
pub(super) struct CardNeeds {
    pub role: Role,
    /// Its rows of members, or that of its button.
    pub buttons: u8,
    /// The most lines of notes.
    pub lines: u8,
}

pub(super) struct LogNeeds {
    pub has_numbers: bool,
    pub has_transactions: bool,
    pub readers: Vec<ReaderNeeds>,
}

#[derive(Clone, Copy)]
pub(super) struct ReaderNeeds {
    pub is_group: bool,
    /// Whether it ever skips or repeats records.
    pub misreads: bool,
}

impl<'a> Needs<'a> {
    /// With a run from `before`, the logs are the chosen one of each.
    pub(crate) fn new(
        (flow, run): (&'a ClusterPicture, &Run),
        before: Option<(&ClusterPicture, &Run)>,
    ) -> Needs<'a> {
        let logs: Vec<(&Facts, &Run)> = match before {
            Some((other, earlier)) => vec![(other.chosen(), earlier), (flow.chosen(), run)],
            None => flow.logs.iter().map(|own| (own, run)).collect(),
        };
        let replicas = logs.iter().flat_map(|(own, run)| &own.history(run).replicas);
        let ids = replicas.map(|own| own.broker).chain(empty_rows(flow).iter().copied());
        let mut brokers = order::distinct(ids.map(|id| (rack_of(run, id), id)));
        let leads =
            |id| flow.history(run).changes.iter().any(|own| own.2.registration.leader == Some(id));
        order::sort_by_key(&mut brokers, |(_, id)| (!leads(*id), !is_touched(run, *id)));
        let racks =
            order::distinct(run.schedule().brokers.iter().filter_map(|own| own.config.broker_rack));
        let racks =
            racks.iter().map(|rack| text_width(&flow.name_of(run, Node::Rack(*rack)), SMALL, true));
        let grid =
            if let (Form::Grid(grid), 1) = (&flow.form, logs.len()) { Some(grid) } else { None };
        let is_collapsed = matches!(flow.form, Form::Partitions)
            && before.is_none_or(|(other, _)| matches!(other.form, Form::Partitions));
        let worst = flow.point.as_ref().and_then(|point| point.worst);
        let mut cards = cards(flow, run);
        cards.retain(|own| own.role != Role::Others || grid.is_none() && !is_collapsed);
        Needs {
            has_caption: false,
            can_scroll: true,
            has_controls: flow.has_controls,
            is_presented: flow.is_presented,
            has_epochs: flow.parts.has(Part::Epochs)
                && logs.iter().any(|(own, _)| own.second_epoch.is_some()),
            compares: before.is_some(),
            parts: flow.parts,
            has_heartbeats: flow.has_heartbeats() && before.is_none(),
            has_groups: flow.parts.has(Part::Consumers)
                && flow.cast.readers.iter().any(|own| own.group.is_some()),
            cards,
            worst: logs.iter().position(|own| Some(own.0.partition) == worst).unwrap_or(0),
            logs: logs.iter().map(|(own, run)| LogNeeds::new(flow, own, run)).collect(),
            brokers,
            rack_width: racks.fold(0.0, f64::max).ceil(),
            is_collapsed,
            grid,
        }
    }

    /// The same for a view of the logs alone.
    pub(crate) fn without_cards(self) -> Needs<'a> {
        Needs { cards: Vec::new(), ..self }
    }

    /// The same on a slide, which has room only for the readers that fared worst.
    pub(crate) fn without_scrolling(mut self) -> Needs<'a> {
        let most = if self.is_collapsed && self.logs.len() > 1 { 1 } else { 2 };
        self.logs.iter_mut().for_each(|log| log.readers.truncate(most));
        Needs { can_scroll: false, ..self }
    }

    /// Whether parts were chosen. Such a picture has no room for what it leaves out.
    pub(super) fn is_figure(&self) -> bool {
        !self.parts.has(Part::Details)
    }

    /// Whether two logs stand side by side.
    pub(super) fn is_pair(&self, width: f64) -> bool {
        self.logs.len() > 1 && !self.is_collapsed && width >= NARROW
    }

    /// The room for the racks' names and brackets.
    pub(super) fn racks(&self, width: f64) -> f64 {
        match self.rack_width > 0.0 && !self.is_collapsed {
            true if width < NARROW => 26.0,
            true => self.rack_width.min(72.0) + 18.0,
            false => 0.0,
        }
    }
}

/// The brokers that have a row although they have no replica.
fn empty_rows(flow: &ClusterPicture) -> &[NodeId] {
    let others = &flow.cast.others;
    if flow.parts.has(Part::Details) || others.len() > EMPTY_ROWS_MAX { &[] } else { others }
}

fn cards(flow: &ClusterPicture, run: &Run) -> Vec<CardNeeds> {
    let (cast, mut all) = (&flow.cast, Vec::new());
    let mut add = |is_shown: bool, role, buttons, lines| {
        all.extend(is_shown.then_some(CardNeeds { role, buttons, lines }));
    };
    let has = |part| flow.parts.has(part);
    let in_rack = |client| run.schedule().rack_of(client).is_some();
    add(has(Part::Producers) && cast.program.is_some(), Role::Program, 0, 5);
    for (index, own) in cast.writers.iter().enumerate() {
        let can_send = flow.can_send(run, Node::Producer(own.producer)).is_some();
        let lines = if has(Part::Acks) || has(Part::Latency) { 3 } else { 0 };
        // An error takes two lines.
        let lines = lines + 2 * u8::from(lines > 0 && own.errors.len() + own.refusals.len() > 0);
        let lines = lines + u8::from(in_rack(Client::Producer(own.producer)));
        add(has(Part::Producers), Role::Writer(index), can_send.into(), lines);
    }
    for (index, own) in cast.readers.iter().enumerate() {
        let names =
            own.members.iter().map(|it| run.schedule().consumers[usize::from(*it)].name.clone());
        let (buttons, lines) = own.group.map_or((0, 1), |_| (chip_rows(&Vec::from_iter(names)), 2));
        let lines = lines + u8::from(own.members.iter().any(|it| in_rack(Client::Consumer(*it))));
        add(has(Part::Consumers), Role::Reader(index), buttons, lines);
    }
    // Where only clients fail, the controller has nothing to do.
    let has_controller = has(Part::Controller) && !matches!(flow.form, Form::Partitions);
    let voters = Vec::from_iter(run.schedule().controller_ids().iter().map(NodeId::to_string));
    // Beside the brokers, it needs a card only for troubles of its own.
    let is_beside =
        flow.has_heartbeats() && voters.len() <= 1 && !is_touched(run, run.schedule().controller);
    let has_controller = has_controller && !is_beside;
    add(has_controller, Role::Controller, if voters.len() > 1 { chip_rows(&voters) } else { 0 }, 2);
    add(cast.others.len() > empty_rows(flow).len(), Role::Others, 1, 0);
    all
}

impl LogNeeds {
    fn new(flow: &ClusterPicture, own: &Facts, run: &Run) -> LogNeeds {
        let scripted = own.cast.readers.iter().map(|it| ReaderNeeds {
            is_group: it.group.is_some(),
            misreads: it.skipped.len() + it.repeated.len() + it.missed.len() > 0,
        });
        let real = commits(run.history(), own.partition).into_iter().take(2);
        let all = scripted.chain(real.map(|_| ReaderNeeds { is_group: false, misreads: false }));
        LogNeeds {
            has_numbers: !own.copies.odd.is_empty(),
            has_transactions: run.history().last_stable(own.partition).is_some(),
            readers: all.filter(|_| flow.parts.has(Part::Consumers)).collect(),
        }
    }
}
