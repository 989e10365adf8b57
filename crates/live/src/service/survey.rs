//! Where a run's ids are at one instant, and what a healthy run shows of the program.

use super::aside::may_hold_retries;
use super::commands::{Board, FIRST_PROBE, Reading, hash};
use super::{Test, base64};
use crate::driver::Driver;
use crate::presence::Others;
use highwater_protocol::{Micros, Offset, PartitionId, Time};
use highwater_sim::{PartitionHistory, Run};
use highwater_wire::{Ids, Origin, Sighting, Standing, Stored};
use highwater_words::Texts;
use std::collections::{BTreeMap, BTreeSet, HashMap};

/// How often an id is in each topic. What `--results` prints has the empty name.
pub(crate) type Counts = BTreeMap<String, u32>;

/// What became of one id.
#[derive(Clone, Default)]
pub(crate) struct Trace {
    /// Whether the program was given it: it is in every input's log, or its command has succeeded.
    pub is_due: bool,
    /// Where the program can read it: in the input, and in topics that it both writes and reads.
    pub places: Vec<(PartitionId, Offset)>,
    /// Whether the program has yet to get past one of those.
    pub waits: bool,
    /// Whether any group has committed past one of those.
    pub is_committed: bool,
    /// Whether `--send` has written it twice to one topic.
    pub was_sent_again: bool,
    pub results: Counts,
    /// The topics to which the program has written it.
    pub topics: BTreeSet<String>,
    pub was_aborted: bool,
    /// Where the program has put it to try again. Such a topic is neither a result nor an end.
    pub retries: Vec<(PartitionId, Offset)>,
    /// Whether the program has yet to commit past one of those.
    pub awaits_retry: bool,
}

impl Trace {
    /// Whether the program has made anything of it, such as a result or a dead letter.
    pub(crate) fn is_done(&self) -> bool {
        !self.results.is_empty() || !self.topics.is_empty()
    }
}

#[derive(Clone, Default)]
pub(crate) struct Survey {
    /// Without the probes.
    pub ids: BTreeMap<u32, Trace>,
    /// The input's records that have no id.
    pub malformed: Vec<(PartitionId, Offset)>,
    /// How many of the program's records have no id, without those in retry topics.
    pub without_id: Counts,
    pub has_results: bool,
    /// How many readings of `--results` had ended.
    pub readings: u64,
    pub has_open_transaction: bool,
    /// Whether a partition couldn't be read, for lack of a leader.
    pub is_partial: bool,
}

/// What a survey counts.
#[derive(Clone, Copy)]
pub(crate) struct Scope<'a> {
    pub ids: Ids,
    /// Only the commits of its groups count. `None` in a run that finds out what is healthy.
    pub healthy: Option<&'a Profile>,
    /// The topics that ids reach without the program.
    pub others: &'a BTreeSet<String>,
}

/// What the healthy run has shown.
#[derive(Clone, Default)]
pub(crate) struct Profile {
    /// The results of each id, if all have the same.
    pub each: Option<Counts>,
    /// Where every id with a result has one. Its other ways may not depend on the id.
    pub common: BTreeSet<String>,
    /// The topics that got ids.
    pub topics_with_ids: BTreeSet<String>,
    /// Those that got every id. With `--results`, each id needs these too.
    pub usual_topics: BTreeSet<String>,
    /// The input's partitions that gave results.
    pub lanes: BTreeSet<(String, u16)>,
    /// Those that have committed.
    pub groups: BTreeSet<String>,
    /// Whether it commits while it runs, and not only when it is stopped.
    pub commits: bool,
    /// Whether it reads any topic.
    pub reads: bool,
    /// Those that were open at the end.
    pub connections: usize,
    pub others: Others,
    /// All topics that it has written to.
    pub outputs: BTreeSet<String>,
    pub writes_replicated: bool,
    pub awaits_responses: bool,
    pub brokers: usize,
    /// Whether every partition in use can be written to with one replica less.
    pub can_spare_broker: bool,
    /// Until the first result.
    pub startup: Micros,
    /// The longest wait for a result after that.
    pub latency: Micros,
    /// How long each id of a burst took.
    pub pace: Micros,
    /// A job's records, and how long it was writing.
    pub items: Items,
    pub writing: Micros,
}

