//! Runs whose labels were once false, or blamed the wrong thing, with what they say now.

use crate::Ran;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::{
    Chart, Class, ClusterPicture, Extras, Lang, Motion, Options, Overlay, Shape, first_partition,
};
use highwater_protocol::Time;
use std::collections::BTreeSet;

pub(crate) const BELOW_MINIMUM: &str = "\
    brokers 1..3\n\
    topic orders partitions=3 replication.factor=2 min.insync.replicas=2\n\
    producer web acks=all rate=1/s retries=0\n\
    at 5s stop broker 3\n\
    run 15s";

pub(crate) const CUT_OFF_LEADER: &str = "\
    topic orders replicas=[1,2,3]\n\
    producer web acks=all rate=2/s\n\
    at 5s cut broker 1 <-> all\n\
    run 45s";

pub(crate) const ISOLATED_LEADER: &str = "\
    topic orders replicas=[1,2,3] min.insync.replicas=2\n\
    producer safe acks=all rate=2/s\n\
    producer fast acks=1 rate=2/s\n\
    at 5s cut broker 1 <-> brokers 2..3 for 60s\n\
    run 80s";

pub(crate) const LONG_RUN: &str = "\
    brokers 1..5\n\
    topic orders partitions=5 replication.factor=3 min.insync.replicas=2\n\
    producer web acks=all rate=5/s\n\
    at 60s roll brokers 1..5\n\
    at 80s crash broker 5 for 15s\n\
    run 10m";

pub(crate) const SLOW_FOLLOWER: &str = "\
    brokers 1..3\n\
    link broker 1 <-> brokers 2..3 latency=500ms\n\
    topic orders replicas=[1,2,3]\n\
    producer web acks=1 rate=2/s\n\
    at 5s slow broker 3 by 1000 for 20s\n\
    run 35s";

pub(crate) const TWO_DOWN: &str = "\
    topic orders replicas=[1,2,3] min.insync.replicas=2\n\
    producer web acks=all rate=4/s\n\
    consumer audit\n\
    at 5s crash broker 3 for 40s\n\
    at 20s crash broker 2 for 15s\n\
    run 60s";

pub(crate) const SAME_OFFSETS: &str = "\
    topic orders replicas=[1,2,3]\n\
    producer web acks=1 rate=100/s\n\
    at 5s pause brokers 2..3 for 2s\n\
    at 6s crash broker 1\n\
    run 30s";

pub(crate) const THREE_PHASES: &str = "\
    topic orders replicas=[1,2,3] min.insync.replicas=2\n\
    producer web acks=all rate=10/s\n\
    at 8s pause broker 3 for 42s\n\
    at 32s crash broker 1\n\
    run 60s";

pub(crate) const ALL: [(&str, &str); 8] = [
    ("below-minimum", BELOW_MINIMUM),
    ("cut-off-leader", CUT_OFF_LEADER),
    ("isolated-leader", ISOLATED_LEADER),
    ("long-run", LONG_RUN),
    ("slow-follower", SLOW_FOLLOWER),
    ("two-down", TWO_DOWN),
    ("same-offsets", SAME_OFFSETS),
    ("three-phases", THREE_PHASES),
];

fn charts(run: &Ran, size: (u32, u32)) -> (Chart, Overlay) {
    let account = run.charts();
    let partition = account.worst().unwrap_or(first_partition(run.history()));
    let options =
        Options { partition, width: size.0, height_wanted: Some(size.1), ..Options::default() };
    let extras = Extras { has_clock: true, fits: true, is_whole: true, ..Extras::default() };
    run.charts().with_overlay(&options, &mut <_>::default(), extras)
}

fn texts(chart: &Chart, wanted: impl Fn(Class) -> bool) -> Vec<&str> {
    let each =
        chart.items.iter().filter(|item| wanted(item.class)).filter_map(|item| match &item.shape {
            Shape::Text { text, .. } => Some(&**text),
            _ => None,
        });
    each.collect()
}

#[track_caller]
fn assert_charted(script: &str, size: (u32, u32), said: &[&str], unsaid: &[&str]) {
    let (chart, _) = charts(&run(script), size);
    let all = texts(&chart, |_| true);
    let has = |part: &&str| all.iter().any(|text| text.contains(part));
    assert!(said.iter().all(has) && !unsaid.iter().any(has), "{all:?}");
}

