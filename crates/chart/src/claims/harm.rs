//! What is claimed of harms and outages. Readers are named by an index in which the groups follow
//! the consumers.

use super::{Phrasing, Statement};
use crate::scale::length_label;
use crate::words::{listed, says};
use highwater_explain::diagnosis::Holdup;
use highwater_explain::message::figures::{rough_duration, short_instant};
use highwater_explain::message::harms::label;
use highwater_protocol::{Micros, Offset, PartitionId, Time};
use highwater_sim::ledger::harms::Kind;
use highwater_sim::waits::Waiter;
use highwater_words::{Wordings, count};

#[derive(Clone, PartialEq, Debug)]
pub enum OfHarm {
    /// The harm of the verdict's first line, in one partition or in all. `clients` is empty if
    /// nobody there was spared.
    Verdict {
        kind: Kind,
        within: Option<PartitionId>,
        amount: Amount,
        clients: Vec<usize>,
        tense: Tense,
    },
    /// So many of the partition's records have this harm within the span; those of one group.
    Records { kind: Kind, records: u64, group: Option<usize> },
    /// So many of its records are lost by now; with `is_all`, no more will be.
    Lost { within: Option<PartitionId>, records: u64, is_all: bool },
    /// These clients got nowhere during the span. It is empty if all of the partition's did.
    Outage { kind: Kind, clients: Vec<usize> },
    /// A part of a client's outage, and what was in the way.
    Phase { waiter: Waiter, holdup: Holdup },
    /// For how long a client has got nowhere in a partition.
    OutFor(Waiter, PartitionId, Micros),
    /// How many outages it has had there, and their sum.
    Outages(Waiter, PartitionId, usize, Micros),
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Amount {
    /// In the unit of the kind: here, and in all partitions.
    Count {
        here: u64,
        all: u64,
    },
    /// The sum of one time or several. A label on a band also has the length of that band.
    Time {
        all: Micros,
        is_sum: bool,
        band: Option<Micros>,
    },
    Since(Time),
    Offset(Offset),
    /// No write succeeded.
    Everything,
}

/// Where the instant shown lies in a harm.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Tense {
    Plain,
    Over,
    /// More of it is to come.
    ByTheEnd,
}

impl From<OfHarm> for Statement {
    fn from(value: OfHarm) -> Statement {
        Statement::Harm(value)
    }
}

impl OfHarm {
    pub(super) fn wordings(&self, with: &Phrasing) -> Wordings {
        let Phrasing { flow, chart, names, .. } = with;
        match *self {
            OfHarm::Verdict { kind, amount, ref clients, tense, .. } => {
                let plain = of_clients(kind, clients, amount.wordings(kind, with), with);
                // A length alone says nothing away from the time axis.
                let is_on_axis = with.span.0 < with.span.1;
                let plain = match amount {
                    Amount::Time { all, band, .. } if is_on_axis => {
                        plain.or(rough_duration(band.unwrap_or(all)))
                    }
                    _ => plain,
                };
                match tense {
                    Tense::Plain => plain,
                    Tense::Over => plain.reworded(&|text| flow.over(text)).or(plain),
                    Tense::ByTheEnd => plain.reworded(&|text| flow.by_the_end(text)).or(plain),
                }
            }
            OfHarm::Records { kind, records, group } => {
                let text = label(kind, &count(records), chart);
                group.map_or(text.clone(), |group| says(chart, names.group(group), text)).into()
            }
            OfHarm::Lost { records, is_all: true, .. } => flow.lost(&count(records)).into(),
            OfHarm::Lost { records, .. } => {
                let text = flow.lost(&count(records));
                vec![flow.so_far(&text), text].into()
            }
            OfHarm::Outage { kind, ref clients } => {
                let text = label(kind, &with.length(), chart);
                // A length alone would read as that of an outage.
                let least =
                    if kind == Kind::Slow { chart.mark_only_slow.into() } else { with.length() };
                of_clients(kind, clients, text.into(), with).or(least)
            }
            OfHarm::Phase { waiter, ref holdup } => held_up(waiter, holdup, with),
            OfHarm::OutFor(Waiter::Producer(_), _, length) => {
                flow.no_writes_wordings(&length_label(length))
            }
            OfHarm::OutFor(.., length) => flow.stalled(&length_label(length)).into(),
            OfHarm::Outages(.., times, all) => {
                flow.outages(&count(times), &length_label(all)).into()
            }
        }
    }
}

