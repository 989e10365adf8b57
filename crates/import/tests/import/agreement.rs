//! On random clusters and sets of dead nodes, counting and simulating agree.

use highwater_import::drill::{DrillReport, DrillWhen, Options, drill};
use highwater_import::{Input, read};
use highwater_protocol::metadata::PartitionRegistration;
use highwater_protocol::{NodeId, Time};
use highwater_scenario::compile;
use highwater_sim::Run;
use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use std::collections::BTreeSet;

/// When the listing is taken, when the nodes fail, and from when on the failover is over.
const LISTED: u64 = 26;
const FAILS: u64 = 27;
const SETTLED: u64 = 65;
const END: u64 = 70;

#[derive(Clone, Debug)]
struct Topic {
    replicas: Vec<u32>,
    minimum: u32,
    is_unclean: bool,
}

#[derive(Clone, Debug)]
struct Case {
    brokers: u32,
    voters: Vec<u32>,
    topics: Vec<Topic>,
    /// A broker that no other can reach, and one that is down, before the listing is taken.
    cut_off: Option<u32>,
    down: Option<u32>,
    failing: Vec<u32>,
}

fn cases() -> impl Strategy<Value = Case> {
    let voters = select(vec![vec![], vec![101, 102], vec![101, 102, 103]]);
    (3..=5u32, voters).prop_flat_map(|(brokers, voters)| {
        let ids: Vec<u32> = (1..=brokers).collect();
        let replicas = subsequence(ids.clone(), 1..=ids.len().min(4)).prop_shuffle();
        let topic = (replicas, 1..=3u32, any::<bool>())
            .prop_map(|(replicas, minimum, is_unclean)| Topic { replicas, minimum, is_unclean });
        let nodes: BTreeSet<u32> = ids.iter().chain(&voters).copied().collect();
        let failing = subsequence(Vec::from_iter(nodes), 1..=3);
        let one = || prop::option::weighted(0.3, 1..=brokers);
        (prop::collection::vec(topic, 4), one(), one(), failing).prop_map(
            move |(topics, cut_off, down, failing)| Case {
                brokers,
                voters: voters.clone(),
                topics,
                cut_off,
                down,
                failing,
            },
        )
    })
}

fn joined<T: ToString>(ids: impl IntoIterator<Item = T>) -> String {
    ids.into_iter().map(|id| id.to_string()).collect::<Vec<_>>().join(",")
}

impl Case {
    fn cluster(&self, kafka: &str) -> String {
        let brokers =
            format!("kafka {kafka}\nbrokers 1..{} replica.lag.time.max.ms=4s\n", self.brokers);
        match self.voters[..] {
            [] => brokers,
            _ => format!("{brokers}controllers {}\n", joined(&self.voters)),
        }
    }

    fn script(&self, kafka: &str) -> String {
        let mut lines = vec![self.cluster(kafka)];
        for (index, topic) in self.topics.iter().enumerate() {
            let settings = topic.settings(" ");
            lines.push(format!("topic t{index} replicas=[{}] {settings}", joined(&topic.replicas)));
            lines.push(format!("producer p{index} topic=t{index} acks=all rate=4/s"));
        }
        let others = |id: u32| joined((1..=self.brokers).filter(move |other| *other != id));
        lines.extend(
            self.cut_off.map(|id| format!("at 1s cut broker {id} <-> brokers {}", others(id))),
        );
        lines.extend(self.down.map(|id| format!("at 10s crash broker {id}")));
        for id in self.failing.iter().filter(|id| Some(**id) != self.down) {
            let word = if *id <= self.brokers { "broker" } else { "controller" };
            lines.push(format!("at {FAILS}s crash {word} {id}"));
        }
        format!("{}\nrun {END}s\n", lines.join("\n"))
    }

