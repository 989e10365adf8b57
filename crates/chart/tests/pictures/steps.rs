//! Steps from message to message, and the numbers in the cells.

use crate::Ran;
use crate::flow::flow;
use crate::run;
use highwater_chart::{Lang, Motion, Step};
use highwater_protocol::Time;
use highwater_scenario::presets;

fn walk(run: &Ran, from: Time, forwards: bool, most: usize) -> Vec<Step> {
    let flow = flow(run, Lang::En);
    std::iter::successors(Some(Step::start(from, None)), |step| flow.step(run, step, forwards))
        .skip(1)
        .take(most)
        .collect()
}

fn example(id: &str) -> Ran {
    run(crate::fitted::fast(id))
}

fn picture(run: &Ran, time: Time) -> String {
    flow(run, Lang::En).picture(run, time, (920, 280), &Motion::Paused, false)
}

#[test]
fn one_record_has_the_same_steps_forwards_and_back() {
    let run = run("topic t replicas=[1,2]\nproducer web\nconsumer c from 9s\nat 4s produce web 1");
    let steps = walk(&run, Time::ZERO, true, 99);
    assert_eq!(
        Vec::from_iter(steps.iter().map(|step| &step.text)),
        [
            "Producer web sends record 0 to broker 1.",
            "Broker 1 appends record 0 to its log.",
            "Broker 2 fetches record 0 from broker 1.",
            "Broker 2 fetches again, which tells broker 1 that it has record 0.",
            "The high watermark moves to 1, which commits record 0.",
            "Broker 1 acknowledges record 0.",
            "Consumer c reads record 0 from broker 1.",
        ]
    );
    assert!(walk(&run, run.now(), false, 99).iter().rev().eq(&steps));
}

#[test]
fn among_many_records_the_steps_stay_with_one() {
    let steps = walk(&example("crash-the-leader"), Time(4_000_000), true, 9);
    let is_same = steps.iter().map(|step| step.text.contains("record 3,996 "));
    assert!(is_same.eq([true; 8].into_iter().chain([false])), "{steps:#?}");
}

#[test]
fn steps_go_one_way_around_the_last_action_of_every_example() {
    for preset in presets::all() {
        let run = run(preset.script());
        let time = run.history().actions.last().map_or(Time::ZERO, |action| action.0);
        let mut steps = walk(&run, time, false, 6);
        steps.reverse();
        steps.extend(walk(&run, time, true, 12));
        assert!(!steps.is_empty() && steps.is_sorted_by_key(|step| step.time), "{}", preset.id);
        assert!(
            steps.windows(2).all(|pair| pair[0] != pair[1] && !pair[1].text.is_empty()),
            "{steps:#?}"
        );
    }
}

#[test]
fn duplicates_and_records_out_of_order_stand_out() {
    for (id, mark) in [("retries-duplicate", "duplicate"), ("retries-reorder", "out of order")] {
        let run = example(id);
        let ledger = run.ledger();
        let odd = ledger.producers.iter().flat_map(|own| &own.runs).filter_map(|own| {
            own.copies.first().map(|copy| copy.place).or(own.place.filter(|_| own.out_of_order))
        });
        let time = odd.map(|place| place.appended.unwrap().0).min().unwrap();
        let [before, after] = [Time(time.0 - 1), time].map(|time| picture(&run, time));
        assert!(
            !before.contains(">#")
                && after.contains(">#")
                && after.contains("f-alert")
                && after.contains(mark),
            "{after}"
        );
    }
}

#[test]
fn records_of_an_earlier_leader_can_have_one_copy_too() {
    let svg = picture(&example("removed-replica"), Time(9_900_000));
    assert!(
        svg.contains("8 acknowledged, only here") && svg.contains("may still be elected"),
        "{svg}"
    );
}

#[test]
fn the_picture_names_the_deciding_state() {
    for (id, millis, words) in [
        ("exactly-once", 15_000, "old session of a ends"),
        ("retries-reorder", 9_000, "1 was written after 6"),
        ("coordinator-down", 20_000, "only on broker 3"),
        ("lagging-follower", 11_000, "replica.lag.time.max.ms=5s"),
        ("retries-duplicate", 9_000, "not idempotent"),
        ("high-watermark-after-election", 5_300, "fell to 6"),
    ] {
        assert!(picture(&example(id), Time(millis * 1_000)).contains(words), "{id}");
    }
    let run = run("topic t replicas=[1,2]\nproducer p rate=1000/s\nat 1.35s crash broker 1");
    let svg = picture(&run, Time(1_360_000));
    assert!(svg.contains("At 1.35 s") && svg.contains("no writes for") && !svg.contains("100 ms"));
}

#[test]
fn a_running_broker_is_not_said_to_start() {
    let run = run("topic t replicas=[1,2]\nat 1s crash broker 2\nat 2s start brokers 1..2");
    assert!(picture(&run, Time(2_000_000)).contains("At 2 s: broker 2 started"));
}

#[test]
fn steps_show_the_question_and_the_answer_before_a_truncation() {
    let faults = "at 5s cut broker 1 <-> broker 2 for 2s\nat 6s crash broker 1 for 20s\nrun 40s";
    for (release, rate, link) in [("4.3", 2, 1), ("4.3", 500, 1), ("4.3", 2, 450), ("2.5", 2, 1)] {
        let run = run(&format!(
            "kafka {release}\ntopic t replicas=[1,2]\nproducer web acks=1 rate={rate}/s\n\
             link broker 1 <-> broker 2 latency={link}ms\n{faults}"
        ));
        let (time, end, _) = run.history().partitions[0].replicas[0].truncations[0];
        let before = Time(time.0 - 3_000 * link);
        let mut steps = walk(&run, before, true, 99);
        steps.retain(|step| step.text.contains("poch") && step.time <= time);
        let [question, answer] = &steps[..] else { panic!("{release} {rate}: {steps:#?}") };
        assert!(
            question.text.starts_with("Broker 1 asks broker 2: “My last record is from epoch 0.")
        );
        let end = highwater_words::count(end);
        assert!(answer.text.ends_with(&format!("“Epoch 0 ends before offset {end}.”")));
        assert!(picture(&run, question.time).contains("where does epoch 0 end?"));
        let drawn = picture(&run, answer.time);
        for text in [&*format!("epoch 0 ends before {end}"), ">leader, epoch ", ">epoch 0<"] {
            assert!(drawn.contains(text), "{release} {rate}: {text}");
        }
        assert!(!picture(&run, Time(5_500_000)).contains(">epoch"));
    }
}