impl Amount {
    fn wordings(self, kind: Kind, Phrasing { chart, .. }: &Phrasing) -> Wordings {
        match self {
            Amount::Count { here, all } => {
                let [whole, share] = [all, here].map(|figure| label(kind, &count(figure), chart));
                let both = (whole != share).then(|| chart.mark_share(&whole, &count(here)));
                both.into_iter().chain([share]).collect()
            }
            Amount::Time { all, is_sum, band } => {
                let length = rough_duration(all);
                let text = label(kind, &length, chart);
                let sum = |text: &str| if is_sum { chart.mark_in_all(text) } else { text.into() };
                match band.map(rough_duration).filter(|own| *own != length) {
                    Some(own) => {
                        let each = [sum(&text), sum(&length), length];
                        each.iter().map(|all| chart.mark_time_share(all, &own)).collect()
                    }
                    None if is_sum => vec![sum(&text), text].into(),
                    None => text.into(),
                }
            }
            Amount::Since(time) => {
                chart.mark_stopped_wordings(&short_instant(time)).or(chart.mark_no_writes)
            }
            Amount::Offset(offset) => label(kind, &count(offset), chart).into(),
            Amount::Everything => chart.mark_no_writes.into(),
        }
    }
}

/// Every wording names the clients, since the others' records go on.
fn of_clients(kind: Kind, clients: &[usize], wordings: Wordings, with: &Phrasing) -> Wordings {
    let names = with.names;
    let name = |index| {
        if matches!(kind, Kind::Writes | Kind::Slow) {
            names.producer(index)
        } else {
            names.reader(index)
        }
    };
    let who = match *clients {
        [] => return wordings,
        [only] => name(only).to_owned(),
        [one, other] => listed(with.chart, name(one).to_owned(), name(other).to_owned()),
        [first, ..] => format!("{} +{}", name(first), clients.len() - 1),
    };
    wordings.reworded(&|text| says(with.chart, &who, text))
}

fn held_up(waiter: Waiter, holdup: &Holdup, with: &Phrasing) -> Wordings {
    let Phrasing { flow, chart, names, .. } = with;
    let nodes = |ids: &[_]| {
        let numbers = super::listed_ids(ids, ",");
        Wordings::from(chart.held_nodes(&with.brokers(ids))).or(chart.held_nodes(&numbers))
    };
    match holdup {
        Holdup::NoLeader => chart.held_leader_wordings(),

        Holdup::Brokers(ids) => nodes(ids),
        Holdup::Destination(id) => {
            let client = match waiter {
                Waiter::Producer(index) => flow.producer(names.producer(index.into())),
                Waiter::Consumer(index) => flow.consumer(with.consumer(index)),
                _ => return nodes(&[*id]),
            };
            chart.held_client_wordings(&client, &with.broker(*id))
        }
        Holdup::CutLink => chart.held_cut.into(),
        Holdup::TooFewReplicas => chart.held_minimum.into(),
        Holdup::Partition(id) => chart.held_nodes(&names.partition(*id)).into(),
        Holdup::NoController => flow.no_active.into(),
        Holdup::NoCoordinator => chart.no_coordinator.into(),
        Holdup::NoMember => chart.no_member.into(),
        Holdup::SilentMember => chart.held_member_wordings(),
        Holdup::Rebalance => chart.rebalance.into(),
        Holdup::OpenTransaction => flow.transaction_open.into(),
        Holdup::Throttle => chart.held_throttle.into(),
        Holdup::SlowProcessing => chart.held_pace.into(),
        Holdup::TooLarge => chart.held_size.into(),
        Holdup::TopicDeleted => flow.topic_deleted.into(),
    }
}
