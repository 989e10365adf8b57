//! Random scripts of every release, with ZooKeeper or with one or three controllers. Many end in
//! the middle of a failure.

use highwater_sim::rng::{Purpose, Rng};
use std::fmt::Write;

const RELEASES: [&str; 16] = [
    "0.8.1", "0.8.2", "0.9", "0.10.1", "0.10", "0.11", "2.0", "2.4", "2.8", "3.3", "3.6", "3.9",
    "4.0", "4.3", "4.3", "4.3",
];

const KINDS_OF_MEMBER: [&str; 7] = [
    "",
    "",
    "commit=after",
    "commit=before",
    "commit.epoch=false",
    "client=librdkafka",
    "client=kafka-go",
];

struct Dice(Rng);

impl Dice {
    fn between(&mut self, least: u64, most: u64) -> u64 {
        least + self.0.below(most - least + 1)
    }

    fn one_in(&mut self, times: u64) -> bool {
        self.0.below(times) == 0
    }

    fn of<T: Copy>(&mut self, all: &[T]) -> T {
        all[self.0.below(all.len() as u64) as usize]
    }
}

pub(crate) fn script(seed: u64) -> String {
    generate(seed, true)
}

/// The same script without its failures.
pub(crate) fn healthy(seed: u64) -> String {
    generate(seed, false)
}

/// The same script with one consumer group whose members fail too, and sometimes with retention.
pub(crate) fn with_group(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 1));
    let mut text = script(seed).replace("0.8.1\n", "2.0\n").replace("0.8.2\n", "3.0\n");
    if dice.one_in(8) {
        text.push_str(
            "cluster log.retention.ms=6s log.roll.ms=2s log.retention.check.interval.ms=1s\n",
        );
    }
    if !dice.one_in(10) {
        let _ = writeln!(text, "cluster offsets.topic.replication.factor={}", dice.between(1, 2));
    }
    let kind = dice.of(&KINDS_OF_MEMBER);
    let reset = dice.of(&["earliest", "earliest", "latest", "latest", "none"]);
    for member in 0..dice.between(1, 2) {
        let _ = writeln!(
            text,
            "consumer m{member} topic=t group.id=g {kind} auto.offset.reset={reset} \
             session.timeout.ms=6s process.time={}",
            dice.of(&["0s", "0s", "5ms", "40ms"])
        );
        let (at, verb) = (dice.between(1_000, 25_000), dice.of(&["crash", "stop", "pause"]));
        if !dice.one_in(3) {
            let length = dice.between(100, 20_000);
            let _ = writeln!(text, "at {at}ms {verb} consumer m{member} for {length}ms");
        }
    }
    text
}

/// A script with a group, and with faults on roles, a repeated line, and a member that gets slow.
pub(crate) fn with_roles(seed: u64) -> String {
    add_roles(seed, with_group(seed))
}

/// Adds those lines to a script, as far as it has their targets.
pub(crate) fn add_roles(seed: u64, mut text: String) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 32));
    let has_group = text.contains("group.id=g");
    let is_coordinator = dice.between(0, 2) == 2 && has_group;
    let role = if is_coordinator { "coordinator of group g" } else { "leader of t/0" };
    let fault = dice.of(&["crash @", "pause @", "stop @", "power-loss @", "cut @ <-> all"]);
    let (at, length) = (dice.between(1_000, 25_000), dice.between(100, 12_000));
    let every = dice.of(&["", "", "every 15s"]);
    let _ = writeln!(text, "at {at}ms {} for {length}ms {every}", fault.replace('@', role));
    if dice.one_in(2) && has_group {
        let (at, each) = (dice.between(1_000, 25_000), dice.of(&["20ms", "300ms", "3s", "10s"]));
        let end = dice.of(&["", "for 3s", "for 12s", "for 2s every 9s"]);
        let _ = writeln!(text, "at {at}ms slow consumer m0 process.time={each} {end}");
    }
    text
}

/// The same script with an administrator who moves replicas, changes settings and elects leaders.
pub(crate) fn with_administrator(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 2));
    let mut text = script(seed).replace("0.8.1\n", "2.7\n");
    let plan = highwater_scenario::compile(&text).plan.expect("a valid script");
    let brokers = plan.schedule.brokers.len() as u64;
    for _ in 0..dice.between(1, 3) {
        let request = match dice.between(0, 6) {
            0..=2 => {
                let (first, count) = (dice.between(1, brokers), dice.between(1, brokers));
                let to: Vec<u64> = (first..first + count).map(|id| id % brokers + 1).collect();
                format!("reassign t/0 {to:?}")
            }
            3 | 4 => format!("set topic t min.insync.replicas={}", dice.between(1, 3)),
            5 => format!("set topic t unclean.leader.election.enable={}", dice.one_in(2)),
            _ => "elect preferred t/0".to_owned(),
        };
        let _ = writeln!(text, "at {}ms {request}", dice.between(1_000, 25_000));
    }
    text
}

