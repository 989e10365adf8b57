//! The committed line falls only if committed records are gone, or if a client could see the dip.

use crate::{Ran, run};
use highwater_chart::{Cache, Class, Extras, Options, Shape, readout};
use highwater_protocol::{NodeId, PartitionId, Time};
use highwater_scenario::presets;

/// Broker 3 is elected with 10 records. Its high watermark is 6 until 12 s.
fn election(release: &str) -> String {
    let script = presets::find("high-watermark-after-election").unwrap().script();
    script.replace("kafka 2.1\n", &format!("kafka {release}\n"))
}

/// How often the line goes down, and the tooltips that say why.
fn dips(run: &Ran) -> (usize, Vec<String>) {
    let items =
        run.charts().draw(&Options::default(), &mut Cache::default(), Extras::default()).items;
    let lines = Vec::from_iter(items.iter().filter(|it| it.class == Class::HighWatermark));
    let [line] = lines[..] else { panic!("the line is broken: {lines:?}") };
    let Shape::Line(points) = &line.shape else { panic!("it is a line") };
    let notes = items.iter().filter(|it| it.class == Class::FallMark).flat_map(|it| &it.note);
    (points.windows(2).filter(|it| it[1].1 > it[0].1).count(), notes.cloned().collect())
}

/// The partition's high watermark at 11 s, and that of its new leader.
fn marks(run: &Ran) -> [i64; 2] {
    let read = readout(run.history(), PartitionId(0), Time(11_000_000)).unwrap();
    let leader = read.replicas.iter().find(|it| it.broker == NodeId(3)).unwrap();
    [read.high_watermark.unwrap(), leader.high_watermark.unwrap()]
}

#[test]
fn a_dip_is_drawn_only_in_the_releases_whose_clients_see_it() {
    let [old, new] = ["2.1", "2.2"].map(|release| run(&election(release)));
    let (count, notes) = dips(&old);
    assert!(
        count == 1 && notes[0].contains("falls to 6, the last that broker 3 knew"),
        "{notes:?}"
    );
    assert_eq!(dips(&new), (0, vec![]));
    assert_eq!([marks(&old), marks(&new)], [[6, 6], [10, 6]]);
}

#[test]
fn a_zoom_into_a_hidden_dip_has_the_line_where_it_was() {
    let (run, window) = (run(&election("2.2")), Some((Time(9_000_000), Time(11_000_000))));
    let options = Options { window, ..Options::default() };
    let chart = run.charts().draw(&options, &mut Cache::default(), Extras::default());
    let y = chart.panels.last().unwrap().scale.unwrap().y_of(10);
    let line = chart.items.iter().find(|it| it.class == Class::HighWatermark).unwrap();
    assert_eq!(line.shape, Shape::Line(vec![(chart.axis.x0, y), (chart.axis.x1, y)]));
}

#[test]
fn crashing_the_leader_of_the_first_example_undoes_no_commit() {
    let run = run(&format!("{}at 10s crash broker 1\n", presets::all()[0].script()));
    assert_eq!(run.history().partitions[0].high_watermark.falls().count(), 1);
    assert_eq!(dips(&run), (0, vec![]));
}

#[test]
fn the_line_falls_when_committed_records_are_gone() {
    let run = run("topic t replicas=[1,2] unclean.leader.election.enable=true\n\
        producer p acks=all rate=2/s\nat 3s stop broker 2\nat 10s crash broker 1\n\
        at 11s start broker 2\nrun 30s");
    let (count, notes) = dips(&run);
    assert!(count == 1 && notes[0].contains("unclean election of broker 2"), "{notes:?}");
}
