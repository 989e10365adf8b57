//! The picture of the whole cluster agrees with the history.

use crate::Ran;
use crate::examples::labels;
use crate::flow::values;
use crate::run;
use highwater_chart::Focus;
use highwater_chart::{ClusterPicture, Lang, Motion, first_partition};
use highwater_protocol::Time;

fn whole(run: &Ran) -> ClusterPicture {
    ClusterPicture::new(
        &run.analysis,
        Focus { partition: first_partition(run.history()), is_whole: true },
        Lang::En,
    )
    .unwrap()
}

#[test]
fn every_replica_of_every_example_has_its_role() {
    let mut seen = std::collections::BTreeSet::new();
    for preset in highwater_scenario::presets::all() {
        let run = run(preset.script());
        let (flow, history) = (whole(&run), run.history());
        let ordinary = history.partitions.iter().filter(|own| !history.is_internal(own.partition));
        for own in ordinary.step_by(4) {
            let topic = &run.schedule().topic_specs().nth(own.topic.0.into()).unwrap().name;
            for (time, ..) in own.changes.iter().take(6) {
                let now = &own.changes_until(*time).last().unwrap().2.registration;
                let draw = |flow: &ClusterPicture| {
                    flow.picture(&run, *time, (920, 700), &Motion::Paused, false)
                };
                let mut svg = draw(&flow);
                // A partition that is one row shows its replicas when it is opened.
                if !svg.contains("data-node=\"broker-") {
                    svg = draw(
                        &ClusterPicture::new(&run.analysis, Focus::only(own.partition), Lang::En)
                            .unwrap(),
                    );
                }
                for id in history.brokers.iter().map(|broker| broker.broker) {
                    let cell =
                        svg.split_once(&format!("data-replica=\"{topic}/{}@{id}\"", own.index));
                    let role = cell.map_or("", |(_, rest)| values(rest, "data-role")[0]);
                    assert_eq!(role == "leader", now.leader == Some(id), "{} {time}", preset.id);
                    assert_eq!(role == "eligible", now.elr.contains(&id));
                    assert_eq!(
                        role.is_empty(),
                        !now.replicas.contains(&id) && !now.elr.contains(&id)
                    );
                    assert!(role != if now.isr.contains(&id) { "out-of-sync" } else { "in-sync" });
                    seen.insert(role.to_owned());
                }
            }
        }
    }
    assert_eq!(seen.len(), 7, "{seen:?}");
}

#[test]
fn two_thousand_partitions_fold_and_hide_no_trouble() {
    let run = run("brokers 1..5\ntopic t partitions=1000 replication.factor=3\n\
        topic u partitions=1000 replication.factor=3\n\
        at 1s crash broker 2\nrun 12s");
    let flow = whole(&run);
    for size in [(920, 240), (630, 130), (370, 300)] {
        let scene = flow.render(&run, Time(2_000_000), size, &Motion::Paused, false);
        let rows = scene.targets.iter().filter_map(|own| Some(own.name.split_once(" ×")?.1));
        assert_eq!(
            rows.map(|count| count.replace(',', "").parse::<u32>().unwrap()).sum::<u32>(),
            2_000
        );
        assert!(scene.svg.contains("no working leader") && scene.svg.contains("s, leads 400"));
        assert!(scene.targets.iter().any(|own| own.mark == "broker-2" && own.state == "down"));
    }
    let end = flow.picture(&run, run.now(), (920, 240), &Motion::Paused, false);
    assert!(
        end.contains("broker 2: down, leads 0")
            && end.contains("f-grey")
            && !end.contains("f-troubled")
    );
}

#[test]
fn twelve_brokers_keep_their_names_on_a_laptop() {
    for faults in ["at 2s crash broker 4", "at 2s roll brokers 1..12 wait=1s"] {
        let run = run(&format!(
            "brokers 1..12\ntopic orders partitions=600 replication.factor=3\n\
            producer web acks=1 rate=20/s\n{faults}\nrun 12s"
        ));
        let flow = whole(&run).with_controls(true);
        for height in [250, 305] {
            let scene = flow.render(&run, Time(5_000_000), (918, height), &Motion::Paused, false);
            let all = labels(&scene.svg);
            assert!((1..=12).all(|id| {
                let name = format!("Broker {id}");
                all.iter().any(|it| it.0.trim_end_matches(" ×") == name)
                    && scene.targets.iter().any(|it| it.mark == format!("more-{id}"))
            }));
            assert_eq!(scene.height, height);
            assert!(
                all.iter()
                    .enumerate()
                    .all(|(i, one)| all[..i].iter().all(|it| !it.1.overlaps(&one.1)))
            );
        }
    }
}

#[test]
fn a_wide_window_widens_the_columns() {
    let run = run(highwater_scenario::presets::find("rolling-restart").unwrap().script());
    let flow = whole(&run).with_controls(true);
    let scene = flow.render(&run, Time(15_000_000), (1_392, 299), &Motion::Paused, false);
    let columns = scene.targets.iter().filter(|it| it.mark.starts_with("partition-"));
    assert!(columns.map(|it| it.rect.width).sum::<f64>() > 900.0);
    assert!(
        scene.svg.contains(">leads 3 partitions<") && scene.svg.contains(">leads 1 partition<")
    );
}
