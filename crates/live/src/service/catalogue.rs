//! The scenarios: what happens in each, and which programs it applies to.

use super::scripts::{Faults, Scripts};
use super::survey::Profile;
use crate::driver::Driver;
use highwater_protocol::{Micros, NodeId, PartitionId};
use highwater_sim::Schedule;
use highwater_words::ServiceTexts;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scenario {
    LeaderCut,
    WritesRefused,
    Outage,
    LostAnswer,
    KillAfterCommit,
    KillBeforeCommit,
    Evicted,
    KillUnsent,
    ColdStart,
    /// Outlasts librdkafka's `message.timeout.ms`. It only runs on request.
    LongOutage,
    /// The faults of the user's file.
    Own,
}

use Scenario::*;

/// Those that find most come first.
pub const CATALOGUE: [(Scenario, &str); 10] = [
    (LeaderCut, "leader-cut"),
    (WritesRefused, "writes-refused"),
    (KillAfterCommit, "kill-after-commit"),
    (KillBeforeCommit, "kill-before-commit"),
    (Outage, "outage"),
    (LostAnswer, "lost-answer"),
    (Evicted, "evicted"),
    (KillUnsent, "kill-unsent"),
    (ColdStart, "cold-start"),
    (LongOutage, "long-outage"),
];

pub fn names() -> impl Iterator<Item = &'static str> {
    CATALOGUE.into_iter().map(|(_, name)| name)
}

pub fn find(name: &str) -> Option<Scenario> {
    CATALOGUE.into_iter().find(|(_, own)| *own == name).map(|(scenario, _)| scenario)
}

/// What the faults are aimed at.
pub struct Stage {
    program: String,
    brokers: Vec<NodeId>,
    /// The one that a held write is for, or else that of a partition which the program reads.
    leader: NodeId,
    pub writes: bool,
    /// Topics with several replicas that it writes to, each with their number.
    outputs: Vec<(String, usize)>,
    /// The broker with most of their replicas.
    replica: NodeId,
    feeds: Vec<String>,
    /// Ids that keep the program busy beyond its next commit, if it commits by a timer. Such a
    /// commit would else find it idle.
    backlog: Option<u64>,
}

/// A program with more commits before the faults commits as it works.
const TIMED_COMMITS: usize = 3;
const BUSY: Micros = Micros::from_secs(10);
const BACKLOG: RangeInclusive<u64> = 3..=500;

impl Stage {
    /// Before any run. The outputs are the script's topics that aren't fed.
    pub fn guessed(schedule: &Schedule, scripts: &Scripts) -> Stage {
        let brokers = Vec::from_iter(schedule.brokers.iter().map(|broker| broker.id));
        let is_output = |name: &&str| {
            !name.starts_with("__") && scripts.inputs.iter().all(|input| input.topic != *name)
        };
        let mut names =
            Vec::from_iter(schedule.topics.iter().map(|it| &*it.name).filter(is_output));
        names.extend(names.is_empty().then_some("output"));
        let outputs = names.iter().map(|name| ((*name).to_owned(), brokers.len().min(3))).collect();
        let (leader, replica) = (brokers[0], brokers[brokers.len() - 1]);
        let feeds = scripts.feeds.iter().map(|feed| feed.name.clone()).collect();
        let (program, backlog) = (scripts.program.clone(), None);
        Stage { program, brokers, leader, writes: true, outputs, replica, feeds, backlog }
    }

    /// As the cluster is now. `healthy` knows the topics that the program hasn't written to yet.
    pub fn of(driver: &Driver, scripts: &Scripts, healthy: &Profile) -> Stage {
        let (run, image) = (driver.run(), driver.run().metadata());
        let guessed = Stage::guessed(run.schedule(), scripts);
        let topics = healthy.outputs.iter().filter_map(|name| image.topic_named(name));
        let written = Vec::from_iter(topics.flat_map(|topic| topic.partitions.iter().copied()));
        let mut read = run.history().program.read.iter();
        let leader = driver.held_for().or_else(|| read.find_map(|id| image.partition(*id)?.leader));
        let (leader, writes) = (leader.unwrap_or(guessed.leader), !healthy.outputs.is_empty());
        let replicas = |id: &PartitionId| image.partition(*id).map_or(&[][..], |it| &it.replicas);
        let outputs = healthy.outputs.iter().filter_map(|name| {
            let count = replicas(image.topic_named(name)?.partitions.first()?).len();
            (count > 1).then(|| (name.clone(), count))
        });
        let held =
            |broker: &NodeId| written.iter().filter(|id| replicas(id).contains(broker)).count();
        let replica = guessed.brokers.iter().copied().max_by_key(held).unwrap_or(guessed.replica);
        let commits = run.history().program.commits.values().flat_map(|series| series.iter());
        let is_timed = BTreeSet::from_iter(commits.map(|(time, _)| time)).len() <= TIMED_COMMITS;
        let backlog = (BUSY.0 / healthy.pace.0.max(1)).clamp(*BACKLOG.start(), *BACKLOG.end());
        let backlog = is_timed.then_some(backlog);
        Stage { leader, writes, outputs: outputs.collect(), replica, backlog, ..guessed }
    }
}