/// A job's results.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Items {
    pub all: u64,
    pub distinct: u64,
}

pub(crate) fn topic_of<'a>(run: &'a Run, own: &PartitionHistory) -> &'a str {
    run.schedule().topic_name(own.topic)
}

/// A partition's topic and number.
pub(crate) fn lane(run: &Run, id: PartitionId) -> (String, u16) {
    let own = &run.history().partitions[usize::from(id.0)];
    (topic_of(run, own).to_owned(), own.index)
}

/// As in `orders/0`.
pub(crate) fn partition_name(run: &Run, id: PartitionId) -> String {
    let (topic, index) = lane(run, id);
    format!("{topic}/{index}")
}

pub(crate) fn listed(topics: &BTreeSet<String>, t: &Texts) -> String {
    Vec::from_iter(topics.iter().map(String::as_str)).join(t.verdict.list)
}

pub(crate) fn existing(run: &Run) -> impl Iterator<Item = &PartitionHistory> {
    run.history()
        .partitions
        .iter()
        .filter(|own| own.deleted_at().is_none() && !own.changes.is_empty())
}

/// The partitions that have records or readers. Kafka's own topics count only once they are used.
fn in_use(run: &Run) -> impl Iterator<Item = &PartitionHistory> {
    existing(run)
        .filter(|own| !run.history().is_internal(own.partition) || own.high_watermark.highest() > 0)
}

pub(crate) fn inputs<'a>(
    test: &'a Test,
    run: &'a Run,
) -> impl Iterator<Item = &'a PartitionHistory> {
    existing(run).filter(|own| test.scripts.inputs.iter().any(|it| it.topic == topic_of(run, own)))
}

/// Whether every partition in use has a leader that can take writes.
pub(crate) fn is_available(run: &Run) -> bool {
    in_use(run).all(|own| {
        run.metadata().partition(own.partition).is_some_and(|now| {
            let needed = own.min_insync_replicas.last().unwrap_or(1);
            now.leader.and_then(|id| run.running_broker(id)).is_some_and(|it| it.is_listening())
                && now.isr.len() as i64 >= needed
        })
    })
}

/// Kafka Streams keeps state in these. They are no results, and what gets there depends on timing.
pub(crate) fn is_working_topic(name: &str) -> bool {
    name.ends_with("-changelog") || name.ends_with("-repartition")
}

impl Survey {
    pub(crate) fn take(test: &Test, scope: Scope, driver: &Driver, board: &Board) -> Survey {
        let Scope { ids, healthy, others } = scope;
        let (run, mut survey) = (driver.run(), Survey::default());
        let mut fed: BTreeMap<u32, BTreeSet<&str>> = BTreeMap::new();
        let mut sent = fed.clone();
        for own in existing(run).filter(|own| !run.history().is_internal(own.partition)) {
            let (id, topic) = (own.partition, topic_of(run, own));
            let is_input = test.scripts.inputs.iter().any(|input| input.topic == topic);
            let is_read = is_input || run.history().program.read.contains(&id);
            let is_result = test.results.is_none() && !is_input && !is_working_topic(topic);
            let has_retries =
                is_read && !others.contains(topic) && may_hold_retries(test, topic, healthy);
            let read = driver.cluster().read_log(id, |Stored { offset, standing, origin }| {
                let is_own = matches!(origin, Origin::Program(_));
                // A program may put a record back into its input.
                let is_retry = has_retries && is_own;
                survey.has_open_transaction |= is_own && standing == Standing::Undecided;
                if is_input && matches!(origin, Origin::Plain) {
                    survey.malformed.push((id, offset));
                }
                let numbers = numbers(ids, origin);
                if numbers.is_empty() && is_own && standing == Standing::Committed && !is_retry {
                    *survey.without_id.entry(topic.to_owned()).or_default() += 1;
                }
                for number in numbers {
                    let trace = survey.ids.entry(number).or_default();
                    trace.was_aborted |= standing == Standing::Aborted;
                    if standing != Standing::Committed {
                        continue;
                    }
                    if is_retry {
                        trace.retries.push((id, offset));
                        continue;
                    }
                    trace.places.extend(is_read.then_some((id, offset)));
                    if !is_own {
                        fed.entry(number).or_default().insert(topic);
                    } else if others.contains(topic) {
                        trace.was_sent_again |= !sent.entry(number).or_default().insert(topic);
                    } else {
                        trace.topics.insert(topic.to_owned());
                        if is_result {
                            *trace.results.entry(topic.to_owned()).or_default() += 1;
                        }
                    }
                }
            });
            survey.is_partial |= read.is_none();
        }
        let fed = fed.iter().filter(|(_, topics)| topics.len() == test.scripts.inputs.len());
        // It isn't the program's fault if a write of `--send` is lost.
        let accepted =
            board.accepted.keys().filter(|it| others.is_empty() || sent.contains_key(it));
        for number in fed.map(|(number, _)| number).chain(accepted) {
            survey.ids.entry(*number).or_default().is_due = true;
        }
        board.reading.iter().for_each(|reading| survey.add(reading));
        survey.readings = board.readings;
        survey.has_results |= survey.ids.values().any(|trace| !trace.results.is_empty());
        survey.ids.split_off(&FIRST_PROBE);
        survey.note_waits(run, healthy.map(|it| &it.groups));
        survey
    }

