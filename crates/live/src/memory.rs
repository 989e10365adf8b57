//! The limit of memory, which holds for the whole process as the system measures it.

use highwater_sim::BYTES_MAX;
use highwater_wire::Limit;
use std::time::{Duration, Instant};

/// The least time between two measurements.
const PAUSE: Duration = Duration::from_millis(20);

pub(crate) struct Gauge {
    limit: u64,
    next: Instant,
}

impl Gauge {
    pub(crate) fn new() -> Gauge {
        // The allocator, the stacks and the code take addresses that hold no memory.
        let allowed = address_space().map_or(u64::MAX, |bytes| bytes / 3);
        Gauge { limit: allowed.min(BYTES_MAX), next: Instant::now() }
    }

    /// The limit, once only a fifth of it is left. The last requests and the report need that.
    pub(crate) fn reached(&mut self) -> Option<Limit> {
        let now = Some(Instant::now()).filter(|now| *now >= self.next)?;
        self.next = now + PAUSE;
        let used = memory_stats::memory_stats()?.physical_mem as u64;
        (used >= self.limit - self.limit / 5).then_some(Limit::Bytes(self.limit))
    }
}

/// The lower of `ulimit -v` and `ulimit -d`, in bytes.
#[cfg(unix)]
fn address_space() -> Option<u64> {
    use rustix::process::{Resource, getrlimit};
    [Resource::As, Resource::Data].into_iter().filter_map(|kind| getrlimit(kind).current).min()
}

#[cfg(not(unix))]
fn address_space() -> Option<u64> {
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_memory_of_the_process_counts() {
        let limit = 50_000_000;
        let _taken = std::hint::black_box(vec![1_u8; limit as usize]);
        assert_eq!(Gauge { limit, ..Gauge::new() }.reached(), Some(Limit::Bytes(limit)));
        assert_eq!(Gauge::new().reached(), None);
    }
}
