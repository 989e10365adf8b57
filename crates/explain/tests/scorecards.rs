//! What each client saw, and that asking about it changes nothing.

use crate::common::finished;
use highwater_explain::contrast::Contrast;
use highwater_explain::{Diagnosed, Verdict};
use highwater_scenario::{Lang, presets};
use highwater_sim::ledger::STEPS_MAX;
use highwater_sim::ledger::harms::{Kind, Owner};

const ORDERS: &str = "brokers 1..3\ntopic orders replicas=[1,2,3]\n";

fn kinds(script: &str) -> Vec<Kind> {
    finished(script).assessment.harms().stated().map(|harm| harm.kind).collect()
}

#[test]
fn a_short_stop_hides_no_long_slowdown() {
    let script = format!(
        "{ORDERS}producer web acks=all rate=50/s\nat 5s pause broker 2 for 2s
at 10s slow broker 1 <-> broker 2 latency=200ms\nrun 60s"
    );
    assert_eq!(kinds(&script), [Kind::Slow, Kind::Writes]);
    let line = finished(&script).assessment.first_line(Lang::En);
    assert!(line.starts_with("Writes were slow for the last 50 s"), "{line}");
}

#[test]
fn a_wait_below_ten_times_the_usual_one_is_no_harm() {
    let script = format!(
        "{ORDERS}link broker 1 <-> brokers 2..3 latency=400ms\nproducer web acks=all rate=1/s
at 10s slow broker 1 <-> broker 2 latency=550ms\nrun 40s"
    );
    assert!(finished(&script).ledger.producers[0].late() > 0);
    assert_eq!(kinds(&script), []);
}

#[test]
fn a_series_of_short_stops_is_slowness_on_slow_links_too() {
    let script = format!(
        "{ORDERS}link broker 1 <-> brokers 2..3 latency=300ms\nproducer web acks=all rate=1/s
at 10s slow broker 1 <-> broker 2 latency=700ms\nrun 40s"
    );
    assert_eq!(kinds(&script), [Kind::Slow]);
}

fn sentences(script: &str) -> String {
    Verdict::new(&Diagnosed::new(&finished(script)), Lang::En).lines().join("\n")
}

#[test]
fn writes_that_never_resume_hide_no_outage_of_another_producer() {
    let lines = sentences(
        "brokers 1..3\ntopic a replicas=[1]\ntopic b replicas=[2]
producer web topic=a rate=5/s\nproducer till topic=b rate=5/s
at 5s crash broker 1\nat 10s pause broker 2 for 4s\nrun 40s",
    );
    assert!(lines.contains("No write of web has succeeded since 5 s"), "{lines}");
    assert!(lines.contains("till stopped for 4 s"), "{lines}");
}

#[test]
fn a_stop_just_before_the_end_goes_after_a_far_longer_one() {
    let analysis = finished(
        "brokers 1\ntopic a replicas=[1]\nproducer web rate=5/s
at 5s pause broker 1 for 28s\nat 58s pause broker 1\nrun 60s",
    );
    let line = analysis.assessment.first_line(Lang::En);
    assert!(line.starts_with("Writes stopped twice, for 30 s"), "{line}");
}

#[test]
fn the_longest_wait_includes_the_outage_that_it_met() {
    let analysis = finished(&format!(
        "{ORDERS}producer web rate=4/s\nconsumer a group.id=g process.time=500ms
at 20s pause consumer a for 8s\nrun 60s"
    ));
    let card = analysis.assessment.scorecards().get(Owner::Group, 0).unwrap();
    let longest = card.end_to_end.highest();
    assert!(longest.abs_diff(card.slow.delay.longest.0) < 50_000, "{longest} {:?}", card.slow);
}

#[test]
fn each_partition_has_its_own_usual_wait() {
    let script = "brokers 1..4\ntopic orders replicas=[[1,2],[3,4],[4,3]]
link broker 1 <-> broker 2 latency=500ms\nproducer web acks=all rate=6/s keys=30\nrun 30s";
    assert!(finished(script).ledger.producers[0].late() > 0);
    assert_eq!(kinds(script), []);
}