/// The same script with its brokers in two racks, one of which fails.
pub(crate) fn with_racks(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 3));
    let text = script(seed).replace("0.8.1\n", "2.2\n").replace("0.8.2\n", "2.6\n");
    let mut text = text.replace("kafka 0.9\n", "kafka 3.1\n");
    let plan = highwater_scenario::compile(&text).plan.expect("a valid script");
    for broker in 1..=plan.schedule.brokers.len() {
        let _ = writeln!(text, "broker {broker} broker.rack={}", ["a", "b"][broker % 2]);
    }
    let failure = dice.of(&["power-loss rack a", "crash rack b", "cut rack a <-> rack b"]);
    let (at, length) = (dice.between(1_000, 25_000), dice.between(100, 20_000));
    let _ = writeln!(text, "at {at}ms {failure} for {length}ms");
    text
}

/// The same script with brokers and most clients in racks, which fail. Every other one has a group.
pub(crate) fn with_zones(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 33));
    let plain = if seed.is_multiple_of(2) { script(seed) } else { with_group(seed) };
    let plain = plain.replace("0.8.1\n", "2.2\n").replace("0.8.2\n", "2.6\n");
    let plain = plain.replace("kafka 0.9\n", "kafka 3.1\n");
    let plan = highwater_scenario::compile(&plain).plan.expect("a valid script");
    let racks = &["a", "b", "c"][..plan.schedule.brokers.len().min(3)];
    let mut text = String::new();
    for line in plain.lines() {
        let is_client = line.starts_with("producer ") || line.starts_with("consumer ");
        let _ = match is_client && !dice.one_in(4) {
            true => writeln!(text, "{line} rack={}", dice.of(racks)),
            false => writeln!(text, "{line}"),
        };
    }
    for (broker, rack) in (1..=plan.schedule.brokers.len()).zip(racks.iter().cycle()) {
        let _ = writeln!(text, "broker {broker} broker.rack={rack}");
    }
    for (controller, rack) in plan.schedule.voters.iter().zip(racks.iter().cycle()) {
        let _ = writeln!(text, "controller {controller} broker.rack={rack}");
    }
    if dice.one_in(3) {
        let _ = writeln!(text, "link rack a <-> rack b latency={}", dice.of(&["2ms", "30ms"]));
    }
    for _ in 0..dice.between(1, 2) {
        let failure = dice.of(&[
            "power-loss rack a",
            "power-loss rack b",
            "crash rack b",
            "pause rack a",
            "stop rack a",
            "cut rack a <-> rack b",
            "cut rack b -> rack a",
            "cut rack a <-> all",
            "slow rack a <-> rack b latency=400ms",
        ]);
        let (at, length) = (dice.between(1_000, 25_000), dice.between(100, 20_000));
        let end = if dice.one_in(4) { String::new() } else { format!("for {length}ms") };
        let _ = writeln!(text, "at {at}ms {failure} {end}");
    }
    text
}

/// The same script with a transactional producer that may fail, and a reader of its records.
pub(crate) fn with_transactions(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 16));
    let script = script(seed);
    let (release, rest) = script.split_once('\n').expect("the release comes first");
    // Transactions came with 0.11.
    let release = if release.starts_with("kafka 0.") { "kafka 2.5" } else { release };
    let mut text = format!(
        "{release}\n{rest}topic __transaction_state replication.factor=2 min.insync.replicas={}\n\
         producer x topic=t transactional.id=x rate=10/s transaction.timeout.ms={}\n\
         consumer r topic=t isolation.level={}\n",
        dice.between(1, 2),
        dice.of(&["3s", "60s"]),
        dice.of(&["read_committed", "read_committed", "read_uncommitted"]),
    );
    if !dice.one_in(3) {
        let (at, verb) = (dice.between(1_000, 25_000), dice.of(&["crash", "pause"]));
        let _ = writeln!(text, "at {at}ms {verb} producer x for {}ms", dice.between(100, 20_000));
    }
    text
}

