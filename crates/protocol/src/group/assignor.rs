//! Which member gets which partitions. Every list of partitions ascends.

use super::{MemberId, Subscription};
use crate::order;
use crate::types::PartitionId;

type Partitions = Vec<PartitionId>;

/// The assignment of a classic group's leader.
pub(crate) fn by_range(members: &[(MemberId, Subscription)]) -> Vec<(MemberId, Partitions)> {
    let wanted: Vec<_> = members.iter().map(|(_, own)| vec![own.partitions().collect()]).collect();
    members.iter().map(|(id, _)| *id).zip(in_ranges(&wanted)).collect()
}

/// Consecutive partitions of each topic for each of its subscribers. The first ones get one more
/// (class `RangeAssignor`). Takes the topics of each member.
pub(super) fn in_ranges(wanted: &[Vec<Partitions>]) -> Vec<Partitions> {
    let mut shares = vec![Vec::new(); wanted.len()];
    for (index, share) in shares.iter_mut().enumerate() {
        for topic in &wanted[index] {
            let among = |end: usize| wanted[..end].iter().filter(|it| it.contains(topic)).count();
            let (rank, all) = (among(index), among(wanted.len()));
            let start = |rank: usize| topic.len() / all * rank + rank.min(topic.len() % all);
            share.extend_from_slice(&topic[start(rank)..start(rank + 1)]);
        }
        order::sort(share);
    }
    shares
}

/// Equal shares, in which members keep as much as they can (class `UniformAssignor`). Takes the
/// partitions that each member could have. Kafka goes through the members in the order of their
/// random ids; here the newest is first.
pub(super) fn evenly(wanted: &[Partitions], shares: &mut [Partitions]) {
    let has = |list: &Partitions, id: &PartitionId| list.binary_search(id).is_ok();
    shares.iter_mut().zip(wanted).for_each(|(share, own)| share.retain(|id| has(own, id)));
    for (index, pool) in wanted.iter().enumerate() {
        if !wanted[..index].contains(pool) {
            let alike: Vec<usize> =
                (0..wanted.len()).rev().filter(|i| wanted[*i] == *pool).collect();
            let is_free = |id: &&PartitionId| !shares.iter().any(|share| has(share, id));
            share_among(&alike, pool.iter().filter(is_free).copied().collect(), shares);
        }
    }
    // Where subscriptions overlap, a partition moves to a member that has at least two fewer.
    let mut has_moved = true;
    while std::mem::take(&mut has_moved) {
        for (from, to) in (0..wanted.len().pow(2)).map(|i| (i / wanted.len(), i % wanted.len())) {
            if shares[from].len() > shares[to].len() + 1
                && let Some(place) = shares[from].iter().rposition(|id| has(&wanted[to], id))
            {
                let moved = shares[from].remove(place);
                shares[to].push(moved);
                has_moved = true;
            }
        }
    }
    shares.iter_mut().for_each(|share| order::sort(share));
}

/// Evens out the shares of members with one subscription, and adds the `free` partitions to them.
fn share_among(members: &[usize], mut free: Partitions, shares: &mut [Partitions]) {
    let count = free.len() + members.iter().map(|i| shares[*i].len()).sum::<usize>();
    let (least, mut extras) = (count / members.len(), count % members.len());
    let mut missing = Vec::new();
    for (rank, i) in members.iter().enumerate() {
        // One more goes to those that have it already, and then to the last ones.
        let held = shares[*i].len();
        let extra = usize::from(extras > 0 && (held > least || members.len() - rank <= extras));
        extras -= extra;
        free.extend(shares[*i].split_off(held.min(least + extra)));
        missing.push(least + extra - shares[*i].len());
    }
    let mut free = free.into_iter();
    for (i, missing) in members.iter().zip(missing) {
        shares[*i].extend(free.by_ref().take(missing));
        order::sort(&mut shares[*i]);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIVE: &[u16] = &[0, 1, 2, 3, 4];

    fn lists(all: &[&[u16]]) -> Vec<Partitions> {
        all.iter().map(|own| own.iter().copied().map(PartitionId).collect()).collect()
    }

    fn even(wanted: &[&[u16]], held: &[&[u16]]) -> Vec<Partitions> {
        let mut shares = lists(held);
        evenly(&lists(wanted), &mut shares);
        shares
    }

    #[test]
    fn each_topic_is_cut_into_ranges() {
        let shares = in_ranges(&[lists(&[FIVE]), lists(&[&[5, 6]]), lists(&[&[5, 6], FIVE])]);
        assert_eq!(shares, lists(&[&[0, 1, 2], &[5], &[3, 4, 6]]));
    }

    #[test]
    fn an_even_share_moves_as_little_as_it_can() {
        let shares = even(&[FIVE; 3], &[&[0, 3], &[1, 2, 4], &[]]);
        assert_eq!(shares, lists(&[&[0, 3], &[1, 2], &[4]]));
    }

    #[test]
    fn free_partitions_are_given_out_in_the_order_of_members() {
        assert_eq!(even(&[FIVE; 2], &[&[3, 4], &[2]]), lists(&[&[1, 3, 4], &[0, 2]]));
    }

    /// R10.17.
    #[test]
    fn overlapping_subscriptions_are_evened_out() {
        let shares = even(&[FIVE, &[0, 1], &[]], &[&[0, 1, 2, 9], &[], &[3]]);
        assert_eq!(shares, lists(&[&[2, 3, 4], &[0, 1], &[]]));
    }
}
