//! The charts of every example fit the room that the page has, and can be read there.

use crate::legible::{SIZES, flaws_of, flaws_of_texts, harms, said};
use crate::{FIRST_LOSS, run, script};
use highwater_chart::PanelKind::{Actions, Isr, Leaders, Offsets, Replicas};
use highwater_chart::{Cache, Chart, Class, Extras, Ghost, Options, Overlay, Shape};
use highwater_protocol::Time;
use highwater_scenario::presets;
use highwater_sim::Run;
use highwater_testing::examples;

/// A run as the page draws it.
pub(crate) struct Fitted {
    run: crate::Ran,
    cache: Cache,
    pub options: Options,
}

impl Fitted {
    pub(crate) fn new(script: &str) -> Fitted {
        let run = run(script);
        let options =
            Options { partition: run.charts().worst().unwrap_or_default(), ..Options::default() };
        Fitted { run, cache: Cache::default(), options }
    }

    /// With its fast script, if it has one.
    pub(crate) fn preset(id: &str) -> Fitted {
        Fitted::new(fast(id))
    }

    pub(crate) fn draw(&mut self, size: (u32, u32), ghost: Option<Ghost>) -> (Chart, Overlay) {
        (self.options.width, self.options.height_wanted) = (size.0, Some(size.1));
        let extras =
            Extras { has_clock: true, fits: true, is_whole: true, ghost, ..Extras::default() };
        self.run.charts().with_overlay(&self.options, &mut self.cache, extras)
    }
}

/// One of the scripts in `hard-cases.txt`.
pub(crate) fn hard_case(name: &str) -> &'static str {
    hard_cases().find(|it| it.0 == name).expect("there is such a case").1
}

pub(crate) fn hard_cases() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("hard-cases.txt").split("== ").filter_map(|case| case.split_once('\n'))
}

/// An example's script, at a high rate if it ever had one.
pub(crate) fn fast(id: &str) -> &'static str {
    examples::earlier(id).unwrap_or_else(|| presets::find(id).expect(id).script())
}

#[test]
fn every_example_has_both_charts_the_verdicts_figure_and_legible_labels() {
    let own = ["large", "zone", "groups", "retention"].map(|name| (name, script(name)));
    let all = presets::all().iter().map(|it| (it.id, it.script())).chain(hard_cases());
    let all = all.chain(examples::all_earlier());
    let mut found = String::new();
    for (name, script) in all.map(|(name, script)| (name, script.to_owned())).chain(own) {
        let mut fitted = Fitted::new(&script);
        let mut flaws = flaws_of(&fitted.run);
        if let Some(zoom) = fitted.draw(SIZES[0], None).1.zooms.first() {
            fitted.options.window = Some(zoom.window);
            flaws.extend(SIZES.iter().flat_map(|size| flaws_of_texts(&fitted.draw(*size, None).0)));
        }
        found.extend(flaws.iter().map(|flaw| format!("{name} {flaw}\n")));
    }
    assert!(found.is_empty(), "\n{found}");
}

#[test]
fn flaws_of_labels_would_be_found() {
    let (mut picture, _) = Fitted::new(FIRST_LOSS).draw(SIZES[0], None);
    let mut item = picture.items.iter().find(|it| it.class == Class::Heading).unwrap().clone();
    picture.items.push(item.clone());
    item.shape = Shape::Line(vec![(20.0, 0.0), (20.0, 20.0)]);
    picture.items.push(item);
    picture.width -= 60.0;
    let flaws = flaws_of_texts(&picture).join("\n");
    assert!(["covers", "crosses", "cut"].iter().all(|it| flaws.contains(it)), "{flaws}");
}

#[test]
fn any_height_is_kept_with_any_panels() {
    for name in ["zone", "groups"] {
        let mut fitted = Fitted::new(&script(name));
        for panels in [vec![], vec![Actions, Leaders], vec![Replicas, Offsets]] {
            fitted.options.panels = panels;
            for height in (104..700).step_by(7) {
                let (picture, _) = fitted.draw((375, height), None);
                assert_eq!((picture.height, flaws_of_texts(&picture)), (height.into(), vec![]));
            }
        }
    }
}

#[test]
fn the_isr_is_plotted_where_the_lanes_give_way() {
    let mut fitted = Fitted::new(FIRST_LOSS);
    for size in SIZES {
        let (picture, _) = fitted.draw(size, None);
        assert_eq!(picture.panel(Replicas).is_some(), size.1 > 200);
        assert_eq!(
            picture.panel(Isr).unwrap().scale.map(|it| it.high),
            (size.1 < 200).then_some(3.0)
        );
        assert!(said(&picture, &[Class::IsrLabel]).ends_with(&["[1,2,3]".into(), "[2,3]".into()]));
    }
}