#[test]
fn a_consumer_without_a_group_can_fall_behind() {
    let script = format!(
        "{ORDERS}producer web acks=1 rate=20/s\nconsumer audit
at 10s slow broker 1 <-> broker 2 latency=450ms\nrun 40s"
    );
    assert_eq!(kinds(&script), [Kind::Lagging]);
}

#[test]
fn a_long_run_has_no_larger_scorecards_and_keeps_its_spikes() {
    for seconds in [30, 7_200] {
        let analysis = finished(&format!(
            "{ORDERS}producer web acks=all rate=10/s\nconsumer audit
at 10s pause broker 2 for 3s\nat 20s pause consumer audit\nrun {seconds}s"
        ));
        let cards = analysis.assessment.scorecards();
        let [web, audit] = [Owner::Producer, Owner::Consumer].map(|it| cards.get(it, 0).unwrap());
        let latencies = &analysis.ledger.producers[0].latencies;
        for timeline in [latencies, &audit.end_to_end] {
            assert_eq!(timeline.points().count() as u64, STEPS_MAX.min(seconds));
        }
        let spike = latencies.points().find(|it| it.1 == Some(web.latency.max.0 as i64));
        assert_eq!(spike.unwrap().0.0, 10_000_000);
        let read = analysis.run.history().consumers[0].read.last().unwrap() as u64;
        assert_eq!(audit.unread, web.sent.acknowledged - read);
    }
}

#[test]
fn consumers_gain_nothing_because_writes_stop() {
    let script = |acks: &str| {
        format!(
            "{ORDERS}producer web acks={acks} rate=10/s\nconsumer audit
at 5s pause broker 2 for 6s\nat 15s crash broker 1\nrun 40s"
        )
    };
    let contrast = Contrast::new(&finished(&script("1")), &finished(&script("all")));
    let rows = contrast.results(Lang::En);
    assert!(rows.iter().all(|row| row.name != "no reads"), "{rows:?}");
    assert!(rows.iter().any(|row| row.name == "longest delay to consumers"), "{rows:?}");
}

#[test]
fn no_result_depends_on_the_order_of_questions() {
    for preset in presets::all() {
        let [one, other] = [(); 2].map(|()| Diagnosed::new(&finished(preset.script())));
        let lines = Verdict::new(&one, Lang::En).lines();
        let forwards = Vec::from_iter(one.why().subjects().iter().map(|it| one.why().explain(it)));
        let subjects = other.why().subjects().iter().rev();
        let mut backwards = Vec::from_iter(subjects.map(|it| other.why().explain(it)));
        backwards.reverse();
        assert!(forwards == backwards, "{}", preset.id);
        assert_eq!(Verdict::new(&other, Lang::En).lines(), lines, "{}", preset.id);
    }
}

#[test]
fn each_harm_that_a_client_can_see_has_its_words() {
    use highwater_explain::causes::Kind;
    for kind in Kind::ALL.iter().filter(|kind| !matches!(kind, Kind::Unfinished | Kind::Leaderless))
    {
        assert_ne!(highwater_words::by_kind::saw(Lang::En, kind.name(), "2"), "", "{kind:?}");
    }
}

#[test]
fn the_reason_is_the_rule_that_took_most_time_whichever_brokers_it_was_about() {
    // Broker 3 is waited for longer than any one restart, but not as long as both.
    let script = "brokers 1..3\ntopic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=2/s\nseed 3\nat 11.331s crash broker 3 for 75s
at 26.331s roll brokers 1..2 wait=15s\nrun 120s";
    let diagnosed = Diagnosed::new(&finished(script));
    let reason = Verdict::new(&diagnosed, Lang::En).story().reason.clone();
    assert!(reason.contains("min.insync.replicas"), "{reason}");
}
