//! Other ways to write the same, and the repairs of what can't be read.

use highwater_protocol::{Micros, Time};
use highwater_scenario::editor::complete;
use highwater_scenario::{Lang, Severity, compile, edit, format};
use highwater_sim::Run;
use highwater_sim::schedule::TimedAction;

const CLUSTER: &str = "brokers 1..3 broker.rack=a
topic orders replicas=[[1,2,3],[2,3,1]]
producer web rate=5/s
consumer audit group.id=billing process.time=10ms
consumer tail
";

fn actions(lines: &str) -> Vec<TimedAction> {
    let compiled = compile(&format!("{CLUSTER}{lines}\nrun 70s\n"));
    compiled.plan.unwrap_or_else(|| panic!("{lines}: {:?}", compiled.diagnostics)).schedule.actions
}

#[test]
fn spellings_compile_to_the_same_actions() {
    for (said, plain) in [
        ("at 5s crash broker 1 until 31s", "at 5s crash broker 1 for 26s"),
        ("at 1m1.5s crash broker 1 for 2min", "at 61500ms crash broker 1 for 120s"),
        ("at 1s set topic orders retention.ms=7d", "at 1s set topic orders retention.ms=168h"),
        ("at 1s crash brokers 1 and 3", "at 1s crash brokers 1,3"),
        ("at 1s crash brokers 1, 2, and 3", "at 1s crash brokers 1..3"),
        ("at 1s crash broker 1 and broker 3", "at 1s crash brokers 1,3"),
        ("at 1s roll all brokers", "at 1s roll brokers 1..3"),
        ("at 1s rolling restart of brokers 1..3", "at 1s roll brokers 1..3"),
        ("at 1s fill disk on broker 1", "at 1s fill disk of broker 1"),
        ("at 1s reassign orders/0 to [1,2]", "at 1s reassign orders/0 [1,2]"),
        ("at 1s elect preferred leaders", "at 1s elect preferred"),
        ("at 1s restart broker 2", "at 1s roll broker 2"),
        ("at 1s restart broker 2 for 5s", "at 1s stop broker 2 for 5s"),
        ("at 1s restart consumer audit", "at 1s stop consumer audit for 0s"),
        ("at 1s restart producer web", "at 1s crash producer web for 0s"),
        ("at 1s reassign orders-1 [1,2]", "at 1s reassign orders/1 [1,2]"),
        ("at 1s elect preferred orders-1", "at 1s elect preferred orders/1"),
        ("at 1s slow consumer audit by 10", "at 1s slow consumer audit process.time=100ms"),
        ("at 5s produce web 1 every 10s until 25s", "at 5s produce web 1\nat 15s produce web 1"),
        (
            "at 10s pause broker 3 until 12s every 30s",
            "at 10s pause broker 3 for 2s\nat 40s pause broker 3 for 2s",
        ),
        ("at 9s pause broker 3 every 1m for 2s", "at 9s pause broker 3 for 2s every 1m"),
    ] {
        assert_eq!(actions(said), actions(plain), "{said}");
        assert_eq!(actions(&format(said)), actions(plain), "{said}");
    }
}

#[test]
fn a_topic_keeps_a_name_that_looks_like_a_partition() {
    let lines = "topic orders-1 replicas=[3]\nat 1s elect preferred orders-1";
    let text = format!("{}{lines}", CLUSTER.lines().take(2).collect::<Vec<_>>().join("\n") + "\n");
    let schedule = compile(&text).plan.expect("it is valid").schedule;
    let said = highwater_scenario::Names::new(&schedule).action(&schedule.actions[0].action);
    assert_eq!(said, "elect preferred orders-1");
}

#[test]
fn partitions_that_share_a_list_take_turns_as_leaders() {
    let topics = |line: &str| compile(line).plan.expect("it is valid").schedule.topics;
    assert_eq!(
        topics("topic t partitions=3 replicas=[3,1]"),
        topics("topic t replicas=[[3,1],[1,3],[3,1]]")
    );
}

#[test]
fn without_a_run_line_a_repeated_line_has_three_rounds() {
    let plan = compile(&format!("{CLUSTER}at 5s pause broker 3 for 12s every 30s")).plan.unwrap();
    assert_eq!((plan.schedule.actions.len(), plan.schedule.end), (6, Time(87_000_000)));
}

#[test]
fn a_slow_consumer_stays_slow_after_a_restart_and_then_catches_up() {
    let text = "topic t replicas=[1]\nproducer p rate=10/s
consumer c group.id=g auto.offset.reset=earliest
at 10s slow consumer c process.time=200ms until 40s\nat 15s restart consumer c\nrun 60s
expect processed >= 95 at 10s\nexpect processed < 260 at 39s\nexpect processed >= 440 at 45s";
    let plan = compile(text).plan.expect("it is valid");
    let mut run = Run::new(plan.schedule);
    run.finish();
    let checked = highwater_scenario::expect::check(&plan.expectations, &run);
    assert!(checked.len() == 3 && checked.iter().all(|it| it.holds), "{checked:?}");
}

