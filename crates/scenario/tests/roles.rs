//! An action on a role is that action on the broker that has the role when it is due.

use highwater_protocol::{NodeId, Time};
use highwater_scenario::{Names, compile};
use highwater_sim::run::checkpoints::Checkpoints;
use highwater_sim::{Run, Schedule};

const CLUSTER: &str = "brokers 1..3 log.dirs=d1,d2
topic orders replicas=[2,3,1]
producer web rate=5/s
consumer audit group.id=billing
run 60s
";

fn schedule(lines: &str) -> Schedule {
    let compiled = compile(&format!("{CLUSTER}{lines}\n"));
    compiled.plan.unwrap_or_else(|| panic!("{lines}: {:?}", compiled.diagnostics)).schedule
}

fn finished(schedule: Schedule) -> Run {
    let mut run = Run::new(schedule);
    run.finish();
    run
}

fn done(run: &Run) -> Vec<String> {
    let names = Names::new(run.schedule());
    run.schedule().actions.iter().map(|timed| names.action(&timed.action)).collect()
}

#[test]
fn a_role_stands_wherever_one_broker_can() {
    for line in [
        "crash @ for 20s",
        "power-loss @ for 20s",
        "stop @ until 30s",
        "pause @ for 20s",
        "restart @",
        "roll @",
        "slow @ by 100 for 20s",
        "slow disk of @ latency=1s for 20s",
        "fail log dir d2 of @ for 20s",
        "fill disk of @ for 20s",
        "cut @ <-> all for 20s",
        "slow producer web -> @ latency=1s for 20s",
        "set @ leader.replication.throttled.rate=1MB/s",
        "crash @\nat 20s wipe @\nat 21s start @",
        "crash @\nat 20s truncate orders/0 to 3 on @\nat 21s start @",
        "cut @ <-> all\nat 30s heal @ <-> all",
    ] {
        let run = |who| finished(schedule(&format!("at 5s {}", line.replace('@', who))));
        let (by_role, by_id) = (run("leader of orders/0"), run("broker 2"));
        assert_eq!(done(&by_role), done(&by_id), "{line}");
        assert_eq!(by_role.trace().hash, by_id.trace().hash, "{line}");
    }
}

#[test]
fn each_round_finds_the_leader_of_its_time() {
    let run = finished(schedule("at 5s crash leader of orders-0 for 25s every 20s until 40s"));
    assert_eq!(
        done(&run),
        ["crash broker 2", "crash broker 3", "start broker 2", "start broker 3"]
    );
}

#[test]
fn the_coordinator_is_the_leader_of_its_groups_partition() {
    let run = |who| done(&finished(schedule(&format!("at 5s crash {who} for 20s every 30s"))));
    let crashes = run("coordinator of group billing");
    assert_eq!(crashes, run("leader of __consumer_offsets"));
    assert_ne!(crashes[0], crashes[2]);
}

#[test]
fn a_role_that_nobody_has_changes_nothing() {
    let lines = "at 2s crash all brokers\nat 30s cut leader of orders/0 <-> all for 5s";
    let run = finished(schedule(lines));
    assert!(run.vacant_role(3).is_some());
    assert_eq!(done(&run)[3], "cut leader of orders/0 <-> all");
    assert_eq!(run.repairs().len(), 3, "no link is cut");
}

#[test]
fn a_runs_own_schedule_keeps_its_roles() {
    let written = schedule("at 5s crash broker 2\nat 20s crash leader of orders/0");
    let run = finished(written.clone());
    assert_eq!(run.schedule().actions[1].action.node(), Some(NodeId(3)));
    let mut other = run.schedule().as_written().into_owned();
    assert_eq!(other, written);
    other.actions.remove(0);
    assert_eq!(done(&finished(other)), ["crash broker 2"]);
}

#[test]
fn checkpoints_and_replays_find_the_same_brokers() {
    let lines = "at 0s pause leader of orders/0 for 1s\nat 5s crash leader of orders/0 for 30s";
    let changed = schedule(&format!("{lines}\nat 25s crash leader of orders/0"));
    let (mut first, mut checkpoints) = (Run::new(schedule(lines)), Checkpoints::default());
    first.advance_to(Time(20_000_000), u32::MAX);
    checkpoints.keep(&first);
    let mut resumed = checkpoints.resume(&changed, Time::NEVER).expect("they share their past");
    assert_eq!(resumed.view_at(Time(19_000_000)), first.view_at(Time(19_000_000)));
    resumed.finish();
    let fresh = finished(changed);
    assert_eq!(resumed.trace().hash, fresh.trace().hash);
    assert_eq!(resumed.view_at(Time(40_000_000)), fresh.view_at(Time(40_000_000)));
}

#[test]
fn a_follower_is_the_first_one_in_sync_at_that_time() {
    let lines = "at 1s crash follower of orders/0\nat 20s pause follower of orders for 5s";
    assert_eq!(
        done(&finished(schedule(lines))),
        ["crash broker 3", "pause broker 1", "resume broker 1"]
    );
}

const RACKS: &str = "broker 1 broker.rack=a\nbrokers 2..3 broker.rack=of\n";

#[test]
fn the_layout_names_replicas_racks_and_other_brokers() {
    for (role, meant) in [
        ("replicas of orders/0", "brokers 1..3"),
        ("followers of orders/0", "brokers 1,3"),
        ("rack of leader of orders/0", "rack of"),
        ("rack of broker 1", "rack a"),
        ("rack without the follower of orders", "rack a"),
        ("broker other than leader of orders/0", "broker 1"),
        ("brokers other than follower of orders/0", "brokers 1,2"),
    ] {
        for action in ["power-loss @ for 5s", "roll @", "cut @ <-> producer web until 9s"] {
            let [by_role, by_name] = [role, meant].map(|it| action.replace('@', it));
            let line = format!("{RACKS}at 2s {by_role}");
            assert_eq!(schedule(&line), schedule(&format!("{RACKS}at 2s {by_name}")), "{by_role}");
            assert_eq!(schedule(&highwater_scenario::format(&line)), schedule(&line));
        }
    }
}

#[test]
fn the_layout_is_refused_where_it_can_have_changed_or_names_nothing() {
    let error = |lines: &str| {
        let compiled = compile(&format!("{CLUSTER}{lines}\n"));
        assert!(compiled.plan.is_none() && compiled.diagnostics.len() == 1, "{lines}");
        compiled.diagnostics[0].message(highwater_scenario::Lang::En)
    };
    for lines in [
        "at 1s crash broker 2\nat 20s crash brokers other than leader of orders/0",
        "at 1s crash broker other than leader of orders/0 for 1s every 20s",
        "at 1s crash broker 2\nat 20s crash followers of orders/0",
        "at 1s reassign orders/0 [1]\nat 20s crash replicas of orders/0",
    ] {
        assert!(error(lines).contains("goes by the start of the run"), "{lines}");
    }
    assert!(error("at 1s crash rack of broker 1").contains("names nothing in this cluster"));
    assert!(error("at 1s crash replicas of nothing/0").contains("names nothing in this cluster"));
    assert!(error("at 1s crash broker 9\nat 1s crash replicas of orders").contains('9'));
}
