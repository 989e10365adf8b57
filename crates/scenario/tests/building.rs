//! Adding parts to a cluster, and removing them.

use highwater_scenario::edit::{Build, Control, Owner, Refusal, Source, replace};
use highwater_scenario::{compile, presets};

fn try_build(text: &str, build: &Build) -> Result<String, Refusal> {
    let compiled = compile(text);
    let source = Source { text, script: &compiled.script, plan: compiled.plan.as_ref().unwrap() };
    Ok(replace(text, &mut source.build(build)?.replacements))
}

fn built(text: &str, builds: &[Build]) -> String {
    builds.iter().fold(text.to_owned(), |text, build| try_build(&text, build).unwrap())
}

fn more(control: Control, times: usize) -> Vec<Build> {
    vec![Build::More(control, "orders".into()); times]
}

#[test]
fn kafka_places_the_replicas_in_whichever_order_the_cluster_grows() {
    let mut steps =
        [more(Control::Brokers, 2), more(Control::Racks, 2), more(Control::Partitions, 5)];
    for _ in 0..3 {
        let text = built("brokers 1..3\ntopic orders replicas=[1,2,3]\nrun 5s\n", &steps.concat());
        assert!(text.contains("partitions=6") && text.contains("replication.factor=3"), "{text}");
        assert_eq!(compile(&text).diagnostics, []);
        steps.rotate_left(1);
    }
}

#[test]
fn a_chosen_list_stays_and_new_replicas_get_a_rack_of_their_own() {
    let racks = "brokers 1..2 broker.rack=a\nbrokers 3..4 broker.rack=b\nbroker 5 broker.rack=c\n";
    let builds = [more(Control::Partitions, 4), more(Control::Replicas, 1)].concat();
    let text = built(&format!("{racks}topic orders replicas=[4,2]\nrun 5s\n"), &builds);
    assert!(text.contains("replicas=[[4,2,5],["), "{text}");
    assert_eq!(compile(&text).diagnostics, [], "{text}");
}

#[test]
fn a_part_goes_with_the_lines_that_need_it_and_no_others() {
    let text = "brokers 1..4\ntopic orders replicas=[1,2,3]\nproducer web\n# a note\n\
        at 1s produce web 1\nat 2s crash broker 2\nat 3s pause brokers 2..3\nrun 5s\n";
    let builds = [Build::RemoveBroker(2), Build::Remove(vec![Owner::Producer("web".into())])];
    let rest = "brokers 1,3..4\ntopic orders replicas=[1,4,3]\n# a note\n\
        at 3s pause broker 3\nrun 5s\n";
    assert_eq!(built(text, &builds), rest);
}

#[test]
fn a_member_like_a_static_one_gets_its_own_instance_id() {
    let text = "brokers 1..3\ntopic orders\nconsumer a group.instance.id=pod group.id=g\nrun 5s\n";
    let text = built(text, &[Build::Join("a".into(), highwater_protocol::Time(2_000_000))]);
    assert!(text.contains("consumer b group.instance.id=b group.id=g"), "{text}");
}

#[test]
fn every_example_can_be_built_on() {
    let mut refused = Vec::new();
    for preset in presets::all() {
        let schedule = compile(preset.script()).plan.unwrap().schedule;
        let topic = &schedule.topic_specs().find(|own| !own.name.starts_with("__")).unwrap().name;
        let mut all = vec![Build::Topic, Build::Producer(topic.clone())];
        all.extend(
            [Control::Partitions, Control::Brokers]
                .map(|control| Build::More(control, topic.clone())),
        );
        all.extend(schedule.brokers.iter().skip(1).map(|own| Build::RemoveBroker(own.id.0)));
        all.extend(schedule.racks().map(|(_, own)| Build::RemoveRack(own.name.clone())));
        all.extend(
            schedule
                .consumers
                .iter()
                .map(|own| Build::Remove(vec![Owner::Consumer(own.name.clone())])),
        );
        for build in all {
            match try_build(preset.script(), &build) {
                Ok(text) => {
                    assert!(text != preset.script() && compile(&text).plan.is_some(), "{text}")
                }
                Err(Refusal::Error(_, error)) => {
                    refused.push(format!("{} {build:?} {}", preset.id, error.code()))
                }
                Err(other) => panic!("{other:?}"),
            }
        }
    }
    assert_eq!(refused, [""; 0]);
}
