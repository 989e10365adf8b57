//! Shares work between the machine's cores. In a browser there is one.

pub fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// The result of each job, in their order, worked out on every core.
pub fn map<J: Send, T: Send>(
    jobs: impl IntoIterator<Item = J, IntoIter: Send>,
    work: impl Fn(J) -> T + Sync,
) -> Vec<T> {
    map_with(cores(), jobs, || (), |(), job| work(job))
}

/// The same on so many threads, each with a `state` of its own. Jobs begin in their order, and are
/// taken from the iterator only then.
pub fn map_with<J: Send, S, T: Send>(
    threads: usize,
    jobs: impl IntoIterator<Item = J, IntoIter: Send>,
    state: impl Fn() -> S + Sync,
    work: impl Fn(&mut S, J) -> T + Sync,
) -> Vec<T> {
    // Where the system refuses more threads, this one does the work.
    if threads > 1 {
        #[cfg(not(target_family = "wasm"))]
        if let Ok(pool) = rayon::ThreadPoolBuilder::new().num_threads(threads).build() {
            use rayon::iter::{ParallelBridge, ParallelIterator};
            let results = jobs.into_iter().enumerate().par_bridge().map_init(
                || None,
                |own, (index, job)| (index, work(own.get_or_insert_with(&state), job)),
            );
            let mut results: Vec<(usize, T)> = pool.install(|| results.collect());
            results.sort_unstable_by_key(|(index, _)| *index);
            return results.into_iter().map(|(_, result)| result).collect();
        }
    }
    let mut own = state();
    jobs.into_iter().map(|job| work(&mut own, job)).collect()
}
