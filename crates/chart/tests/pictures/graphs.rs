//! The further charts.

use crate::legible::{flaws_of_texts, said};
use crate::{LANGUAGES, Ran, run};
use highwater_chart::{Cache, Chart, Class, Extras, Ghost, Item, Options, PanelKind, Shape};
use highwater_protocol::Time;
use highwater_series::GraphKind;

const SLOW_THEN_DOWN: &str = "brokers 1..3\ntopic orders replicas=[1,2,3] min.insync.replicas=2
producer web acks=all rate=50/s\nconsumer app group.id=billing auto.offset.reset=earliest
at 10s slow broker 1 <-> broker 2 latency=200ms for 15s\nat 45s crash broker 3 for 20s\nrun 80s\n";

/// Without the main charts.
fn draw(run: &Ran, kind: GraphKind, options: Options) -> Chart {
    let options = Options { panels: vec![PanelKind::Graph(kind)], ..options };
    let extras = Extras { graphs: &[kind], ..Extras::default() };
    run.charts().draw(&options, &mut Cache::default(), extras)
}

/// Without the sample beside the line's name.
fn paths(chart: &Chart, class: Class) -> Vec<&Vec<(f64, f64)>> {
    let all = chart.items.iter().filter_map(|item| match item {
        Item { shape: Shape::Line(points), .. } if item.class == class => Some(points),
        _ => None,
    });
    all.skip(1).collect()
}

#[test]
fn the_chart_of_the_harm_comes_by_itself_and_names_its_peaks() {
    let run = run(SLOW_THEN_DOWN);
    assert_eq!(run.charts().graphs.monitor.telling(), [GraphKind::Latency]);
    let chart = draw(&run, GraphKind::Latency, Options::default());
    assert_eq!(said(&chart, &[Class::OnBand]), ["9 s", "2.4 s"]);
    assert_eq!(crate::run(crate::FIRST_LOSS).charts().graphs.monitor.telling(), []);
}

#[test]
fn a_broker_that_is_down_has_a_gap() {
    let chart = draw(&run(SLOW_THEN_DOWN), GraphKind::UnderReplicated, Options::default());
    let [before, after] = paths(&chart, Class::Graph4)[..] else { panic!("broker 3 has a gap") };
    let second = |(x, _): &(f64, f64)| (chart.axis.time_at(*x).0 as f64 / 1e6).round();
    assert_eq!([before.last(), after.first()].map(|it| it.map(second)), [Some(45.0), Some(65.0)]);
    assert_eq!(said(&chart, &[Class::OnTint]), ["broker 3: no value"]);
    assert_eq!(paths(&chart, Class::Graph2).len(), 1);
    assert_eq!(said(&chart, &[Class::OnBand]), ["2"]);
}

#[test]
fn handlers_without_work_are_idle() {
    let chart = draw(&run(SLOW_THEN_DOWN), GraphKind::IdleHandlers, Options::default());
    assert_eq!(said(&chart, &[Class::OnBand]), ["100%"]);
}

