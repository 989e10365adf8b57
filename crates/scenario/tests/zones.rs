//! Clients whose machines are in a rack.

use crate::storage::checked;
use highwater_protocol::{Micros, NodeId, Time};
use highwater_scenario::edit::{Build, Control, Owner, Source, replace};
use highwater_scenario::{Lang, Names, compile, editor};

const RACKS: &str = "broker 1 broker.rack=a\nbroker 2 broker.rack=b\nbroker 3 broker.rack=c\n\
    topic orders replicas=[1,2,3]\n";

const CLIENTS: &str = "producer pay rack=a rate=2/s\nproducer web rate=2/s\n\
    consumer near rack=a client.rack=b group.id=g\nconsumer far rack=b client.rack=a\n";

/// The actions of these lines, each with its second.
fn actions(lines: &str) -> String {
    let compiled = compile(&format!("{RACKS}{CLIENTS}{lines}\nrun 60s"));
    let schedule = compiled.plan.unwrap_or_else(|| panic!("{:?}", compiled.diagnostics)).schedule;
    let names = Names::new(&schedule);
    let each = schedule.actions.iter();
    let each = each.map(|it| format!("{} {}", it.at.0 / 1_000_000, names.action(&it.action)));
    Vec::from_iter(each).join(", ")
}

#[test]
fn a_client_has_the_links_of_its_rack() {
    let run = checked(&format!(
        "{RACKS}{CLIENTS}link rack a <-> racks b,c latency=7ms
        at 2s cut rack a <-> rack b for 1s
        at 4s slow rack a -> rack b latency=50ms
        at 5s heal rack a <-> rack b
        at 6s cut rack a <-> all for 1s
        run 8s"
    ));
    let (pay, web) = (run.producer_node(0), run.producer_node(1));
    let (near, far) = (run.consumer_node(0), run.consumer_node(1));
    // The latency in microseconds, unless the link is cut.
    let link = |millis: u64, from, to| {
        let link = run.probe(Time(millis * 1_000), |probe| probe.link(from, NodeId(to)));
        (!link.is_cut).then_some(link.latency).map(|Micros(latency)| latency)
    };
    let over_time =
        |from, to| [1_500, 2_500, 3_500, 4_500, 5_500, 6_500].map(|at| link(at, from, to));
    let (inside, between) = (Some(500), Some(7_000));
    for client in [pay, near] {
        assert_eq!(over_time(client, 1), [inside; 6]);
        assert_eq!(over_time(client, 2), [between, None, between, Some(50_000), between, None]);
    }
    assert_eq!(over_time(far, 2), [inside; 6]);
    assert_eq!(over_time(far, 1)[..3], [between, None, between]);
    assert_eq!(over_time(web, 1), [inside, inside, inside, inside, inside, None]);
}

#[test]
fn a_client_fails_with_its_rack_and_returns_with_it() {
    let both = "5 power-loss broker 1, 5 crash producer pay, 5 crash consumer near, \
        9 start broker 1, 9 start producer pay, 9 start consumer near";
    assert_eq!(actions("at 5s power-loss rack a for 4s"), both);
    assert_eq!(actions("at 5s power-loss rack a\nat 9s start rack a"), both);
    assert_eq!(
        actions("at 5s crash rack b\nat 9s start consumer far"),
        "5 crash broker 2, 5 crash consumer far, 9 start consumer far"
    );
    assert_eq!(
        actions("at 5s pause rack b for 4s"),
        "5 pause broker 2, 5 pause consumer far, 9 resume broker 2, 9 resume consumer far"
    );
    checked(&format!(
        "{RACKS}{CLIENTS}at 5200ms power-loss rack b\nat 9s start rack b\nrun 30s
        expect read of far >= 110"
    ));
}

#[test]
fn maintenance_of_a_rack_leaves_its_clients_alone() {
    assert_eq!(
        actions("at 5s stop rack a\nat 9s start rack a"),
        "5 stop broker 1, 9 start broker 1"
    );
    assert_eq!(actions("at 5s restart rack a for 4s"), "5 stop broker 1, 9 start broker 1");
}

#[test]
fn a_rack_starts_no_client_before_its_time() {
    let all = actions("producer late rack=c rate=2/s from 20s\nat 5s power-loss rack c for 4s");
    assert!(all.ends_with("9 start broker 3, 20 start producer late"), "{all}");
}

#[test]
fn a_rack_that_makes_no_sense_is_an_error() {
    for (line, code, word) in [
        ("producer p rack=d", "E0301", "d"),
        ("consumer c client.rack=d rack=d", "E0301", "d"),
        ("producer p rack=a\nat 1s cut producer p <-> rack a", "SelfLink", "producer p <-> rack a"),
        ("broker 1 rack=a", "Some(\"broker.rack\")", "rack"),
        ("producer p zone=a", "Some(\"rack\")", "zone"),
        (
            "topic out\nconsumer c topic=orders group.id=g\nproducer p topic=out input=c rack=a",
            "FollowsInput",
            "rack=a",
        ),
    ] {
        let text = format!("{RACKS}{line}");
        let compiled = compile(&text);
        let [found] = &compiled.diagnostics[..] else { panic!("{:?}", compiled.diagnostics) };
        assert!(format!("{} {:?}", found.code(), found.problem).contains(code), "{found:?}");
        assert_eq!(&text[found.span.range()], word);
        assert!(compiled.plan.is_none(), "{line}");
    }
}

#[test]
fn the_editor_offers_the_racks_that_exist() {
    let text = format!("{RACKS}producer p rack=");
    let offers = editor::complete(&text, text.len(), Lang::En);
    assert_eq!(Vec::from_iter(offers.iter().map(|it| &*it.label)), ["a", "b", "c"]);
}

#[test]
fn clients_outlive_the_removal_of_their_rack() {
    let text = &format!("{RACKS}{CLIENTS}run 5s\n").replace("replicas=[1,2,3]", "replicas=[2,3]");
    let compiled = compile(text);
    let source = Source { text, script: &compiled.script, plan: compiled.plan.as_ref().unwrap() };
    let without_a = CLIENTS.replace(" rack=a", "");
    for (change, clients) in [
        (source.build(&Build::RemoveRack("a".into())), &without_a),
        (source.build(&Build::RemoveBroker(1)), &without_a),
        (source.build(&Build::Rack(1, "b".into())), &without_a),
        (source.set(Control::Racks, "", "0"), &without_a.replace(" rack=b", "")),
    ] {
        let changed = replace(text, &mut change.unwrap().replacements);
        assert!(changed.contains(clients), "{changed}");
    }
    assert!(source.put(&Owner::Producer("pay".into()), "rack", "d").is_err());
}
