//! The picture draws its ideas: the band, the line, states as colours, folds, fetches and pointers.

use crate::Ran;
use crate::examples::{boxes, labels};
use crate::fitted::{fast, hard_case};
use crate::flow::values;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::{ClusterPicture, Lang, Motion, Pace, Rect, RenderedCluster, first_partition};
use highwater_protocol::{NodeId, Time};

const SIZE: (u32, u32) = (902, 265);
const SLOW: &str = "brokers 1..3\nlink broker 1 <-> brokers 2..3 latency=500ms\n\
    topic orders replicas=[1,2,3]\nproducer web acks=1 rate=2/s\nat 5.2s crash broker 1\nrun 20s";

fn on_arrival(run: &Ran) -> ClusterPicture {
    let shown = Focus {
        partition: first_partition(run.history()),
        is_whole: ClusterPicture::has_overview(run),
    };
    ClusterPicture::new(&run.analysis, shown, Lang::En).unwrap().with_controls(true)
}

fn scene(script: &str, millis: u64) -> RenderedCluster {
    let run = run(script);
    on_arrival(&run).render(&run, Time(millis * 1_000), SIZE, &Motion::Paused, false)
}

/// What the cells of a colour read, row by row.
fn cells(scene: &RenderedCluster, colour: &str) -> String {
    let all = boxes(&scene.svg, &format!("f-solid f-{colour}\""));
    let inside = labels(&scene.svg)
        .into_iter()
        .filter(|own| all.iter().any(|it| it.height == 29.0 && it.contains(&own.1)));
    Vec::from_iter(inside.map(|own| own.0)).join(" ")
}

#[track_caller]
fn assert_says(scene: &RenderedCluster, wanted: &[&str]) {
    let all = Vec::from_iter(labels(&scene.svg).into_iter().map(|own| own.0));
    assert!(wanted.iter().all(|text| all.iter().any(|own| own == text)), "{wanted:?} in {all:?}");
}

fn place(scene: &RenderedCluster, mark: &str) -> Rect {
    scene.targets.iter().find(|own| own.mark == mark).expect(mark).rect
}

#[test]
fn a_record_has_the_colour_of_its_state() {
    let before = scene(SLOW, 5_100);
    assert_eq!([cells(&before, "alert"), cells(&before, "pale")], ["9 10", "7 8 7 8 7 8"]);
    assert_says(&before, &["2 acknowledged, only here", "committed (high watermark) 7"]);
    let after = scene(SLOW, 13_600);
    assert_eq!([cells(&after, "bad"), cells(&after, "grey")], ["9 10", "0–2 3 4 5 6 7 8"]);
    assert_says(&after, &["epoch 0", "2 lost", "Start", "elected broker 2"]);
}

#[test]
fn a_declared_latency_is_no_fault() {
    for tenths in 0..52 {
        let svg = scene(SLOW, tenths * 100).svg;
        let mut warnings =
            svg.lines().filter(|own| own.contains("<text class=\"f-warn") || own.contains("f-bad"));
        assert_eq!(warnings.find(|own| !own.contains("only here")), None, "{tenths}");
    }
}

#[test]
fn each_copy_travels_on_its_own_path_past_every_cell() {
    let at = |millis| {
        let own = scene(SLOW, millis);
        let cells = boxes(own.svg.split_once("<g class=\"f-trip\"").unwrap().0, "f-solid f-");
        let tip = cells.iter().filter(|it| it.height == 29.0).map(Rect::right).fold(0.0, f64::max);
        let places = own.svg.split("<g class=\"f-trip\"").skip(1).filter_map(|token| {
            let place = values(token, "transform")[0].strip_prefix("translate(")?;
            let (x, y) = place.trim_end_matches(')').split_once(' ')?;
            Some((x.parse::<f64>().ok()?, y.parse::<f64>().ok()?))
        });
        let places = Vec::from_iter(places);
        assert!(places.iter().all(|it| it.0 > tip), "{tip} {places:?}");
        places
    };
    let (early, late) = (at(4_550), at(4_650));
    assert_eq!(early.len(), 2);
    assert!(early[0].0 + 29.0 < early[1].0, "the farther row's path lies farther out");
    assert!(early[0].1 < late[0].1 && early[1].1 < late[1].1);
}

