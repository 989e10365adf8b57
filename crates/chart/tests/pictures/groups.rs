//! Consumer groups and retention in the charts.

use crate::{Example, LANGUAGES, SIZES, assert_readable, sized, texts};
use highwater_chart::{
    Chart, Class, Lang, Options, PanelKind, Shape, Theme, first_partition, readout, svg,
};
use highwater_protocol::{NodeId, PartitionId, Time};

fn options(example: &Example) -> Options {
    Options { partition: first_partition(&example.history), ..Options::default() }
}

fn notes(picture: &Chart, class: Class) -> Vec<&str> {
    let items = picture.items.iter().filter(|item| item.class == class);
    items.filter_map(|item| item.note.as_deref()).collect()
}

fn labels(picture: &Chart, class: Class) -> Vec<&str> {
    texts(picture).filter(|(item, ..)| item.class == class).map(|(.., text)| text).collect()
}

fn of_scenario(name: &'static str) -> Example {
    let path = format!("{}/../scenario/tests/groups/{name}.hw", env!("CARGO_MANIFEST_DIR"));
    Example::of(name, &std::fs::read_to_string(path).expect("there is such a script"))
}

#[test]
fn skipped_and_repeated_records_are_marked_and_the_worst_group_comes_first() {
    let example = Example::named("groups");
    let picture = example.draw(&options(&example));
    assert_eq!(labels(&picture, Class::FailedLabel), ["billing: 200 skipped"]);
    assert_eq!(labels(&picture, Class::GroupName), ["shipping: 800 processed twice"]);
    let rows = &picture.panel(PanelKind::Groups).unwrap().rows;
    assert_eq!(rows.iter().map(|(group, _)| *group).collect::<Vec<_>>(), [1, 2, 0]);
    assert_eq!(notes(&picture, Class::GroupOffset), ["committed offset of billing"]);
    assert_eq!(notes(&picture, Class::Position), [""; 0], "members have no lines of their own");
    let scale = picture.panel(PanelKind::Offsets).unwrap().scale.unwrap();
    let skipped = picture.items.iter().find(|item| item.class == Class::Skipped).unwrap();
    let Shape::Area(outline) = &skipped.shape else { panic!("{skipped:?}") };
    assert!(outline.iter().all(|(_, y)| [800, 1_000].iter().any(|it| scale.y_of(*it) == *y)));
}

#[test]
fn the_mark_of_a_repeat_ends_where_new_records_begin() {
    let script = "topic orders replicas=[1,2,3]\nproducer web rate=10/s\n\
        consumer a group.id=audit commit=never auto.offset.reset=earliest\n\
        at 5s stop consumer a for 1s\nrun 20s";
    let picture = Example::of("repeat", script).draw(&Options::default());
    let repeated = picture.items.iter().find(|item| item.class == Class::Repeated).unwrap();
    let Shape::Area(outline) = &repeated.shape else { panic!("{repeated:?}") };
    assert!(outline.iter().all(|(x, _)| *x < picture.axis.x_of(Time(10_000_000))), "{outline:?}");
}

#[test]
fn the_offsets_topic_is_shown_only_on_request() {
    let example = Example::named("groups");
    let picture = example.draw(&options(&example));
    assert_eq!(picture.title, "orders/0: replicas and offsets over time");
    assert_eq!(example.charts.worst(), Some(first_partition(&example.history)));
    assert!(!svg::render(&picture, Theme::Light).contains("__consumer_offsets"));
    let many = [PanelKind::Overview, PanelKind::Leaders, PanelKind::LeaderCount];
    assert!(many.iter().all(|kind| picture.panel(*kind).is_none()));
    let internal = example.draw(&Options { partition: PartitionId(0), ..Options::default() });
    assert!(internal.title.starts_with("__consumer_offsets/5"), "{}", internal.title);
    assert!(internal.panel(PanelKind::Groups).is_none());
}

#[test]
fn the_partition_in_which_a_group_repeated_records_is_the_worst() {
    let script = "topic orders partitions=3 replication.factor=3\nproducer web\n\
        consumer a group.id=audit commit=never auto.offset.reset=earliest\n\
        at 4s produce web 30 partition=2\nat 5s stop consumer a for 1s\nrun 12s";
    let example = Example::of("partitions", script);
    assert_eq!(example.charts.worst(), Some(PartitionId(2)));
    let picture = example.draw(&Options::default());
    let rows: Vec<String> = picture.overview_rows().into_iter().map(|row| row.name).collect();
    assert_eq!(rows, ["orders/2: 30 repeated", "orders/0 and 1 more: healthy"]);
    let picture = example.draw(&Options { panels: vec![PanelKind::Leaders], ..Options::default() });
    assert_eq!(picture.panel(PanelKind::Leaders).unwrap().rows.len(), 3);
}

