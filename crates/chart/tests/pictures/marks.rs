//! What went wrong has a mark with a label, in every size; and lines say what they are.

use crate::{Example, FIRST_LOSS, SIZES, assert_readable, sized, texts};
use highwater_chart::{Chart, Class, Options, Rect, Shape, Theme, svg};
use highwater_protocol::Time;

/// Each mark as `kind: label`, in the order in which they are drawn. None covers another.
fn marks(picture: &Chart) -> Vec<String> {
    let mut plates: Vec<Rect> = Vec::new();
    let marks = picture.items.iter().filter_map(|item| {
        let (Some(kind), Shape::Rect(plate)) = (item.class.mark(), &item.shape) else {
            return None;
        };
        assert!(plate.width >= 20.0 && plate.height >= 16.0 && picture.plot().contains(plate));
        assert!(!plates.iter().any(|other| other.overlaps(plate)), "{kind} covers a mark");
        plates.push(*plate);
        let (.., label) = texts(picture).find(|(_, rect, _)| plate.contains(rect))?;
        Some(format!("{kind}: {label}"))
    });
    marks.collect()
}

fn marks_of(script: &str, size: (u32, u32)) -> Vec<String> {
    let example = Example::of("marks", script);
    let picture = example.draw(&sized(size));
    assert_readable(&picture);
    marks(&picture)
}

#[test]
fn a_loss_and_its_outage_are_marked_in_every_size() {
    for size in SIZES {
        assert_eq!(marks_of(FIRST_LOSS, size), ["lost: 10 lost", "outage: no writes for 7.4 s"]);
    }
    let picture = Example::of("loss", FIRST_LOSS).draw(&Options::default());
    assert_eq!(svg::render(&picture, Theme::Auto).matches("data-mark=\"lost\"").count(), 1);
    assert!(picture.description.contains("11.275 s: 10 lost."), "{}", picture.description);
}

#[test]
fn a_window_marks_what_reaches_into_it() {
    let example = Example::of("loss", FIRST_LOSS);
    let within = |from: u64, to: u64| {
        let window = Some((Time(from * 1_000), Time(to * 1_000)));
        marks(&example.draw(&Options { window, ..Options::default() }))
    };
    assert_eq!(within(3_850, 3_950), ["lost: 10 lost"]);
    assert_eq!(within(11_274, 11_276), ["lost: 10 lost", "outage: no writes for 7.4 s"]);
    assert!(within(0, 3_000).is_empty() && within(12_000, 20_000).is_empty());
}

#[test]
fn truncated_records_and_records_at_risk_are_marked() {
    let back = "topic t replicas=[1,2,3]\nproducer web\nat 1s produce web 10\n\
        at 2s crash broker 3\nat 3s wipe broker 3\nrun 20s";
    assert_eq!(marks_of(back, SIZES[0]), ["truncated: 10 truncated"]);
    let undecided = FIRST_LOSS.replace("run 20s", "run 8s");
    assert_eq!(marks_of(&undecided, SIZES[1])[0], "at-risk: 10 at risk");
}

#[test]
fn many_outages_have_their_sum_and_name_the_client_that_had_them() {
    let cuts = [5, 15, 25, 35].map(|at| format!("at {at}s pause broker 2 for 3s\n")).concat();
    let script = format!("topic t replicas=[1,2,3]\nproducer safe rate=20/s\n{cuts}run 45s");
    let labels = |script: &str, size| {
        let picture = Example::of("marks", script).draw(&sized(size));
        let all = texts(&picture).map(|(.., text)| text.to_owned());
        Vec::from_iter(all.filter(|text| text == "3 s" || text.contains("12 s")))
    };
    assert_eq!(
        labels(&script, SIZES[0]),
        ["no writes for 12 s in all", "3 s", "3 s", "3 s", "3 s"]
    );
    assert_eq!(marks_of(&script, SIZES[1])[0], "outage: no writes for 12 s in all, 3 s here");
    let two = format!("{script}\nproducer quick acks=1 rate=20/s");
    assert_eq!(labels(&two, SIZES[0])[0], "safe: no writes for 12 s in all");
}

#[test]
fn a_consumer_that_gets_nothing_has_an_outage() {
    let script = "topic t replicas=[1]\nproducer web rate=20/s\nconsumer app\n\
        at 2s cut consumer app <-> broker 1\nrun 12s";
    assert_eq!(marks_of(script, SIZES[2]), ["outage: no reads for 10 s"]);
}

#[test]
fn the_marks_of_every_example_add_up_to_its_ledger() {
    for preset in highwater_scenario::presets::all() {
        let example = Example::of(preset.id, preset.script());
        let mut marked = 0;
        for partition in example.history.partitions.iter().map(|own| own.partition) {
            let picture = example.draw(&Options { partition, ..sized(SIZES[2]) });
            assert_readable(&picture);
            let counts = marks(&picture).into_iter().filter_map(|mark| {
                // The last figure of "10 lost, 4 here" is the partition's.
                mark.strip_prefix("lost: ")?
                    .rsplit(' ')
                    .find_map(|word| word.replace(',', "").parse::<u64>().ok())
            });
            marked += counts.sum::<u64>();
        }
        assert_eq!(marked, example.lost, "{}", preset.id);
    }
}

#[test]
fn only_a_follower_that_differs_has_a_line() {
    let script = "topic t replicas=[1,2,3]\nproducer web acks=1 rate=50/s\n\
        at 5s pause broker 3\nrun 10s";
    let picture = Example::of("lag", script).draw(&Options::default());
    let lines = picture.items.iter().filter(|item| item.class == Class::LogEnd);
    assert_eq!(
        lines.map(|item| item.note.as_deref()).collect::<Vec<_>>(),
        [Some("log end of broker 3")]
    );
    assert!(texts(&picture).any(|it| it.2 == "broker 3 stays at 250"));
}

/// A line of the script is carried out whether or not its commit succeeds.
#[test]
fn a_commit_that_fails_is_not_labelled_as_done() {
    let script = "topic orders replicas=[1,2,3]\nproducer billing transactional.id=billing\n\
        at 1s begin transaction billing\nat 1s produce billing 1\n\
        at 2s crash producer billing\nat 8s commit transaction billing\nrun 20s";
    let drawn = svg::render(&Example::of("commit", script).draw(&Options::default()), Theme::Auto);
    assert!(drawn.contains(">open for") && !drawn.contains(">commit<"));
}

#[test]
fn an_outage_ends_visibly_before_the_band_that_follows_it() {
    let script = "topic t replicas=[1,2] min.insync.replicas=2\nproducer p rate=2/s retries=0\n\
        at 5s stop broker 2\nat 9s rate p off\nrun 15s";
    let picture = Example::of("refused", script).draw(&Options::default());
    let bands = picture.items.iter().filter_map(|item| match item.shape {
        Shape::Rect(band) if item.class == Class::Outage => Some(band),
        _ => None,
    });
    let bands = Vec::from_iter(bands);
    assert!(bands.len() == 2 && bands[0].right() + 2.0 < bands[1].x, "{bands:?}");
}