    /// Of two readings, the higher count holds.
    pub(crate) fn add(&mut self, reading: &Reading) {
        self.has_results |= !reading.ids.is_empty();
        for (number, count) in reading.ids.range(..FIRST_PROBE) {
            let own =
                self.ids.entry(*number).or_default().results.entry(String::new()).or_default();
            *own = (*own).max(*count);
        }
    }

    /// The program is past an offset if its groups have committed beyond it. Where they haven't
    /// committed at all, a result for a later offset shows it.
    fn note_waits(&mut self, run: &Run, groups: Option<&BTreeSet<String>>) {
        let mut passed: BTreeMap<PartitionId, Offset> = BTreeMap::new();
        for trace in self.ids.values() {
            let has_gone_on =
                |id: PartitionId| trace.results.keys().any(|it| *it != lane(run, id).0);
            for (id, offset) in trace.places.iter().filter(|(id, _)| has_gone_on(*id)) {
                let own = passed.entry(*id).or_default();
                *own = (*own).max(offset + 1);
            }
        }
        passed.extend(committed(run, groups));
        let is_committed = |place: &(PartitionId, Offset)| is_committed(run, *place);
        for trace in self.ids.values_mut() {
            trace.is_committed = trace.places.iter().any(is_committed);
            trace.awaits_retry = !trace.retries.iter().all(is_committed);
            trace.waits = trace.places.iter().any(|(id, offset)| passed.get(id) <= Some(offset));
        }
    }

    pub(crate) fn topics_with_ids(&self) -> BTreeSet<String> {
        self.ids.values().flat_map(|trace| trace.topics.iter().cloned()).collect()
    }

    /// The partitions in which ids wait, and none from this number on is done.
    pub(crate) fn stuck_partitions(&self, first: u32) -> BTreeSet<PartitionId> {
        let partitions = |trace: &Trace| Vec::from_iter(trace.places.iter().map(|(id, _)| *id));
        let waiting = self.due().filter(|(_, trace)| trace.waits && !trace.is_done());
        let done = self.due().filter(|(number, trace)| *number >= first && trace.is_done());
        let moving = BTreeSet::from_iter(done.flat_map(|(_, trace)| partitions(trace)));
        &BTreeSet::from_iter(waiting.flat_map(|(_, trace)| partitions(trace))) - &moving
    }

    pub(crate) fn has_commit_from(&self, first: u32) -> bool {
        self.ids.range(first..).any(|(_, trace)| trace.is_committed)
    }

    pub(crate) fn due(&self) -> impl Iterator<Item = (u32, &Trace)> + Clone {
        self.ids.iter().filter(|(_, trace)| trace.is_due).map(|(number, trace)| (*number, trace))
    }
}

