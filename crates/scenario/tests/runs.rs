//! A script means what it says.

use highwater_scenario::{compile, text};
use highwater_sim::Run;

/// The first record is sent at the start, so a run of whole seconds has one more.
#[test]
fn a_rate_is_the_rate_as_written() {
    for (rate, seconds) in [(3, 1), (7, 100), (7_500, 2), (60_000, 1), (80_000, 1), (99_999, 1)] {
        let set = format!("producer web acks=0 rate={rate}/s");
        let changed = format!("producer web acks=0\nat 0s rate web {rate}/s");
        for producer in [set, changed] {
            let script = format!("topic orders\n{producer}\nrun {seconds}s\n");
            let mut run = Run::new(compile(&script).plan.expect("it has no errors").schedule);
            run.finish();
            assert_eq!(run.outcome().producers[0].produced, rate * seconds + 1, "{script}");
        }
    }
}

#[test]
fn any_line_end_ends_a_comment() {
    let script = "# Title\ntopic orders\n\ncrush\nexpect leader of orders/0 = 2\n";
    let read = |text: &str| {
        let compiled = compile(text);
        (compiled.script.statements().count(), compiled.diagnostics[0].start)
    };
    for end in ["\r", "\r\n", "\r\r\n", "\u{85}", "\u{2028}"] {
        assert_eq!(read(&script.replace('\n', end)), read(script), "{end:?}");
        assert_eq!(text::normalize(&script.replace('\n', end)), script);
    }
}

#[test]
fn the_limit_of_actions_is_exact() {
    let script = |count| format!("topic orders\n{}", "at 1s crash broker 1\n".repeat(count));
    assert!(compile(&script(100_000)).diagnostics.is_empty());
    assert_eq!(compile(&script(100_001)).diagnostics[0].code(), "E0309");
}

/// Every snapshot copies the commands that are on their way, so they count as memory.
#[test]
fn commands_on_their_way_count_towards_the_limit_of_memory() {
    let script = format!("topic orders\nproducer web\n{}", "at 1s produce web 1\n".repeat(70_000));
    let mut run = Run::new(compile(&script).plan.expect("it has no errors").schedule);
    run.limit(u64::MAX, 50_000_000);
    run.finish();
    assert_eq!(run.cut_short(), Some(highwater_sim::Limit::Bytes(50_000_000)));
}

const ZONES: &str = "brokers 1..2 broker.rack=a\nbrokers 3..4 broker.rack=b\ncontrollers 101..103\n\
    controller 101 broker.rack=a\ncontrollers 102..103 broker.rack=b\n\
    topic orders replicas=[1,2]\nproducer web rate=10/s\nrun 30s\n";

fn finished(script: &str) -> Run {
    let mut run = Run::new(compile(script).plan.expect("it has no errors").schedule);
    run.finish();
    run
}

#[test]
fn a_rack_fails_as_its_nodes_do() {
    let hash = |faults: &str| finished(&format!("{ZONES}{faults}")).trace().hash;
    let nodes = "at 5s power-loss brokers 1..2\nat 5s power-loss controller 101\n";
    assert_eq!(hash("at 5s power-loss rack a\n"), hash(nodes));
    assert_ne!(hash("at 5s power-loss brokers 1..2\n"), hash(nodes));
}

/// The producer can't reach rack a. But broker 2 still copies what broker 1 got last.
#[test]
fn the_links_inside_an_isolated_rack_keep_working() {
    let copied = |cut: &str| {
        let slow = "at 4s slow broker 1 -> broker 2 latency=1s\n\
            at 4s slow broker 2 -> broker 1 latency=1s";
        let run = finished(&format!("{ZONES}{slow}\nat 5s cut {cut} <-> all\n"));
        let ends = run
            .view()
            .brokers
            .into_iter()
            .filter_map(|it| Some(it.replicas.first()?.log_end_offset));
        let ends: Vec<i64> = ends.collect();
        assert!(ends[0] <= 51, "nothing arrives after 5 s: {ends:?}");
        ends[0] == ends[1]
    };
    assert!(copied("rack a"));
    assert!(!copied("brokers 1..2"));
}

#[test]
fn changing_the_disk_of_a_running_broker_gets_a_warning() {
    let actions =
        ["wipe", "truncate t/0 to 0 on", "delete clean-shutdown file of", "replace log dir a of"];
    let others = [
        ("", true),
        ("at 1s crash broker 2", true),
        ("at 1s pause broker 1", true),
        ("at 1s crash broker 1 for 2s", true),
        ("at 1s stop broker 1 for 5s", true),
        ("at 9s crash broker 1", true),
        ("at 1s crash broker 1", false),
        ("at 1s stop broker 1 for 20s", false),
        ("at 1s power-loss brokers 1..2", false),
        ("at 1s fail log dir a of broker 1", false),
        ("at 1s crsh broker 1", false),
        ("cluster process.roles=broker,controller\nat 1s crash controller", false),
        ("cluster process.roles=broker,controller\nat 1s crash controller 1", false),
    ];
    for action in actions {
        for (other, is_running) in others {
            let script =
                format!("brokers 1..3 log.dirs=a\ntopic t\nat 9s {action} broker 1\n{other}\n");
            let is_warned = compile(&script).diagnostics.iter().any(|it| it.code() == "W0516");
            assert_eq!(is_warned, is_running, "{script}");
        }
    }
}
