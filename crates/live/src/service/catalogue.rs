//! The scenarios: what happens in each, and which programs it applies to.

use super::Test;
use super::faults::{self, Fault, Faults, brokers, named, process, produce, unnamed, upon};
use super::stage::{Inlet, Stage};
use super::survey::Profile;
use highwater_protocol::Micros;
use highwater_scenario::ast::ProcessVerb::{Crash, Pause, Start, Stop};
use highwater_scenario::ast::{Action, NodeRef, ProcessVerb};
use highwater_sim::schedule::ProgramAction::{Break, Disconnect, Evict, Hold};
use highwater_sim::schedule::{RequestKind, Traffic};
use highwater_words::{ServiceTexts, texts};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scenario {
    LeaderCut,
    WritesRefused,
    /// No retry helps, as after a delivery timeout, which would take minutes.
    WritesFail,
    Outage,
    LostAnswer,
    KillAfterCommit,
    KillBeforeCommit,
    Evicted,
    KillUnsent,
    ColdStart,
    Malformed,
    BacklogKill,
    Deployment,
    DependencyDown,
    /// Outlasts librdkafka's `message.timeout.ms`. It only runs on request.
    LongOutage,
    /// The faults of the user's file.
    Own,
}

use Scenario::*;

pub const DEPENDENCY_DOWN: &str = "dependency-down";

/// Those that find most come first.
const CATALOGUE: [(Scenario, &str); 15] = [
    (LeaderCut, "leader-cut"),
    (Malformed, "malformed"),
    (DependencyDown, DEPENDENCY_DOWN),
    (WritesRefused, "writes-refused"),
    (WritesFail, "writes-fail"),
    (KillAfterCommit, "kill-after-commit"),
    (KillBeforeCommit, "kill-before-commit"),
    (Deployment, "deployment"),
    (BacklogKill, "backlog-kill"),
    (Outage, "outage"),
    (LostAnswer, "lost-answer"),
    (Evicted, "evicted"),
    (KillUnsent, "kill-unsent"),
    (ColdStart, "cold-start"),
    (LongOutage, "long-outage"),
];

const WRITES: Traffic = Traffic { request: RequestKind::Produce, is_response: false };
const FETCHES: Traffic = Traffic { request: RequestKind::Fetch, is_response: false };
const COMMITS: Traffic = Traffic { request: RequestKind::Commit, is_response: false };
const COMMITTED: Traffic = Traffic { is_response: true, ..COMMITS };

/// How long a backlog keeps the program busy, and how many ids it has at most.
pub(crate) const BACKLOG: (Micros, u64) = (Micros::from_secs(20), 1_000);
/// The same for a burst that only has to outlast the timer of a commit.
const BURST: (Micros, u64) = (Micros::from_secs(10), 500);
/// In milliseconds: for so long, input from `--send` piles up.
const PILING: u64 = 6_000;

pub fn names() -> impl Iterator<Item = &'static str> {
    CATALOGUE.into_iter().map(|(_, name)| name)
}

pub(crate) fn find(name: &str) -> Option<Scenario> {
    CATALOGUE.into_iter().find(|(_, own)| *own == name).map(|(scenario, _)| scenario)
}

/// What the user has asked for, in the catalogue's order.
pub(crate) fn wanted(test: &Test) -> Vec<Scenario> {
    let is_wanted = |(scenario, name): &(Scenario, &str)| match &test.only[..] {
        [] => *scenario != LongOutage && test.skip.iter().all(|it| it != name),
        only => only.iter().any(|it| it == name),
    };
    match test.scripts.has_faults() {
        true => vec![Own],
        false => CATALOGUE.into_iter().filter(is_wanted).map(|(scenario, _)| scenario).collect(),
    }
}