#[test]
fn the_isr_is_one_band_with_a_notch_and_a_cut_stands_on_the_fetch() {
    let own = scene(hard_case("pull"), 10_400);
    assert_eq!(own.svg.matches("class=\"f-band\"").count(), 1);
    assert_eq!(own.svg.matches(">ISR<").count(), 2, "one name above the notch, and one below");
    assert_says(&own, &["asks for 11", "can't fetch: link cut", "heals in 12.6 s", "8 behind"]);
    let [follower, cut, leader] =
        ["broker-2", "link-broker-3-broker-2", "broker-3"].map(|it| place(&own, it).y);
    assert!(follower < cut && cut < leader);
}

#[test]
fn long_logs_fold_alike_in_every_row() {
    let own = scene(hard_case("rate"), 21_500);
    assert!(cells(&own, "grey").starts_with("0–7,985 7,986–"), "{}", cells(&own, "grey"));
    assert_eq!(cells(&own, "accent"), cells(&own, "grey") + " 0–7,985");
    assert_says(&own, &["6 lost", "committed (high watermark) 13,992"]);
}

#[test]
fn fast_records_play_as_stacks_and_the_line_stands_still() {
    let run = run(hard_case("rate"));
    let (flow, playing) = (on_arrival(&run), Motion::Playing(Pace::steady(1_000_000)));
    let lines = (0..60).map(|frame| {
        let own = flow.render(&run, Time(3_000_000 + frame * 16_667), SIZE, &playing, false);
        assert!(
            cells(&own, "accent").split(' ').all(|it| it.contains('–'))
                && cells(&own, "pale").is_empty()
        );
        own.svg.lines().find(|line| line.contains("f-mark")).unwrap().to_owned()
    });
    assert_eq!(std::collections::BTreeSet::from_iter(lines).len(), 1);
}

#[test]
fn a_client_shows_its_rack() {
    let script = |second: &str| {
        format!(
            "brokers 1..3\nbrokers 1..3 broker.rack=a\ncontroller 100 broker.rack=b\n\
             topic orders replicas=[1,2,3]\nproducer web rate=2/s rack=b\n\
             consumer x group.id=g rack=b\nconsumer y group.id=g {second}\nrun 10s"
        )
    };
    let same = scene(&script("rack=b"), 9_000);
    assert_eq!(labels(&same.svg).iter().filter(|own| own.0 == "rack b").count(), 2);
    assert_says(&scene(&script("rack=a"), 9_000), &["rack b", "x: rack b"]);
}

#[test]
fn consumers_are_pointers_with_brackets() {
    let group = scene(hard_case("group"), 23_200);
    assert_eq!(cells(&group, "group"), "10 11 12");
    assert_says(
        &group,
        &["orders/0", "orders/1", "3 processed twice: by a and by b", "b's position 15", "lag 10"],
    );
    assert_says(&scene(fast("consumer-crosses-truncation"), 20_000), &["5 lost", "5 never read"]);
    assert_says(
        &scene(fast("read-from-follower"), 12_000),
        &["near reads this", "plain: cut off from broker 1"],
    );
    let behind = scene(fast("consumer-falls-behind"), 60_000);
    assert_eq!(behind.svg.matches(">lag ").count(), 1, "the lag has one figure");
}

#[test]
fn duplicates_and_transactions_have_their_marks() {
    let twice = scene(hard_case("duplicates"), 8_000);
    assert_eq!((&*cells(&twice, "alert"), twice.svg.matches(">#4<").count()), ("7 8 9", 2));
    assert_says(&twice, &["first try", "3 duplicates"]);
    let open = scene(hard_case("transactions"), 15_000);
    assert_eq!((&*cells(&open, "alert"), boxes(&open.svg, "f-frame f-dashed").len()), ("6 7 8", 1));
    assert_says(&open, &["aborted", "last stable offset 6", "audit waits here", "7 held back"]);
    assert_says(&scene(fast("after-append"), 30_000), &["5 failed, yet in the log"]);
}

#[test]
fn two_partitions_or_runs_share_their_brokers() {
    let both = scene(fast("all-replicas-die"), 23_000);
    assert_eq!(
        (&*cells(&both, "bad"), both.svg.matches(">Broker 1<").count()),
        ("30–89 90–149 30–89", 1)
    );
    assert_says(
        &both,
        &[
            "Topic safe",
            "Topic quick",
            "120 lost",
            "unclean election",
            "out of sync:",
            "may not lead",
        ],
    );
    let (before, after) = (run(SLOW), run(&SLOW.replace("acks=1", "acks=all")));
    let earlier = (&on_arrival(&before), &*before);
    let runs = on_arrival(&after).render_beside(
        &after,
        earlier,
        ["Before", "After"],
        Time(13_600_000),
        SIZE,
        &Motion::Paused,
        true,
    );
    assert_eq!((&*cells(&runs, "bad"), runs.svg.matches(">Broker 1<").count()), ("9 10", 1));
    assert_says(&runs, &["Before", "After", "2 lost", "0 lost"]);
}