fn picture(script: &str, millis: u64, size: (u32, u32)) -> String {
    let run = run(script);
    let picture =
        ClusterPicture::new(&run.analysis, Focus::only(first_partition(run.history())), Lang::En);
    picture.unwrap().render(&run, Time(millis * 1_000), size, &Motion::Paused, false).svg
}

const LAPTOP: (u32, u32) = (918, 330);
const PHONE: (u32, u32) = (366, 280);

#[test]
fn phases_have_the_numbers_of_the_storys_steps() {
    for script in [THREE_PHASES, CUT_OFF_LEADER, TWO_DOWN] {
        let run = run(script);
        let verdict = highwater_explain::Verdict::new(run.diagnosed(), Lang::En);
        let numbers = verdict.story().table.steps.iter().flat_map(|step| &step.number);
        let numbers = Vec::from_iter(numbers.map(usize::to_string));
        assert!(numbers.len() > 1 && numbers[0] == "1" && numbers.is_sorted(), "{numbers:?}");
        for size in [LAPTOP, PHONE] {
            let (chart, _) = charts(&run, size);
            let drawn = BTreeSet::from_iter(texts(&chart, |class| class == Class::PhaseNumber));
            assert_eq!(Vec::from_iter(drawn), numbers, "{script}");
        }
    }
    assert_charted(
        THREE_PHASES,
        LAPTOP,
        &["waits for", "leader", "too few replicas", "in all"],
        &["here"],
    );
}

#[test]
fn a_band_says_what_is_so_within_it() {
    assert_charted(SLOW_FOLLOWER, LAPTOP, &["commits wait for broker 3"], &["nothing commits"]);
    assert_charted(ISOLATED_LEADER, LAPTOP, &["safe: no writes for 60 s"], &[]);
    assert_charted(TWO_DOWN, PHONE, &["in all, 1"], &[]);
    assert_charted(BELOW_MINIMUM, LAPTOP, &["below the minimum"], &[]);
    let run = run(BELOW_MINIMUM);
    let values = charts(&run, LAPTOP).1.values(&run, Time(6_000_000));
    assert!(values.iter().any(|it| it.1 == "1 of 3 partitions take them"), "{values:?}");
    assert!(picture(ISOLATED_LEADER, 25_000, (902, 300)).contains(">safe: no writes for 60 s<"));
}

#[test]
fn an_isolated_leader_is_marked_and_its_followers_are_not() {
    let said = ["cut off", "producer web waits for broker 1"];
    assert_charted(CUT_OFF_LEADER, LAPTOP, &said, &["cut, "]);
    let svg = picture(CUT_OFF_LEADER, 8_000, (902, 300));
    assert!(svg.contains(">cut off") && !svg.contains("link cut<"), "{svg}");
    let follower = CUT_OFF_LEADER.replace("cut broker 1", "cut broker 3");
    assert_charted(&follower, LAPTOP, &["cut, "], &["cut off"]);
}

#[test]
fn the_harmful_fault_and_the_smallest_isr_are_named_first() {
    for size in [LAPTOP, PHONE] {
        let (chart, _) = charts(&run(LONG_RUN), size);
        let faults = texts(&chart, |class| class == Class::FaultLabel);
        assert!(faults.iter().any(|text| text.contains("crash 5")), "{faults:?}");
        let isrs = texts(&chart, |class| class == Class::BelowMinLabel);
        assert!(isrs.iter().any(|text| text.starts_with('[') && !text.contains(',')), "{isrs:?}");
    }
}

#[test]
fn records_at_the_offsets_of_lost_ones_look_different() {
    for size in [(902, 260), (368, 240)] {
        let svg = picture(SAME_OFFSETS, 15_000, size);
        assert_eq!(svg.matches("<rect class=\"f-solid f-ink\"").count(), 2, "{svg}");
        assert!(svg.contains("newer records") && svg.contains("99 lost<"), "{svg}");
    }
    // These are written again, and nothing is lost.
    let safe = picture(&SAME_OFFSETS.replace("acks=1", "acks=all"), 15_000, (902, 260));
    assert!(!safe.contains("f-solid f-ink") && !safe.contains("newer"), "{safe}");
}