fn assert_stacked(picture: &Chart, headings: [&str; 2]) {
    assert_eq!(said(picture, &[Class::Subheading]), headings);
    let scales = picture.panels.iter().filter(|it| it.kind == Offsets).filter_map(|it| it.scale);
    let scales = Vec::from_iter(scales.map(|it| (it.low, it.high, (it.bottom - it.top).round())));
    assert_eq!(scales, [scales[0]; 2]);
}

#[test]
fn two_runs_or_partitions_are_stacked_at_one_scale() {
    let Fitted { run, .. } = &Fitted::new(FIRST_LOSS);
    let ghost = Some(Ghost { charts: run.charts(), headings: ["Before: acks=1", ""] });
    let mut fitted = Fitted::new(&FIRST_LOSS.replace("acks=1", "acks=all"));
    for size in SIZES.into_iter().chain([(366, 200)]) {
        assert_eq!(flaws_of_texts(&fitted.draw(size, ghost).0), [""; 0], "{size:?}");
    }
    let (picture, _) = fitted.draw(SIZES[0], ghost);
    assert_stacked(&picture, ["Before: acks=1", "After"]);
    assert_eq!(said(&picture, &[Class::LostLabel, Class::CureLabel]), ["10 lost", "0 lost"]);
    let (picture, _) = Fitted::preset("all-replicas-die").draw(SIZES[0], None);
    assert_stacked(&picture, ["topic safe", "topic quick"]);
    assert_eq!(harms(&picture), ["120 lost"]);
}

#[test]
fn a_partition_that_fared_better_has_its_own_figure() {
    let (picture, _) = Fitted::preset("coordinator-crashes-in-commit").draw(SIZES[0], None);
    assert_eq!(harms(&picture), ["no reads for 13.7 s", "no reads for 2 s"]);
}

#[test]
fn values_follow_the_clock_and_faults_have_handles() {
    let mut fitted = Fitted::new(hard_case("cluster"));
    let (picture, overlay) = fitted.draw(SIZES[0], None);
    let at = |seconds: u64| {
        Vec::from_iter(
            overlay.values(&fitted.run, Time(seconds * 1_000_000)).into_iter().map(|it| it.1),
        )
    };
    assert_eq!(at(0), ["12 of 12 partitions take them", "2 of 2, minimum 2", "0"]);
    assert_eq!(at(25), ["8 of 12 partitions take them", "1 of 2, minimum 2", "138"]);
    let faults = Vec::from_iter(overlay.faults.iter().map(|it| (&*it.text, it.actions.len())));
    assert_eq!(faults, [("crash rack b", 2), ("start rack b", 2)]);
    assert!(picture.clock_gaps().iter().any(|gap| gap.overlaps(&overlay.faults[0].rect)));
}

#[test]
fn a_run_in_progress_is_drawn_as_far_as_it_has_come() {
    let (mut run, now) = (Run::new(crate::schedule(FIRST_LOSS)), Time(6_000_000));
    run.advance_to(now, u32::MAX);
    let picture = Chart::so_far(&run, &Options::default());
    let line = picture.items.iter().find(|it| it.class == Class::HighWatermark).unwrap();
    assert!(
        matches!(&line.shape, Shape::Line(all) if all.last().unwrap().0 == picture.axis.x_of(now))
    );
    assert_eq!((picture.axis.to, flaws_of_texts(&picture)), (Time(20_000_000), vec![]));
}

#[test]
fn a_declared_latency_is_no_stall_but_a_paused_follower_is() {
    let slow = "brokers 1..3\nlink broker 1 <-> brokers 2..3 latency=500ms\n\
        topic orders replicas=[1,2,3]\nproducer web acks=1 rate=2/s\nrun 20s\n";
    let stalls = |fault: &str| {
        let (picture, _) = Fitted::new(&[slow, fault].concat()).draw((918, 340), None);
        format!("{:?}", picture.items).contains("nothing commits")
    };
    assert_eq!(["", "at 5s pause broker 2 for 6s"].map(stalls), [false, true]);
}

#[test]
fn a_slow_link_elsewhere_hides_no_stall() {
    for ends in ["broker 3 <-> broker 4", "broker 1 <-> broker 4"] {
        let script = format!(
            "brokers 1..4\nlink {ends} latency=2s\ntopic t replicas=[1,2]\n\
            producer p acks=1 rate=3/s\nat 5s pause broker 2 for 6s\nrun 20s"
        );
        let (picture, _) = Fitted::new(&script).draw((918, 340), None);
        assert!(format!("{:?}", picture.items).contains("nothing commits"), "{ends}");
    }
}
