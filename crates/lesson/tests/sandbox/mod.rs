//! The sandbox at the end of the article, and sandboxes that other authors write.

use highwater_lesson::sandbox::Sandbox;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::{Lang, compile, expect};
use highwater_sim::Run;

const ARTICLE: &str = include_str!("../../../../docs/learn/README.md");
const CLUSTER: &str = "topic orders replicas=[1,2,3]\nproducer web rate=1/s\n";

fn between<'a>(text: &'a str, start: &str, end: &str) -> &'a str {
    text.split_once(start).unwrap().1.split_once(end).unwrap().0
}

fn of_article() -> Sandbox {
    let script = between(ARTICLE, "```hw sandbox.hw\n", "```");
    let settings = between(ARTICLE, " sandbox=\"", "\"");
    Sandbox::new(script, settings, Time(3_500_000), Lang::En).unwrap()
}

fn own(goals: &str, settings: &str) -> Result<Sandbox, String> {
    Sandbox::new(&format!("{CLUSTER}{goals}"), settings, Time::ZERO, Lang::En)
}

/// Steps are `12s`, `acks=1`, or a row of a broker's menu and that broker, such as `Crash 2`.
fn play(sandbox: &mut Sandbox, steps: &str) {
    for step in steps.split(", ") {
        if let Some((key, value)) = step.split_once('=') {
            let index = sandbox.settings.iter().position(|it| it.key.starts_with(key)).unwrap();
            let value = sandbox.settings[index].values.iter().position(|it| it == value).unwrap();
            sandbox.choose(index, value).unwrap();
        } else if let Some((label, broker)) = step.rsplit_once(' ') {
            let broker = NodeId(broker.parse().unwrap());
            let fault = sandbox.faults(broker).into_iter().find(|it| it.label == label).unwrap();
            sandbox.cause(broker, &fault.action);
        } else {
            sandbox.advance(Micros::from_secs(step.trim_end_matches('s').parse().unwrap()));
        }
    }
}

fn done(sandbox: &Sandbox) -> Vec<usize> {
    (1..).zip(&sandbox.tasks).filter(|(_, task)| task.proof.is_some()).map(|it| it.0).collect()
}

/// Each hint, and other ways. The last task of each row is the one whose reason is given.
const WAYS: [(&str, &[usize], &str); 9] = [
    ("Crash 3, 15s", &[1], "last heard from broker 3 at 2.746 s"),
    ("Stop 3, 6s", &[1], "Broker 3 asked for a controlled shutdown"),
    ("Crash 3, Crash 2, 18s", &[2], "was [1], but acks=all needed 2 in-sync replicas"),
    ("min=3, Stop 3, 8s", &[2], "was [1, 2], but acks=all needed 3"),
    ("Crash 1, 15s", &[1, 3], "Elected: broker 2, the first eligible replica"),
    ("acks=1, 2s, Cut off 1, 3s, Crash 1, 25s", &[1, 4], "acks=1"),
    (
        "min=1, unclean=true, Crash 2, Crash 3, 14s, Crash 1, 2s, Start 2, 20s",
        &[1, 4, 5],
        "were lost. Topic orders allows unclean elections",
    ),
    (
        "Cut the power 1, Cut the power 2, Cut the power 3, 1s, Start 1, Start 2, Start 3, 40s",
        &[4, 5],
        "lost power before flushing",
    ),
    ("acks=1, Crash 2, Crash 3, 20s", &[1], "after 9 s without a heartbeat"),
];

#[test]
fn each_task_of_the_article_can_be_done_and_has_its_reason() {
    for (steps, tasks, reason) in WAYS {
        let mut sandbox = of_article();
        play(&mut sandbox, steps);
        assert_eq!(done(&sandbox), tasks, "{steps}");
        let proof = sandbox.tasks[tasks[tasks.len() - 1] - 1].proof.as_ref().unwrap();
        assert!(proof.reason.contains(reason), "{steps}: {}", proof.reason);
    }
}

#[test]
fn the_hint_for_a_loss_works_at_any_pace() {
    for between in 2..70 {
        let mut sandbox = of_article();
        play(&mut sandbox, &format!("acks=1, 2s, Cut off 1, {between}s"));
        sandbox.advance(Micros::from_millis(between * 130 % 1_000));
        play(&mut sandbox, "Crash 1, 20s");
        assert!(done(&sandbox).contains(&4), "{}", sandbox.script_so_far());
    }
}

#[test]
fn the_script_of_a_done_task_meets_its_goals() {
    let mut sandbox = of_article();
    play(&mut sandbox, WAYS[6].0);
    for proof in sandbox.tasks.iter().filter_map(|task| task.proof.as_ref()) {
        let plan = compile(&proof.script).plan.unwrap();
        let mut run = Run::new(plan.schedule);
        run.finish();
        let checked = expect::check(&plan.expectations, &run);
        assert!(!checked.is_empty() && checked.iter().all(|it| it.holds), "{}", proof.script);
        assert_eq!(run.now(), proof.end);
    }
}