#[test]
fn a_producer_points_at_the_old_leader_while_it_writes_there() {
    let run = run(fast("producer-knows-old-leader"));
    let svg = on_arrival(&run).picture(&run, Time(30_000_000), (920, 300), &Motion::Paused, true);
    assert!(svg.contains("link-producer-web-broker-1") && svg.contains(">old leader<"), "{svg}");
}

#[test]
fn a_phone_keeps_the_most_urgent_note_and_a_sign_for_a_broker_that_is_down() {
    for (id, millis, text) in
        [("min-insync-replicas", 17_200, "minimum 2"), ("keys", 19_200, "1 ×")]
    {
        let run = run(fast(id));
        let own =
            on_arrival(&run).render(&run, Time(millis * 1_000), (368, 240), &Motion::Paused, true);
        assert!(labels(&own.svg).iter().any(|label| label.0.ends_with(text)), "{id}: {}", own.svg);
    }
}

#[test]
fn each_of_three_or_five_controllers_has_its_button() {
    for last in ["103", "105"] {
        assert_says(&scene(&format!("controllers 101..{last}\n{SLOW}"), 1_000), &["101", last]);
    }
}

#[test]
fn a_high_watermark_that_dips_for_a_moment_is_no_news() {
    let run = run(SLOW);
    let text = on_arrival(&run).caption(Time(13_600_000), &Motion::Paused).text;
    assert!(text.contains("became leader") && !text.contains("fell"), "{text}");
}

#[test]
fn a_paused_member_repeats_records_only_when_it_goes_on() {
    let script = fast("consumer-paused");
    assert_says(&scene(script, 29_000), &["99 processed twice: by a and by b"]);
    assert_says(
        &scene(script, 40_000),
        &["a is out, but works on", "audit's position 800", "300 processed twice: by a and by b"],
    );
}

#[test]
fn a_log_that_became_shorter_says_why() {
    for (id, millis, text) in [
        ("truncation-to-high-watermark", 6_000, "to its own high watermark"),
        ("last-replica-standing", 8_000, "4 unflushed"),
    ] {
        let svg = scene(fast(id), millis).svg;
        assert!(svg.contains(text), "{svg}");
    }
}

#[test]
fn the_last_known_leader_is_not_called_unclean() {
    let script = "topic t replicas=[1,2,3]\nproducer p rate=5/s\nat 2s crash broker 2,3\n\
        at 15s crash broker 1\nat 32s start broker 1\nrun 45s";
    assert_says(&scene(script, 40_000), &["the last known leader"]);
}

#[test]
fn the_grid_shows_an_old_leader_and_a_loss_that_grows() {
    let script = "brokers 1..5\ntopic orders partitions=6 replication.factor=3\n\
        producer web acks=1 rate=60/s\nat 5s cut broker 1 -> controller\nat 20s heal all\nrun 30s";
    assert_says(&scene(script, 18_000), &["old leader", "44 lost so far"]);
}

#[test]
fn a_declared_latency_is_not_blamed_while_the_leader_is_down() {
    let script = "link broker 1 <-> brokers 2..3 latency=500ms\ntopic t replicas=[1,2,3]\n\
        producer p acks=1 rate=2/s\nat 5.2s crash broker 1\nrun 20s";
    let svg = scene(script, 9_000).svg;
    assert!(svg.contains("still the leader<") && !svg.contains("500 ms</text>"), "{svg}");
}

#[test]
fn at_an_unclean_election_no_more_is_committed_than_the_new_leader_holds() {
    let run = run("brokers 1..2\ncontroller broker.session.timeout.ms=2s\n\
        topic orders replicas=[1,2] unclean.leader.election.enable=true\n\
        producer web rate=10/s\nat 2s crash broker 2\nat 10s crash broker 1\n\
        at 12s start broker 2\nrun 20s");
    let partition = run.history().partition(first_partition(run.history())).unwrap();
    let elected = partition.changes.iter().find(|it| it.2.registration.leader == Some(NodeId(2)));
    let scene = on_arrival(&run).render(&run, elected.unwrap().0, SIZE, &Motion::Paused, false);
    assert_says(&scene, &["80 lost", "committed (high watermark) 20"]);
}
