//! Which brokers may restart together.

use super::cluster::{Cluster, Health, Placed};

pub(crate) struct Groups {
    /// Each group may be down as a whole. They are few, but not always the fewest possible.
    pub together: Vec<Vec<usize>>,
    /// Brokers that stop something even alone.
    pub never: Vec<usize>,
}

/// Puts each running broker into the first group that can take it. A restart is a controlled
/// shutdown, so it loses nothing with `acks=1`.
pub(crate) fn groups(cluster: &Cluster) -> Groups {
    let mut brokers = cluster.brokers.clone();
    brokers.retain(|broker| !cluster.is_down_now(*broker));
    // A rack's brokers usually share no partition.
    brokers.sort_by_key(|broker| cluster.rack_of[*broker]);
    let mut groups = Groups { together: Vec::new(), never: Vec::new() };
    let mut group_of = vec![None; cluster.on_node.len()];
    for broker in brokers {
        let fits = |group: &usize| {
            is_harmless(cluster, broker, &|node| node == broker || group_of[node] == Some(*group))
        };
        let new = groups.together.len();
        if !fits(&new) {
            groups.never.push(broker);
            continue;
        }
        let group = (0..new).find(fits).unwrap_or(new);
        groups.together.resize_with(new.max(group + 1), Vec::new);
        groups.together[group].push(broker);
        group_of[broker] = Some(group);
    }
    groups.never.sort_unstable();
    groups.together.iter_mut().for_each(|group| group.sort_unstable());
    groups
}

/// Whether nothing gets worse if `broker` restarts with the others, who do no harm without it.
fn is_harmless(cluster: &Cluster, broker: usize, restarts: &dyn Fn(usize) -> bool) -> bool {
    let was_down = |node| cluster.is_down_now(node);
    let is_down = |node| was_down(node) || restarts(node);
    let stays = |partition: &Placed| match cluster.health(partition, &is_down) {
        Health::Fine => true,
        health => health <= cluster.health(partition, &was_down),
    };
    let harm = |node| u8::from(is_down(node)) + u8::from(restarts(node));
    cluster.has_majority(&is_down)
        && cluster.on_node[broker].iter().all(|at| stays(&cluster.partitions[*at]))
        && cluster.worst_partitions(&harm).iter().all(stays)
}
