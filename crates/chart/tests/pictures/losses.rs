//! A loss can be seen however small it is, and a click on its label zooms there.

use crate::fitted::Fitted;
use crate::legible::SIZES;
use highwater_chart::{Chart, Class, PanelKind, Rect, Shape};
use highwater_protocol::Time;

/// Six of 20,000 records are lost.
const SMALL: &str = "brokers 1..3\nnetwork latency=3ms\ntopic orders replicas=[1,2,3]\n\
    producer web acks=1 rate=1000/s\nat 4s crash broker 1\nrun 20s";

fn shape(picture: &Chart, class: Class) -> Option<&Shape> {
    picture.items.iter().find(|item| item.class == class).map(|item| &item.shape)
}

fn rect(picture: &Chart, class: Class) -> Option<Rect> {
    let Shape::Rect(rect) = shape(picture, class)? else { return None };
    Some(*rect)
}

/// How many records high the red area is, at each point of its upper edge.
fn heights(picture: &Chart) -> Vec<i64> {
    let Some(Shape::Area(outline)) = shape(picture, Class::Lost) else { panic!("no loss") };
    let scale = picture.panel(PanelKind::Offsets).unwrap().scale.unwrap();
    let (edge, base) = outline.split_at(outline.len() - 2);
    let record = scale.y_of(0) - scale.y_of(1);
    edge.iter().map(|(_, y)| ((base[0].1 - y) / record).round() as i64).collect()
}

#[test]
fn a_small_loss_is_six_pixels_thick_whenever_the_leader_crashes() {
    let mut losses = 0;
    for millis in (500..11_000).step_by(331) {
        let mut fitted = Fitted::new(&SMALL.replace("at 4s", &format!("at {millis}ms")));
        for size in SIZES {
            if let Some(Shape::Area(outline)) = shape(&fitted.draw(size, None).0, Class::Lost) {
                let (edge, base) = outline.split_at(outline.len() - 2);
                assert!(edge.iter().all(|(_, y)| base[0].1 - y >= 6.0), "at {millis} ms");
                losses += 1;
            }
        }
    }
    assert!(losses >= 10 * SIZES.len(), "{losses}");
}

#[test]
fn the_label_zooms_to_the_loss() {
    let mut fitted = Fitted::new(SMALL);
    let window = fitted.draw(SIZES[0], None).1.zooms[0].window;
    assert!((3_950_000..4_000_000).contains(&window.0.0), "{window:?}");
    assert!((4_000_000..4_050_000).contains(&window.1.0), "{window:?}");
    for size in SIZES {
        let (picture, overlay) = fitted.draw(size, None);
        let label = rect(&picture, Class::LostMark).unwrap();
        assert!(overlay.zooms.iter().any(|zoom| zoom.rect == label && zoom.window == window));
    }
    fitted.options.window = Some(window);
    let (picture, overlay) = fitted.draw(SIZES[0], None);
    assert_eq!((heights(&picture).last(), overlay.zooms), (Some(&6), vec![]));
}

#[test]
fn lost_records_that_moved_to_another_broker_leave_no_hole() {
    let mut fitted = Fitted::preset("removed-replica");
    let whole = heights(&fitted.draw(SIZES[0], None).0);
    assert!(whole.is_sorted() && whole.ends_with(&[8]), "{whole:?}");
    fitted.options.window = Some((Time(2_500_000), Time(3_500_000)));
    assert!(heights(&fitted.draw(SIZES[0], None).0).iter().all(|height| *height == 5));
}