#[test]
fn committed_records_and_committed_offsets_have_different_names() {
    let example = of_scenario("offset-goes-back");
    for (language, title, [records, remark], offset) in [
        (Lang::En, "Committed offsets", ["the partition's", "(high watermark)"], "group "),
        (Lang::ZhHans, "两种已提交偏移量", ["分区的", "（高水位）"], "组 "),
        (Lang::ZhHant, "兩種已提交 offset", ["partition 的", "（高水位）"], "群組 "),
    ] {
        let picture = example.draw(&Options { language, ..options(&example) });
        assert!(labels(&picture, Class::Heading).contains(&title));
        assert_eq!(labels(&picture, Class::EndNameStrong), [records]);
        assert!(labels(&picture, Class::RowName).contains(&remark));
        assert!(labels(&picture, Class::GroupEndName).iter().any(|it| it.starts_with(offset)));
    }
}

#[test]
fn a_group_that_has_lost_its_offset_has_a_gap_in_its_line() {
    let script = "cluster unclean.leader.election.enable=true\n\
        topic orders replicas=[3]\ntopic __consumer_offsets replicas=[1,2]\nproducer web rate=5/s\n\
        consumer a group.id=audit commit=never\nat 1s stop broker 2\nat 6s commit a\n\
        at 7s stop broker 1\nat 12s start broker 2\nat 30s commit a\nrun 35s";
    let example = Example::of("gap", script);
    let picture = example.draw(&Options::default());
    assert_eq!(notes(&picture, Class::GroupOffset).len(), 2);
    let at = |time| readout(&example.history, PartitionId(0), Time(time)).unwrap().groups[0];
    assert_eq!(at(6_500_000).coordinator, Some(NodeId(1)));
    assert!(at(6_500_000).committed_offset.is_some());
    assert_eq!((at(25_000_000).committed_offset, at(25_000_000).lag), (None, None));
}

#[test]
fn the_description_tells_what_became_of_the_groups_and_the_log_start() {
    let said = ["groups", "retention"].map(|name| {
        let example = Example::named(name);
        example.draw(&options(&example)).description.replace(". ", ".\n")
    });
    crate::check("groups.txt", &(said.join("\n\n") + "\n"));
}

#[test]
fn a_coordinator_that_cannot_commit_is_told_from_one_that_is_down() {
    let example = of_scenario("too-few-to-commit");
    let picture = example.draw(&options(&example));
    assert_eq!(notes(&picture, Class::CoordinatorStalled).len(), 1);
    assert_eq!(notes(&picture, Class::NoCoordinator), [""; 0]);
    let example = of_scenario("too-few-brokers");
    let picture = example.draw(&options(&example));
    let never = "group audit: no coordinator (0.000 s – 20.000 s)";
    assert_eq!(notes(&picture, Class::NoCoordinator), [never]);
}

#[test]
fn groups_can_be_read_in_every_size_window_and_language() {
    let named = ["groups", "retention"].map(Example::named);
    for example in named.into_iter().chain(["sharing-classic", "poll-timeout"].map(of_scenario)) {
        let windows = [None, Some((Time(38_000_000), Time(46_000_000)))];
        let windows = windows.into_iter().chain([Some((Time(41_000_000), Time(41_002_000)))]);
        for (window, language) in windows.zip(LANGUAGES) {
            for size in SIZES {
                let partition = first_partition(&example.history);
                let options = Options { window, language, partition, ..sized(size) };
                let picture = example.draw(&options);
                assert_eq!(picture.height, f64::from(size.1), "{}", example.name);
                assert!(
                    size.1 < 260 || picture.panel(PanelKind::Groups).is_some(),
                    "{}",
                    example.name
                );
                assert_readable(&picture);
            }
        }
    }
}

#[test]
fn pictures_of_groups_are_as_they_were() {
    for (name, width, theme, language) in
        [("groups", 960, Theme::Light, Lang::En), ("retention", 360, Theme::Auto, Lang::ZhHans)]
    {
        let example = Example::named(name);
        let partition = first_partition(&example.history);
        let picture = example.draw(&Options { partition, ..crate::options(width, language) });
        crate::check_picture(name, &picture, theme);
    }
}