/// Those of the ids in a record.
pub(crate) fn numbers(ids: Ids, origin: Origin) -> BTreeSet<u32> {
    match origin {
        Origin::Program(record) => {
            let [key, value] = [record.key, record.value].map(Option::unwrap_or_default);
            let mut found = ids.find(&[key, value, record.headers]);
            if found.is_empty() {
                let parts = [key, value].into_iter().flat_map(base64::decoded);
                found.extend(parts.flat_map(|part| ids.find(&[&part])));
            }
            found
        }
        Origin::Sample(number) => u32::try_from(number).into_iter().collect(),
        Origin::Plain => BTreeSet::new(),
    }
}

/// Whether any group has committed past a record.
pub(crate) fn is_committed(run: &Run, (id, offset): (PartitionId, Offset)) -> bool {
    let mut commits = run.history().program.commits.iter();
    commits.any(|((own, _), series)| *own == id && series.last() > Some(offset))
}

/// When the program was sent a record.
pub(crate) fn fetches(driver: &Driver, (id, offset): (PartitionId, Offset)) -> Vec<Time> {
    let has = |it: &Sighting| {
        matches!(it, Sighting::Fetched { partition, offsets }
            if *partition == id && offsets.contains(&offset))
    };
    driver.cluster().sightings().iter().filter(|(_, it)| has(it)).map(|(time, _)| *time).collect()
}

/// The lowest offset that the groups have committed, for each partition that has one.
fn committed(run: &Run, groups: Option<&BTreeSet<String>>) -> BTreeMap<PartitionId, Offset> {
    let named = run.schedule().program_groups();
    let counted = named.filter(|(_, name)| groups.is_none_or(|all| all.contains(*name)));
    let (counted, mut lowest) = (Vec::from_iter(counted.map(|(id, _)| id)), BTreeMap::new());
    for ((partition, group), series) in &run.history().program.commits {
        if let Some(offset) = series.last().filter(|it| *it >= 0 && counted.contains(group)) {
            let own = lowest.entry(*partition).or_insert(offset);
            *own = offset.min(*own);
        }
    }
    lowest
}

/// When the program was sent records once more, of partitions for which it commits.
pub(crate) fn refetches(driver: &Driver) -> impl Iterator<Item = Time> {
    let commits = driver.run().history().program.commits.keys();
    let mut ends = BTreeMap::from_iter(commits.map(|(partition, _)| (*partition, 0)));
    driver.cluster().sightings().iter().filter_map(move |(time, sighting)| match sighting {
        Sighting::Fetched { partition, offsets } if !offsets.is_empty() => {
            let end = std::mem::replace(ends.get_mut(partition)?, offsets.end);
            (offsets.start < end).then_some(*time)
        }
        _ => None,
    })
}

impl Items {
    /// The lines of `--results`, or else the records that `read_committed` gets.
    pub(crate) fn of(test: &Test, driver: &Driver, reading: Option<&Reading>) -> Items {
        let (run, mut records) = (driver.run(), HashMap::<u64, u32>::new());
        let written =
            existing(run).filter(|own| run.history().program.written.contains(&own.partition));
        for own in written.filter(|_| test.results.is_none()) {
            driver.cluster().read_log(own.partition, |Stored { standing, origin, .. }| {
                if let (Origin::Program(record), Standing::Committed) = (origin, standing) {
                    let [key, value] = [record.key, record.value].map(Option::unwrap_or_default);
                    *records
                        .entry(hash(&[topic_of(run, own).as_bytes(), key, value]))
                        .or_default() += 1;
                }
            });
        }
        let counts = reading.map_or(&records, |reading| &reading.lines);
        Items { all: counts.values().map(|it| u64::from(*it)).sum(), distinct: counts.len() as u64 }
    }
}