impl Scenario {
    pub(crate) fn name(self) -> &'static str {
        CATALOGUE.into_iter().find(|(own, _)| *own == self).map_or("script", |(_, name)| name)
    }

    pub(crate) fn title(self, x: &ServiceTexts) -> &'static str {
        match self {
            LeaderCut => x.leader_cut,
            WritesRefused => x.writes_refused,
            WritesFail => x.writes_fail,
            Outage => x.outage,
            LostAnswer => x.lost_answer,
            KillAfterCommit => x.kill_after_commit,
            KillBeforeCommit => x.kill_before_commit,
            Evicted => x.evicted,
            KillUnsent => x.kill_unsent,
            ColdStart => x.cold_start,
            Malformed => x.malformed,
            BacklogKill => x.backlog_kill,
            Deployment => x.deployment,
            DependencyDown => x.dependency_down,
            LongOutage => x.long_outage,
            Own => x.own_faults,
        }
    }

    /// As far as the call alone decides that.
    pub(crate) fn can_run(self, test: &Test) -> bool {
        match self {
            // Windows has neither SIGSTOP nor SIGTERM, and `--kill` can't pause a container.
            Evicted | Deployment if cfg!(windows) => false,
            Evicted if test.hooks.kill.is_some() => false,
            KillAfterCommit | KillBeforeCommit | Evicted | KillUnsent | BacklogKill
            | Deployment => !test.is_job(),
            Malformed => !test.scripts.inputs.is_empty(),
            DependencyDown => test.hooks.break_and_mend.is_some(),
            LeaderCut | WritesRefused | WritesFail | Outage | LostAnswer | ColdStart
            | LongOutage | Own => true,
        }
    }

    /// Whether the program can meet this failure, even if the test can't cause it.
    pub(crate) fn applies_to(self, program: &Profile, test: &Test) -> bool {
        let is_service = !test.is_job();
        match self {
            LeaderCut => program.brokers > 1,
            WritesRefused => program.writes_replicated,
            WritesFail => !program.outputs.is_empty(),
            Outage | LongOutage | Own => true,
            Malformed => is_service && program.reads,
            Deployment | BacklogKill => is_service,
            DependencyDown => test.results.is_some() || self.can_run(test),
            LostAnswer => program.awaits_responses,
            KillAfterCommit | KillBeforeCommit | Evicted => {
                is_service && !program.groups.is_empty()
            }
            KillUnsent => is_service && !program.outputs.is_empty(),
            ColdStart => program.brokers > 2 && program.can_spare_broker,
        }
    }

    /// Why a pass would claim too much while this scenario is left out. `None` if it needn't run.
    pub(crate) fn gap(self, program: &Profile, test: &Test) -> Option<String> {
        let t = texts(test.lang);
        let reason = match self {
            _ if !self.applies_to(program, test) && test.only.is_empty() => return None,
            _ if !self.applies_to(program, test) => t.service.does_not_apply,
            DependencyDown => t.service.needs_break,
            Malformed => t.service.needs_sample,
            _ if cfg!(windows) => t.service.not_on_windows,
            _ => t.service.no_pause,
        };
        Some(match test.only.is_empty() {
            true => t.cluster.and_why(reason, &t.service.to_skip(self.name())),
            false => t.cluster.and_why(reason, t.service.drop_from_only),
        })
    }

    /// The others begin once the program has shown that it works.
    pub(crate) fn is_from_start(self) -> bool {
        matches!(self, KillBeforeCommit | ColdStart)
    }

    pub(crate) fn faults(self, stage: &Stage) -> Faults {
        let (all, evict) = (brokers(stage.brokers.clone()), named(Evict, &stage.program));
        // These faults stall the input too, so later a relay has nothing to write.
        let during_write = |millis: u64, lines: Vec<Fault>| match stage.writes {
            true => Faults::holding(WRITES, millis, lines),
            false => Faults::new(lines),
        };
        let at = if stage.writes { 1_000 } else { 0 };
        match self {
            LeaderCut => {
                let others = stage.brokers.iter().copied().filter(|id| *id != stage.leader);
                let leader = brokers([stage.leader]);
                let cut = Fault::at(at, faults::cut(leader.clone(), brokers(others))).for_secs(5);
                let crash = Fault::at(at + 4_000, process(Crash, leader)).for_secs(10);
                // A follower's waiting fetch would carry the write through the cut, once it heals.
                during_write(at + 1_000, vec![cut, crash])
            }
            WritesRefused => {
                let set =
                    |(topic, count): &(String, _)| faults::set(topic, "min.insync.replicas", count);
                let stop = Fault::at(0, process(Stop, brokers([stage.replica]))).for_secs(25);
                let sets = stage.outputs.iter().map(|output| Fault::at(0, set(output)));
                Faults::new(sets.chain([stop]).collect())
            }
            WritesFail => during_write(at, stage.limit_sizes(8_000)),
            Outage => during_write(at, vec![Fault::at(at, process(Crash, all)).for_secs(25)]),
            LongOutage => during_write(at, vec![Fault::at(at, process(Crash, all)).for_secs(330)]),
            LostAnswer => {
                let disconnect = Fault::at(7_000, named(Disconnect, &stage.program));
                Faults::holding(Traffic { is_response: true, ..WRITES }, 7_000, vec![disconnect])
            }
            KillAfterCommit => {
                // A commit by a timer would else find the program idle.
                let burst = if stage.commits_by_timer { stage.burst(BURST) } else { Vec::new() };
                Faults::new([stage.kill(0, Some(COMMITTED)), burst].concat())
            }
            KillBeforeCommit => Faults::new(stage.kill(0, Some(COMMITS))),
            Evicted => Faults::new(vec![
                // The response comes during the pause, so that a survivor reacts to it.
                Fault::at(0, upon(COMMITS, unnamed(Hold(COMMITS)))).for_secs(9),
                Fault::at(0, upon(COMMITS, stage.signal(Pause))).for_secs(11),
                Fault::at(0, upon(COMMITS, evict)),
            ]),
            KillUnsent => Faults::holding(WRITES, 6_000, stage.kill(6_000, None)),
            ColdStart => Faults::new(vec![
                Fault::at(0, process(Stop, brokers([stage.brokers[0]]))),
                Fault::at(5_000, stage.signal(Start)),
            ]),
            Malformed => {
                let lines = stage.inlets.iter().flat_map(Inlet::spoiled);
                Faults::holding(FETCHES, 4_000, lines.collect())
            }
            BacklogKill if !stage.has_group => stage.in_backlog(|at| stage.kill(at, None)),
            // The second kill waits for the first commit after the restart.
            BacklogKill => stage.in_backlog(|at| {
                [stage.kill(at, None), stage.kill(at + 100, Some(COMMITTED))].concat()
            }),
            // The program has ended by the eviction, since SIGKILL follows SIGTERM after 10 s.
            Deployment => stage.in_backlog(|at| {
                let stop = Fault::at(at, stage.signal(Stop)).for_secs(11);
                let evict = stage.has_group.then(|| Fault::at(at + 10_500, evict));
                [stop].into_iter().chain(evict).collect()
            }),
            DependencyDown => Faults::new(vec![Fault::at(0, unnamed(Break)).for_secs(15)]),
            Own => Faults::default(),
        }
    }
}

