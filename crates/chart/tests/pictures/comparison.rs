//! Schemes side by side.

use crate::{LANGUAGES, assert_readable, check_picture, options, schedule};
use highwater_chart::{Chart, Class, Lang, PanelKind, SchemeRow, Shape, Theme};
use highwater_protocol::{Micros, Time};

const S: u64 = 1_000_000;

fn picture(width: u32, language: Lang) -> Chart {
    let steady: Vec<(Time, u64)> = (1..=300).map(|i| (Time(i * S / 10), i * 10)).collect();
    let stalled: Vec<(Time, u64)> =
        steady.iter().copied().filter(|(t, _)| !(5 * S..9 * S).contains(&t.0)).collect();
    let none = SchemeRow {
        name: "Majority quorum".to_string(),
        produced: 3_000,
        acknowledged: &[],
        lost: 0,
        stalls: &[(Time(0), Time(30 * S))],
        latency: None,
    };
    let rows = [
        SchemeRow {
            name: "Kafka, acks=all, min.isr=2 *".to_string(),
            acknowledged: &stalled,
            stalls: &[(Time(5 * S), Time(9 * S))],
            latency: Some((Micros(7_400), Micros(3_900_000))),
            ..none.clone()
        },
        none.clone(),
        SchemeRow {
            name: "Primary/backup, asynchronous".to_string(),
            acknowledged: &steady,
            lost: 874,
            stalls: &[],
            latency: Some((Micros(999_951), Micros(14_300_000))),
            ..none
        },
    ];
    let script = "topic orders\nat 5s crash broker 1\nat 20s start broker 1\nrun 30s";
    Chart::comparing(&rows, "orders/0", &schedule(script), &options(width, language))
}

#[test]
fn schemes_on_a_desk() {
    check_picture("schemes", &picture(960, Lang::En), Theme::Light);
}

#[test]
fn everything_stays_inside() {
    for width in [360, 640, 1440] {
        LANGUAGES.iter().for_each(|language| assert_readable(&picture(width, *language)));
    }
}

#[test]
fn stalls_are_where_they_were() {
    let picture = picture(960, Lang::En);
    let stalls: Vec<Time> = picture
        .items
        .iter()
        .filter(|item| item.class == Class::Waiting)
        .filter_map(|item| match item.shape {
            Shape::Rect(rect) => Some(picture.axis.time_at(rect.x)),
            _ => None,
        })
        .collect();
    assert_eq!(stalls, [Time(5 * S), Time(0)]);
    assert_eq!(picture.panel(PanelKind::Schemes).map(|panel| panel.rows.len()), Some(3));
}