/// The same script with a full disk, slow recovery or throttles.
pub(crate) fn with_limits(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 14));
    let mut text = script(seed).replace("0.8.1\n", "2.3\n").replace("0.8.2\n", "2.5\n");
    let (broker, at) = (dice.between(1, 2), dice.between(1_000, 25_000));
    let (length, size) = (dice.between(100, 10_000), dice.between(1, 30));
    let disk = if text.starts_with("kafka 4") && dice.one_in(2) {
        text.push_str("cluster log.dirs=d1,d2 metadata.log.dir=meta\n");
        "log dir d1"
    } else {
        "disk"
    };
    let side = dice.of(&["leader", "follower"]);
    let lines = match dice.between(0, 3) {
        0 => format!("at {at}ms fill {disk} of broker {broker} for {length}ms"),
        1 => format!("cluster disk.size={size}kB\nat {at}ms free disk of broker {broker}"),
        2 => format!("cluster log.recovery.rate={size}kB/s\nat {at}ms crash broker {broker}"),
        _ => format!(
            "cluster {side}.replication.throttled.rate={size}0\nat {at}ms stop broker {broker}\n\
             at 0s set topic t {side}.replication.throttled.replicas=*"
        ),
    };
    format!("{text}{lines}\nat {}ms start broker {broker}\n", at + dice.between(100, 15_000))
}

/// Producers with keys, and at times a limit that their batches exceed.
pub(crate) fn with_keys(seed: u64) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 15));
    let text = script(seed).replace(" rate=", &format!(" keys={} rate=", dice.between(1, 40)));
    let (at, limit) = (dice.between(1_000, 20_000), dice.of(&[90, 500, 50_000]));
    format!(
        "{text}at {at}ms set topic t max.message.bytes={limit}\n\
         at {}ms unset topic t max.message.bytes\n",
        at + 3_000
    )
}

fn generate(seed: u64, fails: bool) -> String {
    let dice = &mut Dice(Rng::stream(seed, Purpose::Placement, 0));
    let release = dice.of(&RELEASES);
    let is_kraft = release >= "3.3";
    let has_voters = is_kraft && dice.one_in(2);
    let brokers = dice.between(2, 4);
    let mut text = format!("kafka {release}\nseed {}\nbrokers 1..{brokers}", seed + 1);
    if dice.one_in(2) {
        text.push_str(" replica.lag.time.max.ms=4s");
    }
    text.push_str(if has_voters { "\ncontrollers 101..103\n" } else { "\n" });
    let (partitions, factor) = (dice.of(&[1, 1, 2, 3]), dice.between(2, brokers.min(3)));
    let _ = write!(text, "topic t partitions={partitions} replication.factor={factor}");
    if release != "0.8.1" && dice.one_in(2) {
        text.push_str(" min.insync.replicas=2");
    }
    if release != "0.8.1" && dice.one_in(3) {
        let _ = write!(text, " unclean.leader.election.enable={}", dice.one_in(2));
    }
    for name in &["p", "q"][..dice.of(&[1, 1, 2])] {
        let (acks, rate) = (dice.of(&["all", "all", "all", "1", "1", "0"]), dice.between(1, 30));
        let _ = write!(text, "\nproducer {name} acks={acks} rate={rate}/s");
        if release >= "2.4" && dice.one_in(3) {
            text.push_str(" request.timeout.ms=3s delivery.timeout.ms=8s");
        }
    }
    text.push_str(if dice.one_in(2) { "\nconsumer c\n" } else { "\n" });
    if dice.one_in(5) {
        let _ = writeln!(text, "network latency={}", dice.of(&["20ms", "200ms"]));
    }
    let keeper = if is_kraft { "controller" } else { "zookeeper" };
    for _ in 0..if fails { dice.between(1, 5) } else { 0 } {
        let at = dice.between(1_000, 25_000);
        let _ = writeln!(text, "at {at}ms {}", failure(dice, brokers, keeper, has_voters));
    }
    let _ = writeln!(text, "run {}s", dice.between(26, 50));
    text
}

fn failure(dice: &mut Dice, brokers: u64, keeper: &str, has_voters: bool) -> String {
    let one = dice.between(1, brokers);
    let other = one % brokers + 1;
    let keeper = match has_voters && dice.one_in(2) {
        true => dice.of(&["controller 101", "controller 102", "controllers 101..102"]),
        false => keeper,
    };
    let arrow = dice.of(&["->", "<->"]);
    let failure = match dice.between(0, 15) {
        0..=2 => format!("crash broker {one}"),
        3 | 4 => format!("power-loss broker {one}"),
        5 => format!("power-loss brokers 1..{}", dice.between(2, brokers)),
        6 => format!("stop broker {one}"),
        7 | 8 => format!("pause broker {one}"),
        9 => format!("cut broker {one} {arrow} broker {other}"),
        10 => format!("cut broker {one} {arrow} {}", dice.of(&["all", keeper])),
        11 => format!("cut producer p {arrow} broker {one}"),
        12 => {
            format!("slow broker {one} {arrow} broker {other} latency={}ms", dice.between(50, 900))
        }
        13 => format!("slow disk of broker {one} latency={}ms", dice.between(20, 300)),
        _ => format!("{} {keeper}", dice.of(&["crash", "pause"])),
    };
    match dice.one_in(3) {
        true => failure,
        false => format!("{failure} for {}ms", dice.between(100, 20_000)),
    }
}