#[test]
fn a_hand_on_the_time_axis_keeps_until_and_every() {
    let (line, seconds) =
        ("at 5s pause broker 3 until 17s every 30s until 2m # why\n", Micros::from_secs);
    for (changed, expected) in [
        (
            edit::set_time(line, 1, Time(20_000_000)),
            "at 20s pause broker 3 until 32s every 30s until 2m",
        ),
        (
            edit::set_length(line, 1, Some(seconds(2))),
            "at 5s pause broker 3 until 7s every 30s until 2m",
        ),
        (edit::set_length(line, 1, None), "at 5s pause broker 3 every 30s until 2m"),
        (
            edit::set_every(line, 1, Some(seconds(20))),
            "at 5s pause broker 3 until 17s every 20s until 2m",
        ),
        (edit::set_every(line, 1, None), "at 5s pause broker 3 until 17s"),
    ] {
        assert_eq!(changed, format!("{expected} # why\n"));
    }
    let repeated = edit::set_every("at 5s crash broker 1 for 2s", 1, Some(seconds(20)));
    assert_eq!(repeated, "at 5s crash broker 1 for 2s every 20s");
}

#[test]
fn a_repair_writes_what_was_meant() {
    for (written, meant) in [
        ("crash broker 1", "at 2s crash broker 1"),
        ("crash broker 1 at 5s", "at 5s crash broker 1"),
        ("after 5s crash broker 1", "at 5s crash broker 1"),
        ("at 5 crash broker 1", "at 5s crash broker 1"),
        ("at 2 minutes crash broker 1", "at 2m crash broker 1"),
        ("at 5s kill broker 1", "at 5s crash broker 1"),
        ("at 5s fail broker 1", "at 5s crash broker 1"),
        ("at 5s crsh broker 1", "at 5s crash broker 1"),
        ("at 5s broker 1 crashes for 2s", "at 5s crash broker 1 for 2s"),
        ("at 5s isolate broker 1 for 9s", "at 5s cut broker 1 <-> all for 9s"),
        ("at 5s cut broker 1 for 9s", "at 5s cut broker 1 <-> all for 9s"),
        ("at 5s cut broker 1 from broker 2", "at 5s cut broker 1 <-> broker 2"),
        ("at 5s slow broker 1", "at 5s slow broker 1 by 100"),
        ("at 5s slow disk of broker 1 for 2s", "at 5s slow disk of broker 1 latency=200ms for 2s"),
        ("at 5s slow consumer audit for 2s", "at 5s slow consumer audit process.time=500ms for 2s"),
        ("at 5s slow consumer audit latency=1s", "at 5s slow consumer audit process.time=1s"),
        ("at 5s crash leader", "at 5s crash leader of orders/0"),
        ("at 5s crash leader of orders", "at 5s crash leader of orders/0"),
        ("at 5s crash coordinator", "at 5s crash coordinator of group billing"),
        ("at 5s crash coordinator of billing", "at 5s crash coordinator of group billing"),
        ("at 5s crash brokers 1-2", "at 5s crash brokers 1..2"),
        ("at 5s crash broker1", "at 5s crash broker 1"),
        ("at 5s crash zone a", "at 5s crash rack a"),
        ("at 5s consume audit off", "at 5s stop consumer audit"),
        ("at 5s stop audit", "at 5s stop consumer audit"),
        ("at 5s power off broker 1 for 2s", "at 5s power-loss broker 1 for 2s"),
        ("at 5s set web rate=4/s for 2s", "at 5s rate web 4/s for 2s"),
        ("at 5s web sends 4 messages", "at 5s produce web 4"),
        ("at 5s set min.insync.replicas=2", "at 5s set cluster min.insync.replicas=2"),
        (
            "at 5s reassign orders/0 [1] throttle=10KB/s",
            "at 5s reassign orders/0 [1] throttle=10kB/s",
        ),
        ("group late topic=orders", "consumer late group.id=late topic=orders"),
        ("num.partitions=2", "cluster num.partitions=2"),
        ("at 5s rate web 4", "at 5s rate web 4/s"),
        ("at 5s alter topic orders retention.ms=1s", "at 5s set topic orders retention.ms=1s"),
        ("at 5s add consumer late topic=orders", "consumer late topic=orders from 5s"),
        ("at 5s wipe broker 1", "at 5s crash broker 1\nat 5s wipe broker 1"),
        ("at 0s produce web 1 every 1ms until 5s", "at 0s produce web 1 every 5ms until 5s"),
        ("producer other acks all rate=1/s", "producer other acks=all rate=1/s"),
        ("producer other # idle", "producer other rate=50/s # idle"),
    ] {
        assert_eq!(repaired(&format!("{CLUSTER}{written}\n")), format!("{CLUSTER}{meant}\n"));
    }
}

