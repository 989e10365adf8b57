//! How far the replicas of a broker are behind: looked at once a second, as monitoring does.

use highwater_protocol::{Micros, NodeId, Time};
use highwater_sim::{History, PartitionHistory, Series};

/// Looks at most; a longer run is looked at less often.
const LOOKS_MAX: u64 = 600;
const SECOND: u64 = 1_000_000;

/// The greatest lag of a broker's replicas over time: committed records that one of them lacks
/// (`FetcherLagMetrics`). Kafka works it out with each response to a fetch and keeps it until the
/// next, however long that takes.
pub(super) fn max_lag(history: &History, broker: NodeId) -> Series {
    let seconds = (history.now.0 / SECOND).div_ceil(LOOKS_MAX).max(1);
    let step = Micros(seconds * SECOND);
    let times = (0..=history.now.0 / step.0).map(|look| Time::ZERO + step * look);
    let mut looks: Vec<(Time, i64)> = times.map(|time| (time, 0)).collect();
    for partition in &history.partitions {
        let Some(replica) = partition.replica(broker) else { continue };
        let (ends, mut rest) = (&replica.log_end_offset, &mut looks[..]);
        while let Some(&(time, _)) = rest.first() {
            let count = ends.count_until(time);
            let next = if count < ends.len() { ends.get(count).0 } else { Time::NEVER };
            let same = rest.iter().take_while(|(time, _)| *time < next).count();
            let (own, later) = rest.split_at_mut(same);
            // Responses without records come at the end of the leader's log, and leave the lag at
            // 0.
            let last = count.checked_sub(1).map(|index| ends.get(index));
            let lag = last
                .and_then(|(heard, end)| Some(partition.high_watermark.at(heard)? - end))
                .unwrap_or(0);
            for (time, most) in own {
                if lag > *most && follows(partition, broker, *time) {
                    *most = lag;
                }
            }
            rest = later;
        }
    }
    looks.into_iter().collect()
}

fn follows(partition: &PartitionHistory, broker: NodeId, time: Time) -> bool {
    let state = partition.changes_until(time).last().map(|(.., change)| &change.registration);
    state.is_some_and(|state| state.replicas.contains(&broker) && state.leader != Some(broker))
}
