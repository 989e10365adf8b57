//! Each state of a lane has its word, and each line its name.

use crate::fitted::{Fitted, hard_case};
use crate::legible::{SIZES, flaws_of_texts, said};
use crate::texts;
use highwater_chart::{Chart, Class, Observed};
use highwater_protocol::Time;

/// The texts of each row, from left to right.
fn rows(picture: &Chart) -> Vec<String> {
    let mut all = Vec::from_iter(
        texts(picture).map(|(_, rect, text)| (rect.bottom().round() as i64, rect.x as i64, text)),
    );
    all.sort_unstable();
    all.chunk_by(|one, next| one.0 == next.0)
        .map(|row| Vec::from_iter(row.iter().map(|it| it.2)).join(" | "))
        .collect()
}

fn assert_row(mut fitted: Fitted, wanted: &str) {
    let rows = rows(&fitted.draw(SIZES[0], None).0);
    assert!(rows.iter().any(|row| row.contains(wanted)), "{wanted} in {rows:#?}");
}

#[test]
fn a_fault_just_before_another_action_keeps_its_name() {
    let script = "topic t replicas=[1,2,3]\nproducer p rate=5/s\n\
        at 10s pause brokers 2..3 for 3s\nat 12s crash broker 1\nrun 30s";
    assert_row(Fitted::new(script), " | crash");
}

#[test]
fn lanes_say_what_brokers_and_clients_are() {
    for (case, row) in [
        ("pull", "cut 2↔3 | cut 1↔3 | heal 1,2↔3"),
        ("pull", "broker 2 | in sync | cut, in the ISR | out of the ISR | in sync"),
        ("pull", "ISR | [1,2,3] | [1,3] | [3] below the minimum of 2 | [1,2,3]"),
        ("zones", "controller | 101 is active | 103 is active"),
        ("zones", "4 and 5 | in sync"),
        ("cluster", "clicks 0,1,3,4 | writes | no writes for up to 32.9 s | writes"),
        ("group", "consumer a | a is down, still has it | rebalance → consumer b"),
        ("transactions", "pay | open | commit | open | abort | open for 12.7 s | abort"),
    ] {
        assert_row(Fitted::new(hard_case(case)), row);
    }
    for (id, row) in [
        ("zombie-leader", "broker 1 | leader | demoted, still acts as leader | in sync"),
        ("two-replicas-minimum-two", "down, eligible to lead"),
        ("moving-replicas", "catching up, new replica | leader"),
        ("full-disk", "down, disk full"),
        ("two-data-centres", "cut 3,4↔1,2"),
        ("uneven-leaders", "Partitions led"),
    ] {
        assert_row(Fitted::preset(id), row);
    }
}

#[test]
fn lines_are_named_in_their_order_and_only_if_they_differ() {
    let names = |case| {
        let (picture, _) = Fitted::new(hard_case(case)).draw(SIZES[0], None);
        said(&picture, &[Class::EndName, Class::EndNameStrong, Class::GroupEndName])
    };
    assert_eq!(names("zones"), ["committed"]);
    assert_eq!(names("figure"), ["written", "committed", "read by audit"]);
    assert_eq!(names("group"), ["the partition's", "position", "group app's"]);
    assert_eq!(names("transactions"), ["high watermark", "last stable"]);
}

#[test]
fn a_gap_in_real_logs_shows_no_state() {
    let run = crate::run("topic t replicas=[1,2]\nproducer web\nat 1s produce web 3\nrun 30s");
    let unknown = vec![vec![(Time(10_000_000), Time(20_000_000))]];
    let observed =
        Observed { availability: run.ledger().partitions, unknown, date: &|_| String::new() };
    for size in SIZES {
        let picture =
            Chart::observed(run.history(), run.schedule(), &observed, &crate::sized(size));
        let rows = rows(&picture).join("\n");
        assert!(rows.contains("[1,2] | unknown | [1,2]") && rows.contains("00:00:20"), "{rows}");
        assert!(size.1 < 200 || rows.contains("leader | unknown | leader"), "{rows}");
        assert!(picture.items.iter().all(|it| it.class != Class::HighWatermark));
        assert_eq!(flaws_of_texts(&picture), [""; 0]);
    }
}

#[test]
fn changes_that_are_too_dense_become_one_band() {
    let pauses =
        String::from_iter((1..20).map(|i| format!("at {}s pause broker 3 for 4s\n", 8 * i)));
    let script = format!(
        "brokers 1..3 replica.lag.time.max.ms=2s\n\
         topic t replicas=[1,2,3] min.insync.replicas=3\n\
         producer tx transactional.id=tx rate=1/s\n{pauses}run 20m"
    );
    let rows = rows(&Fitted::new(&script).draw(SIZES[0], None).0).join("\n");
    for text in ["many changes | in sync", "often too small", "short transactions"] {
        assert!(rows.contains(text), "{text} in {rows}");
    }
}

#[test]
fn a_failed_disk_is_no_truncation() {
    let script = highwater_scenario::presets::find("log-dir-failure").unwrap().script();
    let rows = rows(&Fitted::new(script).draw(SIZES[0], None).0).concat();
    assert!(!rows.contains("truncated"), "{rows}");
}

#[test]
fn a_lane_has_words_that_a_newcomer_knows_or_none() {
    let mut fitted = Fitted::preset("rolling-restart");
    for size in SIZES.into_iter().chain([(1_392, 620)]) {
        let (picture, _) = fitted.draw(size, None);
        for (.., text) in texts(&picture) {
            let is_riddle = ["!", "×", "none"].contains(&text) || text.ends_with("too few");
            assert!(!is_riddle && !text.starts_with("none,"), "{text} in {size:?}");
        }
    }
}

#[test]
fn a_label_of_the_isr_stands_only_over_its_own_time() {
    let script = "topic t replicas=[1,2,3]\nproducer p rate=2/s\nat 40s restart broker 3\nrun 10m";
    let (picture, _) = Fitted::new(script).draw(SIZES[0], None);
    let all = Vec::from_iter(texts(&picture).filter(|it| it.2.starts_with("[1,2]")));
    let [(_, place, text)] = all[..] else { panic!("{all:?}") };
    assert!(place.x > picture.axis.x1 && text.starts_with("[1,2] at 40"), "{text}");
}