#[test]
fn a_repair_may_change_another_line() {
    for (written, meant) in [
        ("topic t replication=3", "topic t replication.factor=3"),
        ("topic t replicas=3", "topic t replication.factor=3"),
        (
            "brokers 1..2\ntopic t replication.factor=3",
            "brokers 1..3\ntopic t replication.factor=3",
        ),
        (
            "brokers 1..3 broker.session.timeout.ms=3s\ntopic t",
            "cluster broker.session.timeout.ms=3s\nbrokers 1..3\ntopic t",
        ),
        ("topic t acks=1\nproducer p rate=1/s", "topic t\nproducer p rate=1/s acks=1"),
        (
            "topic t\nconsumer c\nat 1s slow consumer c process.time=1s",
            "topic t\nconsumer c group.id=c\nat 1s slow consumer c process.time=1s",
        ),
        ("topic t\nat 20s crash broker 1\nrun 9s", "topic t\nat 20s crash broker 1\nrun 50s"),
    ] {
        assert_eq!(repaired(written), meant);
    }
}

/// The text after a click on its first problem, which must leave no error.
fn repaired(text: &str) -> String {
    let compiled = compile(text);
    let mut problems = compiled.diagnostics.iter();
    let found = problems.find(|it| it.code() != "W0512").unwrap_or_else(|| panic!("{text}"));
    assert!(found.help(Lang::En).is_some(), "{found}");
    let new = edit::repaired(text, &compiled.script, found).unwrap_or_else(|| panic!("{found}"));
    assert!(compile(&new).diagnostics.iter().all(|it| it.severity() != Severity::Error), "{new}");
    new
}

#[test]
fn no_verb_is_suggested_only_because_it_looks_alike() {
    for action in [
        "add broker 4",
        "start broker 4",
        "add 4 consumers to billing",
        "remove broker 3",
        "upgrade broker 1",
        "reset offsets of group billing",
        "drop packets",
        "resize topic orders",
        "restore backup",
        "alter broker 1",
    ] {
        let text = format!("{CLUSTER}at 5s {action}\n");
        let found = compile(&text).diagnostics.pop().expect("it is an error");
        let verb = found.problem.suggestion().unwrap_or_default();
        assert!(
            !["grow", "after", "resume", "restart", "delete", "create"].contains(&verb),
            "{found}"
        );
        assert!(found.help(Lang::En).is_some(), "{found}");
    }
}

/// Goal: the editor leads to no dead end. Method: follows each offer to some depth, then the first.
#[test]
fn each_offer_has_help_and_leads_to_a_line_that_can_be_read() {
    let mut open = vec![(String::new(), 0)];
    let mut ended = 0;
    while let Some((line, depth)) = open.pop() {
        let text = format!("{CLUSTER}broker 3 log.dirs=d1\n{line}");
        let is_whole = highwater_scenario::parse(&line).1.is_empty() && !line.ends_with('=');
        let offers = complete(&text, text.len(), Lang::En);
        assert!(is_whole || !offers.is_empty(), "`{line}` is a dead end");
        assert!(depth < 16, "`{line}` doesn't end");
        ended += usize::from(is_whole && depth > 0);
        let mut kinds = Vec::new();
        for offer in offers {
            assert!(!offer.detail.is_empty(), "`{line}`: {}", offer.label);
            let is_new = !kinds.contains(&offer.detail) && (depth < 5 || kinds.is_empty());
            let is_wanted = !is_whole || depth == 0 || !line.contains('=') && depth < 5;
            if is_new && is_wanted {
                let space = if offer.insert.ends_with('=') { "" } else { " " };
                open.push((format!("{line}{}{space}", offer.insert), depth + 1));
            }
            kinds.push(offer.detail);
        }
    }
    assert!(ended > 500, "{ended} lines");
}

#[test]
fn a_name_that_is_being_invented_has_no_completion() {
    let cluster = format!("{CLUSTER}consumer old group.id=billing\nbroker 3 broker.rack=east\n");
    for start in [
        "topic ",
        "at 5s create topic ",
        "producer ",
        "consumer ",
        "program ",
        "consumer new group.id=",
        "consumer new group.instance.id=",
        "consumer new client.rack=",
        "producer new transactional.id=",
        "broker 2 broker.rack=",
        "broker 2 log.dirs=",
        "broker 2 metadata.log.dir=",
    ] {
        let text = format!("{cluster}{start}");
        let samples = complete(&text, text.len(), Lang::En);
        assert!(!samples.is_empty(), "`{start}` has a sample");
        assert_eq!(complete(&format!("{text}mine"), text.len(), Lang::En), [], "{start}|mine");
        for sample in samples {
            let text = format!("{text}{}", &sample.insert[..1]);
            assert_eq!(complete(&text, text.len(), Lang::En), [], "{start}{}", sample.insert);
        }
    }
    let text = format!("{cluster}at 5s crash consumer o");
    assert_eq!(complete(&text, text.len(), Lang::En)[0].insert, "old");
}
