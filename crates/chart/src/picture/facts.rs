//! What the picture needs to know of a whole run, gathered once.

pub(crate) mod cast;
pub(crate) mod copies;
pub(crate) mod decided;
pub(crate) mod grid;
pub(crate) mod losses;

use super::trips::Traffic;
use crate::claims::Fall;
use crate::topics::{is_ordinary, ordinary};
use cast::Cast;
use copies::Copies;
use decided::Decided;
use grid::Grid;
use highwater_protocol::{NodeId, Offset, PartitionId, Time};
use highwater_sim::schedule::{ActionTarget, Endpoint};
use highwater_sim::{ActionKind, Ledger, PartitionHistory, Run};
use losses::Losses;
use std::ops::Range;

/// More partitions become the columns of the grid.
const LOGS_MAX: usize = 2;

/// What the picture's rows are.
pub(crate) enum Form {
    /// Brokers, with their logs of one or two partitions.
    Replicas,
    /// Partitions, each with its leader's log.
    Partitions,
    /// Brokers, with a column for each partition.
    Grid(Grid),
}

impl Form {
    /// Also returns the partitions whose logs are needed. Of Kafka's own partitions, only the
    /// `chosen` one is shown.
    pub(crate) fn choose<'a>(
        run: &'a Run,
        ledger: &Ledger,
        chosen: PartitionId,
        is_whole: bool,
    ) -> (Form, Vec<&'a PartitionHistory>) {
        let history = run.history();
        let is_shown = |own: &&PartitionHistory| {
            own.partition == chosen || is_whole && is_ordinary(history, own)
        };
        let shown: Vec<_> = history.partitions.iter().filter(is_shown).collect();
        if shown.len() > LOGS_MAX {
            let grid = Grid::new(run, ledger, &shown);
            return (Form::Grid(grid), Vec::from_iter(history.partition(chosen)));
        }
        (if is_whole && is_about_clients(run) { Form::Partitions } else { Form::Replicas }, shown)
    }
}

/// Whether clients fail, and nothing ever tells one replica from another.
pub(crate) fn is_about_clients(run: &Run) -> bool {
    let is_client = |end| matches!(end, Endpoint::Producer(_) | Endpoint::Consumer(_));
    let (schedule, history) = (run.schedule(), run.history());
    let actions = schedule.actions.iter().map(|timed| &timed.action);
    let mut faults =
        actions.filter(|own| !matches!(own.kind(), ActionKind::Workload | ActionKind::Recovery));
    faults.clone().next().is_some()
        && faults.all(|fault| match fault.target() {
            ActionTarget::Producer(_) | ActionTarget::Consumer(_) => true,
            ActionTarget::Link(link) => is_client(link.from) || is_client(link.to),
            ActionTarget::Connections(some) => is_client(some.client),
            _ => false,
        })
        && !history.program.is_live
        && ordinary(history).all(|own| own.changes.len() == 1)
        && schedule.consumers.iter().all(|own| own.config.client_rack.is_none())
}

/// Whether the script does something to a broker, or to a link of its own.
pub(crate) fn is_touched(run: &Run, id: NodeId) -> bool {
    first_touched(run, id).is_some()
}

fn first_touched(run: &Run, id: NodeId) -> Option<Time> {
    let first = run.schedule().actions.iter().find(|timed| match timed.action.target() {
        ActionTarget::Link(link) => [link.from, link.to].contains(&Endpoint::Node(id)),
        _ => timed.action.node() == Some(id),
    });
    first.map(|timed| timed.at)
}

pub(crate) fn rack_of(run: &Run, id: NodeId) -> Option<u16> {
    run.schedule().broker(id)?.config.broker_rack
}

/// The facts of one partition.
pub(crate) struct Facts {
    pub partition: PartitionId,
    pub cast: Cast,
    pub losses: Losses,
    pub copies: Copies,
    pub decided: Decided,
    /// Where two replicas have different records in the end, for good.
    pub diverged: Vec<([NodeId; 2], Range<Offset>)>,
    pub falls: Vec<Fall>,
    /// When the partition first had a leader in another epoch. `None` before Kafka 0.11, whose
    /// logs have no epochs.
    pub second_epoch: Option<Time>,
    pub traffic: Traffic,
}

impl Facts {
    pub(crate) fn new(run: &Run, ledger: &Ledger, own: &PartitionHistory) -> Facts {
        let (partition, mut diverged) = (own.partition, Vec::new());
        for found in
            run.divergences().iter().filter(|it| it.is_lasting && it.partition == partition)
        {
            diverged.extend(
                found.offsets.iter().map(|(first, last)| (found.replicas, *first..last + 1)),
            );
        }
        let mut led = own.changes.iter().filter(|it| it.2.registration.leader.is_some());
        let first = led.next().map(|it| it.2.registration.leader_epoch);
        let second = led.find(|it| Some(it.2.registration.leader_epoch) != first);
        Facts {
            second_epoch: second
                .map(|it| it.0)
                .filter(|_| run.schedule().features.leader_epoch_cache),
            partition,
            cast: Cast::new(run, ledger, own, false),
            losses: Losses::new(run, ledger, Some(partition)),
            copies: Copies::new(run, ledger, partition),
            decided: Decided::new(ledger, partition),
            diverged,
            falls: crate::falls::of(own),
            traffic: Traffic::new(run, partition),
        }
    }

    pub(crate) fn history<'a>(&self, run: &'a Run) -> &'a PartitionHistory {
        run.history().partition(self.partition).expect("it was made of this run")
    }
}