fn listed(brokers: impl Iterator<Item = NodeId>) -> String {
    let ids = highwater_scenario::ast::Ids::of(brokers.map(|id| id.0));
    highwater_scenario::ast::NodeRef::Brokers(ids).to_string()
}

impl Scenario {
    pub fn name(self) -> &'static str {
        CATALOGUE.into_iter().find(|(own, _)| *own == self).map_or("script", |(_, name)| name)
    }

    pub fn title(self, x: &ServiceTexts) -> &'static str {
        match self {
            LeaderCut => x.leader_cut,
            WritesRefused => x.writes_refused,
            Outage => x.outage,
            LostAnswer => x.lost_answer,
            KillAfterCommit => x.kill_after_commit,
            KillBeforeCommit => x.kill_before_commit,
            Evicted => x.evicted,
            KillUnsent => x.kill_unsent,
            ColdStart => x.cold_start,
            LongOutage => x.long_outage,
            Own => x.own_faults,
        }
    }

    pub fn applies_to(self, program: &Profile, is_job: bool) -> bool {
        match self {
            LeaderCut => program.brokers > 1,
            WritesRefused => program.writes_replicated,
            Outage | LongOutage | Own => true,
            LostAnswer => program.awaits_responses,
            // Windows can't pause a program.
            Evicted if cfg!(windows) => false,
            KillAfterCommit | KillBeforeCommit | Evicted => !is_job && !program.groups.is_empty(),
            KillUnsent => !is_job && !program.outputs.is_empty(),
            ColdStart => program.brokers > 2 && program.can_spare_broker,
        }
    }

    /// The others begin once the program has shown that it works.
    pub fn is_from_start(self) -> bool {
        matches!(self, KillBeforeCommit | ColdStart)
    }

    /// What its first line holds. Its other lines count from the first message that is caught.
    pub fn opening_hold(self, writes: bool) -> Option<&'static str> {
        match self {
            LostAnswer => Some("produce responses"),
            KillUnsent => Some("produce"),
            // These faults stall the input too, so later a relay has nothing to write.
            LeaderCut | Outage | LongOutage if writes => Some("produce"),
            _ => None,
        }
    }

    /// A killed member would block its group until its session ends, so it is evicted. The program
    /// stays down until a survivor would have connected again.
    pub fn faults(self, stage: &Stage) -> Faults {
        let Stage { program, brokers, leader, writes, outputs, replica, feeds, backlog } = stage;
        let (app, all) = (format!("program {program}"), listed(brokers.iter().copied()));
        let kill = |at: u64, when: &str| {
            vec![(at, format!("{when}crash {app} for 4s")), (at, format!("{when}evict {app}"))]
        };
        let at = u64::from(*writes);
        let mut lines = match self {
            LeaderCut => {
                let others = listed(brokers.iter().copied().filter(|id| id != leader));
                let cut = format!("cut broker {leader} <-> {others} for 5s");
                vec![(at, cut), (at + 4, format!("crash broker {leader} for 10s"))]
            }
            WritesRefused => {
                let set = |(topic, count): &_| {
                    (0, format!("set topic {topic} min.insync.replicas={count}"))
                };
                outputs
                    .iter()
                    .map(set)
                    .chain([(0, format!("stop broker {replica} for 25s"))])
                    .collect()
            }
            Outage => vec![(at, format!("crash {all} for 25s"))],
            LongOutage => vec![(at, format!("crash {all} for 330s"))],
            LostAnswer => vec![(7, format!("disconnect {app}"))],
            KillAfterCommit => {
                let bursts = feeds
                    .iter()
                    .filter_map(|feed| Some((0, format!("produce {feed} {}", (*backlog)?))));
                kill(0, "after commit ").into_iter().chain(bursts).collect()
            }
            KillBeforeCommit => kill(0, "before commit "),
            Evicted => vec![
                // The response comes during the pause, so that a survivor reacts to it.
                (0, "before commit hold commit for 9s".to_owned()),
                (0, format!("before commit pause {app} for 11s")),
                (0, format!("before commit evict {app}")),
            ],
            KillUnsent => kill(6, ""),
            ColdStart => {
                vec![(0, format!("stop broker {}", brokers[0])), (5, format!("start {app}"))]
            }
            Own => Vec::new(),
        };
        if let Some(what) = self.opening_hold(*writes) {
            // A follower's waiting fetch would carry the write through the cut, once that heals.
            let end = lines[0].0 + u64::from(self == LeaderCut);
            lines.insert(
                lines.partition_point(|(at, _)| *at <= end),
                (end, format!("release {what}")),
            );
            lines.insert(0, (0, format!("hold {what}")));
        }
        Faults(lines.into_iter().map(|(at, line)| (Micros::from_secs(at), line)).collect())
    }
}