#[test]
fn a_spike_survives_any_zoom() {
    let run = run("topic t replicas=[1,2]\nproducer web acks=1 rate=20/s
at 1801.2s pause broker 2 for 360ms\nrun 1h");
    let spike = 1_801_556_000;
    for (half, width) in [(1_700_000_000, 260), (60_000_000, 960), (200_000, 960), (500, 400)] {
        let window = Some((Time(spike - half), Time(spike + half)));
        let options = Options { window, width, ..Options::default() };
        let chart = draw(&run, GraphKind::FollowerLag, options);
        assert_eq!(said(&chart, &[Class::OnBand]), ["8"], "{half}");
    }
}

#[test]
fn an_offset_below_the_scale_is_not_drawn_at_its_edge() {
    let window = Some((Time(54_500_000), Time(56_000_000)));
    let options = Options { window, ..Options::default() };
    let chart =
        run(SLOW_THEN_DOWN).charts().draw(&options, &mut Cache::default(), Extras::default());
    assert!(chart.panel(PanelKind::Offsets).unwrap().scale.unwrap().low > 2_500.0);
    assert!(chart.items.iter().all(|item| item.class != Class::GroupOffset));
}

#[test]
fn a_limit_is_a_line_within_its_chart() {
    let limits = "expect p99 latency of web < 200ms\nexpect max lag of group billing < 5000
expect write outage of web < 15s";
    let run = run(&[SLOW_THEN_DOWN, limits].concat());
    let kinds = run.charts().graphs.monitor.telling();
    assert_eq!(kinds, [GraphKind::Latency, GraphKind::Lag, GraphKind::Outages]);
    for (kind, bound) in kinds.into_iter().zip(["200 ms", "5,000", "15 s"]) {
        let chart = draw(&run, kind, Options::default());
        let line = chart.items.iter().find(|item| item.class == Class::Limit).unwrap();
        let Shape::Line(points) = &line.shape else { panic!("it is a line") };
        let plot = chart.panels[0].rect;
        assert!((plot.y..plot.bottom()).contains(&points[0].1), "{kind:?}");
        assert!(said(&chart, &[Class::LimitLabel])[0].contains(bound), "{kind:?}");
    }
}

#[test]
fn every_graph_has_its_title_and_no_text_covers_another() {
    let many = "brokers 1..12\ntopic orders partitions=24 replication.factor=3
producer web rate=50/s keys=40\nproducer pay acks=1 rate=5/s\nconsumer audit
at 5s crash broker 11 for 15s\nrun 40s";
    for run in [SLOW_THEN_DOWN, many].map(run) {
        for kind in GraphKind::further().filter(|kind| run.charts().graphs.monitor.has(*kind)) {
            for (width, language) in
                [260, 366, 960].into_iter().flat_map(|width| LANGUAGES.map(|it| (width, it)))
            {
                let chart = draw(&run, kind, Options { width, language, ..Options::default() });
                let mut flaws = flaws_of_texts(&chart);
                // A label's halo interrupts the line behind it.
                flaws.retain(|flaw| !flaw.contains(" crosses "));
                assert_eq!(flaws, [""; 0], "{kind:?} at {width}");
                let titles = said(&chart, &[Class::Heading, Class::SideTitle, Class::Caption]);
                let has = |wanted: &str| titles.iter().any(|title| title == wanted);
                assert!(has(kind.title(language)) || has(kind.word()), "{kind:?} at {width}");
                assert!(
                    !kind.is_metric() || width < 366 || has(kind.word()),
                    "{kind:?} at {width}"
                );
            }
        }
    }
}

#[test]
fn the_main_charts_of_a_page_keep_their_size() {
    let (run, earlier) = (run(SLOW_THEN_DOWN), run(&SLOW_THEN_DOWN.replace("acks=all", "acks=1")));
    let options = Options { height_wanted: Some(340), ..Options::default() };
    let ghost = Ghost { charts: earlier.charts(), headings: ["", ""] };
    for (ghost, runs) in [(None, 1), (Some(ghost), 2)] {
        let page =
            Extras { has_clock: true, fits: true, scrolls: true, ghost, ..Extras::default() };
        let [(plain, _), (more, overlay)] = [&[][..], &[GraphKind::Latency]].map(|graphs| {
            run.charts().with_overlay(&options, &mut Cache::default(), Extras { graphs, ..page })
        });
        assert_eq!(more.panels[..plain.panels.len()], plain.panels);
        assert_eq!((more.axis_y(), overlay.graphs[0].rect.y), (plain.axis_y(), plain.height));
        let read =
            Vec::from_iter(overlay.graphs.iter().map(|it| it.read(Time(15_000_000)).remove(0).1));
        assert_eq!((read.len(), read[runs - 1].as_str()), (runs, "2.4 s"));
        assert!(runs == 1 || read[0].ends_with(" ms"), "{read:?}");
    }
}
