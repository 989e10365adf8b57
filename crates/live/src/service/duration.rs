//! How long a test is going to take if it finds nothing.

use super::Test;
use super::catalogue::{self, BACKLOG, Scenario};
use super::survey::Profile;
use highwater_protocol::Micros;
use highwater_words::texts;

/// In seconds: the healthy run of a quick program, and its part before the first result.
const HEALTHY: u64 = 10;
const STARTUP: u64 = 4;
/// The number of jobs that is suggested.
const JOBS: usize = 10;

/// What a scenario takes beside the program's starts, in seconds, and how many those are.
fn cost(scenario: Scenario, test: &Test) -> (u64, u64) {
    use Scenario::*;
    match scenario {
        Malformed => (14, 1),
        ColdStart | KillBeforeCommit => (6, 2),
        LostAnswer | Evicted | WritesFail => (20, 1),
        KillAfterCommit => (10, 2),
        KillUnsent => (16, 2),
        BacklogKill => (16, 3),
        Deployment => (20, 2),
        LeaderCut | DependencyDown => (25, 1),
        WritesRefused | Outage => (38, 1),
        LongOutage => (345, 1),
        Own => {
            let faults = test.scripts.faults.iter().map(|(first, own)| *first + own.length());
            (faults.fold(test.scripts.earliest_end, Ord::max).0 / 1_000_000 + 10, 1)
        }
    }
}

/// In seconds. Before the healthy run, the program is taken to be quick.
fn estimate(test: &Test, scenarios: &[Scenario], healthy: Option<&Profile>, jobs: usize) -> u64 {
    let seconds = |length: Micros| length.0 / 1_000_000;
    let startup = healthy.map_or(STARTUP, |it| seconds(it.startup).max(1));
    let backlog = healthy.map_or(0, |it| seconds((it.pace * BACKLOG.1).min(BACKLOG.0)));
    let (mut workers, mut alone) = (vec![0; jobs], 0);
    for scenario in scenarios {
        let (own, starts) = cost(*scenario, test);
        let has_backlog = matches!(scenario, Scenario::BacklogKill | Scenario::Deployment);
        let length = own + starts * startup + if has_backlog { backlog / 2 } else { 0 };
        match *scenario == Scenario::DependencyDown && test.shares_dependency() {
            true => alone += length,
            false => workers.iter_mut().min().into_iter().for_each(|first| *first += length),
        }
    }
    workers.into_iter().max().unwrap_or(0) + alone
}

fn minutes(seconds: u64) -> String {
    ((seconds + 30) / 60).max(1).to_string()
}

/// For the first lines of a test.
pub fn forecast(test: &Test) -> Vec<String> {
    let (x, mut scenarios) = (texts(test.lang).service, catalogue::wanted(test));
    scenarios.retain(|scenario| scenario.can_run(test));
    let length = |jobs: usize| minutes(HEALTHY + estimate(test, &scenarios, None, jobs));
    let is_alone_anyway = test.first_port.is_some()
        || test.before.is_some()
        || test.hooks.kill.as_deref().is_some_and(|it| !super::names_its_run(it));
    let would_help = test.jobs == 1 && !is_alone_anyway && length(JOBS) != length(1);
    let advice = would_help.then(|| x.jobs_advice(&length(JOBS)));
    [x.forecast(&length(test.jobs))].into_iter().chain(advice).collect()
}

/// Says so if the healthy run has shown that the forecast is much too short.
pub(crate) fn correction(
    test: &Test,
    scenarios: &[Scenario],
    healthy: &Profile,
    jobs: usize,
) -> Option<String> {
    let first = HEALTHY + estimate(test, scenarios, None, test.jobs);
    let rest = estimate(test, scenarios, Some(healthy), jobs);
    (rest > first * 4 / 3 + 30).then(|| texts(test.lang).service.forecast_longer(&minutes(rest)))
}