#[test]
fn each_follower_has_a_path_that_passes_no_cell() {
    let number = |text: &str, after: &str, end: char| -> f64 {
        text.split(after).nth(1).unwrap().split(end).next().unwrap().parse().unwrap()
    };
    for (replicas, size) in
        [("1,2,3", (902, 260)), ("1,2,3,4,5", (902, 400)), ("1,2,3,4,5", (368, 400))]
    {
        let script = format!(
            "brokers 1..5\ntopic orders replicas=[{replicas}]\nproducer web rate=2/s\nrun 10s"
        );
        let svg = picture(&script, 9_900, size);
        let cells = svg.lines().filter(|line| line.starts_with("<rect class=\"f-solid f-accent"));
        let tip = cells
            .map(|it| number(it, " x=\"", '"') + number(it, " width=\"", '"'))
            .fold(0.0, f64::max);
        let paths = svg.lines().filter(|line| line.contains("f-path"));
        let turns = Vec::from_iter(paths.map(|line| number(line, "H", 'q')));
        assert_eq!(turns.len(), replicas.len() / 2, "{svg}");
        assert!(
            tip < turns[0] && turns.windows(2).all(|pair| pair[0] + 10.0 < pair[1]),
            "{tip} {turns:?}"
        );
    }
}

#[test]
fn copies_under_way_are_told_from_records_in_one_log() {
    let script = SLOW_FOLLOWER.replace("at 5s slow broker 3 by 1000 for 20s", "");
    let svg = picture(&script, 4_990, (902, 260));
    assert!(svg.contains(">1 only here, 2 on the way<"), "{svg}");
}

#[test]
fn a_producers_card_names_its_error() {
    let script = "topic orders replicas=[1,2,3] min.insync.replicas=2\n\
                  producer web acks=all rate=2/s\nat 5s stop brokers 2..3\nrun 20s";
    let svg = picture(script, 10_000, (902, 260));
    assert!(svg.contains(">NOT_ENOUGH_<") && svg.contains(">REPLICAS<"), "{svg}");
    assert!(picture(script, 10_000, (368, 260)).contains("NOT_ENOUGH_REPLICAS<"));
}

#[test]
fn a_high_watermark_that_falls_says_why() {
    let script = "topic orders replicas=[1,2] unclean.leader.election.enable=true\n\
                  producer web acks=all rate=5/s\nat 3s crash broker 2 for 25s\n\
                  at 25s crash broker 1\nrun 60s";
    assert_charted(script, LAPTOP, &["unclean election"], &[]);
    let rises_at_once = "topic t replicas=[2,3,1] unclean.leader.election.enable=true\n\
        producer p rate=4/s\nat 3s crash broker 1 for 21s\nat 4s crash broker 3 for 16s\n\
        at 18s crash broker 2\nrun 45s";
    assert_charted(rises_at_once, LAPTOP, &["unclean election"], &[]);
    let restarted = "brokers 1..3 power.loss.takes=all\ntopic t replicas=[1,2,3]\nproducer p\n\
        at 0s produce p 10\nat 2s power-loss broker 1 for 2s\nrun 20s";
    assert_charted(restarted, LAPTOP, &["the leader lost records"], &[]);
}

#[test]
fn a_lane_of_several_partitions_says_how_many_of_them_stop() {
    let (chart, _) = charts(&run(LONG_RUN), LAPTOP);
    let notes = Vec::from_iter(chart.items.iter().filter_map(|it| it.note.as_deref()));
    assert!(notes.iter().any(|it| it.contains("1 of 4: no writes for")), "{notes:?}");
}

#[test]
fn among_many_faults_at_once_the_cause_has_its_name() {
    let script = "brokers 1..5\ntopic t replicas=[1,2,3,4,5]\nproducer p rate=2/s\n\
        at 5s cut brokers 2..3 <-> brokers 4..5\nat 5s cut broker 1 <-> producer p\nrun 50s";
    assert_charted(script, LAPTOP, &["cut 1↔p"], &[]);
}

#[test]
fn a_write_with_acks_0_is_not_called_acknowledged() {
    let script = "topic t replicas=[1,2]\nproducer p acks=0 rate=2/s\nat 2s pause broker 2\nrun 9s";
    let svg = picture(script, 5_000, LAPTOP);
    assert!(svg.contains(" only here<") && !svg.contains("acknowledged"), "{svg}");
}

#[test]
fn a_leader_that_restarted_is_not_said_to_have_followed() {
    let script = "feature latest-offset-waits-for-epoch-start=off\n\
        topic t replicas=[1,2,3] min.insync.replicas=2\nproducer p rate=1/s\n\
        at 7s crash brokers 1..3 for 3s\nrun 40s";
    let (chart, _) = charts(&run(script), LAPTOP);
    let notes = Vec::from_iter(chart.items.iter().filter_map(|it| it.note.as_deref()));
    assert!(notes.iter().any(|it| it.contains("knew after its restart")), "{notes:?}");
}
