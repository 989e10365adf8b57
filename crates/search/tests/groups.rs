//! I26, I27: what groups can rely on, over random schedules in which their members fail too.
//! `SCHEDULES=N` runs more.

use highwater_protocol::Acks;
use highwater_protocol::config::Features;
use highwater_protocol::random::SplitMix64;
use highwater_search::Weather;
use highwater_sim::{Recording, Run};

/// A random script with a group of one to three members. `extra` is for their lines.
pub(crate) fn script(seed: u64, weather: Weather, extra: &[&str]) -> String {
    let mut random = SplitMix64::new(seed);
    let mut text = highwater_search::script(seed, weather);
    let schedule = highwater_scenario::compile(&text).plan.expect("it has no errors").schedule;
    let (replicas, end) = (schedule.brokers.len().min(3), schedule.end.0 / 1_000);
    text += &format!(
        "topic __consumer_offsets replication.factor={replicas} min.insync.replicas=2 \
         unclean.leader.election.enable=false\ncluster group.initial.rebalance.delay.ms=300 \
         group.consumer.session.timeout.ms=3000 group.consumer.heartbeat.interval.ms=500\n"
    );
    let mut pick =
        |choices: &[&str]| choices[random.below(choices.len() as u32) as usize].to_owned();
    let protocol = pick(&["classic", "consumer"]);
    let mut members = String::new();
    for member in 0..=seed % 3 {
        members += &format!(
            "consumer m{member} topic={} group.id=g group.protocol={protocol} {} process.time={} \
             auto.offset.reset=earliest session.timeout.ms=3s heartbeat.interval.ms=500 \
             auto.commit.interval.ms=700 max.poll.interval.ms={}\n",
            schedule.topics[0].name,
            pick(extra),
            pick(&["0s", "0s", "2ms", "50ms"]),
            pick(&["2s", "300s"]),
        );
        let verb = pick(&["crash", "pause", "stop"]);
        let (at, length) = ((seed * 7_919 + member * 3_571) % end, pick(&["100ms", "2s", "5s"]));
        members += &format!("at {at}ms {verb} consumer m{member} for {length}\n");
    }
    text + &members
}

fn run(script: &str, features: Features) -> Run {
    let mut schedule = highwater_scenario::compile(script).plan.expect(script).schedule;
    schedule.features.commits_wait_for_high_watermark = features.commits_wait_for_high_watermark;
    let mut run = Run::checking_for(schedule, Recording::Outcome, Features::default());
    run.finish();
    run
}

/// Calls `try_seed` on all cores, and sums what it returns.
pub(crate) fn sum(count: u64, try_seed: impl Fn(u64) -> u64 + Sync) -> u64 {
    highwater_trials::pool::map(0..count, try_seed).into_iter().sum()
}

pub(crate) fn weather(seed: u64) -> Weather {
    if seed % 4 < 2 { Weather::Windy } else { Weather::Stormy }
}

/// The checks and the ledger are written apart, so each also checks the other.
#[test]
fn no_commit_is_lost_and_no_record_is_skipped() {
    let count = u64::from(highwater_testing::schedules(400));
    let judged = sum(count, |seed| {
        let script =
            script(seed, weather(seed), &["", "commit=after", "commit=after commit.epoch=false"]);
        let run = run(&script, Features::default());
        assert_eq!(run.violations(), [], "{script}");
        let group = run.outcome().groups[0];
        assert!(run.is_suspended("I27") || group.skipped + group.gone == 0, "{group:?}\n{script}");
        u64::from(!run.is_suspended("I27") && group.processed > 0)
    });
    assert!(judged > count / 3, "only {judged} of {count} schedules show anything");
}

/// R10.15, R10.16. Some members share an instance id, and some have none.
#[test]
fn static_members_skip_no_record() {
    let lines = ["", "group.instance.id=one", "group.instance.id=two commit=after"];
    let count = u64::from(highwater_testing::schedules(2_000) / 10);
    let judged = sum(count, |seed| {
        let script = script(seed, weather(seed), &lines);
        let run = run(&script, Features::default());
        assert_eq!(run.violations(), [], "{script}");
        let group = run.outcome().groups[0];
        assert!(run.is_suspended("I27") || group.skipped == 0, "{group:?}\n{script}");
        u64::from(!run.is_suspended("I27") && group.processed > 0)
    });
    assert!(judged > count / 4, "only {judged} of {count} schedules show anything");
}

/// With other clients, retention and commits before processing, records may be skipped. But no
/// guarantee breaks, and the account adds up.
#[test]
fn every_client_keeps_the_guarantees() {
    let clients = ["client=spring", "client=librdkafka", "client=sarama", "client=kafka-go"];
    let clients = [&clients[..], &["client=franz-go", "client=kafkajs", "commit=before"]].concat();
    let count = u64::from(highwater_testing::schedules(2_000) / 10);
    let skipping = sum(count, |seed| {
        let retention =
            "cluster log.retention.ms=3s log.roll.ms=1s log.retention.check.interval.ms=1s\n";
        let script =
            script(seed, weather(seed), &clients) + if seed % 5 < 3 { retention } else { "" };
        let topic = script.split(' ').rfind(|word| word.starts_with("topic=")).expect("a member's");
        let library = clients[seed as usize % 6];
        let script = format!("{script}producer other {topic} {library} rate=5/s\n");
        let run = run(&script, Features::default());
        assert_eq!(run.violations(), [], "{script}");
        let (outcome, group) = (run.outcome(), run.outcome().groups[0]);
        let written: u64 = outcome.producers.iter().map(|it| it.produced + it.duplicated).sum();
        assert!(group.repeated + group.gone <= group.processed, "{script}");
        assert!(group.skipped <= 2 * written, "{script}");
        for (spec, own) in run.schedule().producers.iter().zip(&outcome.producers) {
            let is_safe = !run.is_suspended("I8") && spec.config.acks == Acks::All;
            assert!(!is_safe || own.lost == 0, "{script}");
        }
        u64::from(group.skipped > 0)
    });
    assert!(skipping > 0);
}

#[test]
fn a_rule_left_out_is_noticed() {
    let features = Features { commits_wait_for_high_watermark: false, ..Features::default() };
    let is_noticed = |seed| {
        let run = run(&script(seed, Weather::Windy, &["commit=after"]), features);
        run.violations().iter().any(|violation| violation.check == "I26")
    };
    assert!((0..2_000).any(is_noticed), "nobody missed R10.3 in 2,000 schedules");
}