#[test]
fn the_link_of_a_sandbox_gives_the_run_that_it_shows() {
    let mut sandbox = of_article();
    play(&mut sandbox, "2s, Cut off 1, 3s, min=1, 9s, Repair its links 1, Slow down 2, 7s");
    let mut run = Run::new(compile(&sandbox.script_so_far()).plan.unwrap().schedule);
    run.finish();
    assert_eq!((run.now(), run.trace().hash), (sandbox.run().now(), sandbox.run().trace().hash));
}

#[test]
fn no_task_is_done_by_waiting_or_by_safe_settings() {
    let mut sandbox = of_article();
    play(&mut sandbox, "60s, min=3, 10s, unclean=true, 10s, acks=1, 10s");
    assert_eq!(done(&sandbox), [0; 0]);
}

#[test]
fn a_slow_broker_keeps_its_session_and_its_place_in_the_isr() {
    let mut sandbox = of_article();
    play(&mut sandbox, "Slow down 3, 60s");
    assert_eq!(sandbox.run().partitions().next().unwrap().partition_epoch, 0);
}

#[test]
fn a_setting_of_the_topic_changes_at_once_and_one_of_the_producer_starts_again() {
    let mut sandbox = of_article();
    play(&mut sandbox, "Crash 3, 15s");
    assert_eq!(sandbox.choose(1, 2), Ok(None));
    assert!(sandbox.script_so_far().contains("set topic orders min.insync.replicas=3"));
    assert!(sandbox.choose(0, 0).unwrap().unwrap().contains("because acks can't change"));
    let script = sandbox.script_so_far();
    assert!(script.contains("acks=1") && script.contains("min.insync.replicas=3"), "{script}");
    assert!(!script.contains("crash"), "{script}");
    assert_eq!(done(&sandbox), [1]);
}

#[test]
fn a_sandbox_starts_again_before_it_grows_large() {
    let mut sandbox = of_article();
    let mut notices = 0;
    for _ in 0..40 {
        play(&mut sandbox, "Pause 3, 2s, Resume 3");
        notices += usize::from(sandbox.advance(Micros::from_secs(50)).is_some());
        assert!(sandbox.run().now() < Time(900_000_000) && sandbox.run().bytes() < 10_000_000);
    }
    assert_eq!(notices, 2);

    let mut untouched = of_article();
    assert_eq!(untouched.advance(Micros::from_secs(3_600)), None);
    assert_eq!(untouched.run().now(), Time(3_500_000));
}

#[test]
fn a_run_that_ends_early_starts_again() {
    let mut sandbox = own("run 9s before kafka 4.0\n", "").unwrap();
    sandbox.advance(Micros::from_secs(400));
    assert_eq!(sandbox.run().now(), Time::ZERO);
}

#[test]
fn a_busy_script_starts_again_at_the_limit_of_events() {
    let script = CLUSTER.replace("1/s", "2000/s linger.ms=0");
    let mut sandbox = Sandbox::new(&script, "", Time::ZERO, Lang::En).unwrap();
    play(&mut sandbox, "Crash 3");
    assert!(sandbox.advance(Micros::from_secs(250)).is_some());
}

#[test]
fn a_comment_names_a_task_and_a_goal_without_one_names_itself() {
    let goals = "# Lose one\n# Try acks=1.\n# Be quick.\nexpect lost > 0\nexpect lost < 9\n\n\
                 expect leader of orders/0 = 3\nexpect acks of web = 1\n";
    let tasks = own(goals, "").unwrap().tasks;
    assert_eq!(
        Vec::from_iter(tasks.iter().map(|task| (&*task.title, &*task.hint))),
        [
            ("Lose one", "Try acks=1. Be quick."),
            ("The leader of orders/0 is broker 3 when the run ends", ""),
            ("The setting acks of web is 1", ""),
        ]
    );
}

#[test]
fn an_author_is_told_what_does_not_fit() {
    for (goals, settings, said) in [
        ("", "web acks", "is no setting"),
        ("", "shop acks=1,all", "nothing called `shop`"),
        ("# Keep all\nexpect records lost = 0\n", "", "`Keep all` is reached before"),
    ] {
        let error = own(goals, settings).and_then(Sandbox::check).unwrap_err();
        assert!(error.contains(said), "{error}");
    }
    assert_eq!(own("expect records lost > 0\n", "web acks=1,all;").unwrap().check(), Ok(()));
}

#[test]
fn it_says_when_it_waits_for_the_check_for_unclean_elections() {
    let mut sandbox = of_article();
    play(&mut sandbox, "min=1, Crash 2, Crash 3, 15s, Crash 1, 15s, Start 2, 15s");
    assert_eq!(sandbox.long_wait(), None);
    play(&mut sandbox, "unclean=true, 2s");
    assert!(sandbox.long_wait().unwrap().contains("unclean elections only every"));
    // As the sentence says.
    play(&mut sandbox, "Crash 2, 1s, Start 2, 15s");
    assert_eq!((sandbox.long_wait(), done(&sandbox).contains(&5)), (None, true));
    sandbox.forget_tasks();
    assert_eq!(done(&sandbox), [0; 0]);
}
