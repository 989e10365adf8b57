//! What a scenario's faults are aimed at: the cluster, and the program of the healthy run.

use super::Test;
use super::scripts::Scripts;
use super::survey::{Profile, inputs, topic_of};
use crate::driver::Driver;
use highwater_protocol::{Micros, NodeId, PartitionId};
use highwater_sim::Schedule;
use std::collections::BTreeSet;

/// A program with more commits before the faults commits as it works.
const TIMED_COMMITS: usize = 3;
/// For a scenario that is printed, and not run.
const USUAL_PACE: Micros = Micros::from_millis(50);
const USUAL_SIZE_LIMIT: u64 = 1_048_588;

pub(crate) struct Stage {
    pub program: String,
    pub brokers: Vec<NodeId>,
    /// The one that a held write is for, or else that of a partition which the program reads.
    pub leader: NodeId,
    pub writes: bool,
    pub has_group: bool,
    /// Topics with several replicas that it writes to, each with their number.
    pub outputs: Vec<(String, usize)>,
    /// All topics that it writes to, each with its `max.message.bytes`.
    pub size_limits: Vec<(String, u64)>,
    /// The broker with most of their replicas.
    pub replica: NodeId,
    pub inlets: Vec<Inlet>,
    pub commits_by_timer: bool,
    /// How long the program takes for each id.
    pub pace: Micros,
}

/// One input.
pub(crate) struct Inlet {
    /// The producers of its ids, and of its malformed records.
    pub feed: String,
    pub spoiler: String,
    pub partitions: u16,
    /// One that leads to results.
    pub partition: u16,
}

impl Stage {
    /// Before any run. The outputs are the script's topics that aren't fed.
    pub(crate) fn guessed(schedule: &Schedule, scripts: &Scripts) -> Stage {
        let brokers = Vec::from_iter(schedule.brokers.iter().map(|broker| broker.id));
        let is_output = |name: &&str| {
            !name.starts_with("__") && scripts.inputs.iter().all(|input| input.topic != *name)
        };
        let mut names =
            Vec::from_iter(schedule.topics.iter().map(|it| &*it.name).filter(is_output));
        names.extend(names.is_empty().then_some("output"));
        let inlets = scripts.feeds.iter().map(|feed| {
            let (spoiler, feed) = (feed.spoiler.clone(), feed.name.clone());
            Inlet { feed, spoiler, partitions: 3, partition: 0 }
        });
        Stage {
            program: scripts.program.clone(),
            leader: brokers[0],
            writes: true,
            has_group: true,
            outputs: names.iter().map(|name| ((*name).to_owned(), brokers.len().min(3))).collect(),
            size_limits: names.iter().map(|name| ((*name).to_owned(), USUAL_SIZE_LIMIT)).collect(),
            replica: brokers[brokers.len() - 1],
            inlets: inlets.collect(),
            commits_by_timer: false,
            pace: USUAL_PACE,
            brokers,
        }
    }

    /// As the cluster is now. `healthy` knows the topics that the program hasn't written to yet.
    pub(crate) fn of(driver: &Driver, test: &Test, healthy: &Profile) -> Stage {
        let (run, image) = (driver.run(), driver.run().metadata());
        let mut stage = Stage::guessed(run.schedule(), &test.scripts);
        let mut read = run.history().program.read.iter();
        let leader = driver.held_for().or_else(|| read.find_map(|id| image.partition(*id)?.leader));
        stage.leader = leader.unwrap_or(stage.leader);
        (stage.writes, stage.has_group) = (!healthy.outputs.is_empty(), !healthy.groups.is_empty());

        let replicas = |id: &PartitionId| image.partition(*id).map_or(&[][..], |it| &it.replicas);
        let outputs = healthy.outputs.iter().filter_map(|name| {
            let count = replicas(image.topic_named(name)?.partitions.first()?).len();
            (count > 1).then(|| (name.clone(), count))
        });
        stage.outputs = outputs.collect();
        let limits = healthy.outputs.iter().filter_map(|name| {
            let id = *image.topic_named(name)?.partitions.first()?;
            let own = run.running_broker(image.partition(id)?.leader?)?.partition(id)?;
            // Without a limit, this is more than the setting can be.
            Some((name.clone(), own.settings.max_message_bytes.min(i32::MAX as u64)))
        });
        stage.size_limits = limits.collect();
        let topics = healthy.outputs.iter().filter_map(|name| image.topic_named(name));
        let written = Vec::from_iter(topics.flat_map(|topic| topic.partitions.iter().copied()));
        let held =
            |broker: &NodeId| written.iter().filter(|id| replicas(id).contains(broker)).count();
        stage.replica = stage.brokers.iter().copied().max_by_key(held).unwrap_or(stage.replica);

        for (inlet, input) in stage.inlets.iter_mut().zip(&test.scripts.inputs) {
            let own = inputs(test, run).filter(|own| topic_of(run, own) == input.topic);
            inlet.partitions = own.count() as u16;
            let lane = healthy.lanes.iter().find(|(topic, _)| *topic == input.topic);
            inlet.partition = lane.map_or(0, |(_, index)| *index);
        }
        let commits = run.history().program.commits.values().flat_map(|series| series.iter());
        stage.commits_by_timer =
            BTreeSet::from_iter(commits.map(|(time, _)| time)).len() <= TIMED_COMMITS;
        stage.pace = healthy.pace;
        stage
    }
}