impl Profile {
    /// All but what the run's course has shown.
    pub(crate) fn of(driver: &Driver, survey: &Survey, others: Others) -> Profile {
        let (run, program) = (driver.run(), &driver.run().history().program);
        let replicas = |own: &PartitionHistory| {
            run.metadata().partition(own.partition).map_or(0, |it| it.replicas.len() as i64)
        };
        let is_output = |id: &PartitionId| !others.topics.contains(&lane(run, *id).0);
        let outputs = BTreeSet::from_iter(program.written.iter().copied().filter(is_output));
        let written = || existing(run).filter(|own| outputs.contains(&own.partition));
        let first = survey.due().next().map(|(_, trace)| &trace.results);
        let is_uniform = survey.due().all(|(_, trace)| Some(&trace.results) == first);
        let done = survey.due().filter(|(_, trace)| !trace.results.is_empty());
        let places = done.clone().map(|(_, it)| BTreeSet::from_iter(it.results.keys().cloned()));
        let has_committed = |id| program.commits.keys().any(|(_, group)| *group == id);
        let groups = run.schedule().program_groups().filter(|(id, _)| has_committed(*id));
        let mut sightings = driver.cluster().sightings().iter();
        let acknowledged = [program.acknowledged.first_point(), program.acknowledged.last_point()];
        let [from, to] = acknowledged.map(|point| point.map_or(Time::ZERO, |(time, _)| time));
        let topics = done.clone().map(|(_, trace)| trace.topics.clone());
        let mut usual_topics = topics.reduce(|all, own| &all & &own).unwrap_or_default();
        usual_topics.retain(|topic| !is_working_topic(topic));
        Profile {
            each: first.filter(|_| is_uniform).cloned(),
            common: places.reduce(|all, own| &all & &own).unwrap_or_default(),
            topics_with_ids: survey.topics_with_ids(),
            usual_topics,
            reads: !program.read.is_empty(),
            lanes: done.flat_map(|(_, it)| &it.places).map(|(id, _)| lane(run, *id)).collect(),
            groups: groups.map(|(_, name)| name.to_owned()).collect(),
            outputs: written().map(|own| topic_of(run, own).to_owned()).collect(),
            writes_replicated: written().any(|own| replicas(own) > 1),
            awaits_responses: sightings.any(
                |(_, it)| matches!(it, Sighting::Written { partition, .. } if is_output(partition)),
            ),
            brokers: run.schedule().brokers.len(),
            can_spare_broker: in_use(run)
                .all(|own| replicas(own) > own.min_insync_replicas.last().unwrap_or(1)),
            writing: to.since(from),
            others,
            ..Profile::default()
        }
    }

    /// Whether an id has all its results, as far as that is known. One that the program has set
    /// aside in another topic, such as a dead-letter topic, needs none. Nor does one that still
    /// waits in a retry topic.
    pub(crate) fn is_complete(&self, trace: &Trace) -> bool {
        self.aside(trace).is_some() || trace.awaits_retry || self.has_all_results(trace)
    }

    pub(crate) fn has_all_results(&self, trace: &Trace) -> bool {
        let has = |(place, count): (&String, &u32)| trace.results.get(place) >= Some(count);
        let has_common = || self.common.iter().all(|place| trace.results.contains_key(place));
        self.has_usual_result(trace)
            && (!trace.results.contains_key("") || self.usual_topics.is_subset(&trace.topics))
            && self.each.as_ref().map_or_else(has_common, |each| each.iter().all(has))
    }

    fn has_usual_result(&self, trace: &Trace) -> bool {
        trace.results.keys().any(|place| place.is_empty() || self.topics_with_ids.contains(place))
    }

    /// Whether an id from this number on has a result as in the healthy run.
    pub(crate) fn works_from(&self, survey: &Survey, first: u32) -> bool {
        survey.ids.range(first..).any(|(_, trace)| self.has_usual_result(trace))
    }

    /// A topic that has the id, and had none in the healthy run.
    pub(crate) fn aside<'a>(&self, trace: &'a Trace) -> Option<&'a String> {
        trace.topics.iter().find(|topic| self.is_new(topic))
    }

    pub(crate) fn is_new(&self, topic: &str) -> bool {
        !self.topics_with_ids.contains(topic) && !is_working_topic(topic)
    }
}
