//! The columns: the usual designs, and what their headings say.

use crate::{ZONES, finished, planned};
use expect_test::{expect, expect_file};
use highwater_scenario::presets;
use highwater_sweep::{Sweep, design};
use highwater_words::Lang;

#[test]
fn a_heading_names_what_differs() {
    let changes = [
        ("", ""),
        ("acks=all", "acks=1"),
        ("rate=5/s", "linger.ms=9"),
        ("[1,2,3]", "[3,2,1]"),
        ("[1,2,3] min.insync.replicas=2", "[1,2] unclean.leader.election.enable=true"),
        ("rack=c", "rack=b"),
        ("acks=all", "acks=7"),
        ("web acks=all rate=5/s", "web topic=orders\ntopic t replicas=[1]\nproducer agent topic=t"),
    ];
    let others = changes.map(|(old, new)| ZONES.replace(old, new));
    let designs = Vec::from_iter([ZONES].into_iter().chain(others.iter().map(String::as_str)));
    let columns = planned("failure", &designs, &[]).unwrap().grid().columns;
    let lines = Vec::from_iter(columns.iter().map(|it| format!("{}: {}\n", it.name, it.detail)));
    expect![[r#"
        A: 3 replicas, minimum 2, acks=all, 3 zones, Kafka 4.3, rate=5/s
        B: the same as A
        C: as A, but acks=1
        D: as A, but linger.ms=9, rate=10/s
        E: other lines differ
        F: as A, but 2 replicas, minimum 1, unclean elections
        G: as A, but 2 zones, and other changes
        H: `acks` must be `all`, `1` or `0`, not `7`
        I: as A, but 3/1 replicas, minimum 2/1, topic=orders, rate=10/s, topic=t, and other changes
    "#]]
    .assert_eq(&lines.concat());
}

#[test]
fn every_example_can_be_a_design_and_gets_the_usual_layouts() {
    for preset in presets::all() {
        let text = preset.script_in(Lang::En);
        let usual = design::usual(&text, Lang::En);
        let plan = design::planned(&text, Lang::En).unwrap();
        // Racks came with Kafka 0.10.
        if plan.generation.version() >= (0, 10, 0) {
            assert!(usual[1].starts_with("# Two sites"), "{text}");
        }
        let designs = Vec::from_iter([&text].into_iter().chain(&usual).map(String::as_str));
        let table = planned("failure=leader-crash", &designs, &[]).unwrap();
        for number in 0..designs.len() {
            let scripts = highwater_sim::pause::at_once(table.job(number).scripts(Lang::En));
            assert!(scripts.len() >= 3, "{number} of {text}");
        }
    }
}

#[test]
fn a_setting_has_a_column_in_each_design_and_the_link_has_them_all() {
    let other = ZONES.replace("5/s", "6/s");
    let table = finished("acks=1,all failure=none,zone-cut", &[ZONES, &other], &["crash leader"]);
    expect_file!["table.txt"].assert_eq(&table.markdown(None));
    let linked = Sweep::decode(&table.fragment().unwrap()).unwrap().unwrap();
    assert_eq!(linked, table.sweep);
    let report = table.report();
    assert_eq!(report.varied, ["acks", "failure", "design"]);
    assert_eq!(report.runs[8].values, ["1", "zone-cut", "B"]);
    assert_eq!(table.cell_name(8), "B (acks=1) · The leader's zone is cut off, with the clients");
    assert!(report.runs[8].result.as_ref().unwrap().lost > 300);
}