impl Stage {
    fn signal(&self, verb: ProcessVerb) -> Action {
        process(verb, NodeRef::Program(self.program.clone()))
    }

    /// A killed member would block its group until its session ends, so it is evicted. The program
    /// stays down until a survivor would have connected again.
    fn kill(&self, at: u64, trigger: Option<Traffic>) -> Vec<Fault> {
        let line =
            |action| Fault::at(at, trigger.into_iter().fold(action, |own, it| upon(it, own)));
        vec![line(self.signal(Crash)).for_secs(4), line(named(Evict, &self.program))]
    }

    /// Until this millisecond, every batch is too large for the output's topics.
    fn limit_sizes(&self, end: u64) -> Vec<Fault> {
        let both = |(topic, usual): &(String, u64)| {
            let set = |at, bytes| Fault::at(at, faults::set(topic, "max.message.bytes", bytes));
            [set(0, 1), set(end, *usual)]
        };
        self.size_limits.iter().flat_map(both).collect()
    }

    /// How many ids keep the program busy for so long.
    fn burst(&self, (length, most): (Micros, u64)) -> Vec<Fault> {
        let count = (length.0 / self.pace.0.max(1)).clamp(3, most);
        self.inlets.iter().map(|it| Fault::at(0, produce(&it.feed, count, None))).collect()
    }

    /// `strike` gets the millisecond at which the program is some way into its backlog.
    fn in_backlog(&self, strike: impl FnOnce(u64) -> Vec<Fault>) -> Faults {
        let begun = (20 * self.pace.0 / 100_000 * 100).clamp(300, 1_000);
        match (self.inlets.is_empty(), self.has_group) {
            (false, _) => Faults::new([self.burst(BACKLOG), strike(begun)].concat()),
            (true, true) => Faults::holding(FETCHES, PILING, strike(PILING + 100)),
            (true, false) => Faults::new(strike(0)),
        }
    }
}

impl Inlet {
    /// Five malformed records in one partition, each with good ones behind it. By then, the
    /// fetches that waited at the brokers have returned.
    fn spoiled(&self) -> Vec<Fault> {
        let pair = |at: u64| {
            let bad = produce(&self.spoiler, 1, Some(self.partition));
            let good = produce(&self.feed, 2 * u64::from(self.partitions), None);
            [Fault::at(at, bad), Fault::at(at + 200, good)]
        };
        [1_500, 1_900, 2_300, 2_700, 3_100].into_iter().flat_map(pair).collect()
    }
}