    /// What Kafka's tools would print.
    fn listing(&self, partitions: &[PartitionRegistration]) -> String {
        let running = (1..=self.brokers).filter(|id| Some(*id) != self.down);
        let mut lines: Vec<String> =
            running.map(|id| format!("b:9092 (id: {id} rack: null) -> (")).collect();
        for (index, (topic, partition)) in self.topics.iter().zip(partitions).enumerate() {
            let (factor, settings) = (topic.replicas.len(), topic.settings(","));
            lines.push(format!(
                "Topic: t{index} PartitionCount: 1 ReplicationFactor: {factor} Configs: {settings}"
            ));
            let leader = partition.leader.map_or("none".to_owned(), |id| id.to_string());
            let [replicas, isr, elr] =
                [&partition.replicas, &partition.isr, &partition.elr].map(joined);
            let state = format!("Leader: {leader} Replicas: {replicas} Isr: {isr} Elr: {elr}");
            lines.push(format!("Topic: t{index} Partition: 0 {state}"));
        }
        lines.join("\n")
    }
}

impl Topic {
    fn settings(&self, between: &str) -> String {
        let Topic { minimum, is_unclean, .. } = self;
        format!("min.insync.replicas={minimum}{between}unclean.leader.election.enable={is_unclean}")
    }
}

fn counted(files: &[String; 2], down: Vec<u32>) -> DrillReport {
    let inputs = [("cluster.hw", &files[0]), ("listing", &files[1])]
        .map(|(name, text)| Input { name, text });
    drill(&read(&inputs, None), &inputs, &Options { down, ..Options::default() })
        .expect("they are nodes")
}

fn agree(case: &Case, kafka: &str) -> Result<(), TestCaseError> {
    let script = case.script(kafka);
    let mut run = Run::new(compile(&script).plan.expect("it has no errors").schedule);
    let mut state_at = |second: u64| {
        run.advance_to(Time(second * 1_000_000), u32::MAX);
        let acknowledged: Vec<u64> =
            run.outcome().producers.iter().map(|it| it.acknowledged).collect();
        (run.partitions().cloned().collect::<Vec<_>>(), acknowledged)
    };
    let ((before, _), (_, early), (after, late)) =
        (state_at(LISTED), state_at(SETTLED), state_at(END));
    let files = [case.cluster(kafka), case.listing(&before)];
    let report = counted(&files, case.failing.clone());
    let is_running =
        |id: &NodeId| case.failing.iter().chain(&case.down).all(|dead| *dead != u32::from(id.0));
    let is_in = |loses: bool, index: usize| {
        let findings = report.findings.iter().filter(|finding| finding.loses == loses);
        findings.flat_map(|finding| &finding.topics).any(|topic| topic.name == format!("t{index}"))
    };
    let context = format!("{script}\n{}\n{report:#?}", files[1]);
    let mut without_leader = 0;
    for (index, (before, after)) in before.iter().zip(&after).enumerate() {
        let leader = after.leader.filter(is_running);
        without_leader += u64::from(leader.is_none());
        let was_in_sync = leader.is_none_or(|id| before.isr.contains(&id));
        let is_unclean = !was_in_sync && leader.is_some_and(|id| !before.elr.contains(&id));
        prop_assert_eq!(is_in(true, index), is_unclean, "t{} loses\n{}", index, context);
        // Behind a leader from outside the ISR, others may catch up. Counting doesn't rely on that.
        if was_in_sync {
            prop_assert_eq!(
                is_in(false, index),
                early[index] == late[index],
                "t{} stops\n{}",
                index,
                context
            );
        }
    }
    prop_assert_eq!(report.trials[1].without_leader, without_leader, "{}", context);
    // A group that may restart together is one that may be down together, and no other broker is.
    let stops =
        |ids: Vec<u32>| counted(&files, ids).findings.iter().any(|it| it.when == DrillWhen::Down);
    prop_assert!(!report.restart.together.iter().any(|group| stops(group.clone())), "{}", context);
    prop_assert!(report.restart.never.iter().all(|id| stops(vec![*id])), "{}", context);
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: highwater_testing::cases(256),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    #[test]
    fn counting_and_simulating_agree(case in cases(), kafka in select(vec!["3.6", "4.3"])) {
        agree(&case, kafka)?;
    }
}
