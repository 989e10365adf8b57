//! The outages of a partition's clients, as bands that a label can be true of.

use highwater_protocol::{PartitionId, Time, order};
use highwater_sim::ledger::{self, DELAY, Interval, merged};
use highwater_sim::{PartitionHistory, Run};
use std::cmp::Reverse;

#[derive(Clone, Debug, Default)]
pub(crate) struct Outages {
    /// When any client had one; ascending and apart.
    pub any: Vec<Interval>,
    pub bands: Vec<Outage>,
    each: Vec<(Interval, usize)>,
    clients: usize,
}

/// Producers are named by their index. So are readers, with the groups after the consumers.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Outage {
    pub interval: Interval,
    pub client: usize,
    /// All who were out for about that time; none if that is every client of the partition.
    pub only: Vec<usize>,
}

impl Outages {
    pub(crate) fn new<'a>(
        id: PartitionId,
        clients: &[usize],
        of: &dyn Fn(usize) -> &'a ledger::Outages,
    ) -> Outages {
        let each = clients.iter().flat_map(|client| {
            of(*client).of_partition(id).iter().map(|interval| (*interval, *client))
        });
        let each = Vec::from_iter(each);
        Outages {
            any: merged(each.iter().map(|own| own.0).collect()),
            bands: bands(each.clone(), clients.len()),
            each,
            clients: clients.len(),
        }
    }

    /// Who was out during the outage of a client, as in [`Outage::only`].
    pub(crate) fn out_with(&self, client: usize, outage: Interval) -> Vec<usize> {
        out_with((outage, client), &self.each, self.clients)
    }
}

fn out_with(own: (Interval, usize), each: &[(Interval, usize)], clients: usize) -> Vec<usize> {
    let ((from, to), client) = own;
    let covering = each.iter().filter(|it| it.0.0 <= from + DELAY && to <= it.0.1 + DELAY);
    let all = order::distinct(covering.map(|it| it.1).chain([client]));
    if all.len() < clients { all } else { Vec::new() }
}

/// Of outages that overlap, the longest has the band. There are so many `clients` in all.
pub(crate) fn bands(mut each: Vec<(Interval, usize)>, clients: usize) -> Vec<Outage> {
    order::sort(&mut each);
    let (mut all, mut rest) = (Vec::new(), &each[..]);
    for (_, end) in merged(each.iter().map(|own| own.0).collect()) {
        let together;
        (together, rest) = rest.split_at(rest.partition_point(|own| own.0.0 <= end));
        let mut longest = together.to_vec();
        order::sort_by_key(&mut longest, |((from, to), _)| Reverse(to.since(*from)));
        let first = all.len();
        for ((from, to), client) in longest {
            if all[first..].iter().any(|it: &Outage| it.interval.0 < to && from < it.interval.1) {
                continue;
            }
            let only = out_with(((from, to), client), together, clients);
            all.push(Outage { interval: (from, to), client, only });
        }
    }
    all
}

/// Empty unless a producer with acks=all writes to the partition's topic.
pub(super) fn below_minimum(run: &Run, own: &PartitionHistory) -> Vec<Interval> {
    let mut producers = run.schedule().producers.iter();
    let is_asked = producers
        .any(|it| it.topic == own.topic.0 && it.config.acks == highwater_protocol::Acks::All);
    let changes = own.isr_size.iter().chain(own.min_insync_replicas.iter()).map(|it| it.0);
    let times: Vec<Time> = order::distinct(changes.filter(|_| is_asked).chain([run.now()]));
    let is_short = |time| {
        own.isr_size.at(time).is_some_and(|size| Some(size) < own.min_insync_replicas.at(time))
    };
    merged(
        times.windows(2).filter(|pair| is_short(pair[0])).map(|pair| (pair[0], pair[1])).collect(),
    )
}
