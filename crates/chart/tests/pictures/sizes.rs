//! The charts fill the room that they are given, under a time axis that can be read in any window.

use crate::{Example, FIRST_LOSS, SIZES, assert_readable, sized, texts};
use highwater_chart::{Chart, Class, Options, PanelKind, Shape, Theme, svg};
use highwater_protocol::Time;

const ALWAYS: [PanelKind; 2] = [PanelKind::Isr, PanelKind::Offsets];

/// The area of the element with this `data-chart`.
fn area(document: &str, chart: &str) -> f64 {
    let wanted = format!("data-chart=\"{chart}\"");
    let element = document.lines().find(|line| line.contains(&wanted)).expect("it is marked");
    let number = |name: &str| -> f64 {
        let (_, rest) = element.split_once(&format!(" {name}=\"")).expect("it is a rectangle");
        rest.split('"').next().unwrap().parse().unwrap()
    };
    number("width") * number("height")
}

#[test]
fn isr_and_offsets_take_most_of_the_picture() {
    let with_quorum = format!("controllers 101..103\n{FIRST_LOSS}");
    let million = "topic t replicas=[1,2,3]\nproducer web rate=100000/s\nconsumer app\nrun 11s";
    for script in [FIRST_LOSS, &with_quorum, million] {
        let example = Example::of("sizes", script);
        for (size, least) in SIZES.into_iter().zip([315_000.0, 66_000.0, 62_000.0]) {
            let picture = example.draw(&sized(size));
            assert_eq!((picture.width, picture.height), (size.0.into(), size.1.into()));
            let document = svg::render(&picture, Theme::Auto);
            let covered = area(&document, "isr") + area(&document, "offsets");
            assert!(covered >= least, "{covered} of {size:?}: {script}");
            assert_readable(&picture);
        }
    }
}

#[test]
fn six_replicas_leave_room_for_isr_and_offsets() {
    let script = "brokers 1..6\ntopic t replicas=[1,2,3,4,5,6]\nproducer web rate=5/s\n\
        at 2s crash broker 1\nrun 15s";
    let example = Example::of("six", script);
    for size in SIZES.into_iter().chain([(300, 400), (1040, 1500)]) {
        let picture = example.draw(&sized(size));
        assert_eq!((picture.width, picture.height), (size.0.into(), size.1.into()));
        assert!(ALWAYS.iter().all(|kind| picture.panel(*kind).is_some()), "{size:?}");
        assert_eq!(picture.plot().bottom(), picture.height - 22.0);
        assert_eq!(picture.panel(PanelKind::Replicas).is_some(), size.1 >= 230);
        assert_readable(&picture);
    }
}

#[test]
fn the_faults_are_above_the_charts_and_the_axis_is_below() {
    let picture = Example::of("loss", FIRST_LOSS).draw(&Options::default());
    assert_eq!(picture.axis_y(), picture.panel(PanelKind::Offsets).unwrap().rect.bottom());
    let (x, row) = (picture.axis.x_of(Time(4_000_000)), picture.panels[0].rect);
    let line = picture.items.iter().find(|item| item.class == Class::FaultLine).unwrap();
    assert_eq!(line.shape, Shape::Line(vec![(x, row.y + 1.0), (x, picture.panels[1].rect.y)]));
}

#[test]
fn each_panel_is_drawn_on_request_and_few_without() {
    let example = Example::named("zone");
    let kinds = |panels| {
        Vec::from_iter(
            example.draw(&Options { panels, ..Options::default() }).panels.iter().map(|it| it.kind),
        )
    };
    for kind in crate::PLAIN_PANELS.into_iter().chain([PanelKind::Overview, PanelKind::Controllers])
    {
        assert_eq!(kinds(vec![kind]), [kind]);
    }
    assert_eq!(kinds(crate::PLAIN_PANELS.to_vec()), crate::PLAIN_PANELS);
}

fn ticks(picture: &Chart) -> Vec<&str> {
    let below = texts(picture).filter(|(_, rect, _)| rect.y > picture.axis_y());
    below.map(|(.., text)| text).collect()
}

#[test]
fn any_window_has_ticks_and_an_axis_that_stays_in_place() {
    let example = Example::of("hour", "topic t replicas=[1]\nproducer web rate=1/s\nrun 1h");
    let draw = |size, from: u64, length: u64| {
        let window = Some((Time(from), Time(from + length)));
        example.draw(&Options { window, ..sized(size) })
    };
    for size in SIZES {
        let whole = draw(size, 0, 3_600_000_000).axis;
        for length in [1_000, 1_300, 2_000, 27_000, 200_000, 3_300_000, 45_000_000] {
            for from in [0, 4_000_130, 3_541_234_567] {
                let picture = draw(size, from, length);
                assert_eq!((picture.axis.x0, picture.axis.x1), (whole.x0, whole.x1));
                let mut labels = ticks(&picture);
                labels.dedup();
                assert!(labels.len() >= 2, "{labels:?} from {from} for {length} in {size:?}");
                assert_readable(&picture);
            }
        }
    }
    let late = draw(SIZES[1], 3_541_234_000, 1_000);
    assert_eq!(ticks(&late), ["59:01.2340", "59:01.2345", "59:01.2350"]);
}

#[test]
fn offsets_rescale_to_the_window_however_far_a_log_is_behind() {
    let example = Example::of("loss", FIRST_LOSS);
    let window = Some((Time(18_000_000), Time(18_200_000)));
    let picture = example.draw(&Options { window, ..Options::default() });
    let scale = picture.panel(PanelKind::Offsets).unwrap().scale.unwrap();
    assert!(scale.low > 880.0 && scale.high < 910.0, "{scale:?}");
}
