//! Request handlers, and how long requests wait for them: what a slow disk does to a broker.

use super::timeline::Steps;
use crate::GraphKind;
use highwater_protocol::sorted::SortedMap;
use highwater_protocol::{Event, NodeId, Time, Work};
use highwater_sim::{Run, TraceEvent};

const SECOND: u64 = 1_000_000;

/// By metric and broker, a value for each second in which something happened.
type Seconds = SortedMap<(GraphKind, NodeId), SortedMap<u64, u64>>;

/// Kafka keeps averages of the last minute and histograms. Here each value is that of the second
/// before: how much of the time handlers had nothing to do in percent, and the longest times.
pub(super) fn of_threads(run: &Run, steps: &mut Steps) {
    let mut longest = Seconds::new();
    let brokers = run.history().brokers.iter().map(|own| (GraphKind::IdleHandlers, own.broker));
    let mut busy = Seconds::new();
    brokers.for_each(|key| _ = busy.entry(key).or_default());
    for (_, fact) in &run.trace().facts {
        let TraceEvent::Node(Event::Worked { work, waited, worked }) = fact.event else { continue };
        if matches!(work, Work::Replication | Work::Metadata) {
            continue;
        }
        let (node, done, worked) = (fact.node, fact.time.0, u64::from(worked));
        let taken = done - worked;
        if waited.0 > 0 {
            let size = steps.entry((GraphKind::QueuedRequests, node)).or_default();
            size.extend([(Time(taken - waited.0), 1), (Time(taken), -1)]);
        }
        let times: &[(GraphKind, u64)] = match work {
            Work::Produce => &[
                (GraphKind::ProduceQueueTime, waited.as_millis()),
                (GraphKind::ProduceLocalTime, worked / 1_000),
            ],
            Work::FollowerFetch => &[(GraphKind::FetchQueueTime, waited.as_millis())],
            _ => &[],
        };
        for (what, time) in times {
            let second = longest.entry((*what, node)).or_default().entry(done / SECOND);
            let second = second.or_default();
            *second = (*second).max(*time);
        }
        let busy = busy.entry((GraphKind::IdleHandlers, node)).or_default();
        for second in taken / SECOND..=done / SECOND {
            let within = done.min((second + 1) * SECOND) - taken.max(second * SECOND);
            *busy.entry(second).or_default() += within;
        }
    }
    for (key, seconds) in longest {
        add(steps, key, 0, seconds.into_iter().map(|(second, time)| (second, time as i64)));
    }
    for (key, seconds) in busy {
        let spec = run.schedule().broker(key.1);
        let threads = spec.map_or(1, |broker| u64::from(broker.config.num_io_threads));
        let idle = |busy: u64| 100 - (busy * 100).div_ceil(threads * SECOND).min(100) as i64;
        add(steps, key, 100, seconds.into_iter().map(|(second, busy)| (second, idle(busy))));
    }
}

/// Values by second as steps: each is known when its second is over, and `usual` in between.
fn add(
    steps: &mut Steps,
    key: (GraphKind, NodeId),
    usual: i64,
    seconds: impl Iterator<Item = (u64, i64)>,
) {
    let own = steps.entry(key).or_default();
    own.push((Time::ZERO, usual));
    for (second, value) in seconds {
        let [from, to] = [second + 1, second + 2].map(|second| Time(second * SECOND));
        own.extend([(from, value - usual), (to, usual - value)]);
    }
}
