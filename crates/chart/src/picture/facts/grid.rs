//! The rows and columns of the whole cluster. Those that are alike merge where room is short.

use super::{first_touched, rack_of};
use highwater_protocol::{NodeId, PartitionId, order};
use highwater_sim::ledger::{DELAY, Interval, merged, total};
use highwater_sim::{Ledger, PartitionHistory, Run};

/// No picture has more rows, or more columns.
const MOST: usize = 40;

pub(crate) struct Grid {
    /// Ways to merge brokers into rows and partitions into columns, the finest first.
    pub rows: Vec<Vec<Vec<NodeId>>>,
    pub columns: Vec<Vec<Vec<PartitionId>>>,
    /// By partition id: when a producer got no record through.
    pub outages: Vec<Vec<Interval>>,
}

impl Grid {
    pub(crate) fn new(run: &Run, ledger: &Ledger, shown: &[&PartitionHistory]) -> Grid {
        let mut outages = vec![Vec::new(); run.history().partitions.len()];
        for (id, own) in ledger.producers.iter().flat_map(|producer| &producer.outages.partitions) {
            outages[usize::from(id.0)].extend_from_slice(own);
        }
        let outages: Vec<_> = outages.into_iter().map(merged).collect();
        let longest = outages.iter().map(|own| total(own)).max().unwrap_or_default();
        let partitions = shown.iter().map(|own| {
            let (id, topic) = (own.partition.0, own.topic.0);
            let leader = own.changes.first().and_then(|first| first.2.registration.leader);
            let is_leaderless = ledger
                .partitions
                .get(usize::from(id))
                .is_some_and(|it| it.time_without_working_leader() > DELAY);
            let is_hit = total(&outages[usize::from(id)]) > longest / 2;
            let fate = u16::from(if longest.0 > 0 { is_hit } else { is_leaderless });
            let leader = leader.map_or(0, |id| id.0);
            (id, [[id, 0, 0], [topic, fate, leader], [topic, fate, 0], [0, fate, 0], [0; 3]])
        });
        let brokers = order::distinct(
            run.schedule().brokers.iter().map(|own| (rack_of(run, own.id), own.id)),
        );
        let brokers = brokers.into_iter().map(|(rack, id)| {
            // Brokers that fail at the same instant are alike.
            let (rack, first) = (rack.unwrap_or(u16::MAX), first_touched(run, id));
            let fate = run.schedule().actions.iter().position(|own| Some(own.at) == first);
            let (fate, touched) =
                (fate.map_or(0, |index| index as u16 + 1), u16::from(first.is_some()));
            (
                id.0,
                [
                    [id.0, 0, 0],
                    [rack, fate, touched * id.0],
                    [rack, fate, 0],
                    [0, fate, 0],
                    [0, touched, 0],
                ],
            )
        });
        let rows = mergings(&Vec::from_iter(brokers), NodeId);
        let mut columns = mergings(&Vec::from_iter(partitions), PartitionId);
        // Partitions that were added later go beside the others of their topic.
        let topic = |ids: &Vec<PartitionId>| run.history().partitions[usize::from(ids[0].0)].topic;
        columns.iter_mut().for_each(|own| order::sort_by_key(own, topic));
        Grid { rows, columns, outages }
    }
}

/// Groups ids by each of their keys in turn. A merging with too many groups is left out.
fn mergings<Id>(all: &[(u16, [[u16; 3]; 5])], id: fn(u16) -> Id) -> Vec<Vec<Vec<Id>>> {
    let merging = |level: usize| {
        let (mut keys, mut groups) = (Vec::new(), Vec::<Vec<Id>>::new());
        for (number, own) in all {
            match keys.iter().position(|known| *known == own[level]) {
                Some(index) => groups[index].push(id(*number)),
                None if keys.len() == MOST => return None,
                None => {
                    keys.push(own[level]);
                    groups.push(vec![id(*number)]);
                }
            }
        }
        Some(groups)
    };
    (0..5).filter_map(merging).collect()
}
